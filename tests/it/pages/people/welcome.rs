//! A new member's first visit.

use mesto_service::{Admin, Context};
use serde_json::json;

use super::{account, id_of, office};
use crate::{
    api::fixture::{Fixture, PASSWORD, get},
    pages::browser::Browser,
};

#[tokio::test]
async fn an_invitation_greets_asks_about_the_name_and_signs_in() {
    let app = Fixture::with_space().await;
    office(&app).await;
    for (name, is_shown) in [("zoe", true), ("tom", false)] {
        let id = id_of(&app, name).await.parse().expect("an id");
        let link = app
            .service
            .invitation_link(&Admin::Operator, &Context::new("test"), id)
            .await
            .expect("a link");
        let mut browser = Browser::new(&app);
        let page = browser.open(link.reveal()).await;
        assert!(page.text.contains("Fischer</h1>"), "{}", page.text);
        let form = page.form("/password-reset").fill("password", PASSWORD);
        let set =
            browser.submit(&form.fill("show_on_plan", if is_shown { "yes" } else { "" })).await;
        assert_eq!(set.header("location"), "/");
        assert_eq!(browser.open("/profile").await.status, 200);
        assert_eq!(account(&app, name).await["show_on_plan"], is_shown);
        assert!(!Browser::new(&app).open(link.reveal()).await.text.contains("Fischer"));
    }
}

#[tokio::test]
async fn an_invitation_from_the_page_is_emailed_and_its_member_gets_the_pages_language() {
    let app = Fixture::with_space().await;
    let mut admin = office(&app).await;
    let form = admin.open("/admin/invites").await.form("/admin/invites");
    admin.submit(&form.fill("email", "new@example.com")).await;
    let (to, token) = app.take_email().expect("the invitation");

    let mut browser = Browser::new(&app);
    let german = browser.open("/register").await.form("/preferences").fill("language", "de");
    browser.submit(&german).await;
    let page = browser.open(&format!("/register?invite={token}&email={to}")).await;
    assert!(page.text.contains("Willkommen bei"));
    browser.submit(&page.form("/register").fill("password", PASSWORD)).await;
    let own = app.succeeds(get("/api/v1/me/notifications").token(&app.access(&to).await)).await;
    assert_eq!(own["language"], json!("de"));
}

#[tokio::test]
async fn emails_follow_the_language_of_the_pages_unless_they_have_their_own() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let token = app.access("anna@example.com").await;
    let switch = anna.open("/profile").await.form("/preferences");
    let of_emails = async || {
        app.succeeds(get("/api/v1/me/notifications").token(&token)).await["language"].take()
    };

    for language in ["ru", "de"] {
        anna.submit(&switch.clone().fill("language", language)).await;
        assert_eq!(of_emails().await, language);
    }

    let own = anna.open("/profile").await.form("/profile/letters").fill("language", "fr");
    anna.submit(&own).await;
    anna.submit(&switch.fill("language", "es")).await;
    assert_eq!(of_emails().await, "fr");
}
