//! Desks that a booking has moved away from. The statistics follow the booking, so only this shows that such a desk had one.
//!
//! Key: `0x82`, space 8, desk 8. Value: empty. From format 7.

use crate::{
    ids::{DeskId, SpaceId},
    store::{Order, Store, StoreMut},
};

const KIND: u8 = 0x82;

fn key(space: SpaceId, desk: DeskId) -> super::Key {
    super::key(
        KIND,
        &[&space.number().to_be_bytes(), &desk.number().to_be_bytes()],
    )
}

pub(crate) fn put(store: &mut dyn StoreMut, space: SpaceId, desk: DeskId) {
    store.put(&key(space, desk), Vec::new());
}

pub(crate) fn contains(store: &dyn Store, space: SpaceId, desk: DeskId) -> bool {
    store.get(&key(space, desk)).is_some()
}

pub(crate) fn any_of_space(store: &dyn Store, space: SpaceId) -> bool {
    let prefix = super::key(KIND, &[&space.number().to_be_bytes()]);
    !store
        .scan(&prefix, &super::after(&prefix), Order::Ascending, 1)
        .is_empty()
}
