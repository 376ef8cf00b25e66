//! Removing spaces, halls and desks: the request, its progress, and the mark of an archived record.
//!
//! A record that never had a booking is deleted. Any other is archived, because bookings refer to
//! it for ever. `apply/spaces/removal.rs` carries a removal out.

use crate::values::{DeskId, HallId, Instant, Notice, SpaceId, UserId, UtcDay};
use serde::{Deserialize, Serialize};

/// A space, a hall or a desk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RemovalTarget {
    Space(SpaceId),
    Hall(HallId),
    Desk(DeskId),
}

/// The mark of a space, hall or desk that is hidden from members and takes no bookings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Archived {
    pub at: Instant,
    /// For a desk: it was archived as a part of its hall, and is restored with it.
    pub with_hall: bool,
}

/// A request to remove something.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Removal {
    pub target: RemovalTarget,
    /// Whether bookings that have not started are cancelled. Otherwise any booking that has not
    /// ended refuses the removal.
    pub cancel_bookings: bool,
    /// The message for the users who lose a booking.
    pub notice: Option<Notice>,
    /// How far earlier log entries got.
    pub progress: RemovalProgress,
}

/// The cursor of a removal that takes several log entries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemovalProgress {
    /// No booking is left to cancel before this day.
    pub day: Option<UtcDay>,
    /// No account up to this one is at the front desk of the space.
    pub user: Option<UserId>,
}

/// The state of a removal after one log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RemovalState {
    /// The target is only archived at this point. Repeating the command with this progress
    /// continues the removal.
    Unfinished(RemovalProgress),
    Archived,
    Deleted,
}
