//! Spaces, by id.
//!
//! Key: `0x10`, space 8. Value: [`Space`].

use crate::{
    ids::SpaceId,
    spaces::layout::Space,
    store::{Order, Store, StoreMut},
};

pub(super) const KIND: u8 = 0x10;

fn key(id: SpaceId) -> Vec<u8> {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: SpaceId) -> Option<Space> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, space: &Space) {
    super::put(store, &key(space.id), space);
}

/// At most `limit` records in order of id, those after `after`.
pub(crate) fn list(store: &dyn Store, after: Option<SpaceId>, limit: usize) -> Vec<Space> {
    let mut from = key(after.unwrap_or(SpaceId::from_number(0)));
    if after.is_some() {
        from.push(0);
    }
    let pairs = store.scan(&from, &super::after(&[KIND]), Order::Ascending, limit);
    pairs
        .iter()
        .map(|(key, value)| super::read(key, value))
        .collect()
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: SpaceId) {
    store.delete(&key(id));
}
