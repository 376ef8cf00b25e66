//! Whether the person of a booking is known to be at its desk already.

use crate::model::Booking;
use crate::store::{Store, keys};
use crate::values::HOUR_MS;

/// How long a check-in counts for a booking of the next date.
const OVERNIGHT_MS: u64 = 12 * HOUR_MS;

/// Whether the same person has checked in to a booking of this desk that ends at this one's start,
/// or starts at its end.
pub fn is_present_beside(store: &dyn Store, booking: &Booking) -> bool {
    // Nobody is expected at a desk that cannot be used.
    if booking.unavailable.is_some() {
        return false;
    }

    let interval = booking.interval;
    let edges = [interval.starts().minus_ms(1), interval.ends()];

    edges.into_iter().any(|edge| {
        let timetable = keys::desk_timetable::get(store, booking.space, edge.day(), booking.desk);
        let beside = timetable.rows().find(|taken| taken.interval.contains(edge));
        let beside = beside.and_then(|taken| keys::BOOKING.get(store, taken.booking));
        beside.is_some_and(|other| {
            shows_presence(&other, booking) && is_for_same_person(store, booking, &other)
        })
    })
}

/// A check-in counts on its own date. Past midnight it counts only if it is recent and was not
/// carried over itself, so that one check-in cannot keep a row of days.
fn shows_presence(beside: &Booking, booking: &Booking) -> bool {
    let Some(came) = beside.checked_in_at else {
        return false;
    };

    let was_in_person = beside.check_in.is_none_or(|window| came < window.ends());
    let is_recent = booking.interval.starts().ms_since(came) <= OVERNIGHT_MS;
    beside.local.date == booking.local.date || (was_in_person && is_recent)
}

fn is_for_same_person(store: &dyn Store, one: &Booking, other: &Booking) -> bool {
    if (one.user, one.is_guest()) != (other.user, other.is_guest()) {
        return false;
    }
    if !one.is_guest() {
        return true;
    }

    // A host has many guests, and guests without a host all have the same user.
    let guest_of =
        |booking| keys::booking_info::get(store, booking).guest.map(|guest| guest.person);
    guest_of(one).is_some_and(|guest| guest_of(other) == Some(guest))
}
