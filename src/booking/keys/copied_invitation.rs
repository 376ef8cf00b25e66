//! The invitation links that administrators have copied for an imported member, oldest first.
//!
//! Key: `0xa4`, user 8. Value: a list of [`TokenHash`], each of a [`one_time_token`](super::one_time_token).

use crate::{
    ids::UserId,
    secret::TokenHash,
    store::{Store, StoreMut},
};

const KIND: u8 = 0xa4;

fn key(user: UserId) -> super::Key {
    super::key(KIND, &[&user.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, user: UserId) -> Vec<TokenHash> {
    super::get(store, &key(user)).unwrap_or_default()
}

pub(crate) fn put(store: &mut dyn StoreMut, user: UserId, hashes: &[TokenHash]) {
    super::put(store, &key(user), &hashes);
}

pub(crate) fn delete(store: &mut dyn StoreMut, user: UserId) {
    store.delete(&key(user));
}
