//! Changing a user's plan and team, and the default plan: see [`crate::model::memberships::terms`].

use crate::apply::Applier;
use crate::model::{
    AccountEvent, ClosedMonths, Codes, DatedChange, Grant, Invalid, MembershipChange,
    MembershipDates, MembershipPlan, Refusal, User, UserStatus,
};
use crate::store::keys::pending_work::AffectedUsers;
use crate::store::keys::{self, KeyPart, Table};
use crate::values::{Added, DAY_MS, LocalDate, MembershipPlanId, Month, TeamId, UserId, gate};

impl Applier<'_> {
    /// The earliest month whose terms can still change.
    pub(in crate::apply) fn month(&self) -> Month {
        // Only the proposer knows the time zones. Its month counts if that is the month within a
        // day of now.
        let now = self.now();
        let possible =
            Month::in_utc_at(now.minus_ms(DAY_MS))..=Month::in_utc_at(now.plus_ms(DAY_MS));
        let proposed = self.proposed_month.filter(|month| possible.contains(month));
        let month = proposed.unwrap_or_else(|| Month::in_utc_at(now));
        if !self.is_enabled(gate::KEEPS_TERMS_BY_MONTH) {
            return month;
        }

        month.max(self.first_open_month())
    }

    /// The first month that is neither closed nor being closed.
    pub(in crate::apply) fn first_open_month(&self) -> Month {
        let months = ClosedMonths::get(self.store);
        months.closing.map_or(months.first_open(), |closing| closing.until.next())
    }

    /// The latest date that has begun in any space, or else the date in UTC.
    pub(in crate::apply) fn today(&self) -> LocalDate {
        let day = self.now().day().number();
        let proposed = self
            .timing
            .map(|calendar| calendar.today)
            .filter(|date| date.days_since_epoch().abs_diff(day) <= 1);
        proposed.or(LocalDate::from_days(day)).expect("the cluster's time is within the calendar")
    }

    /// Keeps the former terms of a plan or a team for the months to which its new ones do not
    /// apply. Returns whether a month has other allowances than it had.
    pub(super) fn keep_grant<A: KeyPart + Copy>(
        &mut self,
        history: &Table<(A, Month), Grant>,
        id: A,
        old: &Grant,
        new: &Grant,
    ) -> bool {
        let month = self.month();
        if !self.is_enabled(gate::KEEPS_TERMS_BY_MONTH) {
            history.keep_before(self.store, id, month, old);
            return !old.charges_like(new);
        }

        history.keep_last_month(self.store, id, month, old.clone());

        // The current month keeps its terms if the new ones are postponed, or if the change leaves
        // allowances and kinds alone.
        let mut in_force = history.get(self.store, (id, month)).unwrap_or_else(|| old.clone());
        in_force.name = new.name.clone();
        let is_kept = self.postponed().is_some() || in_force.take_other_changes(old, new);
        if is_kept && in_force != *new {
            history.put(self.store, (id, month), &in_force);
            !old.charges_like(new)
        } else {
            history.delete(self.store, (id, month));
            !old.charges_like(new) || !in_force.charges_like(new)
        }
    }

    /// Keeps the former codes of a plan or a team for the months to which the new ones do not apply:
    /// the closed ones, and all before the next month if the change is postponed.
    pub(super) fn keep_codes(&mut self, owner: u64, old: Option<&Codes>, new: Option<&Codes>) {
        if old != new {
            self.keep_replaced_codes(owner, old.cloned().unwrap_or_default(), None);
        }

        let Some(old) = old.filter(|old| Some(*old) != new) else {
            return;
        };
        if !self.is_enabled(gate::PRICES_BOOKINGS) {
            return;
        }

        let month = self.month();
        let history = &keys::FORMER_CODES;
        if self.postponed().is_some() {
            history.keep_before(self.store, owner, month.next(), old);
        } else if let Some(waiting) = history.get(self.store, (owner, month)) {
            history.keep_before(self.store, owner, month, &waiting);
            history.delete(self.store, (owner, month));
        } else {
            let first_open = self.first_open_month();
            history.keep_last_month(self.store, owner, first_open, old.clone());
        }
    }

    /// Call this before a user's plan or team changes from a month on.
    pub(super) fn begin_new_terms(&mut self, user: &User, from: Month) {
        // Dates are charged when they are entered, and not when they begin.
        if user.dates.is_some() {
            return;
        }

        if self.is_enabled(gate::HAS_ALLOWANCES) {
            let former = (user.plan.get(), user.team());
            keys::FORMER_MEMBERSHIP.keep_before(self.store, user.id, from, &former);
        }
        // The last month of an erased account is still to be invoiced by its terms.
        if user.status != UserStatus::Erased {
            self.mark_own_new_terms(user.id, from);
        }
        // The new terms may allow a desk for which the user was skipped.
        self.retry_waits_of(user.id);
    }

    /// Gives a user a plan that exists, or none. Returns whether that is a change; the caller saves
    /// the account.
    pub(in crate::apply) fn set_plan(
        &mut self,
        user: &mut User,
        plan: Option<MembershipPlanId>,
    ) -> bool {
        if user.dates.is_none() {
            return self.set_plan_from(user, plan, self.month());
        }

        let is_new = user.plan.get() != plan;
        if is_new {
            self.set_plan_today(user, plan);
        }
        is_new
    }

    pub(super) fn set_plan_from(
        &mut self,
        user: &mut User,
        plan: Option<MembershipPlanId>,
        from: Month,
    ) -> bool {
        let old = user.plan.get();
        if old == plan {
            return false;
        }

        self.begin_new_terms(user, from);
        self.record_plan_change(user, plan, from);
        user.plan = Added(plan);
        self.count_plan_members(old, |plan| plan.members -= 1);
        self.count_plan_members(plan, |plan| plan.members += 1);
        self.note(AccountEvent::PlanSet { user: user.id, plan });
        true
    }

    /// Changes a plan's numbers of members, if there is a plan. Its version stays.
    pub(super) fn count_plan_members(
        &mut self,
        plan: Option<MembershipPlanId>,
        change: fn(&mut MembershipPlan),
    ) {
        if let Some(id) = plan {
            let mut plan = self.membership_plan(id).expect("a plan with members is not deleted");
            change(&mut plan);
            keys::MEMBERSHIP_PLAN.save(self.store, &plan);
        }
    }

    pub(in crate::apply) fn check_membership(
        &self,
        user: &User,
        change: &MembershipChange,
    ) -> Result<(), Refusal> {
        let mut team = change.team.applied_to(user.team());
        if let Some(team) = team {
            self.team(team)?;
        }
        if let Some(dated) = change.dated.as_ref() {
            let dates = self.changed_dates(user, dated)?;
            if dated.team.is_some() {
                team = self.team_to_manage(&dates, dated);
            }
        }
        if change.manages_team == Some(true) && team.is_none() {
            return Err(Refusal::Invalid(Invalid::ManagerWithoutTeam));
        }
        self.check_next_terms(user, change)
    }

    /// Makes a change that [`Self::check_membership`] has accepted. The caller saves the account.
    pub(in crate::apply) fn change_membership(
        &mut self,
        user: &mut User,
        change: &MembershipChange,
    ) {
        let mut manages_team = change.manages_team;
        if let Some(dated) = change.dated.as_ref()
            // The same command may have set a plan without dates, after the check.
            && let Ok(mut dates) = self.changed_dates(user, dated)
        {
            // The right to manage a later team waits for its first day.
            let team = self.team_to_manage(&dates, dated);
            if dated.team.is_some() && team != dates.teams.present(self.now()).status.id() {
                dates.will_manage = if manages_team.take() == Some(true) { team } else { None };
            }
            self.commit_dates(user, &dates);
        }

        self.set_team(user, change.team.applied_to(user.team()), manages_team);
        self.change_next_terms(user, change);
    }

    /// The team that `manages_team` is about, beside a dated change of team.
    fn team_to_manage(&self, dates: &MembershipDates, change: &DatedChange) -> Option<TeamId> {
        let named = change.team.and_then(|change| change.id.value());
        named.or_else(|| dates.teams.present_or_next(self.now())?.status.id())
    }

    /// Call this once the settings have another default plan. `kept` is the one that stays for the
    /// current month.
    pub(in crate::apply) fn default_plan_changed(
        &mut self,
        old: Option<MembershipPlanId>,
        kept: Option<(Month, Option<MembershipPlanId>)>,
    ) {
        let month = self.month();
        let history = &keys::FORMER_MEMBERSHIP;
        if self.is_enabled(gate::KEEPS_TERMS_BY_MONTH) {
            history.keep_last_month(self.store, UserId::NOBODY, month, (old, None));
            match kept {
                Some((_, plan)) => history.put(self.store, (UserId::NOBODY, month), &(plan, None)),
                None => history.delete(self.store, (UserId::NOBODY, month)),
            }
        } else {
            history.keep_before(self.store, UserId::NOBODY, month, &(old, None));
        }

        self.resettle(AffectedUsers::Plan(None), self.first_month_of_terms(), None);
        self.retry_waits_later(None);
    }
}
