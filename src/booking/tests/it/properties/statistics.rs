//! A naive recount of the statistics from the bookings, minute by minute.

use mesto_booking::model::{Booking, Counts};
use mesto_booking::values::{DeskId, Month, SpaceId};
use mesto_booking::{Interval, MemoryStore, query};

use crate::world::{World, import_row, moment};
use std::collections::BTreeMap;

/// Checks that the stored counts match the bookings exactly, for each desk and month.
pub(crate) fn check(store: &MemoryStore, bookings: &[Booking]) {
    let mut expected: BTreeMap<(SpaceId, Month, DeskId), Counts> = BTreeMap::new();
    for booking in bookings {
        let month = Month::of(booking.local.date);
        let place = (booking.space, month, booking.desk);
        count(expected.entry(place).or_default(), booking);
    }
    let records = store.iter().filter(|(key, _)| key[0] == 0x51).count();
    assert_eq!(records, expected.len(), "records without bookings");
    for ((space, month, desk), counts) in &expected {
        let row = query::desk_months(store, *space, *month);
        let found = row.iter().find(|(id, _)| id == desk);
        assert_eq!(found.map(|(_, counts)| counts), Some(counts), "{desk} in {month}");
    }
}

fn count(counts: &mut Counts, booking: &Booking) {
    if booking.cancelled_at.is_some() {
        counts.cancelled += 1;
        return;
    }
    counts.bookings += 1;
    counts.no_shows += u32::from(booking.released_at.is_some());
    let ends = booking.interval.ends();
    let ends = booking.released_at.map_or(ends, |at| at.min(ends));
    let minutes = (ends.as_ms() - booking.interval.starts().as_ms()) / 60_000;
    for passed in 0..minutes {
        let minute = u64::from(booking.local.minute) + passed;
        let weekday = (u64::from(booking.local.date.weekday()) + minute / 1_440) % 7;
        let hour = minute % 1_440 / 60;
        counts.minutes += 1;
        counts.by_weekday[usize::try_from(weekday).expect("small")] += 1;
        counts.by_hour[usize::try_from(hour).expect("small")] += 1;
    }
    let made = booking.created_at.as_ms();
    let starts = booking.interval.starts().as_ms();
    let bucket = match starts.checked_sub(made) {
        None | Some(0) => 0,
        Some(ms) => match ms / 3_600_000 {
            0 => 1,
            1..4 => 2,
            4..24 => 3,
            24..72 => 4,
            72..168 => 5,
            168..336 => 6,
            336..720 => 7,
            _ => 8,
        },
    };
    counts.leads[bucket] += 1;
}

#[test]
fn partial_hours_count_in_part() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let hall = world.make_hall(space, "main");
    let desk = world.make_desks(hall, &["A-1"])[0];
    let user = world.register("anna");
    // From half past eleven in the evening to a quarter past one.
    let night = Interval::new(moment(2, 23 * 60 + 30), moment(3, 75)).expect("it ends later");
    world.import(space, [import_row(user, desk, night, 1)]);
    let bookings = query::bookings_of_user(&world.store, user, None, None, 9, world.now);
    assert_eq!(bookings.items.len(), 1);
    check(&world.store, &bookings.items);
}
