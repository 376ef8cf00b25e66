//! Lookups of bookings and series.

use crate::model::{Booking, Series};
use crate::store::{Store, keys};
use crate::values::{BookingId, SeriesId};

pub fn booking(store: &dyn Store, id: BookingId) -> Option<Booking> {
    keys::BOOKING.get(store, id)
}

/// A series with its bookings, in order of time.
pub fn series(store: &dyn Store, id: SeriesId) -> Option<(Series, Vec<Booking>)> {
    let series = keys::SERIES.get(store, id)?;
    let mut bookings = read_bookings(store, series.bookings());
    series.sort(&mut bookings);
    Some((series, bookings))
}

pub(crate) fn read_bookings(
    store: &dyn Store,
    ids: impl Iterator<Item = BookingId>,
) -> Vec<Booking> {
    let read = |id| booking(store, id).expect("a group and a series have bookings that exist");
    ids.map(read).collect()
}

/// Whether the index has all bookings, also those from before format 9.
pub fn is_history_indexed(store: &dyn Store) -> bool {
    keys::HISTORY_PROGRESS.get(store) == Some(None)
}
