//! API tokens, by id.
//!
//! Key: `0x08`, token 8. Value: [`ApiToken`].

use crate::{
    accounts::token::ApiToken,
    ids::ApiTokenId,
    store::{Store, StoreMut},
};

pub(crate) const KIND: u8 = 0x08;

fn key(id: ApiTokenId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: ApiTokenId) -> Option<ApiToken> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, token: &ApiToken) {
    super::put(store, &key(token.id), token);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: ApiTokenId) {
    store.delete(&key(id));
}
