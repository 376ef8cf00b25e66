//! Tests of the dry run of a booking.

use axum::http::StatusCode;
use mesto_service::shared::Fault;
use serde_json::{Value, json};

use crate::api::fixture::{Call, Fixture, OPERATOR, Response, at, nevsky, patch, post, put};

const CHECK: &str = "/api/v1/bookings/check";

fn asking(desk: &str, spans: &[(&str, &str)]) -> Value {
    let spans = spans.iter();
    let intervals: Vec<Value> =
        spans.map(|(from, to)| json!({"starts_at": at(from), "ends_at": at(to)})).collect();
    json!({"desk": desk, "intervals": intervals})
}

fn check(token: &str, body: &Value) -> Call {
    post(CHECK).token(token).json(body)
}

/// The verdicts of an interval that are not `pass`, by rule.
fn not_passed(response: &Response, number: usize) -> Vec<(String, String)> {
    let rules = response.body["intervals"][number]["rules"].as_array();
    let text = |value: &Value| value.as_str().expect("a text").to_owned();
    rules
        .expect("rules")
        .iter()
        .filter(|rule| rule["verdict"] != "pass")
        .map(|rule| (text(&rule["rule"]), text(&rule["verdict"])))
        .collect()
}

fn pairs(expected: &[(&str, &str)]) -> Vec<(String, String)> {
    let owned = |(rule, verdict): &(&str, &str)| ((*rule).to_owned(), (*verdict).to_owned());
    expected.iter().map(owned).collect()
}

#[tokio::test]
async fn every_rule_is_answered_for_every_interval() {
    let app = Fixture::new();
    let mut document = nevsky();
    document["rules"] =
        json!({"longest_slots": 2, "buffer_minutes": 60, "open_bookings_per_user": 2});
    let document = put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&document);
    app.send(document).await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    app.book(&anna, &desks[0], "12:00", "13:00").await;
    app.book(&boris, &desks[1], "12:00", "13:00").await;
    let spans = [
        ("09:00", "10:00"),
        ("12:00", "15:00"),
        ("13:00", "14:00"),
        ("12:30", "13:30"),
        ("21:00", "23:00"),
    ];
    let response = app.send(check(&boris, &asking(&desks[0], &spans))).await;
    assert_eq!(response.status, StatusCode::OK, "{response:?}");
    assert_eq!(
        (&response.body["desk"], &response.body["time_zone"]),
        (&json!(desks[0]), &json!("Europe/Moscow"))
    );
    let intervals = response.body["intervals"].as_array().expect("intervals");
    assert_eq!(intervals.len(), spans.len());
    assert_eq!(intervals[0]["allowed"], true);
    assert!(intervals[0]["code"].is_null() && not_passed(&response, 0).is_empty());
    let rules = intervals[0]["rules"].as_array().expect("rules").iter();
    let names: Vec<&str> = rules.filter_map(|rule| rule["rule"].as_str()).collect();
    assert_eq!(
        names,
        [
            "space_open",
            "desk_active",
            "grid",
            "opening_hours",
            "closures",
            "not_started",
            "minimum_notice",
            "days_ahead",
            "longest_booking",
            "shortest_booking",
            "in_plan",
            "open_bookings",
            "hours_per_week",
            "hours_per_month",
            "not_blocked",
            "not_assigned",
            "desk_free",
            "buffer",
            "user_free",
        ]
    );
    assert_eq!(
        not_passed(&response, 1),
        pairs(&[("longest_booking", "fail"), ("desk_free", "fail"), ("user_free", "fail")])
    );
    let taken = &intervals[1]["rules"][16];
    assert_eq!(taken["code"], "slot_taken");
    assert_eq!(taken["members"]["taken"]["starts_at"], "2026-03-03T09:00:00Z");
    assert_eq!(not_passed(&response, 2), pairs(&[("buffer", "fail")]));
    assert_eq!(
        not_passed(&response, 3),
        pairs(&[
            ("grid", "fail"),
            ("opening_hours", "unknown"),
            ("closures", "unknown"),
            ("longest_booking", "unknown"),
            ("desk_free", "fail"),
            ("user_free", "fail"),
        ])
    );
    assert_eq!(
        not_passed(&response, 4),
        pairs(&[
            ("opening_hours", "fail"),
            ("closures", "unknown"),
            ("longest_booking", "unknown")
        ])
    );
    // The dry run predicts the response to the real booking.
    for (number, (from, to)) in spans.iter().enumerate().skip(1) {
        let refused = app.book(&boris, &desks[0], from, to).await;
        assert_eq!(refused.body["code"], intervals[number]["code"], "{refused:?}");
        assert_eq!(intervals[number]["allowed"], false);
    }
    let booked = app.book(&boris, &desks[0], "09:00", "10:00").await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
}

#[tokio::test]
async fn a_dry_run_is_a_read_and_changes_nothing() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let state = app.state();
    let digest = app.replica.digest();
    let body = json!({"desk": desks[0], "intervals": [{"starts_at": at("10:00")}]});
    let response = app.send(check(&anna, &body)).await;
    assert_eq!(response.body["intervals"][0]["ends_at"], at("11:00"));
    assert_eq!((app.state(), app.replica.digest()), (state, digest));

    let bounded = |query: &str| post(&format!("{CHECK}?{query}")).token(&anna).json(&body);
    let local = app.send(bounded("consistency=local&max_staleness_ms=1000")).await;
    assert_eq!(local.status, StatusCode::OK, "{local:?}");
    app.send(bounded("at=now")).await.is_problem(400, "invalid_query");
    app.fail(Some(Fault::NoLeader));
    let refused = app.send(check(&anna, &body)).await;
    refused.is_problem(503, "no_leader");
    assert_eq!(refused.body["outcome"], "not_applied");
    let stale = bounded("consistency=local&max_staleness_ms=1000");
    app.send(stale).await.is_problem(503, "too_stale");
    let local = app.send(bounded("consistency=local")).await;
    assert_eq!(local.status, StatusCode::OK, "{local:?}");
}

#[tokio::test]
async fn a_move_is_judged_with_its_booking_out_of_the_way() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let admin = app.admin("root@example.com").await;
    let desks = app.desks().await;
    let booked = app.book(&anna, &desks[0], "12:00", "14:00").await;
    let id = booked.body["id"].as_str().expect("an id");
    app.book(&boris, &desks[0], "15:00", "16:00").await;
    let body = json!({"booking": id, "intervals": [{"starts_at": at("13:00")}, {"starts_at": at("14:00")}]});
    let response = app.send(check(&anna, &body)).await;
    assert_eq!(response.body["desk"], desks[0]);
    assert_eq!(response.body["intervals"][0]["ends_at"], at("15:00"));
    assert_eq!(response.body["intervals"][0]["allowed"], true, "{response:?}");
    assert_eq!(response.body["intervals"][0]["rules"][0]["rule"], "not_cancelled");
    assert_eq!(not_passed(&response, 1), pairs(&[("desk_free", "fail")]));
    let moved = patch(&format!("/api/v1/bookings/{id}")).json(&json!({"starts_at": at("14:00")}));
    let refused = app.send(moved.token(&anna)).await;
    refused.is_problem(409, "slot_taken");

    app.send(check(&boris, &body)).await.is_problem(404, "not_found");
    let by_admin = app.send(check(&admin, &body)).await;
    assert_eq!(by_admin.status, StatusCode::OK, "{by_admin:?}");
}

#[tokio::test]
async fn a_dry_run_for_another_user_needs_the_right_to_book_for_them() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let admin = app.admin("root@example.com").await;
    app.register("boris@example.com").await;
    let signed_in = app.sign_in("boris@example.com").await;
    let desks = app.desks().await;
    let mut body = asking(&desks[0], &[("10:00", "11:00")]);
    let nobody = app.send(post(CHECK).json(&body)).await;
    nobody.is_problem(401, "unauthenticated");
    let operator = app.send(check(OPERATOR, &body)).await;
    operator.is_problem(401, "unauthenticated");
    body["user"] = signed_in["user"]["id"].clone();
    let refused = app.send(check(&anna, &body)).await;
    refused.is_problem(403, "forbidden");
    let asked = app.send(check(&admin, &body)).await;
    assert_eq!(asked.body["intervals"][0]["allowed"], true, "{asked:?}");
    body["user"] = "usr_0000000000000".into();
    app.send(check(&admin, &body)).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn an_invalid_dry_run_names_its_errors() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let one = json!({"starts_at": at("10:00")});
    for (body, pointer, code) in [
        (json!({"intervals": [one]}), "/desk", "missing"),
        (json!({"desk": "A-1", "intervals": [one]}), "/desk", "malformed"),
        (json!({"desk": desks[0], "intervals": []}), "/intervals", "out_of_range"),
        (
            json!({"desk": desks[0], "intervals": vec![one.clone(); 51]}),
            "/intervals",
            "out_of_range",
        ),
        (
            json!({"desk": desks[0], "intervals": [one, {"starts_at": "noon"}]}),
            "/intervals/1/starts_at",
            "malformed",
        ),
        (
            json!({"desk": desks[0], "intervals": [one, {"starts_at": at("10:00"), "ends_at": at("09:00")}]}),
            "/intervals/1/ends_at",
            "out_of_range",
        ),
        (
            json!({"booking": "bkg_0000000000000", "user": "usr_0000000000000", "intervals": [one]}),
            "/user",
            "mismatch",
        ),
        (json!({"desk": desks[0], "intervals": [one], "why": 1}), "/why", "unknown_field"),
    ] {
        let refused = app.send(check(&anna, &body)).await;
        refused.is_problem(422, "invalid_fields");
        let error = &refused.body["errors"][0];
        assert_eq!(
            (error["pointer"].as_str(), error["code"].as_str()),
            (Some(pointer), Some(code)),
            "{refused:?}"
        );
    }
    for body in [
        json!({"desk": "dsk_0000000000000", "intervals": [one]}),
        json!({"booking": "bkg_0000000000000", "intervals": [one]}),
    ] {
        let refused = app.send(check(&anna, &body)).await;
        refused.is_problem(404, "not_found");
    }
    let far = json!({"desk": desks[0], "intervals": [{"starts_at": "9999-12-31T23:00:00Z"}]});
    let far = app.send(check(&anna, &far)).await;
    assert!(far.status.as_u16() < 500, "{far:?}");
}
