//! "Book anyway": staff override the rules of the space's routine, and never a taken place.

use mesto_service::use_cases::Channel;
use mesto_service::{Context, Write};
use serde_json::{Value, json};

use crate::api::{
    club::{Club, email, hours, local, succeeded},
    fixture::{Response, patch, post},
};

/// Open from 9 to 18 for 30 days ahead, and closed on 12 March.
async fn club() -> Club {
    let club = Club::with_front_desk(&["anna", "ben"]).await;
    club.open_daily("09:00", "18:00").await;
    let change = json!({"rules": {"days_ahead": 30}, "closures": [{"date": "2026-03-12"}]});
    club.change("spaces/berlin", change).await;
    club
}

async fn anyway(club: &Club, name: &str, date: &str, hours: (i64, i64)) -> Response {
    let body = json!({"user": email(name), "override_rules": true});
    club.staff_books(&club.room, date, hours, body).await
}

fn path(booking: &Value, rest: &str) -> String {
    format!("/api/v1/bookings/{}{rest}", booking["id"].as_str().expect("an id"))
}

async fn current(club: &Club, booking: &Value) -> Value {
    club.booking("desk", booking["id"].as_str().expect("an id")).await
}

/// The rules that the audit log names for a booking.
async fn audited(club: &Club, booking: &Value) -> Vec<Value> {
    let records = club.read("audit?kind=rules_overridden").await;
    let records = records["items"].as_array().expect("items").iter();
    let own = records.filter(|record| record["what"]["booking"] == booking["id"]);
    own.map(|record| record["what"]["rules"].clone()).collect()
}

#[tokio::test]
async fn each_rule_gives_way_and_is_audited() {
    let cases = [
        (json!({}), "03-10", (18, 21), json!(["opening_hours"])),
        (json!({}), "03-12", (10, 12), json!(["closures"])),
        (json!({}), "03-12", (17, 20), json!(["opening_hours", "closures"])),
        (json!({}), "05-12", (10, 12), json!(["days_ahead"])),
        (json!({"minimum_notice_minutes": 10_000}), "03-04", (10, 12), json!(["minimum_notice"])),
        (json!({"longest_slots": 2}), "03-10", (10, 13), json!(["longest_booking"])),
        (json!({"shortest_slots": 3}), "03-10", (10, 12), json!(["shortest_booking"])),
        (json!({"open_bookings_per_user": 1}), "03-10", (10, 12), json!(["open_bookings"])),
        (json!({"hours_per_week": 1}), "03-10", (10, 12), json!(["hours_per_week"])),
        (json!({"buffer_minutes": 30}), "03-20", (11, 12), json!(["buffer"])),
    ];
    for (mut rules, date, hours, overridden) in cases {
        let club = club().await;
        club.book("anna", &club.room, "03-19", (10, 11)).await;
        club.book("ben", &club.room, "03-20", (10, 11)).await;
        rules["days_ahead"] = 30.into();
        club.change("spaces/berlin", json!({"rules": rules})).await;
        let plain = club.staff_books(&club.room, date, hours, json!({"user": email("anna")})).await;
        assert!(plain.status.is_client_error(), "{overridden}");

        let booking = succeeded(anyway(&club, "anna", date, hours).await);

        assert_eq!(booking["rules_overridden"], true);
        assert_eq!(booking["slots"], hours.1 - hours.0);
        assert_eq!(audited(&club, &booking).await, [overridden]);
    }
}

#[tokio::test]
async fn a_booking_that_breaks_no_rule_overrides_none() {
    let club = club().await;

    let booking = succeeded(anyway(&club, "anna", "03-10", (10, 12)).await);

    assert_eq!(booking["rules_overridden"], false);
    assert!(audited(&club, &booking).await.is_empty());
}

#[tokio::test]
async fn a_taken_place_or_person_and_an_allowance_never_give_way() {
    let club = club().await;
    club.plan("ben", &[hours(1, "room")]).await;
    succeeded(anyway(&club, "anna", "03-10", (18, 21)).await);

    anyway(&club, "ben", "03-10", (20, 21)).await.is_problem(409, "slot_taken");
    anyway(&club, "ben", "03-11", (18, 20)).await.is_problem(409, "quota_exceeded");

    let with_overage = json!({"user": email("ben"), "override_rules": true, "allow_overage": true});
    succeeded(club.staff_books(&club.room, "03-11", (18, 20), with_overage).await);
    assert_eq!(club.balances("ben", "03").await, "plan 1/1+1");

    let other_desk = club.add_desks(1).await.remove(0);
    let for_anna = || json!({"user": email("anna"), "override_rules": true});
    succeeded(club.staff_books(&club.desk, "03-10", (18, 21), for_anna()).await);
    let twice = club.staff_books(&other_desk, "03-10", (18, 21), for_anna()).await;
    twice.is_problem(409, "user_already_booked");
}

#[tokio::test]
async fn a_week_a_year_and_the_grid_are_the_limits() {
    let club = club().await;

    assert_eq!(anyway(&club, "anna", "03-10", (9, 9 + 169)).await.body["code"], "too_long");
    succeeded(anyway(&club, "anna", "03-10", (9, 9 + 168)).await);
    anyway(&club, "ben", "03-17", (8, 9)).await.is_problem(409, "slot_taken");

    for (starts_at, code) in [
        ("2027-03-10T10:00:00+01:00", "too_far_ahead"),
        ("2026-03-20T19:10:00+01:00", "off_grid"),
        ("2026-03-01T19:00:00+01:00", "in_the_past"),
    ] {
        let body = json!({"desk": club.room, "starts_at": starts_at, "override_rules": true});
        let refused = club.call("desk", post("/api/v1/bookings").json(&body)).await;
        assert_eq!(refused.body["code"], code);
    }
}

#[tokio::test]
async fn members_cannot_override() {
    let club = club().await;
    let own = club.book("anna", &club.room, "03-10", (10, 11)).await;
    let evening = local("03-10", 19);

    let new = json!({"desk": club.room, "starts_at": evening, "override_rules": true});
    let moved = json!({"starts_at": evening, "override_rules": true});
    let check =
        json!({"desk": club.room, "intervals": [{"starts_at": evening}], "override_rules": true});
    for call in [
        post("/api/v1/bookings").json(&new),
        patch(&format!("/api/v1/bookings/{own}")).json(&moved),
        post("/api/v1/bookings/check").json(&check),
    ] {
        club.call("anna", call).await.is_problem(403, "forbidden");
    }
}

#[tokio::test]
async fn a_dry_run_names_the_rules() {
    let club = club().await;
    let intervals = json!([{"starts_at": local("05-12", 19)}]);
    let body = json!({"desk": club.room, "intervals": intervals, "override_rules": true});

    let checked = succeeded(club.call("desk", post("/api/v1/bookings/check").json(&body)).await);

    let interval = &checked["intervals"][0];
    let rules = interval["rules"].as_array().expect("rules").iter();
    let overridden: Vec<_> =
        rules.filter(|rule| rule["overridden"] == true).map(|rule| &rule["rule"]).collect();
    assert_eq!(interval["allowed"], true);
    assert_eq!(overridden, ["opening_hours", "days_ahead"]);
}

#[tokio::test]
async fn an_evening_outlasts_new_hours_but_not_a_new_closure() {
    let club = club().await;
    let booking = succeeded(anyway(&club, "anna", "03-10", (18, 21)).await);

    club.open_daily("08:00", "17:00").await;
    assert_eq!(current(&club, &booking).await["unavailable"], Value::Null);

    club.change("spaces/berlin", json!({"closures": [{"date": "2026-03-10"}]})).await;
    assert_eq!(current(&club, &booking).await["unavailable"], "closed");
}

#[tokio::test]
async fn its_member_can_shorten_and_restore_it_but_not_extend_it() {
    let club = club().await;
    let booking = succeeded(anyway(&club, "anna", "03-10", (18, 21)).await);
    let id = booking["id"].as_str().expect("an id");

    let longer = club.try_move("anna", id, "03-10", (18, 22)).await;
    assert_eq!(longer.body["code"], "outside_opening_hours");
    let shorter = succeeded(club.try_move("anna", id, "03-10", (18, 20)).await);
    assert_eq!(shorter["rules_overridden"], true);

    club.cancel("anna", id).await;
    let restored = succeeded(club.call("anna", post(&path(&booking, "/restore"))).await);
    assert_eq!((&restored["status"], &restored["slots"]), (&json!("active"), &json!(2)));

    let by_day = succeeded(club.try_move("anna", id, "03-11", (10, 12)).await);
    assert_eq!(by_day["rules_overridden"], false);
    let back = succeeded(club.call("anna", post(&path(&booking, "/undo"))).await);
    assert_eq!(
        (&back["starts_at"], &back["rules_overridden"]),
        (&booking["starts_at"], &json!(true))
    );
}

#[tokio::test]
async fn staff_move_a_booking_into_the_evening() {
    let club = club().await;
    let id = club.book("anna", &club.room, "03-10", (10, 12)).await;
    let change = json!({"starts_at": local("03-10", 19), "override_rules": true});

    let call = patch(&format!("/api/v1/bookings/{id}")).json(&change);
    let moved = succeeded(club.call("desk", call).await);

    assert_eq!(moved["ends_at"], "2026-03-10T21:00:00+01:00");
    assert_eq!(audited(&club, &moved).await, [json!(["opening_hours"])]);
}

#[tokio::test]
async fn an_evening_that_has_happened_is_charged_in_whole_slots() {
    let club = club().await;
    club.plan("anna", &[hours(10, "room")]).await;
    club.go_to("03-11", 9).await;
    let visit = json!({
        "desk": club.room, "user": email("anna"), "record_visit": true, "override_rules": true,
        "starts_at": "2026-03-10T19:10:00+01:00", "ends_at": "2026-03-10T20:40:00+01:00",
    });

    succeeded(club.call("desk", post("/api/v1/bookings").json(&visit)).await);

    assert_eq!(club.balances("anna", "03").await, "plan 2/10");
}

#[tokio::test]
async fn a_latecomer_gets_the_rest_of_an_evening() {
    let club = club().await;
    club.rules(json!({"check_in": {"opens_minutes_before": 10, "release_minutes_after": 10}}))
        .await;
    let booking = succeeded(anyway(&club, "anna", "03-10", (18, 22)).await);
    club.go_to("03-10", 18).await;
    club.app.clock.advance_ms(10 * 60_000);
    club.app.service.fire_due_timers().await;
    club.go_to("03-10", 20).await;
    assert_eq!(current(&club, &booking).await["no_show"], true);

    let service = &club.app.service;
    let anna = service.authenticate(&club.token("anna").await).await.expect("a member");
    let id = booking["id"].as_str().expect("an id").parse().expect("an id");
    let write = Write::unkeyed(&Context::new("late"));
    service.check_in_late(&anna, &write, Channel::Api, id).await.expect("a check-in");

    assert_eq!(current(&club, &booking).await["starts_at"], "2026-03-10T20:00:00+01:00");
}

#[tokio::test]
async fn an_older_format_waits_for_the_upgrade() {
    let club = Club::in_format(10, &[]).await;
    club.app.front_desk(&email("desk"), "berlin").await;

    let body = json!({"override_rules": true});
    let refused = club.staff_books(&club.room, "03-10", (9, 10), body).await;

    assert_eq!(refused.body["code"], "upgrade_pending");
}

#[tokio::test]
async fn an_hour_over_the_quota_does_not_grow_by_extending_and_restoring() {
    let club = club().await;
    club.rules(json!({"hours_per_week": 4})).await;
    let usual = club.book("anna", &club.room, "03-09", (9, 13)).await;
    let extra = succeeded(anyway(&club, "anna", "03-10", (9, 10)).await);
    let id = extra["id"].as_str().expect("an id");

    club.cancel("anna", &usual).await;
    succeeded(club.try_move("anna", id, "03-10", (9, 13)).await);
    club.cancel("anna", id).await;
    club.book("anna", &club.room, "03-11", (9, 13)).await;

    club.call("anna", post(&path(&extra, "/restore"))).await.is_problem(409, "quota_exceeded");
}

#[tokio::test]
async fn a_corrected_evening_is_still_charged_in_whole_slots() {
    let club = club().await;
    club.plan("anna", &[hours(10, "room")]).await;
    let booking = succeeded(anyway(&club, "anna", "03-10", (18, 22)).await);
    club.go_to("03-11", 9).await;

    let left = json!({"ends_at": "2026-03-10T19:20:00+01:00"});
    succeeded(club.call("desk", patch(&path(&booking, "")).json(&left)).await);

    assert_eq!(club.balances("anna", "03").await, "plan 2/10");
}
