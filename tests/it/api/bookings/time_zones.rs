//! Tests of time zones: clock changes of 30 or 60 minutes, a skipped day, and several zones.

use axum::http::StatusCode;
use jiff::Timestamp;
use mesto_booking::model::{GridRefusal, Rules, Space, SpaceDetails};
use mesto_booking::values::{Added, LocalDate, Opening, OpeningHours, SpaceId};
use mesto_booking::{Instant, Interval};
use mesto_service::shared::{Schedule, Slot};
use serde_json::{Value, json};

use crate::api::fixture::{Fixture, OPERATOR, get, post, put};

pub(super) fn space(zone: &str, (opens, closes): (u16, u16), slot_minutes: u16) -> Space {
    let opening = Opening::new(opens, closes).expect("in order");
    Space {
        id: SpaceId::from_number(1),
        details: SpaceDetails {
            slug: "space".parse().expect("a slug"),
            name: "Space".parse().expect("a name"),
            time_zone: zone.parse().expect("a zone"),
            opening_hours: OpeningHours::daily(&[opening]).expect("in order"),
            closures: Vec::new(),
            slot_minutes,
            rules: Rules::default(),
            open: true,
            visibility: Added(None),
            questions: Default::default(),
            address: Default::default(),
        },
        schedule_revision: 1,
        created_at: Instant::EPOCH,
        archived: Added(None),
    }
}

fn at(text: &str) -> Instant {
    let timestamp: Timestamp = text.parse().expect("a timestamp");
    Instant::from_ms(u64::try_from(timestamp.as_millisecond()).expect("after 1970"))
}

fn slots(space: &Space, date: &str) -> Vec<Slot> {
    let date: LocalDate = date.parse().expect("a date");
    Schedule::of(space).expect("a known zone").slots(date)
}

fn verdict(space: &Space, from: &str, to: &str) -> Result<u16, GridRefusal> {
    let interval = Interval::new(at(from), at(to)).expect("in order");
    let schedule = Schedule::of(space).expect("a known zone");
    let placement = schedule.place(interval).expect("in the calendar");
    placement.grid.map(|grid| grid.slots)
}

/// Zone, date, minutes of the slots, how many of them an always open space has, how long the local
/// day is in minutes.
const DAYS: [(&str, &str, u16, usize, u64); 17] = [
    ("Europe/Moscow", "2026-03-29", 60, 24, 1_440),
    ("Europe/Moscow", "2026-10-25", 60, 24, 1_440),
    ("Europe/Berlin", "2026-03-28", 60, 24, 1_440),
    ("Europe/Berlin", "2026-03-29", 60, 23, 1_380),
    ("Europe/Berlin", "2026-10-25", 60, 25, 1_500),
    ("Europe/Berlin", "2026-10-26", 60, 24, 1_440),
    ("America/New_York", "2026-03-08", 60, 23, 1_380),
    ("America/New_York", "2026-11-01", 60, 25, 1_500),
    ("America/New_York", "2026-11-01", 120, 12, 1_500),
    // Clocks go back and forth by half an hour: an hour's slot is that much longer or shorter.
    ("Australia/Lord_Howe", "2026-04-05", 30, 49, 1_470),
    ("Australia/Lord_Howe", "2026-04-05", 60, 24, 1_470),
    ("Australia/Lord_Howe", "2026-10-04", 30, 47, 1_410),
    ("Australia/Lord_Howe", "2026-10-04", 60, 24, 1_410),
    ("Australia/Lord_Howe", "2026-10-05", 60, 24, 1_440),
    // Samoa went to the other side of the date line and had no 30 December.
    ("Pacific/Apia", "2011-12-29", 60, 24, 1_440),
    ("Pacific/Apia", "2011-12-30", 60, 0, 0),
    ("Pacific/Apia", "2011-12-31", 60, 24, 1_440),
];

#[test]
fn a_day_has_as_many_slots_as_fit_into_it() {
    for (zone, date, slot_minutes, count, day_minutes) in DAYS {
        let space = space(zone, (0, 1_440), slot_minutes);
        let slots = slots(&space, date);
        assert_eq!(slots.len(), count, "{zone} {date}");
        let day = Schedule::of(&space).expect("a known zone").day(date.parse().expect("a date"));
        let length = day.map_or(0, |day| day.length_ms() / 60_000);
        assert_eq!(length, day_minutes, "{zone} {date}");
        let lengths = slots.iter().map(|slot| slot.interval.length_ms() / 60_000);
        assert_eq!(lengths.clone().sum::<u64>(), day_minutes, "{zone} {date}");
        let uneven = lengths.filter(|minutes| *minutes != u64::from(slot_minutes));
        assert!(uneven.count() <= 1, "{zone} {date}");
        for pair in slots.windows(2) {
            let first = pair[0].interval;
            let second = pair[1].interval;
            assert_eq!(first.ends(), second.starts(), "{zone} {date}");
        }
        for slot in &slots {
            let interval = slot.interval;
            let schedule = Schedule::of(&space).expect("a known zone");
            let placement = schedule.place(interval).expect("in the calendar");
            assert_eq!(placement.grid.map(|grid| grid.slots), Ok(1), "{zone} {date}");
            assert!(placement.week.contains(interval.starts()), "{zone} {date}: {placement:?}");
        }
    }
}

#[test]
fn a_stored_closing_at_23_59_is_midnight() {
    let space = space("UTC", (0, 1_439), 60);
    let night = verdict(&space, "2026-03-03T22:00:00Z", "2026-03-04T02:00:00Z");
    assert_eq!(night, Ok(4));
}

#[test]
fn slots_of_a_repeated_hour_have_one_name_and_two_instants() {
    for (zone, date, slot_minutes, name, first, second) in [
        (
            "Europe/Berlin",
            "2026-10-25",
            60,
            "02:00",
            "2026-10-25T00:00:00Z",
            "2026-10-25T01:00:00Z",
        ),
        (
            "America/New_York",
            "2026-11-01",
            60,
            "01:00",
            "2026-11-01T05:00:00Z",
            "2026-11-01T06:00:00Z",
        ),
        (
            "Australia/Lord_Howe",
            "2026-04-05",
            30,
            "01:30",
            "2026-04-04T14:30:00Z",
            "2026-04-04T15:00:00Z",
        ),
    ] {
        let slots = slots(&space(zone, (0, 1_440), slot_minutes), date);
        let twins: Vec<Instant> = slots
            .iter()
            .filter(|slot| slot.local() == name)
            .map(|slot| slot.interval.starts())
            .collect();
        assert_eq!(twins, [at(first), at(second)], "{zone} {date}");
    }
}

#[test]
fn opening_hours_within_a_daylight_saving_change() {
    // Open from half past two to half past three, on the night when clocks go back from three to
    // two: the first half past two opens, the half past three that there is closes, two hours
    // later.
    let berlin = space("Europe/Berlin", (150, 210), 60);
    let starts: Vec<Instant> =
        slots(&berlin, "2026-10-25").iter().map(|slot| slot.interval.starts()).collect();
    assert_eq!(starts, [at("2026-10-25T00:30:00Z"), at("2026-10-25T01:30:00Z")]);
    // On the night when they go forward from two to three, it opens at three.
    let starts: Vec<Instant> = slots(&space("Europe/Berlin", (150, 240), 60), "2026-03-29")
        .iter()
        .map(|slot| slot.interval.starts())
        .collect();
    assert_eq!(starts, [at("2026-03-29T01:00:00Z")]);
    // Lord Howe leaves out 02:00 to 02:30.
    let howe = space("Australia/Lord_Howe", (120, 240), 30);
    let locals: Vec<String> = slots(&howe, "2026-10-04").iter().map(Slot::local).collect();
    assert_eq!(locals, ["02:30", "03:00", "03:30"]);
}

#[test]
fn a_booking_may_go_over_a_change_of_clocks_and_over_a_day_that_was_left_out() {
    let berlin = space("Europe/Berlin", (0, 1_440), 60);
    // From one in the morning to four: two hours in spring, four in autumn.
    for (from, to, slots) in [
        ("2026-03-29T00:00:00Z", "2026-03-29T02:00:00Z", 2),
        ("2026-10-24T23:00:00Z", "2026-10-25T03:00:00Z", 4),
    ] {
        assert_eq!(verdict(&berlin, from, to), Ok(slots));
    }
    // From eleven in the evening of the 29th to one in the morning of the 31st, the day after.
    let apia = space("Pacific/Apia", (0, 1_440), 60);
    let over_the_line = verdict(&apia, "2011-12-30T09:00:00Z", "2011-12-30T11:00:00Z");
    assert_eq!(over_the_line, Ok(2));
    // A space that is open by day only has nothing on a day that there was not.
    let by_day = space("Pacific/Apia", (480, 1_320), 60);
    assert!(slots(&by_day, "2011-12-30").is_empty());
    assert_eq!(slots(&by_day, "2011-12-31").len(), 14);
    let outside = verdict(&by_day, "2011-12-30T09:00:00Z", "2011-12-30T11:00:00Z");
    assert_eq!(outside, Err(GridRefusal::OutsideOpeningHours));
}

async fn open_all_day(app: &Fixture, slug: &str, zone: &str, slot_minutes: u16) -> Value {
    let day = json!([["00:00", "24:00"]]);
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    let hours: serde_json::Map<String, Value> =
        days.iter().map(|name| ((*name).to_owned(), day.clone())).collect();
    let document = json!({
        "slug": slug, "name": slug, "time_zone": zone, "slot_minutes": slot_minutes,
        "opening_hours": hours, "visibility": "public", "rules": {"days_ahead": 366},
        "halls": [{"name": "Main", "plan": {"width": 100, "height": 100}, "desks": [{"label": "A-1", "x": 10, "y": 10}]}]
    });
    let uri = format!("/api/v1/admin/spaces/{slug}");
    let made = app.send(put(&uri).token(OPERATOR).json(&document)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    made.body["halls"][0]["desks"][0]["id"].clone()
}

/// The two slots with the same local time stay distinct in availability, booking and listing.
#[tokio::test]
async fn both_slots_of_a_repeated_hour_are_booked_end_to_end() {
    let app = Fixture::new();
    for (slug, zone, slot_minutes, date, count, twins) in [
        (
            "berlin",
            "Europe/Berlin",
            60,
            "2026-10-25",
            25,
            ["2026-10-25T02:00:00+02:00", "2026-10-25T02:00:00+01:00"],
        ),
        (
            "new-york",
            "America/New_York",
            60,
            "2026-11-01",
            25,
            ["2026-11-01T01:00:00-04:00", "2026-11-01T01:00:00-05:00"],
        ),
        (
            "lord-howe",
            "Australia/Lord_Howe",
            30,
            "2026-04-05",
            49,
            ["2026-04-05T01:30:00+11:00", "2026-04-05T01:30:00+10:30"],
        ),
    ] {
        let desk = open_all_day(&app, slug, zone, slot_minutes).await;
        let uri = format!("/api/v1/spaces/{slug}/availability?date={date}");
        let free = app.send(get(&uri)).await.body;
        let slots = free["slots"].as_array().expect("slots");
        assert_eq!(slots.len(), count, "{slug}");
        let local = &twins[0][11..16];
        let named: Vec<&Value> = slots.iter().filter(|slot| slot["local"] == local).collect();
        let starts: Vec<&Value> = named.iter().map(|slot| &slot["starts_at"]).collect();
        assert_eq!(starts, twins.map(|twin| json!(twin)).iter().collect::<Vec<_>>());

        let mut tokens = Vec::new();
        for (name, slot) in ["anna", "boris"].iter().zip(&named) {
            let token = app.member(&format!("{name}@{slug}.example.com")).await;
            let body = json!({"desk": desk, "starts_at": slot["starts_at"]});
            let call = |token: &str| post("/api/v1/bookings").token(token).json(&body);
            let booked = app.send(call(&token)).await;
            assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
            assert_eq!(booked.body["starts_at"], slot["starts_at"]);
            assert_eq!(booked.body["ends_at"], slot["ends_at"]);
            let other = app.member(&format!("other-{name}@{slug}.example.com")).await;
            app.send(call(&other)).await.is_problem(409, "slot_taken");
            tokens.push(token);
        }
        for (token, twin) in tokens.iter().zip(twins) {
            let mine = app.send(get("/api/v1/bookings").token(token)).await.body;
            assert_eq!(mine["items"].as_array().map(Vec::len), Some(1));
            assert_eq!(mine["items"][0]["starts_at"], twin);
            assert_eq!(mine["items"][0]["time_zone"], zone);
        }
        let listed = format!("/api/v1/admin/bookings?order=start&space={slug}");
        let listed = app.send(get(&listed).token(OPERATOR)).await.body;
        let starts: Vec<&Value> = listed["items"]
            .as_array()
            .expect("items")
            .iter()
            .map(|item| &item["starts_at"])
            .collect();
        assert_eq!(starts, twins.map(|twin| json!(twin)).iter().collect::<Vec<_>>());
        let free = app.send(get(&uri)).await.body;
        assert_eq!(free["desks"][0]["free"].as_array().map(Vec::len), Some(count - 2));
    }
}

#[tokio::test]
async fn one_local_date_is_another_time_in_each_space_and_one_person_cannot_be_in_two() {
    let app = Fixture::new();
    let moscow = open_all_day(&app, "moscow", "Europe/Moscow", 60).await;
    let york = open_all_day(&app, "york", "America/New_York", 60).await;
    for (slug, first) in
        [("moscow", "2026-06-01T00:00:00+03:00"), ("york", "2026-06-01T00:00:00-04:00")]
    {
        let uri = format!("/api/v1/spaces/{slug}/availability?date=2026-06-01");
        let free = app.send(get(&uri)).await.body;
        assert_eq!(free["slots"][0]["starts_at"], first);
    }
    let anna = app.member("anna@example.com").await;
    let book = |desk: &Value, starts_at: &str| {
        let body = json!({"desk": desk, "starts_at": starts_at});
        post("/api/v1/bookings").token(&anna).json(&body)
    };
    // Noon in Moscow is five in the morning in New York: the same hour, so she cannot be in both.
    let noon = app.send(book(&moscow, "2026-06-01T12:00:00+03:00")).await;
    assert_eq!(noon.status, StatusCode::CREATED, "{noon:?}");
    let same = app.send(book(&york, "2026-06-01T05:00:00-04:00")).await;
    same.is_problem(409, "user_already_booked");
    let noon_too = app.send(book(&york, "2026-06-01T12:00:00-04:00")).await;
    assert_eq!(noon_too.status, StatusCode::CREATED, "{noon_too:?}");
    assert_eq!(noon_too.body["starts_at"], "2026-06-01T12:00:00-04:00");
}

#[tokio::test]
async fn a_past_booking_over_a_skipped_day_is_imported() {
    let app = Fixture::new();
    let desk = open_all_day(&app, "apia", "Pacific/Apia", 60).await;
    app.register("anna@example.com").await;
    let row = json!({"user": "anna@example.com", "desk": desk,
        "starts_at": "2011-12-29T23:00:00-10:00", "ends_at": "2011-12-31T01:00:00+14:00"});
    let import = json!({"space": "apia", "bookings": [row]});
    let import = post("/api/v1/admin/bookings/import").token(OPERATOR).json(&import);
    let brought = app.send(import).await;
    assert_eq!(brought.body["accepted"], 1, "{brought:?}");
    let uri = "/api/v1/admin/bookings?order=start&space=apia&from=2011-01-01T00:00:00Z";
    let listed = app.send(get(uri).token(OPERATOR)).await.body;
    let booking = &listed["items"][0];
    assert_eq!(booking["starts_at"], "2011-12-29T23:00:00-10:00");
    assert_eq!(booking["ends_at"], "2011-12-31T01:00:00+14:00");
    assert_eq!(booking["slots"], 2);
}
