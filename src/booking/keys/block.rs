//! Blocks, by space, oldest first.
//!
//! Key: `0x24`, space 8, block 8. Value: [`Block`]. Blocks that have ended are kept for a while, so that people can review
//! them.

use crate::{
    ids::{BlockId, SpaceId},
    spaces::block::Block,
    store::{Order, Store, StoreMut},
};

pub(super) const KIND: u8 = 0x24;

fn key(space: SpaceId, block: BlockId) -> super::Key {
    super::key(
        KIND,
        &[&space.number().to_be_bytes(), &block.number().to_be_bytes()],
    )
}

pub(crate) fn get(store: &dyn Store, space: SpaceId, block: BlockId) -> Option<Block> {
    super::get(store, &key(space, block))
}

pub(crate) fn put(store: &mut dyn StoreMut, block: &Block) {
    super::put(store, &key(block.space, block.id), block);
}

pub(crate) fn delete(store: &mut dyn StoreMut, space: SpaceId, block: BlockId) {
    store.delete(&key(space, block));
}

/// At most `limit` blocks of a space in order of id, those after `after`.
pub(crate) fn of_space(
    store: &dyn Store,
    space: SpaceId,
    after: Option<BlockId>,
    limit: usize,
) -> Vec<Block> {
    let mut from = key(space, after.unwrap_or(BlockId::from_number(0)));
    if after.is_some() {
        from.push(0);
    }
    let end = super::after(&super::key(KIND, &[&space.number().to_be_bytes()]));
    let pairs = store.scan(&from, &end, Order::Ascending, limit);
    pairs
        .iter()
        .map(|(key, value)| super::read(key, value))
        .collect()
}
