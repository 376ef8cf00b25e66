//! Calendar feeds, by the user whose bookings they show: at most one a user.
//!
//! Key: `0x61`, user 8. Value: [`Feed`].

use crate::{
    bookings::feed::Feed,
    ids::UserId,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x61;

fn key(user: UserId) -> super::Key {
    super::key(KIND, &[&user.number().to_be_bytes()])
}

pub(crate) fn put(store: &mut dyn StoreMut, user: UserId, feed: &Feed) {
    super::put(store, &key(user), feed);
}

pub(crate) fn delete(store: &mut dyn StoreMut, user: UserId) {
    store.delete(&key(user));
}

pub(crate) fn get(store: &dyn Store, user: UserId) -> Option<Feed> {
    super::get(store, &key(user))
}
