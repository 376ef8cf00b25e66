//! Bookings.

use crate::{
    ids::{BookingId, DeskId, GroupId, HallId, SeriesId, SpaceId, UserId, WaitId, ZoneId},
    instant::{Instant, Interval},
    spaces::calendar::LocalStart,
};
use serde::{Deserialize, Serialize};

/// One user, one desk, one or more consecutive slots.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Booking {
    /// Assigned when it was made.
    pub id: BookingId,
    /// Whose it is.
    pub user: UserId,
    /// Where the desk is.
    pub space: SpaceId,
    /// In which hall.
    pub hall: HallId,
    /// The desk.
    pub desk: DeskId,
    /// From when to when.
    pub interval: Interval,
    /// How many slots of the space's grid that was when it was placed.
    pub slots: u16,
    /// When it was made.
    pub created_at: Instant,
    /// When it was cancelled, if it was.
    pub cancelled_at: Option<Instant>,
    /// Counts changes of this record, from 1: the entity tag.
    pub version: u32,
    /// The log index of the last change.
    pub index: u64,
    /// The desk's zone when the booking was placed, if it had one.
    pub zone: Option<ZoneId>,
    /// When it starts by the clock on the space's wall, as the proposer worked it out.
    pub local: LocalStart,
    /// The bookings that were made in one answer with it, if it was one of several desks.
    pub group: Option<GroupId>,
    /// The bookings that repeat with it, if it does.
    pub series: Option<SeriesId>,
    /// When its user came, if that was said.
    pub checked_in_at: Option<Instant>,
    /// When it was taken away because nobody came.
    pub released_at: Option<Instant>,
    /// From when until when its user checks in, if that is asked; fixed when it was made or last moved.
    pub check_in: Option<Interval>,
    /// It is only held for somebody who waited for it, and has to be confirmed.
    pub hold: Option<Hold>,
}

/// What a booking is held for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hold {
    /// The entry of the waiting list.
    pub wait: WaitId,
    /// Until then it has to be confirmed; then it is cancelled.
    pub until: Instant,
}

/// What has become of a booking.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BookingStatus {
    /// It holds its desk, and hasn't ended.
    Active,
    /// It ended and wasn't cancelled; or nobody came, and its desk is free.
    Past,
    /// It was cancelled; its desk is free.
    Cancelled,
}

impl Booking {
    /// Whether it has its desk, or has had it until its end: it was neither cancelled nor released.
    #[must_use]
    pub fn is_active(&self) -> bool {
        self.cancelled_at.is_none() && self.released_at.is_none()
    }

    /// The status at a moment. It is computed, not stored: the mere passing of time changes no
    /// record.
    #[must_use]
    pub fn status(&self, now: Instant) -> BookingStatus {
        if self.cancelled_at.is_some() {
            BookingStatus::Cancelled
        } else if self.released_at.is_some() || self.interval.ends() <= now {
            BookingStatus::Past
        } else {
            BookingStatus::Active
        }
    }
}
