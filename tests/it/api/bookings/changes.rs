//! A change of a booking is judged on what it adds, and leaves the rest of the booking as it is.

use serde_json::{Value, json};

use super::running::{book, path, today, walk_in_space};
use crate::api::{
    fixture::{Fixture, OPERATOR, Response, TOMORROW, at, get, patch, post},
    imports,
};

const ANNA: &str = "anna@example.com";

pub(crate) async fn set_space(app: &Fixture, change: Value) {
    let call = patch("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    app.succeeds(call.json(&change)).await;
}

pub(crate) async fn change(app: &Fixture, token: &str, booking: &str, body: Value) -> Response {
    app.send(patch(booking).token(token).json(&body)).await
}

fn check_in() -> Value {
    json!({"opens_minutes_before": 15, "release_minutes_after": 10})
}

async fn end_at(app: &Fixture, token: &str, booking: &str, local: &str) -> Response {
    change(app, token, booking, json!({"ends_at": at(local)})).await
}

#[tokio::test]
async fn a_member_over_a_quota_can_shorten_and_change_desks() {
    let app = Fixture::with_space().await;
    let anna = app.member(ANNA).await;
    let desks = app.desks().await;
    let staff = app.front_desk("desk@example.com", "nevsky").await;
    let long = path(&app.book(&anna, &desks[0], "08:00", "16:00").await);
    let rules = json!({"open_bookings_per_user": 2, "hours_per_week": 4, "longest_slots": 3});
    set_space(&app, json!({"rules": rules})).await;
    let file = format!(
        "email,desk,date,start,end\n{ANNA},A-1,{TOMORROW},17:00,18:00\n{ANNA},A-1,{TOMORROW},19:00,20:00\n"
    );
    let report = imports::send(&app, OPERATOR, "bookings?space=nevsky", file.as_bytes()).await;
    assert_eq!(report.body["created"], 2, "{report:?}");

    assert_eq!(end_at(&app, &anna, &long, "14:00").await.status, 200);
    let moved = change(&app, &staff, &long, json!({"desk": desks[2]})).await;
    assert_eq!(moved.status, 200, "{moved:?}");
    assert_eq!(end_at(&app, &anna, &long, "10:00").await.status, 200);
    let longer = end_at(&app, &anna, &long, "11:00").await;
    longer.is_problem(409, "quota_exceeded");
    assert_eq!(longer.body["quota"]["kind"], "hours_per_week");
}

#[tokio::test]
async fn the_notice_is_asked_only_of_an_earlier_start() {
    let app = Fixture::with_space().await;
    let anna = app.member(ANNA).await;
    let desks = app.desks().await;
    let booked = path(&book(&app, &anna, &desks[0], "12:00", "14:00").await);
    set_space(&app, json!({"rules": {"minimum_notice_minutes": 240}})).await;
    for ends in ["13:00", "15:00"] {
        let changed = change(&app, &anna, &booked, json!({"ends_at": today(ends)})).await;
        assert_eq!(changed.status, 200, "{changed:?}");
    }
    let earlier = change(&app, &anna, &booked, json!({"starts_at": today("11:00")})).await;
    earlier.is_problem(422, "too_short_notice");
}

#[tokio::test]
async fn a_booking_can_be_shortened_wherever_it_could_not_be_made() {
    let hours = json!({"tue": [["18:00", "22:00"]]});
    for (target, body, code) in [
        ("desk", json!({"active": false}), "desk_inactive"),
        ("space", json!({"open": false}), "space_closed"),
        ("space", json!({"closures": [{"date": TOMORROW}]}), "closed"),
        ("space", json!({"opening_hours": hours}), "outside_opening_hours"),
    ] {
        let app = Fixture::with_space().await;
        let anna = app.member(ANNA).await;
        let desks = app.desks().await;
        let booked = path(&app.book(&anna, &desks[0], "10:00", "14:00").await);
        if target == "desk" {
            let call = patch(&format!("/api/v1/admin/desks/{}", desks[0]));
            app.succeeds(call.token(OPERATOR).json(&body)).await;
        } else {
            set_space(&app, body).await;
        }
        assert_eq!(end_at(&app, &anna, &booked, "15:00").await.body["code"], code);
        assert_eq!(end_at(&app, &anna, &booked, "12:20").await.status.as_u16() / 100, 4);
        let shorter = end_at(&app, &anna, &booked, "12:00").await;
        assert_eq!(shorter.body["slots"], 2, "{code}: {shorter:?}");
    }
}

#[tokio::test]
async fn a_check_in_survives_an_extension_but_not_a_move_to_another_day() {
    let app = walk_in_space().await;
    let anna = app.member(ANNA).await;
    let desks = app.desks().await;
    let boris = app.member("boris@example.com").await;
    let stays = path(&book(&app, &anna, &desks[0], "10:00", "11:00").await);
    let leaves = path(&book(&app, &boris, &desks[1], "10:00", "11:00").await);
    app.clock.advance_ms(15 * 60_000);
    let anna = app.access(ANNA).await;
    let boris = app.access("boris@example.com").await;
    for (token, booking) in [(&anna, &stays), (&boris, &leaves)] {
        app.succeeds(post(&format!("{booking}/check-in")).token(token)).await;
    }
    let longer = change(&app, &anna, &stays, json!({"ends_at": today("12:00")})).await;
    assert!(longer.body["checked_in_at"].is_string(), "{longer:?}");
    let always = json!([["00:00", "24:00"]]);
    set_space(&app, json!({"opening_hours": {"mon": always, "tue": always}})).await;
    assert_eq!(end_at(&app, &boris, &leaves, "11:00").await.status, 200);
    let tomorrow = json!({"starts_at": at("10:00"), "ends_at": at("11:00")});
    let later = change(&app, &boris, &leaves, tomorrow).await;
    assert_eq!((later.status.as_u16(), &later.body["checked_in_at"]), (200, &Value::Null));

    app.clock.advance_ms(25 * 60_000);
    app.service.fire_due_timers().await;
    let shown = app.succeeds(get(&stays).token(&app.access(ANNA).await)).await;
    assert_eq!(shown["status"], "active");
}

#[tokio::test]
async fn a_suspended_members_booking_can_only_shrink() {
    let app = Fixture::with_space().await;
    let anna = app.member(ANNA).await;
    let desks = app.desks().await;
    let root = app.admin("root@example.com").await;
    let booked = path(&app.book(&anna, &desks[0], "10:00", "12:00").await);
    let suspend = patch(&format!("/api/v1/admin/users/{ANNA}")).token(&root);
    app.succeeds(suspend.json(&json!({"status": "disabled"}))).await;
    end_at(&app, &root, &booked, "13:00").await.is_problem(403, "forbidden");
    assert_eq!(end_at(&app, &root, &booked, "11:00").await.status, 200);
}

#[tokio::test]
async fn a_slot_can_be_booked_once_its_block_has_ended() {
    let app = walk_in_space().await;
    set_space(&app, json!({"slot_minutes": 1440})).await;
    let anna = app.member(ANNA).await;
    let desks = app.desks().await;
    let block =
        json!({"desks": [desks[0]], "starts_at": today("09:30"), "ends_at": today("09:35")});
    let call = post("/api/v1/admin/spaces/nevsky/blocks").token(OPERATOR);
    app.succeeds(call.json(&block)).await;
    let is_offered = async || {
        let day = app.send(get("/api/v1/spaces/nevsky/availability?date=2026-03-02"));
        day.await.text.contains(&desks[0])
    };
    assert!(!is_offered().await);
    let refused = book(&app, &anna, &desks[0], "08:00", "22:00").await;
    refused.is_problem(409, "desk_blocked");
    app.clock.advance_ms(5 * 60_000);
    assert!(is_offered().await);
    assert_eq!(book(&app, &anna, &desks[0], "08:00", "22:00").await.status, 201);
}

#[tokio::test]
async fn a_seat_in_a_colleagues_group_can_be_declined_until_check_in() {
    let app = walk_in_space().await;
    set_space(&app, json!({"rules": {"cancel_notice_minutes": 600, "check_in": check_in()}})).await;
    let anna = app.member(ANNA).await;
    let desks = app.desks().await;
    let names = ["boris", "carl", "dora"].map(|name| format!("{name}@example.com"));
    let mut seats = vec![json!({"desk": desks[0]})];
    for (name, desk) in names.iter().zip(&desks[1..]) {
        app.register(name).await;
        seats.push(json!({"desk": desk, "email": name}));
    }
    let body = json!({"starts_at": today("10:00"), "ends_at": today("12:00"), "seats": seats});
    let group = app.succeeds(post("/api/v1/bookings/group").token(&anna).json(&body)).await;
    let act = async |name: &str, seat: usize, verb: &str| {
        let id = group["bookings"][seat]["id"].as_str().expect("a booking");
        let call = post(&format!("/api/v1/bookings/{id}/{verb}"));
        app.send(call.token(&app.access(name).await)).await
    };
    act(ANNA, 0, "cancel").await.is_problem(409, "too_late_to_cancel");
    assert_eq!(act(&names[0], 1, "cancel").await.status, 200);
    app.clock.advance_ms(35 * 60_000);
    assert_eq!(act(&names[1], 2, "cancel").await.body["status"], "cancelled");
    assert_eq!(act(&names[2], 3, "check-in").await.status, 200);
    act(&names[2], 3, "cancel").await.is_problem(409, "already_started");
}

#[tokio::test]
async fn a_guest_has_the_hosts_assigned_desk_and_its_code() {
    let app = walk_in_space().await;
    set_space(&app, json!({"rules": {"guests_per_member": 2, "check_in": check_in()}})).await;
    let anna = app.member(ANNA).await;
    let desks = app.desks().await;
    let boris = app.member("boris@example.com").await;
    let desk = format!("/api/v1/admin/desks/{}", desks[0]);
    app.succeeds(patch(&desk).token(OPERATOR).json(&json!({"assigned_to": ANNA}))).await;
    let body = json!({"desk": desks[0], "starts_at": today("10:00"), "guest": {"name": "Gleb"}});
    let book = |token| app.send(post("/api/v1/bookings").token(token).json(&body));
    book(&boris).await.is_problem(409, "desk_assigned");
    let booked = path(&book(&anna).await);
    let longer = change(&app, &anna, &booked, json!({"ends_at": today("12:00")})).await;
    assert_eq!(longer.status, 200, "{longer:?}");

    app.clock.advance_ms(20 * 60_000);
    let code = app.succeeds(get(&format!("{desk}/check-in-code")).token(OPERATOR)).await;
    let scan = post(&format!("/api/v1/desks/{}/check-in", desks[0])).token(&app.access(ANNA).await);
    let scanned = app.succeeds(scan.json(&json!({"code": code["code"]}))).await;
    assert_eq!(scanned["id"], longer.body["id"]);
    assert!(scanned["checked_in_at"].is_string());
}

#[tokio::test]
async fn suggestions_keep_to_the_members_plan() {
    let app = Fixture::with_space().await;
    let anna = app.member(ANNA).await;
    app.give_plan(ANNA, &json!({"name": "Flex", "zones": ["By the window"]})).await;
    let body = json!({"space": "nevsky", "seats": 2, "starts_at": at("10:00")});
    let found = app.send(post("/api/v1/bookings/suggest").token(&anna).json(&body)).await;
    assert!(found.text.contains("A-3") && !found.text.contains("A-1"), "{found:?}");
}

#[tokio::test]
async fn a_seat_that_was_used_or_changed_cannot_be_declined() {
    let app = Fixture::with_space().await;
    let anna = app.member(ANNA).await;
    let desks = app.desks().await;
    let names = ["boris", "carl", "dora"].map(|name| format!("{name}@example.com"));
    let mut seats = Vec::new();
    for (name, desk) in names.iter().zip(&desks) {
        app.register(name).await;
        seats.push(json!({"desk": desk, "email": name}));
    }
    let body = json!({"starts_at": today("10:00"), "ends_at": today("12:00"), "seats": seats});
    let group = app.succeeds(post("/api/v1/bookings/group").token(&anna).json(&body)).await;
    let path = |seat: usize| {
        format!("/api/v1/bookings/{}", group["bookings"][seat]["id"].as_str().expect("an id"))
    };
    let cancel = async |seat: usize| {
        let token = app.access(&names[seat]).await;
        app.send(post(&format!("{}/cancel", path(seat))).token(&token)).await
    };
    let boris = app.access(&names[0]).await;
    change(&app, &boris, &path(0), json!({"ends_at": today("13:00")})).await;
    app.clock.advance_ms(40 * 60_000);
    cancel(0).await.is_problem(409, "already_started");
    assert_eq!(cancel(1).await.status, 200);
    app.clock.advance_ms(50 * 60_000);
    cancel(2).await.is_problem(409, "already_started");
}
