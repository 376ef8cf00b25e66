//! Tests of calendar feeds (iCalendar).

use axum::http::StatusCode;
use mesto_service::replica::Fault;
use serde_json::json;

use crate::api::fixture::{Answer, Call, OPERATOR, START_MS, World, at, delete, get, patch, post};

const TOKEN: &str = "/api/v1/me/calendar-token";

async fn open(world: &World, token: &str) -> String {
    let made = world.send(post(TOKEN).token(token)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let path = made.body["path"].as_str().expect("a path").to_owned();
    let secret = made.body["token"].as_str().expect("a token");
    assert!(path.ends_with(secret), "{path}");
    path
}

/// The lines of a calendar, unfolded.
fn lines(answer: &Answer) -> Vec<String> {
    assert_eq!(answer.status, StatusCode::OK, "{answer:?}");
    assert_eq!(
        answer.header("content-type"),
        "text/calendar; charset=utf-8"
    );
    let text = answer.text.replace("\r\n ", "");
    text.split_terminator("\r\n").map(str::to_owned).collect()
}

fn value<'a>(lines: &'a [String], name: &str) -> Vec<&'a str> {
    let of_name = lines.iter().filter_map(|line| line.split_once(':'));
    let of_name = of_name.filter(|(key, _)| *key == name);
    of_name.map(|(_, value)| value).collect()
}

#[tokio::test]
async fn a_feed_follows_what_is_booked_moved_and_cancelled() {
    let world = World::furnished().await;
    let anna = world.member("anna@example.com").await;
    let desks = world.desks().await;
    let path = open(&world, &anna).await;
    assert!(!lines(&world.send(get(&path)).await).contains(&"BEGIN:VEVENT".to_owned()));

    let booked = world.book(&anna, &desks[0], "10:00", "12:00").await;
    let feed = lines(&world.send(get(&path)).await);
    assert_eq!(value(&feed, "DTSTART"), ["20260303T070000Z"]);
    assert_eq!(value(&feed, "DTEND"), ["20260303T090000Z"]);
    assert_eq!(value(&feed, "SUMMARY"), ["A-1\\, Nevsky"]);
    assert_eq!(value(&feed, "LOCATION"), ["Nevsky\\, Main"]);
    assert_eq!(value(&feed, "SEQUENCE"), ["1"]);
    assert_eq!(value(&feed, "DTSTAMP"), ["20260302T063000Z"]);
    let id = booked.body["id"].as_str().expect("an id");
    let uid = format!("{id}.{START_MS}@mesto");
    assert_eq!(value(&feed, "UID"), [&uid]);

    world.clock.advance_ms(60_000);
    let uri = format!("/api/v1/bookings/{id}");
    let moved = patch(&uri).token(&anna);
    let moved = moved.json(&json!({"starts_at": at("15:00")}));
    assert_eq!(world.send(moved).await.status, StatusCode::OK);
    let feed = lines(&world.send(get(&path)).await);
    assert_eq!(value(&feed, "DTSTART"), ["20260303T120000Z"]);
    assert_eq!(value(&feed, "SEQUENCE"), ["2"]);
    assert_eq!(value(&feed, "LAST-MODIFIED"), ["20260302T063100Z"]);
    assert_eq!(value(&feed, "STATUS"), ["CONFIRMED"]);

    let cancel = post(&format!("{uri}/cancel")).token(&anna);
    assert_eq!(world.send(cancel).await.status, StatusCode::OK);
    let feed = lines(&world.send(get(&path)).await);
    assert_eq!(value(&feed, "UID"), [&uid]);
    assert_eq!(value(&feed, "SEQUENCE"), ["3"]);
    assert_eq!(value(&feed, "STATUS"), ["CANCELLED"]);
}

#[tokio::test]
async fn a_feed_that_has_not_changed_is_not_sent_again() {
    let world = World::furnished().await;
    let anna = world.member("anna@example.com").await;
    let desks = world.desks().await;
    let path = open(&world, &anna).await;
    world.book(&anna, &desks[0], "10:00", "12:00").await;
    let first = world.send(get(&path)).await;
    let tag = first.header("etag").to_owned();
    world.clock.advance_ms(600_000);
    let known = || get(&path).header("if-none-match", &format!("\"other\", W/{tag}"));
    let same = world.send(known()).await;
    assert_eq!(same.status, StatusCode::NOT_MODIFIED, "{same:?}");
    assert_eq!((same.header("etag"), same.text.as_str()), (&*tag, ""));
    world.book(&anna, &desks[0], "16:00", "17:00").await;
    let other = world.send(known()).await;
    assert_eq!(other.status, StatusCode::OK, "{other:?}");
}

#[tokio::test]
async fn a_token_opens_one_feed_and_nothing_else_until_another_is_made() {
    let world = World::furnished().await;
    let anna = world.member("anna@example.com").await;
    let boris = world.member("boris@example.com").await;
    let desks = world.desks().await;
    world.book(&boris, &desks[1], "10:00", "12:00").await;
    let first = open(&world, &anna).await;
    let feed = lines(&world.send(get(&first)).await);
    assert!(!feed.contains(&"BEGIN:VEVENT".to_owned()), "{feed:?}");
    let (_, secret) = first.split_once('=').expect("a token");
    let me = get("/api/v1/me").token(secret);
    world.send(me).await.is_problem(401, "unauthenticated");

    let second = open(&world, &anna).await;
    let gone = world.send(get(&first)).await;
    gone.is_problem(401, "unauthenticated");
    lines(&world.send(get(&second)).await);
    let closed = world.send(delete(TOKEN).token(&anna)).await;
    assert_eq!(closed.status, StatusCode::NO_CONTENT, "{closed:?}");
    let gone = world.send(get(&second)).await;
    gone.is_problem(401, "unauthenticated");

    for (bad, status, code) in [
        ("", 400, "invalid_query"),
        ("?token=", 401, "unauthenticated"),
        ("?token=x&token=y", 400, "invalid_query"),
    ] {
        let answer = world.send(get(&format!("/api/v1/me/calendar.ics{bad}")));
        answer.await.is_problem(status, code);
    }
}

#[tokio::test]
async fn a_retry_gets_the_same_token_which_is_stored_nowhere() {
    let world = World::furnished().await;
    let anna = world.member("anna@example.com").await;
    let once = || post(TOKEN).token(&anna).key("once");
    world.fail(Some(Fault::AnswerLost));
    let lost = world.send(once()).await;
    lost.is_problem(503, "no_leader");
    world.fail(None);
    let made = world.send(once()).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let again = world.send(once()).await;
    assert_eq!((&again.body, again.index()), (&made.body, made.index()));
    let path = made.body["path"].as_str().expect("a path");
    lines(&world.send(get(path)).await);
    let other = world.send(post(TOKEN).token(&anna).key("other")).await;
    assert_ne!(other.body["token"], made.body["token"]);
}

#[tokio::test]
async fn a_suspended_or_erased_user_has_no_feed() {
    let world = World::furnished().await;
    let anna = world.member("anna@example.com").await;
    let path = open(&world, &anna).await;
    let gone = world.send(delete("/api/v1/me").token(&anna)).await;
    assert_eq!(gone.status, StatusCode::NO_CONTENT, "{gone:?}");
    let refused = world.send(get(&path)).await;
    refused.is_problem(401, "unauthenticated");
}

#[tokio::test]
async fn administrators_see_who_has_a_desk_and_when_it_is_blocked() {
    let world = World::furnished().await;
    let anna = world.member("anna@example.com").await;
    let admin = world.admin("root@example.com").await;
    let desks = world.desks().await;
    let named = patch("/api/v1/me").token(&anna);
    let named = named.json(&json!({"display_name": "Анна, у окна"}));
    assert_eq!(world.send(named).await.status, StatusCode::OK);
    world.book(&anna, &desks[0], "10:00", "12:00").await;
    world.book(&anna, &desks[1], "13:00", "14:00").await;
    let block = json!({"desks": [desks[0]], "starts_at": at("15:00"), "ends_at": at("18:00"),
                       "reason": "new floor"});
    let block = post("/api/v1/admin/spaces/nevsky/blocks").json(&block);
    let blocked = world.send(block.token(&admin)).await;
    assert_eq!(blocked.status, StatusCode::CREATED, "{blocked:?}");

    let path = format!("/api/v1/desks/{}/calendar.ics", desks[0]);
    let call = |token: Option<&str>| -> Call {
        let call = get(&path);
        token.map_or(call.clone(), |token| call.token(token))
    };
    for token in [&admin, OPERATOR] {
        let feed = lines(&world.send(call(Some(token))).await);
        let summaries = value(&feed, "SUMMARY");
        assert_eq!(summaries, ["Анна\\, у окна", "Blocked: new floor"]);
    }
    let refused = world.send(call(Some(&anna))).await;
    refused.is_problem(403, "forbidden");
    let refused = world.send(call(None)).await;
    refused.is_problem(401, "unauthenticated");
    for unknown in ["dsk_0000000000000", "A-1"] {
        let path = format!("/api/v1/desks/{unknown}/calendar.ics");
        let answer = world.send(get(&path).token(&admin)).await;
        answer.is_problem(404, "not_found");
    }
}
