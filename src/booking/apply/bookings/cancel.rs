//! Cancelling a booking.

use crate::apply::{Applier, check_version};
use crate::model::{Approval, Booking, Outcome, Refusal, SavedAction};
use crate::rules::authorization::Authority;
use crate::rules::bookings::judge::{MAX_DAYS_TOUCHED, may_change, may_decline, may_give_up};
use crate::rules::bookings::origin::Origin;
use crate::store::keys;
use crate::values::{Added, BookingId, Notice, UserId, gate};

impl Applier<'_> {
    /// Cancels a booking at a caller's request. Cancelling it again changes nothing.
    pub(in crate::apply) fn cancel_booking(
        &mut self,
        id: BookingId,
        expected_version: Option<u32>,
        reason: Option<Notice>,
    ) -> Result<Outcome, Refusal> {
        let authority = self.authority()?;
        let booking = authority.own_booking(self.store, id)?;
        if booking.cancelled_at.is_some() {
            return Ok(Outcome::Booking(booking));
        }
        check_version(expected_version, booking.version)?;

        // A booking that its user did not choose as it is can be declined past the deadline.
        if let Err(refusal) = self.may_cancel(authority, &booking)
            && !may_decline(self.view(), self.actor, &booking)
        {
            return Err(refusal);
        }

        // Save the charges first, so that an Undo can put them back as they were.
        self.save_for_undo(&booking, SavedAction::Cancellation(id));
        Ok(Outcome::Booking(self.cancel_as(booking, Approval::Withdrawn, reason)))
    }

    /// Checks that a booking has not started, and that a member is within the cancellation
    /// deadline.
    pub(in crate::apply) fn may_cancel(
        &self,
        authority: Authority,
        booking: &Booking,
    ) -> Result<(), Refusal> {
        // An offer can be declined for as long as it stands.
        if booking.hold.is_some() {
            return check_not_released(booking);
        }
        may_change(booking, self.now())?;

        let origin =
            Origin::of_caller(authority.manages(booking.space), authority.covers(booking.user));
        if origin.policy().has_member_limits {
            may_give_up(self.store, booking, self.now())?;
        }
        check_not_released(booking)
    }

    /// Cancels a booking that isn't cancelled yet, without asking whether the caller may.
    pub(in crate::apply) fn cancel(&mut self, booking: Booking) -> Booking {
        self.cancel_as(booking, Approval::Withdrawn, None)
    }

    /// As [`Self::cancel`], for the Undo of a new booking.
    pub(in crate::apply) fn take_back(&mut self, mut booking: Booking) -> Booking {
        if self.is_enabled(gate::COUNTS_ONLY_REAL_CANCELLATIONS) {
            booking.is_void = Added(Some(()));
        }
        self.cancel(booking)
    }

    /// As [`Self::cancel`], with a reason. If the booking is a pending request, `ending` becomes
    /// its approval.
    pub(in crate::apply) fn cancel_as(
        &mut self,
        mut booking: Booking,
        ending: Approval,
        reason: Option<Notice>,
    ) -> Booking {
        let old = booking.clone();
        if let Some(approved) = booking.as_approved() {
            // A waiting change is dropped first, so that Undo brings back what was approved.
            self.restore_answers(&old, &approved);
            booking = approved;
        } else if booking.is_pending() {
            booking.approval = Added(Some(ending));
        }

        // Without a new reason, an old one is erased: the reason for declining a change is not that
        // of the cancellation.
        let may_have_reason =
            || booking.info.is_some() && self.is_enabled(gate::ERASES_OLD_CANCEL_REASONS);
        if (reason.is_some() || may_have_reason()) && self.keeps_info(&booking) {
            let mut info = keys::booking_info::get(self.store, &booking);
            info.reason = reason;
            booking.info = Added(Some(()));
            keys::booking_info::put(self.store, &booking, &info);
        }

        let was_tentative = old.hold.is_some() || old.approval.get() == Some(Approval::Pending);
        if was_tentative && self.is_enabled(gate::COUNTS_ONLY_REAL_CANCELLATIONS) {
            booking.is_void = Added(Some(()));
        }

        let hold = booking.hold.take();
        booking.cancelled_at = Some(self.now());
        self.commit_over(&old, &mut booking);

        // If the booking was an offer from the waitlist, its waitlist entry ends with it.
        if let Some(hold) = hold {
            self.hold_is_over(hold);
        }
        booking
    }

    /// The bookings of a user that haven't started, in order of start, and then those of their
    /// guests; at most `limit`.
    pub(in crate::apply) fn upcoming(&self, user: UserId, limit: usize) -> Vec<BookingId> {
        let today = self.now().day();
        let max_timetables = limit.saturating_add(1).saturating_mul(MAX_DAYS_TOUCHED);
        let mut stays = keys::user_timetable::from_day(self.store, user, today, max_timetables);
        stays.retain(|stay| stay.interval.starts() > self.now());

        let own = stays.into_iter().map(|stay| stay.booking);
        own.chain(self.upcoming_guests(user)).take(limit).collect()
    }
}

/// Refuses a no-show, which has no desk left to give up. Its start may still be ahead: formats
/// before 13 can release a booking early, and the cluster's time can be set back.
pub(in crate::apply) fn check_not_released(booking: &Booking) -> Result<(), Refusal> {
    if booking.released_at.is_some() { Err(Refusal::AlreadyStarted) } else { Ok(()) }
}
