//! Staff's exceptions: waivers, recorded visits, and bookings beyond an allowance or the rules.

use crate::apply::Applier;
use crate::model::{
    Actor, Booking, CountedBooking, EventKind, Exception, Invalid, NewInfo, Placement, RecordKind,
    Refusal, SavedAction, Terms,
};
use crate::rules::authorization::{may_change_amounts, own_booking};
use crate::rules::bookings::judge::Admitted;
use crate::rules::bookings::origin::Origin;
use crate::rules::memberships::balance;
use crate::rules::memberships::settlement::SettlementCause;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::ids::index_of;
use crate::values::{
    Added, BookingId, DAY_MS, DeskId, Interval, MINUTE_MS, Notice, Since, UserId, gate,
};

/// An older date is a mistyped year.
const MAX_VISIT_AGE_DAYS: u64 = 180;

pub(super) fn minutes_of(interval: Interval) -> u16 {
    u16::try_from(interval.length_ms().div_ceil(MINUTE_MS))
        .expect("a booking lasts about a week at most")
}

impl Applier<'_> {
    /// A booking whose waiver or amount the caller may change. An anonymous one is charged only as
    /// part of a sum.
    pub(super) fn booking_to_waive(&self, id: BookingId) -> Result<Booking, Refusal> {
        let booking = own_booking(self.store, self.actor, id)?;
        self.require_staff_of(booking.space)?;
        if self.is_enabled(gate::LIMITS_FRONT_DESK_AMOUNTS) && self.require_admin().is_err() {
            may_change_amounts(self.store, self.authority()?).ok_or(Refusal::Forbidden)?;
            let mut months = CountedBooking::from(&booking).months();
            if let Some(month) = months.find(|month| self.is_closed(*month)) {
                return Err(Refusal::MonthClosed(Since, month));
            }
        }

        if booking.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        if (booking.is_anonymous() && !booking.is_guest())
            || (booking.has_no_host() && self.is_former_guest(&booking))
        {
            return Err(Refusal::Invalid(Invalid::WaiverOfAnonymous));
        }
        Ok(booking)
    }

    /// Whether a booking without a user was a member's guest's.
    fn is_former_guest(&self, booking: &Booking) -> bool {
        self.customer_of(booking).is_none() && crate::query::is_history_indexed(self.store)
    }

    pub(super) fn waive(&mut self, id: BookingId, reason: Notice) -> Result<Booking, Refusal> {
        let mut booking = self.booking_to_waive(id)?;
        let minutes = minutes_of(booking.paid_for());
        if booking.waived_minutes.get() >= Some(minutes) {
            return Ok(booking);
        }

        // Removing the waiver restores these charges.
        if !booking.is_anonymous() {
            for month in CountedBooking::from(&booking).months() {
                self.save_charges(booking.user, month, SavedAction::Waiver(id));
            }
        }

        self.set_waiver(&mut booking, Some((minutes, reason)));
        self.mark_before_format_13(&booking, SettlementCause::Other);
        self.retry_waits_of(booking.user);
        Ok(booking)
    }

    pub(super) fn remove_waiver(&mut self, id: BookingId) -> Result<Booking, Refusal> {
        let mut booking = self.booking_to_waive(id)?;
        if !booking.is_waived() {
            return Ok(booking);
        }

        self.set_waiver(&mut booking, None);
        if !booking.is_anonymous() {
            for month in CountedBooking::from(&booking).months() {
                // A pass that was given after the booking does not pay for it.
                self.settle_undoing(
                    (booking.user, month),
                    SettlementCause::Booked(index_of(id.number())),
                    |change| change.action == SavedAction::Waiver(id),
                );
            }
        }
        Ok(booking)
    }

    /// Stores a booking with a waiver's minutes and reason, or without one.
    fn set_waiver(&mut self, booking: &mut Booking, waiver: Option<(u16, Notice)>) {
        let what = if waiver.is_some() { Exception::Waived } else { Exception::WaiverRemoved };
        let (minutes, reason) = waiver.unzip();
        if reason.is_some() && !self.keeps_info(booking) {
            // The payer is erased already, so nothing else would erase a reason that names them.
            let days = keys::SETTINGS.get_or_default(self.store).guest_retention_days();
            let due = self.now().plus_ms(u64::from(days) * DAY_MS);
            self.arm(Timer { due, kind: TimerKind::WaiverReasonExpires, id: booking.id.number() });
        }

        let mut info = keys::booking_info::get(self.store, booking);
        info.waiver_reason = reason;
        booking.info = Added(Some(()));
        keys::booking_info::put(self.store, booking, &info);

        // A waiting change may be taken back, so the approved place is waived too.
        booking.waived_minutes = Added(minutes);
        if let Some(approved) = booking.approved_as.as_mut() {
            approved.waived_minutes =
                if minutes.is_some() { Some(minutes_of(approved.interval)) } else { None };
        }

        self.commit_waiver(booking);
        if let Some(approved) = booking.as_approved() {
            self.mark_before_format_13(&approved, SettlementCause::Other);
        }
        self.record(booking.space, EventKind::Exception { booking: booking.id, what });
    }

    pub(in crate::apply) fn expire_waiver_reason(&mut self, id: BookingId) {
        if let Some(booking) =
            keys::BOOKING.get(self.store, id).filter(|booking| !self.keeps_info(booking))
        {
            self.erase_booking_info(&booking);
        }
    }

    /// Checks that a visit has begun, and is in a month that can still be charged correctly.
    pub(super) fn check_visit(
        &self,
        user: Option<UserId>,
        placement: &Placement,
    ) -> Result<(), Invalid> {
        let starts = placement.interval.starts();
        let month = placement.month();
        if starts > self.now() {
            return Err(Invalid::VisitAhead);
        }
        if self.now().ms_since(starts) > MAX_VISIT_AGE_DAYS * DAY_MS {
            return Err(Invalid::VisitTooOld);
        }

        let caller = match self.actor {
            Actor::Member(id) => Some(id),
            _ => None,
        };
        let Some(user) = user.or(caller).and_then(|id| keys::USER.get(self.store, id)) else {
            return Ok(());
        };

        let terms = Terms::of(self.store, &user, month);
        // An import may have shown that the membership is older than the account.
        let was_member = month >= user.first_month()
            || user.dates_in(month).is_some()
            || crate::query::has_charges(self.store, user.id, month);
        if !was_member && (terms.plan.is_some() || terms.team.is_some()) {
            return Err(Invalid::VisitBeforeAccount);
        }

        // The sums do not say which dates and no-shows are paid for.
        if keys::ANONYMOUS_SUMS.get(self.store, (month, user.id)).is_some() {
            return Err(Invalid::AnonymousMonth);
        }
        Ok(())
    }

    /// Nothing is invoiced after the end of a membership, so a visit then would be free.
    pub(super) fn check_is_member(
        &self,
        user: Option<UserId>,
        placement: &Placement,
    ) -> Result<(), Refusal> {
        let account = user.and_then(|id| keys::USER.get(self.store, id));
        if account.is_some_and(|account| account.is_away_on(placement.local.date)) {
            return Err(Refusal::Invalid(Invalid::MembershipEnded));
        }
        Ok(())
    }

    /// Records the rules that staff have just overridden for a booking, if there are any.
    pub(in crate::apply) fn record_overrides(&mut self, booking: &Booking, admitted: &Admitted) {
        if let Some(overrides) = admitted.overrides.unless_empty() {
            let what = Exception::RulesOverridden(Since, overrides);
            self.record(booking.space, EventKind::Exception { booking: booking.id, what });
        }
    }

    pub(super) fn book_as_exception(
        &mut self,
        is_visit: bool,
        for_user: Option<UserId>,
        desk: DeskId,
        (placement, occupied): (&Placement, Option<Interval>),
        info: Option<NewInfo>,
    ) -> Result<Booking, Refusal> {
        let space =
            keys::DESK.get(self.store, desk).ok_or(Refusal::NotFound(RecordKind::Desk))?.space;
        self.require_staff_of(space)?;
        if is_visit {
            self.check_visit(for_user, placement).map_err(Refusal::Invalid)?;
            self.check_is_member(for_user, placement)?;
        } else if occupied.is_some() {
            return Err(Refusal::BadCommand);
        }
        // Nobody is invited to a meeting that has happened.
        if is_visit && info.as_ref().is_some_and(|info| info.attendees.is_some()) {
            return Err(Refusal::AlreadyStarted);
        }

        let (origin, what) = if is_visit {
            (Origin::Visit, Exception::VisitRecorded)
        } else {
            (Origin::StaffWithOverage, Exception::OverageAllowed)
        };
        let mut booking =
            self.create_booking_as(Some(origin), for_user, desk, (placement, occupied), info)?;
        if is_visit && booking.is_running(self.now()) && booking.checked_in_at.is_none() {
            booking = self.mark_checked_in(booking);
        }

        if is_visit || balance::has_overage(self.store, &booking) {
            self.record(space, EventKind::Exception { booking: booking.id, what });
        }
        Ok(booking)
    }
}
