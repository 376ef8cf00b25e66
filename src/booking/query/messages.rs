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
