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
        let after = Some((around.starts(), BookingId::from_number(u64::MAX)));
        let no_shows = keys::CHARGED_NO_SHOW.list_of(self.store, booking.user, after, MAX_COMPARED);

        let charged = stays.iter().map(|stay| (stay.booking, stay.interval)).chain(no_shows);
        let mut of_date = charged
            .filter(|(_, interval)| interval.overlaps(around))
            .filter_map(|(id, _)| keys::BOOKING.get(self.store, id))
            .filter(|other| other.is_guest() && other.local.date == booking.local.date);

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
