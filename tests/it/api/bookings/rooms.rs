//! Tests of rooms and parking spaces, slot lengths by zone, and amenities in any script.

use serde_json::{Value, json};

use crate::api::fixture::{
    Fixture, OPERATOR, Response, TOMORROW, at, get, nevsky, patch, post, put,
};

const SPACE: &str = "/api/v1/admin/spaces/nevsky";

/// The usual space. Its main hall also has two rooms by the quarter hour and a parking space by the
/// day.
pub(crate) fn with_rooms() -> Value {
    let mut space = nevsky();
    let hall = &mut space["halls"][0];
    hall["zones"].as_array_mut().expect("zones").extend([
        json!({"name": "Rooms", "kind": "meeting", "rules": {"slot_minutes": 15}}),
        json!({"name": "Yard", "kind": "parking", "rules": {"slot_minutes": 1440}}),
    ]);
    hall["desks"].as_array_mut().expect("desks").extend([
        json!({"label": "Neva", "x": 260, "y": 60, "zone": "Rooms", "kind": "room", "capacity": 8,
               "size": {"width": 100, "height": 80}, "features": ["Большой  экран"]}),
        json!({"label": "Moika", "x": 260, "y": 150, "zone": "Rooms", "kind": "room", "capacity": 2,
               "features": ["большой ЭКРАН"]}),
        json!({"label": "P-1", "x": 350, "y": 100, "zone": "Yard", "kind": "parking"}),
    ]);
    space
}

async fn save(app: &Fixture, space: &Value) -> Response {
    app.send(put(SPACE).token(OPERATOR).json(space)).await
}

#[track_caller]
fn ok(response: Response) -> Value {
    assert!(response.status.is_success(), "{response:?}");
    response.body
}

/// Saves a space, and returns the ids of the desks with these labels.
pub(crate) async fn set_up<const N: usize>(
    app: &Fixture,
    space: &Value,
    labels: [&str; N],
) -> [String; N] {
    let saved = ok(save(app, space).await);
    labels.map(|label| desk(&saved, label)["id"].as_str().expect("an id").to_owned())
}

fn desk<'a>(space: &'a Value, label: &str) -> &'a Value {
    let halls = space["halls"].as_array().expect("halls").iter();
    let mut desks = halls.flat_map(|hall| hall["desks"].as_array().expect("desks"));
    desks.find(|desk| desk["label"] == label).expect("a desk")
}

fn column(list: &Value, name: &str) -> Value {
    let items = list.as_array().expect("a list").iter();
    items.map(|item| item[name].clone()).collect()
}

async fn free(app: &Fixture, filter: &str) -> Value {
    let uri = format!("/api/v1/spaces/nevsky/availability?date={TOMORROW}&{filter}");
    ok(app.send(get(&uri)).await)
}

fn path(booking: &Value) -> String {
    format!("/api/v1/bookings/{}", booking["id"].as_str().expect("an id"))
}

async fn cancel(app: &Fixture, token: &str, booking: &Value) {
    let uri = format!("{}/cancel", path(booking));
    ok(app.send(post(&uri).token(token)).await);
}

async fn active(app: &Fixture, token: &str, name: &str) -> Value {
    let list = app.send(get("/api/v1/bookings?status=active").token(token));
    column(&ok(list.await)["items"], name)
}

#[tokio::test]
async fn a_person_has_one_booking_of_each_kind_at_a_time() {
    let app = Fixture::new();
    let labels = ["A-1", "A-2", "Neva", "Moika", "P-1"];
    let [a1, a2, neva, moika, parking] = set_up(&app, &with_rooms(), labels).await;
    let anna = app.member("anna@example.com").await;
    let at_desk = ok(app.book(&anna, &a1, "09:00", "18:00").await);
    let in_room = ok(app.book(&anna, &neva, "10:15", "11:00").await);
    ok(app.book(&anna, &parking, "08:00", "22:00").await);
    let kinds = json!(["parking", "room", "desk"]);
    assert_eq!(active(&app, &anna, "kind").await, kinds);
    for (other, own) in [(&a2, &at_desk), (&moika, &in_room)] {
        let refused = app.book(&anna, other, "10:00", "11:00").await;
        refused.is_problem(409, "user_already_booked");
        assert_eq!(refused.body["booking"], own["id"]);
    }

    // A move is judged as the kind that it goes to, and frees the kind that it leaves.
    let to_desk = json!({"desk": a2, "starts_at": at("10:00"), "ends_at": at("11:00")});
    let change = || patch(&path(&in_room)).token(&anna).json(&to_desk);
    let refused = app.send(change()).await;
    refused.is_problem(409, "user_already_booked");
    cancel(&app, &anna, &at_desk).await;
    assert_eq!(ok(app.send(change()).await)["kind"], "desk");
    ok(app.book(&anna, &moika, "10:00", "11:00").await);
}

#[tokio::test]
async fn a_booking_keeps_its_kind_when_its_desk_changes() {
    let app = Fixture::new();
    let mut space = with_rooms();
    let [a1, a2] = set_up(&app, &space, ["A-1", "A-2"]).await;
    let anna = app.member("anna@example.com").await;
    let before = ok(app.book(&anna, &a1, "09:00", "10:00").await);
    space["halls"][0]["desks"][0]["kind"] = "room".into();
    ok(save(&app, &space).await);
    let refused = app.book(&anna, &a2, "09:00", "10:00").await;
    refused.is_problem(409, "user_already_booked");
    ok(app.book(&anna, &a1, "10:00", "11:00").await);
    assert_eq!(active(&app, &anna, "kind").await, json!(["room", "desk"]));
    cancel(&app, &anna, &before).await;
    ok(app.book(&anna, &a2, "09:00", "11:00").await);
}

#[tokio::test]
async fn quotas_and_statistics_count_each_kind() {
    let app = Fixture::new();
    let mut space = with_rooms();
    space["rules"] = json!({"hours_per_week": 2, "open_bookings_per_user": 1});
    // A whole day in the yard would not fit into two hours.
    let zones = space["halls"][0]["zones"].as_array_mut().expect("zones");
    zones.last_mut().expect("the yard")["rules"]["hours_per_week"] = Value::Null;
    let [a1, neva] = set_up(&app, &space, ["A-1", "Neva"]).await;
    let anna = app.member("anna@example.com").await;
    ok(app.book(&anna, &a1, "09:00", "11:00").await);
    let too_long = app.book(&anna, &neva, "12:00", "14:15").await;
    assert_eq!(too_long.body["quota"]["kind"], "hours_per_week");
    ok(app.book(&anna, &neva, "12:00", "13:45").await);
    let second = app.book(&anna, &neva, "15:00", "15:15").await;
    assert_eq!(second.body["code"], "quota_exceeded");
    let uri = format!("{SPACE}/analytics?from=2026-03&to=2026-03&kind=room");
    let rooms = ok(app.send(get(&uri).token(OPERATOR)).await);
    assert_eq!(column(&rooms["desks"], "label"), json!(["Neva", "Moika"]));
}

#[tokio::test]
async fn each_zone_has_its_own_slots() {
    let app = Fixture::new();
    let [a1, neva, parking] = set_up(&app, &with_rooms(), ["A-1", "Neva", "P-1"]).await;
    let anna = app.member("anna@example.com").await;
    for (desk, from, to, code) in [
        (&a1, "10:15", "11:00", "off_grid"),
        (&neva, "10:10", "11:00", "off_grid"),
        (&parking, "08:00", "12:00", "off_grid"),
        (&parking, "07:00", "22:00", "outside_opening_hours"),
    ] {
        let refused = app.book(&anna, desk, from, to).await;
        assert_eq!(refused.body["code"], code, "{from} to {to}");
    }
    let rooms = free(&app, "kind=room&capacity=3").await;
    assert_eq!(column(&rooms["desks"], "label"), json!(["Neva"]));
    assert_eq!(rooms["slots"][1]["local"], "08:15");
    assert_eq!(rooms["slots"].as_array().map(Vec::len), Some(14 * 4));

    // One slot is a quarter of an hour here, and the opening hours of the day there, also on a
    // short Saturday.
    let saturday = |time: &str| format!("2026-03-07T{time}:00+03:00");
    for (desk, from, to) in [
        (&neva, at("10:15"), at("10:30")),
        (&parking, at("08:00"), at("22:00")),
        (&parking, saturday("10:00"), saturday("20:00")),
    ] {
        let body = json!({"desk": desk, "starts_at": from});
        let made = app.send(post("/api/v1/bookings").token(&anna).json(&body));
        let made = ok(made.await);
        assert_eq!((&made["ends_at"], &made["slots"]), (&json!(to), &json!(1)));
    }
}

#[tokio::test]
async fn nobody_is_offered_another_kind() {
    let app = Fixture::new();
    let [a1, neva, moika] = set_up(&app, &with_rooms(), ["A-1", "Neva", "Moika"]).await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let vera = app.member("vera@example.com").await;
    let in_neva = ok(app.book(&anna, &neva, "10:00", "11:00").await);
    let refused = app.book(&boris, &neva, "10:00", "11:00").await;
    let alternatives = column(&refused.body["alternatives"], "label");
    assert_eq!(alternatives, json!(["Moika"]));
    let seats = json!({"space": "nevsky", "starts_at": at("12:00"), "seats": 1});
    let suggest = post("/api/v1/bookings/suggest").token(&anna).json(&seats);
    assert_eq!(ok(app.send(suggest).await)["free"], 5);

    // Free desks do not serve an entry for a room of the hall, and the member's own desk is no
    // obstacle.
    ok(app.book(&boris, &moika, "10:00", "11:00").await);
    ok(app.book(&vera, &a1, "10:00", "11:00").await);
    let wish = json!({"hall": in_neva["hall"], "kind": "room", "starts_at": at("10:00"),
                      "features": ["БОЛЬШОЙ экран"]});
    let entry = app.send(post("/api/v1/waitlist").token(&vera).json(&wish));
    assert_eq!(ok(entry.await)["ends_at"], at("10:15"));
    cancel(&app, &anna, &in_neva).await;
    let labels = active(&app, &vera, "desk_label").await;
    assert_eq!(labels, json!(["Neva", "A-1"]));
}

#[tokio::test]
async fn a_document_without_the_new_fields_erases_none() {
    let app = Fixture::new();
    let mut space = with_rooms();
    let first = ok(save(&app, &space).await);
    let hall = &mut space["halls"][0];
    hall["zones"][2]["rules"] = json!({});
    let neva = hall["desks"][4].as_object_mut().expect("a desk");
    neva.retain(|name, _| !["kind", "capacity", "size"].contains(&name.as_str()));
    assert_eq!(ok(save(&app, &space).await), first);

    let hall = &first["halls"][0];
    let neva = desk(&first, "Neva");
    let mut zones = hall["zones"].clone();
    zones[2]["rules"] = json!({});
    let floor = json!({"name": "Main", "plan": hall["plan"], "zones": zones,
        "desks": [{"id": neva["id"], "label": "Neva", "x": 1, "y": 1, "zone": "Rooms"}]});
    let redraw = put(&format!("{SPACE}/halls/Main")).token(OPERATOR);
    let redrawn = ok(app.send(redraw.json(&floor)).await);
    assert_eq!(redrawn["zones"], hall["zones"]);
    for name in ["kind", "capacity", "size"] {
        assert_eq!(redrawn["desks"][4][name], neva[name], "{name}");
    }

    let hall = &mut space["halls"][0];
    hall["zones"][2]["rules"] = json!({"slot_minutes": null});
    hall["desks"][4]["capacity"] = Value::Null;
    let cleared = ok(save(&app, &space).await);
    assert_eq!(cleared["halls"][0]["zones"][2]["rules"], json!({}));
    assert_eq!(desk(&cleared, "Neva")["capacity"], Value::Null);
}

#[tokio::test]
async fn amenities_keep_their_spelling_and_are_found_in_any() {
    let app = Fixture::new();
    let saved = ok(save(&app, &with_rooms()).await);
    assert_eq!(desk(&saved, "Moika")["features"], json!(["Большой экран"]));
    let wanted: String = form_urlencoded::byte_serialize("большой экран".as_bytes()).collect();
    let found = free(&app, &format!("feature={wanted}")).await;
    assert_eq!(column(&found["desks"], "label"), json!(["Neva", "Moika"]));
}

#[tokio::test]
async fn bad_kinds_and_sizes_are_named() {
    let app = Fixture::new();
    for (field, value, form) in [
        ("desks/4/kind", json!("booth"), "desk, room or parking"),
        ("desks/4/capacity", json!(0), "1 to 1000"),
        ("desks/4/size", json!({"width": 5, "height": 50}), "10 to"),
        ("zones/2/rules/slot_minutes", json!(5), "15 to 1440"),
    ] {
        let mut space = with_rooms();
        let pointer = format!("/halls/0/{field}");
        *space.pointer_mut(&pointer).expect("a field") = value;
        let refused = save(&app, &space).await;
        assert_eq!(column(&refused.body["errors"], "pointer"), json!([pointer]));
        assert!(refused.text.contains(form), "{}", refused.text);
    }
}

#[tokio::test]
async fn rooms_wait_for_format_7_and_their_defaults_do_not() {
    let app = Fixture::new();
    app.replica.set_format(6);
    let with = |name: &str, value: Value| {
        let mut space = nevsky();
        space["halls"][0]["desks"][0][name] = value;
        space["halls"][0]["zones"][0]["rules"] = json!({"slot_minutes": null});
        space
    };
    ok(save(&app, &with("kind", json!("desk"))).await);
    ok(save(&app, &with("size", Value::Null)).await);
    for new in [with("kind", json!("room")), with("features", json!(["4K"]))] {
        save(&app, &new).await.is_problem(409, "upgrade_pending");
    }
}
