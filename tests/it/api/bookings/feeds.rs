//! Tests of calendar feeds (iCalendar).

use axum::http::StatusCode;
use mesto_service::shared::Fault;
use serde_json::json;

use crate::api::fixture::{
    Call, Fixture, OPERATOR, Response, START_MS, at, delete, get, patch, post,
};

const TOKEN: &str = "/api/v1/me/calendar-token";

async fn open(app: &Fixture, token: &str) -> String {
    let made = app.send(post(TOKEN).token(token)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let path = made.body["path"].as_str().expect("a path").to_owned();
    let secret = made.body["token"].as_str().expect("a token");
    assert!(path.ends_with(secret), "{path}");
    path
}

/// The lines of a calendar, unfolded.
fn lines(response: &Response) -> Vec<String> {
    assert_eq!(response.status, StatusCode::OK, "{response:?}");
    assert_eq!(response.header("content-type"), "text/calendar; charset=utf-8");
    let text = response.text.replace("\r\n ", "");
    text.split_terminator("\r\n").map(str::to_owned).collect()
}

fn value<'a>(lines: &'a [String], name: &str) -> Vec<&'a str> {
    let of_name = lines.iter().filter_map(|line| line.split_once(':'));
    let of_name = of_name.filter(|(key, _)| *key == name);
    of_name.map(|(_, value)| value).collect()
}

#[tokio::test]
async fn feed_follows_bookings_moves_and_cancellations() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let path = open(&app, &anna).await;
    assert!(!lines(&app.send(get(&path)).await).contains(&"BEGIN:VEVENT".to_owned()));

    let booked = app.book(&anna, &desks[0], "10:00", "12:00").await;
    let feed = lines(&app.send(get(&path)).await);
    assert_eq!(value(&feed, "DTSTART"), ["20260303T070000Z"]);
    assert_eq!(value(&feed, "DTEND"), ["20260303T090000Z"]);
    assert_eq!(value(&feed, "SUMMARY"), ["A-1\\, Nevsky"]);
    assert_eq!(value(&feed, "LOCATION"), ["Nevsky\\, Main"]);
    assert_eq!(value(&feed, "SEQUENCE"), ["1"]);
    assert_eq!(value(&feed, "DTSTAMP"), ["20260302T063000Z"]);
    let id = booked.body["id"].as_str().expect("an id");
    let uid = format!("{id}.{START_MS}@mesto");
    assert_eq!(value(&feed, "UID"), [&uid]);

    app.clock.advance_ms(60_000);
    let uri = format!("/api/v1/bookings/{id}");
    let moved = patch(&uri).token(&anna);
    let moved = moved.json(&json!({"starts_at": at("15:00")}));
    assert_eq!(app.send(moved).await.status, StatusCode::OK);
    let feed = lines(&app.send(get(&path)).await);
    assert_eq!(value(&feed, "DTSTART"), ["20260303T120000Z"]);
    assert_eq!(value(&feed, "SEQUENCE"), ["2"]);
    assert_eq!(value(&feed, "LAST-MODIFIED"), ["20260302T063100Z"]);
    assert_eq!(value(&feed, "STATUS"), ["CONFIRMED"]);

    let cancel = post(&format!("{uri}/cancel")).token(&anna);
    assert_eq!(app.send(cancel).await.status, StatusCode::OK);
    let feed = lines(&app.send(get(&path)).await);
    assert_eq!(value(&feed, "UID"), [&uid]);
    assert_eq!(value(&feed, "SEQUENCE"), ["3"]);
    assert_eq!(value(&feed, "STATUS"), ["CANCELLED"]);
}

#[tokio::test]
async fn a_feed_that_has_not_changed_is_not_sent_again() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let path = open(&app, &anna).await;
    app.book(&anna, &desks[0], "10:00", "12:00").await;
    let first = app.send(get(&path)).await;
    let tag = first.header("etag").to_owned();
    app.clock.advance_ms(600_000);
    let known = || get(&path).header("if-none-match", &format!("\"other\", W/{tag}"));
    let same = app.send(known()).await;
    assert_eq!(same.status, StatusCode::NOT_MODIFIED, "{same:?}");
    assert_eq!((same.header("etag"), same.text.as_str()), (&*tag, ""));
    app.book(&anna, &desks[0], "16:00", "17:00").await;
    let other = app.send(known()).await;
    assert_eq!(other.status, StatusCode::OK, "{other:?}");
}

#[tokio::test]
async fn a_token_opens_one_feed_and_nothing_else_until_another_is_made() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    app.book(&boris, &desks[1], "10:00", "12:00").await;
    let first = open(&app, &anna).await;
    let feed = lines(&app.send(get(&first)).await);
    assert!(!feed.contains(&"BEGIN:VEVENT".to_owned()), "{feed:?}");
    let (_, secret) = first.split_once('=').expect("a token");
    let me = get("/api/v1/me").token(secret);
    app.send(me).await.is_problem(401, "unauthenticated");

    let second = open(&app, &anna).await;
    let gone = app.send(get(&first)).await;
    gone.is_problem(401, "unauthenticated");
    lines(&app.send(get(&second)).await);
    let closed = app.send(delete(TOKEN).token(&anna)).await;
    assert_eq!(closed.status, StatusCode::NO_CONTENT, "{closed:?}");
    let gone = app.send(get(&second)).await;
    gone.is_problem(401, "unauthenticated");

    for (bad, status, code) in [
        ("", 400, "invalid_query"),
        ("?token=", 401, "unauthenticated"),
        ("?token=x&token=y", 400, "invalid_query"),
    ] {
        let response = app.send(get(&format!("/api/v1/me/calendar.ics{bad}")));
        response.await.is_problem(status, code);
    }
}

#[tokio::test]
async fn a_retry_gets_the_same_token_which_is_stored_nowhere() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let once = || post(TOKEN).token(&anna).key("once");
    app.fail(Some(Fault::AnswerLost));
    let lost = app.send(once()).await;
    lost.is_problem(503, "no_leader");
    app.fail(None);
    let made = app.send(once()).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let again = app.send(once()).await;
    assert_eq!((&again.body, again.index()), (&made.body, made.index()));
    let path = made.body["path"].as_str().expect("a path");
    lines(&app.send(get(path)).await);
    let other = app.send(post(TOKEN).token(&anna).key("other")).await;
    assert_ne!(other.body["token"], made.body["token"]);
}

#[tokio::test]
async fn a_suspended_or_erased_user_has_no_feed() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let path = open(&app, &anna).await;
    let gone = app.send(delete("/api/v1/me").token(&anna)).await;
    assert_eq!(gone.status, StatusCode::NO_CONTENT, "{gone:?}");
    let refused = app.send(get(&path)).await;
    refused.is_problem(401, "unauthenticated");
}

#[tokio::test]
async fn administrators_see_who_has_a_desk_and_when_it_is_blocked() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let admin = app.admin("root@example.com").await;
    let desks = app.desks().await;
    let named = patch("/api/v1/me").token(&anna);
    let named = named.json(&json!({"display_name": "Анна, у окна"}));
    assert_eq!(app.send(named).await.status, StatusCode::OK);
    app.book(&anna, &desks[0], "10:00", "12:00").await;
    app.book(&anna, &desks[1], "13:00", "14:00").await;
    let block = json!({"desks": [desks[0]], "starts_at": at("15:00"), "ends_at": at("18:00"),
                       "reason": "new floor"});
    let block = post("/api/v1/admin/spaces/nevsky/blocks").json(&block);
    let blocked = app.send(block.token(&admin)).await;
    assert_eq!(blocked.status, StatusCode::CREATED, "{blocked:?}");

    let path = format!("/api/v1/desks/{}/calendar.ics", desks[0]);
    let call = |token: Option<&str>| -> Call {
        let call = get(&path);
        token.map_or(call.clone(), |token| call.token(token))
    };
    for token in [&admin, OPERATOR] {
        let feed = lines(&app.send(call(Some(token))).await);
        let summaries = value(&feed, "SUMMARY");
        assert_eq!(summaries, ["Анна\\, у окна", "Blocked: new floor"]);
    }
    let refused = app.send(call(Some(&anna))).await;
    refused.is_problem(403, "forbidden");
    let refused = app.send(call(None)).await;
    refused.is_problem(401, "unauthenticated");
    for unknown in ["dsk_0000000000000", "A-1"] {
        let path = format!("/api/v1/desks/{unknown}/calendar.ics");
        let response = app.send(get(&path).token(&admin)).await;
        response.is_problem(404, "not_found");
    }
}
