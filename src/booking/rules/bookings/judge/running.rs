//! The rules about started time (rule 4): booking the running slot, and changing a running booking.
//!
//! Both are possible from format 7 on.
//!
//! A running booking that moves to another desk is split. The time that has passed, its *used
//! time*, stays at the old desk as a booking of its own.

use super::{Case, Verdict, require};
use crate::model::{Booking, MIN_BOOKING_MS, Refusal, Rules};
use crate::rules::bookings::origin::Applies;
use crate::values::{Instant, Interval, MINUTE_MS, gate};

/// A new booking that has started needs no check-in if less than this is left of it.
const MIN_LEFT_TO_CHECK_IN_MS: u64 = 5 * MINUTE_MS;

/// The part of a running booking that stays at its old desk when the rest starts at another.
pub(crate) fn used_before(booking: &Booking, rest: Interval) -> Option<Interval> {
    let used = Interval::new(booking.interval.starts(), rest.starts()).ok()?;

    // A shorter part arises only between two slot grids, and timetables have no room for many of
    // them.
    (used.length_ms() >= MIN_BOOKING_MS).then_some(used)
}

impl<'a> Case<'a> {
    pub(super) fn not_started(&self) -> Verdict {
        if self.interval().starts() > self.now {
            return Verdict::Satisfied;
        }
        if !self.may_have_started() {
            return Verdict::Broken(Refusal::InThePast);
        }

        // A request expires at its start, so time that has started cannot wait for approval. That
        // also holds for a move by staff, which leaves a request pending.
        if let Some(moving) = self.candidate.moving
            && moving.at_any_time
            && moving.booking.is_pending()
        {
            return Verdict::Broken(Refusal::ApprovalPending);
        }
        require(!self.needs_approval(), || Refusal::ApprovalRequired)
    }

    /// Whether the candidate is allowed although its interval has started.
    fn may_have_started(&self) -> bool {
        // A new booking, or one that is not running, can begin with the running slot at most.
        let Some(running) = self.running_booking() else {
            return self.may_book_running_slot() && self.is_in_first_slot();
        };

        // At its own desk, a running booking keeps its start, however long ago that was.
        if running.desk == self.desk.id {
            return self.interval().ends() > self.now;
        }

        // Its user is here already, so only another zone's own rule forbids the running slot.
        let is_allowed = running.zone == self.desk.zone
            || self.context.zone.own_running_slot() != Some(false)
            || self.always_has_running_slot();
        is_allowed && self.is_in_first_slot()
    }

    /// Whether the candidate's origin and the desk's limits allow booking the running slot.
    pub(crate) fn may_book_running_slot(&self) -> bool {
        let by_rules = self.limits.book_running_slot.get() == Some(true);
        gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(self.format)
            && self.candidate.policy.running_slot.holds(by_rules)
    }

    /// Whether the origin may book the running slot whatever the limits say, as staff may.
    fn always_has_running_slot(&self) -> bool {
        self.candidate.policy.running_slot == Applies::Always
    }

    /// Whether the candidate's first slot has not ended yet.
    fn is_in_first_slot(&self) -> bool {
        self.now < self.first_slot_ends()
    }

    pub(super) fn first_slot_ends(&self) -> Instant {
        // A placement does not say where its slots end, so they are taken to be equally long. They
        // are, unless the clocks change by a part of a slot within the interval.
        let interval = self.interval();
        let slot_ms = interval.length_ms() / u64::from(self.slots().unwrap_or(1));
        interval.starts().plus_ms(slot_ms)
    }

    /// The booking that moves, if it is running.
    pub(super) fn running_booking(&self) -> Option<&'a Booking> {
        self.moving_booking().filter(|booking| {
            gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(self.format) && booking.is_running(self.now)
        })
    }

    /// The part of the running booking that stays at its old desk.
    pub(super) fn used_time(&self) -> Option<Interval> {
        used_before(self.running_booking()?, self.interval())
    }

    /// Whether the candidate continues a running booking without a break: from its start at its
    /// desk, or from the running slot at another desk of its space and kind.
    pub(super) fn continues(&self, booking: &Booking) -> bool {
        let starts = self.interval().starts();
        if booking.desk == self.desk.id {
            return starts == booking.interval.starts();
        }

        // Another zone may have longer slots. Its running slot may then have begun hours ago, and
        // those hours were spent at the old desk.
        let rewritten_ms = self.now.ms_since(starts.max(booking.interval.starts()));
        let slot_ms = booking.interval.length_ms() / u64::from(booking.slots.max(1));
        let keeps_history = booking.zone == self.desk.zone || rewritten_ms < slot_ms;

        let is_alike = booking.space == self.desk.space && booking.kind() == self.desk.kind();
        is_alike && starts <= self.now && keeps_history
    }

    /// Whether the candidate has started, and is exempt from the minimum notice.
    pub(super) fn needs_no_notice(&self) -> bool {
        if !gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(self.format)
            || self.interval().starts() > self.now
        {
            return false;
        }

        // A user who is here already gives no notice, unless they move to another zone that sets
        // its own, or to a place that needs more. Staff never give notice for the running slot.
        let is_here_already = self.running_booking().is_some_and(|booking| {
            booking.desk == self.desk.id
                || booking.zone == self.desk.zone
                || self.context.zone.minimum_notice_minutes.is_none()
        });
        let notice = |limits: &Rules, _| Some(limits.minimum_notice_minutes);
        (is_here_already && !self.is_stricter_than_before(notice)) || self.always_has_running_slot()
    }

    /// The check-in window of the candidate, or `None` if it needs no check-in.
    pub(super) fn check_in_window(&self) -> Option<Interval> {
        let check_in = self.limits.check_in?;
        let interval = self.interval();
        if interval.starts() > self.now {
            return Some(check_in.window(interval));
        }

        // A visit that is over may have ended within a slot that is still running.
        if self.occupied().ends() <= self.now {
            return None;
        }

        // It has started, so the time to check in counts from now.
        let left = Interval::new(self.now.max(self.occupied().starts()), interval.ends()).ok()?;
        if left.length_ms() < MIN_LEFT_TO_CHECK_IN_MS || self.candidate.policy.is_history {
            return None;
        }
        Some(check_in.window(left))
    }
}
