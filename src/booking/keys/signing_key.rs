//! Keys for access tokens, by id, so oldest first.
//!
//! Key: `0x07`, key 8. Value: [`SigningKey`].

use crate::{
    accounts::account::SigningKey,
    ids::KeyId,
    store::{Order, Store, StoreMut},
};

const KIND: u8 = 0x07;

fn key(id: KeyId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn put(store: &mut dyn StoreMut, signing_key: &SigningKey) {
    super::put(store, &key(signing_key.id), signing_key);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: KeyId) {
    store.delete(&key(id));
}

pub(crate) fn get(store: &dyn Store, id: KeyId) -> Option<SigningKey> {
    super::get(store, &key(id))
}

/// The key that signs.
#[must_use]
pub fn newest(store: &dyn Store) -> Option<SigningKey> {
    let pairs = store.scan(&[KIND], &super::after(&[KIND]), Order::Descending, 1);
    pairs.first().map(|(key, value)| super::read(key, value))
}

/// All records, oldest first; apply keeps them few.
pub(crate) fn all(store: &dyn Store) -> Vec<SigningKey> {
    let pairs = store.scan(
        &[KIND],
        &super::after(&[KIND]),
        Order::Ascending,
        usize::MAX,
    );
    pairs
        .iter()
        .map(|(key, value)| super::read(key, value))
        .collect()
}
