//! Erased and anonymous data stays out of the state and out of lists, also while nobody writes.

use axum::http::StatusCode;
use mesto_booking::{Order, values::DAY_MS};
use mesto_service::shared::Limits;
use serde_json::{Value, json};

use crate::api::fixture::{Fixture, OPERATOR, delete, get, nevsky, patch, post, put};

/// A backup holds exactly the pairs of the state.
pub(crate) fn holds(app: &Fixture, text: &str) -> bool {
    let has = |bytes: &[u8]| bytes.windows(text.len()).any(|it| it == text.as_bytes());
    let pairs = app.look(|store| store.scan(&[], &[0xff], Order::Ascending, usize::MAX));
    pairs.iter().any(|(key, value)| has(key) || has(value))
}

#[tokio::test]
async fn a_quiet_cluster_forgets_an_erased_name_and_address_within_two_days() {
    let app = Fixture::new();
    let anna = app.member("anna@example.com").await;
    // More stored replies than one step removes.
    for _ in 0..600 {
        let name = json!({"display_name": "Anna Ivanova"});
        app.succeeds(patch("/api/v1/me").token(&anna).json(&name)).await;
    }
    app.succeeds(delete("/api/v1/me").token(&anna)).await;
    assert!(holds(&app, "anna@example.com"), "replies are kept for retries");
    app.clock.advance_ms(2 * DAY_MS - 5_000);
    for _ in 0..5 {
        app.clock.advance_ms(1_000);
        app.service.fire_due_timers().await;
    }
    assert!(!holds(&app, "anna@example.com") && !holds(&app, "Ivanova"));
    let digest = app.replica.digest();
    app.clock.advance_ms(30 * DAY_MS);
    app.service.fire_due_timers().await;
    assert_eq!(app.replica.digest(), digest, "the sweep has ended");
}

#[tokio::test]
async fn an_unknown_address_has_no_anonymous_bookings() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    app.front_desk("desk@example.com", "nevsky").await;
    app.book(&anna, &desks[0], "10:00", "11:00").await;
    app.clock.advance_ms(40 * DAY_MS);
    let on = patch("/api/v1/admin/settings").token(OPERATOR);
    app.succeeds(on.json(&json!({"anonymize_after_days": 32}))).await;
    app.clock.advance_ms(2_000);
    app.service.fire_due_timers().await;
    let staff = app.access("desk@example.com").await;
    for order in ["", "&order=start&from=2026-03-01T00:00:00Z"] {
        let list = format!("/api/v1/admin/bookings?space=nevsky{order}");
        let all = app.succeeds(get(&list).token(&staff)).await;
        assert_eq!(all["items"][0]["anonymous"], true, "{all}");
        let unknown = get(&format!("{list}&user=nobody@example.com")).token(&staff);
        assert_eq!(app.succeeds(unknown).await["items"], json!([]), "{order}");
    }
}

/// Returns the token of a member who has one upcoming booking more than one log entry cancels.
pub(crate) async fn member_with_501_bookings(app: &Fixture) -> String {
    let mut space = nevsky();
    space["slot_minutes"] = json!(15);
    space["closures"] = json!([]);
    for day in ["sat", "sun"] {
        space["opening_hours"][day] = json!([["08:00", "22:00"]]);
    }
    let with_space = put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&space);
    assert_eq!(app.send(with_space).await.status, StatusCode::CREATED);
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let rows: Vec<Value> = (0..501)
        .map(|slot| {
            let day = 3 + slot / 56;
            let minute = 8 * 60 + slot % 56 * 15;
            let starts_at =
                format!("2026-03-{day:02}T{:02}:{:02}:00+03:00", minute / 60, minute % 60);
            json!({"user": "anna@example.com", "desk": desks[0], "starts_at": starts_at})
        })
        .collect();
    for rows in rows.chunks(500) {
        let import = json!({"space": "nevsky", "bookings": rows});
        let import = post("/api/v1/admin/bookings/import").token(OPERATOR).json(&import);
        let imported = app.send(import).await;
        assert_eq!(imported.body["accepted"], rows.len(), "{imported:?}");
    }
    token
}

#[tokio::test]
async fn an_erasure_that_runs_out_of_steps_is_not_reported_as_done() {
    let app = Fixture::with(Limits { erasure_steps: 0, ..Limits::default() });
    let token = member_with_501_bookings(&app).await;
    let me = app.send(get("/api/v1/me").token(&token)).await;
    let path = format!("/api/v1/admin/users/{}", me.body["id"].as_str().expect("an id"));

    let partial = app.send(delete(&path).token(OPERATOR)).await;
    partial.is_problem(503, "outcome_unknown");

    let finished = app.send(delete(&path).token(OPERATOR)).await;
    assert!(finished.status.is_success(), "{finished:?}");
}
