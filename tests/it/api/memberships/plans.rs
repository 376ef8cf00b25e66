//! Tests of membership plans: managing them, and their rules on every way to book.

use serde_json::{Value, json};

use super::{PLANS, active_bookings, berlin, book, id, is_bad_field, set_plan};
use crate::api::fixture::{Call, Fixture, OPERATOR, at, booking, delete, get, patch, post};

const ANNA: &str = "anna@example.com";

fn change_plan(name: &str, change: &Value) -> Call {
    patch(&format!("{PLANS}/{name}")).token(OPERATOR).json(change)
}

async fn left_minutes(app: &Fixture, token: &str, query: &str) -> Value {
    let call = get(&format!("/api/v1/me/plan{query}")).token(token);
    app.succeeds(call).await["left_minutes"].take()
}

async fn member_with_hours(app: &Fixture, hours: u16) -> String {
    let token = app.member(ANNA).await;
    let plan = json!({"name": "Flex", "hours_per_month": hours});
    app.give_plan(ANNA, &plan).await;
    token
}

#[tokio::test]
async fn a_plan_is_deleted_only_once_it_has_no_members() {
    let app = Fixture::with_space().await;
    member_with_hours(&app, 5).await;
    let boris = app.member("boris@example.com").await;
    let user = app.succeeds(set_plan("boris@example.com", &json!("FLEX"))).await;
    let list = app.succeeds(get(PLANS).token(OPERATOR)).await;
    assert_eq!(user["plan"], list["items"][0]["id"]);
    let remove = || delete(&format!("{PLANS}/Flex")).token(OPERATOR);
    let refused = app.send(remove()).await;
    refused.is_problem(409, "plan_in_use");
    assert_eq!(refused.body["members"], 2);

    app.succeeds(set_plan(ANNA, &Value::Null)).await;
    let export = app.succeeds(get("/api/v1/me/export").token(&boris)).await;
    assert_eq!(export["plan"]["hours_per_month"], 5);
    app.succeeds(delete("/api/v1/me").token(&boris)).await;
    app.succeeds(remove().key("once")).await;
    app.succeeds(remove().key("once")).await;
    app.send(remove()).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn bad_plans_are_refused_by_field_and_changes_keep_the_rest() {
    let app = Fixture::with_space().await;
    member_with_hours(&app, 5).await;
    berlin(&app).await;
    let create = |body: Value| post(PLANS).token(OPERATOR).json(&body);
    for (body, pointer) in [
        (json!({"name": " "}), "/name"),
        (json!({"name": "A", "spaces": ["nevsky", "moon"]}), "/spaces/1"),
        (json!({"name": "A", "spaces": ["berlin"], "zones": ["Quiet"]}), "/zones/0"),
        (json!({"name": "A", "kinds": ["sofa"]}), "/kinds/0"),
        (json!({"name": "A", "hours_per_month": 10_000}), "/hours_per_month"),
        (json!({"name": "A", "hours_per_month": -1}), "/hours_per_month"),
    ] {
        is_bad_field(&app.send(create(body)).await, pointer);
    }
    is_bad_field(&app.send(set_plan(ANNA, &json!("Gold"))).await, "/plan");
    let twin = app.send(create(json!({"name": "flex "}))).await;
    twin.is_problem(409, "plan_name_taken");

    let changed = app.succeeds(change_plan("Flex", &json!({"kinds": ["room"]}))).await;
    assert_eq!((&changed["hours_per_month"], &changed["version"]), (&json!(5), &json!(2)));
    let late = change_plan("Flex", &json!({"name": "Old"})).header("if-match", "\"v1\"");
    app.send(late).await.is_problem(412, "version_mismatch");
}

#[tokio::test]
async fn a_plan_limits_spaces_zones_and_kinds() {
    let app = Fixture::with_space().await;
    let anna = app.member(ANNA).await;
    let desks = app.desks().await;
    let (far, room) = berlin(&app).await;
    app.give_plan(ANNA, &json!({"name": "Flex"})).await;
    let places = [&desks[0], &desks[2], &far, &room];
    for (spaces, zones, kinds, allowed) in [
        (json!(["nevsky"]), json!([]), json!([]), [true, true, false, false]),
        (json!([]), json!(["quiet"]), json!([]), [true, false, false, false]),
        (json!([]), json!([]), json!(["room"]), [false, false, false, true]),
        (json!(["berlin"]), json!([]), json!(["desk"]), [false, false, true, false]),
    ] {
        let terms = json!({"spaces": spaces, "zones": zones, "kinds": kinds});
        app.succeeds(change_plan("Flex", &terms)).await;
        for (desk, is_allowed) in places.into_iter().zip(allowed) {
            let question = json!({"desk": desk, "intervals": [{"starts_at": at("12:00")}]});
            let check = post("/api/v1/bookings/check").token(&anna);
            let checked = app.succeeds(check.json(&question)).await;
            assert_eq!(checked["intervals"][0]["allowed"], is_allowed, "{terms}");
            let response = app.book(&anna, desk, "12:00", "13:00").await;
            if is_allowed {
                let cancel = format!("/api/v1/bookings/{}/cancel", id(&response.body));
                app.succeeds(post(&cancel).token(&anna)).await;
            } else {
                response.is_problem(409, "not_in_plan");
            }
        }
    }
}

#[tokio::test]
async fn monthly_hours_follow_moves_and_cancellations() {
    let app = Fixture::with_space().await;
    let anna = member_with_hours(&app, 4).await;
    let desks = app.desks().await;
    let first = app.book(&anna, &desks[0], "10:00", "13:00").await.body;
    assert_eq!(left_minutes(&app, &anna, "").await, 60);
    let refused = app.book(&anna, &desks[0], "15:00", "17:00").await;
    refused.is_problem(409, "quota_exceeded");
    assert_eq!(refused.body["quota"], json!({"kind": "hours_per_month", "max": 4}));

    let uri = format!("/api/v1/bookings/{}", id(&first));
    let until = |end| patch(&uri).token(&anna).json(&json!({"ends_at": at(end)}));
    app.send(until("15:00")).await.is_problem(409, "quota_exceeded");
    app.succeeds(until("14:00")).await;
    assert_eq!(left_minutes(&app, &anna, "").await, 0);

    // A stricter plan does not trap a member in a booking.
    let stricter = json!({"hours_per_month": 1, "kinds": ["room"]});
    app.succeeds(change_plan("Flex", &stricter)).await;
    app.succeeds(until("12:00")).await;
    app.succeeds(post(&format!("{uri}/cancel")).token(&anna)).await;
    assert_eq!(left_minutes(&app, &anna, "").await, 60);
}

#[tokio::test]
async fn a_night_at_the_end_of_a_local_month_counts_in_both() {
    let app = Fixture::with_space().await;
    let anna = member_with_hours(&app, 3).await;
    let (desk, _) = berlin(&app).await;
    let night = |end: &str| book(&anna, &desk, "2026-03-31T23:00:00+02:00", end);
    let too_long = app.send(night("2026-04-01T04:00:00+02:00")).await;
    too_long.is_problem(409, "quota_exceeded");
    app.succeeds(night("2026-04-01T03:00:00+02:00")).await;
    assert_eq!(left_minutes(&app, &anna, "?month=2026-03").await, 120);
    assert_eq!(left_minutes(&app, &anna, "?month=2026-04").await, 0);
    assert_eq!(left_minutes(&app, &anna, "?month=2026-05").await, 180);
}

#[tokio::test]
async fn a_series_and_a_group_count_against_the_allowance() {
    let app = Fixture::with_space().await;
    let anna = member_with_hours(&app, 2).await;
    let (desk, _) = berlin(&app).await;
    // The first hour of October is still September in UTC, and the clocks go back before the last
    // occurrence.
    let series = |rule: &str| {
        let body = json!({"desk": desk, "starts_at": "2026-10-01T00:00:00+02:00", "ends_at": "2026-10-01T01:00:00+02:00", "rrule": rule});
        post("/api/v1/bookings/series").token(&anna).json(&body)
    };
    let refused = app.send(series("FREQ=WEEKLY;INTERVAL=2;COUNT=3")).await;
    refused.is_problem(409, "conflicts");
    let conflicts = refused.body["conflicts"].as_array().expect("conflicts");
    assert_eq!((conflicts.len(), &conflicts[0]["code"]), (1, &json!("quota_exceeded")));
    app.succeeds(series("FREQ=WEEKLY;INTERVAL=2;COUNT=2")).await;

    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let seats = json!([{"desk": desks[0]}, {"desk": desks[1], "email": ANNA}]);
    let group = json!({"starts_at": at("10:00"), "ends_at": at("13:00"), "seats": seats});
    let refused = app.send(post("/api/v1/bookings/group").token(&boris).json(&group)).await;
    refused.is_problem(409, "conflicts");
    assert_eq!(refused.body["conflicts"][0]["code"], "quota_exceeded");
}

#[tokio::test]
async fn the_waitlist_passes_over_a_member_without_hours_until_there_are_some() {
    for way in ["cancel elsewhere", "raise the hours", "take the plan away"] {
        let app = Fixture::with_space().await;
        let anna = member_with_hours(&app, 2).await;
        let desks = app.desks().await;
        let boris = app.member("boris@example.com").await;
        let (far, _) = berlin(&app).await;
        let taken = app.book(&boris, &desks[0], "12:00", "15:00").await.body;
        let wait = |end| {
            let mut wish = booking(&desks[0], "12:00", end);
            wish["space"] = json!("nevsky");
            post("/api/v1/waitlist").token(&anna).json(&wish)
        };
        app.send(wait("15:00")).await.is_problem(409, "quota_exceeded");
        app.succeeds(wait("14:00")).await;
        let elsewhere = app.book(&anna, &far, "18:00", "19:00").await.body;
        let cancel =
            |booking, token| post(&format!("/api/v1/bookings/{}/cancel", id(booking))).token(token);
        app.succeeds(cancel(&taken, &boris)).await;
        assert_eq!(active_bookings(&app, &anna).await, 1, "{way}");

        app.succeeds(match way {
            "cancel elsewhere" => cancel(&elsewhere, &anna),
            "raise the hours" => change_plan("Flex", &json!({"hours_per_month": 3})),
            _ => set_plan(ANNA, &Value::Null),
        })
        .await;
        // Nobody can jump the queue.
        let late = app.book(&boris, &desks[0], "12:00", "13:00").await;
        late.is_problem(409, "slot_taken");
    }
}

#[tokio::test]
async fn a_running_booking_follows_the_allowance_and_leaving_early_returns_hours() {
    let app = Fixture::with_space().await;
    let anna = member_with_hours(&app, 4).await;
    let desks = app.desks().await;
    let booked = app.book(&anna, &desks[0], "10:00", "14:00").await.body;
    // Tomorrow, 11:30.
    app.clock.advance_ms(26 * 3_600_000);
    let anna = app.access(ANNA).await;
    let uri = format!("/api/v1/bookings/{}", id(&booked));
    let change = |body: Value| patch(&uri).token(&anna).json(&body);
    for longer in
        [json!({"ends_at": at("15:00")}), json!({"desk": desks[1], "ends_at": at("15:00")})]
    {
        app.send(change(longer)).await.is_problem(409, "quota_exceeded");
    }
    app.succeeds(change(json!({"desk": desks[1]}))).await;
    assert_eq!(left_minutes(&app, &anna, "").await, 0);
    app.succeeds(post(&format!("{uri}/end")).token(&anna)).await;
    assert_eq!(left_minutes(&app, &anna, "").await, 120);
    let usage = app.succeeds(get("/api/v1/admin/usage").token(OPERATOR)).await;
    let row = &usage["members"][0];
    assert_eq!((&row["minutes"]["desk"], &row["upcoming_minutes"]), (&json!(90), &json!(30)));
}
