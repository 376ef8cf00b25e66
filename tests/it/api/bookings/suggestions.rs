//! Tests of suggestions of desks near each other.

use axum::http::StatusCode;
use mesto_service::shared::Fault;
use serde_json::{Value, json};

use crate::api::fixture::{Call, Fixture, OPERATOR, Response, at, nevsky, post, put};

const SUGGEST: &str = "/api/v1/bookings/suggest";

fn asking(seats: u64, more: &Value) -> Value {
    let mut body = json!({"space": "nevsky", "starts_at": at("10:00"), "ends_at": at("12:00"), "seats": seats});
    for (name, value) in more.as_object().expect("an object") {
        body[name] = value.clone();
    }
    body
}

fn suggest(token: &str, body: &Value) -> Call {
    post(SUGGEST).token(token).json(body)
}

/// The labels of each suggestion.
fn labels(response: &Response) -> Vec<Vec<&str>> {
    assert_eq!(response.status, StatusCode::OK, "{response:?}");
    let items = response.body["items"].as_array().expect("items").iter();
    items
        .map(|item| {
            let desks = item["desks"].as_array().expect("desks").iter();
            desks.map(|desk| desk["label"].as_str().expect("a label")).collect()
        })
        .collect()
}

#[tokio::test]
async fn free_desks_of_one_hall_are_suggested_those_nearest_together_first() {
    let app = Fixture::new();
    let mut document = nevsky();
    for (number, x) in [40, 60, 300, 310].into_iter().enumerate() {
        document["halls"][0]["desks"][number]["x"] = x.into();
    }
    app.send(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&document)).await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let state = app.state();
    let digest = app.replica.digest();
    let two = app.send(suggest(&anna, &asking(2, &json!({})))).await;
    assert_eq!(labels(&two)[..2], [["A-3", "A-4"], ["A-1", "A-2"]]);
    assert_eq!(
        (&two.body["items"][0]["spread"], &two.body["items"][1]["spread"]),
        (&json!(10), &json!(20))
    );
    assert_eq!(two.body["items"][0]["hall_name"], "Main");
    assert_eq!((&two.body["free"], &two.body["starts_at"]), (&json!(5), &json!(at("10:00"))));
    let first = &two.body["items"][0]["desks"][0];
    assert_eq!((&first["desk"], &first["x"]), (&json!(desks[2]), &json!(300)));
    assert_eq!((app.state(), app.replica.digest()), (state, digest), "it is a read");

    // Desks that are taken, blocked or switched off are not suggested, nor are more desks than a
    // hall has.
    app.book(&boris, &desks[3], "11:00", "12:00").await;
    let two = app.send(suggest(&anna, &asking(2, &json!({})))).await;
    assert_eq!(labels(&two)[0], ["A-1", "A-2"]);
    let four = app.send(suggest(&anna, &asking(4, &json!({})))).await;
    assert_eq!((labels(&four).len(), &four.body["free"]), (0, &json!(4)));
    let block = json!({"desks": [desks[0]], "starts_at": at("08:00"), "ends_at": at("22:00")});
    app.send(post("/api/v1/admin/spaces/nevsky/blocks").token(OPERATOR).json(&block)).await;
    let two = app.send(suggest(&anna, &asking(2, &json!({})))).await;
    assert_eq!(labels(&two)[0], ["A-2", "A-3"]);

    // Each filter, with the desks that it leaves.
    for (more, expected) in [
        (json!({"features": ["monitor"]}), vec![vec!["A-2"]]),
        (json!({"hall": "Attic"}), vec![vec!["B-1"]]),
        (json!({"zone": "window"}), vec![vec!["A-3"]]),
        (json!({"zone": "nowhere"}), vec![]),
        (json!({"starts_at": at("22:00"), "ends_at": at("23:00")}), vec![]),
        (json!({"starts_at": "2026-03-06T10:00:00+03:00", "ends_at": null}), vec![]),
    ] {
        let one = app.send(suggest(&anna, &asking(1, &more))).await;
        assert_eq!(labels(&one), expected, "{more}");
    }
    // The suggested desks can be booked.
    let seats: Vec<Value> = two.body["items"][0]["desks"]
        .as_array()
        .expect("desks")
        .iter()
        .zip([None, Some("boris@example.com")])
        .map(|(desk, email)| json!({"desk": desk["desk"], "email": email}))
        .collect();
    let group = json!({"starts_at": at("12:00"), "seats": seats});
    let made = app.send(post("/api/v1/bookings/group").token(&anna).json(&group)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
}

#[tokio::test]
async fn suggesting_is_a_read_and_names_invalid_fields() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    for (body, pointer, code) in [
        (asking(0, &json!({})), "/seats", "out_of_range"),
        (asking(21, &json!({})), "/seats", "out_of_range"),
        (asking(2, &json!({"starts_at": "noon"})), "/starts_at", "malformed"),
        (asking(2, &json!({"ends_at": at("09:00")})), "/ends_at", "out_of_range"),
        (asking(2, &json!({"features": vec!["monitor"; 17]})), "/features", "out_of_range"),
        (asking(2, &json!({"features": ["monitor, lamp"]})), "/features/0", "malformed"),
        (asking(2, &json!({"why": 1})), "/why", "unknown_field"),
    ] {
        let refused = app.send(suggest(&anna, &body)).await;
        refused.is_problem(422, "invalid_fields");
        let error = &refused.body["errors"][0];
        assert_eq!(
            (error["pointer"].as_str(), error["code"].as_str()),
            (Some(pointer), Some(code)),
            "{refused:?}"
        );
    }
    let nowhere = asking(2, &json!({"space": "nowhere"}));
    app.send(suggest(&anna, &nowhere)).await.is_problem(404, "not_found");
    let body = asking(2, &json!({}));
    app.send(post(SUGGEST).json(&body)).await.is_problem(401, "unauthenticated");
    app.fail(Some(Fault::NoLeader));
    let refused = app.send(suggest(&anna, &body)).await;
    refused.is_problem(503, "no_leader");
    assert_eq!(refused.body["outcome"], "not_applied");
    let local = post(&format!("{SUGGEST}?consistency=local")).token(&anna).json(&body);
    assert_eq!(app.send(local).await.status, StatusCode::OK);
}
