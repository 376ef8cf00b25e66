//! Tests of usage statistics.

use axum::http::StatusCode;
use serde_json::{Value, json};

use crate::api::fixture::{Fixture, OPERATOR, Response, delete, get, patch, post};

const ANALYTICS: &str = "/api/v1/admin/spaces/nevsky/analytics";
/// The open time of one desk in March 2026: 21 working days of 14 hours, because the 6th is closed,
/// and 4 Saturdays of 10 hours.
const OPEN_MINUTES: u64 = 21 * 840 + 4 * 600;

async fn ask(app: &Fixture, query: &str) -> Response {
    let uri = format!("{ANALYTICS}?{query}");
    let response = app.send(get(&uri).token(OPERATOR)).await;
    assert_eq!(response.status, StatusCode::OK, "{response:?}");
    response
}

fn row<'a>(body: &'a Value, table: &str, member: &str, value: &Value) -> &'a Value {
    let rows = body[table].as_array().expect("rows");
    let found = rows.iter().find(|row| row[member] == *value);
    found.unwrap_or_else(|| panic!("no row {value} in {rows:?}"))
}

/// A space in which some was booked, moved and cancelled. It is Monday half past nine; all that is
/// booked is on Tuesday.
async fn used() -> (Fixture, Vec<String>, String) {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let mut ids = Vec::new();
    for (token, desk, from, to) in [
        (&anna, 0, "10:00", "12:00"),
        (&boris, 1, "08:00", "09:00"),
        (&boris, 2, "20:00", "22:00"),
        (&anna, 3, "15:00", "16:00"),
    ] {
        let booked = app.book(token, &desks[desk], from, to).await;
        assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
        ids.push(booked.body["id"].as_str().expect("an id").to_owned());
    }
    let moved = patch(&format!("/api/v1/bookings/{}", ids[1])).token(&boris);
    let moved = moved.json(&json!({"desk": desks[0], "starts_at": "2026-03-03T13:00:00+03:00"}));
    assert_eq!(app.send(moved).await.status, StatusCode::OK);
    let cancel = post(&format!("/api/v1/bookings/{}/cancel", ids[3])).token(&anna);
    assert_eq!(app.send(cancel).await.status, StatusCode::OK);
    (app, desks, anna)
}

#[tokio::test]
async fn occupancy_is_booked_time_over_open_time() {
    let (app, desks, _) = used().await;
    let body = ask(&app, "from=2026-03&to=2026-03").await.body;
    let total = &body["total"];
    let expected = json!({
        "bookings": 3, "cancelled": 1, "no_shows": 0, "minutes": 300, "open_minutes": 5 * OPEN_MINUTES,
        "occupancy_permille": 3, "cancelled_permille": 250, "no_show_permille": 0
    });
    assert_eq!(*total, expected);
    assert_eq!(body["months"][0]["month"], "2026-03");
    assert_eq!(body["months"][0]["minutes"], 300);

    // The most used first: two hours and one hour there now, then the evening, then nobody.
    assert_eq!(body["desks"][0]["desk"], desks[0]);
    assert_eq!(
        (&body["desks"][0]["minutes"], &body["desks"][0]["bookings"]),
        (&json!(180), &json!(2))
    );
    assert_eq!(body["desks"][0]["open_minutes"], OPEN_MINUTES);
    assert_eq!(body["desks"][0]["occupancy_permille"], 9);
    assert_eq!(body["desks"][1]["desk"], desks[2]);
    let given_up = row(&body, "desks", "desk", &json!(desks[3]));
    assert_eq!(
        (&given_up["bookings"], &given_up["cancelled"], &given_up["minutes"]),
        (&json!(0), &json!(1), &json!(0))
    );
    assert_eq!(row(&body, "desks", "desk", &json!(desks[1]))["bookings"], 0, "it was moved away");

    let quiet = row(&body, "zones", "zone_name", &json!("Quiet"));
    assert_eq!(
        (&quiet["minutes"], &quiet["desks"], &quiet["open_minutes"]),
        (&json!(180), &json!(2), &json!(2 * OPEN_MINUTES))
    );
    let attic = row(&body, "zones", "hall_name", &json!("Attic"));
    assert_eq!(
        (&attic["zone"], &attic["desks"], &attic["minutes"]),
        (&Value::Null, &json!(1), &json!(0))
    );

    assert_eq!(row(&body, "weekdays", "weekday", &json!("tue"))["minutes"], 300);
    assert_eq!(row(&body, "weekdays", "weekday", &json!("fri"))["open_minutes"], 5 * 3 * 840);
    let sunday = row(&body, "weekdays", "weekday", &json!("sun"));
    assert_eq!((&sunday["open_minutes"], &sunday["occupancy_permille"]), (&json!(0), &Value::Null));
    for (hour, minutes) in [(10, 60), (11, 60), (13, 60), (20, 60), (21, 60), (12, 0), (8, 0)] {
        assert_eq!(row(&body, "hours", "hour", &json!(hour))["minutes"], minutes, "{hour}");
    }
    assert_eq!(row(&body, "hours", "hour", &json!(9))["open_minutes"], 5 * 21 * 60);

    // All three were made between one and three days before.
    let leads = row(&body, "lead_times", "from_hours", &json!(24));
    assert_eq!((&leads["under_hours"], &leads["bookings"]), (&json!(72), &json!(3)));
    assert_eq!(body["desks_left_out"], 0);
}

#[tokio::test]
async fn a_hall_a_zone_and_other_months_are_looked_at_alone() {
    let (app, desks, _) = used().await;
    let part = ask(&app, "from=2026-03&to=2026-03&zone=window").await.body;
    assert_eq!(
        (&part["total"]["minutes"], &part["total"]["open_minutes"]),
        (&json!(120), &json!(2 * OPEN_MINUTES))
    );
    assert_eq!(part["desks"].as_array().map(Vec::len), Some(2));
    let attic = ask(&app, "from=2026-03&to=2026-03&hall=Attic").await.body;
    assert_eq!(
        (&attic["total"]["minutes"], &attic["total"]["open_minutes"]),
        (&json!(0), &json!(OPEN_MINUTES))
    );
    let none = ask(&app, "from=2026-03&to=2026-03&hall=Attic&zone=Quiet").await.body;
    assert_eq!(
        (&none["total"]["open_minutes"], &none["total"]["occupancy_permille"]),
        (&json!(0), &Value::Null)
    );

    let year = ask(&app, "from=2026-01&to=2026-12").await.body;
    assert_eq!(year["months"].as_array().map(Vec::len), Some(12));
    assert_eq!(
        (&year["months"][1]["bookings"], &year["months"][2]["bookings"]),
        (&json!(0), &json!(3))
    );
    assert_eq!(year["total"]["minutes"], 300);

    // A desk that is out of service is listed as long as it was booked in these months.
    let off = patch(&format!("/api/v1/admin/desks/{}", desks[0])).token(OPERATOR);
    assert_eq!(app.send(off.json(&json!({"active": false}))).await.status, StatusCode::OK);
    let march = ask(&app, "from=2026-03&to=2026-03").await.body;
    assert_eq!(march["desks"].as_array().map(Vec::len), Some(5));
    assert_eq!(march["desks"][0]["active"], false);
    let april = ask(&app, "from=2026-04&to=2026-04").await.body;
    assert_eq!(april["desks"].as_array().map(Vec::len), Some(4));
}

#[tokio::test]
async fn a_zone_with_hours_of_its_own_has_a_measure_of_its_own() {
    let app = Fixture::new();
    let mut document = crate::api::fixture::nevsky();
    let hours = json!({"mon": [["09:30", "11:30"]]});
    document["halls"][0]["zones"][0]["rules"] = json!({"opening_hours": hours});
    let put = crate::api::fixture::put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    assert_eq!(app.send(put.json(&document)).await.status, StatusCode::CREATED);
    let body = ask(&app, "from=2026-03&to=2026-03&zone=Quiet").await.body;
    // Five Mondays of two hours, at two desks.
    assert_eq!(body["total"]["open_minutes"], 2 * 5 * 120);
    for (hour, minutes) in [(9, 30), (10, 60), (11, 30), (12, 0)] {
        assert_eq!(row(&body, "hours", "hour", &json!(hour))["open_minutes"], 2 * 5 * minutes);
    }
    let all = ask(&app, "from=2026-03&to=2026-03").await.body;
    assert_eq!(all["total"]["open_minutes"], 2 * 5 * 120 + 3 * OPEN_MINUTES);
}

#[tokio::test]
async fn tables_come_as_csv() {
    let (app, desks, _) = used().await;
    let csv = ask(&app, "from=2026-03&to=2026-03&format=csv").await;
    assert_eq!(csv.header("content-type"), "text/csv; charset=utf-8");
    assert_eq!(
        csv.header("content-disposition"),
        "attachment; filename=\"nevsky-desks-2026-03-2026-03.csv\""
    );
    let lines: Vec<&str> = csv.text.lines().collect();
    assert_eq!(lines.len(), 6, "{}", csv.text);
    assert!(lines[0].starts_with("desk,label,hall,zone,active,bookings,cancelled,"));
    assert!(lines[1].starts_with(&format!("{},A-1,", desks[0])), "{}", lines[1]);
    assert!(lines[1].ends_with(&format!(",2,0,0,180,{OPEN_MINUTES},9,0,0")), "{}", lines[1]);

    for (accept, kind) in [
        ("application/json, text/csv", "application/json"),
        ("text/csv;q=0", "application/json"),
        ("application/json;q=0.5, text/csv", "text/csv; charset=utf-8"),
    ] {
        let call = get(&format!("{ANALYTICS}?from=2026-03&to=2026-03")).token(OPERATOR);
        let response = app.send(call.header("accept", accept)).await;
        assert_eq!(response.header("content-type"), kind, "{accept}");
    }
    let call = get(&format!("{ANALYTICS}?from=2026-03&to=2026-03&table=weekdays")).token(OPERATOR);
    let by_accept = app.send(call.header("accept", "text/csv, */*;q=0.1")).await;
    assert!(by_accept.text.contains("\r\ntue,300,"), "{}", by_accept.text);
    for (table, rows) in
        [("zones", 4), ("months", 2), ("weekdays", 8), ("hours", 25), ("lead_times", 10)]
    {
        let csv = ask(&app, &format!("from=2026-03&to=2026-03&format=csv&table={table}")).await;
        assert_eq!(csv.text.lines().count(), rows, "{table}: {}", csv.text);
        let columns = |line: &str| line.matches(',').count();
        let head = csv.text.lines().next().expect("a header");
        assert!(csv.text.lines().all(|line| columns(line) == columns(head)), "{}", csv.text);
    }
}

#[tokio::test]
async fn erasing_an_account_keeps_the_numbers() {
    let (app, _, anna) = used().await;
    // Her two hours are past, and she has another one to come.
    app.clock.advance_ms(2 * 86_400_000);
    let fresh =
        app.sign_in("anna@example.com").await["access_token"].as_str().expect("a token").to_owned();
    assert_ne!(fresh, anna);
    let desks = app.desks().await;
    let body = json!({"desk": desks[1], "starts_at": "2026-03-05T10:00:00+03:00"});
    assert_eq!(
        app.send(post("/api/v1/bookings").token(&fresh).json(&body)).await.status,
        StatusCode::CREATED
    );
    let before = ask(&app, "from=2026-03&to=2026-03").await.body;
    assert_eq!(before["total"]["bookings"], 4);
    let erase = delete("/api/v1/me").token(&fresh);
    let erased = app.send(erase).await;
    assert!(erased.status.is_success(), "{erased:?}");
    let after = ask(&app, "from=2026-03&to=2026-03").await.body;
    assert_eq!((&after["total"]["bookings"], &after["total"]["cancelled"]), (&json!(3), &json!(2)));
    assert_eq!(after["total"]["minutes"], 300);
}

#[tokio::test]
async fn invalid_queries_name_their_errors() {
    let app = Fixture::with_space().await;
    for query in [
        "",
        "from=2026-03",
        "from=2026-04&to=2026-03",
        "from=2026-13&to=2027-01",
        "from=2026-03-01&to=2026-03-31",
        "from=2024-01&to=2026-01",
        "from=2026-03&to=2026-03&format=xlsx",
        "from=2026-03&to=2026-03&table=users",
        "from=2026-03&to=2026-03&hall=",
        "from=2026-03&to=2026-03&desk=A-1",
    ] {
        let bad = app.send(get(&format!("{ANALYTICS}?{query}")).token(OPERATOR)).await;
        bad.is_problem(400, "invalid_query");
    }
    let nowhere = get("/api/v1/admin/spaces/arbat/analytics?from=2026-03&to=2026-03");
    app.send(nowhere.token(OPERATOR)).await.is_problem(404, "not_found");
}
