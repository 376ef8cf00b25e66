//! Bookings, by id: active, past and cancelled ones.
//!
//! Key: `0x20`, booking 8. Value: [`Booking`].

use crate::{
    bookings::booking::Booking,
    ids::BookingId,
    store::{Order, Store, StoreMut},
};

pub(super) const KIND: u8 = 0x20;

fn key(id: BookingId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: BookingId) -> Option<Booking> {
    super::get(store, &key(id))
}

/// Writes the record of a booking that was not there before.
pub(crate) fn put_new(store: &mut dyn StoreMut, booking: &Booking) {
    super::put_new(store, &key(booking.id), booking);
}

pub(crate) fn put(store: &mut dyn StoreMut, booking: &Booking) {
    super::put(store, &key(booking.id), booking);
}

/// At most `limit` records, oldest first, those newer than `after`.
pub fn oldest(store: &dyn Store, after: BookingId, limit: usize) -> Vec<Booking> {
    let from = super::after(&key(after));
    let pairs = store.scan(&from, &super::after(&[KIND]), Order::Ascending, limit);
    pairs
        .iter()
        .map(|(key, value)| super::read(key, value))
        .collect()
}

/// At most `limit` records, newest first, those older than `before`.
pub(crate) fn newest(store: &dyn Store, before: Option<BookingId>, limit: usize) -> Vec<Booking> {
    let end = before.map_or_else(|| super::after(&[KIND]).into(), key);
    let pairs = store.scan(&[KIND], &end, Order::Descending, limit);
    pairs
        .iter()
        .map(|(key, value)| super::read(key, value))
        .collect()
}
