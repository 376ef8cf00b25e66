//! Bookings that are made together: of several desks at once (a group), or of one desk again and again (a series).
//!
//! Each is one log entry and all or nothing. What comes of it are ordinary bookings, each with its own user, version and
//! events, which say what they belong to; the record here says who may cancel them together.
//!
//! The bookings of a group or series are not listed in it: ids of one entry are numbered in a row, so they are the ones that
//! follow its own id.

use super::recurrence::Recurrence;
use crate::{
    command::Placement,
    ids::{BookingId, DeskId, GroupId, SeriesId, SpaceId, UserId},
    instant::Instant,
    reply::Refusal,
    text::Email,
};
use serde::{Deserialize, Serialize};

/// The most seats of one group.
pub const MAX_SEATS: usize = 20;
/// The most bookings of one series: as many as one remembered answer holds, changed ones included.
pub const MAX_OCCURRENCES: usize = 40;

/// A seat of a group to be booked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seat {
    /// Which desk.
    pub desk: DeskId,
    /// Whose it will be, by address; `None` is the caller.
    pub guest: Option<Email>,
    /// The group's interval, placed by the rules of the desk's zone.
    pub placement: Placement,
}

/// Bookings of several desks that were made in one answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Group {
    /// Assigned when it was made.
    pub id: GroupId,
    /// Where its desks were.
    pub space: SpaceId,
    /// Who made it, and may cancel all of it.
    pub organiser: UserId,
    /// When it was made.
    pub created_at: Instant,
    /// How many bookings it has, cancelled ones included.
    pub size: u16,
}

/// Bookings of one desk that repeat.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Series {
    /// Assigned when it was made.
    pub id: SeriesId,
    /// Where its desk was.
    pub space: SpaceId,
    /// The desk that it was made for.
    pub desk: DeskId,
    /// Whose it is.
    pub user: UserId,
    /// When it repeats.
    pub rule: Recurrence,
    /// When it was made.
    pub created_at: Instant,
    /// How many bookings it has, cancelled ones included.
    pub size: u16,
}

impl Group {
    /// Its bookings, in the order of its seats.
    pub fn bookings(&self) -> impl Iterator<Item = BookingId> + use<> {
        following(self.id.number(), self.size)
    }
}

impl Series {
    /// Its bookings, in order of time as it was made.
    pub fn bookings(&self) -> impl Iterator<Item = BookingId> + use<> {
        following(self.id.number(), self.size)
    }
}

fn following(number: u64, size: u16) -> impl Iterator<Item = BookingId> + use<> {
    (1..=u64::from(size)).map(move |ordinal| BookingId::from_number(number + ordinal))
}

/// What stands in the way of one seat, or of one time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Conflict {
    /// Which one of those that were asked for, from 0.
    pub part: u16,
    /// Why it cannot be had.
    pub refusal: Refusal,
}
