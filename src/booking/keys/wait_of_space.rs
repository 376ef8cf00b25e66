//! The waitlist of a space, in its order.
//!
//! Key: `0x2d`, space 8, wait 8. Value: [`Listed`], the part of an entry that promotion needs. A list is short, so promotion reads
//! it whole, in one scan.

use crate::{
    bookings::waitlist::{Wait, Wanted},
    ids::{SpaceId, WaitId},
    instant::Interval,
    store::{Order, Store, StoreMut},
};
use serde::{Deserialize, Serialize};

const KIND: u8 = 0x2d;

/// An entry of the list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Listed {
    pub(crate) interval: Interval,
    pub(crate) wanted: Wanted,
    /// By which schedule it was placed.
    pub(crate) revision: u32,
    /// Whether something is held for it already.
    pub(crate) held: bool,
}

fn key(space: SpaceId, id: WaitId) -> super::Key {
    super::key(
        KIND,
        &[&space.number().to_be_bytes(), &id.number().to_be_bytes()],
    )
}

pub(crate) fn put(store: &mut dyn StoreMut, wait: &Wait) {
    let listed = Listed {
        interval: wait.placements.interval(),
        wanted: wait.wanted.clone(),
        revision: wait.placements.revision(),
        held: wait.held.is_some(),
    };
    super::put(store, &key(wait.space, wait.id), &listed);
}

pub(crate) fn delete(store: &mut dyn StoreMut, space: SpaceId, id: WaitId) {
    store.delete(&key(space, id));
}

/// The entries after one, in order.
pub(crate) fn after(
    store: &dyn Store,
    space: SpaceId,
    after: Option<WaitId>,
    limit: usize,
) -> Vec<(WaitId, Listed)> {
    let prefix = super::key(KIND, &[&space.number().to_be_bytes()]);
    let from = after.map_or_else(
        || prefix.clone(),
        |after| [&key(space, after)[..], &[0]].concat().into(),
    );
    let pairs = store.scan(&from, &super::after(&prefix), Order::Ascending, limit);
    let row = |key: &[u8], value: &[u8]| {
        (
            WaitId::from_number(super::number_at(key, 9)),
            super::read(key, value),
        )
    };
    pairs.iter().map(|(key, value)| row(key, value)).collect()
}

/// The entries before one, in order.
pub(crate) fn before(store: &dyn Store, space: SpaceId, id: WaitId) -> Vec<(WaitId, Listed)> {
    let mut all = after(store, space, None, usize::MAX);
    all.retain(|(other, _)| *other < id);
    all
}
