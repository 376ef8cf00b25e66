//! Tests of waitlists, waitlist promotion and holds.

use axum::http::StatusCode;
use mesto_booking::model::Space;
use mesto_booking::{Actor, Command, DedupKey, Envelope, Fingerprint, query};
use mesto_service::shared::Replica;
use serde_json::{Value, json};

use crate::api::fixture::{Fixture, OPERATOR, Response, START_MS, at, delete, get, post};

fn wish(desk: &str, from: &str, to: &str) -> Value {
    json!({"space": "nevsky", "desk": desk, "starts_at": at(from), "ends_at": at(to)})
}

async fn wait(app: &Fixture, token: &str, body: &Value) -> Response {
    app.send(post("/api/v1/waitlist").token(token).json(body)).await
}

async fn cancel(app: &Fixture, token: &str, booking: &Value) -> Response {
    let id = booking.as_str().expect("an id");
    let uri = format!("/api/v1/bookings/{id}/cancel");
    app.send(post(&uri).token(token)).await
}

async fn active(app: &Fixture, token: &str) -> Vec<Value> {
    let uri = "/api/v1/bookings?status=active";
    let list = app.send(get(uri).token(token)).await;
    list.body["items"].as_array().expect("items").clone()
}

#[tokio::test]
async fn waitlist_promotion_gives_a_cancelled_desk_to_the_first_entry() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let vera = app.member("vera@example.com").await;
    let desk = &app.desks().await[0];
    let body = wish(desk, "12:00", "14:00");
    let free = wait(&app, &boris, &body).await;
    free.is_problem(409, "slot_free");
    assert_eq!(free.body["desk"], **desk);
    let booked = app.book(&anna, desk, "12:00", "13:00").await;
    let first = wait(&app, &boris, &body).await;
    assert_eq!(first.status, StatusCode::CREATED, "{first:?}");
    assert_eq!((&first.body["position"], &first.body["status"]), (&json!(1), &json!("waiting")));
    let second = wait(&app, &vera, &wish(desk, "12:00", "13:00")).await;
    assert_eq!(second.body["position"], 2, "{second:?}");
    let uri = format!("/api/v1/waitlist/{}", second.body["id"].as_str().expect("an id"));
    let hidden = app.send(get(&uri).token(&boris)).await;
    hidden.is_problem(404, "not_found");

    let cancelled = cancel(&app, &anna, &booked.body["id"]).await;
    assert_eq!(cancelled.status, StatusCode::OK, "{cancelled:?}");
    let got = active(&app, &boris).await;
    assert_eq!(got.len(), 1);
    assert_eq!((&got[0]["desk"], &got[0]["starts_at"]), (&json!(desk), &json!(at("12:00"))));
    assert_eq!(got[0]["index"], cancelled.body["index"], "in the very same entry");
    let left = app.send(get("/api/v1/waitlist").token(&boris)).await;
    assert_eq!(left.body["items"], json!([]));
    let shown = app.send(get(&uri).token(&vera)).await;
    assert_eq!(shown.body["position"], 1);
    let gone = app.send(delete(&uri).token(&vera)).await;
    assert_eq!(gone.status, StatusCode::NO_CONTENT, "{gone:?}");
    app.send(delete(&uri).token(&vera)).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn duplicate_waitlist_entry_is_not_created() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desk = &app.desks().await[0];
    let booked = app.book(&anna, desk, "12:00", "16:00").await;
    let first = wait(&app, &boris, &wish(desk, "12:00", "14:00")).await;
    assert_eq!(first.status, StatusCode::CREATED, "{first:?}");
    let mut with_features = wish(desk, "13:00", "15:00");
    with_features["features"] = json!(["monitor"]);
    for same in [wish(desk, "12:00", "14:00"), with_features] {
        let refused = wait(&app, &boris, &same).await;
        refused.is_problem(409, "already_waiting");
        assert_eq!(refused.body["wait"], first.body["id"]);
    }
    let later = wait(&app, &boris, &wish(desk, "14:00", "15:00")).await;
    assert_eq!(later.status, StatusCode::CREATED, "{later:?}");

    cancel(&app, &anna, &booked.body["id"]).await;
    let served = active(&app, &boris).await;
    assert_eq!(served.len(), 2);
    for booking in &served {
        cancel(&app, &boris, &booking["id"]).await;
    }
    assert!(active(&app, &boris).await.is_empty(), "served once");
}

#[tokio::test]
async fn a_hold_is_confirmed_in_time_or_goes_to_the_next() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let vera = app.member("vera@example.com").await;
    let desk = &app.desks().await[0];
    let booked = app.book(&anna, desk, "12:00", "13:00").await;
    let mut body = wish(desk, "12:00", "13:00");
    body["hold"] = true.into();
    let first = wait(&app, &boris, &body).await;
    let second = wait(&app, &vera, &body).await;
    let confirm = |wait: &Response| {
        let id = wait.body["id"].as_str().expect("an id");
        post(&format!("/api/v1/waitlist/{id}/confirm"))
    };
    let early = app.send(confirm(&first).token(&boris)).await;
    early.is_problem(409, "nothing_held");
    cancel(&app, &anna, &booked.body["id"]).await;
    let held = app.send(get("/api/v1/waitlist").token(&boris)).await;
    assert_eq!(held.body["items"][0]["status"], "held");
    assert_eq!(active(&app, &boris).await[0]["hold"]["wait"], first.body["id"]);

    app.clock.set_ms(START_MS + 15 * 60_000);
    app.service.fire_due_timers().await;
    // A token is good for a quarter of an hour too.
    let boris = app.access("boris@example.com").await;
    let vera = app.access("vera@example.com").await;
    let late = app.send(confirm(&first).token(&boris)).await;
    late.is_problem(404, "not_found");
    let taken = app.send(confirm(&second).token(&vera)).await;
    assert_eq!(taken.status, StatusCode::OK, "{taken:?}");
    assert_eq!(taken.body["hold"], Value::Null);
    assert_eq!(active(&app, &boris).await.len(), 0);
    assert_eq!(active(&app, &vera).await.len(), 1);
}

#[tokio::test]
async fn a_waitlist_entry_names_exactly_one_valid_target() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desk = &app.desks().await[0];
    let mut both = wish(desk, "12:00", "13:00");
    both["hall"] = "hal_0000000002000".into();
    wait(&app, &anna, &both).await.is_problem(422, "invalid_fields");
    let mut none = wish(desk, "12:00", "13:00");
    none["desk"] = Value::Null;
    wait(&app, &anna, &none).await.is_problem(422, "invalid_fields");
    let unknown = wish("dsk_0000000000000", "12:00", "13:00");
    wait(&app, &anna, &unknown).await.is_problem(404, "not_found");
    let nobody = post("/api/v1/waitlist").json(&wish(desk, "12:00", "13:00"));
    app.send(nobody).await.is_problem(401, "unauthenticated");
}

/// A desk, a zone and a hall are each in one space, so it need not be named; if it is, it must be
/// that one.
#[tokio::test]
async fn waitlist_target_determines_the_space() {
    let app = Fixture::with_space().await;
    let mut other = crate::api::fixture::nevsky();
    other["slug"] = "moika".into();
    let other = post("/api/v1/admin/spaces").token(OPERATOR).json(&other);
    let other = app.send(other).await.body;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let quiet = &other["halls"][0];
    let desk = quiet["desks"][0]["id"].as_str().expect("an id");
    let booked = app.book(&anna, desk, "12:00", "13:00").await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    let wish = |what: &str, id: &Value, from: &str, to: &str| {
        let mut body = json!({"starts_at": at(from), "ends_at": at(to)});
        body[what] = id.clone();
        body
    };
    let of_desk = wish("desk", &quiet["desks"][0]["id"], "12:00", "13:00");
    let waits = wait(&app, &boris, &of_desk).await;
    assert_eq!(waits.status, StatusCode::CREATED, "{waits:?}");
    assert_eq!(waits.body["space"], other["id"]);
    // Desks are free there: what matters is that they are found.
    for (what, id) in [("zone", &quiet["zones"][0]["id"]), ("hall", &quiet["id"])] {
        let free = wait(&app, &boris, &wish(what, id, "15:00", "16:00")).await;
        free.is_problem(409, "slot_free");
        let mut elsewhere = wish(what, id, "15:00", "16:00");
        elsewhere["space"] = "nevsky".into();
        let refused = wait(&app, &boris, &elsewhere).await;
        refused.is_problem(404, "not_found");
    }
    let nowhere = wish("zone", &json!("zon_0000000000000"), "15:00", "16:00");
    let refused = wait(&app, &boris, &nowhere).await;
    refused.is_problem(404, "not_found");
}

#[tokio::test]
async fn waitlist_entries_are_re_resolved_when_the_schedule_changes() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desk = &app.desks().await[0];
    let booked = app.book(&anna, desk, "12:00", "13:00").await;
    wait(&app, &boris, &wish(desk, "12:00", "13:00")).await;
    let mut document = crate::api::fixture::nevsky();
    document["rules"]["longest_slots"] = 5.into();
    let call = crate::api::fixture::put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let changed = app.send(call.json(&document)).await;
    assert!(changed.status.is_success(), "{changed:?}");
    cancel(&app, &anna, &booked.body["id"]).await;
    assert_eq!(active(&app, &boris).await.len(), 0, "passed over until placed anew");
    app.service.resolve_waitlists().await;
    assert_eq!(active(&app, &boris).await.len(), 1);
}

#[tokio::test]
async fn nobody_waits_for_a_time_at_which_the_space_is_closed_now() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desk = &app.desks().await[0];
    app.book(&anna, desk, "12:00", "13:00").await;
    let waits = wait(&app, &boris, &wish(desk, "12:00", "13:00")).await;
    assert_eq!(waits.status, StatusCode::CREATED, "{waits:?}");
    let mut document = crate::api::fixture::nevsky();
    document["closures"] = json!([{"date": at("12:00")[..10], "reason": "Repairs"}]);
    let call = crate::api::fixture::put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let changed = app.send(call.json(&document)).await;
    assert!(changed.status.is_success(), "{changed:?}");
    app.service.resolve_waitlists().await;
    let left = app.send(get("/api/v1/waitlist").token(&boris)).await;
    assert_eq!(left.body["items"], json!([]), "told at once, not at noon");
    assert_eq!(active(&app, &anna).await.len(), 1, "what is booked stands");
}

/// A list of a space whose time zone this node does not know, as where another release leads by
/// now.
#[tokio::test]
async fn entry_that_this_node_cannot_resolve_keeps_waiting() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desk = &app.desks().await[0];
    app.book(&anna, desk, "12:00", "13:00").await;
    wait(&app, &boris, &wish(desk, "12:00", "13:00")).await;
    let space = space_of(&app);
    let known = space.details.clone();
    for (time_zone, waits) in [("Mars/Olympus", 1), ("Europe/Moscow", 1)] {
        let mut details = known.clone();
        details.time_zone = time_zone.parse().expect("the form of a time zone");
        details.rules.longest_slots = Some(5 + waits);
        propose(
            &app,
            Command::PutSpace { space: Some(space.id), details, expected_revision: None },
        )
        .await;
        app.service.resolve_waitlists().await;
        let waiting = app.send(get("/api/v1/waitlist").token(&boris)).await;
        assert_eq!(
            waiting.body["items"].as_array().map(Vec::len),
            Some(usize::from(waits)),
            "{time_zone}: {waiting:?}"
        );
    }
    let outdated = app.look(|store| query::outdated_lists(store).len());
    assert_eq!(outdated, 0, "placed as soon as it could be");
}

fn space_of(app: &Fixture) -> Space {
    let nevsky = app.look(|store| query::space_by_id_or_slug(store, "nevsky"));
    nevsky.expect("the space is there")
}

/// Proposes what no call of this node's would.
async fn propose(app: &Fixture, command: Command) {
    let revision = space_of(app).schedule_revision;
    let key = [u8::try_from(revision).expect("few revisions"); 16];
    let envelope = Envelope {
        step: Default::default(),
        month: Default::default(),
        timing: Default::default(),
        max_amount: Default::default(),
        dedup: DedupKey::Node(key),
        fingerprint: Fingerprint::of(&[]),
        actor: Actor::Operator,
        command,
        draw: None,
    };
    let bytes = envelope.encode().into();
    let deadline = std::time::Duration::from_secs(1);
    let decided = app.replica.propose(bytes, deadline, "test").await;
    decided.expect("it is decided");
    assert_eq!(space_of(app).schedule_revision, revision + 1);
}
