//! Staff agree an amount for a booking that stays where it is.
//!
//! A new booking and a move get theirs from their [placement](crate::model::Placement).

use crate::apply::{Applier, check_version};
use crate::model::{
    Booking, CountedBooking, DetailsChange, EventKind, Exception, MoveTo, Outcome, Refusal,
};
use crate::rules::authorization::own_booking;
use crate::values::{Added, Amount, BookingId, Change, Since};

impl Applier<'_> {
    /// It writes even if it refuses, so it must run atomically.
    pub(in crate::apply) fn change_details_and_amount(
        &mut self,
        id: BookingId,
        mut change: DetailsChange,
        expected_version: Option<u32>,
        to: Option<MoveTo>,
    ) -> Result<Outcome, Refusal> {
        let amount = change.agreed_amount.0.take();

        // A booking keeps its amount for longer than it may have texts.
        if change == DetailsChange::default() && to.is_none() {
            check_version(expected_version, own_booking(self.store, self.actor, id)?.version)?;
        } else {
            self.change_booking_details(id, change, expected_version, to)?;
        }
        self.agree_amount(self.stored_booking(id), amount).map(Outcome::Booking)
    }

    /// Gives a booking an amount, or the usual price by the present rules.
    pub(in crate::apply) fn agree_amount(
        &mut self,
        old: Booking,
        change: Change<Amount>,
    ) -> Result<Booking, Refusal> {
        let Some(amount) = change.new_value() else {
            return Ok(old);
        };
        self.booking_to_waive(old.id)?;

        // The amount would not be invoiced.
        if amount.is_some() && old.is_shut_out.is_some() {
            return Err(Refusal::NoMembership(Since));
        }

        let mut new =
            Booking { agreed_amount: Added(amount), has_one_price: Added(Some(())), ..old.clone() };
        if new == old {
            return Ok(old);
        }
        if let Some(month) =
            CountedBooking::from(&old).months().find(|month| self.is_closed(*month))
        {
            return Err(Refusal::MonthClosed(Since, month));
        }

        self.commit_waiver(&mut new);
        self.retry_waits_of(new.user);
        self.record_present_amount(&new);
        Ok(new)
    }

    /// Records a booking's agreed amount in the audit log, if it is not the `former` one.
    pub(in crate::apply) fn record_amount(&mut self, former: Option<Amount>, booking: &Booking) {
        if booking.agreed_amount.get() != former {
            self.record_present_amount(booking);
        }
    }

    fn record_present_amount(&mut self, booking: &Booking) {
        let what = match booking.agreed_amount.get() {
            Some(amount) => Exception::AmountAgreed(Since, amount),
            None => Exception::UsualPriceGiven(Since),
        };
        self.record(booking.space, EventKind::Exception { booking: booking.id, what });
    }
}
