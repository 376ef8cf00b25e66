//! A change, an Undo or a restore of a series gives nobody more than they had.

use serde_json::{Value, json};

use super::{
    path, people,
    rolling::days,
    weekly::{club, series_path, starts},
};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{OPERATOR, get, nevsky, patch, post, put},
};

/// A club with these rules and a window of two weeks, and Anna's series without an end.
async fn rolling_with(rules: Value, body: Value) -> (Club, Value) {
    let club = club().await;
    club.two_weeks_ahead(rules).await;
    let series = club.rolling(body).await;
    (club, series)
}

/// The booking that a series has on a day, such as `03-10`.
async fn date_on(club: &Club, series: &Value, day: &str) -> Value {
    let now = club.series_now(series).await;
    let mut bookings = now["bookings"].as_array().expect("bookings").iter();
    let is_it = |booking: &&Value| {
        booking["status"] == "active"
            && booking["starts_at"].as_str().expect("a time")[5..10] == *day
    };
    bookings.find(is_it).unwrap_or_else(|| panic!("no date on {day}: {now}")).clone()
}

#[tokio::test]
async fn staff_decide_again_on_a_date_that_they_cancelled() {
    for (day, back) in [
        ("03-10", json!({"include": ["2026-03-10"]})),
        ("03-17", json!({"include": ["2026-03-17"]})),
        ("03-17", json!({"until": null})),
    ] {
        let (club, series) = rolling_with(json!({"approval": true}), json!({})).await;
        succeeded(club.call("desk", post(&series_path(&series, "/approve"))).await);
        let from = format!("2026-{day}");
        let until = back.get("include").map(|_| &from);
        let cancel = post(&series_path(&series, "/cancel"));
        succeeded(club.call("desk", cancel.json(&json!({"from": from, "until": until}))).await);

        succeeded(club.change_series(&series, back).await);
        club.roll_to("03-03").await;
        assert_eq!(date_on(&club, &series, day).await["approval"], "pending", "{day}");
    }
}

#[tokio::test]
async fn a_restore_brings_back_only_what_was_cancelled_and_each_date_once() {
    let (club, series) = rolling_with(json!({}), json!({"except": ["2026-03-24"]})).await;
    let range = json!({"from": "2026-03-10", "until": "2026-03-31"});
    succeeded(club.call("anna", post(&series_path(&series, "/cancel")).json(&range)).await);
    let again = json!({"from": "2026-03-09", "start_time": "14:00", "include": ["2026-03-10"]});
    succeeded(club.change_series(&series, again).await);

    succeeded(club.call("anna", post(&series_path(&series, "/restore"))).await);
    club.roll_to("03-03").await;
    club.roll_to("03-17").await;
    assert_eq!(days(&club.series_now(&series).await), ["03-03", "03-10", "03-17", "03-31"]);
}

#[tokio::test]
async fn a_change_of_earlier_dates_does_not_invite_a_removed_person_again() {
    let (club, series) = rolling_with(json!({}), json!({"attendees": people(&["m1"])})).await;
    succeeded(club.change_series(&series, json!({"from": "2026-03-09", "attendees": []})).await);

    let mut anna = crate::pages::browser::Browser::signed_in_as(&club.app, &email("anna")).await;
    let first = format!("/bookings/{}", series["bookings"][0]["id"].as_str().expect("an id"));
    let form = anna.open(&format!("{first}/edit?scope=later")).await.form(&format!("{first}/move"));
    let saved = anna.submit(&form.fill("attendees", &email("m2"))).await;
    assert_eq!(saved.status, 303, "{}", saved.text);

    club.roll_to("03-03").await;
    let later = date_on(&club, &series, "03-17").await;
    let invited = later["attendees"].as_array().expect("attendees").iter();
    assert_eq!(Vec::from_iter(invited.map(|one| &one["email"])), [&json!(email("m2"))]);
}

#[tokio::test]
async fn a_move_that_has_opened_a_door_cannot_be_undone() {
    let club = club().await;
    let door = json!({"name": "Front", "kind": "door", "space": "berlin"});
    let door = succeeded(club.admin_post("devices", &door).await);
    let booking = club.meeting("anna", ("03-10", 9, 10), json!({})).await;
    club.go_to("03-03", 8).await;
    club.app.clock.advance_ms(45 * 60_000);

    let today = json!({"starts_at": local("03-03", 9)});
    succeeded(club.call("anna", patch(&path(&booking, "")).json(&today)).await);
    let entry =
        post("/api/v1/spaces/berlin/entries").token(door["token"].as_str().expect("a token"));
    let entered = succeeded(club.app.send(entry.json(&json!({"email": email("anna")}))).await);
    assert_eq!(entered["allowed"], true);

    club.call("anna", post(&path(&booking, "/undo"))).await.is_problem(409, "too_late_to_undo");
}

#[tokio::test]
async fn the_front_desk_of_its_former_space_cannot_change_or_end_a_series() {
    let (club, series) = rolling_with(json!({}), json!({"title": "Board"})).await;
    let other = put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&nevsky());
    let desk = succeeded(club.app.send(other).await)["halls"][0]["desks"][0]["id"].clone();
    club.roll_to("03-04").await;
    succeeded(club.change_series(&series, json!({"desk": desk, "start_time": "12:00"})).await);

    let join = json!({"until": "2099-01-01", "attendees": people(&["desk"])});
    let refused = club.call("desk", patch(&series_path(&series, "")).json(&join)).await;
    assert!(refused.status.is_client_error(), "{refused:?}");
    let later = json!({"from": "2026-06-01"});
    club.call("desk", post(&series_path(&series, "/cancel")).json(&later)).await;

    let now = succeeded(club.call("anna", get(&series_path(&series, ""))).await);
    assert_eq!(now["rrule"], series["rrule"]);
}

#[tokio::test]
async fn an_approved_change_holds_though_its_dates_have_events_of_their_own() {
    let (club, series) = rolling_with(json!({"approval": true}), json!({})).await;
    for date in series["bookings"].as_array().expect("bookings") {
        let own = json!({"description": "Its own agenda"});
        succeeded(club.call("anna", patch(&path(date, "")).json(&own)).await);
    }
    succeeded(club.call("desk", post(&series_path(&series, "/approve"))).await);

    succeeded(club.change_series(&series, json!({"start_time": "14:00"})).await);
    succeeded(club.call("desk", post(&series_path(&series, "/approve"))).await);
    club.roll_to("03-03").await;
    assert_eq!(starts(&club.series_now(&series).await)[2], "03-17 14:00");
}

#[tokio::test]
async fn a_move_with_new_answers_is_not_undone_by_half() {
    let questions = json!([{"key": "purpose", "label": "Purpose", "type": "text"}]);
    let answers = json!({"answers": {"purpose": "Review"}});
    let (club, series) = rolling_with(json!({"questions": questions}), answers).await;
    let change = json!({"start_time": "14:00", "answers": {"purpose": "Party"}});
    succeeded(club.change_series(&series, change).await);

    let undo = post(&path(&series["bookings"][0], "/undo"));
    club.call("anna", undo).await.is_problem(409, "too_late_to_undo");
}
