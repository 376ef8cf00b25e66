//! What users want to be told; nothing for who never said.
//!
//! Key: `0x67`, user 8. Value: [`Preferences`].

use crate::{
    ids::UserId,
    mail::Preferences,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x67;

fn key(user: UserId) -> Vec<u8> {
    super::key(KIND, &[&user.number().to_be_bytes()])
}

/// What a user wants.
pub(crate) fn get(store: &dyn Store, user: UserId) -> Preferences {
    super::get(store, &key(user)).unwrap_or_default()
}

/// Writes it; what everybody gets anyway is not written.
pub(crate) fn put(store: &mut dyn StoreMut, user: UserId, preferences: &Preferences) {
    if *preferences == Preferences::default() {
        store.delete(&key(user));
    } else {
        super::put(store, &key(user), preferences);
    }
}
