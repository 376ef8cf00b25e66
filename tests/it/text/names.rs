//! Names of halls, zones and desks that differ only in spelling; features and time zones.

use std::time::Duration;

use mesto_booking::model::{FloorDesk, FloorDraft, FloorPlan, HallDraft, Point};
use mesto_booking::{Actor, Command, DedupKey, Envelope, Fingerprint, query};
use mesto_service::shared::Replica;
use serde_json::{Value, json};

use super::{SPACE, refused_at, send, succeeded};
use crate::api::fixture::{Fixture, OPERATOR, TOMORROW, get, nevsky, patch, post, put};

fn hall(name: &str, labels: &[&str]) -> Value {
    let desk = |label| json!({"label": label, "x": 5, "y": 5});
    let desks: Vec<Value> = labels.iter().map(desk).collect();
    json!({"name": name, "plan": {"width": 100, "height": 100}, "desks": desks})
}

fn space(halls: &[Value]) -> Value {
    let mut space = nevsky();
    space["halls"] = halls.into();
    space
}

async fn exported(app: &Fixture) -> Value {
    let export = get(&format!("{SPACE}/export")).token(OPERATOR);
    succeeded(app.send(export).await)
}

/// Stores a hall exactly as spelled, as the first release did.
async fn store_hall(app: &Fixture, name: &str, labels: &[&str]) {
    let space = app.look(|store| query::space_id(store, "nevsky"));
    let desk = |label: &&str| FloorDesk::new(label.parse().expect("a label"), Point { x: 5, y: 5 });
    let hall = HallDraft {
        name: name.parse().expect("a name"),
        plan: FloorPlan { width: 100, height: 100, walls: Vec::new(), labels: Vec::new() },
        zones: Vec::new(),
    };
    let desks = labels.iter().map(desk).collect();
    let envelope = Envelope {
        step: Default::default(),
        month: Default::default(),
        timing: Default::default(),
        max_amount: Default::default(),
        dedup: DedupKey::for_anonymous("old", name),
        fingerprint: Fingerprint::of(&[]),
        actor: Actor::Operator,
        command: Command::PutFloor {
            space: space.expect("the space"),
            hall: None,
            floor: FloorDraft { hall, desks },
            expected_version: None,
            names_seen: Default::default(),
        },
        draw: None,
    };
    let bytes = envelope.encode().into();
    let decided = app.replica.propose(bytes, Duration::ZERO, "test").await;
    decided.expect("it is decided");
}

#[tokio::test]
async fn another_spelling_names_the_same_hall_zone_and_desk() {
    for format in [6, 7] {
        let app = Fixture::new();
        app.replica.set_format(format);
        let document = |name, zone, label, x| {
            let mut hall = hall(name, &[label]);
            hall["zones"] = json!([{"name": zone, "kind": "quiet"}]);
            hall["desks"][0]["zone"] = "ТИХАЯ ЗОНА".into();
            hall["desks"][0]["x"] = json!(x);
            space(&[hall])
        };
        let first = document("\u{feff}Cafe\u{301}", "Тихая\u{a0}зона", "A-1", 5);
        succeeded(send(&app, put(SPACE), &first).await);
        let mut expected = exported(&app).await;
        assert_eq!(expected["halls"][0]["name"], "Caf\u{e9}");
        assert_eq!(expected["halls"][0]["zones"][0]["name"], "Тихая зона");
        for (name, zone, label, x) in [
            ("Cafe\u{301}", "тихая зона", "a-1", 6),
            ("CAF\u{c9}\u{200b}", "Тихая  зона", "Ａ\u{2011}1", 7),
        ] {
            succeeded(send(&app, put(SPACE), &document(name, zone, label, x)).await);
            expected["halls"][0]["desks"][0]["x"] = json!(x);
            assert_eq!(exported(&app).await, expected);
        }
        let filter = "hall=cafe%CC%81&zone=Quiet";
        let free = format!("/api/v1/spaces/nevsky/availability?date={TOMORROW}&{filter}");
        let free = succeeded(app.send(get(&free)).await);
        assert_eq!(free["desks"][0]["label"], "A-1");
    }
}

#[tokio::test]
async fn two_equal_names_are_not_made() {
    let app = Fixture::with_space().await;
    let before = app.state();
    let halls = space(&[hall("Straße", &[]), hall("STRASSE", &[])]);
    let response = send(&app, put(SPACE), &halls).await;
    refused_at(&response, "/halls/1/name", "duplicate", "Straße");
    let desks = space(&[hall("Main", &["A-1", "a-1"])]);
    let response = send(&app, put(SPACE), &desks).await;
    refused_at(&response, "/halls/0/desks/1/label", "duplicate", "A-1");

    let halls = format!("{SPACE}/halls");
    let attic = format!("{SPACE}/halls/attic");
    let response = send(&app, post(&halls), &hall("main", &[])).await;
    response.is_problem(409, "name_taken");
    let response = send(&app, put(&attic), &hall("Attic", &["b-1"])).await;
    response.is_problem(409, "label_taken");
    let response = send(&app, post(&halls), &hall("New", &["C-1", "c-1"])).await;
    refused_at(&response, "/desks/1/label", "duplicate", "C-1");
    assert_eq!(app.state(), before);

    let renamed = succeeded(send(&app, put(&attic), &hall("ATTIC", &[])).await);
    assert_eq!(renamed["name"], "ATTIC");
    let once = post(&halls).key("once");
    let made = succeeded(send(&app, once.clone(), &hall("New", &["C-1"])).await);
    let again = succeeded(send(&app, once, &hall("New", &["C-1"])).await);
    assert_eq!(made, again);
}

#[tokio::test]
async fn equal_names_that_were_stored_before_keep_working() {
    let app = Fixture::new();
    succeeded(send(&app, put(SPACE), &space(&[])).await);
    store_hall(&app, "Caf\u{e9}", &["A-1", "a-1"]).await;
    store_hall(&app, "Cafe\u{301}", &["B\u{a0}1"]).await;
    let mut document = exported(&app).await;
    document["halls"][0]["desks"][1]["x"] = json!(9);
    document["halls"][1]["desks"][0]["x"] = json!(8);
    succeeded(send(&app, put(SPACE), &document).await);
    assert_eq!(exported(&app).await, document);

    let path = format!("{SPACE}/halls/Caf%C3%A9");
    let shown = succeeded(app.send(get(&path).token(OPERATOR)).await);
    let mut edited = hall("Caf\u{e9}", &["A-1", "a-1", "A-2"]);
    for number in 0..2 {
        edited["desks"][number]["id"] = shown["desks"][number]["id"].clone();
    }
    succeeded(send(&app, put(&path), &edited).await);

    let before = app.state();
    let response = send(&app, put(SPACE), &space(&[hall("CAFÉ", &[])])).await;
    refused_at(&response, "/halls/0/name", "ambiguous", "Caf\u{e9}");
    let desk = space(&[hall("Caf\u{e9}", &["Ａ-1"])]);
    let response = send(&app, put(SPACE), &desk).await;
    refused_at(&response, "/halls/0/desks/0/label", "ambiguous", "a-1");
    let by_name = get(&format!("{SPACE}/halls/caf%C3%A9")).token(OPERATOR);
    refused_at(&app.send(by_name).await, "/hall", "ambiguous", "Caf\u{e9}");
    assert_eq!(app.state(), before);
}

#[tokio::test]
async fn length_is_counted_in_composed_characters() {
    let app = Fixture::with_space().await;
    let closed = |reason: String| json!({"closures": [{"date": "2026-05-01", "reason": reason}]});
    succeeded(send(&app, patch(SPACE), &closed("休".repeat(28))).await);
    succeeded(send(&app, patch(SPACE), &closed("e\u{301}".repeat(40))).await);
    let long = send(&app, patch(SPACE), &closed("休".repeat(41))).await;
    refused_at(&long, "/closures/0/reason", "too_long", "40 characters");

    succeeded(send(&app, put(SPACE), &space(&[hall(&"厅".repeat(60), &[])])).await);
    let hall = "%E5%8E%85".repeat(60);
    let free = format!("/api/v1/spaces/nevsky/availability?date={TOMORROW}&hall={hall}");
    succeeded(app.send(get(&free)).await);

    app.replica.set_format(6);
    let early = send(&app, patch(SPACE), &closed("休".repeat(28))).await;
    early.is_problem(409, "upgrade_pending");
    assert!(early.text.contains("shorter"), "{}", early.text);
}

#[tokio::test]
async fn features_and_time_zones_are_taken_as_written_or_name_their_form() {
    let app = Fixture::new();
    let mut document = nevsky();
    document["time_zone"] = "america/new york".into();
    document["halls"][0]["zones"][0]["kind"] = "Quiet Room".into();
    document["halls"][0]["desks"][0]["features"] = json!(["Monitor", "standing  desk", "USB_C"]);
    succeeded(send(&app, put(SPACE), &document).await);
    let stored = exported(&app).await;
    assert_eq!(stored["time_zone"], "America/New_York");
    assert_eq!(stored["halls"][0]["zones"][0]["kind"], "quiet-room");
    let features = json!(["monitor", "standing-desk", "usb-c"]);
    assert_eq!(stored["halls"][0]["desks"][0]["features"], features);
    let filter = "feature=Standing%20Desk";
    let free = format!("/api/v1/spaces/nevsky/availability?date={TOMORROW}&{filter}");
    let free = succeeded(app.send(get(&free)).await);
    assert_eq!(free["desks"].as_array().map(Vec::len), Some(1));

    let feature = "/halls/0/desks/0/features/0";
    for (pointer, typed, code, form) in [
        (feature, "monitor, lamp", "malformed", "one amenity"),
        ("/slug", "My Space", "malformed", "my-space"),
        ("/name", "a\nb", "malformed", "one line"),
        ("/time_zone", "+03:00", "malformed", "Europe/Berlin"),
        ("/time_zone", "Moscow", "unknown_time_zone", "Europe/Berlin"),
        ("/closures/0/date", "03.05.2027", "malformed", "YYYY-MM-DD"),
        ("/slot_minutes", "60", "wrong_type", "whole number"),
    ] {
        let mut document = nevsky();
        *document.pointer_mut(pointer).expect("a field") = typed.into();
        refused_at(&send(&app, put(SPACE), &document).await, pointer, code, form);
    }
}
