//! Index from an invitation's token to its id.
//!
//! Key: `0x0f`, hash of the token 32. Value: [`InviteId`].

use crate::{
    ids::InviteId,
    secret::TokenHash,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x0f;

fn key(hash: TokenHash) -> super::Key {
    super::key(KIND, &[hash.expose()])
}

pub(crate) fn get(store: &dyn Store, hash: TokenHash) -> Option<InviteId> {
    super::get(store, &key(hash))
}

pub(crate) fn put(store: &mut dyn StoreMut, hash: TokenHash, invite: InviteId) {
    super::put(store, &key(hash), &invite);
}

pub(crate) fn delete(store: &mut dyn StoreMut, hash: TokenHash) {
    store.delete(&key(hash));
}
