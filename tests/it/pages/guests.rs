//! Tests of a member's guests and titles on the pages.

use super::browser::Browser;
use crate::api::{
    bookings::guests::allow_guests,
    fixture::{Fixture, TOMORROW, at},
};

const GUEST: &str = "/spaces/nevsky/guest";

#[tokio::test]
async fn a_member_books_cancels_and_restores_a_guests_desk() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    assert!(anna.open("/spaces/nevsky").await.links(GUEST).is_empty());
    assert!(anna.open(GUEST).await.text.contains("Ask the front desk"));
    allow_guests(&app, 1).await;
    assert!(!anna.open("/spaces/nevsky").await.links(GUEST).is_empty());

    let form = anna.open(&format!("{GUEST}?date={TOMORROW}")).await.form(GUEST);
    let form = form.fill("desk", &desks[0]).fill("guest/name", "<i>Gleb</i>");
    let form = form.fill("starts_at", &at("10:00")).fill("ends_at", &at("11:00"));
    let refused = anna.submit(&form.clone().fill("guest/email", "nobody")).await;
    assert_eq!(refused.status, 422);
    assert!(refused.text.contains("value=\"&lt;i&gt;Gleb"), "{}", refused.text);
    let booked = anna.submit(&form).await;
    let path = booked.header("location").split('?').next().expect("a path").to_owned();
    let title = anna.open(&format!("{path}/edit")).await.form(&format!("{path}/move"));
    let long = anna.submit(&title.clone().fill("title", &"x".repeat(101))).await;
    assert_eq!(long.status, 422);
    anna.submit(&title.fill("title", "<b>Pitch</b>")).await;

    let cancel = anna.open("/bookings").await.form(&format!("{path}/cancel"));
    let cancelled = anna.submit(&cancel).await;
    let undo = anna.follow(&cancelled).await.form(&format!("{path}/undo"));
    anna.submit(&undo).await;
    let list = anna.open("/bookings").await.text;
    assert!(list.contains("&lt;i&gt;Gleb") && list.contains("&lt;b&gt;Pitch"), "{list}");
}
