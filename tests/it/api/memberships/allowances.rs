//! Allowances of a plan: days and hours, overage, and every way to get or lose a booking.

use serde_json::json;

use super::{
    club::{Club, days, hours, local, succeeded, with_overage},
    id, is_bad_field,
};
use crate::api::fixture::{get, post};

#[tokio::test]
async fn a_day_is_spent_once_however_much_is_booked_on_it() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(2, "desk")]).await;
    for (date, time) in [("03-09", (9, 10)), ("03-09", (14, 20)), ("03-10", (9, 10))] {
        club.book("anna", &club.desk, date, time).await;
    }
    let quota = club.is_refused("anna", &club.desk, "03-11", (9, 10)).await;
    let expected = json!({"kind": "allowance", "max": 2, "unit": "days", "desk_kind": "desk", "month": "2026-03", "left_days": 0, "left_minutes": 0});
    assert_eq!(quota, expected);
    // Rooms have no allowance, and April has its own.
    club.book("anna", &club.room, "03-11", (9, 20)).await;
    club.book("anna", &club.desk, "04-01", (9, 10)).await;
    assert_eq!(club.balances("anna", "03").await, "plan 2/2");
    assert_eq!(club.balances("anna", "04").await, "plan 1/2");
}

#[tokio::test]
async fn one_day_pays_for_all_kinds_of_its_allowance() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[json!({"unit": "days", "amount": 1})]).await;
    let desk = club.book("anna", &club.desk, "03-09", (9, 10)).await;
    club.book("anna", &club.room, "03-09", (9, 10)).await;
    club.cancel("anna", &desk).await;
    assert_eq!(club.balances("anna", "03").await, "plan 1/1");
    club.is_refused("anna", &club.room, "03-10", (9, 10)).await;
}

#[tokio::test]
async fn a_day_of_25_hours_is_one_day_and_one_of_23_ends_at_its_midnight() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(9, "desk"), hours(99, "room")]).await;
    for place in [&club.desk, &club.room] {
        club.book("anna", place, "10-25", (0, 24)).await;
        club.book("anna", place, "03-29", (1, 25)).await;
    }
    assert_eq!(club.balances("anna", "10").await, "plan 1/9, plan 25/99");
    assert_eq!(club.balances("anna", "03").await, "plan 2/9, plan 23/99");
    assert_eq!(club.read("usage?month=2026-10").await["members"][0]["days"]["desk"], 1);
}

#[tokio::test]
async fn a_booking_across_the_end_of_a_month_needs_both_months() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[hours(3, "desk")]).await;
    let quota = club.is_refused("anna", &club.desk, "04-30", (22, 28)).await;
    assert_eq!((&quota["month"], &quota["left_minutes"]), (&json!("2026-05"), &json!(180)));
    assert_eq!(club.balances("anna", "04").await, "plan 0/3");
    club.book("anna", &club.desk, "04-30", (22, 27)).await;
    assert_eq!(club.balances("anna", "04").await, "plan 2/3");
    assert_eq!(club.balances("anna", "05").await, "plan 3/3");
}

#[tokio::test]
async fn overage_is_counted_and_goes_first_when_time_comes_back() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(hours(2, "room"))]).await;
    let first = club.book("anna", &club.room, "03-09", (9, 11)).await;
    let spans = json!([{"starts_at": local("03-10", 9), "ends_at": local("03-10", 12)}]);
    let check = post("/api/v1/bookings/check").token(&club.token("anna").await);
    let check =
        club.app.succeeds(check.json(&json!({"desk": club.room, "intervals": spans}))).await;
    assert_eq!(
        (&check["uses"][0]["quantity"], &check["uses"][0]["is_overage"]),
        (&json!(3), &json!(true))
    );
    club.book("anna", &club.room, "03-10", (9, 12)).await;
    assert_eq!(club.balances("anna", "03").await, "plan 2/2+3");
    assert_eq!(club.read("usage").await["members"][0]["overage"], json!({"hours": 3, "days": 0}));
    club.cancel("anna", &first).await;
    assert_eq!(club.balances("anna", "03").await, "plan 2/2+1");
}

#[tokio::test]
async fn the_monthly_cap_is_not_lifted_by_overage_or_a_pass() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(hours(1, "desk"))]).await;
    club.change("plans/anna", json!({"hours_per_month": 2})).await;
    club.pass("anna", days(5, "desk")).await;
    assert_eq!(
        club.is_refused("anna", &club.desk, "03-09", (9, 12)).await["kind"],
        "hours_per_month"
    );
}

#[tokio::test]
async fn earlier_bookings_count_imported_ones_spend_no_pass_and_both_can_still_be_moved() {
    let club = Club::new(&["anna"]).await;
    club.pass("anna", days(5, "desk")).await;
    club.book("anna", &club.desk, "03-09", (9, 10)).await;
    let second = club.book("anna", &club.desk, "03-10", (9, 12)).await;
    assert_eq!(club.balances("anna", "03").await, "pass 0/5");
    club.plan("anna", &[days(1, "desk")]).await;
    club.import("anna", "D", &["03-01", "03-20"]).await;
    assert_eq!(club.balances("anna", "03").await, "plan 1/1+2, pass 1/5");
    succeeded(club.try_move("anna", &second, "03-10", (9, 10)).await);
    assert_eq!(club.balances("anna", "03").await, "plan 1/1+2, pass 1/5");

    let club = Club::new(&["boris"]).await;
    let booking = club.book("boris", &club.desk, "03-09", (9, 10)).await;
    club.plan("boris", &[days(0, "desk")]).await;
    succeeded(club.try_move("boris", &booking, "03-12", (9, 15)).await);
    club.try_move("boris", &booking, "03-12", (20, 26)).await.is_problem(409, "quota_exceeded");
}

#[tokio::test]
async fn a_series_is_judged_with_its_earlier_dates_and_refused_whole() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(1, "desk")]).await;
    club.pass("anna", days(2, "desk")).await;
    let token = club.token("anna").await;
    let series = |until: &str| {
        let body = json!({"desk": club.desk, "starts_at": local("03-30", 9), "every": "day", "until": until});
        post("/api/v1/bookings/series").token(&token).json(&body)
    };
    let refused = club.app.send(series("2026-04-03")).await;
    refused.is_problem(409, "conflicts");
    assert_eq!(refused.body["conflicts"].as_array().map(Vec::len), Some(1), "{refused:?}");
    assert_eq!(club.balances("anna", "03").await, "plan 0/1, pass 0/2");
    club.app.succeeds(series("2026-04-02")).await;
    assert_eq!(club.balances("anna", "04").await, "plan 1/1, pass 2/2");
}

#[tokio::test]
async fn guests_are_charged_to_their_host_only_where_the_plan_says_so() {
    let club = Club::new(&["anna"]).await;
    club.change("spaces/berlin", json!({"rules": {"days_ahead": 30, "guests_per_member": 5}}))
        .await;
    club.plan("anna", &[json!({"unit": "days", "amount": 2})]).await;
    let token = club.token("anna").await;
    let guest = |date: &str| {
        let body =
            json!({"desk": club.room, "starts_at": local(date, 9), "guest": {"name": "Gil"}});
        post("/api/v1/bookings").token(&token).json(&body)
    };
    club.book("anna", &club.desk, "03-09", (9, 10)).await;
    let first = club.app.succeeds(guest("03-09")).await;
    assert_eq!(club.balances("anna", "03").await, "plan 1/2");
    club.change("plans/anna", json!({"charge_guests": true})).await;
    assert_eq!(club.balances("anna", "03").await, "plan 2/2");
    club.app.send(guest("03-10")).await.is_problem(409, "quota_exceeded");
    club.cancel("anna", id(&first)).await;
    club.app.succeeds(guest("03-10")).await;
}

#[tokio::test]
async fn a_no_show_is_charged_where_the_space_says_so() {
    let club = Club::new(&["anna"]).await;
    let check_in = json!({"opens_minutes_before": 15, "release_minutes_after": 60});
    club.plan("anna", &[days(0, "desk")]).await;
    club.pass("anna", days(3, "desk")).await;
    for (date, charges, expected) in [("03-03", false, "pass 0/3"), ("03-04", true, "pass 1/3")] {
        club.change(
            "spaces/berlin",
            json!({"rules": {"check_in": check_in, "charge_no_shows": charges}}),
        )
        .await;
        // A client that does not know the rule keeps it.
        club.change("spaces/berlin", json!({"rules": {"check_in": check_in}})).await;
        let booking = club.book("anna", &club.desk, date, (9, 17)).await;
        club.go_to(date, 10).await;
        let call = get(&format!("/api/v1/bookings/{booking}")).token(&club.token("anna").await);
        assert_eq!(club.app.succeeds(call).await["status"], "past");
        assert_eq!(club.balances("anna", "03").await, format!("plan 0/0, {expected}"));
    }
    // The day is paid for, so coming late costs no second one.
    club.book("anna", &club.desk, "03-04", (12, 17)).await;
    assert_eq!(club.balances("anna", "03").await, "plan 0/0, pass 1/3");
}

#[tokio::test]
async fn a_plan_that_contradicts_itself_is_refused_and_changes_nothing() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(2, "room")]).await;
    let before = club.read("plans").await;
    for (change, pointer) in [
        (json!({"allowances": [days(1, "desk"), hours(1, "desk")]}), "/allowances"),
        (json!({"allowances": [days(1, "desk"), {"unit": "hours", "amount": 1}]}), "/allowances"),
        (json!({"kinds": ["desk"]}), "/allowances"),
        (json!({"allowances": [{"unit": "days", "amount": -1}]}), "/allowances/0/amount"),
        (json!({"allowances": [days(1, "sofa")]}), "/allowances/0/kinds/0"),
    ] {
        is_bad_field(&club.admin_patch("plans/anna", &change).await, pointer);
    }
    for allowance in [
        json!({"unit": "days"}),
        json!({"unit": "weeks", "amount": 1}),
        json!({"unit": "hours", "amount": 1.5}),
    ] {
        let response = club.admin_patch("plans/anna", &json!({"allowances": [allowance]})).await;
        assert!(response.status.is_client_error(), "{response:?}");
    }
    assert_eq!(club.read("plans").await, before);
}

#[tokio::test]
async fn format_7_refuses_allowances_and_books_across_a_clock_change_as_before() {
    let club = Club::new(&["anna"]).await;
    club.app.replica.set_format(7);
    let plan = json!({"name": "Flex", "allowances": [days(1, "desk")]});
    for (path, body) in [
        ("plans", plan),
        ("teams", json!({"name": "Acme"})),
        ("users/anna@example.com/passes", days(1, "desk")),
    ] {
        club.admin_post(path, &body).await.is_problem(409, "upgrade_pending");
    }
    club.plan("anna", &[]).await;
    club.change(
        "plans/anna",
        json!({"allowances": [], "charge_guests": false, "hours_per_month": 30}),
    )
    .await;
    club.change("settings", json!({"default_plan": null, "verify_email": false})).await;
    club.book("anna", &club.desk, "10-25", (0, 24)).await;
}
