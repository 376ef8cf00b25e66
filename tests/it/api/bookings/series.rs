//! Tests of recurring bookings (series).

use axum::http::StatusCode;
use serde_json::{Value, json};

use crate::api::fixture::{Call, Fixture, OPERATOR, Response, at, get, nevsky, patch, post, put};

const SERIES: &str = "/api/v1/bookings/series";

fn series(token: &str, body: &Value) -> Call {
    post(SERIES).token(token).json(body)
}

/// The starts of a series' bookings.
fn starts(response: &Response) -> Vec<&str> {
    assert_eq!(response.status, StatusCode::CREATED, "{response:?}");
    let bookings = response.body["bookings"].as_array().expect("bookings").iter();
    bookings.map(|booking| booking["starts_at"].as_str().expect("a time")).collect()
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

/// The conflicts of a refusal: number and start of the occurrence, and code.
fn conflicts(response: &Response) -> Vec<(u64, &str, &str)> {
    response.is_problem(409, "conflicts");
    let conflicts = response.body["conflicts"].as_array().expect("conflicts").iter();
    let told = conflicts.map(|conflict| {
        let number = conflict["occurrence"].as_u64().expect("a number");
        (number, text(&conflict["starts_at"]), text(&conflict["code"]))
    });
    told.collect()
}

#[tokio::test]
async fn series_is_booked_whole_or_not_at_all_and_occurrences_are_ordinary_bookings() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let day = "2026-03-05T10:00:00+03:00";
    let body = json!({"desk": desks[0], "starts_at": day, "ends_at": "2026-03-05T11:00:00+03:00"});
    app.send(post("/api/v1/bookings").token(&boris).json(&body)).await;

    // From Tuesday on, every day: Thursday is taken, on Friday there are repairs, Sunday is a day off.
    let body = json!({"desk": desks[0], "starts_at": at("10:00"), "ends_at": at("12:00"), "every": "day", "until": "2026-03-09"});
    let state = app.state();
    let refused = app.send(series(&anna, &body)).await;
    assert_eq!(
        conflicts(&refused),
        [
            (2, "2026-03-05T10:00:00+03:00", "slot_taken"),
            (3, "2026-03-06T10:00:00+03:00", "closed"),
            (5, "2026-03-08T10:00:00+03:00", "outside_opening_hours"),
        ]
    );
    let first = &refused.body["conflicts"][0];
    assert_eq!(
        (&first["desk"], &first["alternatives"][0]["label"]),
        (&json!(desks[0]), &json!("A-2"))
    );
    assert_eq!(refused.body["conflicts"][1]["alternatives"], json!([]));
    assert_eq!(app.state(), state);

    let mut body = body;
    body["weekdays"] = json!(["mon", "tue", "wed", "thu", "fri", "sat"]);
    body["except"] = json!(["2026-03-05", "2026-03-06"]);
    let made = app.send(series(&anna, &body).key("again")).await;
    assert_eq!(
        starts(&made),
        [
            "2026-03-03T10:00:00+03:00",
            "2026-03-04T10:00:00+03:00",
            "2026-03-07T10:00:00+03:00",
            "2026-03-09T10:00:00+03:00",
        ]
    );
    assert_eq!(made.body["rrule"], "FREQ=DAILY;BYDAY=MO,TU,WE,TH,FR,SA;UNTIL=20260309");
    let uri = format!("{SERIES}/{}", made.body["id"].as_str().expect("an id"));
    assert_eq!(made.header("location"), uri);
    let bookings = made.body["bookings"].as_array().expect("bookings");
    let bound =
        |booking: &Value| booking["series"] == made.body["id"] && booking["group"].is_null();
    assert!(bookings.iter().all(bound));
    assert_eq!(app.send(get(&uri).token(&anna)).await.body, made.body);
    app.send(get(&uri).token(&boris)).await.is_problem(404, "not_found");

    let second = format!("/api/v1/bookings/{}/cancel", bookings[1]["id"].as_str().expect("an id"));
    assert_eq!(app.send(post(&second).token(&anna)).await.status, StatusCode::OK);
    let status = |response: &Response| -> Vec<String> {
        let bookings = response.body["bookings"].as_array().expect("bookings").iter();
        bookings.map(|booking| booking["status"].as_str().expect("a status").to_owned()).collect()
    };
    let cancel = |body: &Value| post(&format!("{uri}/cancel")).json(body);
    let rest = json!({"from": "2026-03-09T00:00:00+03:00"});
    app.send(cancel(&rest).token(&boris)).await.is_problem(404, "not_found");
    let ended = app.send(cancel(&rest).token(&anna)).await;
    assert_eq!(status(&ended), ["active", "cancelled", "active", "cancelled"], "{ended:?}");

    // Bookings that have started stay. The body may be omitted.
    app.clock.advance_ms(25 * 3_600_000);
    let session = app.sign_in("anna@example.com").await;
    let anna = session["access_token"].as_str().expect("a token").to_owned();
    let ended = app.send(post(&format!("{uri}/cancel")).token(&anna)).await;
    assert_eq!(status(&ended), ["active", "cancelled", "cancelled", "cancelled"], "{ended:?}");
    let nothing = app.send(cancel(&json!({})).token(&anna)).await;
    nothing.is_problem(409, "already_started");
    assert_eq!(app.send(series(&anna, &body).key("again")).await.body, made.body);
}

#[tokio::test]
async fn every_occurrence_has_the_same_local_time() {
    let app = Fixture::new();
    let mut document = nevsky();
    document["time_zone"] = "Europe/Berlin".into();
    document["rules"]["days_ahead"] = 366.into();
    app.send(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&document)).await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    // Clocks go forward on 29 March and back on 25 October.
    let rule = json!({"desk": desks[0], "starts_at": "2026-03-25T09:00:00+01:00", "ends_at": "2026-03-25T11:00:00+01:00",
                      "rrule": "FREQ=WEEKLY;BYDAY=WE,SA;COUNT=4"});
    let made = app.send(series(&anna, &rule)).await;
    let refused = conflicts(&made);
    assert_eq!(
        refused,
        [
            (1, "2026-03-28T09:00:00+01:00", "outside_opening_hours"),
            (3, "2026-04-04T09:00:00+02:00", "outside_opening_hours")
        ]
    );
    let weekly = json!({"desk": desks[0], "starts_at": "2026-03-25T09:00:00+01:00", "every": "week", "until": "2026-04-08T07:00:00Z"});
    let made = app.send(series(&anna, &weekly)).await;
    assert_eq!(
        starts(&made),
        ["2026-03-25T09:00:00+01:00", "2026-04-01T09:00:00+02:00", "2026-04-08T09:00:00+02:00"]
    );
    assert_eq!(made.body["rrule"], "FREQ=WEEKLY;BYDAY=WE;UNTIL=20260408");
    let rule = json!({"desk": desks[1], "starts_at": "2026-10-21T09:00:00+02:00", "rrule": "FREQ=WEEKLY;INTERVAL=2;UNTIL=20261104T080000Z"});
    let made = app.send(series(&anna, &rule)).await;
    assert_eq!(starts(&made), ["2026-10-21T09:00:00+02:00", "2026-11-04T09:00:00+01:00"]);
    let rule = json!({"desk": desks[1], "starts_at": "2026-11-18T09:00:00+01:00", "rrule": "FREQ=WEEKLY;INTERVAL=2;UNTIL=20261202T075959Z"});
    let made = app.send(series(&anna, &rule)).await;
    assert_eq!(starts(&made), ["2026-11-18T09:00:00+01:00"]);
}

#[tokio::test]
async fn quotas_count_earlier_occurrences() {
    let app = Fixture::new();
    let mut document = nevsky();
    document["rules"] = json!({"open_bookings_per_user": 3, "hours_per_week": 4, "days_ahead": 60});
    app.send(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&document)).await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let body = |weekdays: &[&str], ends: &str, until: &str| {
        json!({"desk": desks[0], "starts_at": at("10:00"), "ends_at": at(ends),
        "every": "week", "weekdays": weekdays, "until": until})
    };
    let refused = app.send(series(&anna, &body(&["tue"], "11:00", "2026-04-07"))).await;
    let quota = |number: usize| refused.body["conflicts"][number]["quota"]["kind"].clone();
    let numbers: Vec<u64> = conflicts(&refused).iter().map(|(number, ..)| *number).collect();
    assert_eq!((numbers, quota(0)), (vec![3, 4, 5], json!("open_bookings")));
    let refused = app.send(series(&anna, &body(&["tue", "wed"], "13:00", "2026-03-10"))).await;
    let told = conflicts(&refused);
    assert_eq!(told, [(1, "2026-03-04T10:00:00+03:00", "quota_exceeded")]);
    let made = app.send(series(&anna, &body(&["tue", "wed"], "12:00", "2026-03-10"))).await;
    assert_eq!(starts(&made).len(), 3);
}

#[tokio::test]
async fn only_administrators_make_series_for_others() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let admin = app.admin("root@example.com").await;
    let me = app.send(get("/api/v1/me").token(&anna)).await.body;
    let desks = app.desks().await;
    let boris = app.member("boris@example.com").await;
    let body = json!({"desk": desks[0], "starts_at": at("10:00"), "every": "week", "until": "2026-03-17", "user": me["id"]});
    app.send(series(&boris, &body)).await.is_problem(403, "forbidden");
    let made = app.send(series(&admin, &body)).await;
    assert_eq!((starts(&made).len(), &made.body["user"]), (3, &me["id"]));
    let uri = format!("{SERIES}/{}", made.body["id"].as_str().expect("an id"));
    assert_eq!(app.send(get(&uri).token(&anna)).await.status, StatusCode::OK);

    // Asked for again, it is told whose desk it is: not the administrator's.
    let refused = app.send(series(&admin, &body)).await;
    refused.is_problem(409, "conflicts");
    let detail = text(&refused.body["conflicts"][0]["detail"]);
    assert_eq!(detail, "the same person has this desk at that time");
}

#[tokio::test]
async fn the_document_says_which_bodies_may_be_left_out() {
    let app = Fixture::with_space().await;
    let document = app.send(get("/api/v1/openapi.json")).await.body;
    let path = "/api/v1/bookings/series/{id}/cancel";
    assert_ne!(document["paths"][path]["post"]["requestBody"]["required"], json!(true));
}

#[tokio::test]
async fn invalid_series_names_its_errors() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let with = |changes: Value| {
        let mut body = json!({"desk": desks[0], "starts_at": at("10:00"), "every": "day", "until": "2026-03-10"});
        for (name, value) in changes.as_object().expect("an object") {
            body[name] = value.clone();
        }
        body
    };
    let ruled = |rule: &str| json!({"desk": desks[0], "starts_at": at("10:00"), "rrule": rule});
    for (body, pointer, code) in [
        (with(json!({"every": "year"})), "/every", "malformed"),
        (with(json!({"every": null})), "/every", "missing"),
        (with(json!({"until": null})), "/until", "missing"),
        (with(json!({"until": "soon"})), "/until", "malformed"),
        (with(json!({"until": "2026-03-02"})), "/until", "out_of_range"),
        (with(json!({"until": "2026-06-17"})), "/until", "out_of_range"),
        (with(json!({"until": "2027-03-05"})), "/until", "out_of_range"),
        (with(json!({"interval": 0})), "/interval", "out_of_range"),
        (with(json!({"weekdays": []})), "/weekdays", "malformed"),
        (with(json!({"weekdays": ["noon"]})), "/weekdays", "malformed"),
        (with(json!({"except": ["noon"]})), "/except/0", "malformed"),
        (with(json!({"except": vec!["2026-03-04"; 107]})), "/except", "out_of_range"),
        (with(json!({"ends_at": at("09:00")})), "/ends_at", "out_of_range"),
        (with(json!({"rrule": "FREQ=DAILY;COUNT=2"})), "/every", "mismatch"),
        (ruled("FREQ=YEARLY;COUNT=2"), "/rrule", "unsupported"),
        (ruled("FREQ=DAILY"), "/rrule", "malformed"),
        (ruled("FREQ=DAILY;COUNT=107"), "/rrule", "out_of_range"),
        (ruled("FREQ=DAILY;COUNT=0"), "/rrule", "out_of_range"),
        (ruled("FREQ=WEEKLY;INTERVAL=52;COUNT=3"), "/rrule", "out_of_range"),
        (with(json!({"why": 1})), "/why", "unknown_field"),
    ] {
        let refused = app.send(series(&anna, &body)).await;
        refused.is_problem(422, "invalid_fields");
        let error = &refused.body["errors"][0];
        assert_eq!(
            (error["pointer"].as_str(), error["code"].as_str()),
            (Some(pointer), Some(code)),
            "{body} {refused:?}"
        );
    }
    let nowhere = with(json!({"desk": "dsk_0000000000000"}));
    app.send(series(&anna, &nowhere)).await.is_problem(404, "not_found");
    app.send(post(SERIES).json(&with(json!({})))).await.is_problem(401, "unauthenticated");
    let bad = post(&format!("{SERIES}/srs_0000000000000/cancel")).token(&anna);
    app.send(bad.clone().json(&json!({"from": "noon"}))).await.is_problem(422, "invalid_fields");
    app.send(bad.clone().bare_body(b"{}")).await.is_problem(415, "unsupported_media_type");
    app.send(bad).await.is_problem(404, "not_found");
}

/// The front desk of a space does not see a booking that was moved to another space.
#[tokio::test]
async fn front_desk_sees_only_occurrences_in_its_space() {
    let app = Fixture::with_space().await;
    let mut moika = nevsky();
    moika["slug"] = "moika".into();
    let moika = put("/api/v1/admin/spaces/moika").token(OPERATOR).json(&moika);
    let moika = app.send(moika).await.body;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let body = json!({"desk": desks[0], "starts_at": at("10:00"), "ends_at": at("11:00"), "every": "day", "until": "2026-03-05"});
    let made = app.send(series(&anna, &body)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let second = format!("/api/v1/bookings/{}", text(&made.body["bookings"][1]["id"]));
    let elsewhere = json!({"desk": moika["halls"][0]["desks"][0]["id"]});
    let moved = app.send(patch(&second).token(&anna).json(&elsewhere)).await;
    assert_eq!(moved.status, StatusCode::OK, "{moved:?}");

    let here = app.front_desk("vera@example.com", "nevsky").await;
    let there = app.front_desk("boris@example.com", "moika").await;
    let uri = format!("{SERIES}/{}", text(&made.body["id"]));
    let number = |response: &Response| response.body["bookings"].as_array().map(Vec::len);
    for (token, seen) in [(&anna, Some(3)), (&here, Some(2)), (&there, None)] {
        let response = app.send(get(&uri).token(token)).await;
        assert_eq!(number(&response), seen, "{response:?}");
    }
    let cancelled = app.send(post(&format!("{uri}/cancel")).token(&here)).await;
    assert_eq!(number(&cancelled), Some(2), "{cancelled:?}");
    let left = app.send(get(&second).token(&anna)).await;
    assert_eq!(left.body["status"], "active");
}
