//! Months are those of the space where a member books, also after a change of its time zone.

use mesto_booking::query;
use serde_json::json;

use super::{berlin, book};
use crate::api::{
    fixture::{Fixture, OPERATOR, START_MS, get, patch},
    imports,
};

async fn move_to(app: &Fixture, zone: &str) {
    let call = patch("/api/v1/admin/spaces/berlin").token(OPERATOR);
    app.succeeds(call.json(&json!({"time_zone": zone}))).await;
}

/// A month's minutes by the allowance and by the usage report, and its bookings by the statistics.
async fn counted(app: &Fixture, token: &str, month: &str) -> [u64; 3] {
    let plan = app.succeeds(get(&format!("/api/v1/me/plan?month={month}")).token(token)).await;
    let read = |path: String| app.succeeds(get(&format!("/api/v1/admin/{path}")).token(OPERATOR));
    let usage = read(format!("usage?month={month}")).await;
    let statistics = read(format!("spaces/berlin/analytics?from={month}&to={month}")).await;
    [
        plan["booked_minutes"].as_u64().expect("minutes"),
        usage["members"][0]["upcoming_minutes"].as_u64().unwrap_or(0),
        statistics["total"]["bookings"].as_u64().expect("bookings"),
    ]
}

#[tokio::test]
async fn a_booking_counts_in_the_month_in_which_it_is_shown() {
    let app = Fixture::new();
    let (desk, _) = berlin(&app).await;
    let anna = app.member("anna@example.com").await;
    app.give_plan("anna@example.com", &json!({"name": "One", "hours_per_month": 1})).await;
    let hour =
        |day: &str| book(&anna, &desk, &format!("{day}T20:00:00Z"), &format!("{day}T21:00:00Z"));
    app.succeeds(hour("2027-01-31")).await;
    assert_eq!(counted(&app, &anna, "2027-01").await, [60, 60, 1]);

    move_to(&app, "Asia/Tokyo").await;
    assert_eq!(counted(&app, &anna, "2027-01").await, [0, 0, 0]);
    assert_eq!(counted(&app, &anna, "2027-02").await, [60, 60, 1]);
    app.send(hour("2027-02-10")).await.is_problem(409, "quota_exceeded");
    app.succeeds(hour("2027-01-10")).await;

    move_to(&app, "Europe/Berlin").await;
    assert_eq!(counted(&app, &anna, "2027-01").await, [120, 120, 2]);
}

#[tokio::test]
async fn the_leader_finishes_a_long_recount() {
    let app = Fixture::new();
    berlin(&app).await;
    let anna = app.member("anna@example.com").await;
    let mut file = "email,desk,start,end\n".to_owned();
    let first: jiff::Timestamp = "2026-06-01T00:00:00Z".parse().expect("a time");
    for hour in 0..4_400 {
        let [start, end] =
            [hour, hour + 1].map(|hour| first + jiff::SignedDuration::from_hours(hour));
        file += &format!("anna@example.com,D,{start},{end}\n");
    }
    let report = imports::send(&app, OPERATOR, "bookings", file.as_bytes()).await;
    assert_eq!(report.body["created"], 4_400, "{report:?}");
    move_to(&app, "Asia/Tokyo").await;
    let is_due = || app.look(|store| !query::recounts(store, 1).is_empty());
    assert!(is_due());
    app.service.recount_bookings().await;
    assert!(!is_due());
    // The last one ends on 1 December at 08:00 UTC.
    assert_eq!(counted(&app, &anna, "2026-12").await, [17 * 60, 17 * 60, 17]);
}

#[tokio::test]
async fn this_month_is_that_of_the_space_where_the_member_books() {
    let app = Fixture::with_space().await;
    let (desk, _) = berlin(&app).await;
    let anna = app.member("anna@example.com").await;
    app.succeeds(book(&anna, &desk, "2026-03-10T10:00:00Z", "2026-03-10T11:00:00Z")).await;
    // 31 March, 21:30 UTC: it is April in Moscow, and not yet in Berlin.
    let now: jiff::Timestamp = "2026-03-31T21:30:00Z".parse().expect("a time");
    app.clock.advance_ms(now.as_millisecond().unsigned_abs() - START_MS);
    let anna = app.access("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    for (token, month) in [(anna, "2026-03"), (boris, "2026-04")] {
        assert_eq!(app.succeeds(get("/api/v1/me/plan").token(&token)).await["month"], month);
    }
}
