//! Changes of running bookings: extending, leaving early and changing desks.
//!
//! A booking keeps its id, and its check-in, through all of them. When it changes desks, the slots
//! that have passed become a past booking of the old desk, so that the history and the statistics
//! show which desk was used when.

use super::{Applier, check_version};
use crate::format::Added;
use crate::{
    authorization::own_booking,
    bookings::{
        booking::Booking,
        judge::{MIN_BOOKING_MS, used_before},
    },
    ids::BookingId,
    instant::{Instant, Interval},
    reply::{Outcome, Refusal},
};

impl Applier<'_> {
    /// Ends a booking early. No rule is checked, because this takes nothing from other users.
    pub(super) fn end_booking(
        &mut self,
        id: BookingId,
        ends_at: Instant,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        let old = own_booking(self.store, self.actor, id)?;
        check_version(expected_version, old.version)?;
        if old.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        if !old.is_running(self.now()) {
            return Err(Refusal::NotRunning);
        }
        if ends_at <= self.now() {
            // The next slot has begun since the proposer looked.
            return Err(self.stale_schedule(old.space));
        }

        let starts = old.interval.starts();
        let ends_at = ends_at.max(starts.plus_ms(MIN_BOOKING_MS));
        if ends_at >= old.interval.ends() {
            return Ok(Outcome::Booking(old));
        }

        let interval = Interval::new(starts, ends_at).expect("it ends after its start");
        let new = first_part(&old, interval);
        Ok(Outcome::Booking(self.change_running(&old, new)))
    }

    /// Replaces a running booking by `new`, whose check-in window says whether its desk asks for a
    /// check-in.
    pub(super) fn change_running(&mut self, old: &Booking, mut new: Booking) -> Booking {
        new.checked_in_at = old.checked_in_at;
        new.check_in = self.check_in_after_change(old, &new);
        let used = used_before(old, new.interval);
        new.waived_minutes = Added(new.waiver_after(used));
        self.commit(&mut new);

        // The time that was used at the old desk becomes a booking of its own.
        if let Some(interval) = used {
            let past = Booking {
                id: BookingId::assigned(self.stamp.index, self.ordinal()),
                version: 1,
                index: self.stamp.index,
                group: None,
                series: None,
                check_in: if old.checked_in_at.is_some() { old.check_in } else { None },
                ..first_part(old, interval)
            };
            self.commit_new(&past, true);
            self.copy_booking_info(&new, &past);
            self.record_customer(&past);
        }
        new
    }

    /// The check-in window of a running booking after a change.
    fn check_in_after_change(&self, old: &Booking, new: &Booking) -> Option<Interval> {
        let window = old.check_in?;
        if old.checked_in_at.is_some() {
            return Some(window);
        }

        let is_awaited = window.ends() > self.now() && new.check_in.is_some();
        if !is_awaited {
            return None;
        }

        // The deadline stays, so that no change puts off the release of a no-show.
        let closes = window.ends().min(new.interval.ends());
        Interval::new(window.starts(), closes).ok()
    }
}

/// A booking cut down to an interval with the same start.
fn first_part(booking: &Booking, interval: Interval) -> Booking {
    // Rounded, because a change of the clocks may make one slot longer or shorter.
    let whole_ms = booking.interval.length_ms();
    let slots = (u64::from(booking.slots) * interval.length_ms() + whole_ms / 2) / whole_ms;
    Booking {
        interval,
        slots: u16::try_from(slots.max(1)).expect("a part has no more slots than the whole"),
        ..booking.clone()
    }
}
