//! Tests of the basic contract of spaces and bookings, call by call.

use axum::http::StatusCode;
use serde_json::{Value, json};

use super::fixture::{
    Fixture, OPERATOR, START_MS, TOMORROW, at, delete, get, nevsky, patch, post, put,
};

#[tokio::test]
async fn a_space_is_shown_whole_by_id_and_slug() {
    let app = Fixture::with_space().await;
    let list = app.send(get("/api/v1/spaces")).await;
    assert_eq!(list.body["items"].as_array().map(Vec::len), Some(1));
    assert_eq!(list.body["next_cursor"], Value::Null);
    let id = list.body["items"][0]["id"].as_str().expect("an id");
    let by_slug = app.send(get("/api/v1/spaces/nevsky")).await;
    let by_id = app.send(get(&format!("/api/v1/spaces/{id}"))).await;
    assert_eq!(by_slug.body, by_id.body);
    let space = by_id.body;
    assert_eq!(space["opening_hours"]["sat"], json!([["10:00", "20:00"]]));
    assert_eq!(space["opening_hours"]["sun"], json!([]));
    assert_eq!(space["closures"], json!([{"date": "2026-03-06", "reason": "Repairs"}]));
    assert_eq!(space["rules"]["days_ahead"], 30);
    assert_eq!(space["halls"].as_array().map(Vec::len), Some(2));
    let hall = &space["halls"][0];
    assert_eq!(hall["plan"]["walls"], json!([{"x1": 0, "y1": 0, "x2": 400, "y2": 0}]));
    let desk = &hall["desks"][1];
    assert_eq!((&desk["label"], &desk["rotation"]), (&json!("A-2"), &json!(90)));
    assert_eq!(desk["zone"], hall["zones"][0]["id"]);
    assert_eq!(desk["features"], json!(["monitor", "standing"]));
    app.send(get("/api/v1/spaces/nowhere")).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn putting_a_space_again_changes_nothing_and_a_change_changes_only_itself() {
    let app = Fixture::with_space().await;
    let before = app.send(get("/api/v1/spaces/nevsky")).await.body;
    let index = app.replica.digest();
    let again = app.send(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&nevsky())).await;
    assert_eq!((again.status, &again.body), (StatusCode::OK, &before));
    assert_eq!(app.replica.digest(), index, "not even an entry");

    let mut document = nevsky();
    document["halls"][0]["desks"][0]["active"] = false.into();
    document["halls"][1]["desks"] = json!([{"label": "B-2", "x": 20, "y": 20}]);
    let changed =
        app.send(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&document)).await;
    assert_eq!(changed.status, StatusCode::OK);
    assert_eq!(changed.body["schedule_revision"], before["schedule_revision"]);
    assert_eq!(changed.body["halls"][0]["desks"][0]["active"], false);
    assert_eq!(changed.body["halls"][0]["desks"][1], before["halls"][0]["desks"][1]);
    assert_eq!(
        changed.body["halls"][1]["desks"].as_array().map(Vec::len),
        Some(2),
        "what is left out stays"
    );

    let create = app.send(post("/api/v1/admin/spaces").token(OPERATOR).json(&nevsky())).await;
    create.is_problem(409, "slug_taken");
    let member = app.member("anna@example.com").await;
    let forbidden =
        app.send(put("/api/v1/admin/spaces/nevsky").token(&member).json(&nevsky())).await;
    forbidden.is_problem(403, "forbidden");
}

#[tokio::test]
async fn availability_holds_free_desks_and_slots_that_have_not_started() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    assert_eq!(app.book(&token, &desks[0], "09:00", "11:00").await.status, StatusCode::CREATED);
    let day = |extra: &str| format!("/api/v1/spaces/nevsky/availability?date={TOMORROW}{extra}");

    let all = app.send(get(&day(""))).await.body;
    assert_eq!(all["slots"].as_array().map(Vec::len), Some(14));
    assert_eq!(
        all["slots"][0],
        json!({"starts_at": at("08:00"), "ends_at": at("09:00"), "local": "08:00"})
    );
    assert_eq!((&all["date"], &all["time_zone"]), (&json!(TOMORROW), &json!("Europe/Moscow")));
    assert_eq!(all["desks"].as_array().map(Vec::len), Some(5));
    assert_eq!(all["desks"][0]["desk"], desks[0].as_str());
    assert_eq!(all["desks"][0]["free"], json!([0, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13]));

    let only = async |extra: &str| -> Vec<String> {
        let body = app.send(get(&day(extra))).await.body;
        let desks = body["desks"].as_array().expect("desks").iter();
        desks.map(|desk| desk["label"].as_str().expect("a label").to_owned()).collect()
    };
    assert_eq!(
        only("&from=09:00&to=11:00").await,
        ["A-2", "A-3", "A-4", "B-1"],
        "A-1 has no free slot then"
    );
    assert_eq!(only("&hall=Attic").await, ["B-1"]);
    assert_eq!(only("&zone=quiet").await, ["A-1", "A-2"]);
    assert_eq!(only("&zone=By%20the%20window&feature=standing").await, ["A-4"]);
    assert_eq!(only("&feature=monitor&feature=standing").await, ["A-2"]);
    assert_eq!(only("&hall=Attic&zone=quiet").await, [""; 0]);
    for nowhere in ["&hall=Cellar", "&zone=Cellar"] {
        let missing = app.send(get(&day(nowhere))).await;
        missing.is_problem(404, "not_found");
    }

    // It is 09:30 on Monday: the slots of 08:00 and 09:00 have started.
    let today = app.send(get("/api/v1/spaces/nevsky/availability?date=2026-03-02")).await.body;
    assert_eq!(today["slots"][0]["local"], "10:00");
    for closed in ["2026-03-06", "2026-03-08"] {
        let body =
            app.send(get(&format!("/api/v1/spaces/nevsky/availability?date={closed}"))).await.body;
        assert_eq!((&body["slots"], &body["desks"]), (&json!([]), &json!([])), "{closed}");
    }
}

#[tokio::test]
async fn each_rule_of_booking_has_its_problem() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    assert_eq!(app.book(&anna, &desks[0], "10:00", "12:00").await.status, StatusCode::CREATED);

    let taken = app.book(&boris, &desks[0], "11:00", "13:00").await;
    taken.is_problem(409, "slot_taken");
    assert_eq!(taken.body["outcome"], "not_applied");
    assert_eq!(
        taken.body["alternatives"][0],
        json!({"desk": desks[1], "label": "A-2"}),
        "the nearest first"
    );
    let busy = app.book(&anna, &desks[1], "11:00", "13:00").await;
    busy.is_problem(409, "user_already_booked");
    assert!(busy.body["booking"].as_str().is_some_and(|id| id.starts_with("bkg_")));

    app.book(&boris, &desks[1], "10:30", "11:30").await.is_problem(422, "off_grid");
    app.book(&boris, &desks[1], "21:00", "23:00").await.is_problem(422, "outside_opening_hours");
    let single = |starts_at: &str| {
        post("/api/v1/bookings")
            .token(&boris)
            .json(&json!({"desk": desks[1], "starts_at": starts_at}))
    };
    app.send(single("2026-03-06T10:00:00+03:00")).await.is_problem(422, "closed");
    app.send(single("2026-03-02T09:00:00+03:00")).await.is_problem(422, "in_the_past");
    app.send(single("2026-05-04T10:00:00+03:00")).await.is_problem(422, "too_far_ahead");
    let other_offset = app.send(single("2026-03-03T07:00:00Z")).await;
    assert_eq!(
        (other_offset.status, &other_offset.body["starts_at"]),
        (StatusCode::CREATED, &json!(at("10:00")))
    );

    let nowhere = app.book(&boris, "dsk_0000000zzzzzz", "10:00", "11:00").await;
    nowhere.is_problem(404, "not_found");
    let for_another = json!({"desk": desks[2], "starts_at": at("10:00"), "user": app.sign_in("anna@example.com").await["user"]["id"]});
    app.send(post("/api/v1/bookings").token(&boris).json(&for_another))
        .await
        .is_problem(403, "forbidden");
}

#[tokio::test]
async fn conflict_with_own_booking_differs_from_conflict_with_another() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let first = app.book(&anna, &desks[0], "10:00", "12:00").await;
    let again = app.book(&anna, &desks[0], "10:00", "12:00").await;
    again.is_problem(409, "slot_taken");
    assert_eq!(again.body["booking"], first.body["id"]);
    assert_eq!(again.body["detail"], "you have this desk yourself at that time");
    assert_eq!(again.body["alternatives"], json!([]), "one desk at a time");

    // The alternatives include nothing that this user could not book.
    app.book(&boris, &desks[1], "11:00", "12:00").await;
    let elsewhere = app.book(&boris, &desks[0], "10:00", "12:00").await;
    elsewhere.is_problem(409, "slot_taken");
    assert_eq!(elsewhere.body["booking"], Value::Null);
    assert_eq!(elsewhere.body["alternatives"], json!([]));
    let later = app.book(&anna, &desks[2], "14:00", "15:00").await;
    let uri = format!("/api/v1/bookings/{}", later.body["id"].as_str().expect("an id"));
    let change = json!({"desk": desks[1], "starts_at": at("11:00"), "ends_at": at("12:00")});
    let moved = app.send(patch(&uri).token(&anna).json(&change)).await;
    moved.is_problem(409, "slot_taken");
    assert_eq!(moved.body["alternatives"], json!([]), "she has one then");
    let change = json!({"desk": desks[1], "starts_at": at("09:00"), "ends_at": at("10:00")});
    app.book(&boris, &desks[1], "09:00", "10:00").await;
    let moved = app.send(patch(&uri).token(&anna).json(&change)).await;
    moved.is_problem(409, "slot_taken");
    assert_eq!(moved.body["alternatives"].as_array().map(Vec::len), Some(3), "{moved:?}");
}

#[tokio::test]
async fn the_front_desk_books_for_an_address_and_members_learn_nothing_of_it() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let staff = app.front_desk("clerk@example.com", "nevsky").await;
    let desks = app.desks().await;
    let book = |token: &str, user: &str, from: &str| {
        let body = json!({"desk": desks[0], "starts_at": at(from), "user": user});
        post("/api/v1/bookings").token(token).json(&body)
    };
    let call = book(&staff, "Anna@Example.com", "10:00").key("for-anna");
    let booked = app.send(call.clone()).await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    let me = app.send(get("/api/v1/me").token(&anna)).await;
    assert_eq!(booked.body["user"], me.body["id"]);
    let own = app.send(book(&boris, "boris@example.com", "11:00")).await;
    assert_eq!(own.status, StatusCode::CREATED, "{own:?}");
    let nobody = app.send(book(&staff, "nobody@example.com", "12:00"));
    nobody.await.is_problem(404, "not_found");
    for address in ["anna@example.com", "nobody@example.com"] {
        let refused = app.send(book(&boris, address, "12:00")).await;
        refused.is_problem(403, "forbidden");
    }
    let malformed = app.send(book(&staff, "anna@", "12:00")).await;
    malformed.is_problem(422, "invalid_fields");
    assert_eq!(malformed.body["errors"][0]["pointer"], "/user");

    // The address is free again when the account is gone; the retry still gets the first answer.
    let erased = app.send(delete("/api/v1/me").token(&anna)).await;
    assert!(erased.status.is_success(), "{erased:?}");
    let retried = app.send(call).await;
    assert_eq!(retried.status, StatusCode::CREATED, "{retried:?}");
    assert_eq!(retried.body["id"], booked.body["id"]);
}

#[tokio::test]
async fn an_administrator_books_for_others_and_sees_their_bookings() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let admin = app.admin("admin@example.com").await;
    let user = app.send(get("/api/v1/me").token(&anna)).await.body["id"].clone();
    let desks = app.desks().await;
    let body = json!({"desk": desks[0], "starts_at": at("10:00"), "user": user});
    let booked = app.send(post("/api/v1/bookings").token(&admin).json(&body)).await;
    assert_eq!((booked.status, &booked.body["user"]), (StatusCode::CREATED, &user), "{booked:?}");
    let uri = format!("/api/v1/bookings/{}", booked.body["id"].as_str().expect("an id"));
    assert_eq!(app.send(get(&uri).token(&anna)).await.status, StatusCode::OK);
    assert_eq!(app.send(get(&uri).token(&admin)).await.status, StatusCode::OK);
    let boris = app.member("boris@example.com").await;
    app.send(get(&uri).token(&boris)).await.is_problem(404, "not_found");
    app.send(patch(&uri).token(&boris).json(&json!({"desk": desks[1]})))
        .await
        .is_problem(404, "not_found");
    app.send(post(&format!("{uri}/cancel")).token(&boris)).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn a_booking_is_moved_and_cancelled_by_version() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let booked = app.book(&token, &desks[0], "10:00", "12:00").await;
    let uri = format!("/api/v1/bookings/{}", booked.body["id"].as_str().expect("an id"));

    let moved = patch(&uri)
        .token(&token)
        .header("if-match", "\"v1\"")
        .json(&json!({"starts_at": at("11:00")}));
    let moved = app.send(moved).await;
    assert_eq!((moved.status, moved.header("etag")), (StatusCode::OK, "\"v2\""), "{moved:?}");
    assert_eq!(
        (&moved.body["starts_at"], &moved.body["ends_at"]),
        (&json!(at("11:00")), &json!(at("13:00")))
    );
    let stale =
        patch(&uri).token(&token).header("if-match", "\"v1\"").json(&json!({"desk": desks[1]}));
    let stale = app.send(stale).await;
    stale.is_problem(412, "version_mismatch");
    assert_eq!(stale.body["current_version"], 2);
    let other_desk = app.send(patch(&uri).token(&token).json(&json!({"desk": desks[1]}))).await;
    assert_eq!(
        (&other_desk.body["desk_label"], &other_desk.body["starts_at"]),
        (&json!("A-2"), &json!(at("11:00")))
    );

    let cancelled = app.send(post(&format!("{uri}/cancel")).token(&token)).await;
    assert_eq!(
        (cancelled.status, &cancelled.body["status"]),
        (StatusCode::OK, &json!("cancelled"))
    );
    assert!(cancelled.body["cancelled_at"].is_string());
    let twice = app.send(post(&format!("{uri}/cancel")).token(&token).body(b"{}")).await;
    assert_eq!((twice.status, &twice.body), (StatusCode::OK, &cancelled.body));
    app.send(patch(&uri).token(&token).json(&json!({"desk": desks[0]})))
        .await
        .is_problem(409, "booking_cancelled");
    assert_eq!(
        app.book(&token, &desks[1], "11:00", "13:00").await.status,
        StatusCode::CREATED,
        "the slots are free"
    );

    let started = app.book(&token, &desks[0], "14:00", "16:00").await;
    app.clock.set_ms(START_MS + 29 * 3_600_000);
    let token =
        app.sign_in("anna@example.com").await["access_token"].as_str().expect("a token").to_owned();
    let uri = format!("/api/v1/bookings/{}", started.body["id"].as_str().expect("an id"));
    app.send(post(&format!("{uri}/cancel")).token(&token)).await.is_problem(409, "already_started");
    let later = json!({"starts_at": at("18:00")});
    app.send(patch(&uri).token(&token).json(&later)).await.is_problem(409, "already_started");
}

#[tokio::test]
async fn the_history_is_paged_newest_first_and_filtered_by_status() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let mut ids = Vec::new();
    for hour in 9..14 {
        let response = app
            .book(&token, &desks[0], &format!("{hour:02}:00"), &format!("{:02}:00", hour + 1))
            .await;
        ids.push(response.body["id"].as_str().expect("an id").to_owned());
    }
    ids.reverse();
    app.send(post(&format!("/api/v1/bookings/{}/cancel", ids[1])).token(&token)).await;

    let mut seen = Vec::new();
    let mut uri = "/api/v1/bookings?limit=2".to_owned();
    loop {
        let page = app.send(get(&uri).token(&token)).await.body;
        let items = page["items"].as_array().expect("items");
        assert!(items.len() <= 2);
        seen.extend(items.iter().map(|item| item["id"].as_str().expect("an id").to_owned()));
        let Some(cursor) = page["next_cursor"].as_str() else {
            break;
        };
        uri = format!("/api/v1/bookings?limit=2&cursor={cursor}");
    }
    assert_eq!(seen, ids);
    let count = async |status: &str, token: &str| {
        let uri = format!("/api/v1/bookings?status={status}");
        app.send(get(&uri).token(token)).await.body["items"].as_array().map(Vec::len)
    };
    assert_eq!(count("active", &token).await, Some(4));
    assert_eq!(count("cancelled", &token).await, Some(1));
    assert_eq!(count("past", &token).await, Some(0));
    app.clock.set_ms(START_MS + 48 * 3_600_000);
    let token =
        app.sign_in("anna@example.com").await["access_token"].as_str().expect("a token").to_owned();
    assert_eq!(count("past", &token).await, Some(4));
    assert_eq!(count("active", &token).await, Some(0));
}

/// Rule 1 comes before rule 2: who may not book for others is not told which desks there are.
#[tokio::test]
async fn a_member_may_not_book_for_others_whatever_desk_is_asked_for() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let vera = app.front_desk("vera@example.com", "nevsky").await;
    let boris = app.member("boris@example.com").await;
    let boris = app.send(get("/api/v1/me").token(&boris)).await.body["id"].clone();
    let desk = "dsk_0000000000000";
    let starts_at = at("10:00");
    let of = |user: &Value| json!({"desk": desk, "starts_at": starts_at, "user": user});
    let mut series = of(&boris);
    (series["every"], series["until"]) = ("day".into(), TOMORROW.into());
    let check = json!({"desk": desk, "user": boris, "intervals": [{"starts_at": starts_at}]});
    let calls = [
        ("/api/v1/bookings", of(&boris)),
        ("/api/v1/bookings", of(&json!("boris@example.com"))),
        ("/api/v1/bookings", of(&json!("nobody@example.com"))),
        ("/api/v1/bookings/series", series),
        ("/api/v1/bookings/check", check),
        ("/api/v1/waitlist", of(&boris)),
    ];
    for (uri, body) in &calls {
        let refused = app.send(post(uri).token(&anna).json(body)).await;
        refused.is_problem(403, "forbidden");
        let missing = app.send(post(uri).token(&vera).json(body)).await;
        missing.is_problem(404, "not_found");
    }
    let own = json!({"desk": desk, "starts_at": starts_at});
    let missing = app.send(post("/api/v1/bookings").token(&anna).json(&own));
    missing.await.is_problem(404, "not_found");
}

/// Programs send the present moment with its milliseconds, and parameters that have no value.
#[tokio::test]
async fn times_and_pages_are_taken_as_programs_write_them() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let body = json!({"desk": desks[0], "starts_at": "2026-03-03T07:00:00.000Z", "every": "day",
                      "until": "2026-03-04T23:59:59.999Z"});
    let series = post("/api/v1/bookings/series").token(&anna).json(&body);
    let series = app.send(series).await;
    assert_eq!(series.status, StatusCode::CREATED, "{series:?}");
    let id = series.body["id"].as_str().expect("an id");
    let rest = post(&format!("/api/v1/bookings/series/{id}/cancel"))
        .token(&anna)
        .json(&json!({"from": "2026-03-03T07:00:00.001Z"}));
    let rest = app.send(rest).await;
    assert_eq!(rest.status, StatusCode::OK, "{rest:?}");
    assert_eq!(rest.body["bookings"][0]["status"], "active");
    assert_eq!(rest.body["bookings"][1]["status"], "cancelled");
    let list = get("/api/v1/bookings?status=active&cursor=").token(&anna);
    let list = app.send(list).await;
    assert_eq!(list.body["items"].as_array().map(Vec::len), Some(1));
    let all = "/api/v1/admin/bookings?from=2026-03-03T07:59:59.999Z&to=2026-03-03T08:00:00.5Z";
    let all = app.send(get(all).token(OPERATOR)).await;
    assert_eq!(all.body["items"].as_array().map(Vec::len), Some(1), "{all:?}");
}

#[tokio::test]
async fn bookings_are_imported_by_the_page() {
    let app = Fixture::with_space().await;
    app.register("anna@example.com").await;
    let desks = app.desks().await;
    let row = |desk: &str, starts_at: &str| json!({"user": "anna@example.com", "desk": desk, "starts_at": starts_at});
    let rows = [
        row(&desks[0], "2026-02-02T10:00:00+03:00"),
        row(&desks[1], "2026-02-02T10:00:00+03:00"),
        row(&desks[1], "2026-02-03T10:00:00+03:00"),
    ];
    let page = post("/api/v1/admin/bookings/import")
        .token(OPERATOR)
        .json(&json!({"space": "nevsky", "bookings": rows}));
    let response = app.send(page).await;
    assert_eq!(response.status, StatusCode::OK, "{response:?}");
    assert_eq!((&response.body["accepted"], &response.body["refused"]), (&json!(2), &json!(1)));
    assert_eq!(response.body["first_refusals"], json!([{"row": 1, "code": "user_already_booked"}]));
    let token =
        app.sign_in("anna@example.com").await["access_token"].as_str().expect("a token").to_owned();
    let past = app.send(get("/api/v1/bookings?status=past").token(&token)).await.body;
    assert_eq!(past["items"].as_array().map(Vec::len), Some(2));
    let off = post("/api/v1/admin/bookings/import").token(OPERATOR).json(
        &json!({"space": "nevsky", "bookings": [row(&desks[0], "2026-02-04T10:30:00+03:00")]}),
    );
    let response = app.send(off).await;
    response.is_problem(422, "invalid_fields");
    assert_eq!(response.body["errors"][0]["code"], "off_grid");
    assert_eq!(response.body["errors"][0]["pointer"], "/bookings/0/starts_at");
}

/// Keeps the list of a booking's fields in step with the contract.
#[tokio::test]
async fn a_booking_has_the_members_of_the_contract() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let body = app.book(&token, &desks[0], "10:00", "11:00").await.body;
    for member in [
        "id",
        "space",
        "hall",
        "desk",
        "desk_label",
        "user",
        "starts_at",
        "ends_at",
        "time_zone",
        "status",
        "created_at",
        "cancelled_at",
        "group",
        "series",
        "version",
        "index",
    ] {
        assert!(body.get(member).is_some(), "{member}");
    }
}
