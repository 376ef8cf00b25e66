//! The Undo of a new booking.

use serde_json::{Value, json};

use super::browser::{Browser, Form};
use crate::api::{
    club::{Club, email, succeeded},
    fixture::{get, post},
};

/// A club at nine o'clock whose members can book the running hour and can cancel nothing in time.
async fn strict_club() -> Club {
    let club = Club::new(&["anna", "boris"]).await;
    club.rules(json!({"cancel_notice_minutes": 2_880, "book_running_slot": true})).await;
    club.go_to("03-03", 9).await;
    club
}

/// Books the room for an hour as Anna. Returns the booking's path, and the Undo of its page if it
/// has one.
async fn book(
    club: &Club,
    anna: &mut Browser<'_>,
    date: &str,
    hour: i64,
) -> (String, Option<Form>) {
    let booking = club.meeting("anna", (date, hour, hour + 1), json!({})).await;
    let path = format!("/bookings/{}", booking["id"].as_str().expect("an id"));
    let undo = anna.open(&path).await.forms(&format!("{path}/undo-new")).pop();
    (path, undo)
}

async fn status(club: &Club, path: &str) -> Value {
    succeeded(club.call("anna", get(&format!("/api/v1{path}"))).await)["status"].clone()
}

#[tokio::test]
async fn only_its_maker_undoes_a_booking_and_for_two_minutes() {
    let club = strict_club().await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let mut boris = Browser::signed_in_as(&club.app, &email("boris")).await;
    for (wait_ms, after) in [(119_000, "cancelled"), (121_000, "active")] {
        let (path, undo) = book(&club, &mut anna, "03-03", 12).await;
        let undo = undo.expect("an Undo");
        let token = boris.open("/profile").await.form("/preferences").value("form").to_owned();
        boris.submit(&undo.clone().fill("form", &token)).await;
        assert_eq!(status(&club, &path).await, "active");
        club.app.clock.advance_ms(wait_ms);
        anna.submit(&undo).await;
        assert_eq!(status(&club, &path).await, after);
    }
}

#[tokio::test]
async fn a_running_booking_is_undone_once_a_day_and_not_after_a_door() {
    let club = strict_club().await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let (path, undo) = book(&club, &mut anna, "03-03", 9).await;
    let undo = undo.expect("an Undo");
    anna.submit(&undo).await;
    assert_eq!(status(&club, &path).await, "cancelled");
    let (path, none) = book(&club, &mut anna, "03-03", 9).await;
    anna.submit(&Form { action: format!("{path}/undo-new"), ..undo }).await;
    assert!(none.is_none());
    assert_eq!(status(&club, &path).await, "active");

    club.go_to("03-04", 9).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let (path, undo) = book(&club, &mut anna, "03-04", 9).await;
    let door = succeeded(
        club.admin_post("devices", &json!({"name": "Front", "kind": "door", "space": "berlin"}))
            .await,
    );
    let entry =
        post("/api/v1/spaces/berlin/entries").token(door["token"].as_str().expect("a token"));
    club.app.succeeds(entry.json(&json!({"email": email("anna")}))).await;
    anna.submit(&undo.expect("an Undo on the next day")).await;
    assert_eq!(status(&club, &path).await, "active");
}

#[tokio::test]
async fn a_display_undoes_one_booking_of_its_own_in_a_slot() {
    let club = strict_club().await;
    let display =
        json!({"name": "Tablet", "kind": "display", "space": "berlin", "desks": [club.room]});
    let display = succeeded(club.admin_post("devices", &display).await);
    let mut tablet = Browser::new(&club.app);
    let form = tablet.open("/display").await.form("/display");
    tablet.submit(&form.fill("code", display["token"].as_str().expect("a token"))).await;
    let mut press = async |action: &str| {
        let forms = tablet.open("/display").await.forms("/display/press");
        let form = forms.iter().find(|it| it.value("action") == action)?;
        Some(tablet.submit(form).await.status)
    };
    for (action, is_offered) in [("book", true), ("undo", true), ("book", true), ("undo", false)] {
        assert_eq!(press(action).await.is_some(), is_offered, "{action}");
    }
    club.go_to("03-03", 12).await;
    club.meeting("anna", ("03-03", 12, 13), json!({})).await;
    assert!(press("undo").await.is_none(), "a member's booking");
}
