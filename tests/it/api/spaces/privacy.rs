//! Tests of private spaces, of the list of people, and of users who may not be booked for.

use std::assert_matches;

use axum::http::StatusCode;
use mesto_service::use_cases::StreamItem;
use mesto_service::{Consistency, Viewer};
use serde_json::{Value, json};

use crate::api::fixture::{
    Fixture, OPERATOR, Response, TOMORROW, at, delete, get, nevsky, patch, post, put,
};

const SPACE: &str = "/api/v1/admin/spaces/nevsky";

async fn set_visibility(app: &Fixture, visibility: &str) -> Response {
    app.send(patch(SPACE).token(OPERATOR).json(&json!({"visibility": visibility}))).await
}

async fn change_me(app: &Fixture, token: &str, change: &Value) -> Response {
    app.send(patch("/api/v1/me").token(token).json(change)).await
}

#[tokio::test]
async fn members_use_a_private_space_like_any_other() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    set_visibility(&app, "members").await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let free = format!("/api/v1/spaces/nevsky/availability?date={TOMORROW}");
    for token in [&*anna, OPERATOR] {
        let free = app.send(get(&free).token(token)).await;
        assert_eq!(free.header("cache-control"), "private, no-cache", "{free:?}");
        let list = app.send(get("/api/v1/spaces").token(token)).await;
        assert_eq!(list.body["items"][0]["visibility"], "members");
    }
    assert_eq!(app.book(&anna, &desks[0], "10:00", "11:00").await.status, 201);
    for (path, body) in [
        ("waitlist", json!({"desk": desks[0], "starts_at": at("10:00"), "ends_at": at("11:00")})),
        ("bookings/group", json!({"seats": [{"desk": desks[1]}], "starts_at": at("12:00")})),
    ] {
        let made = app.send(post(&format!("/api/v1/{path}")).token(&boris).json(&body)).await;
        assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    }
    let all = app.send(get("/api/v1/admin/bookings?space=nevsky").token(OPERATOR)).await;
    assert_eq!(all.body["items"].as_array().map(Vec::len), Some(2), "{all:?}");
    let feed = app.send(post("/api/v1/me/calendar-token").token(&anna)).await;
    let feed = app.send(get(feed.body["path"].as_str().expect("a path"))).await;
    assert!(feed.text.contains("Nevsky"), "{feed:?}");

    app.clock.advance_ms(25 * 3_600_000);
    let anna = app.access("anna@example.com").await;
    let running = app.send(get("/api/v1/bookings").token(&anna)).await.body;
    let running =
        format!("/api/v1/bookings/{}", running["items"][0]["id"].as_str().expect("an id"));
    for call in
        [patch(&running).json(&json!({"ends_at": at("12:00")})), post(&format!("{running}/end"))]
    {
        let changed = app.send(call.token(&anna)).await;
        assert_eq!(changed.status, StatusCode::OK, "{changed:?}");
    }

    for (scope, status) in [("read", 200), ("book", 404)] {
        let wanted = json!({"name": scope, "scopes": [scope]});
        let made = app.send(post("/api/v1/me/tokens").token(&anna).json(&wanted)).await;
        let token = made.body["token"].as_str().expect("a token");
        assert_eq!(app.send(get(&free).token(token)).await.status, status, "{scope}");
    }
}

#[tokio::test]
async fn a_document_without_visibility_keeps_it_and_an_export_carries_it() {
    let app = Fixture::with_space().await;
    set_visibility(&app, "members").await;
    let mut document = nevsky();
    document.as_object_mut().expect("an object").remove("visibility");
    let again = app.send(put(SPACE).token(OPERATOR).json(&document)).await;
    assert_eq!(again.body["visibility"], "members");
    set_visibility(&app, "public").await;
    let again = app.send(put(SPACE).token(OPERATOR).json(&document)).await;
    assert_eq!(again.body["visibility"], "public");
    set_visibility(&app, "members").await;
    let export = app.send(get(&format!("{SPACE}/export")).token(OPERATOR)).await;
    assert_eq!(export.body["visibility"], "members");
    set_visibility(&app, "secret").await.is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn pages_of_the_list_do_not_betray_private_spaces() {
    let app = Fixture::new();
    for (slug, visibility) in [
        ("a", "members"),
        ("b", "public"),
        ("c", "members"),
        ("d", "members"),
        ("e", "public"),
        ("f", "members"),
    ] {
        let mut document = nevsky();
        (document["slug"], document["visibility"]) = (slug.into(), visibility.into());
        let made = app.send(post("/api/v1/admin/spaces").token(OPERATOR).json(&document)).await;
        assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    }
    let first = app.send(get("/api/v1/spaces?limit=1")).await.body;
    assert_eq!(
        (&first["items"][0]["slug"], &first["next_cursor"]),
        (&json!("b"), &first["items"][0]["id"])
    );
    let cursor = first["next_cursor"].as_str().expect("a cursor");
    let last = app.send(get(&format!("/api/v1/spaces?limit=1&cursor={cursor}"))).await.body;
    assert_eq!((&last["items"][0]["slug"], &last["next_cursor"]), (&json!("e"), &Value::Null));
}

#[tokio::test]
async fn an_open_stream_ends_when_its_viewer_may_no_longer_see_the_space() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let caller = app.service.authenticate(&anna).await.expect("a caller");
    let follow = |viewer| app.service.follow(viewer, "nevsky", None, Consistency::Linearizable);
    let mut stranger = follow(Viewer::Anonymous).await.expect("a stream");
    let mut member = follow(Viewer::User(caller)).await.expect("a stream");
    for stream in [&mut stranger, &mut member] {
        assert_matches!(stream.next().await, Some(StreamItem::Ready { .. }));
    }
    set_visibility(&app, "members").await;
    assert_eq!(stranger.next().await, None);
    assert_matches!(member.next().await, Some(StreamItem::Change(_)));

    app.send(delete("/api/v1/sessions/current").token(&anna)).await;
    app.book(&boris, &desks[0], "10:00", "11:00").await;
    assert_eq!(member.next().await, None);
}

#[tokio::test]
async fn only_those_who_agreed_are_listed_and_never_by_address() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let mut tokens = Vec::new();
    for (desk, (user, change)) in desks.iter().zip([
        ("anna", json!({"display_name": "Anna", "show_on_plan": true})),
        ("boris", json!({"display_name": "Boris"})),
        ("nameless", json!({"show_on_plan": true})),
    ]) {
        let token = app.member(&format!("{user}@example.com")).await;
        let me = change_me(&app, &token, &change).await.body;
        assert_eq!(me["show_on_plan"], user != "boris", "{me}");
        assert_eq!(me["bookable_by_others"], true, "{me}");
        app.book(&token, desk, "10:00", "12:00").await;
        tokens.push(token);
    }
    let people = |query: &str| {
        app.send(get(&format!("/api/v1/spaces/nevsky/people{query}")).token(&tokens[1]))
    };
    let tomorrow = format!("?date={TOMORROW}");
    let listed = people(&tomorrow).await;
    let hall = &listed.body["items"][0]["hall"];
    let anna = json!({"name": "Anna", "desk": desks[0], "desk_label": "A-1", "hall": hall, "starts_at": at("10:00"), "ends_at": at("12:00")});
    assert_eq!(listed.body, json!({"date": TOMORROW, "items": [anna], "next_cursor": null}));
    assert_eq!(
        people("").await.body,
        json!({"date": "2026-03-02", "items": [], "next_cursor": null})
    );
    people("?date=soon").await.is_problem(400, "invalid_query");

    let me = change_me(&app, &tokens[0], &json!({"show_on_plan": false})).await;
    assert_eq!(me.body["display_name"], "Anna");
    assert_eq!(people(&tomorrow).await.body["items"], json!([]));
}

#[tokio::test]
async fn a_user_who_may_not_be_booked_for_is_unknown_to_members() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let staff = app.front_desk("desk@example.com", "nevsky").await;
    change_me(&app, &anna, &json!({"bookable_by_others": false})).await;
    // Not even a conflict with her own booking may show.
    app.book(&anna, &desks[3], "10:00", "11:00").await;
    let group = |email: &str, from: &str| json!({"seats": [{"desk": desks[0], "email": email}], "starts_at": at(from)});
    let asks = |email: &str| {
        let one = json!({"desk": desks[0], "user": email, "starts_at": at("10:00"), "ends_at": at("11:00")});
        let mut series = one.clone();
        (series["every"], series["until"]) = ("day".into(), "2026-03-04".into());
        [
            ("bookings/group", group(email, "10:00")),
            (
                "bookings/check",
                json!({"desk": desks[0], "user": email, "intervals": [{"starts_at": at("10:00")}]}),
            ),
            ("bookings/series", series),
            ("bookings", one.clone()),
            ("waitlist", one),
        ]
    };
    for ((path, hers), (_, unknown)) in
        asks("anna@example.com").into_iter().zip(asks("nobody@example.com"))
    {
        let call = post(&format!("/api/v1/{path}")).token(&boris).header("x-request-id", "same");
        let hers = app.send(call.clone().json(&hers)).await;
        assert!([403, 409].contains(&hers.status.as_u16()), "{path}: {hers:?}");
        assert_eq!(hers.text, app.send(call.json(&unknown)).await.text, "{path}");
    }
    for (token, from) in [(&staff, "14:00"), (&anna, "15:00")] {
        let made =
            post("/api/v1/bookings/group").token(token).json(&group("anna@example.com", from));
        assert_eq!(app.send(made).await.status, StatusCode::CREATED);
    }
}

#[tokio::test]
async fn privacy_and_removal_wait_for_format_7() {
    let app = Fixture::new();
    app.replica.set_format(6);
    app.create_space().await;
    let anna = app.member("anna@example.com").await;
    assert_eq!(set_visibility(&app, "public").await.status, StatusCode::OK);
    for response in [
        set_visibility(&app, "members").await,
        change_me(&app, &anna, &json!({"show_on_plan": true})).await,
        app.send(delete(SPACE).token(OPERATOR)).await,
    ] {
        response.is_problem(409, "upgrade_pending");
    }
}
