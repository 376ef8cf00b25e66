//! The API tokens of a user, oldest first.
//!
//! Key: `0x09`, user 8, token 8. Value: empty.

use crate::{
    ids::{ApiTokenId, UserId},
    store::{Order, Store, StoreMut},
};

const KIND: u8 = 0x09;

fn key(user: UserId, token: ApiTokenId) -> super::Key {
    super::key(
        KIND,
        &[&user.number().to_be_bytes(), &token.number().to_be_bytes()],
    )
}

pub(crate) fn put(store: &mut dyn StoreMut, user: UserId, token: ApiTokenId) {
    store.put(&key(user, token), Vec::new());
}

pub(crate) fn delete(store: &mut dyn StoreMut, user: UserId, token: ApiTokenId) {
    store.delete(&key(user, token));
}

/// All tokens of a user, oldest first; apply keeps them few.
pub(crate) fn all(store: &dyn Store, user: UserId) -> Vec<ApiTokenId> {
    let prefix = super::key(KIND, &[&user.number().to_be_bytes()]);
    let pairs = store.scan(
        &prefix,
        &super::after(&prefix),
        Order::Ascending,
        usize::MAX,
    );
    let id = |key: &[u8]| ApiTokenId::from_number(super::number_at(key, 9));
    pairs.iter().map(|(key, _)| id(key)).collect()
}
