//! Saving charges before a change, and restoring them for its Undo.
//!
//! See [`crate::model::memberships::saved`].

use crate::apply::Applier;
use crate::model::{
    AllowanceSource, Booking, CountedBooking, Cover, MAX_CHANGES, SavedAction, SavedChange,
    SavedDay, Terms, UNDO_TERMS_WITHIN_MS, Unit, User,
};
use crate::rules::memberships::settlement::SettlementCause;
use crate::rules::memberships::{balance, month, passes, settlement};
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::ids::index_of;
use crate::values::{Month, UserId, gate};

impl Applier<'_> {
    /// As [`Self::mark_new_terms`], for a change of this one user, before it is stored. It can be
    /// undone.
    pub(super) fn mark_own_new_terms(&mut self, user: UserId, from: Month) {
        if self.is_enabled(gate::CHARGES_BY_DATE) {
            for month in month::booked_months(self.view(), user, from) {
                self.save_charges(user, month, SavedAction::NewTerms);
            }
        }
        self.mark_new_terms(user, from);
    }

    /// Call this before dates take over a member's months from `from` on. It saves their charges
    /// under the terms that the member's history implies as dates, because an Undo returns to those.
    /// A month whose terms the dates do not change keeps its charges in the same way.
    pub(super) fn save_undated_charges(&mut self, user: &User, from: Month) {
        let implied = self.dates_of(user);
        let mut months = month::booked_months(self.view(), user.id, from.min(self.month()));
        months.retain(|month| user.dates_in(*month).is_none());

        for month in months {
            let terms = Terms::by_dates(self.store, &implied, month);
            let mut days = settlement::days_to_save(self.store, user.id, month, self.stamp);
            for day in &mut days {
                day.terms = terms.clone();
            }
            if self.saved_by_this_entry(user.id, month).is_none() {
                self.save_change(user.id, month, SavedAction::NewTerms, &days);
            }
        }
    }

    /// Call this before a booking is cancelled or moved.
    pub(in crate::apply) fn save_for_undo(&mut self, booking: &Booking, action: SavedAction) {
        if !self.is_enabled(gate::CHARGES_BY_DATE) {
            return;
        }

        for month in CountedBooking::from(booking).months() {
            if keys::SETTLED_MONTH.get(self.store, (month, booking.user)).is_some()
                && self.saved_by_this_entry(booking.user, month).is_none()
                && self.depends_on_history(booking, month)
            {
                self.save_charges(booking.user, month, action);
            }
        }
    }

    /// As [`Self::save_for_undo`], for a booking that staff decline, or clear out of the way.
    pub(in crate::apply) fn save_before_staff_cancel(&mut self, booking: &Booking) {
        if self.is_enabled(gate::RESTORES_CHARGES_EXACTLY) {
            self.save_for_undo(booking, SavedAction::Cancellation(booking.id));
        }
    }

    /// Whether charging a booking again could give its month other charges. It mostly cannot while
    /// the plan includes everything, or the rates price everything.
    fn depends_on_history(&self, booking: &Booking, month: Month) -> bool {
        let charges = balance::charges(self.store, booking.user, month).into_keys();
        let (of_rates, others): (Vec<_>, Vec<_>) =
            charges.partition(|(key, _)| key.source.is_rate());
        if others
            .iter()
            .any(|(key, cover)| (key.source, *cover) != (AllowanceSource::Plan, Cover::Included))
        {
            return true;
        }

        if !self.is_enabled(gate::RESTORES_CHARGES_EXACTLY) {
            return false;
        }

        // A day may have the price of a booking that has gone, and a booking from an earlier format
        // that of another room.
        let may_have_kept_price = of_rates.iter().any(|(key, _)| key.unit == Unit::Days)
            || booking.has_one_price.is_none();
        // The rate may price what a plan's allowance has no room for.
        let may_pass_time_on = !of_rates.is_empty() && !others.is_empty();

        // A pass may be newer than the booking.
        may_have_kept_price
            || may_pass_time_on
            || !passes::of_month(self.store, booking.user, month, self.stamp.format).is_empty()
    }

    /// Call this once the booking that was `cancelled` is restored.
    pub(in crate::apply) fn restore_charges(&mut self, cancelled: &Booking, booking: &Booking) {
        if !self.is_enabled(gate::RESTORES_CHARGES_EXACTLY) {
            let mut actions = vec![SavedAction::Cancellation(booking.id)];
            actions.extend(booking.series.map(SavedAction::series_cancellation));
            return self.restore_saved_charges(booking, &actions);
        }

        for month in CountedBooking::from(booking).months() {
            // A pass may be all that lets it fit an allowance again. Without one it pays the rate,
            // as it did.
            let terms = settlement::terms(self.store, booking.user, month);
            let is_limited = terms.limits(booking.kind(), booking.local.date);
            let index = if is_limited { self.stamp.index } else { index_of(booking.id.number()) };

            // An entry saves a month once, whatever else it has changed, such as for a pause.
            self.settle_undoing((booking.user, month), SettlementCause::Booked(index), |change| {
                change.index == cancelled.index
            });
        }
    }

    /// Call this once a `waiting` change has returned to its `approved` place. That undoes the move,
    /// unless the month has had a later change whose charges were saved.
    pub(in crate::apply) fn restore_approved_charges(
        &mut self,
        waiting: &Booking,
        approved: &Booking,
    ) {
        if !self.is_enabled(gate::RESTORES_CHARGES_EXACTLY) {
            return;
        }

        let action = SavedAction::moved(waiting.index);
        let places = [waiting, approved].map(CountedBooking::from);
        for month in places.iter().flat_map(CountedBooking::months) {
            let newest = self.saved_changes(waiting.user, month).pop();
            if newest.is_some_and(|change| change.action == action) {
                self.settle_undoing((waiting.user, month), SettlementCause::Other, |change| {
                    change.action == action
                });
            }
        }
    }

    /// Settles a booking's months, as the Undo of the newest of these actions.
    pub(in crate::apply) fn restore_saved_charges(
        &mut self,
        booking: &Booking,
        actions: &[SavedAction],
    ) {
        if !self.is_enabled(gate::CHARGES_BY_DATE) {
            return;
        }

        for month in CountedBooking::from(booking).months() {
            self.settle_undoing(
                (booking.user, month),
                SettlementCause::Booked(self.stamp.index),
                |change| actions.contains(&change.action),
            );
        }
    }

    fn saved_changes(&self, user: UserId, month: Month) -> Vec<SavedChange> {
        keys::RECENT_CHANGES.get(self.store, (user, month)).unwrap_or_default()
    }

    pub(super) fn saved_by_this_entry(&self, user: UserId, month: Month) -> Option<SavedChange> {
        self.saved_changes(user, month).pop().filter(|change| change.index == self.stamp.index)
    }

    /// Saves a member's month before this entry changes it.
    pub(in crate::apply) fn save_charges(
        &mut self,
        user: UserId,
        month: Month,
        action: SavedAction,
    ) {
        if self.saved_by_this_entry(user, month).is_none() {
            let days = settlement::days_to_save(self.store, user, month, self.stamp);
            self.save_change(user, month, action, &days);
        }
    }

    fn save_change(&mut self, user: UserId, month: Month, action: SavedAction, days: &[SavedDay]) {
        let Some(terms) = days.first().map(|saved| saved.terms.clone()) else {
            return;
        };

        let mut changes = self.saved_changes(user, month);
        let index = self.stamp.index;
        let at = self.now();
        if changes.len() == MAX_CHANGES {
            let oldest = changes.remove(0);
            keys::SAVED_DAY.delete_all_of(self.store, ((user, month), oldest.index));
        }
        changes.push(SavedChange { month, index, at, terms, action });
        keys::RECENT_CHANGES.put(self.store, (user, month), &changes);

        self.save_days(user, month, index, days);
        self.arm(Timer {
            due: at.plus_ms(UNDO_TERMS_WITHIN_MS),
            kind: TimerKind::SavedChargesExpire,
            id: user.number(),
        });
    }

    /// Saves days under the change of a member's month at a log index. A day that is already saved
    /// there stays as it is.
    pub(super) fn save_days(
        &mut self,
        changed: UserId,
        month: Month,
        index: u64,
        days: &[SavedDay],
    ) {
        for saved in days {
            let key = (((changed, month), index), (saved.user, saved.day.key()));
            if keys::SAVED_DAY.get(self.store, key).is_none() {
                keys::SAVED_DAY.put(self.store, key, saved);
            }
        }
    }

    /// Call this before a month is settled for new allowances of a plan or a team. It saves the
    /// charges. If the month had these allowances a moment ago, it also settles it as an Undo, and
    /// returns `true`.
    pub(super) fn save_or_restore_charges(&mut self, (user, month): (UserId, Month)) -> bool {
        if !self.is_enabled(gate::KEEPS_FORMER_TERMS) {
            return false;
        }

        // A month without charges has no stored terms, and nothing to save.
        let terms = settlement::terms_by_history(self.store, user, month);
        match keys::SETTLED_MONTH.get(self.store, (month, user)) {
            Some(settled) if settled.terms == terms => return false,
            Some(_) => self.save_charges(user, month, SavedAction::NewTerms),
            None => {}
        }

        let index = self.stamp.index;
        let is_undone = |change: &SavedChange| {
            change.index < index && change.action == SavedAction::NewTerms && change.terms == terms
        };
        let is_undo = self.saved_changes(user, month).iter().any(is_undone);
        if is_undo {
            self.settle_undoing((user, month), SettlementCause::NewTerms, is_undone);
        }
        is_undo
    }

    /// Settles a month after a change of its member's plan or team.
    pub(super) fn settle_new_terms(&mut self, (user, month): (UserId, Month)) {
        let terms = settlement::terms_by_history(self.store, user, month);
        let saved = self.saved_by_this_entry(user, month);
        let has_other_terms = saved.is_none_or(|change| change.terms != terms);
        let is_newly_dated = self.is_enabled(gate::HAS_MEMBERSHIP_DATES)
            && settlement::terms(self.store, user, month) != terms;

        if has_other_terms || is_newly_dated {
            self.settle_undoing((user, month), SettlementCause::NewTerms, |change| {
                change.action == SavedAction::NewTerms && change.terms == terms
            });
        }
    }

    /// Settles a month, as the Undo of the newest change that `is_undone` picks, if there is one.
    pub(in crate::apply) fn settle_undoing(
        &mut self,
        (user, month): (UserId, Month),
        cause: SettlementCause,
        is_undone: impl Fn(&SavedChange) -> bool,
    ) {
        let undone = self.saved_changes(user, month).into_iter().rfind(is_undone);
        let saved = undone.map_or_default(|change| {
            keys::SAVED_DAY.all_of(self.store, ((user, month), change.index))
        });
        let (own, others): (Vec<_>, _) = saved
            .chunk_by(|day, next| day.user == next.user)
            .partition(|days| days[0].user == user);

        // Colleagues give the team's time back first.
        for days in others {
            let colleague = days[0].user;
            let before = settlement::days_to_save(self.store, colleague, month, self.stamp);
            if self.saved_by_this_entry(user, month).is_some() {
                self.save_days(user, month, self.stamp.index, &before);
            }
            self.settle_and_refund((colleague, month), SettlementCause::Other, days);
        }

        self.settle_and_refund((user, month), cause, own.first().copied().unwrap_or_default());
    }

    pub(in crate::apply) fn expire_saved_charges(&mut self, user: UserId) {
        let now = self.now();
        for mut changes in keys::RECENT_CHANGES.all_of(self.store, user) {
            let month = changes[0].month;
            for old in
                changes.extract_if(.., |change| now.ms_since(change.at) >= UNDO_TERMS_WITHIN_MS)
            {
                keys::SAVED_DAY.delete_all_of(self.store, ((user, month), old.index));
            }
            keys::RECENT_CHANGES.put_unless_default(self.store, (user, month), &changes);
        }
    }
}
