//! The desks that are assigned to a user.
//!
//! Key: `0x7d`, user 8, desk 8. Value: empty.

use crate::{
    ids::{DeskId, UserId},
    memberships::assignment::MAX_ASSIGNED_DESKS,
    store::{Order, Store, StoreMut},
};

const KIND: u8 = 0x7d;

fn key(user: UserId, desk: DeskId) -> super::Key {
    let numbers = [user.number(), desk.number()].map(u64::to_be_bytes);
    super::key(KIND, &[&numbers[0], &numbers[1]])
}

pub(crate) fn put(store: &mut dyn StoreMut, user: UserId, desk: DeskId) {
    store.put(&key(user, desk), Vec::new());
}

pub(crate) fn delete(store: &mut dyn StoreMut, user: UserId, desk: DeskId) {
    store.delete(&key(user, desk));
}

pub(crate) fn all(store: &dyn Store, user: UserId) -> Vec<DeskId> {
    let prefix = super::key(KIND, &[&user.number().to_be_bytes()]);
    let end = super::after(&prefix);
    let pairs = store.scan(&prefix, &end, Order::Ascending, MAX_ASSIGNED_DESKS);
    let id = |key: &[u8]| DeskId::from_number(super::number_at(key, 9));
    pairs.iter().map(|(key, _)| id(key)).collect()
}
