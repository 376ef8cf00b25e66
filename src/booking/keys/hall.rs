//! Halls, by space, oldest first.
//!
//! Key: `0x12`, space 8, hall 8. Value: [`Hall`].

use crate::{
    ids::{HallId, SpaceId},
    spaces::layout::Hall,
    store::{Order, Store, StoreMut},
};

pub(super) const KIND: u8 = 0x12;

fn key(space: SpaceId, hall: HallId) -> super::Key {
    super::key(
        KIND,
        &[&space.number().to_be_bytes(), &hall.number().to_be_bytes()],
    )
}

pub(crate) fn get(store: &dyn Store, space: SpaceId, hall: HallId) -> Option<Hall> {
    super::get(store, &key(space, hall))
}

pub(crate) fn put(store: &mut dyn StoreMut, hall: &Hall) {
    super::put(store, &key(hall.space, hall.id), hall);
}

/// All halls of a space, oldest first; apply keeps them few.
pub(crate) fn of_space(store: &dyn Store, space: SpaceId) -> Vec<Hall> {
    let prefix = super::key(KIND, &[&space.number().to_be_bytes()]);
    let pairs = store.scan(
        &prefix,
        &super::after(&prefix),
        Order::Ascending,
        usize::MAX,
    );
    pairs
        .iter()
        .map(|(key, value)| super::read(key, value))
        .collect()
}

pub(crate) fn delete(store: &mut dyn StoreMut, hall: &Hall) {
    store.delete(&key(hall.space, hall.id));
}
