//! Index from an email address to its account, which keeps addresses unique.
//!
//! Key: `0x02`, the address in lower case. Value: [`UserId`].

use crate::{
    ids::UserId,
    store::{Order, Store, StoreMut},
    text::Email,
};

const KIND: u8 = 0x02;

fn key(email: &Email) -> super::Key {
    super::key(KIND, &[email.as_str().as_bytes()])
}

pub(crate) fn get(store: &dyn Store, email: &Email) -> Option<UserId> {
    super::get(store, &key(email))
}

pub(crate) fn put(store: &mut dyn StoreMut, email: &Email, user: UserId) {
    super::put(store, &key(email), &user);
}

pub(crate) fn delete(store: &mut dyn StoreMut, email: &Email) {
    store.delete(&key(email));
}

/// At most `limit` owners of addresses that start with `prefix`, in order of address, those after `after`.
pub(crate) fn starting_with(
    store: &dyn Store,
    prefix: &str,
    after: Option<&Email>,
    limit: usize,
) -> Vec<UserId> {
    let range = super::key(KIND, &[prefix.as_bytes()]);
    let mut from = after.map_or_else(|| range.clone(), key);
    if after.is_some() {
        from.push(0);
    }
    let pairs = store.scan(
        from.as_slice().max(&range),
        &super::after(&range),
        Order::Ascending,
        limit,
    );
    pairs
        .iter()
        .map(|(key, value)| super::read(key, value))
        .collect()
}
