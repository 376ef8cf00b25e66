//! A new member verifies their address from the sheet, and loses nothing that they have typed.

use mesto_service::shared::MailRoute;
use serde_json::json;

use super::{browser, new_sheet, only_booking};
use crate::{
    api::{club::Club, fixture::post},
    pages::{
        browser::{Browser, Form},
        mail::configure,
    },
};

const BUTTON: &str = "name=\"verify\"";

/// Presses the button, opens the emailed link, and returns the form as it came back.
async fn verify_from(club: &Club, member: &mut Browser<'_>, form: Form) -> Form {
    configure(&club.app, "", |report| report.mail = MailRoute::Smtp);
    let action = form.action.clone();
    let shown = member.submit(&form.fill("apply", "yes")).await;
    assert_eq!(shown.text.matches(BUTTON).count(), 1, "{}", shown.words());

    let sent = member.submit(&shown.form(&action).fill("verify", "yes")).await;
    assert!(sent.text.contains("We have sent a link to anna@example.com"), "{}", sent.words());
    assert!(club.active("anna").await.is_empty(), "the press books nothing");

    let (_, token) = club.app.take_email().expect("the verification email");
    let confirm = post("/api/v1/email-verifications/confirm").json(&json!({"token": token}));
    club.app.succeeds(confirm).await;
    sent.form(&action)
}

#[tokio::test]
async fn for_a_guest() {
    const GUEST: &str = "/spaces/berlin/guest";
    let club = Club::new(&["anna"]).await;
    club.rules(json!({"guests_per_member": 1})).await;
    let mut anna = browser(&club, "anna").await;
    let form = anna.open(&format!("{GUEST}?date=2026-03-03")).await.form(GUEST);
    let form = form.fill("guest/name", "Gleb").fill("guest/email", "gleb@example.org");

    let form = verify_from(&club, &mut anna, form).await;

    assert_eq!(anna.submit(&form).await.status, 303);
    let guest = json!({"name": "Gleb", "email": "gleb@example.org", "emailed": true});
    assert_eq!(only_booking(&club, "anna").await["guest"], guest);
    assert!(!anna.open(GUEST).await.text.contains(BUTTON));
}

#[tokio::test]
async fn for_an_attendee() {
    let club = Club::new(&["anna"]).await;
    // The fields for a guest are then there, hidden, and must not have a button of their own.
    club.rules(json!({"guests_per_member": 1})).await;
    let mut anna = browser(&club, "anna").await;
    let form = new_sheet(&club, &mut anna).await.fill("attendees", "kim@example.org");

    let form = verify_from(&club, &mut anna, form).await;

    assert_eq!(anna.submit(&form).await.status, 303);
    assert_eq!(only_booking(&club, "anna").await["attendees"][0]["email"], "kim@example.org");
}

#[tokio::test]
async fn where_only_verified_members_book() {
    let club = Club::new(&["anna"]).await;
    let mut anna = browser(&club, "anna").await;
    club.change("settings", json!({"verify_email": true})).await;
    let form = new_sheet(&club, &mut anna).await.fill("title", "Sync");

    let form = verify_from(&club, &mut anna, form).await;

    assert_eq!(anna.submit(&form).await.status, 303);
    assert_eq!(only_booking(&club, "anna").await["title"], "Sync");
}
