//! Keeping charges in step with bookings and terms: see [`crate::rules::memberships::settlement`].
//!
//! A change only notes the months that it touches. They are settled before anything else is judged,
//! and at the end of the command.

use crate::apply::Applier;
use crate::model::{
    AllowanceSource, Booking, CountedBooking, Cover, Desk, MembershipDates, Payer, SavedDay, User,
    UserStatus,
};
use crate::rules::memberships::settlement::{
    Occasion, Settlement, SettlementCause, added, format_8, settle,
};
use crate::rules::memberships::{anonymous, month};
use crate::store::keys::pending_work::{AffectedUsers, PendingWork};
use crate::store::{Store, keys};
use crate::values::{Month, UserId, gate};

/// How many users are read at a time in search of those whose allowances have changed.
const USERS_PER_STEP: usize = 64;
/// The work of settling one member's month, in the checks by which the work of a log entry is
/// bounded.
pub(super) const CHECKS_PER_MONTH: usize = 2;

impl Applier<'_> {
    /// Notes the months that must be settled because a booking is stored as `new`. It compares all
    /// that settlement reads of a booking, so no field can be forgotten.
    pub(in crate::apply) fn mark_unsettled(
        &mut self,
        old: Option<&Booking>,
        new: &Booking,
        cause: SettlementCause,
    ) {
        // A booking that becomes anonymous gives nothing back.
        if new.is_anonymous() || !self.is_enabled(gate::DERIVES_UNSETTLED) {
            return;
        }

        let before = old.map_or_default(charged_as);
        let after = charged_as(new);
        if before == after {
            return;
        }

        // Time is given back first, since the same team may be asked for it again.
        let is_cancelled = after.is_empty();
        for (user, counted) in &before {
            if !is_cancelled || self.has_charges_around(*user, counted) {
                self.mark_months(*user, counted, SettlementCause::Other);
            }
        }
        for (user, counted) in &after {
            self.mark_months(*user, counted, cause);
        }
    }

    /// Whether a booking has anything to give back. A month without charges is not stored.
    fn has_charges_around(&self, user: UserId, booking: &CountedBooking) -> bool {
        booking.months().any(|month| keys::SETTLED_MONTH.get(self.store, (month, user)).is_some())
    }

    /// Notes the months of a booking that is taken off its timetables before it is stored again.
    pub(in crate::apply) fn mark_given_back(&mut self, booking: &Booking) {
        if self.is_enabled(gate::DERIVES_UNSETTLED) {
            for (user, counted) in charged_as(booking) {
                self.mark_months(user, &counted, SettlementCause::Other);
            }
        }
    }

    pub(super) fn mark_months(
        &mut self,
        user: UserId,
        booking: &CountedBooking,
        cause: SettlementCause,
    ) {
        if user == UserId::NOBODY || !self.is_enabled(gate::HAS_ALLOWANCES) {
            return;
        }

        // A month whose new terms equal the old ones is not settled for them.
        let is_apart = self.is_enabled(gate::SETTLES_BOOKINGS_BESIDE_TERMS);
        let can_merge = |marked| !is_apart || marked != SettlementCause::NewTerms;

        for month in booking.months() {
            let key = (user, month);
            match self.unsettled.iter_mut().find(|(own, old)| *own == key && can_merge(*old)) {
                Some((_, old)) if cause != SettlementCause::Other => *old = cause,
                Some(_) => {}
                None => self.unsettled.push((key, cause)),
            }
        }
    }

    /// The cause for a booking that its time zone gives other dates. If it has spent a pass, it
    /// does so on its new date.
    pub(in crate::apply) fn cause_of_new_dates(&self, old: &Booking) -> SettlementCause {
        let days = keys::CHARGED_DAY.all_of(self.store, (Month::of(old.local.date), old.user));
        let has_pass = days.iter().any(|day| day.date == old.local.date && day.spends_a_pass());
        if has_pass { SettlementCause::Booked(self.stamp.index) } else { SettlementCause::Other }
    }

    /// Brings the charges of the marked months up to date.
    pub(in crate::apply) fn charge_marked(&mut self) {
        for (key, cause) in std::mem::take(&mut self.unsettled) {
            match cause {
                SettlementCause::NewTerms if self.is_enabled(gate::CHARGES_BY_DATE) => {
                    self.settle_new_terms(key);
                }
                _ => self.settle_and_refund(key, cause, &[]),
            }
        }
    }

    /// Charges a new booking at once, if possible without reading the rest of its months.
    /// `is_alone` says that no month was unsettled before it was written.
    pub(in crate::apply) fn charge_added(
        &mut self,
        booking: &Booking,
        desk: &Desk,
        is_alone: bool,
    ) {
        if booking.is_anonymous() || !self.is_enabled(gate::HAS_ALLOWANCES) {
            return self.charge_marked();
        }

        let cause = SettlementCause::Booked(self.stamp.index);
        let counted = CountedBooking::from(booking);
        let key = (booking.user, Month::of(booking.local.date));
        let occasion = Occasion { stamp: self.stamp, cause, saved: &[] };

        if is_alone
            && let Some(settlement) = added::settle(self.store, key, occasion, &counted, Some(desk))
        {
            self.unsettled.clear();
            return self.mark_changed_payers(key, &settlement);
        }
        self.mark_before_format_13(booking, cause);
        self.charge_marked();
    }

    /// Settles a member's month, and notes whose statements that changes.
    pub(super) fn settle_month(
        &mut self,
        (user, month): (UserId, Month),
        cause: SettlementCause,
        saved: &[SavedDay],
    ) -> Settlement {
        let occasion = Occasion { stamp: self.stamp, cause, saved };
        let settlement = settle(self.store, (user, month), occasion, &|_| {});
        self.mark_changed_payers((user, month), &settlement);
        settlement
    }

    fn mark_changed_payers(&mut self, (user, month): (UserId, Month), settlement: &Settlement) {
        for (allowance, ..) in settlement.changes() {
            self.mark_changed(Payer::Member(user), month);
            if let AllowanceSource::Team(team) = allowance.source {
                self.mark_changed(Payer::Team(team), month);
            }
        }

        // The same quantity may have another price by now.
        let overage = settlement.after.keys().filter(|(_, cover)| *cover != Cover::Included);
        for team in overage.filter_map(|(allowance, _)| allowance.source.team()) {
            if self.is_enabled(gate::PRICES_BOOKINGS) {
                self.mark_changed(Payer::Team(team), month);
            }
        }
    }

    /// Notes that a user has new terms from a month on. Returns the number of months that this
    /// touches.
    pub(super) fn mark_new_terms(&mut self, user: UserId, from: Month) -> usize {
        if !self.is_enabled(gate::HAS_ALLOWANCES) {
            return 0;
        }

        let months = month::booked_months(self.view(), user, from);
        for month in &months {
            let marked = ((user, *month), SettlementCause::NewTerms);
            if !self.is_enabled(gate::CHARGES_BY_DATE) || !self.unsettled.contains(&marked) {
                self.unsettled.push(marked);
            }
        }
        months.len()
    }

    /// Charges the users of a plan or a team anew, as many as one entry may. No command is decided
    /// until the rest are done.
    pub(in crate::apply) fn resettle(
        &mut self,
        whose: AffectedUsers,
        from: Month,
        mut after: Option<UserId>,
    ) {
        let is_by_date = self.is_enabled(gate::CHARGES_BY_DATE);
        let defaults = keys::settings::read(self.store, |settings| {
            [from, Month::LAST].map(|month| settings.default_plan_in(month))
        });
        let is_affected = |store: &dyn Store, user: &User| match whose {
            AffectedUsers::Everybody(_) => true,
            AffectedUsers::Team(team) => {
                [user.team(), user.team_in(Month::LAST)].contains(&Some(team))
                    || user.dates.as_deref().is_some_and(|dates| dates.teams.has_ever(team))
                    || (is_by_date && keys::FORMER_MEMBER.get(store, (team, user.id)).is_some())
            }
            AffectedUsers::Plan(plan) => {
                // A user without a plan has the default one.
                let has =
                    |own: Option<_>| own == plan || (own.is_none() && defaults.contains(&plan));
                // Any month of a member with dates may have the plan, or the default one.
                let may_have = |dates: &MembershipDates| {
                    plan.is_none_or(|plan| dates.plans.has_ever(plan)) || defaults.contains(&plan)
                };
                user.status != UserStatus::Erased
                    && (has(user.plan.get())
                        || has(user.plan_in(Month::LAST))
                        || user.dates.as_deref().is_some_and(may_have))
            }
        };

        loop {
            let users = keys::USER.list(self.store, after, USERS_PER_STEP);
            self.promotion.spend_checks(1, users.len());
            for user in &users {
                if self.promotion.is_exhausted() {
                    return self.defer(&PendingWork::Resettle { whose, from, after });
                }

                if is_affected(self.store, user) {
                    if let AffectedUsers::Team(team) = whose
                        && user.status != UserStatus::Erased
                        && self.has_dates(team)
                    {
                        self.give_dates(user, from);
                    }

                    // A team's last day and the default plan decide whom the door lets in.
                    self.note_new_entry(user.id);
                    let months = self.mark_new_terms(user.id, from);
                    self.promotion.spend_checks(months * CHECKS_PER_MONTH, 0);
                    // The waitlist is tried when all are settled.
                    for (key, cause) in std::mem::take(&mut self.unsettled) {
                        if self.save_or_restore_charges(key) {
                            continue;
                        }
                        if is_by_date && !matches!(whose, AffectedUsers::Team(_)) {
                            self.settle_and_refund(key, cause, &[]);
                        } else {
                            self.settle_month(key, cause, &[]);
                        }
                    }
                }
                after = Some(user.id);
            }
            if users.len() < USERS_PER_STEP {
                return;
            }
        }
    }

    /// Keeps a booking that is being released as a no-show among its payer's charged bookings.
    pub(in crate::apply) fn charge_no_show(&mut self, booking: &Booking) {
        if !booking.is_anonymous() {
            let key = (booking.user, (booking.interval.ends(), booking.id));
            keys::CHARGED_NO_SHOW.put(self.store, key, &(booking.id, booking.interval));
        } else if booking.has_no_host() && self.is_enabled(gate::CHARGES_NO_SHOWS_OF_CUSTOMERS) {
            keys::CHARGED_CUSTOMER_NO_SHOW.insert(self.store, booking.id);
        }
    }

    /// Undoes [`Self::charge_no_show`]. Returns whether the no-show was charged.
    pub(in crate::apply) fn stop_charging_no_show(&mut self, booking: &Booking) -> bool {
        if keys::CHARGED_CUSTOMER_NO_SHOW.contains(self.store, booking.id) {
            keys::CHARGED_CUSTOMER_NO_SHOW.remove(self.store, booking.id);
            return true;
        }

        let key = (booking.user, (booking.interval.ends(), booking.id));
        let was_charged = keys::CHARGED_NO_SHOW.get(self.store, key).is_some();
        keys::CHARGED_NO_SHOW.delete(self.store, key);
        was_charged
    }

    /// Call this for a booking that becomes anonymous, once it is off its user's timetables.
    /// Nothing is given back.
    pub(in crate::apply) fn keep_anonymous(&mut self, booking: &Booking) {
        if !self.is_enabled(gate::HAS_ALLOWANCES) {
            return;
        }

        let user = booking.user;
        let is_charged = if booking.released_at.is_some() {
            self.stop_charging_no_show(booking)
        } else {
            booking.is_active()
        };

        if !self.is_enabled(gate::KEEPS_ANONYMOUS_CHARGES) {
            return format_8::freeze(self.store, booking);
        }
        if is_charged {
            let booked = CountedBooking::from(booking);
            for month in booked.months() {
                anonymous::keep(self.store, user, month, &booked, self.stamp);
            }
        }
    }
}

/// The charged parts of a booking, with their user. A no-show may be charged, so only a cancellation
/// leaves nothing.
fn charged_as(booking: &Booking) -> Vec<(UserId, CountedBooking)> {
    if booking.cancelled_at.is_some() {
        return Vec::new();
    }
    if booking.approved_as.is_none() {
        return vec![(booking.user, CountedBooking::from(booking))];
    }
    booking.as_counted().map(|part| (booking.user, part)).collect()
}
