//! The time that a candidate occupies, when it gets the rest of the running slot.
//!
//! A booking that was ended at 10:20 keeps its desk until then. The next one is asked for, and
//! charged, from 10:00, but it has the desk from 10:20. So two bookings of a desk never overlap.

use super::Case;
use crate::model::{Desk, DeskKind, MIN_BOOKING_MS, Refusal};
use crate::store::{Store, keys};
use crate::values::{Instant, Interval, MINUTE_MS, UserId, UtcDay, gate};

/// How many bookings below [`MIN_BOOKING_MS`] a desk or a user can have on a day. Every booking
/// rewrites its timetables, so nobody may fill one with bookings of a second.
const MAX_SHORT_BOOKINGS: usize = 48;

/// Whether the timetables of a desk and of its occupant can take a booking that is shorter than a
/// slot.
pub(crate) fn has_room_for_short_bookings(
    store: &dyn Store,
    desk: &Desk,
    occupant: UserId,
    kind: DeskKind,
    day: UtcDay,
) -> bool {
    let is_short = |interval: Interval| interval.length_ms() < MIN_BOOKING_MS;
    let of_desk = keys::desk_timetable::get(store, desk.space, day, desk.id);
    let of_user = keys::user_timetable::get(store, occupant, kind, day);

    of_desk.rows().filter(|taken| is_short(taken.interval)).count() < MAX_SHORT_BOOKINGS
        && of_user.rows().filter(|stay| is_short(stay.interval)).count() < MAX_SHORT_BOOKINGS
}

impl Case<'_> {
    /// The part of the candidate's interval in which it would have the desk.
    pub(super) fn occupied(&self) -> Interval {
        let whole = self.interval();
        if whole.starts() > self.now || !gate::ENDS_WITHIN_SLOTS.is_enabled(self.format) {
            return whole;
        }

        *self.occupied.get_or_init(|| {
            let rest = self.later_start().and_then(|at| Interval::new(at, whole.ends()).ok());
            rest.unwrap_or(whole)
        })
    }

    /// Gives a past candidate the time that it really had. Call this before it is judged.
    ///
    /// # Errors
    /// No booking could have had that time within these slots.
    pub(crate) fn occupy_only(&self, time: Interval) -> Result<(), Refusal> {
        let whole = self.interval();
        let is_end_cut_in_past = time.ends() == whole.ends() || time.ends() <= self.now;
        let is_possible = whole.covers(time)
            && whole.starts() <= self.now
            && time.starts() < self.first_slot_ends()
            && is_end_cut_in_past
            && self.has_room_for_short_booking(time.starts().day());
        if !is_possible {
            return Err(Refusal::OffGrid);
        }

        self.occupied.set(time).map_err(|_| Refusal::BadCommand)
    }

    fn has_room_for_short_booking(&self, day: UtcDay) -> bool {
        let user = self.candidate.user;
        has_room_for_short_bookings(self.store, &self.desk, user, self.desk.kind(), day)
    }

    /// The moment within the first slot at which the candidate starts, if it cannot have all of it.
    fn later_start(&self) -> Option<Instant> {
        let starts = self.interval().starts();

        // A booking that only gets another end keeps its start.
        if let Some(moving) = self.candidate.moving
            && moving.booking.desk == self.desk.id
            && moving.booking.interval.starts() == starts
        {
            return Some(moving.since);
        }

        let first_slot_ends = self.first_slot_ends();
        if self.candidate.policy.is_history || self.now >= first_slot_ends {
            return None;
        }

        let later = self.desk_given_back_at().max(self.user_left_at())?;
        let is_usable = starts < later
            && later < first_slot_ends
            && self.has_room_for_short_booking(later.day());
        is_usable.then_some(later)
    }

    /// From when the bookings that have ended leave the desk to the candidate, buffer included.
    fn desk_given_back_at(&self) -> Option<Instant> {
        let buffer_ms = u64::from(self.limits.buffer_minutes) * MINUTE_MS;
        let so_far = self.time_so_far(buffer_ms)?;

        let mut latest = None;
        for day in so_far.days() {
            let timetable =
                keys::desk_timetable::get(self.store, self.desk.space, day, self.desk.id);
            for taken in timetable.overlapping(so_far) {
                let ends = taken.interval.ends();
                if ends <= self.now {
                    let needs_buffer = buffer_ms > 0 && !self.is_users_own(&taken);
                    let free_at = if needs_buffer { ends.plus_ms(buffer_ms) } else { ends };
                    latest = latest.max(Some(free_at));
                }
            }
        }
        latest
    }

    /// When the user's last booking of this kind ended, if that was within the running slot.
    fn user_left_at(&self) -> Option<Instant> {
        let so_far = self.time_so_far(0)?;

        let mut latest = None;
        for day in so_far.days() {
            let timetable =
                keys::user_timetable::get(self.store, self.candidate.user, self.desk.kind(), day);
            let ends = timetable.overlapping(so_far).map(|stay| stay.interval.ends());
            latest = latest.max(ends.filter(|ends| *ends <= self.now).max());
        }
        latest
    }

    /// The time from some milliseconds before the candidate's start until now.
    fn time_so_far(&self, earlier_ms: u64) -> Option<Interval> {
        Interval::new(self.interval().starts().minus_ms(earlier_ms), self.now).ok()
    }
}
