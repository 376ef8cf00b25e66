//! Index from a refresh token, current or exchanged, to its session.
//!
//! Key: `0x05`, lineage of the token's hash 16. Value: [`SessionId`]. All tokens of a session have
//! one lineage, so one that was exchanged is known for as long as its session lives.

use crate::{
    store::{Store, StoreMut},
    values::{SessionId, TokenHash},
};

const KIND: u8 = 0x05;

fn key(hash: TokenHash) -> super::Key {
    super::key(KIND, &[hash.lineage()])
}

/// The session of a token.
pub(crate) fn get(store: &dyn Store, hash: TokenHash) -> Option<SessionId> {
    super::get(store, &key(hash))
}

/// Stores the session of a token, and so of all the tokens that will replace it.
pub(crate) fn put(store: &mut dyn StoreMut, hash: TokenHash, session: SessionId) {
    super::put(store, &key(hash), &session);
}

/// Forgets a session's tokens.
pub(crate) fn delete(store: &mut dyn StoreMut, hash: TokenHash) {
    store.delete(&key(hash));
}
