//! Changing a member's [dates](crate::model::memberships::dates).
//!
//! The account's present plan and team are kept in step with them.

use crate::apply::Applier;
use crate::model::{
    DatedChange, DayStart, FormerMember, Invalid, LastChange, Limited, MAX_AHEAD_DAYS,
    MAX_BACKDATE_DAYS, MAX_STEPS, MembershipDates, MembershipPlan, Refusal, Status, Timeline, User,
    UserStatus, Vacated,
};
use crate::rules::memberships::terms::own_terms_by_month;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{
    Added, Change, DAY_MS, Instant, LocalDate, MembershipPlanId, Month, Since, TeamId, UserId,
};
use std::collections::BTreeSet;

impl Applier<'_> {
    /// Checks that days are near enough to be meant, and begin when they may in some time zone.
    pub(super) fn check_days(&self, days: impl Iterator<Item = DayStart>) -> Result<(), Refusal> {
        for day in days {
            if day.at.as_ms().abs_diff(day.date.midnight_in_utc().as_ms()) > DAY_MS {
                return Err(Refusal::BadCommand);
            }
            if day.date.days_since_epoch() > self.now().day().number() + MAX_AHEAD_DAYS {
                return Err(Refusal::Invalid(Invalid::DateOutOfRange));
            }
        }
        Ok(())
    }

    /// Checks that what is invoiced for a date can still change.
    pub(in crate::apply) fn check_open(&self, date: LocalDate) -> Result<(), Refusal> {
        let month = Month::of(date);
        if month < self.first_open_month() {
            return Err(Refusal::MonthClosed(Since, month));
        }
        if date.days_since_epoch() + MAX_BACKDATE_DAYS < self.now().day().number() {
            return Err(Refusal::Invalid(Invalid::DateOutOfRange));
        }
        Ok(())
    }

    /// A proposer's date as the start of a change that is in effect at once.
    pub(super) fn day_of_now(&self, proposed: LocalDate) -> DayStart {
        let is_near = proposed.days_since_epoch().abs_diff(self.now().day().number()) <= 1;
        DayStart { date: if is_near { proposed } else { self.today() }, at: self.now() }
    }

    /// The member's dates after a change. Nothing is written.
    pub(in crate::apply) fn changed_dates(
        &self,
        user: &User,
        change: &DatedChange,
    ) -> Result<MembershipDates, Refusal> {
        let old = self.dates_of(user);
        let mut new = old.clone();
        let today = self.day_of_now(change.today);

        if let Some(of_plan) = &change.plan {
            if let Change::Set(plan) = of_plan.id {
                self.membership_plan(plan)?;
            }
            self.check_days(of_plan.days())?;
            new.plans.change(of_plan, today, Vacated::KeepPrevious).map_err(Refusal::Invalid)?;
        }
        if let Some(of_team) = &change.team {
            if let Change::Set(team) = of_team.id {
                self.team(team)?;
            }
            self.check_days(of_team.days())?;
            new.teams.change(of_team, today, Vacated::KeepPrevious).map_err(Refusal::Invalid)?;
        }

        new.reconcile_with_leaving();
        self.check_new_dates(&old, &new)?;
        Ok(new)
    }

    pub(super) fn check_new_dates(
        &self,
        old: &MembershipDates,
        new: &MembershipDates,
    ) -> Result<(), Refusal> {
        if let Some(first) = old.first_difference(new) {
            self.check_open(first)?;
        }

        // A period of the past may name a plan or a team that has been deleted since.
        let now = self.now();
        for plan in ids_ahead(&new.plans, now) {
            self.membership_plan(plan)?;
        }
        for team in ids_ahead(&new.teams, now) {
            self.team(team)?;
        }

        let kept_from = self.first_changeable_month();
        let is_kept = |day: DayStart| Month::of(day.date) >= kept_from;
        let of_plans = new.plans.steps().iter().filter(|step| is_kept(step.day)).count();
        let of_teams = new.teams.steps().iter().filter(|step| is_kept(step.day)).count();
        let of_pauses = new.pause_steps().iter().filter(|step| is_kept(step.day)).count();
        if of_plans.max(of_teams).max(of_pauses) > MAX_STEPS {
            return Err(self.full(Limited::DatedChanges, MAX_STEPS));
        }
        Ok(())
    }

    pub(super) fn first_changeable_month(&self) -> Month {
        let oldest = self.now().minus_ms(u64::from(MAX_BACKDATE_DAYS) * DAY_MS);
        self.first_open_month().max(Month::in_utc_at(oldest))
    }

    /// Stores dates from [`Self::changed_dates`], so that they can be undone. The caller saves the
    /// account.
    pub(in crate::apply) fn commit_dates(&mut self, user: &mut User, new: &MembershipDates) {
        let before = self.dates_of(user);
        self.replace_dates(user, before.clone(), new.clone());
        if let Some(from) = before.first_difference(new) {
            self.note_new_dates(user.id, &before, new, from);
        }
    }

    /// As [`Self::commit_dates`], for a command that records an event of its own.
    pub(super) fn replace_dates(
        &mut self,
        user: &mut User,
        before: MembershipDates,
        new: MembershipDates,
    ) {
        let Some(from) = before.first_difference(&new) else {
            if before.will_manage != new.will_manage {
                self.store_dates(user, new, self.month());
            }
            return;
        };

        let was_manager = user.team.is_some_and(|membership| membership.is_manager);
        self.save_undated_charges(user, Month::of(from));
        self.store_dates(user, new, Month::of(from));
        let last = LastChange {
            at: self.now(),
            before,
            was_manager,
            desks: Vec::new(),
            endings: Vec::new(),
        };
        keys::LAST_MEMBERSHIP_CHANGE.put(self.store, user.id, &last);
    }

    /// Gives an account new dates, and charges its months again from `changed` on. The caller saves
    /// the account.
    pub(super) fn store_dates(
        &mut self,
        user: &mut User,
        mut new: MembershipDates,
        changed: Month,
    ) {
        let old_since = user.dates.as_deref().map(|dates| dates.since);
        new.since = changed.min(old_since.unwrap_or_else(|| self.month()));
        let first = if old_since.is_some() { changed } else { new.since };

        if old_since != Some(new.since) {
            self.leave_terms_by_month(user, new.since);
        }
        if user.status != UserStatus::Erased {
            self.mark_own_new_terms(user.id, first);
            self.retry_waits_of(user.id);
        }
        if old_since.is_some() {
            keys::LAST_MEMBERSHIP_CHANGE.delete(self.store, user.id);
        }

        let lengths = [new.plans.steps().len(), new.teams.steps().len(), new.pause_steps().len()];
        if lengths.iter().any(|steps| *steps > MAX_STEPS) {
            self.forget_old_steps(user, &mut new);
        }
        self.follow_dates(user, new);
    }

    /// Ends a member's terms by month before `since`.
    fn leave_terms_by_month(&mut self, user: &mut User, since: Month) {
        // A lookup takes the first value under its month or a later one, so the month before needs
        // a value of its own.
        if let Some(before) = since.previous() {
            let terms = own_terms_by_month(self.store, user, before);
            keys::FORMER_MEMBERSHIP.put(self.store, (user.id, before), &terms);
        }

        for month in since.up_to(self.month()) {
            keys::LEFT_TEAMS.delete(self.store, (month, user.id));
        }
        self.store_next_plan(user, None);
        self.store_next_team(user, None);
        self.note_sale_in(since);
    }

    /// Makes room for new steps. The months that can no longer change return to terms by month.
    fn forget_old_steps(&mut self, user: &User, dates: &mut MembershipDates) {
        // Changes without dates are never refused, so even open months may have to give way.
        let dates_of_steps = [
            dates.plans.steps().iter().rev().nth(2 * MAX_STEPS).map(|step| step.day.date),
            dates.teams.steps().iter().rev().nth(2 * MAX_STEPS).map(|step| step.day.date),
        ];
        let crowded = dates_of_steps.into_iter().flatten().map(|date| Month::of(date).next());
        let crowded = crowded.map(|month| month.min(self.month()));
        let kept_from = crowded.fold(self.first_changeable_month(), Month::max);
        let Some(first_kept) = kept_from.dates().next() else {
            return;
        };

        for month in dates.since.up_to(kept_from).filter(|month| *month < kept_from) {
            let terms =
                (dates.effective_plans().ids_in(month).last(), dates.teams.ids_in(month).last());
            keys::FORMER_MEMBERSHIP.put(self.store, (user.id, month), &terms);
        }
        dates.since = dates.since.max(kept_from);
        dates.plans.forget_before(first_kept);
        dates.teams.forget_before(first_kept);
        if let Some(pauses) = dates.pauses.as_mut() {
            pauses.days.forget_before(first_kept);
        }
    }

    /// Takes a member's next step, when its timer fires.
    pub(in crate::apply) fn take_membership_step(&mut self, id: UserId) {
        let mut user = keys::USER.get(self.store, id).expect("accounts are never removed");
        if let Some(dates) = user.dates.as_deref().cloned() {
            self.update_membership(&mut user, |applier, user| applier.follow_dates(user, dates));
        }
    }

    /// Puts dates on an account, with the plan and the team that they have now.
    fn follow_dates(&mut self, user: &mut User, mut new: MembershipDates) {
        let now = self.now();
        new.as_of = now;

        // A period that was over may name a plan or a team that has been deleted since.
        let plan =
            new.plans.present(now).status.id().filter(|id| self.membership_plan(*id).is_ok());
        let team = new.teams.present(now).status.id().filter(|id| self.team(*id).is_ok());
        let becomes_manager = new.will_manage.take_if(|managed| Some(*managed) == team).is_some();

        if let Some(old) = user.dates.take() {
            self.unlist_upcoming(user.id, &old);
        }
        self.list_upcoming(user.id, &new);
        let begun = new.teams.spans().filter(|span| span.is_over(now));
        let former_teams = BTreeSet::from_iter(begun.filter_map(|span| span.status.id()));
        user.dates = Added(Some(Box::new(new)));

        let month = self.month();
        self.set_plan_from(user, plan, month);
        self.set_team_from(user, team, becomes_manager.then_some(true), month);

        // A team that was entered for the past alone has still had this member.
        for team in former_teams {
            if keys::FORMER_MEMBER.get(self.store, (team, user.id)).is_none() {
                let former = FormerMember { user: user.id, ended: None };
                keys::FORMER_MEMBER.put(self.store, (team, user.id), &former);
            }
        }
    }

    /// Sets the timer of the next step, and keeps later plans and teams from being deleted.
    fn list_upcoming(&mut self, user: UserId, dates: &MembershipDates) {
        if let Some(timer) = timer(user, dates) {
            self.arm(timer);
        }
        for plan in upcoming_plans(dates) {
            self.count_plan_members(Some(plan), |plan| *plan.future_members.get_or_insert(0) += 1);
        }
        for team in upcoming_teams(dates) {
            keys::FUTURE_MEMBER.insert(self.store, (team, user));
        }
    }

    /// Undoes [`Self::list_upcoming`].
    fn unlist_upcoming(&mut self, user: UserId, dates: &MembershipDates) {
        if let Some(timer) = timer(user, dates) {
            self.disarm(timer);
        }
        for plan in upcoming_plans(dates) {
            self.count_plan_members(Some(plan), MembershipPlan::lose_future_member);
        }
        for team in upcoming_teams(dates) {
            keys::FUTURE_MEMBER.remove(self.store, (team, user));
        }
    }
}

impl MembershipDates {
    /// Makes the teams agree with an ended membership. A team that is joined later begins the
    /// membership again, and any other ends with it.
    pub(super) fn reconcile_with_leaving(&mut self) {
        let absences =
            Vec::from_iter(self.plans.spans().filter(|span| span.status == Status::Left));
        for absence in absences {
            let Some(start) = absence.start else {
                continue;
            };

            let mut joins = self.teams.steps().iter().filter(|step| step.status.id().is_some());
            let joined = joins.find(|step| absence.period().contains(step.day.date));
            let joined = joined.map(|step| step.day);
            if let Some(day) = joined {
                self.plans.set(day, Status::RESUMED);
            }
            if joined.is_none_or(|day| day.date > start.date)
                && self.teams.on(start.date).id().is_some()
            {
                self.teams.set(start, Status::Without);
            }
        }
    }
}

fn timer(user: UserId, dates: &MembershipDates) -> Option<Timer> {
    Some(Timer { due: dates.next_change()?, kind: TimerKind::MembershipStep, id: user.number() })
}

fn upcoming_plans(dates: &MembershipDates) -> BTreeSet<MembershipPlanId> {
    dates.plans.upcoming(dates.as_of).iter().filter_map(|step| step.status.id()).collect()
}

fn upcoming_teams(dates: &MembershipDates) -> BTreeSet<TeamId> {
    dates.teams.upcoming(dates.as_of).iter().filter_map(|step| step.status.id()).collect()
}

/// The ids that a timeline has now or later.
fn ids_ahead<Id: Copy + Eq>(timeline: &Timeline<Id>, now: Instant) -> impl Iterator<Item = Id> {
    let later = timeline.upcoming(now).iter().map(|step| step.status);
    later.chain([timeline.present(now).status]).filter_map(Status::id)
}
