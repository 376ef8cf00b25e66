//! A user's bookings in a local month.
//!
//! The state machine has no time-zone data, but every booking records its local start. Its days and
//! months are measured from there, so a booking across the end of a month counts in both. The
//! judge, the member's page and the usage report all use this.

use crate::model::memberships::counted_booking::part_in;
use crate::model::{Booking, CountedBooking, DeskKind};
use crate::store::keys::user_timetable::Stay;
use crate::store::{Store, View, keys};
use crate::values::{BookingId, DAY_MS, Instant, Interval, Limit, Month, UserId, UtcDay};
use std::collections::BTreeSet;

/// How many of a member's days, guests or no-shows are read at first.
const FIRST_LISTED: usize = 4_096;
/// Earlier formats read no further.
const MAX_LISTED: Limit = Limit::removed(FIRST_LISTED);

/// The bookings that are charged to a user in a local month: their own, their guests', and no-shows
/// where the space charges them.
pub fn bookings(store: &dyn Store, user: UserId, month: Month, format: u32) -> Vec<CountedBooking> {
    let Some(around) = in_utc(month).map(|utc| utc.widened(DAY_MS)) else {
        return Vec::new();
    };
    let first = around.starts().day();
    let timetables = around.days().count();

    let mut all = Vec::new();
    for kind in DeskKind::ALL {
        let stays = keys::user_timetable::of_kind_from_day(store, user, kind, first, timetables);
        all.reserve(stays.len());
        for stay in stays.iter().filter(|stay| stay.interval.overlaps(around)) {
            // A booking is large, so it is borrowed where it was decoded.
            let booking = keys::BOOKING.get(store, stay.booking);
            add_charged(&mut all, booking.as_ref().expect("a timetable names bookings that exist"));
        }
    }

    // No booking lasts two weeks, so none that ends later is within the month.
    let horizon = around.ends().plus_ms(14 * DAY_MS);
    let others = others_ending_between(store, user, around.starts(), horizon, format)
        .filter(|(_, interval)| interval.overlaps(around))
        .filter_map(|(id, _)| keys::BOOKING.get(store, id));
    for booking in others {
        add_charged(&mut all, &booking);
    }

    all.retain(|booking| {
        Month::of(booking.local.date) == month || booking.days_in(month).next().is_some()
    });
    all
}

/// Adds what a booking is charged as. One with a waiting change can be found several times, and is
/// added once.
fn add_charged(all: &mut Vec<CountedBooking>, booking: &Booking) {
    if booking.approved_as.is_none() {
        all.push(CountedBooking::from(booking));
    } else if all.iter().all(|listed| listed.id != booking.id) {
        all.extend(booking.as_counted());
    }
}

/// The charged bookings that are on none of the user's timetables, and end after `moment`. Those
/// that end after `horizon` may be missing.
fn others_ending_between(
    store: &dyn Store,
    user: UserId,
    moment: Instant,
    horizon: Instant,
    format: u32,
) -> impl Iterator<Item = (BookingId, Interval)> {
    let guests = list_until(horizon, format, |limit| {
        let guests = keys::guest_of_host::ending_after(store, user, moment, limit);
        guests.iter().map(|guest| (guest.booking, guest.interval)).collect()
    });

    let after = Some((moment, BookingId::from_number(u64::MAX)));
    let no_shows = list_until(horizon, format, |limit| {
        keys::CHARGED_NO_SHOW.list_of(store, user, after, limit)
    });
    let approved = list_until(horizon, format, |limit| {
        keys::APPROVED_GUEST_TIME.list_of(store, user, after, limit)
    });
    guests.into_iter().chain(approved).chain(no_shows)
}

/// Reads more and more of a list of bookings in order of end, until it ends or passes `horizon`.
fn list_until(
    horizon: Instant,
    format: u32,
    list: impl Fn(usize) -> Vec<(BookingId, Interval)>,
) -> Vec<(BookingId, Interval)> {
    let mut limit = FIRST_LISTED;
    loop {
        let found = list(limit);
        let has_more = found.get(limit - 1).is_some_and(|(_, last)| last.ends() <= horizon);
        if !has_more || limit >= MAX_LISTED.at(format) {
            return found;
        }
        limit *= 2;
    }
}

/// The bookings that may be charged to a user in the months from `first` on, with their times.
pub(crate) fn near_or_after(
    store: &dyn Store,
    user: UserId,
    first: Month,
    format: u32,
) -> Vec<(BookingId, Interval)> {
    let Some(starts) = in_utc(first).map(|utc| utc.widened(DAY_MS).starts()) else {
        return Vec::new();
    };

    let stays = all_stays(store, user, starts.day(), MAX_LISTED.at(format));
    let own = stays.iter().map(|stay| (stay.booking, stay.interval));
    own.chain(others_ending_between(store, user, starts, Instant::MAX, format)).collect()
}

/// The months from `first` on in which a user may have bookings.
pub(crate) fn booked_months(view: View<'_>, user: UserId, first: Month) -> Vec<Month> {
    // The local month is not known here, so each month within a day of a booking counts.
    let bookings = near_or_after(view.store, user, first, view.format);
    let near = bookings.iter().map(|(_, interval)| interval.widened(DAY_MS));
    let mut months = Vec::from_iter(
        near.flat_map(|interval| [interval.starts(), interval.ends()]).map(Month::in_utc_at),
    );
    months.retain(|month| *month >= first);
    months.sort_unstable();
    months.dedup();
    months
}

fn all_stays(store: &dyn Store, user: UserId, first: UtcDay, timetables: usize) -> Vec<Stay> {
    let of_kind =
        |kind| keys::user_timetable::of_kind_from_day(store, user, kind, first, timetables);
    DeskKind::ALL.into_iter().flat_map(of_kind).collect()
}

fn booking_of(store: &dyn Store, stay: &Stay) -> Booking {
    let booking = keys::BOOKING.get(store, stay.booking);
    booking.expect("a timetable names bookings that exist")
}

/// A month in UTC; `None` beyond the calendar. In every time zone, the local month begins and ends
/// within a day of it.
pub fn in_utc(month: Month) -> Option<Interval> {
    let midnight = |days: u32| Instant::from_ms(u64::from(days) * DAY_MS);
    let first = month.dates().next()?.days_since_epoch();
    let last = month.dates().last()?.days_since_epoch();
    Interval::new(midnight(first), midnight(last + 1)).ok()
}

/// How long the user's bookings are in a local month. Cancelled bookings and no-shows do not count.
pub(crate) fn booked_ms(store: &dyn Store, user: UserId, month: Month) -> u64 {
    let Some(utc) = in_utc(month) else {
        return 0;
    };
    let around = utc.widened(DAY_MS);
    let first = around.starts().day();
    let timetables = around.days().count();

    let part = |stay: &Stay| {
        // A stay that is in the month in every time zone spares reading its booking.
        if utc.covers(stay.interval.widened(DAY_MS)) {
            return Some(stay.interval);
        }
        let booking = booking_of(store, stay);
        part_in(month, booking.charged(), booking.local)?.intersection(stay.interval)
    };

    let mut stays = all_stays(store, user, first, timetables);
    stays.retain(|stay| stay.interval.overlaps(around));

    // A booking with a waiting change counts as it is charged, and not by its rows in the
    // timetables.
    let waiting =
        BTreeSet::from_iter(stays.iter().filter(|stay| stay.is_reserved).map(|stay| stay.booking));
    let charged =
        waiting.iter().filter_map(|id| keys::BOOKING.get(store, id)).flat_map(Booking::as_charged);
    let of_waiting = charged.filter_map(|booking| part_in(month, booking.interval, booking.local));

    let others = stays.iter().filter(|stay| !waiting.contains(&stay.booking));
    others.filter_map(part).chain(of_waiting).map(Interval::length_ms).sum()
}
