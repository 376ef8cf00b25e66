//! Tests of the audit log and the verification of its hash chain.

use axum::http::StatusCode;
use serde_json::{Value, json};

use crate::api::fixture::{Fixture, OPERATOR, get, patch, post};

const AUDIT: &str = "/api/v1/admin/audit";

async fn ask(app: &Fixture, uri: &str) -> Value {
    let response = app.send(get(uri).token(OPERATOR)).await;
    assert_eq!(response.status, StatusCode::OK, "{uri}: {response:?}");
    response.body
}

/// Every record that a query lets through, page by page.
async fn all(app: &Fixture, query: &str) -> Vec<Value> {
    let mut found = Vec::new();
    let mut cursor = String::new();
    loop {
        let body = ask(app, &format!("{AUDIT}?limit=3{query}{cursor}")).await;
        found.extend(body["items"].as_array().expect("items").clone());
        match body["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => return found,
        }
    }
}

fn kinds(records: &[Value]) -> Vec<&str> {
    let kinds = records.iter().map(|record| record["kind"].as_str());
    kinds.map(|kind| kind.expect("a kind")).collect()
}

/// Anna books, moves and gives up; an administrator books for Boris.
async fn story() -> (Fixture, String) {
    let app = Fixture::with_space().await;
    let root = app.admin("root@example.com").await;
    let anna = app.member("anna@example.com").await;
    app.register("boris@example.com").await;
    let desks = app.desks().await;
    let booked = app.book(&anna, &desks[0], "10:00", "11:00").await;
    let id = booked.body["id"].as_str().expect("an id").to_owned();
    let moved = patch(&format!("/api/v1/bookings/{id}")).token(&anna);
    let moved = app.send(moved.json(&json!({"desk": desks[1]}))).await;
    assert_eq!(moved.status, StatusCode::OK);
    let cancel = post(&format!("/api/v1/bookings/{id}/cancel")).token(&anna);
    assert_eq!(app.send(cancel).await.status, StatusCode::OK);
    let boris = ask(&app, "/api/v1/admin/users/boris@example.com").await["id"].clone();
    let body = json!({"user": boris, "desk": desks[2], "starts_at": "2026-03-03T12:00:00+03:00"});
    let booked = app.send(post("/api/v1/bookings").token(&root).json(&body)).await;
    assert_eq!(booked.status, StatusCode::CREATED);
    (app, id)
}

#[tokio::test]
async fn the_audit_log_lists_actor_event_and_time_by_log_index() {
    let (app, id) = story().await;
    let of_booking = all(&app, &format!("&booking={id}")).await;
    assert_eq!(kinds(&of_booking), ["cancelled", "moved", "booked"]);
    let newest = &of_booking[0];
    assert_eq!(
        (&newest["actor"], &newest["user_email"]),
        (&json!("user"), &json!("anna@example.com"))
    );
    assert_eq!(newest["at"], "2026-03-02T06:30:00Z");
    assert_eq!(newest["what"]["booking"], id);
    assert_eq!(newest["what"]["starts_at"], "2026-03-03T10:00:00+03:00");
    let listed = ask(&app, "/api/v1/admin/bookings?status=cancelled").await;
    let listed = &listed["items"][0];
    assert_eq!((&listed["id"], &listed["index"]), (&json!(id), &newest["index"]));

    let by_root = all(&app, "&actor=root@example.com").await;
    assert!(kinds(&by_root).contains(&"booked"), "{by_root:?}");
    let of_root = all(&app, "&account=root@example.com").await;
    assert_eq!(kinds(&of_root), ["session_opened", "role_set", "admission_changed", "registered"]);
    assert_eq!(of_root[1]["actor"], "operator");
    let by_operator = all(&app, "&actor=operator&space=nevsky").await;
    assert!(
        by_operator.iter().all(|record| record["actor"] == "operator" && record["user"].is_null())
    );
    assert!(
        kinds(&by_operator).contains(&"space_changed")
            && kinds(&by_operator).contains(&"desk_changed")
    );
    assert_eq!(kinds(&all(&app, "&kind=moved").await), ["moved"]);
    assert!(all(&app, "&kind=webhook_made").await.is_empty());
    let everything = all(&app, "").await;
    let indexes: Vec<u64> =
        everything.iter().map(|r| r["index"].as_u64().expect("an index")).collect();
    assert!(indexes.is_sorted_by(|a, b| a >= b));
    let from = indexes[3];
    let to = indexes[1];
    let between = all(&app, &format!("&from={from}&to={to}")).await;
    assert_eq!(between, everything[1..4]);

    for (query, status, code) in [
        ("?booking=7", 400, "invalid_query"),
        ("?kind=Moved", 400, "invalid_query"),
        ("?kind=promoted_to_king", 400, "invalid_query"),
        ("?from=-1", 400, "invalid_query"),
        ("?cursor=7", 400, "invalid_cursor"),
        ("?space=arbat", 404, "not_found"),
        ("?actor=nobody@example.com", 404, "not_found"),
    ] {
        let bad = app.send(get(&format!("{AUDIT}{query}")).token(OPERATOR)).await;
        bad.is_problem(status, code);
    }
}

/// A client needs nothing but BLAKE3 to check it: no trust in the node that shows the records.
#[tokio::test]
async fn node_and_client_both_verify_the_chain() {
    let (app, _) = story().await;
    let proof = ask(&app, &format!("{AUDIT}/proof")).await;
    assert_eq!((&proof["intact"], &proof["complete"]), (&json!(true), &json!(true)));
    assert_eq!(
        (&proof["records"], &proof["chain"]),
        (&proof["head"]["records"], &proof["head"]["chain"])
    );
    assert!(proof["broken"].is_null() && proof["next_cursor"].is_null());

    let mut records = all(&app, "").await;
    records.reverse();
    assert_eq!(json!(records.len()), proof["records"]);
    let unhex = |text: &Value| -> Vec<u8> {
        let text = text.as_str().expect("hexadecimal");
        let byte = |at| u8::from_str_radix(&text[at..at + 2], 16).expect("hexadecimal");
        (0..text.len()).step_by(2).map(byte).collect()
    };
    let mut chain = vec![0; 32];
    for record in &records {
        let mut hasher = blake3::Hasher::new_derive_key("mesto 2026 chain of the ledger");
        hasher.update(&chain);
        hasher.update(&unhex(&record["bytes"]));
        chain = hasher.finalize().as_bytes().to_vec();
        assert_eq!(unhex(&record["chain"]), chain, "{record}");
    }
    assert_eq!(unhex(&proof["head"]["chain"]), chain);

    // From a hash that is not of this ledger nothing follows.
    let first = &records[0];
    let forged = format!("{}.{}.1.{}", first["index"], first["ordinal"], "ab".repeat(32));
    let broken = ask(&app, &format!("{AUDIT}/proof?cursor={forged}")).await;
    assert_eq!((&broken["intact"], &broken["complete"]), (&json!(false), &json!(false)));
    assert_eq!(broken["broken"]["index"], records[1]["index"]);
    let good = format!(
        "{}.{}.1.{}",
        first["index"],
        first["ordinal"],
        first["chain"].as_str().expect("a hash")
    );
    let rest = ask(&app, &format!("{AUDIT}/proof?cursor={good}")).await;
    assert_eq!((&rest["complete"], &rest["records"]), (&json!(true), &proof["records"]));
    let bad = get(&format!("{AUDIT}/proof?cursor=1.0.x")).token(OPERATOR);
    app.send(bad).await.is_problem(400, "invalid_cursor");
}
