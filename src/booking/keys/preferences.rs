//! Notification preferences, by user. A user with the defaults has no record.
//!
//! Key: `0x67`, user 8. Value: [`Preferences`].

use crate::{
    ids::UserId,
    mail::Preferences,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x67;

fn key(user: UserId) -> super::Key {
    super::key(KIND, &[&user.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, user: UserId) -> Preferences {
    super::get(store, &key(user)).unwrap_or_default()
}

/// Writes the preferences, unless they are the defaults.
pub(crate) fn put(store: &mut dyn StoreMut, user: UserId, preferences: &Preferences) {
    if *preferences == Preferences::default() {
        store.delete(&key(user));
    } else {
        super::put(store, &key(user), preferences);
    }
}
