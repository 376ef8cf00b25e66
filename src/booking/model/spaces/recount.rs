//! The recount after a change of a space's time zone.
//!
//! Allowances, usage and statistics find a booking's month by its stored local start, which a new
//! time zone makes wrong for those that have not begun. `apply` has no time-zone data, so it only
//! notes that a recount is due. A proposer then goes through all bookings in order of id, and sends
//! the new local starts in steps. A step that repeats another, or that belongs to an earlier
//! change, does nothing.

use crate::values::{BookingId, Instant, LocalStart, SpaceId};
use serde::{Deserialize, Serialize};

/// The most bookings that one step changes.
pub const MAX_STEP_BOOKINGS: usize = 250;

/// How far a recount has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecountProgress {
    pub space: SpaceId,
    /// The schedule revision that changed the time zone.
    pub revision: u32,
    /// This booking and all older ones are done.
    pub done: BookingId,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecountStep {
    /// The progress that the proposer saw.
    pub from: RecountProgress,
    /// The last booking that it looked at; `None` if there are no more.
    pub reached: Option<BookingId>,
    /// Bookings with their starts, and those starts in the new local time. At most
    /// [`MAX_STEP_BOOKINGS`].
    pub starts: Vec<(BookingId, Instant, LocalStart)>,
}
