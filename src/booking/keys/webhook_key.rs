//! The key from which webhook secrets are derived.
//!
//! Key: `0x66`. Value: a [`Wrappable`] [`KeySecret`]. Written with the first webhook or data key, and replaced only by a rotation:
//! receivers hold the secrets that derive from it.

use crate::{
    data_key::Wrappable,
    secret::KeySecret,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x66;

/// The key; none before there is a webhook or a data key.
#[must_use]
pub fn get(store: &dyn Store) -> Option<Wrappable<KeySecret>> {
    super::get(store, &[KIND])
}

pub(crate) fn put(store: &mut dyn StoreMut, key: &Wrappable<KeySecret>) {
    super::put(store, &[KIND], key);
}

pub(crate) fn delete(store: &mut dyn StoreMut) {
    store.delete(&[KIND]);
}
