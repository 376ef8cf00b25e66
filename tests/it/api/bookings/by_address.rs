//! Tests of naming a user by email address wherever an id is taken.

use axum::http::StatusCode;
use serde_json::{Value, json};

use crate::api::{
    accounts::credentials::turn_on,
    fixture::{Fixture, OPERATOR, at, delete, get, post},
};

const ANNA: &str = "anna@example.com";

/// A series, a waitlist entry of each kind, and a dry run for `user`.
async fn requests(app: &Fixture, user: &str) -> Vec<(&'static str, Value)> {
    let space = app.send(get("/api/v1/spaces/nevsky")).await.body;
    let hall = &space["halls"][0];
    let desk = &hall["desks"][0]["id"];
    let zone = &hall["desks"][0]["zone"];
    let wait = |kind: &str, id: &Value, hour: &str| {
        let body = json!({kind: id, "features": ["monitor"], "starts_at": at(hour), "user": user});
        ("/api/v1/waitlist", body)
    };
    vec![
        (
            "/api/v1/bookings/series",
            json!({"desk": desk, "starts_at": at("09:00"), "every": "day", "until": "2026-03-04", "user": user}),
        ),
        wait("desk", desk, "12:00"),
        wait("zone", zone, "13:00"),
        wait("hall", &hall["id"], "14:00"),
        (
            "/api/v1/bookings/check",
            json!({"desk": desk, "intervals": [{"starts_at": at("09:00")}], "user": user}),
        ),
    ]
}

#[tokio::test]
async fn a_series_a_waitlist_entry_and_a_dry_run_take_an_address() {
    let app = Fixture::with_space().await;
    let anna = app.member(ANNA).await;
    let id = app.send(get("/api/v1/me").token(&anna)).await.body["id"].take();
    let staff = app.front_desk("staff@example.com", "nevsky").await;
    for (number, desk) in app.desks().await.iter().take(2).enumerate() {
        let other = app.member(&format!("other{number}@example.com")).await;
        let booked = app.book(&other, desk, "12:00", "15:00").await;
        assert_eq!(booked.status, StatusCode::CREATED);
    }
    let mut writes = requests(&app, "Anna@Example.com").await;
    let (check, question) = writes.pop().expect("the dry run");
    let send = async |number: usize| {
        let (path, body) = &writes[number];
        let call = post(path).token(&staff).key(&number.to_string());
        let response = app.send(call.json(body)).await;
        assert_eq!(response.status, StatusCode::CREATED, "{response:?}");
        assert_eq!(response.body["user"], id);
        response.body["id"].clone()
    };
    let mut made = Vec::new();
    for number in 0..writes.len() {
        made.push(send(number).await);
    }
    let checked = app.send(post(check).token(&staff).json(&question)).await;
    assert!(checked.text.contains("user_already_booked"), "{checked:?}");

    // A retry gets the first response, although nobody has the address any more.
    let erased = app.send(delete("/api/v1/me").token(&anna)).await;
    assert_eq!(erased.status, StatusCode::NO_CONTENT, "{erased:?}");
    for (number, first) in made.iter().enumerate() {
        assert_eq!(send(number).await, *first);
    }
}

#[tokio::test]
async fn only_staff_learn_whether_an_address_has_an_account() {
    let app = Fixture::with_space().await;
    app.register(ANNA).await;
    let member = app.member("member@example.com").await;
    let admin = app.admin("admin@example.com").await;
    for (token, user, status, code) in [
        (&member, ANNA, 403, "forbidden"),
        (&member, "nobody@example.com", 403, "forbidden"),
        (&admin, "nobody@example.com", 404, "not_found"),
        (&admin, "no@body@", 422, "invalid_fields"),
    ] {
        for (path, body) in requests(&app, user).await {
            let response = app.send(post(path).token(token).json(&body)).await;
            response.is_problem(status, code);
        }
    }
}

#[tokio::test]
async fn a_second_factor_is_removed_by_address() {
    let app = Fixture::new();
    turn_on(&app, &app.member(ANNA).await).await;
    let remove = |user: &str| delete(&format!("/api/v1/admin/users/{user}/totp")).token(OPERATOR);
    assert_eq!(app.send(remove(ANNA)).await.status, StatusCode::NO_CONTENT);
    app.sign_in(ANNA).await;
    let unknown = app.send(remove("nobody@example.com")).await;
    unknown.is_problem(404, "not_found");
}
