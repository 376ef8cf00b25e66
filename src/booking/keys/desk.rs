//! Desks, by id.
//!
//! Key: `0x14`, desk 8. Value: [`Desk`].

use crate::{
    ids::DeskId,
    spaces::layout::Desk,
    store::{Store, StoreMut},
};

pub(super) const KIND: u8 = 0x14;

fn key(id: DeskId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: DeskId) -> Option<Desk> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, desk: &Desk) {
    super::put(store, &key(desk.id), desk);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: DeskId) {
    store.delete(&key(id));
}
