//! Tests of removing and restoring spaces, halls and desks through the API.

use axum::http::StatusCode;
use serde_json::{Value, json};

use crate::{
    api::fixture::{
        Call, Fixture, OPERATOR, Response, TOMORROW, at, delete, get, nevsky, patch, post, put,
    },
    pages::{admin::admin, browser::Browser},
};

const SPACE: &str = "/api/v1/admin/spaces/nevsky";

async fn operate(app: &Fixture, call: Call) -> Response {
    app.send(call.token(OPERATOR)).await
}

fn removed(result: &str, bookings_cancelled: u32) -> Value {
    json!({"result": result, "bookings_cancelled": bookings_cancelled})
}

#[tokio::test]
async fn a_space_without_bookings_is_gone_and_nothing_that_named_it_fails() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    let staff = app.front_desk("desk@example.com", "nevsky").await;
    let block = json!({"desks": desks, "starts_at": at("10:00"), "ends_at": at("12:00")});
    let block = post(&format!("{SPACE}/blocks")).key("block").json(&block);
    let invite =
        post("/api/v1/admin/invites").json(&json!({"role": "front_desk", "space": "nevsky"}));
    let hook = post("/api/v1/admin/webhooks")
        .json(&json!({"url": "http://127.0.0.1:9/", "space": "nevsky"}));
    let mut made = Vec::new();
    for call in [block.clone(), invite, hook] {
        made.push(operate(&app, call).await);
    }
    let wait = json!({"desk": desks[0], "starts_at": at("10:00"), "ends_at": at("11:00")});
    made.push(app.send(post("/api/v1/waitlist").token(&anna).json(&wait)).await);
    assert!(made.iter().all(|it| it.status == StatusCode::CREATED), "{made:?}");

    for _ in 0..2 {
        assert_eq!(operate(&app, delete(SPACE).key("k")).await.body, removed("deleted", 0));
    }
    operate(&app, delete(SPACE)).await.is_problem(404, "not_found");
    operate(&app, block).await.is_problem(404, "not_found");
    assert_eq!(app.send(get("/api/v1/waitlist").token(&anna)).await.body["items"], json!([]));
    assert_eq!(app.send(get("/api/v1/me").token(&staff)).await.body["role"], "member");
    let late = json!({"email": "late@example.com", "password": "a long password", "invite": made[1].body["token"]});
    assert_eq!(app.send(post("/api/v1/users").json(&late)).await.body["code"], "invite_invalid");
    for list in ["audit", "audit/proof", "webhooks", "invites", "users", "outbox"] {
        let response = operate(&app, get(&format!("/api/v1/admin/{list}"))).await;
        assert_eq!(response.status, StatusCode::OK, "{list}: {response:?}");
    }
    let mut root = admin(&app).await;
    for page in ["audit", "webhooks", "invites", "users", "bookings", "spaces"] {
        assert_eq!(root.open(&format!("/admin/{page}")).await.status, StatusCode::OK, "{page}");
    }
    app.create_space().await;
}

#[tokio::test]
async fn bookings_ahead_refuse_until_told_and_the_desk_is_archived() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    let booking = app.book(&anna, &desks[0], "10:00", "12:00").await.body["id"].clone();
    let desk = format!("/api/v1/admin/desks/{}", desks[0]);
    let before = app.state();
    for path in [&desk, &format!("{SPACE}/halls/Main"), SPACE] {
        let refused = operate(&app, delete(path)).await;
        refused.is_problem(409, "bookings_ahead");
        assert_eq!(refused.body["bookings"][0]["booking"], booking);
    }
    assert_eq!(app.state(), before);

    let cancel = json!({"cancel_bookings": true, "notice": "The desk is broken"});
    assert_eq!(operate(&app, delete(&desk).json(&cancel)).await.body, removed("archived", 1));
    let mine = app.send(get("/api/v1/bookings").token(&anna)).await;
    assert!(mine.text.contains("A-1") && mine.text.contains("The desk is broken"), "{mine:?}");
    assert_eq!(app.desks().await, desks[1..]);
    let free = app.send(get(&format!("/api/v1/spaces/nevsky/availability?date={TOMORROW}"))).await;
    assert!(!free.text.contains(&desks[0]));
    app.book(&anna, &desks[0], "14:00", "15:00").await.is_problem(409, "desk_inactive");
    let wait = json!({"desk": desks[0], "starts_at": at("10:00"), "ends_at": at("11:00")});
    app.send(post("/api/v1/waitlist").token(&anna).json(&wait)).await.is_problem(404, "not_found");
    operate(&app, put(SPACE).json(&nevsky())).await.is_problem(409, "archived");
    operate(&app, patch(&desk).json(&json!({"active": true}))).await.is_problem(409, "archived");
    let archived = operate(&app, get(&format!("{SPACE}/archived"))).await;
    assert_eq!(archived.body, json!({"halls": [], "desks": [{"id": desks[0], "name": "A-1"}]}));

    assert_eq!(operate(&app, post(&format!("{desk}/restore"))).await.status, 204);
    assert_eq!(app.book(&anna, &desks[0], "14:00", "15:00").await.status, 201);
}

#[tokio::test]
async fn an_archived_space_keeps_its_history_and_statistics() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    let booking = app.book(&anna, &desks[0], "10:00", "12:00").await.body;
    app.clock.advance_ms(31 * 24 * 3_600_000);
    let anna = app.access("anna@example.com").await;
    let reads = || async {
        let mut statistics =
            operate(&app, get(&format!("{SPACE}/analytics?from=2026-03&to=2026-03"))).await;
        assert_eq!(statistics.status, StatusCode::OK, "{statistics:?}");
        statistics.body["space"].take();
        (statistics.body, app.send(get("/api/v1/bookings").token(&anna)).await.body)
    };
    let before = reads().await;
    for path in [&format!("{SPACE}/halls/Main"), SPACE] {
        assert_eq!(operate(&app, delete(path)).await.body, removed("archived", 0));
    }
    assert_eq!(reads().await, before);
    assert_eq!(app.send(get("/api/v1/spaces").token(&anna)).await.body["items"], json!([]));
    for path in ["", "/people", "/events", "/availability?date=2026-03-05"] {
        app.send(get(&format!("/api/v1/spaces/nevsky{path}")).token(&anna))
            .await
            .is_problem(404, "not_found");
    }
    assert_eq!(operate(&app, get("/api/v1/admin/spaces")).await.body["items"][0]["archived"], true);
    let mut root = admin(&app).await;
    for page in [
        "spaces/nevsky",
        "spaces/nevsky/halls/Main",
        "spaces/nevsky/statistics",
        "bookings?space=nevsky",
    ] {
        assert_eq!(root.open(&format!("/admin/{page}")).await.status, StatusCode::OK, "{page}");
    }

    let mut browser = Browser::signed_in_as(&app, "anna@example.com").await;
    let id = booking["id"].as_str().expect("an id");
    for page in ["/", "/find", "/bookings", &format!("/bookings/{id}")] {
        assert_eq!(browser.open(page).await.status, StatusCode::OK, "{page}");
    }

    operate(&app, post(&format!("/api/v1/admin/desks/{}/restore", desks[0])))
        .await
        .is_problem(409, "archived");
    for path in [&format!("{SPACE}/halls/Main"), SPACE] {
        assert_eq!(operate(&app, post(&format!("{path}/restore"))).await.status, 204);
    }
    assert_eq!(app.desks().await, desks);
}

#[tokio::test]
async fn names_of_deleted_halls_and_desks_are_free_but_a_desk_that_was_left_is_archived() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    let booking = app.book(&anna, &desks[0], "10:00", "12:00").await;
    let moved = patch(booking.header("location")).token(&anna).json(&json!({"desk": desks[1]}));
    assert_eq!(app.send(moved).await.status, StatusCode::OK);
    let desk = |number: usize| format!("/api/v1/admin/desks/{}", desks[number]);
    for path in [desk(2), format!("{SPACE}/halls/Attic")] {
        assert_eq!(operate(&app, delete(&path)).await.body, removed("deleted", 0));
        operate(&app, get(&path)).await.is_problem(404, "not_found");
    }
    let again = operate(&app, put(SPACE).json(&nevsky())).await;
    assert_eq!(again.body["halls"][1]["name"], "Attic", "{again:?}");
    assert!(!app.desks().await.contains(&desks[2]) && app.desks().await.len() == 4);
    assert_eq!(operate(&app, delete(&desk(0))).await.body, removed("archived", 0));
}

#[tokio::test]
async fn a_running_booking_at_an_archived_desk_runs_on_but_no_longer() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    let booking = app.book(&anna, &desks[0], "10:00", "13:00").await;
    app.clock.advance_ms(25 * 3_600_000);
    let anna = app.access("anna@example.com").await;
    let desk = delete(&format!("/api/v1/admin/desks/{}", desks[0]));
    operate(&app, desk.clone()).await.is_problem(409, "bookings_ahead");
    let told = desk.json(&json!({"cancel_bookings": true}));
    assert_eq!(operate(&app, told).await.body, removed("archived", 0));
    let change = patch(booking.header("location")).token(&anna);
    let longer = app.send(change.clone().json(&json!({"ends_at": at("14:00")}))).await;
    longer.is_problem(409, "desk_inactive");
    let moved = app.send(change.json(&json!({"desk": desks[1]}))).await;
    assert_eq!(moved.status, StatusCode::OK, "{moved:?}");
}
