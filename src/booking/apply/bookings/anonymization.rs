//! Retention: makes past bookings anonymous after the time that the settings name.
//!
//! Once a day a pass goes through the bookings in order of creation, from the oldest that is not
//! anonymous to the first that is too new. It takes one short step a second, so no command waits
//! for it. An anonymous booking keeps its desk and its times, which is all that statistics count,
//! and its month keeps its [sums](crate::rules::memberships::anonymous). The ledger still says
//! which account made or cancelled a booking.

use crate::apply::Applier;
use crate::model::Booking;
use crate::query;
use crate::store::keys;
use crate::store::keys::anonymization::AnonymizationProgress;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{BookingId, DAY_MS, UserId, gate};

/// The number of bookings that one step examines.
const STEP_BOOKINGS: usize = 100;
const STEP_PAUSE_MS: u64 = 1_000;

impl Applier<'_> {
    /// Begins a pass, because the setting has changed.
    pub(in crate::apply) fn restart_anonymization(&mut self) {
        let old = keys::anonymization::get(self.store);
        if let Some(old) = &old {
            self.disarm(timer(old));
        }
        let done = old.map_or(BookingId::from_number(0), |old| old.done);
        self.continue_anonymization(STEP_PAUSE_MS, done, done);
    }

    /// Takes one step, unless the setting is off.
    pub(in crate::apply) fn anonymize_some(&mut self) {
        let Some(days) = keys::SETTINGS.get_or_default(self.store).anonymize_after_days.get()
        else {
            return;
        };
        let progress = keys::anonymization::get(self.store).expect("it is stored with its timer");
        let AnonymizationProgress { mut done, mut seen, .. } = progress;

        // The history is indexed first. Until then, a booking that becomes anonymous could not be
        // told from those that format 8 left.
        if self.is_enabled(gate::KEEPS_ANONYMOUS_CHARGES) && !query::is_history_indexed(self.store)
        {
            self.index_some_history();
            if !query::is_history_indexed(self.store) {
                return self.continue_anonymization(STEP_PAUSE_MS, done, seen);
            }
        }

        let cutoff = self.now().minus_ms(u64::from(days) * DAY_MS);
        let mut bookings = keys::BOOKING.list(self.store, Some(seen), STEP_BOOKINGS);
        let old_enough = bookings.iter().take_while(|booking| booking.created_at <= cutoff).count();
        bookings.truncate(old_enough);
        let is_last_step = bookings.len() < STEP_BOOKINGS;

        for mut booking in bookings {
            if !booking.is_anonymous() && booking.interval.ends() <= cutoff {
                self.anonymize(&mut booking);
            }
            // `done` stops at the first booking that keeps its user: the next pass starts there.
            if done == seen && booking.is_anonymous() {
                done = booking.id;
            }
            seen = booking.id;
        }

        if is_last_step {
            self.continue_anonymization(DAY_MS, done, done);
        } else {
            self.continue_anonymization(STEP_PAUSE_MS, done, seen);
        }
    }

    /// Stores the progress, and sets the timer of the next step.
    fn continue_anonymization(&mut self, in_ms: u64, done: BookingId, seen: BookingId) {
        let due = self.now().plus_ms(in_ms);
        let progress = AnonymizationProgress { due, done, seen };
        keys::anonymization::put(self.store, &progress);
        self.arm(timer(&progress));
    }

    fn anonymize(&mut self, booking: &mut Booking) {
        self.erase_booking_info(booking);
        self.erase_attendees(booking);
        self.commit_anonymous(booking);

        // A series and a group name a user too, and go with their last booking.
        if let Some(mut series) = booking.series.and_then(|id| keys::SERIES.get(self.store, id))
            && !series.goes_on()
            && self.are_anonymous(series.bookings())
        {
            self.erase_series_texts(&series);
            series.user = UserId::NOBODY;
            keys::SERIES.save(self.store, &series);
        }
        if let Some(mut group) = booking.group.and_then(|id| keys::GROUP.get(self.store, id))
            && self.are_anonymous(group.bookings())
        {
            self.forget_organiser(&mut group);
        }
    }

    fn are_anonymous(&self, ids: impl Iterator<Item = BookingId>) -> bool {
        // The last one is the most likely not to be.
        let ids: Vec<BookingId> = ids.collect();
        ids.iter().rev().all(|id| self.stored_booking(*id).is_anonymous())
    }
}

fn timer(progress: &AnonymizationProgress) -> Timer {
    Timer { due: progress.due, kind: TimerKind::Anonymize, id: 0 }
}
