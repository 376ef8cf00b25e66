//! The term of each administrator who has copied an invitation link. Deleting it ends all of their links in one write.
//!
//! Key: `0xa5`, user 8. Value: the log index of the term's first copy.

use crate::{
    ids::UserId,
    store::{Store, StoreMut},
};

const KIND: u8 = 0xa5;

fn key(user: UserId) -> super::Key {
    super::key(KIND, &[&user.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, user: UserId) -> Option<u64> {
    super::get(store, &key(user))
}

pub(crate) fn put(store: &mut dyn StoreMut, user: UserId, term: u64) {
    super::put(store, &key(user), &term);
}

pub(crate) fn delete(store: &mut dyn StoreMut, user: UserId) {
    if get(store, user).is_some() {
        store.delete(&key(user));
    }
}
