//! What somebody without an account sees: Home, a room's request form, and a missing mail server.

use serde_json::json;

use super::browser::Browser;
use crate::api::{
    club::{Club, email, local},
    fixture::post,
};

const REQUEST: &str = "/spaces/berlin/request";

async fn open_club() -> Club {
    let club = Club::new(&["anna"]).await;
    club.rules(json!({"public_requests": true})).await;
    club
}

#[tokio::test]
async fn a_request_is_for_the_date_in_its_field() {
    let club = open_club().await;
    club.meeting("anna", ("03-05", 9, 10), json!({})).await;
    let mut visitor = Browser::new(&club.app);
    let page = visitor.open(&format!("{REQUEST}?date=2026-03-03&desk={}", club.room)).await;
    let form = page.form(REQUEST).fill("name", "Otto").fill("email", &email("otto"));
    let form = form.fill("starts_at", &local("03-03", 9)).fill("ends_at", &local("03-03", 10));
    for (date, status) in [("2026-03-05", 409), ("2026-03-07", 303)] {
        assert_eq!(visitor.submit(&form.clone().fill("date", date)).await.status, status);
    }
    let (_, token) = club.app.take_email().expect("an email");
    let confirm = post("/api/v1/requests/confirm").json(&json!({"token": token}));
    assert_eq!(club.app.succeeds(confirm).await["starts_at"], "2026-03-07T09:00:00+01:00");
}

#[tokio::test]
async fn a_space_by_invitation_leads_with_signing_in_and_its_public_rooms() {
    let club = open_club().await;
    let mut visitor = Browser::new(&club.app);
    assert!(visitor.open("/").await.text.contains("main\" href=\"/register"));
    club.change("settings", json!({"registration": {"policy": "invitation"}})).await;
    let home = visitor.open("/").await;
    assert!(
        home.text.contains("main\" href=\"/sign-in")
            && !home.text.contains("main\" href=\"/register")
    );
    assert_eq!(home.links(REQUEST), [REQUEST]);
}

#[tokio::test]
async fn without_a_mail_server_no_page_promises_an_email() {
    let club = open_club().await;
    let mut visitor = Browser::new(&club.app);
    let form = visitor.open("/password-reset").await.form("/password-reset");
    let mut page = visitor.submit(&form.fill("email", &email("anna"))).await;
    if page.status.is_redirection() {
        page = visitor.follow(&page).await;
    }
    assert!(
        page.text.contains("no link will arrive") && !page.text.contains("sent you"),
        "{}",
        page.text
    );
    assert!(visitor.open(REQUEST).await.text.contains("sends no email"));
}

#[tokio::test]
async fn a_rooms_calendar_leads_a_visitor_to_the_request_for_that_time() {
    let club = open_club().await;
    let mut visitor = Browser::new(&club.app);
    let page = visitor.open(&format!("/desks/{}?date=2026-03-04", club.room)).await;
    assert!(page.links("/spaces/berlin/book").is_empty());
    let link = page.links(REQUEST).remove(0);
    assert_eq!(visitor.open(&link).await.form(REQUEST).value("date"), "2026-03-04");
    let form = visitor.open(&format!("{link}&local_start=2026-03-05T14:00:00")).await.form(REQUEST);
    assert_eq!(
        [form.value("starts_at"), form.value("ends_at")],
        [local("03-05", 14), local("03-05", 15)]
    );
}
