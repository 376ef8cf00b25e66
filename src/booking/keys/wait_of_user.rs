//! The waitlist entries of a user, oldest first.
//!
//! Key: `0x2e`, user 8, wait 8. Value: one byte, 1 if only the user's own bookings kept the entry from a matching desk. Such an
//! entry was skipped, and is checked again when the user gives up a booking. A user has at most
//! [`MAX_WAITS_PER_USER`](crate::bookings::waitlist::MAX_WAITS_PER_USER).

use crate::{
    ids::{UserId, WaitId},
    store::{Order, Store, StoreMut},
};

const KIND: u8 = 0x2e;

fn key(user: UserId, id: WaitId) -> super::Key {
    super::key(
        KIND,
        &[&user.number().to_be_bytes(), &id.number().to_be_bytes()],
    )
}

/// Adds an entry, or changes whether it was skipped.
pub(crate) fn put(store: &mut dyn StoreMut, user: UserId, id: WaitId, passed_over: bool) {
    super::put(store, &key(user, id), &passed_over);
}

/// Whether an entry was skipped.
pub(crate) fn is_passed_over(store: &dyn Store, user: UserId, id: WaitId) -> bool {
    super::get(store, &key(user, id)).unwrap_or(false)
}

pub(crate) fn delete(store: &mut dyn StoreMut, user: UserId, id: WaitId) {
    store.delete(&key(user, id));
}

/// Returns all of a user's entries, each with whether it was skipped.
pub(crate) fn all(store: &dyn Store, user: UserId) -> Vec<(WaitId, bool)> {
    let prefix = super::key(KIND, &[&user.number().to_be_bytes()]);
    let pairs = store.scan(
        &prefix,
        &super::after(&prefix),
        Order::Ascending,
        usize::MAX,
    );
    let row = |key: &[u8], value: &[u8]| {
        (
            WaitId::from_number(super::number_at(key, 9)),
            super::read(key, value),
        )
    };
    pairs.iter().map(|(key, value)| row(key, value)).collect()
}
