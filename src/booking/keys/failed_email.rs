//! Failed emails, oldest first.
//!
//! Key: `0x64`, email 8. Value: [`FailedEmail`].

use crate::{
    ids::EmailId,
    mail::FailedEmail,
    store::{Order, Store, StoreMut},
};

pub(crate) const KIND: u8 = 0x64;

fn key(email: EmailId) -> super::Key {
    super::key(KIND, &[&email.number().to_be_bytes()])
}

pub(crate) fn put(store: &mut dyn StoreMut, email: &FailedEmail) {
    super::put(store, &key(email.email), email);
}

pub(crate) fn delete(store: &mut dyn StoreMut, email: EmailId) {
    store.delete(&key(email));
}

pub(crate) fn get(store: &dyn Store, email: EmailId) -> Option<FailedEmail> {
    super::get(store, &key(email))
}

/// At most `limit` emails, oldest first, those after `after`.
pub(crate) fn list(store: &dyn Store, after: Option<EmailId>, limit: usize) -> Vec<FailedEmail> {
    let mut from = after.map_or_else(|| super::key(KIND, &[]), key);
    if after.is_some() {
        from.push(0);
    }
    let pairs = store.scan(&from, &super::after(&[KIND]), Order::Ascending, limit);
    pairs
        .iter()
        .map(|(key, value)| super::read(key, value))
        .collect()
}
