//! Monthly allowances: how much of a local month a user has booked.
//!
//! The state machine has no time-zone data, but every booking records its local start. The months of a booking are measured from
//! there, so a booking across the end of a month counts in both. The judge, the member's page and the usage report all use this.

use crate::{
    ids::UserId,
    instant::{DAY_MS, Instant, Interval, MINUTE_MS},
    keys::{self, user_sheet::Stay},
    spaces::calendar::LocalStart,
    statistics::Month,
    store::Store,
};

/// A month in UTC; `None` beyond the calendar. In every time zone, the local month begins and ends within a day of it.
#[must_use]
pub fn in_utc(month: Month) -> Option<Interval> {
    let midnight = |days: u32| Instant::from_ms(u64::from(days) * DAY_MS);
    let first = month.dates().next()?.days_since_epoch();
    let last = month.dates().last()?.days_since_epoch();
    Interval::new(midnight(first), midnight(last + 1)).ok()
}

/// The part of an interval that lies in a local month, given the local time at its start.
#[must_use]
pub fn part_in(month: Month, interval: Interval, local: LocalStart) -> Option<Interval> {
    let days = u64::from(local.date.days_since_epoch());
    let clock = Instant::from_ms(days * DAY_MS + u64::from(local.minute) * MINUTE_MS);
    let month = in_utc(month)?;
    let at = |edge: Instant| interval.starts().plus_ms(edge.ms_since(clock));
    let part = Interval::new(at(month.starts()), at(month.ends())).ok()?;
    part.intersection(interval)
}

/// How long the user's bookings are in a local month. Cancelled bookings and no-shows do not count.
pub(crate) fn booked_ms(store: &dyn Store, user: UserId, month: Month) -> u64 {
    let Some(utc) = in_utc(month) else {
        return 0;
    };
    let around = utc.widened(DAY_MS);
    let (first, sheets) = (around.starts().day(), around.days().count());
    let part = |stay: &Stay| {
        if utc.covers(stay.interval.widened(DAY_MS)) {
            return Some(stay.interval);
        }
        let stored = keys::BOOKING
            .get(store, stay.booking)
            .map(|booking| booking.local);
        let local = stored.or_else(|| keys::provisional_start::get(store, stay.booking));
        let local = local.expect("a sheet names bookings that exist");
        part_in(month, stay.interval, local)
    };
    let stays = keys::user_sheet::from_day(store, user, first, sheets);
    let near = stays.iter().filter(|stay| stay.interval.overlaps(around));
    near.filter_map(part).map(Interval::length_ms).sum()
}
