//! Forgotten passwords and verified addresses, over HTTP.

use axum::http::StatusCode;
use mesto_service::shared::Limits;
use mesto_service::use_cases::EmailKind;
use serde_json::{Value, json};

use super::credentials::turn_on;
use crate::api::fixture::{
    Call, Fixture, MAIL_QUEUE_CAPACITY, OPERATOR, PASSWORD, Response, get, patch, post,
};

const MINUTE_MS: u64 = 60_000;
const NEW: &str = "an entirely new password";

fn forgot(email: &str) -> Call {
    post("/api/v1/password-resets").json(&json!({"email": email}))
}

fn reset(token: &str) -> Call {
    post("/api/v1/password-resets/confirm").json(&json!({"token": token, "password": NEW}))
}

fn verify(token: &str) -> Call {
    post("/api/v1/email-verifications/confirm").json(&json!({"token": token}))
}

async fn sign_in(app: &Fixture, password: &str) -> Response {
    let body = json!({"email": "anna@example.com", "password": password});
    app.send(post("/api/v1/sessions").json(&body)).await
}

#[tokio::test]
async fn forgotten_password_is_reset_by_the_emailed_link() {
    let app = Fixture::new();
    let token = app.member("anna@example.com").await;
    let asked = app.send(forgot(" Anna@Example.com")).await;
    assert_eq!((asked.status, &asked.body), (StatusCode::ACCEPTED, &json!({"status": "accepted"})));
    let (to, emailed) = app.take_email().expect("an email");
    assert_eq!(to, "anna@example.com");
    assert!(!app.state().contains(&emailed));
    let too_short = json!({"token": emailed, "password": "short"});
    app.send(post("/api/v1/password-resets/confirm").json(&too_short))
        .await
        .is_problem(422, "invalid_fields");
    let done = app.send(reset(&emailed).key("reset-1")).await;
    assert_eq!(done.status, StatusCode::NO_CONTENT, "{done:?}");
    // The answer was lost: the same key gets it again; without it the token is used.
    assert_eq!(app.send(reset(&emailed).key("reset-1")).await.status, StatusCode::NO_CONTENT);
    app.send(reset(&emailed)).await.is_problem(422, "token_invalid");
    app.send(get("/api/v1/me").token(&token)).await.is_problem(401, "unauthenticated");
    sign_in(&app, PASSWORD).await.is_problem(401, "bad_credentials");
    let session = sign_in(&app, NEW).await;
    assert_eq!(session.status, StatusCode::CREATED);
    assert_eq!(session.body["user"]["email_verified"], true, "the email came there");
}

/// Somebody else may have registered the address, and kept its owner out with a factor of their
/// own.
#[tokio::test]
async fn first_proof_of_an_address_drops_an_earlier_second_factor() {
    let app = Fixture::new();
    let stranger = app.member("anna@example.com").await;
    turn_on(&app, &stranger).await;
    sign_in(&app, PASSWORD).await.is_problem(401, "second_factor_required");
    let anew = async || {
        app.send(forgot("anna@example.com")).await;
        let (_, emailed) = app.take_email().expect("an email");
        let done = app.send(reset(&emailed)).await;
        assert_eq!(done.status, StatusCode::NO_CONTENT, "{done:?}");
    };
    anew().await;
    let session = sign_in(&app, NEW).await;
    assert_eq!(session.status, StatusCode::CREATED, "{session:?}");
    let token = session.body["access_token"].as_str().expect("a token");
    // Her own outlives an email, which anybody who reads her mail may get.
    app.clock.advance_ms(MINUTE_MS);
    turn_on(&app, token).await;
    anew().await;
    sign_in(&app, NEW).await.is_problem(401, "second_factor_required");
}

#[tokio::test]
async fn reset_request_does_not_reveal_whether_an_account_exists() {
    let app = Fixture::new();
    app.register("anna@example.com").await;
    let before = app.replica.digest();
    let known = app.send(forgot("anna@example.com")).await;
    assert_ne!(app.replica.digest(), before);
    let unknown = app.send(forgot("nobody@example.com")).await;
    assert_eq!((known.status, &known.body), (unknown.status, &unknown.body));
    // Both were proposed, so both took as long.
    assert_eq!(unknown.index(), known.index() + 1);
    assert!(app.take_email().is_some() && app.take_email().is_none());
    // The limit applies to the named address, whether or not it has an account.
    for email in ["anna@example.com", "nobody@example.com"] {
        for _ in 0..4 {
            assert_eq!(app.send(forgot(email)).await.status, StatusCode::ACCEPTED);
        }
        let refused = app.send(forgot(email)).await;
        refused.is_problem(429, "too_many_attempts");
        assert!(!refused.header("retry-after").is_empty());
    }
    app.clock.advance_ms(15 * MINUTE_MS);
    assert_eq!(app.send(forgot("anna@example.com")).await.status, StatusCode::ACCEPTED);
    app.send(forgot("no address")).await.is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn an_email_is_good_for_an_hour_and_only_the_newest() {
    let app = Fixture::new();
    app.register("anna@example.com").await;
    let mut emailed_tokens = Vec::new();
    for _ in 0..2 {
        app.send(forgot("anna@example.com")).await;
        emailed_tokens.push(app.take_email().expect("an email").1);
    }
    app.send(reset(&emailed_tokens[0])).await.is_problem(422, "token_invalid");
    app.send(verify(&emailed_tokens[1])).await.is_problem(422, "token_invalid");
    app.clock.advance_ms(60 * MINUTE_MS);
    app.send(reset(&emailed_tokens[1])).await.is_problem(422, "token_invalid");
    for bad in ["", "nonsense", &"A".repeat(43)] {
        app.send(reset(bad)).await.is_problem(422, "token_invalid");
        app.send(verify(bad)).await.is_problem(422, "token_invalid");
    }
    // A retry under a key sends the same token again, so that it does not kill the one before.
    let again = || forgot("anna@example.com").key("forgot-1");
    let first = app.send(again()).await;
    let second = app.send(again()).await;
    assert_eq!(first.index(), second.index());
    let tokens = [app.take_email(), app.take_email()].map(|emailed| emailed.expect("an email").1);
    assert_eq!(tokens[0], tokens[1]);
    assert_eq!(app.send(reset(&tokens[0])).await.status, StatusCode::NO_CONTENT);
}

#[tokio::test]
async fn tokens_are_guessed_no_more_often_than_passwords() {
    let app = Fixture::with(Limits { failed_sign_ins_per_address: 3, ..Limits::default() });
    app.register("anna@example.com").await;
    app.send(forgot("anna@example.com")).await;
    let (_, right) = app.take_email().expect("an email");
    app.send(reset("wrong")).await.is_problem(422, "token_invalid");
    app.send(verify("wrong")).await.is_problem(422, "token_invalid");
    app.send(verify("wrong")).await.is_problem(422, "token_invalid");
    app.send(reset(&right)).await.is_problem(429, "too_many_attempts");
    app.send(verify("wrong")).await.is_problem(429, "too_many_attempts");
}

#[tokio::test]
async fn unverified_user_can_book_only_after_verification() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let on = json!({"verify_email": true, "language": "ru"});
    app.send(patch("/api/v1/admin/settings").token(OPERATOR).json(&on)).await;
    app.book(&token, &desks[0], "10:00", "11:00").await.is_problem(403, "email_unverified");
    let me = app.send(get("/api/v1/me").token(&token)).await;
    assert_eq!(me.body["email_verified"], false);
    let asked = app.send(post("/api/v1/me/email/verification").token(&token)).await;
    assert_eq!(asked.status, StatusCode::ACCEPTED, "{asked:?}");
    let emailed = app.mail_queue.take().expect("an email");
    assert!(
        emailed.render("http://localhost").text.contains("Ссылка действует сутки"),
        "in the language that is set"
    );
    assert_eq!(emailed.purpose, EmailKind::EmailVerification);
    let mailed = emailed.token;
    app.send(reset(mailed.reveal())).await.is_problem(422, "token_invalid");
    assert_eq!(app.send(verify(mailed.reveal())).await.status, StatusCode::NO_CONTENT);
    assert_eq!(app.book(&token, &desks[0], "10:00", "11:00").await.status, StatusCode::CREATED);
    app.send(post("/api/v1/me/email/verification").token(&token))
        .await
        .is_problem(409, "email_already_verified");
    assert_eq!(app.send(get("/api/v1/me").token(&token)).await.body["email_verified"], true);
}

#[tokio::test]
async fn a_full_mail_queue_refuses_before_anything_is_done() {
    let app = Fixture::new();
    app.register("anna@example.com").await;
    let limits = app.service.limits().emails_per_account;
    assert!(usize::try_from(limits).is_ok_and(|limit| limit < MAIL_QUEUE_CAPACITY));
    for number in 0..MAIL_QUEUE_CAPACITY {
        let email = format!("user{number}@example.com");
        app.register(&email).await;
        assert_eq!(app.send(forgot(&email)).await.status, StatusCode::ACCEPTED);
    }
    let before = app.replica.digest();
    let refused = app.send(forgot("anna@example.com")).await;
    refused.is_problem(503, "overloaded");
    assert_eq!(refused.body["outcome"], "not_applied");
    assert_eq!(app.replica.digest(), before);
    assert!(app.take_email().is_some());
    assert_eq!(app.send(forgot("anna@example.com")).await.status, StatusCode::ACCEPTED);
    let response: Value = app.send(forgot("anna@example.com")).await.body;
    assert_eq!(response["code"], "overloaded");
}

#[tokio::test]
async fn without_mail_a_request_for_an_email_is_refused_for_good() {
    let app = Fixture::new();
    let token = app.member("anna@example.com").await;
    app.mail_queue.set_capacity(0);
    let verification = post("/api/v1/me/email/verification").token(&token);
    for call in [forgot("anna@example.com"), forgot("nobody@example.com"), verification] {
        let refused = app.send(call).await;
        refused.is_problem(409, "mail_off");
        assert_eq!(refused.body["retryable"], false);
        assert!(refused.text.contains("mail.transport"), "{refused:?}");
    }
}
