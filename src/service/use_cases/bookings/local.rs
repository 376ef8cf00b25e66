//! Bookings as this node has them, for the message about a write that it has just applied.

use mesto_booking::model::{Booking, Series};
use mesto_booking::query;
use mesto_booking::values::{BookingId, SeriesId};

use crate::shared::Caller;
use crate::use_cases::Service;

impl Service {
    /// A booking of the caller's, or of a space that they manage.
    pub fn local_booking(&self, caller: &Caller, id: BookingId) -> Option<Booking> {
        let read = self.read_local(|view| query::booking(view.store, id));
        read.ok()?.value.filter(|booking| is_visible(caller, booking))
    }

    /// A series of the caller's, or of a space that they manage.
    pub fn local_series(&self, caller: &Caller, id: SeriesId) -> Option<Series> {
        let read = self.read_local(|view| query::series_record(view.store, id));
        read.ok()?.value.filter(|series| series.user == caller.user || caller.manages(series.space))
    }

    /// As [`Self::local_booking`], for the bookings of a series.
    pub fn local_series_bookings(&self, caller: &Caller, id: SeriesId) -> Vec<Booking> {
        let read = self.read_local(|view| query::series(view.store, id));
        let Some((_, mut bookings)) = read.ok().and_then(|read| read.value) else {
            return Vec::new();
        };

        bookings.retain(|booking| is_visible(caller, booking));
        bookings
    }
}

fn is_visible(caller: &Caller, booking: &Booking) -> bool {
    booking.user == caller.user || caller.manages(booking.space)
}
