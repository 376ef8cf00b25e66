//! A space's arrival instructions, and the bookings that entitle to them.

use crate::model::Booking;
use crate::store::{Store, keys};
use crate::values::{Description, Instant, SpaceId};

/// The instructions as they are stored, for an administrator.
pub fn arrival_instructions(store: &dyn Store, space: SpaceId) -> Option<Description> {
    Some(keys::SPACE_MESSAGES.get(store, space)?.arrival_instructions)
}

/// The instructions for a booking's user or guest, if it is confirmed and not over. A door code may
/// have changed since, so a past booking has none.
pub fn instructions_for(store: &dyn Store, booking: &Booking, now: Instant) -> Option<Description> {
    let is_confirmed = booking.is_active() && !booking.is_pending() && booking.hold.is_none();
    if !is_confirmed || booking.interval.ends() <= now {
        return None;
    }
    arrival_instructions(store, booking.space)
}
