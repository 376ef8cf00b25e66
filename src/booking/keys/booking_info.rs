//! The personal text of bookings: titles, guests and reasons for cancelling.
//!
//! Key: `0x78`, user 8, booking 8. Value: [`BookingInfo`]. The user comes first, so that erasing an account finds all of it.

use crate::{
    bookings::{booking::Booking, info::BookingInfo},
    ids::{BookingId, UserId},
    store::{Order, Store, StoreMut},
};

const KIND: u8 = 0x78;

fn key(user: UserId, booking: BookingId) -> super::Key {
    let numbers = [user.number(), booking.number()].map(u64::to_be_bytes);
    super::key(KIND, &[&numbers[0], &numbers[1]])
}

/// A booking's text, which is empty if it has none. A booking that never had any costs no read.
pub(crate) fn get(store: &dyn Store, booking: &Booking) -> BookingInfo {
    let stored = booking.info.0;
    stored
        .and_then(|()| super::get(store, &key(booking.user, booking.id)))
        .unwrap_or_default()
}

/// Stores a booking's text; an empty one is removed.
pub(crate) fn put(store: &mut dyn StoreMut, booking: &Booking, info: &BookingInfo) {
    let key = key(booking.user, booking.id);
    if *info == BookingInfo::default() {
        store.delete(&key);
    } else {
        super::put(store, &key, info);
    }
}

/// At most `limit` bookings of a user that have a text.
pub(crate) fn of_user(store: &dyn Store, user: UserId, limit: usize) -> Vec<BookingId> {
    let prefix = super::key(KIND, &[&user.number().to_be_bytes()]);
    let pairs = store.scan(&prefix, &super::after(&prefix), Order::Ascending, limit);
    let id = |key: &[u8]| BookingId::from_number(super::number_at(key, 9));
    pairs.iter().map(|(key, _)| id(key)).collect()
}
