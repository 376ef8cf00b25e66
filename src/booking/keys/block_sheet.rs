//! Block sheets: when a desk is blocked.
//!
//! Key: `0x25`, space 8, desk 8. Value: a sheet of [`Blocked`], sorted by start: the desk's blocks that had not ended when
//! the sheet was last written. A desk without blocks has no sheet.
//!
//! So whether a desk is blocked is one read, however long the blocks are, and which desks of a space are is one scan. The
//! sheet is short: a desk has few blocks ([`MAX_BLOCKS_PER_DESK`](crate::spaces::block::MAX_BLOCKS_PER_DESK)), and each new one makes
//! those that have ended go.

use crate::{
    ids::{BlockId, DeskId, SpaceId},
    instant::{Instant, Interval},
    store::{Order, Store, StoreMut},
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

pub(super) const KIND: u8 = 0x25;

/// A desk is blocked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Blocked {
    pub interval: Interval,
    pub block: BlockId,
}

fn key(space: SpaceId, desk: DeskId) -> super::Key {
    super::key(
        KIND,
        &[&space.number().to_be_bytes(), &desk.number().to_be_bytes()],
    )
}

/// The sheet of a desk, in order of start.
pub(crate) fn get(store: &dyn Store, space: SpaceId, desk: DeskId) -> Vec<Blocked> {
    super::get(store, &key(space, desk)).unwrap_or_default()
}

/// The sheets of all desks of a space that have one.
pub(crate) fn of_space(store: &dyn Store, space: SpaceId) -> BTreeMap<DeskId, Vec<Blocked>> {
    let prefix = super::key(KIND, &[&space.number().to_be_bytes()]);
    let pairs = store.scan(
        &prefix,
        &super::after(&prefix),
        Order::Ascending,
        usize::MAX,
    );
    let row = |key: &[u8], value: &[u8]| {
        (
            DeskId::from_number(super::number_at(key, 9)),
            super::read(key, value),
        )
    };
    pairs.iter().map(|(key, value)| row(key, value)).collect()
}

/// Adds a block, and removes the blocks that have ended.
pub(crate) fn insert(
    store: &mut dyn StoreMut,
    space: SpaceId,
    desk: DeskId,
    blocked: Blocked,
    now: Instant,
) {
    let mut sheet = get(store, space, desk);
    sheet.retain(|other| other.interval.ends() > now);
    let at = sheet.partition_point(|other| *other < blocked);
    sheet.insert(at, blocked);
    super::put(store, &key(space, desk), &sheet);
}

/// Takes a block off, if it is still there.
pub(crate) fn remove(store: &mut dyn StoreMut, space: SpaceId, desk: DeskId, block: BlockId) {
    let mut sheet = get(store, space, desk);
    sheet.retain(|other| other.block != block);
    if sheet.is_empty() {
        store.delete(&key(space, desk));
    } else {
        super::put(store, &key(space, desk), &sheet);
    }
}

pub(crate) fn delete(store: &mut dyn StoreMut, space: SpaceId, desk: DeskId) {
    store.delete(&key(space, desk));
}

impl Blocked {
    /// Whether it still keeps the slots that it touches from being booked.
    #[must_use]
    pub fn is_in_force(&self, now: crate::Instant, format: u32) -> bool {
        self.interval.ends() > now || !crate::format::ignores_ended_blocks(format)
    }
}
