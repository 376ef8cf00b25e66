//! Recognises a guest who comes twice on one date, so that their host pays one day.

use crate::apply::Applier;
use crate::model::{Booking, Guest};
use crate::rules::statements::matching::has_name_of;
use crate::store::keys;
use crate::values::{BookingId, DAY_MS};

/// The most bookings of a host's guests that are compared.
const MAX_COMPARED: usize = 200;

impl Applier<'_> {
    /// The value of [`Booking::same_guest_as`] for a new booking, which is not stored yet.
    pub(super) fn first_booking_of_guest(
        &self,
        booking: &Booking,
        guest: Option<&Guest>,
    ) -> Option<BookingId> {
        if !booking.is_guest() || booking.has_no_host() || booking.has_one_price.is_none() {
            return None;
        }

        let around = booking.interval.widened(DAY_MS);
        let stays = keys::guest_of_host::ending_after(
            self.store,
            booking.user,
            around.starts(),
            MAX_COMPARED,
        );
        let mut of_date = stays
            .iter()
            .filter(|stay| {
                stay.interval.overlaps(around) && !stay.interval.overlaps(booking.interval)
            })
            .filter_map(|stay| keys::BOOKING.get(self.store, stay.booking))
            .filter(|other| other.local.date == booking.local.date);

        match guest.and_then(|guest| of_date.find(|other| self.is_for_guest(other, guest))) {
            Some(earlier) => earlier.same_guest_as.get(),
            None => Some(booking.id),
        }
    }

    /// Addresses decide if both have one, and otherwise the names.
    fn is_for_guest(&self, booking: &Booking, guest: &Guest) -> bool {
        let Some(stored) = keys::booking_info::get(self.store, booking).guest else {
            return false;
        };
        match (&stored.person.email, &guest.email) {
            (Some(one), Some(other)) => one == other,
            _ => has_name_of(&stored.person, guest, self.stamp.format),
        }
    }
}
