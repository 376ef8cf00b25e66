//! Index from an identity at a provider to its account.
//!
//! Key: `0x94`, hash of the issuer 32, subject. Value: [`UserId`].

use crate::{
    store::{Store, StoreMut},
    values::UserId,
};

const KIND: u8 = 0x94;

fn key(issuer: &str, subject: &str) -> super::Key {
    let issuer = blake3::hash(issuer.as_bytes());
    super::key(KIND, &[issuer.as_bytes(), subject.as_bytes()])
}

pub(crate) fn get(store: &dyn Store, issuer: &str, subject: &str) -> Option<UserId> {
    super::get(store, &key(issuer, subject))
}

pub(crate) fn put(store: &mut dyn StoreMut, issuer: &str, subject: &str, user: UserId) {
    super::put(store, &key(issuer, subject), &user);
}

pub(crate) fn delete(store: &mut dyn StoreMut, issuer: &str, subject: &str) {
    store.delete(&key(issuer, subject));
}
