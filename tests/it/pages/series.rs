//! Keeping a series on the pages: drags, Undo, dates beyond the window, and the people around it.

use serde_json::{Value, json};

use super::{
    browser::{Browser, Form},
    calendar::{browser, sheet},
};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{Response, post},
};

const CALENDAR: &str = "/spaces/berlin/calendar?date=2026-03-10";

fn id(object: &Value) -> &str {
    object["id"].as_str().expect("an id")
}

/// Anna's meeting with Boris on three Tuesdays from 9 to 10.
async fn weekly(club: &Club) -> Value {
    club.verify("anna").await;
    club.verify("boris").await;
    let body = json!({
        "desk": club.room, "starts_at": local("03-03", 9), "ends_at": local("03-03", 10),
        "rrule": "FREQ=WEEKLY;COUNT=3", "title": "Sync", "description": "The budget",
        "attendees": [{"email": email("boris")}],
    });
    succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await)
}

/// The month, day and hour at which each of Anna's bookings starts.
async fn starts(club: &Club) -> Vec<String> {
    let start = |booking: &Value| booking["starts_at"].as_str().expect("a time")[5..13].to_owned();
    let mut starts = Vec::from_iter(club.active("anna").await.iter().map(start));
    starts.sort();
    starts
}

/// Drags a booking to 14:00 on 10 March, and returns the calendar with its message.
async fn drag(anna: &mut Browser<'_>, booking: &str) -> Response {
    let sheet = anna.open(&format!("/bookings/{booking}/edit")).await;
    let mut form = sheet.form(&format!("/bookings/{booking}/move"));
    form.fields.retain(|(name, _)| ["form", "key", "version", "desk"].contains(&name.as_str()));
    let form = form.fill("dragged", "yes").fill("back", CALENDAR).fill("page", CALENDAR);
    let form = form.fill("local_start", "2026-03-10T14:00").fill("local_end", "2026-03-10T15:00");
    send(anna, &form).await
}

async fn send(browser: &mut Browser<'_>, form: &Form) -> Response {
    let sent = browser.submit(form).await;
    browser.follow(&sent).await
}

#[tokio::test]
async fn a_dragged_date_takes_the_later_ones_or_all_along() {
    for (scope, wanted) in [
        ("later", ["03-03T09", "03-10T14", "03-17T14"]),
        ("all", ["03-03T14", "03-10T14", "03-17T14"]),
    ] {
        let club = Club::new(&["anna", "boris"]).await;
        let series = weekly(&club).await;
        let second = id(&series["bookings"][1]);
        let mut anna = browser(&club, "anna").await;

        let calendar = drag(&mut anna, second).await;
        assert_eq!(starts(&club).await, ["03-03T09", "03-10T14", "03-17T09"]);

        let link = calendar.links(&format!("/bookings/{second}/edit?scope={scope}")).remove(0);
        let action = format!("/bookings/{second}/move");
        let form = anna.open(&link).await.form(&action).fill("description", "The budget");
        assert!(send(&mut anna, &form).await.text.contains("Bookings changed"));
        assert_eq!(starts(&club).await, wanted);

        let again = anna.open(&link).await.form(&action).fill("description", "The budget");
        assert!(send(&mut anna, &again).await.text.contains("Nothing was changed"));
    }
}

#[tokio::test]
async fn a_new_title_from_a_moved_date_moves_no_other() {
    let club = Club::new(&["anna", "boris"]).await;
    let series = weekly(&club).await;
    let second = id(&series["bookings"][1]);
    succeeded(club.try_move("anna", second, "03-11", (14, 15)).await);
    let mut anna = browser(&club, "anna").await;

    let sheet = anna.open(&format!("/bookings/{second}/edit?scope=all")).await;
    let form = sheet.form(&format!("/bookings/{second}/move")).fill("description", "The budget");
    send(&mut anna, &form.fill("title", "Review")).await;

    assert_eq!(starts(&club).await, ["03-03T09", "03-11T14", "03-17T09"]);
    assert!(club.active("anna").await.iter().all(|date| date["title"] == "Review"));
}

#[tokio::test]
async fn undo_after_a_drag_keeps_the_replies() {
    let club = Club::new(&["anna", "boris"]).await;
    let series = weekly(&club).await;
    let second = id(&series["bookings"][1]);
    let mut boris = browser(&club, "boris").await;
    let page = boris.open(&format!("/bookings/{second}")).await;
    boris.submit(&page.form(&format!("/bookings/{second}/accept"))).await;
    let before = club.booking("anna", second).await;
    assert_eq!(before["attendees"][0]["response"], "accepted");

    let mut anna = browser(&club, "anna").await;
    let undo = drag(&mut anna, second).await.form(&format!("/bookings/{second}/undo-move"));
    send(&mut anna, &undo).await;

    let after = club.booking("anna", second).await;
    for field in ["starts_at", "ends_at", "attendees"] {
        assert_eq!(after[field], before[field]);
    }
}

#[tokio::test]
async fn cancelling_this_and_following_can_be_undone() {
    let club = Club::new(&["anna", "boris"]).await;
    let series = weekly(&club).await;
    let page = format!("/series/{}", id(&series));
    let mut anna = browser(&club, "anna").await;

    let second = anna.open(&format!("/bookings/{}", id(&series["bookings"][1]))).await;
    let cancelled = send(&mut anna, &second.form_with(&format!("{page}/cancel"), "from")).await;
    assert_eq!(starts(&club).await, ["03-03T09"]);

    let restored = send(&mut anna, &cancelled.form(&format!("{page}/restore"))).await;
    assert!(restored.text.contains("Bookings restored"), "{}", restored.text);
    assert_eq!(starts(&club).await, ["03-03T09", "03-10T09", "03-17T09"]);
}

#[tokio::test]
async fn half_a_year_is_booked_as_the_window_opens_and_a_holiday_is_put_back() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.two_weeks_ahead(json!({})).await;
    club.close_on(&["03-24"]).await;
    let mut anna = browser(&club, "anna").await;
    let form = anna.open(&sheet(&club)).await.form("/bookings");
    let form = form.fill("every", "week").fill("until", "2026-09-01");

    let preview = anna.submit(&form.fill("apply", "yes")).await;
    assert!(preview.text.contains("Later dates are booked as they open"), "{}", preview.text);
    let booked = anna.submit(&preview.form("/bookings")).await;
    assert_eq!(booked.status, 303, "{}", booked.text);
    assert_eq!(starts(&club).await, ["03-03T09", "03-10T09"]);

    club.roll_to("03-18").await;
    assert_eq!(starts(&club).await, ["03-31T09"]);

    club.close_on(&[]).await;
    let series = club.active("anna").await.remove(0)["series"].clone();
    let path = format!("/series/{}", series.as_str().expect("an id"));
    let mut anna = browser(&club, "anna").await;
    let put_back = anna.open(&path).await.form_with(&format!("{path}/change"), "include");
    assert!(!send(&mut anna, &put_back).await.text.contains("Skipped dates"));
    assert_eq!(starts(&club).await, ["03-24T09", "03-31T09"]);
}

#[tokio::test]
async fn a_monthly_series_with_the_suggested_end_has_several_dates() {
    let club = Club::new(&["anna"]).await;
    club.open_daily("08:00", "20:00").await;
    let mut anna = browser(&club, "anna").await;
    let form = anna.open(&sheet(&club)).await.form("/bookings").fill("every", "month");

    let preview = anna.submit(&form.fill("apply", "yes")).await;
    send(&mut anna, &preview.form("/bookings")).await;
    assert_eq!(starts(&club).await.len(), 6);
}

#[tokio::test]
async fn a_single_booking_becomes_a_series_and_undo_leaves_it() {
    let club = Club::new(&["anna"]).await;
    let booking = club.meeting("anna", ("03-03", 9, 10), json!({"title": "Sync"})).await;
    let action = format!("/bookings/{}/move", id(&booking));
    let mut anna = browser(&club, "anna").await;

    let form = anna.open(&format!("/bookings/{}/edit", id(&booking))).await.form(&action);
    let form = form.fill("every", "week").fill("until", "2026-03-17").fill("apply", "yes");
    let preview = anna.submit(&form).await;
    let page = send(&mut anna, &preview.form(&action)).await;

    assert_eq!(starts(&club).await, ["03-03T09", "03-10T09", "03-17T09"]);
    let series = club.booking("anna", id(&booking)).await["series"].clone();
    for date in club.active("anna").await {
        assert_eq!((&date["series"], &date["title"]), (&series, &booking["title"]));
    }

    let undo = |date: &Value| page.forms(&format!("/bookings/{}/undo-new", id(date)));
    let forms = Vec::from_iter(club.active("anna").await.iter().flat_map(undo));
    send(&mut anna, &forms[0]).await;
    assert_eq!(starts(&club).await, ["03-03T09"]);
}

#[tokio::test]
async fn only_an_attendee_gets_the_page_of_a_meeting() {
    let club = Club::new(&["anna", "boris", "vera"]).await;
    let series = weekly(&club).await;
    let third = format!("/bookings/{}", id(&series["bookings"][2]));

    let page = browser(&club, "boris").await.open(&third).await;
    for text in ["Sync", "The budget", "17\u{a0}Mar", "Every week on Tue", "Other dates"] {
        assert!(page.text.contains(text), "{text}: {}", page.text);
    }
    assert!(page.forms(&format!("{third}/cancel")).is_empty());
    assert_eq!(browser(&club, "vera").await.open(&third).await.status, 404);
}

#[tokio::test]
async fn staff_decide_a_series_on_one_card() {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.rules(json!({"approval": true})).await;
    weekly(&club).await;
    let mut desk = browser(&club, "desk").await;

    let queue = desk.open("/admin/requests").await;
    assert_eq!(queue.text.matches("Decide dates one by one (3)").count(), 1, "{}", queue.text);
    send(&mut desk, &queue.form("/admin/requests")).await;

    let pending = club.read("bookings?approval=pending").await;
    assert_eq!((pending["items"].clone(), starts(&club).await.len()), (json!([]), 3));
}

#[tokio::test]
async fn a_long_series_leaves_a_guest_in_my_week() {
    let club = Club::new(&["anna"]).await;
    club.rules(json!({"guests_per_member": 1})).await;
    club.meeting("anna", ("03-03", 14, 15), json!({"guest": {"name": "Gustav"}})).await;
    let body = json!({"desk": club.desk, "starts_at": local("03-09", 9), "rrule": "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR;COUNT=104"});
    succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);

    let week = "/spaces/berlin/calendar?view=mine&date=2026-03-03";
    let page = browser(&club, "anna").await.open(week).await;
    assert_eq!(page.links("/bookings/bkg").len(), 1, "{}", page.text);
}
