//! Second factors, by user.
//!
//! Key: `0x0a`, user 8. Value: [`SecondFactor`].

use crate::{
    accounts::second_factor::SecondFactor,
    ids::UserId,
    store::{Order, Store, StoreMut},
};

const KIND: u8 = 0x0a;

fn key(id: UserId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: UserId) -> Option<SecondFactor> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, id: UserId, factor: &SecondFactor) {
    super::put(store, &key(id), factor);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: UserId) {
    store.delete(&key(id));
}

/// At most `limit` records of the users after `after`.
pub(crate) fn list(
    store: &dyn Store,
    after: Option<UserId>,
    limit: usize,
) -> Vec<(UserId, SecondFactor)> {
    let from = after.map_or_else(|| vec![KIND], |user| super::after(&key(user)));
    let pairs = store.scan(&from, &super::after(&[KIND]), Order::Ascending, limit);
    let user = |key: &[u8]| UserId::from_number(super::number_at(key, 1));
    let read = pairs
        .iter()
        .map(|(key, value)| (user(key), super::read(key, value)));
    read.collect()
}
