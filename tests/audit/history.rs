//! Audits each user's history, and the marks that rechecks leave, against the bookings.

use std::collections::BTreeMap;

use mesto_booking::model::{Booking, Unavailable};
use mesto_booking::query::BookingFilter;
use mesto_booking::values::{BookingId, UserId};
use mesto_booking::{Instant, MemoryStore, Order, query};

const PAGE_BOOKINGS: usize = 7;

/// Checks that the pages of a history have all of its user's bookings, in order of start.
pub(super) fn check(
    store: &MemoryStore,
    bookings: &BTreeMap<BookingId, Booking>,
    now: Instant,
) -> Result<(), String> {
    let mut expected: BTreeMap<UserId, Vec<&Booking>> = BTreeMap::new();
    for booking in bookings.values().filter(|it| !it.is_anonymous()) {
        expected.entry(booking.user).or_default().push(booking);
    }
    for (user, mut own) in expected {
        own.sort_by_key(|it| (it.interval.starts(), it.id));
        let filter = BookingFilter { user: Some(user), ..BookingFilter::default() };
        let mut listed = Vec::new();
        let mut past = None;
        loop {
            let page = query::history(store, &filter, Order::Ascending, past, PAGE_BOOKINGS, now);
            listed.extend(page.items);
            past = page.next;
            if past.is_none() {
                break;
            }
        }
        if !listed.iter().eq(own) {
            return Err(format!("the history of {user} differs from their bookings"));
        }
    }
    Ok(())
}

/// Checks that, once a space is rechecked, exactly its upcoming bookings at desks out of service
/// are marked so.
pub(crate) fn check_marks(
    store: &MemoryStore,
    bookings: &BTreeMap<BookingId, Booking>,
    now: Instant,
) -> Result<(), String> {
    let is_rechecked = |it: &Booking| {
        query::is_history_indexed(store) && query::recheck(store, it.space).is_none()
    };
    let upcoming = bookings.values().filter(|it| it.is_active() && it.interval.starts() > now);
    for booking in upcoming.filter(|it| is_rechecked(it)) {
        let is_marked = booking.unavailable.get() == Some(Unavailable::OutOfService);
        if query::desk(store, booking.desk).is_some_and(|it| it.active == is_marked) {
            return Err(format!("{booking:?} does not say whether its desk is in service"));
        }
    }
    Ok(())
}
