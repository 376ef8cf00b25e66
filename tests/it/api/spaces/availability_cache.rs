//! Tests of the availability cache: an entry is used until something changes, and no longer.

use axum::http::StatusCode;
use serde_json::{Value, json};

use crate::api::fixture::{Fixture, OPERATOR, START_MS, TOMORROW, get, nevsky, patch, post, put};

const MINUTE_MS: u64 = 60_000;

fn tomorrow() -> String {
    format!("/api/v1/spaces/nevsky/availability?date={TOMORROW}")
}

/// How many slots of tomorrow are free at all desks together.
async fn free(app: &Fixture) -> usize {
    let response = app.send(get(&tomorrow())).await;
    assert_eq!(response.status, StatusCode::OK, "{}", response.text);
    let desks = response.body["desks"].as_array().expect("desks").iter();
    desks.map(|desk| desk["free"].as_array().map_or(0, Vec::len)).sum()
}

#[tokio::test]
async fn each_change_is_seen_at_once() {
    let app = Fixture::with_space().await;
    let member = app.member("anna@example.com").await;
    let admin = app.admin("boris@example.com").await;
    let desks = app.desks().await;
    let all = free(&app).await;
    assert_eq!(free(&app).await, all, "nothing has changed");

    let booked = app.book(&member, &desks[0], "09:00", "11:00").await;
    assert_eq!(free(&app).await, all - 2);
    let id = booked.body["id"].as_str().expect("an id");
    let cancel = post(&format!("/api/v1/bookings/{id}/cancel")).token(&member);
    assert_eq!(app.send(cancel).await.status, StatusCode::OK);
    assert_eq!(free(&app).await, all);

    let switch = async |active: bool| {
        let call = patch(&format!("/api/v1/admin/desks/{}", desks[1])).token(&admin);
        let response = app.send(call.json(&json!({"active": active}))).await;
        assert_eq!(response.status, StatusCode::OK, "{}", response.text);
    };
    switch(false).await;
    assert_eq!(free(&app).await, all - 14);
    switch(true).await;
    let block = json!({
        "desks": [desks[2]], "starts_at": crate::api::fixture::at("08:00"), "ends_at": crate::api::fixture::at("10:00"),
    });
    let call = post("/api/v1/admin/spaces/nevsky/blocks").token(&admin);
    let response = app.send(call.json(&block)).await;
    assert_eq!(response.status, StatusCode::CREATED, "{}", response.text);
    assert_eq!(free(&app).await, all - 2);

    let mut closed: Value = nevsky();
    closed["open"] = json!(false);
    let call = put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let response = app.send(call.json(&closed)).await;
    assert!(response.status.is_success(), "{}", response.text);
    assert_eq!(free(&app).await, 0);
}

#[tokio::test]
async fn a_slot_that_starts_is_no_longer_offered_though_nothing_was_written() {
    let app = Fixture::with_space().await;
    let today = "/api/v1/spaces/nevsky/availability?date=2026-03-02";
    let first = async || app.send(get(today)).await.body["slots"][0]["local"].clone();
    assert_eq!(first().await, "10:00");
    app.clock.set_ms(START_MS + 30 * MINUTE_MS - 1);
    assert_eq!(first().await, "10:00");
    app.clock.set_ms(START_MS + 30 * MINUTE_MS);
    assert_eq!(first().await, "11:00");
    // A clock that is set back: that slot has not started after all.
    app.clock.set_ms(START_MS + 30 * MINUTE_MS - 1);
    assert_eq!(first().await, "10:00");
}

#[tokio::test]
async fn availability_is_sent_again_only_when_its_etag_changes() {
    let app = Fixture::with_space().await;
    let member = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let tag = app.send(get(&tomorrow())).await.header("etag").to_owned();
    let again = async || {
        let response = app.send(get(&tomorrow()).header("if-none-match", &tag)).await;
        assert!(response.index() > 0, "it tells the index all the same");
        (response.status, response.text.is_empty())
    };
    assert_eq!(again().await, (StatusCode::NOT_MODIFIED, true));
    app.book(&member, &desks[0], "09:00", "10:00").await;
    assert_eq!(again().await, (StatusCode::OK, false));
}
