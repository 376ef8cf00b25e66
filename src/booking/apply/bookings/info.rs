//! The texts of bookings: copying them, and erasing them with an account.

use crate::apply::Applier;
use crate::model::{Booking, BookingInfo};
use crate::store::keys;
use crate::values::{Added, BookingId, DAY_MS, UserId};

/// The maximum number of bookings whose text one entry erases.
const MAX_ERASED: usize = 500;

impl Applier<'_> {
    /// Gives the part of a booking that stays at its old desk the same title and guest.
    pub(in crate::apply) fn copy_booking_info(&mut self, from: &Booking, to: &Booking) {
        let mut info = keys::booking_info::get(self.store, from);

        // A request's token leads to one booking only.
        info.request_token = Added(None);
        if let Some(guest) = &mut info.guest {
            guest.timer_due = self.now().plus_ms(DAY_MS);
            self.arm(super::guests::erasure_timer(to, guest.timer_due));
        }

        if to.info.is_some() {
            keys::booking_info::put(self.store, to, &info);
        }
    }

    /// Whether a booking may get a text: its user's account is not erased, and neither is its
    /// guest.
    pub(in crate::apply) fn keeps_info(&self, booking: &Booking) -> bool {
        let user = keys::USER.get(self.store, booking.user);
        let has_owner = user.is_some_and(|user| user.email.is_some()) || booking.has_no_host();
        let has_guest = || keys::booking_info::get(self.store, booking).guest.is_some();
        has_owner && (!booking.is_guest() || has_guest())
    }

    /// Erases the text of a user's bookings, as much as one entry may. Returns whether some is
    /// left.
    pub(in crate::apply) fn erase_booking_info_of(&mut self, user: UserId) -> bool {
        let ids = keys::booking_info::of_user(self.store, user, MAX_ERASED + 1);
        for id in ids.iter().take(MAX_ERASED) {
            let booking = self.stored_booking(*id);
            self.erase_booking_info(&booking);
            self.record_details_changed(&booking);
        }
        ids.len() > MAX_ERASED
    }

    /// Erases a booking's texts and its guest, with the timer and the token that lead to them.
    ///
    /// Attendees stay until their own timer, so that those of an erased organiser are still told of
    /// the cancellation.
    pub(in crate::apply) fn erase_booking_info(&mut self, booking: &Booking) {
        let info = keys::booking_info::get(self.store, booking);
        if let Some(guest) = info.guest {
            self.disarm(super::guests::erasure_timer(booking, guest.timer_due));
        }
        if let Some(token) = info.request_token.get() {
            keys::BOOKING_BY_REQUEST.delete(self.store, token);
        }

        keys::booking_info::put(self.store, booking, &BookingInfo::default());
        self.forget_customer_of(booking);
        self.forget_move(booking.id);
    }

    /// Reads a booking that an index or a timer names, and that therefore exists.
    pub(in crate::apply) fn stored_booking(&self, id: BookingId) -> Booking {
        keys::BOOKING.get(self.store, id).expect("keys and timers name bookings that exist")
    }
}
