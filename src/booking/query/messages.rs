//! A space's arrival instructions, and the bookings that entitle to them.

use super::Entry;
use crate::model::Booking;
use crate::store::{Store, View, keys};
use crate::values::{Description, SpaceId};

/// The instructions as they are stored, for an administrator.
pub fn arrival_instructions(store: &dyn Store, space: SpaceId) -> Option<Description> {
    Some(keys::SPACE_MESSAGES.get(store, space)?.arrival_instructions)
}

/// The instructions for a booking's user or guest, if it [lets them in](super::entry).
///
/// A date of a series that is not booked yet borrows the id of another, and has none.
pub fn instructions_for(view: View<'_>, booking: &Booking) -> Option<Description> {
    let instructions = arrival_instructions(view.store, booking.space)?;
    let stored = keys::BOOKING.get(view.store, booking.id)?;

    let is_booked = (stored.user, stored.interval) == (booking.user, booking.interval);
    let is_shown = stored.hold.is_none() && super::entry(view, &stored) == Entry::Allowed;
    (is_booked && is_shown).then_some(instructions)
}

/// Whether the door refuses a booking's guest, because staff have turned their account away. Staff
/// can still book for a stranger as an outside customer.
pub fn is_guest_turned_away(store: &dyn Store, booking: &Booking) -> bool {
    let guest = keys::booking_info::get(store, booking).guest;
    let account = guest.and_then(|guest| super::user_by_email(store, &guest.person.email?));
    account.is_some_and(|account| {
        if booking.has_no_host() { !account.is_active() } else { account.is_turned_away() }
    })
}
