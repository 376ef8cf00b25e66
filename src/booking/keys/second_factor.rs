//! Second factors, by user.
//!
//! Key: `0x0a`, user 8. Value: [`SecondFactor`].

use crate::{
    accounts::second_factor::SecondFactor,
    ids::UserId,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x0a;

fn key(id: UserId) -> Vec<u8> {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: UserId) -> Option<SecondFactor> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, id: UserId, factor: &SecondFactor) {
    super::put(store, &key(id), factor);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: UserId) {
    store.delete(&key(id));
}
