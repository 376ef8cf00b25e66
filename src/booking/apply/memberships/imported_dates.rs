//! Giving a member the dates of their row in an import.

use crate::apply::Applier;
use crate::model::{
    DatedChange, DayStart, FurtherPeriod, ImportedDates, Invalid, MembershipDates, PeriodKind,
    Refusal, Status, Timeline, User,
};
use crate::rules::imports::member_dates::is_stored;
use crate::values::{UserId, gate};

impl Applier<'_> {
    /// `change` has the dates of the row's plan and team, with their ids. It writes even if it
    /// refuses, so it must run atomically.
    pub(in crate::apply) fn import_dates(
        &mut self,
        id: UserId,
        imported: &ImportedDates,
        change: &DatedChange,
    ) -> Result<(), Refusal> {
        let mut user = self.account(id)?;
        if self.is_enabled(gate::IMPORTS_WHOLE_TIMELINES) && imported.has_history() {
            self.allow_history(&mut user);
        }

        let dates = self.changed_dates(&user, change)?;
        self.commit_dates(&mut user, &dates);
        self.save_user(&mut user);

        if let Some(end) = imported.end
            && end.date.previous() != user.membership_until()
        {
            self.store_ending(&mut user, end, false)?;
        }

        for period in imported.further_periods() {
            self.import_period(&mut user, period)?;
        }
        Ok(())
    }

    /// Lets an account have dates before its first month, which are never invoiced.
    fn allow_history(&mut self, user: &mut User) {
        if user.dates.is_none() {
            let month = self.month();
            let implied = self.dates_of(user);
            self.save_undated_charges(user, month);
            self.store_dates(user, implied, month);
        }

        let first_month = user.first_month();
        if let Some(dates) = user.dates.as_deref_mut() {
            dates.moved_in.get_or_insert(first_month.min(dates.since));
        }
    }

    fn import_period(&mut self, user: &mut User, period: &FurtherPeriod) -> Result<(), Refusal> {
        let old = self.dates_of(user);
        if is_stored(self.store, &old, period) {
            return Ok(());
        }

        let FurtherPeriod { start, end, .. } = *period;
        self.check_days([start].into_iter().chain(end))?;
        if end.is_some_and(|end| end.date <= start.date) {
            return Err(Refusal::Invalid(Invalid::EndBeforeStart));
        }

        let mut new = old.clone();
        match (&period.kind, end) {
            (PeriodKind::Plan(plan), _) => enter(&mut new.plans, period, *plan),
            (PeriodKind::Team(name), _) => {
                let team = name.clone().map(|name| self.team_named(name)).transpose()?;
                enter(&mut new.teams, period, team);
            }
            (PeriodKind::Pause, Some(end)) => {
                new.pauses.get_or_insert_default().add(start, end, self.stamp);
            }
            (PeriodKind::Pause, None) => return Err(Refusal::BadCommand),
            (PeriodKind::Absence, Some(end)) => new.add_absence(start, end),
            (PeriodKind::Absence, None) => return self.store_ending(user, start, false),
        }

        new.reconcile_with_leaving();
        self.check_new_dates(&old, &new)?;
        self.commit_dates(user, &new);
        self.save_user(user);
        Ok(())
    }
}

/// Gives a plan or a team the dates of a period. Without an end, it lasts until the next change.
fn enter<Id: Copy + Eq>(timeline: &mut Timeline<Id>, period: &FurtherPeriod, id: Option<Id>) {
    match period.end {
        Some(end) => timeline.fill_period(Some(period.start), end, id.into()),
        None => timeline.set(period.start, id.into()),
    }
}

impl MembershipDates {
    /// Ends the membership before `start`, and lets it begin again on the day `end`.
    fn add_absence(&mut self, start: DayStart, end: DayStart) {
        if self.plans.on(end.date) == Status::Left {
            self.plans.set(end, Status::RESUMED);
        }
        self.plans.fill(start, Some(end), Status::Left);
    }
}
