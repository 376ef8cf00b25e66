//! Tests of check-in, no-shows and timers.

use axum::http::StatusCode;
use mesto_service::shared::{Limits, ManualClock, Replica};
use mesto_service::use_cases::PasswordCost;
use serde_json::{Value, json};

use crate::api::fixture::{Fixture, OPERATOR, Response, START_MS, at, get, nevsky, post, put};

const MINUTE_MS: u64 = 60_000;

/// The example space, where one checks in from 15 minutes before the start until 10 after it.
async fn watched() -> Fixture {
    let app = Fixture::new();
    watch(&app).await;
    app
}

async fn watch(app: &Fixture) {
    let mut document = nevsky();
    document["rules"]["check_in"] =
        json!({"opens_minutes_before": 15, "release_minutes_after": 10});
    let call = put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let response = app.send(call.json(&document)).await;
    assert_eq!(response.status, StatusCode::CREATED, "{response:?}");
}

#[tokio::test]
async fn a_node_whose_clock_is_ahead_of_the_leader_s_proposes_little() {
    let leader = ManualClock::new(START_MS);
    let clock = ManualClock::new(START_MS);
    let app = Fixture::led_by(&leader, clock, Limits::default(), PasswordCost::LEAST);
    watch(&app).await;
    let anna = app.member("anna@example.com").await;
    let desk = &app.desks().await[0];
    let booked = app.book(&anna, desk, "12:00", "14:00").await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");

    let late_ms = START_MS + (24 * 60 + 150 + 10) * MINUTE_MS;
    app.clock.set_ms(late_ms);
    let before = *app.replica.applied().borrow();
    app.service.fire_due_timers().await;
    let proposed = *app.replica.applied().borrow() - before;
    assert_eq!(proposed, 1, "by the log's time nothing was due");
    let uri = format!("/api/v1/bookings/{}", text(&booked.body["id"]));
    let booking = || get(&uri);
    let anna = token(&app, "anna@example.com").await;
    let still = app.send(booking().token(&anna)).await;
    assert_eq!(still.body["no_show"], false, "{still:?}");

    leader.set_ms(late_ms);
    app.service.fire_due_timers().await;
    let released = app.send(booking().token(&anna)).await;
    assert_eq!(released.body["no_show"], true, "{released:?}");
}

/// Turns the clock to `minutes` minutes after noon of tomorrow in Moscow, where it is 09:30 when
/// the fixture starts. Sessions last, access tokens do not.
async fn noon(app: &Fixture, minutes: i64, email: &str) -> String {
    let noon_ms = START_MS + (24 * 60 + 150) * MINUTE_MS;
    let by_ms = minutes * MINUTE_MS as i64;
    app.clock.set_ms(noon_ms.saturating_add_signed(by_ms));
    app.service.fire_due_timers().await;
    token(app, email).await
}

async fn token(app: &Fixture, email: &str) -> String {
    let session = app.sign_in(email).await;
    session["access_token"].as_str().expect("a token").to_owned()
}

async fn check_in(app: &Fixture, token: &str, booking: &Value) -> Response {
    let uri = format!("/api/v1/bookings/{}/check-in", text(booking));
    app.send(post(&uri).token(token)).await
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

#[tokio::test]
async fn check_in_is_open_around_the_start_and_needed_once() {
    let app = watched().await;
    let anna = app.member("anna@example.com").await;
    app.register("boris@example.com").await;
    let desk = &app.desks().await[0];
    let booked = app.book(&anna, desk, "12:00", "14:00").await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    let window = json!({"opens_at": at("11:45"), "closes_at": at("12:10")});
    assert_eq!(booked.body["check_in"], window);
    assert_eq!(booked.body["no_show"], false);

    let anna = noon(&app, -16, "anna@example.com").await;
    let early = check_in(&app, &anna, &booked.body["id"]).await;
    early.is_problem(409, "check_in_too_early");
    assert_eq!(early.body["opens_at"], "2026-03-03T08:45:00Z");
    let boris = token(&app, "boris@example.com").await;
    let not_his = check_in(&app, &boris, &booked.body["id"]).await;
    not_his.is_problem(404, "not_found");

    let anna = noon(&app, 9, "anna@example.com").await;
    let came = check_in(&app, &anna, &booked.body["id"]).await;
    assert_eq!(came.status, StatusCode::OK, "{came:?}");
    assert_eq!(came.body["checked_in_at"], at("12:09"));
    assert_eq!(came.header("etag"), "\"v2\"");
    let anna = noon(&app, 30, "anna@example.com").await;
    let again = check_in(&app, &anna, &booked.body["id"]).await;
    assert_eq!((again.status, &again.body), (came.status, &came.body));
}

#[tokio::test]
async fn a_no_show_loses_the_desk_though_nobody_writes() {
    let app = watched().await;
    let anna = app.member("anna@example.com").await;
    app.register("boris@example.com").await;
    let desk = &app.desks().await[0];
    let booked = app.book(&anna, desk, "12:00", "14:00").await;
    let boris = noon(&app, 9, "boris@example.com").await;
    let refused = app.book(&boris, desk, "13:00", "14:00").await;
    refused.is_problem(409, "slot_taken");

    let anna = noon(&app, 10, "anna@example.com").await;
    let uri = format!("/api/v1/bookings/{}", text(&booked.body["id"]));
    let shown = app.send(get(&uri).token(&anna)).await.body;
    assert_eq!(shown["no_show"], true);
    assert_eq!(shown["released_at"], at("12:10"));
    assert_eq!(shown["status"], "past");
    assert!(shown["cancelled_at"].is_null());
    let late = check_in(&app, &anna, &booked.body["id"]).await;
    late.is_problem(409, "check_in_too_late");
    assert_eq!(late.body["closed_at"], "2026-03-03T09:10:00Z");
    let boris = token(&app, "boris@example.com").await;
    let rest = app.book(&boris, desk, "13:00", "14:00").await;
    assert_eq!(rest.status, StatusCode::CREATED, "{rest:?}");
}

#[tokio::test]
async fn command_waits_for_all_due_timers() {
    let app = watched().await;
    let admin = app.admin("root@example.com").await;
    let mut users = Vec::new();
    for number in 0..40 {
        let email = format!("user-{number}@example.com");
        app.register(&email).await;
        users.push(email);
    }
    // One booking each, by import: 40 timers of the same time, on desks of one more hall.
    let mut document = nevsky();
    document["rules"]["check_in"] =
        json!({"opens_minutes_before": 15, "release_minutes_after": 10});
    let desks: Vec<Value> = (0..40)
        .map(|number| json!({"label": format!("C-{number}"), "x": 10 + number, "y": 20}))
        .collect();
    document["halls"][1]["desks"] = desks.into();
    let call = put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let changed = app.send(call.json(&document)).await;
    assert!(changed.status.is_success(), "{changed:?}");
    let space = app.send(get("/api/v1/spaces/nevsky")).await.body;
    let desks = space["halls"][1]["desks"].as_array().expect("desks");
    let active = desks.iter().filter(|desk| desk["active"] == true);
    let rows: Vec<Value> = active
        .zip(&users)
        .map(|(desk, user)| {
            json!({"user": user, "desk": desk["id"], "starts_at": at("12:00"), "ends_at": at("14:00")})
        })
        .collect();
    assert_eq!(rows.len(), 40);
    let body = json!({"space": "nevsky", "bookings": rows});
    let call = post("/api/v1/admin/bookings/import").token(&admin);
    let imported = app.send(call.json(&body)).await;
    assert_eq!(imported.body["accepted"], 40, "{imported:?}");

    // Nobody proposes empty commands here: the command that comes next has to see to it that all 40
    // are released first.
    let noon_ms = START_MS + (24 * 60 + 150) * MINUTE_MS;
    app.clock.set_ms(noon_ms + 10 * MINUTE_MS);
    let before = *app.replica.applied().borrow();
    let anna = app.sign_in("user-0@example.com").await;
    let token = text(&anna["access_token"]);
    let entries = *app.replica.applied().borrow() - before;
    assert_eq!(entries, 2, "one try that catches up, and one that is decided");
    let booked = app.book(token, text(&rows[39]["desk"]), "13:00", "14:00").await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
}

#[tokio::test]
async fn the_code_on_a_desk_checks_in_its_user() {
    let app = watched().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let booked = app.book(&anna, &desks[0], "12:00", "14:00").await;
    let mut codes = Vec::new();
    for desk in &desks[..2] {
        let uri = format!("/api/v1/admin/desks/{desk}/check-in-code");
        let shown = app.send(get(&uri).token(OPERATOR)).await;
        assert_eq!(shown.status, StatusCode::OK, "{shown:?}");
        assert_eq!(shown.body["desk"], **desk);
        let path = format!("/desks/{desk}/check-in?code={}", text(&shown.body["code"]));
        assert_eq!(shown.body["path"], path);
        codes.push(shown.body["code"].clone());
    }
    let anna = noon(&app, 0, "anna@example.com").await;
    let at_desk = |desk: &str, code: &Value| {
        let uri = format!("/api/v1/desks/{desk}/check-in");
        post(&uri).token(&anna).json(&json!({"code": code}))
    };
    let wrong = app.send(at_desk(&desks[0], &codes[1])).await;
    wrong.is_problem(422, "wrong_desk_code");
    let nobody = app.send(at_desk(&desks[1], &codes[1])).await;
    nobody.is_problem(409, "no_booking_here");
    let bad = app.send(at_desk(&desks[0], &json!("guess"))).await;
    bad.is_problem(422, "invalid_fields");
    assert_eq!(bad.body["errors"][0]["pointer"], "/code");
    let came = app.send(at_desk(&desks[0], &codes[0])).await;
    assert_eq!(came.status, StatusCode::OK, "{came:?}");
    assert_eq!(came.body["id"], booked.body["id"]);
    assert_eq!(came.body["checked_in_at"], at("12:00"));
}

#[tokio::test]
async fn a_desks_qr_code_is_a_picture_for_administrators() {
    let app = watched().await;
    let member = app.member("anna@example.com").await;
    let desk = &app.desks().await[0];
    let uri = format!("/api/v1/admin/desks/{desk}/qr");
    app.send(get(&uri)).await.is_problem(401, "unauthenticated");
    let forbidden = app.send(get(&uri).token(&member)).await;
    forbidden.is_problem(403, "forbidden");
    let call = get(&uri).token(OPERATOR).header("host", "desks.example.com");
    let shown = app.send(call.header("x-forwarded-proto", "https")).await;
    assert_eq!(shown.status, StatusCode::OK, "{shown:?}");
    assert_eq!(shown.header("content-type"), "image/svg+xml");
    assert!(shown.text.starts_with("<svg "), "{}", shown.text);
    let other = get(&uri).token(OPERATOR).header("host", "other.example.com");
    assert_ne!(app.send(other).await.text, shown.text);
    let unknown = get("/api/v1/admin/desks/dsk_0000000000000/qr").token(OPERATOR);
    app.send(unknown).await.is_problem(404, "not_found");
}
