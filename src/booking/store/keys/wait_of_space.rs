//! The waitlist of a space, in its order.
//!
//! Key: `0x2d`, space 8, wait 8. Value: [`ListedWait`], the part of an entry that promotion needs.
//! A list is short, so promotion reads it whole, in one scan.

use super::table::Table;
use crate::model::{Wait, WantedDesks};
use crate::store::{Store, StoreMut};
use crate::values::{Interval, SpaceId, WaitId};
use serde::{Deserialize, Serialize};

const TABLE: Table<(SpaceId, WaitId), ListedWait> = Table::new(0x2d);

/// An entry of the list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ListedWait {
    pub(crate) interval: Interval,
    pub(crate) wanted: WantedDesks,
    /// The schedule revision by which its interval was resolved to slots.
    pub(crate) revision: u32,
    /// Whether a desk is held for it already.
    pub(crate) held: bool,
}

pub(crate) fn put(store: &mut dyn StoreMut, wait: &Wait) {
    let listed = ListedWait {
        interval: wait.placements.interval(),
        wanted: wait.wanted.clone(),
        revision: wait.placements.revision(),
        held: wait.held.is_some(),
    };
    TABLE.put(store, (wait.space, wait.id), &listed);
}

pub(crate) fn delete(store: &mut dyn StoreMut, space: SpaceId, id: WaitId) {
    TABLE.delete(store, (space, id));
}

/// At most `limit` entries in order, starting after the entry `after`.
pub(crate) fn after(
    store: &dyn Store,
    space: SpaceId,
    after: Option<WaitId>,
    limit: usize,
) -> Vec<(WaitId, ListedWait)> {
    TABLE.entries_of(store, space, after, limit)
}
