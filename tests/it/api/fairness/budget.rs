//! Tests of the write budget.
//!
//! Each call signs in anew, so the tests also show that an account's sessions share it.

use std::collections::BTreeSet;

use mesto_booking::values::{DAY_MS, HOUR_MS, MINUTE_MS};
use mesto_service::shared::Fault;
use serde_json::{Value, json};

use super::{club, created, limited, plain, series, single, with_budget};
use crate::{
    api::{
        club::{Club, email, local, succeeded},
        fixture::{Call, Fixture, delete, get, patch, post},
    },
    pages::browser::Browser,
};

/// One unit a minute.
const BUDGET: u32 = 60;

fn description(chars: usize) -> Value {
    json!({"description": "x".repeat(chars)})
}

/// Overdraws Anna's budget with a series of 64 units, and returns the units that she had spent
/// before.
async fn exhaust(club: &Club) -> u64 {
    let call = series(club, 20, 4, description(1_500));
    let path = created(&club.call("anna", call.clone()).await);
    succeeded(club.call("anna", post(&format!("{path}/cancel"))).await);

    let wait_s = limited(&club.call("anna", call).await, "write_budget");
    wait_s / 60 + u64::from(BUDGET) - 64 - 1
}

/// The units that a call takes from Anna's full budget, which is used up afterwards.
async fn cost(club: &Club, call: Call, status: u16) -> u64 {
    club.app.clock.advance_ms(HOUR_MS + 40 * MINUTE_MS);
    let response = club.call("anna", call).await;
    assert_eq!(response.status, status, "{response:?}");
    exhaust(club).await
}

#[tokio::test]
async fn booking_and_cancelling_long_series_ends_at_the_default_budget() {
    let club = club(Fixture::new()).await;
    let call = series(&club, 9, 28, description(1_500));
    for _ in 0..45 {
        let path = created(&club.call("anna", call.clone()).await);
        succeeded(club.call("anna", post(&format!("{path}/cancel"))).await);
    }

    let call = call.key("next").token(&club.token("anna").await);
    let before = club.app.replica.digest();
    let wait_s = limited(&club.app.send(call.clone()).await, "write_budget");
    assert_eq!(club.app.replica.digest(), before);
    created(&club.call("boris", series(&club, 11, 2, json!({}))).await);

    club.app.clock.advance_ms(wait_s * 1_000);
    created(&club.app.send(call).await);
}

#[tokio::test]
async fn each_costly_write_is_debited_by_its_size_and_then_refused() {
    let club = club(Fixture::with(with_budget(BUDGET))).await;
    let meeting = created(&club.call("anna", single(&club, 9, description(1))).await);
    let daily = created(&club.call("anna", series(&club, 10, 3, json!({}))).await);
    created(&club.call("boris", plain(&club, 18)).await);

    let people = Value::from_iter(
        (0..10).map(|number| json!({"email": format!("guest{number}@example.org")})),
    );
    let group = json!({"starts_at": local("03-03", 16), "seats": [{"desk": club.desk}]});
    let wait =
        json!({"desk": club.room, "starts_at": local("03-03", 18), "ends_at": local("03-03", 19)});
    let visitor = json!({"name": "Visitor", "expected_at": local("03-03", 12)});
    let writes = [
        (single(&club, 12, description(500)), 201, 6),
        (patch(&meeting).json(&json!({"title": "Sync"})), 200, 1),
        (patch(&meeting).json(&json!({"attendees": people})), 200, 4),
        (patch(&meeting).json(&json!({"starts_at": local("03-03", 13)})), 200, 2),
        (patch(&daily).json(&description(300)), 200, 3 * 4),
        (patch(&daily).json(&json!({"until": "2026-03-07"})), 200, 3 + 2 * 4),
        (series(&club, 18, 5, description(1_500)), 409, 5),
        (post("/api/v1/bookings/group").json(&group), 201, 1),
        (post("/api/v1/waitlist").json(&wait), 201, 1),
        (post("/api/v1/spaces/berlin/visitors").json(&visitor), 201, 1),
    ];

    for (number, (call, status, units)) in writes.into_iter().enumerate() {
        assert_eq!(cost(&club, call.clone(), status).await, units, "write {number}");
        limited(&club.call("anna", call).await, "write_budget");
    }
}

#[tokio::test]
async fn a_lost_reply_is_debited_once_and_replayed_beyond_the_budget() {
    let club = club(Fixture::with(with_budget(BUDGET))).await;
    let call = series(&club, 9, 7, json!({})).key("once").token(&club.token("anna").await);

    club.app.fail(Some(Fault::Overloaded));
    club.app.send(call.clone()).await.is_problem(503, "overloaded");
    club.app.fail(Some(Fault::AnswerLost));
    assert_eq!(club.app.send(call.clone()).await.body["outcome"], "unknown");
    club.app.fail(None);
    let path = created(&club.app.send(call.clone()).await);

    assert_eq!(exhaust(&club).await, 7);
    assert_eq!(created(&club.app.send(call).await), path);
}

#[tokio::test]
async fn plain_bookings_cancellations_check_in_and_erasure_need_no_budget() {
    let club = club(Fixture::with(with_budget(BUDGET))).await;
    let check_in = json!({"opens_minutes_before": 30, "release_minutes_after": 15});
    club.edit_space(|space| space["rules"]["check_in"] = check_in).await;
    let meeting = created(&club.call("anna", single(&club, 9, description(1))).await);
    club.app.clock.advance_ms(DAY_MS + 90 * MINUTE_MS);
    exhaust(&club).await;

    let booking = created(&club.call("anna", plain(&club, 12)).await);
    let calls = [
        patch(&booking).json(&json!({"starts_at": local("03-03", 13)})),
        post(&format!("{booking}/cancel")),
        post(&format!("{meeting}/check-in")),
        delete("/api/v1/me"),
    ];
    for call in calls {
        succeeded(club.call("anna", call).await);
    }
}

#[tokio::test]
async fn zero_turns_the_budget_off() {
    let club = club(Fixture::with(with_budget(0))).await;
    for hour in [9, 10] {
        created(&club.call("anna", series(&club, hour, 2, json!({}))).await);
    }
}

#[tokio::test]
async fn the_api_document_names_the_refusal() {
    let document = Fixture::new().send(get("/api/v1/openapi.json")).await.body;
    let has_refusal = |path: &str| document["paths"][path]["post"]["responses"]["429"].is_object();

    assert!(has_refusal("/api/v1/bookings/series"));
    assert!(!has_refusal("/api/v1/bookings/series/{id}/cancel"));
}

#[tokio::test]
async fn the_sheet_explains_the_refusal_in_each_language_and_keeps_the_input() {
    let club = club(Fixture::with(with_budget(BUDGET))).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    let sheet = format!(
        "/spaces/berlin/book?desk={}&local_start=2026-03-03T09:00&local_end=2026-03-03T10:00",
        club.room
    );
    let mut form = browser.open(&sheet).await.form("/bookings").fill("title", "Planning");
    exhaust(&club).await;

    let mut alerts = BTreeSet::new();
    for language in ["en", "de", "es", "fr", "ru"] {
        browser.language = language;
        let page = browser.submit(&form).await;
        assert_eq!(page.status, 429, "{page:?}");
        assert_eq!(page.header("retry-after"), "300");

        let (_, alert) = page.text.split_once("role=\"alert\"><strong>").expect("an alert");
        alerts.insert(alert.split('<').next().expect("a title").to_owned());
        form = page.form("/bookings");
        assert_eq!(form.value("title"), "Planning");
    }
    assert_eq!(alerts.len(), 5);
    assert!(alerts.contains("Too many changes in a short time"));

    club.app.clock.advance_ms(5 * MINUTE_MS);
    assert_eq!(browser.submit(&form).await.status, 303);
}

#[tokio::test]
async fn another_form_keeps_its_input_and_is_not_resent_by_a_script() {
    let club = club(Fixture::with(with_budget(BUDGET))).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    let path = "/spaces/berlin/visitors";
    let form =
        browser.open(path).await.form(path).fill("name", "Visitor").fill("expected_at", "12:00");
    exhaust(&club).await;

    let page = browser.submit(&form).await;
    assert_eq!(page.status, 429, "{page:?}");
    assert_eq!(page.form(path).value("name"), "Visitor");
    assert!(!page.text.contains("data-again"));
}
