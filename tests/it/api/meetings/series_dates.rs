//! A change of a series respects what was decided for its single dates.

use serde_json::{Value, json};

use super::{
    calendar_of, path, people, to, token_of,
    weekly::{club, series_path, starts},
};
use crate::{
    api::{
        club::{email, local, succeeded},
        fixture::{get, patch, post},
    },
    pages::browser::Browser,
};

fn addresses(booking: &Value) -> Vec<&str> {
    let attendees = booking["attendees"].as_array().expect("attendees").iter();
    Vec::from_iter(attendees.filter_map(|it| it["email"].as_str()?.split('@').next()))
}

#[tokio::test]
async fn new_weekdays_leave_cancelled_weeks_and_moved_dates_alone() {
    let club = club().await;
    let series = club.weekly("2026-03-31", json!({"except": ["2026-03-10"]})).await;
    succeeded(club.call("anna", post(&path(&series["bookings"][1], "/cancel"))).await);
    let once =
        patch(&path(&series["bookings"][2], "")).json(&json!({"starts_at": local("03-26", 9)}));
    succeeded(club.call("anna", once).await);
    for (weekdays, dates) in [
        (json!(["wed"]), vec!["03-04", "03-26", "04-01"]),
        (json!(["tue"]), vec!["03-03", "03-26", "03-31"]),
        (json!(["tue", "wed"]), vec!["03-03", "03-04", "03-25", "03-26", "03-31", "04-01"]),
    ] {
        let changed = succeeded(club.change_series(&series, json!({"weekdays": weekdays})).await);
        assert_eq!(Vec::from_iter(starts(&changed).iter().map(|it| &it[..5])), dates);
    }
}

#[tokio::test]
async fn a_new_time_keeps_a_changed_date_from_before_the_new_weekdays() {
    let club = club().await;
    let series = club.weekly("2026-03-17", json!({})).await;
    let longer = json!({"ends_at": local("03-03", 12)});
    succeeded(club.call("anna", patch(&path(&series["bookings"][0], "")).json(&longer)).await);
    let later = json!({"from": "2026-03-09", "weekdays": ["wed"]});
    succeeded(club.change_series(&series, later).await);

    let changed = succeeded(club.change_series(&series, json!({"start_time": "13:00"})).await);
    assert_eq!(starts(&changed), ["03-03 13:00", "03-11 13:00", "03-18 13:00"]);
}

#[tokio::test]
async fn a_date_moves_to_an_earlier_day_of_its_week() {
    let club = club().await;
    let body =
        json!({"desk": club.room, "starts_at": local("03-12", 9), "rrule": "FREQ=WEEKLY;COUNT=2"});
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
    let changed =
        club.change_series(&series, json!({"from": "2026-03-12", "weekdays": ["tue"]})).await;
    assert_eq!(starts(&succeeded(changed)), ["03-10 09:00", "03-17 09:00"]);
}

#[tokio::test]
async fn added_dates_continue_the_last_change_and_keep_a_decline() {
    let club = club().await;
    let series = club.weekly("2026-03-17", json!({"attendees": people(&["old", "away"])})).await;
    let later =
        json!({"from": "2026-03-17", "start_time": "12:00", "attendees": people(&["new", "away"])});
    succeeded(club.change_series(&series, later).await);
    succeeded(club.reply(&token_of(&club.emails().await, "away"), "declined").await);
    let longer = succeeded(club.change_series(&series, json!({"until": "2026-03-24"})).await);
    assert_eq!(starts(&longer)[3], "03-24 12:00");
    assert_eq!(addresses(&longer["bookings"][3]), ["away", "new"]);
    assert_eq!(longer["bookings"][3]["attendees"][0]["response"], "declined");
    assert!(
        club.emails()
            .await
            .iter()
            .all(|sent| !sent.to.starts_with("away") || !sent.text.contains("24 March"))
    );
}

#[tokio::test]
async fn a_date_that_is_booked_again_is_not_listed_as_cancelled() {
    let (club, mut inbox) = (club().await, Vec::new());
    let series = club.weekly("2026-03-17", json!({})).await;
    for until in ["2026-03-03", "2026-03-24"] {
        succeeded(club.change_series(&series, json!({"until": until})).await);
        club.deliver(&mut inbox).await;
    }
    let text = &to(&inbox, "anna").last().expect("an email").text;
    assert!(!text.contains("Not on"), "{text}");
}

#[tokio::test]
async fn a_guest_of_one_date_is_emailed_only_about_that_date() {
    let club = club().await;
    let mut inbox = Vec::new();
    let body = json!({"attendees": people(&["regular"]), "except": ["2026-03-17"]});
    let series = club.weekly("2026-04-14", body).await;
    let invite = json!({"attendees": people(&["regular", "once"])});
    succeeded(club.call("anna", patch(&path(&series["bookings"][1], "")).json(&invite)).await);
    club.deliver(&mut inbox).await;
    let invitation = &to(&inbox, "once")[0].text;
    assert!(!invitation.contains("Repeats") && !invitation.contains("17 Mar"), "{invitation}");

    for (change, is_told, date) in [
        (json!({"until": "2026-04-21"}), false, "03-10 09:00"),
        (json!({"from": "2026-04-07", "start_time": "12:00"}), false, "03-10 09:00"),
        (json!({"from": "2026-03-31", "title": "Later"}), false, "03-10 09:00"),
        (json!({"title": "All"}), true, "03-10 09:00"),
        (json!({"start_time": "13:00"}), true, "03-10 13:00"),
        (json!({"from": "2026-03-10", "start_time": "14:00"}), true, "03-10 14:00"),
    ] {
        let before = to(&inbox, "once").len();
        succeeded(club.change_series(&series, change.clone()).await);
        club.deliver(&mut inbox).await;
        assert_eq!(to(&inbox, "once").len() > before, is_told, "{change}");
        assert_eq!(calendar_of(&inbox, "once"), [date], "{change}");
    }
}

#[tokio::test]
async fn an_attendee_who_was_invited_late_is_told_of_every_date() {
    let (club, mut inbox) = (club().await, Vec::new());
    let names = Vec::from_iter((0..21).map(|it| format!("guest{it}")));
    let invited = Vec::from_iter(names.iter().map(String::as_str));
    let series = club.weekly("2026-03-17", json!({"attendees": people(&invited)})).await;
    club.deliver(&mut inbox).await;
    assert!(to(&inbox, "guest20").is_empty());
    let date = |number: usize, suffix| path(&series["bookings"][number], suffix);
    // Staff have no daily limit.
    let moved = patch(&date(2, "")).json(&json!({"starts_at": local("03-18", 9)}));
    let removed = patch(&date(0, "")).json(&json!({"attendees": people(&invited[..20])}));
    for (name, call, dates) in [
        ("desk", moved, &["03-03", "03-10", "03-18"][..]),
        ("anna", removed, &["03-10", "03-18"]),
        ("anna", post(&date(1, "/cancel")), &["03-18"]),
    ] {
        succeeded(club.call(name, call).await);
        club.deliver(&mut inbox).await;
        let shown = calendar_of(&inbox, "guest20");
        assert_eq!(Vec::from_iter(shown.iter().map(|it| &it[..5])), dates);
    }
}

#[tokio::test]
async fn declined_weekdays_leave_the_rule_as_it_was() {
    let club = club().await;
    club.rules(json!({"approval": true})).await;
    let series = club.weekly("2026-03-10", json!({})).await;
    succeeded(club.call("desk", post(&series_path(&series, "/approve"))).await);
    succeeded(club.change_series(&series, json!({"weekdays": ["wed", "thu"]})).await);
    succeeded(club.call("desk", post(&series_path(&series, "/decline"))).await);
    let longer = succeeded(club.change_series(&series, json!({"until": "2026-03-19"})).await);
    assert_eq!(starts(&longer), ["03-03 09:00", "03-10 09:00", "03-17 09:00"]);
}

#[tokio::test]
async fn the_form_changes_only_the_people_who_were_edited() {
    let club = club().await;
    let series =
        club.weekly("2026-03-17", json!({"attendees": people(&["always", "leaving"])})).await;
    for (date, names) in [(1, &["always", "leaving", "once"][..]), (2, &[])] {
        let edit =
            patch(&path(&series["bookings"][date], "")).json(&json!({"attendees": people(names)}));
        succeeded(club.call("anna", edit).await);
    }
    let page = series_path(&series, "").replace("/api/v1/bookings", "");
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let form = anna.series_sheet(&page).await;
    let edited = form.clone().fill("attendees", &email("new")).fill("apply", "remove:1");
    let shown = anna.submit(&edited).await;
    let sent = anna.submit(&shown.form(&form.action)).await;
    assert_eq!(sent.status, 303, "{}", sent.text);
    let shown = succeeded(club.call("anna", get(&series_path(&series, ""))).await);
    let dates = shown["bookings"].as_array().expect("bookings").iter().map(addresses);
    assert_eq!(
        Vec::from_iter(dates),
        [vec!["always", "new"], vec!["always", "once", "new"], vec!["new"]]
    );
}

#[tokio::test]
async fn a_year_of_dates_takes_long_answers() {
    let club = club().await;
    let keys = ["a", "b", "c", "d", "e"];
    let questions = keys.map(|key| json!({"key": key, "label": key, "type": "text"}));
    club.rules(json!({"questions": questions})).await;
    let series = club.weekly("2027-02-23", json!({"weekdays": ["tue", "wed"]})).await;
    let answers = Value::from_iter(keys.map(|key| (key, "Ж".repeat(100))));
    let changed = succeeded(club.change_series(&series, json!({"answers": answers})).await);
    assert_eq!(changed["bookings"][100]["answers"], answers);
}
