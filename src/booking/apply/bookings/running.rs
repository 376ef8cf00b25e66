//! Changes of running bookings: extending, leaving early and changing desks.
//!
//! A booking keeps its id, and its check-in, through all of them. When it changes desks, the slots
//! that have passed become a past booking of the old desk, so that the history and the statistics
//! show which desk was used when.

use crate::apply::{Applier, check_version};
use crate::model::{Actor, Booking, CountedBooking, MIN_BOOKING_MS, Outcome, Refusal};
use crate::rules::authorization::own_booking;
use crate::rules::bookings::judge::{
    charged_after_leaving, has_room_for_short_bookings, used_before,
};
use crate::store::keys;
use crate::values::{Added, Amount, BookingId, Instant, Interval, MINUTE_MS, gate};

const SECOND_MS: u64 = 1_000;

impl Applier<'_> {
    /// Ends a booking early. It is charged until `ends_at`, and keeps its desk until then unless it
    /// ends `at_once`. No rule is checked, because this takes nothing from other users.
    pub(in crate::apply) fn end_booking(
        &mut self,
        id: BookingId,
        ends_at: Instant,
        at_once: bool,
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
        if old.hold.is_some() {
            // Nobody pays for time that they have not confirmed.
            return Ok(Outcome::Booking(self.cancel(old)));
        }
        if at_once {
            return self.end_at_once(&old, ends_at).map(Outcome::Booking);
        }
        if ends_at <= self.now() {
            // The next slot has begun since the proposer looked.
            return Err(self.stale_schedule(old.space));
        }

        let starts = old.charged().starts();
        let ends_at = ends_at.max(starts.plus_ms(MIN_BOOKING_MS));
        if ends_at >= old.interval.ends() {
            return Ok(Outcome::Booking(old));
        }

        let interval = Interval::new(starts, ends_at).expect("it ends after its start");
        let new = first_part(&old, interval);
        Ok(Outcome::Booking(self.change_running(&old, new)))
    }

    /// Frees the desk of a running booking now.
    fn end_at_once(&mut self, old: &Booking, charged_until: Instant) -> Result<Booking, Refusal> {
        let ends = self.end_of_use(old);
        if ends >= old.interval.ends() {
            return Ok(old.clone());
        }
        if charged_until < round_down(self.now(), MINUTE_MS) {
            // The next slot has begun since the proposer looked.
            return Err(self.stale_schedule(old.space));
        }

        let charged_until = charged_until.clamp(ends, old.interval.ends());
        let charged = Interval::new(old.charged().starts(), charged_until);
        let charged = charged.expect("it ends after its start");
        let used = Interval::new(old.interval.starts(), ends).expect("it ends after its start");

        let mut new = first_part(old, charged);
        new.set_time(used, charged);
        // Nobody is expected any more, so it must not be released as a no-show.
        if new.checked_in_at.is_none() {
            new.check_in = None;
        }
        self.charge_late_leaving(old, &mut new);
        self.save_end(old, &new);
        self.commit(&mut new);
        Ok(new)
    }

    /// The end of a booking that gives its desk back now: the last whole minute, or in its first
    /// minute the last whole second.
    fn end_of_use(&self, booking: &Booking) -> Instant {
        let starts = booking.interval.starts();
        let desk =
            keys::DESK.get(self.store, booking.desk).expect("a booked desk is never deleted");
        let has_room = |day| {
            has_room_for_short_bookings(self.store, &desk, booking.occupant(), booking.kind(), day)
        };
        let may_be_short = has_room(starts.day()) && has_room(self.now().day());
        let earliest = starts.plus_ms(if may_be_short { SECOND_MS } else { MIN_BOOKING_MS });

        let minute = round_down(self.now(), MINUTE_MS);
        if minute >= earliest { minute } else { earliest.max(round_down(self.now(), SECOND_MS)) }
    }

    /// Replaces a running booking by `new`, whose check-in window says whether its desk asks for a
    /// check-in.
    pub(in crate::apply) fn change_running(&mut self, old: &Booking, mut new: Booking) -> Booking {
        new.checked_in_at = old.checked_in_at;
        new.check_in = self.check_in_after_change(old, &new);
        let used = used_before(&old.clone().with_whole_first_slot(), new.charged())
            .filter(|used| used.ends() > old.interval.starts());
        new.waived_minutes = Added(new.waiver_after(used));
        self.charge_late_leaving(old, &mut new);
        self.commit(&mut new);

        // The time that was used at the old desk becomes a booking of its own.
        if let Some(interval) = used {
            let check_in = if old.checked_in_at.is_some() { old.check_in } else { None };
            self.split_off(&new, Booking { check_in, ..first_part(old, interval) });
        }
        new
    }

    /// Keeps charging the time that is given back within the cancellation deadline, unless staff
    /// give it back.
    fn charge_late_leaving(&self, old: &Booking, new: &mut Booking) {
        if new.charged().ends() >= old.charged().ends() {
            return;
        }
        let Some(until) = charged_after_leaving(self.view(), old) else {
            return;
        };

        let is_by_staff = self.actor != Actor::System && self.require_staff_of(old.space).is_ok();
        if !is_by_staff && until > new.charged().ends() {
            new.charged_until = Added(old.charged_until.max(Some(until)));
        }
    }

    /// Stores the first part of a booking, which is over, as a booking of its own.
    pub(in crate::apply) fn split_off(&mut self, rest: &Booking, first_part: Booking) -> Booking {
        let has_prices = self.is_enabled(gate::PRICES_BOOKINGS);
        let mut past = Booking {
            earlier_price_index: Added(
                has_prices.then(|| CountedBooking::from(rest).price_index()),
            ),
            id: BookingId::assigned(self.stamp.index, self.ordinal()),
            version: 1,
            index: self.stamp.index,
            group: None,
            series: None,
            hold: None,
            charged_until: Added(None),
            // An agreed amount is for both parts together, and the rest has it.
            agreed_amount: Added(rest.agreed_amount.map(|_| Amount::ZERO)),
            ..first_part
        };
        self.commit_new(&mut past, true);
        self.copy_booking_info(rest, &past);
        self.record_customer_of_part(rest, &past);
        past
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

/// A booking cut down to some of its slots, from the first on.
pub(in crate::apply) fn first_part(booking: &Booking, whole_slots: Interval) -> Booking {
    // Rounded, because a change of the clocks may make one slot longer or shorter.
    let whole_ms = booking.charged().length_ms();
    let slots = (u64::from(booking.slots) * whole_slots.length_ms() + whole_ms / 2) / whole_ms;
    let slots = u16::try_from(slots.max(1)).expect("a part has no more slots than the whole");

    // The booking may have come within its first slot.
    let occupied = Interval::new(booking.interval.starts(), whole_slots.ends());
    let mut part = Booking { slots, ..booking.clone() };
    part.set_time(occupied.unwrap_or(whole_slots), whole_slots);
    part
}

fn round_down(at: Instant, unit_ms: u64) -> Instant {
    at.minus_ms(at.as_ms() % unit_ms)
}
