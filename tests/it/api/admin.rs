//! Tests of the administrators' endpoints: user and booking lists, bulk cancel, halls and export.

use axum::http::StatusCode;
use serde_json::{Value, json};

use super::fixture::{
    Call, Fixture, OPERATOR, Response, TOMORROW, at, booking, get, nevsky, other, patch, post, put,
};

const USERS: &str = "/api/v1/admin/users";
const BOOKINGS: &str = "/api/v1/admin/bookings";
const HALLS: &str = "/api/v1/admin/spaces/nevsky/halls";

async fn ask(app: &Fixture, uri: &str) -> Response {
    let response = app.send(get(uri).token(OPERATOR)).await;
    assert_eq!(response.status, StatusCode::OK, "{uri}: {response:?}");
    response
}

/// Collects one field of each item, from all pages.
async fn all(app: &Fixture, uri: &str, member: &str) -> Vec<String> {
    let mut found = Vec::new();
    let mut cursor = String::new();
    loop {
        let body = ask(app, &format!("{uri}{cursor}")).await.body;
        for item in body["items"].as_array().expect("items") {
            found.push(item[member].as_str().unwrap_or("null").to_owned());
        }
        match body["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => return found,
        }
    }
}

#[tokio::test]
async fn accounts_are_listed_by_role_status_and_the_beginning_of_an_address() {
    let app = Fixture::new();
    for name in ["anna", "boris", "annette", "vera"] {
        app.register(&format!("{name}@example.com")).await;
    }
    let root = app.admin("root@example.com").await;
    let suspended = patch(&format!("{USERS}/vera@example.com")).token(&root);
    let suspended = app.send(suspended.json(&json!({"status": "disabled"}))).await;
    assert_eq!(suspended.body["status"], "disabled", "{suspended:?}");

    let list = |query: &str| format!("{USERS}?limit=1{query}");
    let emails = all(&app, &list(""), "email").await;
    let example = |names: &[&str]| -> Vec<String> {
        names.iter().map(|name| format!("{name}@example.com")).collect()
    };
    assert_eq!(emails, example(&["anna", "boris", "annette", "vera", "root"]));
    for (query, names) in [
        ("&email=ANN", &["anna", "annette"][..]),
        ("&email=anna@", &["anna"]),
        ("&role=admin", &["root"]),
        ("&role=member&status=active", &["anna", "boris", "annette"]),
        ("&status=disabled", &["vera"]),
        ("&status=erased", &[]),
        ("&email=v&status=active", &[]),
    ] {
        assert_eq!(all(&app, &list(query), "email").await, example(names), "{query}");
    }
    for (query, code) in [
        ("?role=king", "invalid_query"),
        ("?status=gone", "invalid_query"),
        ("?email=", "invalid_query"),
        ("?name=anna", "invalid_query"),
        ("?cursor=x", "invalid_cursor"),
        ("?limit=101", "invalid_query"),
    ] {
        let bad = app.send(get(&format!("{USERS}{query}")).token(&root)).await;
        bad.is_problem(400, code);
    }
}

#[tokio::test]
async fn role_and_suspension_change_in_one_step_under_if_match() {
    let app = Fixture::new();
    let root = app.admin("root@example.com").await;
    let anna = app.member("anna@example.com").await;
    let shown = app.send(get(&format!("{USERS}/anna@example.com")).token(&root)).await;
    let id = shown.body["id"].as_str().expect("an id");
    let tag = shown.header("etag");
    let uri = format!("{USERS}/{id}");
    let change = |body: &Value| patch(&uri).token(&root).json(body);
    let both = json!({"role": "admin", "status": "disabled"});
    let changed = app.send(change(&both).header("if-match", tag).key("k")).await;
    assert_eq!(changed.status, StatusCode::OK, "{changed:?}");
    assert_eq!(
        (&changed.body["role"], &changed.body["status"]),
        (&json!("admin"), &json!("disabled"))
    );
    app.send(get("/api/v1/me").token(&anna)).await.is_problem(401, "unauthenticated");
    let retried = app.send(change(&both).header("if-match", tag).key("k")).await;
    assert_eq!((retried.index(), retried.body), (changed.index(), changed.body));
    let late = app.send(change(&json!({"role": "member"})).header("if-match", tag)).await;
    late.is_problem(412, "version_mismatch");
    let back = app.send(change(&json!({"role": "member", "status": "active"}))).await;
    assert_eq!(back.status, StatusCode::OK, "{back:?}");
    app.sign_in("anna@example.com").await;

    for (body, pointer, code) in [
        (json!({}), "", "empty"),
        (json!({"role": "king"}), "/role", "unknown_value"),
        (json!({"status": "erased"}), "/status", "unknown_value"),
        (json!({"mail": "x@example.com"}), "/mail", "unknown_field"),
    ] {
        let bad = app.send(change(&body)).await;
        bad.is_problem(422, "invalid_fields");
        let error = &bad.body["errors"][0];
        assert_eq!((&error["pointer"], &error["code"]), (&json!(pointer), &json!(code)), "{bad:?}");
    }
    let nobody = patch(&format!("{USERS}/nobody@example.com")).token(&root);
    let nobody = app.send(nobody.json(&json!({"role": "admin"}))).await;
    nobody.is_problem(404, "not_found");
}

#[tokio::test]
async fn every_booking_is_listed_with_its_user() {
    let app = Fixture::with_space().await;
    let root = app.admin("root@example.com").await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let mut ids = Vec::new();
    for (token, desk, from, to) in
        [(&anna, 0, "12:00", "13:00"), (&boris, 1, "10:00", "12:00"), (&anna, 2, "15:00", "16:00")]
    {
        let booked = app.book(token, &desks[desk], from, to).await;
        ids.push(booked.body["id"].as_str().expect("an id").to_owned());
    }
    // On behalf of somebody, and then away again.
    let boris_id = ask(&app, &format!("{USERS}/boris@example.com")).await.body["id"].clone();
    let mut on_behalf = booking(&desks[3], "17:00", "18:00");
    on_behalf["user"] = boris_id.clone();
    let made = app.send(post("/api/v1/bookings").token(&root).json(&on_behalf)).await;
    assert_eq!((made.status, &made.body["user"]), (StatusCode::CREATED, &boris_id));
    ids.push(made.body["id"].as_str().expect("an id").to_owned());
    let moved = patch(&format!("/api/v1/bookings/{}", ids[3])).token(&root);
    let moved = app.send(moved.json(&json!({"desk": desks[0]}))).await;
    assert_eq!(moved.body["desk_label"], "A-1", "{moved:?}");
    let cancel = post(&format!("/api/v1/bookings/{}/cancel", ids[0])).token(&root);
    assert_eq!(app.send(cancel).await.body["status"], "cancelled");

    let newest = |query: &str| format!("{BOOKINGS}?limit=2{query}");
    let picked = |numbers: &[usize]| -> Vec<String> {
        numbers.iter().map(|number| ids[*number].clone()).collect()
    };
    let hall = made.body["hall"].as_str().expect("a hall");
    let noon = "2026-03-03T09:00:00Z";
    let two = "2026-03-03T11:00:00Z";
    for (query, numbers) in [
        (String::new(), &[3, 2, 1, 0][..]),
        ("&user=boris@example.com".to_owned(), &[3, 1]),
        (format!("&user={}", boris_id.as_str().expect("an id")), &[3, 1]),
        ("&status=cancelled".to_owned(), &[0]),
        (format!("&desk={}&space=nevsky", desks[0]), &[3, 0]),
        (format!("&hall={hall}&status=active"), &[3, 2, 1]),
        (format!("&from={noon}&to={two}"), &[0]),
        ("&order=start&space=nevsky".to_owned(), &[1, 2, 3]),
        (format!("&order=start&space=nevsky&from={noon}"), &[2, 3]),
        (format!("&order=start&space=nevsky&desk={}", desks[0]), &[3]),
        ("&order=start&space=nevsky&user=anna@example.com".to_owned(), &[2]),
    ] {
        assert_eq!(all(&app, &newest(&query), "id").await, picked(numbers), "{query}");
    }
    let first = ask(&app, &newest("&order=start&space=nevsky")).await;
    assert_eq!(first.body["items"][0]["user_email"], "boris@example.com");
    assert!(first.body["items"][0]["user_name"].is_null());
    for (query, status, code) in [
        ("?order=start", 400, "invalid_query"),
        ("?order=oldest", 400, "invalid_query"),
        ("?from=noon", 400, "invalid_query"),
        ("?desk=A-1", 400, "invalid_query"),
        ("?order=start&space=nevsky&cursor=bkg_0000000002000", 400, "invalid_cursor"),
        ("?space=arbat", 404, "not_found"),
        ("?user=nobody@example.com", 404, "not_found"),
    ] {
        let bad = app.send(get(&format!("{BOOKINGS}{query}")).token(&root)).await;
        bad.is_problem(status, code);
    }
}

#[tokio::test]
async fn bulk_cancel_cancels_many_bookings_with_a_notice() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let days = jiff::civil::date(2026, 3, 3).series(jiff::Span::new().days(1));
    let weekdays = days.filter(|day| day.weekday().to_monday_zero_offset() < 5);
    let mut rows = Vec::new();
    for day in weekdays.filter(|day| *day != jiff::civil::date(2026, 3, 6)).take(47) {
        for hour in 9..20 {
            let at = |hour: u32| format!("{day}T{hour:02}:00:00+03:00");
            let user = "anna@example.com";
            rows.push(json!({"user": user, "desk": desks[0], "starts_at": at(hour), "ends_at": at(hour + 1)}));
        }
    }
    for some in rows.chunks(200) {
        let import = json!({"space": "nevsky", "bookings": some});
        let import = post("/api/v1/admin/bookings/import").token(OPERATOR).json(&import);
        assert_eq!(app.send(import).await.body["accepted"], some.len());
    }

    let mut body = json!({"space": "nevsky", "starts_at": "2026-03-03T12:00:00+03:00",
        "ends_at": "2026-06-01T00:00:00+03:00", "desks": [desks[0]], "notice": "The roof leaks. Sorry!"});
    let uri = format!("{BOOKINGS}/cancel");
    let call = |body: &Value| post(&uri).token(OPERATOR).json(body);
    let first = app.send(call(&body).key("k")).await;
    assert_eq!(
        (first.status, &first.body["cancelled"]),
        (StatusCode::OK, &json!(500)),
        "{first:?}"
    );
    assert_eq!(first.body["more"], true);
    let retried = app.send(call(&body).key("k")).await;
    assert_eq!((retried.index(), &retried.body), (first.index(), &first.body));
    body["starts_at"] = first.body["resume_at"].clone();
    let second = app.send(call(&body)).await;
    // Three hours of the first morning stay.
    assert_eq!(
        second.body,
        json!({"cancelled": rows.len() - 3 - 500, "more": false, "resume_at": null})
    );
    let mine = app.send(get("/api/v1/bookings?status=active").token(&anna)).await;
    assert_eq!(mine.body["items"].as_array().map(Vec::len), Some(3));
    assert!(mine.body["items"][0]["notice"].is_null());
    let gone = app.send(get("/api/v1/bookings?status=cancelled").token(&anna)).await;
    assert_eq!(gone.body["items"][0]["notice"], "The roof leaks. Sorry!");

    for (member, value, pointer, code) in [
        ("desks", json!(vec![&desks[0]; 65]), "/desks", "out_of_range"),
        ("ends_at", json!("2026-03-01T00:00:00Z"), "/ends_at", "out_of_range"),
        ("ends_at", json!("2029-03-01T00:00:00Z"), "/ends_at", "out_of_range"),
        ("hall", json!("Main"), "/hall", "malformed"),
        ("zone", json!("Quiet"), "/zone", "malformed"),
        ("notice", json!(" "), "/notice", "empty"),
        ("reason", json!("x"), "/reason", "unknown_field"),
    ] {
        let mut bad = body.clone();
        bad[member] = value;
        let bad = app.send(call(&bad)).await;
        bad.is_problem(422, "invalid_fields");
        let error = &bad.body["errors"][0];
        assert_eq!((&error["pointer"], &error["code"]), (&json!(pointer), &json!(code)), "{bad:?}");
    }
    let mut elsewhere = body.clone();
    elsewhere["space"] = "arbat".into();
    app.send(call(&elsewhere)).await.is_problem(404, "not_found");
    body["starts_at"] = json!("2026-03-01T00:00:00Z");
    body["ends_at"] = json!("2026-03-02T00:00:00Z");
    app.send(call(&body)).await.is_problem(422, "in_the_past");
}

/// A hall as it is sent back: without what only the cluster says of it.
fn as_drawing(mut hall: Value) -> Value {
    let members = hall.as_object_mut().expect("an object");
    members.remove("id");
    members.remove("version");
    for desk in hall["desks"].as_array_mut().expect("desks") {
        desk.as_object_mut().expect("an object").remove("version");
    }
    hall
}

#[tokio::test]
async fn a_floor_is_drawn_and_redrawn_as_a_whole() {
    let app = Fixture::with_space().await;
    let root = app.admin("root@example.com").await;
    let desk =
        |label: &str, x: u16, zone: &str| json!({"label": label, "x": x, "y": 20, "zone": zone});
    let floor = json!({
        "name": "Loft", "plan": {"width": 300, "height": 100},
        "zones": [{"name": "Calm", "kind": "quiet", "rules": {"buffer_minutes": 15}}],
        "desks": [desk("L-1", 20, "Calm"), desk("L-2", 60, "Calm")]
    });
    let made = app.send(post(HALLS).token(&root).json(&floor).key("k")).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let uri = made.header("location").to_owned();
    let again = app.send(post(HALLS).token(&root).json(&floor).key("k")).await;
    assert_eq!((again.status, &again.body), (made.status, &made.body));
    app.send(post(HALLS).token(&root).json(&floor)).await.is_problem(409, "name_taken");

    let shown = app.send(get(&uri).token(&root)).await;
    assert_eq!((&shown.body, shown.header("etag")), (&made.body, made.header("etag")));
    let by_name = app.send(get(&format!("{HALLS}/Loft")).token(&root)).await;
    assert_eq!(by_name.body, made.body);

    // The response can be put back once its versions are removed; here two labels are swapped and
    // one desk is added.
    let mut next = as_drawing(shown.body.clone());
    next["desks"][0]["label"] = "L-2".into();
    next["desks"][1]["label"] = "L-1".into();
    next["desks"].as_array_mut().expect("desks").push(desk("L-3", 100, "Window"));
    next["zones"].as_array_mut().expect("zones").push(json!({"name": "Window", "kind": "window"}));
    let tag = shown.header("etag");
    let redraw =
        |body: &Value, tag: &str| put(&uri).token(&root).json(body).header("if-match", tag);
    let drawn = app.send(redraw(&next, tag)).await;
    assert_eq!(drawn.status, StatusCode::OK, "{drawn:?}");
    let labels: Vec<&str> = drawn.body["desks"]
        .as_array()
        .expect("desks")
        .iter()
        .map(|desk| desk["label"].as_str().expect("a label"))
        .collect();
    assert_eq!(labels, ["L-2", "L-1", "L-3"]);
    assert_eq!(drawn.body["desks"][0]["id"], made.body["desks"][0]["id"]);
    assert_eq!(drawn.body["desks"][2]["zone"], drawn.body["zones"][1]["id"]);
    app.send(redraw(&next, tag)).await.is_problem(412, "version_mismatch");

    // So do a zone's rules, though they are not drawn.
    let tag = drawn.header("etag").to_owned();
    let mut ruled = drawn.body.clone();
    ruled["zones"][0]["rules"] = json!({"longest_slots": 2});
    let ruled = as_drawing(ruled);
    let stricter = app.send(redraw(&ruled, &tag)).await;
    assert_eq!(stricter.status, StatusCode::OK, "{stricter:?}");
    app.send(redraw(&next, &tag)).await.is_problem(412, "version_mismatch");
    let tag = stricter.header("etag").to_owned();
    let drawn = stricter;

    // A desk that somebody switches off meanwhile counts.
    let one =
        format!("/api/v1/admin/desks/{}", drawn.body["desks"][0]["id"].as_str().expect("an id"));
    let off = app.send(patch(&one).token(&root).json(&json!({"active": false}))).await;
    assert_eq!((off.status, &off.body["active"]), (StatusCode::OK, &json!(false)), "{off:?}");
    assert_eq!(app.send(get(&one).token(&root)).await.body, off.body);
    app.send(redraw(&next, &tag)).await.is_problem(412, "version_mismatch");

    for (change, pointer, code) in [
        (json!({"zones": []}), "/desks/0/zone", "unknown_zone"),
        (json!({"desks": [desk("L-9", 301, "Calm")]}), "/desks/0", "out_of_range"),
        (
            json!({"desks": [desk("L-9", 1, "Calm"), desk("L-9", 2, "Calm")]}),
            "/desks/1/label",
            "duplicate",
        ),
        (json!({"plan": {"width": 0, "height": 1}}), "/plan", "out_of_range"),
        (
            json!({"desks": [{"id": "A-1", "label": "L-9", "x": 1, "y": 1}]}),
            "/desks/0/id",
            "malformed",
        ),
        (json!({"walls": []}), "/walls", "unknown_field"),
    ] {
        let mut bad = floor.clone();
        for (member, value) in change.as_object().expect("an object") {
            bad[member] = value.clone();
        }
        let bad = app.send(put(&uri).token(&root).json(&bad)).await;
        bad.is_problem(422, "invalid_fields");
        let error = &bad.body["errors"][0];
        assert_eq!((&error["pointer"], &error["code"]), (&json!(pointer), &json!(code)), "{bad:?}");
    }
    let mut without = floor.clone();
    (without["zones"], without["desks"]) = (json!([]), json!([]));
    app.send(put(&uri).token(&root).json(&without)).await.is_problem(409, "zone_in_use");
    let nowhere = put(&format!("{HALLS}/Cellar")).token(&root).json(&floor);
    app.send(nowhere).await.is_problem(404, "not_found");
    let counted = ask(&app, "/api/v1/admin/spaces").await;
    let space = &counted.body["items"][0];
    assert_eq!((&space["halls"], &space["desks"]), (&json!(3), &json!(8)));
}

#[tokio::test]
async fn a_space_gets_no_rules_under_which_nobody_could_book_in_a_zone() {
    let app = Fixture::new();
    let mut document = nevsky();
    document["halls"][0]["zones"][0]["rules"] = json!({"longest_slots": 2});
    let made = put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let made = app.send(made.json(&document)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let change = |slots: u16| {
        let call = patch("/api/v1/admin/spaces/nevsky").token(OPERATOR);
        app.send(call.json(&json!({"rules": {"shortest_slots": slots}})))
    };
    let refused = change(3).await;
    refused.is_problem(422, "invalid_fields");
    assert_eq!(refused.body["errors"][0]["pointer"], "/rules/shortest_slots");
    assert_eq!(change(2).await.status, StatusCode::OK);

    // Nor does a zone get such rules of its own.
    let add = |slots: u16| {
        let zone = json!({"name": "Short", "kind": "quiet", "rules": {"longest_slots": slots}});
        let plan = &document["halls"][0]["plan"];
        let hall = json!({"name": "Annex", "plan": plan, "zones": [zone], "desks": []});
        app.send(post("/api/v1/admin/spaces/nevsky/halls").token(OPERATOR).json(&hall))
    };
    let refused = add(1).await;
    refused.is_problem(422, "invalid_fields");
    assert_eq!(refused.body["errors"][0]["pointer"], "/zones/0/rules/shortest_slots");
    assert_eq!(add(2).await.status, StatusCode::CREATED);
}

#[tokio::test]
async fn parts_of_a_space_change_and_the_rest_stays() {
    let app = Fixture::with_space().await;
    let uri = "/api/v1/admin/spaces/nevsky";
    let change = |body: &Value| patch(uri).token(OPERATOR).json(body);
    let before = app.send(get("/api/v1/spaces/nevsky")).await.body;
    let closures = json!([{"date": "2026-05-09", "reason": null}]);
    let changed = app.send(change(&json!({"closures": closures, "name": "Nevsky 1"}))).await;
    assert_eq!(changed.status, StatusCode::OK, "{changed:?}");
    assert_eq!((&changed.body["closures"], &changed.body["name"]), (&closures, &json!("Nevsky 1")));
    for member in ["slug", "time_zone", "opening_hours", "rules", "halls", "open", "slot_minutes"] {
        assert_eq!(changed.body[member], before[member], "{member}");
    }
    let tag = changed.header("etag");
    let closed = app.send(change(&json!({"open": false})).header("if-match", tag)).await;
    assert_eq!(closed.body["open"], false, "{closed:?}");
    let late = app.send(change(&json!({"open": true})).header("if-match", tag)).await;
    late.is_problem(412, "version_mismatch");
    // A document of the whole leaves what it does not say.
    let document = json!({
        "slug": "nevsky", "name": "Nevsky 2", "time_zone": "Europe/Moscow", "opening_hours": before["opening_hours"],
    });
    let put = app.send(put(uri).token(OPERATOR).json(&document)).await;
    assert_eq!(put.status, StatusCode::OK, "{put:?}");
    assert_eq!(
        (&put.body["name"], &put.body["open"], &put.body["closures"]),
        (&json!("Nevsky 2"), &json!(false), &closures)
    );
    for member in ["rules", "halls", "slot_minutes"] {
        assert_eq!(put.body[member], before[member], "{member}");
    }
    let rules = json!({"days_ahead": 7, "longest_slots": 4});
    let ruled = app.send(change(&json!({"rules": rules})).key("k")).await;
    assert_eq!(ruled.body["rules"]["longest_slots"], 4);
    let retried = app.send(change(&json!({"rules": rules})).key("k")).await;
    assert_eq!(retried.body, ruled.body);
    for (body, pointer, code) in [
        (json!({}), "", "empty"),
        (json!({"time_zone": "Mars/Base"}), "/time_zone", "unknown_time_zone"),
        (json!({"slot_minutes": 7}), "/slot_minutes", "out_of_range"),
        (json!({"rules": {"days_ahead": 400}}), "/rules/days_ahead", "out_of_range"),
        (json!({"opening_hours": {"mon": [["9", "25"]]}}), "/opening_hours/mon/0", "malformed"),
        (json!({"halls": []}), "/halls", "unknown_field"),
    ] {
        let bad = app.send(change(&body)).await;
        bad.is_problem(422, "invalid_fields");
        let error = &bad.body["errors"][0];
        assert_eq!((&error["pointer"], &error["code"]), (&json!(pointer), &json!(code)), "{bad:?}");
    }
}

/// A space with everything that a document can say.
async fn elaborate(app: &Fixture) -> Value {
    let mut document = crate::api::fixture::nevsky();
    document["rules"] =
        json!({"days_ahead": 30, "longest_slots": 4, "hours_per_week": 20, "buffer_minutes": 10});
    document["halls"][0]["zones"][0]["rules"] = json!({
        "longest_slots": null, "hours_per_week": 5, "days_ahead": 3,
        "opening_hours": {"mon": [["09:00", "12:00"], ["13:00", "24:00"]]},
        "closures": [{"date": "2026-06-12", "reason": "Праздник"}]
    });
    document["halls"][0]["desks"][1]["active"] = false.into();
    let put = put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&document);
    let response = app.send(put).await;
    assert_eq!(response.status, StatusCode::CREATED, "{response:?}");
    response.body
}

#[tokio::test]
async fn an_exported_space_is_imported_as_a_copy() {
    let app = Fixture::new();
    elaborate(&app).await;
    let export = |slug: &str, format: &str| {
        get(&format!("/api/v1/admin/spaces/{slug}/export?format={format}")).token(OPERATOR)
    };
    let json = app.send(export("nevsky", "json")).await;
    assert_eq!(json.status, StatusCode::OK, "{json:?}");
    assert_eq!(json.header("content-type"), "application/json");
    assert_eq!(json.header("content-disposition"), "attachment; filename=\"nevsky.json\"");
    assert_eq!(json.body["halls"][0]["zones"][0]["rules"]["longest_slots"], Value::Null);
    let toml = app.send(export("nevsky", "toml")).await;
    assert_eq!(toml.header("content-type"), "application/toml");
    assert!(toml.text.contains("longest_slots = \"unlimited\""), "{}", toml.text);
    assert!(!toml.text.contains("spc_") && !toml.text.contains("dsk_"), "no ids: {}", toml.text);

    // As JSON under a second slug, as TOML under a third: all three are exported alike.
    let mut twin = json.body.clone();
    twin["slug"] = "twin".into();
    let twin = app.send(post("/api/v1/admin/spaces").token(OPERATOR).json(&twin)).await;
    assert_eq!(twin.status, StatusCode::CREATED, "{twin:?}");
    let third = toml.text.replace("slug = \"nevsky\"", "slug = \"third\"");
    let send = |call: Call, text: &str| {
        let call = call.token(OPERATOR).header("content-type", "application/toml");
        app.send(call.bare_body(text.as_bytes()))
    };
    let made = send(post("/api/v1/admin/spaces"), &third).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    for slug in ["twin", "third"] {
        let mut again = app.send(export(slug, "json")).await.body;
        again["slug"] = "nevsky".into();
        assert_eq!(again, json.body, "{slug}");
        let again = app.send(export(slug, "toml")).await.text;
        let slug = format!("slug = \"{slug}\"");
        assert_eq!(again.replace(&slug, "slug = \"nevsky\""), toml.text);
    }
    // Putting what is there changes nothing.
    let state = app.state();
    let same = send(put("/api/v1/admin/spaces/third"), &third).await;
    assert_eq!(same.status, StatusCode::OK, "{same:?}");
    assert_eq!(app.state(), state);

    send(post("/api/v1/admin/spaces"), "slug = ").await.is_problem(400, "malformed_toml");
    let wrong =
        send(post("/api/v1/admin/spaces"), &third.replace("slot_minutes = 60", "slot_minutes = 7"))
            .await;
    wrong.is_problem(422, "invalid_fields");
    assert_eq!(wrong.body["errors"][0]["pointer"], "/slot_minutes");
    app.send(export("nevsky", "yaml")).await.is_problem(400, "invalid_query");
    app.send(export("arbat", "json")).await.is_problem(404, "not_found");
}

/// Every call below `/admin` that there is, row by row: nobody gets in without a token, nor with a
/// member's.
#[tokio::test]
async fn only_administrators_and_operators_get_in() {
    let app = Fixture::with_space().await;
    let member = app.member("anna@example.com").await;
    let root = app.admin("root@example.com").await;
    let document = app.send(get("/api/v1/openapi.json")).await.body;
    let paths = document["paths"].as_object().expect("paths");
    let mut rows = 0;
    for (path, operations) in paths.iter().filter(|(path, _)| path.contains("/admin/")) {
        for method in operations.as_object().expect("operations").keys() {
            let method = method.to_uppercase();
            let uri = path.replace("{slug}", "nevsky").replace("{space}", "nevsky");
            // Erasing Anna would end the session that the other rows need.
            let user = if method == "DELETE" && uri.ends_with("{user}") {
                "nobody@example.com"
            } else {
                "anna@example.com"
            };
            let uri = uri.replace("{user}", user).replace("{hall}", "Main");
            let uri = uri.replace("{id}", "dsk_0000000000000");
            let call = || other(&method, &uri).body(b"{}");
            let stranger = app.send(call()).await;
            stranger.is_problem(401, "unauthenticated");
            let refused = app.send(call().token(&member)).await;
            refused.is_problem(403, "forbidden");
            // Only the operator sets other people's passwords.
            let is_operators = path.ends_with("/password");
            let let_in = app.send(call().token(if is_operators { OPERATOR } else { &root })).await;
            assert!(
                !matches!(let_in.status.as_u16(), 401 | 403 | 500),
                "{method} {uri}: {let_in:?}"
            );
            rows += 1;
        }
    }
    assert!(rows >= 18, "only {rows} calls");
}

#[tokio::test]
async fn bulk_cancel_resumes_from_resume_at() {
    let app = Fixture::with_space().await;
    // Where more bookings are left than one entry cancels, `resume_at` is the present moment, which
    // has a fraction.
    let all = json!({"space": "nevsky", "starts_at": format!("{TOMORROW}T08:00:00.123+03:00"), "ends_at": at("22:00")});
    let cancel = post("/api/v1/admin/bookings/cancel").token(OPERATOR);
    let cancelled = app.send(cancel.json(&all)).await;
    assert_eq!(cancelled.status, StatusCode::OK, "{cancelled:?}");
}
