//! Forgotten passwords and verified addresses, over HTTP.

use axum::http::StatusCode;
use mesto_booking::accounts::token::Purpose;
use mesto_service::limits::Limits;
use serde_json::{Value, json};

use super::credentials::turn_on;
use crate::api::fixture::{Answer, Call, LETTERS, OPERATOR, PASSWORD, World, get, patch, post};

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

async fn sign_in(world: &World, password: &str) -> Answer {
    let body = json!({"email": "anna@example.com", "password": password});
    world.send(post("/api/v1/sessions").json(&body)).await
}

#[tokio::test]
async fn a_forgotten_password_is_set_anew_by_who_reads_the_mail() {
    let world = World::new();
    let token = world.member("anna@example.com").await;
    let asked = world.send(forgot(" Anna@Example.com")).await;
    assert_eq!(
        (asked.status, &asked.body),
        (StatusCode::ACCEPTED, &json!({"status": "accepted"}))
    );
    let (to, letter) = world.letter().expect("an email");
    assert_eq!(to, "anna@example.com");
    assert!(!world.state().contains(&letter));
    let too_short = json!({"token": letter, "password": "short"});
    world
        .send(post("/api/v1/password-resets/confirm").json(&too_short))
        .await
        .is_problem(422, "invalid_fields");
    let done = world.send(reset(&letter).key("reset-1")).await;
    assert_eq!(done.status, StatusCode::NO_CONTENT, "{done:?}");
    // The answer was lost: the same key gets it again; without it the token is used.
    assert_eq!(
        world.send(reset(&letter).key("reset-1")).await.status,
        StatusCode::NO_CONTENT
    );
    world
        .send(reset(&letter))
        .await
        .is_problem(422, "token_invalid");
    world
        .send(get("/api/v1/me").token(&token))
        .await
        .is_problem(401, "unauthenticated");
    sign_in(&world, PASSWORD)
        .await
        .is_problem(401, "bad_credentials");
    let session = sign_in(&world, NEW).await;
    assert_eq!(session.status, StatusCode::CREATED);
    assert_eq!(
        session.body["user"]["email_verified"], true,
        "the letter came there"
    );
}

/// Somebody else may have registered the address, and kept its owner out with a factor of their own.
#[tokio::test]
async fn who_proves_an_address_for_the_first_time_is_not_asked_for_an_earlier_factor() {
    let world = World::new();
    let stranger = world.member("anna@example.com").await;
    turn_on(&world, &stranger).await;
    sign_in(&world, PASSWORD)
        .await
        .is_problem(401, "second_factor_required");
    let anew = async || {
        world.send(forgot("anna@example.com")).await;
        let (_, letter) = world.letter().expect("an email");
        let done = world.send(reset(&letter)).await;
        assert_eq!(done.status, StatusCode::NO_CONTENT, "{done:?}");
    };
    anew().await;
    let session = sign_in(&world, NEW).await;
    assert_eq!(session.status, StatusCode::CREATED, "{session:?}");
    let token = session.body["access_token"].as_str().expect("a token");
    // Her own outlives an email, which anybody who reads her mail may get.
    world.clock.advance_ms(MINUTE_MS);
    turn_on(&world, token).await;
    anew().await;
    sign_in(&world, NEW)
        .await
        .is_problem(401, "second_factor_required");
}

#[tokio::test]
async fn nobody_learns_who_has_an_account() {
    let world = World::new();
    world.register("anna@example.com").await;
    let before = world.replica.digest();
    let known = world.send(forgot("anna@example.com")).await;
    assert_ne!(world.replica.digest(), before);
    let unknown = world.send(forgot("nobody@example.com")).await;
    assert_eq!((known.status, &known.body), (unknown.status, &unknown.body));
    // Both were proposed, so both took as long.
    assert_eq!(unknown.index(), known.index() + 1);
    assert!(world.letter().is_some() && world.letter().is_none());
    // The limit is for the address that was named, whoever has it.
    for email in ["anna@example.com", "nobody@example.com"] {
        for _ in 0..4 {
            assert_eq!(world.send(forgot(email)).await.status, StatusCode::ACCEPTED);
        }
        let refused = world.send(forgot(email)).await;
        refused.is_problem(429, "too_many_attempts");
        assert!(!refused.header("retry-after").is_empty());
    }
    world.clock.advance_ms(15 * MINUTE_MS);
    assert_eq!(
        world.send(forgot("anna@example.com")).await.status,
        StatusCode::ACCEPTED
    );
    world
        .send(forgot("no address"))
        .await
        .is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn an_email_is_good_for_an_hour_and_only_the_newest() {
    let world = World::new();
    world.register("anna@example.com").await;
    let mut letters = Vec::new();
    for _ in 0..2 {
        world.send(forgot("anna@example.com")).await;
        letters.push(world.letter().expect("an email").1);
    }
    world
        .send(reset(&letters[0]))
        .await
        .is_problem(422, "token_invalid");
    world
        .send(verify(&letters[1]))
        .await
        .is_problem(422, "token_invalid");
    world.clock.advance_ms(60 * MINUTE_MS);
    world
        .send(reset(&letters[1]))
        .await
        .is_problem(422, "token_invalid");
    for bad in ["", "nonsense", &"A".repeat(43)] {
        world
            .send(reset(bad))
            .await
            .is_problem(422, "token_invalid");
        world
            .send(verify(bad))
            .await
            .is_problem(422, "token_invalid");
    }
    // A retry under a key sends the same token again, so that it does not kill the one before.
    let again = || forgot("anna@example.com").key("forgot-1");
    let first = world.send(again()).await;
    let second = world.send(again()).await;
    assert_eq!(first.index(), second.index());
    let tokens = [world.letter(), world.letter()].map(|letter| letter.expect("an email").1);
    assert_eq!(tokens[0], tokens[1]);
    assert_eq!(
        world.send(reset(&tokens[0])).await.status,
        StatusCode::NO_CONTENT
    );
}

#[tokio::test]
async fn tokens_are_guessed_no_more_often_than_passwords() {
    let world = World::with(Limits {
        failed_sign_ins_per_address: 3,
        ..Limits::default()
    });
    world.register("anna@example.com").await;
    world.send(forgot("anna@example.com")).await;
    let (_, right) = world.letter().expect("an email");
    world
        .send(reset("wrong"))
        .await
        .is_problem(422, "token_invalid");
    world
        .send(verify("wrong"))
        .await
        .is_problem(422, "token_invalid");
    world
        .send(verify("wrong"))
        .await
        .is_problem(422, "token_invalid");
    world
        .send(reset(&right))
        .await
        .is_problem(429, "too_many_attempts");
    world
        .send(verify("wrong"))
        .await
        .is_problem(429, "too_many_attempts");
}

#[tokio::test]
async fn whoever_must_verify_an_address_books_once_it_is_verified() {
    let world = World::furnished().await;
    let token = world.member("anna@example.com").await;
    let desks = world.desks().await;
    let on = json!({"verify_email": true, "language": "ru"});
    world
        .send(patch("/api/v1/admin/settings").token(OPERATOR).json(&on))
        .await;
    world
        .book(&token, &desks[0], "10:00", "11:00")
        .await
        .is_problem(403, "email_unverified");
    let me = world.send(get("/api/v1/me").token(&token)).await;
    assert_eq!(me.body["email_verified"], false);
    let asked = world
        .send(post("/api/v1/me/email/verification").token(&token))
        .await;
    assert_eq!(asked.status, StatusCode::ACCEPTED, "{asked:?}");
    let letter = world.mail_queue.take().expect("an email");
    assert!(
        letter
            .render("http://localhost")
            .text
            .contains("Ссылка действует сутки"),
        "in the language that is set"
    );
    assert_eq!(letter.purpose, Purpose::EmailVerification);
    let mailed = letter.token;
    world
        .send(reset(mailed.reveal()))
        .await
        .is_problem(422, "token_invalid");
    assert_eq!(
        world.send(verify(mailed.reveal())).await.status,
        StatusCode::NO_CONTENT
    );
    assert_eq!(
        world.book(&token, &desks[0], "10:00", "11:00").await.status,
        StatusCode::CREATED
    );
    world
        .send(post("/api/v1/me/email/verification").token(&token))
        .await
        .is_problem(409, "email_already_verified");
    assert_eq!(
        world.send(get("/api/v1/me").token(&token)).await.body["email_verified"],
        true
    );
}

#[tokio::test]
async fn a_full_mail_queue_refuses_before_anything_is_done() {
    let world = World::new();
    world.register("anna@example.com").await;
    let limits = world.service.limits().emails_per_account;
    assert!(usize::try_from(limits).is_ok_and(|limit| limit < LETTERS));
    for number in 0..LETTERS {
        let email = format!("user{number}@example.com");
        world.register(&email).await;
        assert_eq!(
            world.send(forgot(&email)).await.status,
            StatusCode::ACCEPTED
        );
    }
    let before = world.replica.digest();
    let refused = world.send(forgot("anna@example.com")).await;
    refused.is_problem(503, "overloaded");
    assert_eq!(refused.body["outcome"], "not_applied");
    assert_eq!(world.replica.digest(), before);
    assert!(world.letter().is_some());
    assert_eq!(
        world.send(forgot("anna@example.com")).await.status,
        StatusCode::ACCEPTED
    );
    let answer: Value = world.send(forgot("anna@example.com")).await.body;
    assert_eq!(answer["code"], "overloaded");
}
