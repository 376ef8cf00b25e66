//! The [dates](crate::model::memberships::dates) that a request without any stands for.

use crate::apply::Applier;
use crate::model::{
    Actor, DayStart, MembershipChange, MembershipDates, Period, Pricing, Status,
    UNDO_TERMS_WITHIN_MS, User, UserStatus,
};
use crate::rules::memberships::implied_dates::{self, first_day};
use crate::rules::memberships::team::team_period;
use crate::store::keys;
use crate::values::{MembershipPlanId, Month, TeamId, gate};

impl Applier<'_> {
    pub(super) fn dates_of(&self, user: &User) -> MembershipDates {
        implied_dates::dates_of(self.view(), user, self.month())
    }

    pub(super) fn first_day_of(&self, month: Month) -> DayStart {
        DayStart::begun(first_day(month, self.now()).date, self.now())
    }

    /// Tomorrow, for a change that leaves today paid for, and takes effect at once.
    pub(super) fn after_today(&self) -> DayStart {
        let today = self.today();
        DayStart { date: today.plus_days(1).unwrap_or(today), at: self.now() }
    }

    /// Whether a change of a member's team needs dates: because the member or that team has some,
    /// or because the earlier days of this month keep their payer.
    pub(super) fn needs_dates(&self, user: &User, team: Option<TeamId>) -> bool {
        let leaves_team = user.team().is_some()
            && user.status != UserStatus::Erased
            && Pricing::of_month(self.store, self.month()).is_some();
        user.dates.is_some()
            || leaves_team
            || (team.is_some() && self.joins_from_today(user))
            || team.is_some_and(|team| self.has_dates(team))
    }

    /// Whether a team that a member joins leaves the earlier days of this month as they are. The
    /// first team of a new account also covers what is imported for it.
    fn joins_from_today(&self, user: &User) -> bool {
        let is_new = self.now().ms_since(user.created_at) <= UNDO_TERMS_WITHIN_MS;
        !is_new && Pricing::of_month(self.store, self.month()).is_some()
    }

    pub(super) fn has_dates(&self, team: TeamId) -> bool {
        self.is_enabled(gate::HAS_MEMBERSHIP_DATES)
            && team_period(self.store, team) != Period::default()
    }

    /// Gives a member with dates another plan at once. Without a successor, the former plan does
    /// not count for this month.
    pub(super) fn set_plan_today(&mut self, user: &mut User, plan: Option<MembershipPlanId>) {
        let mut dates = self.dates_of(user);
        if let Some(former) = self.dates_before_mistake(user, &dates)
            && former.plans.present(self.now()).status.id() == plan
        {
            return self.store_undated(user, MembershipDates { plans: former.plans, ..dates });
        }

        let start = match plan {
            Some(_) => DayStart { date: self.today(), at: self.now() },
            None => self.first_day_of(self.month()),
        };

        let old = dates.plans.clone();
        let end = old.present(self.now()).end;
        dates.plans.fill(before(start, end), end, plan.into());
        self.keep_last_months_line(user.id, &old, &dates.plans);
        self.store_undated(user, dates);
    }

    /// The member's dates before their last change, if that is so recent that going back to them
    /// corrects a mistake.
    fn dates_before_mistake(
        &self,
        user: &User,
        present: &MembershipDates,
    ) -> Option<MembershipDates> {
        let last = keys::LAST_MEMBERSHIP_CHANGE.get(self.store, user.id)?;
        let can_return = self.now().ms_since(last.at) <= UNDO_TERMS_WITHIN_MS
            && last.endings.is_empty()
            && self.check_new_dates(present, &last.before).is_ok();
        can_return.then_some(last.before)
    }

    /// Gives a member another team at once. The former team pays up to today, and the new one from
    /// then on. In a month that is not priced by booking, it pays for all other dates of the month.
    pub(super) fn set_team_today(&mut self, user: &mut User, team: Option<TeamId>) {
        let now = self.now();
        let mut dates = self.dates_of(user);

        // Only an administrator can say that a team has never had a member, and so owes nothing.
        let is_final = user.team.is_some()
            && self.actor != Actor::System
            && self.require_admin().is_err()
            && Pricing::of_month(self.store, self.month()).is_some();
        if !is_final
            && let Some(former) = self.dates_before_mistake(user, &dates)
            && former.teams.present(now).status.id() == team
        {
            return self.store_undated(user, MembershipDates { teams: former.teams, ..dates });
        }

        let first = self.first_day_of(self.month());
        let present = dates.teams.present(now);

        // A membership that is taken back so soon was a mistake.
        let is_settled = user
            .team
            .is_some_and(|membership| now.ms_since(membership.joined_at) > UNDO_TERMS_WITHIN_MS);
        let start = match present.start {
            _ if is_settled || is_final => self.after_today(),
            _ if self.joins_from_today(user) => self.undo_mistaken_team(user, &mut dates),
            Some(start) if start.date > first.date => start,
            _ => first,
        };

        // A member who has left comes back from today, and not for the days of their absence.
        let start = if user.has_left() { DayStart { date: self.today(), at: now } } else { start };
        let has_run_out =
            user.team().is_some_and(|own| team_period(self.store, own).ends_before(start.date));
        match team {
            None if present.end.is_some_and(|end| end.date <= start.date) => {
                dates.teams.take_next_step(now);
            }
            // Leaving a team that has ended must not lift the member's limits.
            None if has_run_out => dates.teams.fill(start, present.end, Status::Expired),
            _ => dates.teams.fill(before(start, present.end), present.end, team.into()),
        }
        self.store_undated(user, dates);
    }

    /// Takes a member's recent team out of `dates`, if there is one. Returns the first day that no
    /// earlier team has begun to pay for.
    fn undo_mistaken_team(&self, user: &User, dates: &mut MembershipDates) -> DayStart {
        if user.team.is_some()
            && let Some(former) = self.dates_before_mistake(user, dates)
        {
            dates.teams = former.teams;
        }

        let today = self.today();
        let has_team_today = dates.teams.on(today).id().is_some();
        if has_team_today { self.after_today() } else { DayStart { date: today, at: self.now() } }
    }

    /// Sets or withdraws the next plan and the next team of a member with dates.
    pub(super) fn set_next_terms_by_date(&mut self, user: &mut User, change: &MembershipChange) {
        let now = self.now();
        let mut dates = self.dates_of(user);

        if let Some(next) = change.next_plan.new_value() {
            let step = next.map(|next| (first_day(next.from, next.starts_at), next.plan));
            dates.plans.replace_next(now, step);
        }
        if let Some(next) = change.next_team.new_value() {
            let step = next.map(|next| (first_day(next.from, next.starts_at), next.team));
            dates.teams.replace_next(now, step);
            dates.will_manage = next.filter(|next| next.is_manager).and_then(|next| next.team);
        }
        self.store_undated(user, dates);
    }

    /// Stores a change that cannot be refused.
    fn store_undated(&mut self, user: &mut User, mut dates: MembershipDates) {
        dates.reconcile_with_leaving();
        self.commit_dates(user, &dates);
    }

    /// Lets a team's dates decide for one of its members, from a month on.
    pub(super) fn give_dates(&mut self, user: &User, from: Month) {
        if user.dates_in(from).is_none() {
            let mut user = user.clone();
            let dates = self.dates_of(&user);
            self.update_membership(&mut user, |applier, user| {
                applier.store_dates(user, dates, from);
            });
        }
    }
}

/// Moves the start of a change before the next step, so that the change cannot replace that step.
fn before(start: DayStart, next: Option<DayStart>) -> DayStart {
    let eve = next.and_then(|day| day.date.previous());
    DayStart { date: eve.map_or(start.date, |eve| eve.min(start.date)), ..start }
}
