//! Tests of idempotency keys: a retry gets the first response, whatever has changed since.

use axum::http::StatusCode;
use mesto_service::shared::Fault;
use serde_json::json;

use super::fixture::{Fixture, OPERATOR, at, booking, delete, get, patch, post, put};

#[tokio::test]
async fn the_same_key_gets_the_same_response() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let book = |token: &str, desk: &str| {
        post("/api/v1/bookings").token(token).key("k-1").json(&booking(desk, "10:00", "11:00"))
    };
    let first = app.send(book(&anna, &desks[0])).await;
    assert_eq!(first.status, StatusCode::CREATED);
    let state = app.replica.digest();
    let again = app.send(book(&anna, &desks[0])).await;
    assert_eq!(
        (again.status, &again.body, again.index()),
        (StatusCode::CREATED, &first.body, first.index())
    );
    assert_eq!(app.replica.digest(), state, "nothing was applied twice");
    // Neither the order of members nor white space makes another request of it.
    let respaced = format!(
        "{{ \"ends_at\": \"{}\",\n \"starts_at\": \"{}\", \"desk\": \"{}\" }}",
        at("11:00"),
        at("10:00"),
        desks[0]
    );
    let respaced =
        app.send(post("/api/v1/bookings").token(&anna).key("k-1").body(respaced.as_bytes())).await;
    assert_eq!(respaced.body, first.body);
    app.send(book(&anna, &desks[1])).await.is_problem(422, "idempotency_key_reused");
    let elsewhere =
        post(&format!("/api/v1/bookings/{}/cancel", first.body["id"].as_str().expect("an id")))
            .token(&anna)
            .key("k-1");
    app.send(elsewhere).await.is_problem(422, "idempotency_key_reused");
    // Another user's key is another key; and a refusal is remembered like any answer.
    let refused = app.send(book(&boris, &desks[0])).await;
    refused.is_problem(409, "slot_taken");
    let cancel =
        post(&format!("/api/v1/bookings/{}/cancel", first.body["id"].as_str().expect("an id")))
            .token(&anna);
    app.send(cancel).await;
    app.send(book(&boris, &desks[0])).await.is_problem(409, "slot_taken");
    assert_eq!(app.book(&boris, &desks[0], "10:00", "11:00").await.status, StatusCode::CREATED);
}

#[tokio::test]
async fn a_lost_response_is_unknown_and_the_same_key_finds_out() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let book = || {
        post("/api/v1/bookings")
            .token(&token)
            .key("k-7")
            .json(&booking(&desks[0], "10:00", "11:00"))
    };
    app.fail(Some(Fault::AnswerLost));
    let lost = app.send(book()).await;
    lost.is_problem(503, "no_leader");
    assert_eq!((&lost.body["outcome"], &lost.body["retryable"]), (&json!("unknown"), &json!(true)));
    assert_eq!(lost.header("retry-after"), "1");
    app.fail(None);
    let found = app.send(book()).await;
    assert_eq!(found.status, StatusCode::CREATED, "{found:?}");
    let items = app.send(get("/api/v1/bookings").token(&token)).await.body;
    assert_eq!(items["items"].as_array().map(Vec::len), Some(1), "booked once");

    app.fail(Some(Fault::CommandLost));
    let lost = post("/api/v1/bookings")
        .token(&token)
        .key("k-8")
        .json(&booking(&desks[0], "12:00", "13:00"));
    let response = app.send(lost.clone()).await;
    response.is_problem(503, "no_leader");
    assert_eq!(response.body["outcome"], "unknown");
    app.fail(None);
    assert_eq!(app.send(lost).await.status, StatusCode::CREATED);

    app.fail(Some(Fault::Overloaded));
    let response = app.book(&token, &desks[0], "14:00", "15:00").await;
    response.is_problem(503, "overloaded");
    assert_eq!(
        (response.header("retry-after"), &response.body["outcome"]),
        ("1", &json!("not_applied"))
    );
}

#[tokio::test]
async fn a_retry_gets_the_first_response_even_if_the_request_is_no_longer_valid() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let booked = app.book(&token, &desks[0], "10:00", "11:00").await;
    let uri = format!("/api/v1/bookings/{}", booked.body["id"].as_str().expect("an id"));
    let lengthen =
        |key: &str, to: &str| patch(&uri).token(&token).key(key).json(&json!({"ends_at": at(to)}));
    let first = app.send(lengthen("longer", "12:00")).await;
    assert_eq!(first.status, StatusCode::OK, "{first:?}");
    let later = json!({"starts_at": at("15:00"), "ends_at": at("16:00")});
    let later = app.send(patch(&uri).token(&token).json(&later)).await;
    assert_eq!(later.status, StatusCode::OK, "{later:?}");

    // It would end before it starts by now.
    let again = app.send(lengthen("longer", "12:00")).await;
    assert_eq!(
        (again.status, &again.body, again.index()),
        (StatusCode::OK, &first.body, first.index())
    );
    let other = app.send(lengthen("longer", "11:00")).await;
    other.is_problem(422, "idempotency_key_reused");
    let fresh = app.send(lengthen("fresh", "12:00")).await;
    fresh.is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn a_retry_gets_the_first_response_though_rights_or_people_are_gone() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boss = app.admin("boss@example.com").await;
    let desks = app.desks().await;
    let booked = app.book(&anna, &desks[0], "10:00", "11:00").await;
    let uri = format!("/api/v1/bookings/{}", booked.body["id"].as_str().expect("an id"));
    let move_it = patch(&uri).token(&boss).key("move").json(&json!({"desk": desks[1]}));
    let import = json!({"space": "nevsky", "bookings":
        [{"user": "anna@example.com", "desk": desks[2], "starts_at": at("15:00")}]});
    let import = post("/api/v1/admin/bookings/import").token(OPERATOR).key("import").json(&import);
    let moved = app.send(move_it.clone()).await;
    assert_eq!(moved.status, StatusCode::OK, "{moved:?}");
    let imported = app.send(import.clone()).await;
    assert_eq!(imported.body["accepted"], 1, "{imported:?}");

    let demote = put("/api/v1/admin/users/boss@example.com/role")
        .token(OPERATOR)
        .json(&json!({"role": "member"}));
    assert_eq!(app.send(demote).await.status, StatusCode::OK);
    let erased = app.send(delete("/api/v1/me").token(&anna)).await;
    assert_eq!(erased.status, StatusCode::NO_CONTENT, "{erased:?}");
    let again = app.send(move_it).await;
    assert_eq!((again.status, &again.body), (StatusCode::OK, &moved.body));
    let again = app.send(import).await;
    assert_eq!((again.status, &again.body), (StatusCode::OK, &imported.body));
}

/// A request that ends a session also ends the right to repeat it. A client that lost the response
/// still gets it on retry.
#[tokio::test]
async fn a_retry_is_told_that_its_session_or_account_is_gone() {
    let app = Fixture::with_space().await;
    app.register("anna@example.com").await;
    for uri in ["/api/v1/sessions/current", "/api/v1/sessions", "/api/v1/me"] {
        let token = app.access("anna@example.com").await;
        let call = |key: &str| delete(uri).token(&token).key(key);
        app.fail(Some(Fault::AnswerLost));
        let lost = app.send(call(uri)).await;
        lost.is_problem(503, "no_leader");
        app.fail(None);
        let state = app.replica.digest();
        let again = app.send(call(uri)).await;
        assert_eq!(again.status, StatusCode::NO_CONTENT, "{uri}: {again:?}");
        // The token is good for nothing else, whatever comes with it.
        let others = [
            call("another"),
            delete(uri).token(&token),
            delete("/api/v1/me/totp").token(&token).key(uri),
            delete(uri).token(&token[1..]).key(uri),
            get("/api/v1/me").token(&token).key(uri),
        ];
        for other in others {
            let refused = app.send(other).await;
            refused.is_problem(401, "unauthenticated");
        }
        assert_eq!(app.replica.digest(), state, "{uri} was only repeated");
    }
}
