//! Index from a hall to its space.
//!
//! Key: `0x13`, hall 8. Value: [`SpaceId`].

use crate::{
    ids::{HallId, SpaceId},
    store::{Store, StoreMut},
};

pub(super) const KIND: u8 = 0x13;

fn key(hall: HallId) -> super::Key {
    super::key(KIND, &[&hall.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, hall: HallId) -> Option<SpaceId> {
    super::get(store, &key(hall))
}

/// Notes the hall's space, which never changes.
pub(crate) fn put(store: &mut dyn StoreMut, hall: HallId, space: SpaceId) {
    super::put(store, &key(hall), &space);
}

pub(crate) fn delete(store: &mut dyn StoreMut, hall: HallId) {
    store.delete(&key(hall));
}
