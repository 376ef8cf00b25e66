//! Tests of idempotency keys: a retry gets the first response, whatever has changed since.

use axum::http::StatusCode;
use mesto_service::replica::Fault;
use serde_json::json;

use super::fixture::{OPERATOR, World, at, booking, delete, get, patch, post, put};

#[tokio::test]
async fn the_same_key_gets_the_same_response() {
    let world = World::furnished().await;
    let (anna, boris) = (
        world.member("anna@example.com").await,
        world.member("boris@example.com").await,
    );
    let desks = world.desks().await;
    let book = |token: &str, desk: &str| {
        post("/api/v1/bookings")
            .token(token)
            .key("k-1")
            .json(&booking(desk, "10:00", "11:00"))
    };
    let first = world.send(book(&anna, &desks[0])).await;
    assert_eq!(first.status, StatusCode::CREATED);
    let state = world.replica.digest();
    let again = world.send(book(&anna, &desks[0])).await;
    assert_eq!(
        (again.status, &again.body, again.index()),
        (StatusCode::CREATED, &first.body, first.index())
    );
    assert_eq!(world.replica.digest(), state, "nothing was applied twice");
    // Neither the order of members nor white space makes another request of it.
    let respaced = format!(
        "{{ \"ends_at\": \"{}\",\n \"starts_at\": \"{}\", \"desk\": \"{}\" }}",
        at("11:00"),
        at("10:00"),
        desks[0]
    );
    let respaced = world
        .send(
            post("/api/v1/bookings")
                .token(&anna)
                .key("k-1")
                .body(respaced.as_bytes()),
        )
        .await;
    assert_eq!(respaced.body, first.body);
    world
        .send(book(&anna, &desks[1]))
        .await
        .is_problem(422, "idempotency_key_reused");
    let elsewhere = post(&format!(
        "/api/v1/bookings/{}/cancel",
        first.body["id"].as_str().expect("an id")
    ))
    .token(&anna)
    .key("k-1");
    world
        .send(elsewhere)
        .await
        .is_problem(422, "idempotency_key_reused");
    // Another user's key is another key; and a refusal is remembered like any answer.
    let refused = world.send(book(&boris, &desks[0])).await;
    refused.is_problem(409, "slot_taken");
    let cancel = post(&format!(
        "/api/v1/bookings/{}/cancel",
        first.body["id"].as_str().expect("an id")
    ))
    .token(&anna);
    world.send(cancel).await;
    world
        .send(book(&boris, &desks[0]))
        .await
        .is_problem(409, "slot_taken");
    assert_eq!(
        world.book(&boris, &desks[0], "10:00", "11:00").await.status,
        StatusCode::CREATED
    );
}

#[tokio::test]
async fn a_lost_response_is_unknown_and_the_same_key_finds_out() {
    let world = World::furnished().await;
    let token = world.member("anna@example.com").await;
    let desks = world.desks().await;
    let book = || {
        post("/api/v1/bookings")
            .token(&token)
            .key("k-7")
            .json(&booking(&desks[0], "10:00", "11:00"))
    };
    world.fail(Some(Fault::AnswerLost));
    let lost = world.send(book()).await;
    lost.is_problem(503, "no_leader");
    assert_eq!(
        (&lost.body["outcome"], &lost.body["retryable"]),
        (&json!("unknown"), &json!(true))
    );
    assert_eq!(lost.header("retry-after"), "1");
    world.fail(None);
    let found = world.send(book()).await;
    assert_eq!(found.status, StatusCode::CREATED, "{found:?}");
    let items = world.send(get("/api/v1/bookings").token(&token)).await.body;
    assert_eq!(
        items["items"].as_array().map(Vec::len),
        Some(1),
        "booked once"
    );

    world.fail(Some(Fault::CommandLost));
    let lost = post("/api/v1/bookings")
        .token(&token)
        .key("k-8")
        .json(&booking(&desks[0], "12:00", "13:00"));
    let answer = world.send(lost.clone()).await;
    answer.is_problem(503, "no_leader");
    assert_eq!(answer.body["outcome"], "unknown");
    world.fail(None);
    assert_eq!(world.send(lost).await.status, StatusCode::CREATED);

    world.fail(Some(Fault::Overloaded));
    let answer = world.book(&token, &desks[0], "14:00", "15:00").await;
    answer.is_problem(503, "overloaded");
    assert_eq!(
        (answer.header("retry-after"), &answer.body["outcome"]),
        ("1", &json!("not_applied"))
    );
}

#[tokio::test]
async fn a_retry_gets_the_first_response_even_if_the_request_is_no_longer_valid() {
    let world = World::furnished().await;
    let token = world.member("anna@example.com").await;
    let desks = world.desks().await;
    let booked = world.book(&token, &desks[0], "10:00", "11:00").await;
    let uri = format!(
        "/api/v1/bookings/{}",
        booked.body["id"].as_str().expect("an id")
    );
    let lengthen = |key: &str, to: &str| {
        patch(&uri)
            .token(&token)
            .key(key)
            .json(&json!({"ends_at": at(to)}))
    };
    let first = world.send(lengthen("longer", "12:00")).await;
    assert_eq!(first.status, StatusCode::OK, "{first:?}");
    let later = json!({"starts_at": at("15:00"), "ends_at": at("16:00")});
    let later = world.send(patch(&uri).token(&token).json(&later)).await;
    assert_eq!(later.status, StatusCode::OK, "{later:?}");

    // It would end before it starts by now.
    let again = world.send(lengthen("longer", "12:00")).await;
    assert_eq!(
        (again.status, &again.body, again.index()),
        (StatusCode::OK, &first.body, first.index())
    );
    let other = world.send(lengthen("longer", "11:00")).await;
    other.is_problem(422, "idempotency_key_reused");
    let fresh = world.send(lengthen("fresh", "12:00")).await;
    fresh.is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn a_retry_gets_the_first_response_though_rights_or_people_are_gone() {
    let world = World::furnished().await;
    let anna = world.member("anna@example.com").await;
    let boss = world.admin("boss@example.com").await;
    let desks = world.desks().await;
    let booked = world.book(&anna, &desks[0], "10:00", "11:00").await;
    let uri = format!(
        "/api/v1/bookings/{}",
        booked.body["id"].as_str().expect("an id")
    );
    let move_it = patch(&uri)
        .token(&boss)
        .key("move")
        .json(&json!({"desk": desks[1]}));
    let import = json!({"space": "nevsky", "bookings":
        [{"user": "anna@example.com", "desk": desks[2], "starts_at": at("15:00")}]});
    let import = post("/api/v1/admin/bookings/import")
        .token(OPERATOR)
        .key("import")
        .json(&import);
    let moved = world.send(move_it.clone()).await;
    assert_eq!(moved.status, StatusCode::OK, "{moved:?}");
    let imported = world.send(import.clone()).await;
    assert_eq!(imported.body["accepted"], 1, "{imported:?}");

    let demote = put("/api/v1/admin/users/boss@example.com/role")
        .token(OPERATOR)
        .json(&json!({"role": "member"}));
    assert_eq!(world.send(demote).await.status, StatusCode::OK);
    let erased = world.send(delete("/api/v1/me").token(&anna)).await;
    assert_eq!(erased.status, StatusCode::NO_CONTENT, "{erased:?}");
    let again = world.send(move_it).await;
    assert_eq!((again.status, &again.body), (StatusCode::OK, &moved.body));
    let again = world.send(import).await;
    assert_eq!(
        (again.status, &again.body),
        (StatusCode::OK, &imported.body)
    );
}

/// What ends a session ends the right to ask for it again; whoever lost the answer is told all the same.
#[tokio::test]
async fn a_retry_is_told_that_its_session_or_account_is_gone() {
    let world = World::furnished().await;
    world.register("anna@example.com").await;
    for uri in ["/api/v1/sessions/current", "/api/v1/sessions", "/api/v1/me"] {
        let token = world.access("anna@example.com").await;
        let call = |key: &str| delete(uri).token(&token).key(key);
        world.fail(Some(Fault::AnswerLost));
        let lost = world.send(call(uri)).await;
        lost.is_problem(503, "no_leader");
        world.fail(None);
        let state = world.replica.digest();
        let again = world.send(call(uri)).await;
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
            let refused = world.send(other).await;
            refused.is_problem(401, "unauthenticated");
        }
        assert_eq!(world.replica.digest(), state, "{uri} was only repeated");
    }
}
