//! Tests of the pages that emails link to, and of signing in with a second factor.

use axum::http::StatusCode;
use serde_json::json;

use super::browser::Browser;
use crate::api::fixture::{Fixture, OPERATOR, PASSWORD, get, patch, post};

#[tokio::test]
async fn forgotten_password_is_reset_from_the_sign_in_page() {
    let app = Fixture::new();
    app.register("anna@example.com").await;
    let mut browser = Browser::new(&app);
    let page = browser.open("/sign-in").await;
    assert!(!page.links("/password-reset").is_empty(), "{}", page.text);
    let page = browser.open("/password-reset").await;
    assert!(page.text.contains("<title>New password"), "{}", page.text);
    let form = page.form("/password-reset").fill("email", "anna@example.com");
    let sent = browser.submit(&form).await;
    assert_eq!(sent.status, StatusCode::OK, "{}", sent.text);
    let (_, token) = app.take_email().expect("an email");
    // Opening the link does not use up its token.
    let link = format!("/password-reset?token={token}");
    browser.open(&link).await;
    let page = browser.open(&link).await;
    let form = page.form("/password-reset");
    let short = browser.submit(&form.clone().fill("password", "short")).await;
    assert_eq!(short.status, StatusCode::UNPROCESSABLE_ENTITY, "{}", short.text);
    let set =
        browser.submit(&short.form("/password-reset").fill("password", "a password to keep")).await;
    assert_eq!(set.status, StatusCode::OK, "{}", set.text);
    let again =
        browser.submit(&page.form("/password-reset").fill("password", "another password")).await;
    assert_eq!(again.status, StatusCode::UNPROCESSABLE_ENTITY, "{}", again.text);
    let body = json!({"email": "anna@example.com", "password": "a password to keep"});
    let session = app.send(post("/api/v1/sessions").json(&body)).await;
    assert_eq!(session.status, StatusCode::CREATED, "{session:?}");
}

#[tokio::test]
async fn an_address_is_verified_from_the_profile() {
    let app = Fixture::new();
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let profile = browser.open("/profile").await;
    let sent = browser.submit(&profile.form("/profile/verify-email")).await;
    assert_eq!(sent.status, StatusCode::OK, "{}", sent.text);
    let (_, token) = app.take_email().expect("an email");
    let page = browser.open(&format!("/email-verification?token={token}")).await;
    let done = browser.submit(&page.form("/email-verification")).await;
    assert_eq!(done.status, StatusCode::OK, "{}", done.text);
    let profile = browser.open("/profile").await;
    assert!(profile.forms("/profile/verify-email").is_empty(), "{}", profile.text);
}

#[tokio::test]
async fn an_invitation_and_a_code_are_asked_for_where_they_are_needed() {
    let app = Fixture::new();
    let closed = json!({"registration": {"policy": "invitation"}});
    app.send(patch("/api/v1/admin/settings").token(OPERATOR).json(&closed)).await;
    let invite = app.send(post("/api/v1/admin/invites").token(OPERATOR).json(&json!({}))).await;
    let mut browser = Browser::new(&app);
    let page = browser.open("/register").await;
    let filled = |form: crate::pages::browser::Form| {
        form.fill("email", "anna@example.com").fill("password", PASSWORD)
    };
    let refused = browser.submit(&filled(page.form("/register"))).await;
    assert_eq!(refused.status, StatusCode::FORBIDDEN, "{}", refused.text);
    let form = filled(refused.form("/register"));
    let form = form.fill("invite", invite.body["token"].as_str().expect("a token"));
    let registered = browser.submit(&form).await;
    assert_eq!(registered.status, StatusCode::SEE_OTHER, "{}", registered.text);

    let token = app.access("anna@example.com").await;
    let recovery = crate::api::accounts::credentials::turn_on(&app, &token).await.1;
    let mut other = Browser::new(&app);
    let page = other.open("/sign-in").await;
    let asked = other.submit(&filled(page.form("/sign-in"))).await;
    assert_eq!(asked.status, StatusCode::UNAUTHORIZED, "{}", asked.text);
    let form = filled(asked.form("/sign-in")).fill("code", &recovery[0]);
    let opened = other.submit(&form).await;
    assert_eq!(opened.status, StatusCode::SEE_OTHER, "{}", opened.text);
    let sessions = app.send(get("/api/v1/me/sessions").token(&token)).await;
    assert_eq!(sessions.body["items"].as_array().map(Vec::len), Some(3));
}
