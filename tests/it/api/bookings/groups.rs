//! Tests of group bookings.

use axum::http::StatusCode;
use mesto_service::shared::Fault;
use serde_json::{Value, json};

use crate::api::fixture::{Call, Fixture, OPERATOR, Response, at, get, nevsky, patch, post, put};

const GROUP: &str = "/api/v1/bookings/group";

/// A request for these desks, each for whom the address says; none is oneself.
fn seats(from: &str, to: &str, seats: &[(&str, Option<&str>)]) -> Value {
    let seats = seats.iter().map(|(desk, email)| match email {
        Some(email) => json!({"desk": desk, "email": email}),
        None => json!({"desk": desk}),
    });
    json!({"starts_at": at(from), "ends_at": at(to), "seats": seats.collect::<Vec<_>>()})
}

fn group(token: &str, body: &Value) -> Call {
    post(GROUP).token(token).json(body)
}

/// The conflicts of a refusal: number of the seat, and code.
fn conflicts(response: &Response) -> Vec<(u64, String)> {
    response.is_problem(409, "conflicts");
    let conflicts = response.body["conflicts"].as_array().expect("conflicts");
    let code = |conflict: &Value| conflict["code"].as_str().expect("a code").to_owned();
    let seat = |conflict: &Value| conflict["seat"].as_u64().expect("a number");
    conflicts.iter().map(|it| (seat(it), code(it))).collect()
}

fn pairs(expected: &[(u64, &str)]) -> Vec<(u64, String)> {
    expected.iter().map(|(n, code)| (*n, (*code).to_owned())).collect()
}

fn id(value: &Value) -> &str {
    value["id"].as_str().expect("an id")
}

#[tokio::test]
async fn all_seats_are_booked_and_each_is_its_own_users() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let body =
        seats("10:00", "12:00", &[(&desks[0], None), (&desks[1], Some("Boris@Example.com"))]);
    let made = app.send(group(&anna, &body)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let uri = format!("/api/v1/bookings/groups/{}", id(&made.body));
    assert_eq!(made.header("location"), uri);
    let bookings = made.body["bookings"].as_array().expect("bookings");
    assert_eq!(bookings.len(), 2);
    for (booking, label) in bookings.iter().zip(["A-1", "A-2"]) {
        assert_eq!((&booking["group"], &booking["series"]), (&made.body["id"], &Value::Null));
        assert_eq!((&booking["desk_label"], &booking["status"]), (&json!(label), &json!("active")));
        assert_eq!(
            (&booking["starts_at"], &booking["ends_at"]),
            (&json!(at("10:00")), &json!(at("12:00")))
        );
        assert_eq!(booking["index"].as_u64(), Some(made.index()));
    }
    assert_eq!(made.body["organiser"], bookings[0]["user"]);
    assert_ne!(made.body["organiser"], bookings[1]["user"]);

    // The guest's booking is the guest's, and nobody else's; the group is the organiser's.
    let one = format!("/api/v1/bookings/{}", id(&bookings[1]));
    let hers = app.send(get(&one).token(&anna)).await;
    hers.is_problem(404, "not_found");
    let his = app.send(get(&one).token(&boris)).await;
    assert_eq!(his.body["group"], made.body["id"], "{his:?}");
    app.send(get(&uri).token(&boris)).await.is_problem(404, "not_found");
    let admin = app.admin("root@example.com").await;
    for token in [&anna, &admin] {
        assert_eq!(app.send(get(&uri).token(token)).await.body, made.body);
    }
    let local = app.send(get(&format!("{uri}?consistency=local")).token(&anna)).await;
    assert_eq!(local.body, made.body);

    let title = json!({"title": "Interview"});
    let titled = app.send(patch(&one).token(&boris).json(&title)).await;
    assert_eq!(titled.body["title"], "Interview");
    for (token, title) in [(&anna, Value::Null), (&admin, json!("Interview"))] {
        let shown = app.send(get(&uri).token(token)).await;
        assert_eq!(shown.body["bookings"][1]["title"], title);
    }

    // An end that is left out is that of the slot.
    let body = json!({"starts_at": at("15:00"), "seats": [{"desk": desks[3]}]});
    let short = app.send(group(&anna, &body)).await;
    assert_eq!(short.body["bookings"][0]["ends_at"], at("16:00"), "{short:?}");
}

#[tokio::test]
async fn refused_group_lists_every_conflict_and_books_nothing() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let space = app.send(get("/api/v1/spaces/nevsky")).await.body;
    let attic = id(&space["halls"][1]["desks"][0]).to_owned();
    app.book(&boris, &desks[0], "10:00", "11:00").await;
    let state = app.state();
    let before = app.replica.digest();
    let body = seats(
        "10:00",
        "12:00",
        &[
            (&desks[0], None),
            (&desks[1], None),
            (&desks[2], Some("boris@example.com")),
            (&desks[2], Some("nobody@example.com")),
            ("dsk_0000000000000", Some("boris@example.com")),
            (&attic, Some("anna@example.com")),
        ],
    );
    let refused = app.send(group(&anna, &body)).await;
    assert_eq!(
        conflicts(&refused),
        pairs(&[
            (0, "slot_taken"),
            (2, "user_already_booked"),
            (3, "not_found"),
            (4, "not_found"),
            (5, "already_in_request"),
        ])
    );
    let listed = &refused.body["conflicts"];
    assert_eq!(listed[0]["desk"], desks[0]);
    assert_eq!(
        (&listed[0]["starts_at"], &listed[0]["ends_at"]),
        (&json!(at("10:00")), &json!(at("12:00")))
    );
    assert_eq!(listed[0]["taken"]["starts_at"], "2026-03-03T07:00:00Z");
    // A desk that the group already requests is not an alternative, so only A-4 of the four is
    // left.
    assert_eq!(listed[0]["alternatives"], json!([{"desk": desks[3], "label": "A-4"}]));
    // The response does not identify another user's bookings.
    assert!(listed[1].get("booking").is_none(), "{refused:?}");
    assert_eq!(listed[4]["other"], 1);
    assert!(listed[2]["detail"].as_str().is_some_and(|why| why.contains("user")));
    assert_eq!(
        (&refused.body["retryable"], &refused.body["outcome"]),
        (&json!(false), &json!("not_applied"))
    );
    assert_eq!(app.state(), state);
    assert_ne!(app.replica.digest(), before, "the refusal is remembered");

    // Without what was in the way it is had.
    let body =
        seats("10:00", "12:00", &[(&desks[3], None), (&desks[1], Some("boris@example.com"))]);
    let refused = app.send(group(&anna, &body)).await;
    assert_eq!(conflicts(&refused), pairs(&[(1, "user_already_booked")]));
    let body =
        seats("12:00", "13:00", &[(&desks[3], None), (&desks[1], Some("boris@example.com"))]);
    let made = app.send(group(&anna, &body)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    // Nobody sits at two desks, whichever they are; of two people who are to have one, the other
    // may have another.
    let body = seats(
        "16:00",
        "17:00",
        &[(&desks[0], None), (&desks[1], None), (&desks[0], Some("boris@example.com"))],
    );
    let refused = app.send(group(&anna, &body)).await;
    assert_eq!(conflicts(&refused), pairs(&[(1, "already_in_request"), (2, "already_in_request")]));
    let listed = &refused.body["conflicts"];
    assert_eq!(listed[0]["alternatives"], json!([]));
    assert_eq!(listed[1]["alternatives"][0]["label"], "A-3");
    let nowhere = seats("12:00", "13:00", &[("dsk_0000000000000", None)]);
    app.send(group(&anna, &nowhere)).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn a_zones_rules_hold_of_its_seats_only() {
    let app = Fixture::new();
    let mut document = nevsky();
    let day = json!([["12:00", "22:00"]]);
    document["halls"][0]["zones"][0]["rules"] =
        json!({"longest_slots": 1, "opening_hours": {"tue": day}});
    let document = put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&document);
    app.send(document).await;
    let anna = app.member("anna@example.com").await;
    app.member("boris@example.com").await;
    let desks = app.desks().await;
    let pair = [(desks[0].as_str(), None), (desks[2].as_str(), Some("boris@example.com"))];
    let refused = app.send(group(&anna, &seats("10:00", "11:00", &pair))).await;
    assert_eq!(conflicts(&refused), pairs(&[(0, "outside_opening_hours")]));
    let refused = app.send(group(&anna, &seats("12:00", "14:00", &pair))).await;
    assert_eq!(conflicts(&refused), pairs(&[(0, "too_long")]));
    let made = app.send(group(&anna, &seats("12:00", "13:00", &pair))).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
}

#[tokio::test]
async fn organiser_cancels_remaining_seats_and_a_retry_gets_the_first_response() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let body =
        seats("10:00", "12:00", &[(&desks[0], None), (&desks[1], Some("boris@example.com"))]);
    let call = group(&anna, &body).key("together");
    let made = app.send(call.clone()).await;
    let uri = format!("/api/v1/bookings/groups/{}", id(&made.body));
    let his = id(&made.body["bookings"][1]).to_owned();
    let moved = patch(&format!("/api/v1/bookings/{his}")).json(&json!({"desk": desks[2]}));
    assert_eq!(app.send(moved.token(&boris)).await.status, StatusCode::OK);

    let cancel = || post(&format!("{uri}/cancel"));
    app.send(cancel().token(&boris)).await.is_problem(404, "not_found");
    let cancelled = app.send(cancel().token(&anna).key("apart")).await;
    assert_eq!(cancelled.status, StatusCode::OK, "{cancelled:?}");
    let bookings = cancelled.body["bookings"].as_array().expect("bookings");
    assert!(bookings.iter().all(|booking| booking["status"] == "cancelled"));
    assert_eq!((&bookings[0]["version"], &bookings[1]["version"]), (&json!(2), &json!(3)));
    let free = app.book(&boris, &desks[0], "10:00", "12:00").await;
    assert_eq!(free.status, StatusCode::CREATED, "{free:?}");

    for _ in 0..2 {
        let again = app.send(call.clone()).await;
        assert_eq!((again.status, &again.body), (StatusCode::CREATED, &made.body));
        assert_eq!(again.index(), made.index());
        let again = app.send(cancel().token(&anna).key("apart")).await;
        assert_eq!(again.body, cancelled.body);
    }
    let other = seats("10:00", "11:00", &[(&desks[0], None)]);
    let reused = app.send(group(&anna, &other).key("together")).await;
    reused.is_problem(422, "idempotency_key_reused");
}

#[tokio::test]
async fn refused_group_gets_the_same_refusal_on_retry() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let taken = app.book(&boris, &desks[0], "10:00", "11:00").await;
    let call = group(&anna, &seats("10:00", "11:00", &[(&desks[0], None)])).key("once");
    let refused = app.send(call.clone()).await;
    let cancel = post(&format!("/api/v1/bookings/{}/cancel", id(&taken.body)));
    app.send(cancel.token(&boris)).await;
    let again = app.send(call).await;
    assert_eq!(conflicts(&again), conflicts(&refused));
    app.fail(Some(Fault::NoLeader));
    let unheard = app.send(group(&anna, &seats("10:00", "11:00", &[(&desks[0], None)]))).await;
    unheard.is_problem(503, "no_leader");
}

#[tokio::test]
async fn invalid_group_names_its_errors() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let one = json!({"desk": desks[0]});
    let body = |seats: Value| json!({"starts_at": at("10:00"), "seats": seats});
    for (body, pointer, code) in [
        (body(json!([])), "/seats", "out_of_range"),
        (body(json!(vec![one.clone(); 21])), "/seats", "out_of_range"),
        (body(json!([one, {"desk": "A-1"}])), "/seats/1/desk", "malformed"),
        (body(json!([{"desk": desks[0], "email": "boris"}])), "/seats/0/email", "malformed"),
        (
            body(json!([{"desk": desks[0], "user": "usr_0000000000000"}])),
            "/seats/0/user",
            "unknown_field",
        ),
        (json!({"starts_at": "noon", "seats": [one]}), "/starts_at", "malformed"),
        (
            json!({"starts_at": at("10:00"), "ends_at": at("10:00"), "seats": [one]}),
            "/ends_at",
            "out_of_range",
        ),
    ] {
        let refused = app.send(group(&anna, &body)).await;
        refused.is_problem(422, "invalid_fields");
        let error = &refused.body["errors"][0];
        assert_eq!(
            (error["pointer"].as_str(), error["code"].as_str()),
            (Some(pointer), Some(code)),
            "{refused:?}"
        );
    }
    let nobody = app.send(post(GROUP).json(&body(json!([one])))).await;
    nobody.is_problem(401, "unauthenticated");
    for uri in ["groups/grp_0000000000000", "groups/nonsense", "groups/srs_0000000000000"] {
        let missing = app.send(get(&format!("/api/v1/bookings/{uri}")).token(&anna)).await;
        missing.is_problem(404, "not_found");
        let missing = app.send(post(&format!("/api/v1/bookings/{uri}/cancel")).token(&anna)).await;
        missing.is_problem(404, "not_found");
    }
}

#[tokio::test]
async fn a_refusal_tells_neither_whose_a_desk_is_nor_a_colleagues_limit() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let staff = app.front_desk("desk@example.com", "nevsky").await;
    let owner = "boris@example.com";
    let limited = "vera@example.com";
    app.register(owner).await;
    app.register(limited).await;
    app.give_plan(limited, &json!({"name": "Flex", "hours_per_month": 2})).await;
    let assign = patch(&format!("/api/v1/admin/desks/{}", desks[0])).token(OPERATOR);
    app.succeeds(assign.json(&json!({"assigned_to": owner}))).await;
    let ask = async |token: &str, wanted: &[(&str, Option<&str>)]| {
        app.send(group(token, &seats("10:00", "13:00", wanted))).await
    };
    let must_fail = (&*desks[3], Some("nobody@example.com"));
    for desk in [&*desks[0], &*desks[1]] {
        let one = ask(&anna, &[(desk, Some(owner)), must_fail]).await;
        let other = ask(&anna, &[(desk, Some(limited)), must_fail]).await;
        one.is_problem(409, "conflicts");
        assert_eq!(one.body["conflicts"], other.body["conflicts"], "{desk}");
    }

    let alone = [(&*desks[1], Some(limited))];
    let refused = ask(&anna, &alone).await;
    assert_eq!(conflicts(&refused), pairs(&[(0, "quota_exceeded")]));
    let conflict = &refused.body["conflicts"][0];
    assert!(conflict.get("quota").is_none(), "{conflict}");
    assert!(!conflict["detail"].to_string().contains('2'), "{conflict}");
    assert_eq!(ask(&staff, &alone).await.body["conflicts"][0]["quota"]["max"], 2);
    assert_eq!(ask(&anna, &[(&*desks[0], Some(owner))]).await.status, 201);
}
