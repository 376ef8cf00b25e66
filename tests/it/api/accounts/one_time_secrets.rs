//! Tests of secrets that are shown only once, under retries and races.
//!
//! Each call that tells a secret is asked the same three questions: is a retry told the same,
//! wherever it asks; do tries that race agree; and does a key that is used again days later bring
//! something new.

use axum::http::StatusCode;
use mesto_booking::{query, values::DAY_MS};
use mesto_service::shared::{Limits, ManualClock, Replica};
use mesto_service::use_cases::PasswordCost;
use serde_json::{Value, json};

use super::credentials::code;
use crate::api::fixture::{
    Call, Fixture, OPERATOR, PASSWORD, Response, START_MS, delete, get, post,
};

const ANNA: &str = "anna@example.com";
/// Responses are remembered for at most two days.
const KEY_EXPIRED_MS: u64 = 2 * DAY_MS + 1;

/// The calls whose responses contain a secret, each with the secret's JSON pointer. All of them can
/// be repeated.
const SECRET_CALLS: [(&str, &str); 5] = [
    ("/api/v1/me/tokens", "/token"),
    ("/api/v1/me/calendar-token", "/token"),
    ("/api/v1/me/totp", "/secret"),
    ("/api/v1/admin/invites", "/token"),
    ("/api/v1/sessions", "/refresh_token"),
];

fn call(path: &str, token: &str) -> Call {
    // A key is one request's.
    let call = post(path).key(path);
    match path {
        "/api/v1/me/tokens" => {
            call.token(token).json(&json!({"name": "nightly", "scopes": ["read"]}))
        }
        "/api/v1/admin/invites" => call.token(OPERATOR).json(&json!({})),
        "/api/v1/sessions" => call.json(&json!({"email": ANNA, "password": PASSWORD})),
        _ => call.token(token),
    }
}

#[track_caller]
fn secret(response: &Response, pointer: &str) -> String {
    assert_eq!(response.status, StatusCode::CREATED, "{response:?}");
    let secret = response.body.pointer(pointer).and_then(Value::as_str);
    secret.expect("a secret").to_owned()
}

/// The log index of the last entry.
fn applied(app: &Fixture) -> u64 {
    let mut index = 0;
    let view = app.replica.view(&mut |_, viewed| index = viewed.index);
    view.expect("the state can be read");
    index
}

#[tokio::test]
async fn a_retry_is_told_the_same_secret_on_any_node_and_a_key_of_days_ago_brings_another() {
    let app = Fixture::new();
    let other = app.beside();
    let mut token = app.member(ANNA).await;
    let mut first = Vec::new();
    for (path, pointer) in SECRET_CALLS {
        let told = secret(&app.send(call(path, &token)).await, pointer);
        for node in [&app, &other] {
            let again = secret(&node.send(call(path, &token)).await, pointer);
            assert_eq!(again, told, "{path}: a retry");
        }
        assert!(!app.state().contains(&told), "{path}: it is stored");
        first.push(told);
    }
    app.clock.advance_ms(KEY_EXPIRED_MS);
    token = app.access(ANNA).await;
    for ((path, pointer), first) in SECRET_CALLS.into_iter().zip(first) {
        let told = secret(&other.send(call(path, &token)).await, pointer);
        assert_ne!(told, first, "{path}: the same secret after days");
        let again = secret(&app.send(call(path, &token)).await, pointer);
        assert_eq!(again, told, "{path}: a retry of the new one");
    }
}

#[tokio::test]
async fn tries_that_race_under_one_key_are_told_one_secret() {
    let app = Fixture::new();
    let other = app.beside();
    let token = app.member(ANNA).await;
    for (path, pointer) in SECRET_CALLS {
        let send = |node| Fixture::send(node, call(path, &token));
        let (a, b, c, d) = tokio::join!(send(&app), send(&other), send(&app), send(&other));
        let told = secret(&a, pointer);
        for response in [&b, &c, &d] {
            assert_eq!(secret(response, pointer), told, "{path}");
        }
    }
    let tokens = app.send(get("/api/v1/me/tokens").token(&token)).await;
    assert_eq!(tokens.body["items"].as_array().map(Vec::len), Some(1));
}

#[tokio::test]
async fn a_revoked_token_never_comes_back() {
    let app = Fixture::new();
    let token = app.member(ANNA).await;
    let (path, pointer) = SECRET_CALLS[0];
    let made = app.send(call(path, &token)).await;
    let revoked = secret(&made, pointer);
    let id = made.body["id"].as_str().expect("an id");
    let gone = delete(&format!("{path}/{id}")).token(&token);
    assert_eq!(app.send(gone).await.status, StatusCode::NO_CONTENT);
    let is_dead = async || {
        app.send(get("/api/v1/me").token(&revoked)).await.is_problem(401, "unauthenticated");
    };
    is_dead().await;
    assert_eq!(
        secret(&app.send(call(path, &token)).await, pointer),
        revoked,
        "a retry gets the first answer, and nothing is made"
    );
    is_dead().await;
    app.clock.advance_ms(KEY_EXPIRED_MS);
    let token = app.access(ANNA).await;
    let new = secret(&app.send(call(path, &token)).await, pointer);
    // Compare only the secret, which follows the id.
    assert_ne!(new[20..], revoked[20..]);
    is_dead().await;
    let me = app.send(get("/api/v1/me").token(&new)).await;
    assert_eq!(me.status, StatusCode::OK, "{me:?}");
}

#[tokio::test]
async fn recovery_codes_are_repeated_on_retry_and_never_come_back() {
    let app = Fixture::new();
    let other = app.beside();
    let mut told = Vec::new();
    for _ in 0..2 {
        if told.is_empty() {
            app.register(ANNA).await;
        }
        let token = app.access(ANNA).await;
        let set_up = app.send(post("/api/v1/me/totp").token(&token)).await;
        let now = code(&app, &secret(&set_up, "/secret"));
        let confirm = post("/api/v1/me/totp/confirm").token(&token).key("once");
        let confirm = confirm.json(&json!({"code": now}));
        let codes = app.send(confirm.clone()).await;
        assert_eq!(codes.status, StatusCode::OK, "{codes:?}");
        assert_eq!(other.send(confirm).await.body, codes.body);
        told.push(codes.body["recovery_codes"].clone());
        let off = delete("/api/v1/me/totp").token(&token);
        assert_eq!(app.send(off).await.status, StatusCode::NO_CONTENT);
        app.clock.advance_ms(KEY_EXPIRED_MS);
    }
    assert_ne!(told[0], told[1]);
}

#[tokio::test]
async fn a_retried_email_request_has_the_same_token_until_its_key_expires() {
    let app = Fixture::new();
    let other = app.beside();
    app.register(ANNA).await;
    let forgot = || {
        let call = post("/api/v1/password-resets").key("once");
        call.json(&json!({"email": ANNA}))
    };
    let ask = async |node: &Fixture| {
        let asked = node.send(forgot()).await;
        assert_eq!(asked.status, StatusCode::ACCEPTED, "{asked:?}");
        node.take_email().expect("an email").1
    };
    let first = ask(&app).await;
    assert_eq!(ask(&other).await, first);
    let reset = |token: &str| {
        post("/api/v1/password-resets/confirm").json(&json!({"token": token, "password": PASSWORD}))
    };
    let done = app.send(reset(&first)).await;
    assert_eq!(done.status, StatusCode::NO_CONTENT, "{done:?}");
    app.clock.advance_ms(KEY_EXPIRED_MS);
    let second = ask(&app).await;
    assert_ne!(second, first);
    app.send(reset(&first)).await.is_problem(422, "token_invalid");
}

/// The node's clock and the leader's are on opposite sides of the midnight at which responses are
/// forgotten, in both directions.
#[tokio::test]
async fn a_sign_in_retried_while_its_key_expires_ends_with_a_valid_session() {
    // The midnight that ends the day after the one of the start: until then, and no longer, the
    // answer is remembered.
    let forgotten_at = (START_MS / DAY_MS + 2) * DAY_MS;
    for (leader_ms, node_ms) in [(0, 0), (-1, 1), (1, -1), (-1, -1), (1, 1)] {
        let leader = ManualClock::new(START_MS);
        let clock = ManualClock::new(START_MS);
        let cost = PasswordCost::LEAST;
        let app = Fixture::led_by(&leader, clock, Limits::default(), cost);
        app.register(ANNA).await;
        let (path, pointer) = SECRET_CALLS[4];
        let first = secret(&app.send(call(path, "")).await, pointer);
        let until = |by_ms: i64| (forgotten_at - START_MS).saturating_add_signed(by_ms * 5);
        leader.advance_ms(until(leader_ms));
        app.clock.advance_ms(until(node_ms));
        let before = applied(&app);
        let told = secret(&app.send(call(path, "")).await, pointer);
        assert_eq!(told == first, leader_ms < 0, "{leader_ms} {node_ms}");
        assert!(applied(&app) - before <= 2, "tries are bounded");

        // The session goes on, so the next one who signs in under the key gets a session of their
        // own.
        let refresh =
            |token: &str| post("/api/v1/sessions/refresh").json(&json!({"refresh_token": token}));
        assert_eq!(app.send(refresh(&told)).await.status, StatusCode::CREATED);
        let before = applied(&app);
        let anew = secret(&app.send(call(path, "")).await, pointer);
        assert_ne!(anew, told);
        assert!(applied(&app) - before <= 2, "tries are bounded");
        assert_eq!(app.send(refresh(&anew)).await.status, StatusCode::CREATED);
        let open = app.look(|store| {
            let user = query::user_by_email(store, &ANNA.parse().expect("an address"));
            query::sessions_of_user(store, user.expect("a user").id).len()
        });
        assert!(open <= 3, "{open} sessions");
    }
}
