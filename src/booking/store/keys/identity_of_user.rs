//! A user's identities at providers, at most one for each issuer.
//!
//! Key: `0x95`, user 8, hash of the issuer 32. Value: [`LinkedIdentity`].

use crate::model::{LinkedIdentity, MAX_IDENTITIES};
use crate::store::{Order, Store, StoreMut};
use crate::values::UserId;

pub(crate) const KIND: u8 = 0x95;

fn key(user: UserId, issuer: &str) -> super::Key {
    let issuer = blake3::hash(issuer.as_bytes());
    super::key(KIND, &[&user.number().to_be_bytes(), issuer.as_bytes()])
}

pub(crate) fn get(store: &dyn Store, user: UserId, issuer: &str) -> Option<LinkedIdentity> {
    super::get(store, &key(user, issuer))
}

pub(crate) fn put(store: &mut dyn StoreMut, user: UserId, identity: &LinkedIdentity) {
    super::put(store, &key(user, &identity.issuer), identity);
}

pub(crate) fn delete(store: &mut dyn StoreMut, user: UserId, issuer: &str) {
    store.delete(&key(user, issuer));
}

pub(crate) fn all(store: &dyn Store, user: UserId) -> Vec<LinkedIdentity> {
    let prefix = super::key(KIND, &[&user.number().to_be_bytes()]);
    let pairs = store.scan(&prefix, &super::after(&prefix), Order::Ascending, MAX_IDENTITIES);
    let identities = pairs.iter().map(|(key, value)| super::read(key, value));
    identities.collect()
}
