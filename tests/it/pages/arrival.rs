//! The form of a space's arrival instructions, and the pages of a booking that lets nobody in.

use serde_json::json;

use super::browser::Browser;
use crate::api::club::{Club, email, succeeded};

const SPACE: &str = "/admin/spaces/berlin";

#[tokio::test]
async fn an_old_form_shows_the_newer_door_code_before_it_replaces_it() {
    let club = Club::new(&["olga"]).await;
    club.set("olga", json!({"role": "admin"})).await;
    let mut owner = Browser::signed_in_as(&club.app, &email("olga")).await;
    let page = owner.open(&format!("{SPACE}?tab=details")).await;
    let old = page.form_with(SPACE, "first/arrival_instructions");
    club.change("spaces/berlin/messages", json!({"arrival_instructions": "Code 4711"})).await;

    let refused = owner.submit(&old.fill("arrival_instructions", "Ring twice")).await;

    assert!(refused.text.contains("Code 4711") && refused.text.contains("Ring twice</textarea>"));
    assert_eq!(club.read("spaces/berlin/messages").await["arrival_instructions"], "Code 4711");

    let again = refused.form_with(SPACE, "first/arrival_instructions");
    assert_eq!(owner.submit(&again.fill("arrival_instructions", "Ring twice")).await.status, 303);
}

#[tokio::test]
async fn the_kept_booking_of_a_leaver_is_marked_for_them_and_for_staff() {
    let club = Club::with_front_desk(&["anna"]).await;
    let booking = club.book("anna", &club.room, "03-10", (9, 11)).await;
    succeeded(club.end("anna", "03-05", false).await);
    club.go_to("03-10", 8).await;

    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    assert!(
        anna.open(&format!("/bookings/{booking}")).await.text.contains("is paused or has ended")
    );
    let mut desk = Browser::signed_in_as(&club.app, &email("desk")).await;
    assert!(desk.open("/admin/today").await.text.contains("No access"));
}
