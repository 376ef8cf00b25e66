//! Seeded properties of slots and statistics around the clock changes of unusual time zones.

use std::collections::BTreeMap;

use jiff::{Timestamp, ToSpan, civil::Date, tz::TimeZone};
use mesto_api::wire::show_utc;
use mesto_booking::{
    Instant, Interval,
    values::{LocalDate, MINUTE_MS},
};
use mesto_service::shared::Schedule;

use super::{
    intervals::{always_open, column, import, statistics},
    time_zones::space,
};
use crate::{api::fixture::Fixture, rng::Rng};

/// Zones, each with a past year of interest.
const ZONES: [(&str, i16); 11] = [
    ("Europe/Berlin", 2024),
    // Changes by half an hour.
    ("Australia/Lord_Howe", 2025),
    // Went from +05:30 to +05:45 at the new year.
    ("Asia/Kathmandu", 1985),
    // These change at midnight.
    ("America/Santiago", 2025),
    ("America/Havana", 2020),
    ("Africa/Cairo", 2024),
    ("Asia/Beirut", 2024),
    // Skipped 30 December.
    ("Pacific/Apia", 2011),
    // Changes by two hours.
    ("Antarctica/Troll", 2024),
    ("Pacific/Chatham", 2025),
    ("America/St_Johns", 2025),
];

/// The local dates on which the last minute before a clock change of that year lies.
fn changes(zone: &TimeZone, year: i16) -> Vec<Date> {
    let new_year = Date::new(year, 1, 2).and_then(|date| date.to_zoned_datetime(zone.clone()));
    let changes = zone.following(new_year.expect("a date").timestamp());
    let dates = changes.map(|change| zone.to_datetime(change.timestamp() - 1.minute()).date());
    let dates: Vec<Date> = dates.take_while(|date| date.year() == year).collect();
    assert!(!dates.is_empty(), "{zone:?} has no change in {year}");
    dates
}

fn local(date: Date) -> LocalDate {
    date.to_string().parse().expect("a date")
}

fn wall(zone: &TimeZone, at: Instant) -> jiff::civil::DateTime {
    let ms = i64::try_from(at.as_ms()).expect("a past moment");
    zone.to_datetime(Timestamp::from_millisecond(ms).expect("a past moment"))
}

/// The first moment at which the clock shows this minute of a date, or a later time. Found by
/// watching the clock.
fn reached(zone: &TimeZone, date: Date, minute: u64) -> Instant {
    let wanted = date.at(0, 0, 0, 0) + i64::try_from(minute).expect("small").minutes();
    let as_utc = (u64::from(local(date).days_since_epoch()) * 1_440 + minute) * MINUTE_MS;
    let early = Instant::from_ms(as_utc).minus_ms(15 * 60 * MINUTE_MS);
    let mut moments = (0..30 * 12).map(|step| early.plus_ms(step * 5 * MINUTE_MS));
    let found = moments.find(|at| wall(zone, *at) >= wanted);
    found.expect("the clock gets there")
}

#[test]
fn slots_cover_the_opening_hours_without_gap_or_overlap() {
    const LENGTHS: [u64; 14] = [15, 20, 25, 30, 45, 50, 60, 90, 120, 180, 300, 480, 720, 1_440];
    for seed in 0..3_000 {
        let mut rng = Rng::new(seed, "slots");
        let (name, year) = *rng.pick(&ZONES);
        let zone = TimeZone::get(name).expect("a zone");
        let date = *rng.pick(&changes(&zone, year)) + i64::from(rng.one_in(3)).days();
        let length = *rng.pick(&LENGTHS);
        let opens = (rng.below(3) * rng.below(9) * 15).min(1_440 - length);
        let most = (1_440 - opens) / length;
        let count = if rng.one_in(2) { most } else { rng.between(1, most) };
        let closes = opens + count * length;
        let case = format!("seed {seed}: {name} {date}, {opens} to {closes} by {length}");

        let small = |number| u16::try_from(number).expect("minutes of a day");
        let space = space(name, (small(opens), small(closes)), small(length));
        let schedule = Schedule::of(&space).expect("a known zone");
        let slots = schedule.slots(local(date));
        let [from, to] = [opens, closes].map(|minute| reached(&zone, date, minute));
        if to.ms_since(from) < 15 * MINUTE_MS {
            assert!(slots.is_empty(), "{case}");
            continue;
        }
        let mut covered = from;
        for (slot, number) in slots.iter().zip(1..) {
            assert_eq!(slot.interval.starts(), covered, "{case}");
            assert!(slot.interval.length_ms() >= 15 * MINUTE_MS, "{case}");
            assert_eq!(schedule.slot_end(covered), slot.interval.ends(), "{case}");
            covered = slot.interval.ends();
            let so_far = Interval::new(from, covered).expect("in order");
            for (interval, slots) in [(slot.interval, 1), (so_far, number)] {
                let grid = schedule.place(interval).expect("in the calendar").grid;
                assert_eq!(grid.map(|grid| grid.slots), Ok(slots), "{case}");
            }
        }
        assert_eq!(covered, to, "{case}");
    }
}

#[tokio::test]
async fn statistics_add_up_to_the_bookings() {
    for seed in 0..22 {
        let mut rng = Rng::new(seed, "statistics");
        let (name, year) = ZONES[usize::try_from(seed).expect("small") % ZONES.len()];
        let zone = TimeZone::get(name).expect("a zone");
        let length = *rng.pick(&[30, 60, 90, 120, 480, 1_440]);
        let change = *rng.pick(&changes(&zone, year));
        let case = format!("seed {seed}: {name} around {change} by {length}");
        let app = Fixture::new();
        let desks = always_open(&app, name, length).await;
        app.register("anna@example.com").await;

        // Bookings of up to four days, from before the month of the change until after it.
        let space = space(name, (0, 1_440), length);
        let schedule = Schedule::of(&space).expect("a known zone");
        let first = change.first_of_month() - 3.days();
        let days = schedule.days_from(local(first)).take(40);
        let slots: Vec<_> = days.flat_map(|date| schedule.slots(date)).collect();
        let mut months: BTreeMap<String, u64> = BTreeMap::new();
        let mut weekdays = [0; 7];
        let mut hours = [0; 24];
        let mut bookings = 0;
        let mut rest = slots.as_slice();
        while !rest.is_empty() {
            let count = 1 + rng.index(usize::from(4 * 1_440 / length));
            let (run, later) = rest.split_at(count.min(rest.len()));
            rest = later.get(rng.index(2)..).unwrap_or_default();
            let from = run[0].interval.starts();
            let to = run[run.len() - 1].interval.ends();
            let desk = rng.pick(&desks);
            let imported = import(&app, desk, &show_utc(from), &show_utc(to)).await;
            assert_eq!(imported.body["accepted"], 1, "{case}: {imported:?}");
            bookings += 1;
            for quarter in 0..to.ms_since(from) / (15 * MINUTE_MS) {
                let at = wall(&zone, from.plus_ms(quarter * 15 * MINUTE_MS));
                *months.entry(at.strftime("%Y-%m").to_string()).or_default() += 15;
                weekdays[usize::from(local(at.date()).weekday())] += 15;
                hours[usize::from(at.hour().unsigned_abs())] += 15;
            }
        }

        let names: Vec<&String> = months.keys().collect();
        let all = statistics(&app, names[0], names[names.len() - 1]).await;
        let minutes: Vec<u64> = months.values().copied().collect();
        assert_eq!(column(&all["months"], "minutes"), minutes, "{case}");
        assert_eq!(column(&all["weekdays"], "minutes"), weekdays, "{case}");
        assert_eq!(column(&all["hours"], "minutes"), hours, "{case}");
        assert_eq!(all["total"]["bookings"], bookings, "{case}");
        let of_desks: u64 = column(&all["desks"], "minutes").iter().sum();
        assert_eq!(of_desks, minutes.iter().sum::<u64>(), "{case}");

        // The month of the change by itself: two desks could be booked in each of its minutes.
        let alone = statistics(&app, names[1], names[1]).await;
        assert_eq!(alone["total"]["minutes"], minutes[1], "{case}");
        let begins = reached(&zone, change.first_of_month(), 0);
        let ends = reached(&zone, change.last_of_month(), 1_440);
        let mut open = [0; 24];
        for quarter in 0..ends.ms_since(begins) / (15 * MINUTE_MS) {
            let at = wall(&zone, begins.plus_ms(quarter * 15 * MINUTE_MS));
            open[usize::from(at.hour().unsigned_abs())] += 2 * 15;
        }
        assert_eq!(column(&alone["hours"], "open_minutes"), open, "{case}");
    }
}
