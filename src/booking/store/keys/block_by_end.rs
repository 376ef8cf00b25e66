//! The blocks of a space in order of their end, so that old ones are found and removed.
//!
//! Key: `0x26`, space 8, end in milliseconds 8, block 8. Value: empty.

use crate::model::Block;
use crate::store::{Order, Pair, Store, StoreMut};
use crate::values::{BlockId, Instant, SpaceId};

const KIND: u8 = 0x26;

fn key(space: SpaceId, ends: Instant, block: BlockId) -> super::Key {
    let numbers = [space.number(), ends.as_ms(), block.number()].map(u64::to_be_bytes);
    super::key(KIND, &[&numbers[0], &numbers[1], &numbers[2]])
}

pub(crate) fn put(store: &mut dyn StoreMut, block: &Block) {
    store.put(&key(block.space, block.interval.ends(), block.id), Vec::new());
}

pub(crate) fn delete(store: &mut dyn StoreMut, block: &Block) {
    store.delete(&key(block.space, block.interval.ends(), block.id));
}

/// At most `limit` blocks of a space in order of their end, starting after the position `(moment,
/// block)`.
pub(crate) fn ending_after(
    store: &dyn Store,
    space: SpaceId,
    (moment, block): (Instant, BlockId),
    limit: usize,
) -> Vec<BlockId> {
    // A zero byte at the end gives the least key after that position.
    let mut from = key(space, moment, block);
    from.push(0);
    let to = super::after(&super::key(KIND, &[&space.number().to_be_bytes()]));
    ids(&store.scan(&from, &to, Order::Ascending, limit))
}

/// At most `limit` blocks of a space that ended before a moment, the earliest first.
pub(crate) fn ended_before(
    store: &dyn Store,
    space: SpaceId,
    moment: Instant,
    limit: usize,
) -> Vec<BlockId> {
    let from = super::key(KIND, &[&space.number().to_be_bytes()]);
    let to = key(space, moment, BlockId::from_number(0));
    ids(&store.scan(&from, &to, Order::Ascending, limit))
}

fn ids(pairs: &[Pair]) -> Vec<BlockId> {
    let id = |key: &[u8]| BlockId::from_number(super::number_at(key, 17));
    pairs.iter().map(|(key, _)| id(key)).collect()
}
