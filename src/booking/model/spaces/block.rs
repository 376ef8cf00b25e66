//! Blocks: intervals in which desks cannot be booked.

use crate::model::Invalid;
use crate::values::{
    Added, BlockId, BookingId, DAY_MS, DeskId, HallId, Instant, Interval, Limit, Reason, SpaceId,
    ZoneId,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The most desks of one block.
pub const MAX_DESKS_PER_BLOCK: usize = 64;
/// The maximum of a block's desks multiplied by its UTC days. It bounds the number of timetables
/// that are searched for conflicting bookings.
pub const MAX_BLOCKED_DESK_DAYS: u64 = 2_048;
/// The most blocks of one desk that haven't ended.
pub const MAX_BLOCKS_PER_DESK: Limit = Limit::raised(32, 128);
/// The most bookings in the way of a block that are named, or cancelled, at once.
pub const MAX_IN_THE_WAY: usize = 100;
/// The most bookings that the Undo of a block restores.
pub const MAX_RESTORED_BY_UNDO: usize = 200;

/// Desks of one space that cannot be booked for an interval.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Block {
    pub id: BlockId,
    pub space: SpaceId,
    /// The blocked desks, sorted and without duplicates.
    pub desks: Vec<DeskId>,
    pub interval: Interval,
    /// Shown to users who try to book such a desk.
    pub reason: Option<Reason>,
    pub created_at: Instant,
    /// Set if it is a part of a closing, which also covers desks that are added later.
    pub closes: Added<10, ClosedArea>,
}

/// The desks of a closing: all of its space, or only those of a hall, a zone, or both.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClosedArea {
    pub hall: Option<HallId>,
    pub zone: Option<ZoneId>,
}

impl ClosedArea {
    pub(crate) fn includes(self, desk: &super::layout::Desk) -> bool {
        self.hall.is_none_or(|hall| desk.hall == hall)
            && self.zone.is_none_or(|zone| desk.zone == Some(zone))
    }
}

/// A block to be made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockDraft {
    /// The desks to block, at most [`MAX_DESKS_PER_BLOCK`].
    pub desks: BTreeSet<DeskId>,
    /// The interval to block. The part that has passed when the command is decided is dropped.
    pub interval: Interval,
    /// Shown to users who try to book such a desk.
    pub reason: Option<Reason>,
}

/// A booking that conflicts with a block.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct InTheWay {
    /// The booking's interval.
    pub interval: Interval,
    pub desk: DeskId,
    pub booking: BookingId,
}

impl BlockDraft {
    pub fn validate(&self) -> Result<(), Invalid> {
        if !(1..=MAX_DESKS_PER_BLOCK).contains(&self.desks.len()) {
            return Err(Invalid::BlockDesks);
        }

        // An interval that starts in the middle of a day can touch one day more than its length,
        // rounded up.
        let days = self.interval.length_ms().div_ceil(DAY_MS) + 1;
        if days * self.desks.len() as u64 > MAX_BLOCKED_DESK_DAYS {
            return Err(Invalid::BlockLength);
        }
        Ok(())
    }
}
