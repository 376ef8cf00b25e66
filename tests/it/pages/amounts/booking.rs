//! A booking's page and its emails name the amount to its holder, and to no attendee.

use serde_json::json;

use super::{does_not_say, priced_club, says};
use crate::api::club::{Club, email};
use crate::pages::{browser::Browser, calendar::browser};

/// Anna books five hours with Boris as an attendee, and pays for one. Returns the booking's id.
async fn long_meeting(club: &Club) -> String {
    club.verify("anna").await;
    club.verify("boris").await;
    let people = json!({"attendees": [{"email": email("boris")}]});
    let booking = club.meeting("anna", ("03-03", 9, 14), people).await;
    booking["id"].as_str().expect("an id").to_owned()
}

#[tokio::test]
async fn the_page_shows_the_amount_with_the_extras_as_sold() {
    let club = priced_club().await;
    let id = long_meeting(&club).await;
    club.price("LUNCH", "9").await;
    club.sell(json!({"code": "LUNCH", "quantity": 2, "booking": id})).await;
    club.price("LUNCH", "12").await;

    for name in ["anna", "desk"] {
        let page = browser(&club, name).await.open(&format!("/bookings/{id}")).await;
        says(&page, "Amount €20.00 net 4 h included · 1 h × €20.00");
        says(&page, "2 × LUNCH : €18.00 net");
    }
}

#[tokio::test]
async fn an_attendees_page_has_no_amount() {
    let club = priced_club().await;
    let id = long_meeting(&club).await;

    let page = browser(&club, "boris").await.open(&format!("/bookings/{id}")).await;
    assert_eq!(page.status, 200);
    does_not_say(&page, "€");
}

#[tokio::test]
async fn only_the_holders_email_has_the_amount() {
    let club = priced_club().await;
    long_meeting(&club).await;

    let emails = club.emails().await;
    let text_to = |name| &emails.iter().find(|it| it.to == email(name)).expect("an email").text;
    assert!(text_to("anna").contains("€20.00 net"), "{}", text_to("anna"));
    assert!(!text_to("anna").contains("overage"));
    assert!(!text_to("boris").contains('€'), "{}", text_to("boris"));
}

#[tokio::test]
async fn a_customers_email_has_the_amount() {
    let club = priced_club().await;
    club.walk_in("clara", "03-03", (10, 12)).await;

    let emails = club.emails().await;
    let sent = emails.iter().find(|it| it.to == email("clara")).expect("an email");
    assert!(sent.text.contains("€40.00 net"), "{}", sent.text);
}

#[tokio::test]
async fn the_email_to_a_hosts_guest_has_no_amount() {
    let club = priced_club().await;
    club.rules(json!({"guests_per_member": 2})).await;
    club.verify("anna").await;
    let guest = json!({"guest": {"name": "Gil", "email": email("gil")}});
    assert_eq!(club.meeting("anna", ("03-03", 9, 11), guest).await["amount"], "40.00");

    let emails = club.emails().await;
    let sent = emails.iter().find(|it| it.to == email("gil")).expect("an email");
    assert!(!sent.text.contains('€'), "{}", sent.text);
}

#[tokio::test]
async fn the_public_request_form_names_the_rooms_price() {
    let club = priced_club().await;
    club.rules(json!({"public_requests": true})).await;

    let path = format!("/spaces/berlin/request?date=2026-03-03&desk={}", club.room);
    says(&Browser::new(&club.app).open(&path).await, "€20.00 an hour net");
}
