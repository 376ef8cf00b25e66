//! Block timetables: when a desk is blocked.
//!
//! Key: `0x25`, space 8, desk 8. Value: a timetable of [`Blocked`], sorted by start: the desk's
//! blocks that had not ended when the timetable was last written. A desk without blocks has no
//! timetable.
//!
//! So whether a desk is blocked is one read, however long the blocks are, and which desks of a
//! space are is one scan. The timetable is short: a desk has few blocks
//! ([`MAX_BLOCKS_PER_DESK`](crate::model::MAX_BLOCKS_PER_DESK)), and adding one
//! removes those that have ended.

use super::table::Table;
use crate::{
    store::{Store, StoreMut},
    values::{BlockId, DeskId, Instant, Interval, SpaceId, gate},
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

pub(super) const TABLE: Table<(SpaceId, DeskId), Vec<Blocked>> = Table::new(0x25);

/// An interval in which a desk is blocked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Blocked {
    pub interval: Interval,
    pub block: BlockId,
}

/// The timetable of a desk, in order of start.
pub(crate) fn get(store: &dyn Store, space: SpaceId, desk: DeskId) -> Vec<Blocked> {
    TABLE.get(store, (space, desk)).unwrap_or_default()
}

/// The timetables of all desks of a space that have one.
pub(crate) fn of_space(store: &dyn Store, space: SpaceId) -> BTreeMap<DeskId, Vec<Blocked>> {
    TABLE.all_entries_of(store, space).into_iter().collect()
}

/// Adds a block, and removes the blocks that have ended.
pub(crate) fn insert(
    store: &mut dyn StoreMut,
    space: SpaceId,
    desk: DeskId,
    blocked: Blocked,
    now: Instant,
) {
    let mut timetable = get(store, space, desk);
    timetable.retain(|other| other.interval.ends() > now);
    let at = timetable.partition_point(|other| *other < blocked);
    timetable.insert(at, blocked);
    TABLE.put(store, (space, desk), &timetable);
}

/// Removes a block, if the timetable still has it.
pub(crate) fn remove(store: &mut dyn StoreMut, space: SpaceId, desk: DeskId, block: BlockId) {
    let mut timetable = get(store, space, desk);
    timetable.retain(|other| other.block != block);
    TABLE.put_unless_default(store, (space, desk), &timetable);
}

pub(crate) fn delete(store: &mut dyn StoreMut, space: SpaceId, desk: DeskId) {
    TABLE.delete(store, (space, desk));
}

impl Blocked {
    /// Whether the block still prevents booking the slots that it touches.
    pub fn is_in_force(&self, now: Instant, format: u32) -> bool {
        self.interval.ends() > now || !gate::IGNORES_ENDED_BLOCKS.is_enabled(format)
    }
}
