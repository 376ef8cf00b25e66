//! A space's document that is over a limit: the refusal names the limit, and nothing is stored.

use serde_json::{Value, json};

use crate::api::fixture::{Fixture, OPERATOR, Response, nevsky, post, put};

/// Zones with 50 closures each, whose reasons have this many bytes.
fn zones(numbers: std::ops::Range<u8>, bytes: usize) -> Value {
    let closure = |day: u8| json!({"date": format!("2027-{:02}-{:02}", 1 + day / 25, 1 + day % 25), "reason": "語".repeat(bytes.div_ceil(3))});
    let closures = Value::from_iter((0..50).map(closure));
    let zone = |number| json!({"name": format!("Zone {number}"), "kind": "quiet", "rules": {"closures": closures}});
    Value::from_iter(numbers.map(zone))
}

/// The usual space under another name, with these zones in its second hall.
fn renamed(name: &str, zones: Value) -> Value {
    let mut space = nevsky();
    space["name"] = name.into();
    space["halls"][1]["zones"] = zones;
    space
}

async fn save(app: &Fixture, space: &Value) -> Response {
    app.send(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(space)).await
}

#[tokio::test]
async fn a_hall_with_too_many_long_closures_is_refused_whole() {
    for has_walls in [false, true] {
        let app = Fixture::new();
        let mut space = renamed("Nevsky", zones(0..20, 120));
        if has_walls {
            let label = |x| json!({"x": x, "y": 1, "text": "x".repeat(20)});
            let wall = json!({"x1": 9000, "y1": 9000, "x2": 9001, "y2": 9000});
            space["halls"][1]["plan"] = json!({"width": 10_000, "height": 10_000, "walls": vec![wall; 160], "labels": Value::from_iter((0..30).map(label))});
        }
        let before = app.state();
        let create = post("/api/v1/admin/spaces").token(OPERATOR).json(&space);
        for refused in [save(&app, &space).await, app.send(create).await] {
            refused.is_problem(422, "invalid_fields");
            assert_eq!(refused.body["errors"][0]["pointer"], "/halls/1/zones");
            assert!(refused.text.contains("128 KiB"), "{refused:?}");
            assert_eq!(app.state(), before);
        }
    }
}

#[tokio::test]
async fn limits_count_stored_items_that_the_request_omits() {
    let app = Fixture::new();
    assert_eq!(save(&app, &renamed("Nevsky", zones(0..10, 120))).await.status, 201);
    let before = app.state();
    let mut crowded = renamed("Other", json!([]));
    let desk = |number| json!({"label": format!("C-{number}"), "x": 1, "y": 1});
    crowded["halls"][1]["desks"] = Value::from_iter((0..500).map(desk));
    for (space, limit) in [
        (renamed("Other", zones(10..20, 120)), "128 KiB"),
        (renamed("Other", zones(10..21, 1)), "at most 20"),
        (crowded, "500"),
    ] {
        let refused = save(&app, &space).await;
        assert!(refused.status.is_client_error() && refused.text.contains(limit), "{refused:?}");
        assert_eq!(refused.body["outcome"], "not_applied");
        assert_eq!(app.state(), before);
    }
}

#[tokio::test]
async fn a_floor_that_is_too_large_names_the_limit() {
    let app = Fixture::with_space().await;
    let floor = json!({"name": "Third", "plan": {"width": 100, "height": 100}, "zones": zones(0..20, 120), "desks": []});
    let call = post("/api/v1/admin/spaces/nevsky/halls").token(OPERATOR);
    let refused = app.send(call.json(&floor)).await;
    refused.is_problem(413, "payload_too_large");
    assert!(refused.text.contains("128 KiB"), "{refused:?}");
}
