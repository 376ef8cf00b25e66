//! Tests of booking the running slot, and of changing running bookings.
//!
//! The fixture starts on Monday at 09:30.

use serde_json::{Value, json};

use crate::api::fixture::{Fixture, OPERATOR, Response, START_MS, get, nevsky, patch, post, put};
use mesto_booking::rules::mail::notification;

const SPACE: &str = "/api/v1/admin/spaces/nevsky";

pub(crate) fn today(local: &str) -> String {
    format!("2026-03-02T{local}:00+03:00")
}

/// The example space, in which members may book the running slot and must check in.
pub(crate) async fn walk_in_space() -> Fixture {
    let app = Fixture::new();
    let mut document = nevsky();
    document["rules"]["book_running_slot"] = json!(true);
    document["rules"]["check_in"] =
        json!({"opens_minutes_before": 15, "release_minutes_after": 10});
    document["halls"][0]["zones"][1]["rules"] = json!({"book_running_slot": false});
    let made = app.send(put(SPACE).token(OPERATOR).json(&document)).await;
    assert_eq!(made.status, 201, "{made:?}");
    app
}

pub(crate) async fn book(app: &Fixture, token: &str, desk: &str, from: &str, to: &str) -> Response {
    let body = json!({"desk": desk, "starts_at": today(from), "ends_at": today(to)});
    app.send(post("/api/v1/bookings").token(token).json(&body)).await
}

pub(crate) fn path(booking: &Response) -> String {
    let id = booking.body["id"].as_str();
    format!("/api/v1/bookings/{}", id.unwrap_or_else(|| panic!("{booking:?}")))
}

async fn pass(app: &Fixture, minutes: u64) {
    app.clock.set_ms(START_MS + minutes * 60_000);
    app.service.fire_due_timers().await;
}

/// The desk and the times of a booking or an event.
fn place(body: &Value) -> Value {
    json!([body["desk"], body["starts_at"], body["ends_at"]])
}

#[tokio::test]
async fn the_running_slot_is_for_staff_and_where_the_rule_allows() {
    let app = walk_in_space().await;
    let anna = app.member("anna@example.com").await;
    let vera = app.front_desk("vera@example.com", "nevsky").await;
    let desks = app.desks().await;
    let free = "/api/v1/spaces/nevsky/availability?date=2026-03-02";
    let day = app.send(get(free)).await.body;
    assert_eq!(day["slots"][0]["starts_at"], today("09:00"));
    let first_free = |desk: usize| &day["desks"][desk]["free"][0];
    assert_eq!((first_free(0), first_free(2)), (&json!(0), &json!(1)));

    let over = book(&app, &anna, &desks[0], "08:00", "12:00").await;
    over.is_problem(422, "in_the_past");
    let by_the_window = book(&app, &anna, &desks[2], "09:00", "12:00").await;
    by_the_window.is_problem(422, "in_the_past");
    let by_staff = book(&app, &vera, &desks[2], "09:00", "12:00").await;
    assert_eq!(by_staff.status, 201, "{by_staff:?}");

    let booked = book(&app, &anna, &desks[0], "09:00", "12:00").await;
    assert_eq!(booked.body["check_in"]["closes_at"], today("09:40"));
    for (minutes, no_show) in [(9, false), (10, true)] {
        pass(&app, minutes).await;
        let anna = app.access("anna@example.com").await;
        let shown = app.send(get(&path(&booked)).token(&anna)).await;
        assert_eq!(shown.body["no_show"], no_show, "{shown:?}");
    }
    app.send(get(free)).await;
    pass(&app, 30).await;
    let day = app.send(get(free)).await.body;
    assert_eq!(day["slots"][0]["starts_at"], today("10:00"));
}

#[tokio::test]
async fn rules_that_leave_the_running_slot_out_keep_it() {
    let app = walk_in_space().await;
    let rule = |response: Response| response.body["rules"]["book_running_slot"].clone();
    let replace = put(SPACE).token(OPERATOR).json(&nevsky());
    let replaced = app.send(replace).await;
    assert!(replaced.text.contains(r#""rules":{"book_running_slot":false}"#), "{replaced:?}");
    assert_eq!(rule(replaced), true);
    for (rules, expected) in
        [(json!({"days_ahead": 9}), true), (json!({"book_running_slot": false}), false)]
    {
        let change = patch(SPACE).token(OPERATOR).json(&json!({"rules": rules}));
        assert_eq!(rule(app.send(change).await), expected);
    }
}

#[tokio::test]
async fn the_code_of_a_free_desk_books_it_and_checks_in() {
    let app = walk_in_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desk = &app.desks().await[0];
    let uri = format!("/api/v1/admin/desks/{desk}/check-in-code");
    let code = app.send(get(&uri).token(OPERATOR)).await.body["code"].clone();
    let scan = |token: &str, until: Option<&str>| {
        let body = json!({"code": code, "ends_at": until.map(today)});
        let uri = format!("/api/v1/desks/{desk}/check-in");
        app.send(post(&uri).token(token).json(&body))
    };
    scan(&anna, Some("09:00")).await.is_problem(422, "invalid_fields");
    let seated = scan(&anna, Some("12:00")).await;
    assert_eq!(place(&seated.body), json!([desk, today("09:00"), today("12:00")]));
    assert_eq!(seated.body["checked_in_at"], today("09:30"));
    assert_eq!(scan(&anna, None).await.body, seated.body);
    let taken = scan(&boris, None).await;
    taken.is_problem(409, "slot_taken");
    assert_eq!(taken.body["alternatives"][0]["label"], "A-2", "{taken:?}");
}

#[tokio::test]
async fn a_day_with_two_desks_is_recorded_as_it_was_used() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let uri = path(&book(&app, &anna, &desks[0], "10:00", "14:00").await);
    book(&app, &boris, &desks[0], "16:00", "17:00").await;
    let end = format!("{uri}/end");
    app.send(post(&end).token(&anna)).await.is_problem(409, "not_running");

    pass(&app, 166).await;
    let anna = app.access("anna@example.com").await;
    let boris = app.access("boris@example.com").await;
    let change = |body: Value| app.send(patch(&uri).token(&anna).json(&body));
    let too_long = change(json!({"ends_at": today("17:00")})).await;
    too_long.is_problem(409, "slot_taken");
    assert_eq!(too_long.body["alternatives"][0]["label"], "A-2", "{too_long:?}");
    let longer = change(json!({"ends_at": today("16:00")})).await;
    assert_eq!(place(&longer.body), json!([desks[0], today("10:00"), today("16:00")]));
    let moved = change(json!({"desk": desks[1]})).await;
    assert_eq!(place(&moved.body), json!([desks[1], today("12:00"), today("16:00")]));

    let wish = json!({"space": "nevsky", "desk": desks[1], "starts_at": today("13:00")});
    let waits = app.send(post("/api/v1/waitlist").token(&boris).json(&wish)).await;
    assert_eq!(waits.status, 201, "{waits:?}");
    app.send(post(&end).token(&boris)).await.is_problem(404, "not_found");
    let ended = app.send(post(&end).token(&anna)).await;
    assert_eq!(place(&ended.body), json!([desks[1], today("12:00"), today("13:00")]));
    assert_eq!(ended.body["slots"], 1);
    assert_eq!(app.send(post(&end).token(&anna)).await.body, ended.body);
    let promoted = app.send(get("/api/v1/bookings").token(&boris)).await;
    assert_eq!(promoted.body["items"][0]["index"], ended.body["index"]);

    let past = app.send(get("/api/v1/bookings?status=past").token(&anna)).await;
    assert_eq!(place(&past.body["items"][0]), json!([desks[0], today("10:00"), today("12:00")]));
    let report = format!("{SPACE}/analytics?from=2026-03&to=2026-03");
    let report = app.send(get(&report).token(OPERATOR)).await.body;
    // Each desk has an hour of Boris too.
    for (row, minutes) in [(0, 180), (1, 120)] {
        assert_eq!(report["desks"][row]["desk"], desks[row]);
        assert_eq!(report["desks"][row]["minutes"], minutes);
    }
    // Anna is told of her booking and its three changes, and not of what she left at the first
    // desk.
    let told = app.look(|store| {
        let records = mesto_booking::query::ledger(store, (0, 0), 100);
        let emails = records.iter().filter_map(|record| {
            notification::notification_of_any_age(store, &record.event, record.event.at)
        });
        emails.filter(|email| ended.body["user"] == email.user.to_string()).count()
    });
    assert_eq!(told, 4);
}

#[tokio::test]
async fn format_6_knows_nothing_of_running_bookings() {
    let app = Fixture::new();
    app.replica.set_format(6);
    app.create_space().await;
    let root = app.admin("root@example.com").await;
    let desks = app.desks().await;
    book(&app, &root, &desks[0], "09:00", "10:00").await.is_problem(422, "in_the_past");
    let uri = path(&book(&app, &root, &desks[0], "10:00", "12:00").await);
    pass(&app, 40).await;
    let root = app.access("root@example.com").await;
    let longer = || patch(&uri).token(&root).json(&json!({"ends_at": today("13:00")}));
    app.send(longer()).await.is_problem(409, "already_started");
    let end = post(&format!("{uri}/end")).token(&root);
    app.send(end).await.is_problem(409, "upgrade_pending");
    app.replica.set_format(7);
    assert_eq!(app.send(longer()).await.status, 200);
}

#[tokio::test]
async fn a_running_booking_keeps_its_kind_and_the_slots_that_it_has_used() {
    let app = Fixture::new();
    let mut space = super::rooms::with_rooms();
    space["rules"]["book_running_slot"] = json!(true);
    let desks = space["halls"][0]["desks"].as_array_mut().expect("desks");
    desks.push(json!({"label": "Day", "x": 350, "y": 200, "zone": "Yard"}));
    let [a1, neva, by_day] = super::rooms::set_up(&app, &space, ["A-1", "Neva", "Day"]).await;
    let anna = app.member("anna@example.com").await;
    let booked = book(&app, &anna, &a1, "09:00", "22:00").await;
    pass(&app, 120).await;
    let anna = app.access("anna@example.com").await;
    for desk in [neva, by_day] {
        let change = patch(&path(&booked)).token(&anna);
        let refused = app.send(change.json(&json!({"desk": desk}))).await;
        assert_eq!(refused.body["code"], "already_started", "{refused:?}");
    }
}
