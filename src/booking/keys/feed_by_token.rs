//! Index from a calendar feed's token to its user.
//!
//! Key: `0x62`, token hash 32. Value: [`UserId`].

use crate::{
    ids::UserId,
    secret::TokenHash,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x62;

fn key(token: TokenHash) -> super::Key {
    super::key(KIND, &[token.expose()])
}

pub(crate) fn put(store: &mut dyn StoreMut, token: TokenHash, user: UserId) {
    super::put(store, &key(token), &user);
}

pub(crate) fn delete(store: &mut dyn StoreMut, token: TokenHash) {
    store.delete(&key(token));
}

pub(crate) fn get(store: &dyn Store, token: TokenHash) -> Option<UserId> {
    super::get(store, &key(token))
}
