//! Tests of time zones and the slot grid.

use super::*;
use jiff::Timestamp;
use mesto_booking::model::{Rules, SpaceDetails};
use mesto_booking::values::{Added, Closure, OpeningHours, SpaceId};

fn space(zone: &str, openings: &[(u16, u16)], slot_minutes: u16, closures: &[&str]) -> Space {
    let openings: Vec<Opening> =
        openings.iter().map(|(from, to)| Opening::new(*from, *to).expect("in order")).collect();
    let closures = closures.iter().map(|date| Closure {
        date: date.parse().expect("a date"),
        reason: None,
        part: Added(None),
    });
    Space {
        id: SpaceId::from_number(1),
        details: SpaceDetails {
            slug: "nevsky".parse().expect("a slug"),
            name: "Nevsky".parse().expect("a name"),
            time_zone: zone.parse().expect("a zone"),
            opening_hours: OpeningHours::daily(&openings).expect("in order"),
            closures: closures.collect(),
            slot_minutes,
            rules: Rules::default(),
            open: true,
            visibility: Added(None),
            questions: Default::default(),
            address: Default::default(),
        },
        schedule_revision: 3,
        created_at: Instant::EPOCH,
        archived: Added(None),
    }
}

fn at(text: &str) -> Instant {
    let timestamp: Timestamp = text.parse().expect("a timestamp");
    Instant::from_ms(u64::try_from(timestamp.as_millisecond()).expect("after 1970"))
}

fn date(text: &str) -> LocalDate {
    text.parse().expect("a date")
}

fn verdict(space: &Space, from: &str, to: &str) -> Result<u16, GridRefusal> {
    let interval = Interval::new(at(from), at(to)).expect("in order");
    let placement =
        Schedule::of(space).expect("a known zone").place(interval).expect("in the calendar");
    placement.grid.map(|grid| grid.slots)
}

#[test]
fn a_day_is_cut_into_whole_slots_from_its_opening() {
    let space =
        space("Europe/Moscow", &[(8 * 60, 12 * 60 + 30), (13 * 60, 15 * 60)], 60, &["2026-11-04"]);
    let schedule = Schedule::of(&space).expect("a known zone");
    let slots = schedule.slots(date("2026-11-23"));
    let locals: Vec<String> = slots.iter().map(Slot::local).collect();
    assert_eq!(locals, ["08:00", "09:00", "10:00", "11:00", "13:00", "14:00"]);
    assert_eq!(slots[0].interval.starts(), at("2026-11-23T05:00:00Z"));
    assert!(schedule.slots(date("2026-11-04")).is_empty(), "a closure");
}

#[test]
fn open_throughout_is_within_the_hours_whatever_the_slots() {
    let night = [(0, 6 * 60), (9 * 60, 17 * 60), (20 * 60, 1440)];
    let space = space("UTC", &night, 60, &["2026-11-04"]);
    let schedule = Schedule::of(&space).expect("a known zone");
    let is_open = |from: &str, to: &str| {
        let interval = Interval::new(at(from), at(to)).expect("in order");
        schedule.is_open_throughout(interval)
    };
    assert!(is_open("2026-11-01T09:20:00Z", "2026-11-01T17:00:00Z"));
    assert!(is_open("2026-11-01T22:00:00Z", "2026-11-02T06:00:00Z"));
    assert!(!is_open("2026-11-01T22:00:00Z", "2026-11-02T06:30:00Z"));
    assert!(!is_open("2026-11-01T16:00:00Z", "2026-11-01T21:00:00Z"));
    assert!(!is_open("2026-11-01T07:00:00Z", "2026-11-01T08:00:00Z"));
    assert!(!is_open("2026-11-03T22:00:00Z", "2026-11-04T01:00:00Z"));
}

#[test]
fn a_night_when_clocks_go_back_has_one_slot_more_and_forward_one_less() {
    let space = space("Europe/Berlin", &[(0, 1440)], 60, &[]);
    let schedule = Schedule::of(&space).expect("a known zone");
    let spring = schedule.slots(date("2026-03-29"));
    assert_eq!(spring.len(), 23);
    assert_eq!((spring[1].local(), spring[2].local()), ("01:00".to_owned(), "03:00".to_owned()));
    let autumn = schedule.slots(date("2026-10-25"));
    assert_eq!(autumn.len(), 25);
    assert_eq!((autumn[2].local(), autumn[3].local()), ("02:00".to_owned(), "02:00".to_owned()));
    for day in [&spring, &autumn] {
        assert!(day.windows(2).all(|pair| pair[0].interval.ends() == pair[1].interval.starts()));
        assert!(day.iter().all(|slot| slot.interval.length_ms() == 3_600_000));
    }
    assert_eq!(schedule.day(date("2026-03-29")).map(Interval::length_ms), Some(23 * 3_600_000));
}

#[test]
fn an_opening_in_an_hour_that_does_not_exist_begins_after_it() {
    let space = space("Europe/Berlin", &[(2 * 60 + 30, 5 * 60 + 30)], 60, &[]);
    let slots = Schedule::of(&space).expect("a known zone").slots(date("2026-03-29"));
    let locals: Vec<String> = slots.iter().map(Slot::local).collect();
    assert_eq!(locals, ["03:00", "03:30", "04:30"]);
    let space = self::space("Europe/Berlin", &[(2 * 60, 3 * 60)], 60, &[]);
    assert!(Schedule::of(&space).expect("a known zone").slots(date("2026-03-29")).is_empty());
}

#[test]
fn grid_rules_are_checked_in_order() {
    let space = space("Europe/Moscow", &[(8 * 60, 22 * 60)], 60, &["2026-11-24"]);
    // Moscow is three hours ahead of UTC all year.
    assert_eq!(verdict(&space, "2026-11-23T05:00:00Z", "2026-11-23T08:00:00Z"), Ok(3));
    assert_eq!(
        verdict(&space, "2026-11-23T05:30:00Z", "2026-11-23T06:30:00Z"),
        Err(GridRefusal::OffGrid)
    );
    assert_eq!(
        verdict(&space, "2026-11-23T05:00:00Z", "2026-11-23T05:30:00Z"),
        Err(GridRefusal::OffGrid)
    );
    assert_eq!(
        verdict(&space, "2026-11-23T00:30:00Z", "2026-11-23T01:30:00Z"),
        Err(GridRefusal::OffGrid)
    );
    let outside = Err(GridRefusal::OutsideOpeningHours);
    assert_eq!(verdict(&space, "2026-11-23T04:00:00Z", "2026-11-23T06:00:00Z"), outside);
    assert_eq!(verdict(&space, "2026-11-23T18:00:00Z", "2026-11-23T20:00:00Z"), outside);
    assert_eq!(
        verdict(&space, "2026-11-24T00:00:00Z", "2026-11-24T01:00:00Z"),
        outside,
        "on a closure too"
    );
    assert_eq!(
        verdict(&space, "2026-11-22T18:00:00Z", "2026-11-23T06:00:00Z"),
        outside,
        "over a night"
    );
    assert_eq!(
        verdict(&space, "2026-11-24T05:00:00Z", "2026-11-24T06:00:00Z"),
        Err(GridRefusal::Closed)
    );
}

#[test]
fn a_space_that_never_closes_takes_bookings_over_midnight() {
    let space = space("Europe/Moscow", &[(0, 1440)], 60, &["2026-11-25"]);
    assert_eq!(verdict(&space, "2026-11-22T20:00:00Z", "2026-11-22T22:00:00Z"), Ok(2));
    assert_eq!(
        verdict(&space, "2026-11-24T20:00:00Z", "2026-11-24T22:00:00Z"),
        Err(GridRefusal::Closed)
    );
}

#[test]
fn the_window_and_the_week_begin_at_local_midnights() {
    let space = space("Europe/Moscow", &[(0, 1440)], 60, &[]);
    let interval =
        Interval::new(at("2026-11-25T21:00:00Z"), at("2026-11-25T22:00:00Z")).expect("in order");
    let placement =
        Schedule::of(&space).expect("a known zone").place(interval).expect("in the calendar");
    assert_eq!(placement.schedule_revision, 3);
    // It starts on Thursday the 26th, local time.
    assert_eq!(placement.bookable_from, at("2026-10-26T21:00:00Z"));
    assert_eq!(
        (placement.week.starts(), placement.week.ends()),
        (at("2026-11-22T21:00:00Z"), at("2026-11-29T21:00:00Z"))
    );
}

#[test]
fn omitted_end_defaults_to_the_end_of_the_slot() {
    let space = space("Europe/Moscow", &[(8 * 60, 22 * 60)], 90, &[]);
    let schedule = Schedule::of(&space).expect("a known zone");
    assert_eq!(schedule.slot_end(at("2026-11-23T05:00:00Z")), at("2026-11-23T06:30:00Z"));
    assert_eq!(schedule.slot_end(at("2026-11-23T05:01:00Z")), at("2026-11-23T06:31:00Z"));
}

#[test]
fn local_time_is_kept_on_another_date() {
    for (zone, moment, on, expected) in [
        ("Europe/Moscow", "2026-03-02T06:30:00Z", "2026-11-02", Some("2026-11-02T06:30:00Z")),
        ("Europe/Berlin", "2026-03-02T08:30:00Z", "2026-03-30", Some("2026-03-30T07:30:00Z")),
        ("Europe/Berlin", "2026-10-01T07:30:00Z", "2026-10-26", Some("2026-10-26T08:30:00Z")),
        // Half past two does not exist, half past two is there twice, and the second of the two is
        // itself.
        ("Europe/Berlin", "2026-03-02T01:30:00Z", "2026-03-29", Some("2026-03-29T01:00:00Z")),
        ("Europe/Berlin", "2026-10-01T00:30:00Z", "2026-10-25", Some("2026-10-25T00:30:00Z")),
        ("Europe/Berlin", "2026-10-25T01:30:00Z", "2026-10-25", Some("2026-10-25T01:30:00Z")),
        ("America/New_York", "2026-03-02T14:00:00Z", "2026-03-09", Some("2026-03-09T13:00:00Z")),
        // The gap is only half an hour: 02:10 does not exist, and the clock resumes at 02:30.
        ("Australia/Lord_Howe", "2026-09-01T15:40:00Z", "2026-10-04", Some("2026-10-03T15:30:00Z")),
        ("Australia/Lord_Howe", "2026-03-01T22:00:00Z", "2026-04-06", Some("2026-04-05T22:30:00Z")),
        // 30 December 2011 did not exist there.
        ("Pacific/Apia", "2011-12-28T20:00:00Z", "2011-12-30", None),
        ("Pacific/Apia", "2011-12-28T20:00:00Z", "2011-12-31", Some("2011-12-30T20:00:00Z")),
    ] {
        let space = space(zone, &[(0, 1440)], 30, &[]);
        let schedule = Schedule::of(&space).expect("a known zone");
        let same = schedule.same_time_on(date(on), at(moment));
        assert_eq!(same, expected.map(at), "{zone} {moment} on {on}");
    }
}

#[test]
fn interval_ends_at_the_same_local_time() {
    for (zone, (starts, ends), on, expected) in [
        // Midnight to six, on the nights of both changes and between them.
        (
            "Europe/Berlin",
            ("2027-03-25T23:00:00Z", "2027-03-26T05:00:00Z"),
            "2027-03-28",
            "2027-03-28T04:00:00Z",
        ),
        (
            "Europe/Berlin",
            ("2027-03-25T23:00:00Z", "2027-03-26T05:00:00Z"),
            "2027-03-29",
            "2027-03-29T04:00:00Z",
        ),
        (
            "Europe/Berlin",
            ("2027-10-28T22:00:00Z", "2027-10-29T04:00:00Z"),
            "2027-10-31",
            "2027-10-31T05:00:00Z",
        ),
        // Whole days, the last of which has 23 hours.
        (
            "Europe/Berlin",
            ("2027-03-26T23:00:00Z", "2027-03-27T23:00:00Z"),
            "2027-03-28",
            "2027-03-28T22:00:00Z",
        ),
        // Two to three, which does not exist: as long, after it.
        (
            "Europe/Berlin",
            ("2027-03-26T01:00:00Z", "2027-03-26T02:00:00Z"),
            "2027-03-28",
            "2027-03-28T02:00:00Z",
        ),
    ] {
        let space = space(zone, &[(0, 1440)], 60, &[]);
        let schedule = Schedule::of(&space).expect("a known zone");
        let span = Interval::new(at(starts), at(ends)).expect("in order");
        let starts_at = schedule.same_time_on(date(on), span.starts());
        let ends_at = schedule.same_end(span, starts_at.expect("a date that exists"));
        assert_eq!(ends_at, at(expected), "{starts} to {ends} on {on}");
    }
}

#[test]
fn only_existing_zones_are_known_in_canonical_spelling() {
    let known = |name: &str| {
        let zone = known_zone(&name.parse().expect("well formed"));
        zone.map(|zone| zone.to_string())
    };
    for name in ["Asia/Yekaterinburg", "asia/yekaterinburg"] {
        assert_eq!(known(name).as_deref(), Some("Asia/Yekaterinburg"));
    }
    assert_eq!(known("Europe/Nevsky"), None);
}
