//! The one token that a user has for each purpose, so that a newer one takes its place.
//!
//! Key: `0x0c`, user 8, purpose 1. Value: [`TokenHash`].

use crate::{
    accounts::token::Purpose,
    ids::UserId,
    secret::TokenHash,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x0c;

fn key(user: UserId, purpose: Purpose) -> super::Key {
    super::key(KIND, &[&user.number().to_be_bytes(), &[purpose.number()]])
}

pub(crate) fn get(store: &dyn Store, user: UserId, purpose: Purpose) -> Option<TokenHash> {
    super::get(store, &key(user, purpose))
}

pub(crate) fn put(store: &mut dyn StoreMut, user: UserId, purpose: Purpose, hash: TokenHash) {
    super::put(store, &key(user, purpose), &hash);
}

pub(crate) fn delete(store: &mut dyn StoreMut, user: UserId, purpose: Purpose) {
    store.delete(&key(user, purpose));
}
