//! Undo of a cancellation: the booking stays part of its series or group.

use serde_json::{Value, json};

use crate::api::fixture::{Fixture, at, get, patch, post};
use crate::pages::browser::Browser;

fn id(body: &Value) -> &str {
    body["id"].as_str().expect("an id")
}

/// Cancels a booking with a reason and presses Undo twice. Returns the booking that the browser is
/// led to.
async fn cancel_and_undo(app: &Fixture, token: &str, booking: &str) -> Value {
    let cancel = post(&format!("/api/v1/bookings/{booking}/cancel")).token(token);
    app.succeeds(cancel.json(&json!({"reason": "Ill"}))).await;
    let mut browser = Browser::signed_in_as(app, "anna@example.com").await;
    let page = browser.open(&format!("/bookings/{booking}?done=cancelled")).await;
    let undo = page.form(&format!("/bookings/{booking}/undo"));
    browser.submit(&undo).await;
    let back = browser.submit(&undo).await;
    let page = browser.follow(&back).await.text;
    assert!(page.contains("Booking restored") && !page.contains(">Ill<"), "{page}");
    let path = back.header("location").split('?').next().expect("a path");
    app.succeeds(get(&format!("/api/v1{path}")).token(token)).await
}

#[tokio::test]
async fn a_restored_booking_is_cancelled_with_its_series_or_group() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let series =
        json!({"desk": desks[0], "starts_at": at("10:00"), "rrule": "FREQ=WEEKLY;COUNT=3"});
    let group = json!({"starts_at": at("10:00"), "seats": [{"desk": desks[0]}]});
    for (one, many, body) in [("series", "series", series), ("group", "groups", group)] {
        let whole =
            app.succeeds(post(&format!("/api/v1/bookings/{one}")).token(&anna).json(&body)).await;
        let first = id(&whole["bookings"][0]);
        let title = patch(&format!("/api/v1/bookings/{first}")).token(&anna);
        app.succeeds(title.json(&json!({"title": "Review"}))).await;
        let restored = cancel_and_undo(&app, &anna, first).await;
        assert_eq!(restored[one], whole["id"], "{restored}");
        assert_eq!([&restored["status"], &restored["title"]], ["active", "Review"]);
        let boris = app.member(&format!("{one}@example.com")).await;
        app.book(&boris, &desks[0], "10:00", "11:00").await.is_problem(409, "slot_taken");

        app.succeeds(post(&format!("/api/v1/bookings/{many}/{}/cancel", id(&whole))).token(&anna))
            .await;
        let left = app.succeeds(get("/api/v1/bookings?status=active").token(&anna)).await;
        assert_eq!(left["items"], json!([]));
    }
    let totals = app.look(mesto_booking::query::totals);
    assert_eq!((totals.bookings, totals.bookings_cancelled), (0, 4));
}

#[tokio::test]
async fn undo_makes_a_new_booking_in_format_7() {
    let app = Fixture::new();
    app.replica.set_format(7);
    app.create_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let booked = app.book(&anna, &desks[0], "10:00", "11:00").await.body;
    let restored = cancel_and_undo(&app, &anna, id(&booked)).await;
    assert_ne!(restored["id"], booked["id"]);
    assert_eq!(restored["starts_at"], booked["starts_at"]);
}
