//! A field that a `PATCH` only repeats is no change, even once the booking has started.

use serde_json::{Value, json};

use crate::api::{
    club::{Club, local, succeeded},
    fixture::{patch, post},
};

/// A club in which Anna has a meeting on 3 March from 9:00 to 12:00, and that booking.
async fn with_meeting() -> (Club, Value) {
    let club = Club::with_front_desk(&["anna"]).await;
    let body = json!({
        "desk": club.room, "starts_at": local("03-03", 9), "ends_at": local("03-03", 12),
        "title": "Review", "description": "Figures", "attendees": [{"email": "otto@example.org"}],
    });
    let booking = succeeded(club.call("anna", post("/api/v1/bookings").json(&body)).await);
    (club, booking)
}

fn path(booking: &Value) -> String {
    format!("/api/v1/bookings/{}", booking["id"].as_str().expect("an id"))
}

#[tokio::test]
async fn any_fields_can_be_sent_back_as_they_were_shown() {
    const FIELDS: [&str; 5] = ["title", "desk", "starts_at", "ends_at", "user"];
    let (club, booking) = with_meeting().await;
    for hour in [10, 14] {
        club.go_to("03-03", hour).await;
        for who in ["anna", "desk"] {
            let token = club.token(who).await;
            for chosen in 1..1 << FIELDS.len() {
                let fields = FIELDS.iter().enumerate().filter(|(bit, _)| chosen >> bit & 1 == 1);
                let body: Value = fields.map(|(_, name)| (*name, booking[name].clone())).collect();
                let sent = club.app.send(patch(&path(&booking)).token(&token).json(&body)).await;
                assert_eq!(sent.status, 200, "{who} at {hour}: {body}: {sent:?}");
                assert_eq!(sent.body["version"], booking["version"], "{who} at {hour}: {body}");
            }
        }
    }
}

#[tokio::test]
async fn staff_correct_a_past_time_beside_unchanged_details() {
    let (club, booking) = with_meeting().await;
    club.go_to("03-03", 14).await;
    let body = json!({
        "ends_at": local("03-03", 11), "title": "Review", "description": "Figures",
        "attendees": [{"email": "otto@example.org"}],
    });
    let change = || patch(&path(&booking)).json(&body);
    club.call("anna", change()).await.is_problem(409, "already_started");

    let corrected = succeeded(club.call("desk", change()).await);
    assert_eq!(corrected["ends_at"], "2026-03-03T11:00:00+01:00");
    assert_eq!(corrected["title"], "Review");
}

#[tokio::test]
async fn a_past_booking_gets_a_new_title_beside_its_unchanged_time() {
    let (club, booking) = with_meeting().await;
    club.go_to("03-03", 14).await;
    let body = json!({"ends_at": booking["ends_at"], "title": "Audit"});
    let renamed = succeeded(club.call("anna", patch(&path(&booking)).json(&body)).await);
    assert_eq!(renamed["title"], "Audit");
}
