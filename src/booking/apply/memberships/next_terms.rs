//! Changes of plan and team that begin with a later month.

use crate::apply::Applier;
use crate::model::{
    AccountEvent, Invalid, MembershipChange, MembershipPlan, NextPlan, NextTeam, Refusal, User,
    UserStatus,
};
use crate::rules::memberships::month::in_utc;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{
    AddedChange, Change, DAY_MS, Instant, LocalDate, MembershipPlanId, Month, TeamId, UserId,
};

impl Applier<'_> {
    /// The next month and its start, if the command's new terms are to begin then.
    pub(in crate::apply) fn postponed(&self) -> Option<(Month, Instant)> {
        let starts_at = self.timing?.postponed_until?;
        Some((self.month().next(), starts_at))
    }

    /// The first month to which the command's new terms apply.
    pub(super) fn first_month_of_terms(&self) -> Month {
        self.postponed().map_or_else(|| self.month(), |(month, _)| month)
    }

    /// Turns a change of plan and team into the next plan and team, if the command asks for that.
    pub(in crate::apply) fn postpone_if_asked(
        &self,
        user: UserId,
        plan: &mut Change<MembershipPlanId>,
        change: &mut MembershipChange,
    ) {
        let Some((from, starts_at)) = self.postponed() else {
            return;
        };
        let Some(user) = keys::USER.get(self.store, user) else {
            return;
        };

        if let Some(plan) = plan.take().new_value() {
            change.next_plan =
                Change::to((plan != user.plan.get()).then_some(NextPlan { plan, from, starts_at }));
        }
        if let Some(team) = change.team.take().new_value() {
            let next = if team == user.team() {
                None
            } else {
                let is_manager = change.manages_team.take() == Some(true);
                Some(NextTeam { team, is_manager, from, starts_at })
            };
            change.next_team = AddedChange(Change::to(next));
        }
    }

    /// Puts a user into a team or into none, now or when the command asks for. The caller saves the
    /// account.
    pub(super) fn change_team(&mut self, user: &mut User, team: Option<TeamId>) {
        let mut change = MembershipChange { team: Change::to(team), ..MembershipChange::default() };
        self.postpone_if_asked(user.id, &mut Change::Keep, &mut change);
        self.change_membership(user, &change);
    }

    pub(super) fn check_next_terms(
        &self,
        user: &User,
        change: &MembershipChange,
    ) -> Result<(), Refusal> {
        if let Change::Set(next) = change.next_plan
            && Some(next) != user.next_plan.get()
        {
            if let Some(plan) = next.plan {
                self.membership_plan(plan)?;
            }
            if !self.is_start_of_later_month(next.from, next.starts_at) {
                return Err(Refusal::Invalid(Invalid::NextPlanFrom));
            }
        }

        if let Change::Set(next) = change.next_team.0
            && Some(next) != user.next_team.get()
        {
            if let Some(team) = next.team {
                self.team(team)?;
            }
            if !self.is_start_of_later_month(next.from, next.starts_at) {
                return Err(Refusal::Invalid(Invalid::NextTeamFrom));
            }
            if next.is_manager && next.team.is_none() {
                return Err(Refusal::Invalid(Invalid::ManagerWithoutTeam));
            }
        }
        Ok(())
    }

    /// Whether a month is after the current one, and may begin at this time in some time zone.
    fn is_start_of_later_month(&self, month: Month, at: Instant) -> bool {
        let is_near =
            in_utc(month).is_some_and(|utc| utc.starts().as_ms().abs_diff(at.as_ms()) <= DAY_MS);
        month > self.month() && is_near
    }

    pub(super) fn change_next_terms(&mut self, user: &mut User, change: &MembershipChange) {
        if self.needs_dates(user, change.next_team.value().and_then(|next| next.team)) {
            return self.change_next_terms_by_date(user, change);
        }

        if let Some(next) = change.next_plan.new_value()
            && next != user.next_plan.get()
        {
            let first_changed =
                user.next_plan.into_iter().chain(next).map(|terms| terms.from).min();
            self.mark_next_terms(user, first_changed);
            self.store_next_plan(user, next);

            let plan = next.and_then(|next| next.plan);
            let from = next.map(|next| next.from);
            self.note(AccountEvent::NextPlanSet { user: user.id, plan, from });
        }

        if let Some(next) = change.next_team.new_value()
            && next != user.next_team.get()
        {
            let first_changed =
                user.next_team.into_iter().chain(next).map(|terms| terms.from).min();
            self.mark_next_terms(user, first_changed);
            self.store_next_team(user, next);

            let team = next.and_then(|next| next.team);
            let from = next.map(|next| next.from);
            self.note(AccountEvent::NextTeamSet { user: user.id, team, from });
        }
    }

    fn change_next_terms_by_date(&mut self, user: &mut User, change: &MembershipChange) {
        let old_plan = user.upcoming_plan();
        let old_team = (user.upcoming_team(), user.will_manage_next_team());
        self.set_next_terms_by_date(user, change);

        if let Some(next) = change.next_plan.new_value()
            && old_plan != user.upcoming_plan()
        {
            let plan = next.and_then(|next| next.plan);
            let from = next.map(|next| next.from);
            self.note(AccountEvent::NextPlanSet { user: user.id, plan, from });
        }
        if let Some(next) = change.next_team.new_value()
            && old_team != (user.upcoming_team(), user.will_manage_next_team())
        {
            let team = next.and_then(|next| next.team);
            let from = next.map(|next| next.from);
            self.note(AccountEvent::NextTeamSet { user: user.id, team, from });
        }
    }

    fn mark_next_terms(&mut self, user: &User, from: Option<Month>) {
        if user.status != UserStatus::Erased
            && let Some(from) = from
        {
            self.mark_own_new_terms(user.id, from);
            self.retry_waits_of(user.id);
        }
    }

    /// Replaces a user's next plan, with its timer and the plan's count of future members.
    pub(super) fn store_next_plan(&mut self, user: &mut User, next: Option<NextPlan>) {
        let id = user.id.number();
        let timer = |next: NextPlan| Timer { due: next.starts_at, kind: TimerKind::NextPlan, id };

        if let Some(old) = std::mem::replace(&mut *user.next_plan, next) {
            self.disarm(timer(old));
            self.count_plan_members(old.plan, MembershipPlan::lose_future_member);
        }

        if let Some(next) = next {
            self.arm(timer(next));
            self.count_plan_members(next.plan, |plan| *plan.future_members.get_or_insert(0) += 1);
        }
    }

    /// Replaces a user's next team, with its timer and the team's index of future members.
    pub(super) fn store_next_team(&mut self, user: &mut User, next: Option<NextTeam>) {
        let id = user.id.number();
        let timer = |next: NextTeam| Timer { due: next.starts_at, kind: TimerKind::NextTeam, id };

        if let Some(old) = std::mem::replace(&mut *user.next_team, next) {
            self.disarm(timer(old));
            if let Some(team) = old.team {
                keys::FUTURE_MEMBER.remove(self.store, (team, user.id));
            }
        }

        if let Some(next) = next {
            self.arm(timer(next));
            if let Some(team) = next.team {
                keys::FUTURE_MEMBER.insert(self.store, (team, user.id));
            }
        }
    }

    /// Makes a user's next plan the present one.
    pub(in crate::apply) fn begin_next_plan(&mut self, id: UserId) {
        let mut user = keys::USER.get(self.store, id).expect("accounts are never removed");
        let next = user.next_plan.expect("the timer is removed with the next plan");
        self.update_membership(&mut user, |applier, user| {
            applier.store_next_plan(user, None);
            if applier.set_plan_from(user, next.plan, next.from)
                && let Some(last) = next.from.dates().next().and_then(LocalDate::previous)
            {
                applier.end_plan(id, last);
            }
        });
    }

    /// Makes a user's next team the present one.
    pub(in crate::apply) fn begin_next_team(&mut self, id: UserId) {
        let mut user = keys::USER.get(self.store, id).expect("accounts are never removed");
        let next = user.next_team.expect("the timer is removed with the next team");
        self.update_membership(&mut user, |applier, user| {
            applier.store_next_team(user, None);
            applier.set_team_from(user, next.team, next.is_manager.then_some(true), next.from);
        });
    }
}
