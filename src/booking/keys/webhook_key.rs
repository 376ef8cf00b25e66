//! The key from which webhook secrets are derived.
//!
//! Key: `0x66`. Value: [`KeySecret`]. Written with the first webhook, and never again: receivers hold what follows from it.

use crate::{
    secret::KeySecret,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x66;

/// The key; none before there is a webhook.
pub(crate) fn get(store: &dyn Store) -> Option<KeySecret> {
    super::get(store, &[KIND])
}

pub(crate) fn put(store: &mut dyn StoreMut, key: &KeySecret) {
    super::put(store, &[KIND], key);
}
