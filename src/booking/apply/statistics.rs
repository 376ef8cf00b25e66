//! Updating the statistics: see [`crate::statistics`].

use super::Entry;
use crate::{
    bookings::booking::Booking,
    ids::{DeskId, SpaceId},
    keys,
    statistics::{Counts, Month},
};

impl Entry<'_> {
    /// Counts a booking that is new.
    pub(super) fn count(&mut self, booking: &Booking) {
        let counts = Counts::of(booking);
        keys::desk_month::change(self.store, place(booking), |month| month.add(&counts));
    }

    /// Counts a booking as it is now instead of as it was.
    pub(super) fn recount(&mut self, old: &Booking, new: &Booking) {
        if old.desk != new.desk && self.stamp.format >= 7 {
            keys::former_desk::put(self.store, old.space, old.desk);
        }
        let (less, more) = (Counts::of(old), Counts::of(new));
        if less == more && place(old) == place(new) {
            return;
        }
        if place(old) == place(new) {
            keys::desk_month::change(self.store, place(old), |month| {
                month.take(&less);
                month.add(&more);
            });
        } else {
            keys::desk_month::change(self.store, place(old), |month| month.take(&less));
            keys::desk_month::change(self.store, place(new), |month| month.add(&more));
        }
    }
}

/// Where a booking is counted.
fn place(booking: &Booking) -> (SpaceId, Month, DeskId) {
    (booking.space, Month::of(booking.local.date), booking.desk)
}
