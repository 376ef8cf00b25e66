//! How formats up to 12 note the months to settle: by hand, in each handler.
//!
//! This stays so that their log entries replay to the same bytes. From format 13 on it does nothing,
//! and [`Applier::mark_unsettled`] derives the months from what is written.

use crate::apply::Applier;
use crate::model::{Booking, CountedBooking};
use crate::rules::memberships::settlement::SettlementCause;
use crate::store::keys;
use crate::values::gate;

impl Applier<'_> {
    /// Notes that the months of a booking must be settled.
    pub(in crate::apply) fn mark_before_format_13(
        &mut self,
        booking: &Booking,
        cause: SettlementCause,
    ) {
        if !self.is_enabled(gate::DERIVES_UNSETTLED) {
            self.mark_months(booking.user, &CountedBooking::from(booking), cause);
        }
    }

    /// As [`Self::mark_before_format_13`], for a booking that was changed under the rules.
    pub(in crate::apply) fn mark_change_before_format_13(&mut self, old: &Booking, new: &Booking) {
        if self.is_enabled(gate::DERIVES_UNSETTLED) {
            return;
        }

        if let Some(approved) = old.as_approved() {
            self.mark_before_format_13(&approved, SettlementCause::Other);
            self.mark_before_format_13(old, SettlementCause::Other);
        }
        if place(old) == place(new) {
            return;
        }

        if old.is_active() && !self.has_nothing_to_refund(old, new) {
            self.mark_before_format_13(old, SettlementCause::Other);
        }
        if new.is_active() {
            self.mark_before_format_13(new, SettlementCause::Booked(self.stamp.index));
        }
    }

    /// Whether a booking is cancelled in months without charges, which spares reading its user's
    /// terms.
    fn has_nothing_to_refund(&self, old: &Booking, new: &Booking) -> bool {
        let is_charged = |month| keys::SETTLED_MONTH.get(self.store, (month, old.user)).is_some();
        new.cancelled_at.is_some()
            && self.is_enabled(gate::CHARGES_BY_DATE)
            && !CountedBooking::from(old).months().any(is_charged)
    }

    /// As [`Self::mark_before_format_13`], for a booking whose space has a new time zone.
    pub(in crate::apply) fn mark_new_dates_before_format_13(
        &mut self,
        old: &Booking,
        new: &Booking,
    ) {
        if !self.is_enabled(gate::DERIVES_UNSETTLED) {
            self.mark_before_format_13(old, SettlementCause::Other);
            self.mark_before_format_13(new, self.cause_of_new_dates(old));
        }
    }
}

/// The fields that those formats compare. They lack the desk, so another room keeps the old price.
fn place(booking: &Booking) -> impl PartialEq + use<> {
    let weight = (booking.charge_percent, booking.is_at_own_desk);
    (booking.kind(), booking.paid_for(), booking.local, booking.is_active(), weight)
}
