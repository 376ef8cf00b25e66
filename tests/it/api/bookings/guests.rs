//! Tests of guests, titles, reasons for cancelling and arrivals in the API.

use serde_json::{Value, json};

use crate::api::{
    club::Club,
    fixture::{Fixture, OPERATOR, Response, at, booking, get, patch, post},
};

const SETTINGS: &str = "/api/v1/admin/settings";

/// Books tomorrow from 10 to 11, with more fields.
pub(crate) async fn book_with(app: &Fixture, token: &str, desk: &str, more: Value) -> Response {
    let mut body = booking(desk, "10:00", "11:00");
    for (name, value) in more.as_object().expect("fields") {
        body[name] = value.clone();
    }
    app.send(post("/api/v1/bookings").token(token).json(&body)).await
}

pub(crate) async fn allow_guests(app: &Fixture, most: u16) -> Response {
    let rules = json!({"rules": {"guests_per_member": most}});
    app.send(patch("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&rules)).await
}

pub(crate) fn path(booked: &Response) -> String {
    format!("/api/v1/bookings/{}", booked.body["id"].as_str().expect("a booking"))
}

fn pointer(response: &Response) -> &Value {
    response.is_problem(422, "invalid_fields");
    &response.body["errors"][0]["pointer"]
}

#[tokio::test]
async fn a_member_books_for_a_guest_where_the_rule_allows_it() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let gleb = json!({"guest": {"name": " Gleb ", "email": "Gleb@Example.org"}});
    let refused = book_with(&app, &anna, &desks[1], gleb.clone()).await;
    refused.is_problem(403, "guests_not_allowed");
    assert_eq!(pointer(&allow_guests(&app, 101).await), "/rules/guests_per_member");
    assert_eq!(allow_guests(&app, 1).await.status, 200);

    assert_eq!(app.book(&anna, &desks[0], "10:00", "11:00").await.status, 201);
    let booked = book_with(&app, &anna, &desks[1], gleb.clone()).await;
    let guest = json!({"name": "Gleb", "email": "gleb@example.org", "emailed": false});
    assert_eq!(booked.body["guest"], guest, "{booked:?}");
    let second = book_with(&app, &anna, &desks[2], gleb).await;
    second.is_problem(409, "quota_exceeded");
    assert_eq!(second.body["quota"], json!({"kind": "guests", "max": 1}));

    let moved = patch(&path(&booked)).token(&anna).json(&json!({"desk": desks[2]}));
    assert_eq!(app.send(moved).await.body["guest"], guest);
    let active = app.send(get("/api/v1/bookings?status=active").token(&anna)).await;
    assert_eq!(active.body["items"].as_array().map(Vec::len), Some(2));
    assert!(app.send(get("/api/v1/me/export").token(&anna)).await.text.contains("Gleb"));
    let audit = app.send(get("/api/v1/admin/audit").token(OPERATOR)).await;
    assert!(!audit.text.to_lowercase().contains("gleb"), "{audit:?}");

    for (more, wrong) in [
        (json!({"guest": {"name": " "}}), "/guest/name"),
        (json!({"guest": {}}), "/guest/name"),
        (json!({"guest": {"name": "G", "email": "nobody"}}), "/guest/email"),
        (json!({"title": "two\nlines"}), "/title"),
        (json!({"title": "x".repeat(101)}), "/title"),
    ] {
        assert_eq!(pointer(&book_with(&app, &anna, &desks[3], more).await), wrong);
    }
}

#[tokio::test]
async fn a_title_changes_alone_or_with_a_move_and_shows_in_the_desks_feed() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let boris = app.member("boris@example.com").await;
    app.book(&boris, &desks[1], "10:00", "11:00").await;
    let booked = book_with(&app, &anna, &desks[0], json!({"title": "Plan; review"})).await;
    let feed = get(&format!("/api/v1/desks/{}/calendar.ics", desks[0])).token(OPERATOR);
    assert!(app.send(feed).await.text.contains("SUMMARY:Plan\\; review"));

    let change =
        async |token: &str, body| app.send(patch(&path(&booked)).token(token).json(&body)).await;
    change(&boris, json!({"title": "Mine"})).await.is_problem(404, "not_found");
    let taken = change(&anna, json!({"title": "Lost", "desk": desks[1]})).await;
    taken.is_problem(409, "slot_taken");
    let moved = change(&anna, json!({"desk": desks[2]})).await;
    assert_eq!(moved.body["title"], "Plan; review");
    let both = change(&anna, json!({"title": "Retro", "starts_at": at("12:00")})).await;
    assert_eq!(
        (&both.body["title"], &both.body["starts_at"]),
        (&json!("Retro"), &json!(at("12:00")))
    );
    let removed = change(&anna, json!({"title": null})).await;
    assert_eq!((removed.status.as_u16(), &removed.body["title"]), (200, &Value::Null));
}

#[tokio::test]
async fn staff_give_a_reason_and_record_an_arrival() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let staff = app.front_desk("desk@example.com", "nevsky").await;
    let booked = app.book(&anna, &desks[0], "08:00", "09:00").await;
    let to = |action: &str, token: &str| post(&format!("{}/{action}", path(&booked))).token(token);
    app.send(to("arrival", &anna)).await.is_problem(403, "forbidden");
    assert!(app.send(to("arrival", &staff)).await.body["checked_in_at"].is_string());
    let later = app.book(&anna, &desks[0], "12:00", "13:00").await;
    let early = post(&format!("{}/arrival", path(&later))).token(&staff);
    app.send(early).await.is_problem(409, "check_in_too_early");

    let cancel = |reason: &str| to("cancel", &staff).json(&json!({"reason": reason}));
    assert_eq!(pointer(&app.send(cancel(&"x".repeat(281))).await), "/reason");
    for reason in ["Water leak", "A second try"] {
        assert_eq!(app.send(cancel(reason)).await.body["notice"], "Water leak");
    }
    let seen = app.send(get(&path(&booked)).token(&anna)).await;
    assert_eq!(seen.body["notice"], "Water leak");
    // Released clients send an empty body with any media type.
    assert_eq!(app.send(to("cancel", &anna).body(b"")).await.status, 200);
}

#[tokio::test]
async fn a_walk_in_who_changes_desks_is_named_in_both_parts_and_never_shown_as_the_host() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let staff = app.front_desk("desk@example.com", "nevsky").await;
    let shown = json!({"display_name": "Dora", "show_on_plan": true});
    assert_eq!(app.send(patch("/api/v1/me").token(&staff).json(&shown)).await.status, 200);
    let now = json!({
        "starts_at": "2026-03-02T09:00:00+03:00", "ends_at": "2026-03-02T12:00:00+03:00", "guest": {"name": "Gleb"}
    });
    let booked = book_with(&app, &staff, &desks[0], now).await;
    assert!(booked.body["checked_in_at"].is_string(), "{booked:?}");

    app.clock.advance_ms(45 * 60_000);
    let staff = app.access("desk@example.com").await;
    let moved = patch(&path(&booked)).token(&staff).json(&json!({"desk": desks[1]}));
    assert_eq!(app.send(moved).await.status, 200);
    let parts = app.send(get("/api/v1/bookings").token(&staff)).await;
    assert_eq!(parts.text.matches("Gleb").count(), 2, "{parts:?}");
    let people = get("/api/v1/spaces/nevsky/people?date=2026-03-02").token(&staff);
    let people = app.send(people).await;
    assert!(people.status == 200 && !people.text.contains("Dora"), "{people:?}");
}

#[tokio::test]
async fn retention_is_set_within_bounds_and_waits_for_format_7() {
    let app = Fixture::new();
    app.replica.set_format(6);
    let set = async |body: Value| app.send(patch(SETTINGS).token(OPERATOR).json(&body)).await;
    let defaults = json!({"guest_retention_days": 30, "anonymize_after_days": null});
    assert_eq!(set(defaults).await.status, 200);
    set(json!({"anonymize_after_days": 90})).await.is_problem(409, "upgrade_pending");

    app.replica.set_format(7);
    for (name, days) in [("guest_retention_days", 0), ("anonymize_after_days", 7)] {
        assert_eq!(*pointer(&set(json!({name: days})).await), format!("/{name}"));
    }
    set(json!({"anonymize_after_days": 90})).await;
    assert_eq!(set(json!({"guest_retention_days": 5})).await.body["anonymize_after_days"], 90);
    let off = set(json!({"anonymize_after_days": null})).await.body;
    assert_eq!(
        (&off["guest_retention_days"], &off["anonymize_after_days"]),
        (&json!(5), &Value::Null)
    );
}

#[tokio::test]
async fn the_limit_of_guests_stays_when_rules_are_sent_without_it() {
    let club = Club::new(&[]).await;
    club.rules(json!({"guests_per_member": 2})).await;
    let limit =
        async || club.read("spaces/berlin/export").await["rules"]["guests_per_member"].take();

    club.rules(json!({"buffer_minutes": 30})).await;
    assert_eq!(limit().await, 2, "after a PATCH");

    club.edit_space(|space| space["rules"] = json!({"days_ahead": 20})).await;
    assert_eq!(limit().await, 2, "after a PUT");

    club.rules(json!({"guests_per_member": 0})).await;
    assert_eq!(limit().await, 0);
}
