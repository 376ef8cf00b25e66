//! Rules that nobody can meet are refused, wherever they are saved.

use std::time::Duration;

use mesto_api::spaces::wire::{SpaceChange, earliest_today};
use mesto_booking::values::Added;
use mesto_booking::{Actor, Command, DedupKey, Envelope, Fingerprint, decode_reply, query};
use mesto_service::shared::Replica;
use serde_json::{Value, json};

use crate::{
    api::{
        club::{Club, local},
        fixture::{OPERATOR, Response, post, put},
        imports,
    },
    rng::Rng,
};

const SPACE: &str = "spaces/berlin";

/// A club that opens from 9:00 to 17:00, in slots of an hour.
async fn office() -> Club {
    let club = Club::new(&["anna"]).await;
    club.open_daily("09:00", "17:00").await;
    club
}

async fn try_edit(club: &Club, edit: impl FnOnce(&mut Value)) -> Response {
    let mut space = club.read("spaces/berlin/export").await;
    edit(&mut space);
    club.app.send(put("/api/v1/admin/spaces/berlin").token(OPERATOR).json(&space)).await
}

#[track_caller]
fn names(response: &Response, settings: &str) {
    assert_eq!(response.status, 422, "{response:?}");
    let error = &response.body["errors"][0];
    assert_eq!(error["code"], "unbookable", "{response:?}");
    let detail = error["detail"].as_str().expect("a detail");
    assert_eq!(detail.rsplit_once(": ").expect("a list").1, settings, "{detail}");
}

#[tokio::test]
async fn the_refusal_names_only_the_settings_that_are_in_the_way() {
    let club = office().await;
    let before = club.read("spaces/berlin/export").await;
    for (change, settings) in [
        (
            json!({"slot_minutes": 240, "rules": {"hours_per_day": 2, "hours_per_week": 20}}),
            "slot_minutes, hours_per_day",
        ),
        (
            json!({"rules": {"shortest_minutes": 180, "hours_per_day": 2, "days_ahead": 3}}),
            "opening_hours, shortest_minutes, hours_per_day",
        ),
        (
            json!({"slot_minutes": 240, "rules": {"room_hours_per_day": 2}}),
            "slot_minutes, room_hours_per_day",
        ),
        (
            json!({"rules": {"days_ahead": 1, "minimum_notice_minutes": 2880}}),
            "minimum_notice_minutes, days_ahead",
        ),
        (json!({"rules": {"shortest_minutes": 540}}), "opening_hours, shortest_minutes"),
        (json!({"slot_minutes": 600}), "slot_minutes, opening_hours"),
        (json!({"rules": {"open_bookings_per_user": 0}}), "open_bookings_per_user"),
    ] {
        names(&club.admin_patch(SPACE, &change).await, settings);
    }
    assert_eq!(club.read("spaces/berlin/export").await, before);
}

#[tokio::test]
async fn a_room_a_hall_and_a_document_are_refused_whole() {
    let club = office().await;
    club.change(SPACE, json!({"rules": {"hours_per_week": 2}})).await;
    let before = club.read("spaces/berlin/export").await;
    let long = json!({"shortest_minutes": 180});
    let settings = "opening_hours, shortest_minutes, hours_per_week";

    let room = format!("desks/{}", club.room);
    names(&club.admin_patch(&room, &json!({"rules": long})).await, settings);

    let zones = json!([{"name": "Studio", "kind": "quiet", "rules": long}]);
    let hall = json!({"name": "Attic", "plan": {"width": 900, "height": 900}, "zones": zones});
    let refused = club.admin_post("spaces/berlin/halls", &hall).await;
    names(&refused, settings);
    assert!(refused.text.contains("Studio"), "{refused:?}");

    let edit = |space: &mut Value| {
        space["name"] = "Renamed".into();
        space["halls"][0]["desks"][1]["rules"] = long.clone();
    };
    names(&try_edit(&club, edit).await, settings);
    assert_eq!(club.read("spaces/berlin/export").await, before);

    let mut new = club.read("spaces/berlin/export").await;
    new["slug"] = "annex".into();
    new["slot_minutes"] = 240.into();
    names(&club.admin_post("spaces", &new).await, "slot_minutes, hours_per_week");
}

/// A club of four-hour slots, whose room is in a zone with shorter ones and has two hours a day.
async fn with_rooms_by_the_hour() -> Club {
    let club = office().await;
    club.edit_space(|space| {
        space["slot_minutes"] = 240.into();
        space["rules"] = json!({"room_hours_per_day": 2});
        let hall = &mut space["halls"][0];
        hall["zones"] = json!([{"name": "Rooms", "kind": "quiet", "rules": {"slot_minutes": 60}}]);
        hall["desks"][1]["zone"] = "Rooms".into();
    })
    .await;
    club
}

#[tokio::test]
async fn a_room_cannot_be_put_where_nobody_could_book_it() {
    let club = with_rooms_by_the_hour().await;
    let edit = |space: &mut Value| space["halls"][0]["desks"][1]["zone"] = Value::Null;
    names(&try_edit(&club, edit).await, "slot_minutes, room_hours_per_day");
}

#[tokio::test]
async fn an_import_adds_no_room_that_nobody_could_book() {
    let club = with_rooms_by_the_hour().await;
    let file = b"label,hall,kind\nOak,Loft,room\n";
    let refused = imports::send(&club.app, OPERATOR, "desks?space=berlin", file).await;
    names(&refused, "slot_minutes, room_hours_per_day");
}

#[tokio::test]
async fn stored_conflicts_block_no_other_edit_and_are_repaired_one_by_one() {
    let club = office().await;
    let rules = json!({"hours_per_day": 2, "days_ahead": 0, "minimum_notice_minutes": 2880});
    store_unchecked(&club, &json!({"slot_minutes": 240, "rules": rules})).await;

    club.change(SPACE, json!({"name": "Renamed"})).await;
    club.open_daily("08:00", "20:00").await;
    club.add_desks(1).await;
    club.change(&format!("desks/{}", club.room), json!({"rules": {"buffer_minutes": 5}})).await;

    club.change(SPACE, json!({"rules": {"hours_per_day": 2}})).await;
    let too_few = json!({"rules": {"hours_per_day": 3}});
    names(&club.admin_patch(SPACE, &too_few).await, "slot_minutes, hours_per_day");
    club.change(SPACE, json!({"rules": {"hours_per_day": 4}})).await;
    club.book("anna", &club.room, "03-04", (8, 12)).await;
}

/// Rules, slots and hours for the club's space, all in whole hours.
fn draw(rng: &mut Rng) -> Value {
    let mut rules = json!({"days_ahead": rng.pick(&[0, 1, 5]), "book_running_slot": rng.one_in(2)});
    for (name, values) in [
        ("minimum_notice_minutes", [60, 720, 1440, 2880]),
        ("shortest_minutes", [60, 120, 180, 360]),
        ("hours_per_day", [1, 2, 3, 8]),
        ("room_hours_per_day", [1, 2, 4, 24]),
        ("hours_per_week", [0, 2, 3, 40]),
        ("open_bookings_per_user", [0, 1, 1, 5]),
    ] {
        if rng.one_in(3) {
            rules[name] = json!(rng.pick(&values));
        }
    }

    let hours = [["00:00", "24:00"], ["09:00", "17:00"], ["09:00", "11:00"], ["20:00", "24:00"]];
    let opening_hours = json!({"sun": [rng.pick(&hours)], "mon": [rng.pick(&hours)]});
    let slot_minutes = rng.pick(&[60, 120, 240, 1440]);
    json!({"slot_minutes": slot_minutes, "opening_hours": opening_hours, "rules": rules})
}

/// Stores a change of the space as an earlier release would have.
async fn store_unchecked(club: &Club, change: &Value) {
    let space = club.app.look(|store| query::space_by_id_or_slug(store, "berlin"));
    let space = space.expect("the space");
    let change: SpaceChange = serde_json::from_value(change.clone()).expect("a change");
    let change = change.parse(earliest_today(&club.app.service)).expect("valid fields");
    let details = change.apply(space.details).expect("valid settings");

    let envelope = Envelope {
        step: Default::default(),
        dedup: DedupKey::for_anonymous("operator", "unchecked"),
        fingerprint: Fingerprint::of(&[]),
        actor: Actor::Operator,
        command: Command::PutSpace { space: Some(space.id), details, expected_revision: None },
        month: Added(None),
        timing: Added(None),
        max_amount: Added(None),
        draw: None,
    };
    let decided = club.app.replica.propose(envelope.encode().into(), Duration::ZERO, "").await;
    decode_reply(&decided.expect("a decision").reply).expect("a reply").result.expect("success");
}

/// The hours from and to which a booking could last on a weekday: from each open hour, and for each
/// length that whole slots can have.
fn times_to_try(settings: &Value, weekday: &str) -> Vec<[i64; 2]> {
    let [opens, closes] = [0, 1].map(|edge| {
        let time = settings["opening_hours"][weekday][0][edge].as_str().expect("a time");
        time[..2].parse::<i64>().expect("an hour")
    });
    let lengths = match settings["slot_minutes"].as_i64().expect("minutes") / 60 {
        24 => vec![closes - opens],
        slot => [1, 2, 3, 4, 6, 8].into_iter().filter(|hours| hours % slot == 0).collect(),
    };
    (opens..closes).flat_map(|from| lengths.iter().map(move |hours| [from, from + hours])).collect()
}

/// Whether Anna gets the desk and the room on Sunday or Monday, asking as early as she may.
async fn books_both(club: &Club, settings: &Value) -> bool {
    let days_ahead = settings["rules"]["days_ahead"].as_u64().expect("a number");
    let mut wanted = vec![&club.desk, &club.room];
    for (day, weekday) in [(8, "sun"), (9, "mon")] {
        club.go_to(&format!("03-{:02}", day - days_ahead), 0).await;
        let token = club.token("anna").await;

        for place in wanted.clone() {
            for hours in times_to_try(settings, weekday) {
                let [starts_at, ends_at] = hours.map(|hour| local(&format!("03-{day:02}"), hour));
                let body = json!({"desk": place, "starts_at": starts_at, "ends_at": ends_at});
                let call = post("/api/v1/bookings").token(&token).json(&body);
                if club.app.send(call).await.status == 201 {
                    wanted.retain(|other| *other != place);
                    break;
                }
            }
        }
    }
    wanted.is_empty()
}

#[tokio::test]
async fn rules_are_accepted_exactly_if_somebody_can_book_under_them() {
    const SEEDS: u64 = 48;
    let mut accepted = 0;
    for seed in 0..SEEDS {
        let mut rng = Rng::new(seed, "rules");
        let club = Club::new(&["anna"]).await;
        let own = [json!({}), json!({"shortest_minutes": 120}), json!({"hours_per_day": 2})];
        club.change(&format!("desks/{}", club.room), json!({"rules": rng.pick(&own)})).await;

        let change = draw(&mut rng);
        let response = club.admin_patch(SPACE, &change).await;
        let is_accepted = response.status == 200;
        if is_accepted {
            accepted += 1;
        } else {
            assert_eq!(response.body["errors"][0]["code"], "unbookable", "{response:?}");
            store_unchecked(&club, &change).await;
        }

        assert_eq!(books_both(&club, &change).await, is_accepted, "seed {seed}: {change}");
    }
    assert!((SEEDS / 4..=SEEDS * 3 / 4).contains(&accepted), "{accepted} were accepted");
}
