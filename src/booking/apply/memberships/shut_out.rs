//! Keeps [`Booking::is_shut_out`] in step with the door.
//!
//! A booking is judged whenever it is written. A change of its holder's account, dates or terms
//! notes the holder, whose bookings are judged before the months are settled. A booking that has
//! begun is never shut out, so time that was used stays charged.

use std::collections::BTreeSet;

use crate::apply::Applier;
use crate::model::{Booking, CountedBooking, SavedAction, User, UserStatus};
use crate::rules::bookings::judge::only_shrinks;
use crate::rules::memberships::access::is_shut_out;
use crate::rules::memberships::month;
use crate::rules::memberships::settlement::{self, SettlementCause};
use crate::store::keys;
use crate::store::keys::pending_work::PendingWork;
use crate::values::{Added, BookingId, DAY_MS, Instant, MINUTE_MS, Month, Since, UserId, gate};

/// How many of a member's bookings one log entry judges.
const MAX_JUDGED: usize = 2_000;

impl Applier<'_> {
    /// Sets whether a booking that is about to be stored over `old` is shut out.
    pub(in crate::apply) fn judge_entry(&self, old: Option<&Booking>, new: &mut Booking) {
        if !new.is_active() || new.is_anonymous() || !self.is_enabled(gate::FREES_SHUT_OUT_BOOKINGS)
        {
            return;
        }

        if new.first_start() > self.now() {
            new.is_shut_out = Added(is_shut_out(self.view(), new).then_some(()));
            if new.is_shut_out.is_some() && new.has_one_price.is_none() {
                self.remember_charged_desk(new);
            }
            return;
        }
        if new.is_shut_out.is_none() {
            return;
        }

        // One that began behind a shut door is charged for what can be used once the door is open.
        let is_running = new.is_running(self.now());
        let grows = old.is_some_and(|old| {
            old.user != new.user || !old.is_active() || !only_shrinks(old, new.desk, new.interval)
        });
        if (is_running || grows) && !is_shut_out(self.view(), new) {
            new.is_shut_out = Added(None);
            if is_running && new.agreed_amount.is_none() {
                let missed = passed_slots_minutes(new, self.now());
                new.waived_minutes = Added(missed.max(new.waived_minutes.get()));
            }
        }
    }

    /// See [`Booking::charged_desk`].
    fn remember_charged_desk(&self, booking: &mut Booking) {
        let month = Month::of(booking.local.date);
        let records = keys::CHARGED_DAY.all_of(self.store, (month, booking.user));
        let mut charged = records.iter().filter_map(|record| record.booking.as_ref());
        if let Some(own) = charged.find(|charged| charged.id == booking.id)
            && own.desk != Some(booking.desk)
        {
            booking.charged_desk = Added(own.desk);
        }
    }

    /// Notes that the door may answer otherwise for a user's bookings.
    pub(in crate::apply) fn note_new_entry(&mut self, user: UserId) {
        if self.is_enabled(gate::FREES_SHUT_OUT_BOOKINGS) {
            self.new_entries.insert(user);
        }
    }

    /// Call this before an account is saved. It notes a change of anything that the door reads.
    pub(in crate::apply) fn compare_entry(&mut self, old: &User, new: &User) {
        if (old.status, old.role, &old.dates, old.standing_state())
            != (new.status, new.role, &new.dates, new.standing_state())
        {
            self.note_new_entry(new.id);
        }
    }

    /// Judges the bookings of the users who were noted.
    pub(super) fn follow_new_entries(&mut self) {
        for user in std::mem::take(&mut self.new_entries) {
            self.follow_entry(user, None);
        }
    }

    /// Judges a user's bookings after the one with this id, as many as one log entry may.
    pub(in crate::apply) fn follow_entry(&mut self, user: UserId, after: Option<BookingId>) {
        // An erasure cancels them all.
        if keys::USER.get(self.store, user).is_none_or(|user| user.status == UserStatus::Erased) {
            return;
        }

        let mut ids = self.not_over(user);
        ids.retain(|id| Some(*id) > after);
        if ids.len() > MAX_JUDGED {
            ids.truncate(MAX_JUDGED);
            self.defer(&PendingWork::JudgeEntry { since: Since, user, after: ids.last().copied() });
        }
        if !ids.is_empty() {
            self.promotion.spend_checks(1, ids.len());
        }

        let mut reopened = BTreeSet::new();
        for id in ids {
            let booking = self.stored_booking(id);
            let was_shut_out = booking.is_shut_out.is_some();
            let can_change =
                booking.is_active() && (booking.first_start() > self.now() || was_shut_out);
            if !can_change || is_shut_out(self.view(), &booking) == was_shut_out {
                continue;
            }

            for month in CountedBooking::from(&booking).months() {
                if was_shut_out {
                    reopened.insert(month);
                } else {
                    self.save_charges(user, month, SavedAction::NewTerms);
                }
            }
            self.commit_entry(&booking);
        }

        for month in reopened {
            self.restore_before_shutting(user, month);
        }
    }

    /// The ids of a user's and their guests' bookings that are not over, in order.
    fn not_over(&self, user: UserId) -> Vec<BookingId> {
        // Every time zone has reached the month that UTC had a day ago.
        let first = Month::in_utc_at(self.now().minus_ms(DAY_MS));
        let mut found = month::near_or_after(self.store, user, first, self.stamp.format);
        found.retain(|(_, interval)| interval.ends() > self.now());

        let ids: BTreeSet<BookingId> = found.into_iter().map(|(id, _)| id).collect();
        ids.into_iter().collect()
    }

    /// Gives a month the charges that it had before the door was shut, if those are still saved.
    /// Other bookings may have taken over the included time meanwhile.
    fn restore_before_shutting(&mut self, user: UserId, month: Month) {
        // Saved charges hold under their own terms, so new ones are settled first.
        self.charge_marked();

        let terms = settlement::terms(self.store, user, month);
        let index = self.stamp.index;
        self.settle_undoing((user, month), SettlementCause::Other, |change| {
            change.index < index && change.action == SavedAction::NewTerms && change.terms == terms
        });
    }
}

/// The length of a running booking's slots that are over, if any are.
fn passed_slots_minutes(booking: &Booking, now: Instant) -> Option<u16> {
    let slots = booking.charged();
    let slot_ms = slots.length_ms().checked_div(booking.slots.into())?;
    let passed_ms = now.ms_since(slots.starts()).checked_div(slot_ms)? * slot_ms;
    u16::try_from(passed_ms / MINUTE_MS).ok().filter(|minutes| *minutes > 0)
}
