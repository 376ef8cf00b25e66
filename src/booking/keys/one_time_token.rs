//! One-time tokens that were sent by email, by hash.
//!
//! Key: `0x0b`, hash of the token 32. Value: [`OneTimeToken`].

use crate::{
    accounts::token::OneTimeToken,
    secret::TokenHash,
    store::{Store, StoreMut},
};

pub(crate) const KIND: u8 = 0x0b;

fn key(hash: TokenHash) -> super::Key {
    super::key(KIND, &[hash.expose()])
}

pub(crate) fn get(store: &dyn Store, hash: TokenHash) -> Option<OneTimeToken> {
    super::get(store, &key(hash))
}

pub(crate) fn put(store: &mut dyn StoreMut, hash: TokenHash, token: &OneTimeToken) {
    super::put(store, &key(hash), token);
}

pub(crate) fn delete(store: &mut dyn StoreMut, hash: TokenHash) {
    store.delete(&key(hash));
}
