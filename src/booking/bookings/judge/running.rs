//! Rules about time that has started: booking the running slot, and changing a running booking. All of it is from format 7 on.

use super::{Case, MIN_BOOKING_MS, may_change};
use crate::{
    View,
    bookings::{booking::Booking, origin::Applies},
    gate,
    instant::{Interval, MINUTE_MS},
    reply::Refusal,
};

/// A new booking that has started needs no check-in if less than this is left of it.
const MIN_LEFT_TO_CHECK_IN_MS: u64 = 5 * MINUTE_MS;

/// Whether a booking can be moved at all.
///
/// # Errors
/// It is cancelled, or it has started and is not running.
pub(crate) fn may_move(
    booking: &Booking,
    View { now, format, .. }: View<'_>,
) -> Result<(), Refusal> {
    if gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(format) && booking.is_running(now) {
        return Ok(());
    }
    may_change(booking, now)
}

/// The part of a running booking that stays at its old desk when the rest starts at another.
pub(crate) fn used_before(booking: &Booking, rest: Interval) -> Option<Interval> {
    let used = Interval::new(booking.interval.starts(), rest.starts()).ok();
    // A shorter part arises only between two slot grids, and timetables have no room for many of them.
    used.filter(|used| used.length_ms() >= MIN_BOOKING_MS)
}

impl<'a> Case<'a> {
    /// The booking that moves, if it is running.
    pub(super) fn running(&self) -> Option<&'a Booking> {
        let booking = self.candidate.moving?.booking;
        (gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(self.format) && booking.is_running(self.now))
            .then_some(booking)
    }

    /// The part of the booking that moves which stays at its old desk.
    pub(super) fn used(&self) -> Option<Interval> {
        used_before(self.running()?, self.interval())
    }

    /// Whether the candidate continues a running booking without a break: from its start at its desk, or from the running slot at
    /// another desk of its space and kind.
    pub(super) fn continues(&self, booking: &Booking) -> bool {
        let starts = self.interval().starts();
        if booking.desk == self.desk.id {
            starts == booking.interval.starts()
        } else {
            // With long slots, the running one may have begun hours ago, and those hours were spent at the old desk.
            let rewritten_ms = self.now.ms_since(starts.max(booking.interval.starts()));
            let slot_ms = booking.interval.length_ms() / u64::from(booking.slots.max(1));
            let keeps_history = booking.zone == self.desk.zone || rewritten_ms < slot_ms;
            let is_alike = booking.space == self.desk.space && booking.kind() == self.desk.kind();
            is_alike && starts <= self.now && keeps_history
        }
    }

    /// Rule 4 for an interval that has started.
    pub(super) fn may_have_started(&self) -> bool {
        let is_allowed = match self.running() {
            Some(booking) if booking.desk == self.desk.id => {
                return self.interval().ends() > self.now;
            }
            Some(booking) => {
                booking.zone == self.desk.zone
                    || self.context.zone.own_running_slot() != Some(false)
                    || self.always_has_running_slot()
            }
            None => self.may_book_running_slot(),
        };
        is_allowed && self.is_in_first_slot()
    }

    /// Whether the caller is allowed the running slot at this desk, as far as rule 4 goes.
    pub(crate) fn may_book_running_slot(&self) -> bool {
        gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(self.format)
            && (self.candidate.policy.running_slot)
                .holds(self.rules.book_running_slot.get() == Some(true))
    }

    /// Staff give no notice for the running slot. Nor does a user who is here already, unless another zone asks for its own.
    pub(super) fn needs_no_notice(&self) -> bool {
        let is_here = |booking: &Booking| {
            booking.desk == self.desk.id
                || booking.zone == self.desk.zone
                || self.context.zone.minimum_notice_minutes.is_none()
        };
        gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(self.format)
            && self.interval().starts() <= self.now
            && (self.running().is_some_and(is_here) || self.always_has_running_slot())
    }

    /// The check-in window of the candidate. If it has started, the time to check in counts from now.
    pub(super) fn check_in_window(&self) -> Option<Interval> {
        let rule = self.rules.check_in?;
        let interval = self.interval();
        if interval.starts() > self.now {
            return Some(rule.window(interval));
        }
        let left = Interval::new(self.now, interval.ends()).ok()?;
        (left.length_ms() >= MIN_LEFT_TO_CHECK_IN_MS && !self.candidate.policy.is_history)
            .then(|| rule.window(left))
    }

    /// A placement does not say where its slots end, so they are taken to be equally long. They are, unless the clocks change by
    /// a part of a slot within the interval.
    fn is_in_first_slot(&self) -> bool {
        let interval = self.interval();
        let slot_ms = interval.length_ms() / u64::from(self.slots().unwrap_or(1));
        self.now.ms_since(interval.starts()) < slot_ms
    }

    /// Whether staff must approve the candidate. Giving time back needs no approval.
    pub(super) fn needs_approval(&self) -> bool {
        (self.candidate.policy.needs_approval)
            .holds(self.rules.approval.is_some() && !self.only_shrinks())
    }

    fn always_has_running_slot(&self) -> bool {
        self.candidate.policy.running_slot == Applies::Always
    }
}
