//! Emails about guests, titles and reasons for cancelling.

use std::sync::Arc;

use serde_json::json;

use super::{Leader, MockTransport, until};
use crate::api::{
    bookings::guests::{book_with, path},
    fixture::{Fixture, post},
};

#[tokio::test(start_paused = true)]
async fn the_host_gets_the_title_and_the_reason_and_the_guest_no_free_text() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let staff = app.front_desk("desk@example.com", "nevsky").await;
    let guest = json!({"name": "Mr Visitor", "email": "gleb@example.org"});
    let more = json!({"user": "anna@example.com", "title": "<b>Pitch</b>", "guest": guest});
    let booked = book_with(&app, &staff, &desks[0], more).await;
    let cancel = post(&format!("{}/cancel", path(&booked))).token(&staff);
    app.send(cancel.json(&json!({"reason": "Water leak"}))).await;
    // Anna's address is not verified, so it may be a stranger's.
    book_with(&app, &anna, &desks[1], json!({"title": "Buy at spam.example"})).await;

    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    until("five emails", || transport.taken.lock().len() == 5).await;
    leader.end().await;
    let emails = transport.taken.lock().clone();
    let (to_guest, to_host): (Vec<_>, Vec<_>) =
        emails.iter().partition(|it| it.to == "gleb@example.org");
    for said in ["Title: <b>Pitch</b>", "Guest: Mr Visitor", "Reason: Water leak"] {
        assert!(to_host[1].text.contains(said), "{}", to_host[1].text);
    }
    assert!(to_host[0].html.contains("&lt;b&gt;Pitch"));
    assert!(to_guest[0].text.contains("You are expected as a guest."));
    assert!(to_guest[1].subject.starts_with("Booking cancelled"));
    for email in to_guest.iter().chain([&to_host[2]]) {
        let all = format!("{} {} {} {:?}", email.subject, email.text, email.html, email.calendars);
        for text in ["Pitch", "Visitor", "Water", "spam"] {
            assert!(!all.contains(text), "{all}");
        }
    }
}
