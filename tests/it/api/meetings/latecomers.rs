//! An attendee who comes after the room was released.

use serde_json::{Value, json};

use super::{path, people, token_of, weekly::club};
use crate::api::{
    club::{Club, email, succeeded},
    fixture::{Response, post},
};
use crate::pages::browser::Browser;

/// Anna's meeting from 9:00 to 11:00, at 9:16. Also returns the link of an outsider.
async fn released_meeting() -> (Club, Value, String) {
    let club = club().await;
    let check_in = json!({"opens_minutes_before": 15, "release_minutes_after": 15});
    club.rules(json!({"check_in": check_in})).await;
    let attendees = json!({"attendees": people(&["m1", "out1"])});
    let meeting = club.meeting("anna", ("03-03", 9, 11), attendees).await;
    let token = token_of(&club.emails().await, "out1");

    club.go_to("03-03", 9).await;
    club.app.clock.advance_ms(15 * 60_000);
    club.fire_all_timers().await;
    club.app.clock.advance_ms(60_000);
    assert_eq!(club.active("anna").await.len(), 0);
    (club, meeting, token)
}

async fn check_in_by_link(club: &Club, token: &str) -> Response {
    club.app.send(post("/api/v1/attendance/check-in").json(&json!({"token": token}))).await
}

#[tokio::test]
async fn the_link_of_an_invitation_takes_the_free_room_back() {
    let (club, meeting, token) = released_meeting().await;
    let mut browser = Browser::new(&club.app);
    let page = browser.open(&format!("/attendance?token={token}")).await;
    assert!(!page.text.contains("This meeting is over"));

    succeeded(check_in_by_link(&club, &token).await);
    let back = club.active("anna").await.remove(0);
    assert_eq!(back["id"], meeting["id"]);
    assert!(back["attendees"][1]["arrived_at"].is_string(), "{back}");
}

#[tokio::test]
async fn an_invited_member_takes_it_back_on_the_meetings_page() {
    let (club, meeting, _) = released_meeting().await;
    let address = path(&meeting, "").replace("/api/v1", "");
    let mut browser = Browser::signed_in_as(&club.app, &email("m1")).await;

    let form = browser.open(&address).await.form(&format!("{address}/check-in"));
    browser.submit(&form).await;
    assert_eq!(club.active("anna").await[0]["id"], meeting["id"]);
}

#[tokio::test]
async fn a_room_that_is_taken_or_an_organiser_who_is_suspended_stays_released() {
    for is_taken in [true, false] {
        let (club, _, token) = released_meeting().await;
        if is_taken {
            club.meeting("m2", ("03-03", 10, 11), json!({})).await;
        } else {
            club.set("anna", json!({"status": "disabled"})).await;
        }

        assert_eq!(check_in_by_link(&club, &token).await.status, 409);
        let active = club.read("bookings?status=active").await;
        assert_eq!(active["items"].as_array().expect("items").len(), usize::from(is_taken));
    }
}
