//! Whether the person of a booking is known to be at its desk already.

use crate::{bookings::booking::Booking, keys, store::Store};

/// Whether the same person has checked in to a booking of this desk that ends at this one's start,
/// or starts at its end.
#[must_use]
pub fn is_present_beside(store: &dyn Store, booking: &Booking) -> bool {
    let interval = booking.interval;
    let edges = [interval.starts().minus_ms(1), interval.ends()];

    edges.into_iter().any(|edge| {
        let timetable = keys::desk_timetable::get(store, booking.space, edge.day(), booking.desk);
        let beside = timetable.rows().find(|taken| taken.interval.contains(edge));
        let beside = beside.and_then(|taken| keys::BOOKING.get(store, taken.booking));
        beside.is_some_and(|other| {
            other.checked_in_at.is_some() && is_for_same_person(store, booking, &other)
        })
    })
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
