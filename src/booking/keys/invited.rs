//! The imported members who have been sent an invitation, so that a repeated import sends no second one.
//!
//! Key: `0x89`, user 8. The value is empty.

use crate::{
    ids::UserId,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x89;

fn key(user: UserId) -> super::Key {
    super::key(KIND, &[&user.number().to_be_bytes()])
}

pub(crate) fn is_set(store: &dyn Store, user: UserId) -> bool {
    store.get(&key(user)).is_some()
}

pub(crate) fn set(store: &mut dyn StoreMut, user: UserId) {
    store.put(&key(user), Vec::new());
}

pub(crate) fn delete(store: &mut dyn StoreMut, user: UserId) {
    if is_set(store, user) {
        store.delete(&key(user));
    }
}
