//! Password hashes, by user.
//!
//! Key: `0x03`, user 8. Value: [`Credential`].

use crate::{
    accounts::account::Credential,
    ids::UserId,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x03;

fn key(id: UserId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: UserId) -> Option<Credential> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, id: UserId, credential: &Credential) {
    super::put(store, &key(id), credential);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: UserId) {
    store.delete(&key(id));
}
