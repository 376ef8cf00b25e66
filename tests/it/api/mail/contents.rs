//! Tests of the contents of booking emails.
//!
//! They cover deadlines, reasons, guests, organisers, and whether a calendar shows the time as
//! busy.

use std::sync::Arc;

use mesto_booking::model::MAX_GUEST_EMAILS_PER_DAY;
use mesto_service::shared::Limits;
use mesto_service::use_cases::Email;
use serde_json::json;

use super::{Leader, MockTransport, pass, until};
use crate::{
    api::{
        bookings::{
            changes::{change, set_space},
            guests::path,
            rooms::{set_up, with_rooms},
            running::today,
        },
        fixture::{Fixture, OPERATOR, START_MS, at, get, nevsky, patch, post, put},
    },
    pages::browser::Browser,
};

/// Sends the emails that are due, and expects `count` of them.
async fn sent(app: &Fixture, count: usize) -> Vec<Email> {
    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(app, Arc::clone(&transport) as _);
    until("the emails", || transport.taken.lock().len() == count).await;
    pass(app, 2).await;
    leader.end().await;
    transport.taken.lock().clone()
}

#[tokio::test(start_paused = true)]
async fn only_the_cancellation_has_its_reason() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let staff = app.admin("root@example.com").await;
    let first = app.book(&anna, &desks[0], "10:00", "11:00").await;
    app.book(&anna, &desks[0], "12:00", "13:00").await;
    let cancel = post(&format!("{}/cancel", path(&first))).token(&staff);
    app.succeeds(cancel.json(&json!({"reason": "Painting"}))).await;
    let rest = json!({"space": "nevsky", "starts_at": at("08:00"), "ends_at": at("22:00"), "notice": "Painting"});
    app.succeeds(post("/api/v1/admin/bookings/cancel").token(&staff).json(&rest)).await;
    for email in sent(&app, 4).await {
        let is_cancellation = email.subject.starts_with("Booking cancelled");
        for body in [&email.text, &email.html] {
            assert_eq!(body.contains("Painting"), is_cancellation, "{body}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn the_confirmation_the_page_and_the_reminder_name_the_check_in_deadline() {
    let app = Fixture::new();
    let mut space = nevsky();
    space["rules"]["check_in"] = json!({"opens_minutes_before": 15, "release_minutes_after": 10});
    let [desk] = set_up(&app, &space, ["A-1"]).await;
    let anna = app.member("anna@example.com").await;
    let remind = put("/api/v1/me/notifications").token(&anna);
    app.succeeds(remind.json(&json!({"reminder_minutes": 60}))).await;
    let booked = app.book(&anna, &desk, "10:00", "11:00").await;
    let deadline =
        "Check in by: 3 March 2026, 10:10 (Europe/Moscow), or the booking will be released";
    let confirmation = sent(&app, 1).await.remove(0);
    assert!(confirmation.text.contains(deadline), "{}", confirmation.text);

    let mut browser = Browser::signed_in_as(&app, "anna@example.com").await;
    let page = browser.open(path(&booked).trim_start_matches("/api/v1")).await.text;
    assert!(
        page.contains("Check-in opens at 09:45, Tue") && page.contains("Check in by 10:10, Tue"),
        "{page}"
    );

    app.clock.advance_ms((23 * 60 + 30) * 60_000);
    app.service.fire_due_timers().await;
    let reminder = sent(&app, 1).await.remove(0);
    assert!(
        reminder.subject.starts_with("Reminder") && reminder.text.contains(deadline),
        "{}",
        reminder.text
    );
}

#[tokio::test(start_paused = true)]
async fn only_a_room_makes_a_calendar_busy() {
    for (label, ends, transparency, status) in [
        ("A-1", "11:00", "TRANSPARENT", "FREE"),
        ("P-1", "22:00", "TRANSPARENT", "FREE"),
        ("Neva", "11:00", "OPAQUE", "BUSY"),
    ] {
        let app = Fixture::new();
        let [desk] = set_up(&app, &with_rooms(), [label]).await;
        let root = app.admin("root@example.com").await;
        assert_eq!(app.book(&root, &desk, "08:00", ends).await.status, 201);
        let feed = app.succeeds(post("/api/v1/me/calendar-token").token(&root)).await;
        let own = app.send(get(feed["path"].as_str().expect("a path"))).await;
        let of_desk =
            app.send(get(&format!("/api/v1/desks/{desk}/calendar.ics")).token(&root)).await;
        let (attachment, _) =
            sent(&app, 1).await.remove(0).calendars.first().cloned().expect("an attachment");
        assert!(attachment.contains(&format!("X-MICROSOFT-CDO-INTENDEDSTATUS:{status}\r\n")));
        let lines = format!("\r\nTRANSP:{transparency}\r\nX-MICROSOFT-CDO-BUSYSTATUS:{status}\r\n");
        for calendar in [own.text, of_desk.text, attachment] {
            assert!(calendar.contains(&lines), "{label}: {calendar}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn in_format_8_a_guest_is_told_of_changes_or_the_host_learns_that_they_were_not() {
    let app = Fixture::with(Limits { emails_unverified: 100, ..Limits::default() });
    app.replica.set_format(8);
    app.create_space().await;
    let check_in = json!({"opens_minutes_before": 15, "release_minutes_after": 10});
    set_space(&app, json!({"rules": {"guests_per_member": 1, "check_in": check_in}})).await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let staff = app.front_desk("desk@example.com", "nevsky").await;
    let body = json!({"desk": desks[0], "starts_at": today("10:00"), "user": "anna@example.com",
                      "guest": {"name": "Gleb", "email": "gleb@example.org"}});
    let booked = app.send(post("/api/v1/bookings").token(&staff).json(&body)).await;
    let booked = path(&booked);
    let to_guest = |emails: Vec<Email>| emails.into_iter().find(|it| it.to == "gleb@example.org");
    assert!(to_guest(sent(&app, 2).await).is_some());

    // The host's address is not verified.
    let moved = change(&app, &anna, &booked, json!({"desk": desks[1]})).await;
    assert_eq!(moved.body["guest"]["emailed"], true);
    let email = to_guest(sent(&app, 2).await).expect("an email");
    assert!(email.subject.starts_with("Booking changed: A-2"));

    for number in 1..=usize::from(MAX_GUEST_EMAILS_PER_DAY) {
        let moved = change(&app, &anna, &booked, json!({"desk": desks[(number + 1) % 2]})).await;
        let is_within_limit = number < usize::from(MAX_GUEST_EMAILS_PER_DAY);
        assert_eq!(moved.body["guest"]["emailed"], is_within_limit);
    }
    let mut emails = sent(&app, 2).await;
    emails.retain(|it| it.to == "anna@example.com");
    assert!(emails.iter().any(|it| it.text.contains("Your guest was not emailed")));

    app.clock.set_ms(START_MS + 40 * 60_000);
    app.service.fire_due_timers().await;
    let email = to_guest(sent(&app, 2).await).expect("an email");
    assert!(email.text.contains("your visit was released"), "{}", email.text);
}

#[tokio::test(start_paused = true)]
async fn a_seat_names_its_organiser_and_a_suspended_member_learns_of_a_cancellation() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    app.succeeds(patch("/api/v1/me").token(&anna).json(&json!({"display_name": "Anna Lee"}))).await;
    app.register("boris@example.com").await;
    let body = json!({"starts_at": at("10:00"), "seats": [{"desk": desks[0], "email": "boris@example.com"}]});
    let group = app.succeeds(post("/api/v1/bookings/group").token(&anna).json(&body)).await;
    let mut emails = sent(&app, 2).await.into_iter();
    let email = emails.find(|it| it.to == "boris@example.com").expect("the seat's email");
    assert!(email.text.contains("Booked by: Anna Lee\n"), "{}", email.text);

    let suspend = patch("/api/v1/admin/users/boris@example.com").token(OPERATOR);
    app.succeeds(suspend.json(&json!({"status": "disabled"}))).await;
    assert!(sent(&app, 1).await[0].subject.contains("suspended"));
    let id = group["id"].as_str().expect("an id");
    app.succeeds(post(&format!("/api/v1/bookings/groups/{id}/cancel")).token(&anna)).await;
    assert!(sent(&app, 1).await[0].subject.starts_with("Booking cancelled"));
}
