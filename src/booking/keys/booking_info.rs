//! The personal text of bookings: titles, guests and reasons for cancelling.
//!
//! Key: `0x78`, user 8, booking 8. Value: [`BookingInfo`]. The user comes first, so that erasing an account finds all of it.

use super::table::Table;
use crate::{
    bookings::{booking::Booking, info::BookingInfo},
    ids::{BookingId, UserId},
    store::{Store, StoreMut},
};

const TABLE: Table<(UserId, BookingId), BookingInfo> = Table::new(0x78);

/// A booking's text, which is empty if it has none. A booking that never had any costs no read.
pub(crate) fn get(store: &dyn Store, booking: &Booking) -> BookingInfo {
    let stored = booking.info.0;
    stored
        .and_then(|()| TABLE.get(store, (booking.user, booking.id)))
        .unwrap_or_default()
}

/// Stores a booking's text; an empty one is removed.
pub(crate) fn put(store: &mut dyn StoreMut, booking: &Booking, info: &BookingInfo) {
    TABLE.put_unless_default(store, (booking.user, booking.id), info);
}

/// At most `limit` bookings of a user that have a text.
pub(crate) fn of_user(store: &dyn Store, user: UserId, limit: usize) -> Vec<BookingId> {
    let entries = TABLE.entries_of(store, user, None, limit);
    entries.into_iter().map(|(id, _)| id).collect()
}

/// At most `limit` texts of all users, after this one.
pub(crate) fn after(
    store: &dyn Store,
    after: Option<(UserId, BookingId)>,
    limit: usize,
) -> Vec<((UserId, BookingId), BookingInfo)> {
    TABLE.paired_entries(store, after, limit)
}
