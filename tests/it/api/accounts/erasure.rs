//! Erased and anonymous data stays out of the state and out of lists, also while nobody writes.

use mesto_booking::{Order, instant::DAY_MS};
use serde_json::json;

use crate::api::fixture::{Fixture, OPERATOR, delete, get, patch};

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
