//! Changing an account's address, by its member and by staff.

use mesto_service::use_cases::EmailKind;
use serde_json::{Value, json};

use super::credentials::turn_on;
use crate::api::fixture::{Fixture, OPERATOR, PASSWORD, Response, delete, get, patch, post};

const OLD: &str = "anna@example.com";
const NEW: &str = "anna@new.example";

async fn request(app: &Fixture, session: &str, email: &str) -> Response {
    app.send(post("/api/v1/me/email").token(session).json(&json!({"email": email}))).await
}

/// The token that a request sends to the new address.
async fn token_for(app: &Fixture, session: &str, email: &str) -> String {
    assert_eq!(request(app, session, email).await.status, 202);
    let (to, token) = app.take_email().expect("an email");
    assert_eq!(to, email);
    token
}

async fn confirm(app: &Fixture, token: &str) -> Response {
    app.send(post("/api/v1/email-verifications/confirm").json(&json!({"token": token}))).await
}

async fn change(app: &Fixture, by: &str, user: &str, body: &Value) -> Response {
    app.send(patch(&format!("/api/v1/admin/users/{user}")).token(by).json(body)).await
}

fn is_told(app: &Fixture, address: &str) -> bool {
    let email = app.mail_queue.take_newest_to(address);
    email.is_some_and(|it| it.purpose == EmailKind::AddressChanged)
}

#[tokio::test]
async fn a_new_address_takes_effect_when_its_link_is_confirmed() {
    let app = Fixture::new();
    let anna = app.member(OLD).await;
    let token = token_for(&app, &anna, NEW).await;
    let me = async || app.succeeds(get("/api/v1/me").token(&anna)).await;
    assert_eq!(me().await["email"], OLD);
    assert_eq!(confirm(&app, &token).await.status, 204);
    let after = me().await;
    assert_eq!((&after["email"], &after["email_verified"]), (&json!(NEW), &json!(true)));
    assert!(is_told(&app, OLD));
    confirm(&app, &token).await.is_problem(422, "token_invalid");
    app.access(NEW).await;
    app.register(OLD).await;
}

#[tokio::test]
async fn a_taken_address_shows_only_to_its_owner() {
    let app = Fixture::new();
    let anna = app.member(OLD).await;
    app.register(NEW).await;
    let token = token_for(&app, &anna, NEW).await;
    confirm(&app, &token).await.is_problem(409, "email_taken");
    change(&app, OPERATOR, OLD, &json!({"email": NEW, "role": "admin"}))
        .await
        .is_problem(409, "email_taken");
    let me = app.succeeds(get("/api/v1/me").token(&anna)).await;
    assert_eq!((&me["email"], &me["role"]), (&json!(OLD), &json!("member")));
}

#[tokio::test]
async fn an_intruders_request_ends_when_the_owner_takes_the_account_back() {
    let passwords = json!({"current_password": PASSWORD, "new_password": "another long password"});
    for call in [post("/api/v1/me/password").json(&passwords), delete("/api/v1/sessions")] {
        let app = Fixture::new();
        let anna = app.member(OLD).await;
        let token = token_for(&app, &anna, NEW).await;
        app.succeeds(call.token(&anna)).await;
        confirm(&app, &token).await.is_problem(422, "token_invalid");
        assert!(!app.state().contains(NEW));
    }
}

#[tokio::test]
async fn a_request_needs_a_recent_sign_in_and_a_domain_that_may_register() {
    let app = Fixture::new();
    let anna = app.member(OLD).await;
    let token = token_for(&app, &anna, NEW).await;
    let policy = json!({"registration": {"policy": "domains", "domains": ["example.com"]}});
    app.succeeds(patch("/api/v1/admin/settings").token(OPERATOR).json(&policy)).await;
    confirm(&app, &token).await.is_problem(403, "email_domain_refused");
    request(&app, &anna, NEW).await.is_problem(403, "email_domain_refused");

    let refresh = json!({"refresh_token": app.sign_in(OLD).await["refresh_token"]});
    app.clock.advance_ms(16 * 60_000);
    let session = app.succeeds(post("/api/v1/sessions/refresh").json(&refresh)).await;
    let old_session = session["access_token"].as_str().expect("a token");
    request(&app, old_session, "other@example.com").await.is_problem(403, "sign_in_too_old");
}

#[tokio::test]
async fn an_address_from_staff_is_unverified_and_ends_open_links() {
    let app = Fixture::new();
    let anna = app.member(OLD).await;
    let admin = app.admin("root@example.com").await;
    app.succeeds(post("/api/v1/me/email/verification").token(&anna)).await;
    confirm(&app, &app.take_email().expect("an email").1).await;
    app.succeeds(post("/api/v1/password-resets").json(&json!({"email": OLD}))).await;
    let (_, reset) = app.take_email().expect("an email");

    let changed = change(&app, &admin, OLD, &json!({"email": " Anna@New.example "})).await.body;
    assert_eq!((&changed["email"], &changed["email_verified"]), (&json!(NEW), &json!(false)));
    assert!(is_told(&app, OLD));
    let body = json!({"token": reset, "password": "another long password"});
    app.send(post("/api/v1/password-resets/confirm").json(&body))
        .await
        .is_problem(422, "token_invalid");
}

#[tokio::test]
async fn only_the_operator_changes_an_administrators_address() {
    let app = Fixture::new();
    let admin = app.admin("root@example.com").await;
    app.admin(OLD).await;
    for user in [OLD, "root@example.com"] {
        change(&app, &admin, user, &json!({"email": NEW})).await.is_problem(403, "forbidden");
    }
    assert_eq!(change(&app, OPERATOR, OLD, &json!({"email": NEW})).await.body["email"], NEW);
}

#[tokio::test]
async fn an_invitation_is_emailed_only_on_request() {
    let app = Fixture::new();
    let invite = |body: Value| post("/api/v1/admin/invites").token(OPERATOR).json(&body);
    app.succeeds(invite(json!({"email": NEW}))).await;
    assert_eq!(app.take_email(), None);
    let made = app.succeeds(invite(json!({"email": NEW, "send_email": true}))).await;
    let (to, token) = app.take_email().expect("an email");
    assert_eq!((to.as_str(), &json!(token)), (NEW, &made["token"]));
    app.send(invite(json!({"send_email": true}))).await.is_problem(422, "invalid_fields");
}

/// Resets the password through the email to an address.
async fn reset_from(app: &Fixture, email: &str) {
    app.succeeds(post("/api/v1/password-resets").json(&json!({"email": email}))).await;
    let token = app.mail_queue.take_newest_to(email).expect("an email").token;
    let body = json!({"token": token.reveal(), "password": PASSWORD});
    app.succeeds(post("/api/v1/password-resets/confirm").json(&body)).await;
}

async fn verified_member(app: &Fixture) -> String {
    let session = app.member(OLD).await;
    app.succeeds(post("/api/v1/me/email/verification").token(&session)).await;
    confirm(app, &app.take_email().expect("an email").1).await;
    session
}

async fn api_token(app: &Fixture, session: &str) -> String {
    let body = json!({"name": "script", "scopes": ["read"]});
    let made = app.succeeds(post("/api/v1/me/tokens").token(session).json(&body)).await;
    made["token"].as_str().expect("a token").to_owned()
}

async fn sign_in(app: &Fixture) -> Response {
    app.send(post("/api/v1/sessions").json(&json!({"email": NEW, "password": PASSWORD}))).await
}

#[tokio::test]
async fn the_holder_of_an_address_from_staff_still_needs_the_second_factor() {
    let app = Fixture::new();
    turn_on(&app, &verified_member(&app).await).await;
    change(&app, OPERATOR, OLD, &json!({"email": NEW})).await;
    reset_from(&app, NEW).await;
    sign_in(&app).await.is_problem(401, "second_factor_required");
}

#[tokio::test]
async fn staff_can_take_an_account_from_the_holder_of_a_mistyped_address() {
    let app = Fixture::new();
    let stranger = verified_member(&app).await;
    let token = api_token(&app, &stranger).await;
    turn_on(&app, &stranger).await;
    let alone = change(&app, OPERATOR, OLD, &json!({"revoke_access": true})).await;
    alone.is_problem(422, "invalid_fields");
    change(&app, OPERATOR, OLD, &json!({"email": NEW, "revoke_access": true})).await;
    for credential in [&stranger, &token] {
        assert_eq!(app.send(get("/api/v1/me").token(credential)).await.status, 401);
    }
    sign_in(&app).await.is_problem(401, "bad_credentials");
    reset_from(&app, NEW).await;
    assert_eq!(sign_in(&app).await.status, 201);
}

#[tokio::test]
async fn a_reset_from_the_new_address_revokes_older_tokens() {
    let app = Fixture::new();
    let squatter = verified_member(&app).await;
    app.clock.advance_ms(1_000);
    let token = api_token(&app, &squatter).await;
    app.clock.advance_ms(1_000);
    confirm(&app, &token_for(&app, &squatter, NEW).await).await;
    reset_from(&app, NEW).await;
    assert_eq!(app.send(get("/api/v1/me").token(&token)).await.status, 401);
}

#[tokio::test]
async fn an_administrator_gives_no_new_address_together_with_the_role() {
    let app = Fixture::new();
    let admin = app.admin("root@example.com").await;
    app.register(OLD).await;
    let changed = change(&app, &admin, OLD, &json!({"email": NEW, "role": "admin"})).await;
    changed.is_problem(403, "forbidden");
}
