//! Group bookings: several desks at once, made as one [batch](super::batch).
//!
//! The record says who may cancel them together.

use super::batch::ids_after;
use crate::model::Placement;
use crate::values::{BookingId, DeskId, Email, GroupId, Instant, SpaceId, UserId};
use serde::{Deserialize, Serialize};

/// The most seats of one group.
pub const MAX_SEATS: usize = 20;

/// A seat of a group to be booked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seat {
    pub desk: DeskId,
    /// The email address of the seat's user; `None` means the caller.
    pub guest: Option<Email>,
    /// The group's interval, placed by the rules of the desk's zone.
    pub placement: Placement,
}

/// Bookings of several desks that one command made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Group {
    pub id: GroupId,
    /// The space of the group's desks.
    pub space: SpaceId,
    /// The user who made the group and may cancel all of it.
    pub organiser: UserId,
    pub created_at: Instant,
    /// How many bookings it has, cancelled ones included.
    pub size: u16,
}

impl Group {
    /// Its bookings, in the order of its seats.
    pub fn bookings(&self) -> impl Iterator<Item = BookingId> + use<> {
        ids_after(self.id.number(), self.size)
    }
}
