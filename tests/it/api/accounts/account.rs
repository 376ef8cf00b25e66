//! Tests of registration, sign-in, sessions, passwords and their rate limits.

use std::{
    collections::BTreeSet,
    time::{Duration, Instant},
};

use axum::http::StatusCode;
use futures_util::future::join_all;
use mesto_service::shared::Limits;
use mesto_service::use_cases::PasswordCost;
use serde_json::{Value, json};

use crate::api::fixture::{Fixture, PASSWORD, at, delete, get, patch, post, put};

#[tokio::test]
async fn a_stranger_registers_signs_in_and_books() {
    let app = Fixture::with_space().await;
    let body = json!({"email": " Anna@Example.com ", "password": PASSWORD, "display_name": "Anna"});
    let user = app.send(post("/api/v1/users").json(&body)).await;
    assert_eq!(user.status, StatusCode::CREATED);
    assert_eq!(user.body["email"], "anna@example.com");
    assert_eq!(
        (&user.body["role"], &user.body["display_name"]),
        (&json!("member"), &json!("Anna"))
    );
    assert!(!user.text.contains("argon2"));

    let session = app.sign_in("ANNA@example.com").await;
    assert_eq!((&session["token_type"], &session["expires_in"]), (&json!("Bearer"), &json!(900)));
    assert_eq!(session["user"]["id"], user.body["id"]);
    let token = session["access_token"].as_str().expect("a token");

    let desks = app.desks().await;
    let request = json!({"desk": desks[0], "starts_at": at("10:00")});
    let booked = app.send(post("/api/v1/bookings").token(token).json(&request)).await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    let id = booked.body["id"].as_str().expect("an id");
    assert_eq!(booked.header("location"), format!("/api/v1/bookings/{id}"));
    assert_eq!(booked.header("etag"), "\"v1\"");
    assert_eq!(booked.index(), booked.body["index"].as_u64().expect("an index"));
    for (member, value) in [
        ("desk", json!(desks[0])),
        ("desk_label", json!("A-1")),
        ("starts_at", json!(at("10:00"))),
        ("ends_at", json!(at("11:00"))),
        ("time_zone", json!("Europe/Moscow")),
        ("status", json!("active")),
        ("cancelled_at", Value::Null),
        ("group", Value::Null),
        ("series", Value::Null),
        ("version", json!(1)),
        ("user", user.body["id"].clone()),
    ] {
        assert_eq!(booked.body[member], value, "{member}");
    }
    let shown = app.send(get(&format!("/api/v1/bookings/{id}")).token(token)).await;
    assert_eq!((shown.status, &shown.body), (StatusCode::OK, &booked.body));
}

#[tokio::test]
async fn invalid_account_requests_are_refused() {
    let app = Fixture::new();
    app.register("anna@example.com").await;
    let again = json!({"email": "ANNA@example.com", "password": "another password"});
    app.send(post("/api/v1/users").json(&again)).await.is_problem(409, "email_taken");
    for (email, password) in
        [("anna@example.com", "not her password"), ("nobody@example.com", PASSWORD)]
    {
        let body = json!({"email": email, "password": password});
        app.send(post("/api/v1/sessions").json(&body)).await.is_problem(401, "bad_credentials");
    }
    for uri in ["/api/v1/me", "/api/v1/bookings", "/api/v1/me/export", "/api/v1/cluster"] {
        let response = app.send(get(uri)).await;
        response.is_problem(401, "unauthenticated");
        assert!(response.header("www-authenticate").starts_with("Bearer"));
    }
}

#[tokio::test]
async fn a_session_is_refreshed_once_a_token_and_ends_when_told() {
    let app = Fixture::new();
    app.register("anna@example.com").await;
    let session = app.sign_in("anna@example.com").await;
    let refresh =
        |token: &Value| post("/api/v1/sessions/refresh").json(&json!({"refresh_token": token}));

    let second = app.send(refresh(&session["refresh_token"]).key("r-1")).await;
    assert_eq!(second.status, StatusCode::CREATED, "{second:?}");
    assert_ne!(second.body["refresh_token"], session["refresh_token"]);
    // The answer was lost on the way: the same key gets the same token, and nobody is suspected of
    // theft.
    let retried = app.send(refresh(&session["refresh_token"]).key("r-1")).await;
    assert_eq!(retried.status, StatusCode::CREATED, "{retried:?}");
    assert_eq!(retried.body["refresh_token"], second.body["refresh_token"]);

    let token = second.body["access_token"].as_str().expect("a token").to_owned();
    assert_eq!(app.send(get("/api/v1/me").token(&token)).await.status, StatusCode::OK);
    app.send(refresh(&session["refresh_token"])).await.is_problem(401, "refresh_token_reused");
    app.send(get("/api/v1/me").token(&token)).await.is_problem(401, "unauthenticated");
    app.send(refresh(&second.body["refresh_token"])).await.is_problem(401, "session_unknown");

    let third = app.sign_in("anna@example.com").await;
    let fourth = app.sign_in("anna@example.com").await;
    let token = |session: &Value| session["access_token"].as_str().expect("a token").to_owned();
    let out = app.send(delete("/api/v1/sessions/current").token(&token(&third))).await;
    assert_eq!(out.status, StatusCode::NO_CONTENT);
    app.send(get("/api/v1/me").token(&token(&third))).await.is_problem(401, "unauthenticated");
    assert_eq!(app.send(get("/api/v1/me").token(&token(&fourth))).await.status, StatusCode::OK);
    let all = app.send(delete("/api/v1/sessions").token(&token(&fourth))).await;
    assert_eq!(all.status, StatusCode::NO_CONTENT);
    app.send(get("/api/v1/me").token(&token(&fourth))).await.is_problem(401, "unauthenticated");
}

#[tokio::test]
async fn an_access_token_ends_with_its_time() {
    let app = Fixture::new();
    let token = app.member("anna@example.com").await;
    app.clock.advance_ms(15 * 60 * 1_000 - 1_000);
    assert_eq!(app.send(get("/api/v1/me").token(&token)).await.status, StatusCode::OK);
    app.clock.advance_ms(1_000);
    let response = app.send(get("/api/v1/me").token(&token)).await;
    response.is_problem(401, "token_expired");
    assert!(response.header("www-authenticate").contains("invalid_token"));
}

#[tokio::test]
async fn a_password_is_changed_with_a_retry_and_closes_other_sessions() {
    let app = Fixture::new();
    app.register("anna@example.com").await;
    let one = app.sign_in("anna@example.com").await;
    let other = app.sign_in("anna@example.com").await;
    let token = one["access_token"].as_str().expect("a token");
    let change = |current: &str| {
        let body = json!({"current_password": current, "new_password": "a fresh password"});
        post("/api/v1/me/password").token(token).json(&body)
    };
    app.send(change("not the password")).await.is_problem(401, "bad_credentials");
    assert_eq!(app.send(change(PASSWORD).key("p-1")).await.status, StatusCode::NO_CONTENT);
    assert_eq!(
        app.send(change(PASSWORD).key("p-1")).await.status,
        StatusCode::NO_CONTENT,
        "a retry"
    );
    app.send(change(PASSWORD)).await.is_problem(401, "bad_credentials");
    assert_eq!(app.send(get("/api/v1/me").token(token)).await.status, StatusCode::OK);
    let other = other["access_token"].as_str().expect("a token");
    app.send(get("/api/v1/me").token(other)).await.is_problem(401, "unauthenticated");
    let old = json!({"email": "anna@example.com", "password": PASSWORD});
    app.send(post("/api/v1/sessions").json(&old)).await.is_problem(401, "bad_credentials");
    let new = json!({"email": "anna@example.com", "password": "a fresh password"});
    assert_eq!(app.send(post("/api/v1/sessions").json(&new)).await.status, StatusCode::CREATED);
}

/// A holder of an access token gets no more password guesses by sending them concurrently than by
/// sending them in sequence.
#[tokio::test]
async fn guesses_of_a_password_that_wait_together_are_counted() {
    let limits = Limits { failed_sign_ins_per_account: 3, password_hashes: 1, ..Limits::default() };
    let slow =
        PasswordCost { memory_kib: PasswordCost::LEAST.memory_kib * 64, ..PasswordCost::LEAST };
    let app = Fixture::build(limits, slow);
    let token = app.member("anna@example.com").await;
    let body = json!({"current_password": "a wrong guess", "new_password": "a fresh password"});
    let guess = || app.send(post("/api/v1/me/password").token(&token).json(&body));
    let responses = join_all((0..20).map(|_| guess())).await;
    let tried = responses.iter().filter(|response| response.status == 401).count();
    assert_eq!(tried, 3);
    assert!(responses.iter().all(|response| [401, 429].contains(&response.status.as_u16())));
}

#[tokio::test]
async fn a_change_of_password_is_retried_even_after_the_next_change() {
    let app = Fixture::new();
    let token = app.member("anna@example.com").await;
    let change = |key: &str, current: &str, new: &str| {
        let body = json!({"current_password": current, "new_password": new});
        post("/api/v1/me/password").token(&token).key(key).json(&body)
    };
    let first = app.send(change("one", PASSWORD, "the second one")).await;
    assert_eq!(first.status, StatusCode::NO_CONTENT, "{first:?}");
    let next = app.send(change("two", "the second one", "the third one"));
    assert_eq!(next.await.status, StatusCode::NO_CONTENT);
    let again = app.send(change("one", PASSWORD, "the second one")).await;
    assert_eq!((again.status, again.index()), (StatusCode::NO_CONTENT, first.index()));
    // Neither a new key nor another wish gets through with an old password.
    let fresh = app.send(change("three", PASSWORD, "the second one")).await;
    fresh.is_problem(401, "bad_credentials");
    let other = app.send(change("one", PASSWORD, "the fourth one")).await;
    other.is_problem(422, "idempotency_key_reused");
    let body = json!({"email": "anna@example.com", "password": "the third one"});
    let signed_in = app.send(post("/api/v1/sessions").json(&body)).await;
    assert_eq!(signed_in.status, StatusCode::CREATED, "{signed_in:?}");
}

#[tokio::test]
async fn user_changes_exports_and_erases_their_account() {
    let app = Fixture::with_space().await;
    app.register_stranger("anna@example.com").await;
    let token = app.access("anna@example.com").await;
    let desks = app.desks().await;
    assert_eq!(app.book(&token, &desks[0], "10:00", "12:00").await.status, StatusCode::CREATED);

    let named =
        app.send(patch("/api/v1/me").token(&token).json(&json!({"display_name": "Anna"}))).await;
    assert_eq!((named.status, named.header("etag")), (StatusCode::OK, "\"v2\""));
    assert_eq!(named.body["display_name"], "Anna");
    let stale = patch("/api/v1/me")
        .token(&token)
        .header("if-match", "\"v1\"")
        .json(&json!({"display_name": null}));
    let response = app.send(stale).await;
    response.is_problem(412, "version_mismatch");
    assert_eq!(response.body["current_version"], 2);
    let unchanged = app.send(patch("/api/v1/me").token(&token).json(&json!({}))).await;
    assert_eq!(unchanged.body, named.body);

    let boris = app.member("boris@example.com").await;
    let wait = json!({"space": "nevsky", "desk": desks[1], "starts_at": at("14:00"), "ends_at": at("15:00")});
    app.book(&boris, &desks[1], "14:00", "15:00").await;
    for call in [
        post("/api/v1/waitlist").json(&wait),
        post("/api/v1/me/calendar-token"),
        put("/api/v1/me/notifications").json(&json!({"booked": false})),
    ] {
        let response = app.send(call.token(&token)).await;
        assert!(response.status.is_success(), "{response:?}");
    }
    let export = app.send(get("/api/v1/me/export").token(&token)).await;
    assert_eq!(export.body["notifications"]["booked"], false);
    assert!(export.body["calendar_since"].is_string(), "{export:?}");
    assert_eq!(export.body["waitlist"].as_array().map(Vec::len), Some(1));
    assert_eq!(export.body["user"]["email"], "anna@example.com");
    assert_eq!(export.body["bookings"].as_array().map(Vec::len), Some(1));
    assert_eq!(export.body["sessions"].as_array().map(Vec::len), Some(1));
    assert!(!export.text.contains("hash") && !export.text.contains("argon2"));

    assert_eq!(app.send(delete("/api/v1/me").token(&token)).await.status, StatusCode::NO_CONTENT);
    app.send(get("/api/v1/me").token(&token)).await.is_problem(401, "unauthenticated");
    let body = json!({"email": "anna@example.com", "password": PASSWORD});
    app.send(post("/api/v1/sessions").json(&body)).await.is_problem(401, "bad_credentials");
    app.register("anna@example.com").await;
    let other =
        app.sign_in("anna@example.com").await["access_token"].as_str().expect("a token").to_owned();
    assert_eq!(
        app.book(&other, &desks[0], "10:00", "12:00").await.status,
        StatusCode::CREATED,
        "the desk is free"
    );
}

#[tokio::test]
async fn a_registration_is_safe_to_retry_and_its_key_does_not_open_another_account() {
    let app = Fixture::new();
    let register = |email: &str, password: &str| {
        post("/api/v1/users").key("reg-1").json(&json!({"email": email, "password": password}))
    };
    let first = app.send(register("anna@example.com", PASSWORD)).await;
    let again = app.send(register("anna@example.com", PASSWORD)).await;
    assert_eq!((again.status, &again.body), (StatusCode::CREATED, &first.body));
    app.send(register("anna@example.com", "another password"))
        .await
        .is_problem(422, "idempotency_key_reused");
    let other = app.send(register("boris@example.com", PASSWORD)).await;
    assert_eq!(other.status, StatusCode::CREATED, "a stranger's key is bound to the e-mail");
    app.sign_in("anna@example.com").await;
}

#[tokio::test]
async fn failed_sign_ins_are_limited_by_account_and_by_address() {
    let limits = Limits {
        failed_sign_ins_per_account: 3,
        failed_sign_ins_per_address: 5,
        ..Limits::default()
    };
    let app = Fixture::with(limits);
    app.register("anna@example.com").await;
    app.register("boris@example.com").await;
    let try_in = |email: &str, password: &str| {
        post("/api/v1/sessions").json(&json!({"email": email, "password": password}))
    };
    for _ in 0..3 {
        app.send(try_in("anna@example.com", "a wrong guess"))
            .await
            .is_problem(401, "bad_credentials");
    }
    let suspended = app.send(try_in("anna@example.com", PASSWORD)).await;
    suspended.is_problem(429, "too_many_attempts");
    assert_eq!(suspended.header("retry-after"), "900");
    assert_eq!(app.send(try_in("boris@example.com", PASSWORD)).await.status, StatusCode::CREATED);
    for _ in 0..2 {
        app.send(try_in("nobody@example.com", "a wrong guess"))
            .await
            .is_problem(401, "bad_credentials");
    }
    app.send(try_in("boris@example.com", PASSWORD)).await.is_problem(429, "too_many_attempts");
    app.clock.advance_ms(15 * 60 * 1_000);
    assert_eq!(app.send(try_in("anna@example.com", PASSWORD)).await.status, StatusCode::CREATED);
}

/// Passwords take long to hash, and signing in waits for its turn behind them.
#[tokio::test]
async fn refused_registrations_cost_little_and_are_limited_by_address() {
    let app = Fixture::with(Limits { failed_sign_ins_per_address: 2, ..Limits::default() });
    let register =
        |email: &str| post("/api/v1/users").json(&json!({"email": email, "password": PASSWORD}));
    for number in 0..4 {
        app.register(&format!("person{number}@example.com")).await;
    }
    let state = app.replica.digest();
    for _ in 0..2 {
        let taken = app.send(register("person0@example.com")).await;
        taken.is_problem(409, "email_taken");
    }
    assert_eq!(app.replica.digest(), state, "nothing reached the log");
    for email in ["person0@example.com", "nobody@example.com"] {
        let suspended = app.send(register(email)).await;
        suspended.is_problem(429, "too_many_attempts");
    }
    app.clock.advance_ms(15 * 60 * 1_000);
    app.register("nobody@example.com").await;
}

#[tokio::test]
async fn a_hundred_people_behind_one_address_register_and_sign_in_at_once() {
    let app = std::sync::Arc::new(Fixture::new());
    let people = (0..100).map(|number| {
        let app = std::sync::Arc::clone(&app);
        tokio::spawn(async move { app.member(&format!("person{number}@example.com")).await })
    });
    let mut tokens = BTreeSet::new();
    for person in people.collect::<Vec<_>>() {
        tokens.insert(person.await.expect("nobody was turned away"));
    }
    assert_eq!(tokens.len(), 100);
}

/// The one test with passwords of full cost: whether there is an account must not show in the time
/// that it takes.
#[tokio::test]
async fn an_unknown_e_mail_takes_as_long_as_a_wrong_password() {
    let app = Fixture::build(
        Limits { failed_sign_ins_per_account: 100, ..Limits::default() },
        PasswordCost::RECOMMENDED,
    );
    app.register("anna@example.com").await;
    let time = async |email: &str| {
        let body = json!({"email": email, "password": "a wrong guess"});
        let started = Instant::now();
        let response = app.send(post("/api/v1/sessions").json(&body)).await;
        response.is_problem(401, "bad_credentials");
        started.elapsed()
    };
    // In turn, and the shortest of each: what else the machine does only makes them longer.
    let mut known = Duration::MAX;
    let mut unknown = Duration::MAX;
    for round in 1..=40 {
        known = known.min(time("anna@example.com").await);
        unknown = unknown.min(time("nobody@example.com").await);
        if round >= 5 && (0.5..2.0).contains(&unknown.div_duration_f64(known)) {
            return;
        }
    }
    panic!("{known:?} for a wrong password, {unknown:?} for no account");
}

#[tokio::test]
async fn a_sign_in_is_safe_to_retry_as_long_as_its_session_stands() {
    let app = Fixture::new();
    app.register("anna@example.com").await;
    let sign_in = |key: &str, password: &str| {
        let body = json!({"email": "anna@example.com", "password": password});
        app.send(post("/api/v1/sessions").key(key).json(&body))
    };
    let first = sign_in("one", PASSWORD).await;
    assert_eq!(first.status, StatusCode::CREATED, "{first:?}");
    let again = sign_in("one", PASSWORD).await;
    assert_eq!(again.status, StatusCode::CREATED, "{again:?}");
    assert_eq!(again.body["refresh_token"], first.body["refresh_token"]);
    let other = sign_in("two", PASSWORD).await;
    assert_ne!(other.body["refresh_token"], first.body["refresh_token"]);
    // The key stands for no password.
    sign_in("one", "not the password").await.is_problem(401, "bad_credentials");
    // A session that went on is not given away again: this is a sign-in like any other.
    let refresh = json!({"refresh_token": first.body["refresh_token"]});
    let went_on = app.send(post("/api/v1/sessions/refresh").json(&refresh)).await;
    assert_eq!(went_on.status, StatusCode::CREATED, "{went_on:?}");
    let later = sign_in("one", PASSWORD).await;
    assert_eq!(later.status, StatusCode::CREATED, "{later:?}");
    assert_ne!(later.body["refresh_token"], first.body["refresh_token"]);
    assert_ne!(later.body["refresh_token"], went_on.body["refresh_token"]);
    let token = went_on.body["access_token"].as_str().expect("a token");
    let me = app.send(get("/api/v1/me").token(token)).await;
    assert_eq!(me.status, StatusCode::OK, "the first session is as it was");
}
