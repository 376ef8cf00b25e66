//! Tests of desk blocks.

use axum::http::StatusCode;
use serde_json::{Value, json};

use crate::api::fixture::{Call, Fixture, OPERATOR, TOMORROW, at, delete, get, post};

const BLOCKS: &str = "/api/v1/admin/spaces/nevsky/blocks";

fn block(desks: &[&String], from: &str, to: &str) -> Value {
    json!({"desks": desks, "starts_at": at(from), "ends_at": at(to), "reason": "new floor"})
}

fn create(body: &Value) -> Call {
    post(BLOCKS).token(OPERATOR).json(body)
}

#[tokio::test]
async fn a_blocked_desk_is_neither_offered_nor_booked() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let body = block(&[&desks[1], &desks[0]], "11:30", "20:00");
    let made = app.send(create(&body)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    assert_eq!(made.body["desks"], json!([desks[0], desks[1]]));
    assert_eq!(made.body["starts_at"], at("11:30"));
    assert_eq!(made.body["reason"], "new floor");
    assert_eq!(made.body["bookings_cancelled"], 0);

    let refused = app.book(&anna, &desks[0], "11:00", "12:00").await;
    refused.is_problem(409, "desk_blocked");
    assert_eq!(refused.body["reason"], "new floor");
    assert_eq!(refused.body["blocked"]["starts_at"], "2026-03-03T08:30:00Z");
    assert_eq!(refused.body["alternatives"][0]["label"], "A-3");
    let uri = format!("/api/v1/spaces/nevsky/availability?date={TOMORROW}");
    let free = app.send(get(&uri)).await.body;
    let rows = free["desks"].as_array().expect("desks");
    let row = |desk: &String| rows.iter().find(|row| row["desk"] == **desk).expect("a row");
    assert_eq!(row(&desks[0])["free"], json!([0, 1, 2, 12, 13]));
    assert_eq!(row(&desks[2])["free"].as_array().map(Vec::len), Some(14));

    let id = made.body["id"].as_str().expect("an id");
    let gone = app.send(delete(&format!("{BLOCKS}/{id}")).token(OPERATOR)).await;
    assert_eq!(gone.status, StatusCode::NO_CONTENT, "{gone:?}");
    let booked = app.book(&anna, &desks[0], "11:00", "12:00").await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    let again = delete(&format!("{BLOCKS}/{id}")).token(OPERATOR);
    app.send(again).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn bookings_in_the_way_are_listed_or_cancelled_with_the_block() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let booked = app.book(&anna, &desks[0], "12:00", "13:00").await;
    let mut body = block(&[&desks[0], &desks[1]], "10:00", "18:00");
    let refused = app.send(create(&body)).await;
    refused.is_problem(409, "bookings_in_the_way");
    assert_eq!(refused.body["more"], false);
    assert_eq!(
        refused.body["bookings"],
        json!([{"booking": booked.body["id"], "desk": desks[0],
                "starts_at": "2026-03-03T09:00:00Z", "ends_at": "2026-03-03T10:00:00Z"}])
    );
    assert_eq!(app.send(get(BLOCKS).token(OPERATOR)).await.body["items"], json!([]));

    body["cancel_bookings"] = true.into();
    let made = app.send(create(&body).key("once")).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    assert_eq!(made.body["bookings_cancelled"], 1);
    let retried = app.send(create(&body).key("once")).await;
    assert_eq!((retried.status, &retried.body), (made.status, &made.body));
    assert_eq!(retried.index(), made.index());
    body["reason"] = "another".into();
    let other = app.send(create(&body).key("once")).await;
    other.is_problem(422, "idempotency_key_reused");
    let uri = format!("/api/v1/bookings/{}", booked.body["id"].as_str().expect("an id"));
    let shown = app.send(get(&uri).token(&anna)).await;
    assert_eq!(shown.body["status"], "cancelled");
}

#[tokio::test]
async fn blocks_are_listed_page_by_page() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let mut made = Vec::new();
    for hour in ["10:00", "12:00", "14:00"] {
        let to = format!("{}:00", hour[..2].parse::<u8>().expect("an hour") + 1);
        let response = app.send(create(&block(&[&desks[0]], hour, &to))).await;
        made.push(response.body["id"].clone());
    }
    let first = app.send(get(&format!("{BLOCKS}?limit=2")).token(OPERATOR)).await;
    let ids = |page: &Value| {
        let items = page["items"].as_array().expect("items").clone();
        items.iter().map(|item| item["id"].clone()).collect::<Vec<_>>()
    };
    assert_eq!(ids(&first.body), made[..2]);
    let cursor = first.body["next_cursor"].as_str().expect("there is more");
    let rest = format!("{BLOCKS}?limit=2&cursor={cursor}&consistency=local");
    let rest = app.send(get(&rest).token(OPERATOR)).await;
    assert_eq!(ids(&rest.body), made[2..]);
    assert!(rest.body["next_cursor"].is_null());
}

#[tokio::test]
async fn only_administrators_and_operators_manage_blocks() {
    let app = Fixture::with_space().await;
    let member = app.member("anna@example.com").await;
    let admin = app.admin("root@example.com").await;
    let desks = app.desks().await;
    let made = app.send(create(&block(&[&desks[0]], "10:00", "11:00"))).await;
    let one = format!("{BLOCKS}/{}", made.body["id"].as_str().expect("an id"));
    let calls = [
        (post(BLOCKS).json(&block(&[&desks[1]], "10:00", "11:00")), 201),
        (get(BLOCKS), 200),
        (delete(&one), 204),
    ];
    for (call, good) in calls {
        let stranger = app.send(call.clone()).await;
        stranger.is_problem(401, "unauthenticated");
        let refused = app.send(call.clone().token(&member)).await;
        refused.is_problem(403, "forbidden");
        let done = app.send(call.token(&admin)).await;
        assert_eq!(done.status.as_u16(), good, "{done:?}");
    }
}

#[tokio::test]
async fn invalid_block_names_its_errors() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let good = || block(&[&desks[0]], "10:00", "11:00");
    for (name, value, pointer, code) in [
        ("desks", json!([]), "/desks", "out_of_range"),
        ("desks", json!(["A-1"]), "/desks/0", "malformed"),
        ("desks", json!(vec![&desks[0]; 65]), "/desks", "out_of_range"),
        ("ends_at", json!(at("10:00")), "/ends_at", "out_of_range"),
        ("ends_at", json!("2032-01-01T00:00:00Z"), "/ends_at", "out_of_range"),
        ("starts_at", json!("tomorrow"), "/starts_at", "malformed"),
        ("reason", json!("x".repeat(41)), "/reason", "too_long"),
        ("cancel_bookings", json!("yes"), "/cancel_bookings", "wrong_type"),
        ("why", json!("x"), "/why", "unknown_field"),
    ] {
        let mut body = good();
        body[name] = value;
        let refused = app.send(create(&body)).await;
        refused.is_problem(422, "invalid_fields");
        let error = &refused.body["errors"][0];
        assert_eq!(
            (error["pointer"].as_str(), error["code"].as_str()),
            (Some(pointer), Some(code)),
            "{refused:?}"
        );
    }
    let mut past = good();
    (past["starts_at"], past["ends_at"]) =
        (json!("2026-03-01T10:00:00Z"), json!("2026-03-02T06:00:00Z"));
    app.send(create(&past)).await.is_problem(422, "in_the_past");
    let mut stranger = good();
    stranger["desks"] = json!(["dsk_0000000000000"]);
    app.send(create(&stranger)).await.is_problem(404, "not_found");
    let elsewhere = post("/api/v1/admin/spaces/arbat/blocks").token(OPERATOR);
    let elsewhere = app.send(elsewhere.json(&good())).await;
    elsewhere.is_problem(404, "not_found");
}
