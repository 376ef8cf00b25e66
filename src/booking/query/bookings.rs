//! Queries of bookings, groups and series.

use super::{MAX_EXAMINED, MAX_PAGE_ITEMS, Page, Stay};
use crate::model::{Booking, BookingStatus, DeskKind, EventKind, Group, MAX_OPEN_GUESTS, Taken};
use crate::store::lookups::{booking, read_bookings};
use crate::store::{Store, keys};
use crate::values::ids::index_of;
use crate::values::{BookingId, DeskId, GroupId, Instant, Interval, UserId};
use std::collections::BTreeSet;

/// Returns a user's stays within a span of time, in order of start. Stays of different kinds may
/// overlap.
pub fn stays(store: &dyn Store, user: UserId, span: Interval) -> Vec<Stay> {
    let mut stays: Vec<Stay> = Vec::new();
    for kind in DeskKind::ALL {
        for day in span.days() {
            let timetable = keys::user_timetable::get(store, user, kind, day);
            for stay in timetable.overlapping(span) {
                // A stay across midnight is on the timetables of both days.
                if !stay.is_reserved && stays.last() != Some(&stay) {
                    stays.push(stay);
                }
            }
        }
    }

    stays.sort_by_key(|stay| stay.interval.starts());
    stays
}

/// A group with its bookings, in the order of its seats.
pub fn group(store: &dyn Store, id: GroupId) -> Option<(Group, Vec<Booking>)> {
    let group = keys::GROUP.get(store, id)?;
    Some((group, read_bookings(store, group.bookings())))
}

/// The time for which a group was booked. Its seats may have moved since.
pub fn group_interval(store: &dyn Store, group: &Group) -> Option<Interval> {
    let first = group.bookings().next()?;
    super::events_of_entry(store, index_of(first.number())).find_map(|event| match event.kind {
        EventKind::Booked { booking, interval, .. } if booking == first => Some(interval),
        _ => None,
    })
}

/// The groups that a user has booked and that have not ended, in order of end.
pub fn groups_of_organiser(store: &dyn Store, user: UserId, now: Instant) -> Vec<GroupId> {
    let past = (now, GroupId::from_number(u64::MAX));
    keys::GROUP_OF_ORGANISER.list_of(store, user, Some(past), MAX_PAGE_ITEMS)
}

/// The booking behind a row of a desk's timetable. If the row is approved time that a waiting
/// change keeps reserved, the booking is returned with its approved place and the row's interval.
pub fn booking_on_timetable(store: &dyn Store, desk: DeskId, taken: &Taken) -> Option<Booking> {
    let booking = booking(store, taken.booking)?;
    match booking.as_approved() {
        Some(approved) if (booking.desk, booking.interval) != (desk, taken.interval) => {
            Some(Booking { interval: taken.interval, approval: booking.approval, ..approved })
        }
        _ => Some(booking),
    }
}

/// A user's bookings, newest first; `before` is the last one looked at for the page before.
/// At most [`MAX_PAGE_ITEMS`] items, and at most [`MAX_EXAMINED`] bookings are looked at.
pub fn bookings_of_user(
    store: &dyn Store,
    user: UserId,
    status: Option<BookingStatus>,
    before: Option<BookingId>,
    limit: usize,
    now: Instant,
) -> Page<Booking, BookingId> {
    let limit = limit.clamp(1, MAX_PAGE_ITEMS);
    if status == Some(BookingStatus::Active) {
        return active_bookings(store, user, before, limit, now);
    }

    let mut items = Vec::new();
    let mut cursor = before;
    for _ in 0..MAX_EXAMINED.div_ceil(limit) {
        let ids = keys::BOOKING_OF_USER.newest_of(store, user, cursor, limit);
        let is_last = ids.len() < limit;
        for id in ids {
            let booking = booking(store, id).expect("the index of a user's bookings names them");
            cursor = Some(id);
            if status.is_none_or(|wanted| booking.status(now) == wanted) {
                items.push(booking);
                if items.len() == limit {
                    return into_page(items, |id| {
                        !keys::BOOKING_OF_USER.newest_of(store, user, Some(id), 1).is_empty()
                    });
                }
            }
        }
        if is_last {
            return Page { items, next: None };
        }
    }

    Page { items, next: cursor }
}

/// A page of a user's active bookings. They are few among many, so they are found on the user's
/// timetables from today on and in the list of their guests.
fn active_bookings(
    store: &dyn Store,
    user: UserId,
    before: Option<BookingId>,
    limit: usize,
    now: Instant,
) -> Page<Booking, BookingId> {
    let guests = keys::guest_of_host::ending_after(store, user, now, MAX_OPEN_GUESTS.into());
    let ids: BTreeSet<BookingId> =
        keys::user_timetable::from_day(store, user, now.day(), usize::MAX)
            .into_iter()
            .filter(|stay| stay.interval.ends() > now)
            .map(|stay| stay.booking)
            .chain(guests.iter().map(|stay| stay.booking))
            .filter(|id| before.is_none_or(|before| *id < before))
            .collect();

    let oldest = ids.first().copied();
    let read = |id: &BookingId| booking(store, *id).expect("a timetable names bookings that exist");
    let items = ids.iter().rev().take(limit).map(read).collect();
    into_page(items, |id| oldest.is_some_and(|oldest| oldest < id))
}

/// Makes a page of bookings. It has a cursor if `more_after` says that more follow its last
/// booking.
fn into_page(
    items: Vec<Booking>,
    more_after: impl FnOnce(BookingId) -> bool,
) -> Page<Booking, BookingId> {
    let last = items.last().map(|booking| booking.id);
    Page { next: last.filter(|id| more_after(*id)), items }
}
