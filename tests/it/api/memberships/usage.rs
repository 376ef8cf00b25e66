//! Tests of usage by member and month.

use serde_json::json;

use super::{berlin, book, id};
use crate::api::fixture::{Fixture, OPERATOR, booking, get, nevsky, patch, post, put};

const HOUR_MS: u64 = 3_600_000;

#[tokio::test]
async fn usage_counts_the_time_that_was_used_by_kind_and_local_month() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let (desk, room) = berlin(&app).await;
    app.give_plan("anna@example.com", &json!({"name": "=Flex"})).await;
    let rename = json!({"display_name": "Smith, \"Anna\""});
    let user = app.succeeds(patch("/api/v1/me").token(&anna).json(&rename)).await;
    app.book(&anna, &desks[0], "10:00", "12:00").await;
    app.book(&anna, &room, "13:00", "16:00").await;
    let cancelled = app.book(&anna, &desks[0], "18:00", "20:00").await.body;
    let cancel = format!("/api/v1/bookings/{}/cancel", id(&cancelled));
    app.succeeds(post(&cancel).token(&anna)).await;
    let night = ("2026-03-31T23:00:00+02:00", "2026-04-01T03:00:00+02:00");
    app.succeeds(book(&anna, &desk, night.0, night.1)).await;
    // Tomorrow, 14:30 in Moscow.
    app.clock.advance_ms(29 * HOUR_MS);

    let usage = |query: &str| get(&format!("/api/v1/admin/usage{query}")).token(OPERATOR);
    let march = app.succeeds(usage("")).await;
    assert_eq!(march["month"], "2026-03");
    let row = &march["members"][0];
    assert_eq!(row["minutes"], json!({"desk": 120, "room": 90, "parking": 0}));
    assert_eq!(row["upcoming_minutes"], 90 + 60);
    let april = app.succeeds(usage("?month=2026-04")).await;
    assert_eq!(april["members"][0]["upcoming_minutes"], 180);

    let csv = app.send(usage("?space=nevsky&format=csv")).await.text;
    let line = format!(
        "2026-03,{},anna@example.com,\"Smith, \"\"Anna\"\"\",'=Flex,120,0,0,0,0,0,0",
        id(&user)
    );
    assert_eq!(csv.lines().skip(1).collect::<Vec<_>>(), [line]);
    app.send(usage("?month=2026-13")).await.is_problem(400, "invalid_query");
    app.send(usage("?space=moon")).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn guests_keep_to_the_plan_and_are_counted_apart() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let rules = json!({"rules": {"guests_per_member": 2}});
    let allow = patch("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    app.succeeds(allow.json(&rules)).await;
    let plan = json!({"name": "Calm", "zones": ["Quiet"], "hours_per_month": 1});
    app.give_plan("anna@example.com", &plan).await;
    let for_guest = |desk| {
        let mut body = booking(desk, "10:00", "13:00");
        body["guest"] = json!({"name": "Guest"});
        post("/api/v1/bookings").token(&anna).json(&body)
    };
    app.send(for_guest(&desks[2])).await.is_problem(409, "not_in_plan");
    app.succeeds(for_guest(&desks[1])).await;
    assert_eq!(app.book(&anna, &desks[0], "10:00", "11:00").await.status, 201);
    app.clock.advance_ms(48 * HOUR_MS);

    let usage = app.succeeds(get("/api/v1/admin/usage").token(OPERATOR)).await;
    let row = &usage["members"][0];
    assert_eq!((&row["minutes"]["desk"], &row["guest_minutes"]["desk"]), (&json!(60), &json!(180)));
}

#[tokio::test]
async fn a_name_stays_text_where_a_spreadsheet_splits_at_semicolons() {
    let app = Fixture::new();
    let name = "x;=1+1; @A1,-2";
    let mut space = nevsky();
    space["halls"][0]["desks"][0]["label"] = name.into();
    app.succeeds(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&space)).await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    app.succeeds(patch("/api/v1/me").token(&anna).json(&json!({"display_name": name}))).await;
    app.book(&anna, &desks[0], "10:00", "12:00").await;
    for path in [
        "usage?format=csv",
        "spaces/nevsky/analytics?format=csv&from=2026-03&to=2026-03",
        "exports/members",
    ] {
        let csv = app.send(get(&format!("/api/v1/admin/{path}")).token(OPERATOR)).await;
        assert!(csv.text.contains("x;'=1+1; '@A1,'-2"), "{csv:?}");
    }
}

#[tokio::test]
async fn a_member_with_a_plan_is_listed_without_any_use() {
    let app = Fixture::with_space().await;
    app.register("anna@example.com").await;
    app.register("boris@example.com").await;
    app.give_plan("anna@example.com", &json!({"name": "Flex"})).await;

    for query in ["format=csv", "format=csv&space=nevsky"] {
        let csv = app.send(get(&format!("/api/v1/admin/usage?{query}")).token(OPERATOR)).await.text;
        let rows: Vec<_> = csv.lines().skip(1).collect();
        assert!(matches!(rows[..], [row] if row.ends_with(",Flex,0,0,0,0,0,0,0")), "{csv}");
    }
    let earlier = app.succeeds(get("/api/v1/admin/usage?month=2026-02").token(OPERATOR)).await;
    assert_eq!(earlier["members"], json!([]));
}
