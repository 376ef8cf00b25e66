//! Tests of the booking rules of spaces and zones.

use axum::http::StatusCode;
use serde_json::{Value, json};

use crate::api::fixture::{Fixture, OPERATOR, TOMORROW, at, get, nevsky, patch, post, put};

/// The example space with these rules on top of its own.
async fn with_rules(rules: Value) -> Fixture {
    let app = Fixture::new();
    let mut document = nevsky();
    document["rules"] = rules;
    put_document(&app, &document).await;
    app
}

async fn put_document(app: &Fixture, document: &Value) -> Value {
    let call = put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(document);
    let response = app.send(call).await;
    assert!(response.status.is_success(), "{response:?}");
    response.body
}

async fn free_locals(app: &Fixture, desk: &str) -> Vec<String> {
    let uri = format!("/api/v1/spaces/nevsky/availability?date={TOMORROW}");
    let free = app.send(get(&uri)).await;
    assert_eq!(free.status, StatusCode::OK, "{free:?}");
    let rows = free.body["desks"].as_array().expect("desks");
    let row = rows.iter().find(|row| row["desk"] == desk);
    let numbers = row.map_or(&[][..], |row| row["free"].as_array().expect("numbers"));
    let local = |number: &Value| {
        let number = usize::try_from(number.as_u64().expect("a number")).expect("a small one");
        free.body["slots"][number]["local"].as_str().expect("a time").to_owned()
    };
    numbers.iter().map(local).collect()
}

#[tokio::test]
async fn a_buffer_keeps_two_people_apart_and_is_not_offered() {
    let app = with_rules(json!({"buffer_minutes": 60})).await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desk = &app.desks().await[0];
    let booked = app.book(&anna, desk, "12:00", "13:00").await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    let refused = app.book(&boris, desk, "13:00", "14:00").await;
    refused.is_problem(409, "buffer_required");
    assert_eq!(refused.body["buffer_minutes"], 60);
    assert_eq!(refused.body["taken"]["starts_at"], "2026-03-03T09:00:00Z");
    assert_eq!(refused.body["alternatives"][0]["label"], "A-2");
    assert_eq!(app.book(&boris, desk, "14:00", "15:00").await.status, StatusCode::CREATED);
    let own = app.book(&anna, desk, "11:00", "12:00").await;
    assert_eq!(own.status, StatusCode::CREATED, "one's own may touch");
    assert_eq!(
        free_locals(&app, desk).await,
        ["08:00", "09:00", "16:00", "17:00", "18:00", "19:00", "20:00", "21:00"]
    );
    let near = app.book(&boris, desk, "11:00", "12:00").await;
    let alternatives = near.body["alternatives"].as_array().expect("alternatives");
    assert_eq!(alternatives.len(), 3, "{near:?}");
}

#[tokio::test]
async fn a_booking_has_at_least_as_many_slots_as_the_space_says() {
    let app = with_rules(json!({"shortest_slots": 2})).await;
    let anna = app.member("anna@example.com").await;
    let desk = &app.desks().await[0];
    let refused = app.book(&anna, desk, "12:00", "13:00").await;
    refused.is_problem(422, "too_short");
    assert_eq!(refused.body["min_slots"], 2);
    let booked = app.book(&anna, desk, "12:00", "14:00").await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
}

#[tokio::test]
async fn members_give_a_booking_up_in_time_and_administrators_until_it_starts() {
    // It is half past nine; tomorrow at ten is less than 25 hours away.
    let app = with_rules(json!({"cancel_notice_minutes": 25 * 60})).await;
    let anna = app.member("anna@example.com").await;
    let admin = app.admin("root@example.com").await;
    let desks = app.desks().await;
    let booked = app.book(&anna, &desks[0], "10:00", "11:00").await;
    let uri = format!("/api/v1/bookings/{}", booked.body["id"].as_str().expect("an id"));
    let cancel = post(&format!("{uri}/cancel"));
    let refused = app.send(cancel.clone().token(&anna)).await;
    refused.is_problem(409, "too_late_to_cancel");
    assert_eq!(refused.body["cancel_notice_minutes"], 1500);
    let elsewhere = patch(&uri).json(&json!({"desk": desks[1]}));
    let refused = app.send(elsewhere.clone().token(&anna)).await;
    refused.is_problem(409, "too_late_to_cancel");
    let longer = patch(&uri).token(&anna).json(&json!({"ends_at": at("12:00")}));
    assert_eq!(app.send(longer).await.status, StatusCode::OK);
    let moved = app.send(elsewhere.token(&admin)).await;
    assert_eq!(moved.status, StatusCode::OK, "{moved:?}");
    let cancelled = app.send(cancel.token(&admin)).await;
    assert_eq!(cancelled.body["status"], "cancelled", "{cancelled:?}");
}

#[tokio::test]
async fn the_rules_of_a_space_are_shown_as_they_were_put() {
    let rules = json!({
        "minimum_notice_minutes": 5, "days_ahead": 10, "longest_slots": 8, "shortest_slots": 2,
        "open_bookings_per_user": 3, "hours_per_week": 20, "buffer_minutes": 15, "cancel_notice_minutes": 90,
        "book_running_slot": true, "guests_per_member": 2, "hours_per_day": 6, "room_hours_per_day": 4,
        "longest_minutes": 480, "shortest_minutes": 120,
        "check_in": {"opens_minutes_before": 15, "release_minutes_after": 20}
    });
    let app = with_rules(rules.clone()).await;
    let space = app.send(get("/api/v1/spaces/nevsky")).await;
    assert_eq!(space.body["rules"], rules);
    for (name, bad) in
        [("shortest_slots", 9), ("buffer_minutes", 1441), ("cancel_notice_minutes", 44_641)]
    {
        let mut document = nevsky();
        document["rules"] = rules.clone();
        document["rules"][name] = bad.into();
        let call = put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&document);
        let refused = app.send(call).await;
        refused.is_problem(422, "invalid_fields");
        assert_eq!(refused.body["errors"][0]["pointer"], format!("/rules/{name}"));
    }
    let mut document = nevsky();
    document["rules"]["check_in"] = json!({"opens_minutes_before": 0, "release_minutes_after": 0});
    let call = put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let refused = app.send(call.json(&document)).await;
    refused.is_problem(422, "invalid_fields");
    assert_eq!(refused.body["errors"][0]["pointer"], "/rules/check_in");
}

/// The example space, whose quiet zone has these rules.
fn with_quiet(rules: &Value) -> Value {
    let mut document = nevsky();
    document["halls"][0]["zones"][0]["rules"] = rules.clone();
    document
}

#[tokio::test]
async fn a_zone_s_rules_take_the_place_of_its_space_s_and_are_shown() {
    let app = Fixture::new();
    let rules = json!({
        "opening_hours": {"mon": [], "tue": [["10:30", "13:30"]], "wed": [], "thu": [], "fri": [], "sat": [], "sun": []},
        "closures": [], "longest_slots": null, "buffer_minutes": 30, "open_bookings_per_user": 1
    });
    let space = put_document(&app, &with_quiet(&rules)).await;
    assert_eq!(space["halls"][0]["zones"][0]["rules"], rules);
    assert_eq!(space["halls"][0]["zones"][1]["rules"], json!({}));
    let again = put_document(&app, &with_quiet(&rules)).await;
    assert_eq!(again["schedule_revision"], space["schedule_revision"]);
    assert_eq!(again["halls"][0]["version"], space["halls"][0]["version"]);

    let desks = app.desks().await;
    assert_eq!(free_locals(&app, &desks[0]).await, ["10:30", "11:30", "12:30"]);
    assert_eq!(free_locals(&app, &desks[2]).await.len(), 14);
    let anna = app.member("anna@example.com").await;
    let off = app.book(&anna, &desks[0], "11:00", "12:00").await;
    off.is_problem(422, "off_grid");
    let booked = app.book(&anna, &desks[0], "10:30", "11:30").await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    assert_eq!(booked.body["zone"], space["halls"][0]["zones"][0]["id"]);
    let second = app.book(&anna, &desks[1], "11:30", "12:30").await;
    second.is_problem(409, "quota_exceeded");
    for from in ["12:00", "13:00", "14:00"] {
        let to = format!("{}:00", from[..2].parse::<u8>().expect("an hour") + 1);
        let elsewhere = app.book(&anna, &desks[2], from, &to).await;
        assert_eq!(elsewhere.status, StatusCode::CREATED, "{elsewhere:?}");
    }
    let boris = app.member("boris@example.com").await;
    let near = app.book(&boris, &desks[0], "11:30", "12:30").await;
    near.is_problem(409, "buffer_required");
    assert_eq!(
        near.body["alternatives"],
        json!([{"desk": desks[1], "label": "A-2"}]),
        "desks that open at other times are none"
    );
    assert_eq!(free_locals(&app, &desks[0]).await, ["12:30"]);

    // A document that does not speak of the zone leaves its rules alone; one that names it without
    // rules takes them away.
    let mut silent = nevsky();
    silent["halls"][0]["zones"] = json!([]);
    silent["halls"][0]["desks"] = json!([]);
    let kept = put_document(&app, &silent).await;
    assert_eq!(kept["halls"][0]["zones"][0]["rules"], rules);
    let bare = put_document(&app, &nevsky()).await;
    assert_eq!(bare["halls"][0]["zones"][0]["rules"], json!({}));
    assert_eq!(free_locals(&app, &desks[1]).await.len(), 14);
}

#[tokio::test]
async fn bad_rules_of_a_zone_are_named() {
    let app = Fixture::new();
    for (rules, pointer, code) in [
        (json!({"buffer_minutes": 1441}), "/buffer_minutes", "out_of_range"),
        (json!({"shortest_slots": 0}), "/shortest_slots", "out_of_range"),
        (json!({"shortest_slots": 5}), "/shortest_slots", "out_of_range"),
        (json!({"buffer_minutes": null}), "/buffer_minutes", "wrong_type"),
        (json!({"slot_hours": 30}), "/slot_hours", "unknown_field"),
        (
            json!({"opening_hours": {"tue": [["nine", "10:00"]]}}),
            "/opening_hours/tue/0",
            "malformed",
        ),
        (json!({"closures": [{"date": "2026-02-30"}]}), "/closures/0/date", "malformed"),
        (
            json!({"closures": [{"date": "2026-02-03"}, {"date": "2026-02-03"}]}),
            "/closures",
            "out_of_range",
        ),
    ] {
        let mut document = with_quiet(&rules);
        document["rules"]["longest_slots"] = 4.into();
        let call = put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&document);
        let refused = app.send(call).await;
        refused.is_problem(422, "invalid_fields");
        let error = &refused.body["errors"][0];
        let pointer = format!("/halls/0/zones/0/rules{pointer}");
        assert_eq!(
            (error["pointer"].as_str(), error["code"].as_str()),
            (Some(pointer.as_str()), Some(code)),
            "{refused:?}"
        );
    }
}

#[tokio::test]
async fn imported_rows_follow_the_hours_of_their_desk_s_zone() {
    let app = Fixture::new();
    let rules = json!({"opening_hours": {"tue": [["10:30", "13:30"]]}});
    put_document(&app, &with_quiet(&rules)).await;
    app.register("anna@example.com").await;
    let desks = app.desks().await;
    let row = |desk: &str, from: &str, to: &str| json!({"user": "anna@example.com", "desk": desk, "starts_at": at(from), "ends_at": at(to)});
    let import = |rows: Value| {
        post("/api/v1/admin/bookings/import")
            .token(OPERATOR)
            .json(&json!({"space": "nevsky", "bookings": rows}))
    };
    let good = json!([row(&desks[0], "10:30", "12:30"), row(&desks[2], "13:00", "14:00")]);
    let imported = app.send(import(good)).await;
    assert_eq!(imported.body["accepted"], 2, "{imported:?}");
    let bad = app.send(import(json!([row(&desks[0], "15:00", "16:00")]))).await;
    bad.is_problem(422, "invalid_fields");
    assert_eq!(bad.body["errors"][0]["pointer"], "/bookings/0/starts_at");
}
