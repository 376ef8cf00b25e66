//! Changing a user's plan, next plan and team, and the default plan: see [`crate::memberships::terms`].

use crate::{
    accounts::{
        account::{User, UserStatus},
        identity::Identity,
    },
    apply::Entry,
    format::{self, Added},
    ids::{MembershipPlanId, UserId},
    instant::DAY_MS,
    keys::{
        self,
        pending_work::Affected,
        timer::{Timer, TimerKind},
    },
    memberships::{
        month::in_utc,
        plan::MembershipPlan,
        terms::{MembershipChange, NextPlan},
    },
    reply::{Invalid, Refusal},
    statistics::Month,
};

impl Entry<'_> {
    /// The earliest month whose terms can still change.
    pub(super) fn month(&self) -> Month {
        let now = self.now();
        let possible =
            Month::in_utc_at(now.minus_ms(DAY_MS))..=Month::in_utc_at(now.plus_ms(DAY_MS));
        let proposed = self.proposed_month.filter(|it| possible.contains(it));
        proposed.unwrap_or_else(|| Month::in_utc_at(now))
    }

    /// Call this before a user's plan or team changes from a month on.
    pub(super) fn begin_new_terms(&mut self, user: &User, from: Month) {
        if format::has_allowances(self.stamp.format) {
            let former = (user.plan.0, user.team());
            keys::FORMER_MEMBERSHIP.keep_before(self.store, user.id, from, &former);
        }
        // The last month of an erased account is still to be invoiced by its terms.
        if user.status != UserStatus::Erased {
            self.mark_new_terms(user.id, from);
        }
        // The new terms may allow a desk for which the user was skipped.
        self.retry_waits_of(user.id);
    }

    /// Gives a user a plan that exists, or none. Returns whether that is a change; the caller saves the account.
    pub(in crate::apply) fn set_plan(
        &mut self,
        user: &mut User,
        plan: Option<MembershipPlanId>,
    ) -> bool {
        self.set_plan_from(user, plan, self.month())
    }

    fn set_plan_from(
        &mut self,
        user: &mut User,
        plan: Option<MembershipPlanId>,
        from: Month,
    ) -> bool {
        let old = user.plan.0;
        if old == plan {
            return false;
        }
        self.begin_new_terms(user, from);
        user.plan = Added(plan);
        self.change_plan(old, |it| it.members -= 1);
        self.change_plan(plan, |it| it.members += 1);
        self.note(Identity::PlanSet {
            user: user.id,
            plan,
        });
        true
    }

    fn change_plan(&mut self, plan: Option<MembershipPlanId>, change: fn(&mut MembershipPlan)) {
        if let Some(id) = plan {
            let mut plan = self
                .membership_plan(id)
                .expect("a plan with members is not deleted");
            change(&mut plan);
            keys::MEMBERSHIP_PLAN.save(self.store, &plan);
        }
    }

    pub(in crate::apply) fn check_membership(
        &self,
        user: &User,
        change: &MembershipChange,
    ) -> Result<(), Refusal> {
        let team = change.team.unwrap_or(user.team());
        team.map(|team| self.team(team)).transpose()?;
        if change.manages_team == Some(true) && team.is_none() {
            return Err(Refusal::Invalid(Invalid::ManagerWithoutTeam));
        }
        let Some(Some(next)) = change.next_plan.filter(|it| *it != user.next_plan.0) else {
            return Ok(());
        };
        next.plan
            .map(|plan| self.membership_plan(plan))
            .transpose()?;
        let is_near =
            |utc: crate::Interval| utc.starts().as_ms().abs_diff(next.starts_at.as_ms()) <= DAY_MS;
        if next.from <= self.month() || !in_utc(next.from).is_some_and(is_near) {
            return Err(Refusal::Invalid(Invalid::NextPlanFrom));
        }
        Ok(())
    }

    /// Makes a change that [`Self::check_membership`] has accepted. The caller saves the account.
    pub(in crate::apply) fn change_membership(
        &mut self,
        user: &mut User,
        change: &MembershipChange,
    ) {
        self.set_team(
            user,
            change.team.unwrap_or(user.team()),
            change.manages_team,
        );
        let Some(next) = change.next_plan.filter(|it| *it != user.next_plan.0) else {
            return;
        };
        let months = user.next_plan.0.into_iter().chain(next).map(|it| it.from);
        if let Some(from) = months.min().filter(|_| user.status != UserStatus::Erased) {
            self.mark_new_terms(user.id, from);
            self.retry_waits_of(user.id);
        }
        self.store_next_plan(user, next);
        self.note(Identity::NextPlanSet {
            user: user.id,
            plan: next.and_then(|it| it.plan),
            from: next.map(|it| it.from),
        });
    }

    fn store_next_plan(&mut self, user: &mut User, next: Option<NextPlan>) {
        let id = user.id.number();
        let timer = |next: NextPlan| Timer {
            due: next.starts_at,
            kind: TimerKind::NextPlan,
            id,
        };
        if let Some(old) = std::mem::replace(&mut user.next_plan.0, next) {
            self.disarm(timer(old));
            self.change_plan(old.plan, |it| {
                it.future_members.0 = it
                    .future_members
                    .0
                    .map(|count| count - 1)
                    .filter(|count| *count > 0);
            });
        }
        if let Some(next) = next {
            self.arm(timer(next));
            self.change_plan(next.plan, |it| *it.future_members.0.get_or_insert(0) += 1);
        }
    }

    /// Makes a user's next plan the present one.
    pub(in crate::apply) fn begin_next_plan(&mut self, id: UserId) {
        let mut user = keys::USER
            .get(self.store, id)
            .expect("accounts are never removed");
        let next = user
            .next_plan
            .0
            .expect("the timer is removed with the next plan");
        self.store_next_plan(&mut user, None);
        self.set_plan_from(&mut user, next.plan, next.from);
        self.save_user(&mut user);
    }

    /// Call this once the settings have another default plan.
    pub(in crate::apply) fn default_plan_changed(&mut self, old: Option<MembershipPlanId>) {
        let month = self.month();
        keys::FORMER_MEMBERSHIP.keep_before(self.store, UserId::NOBODY, month, &(old, None));
        self.resettle(Affected::Plan(None), month, None);
        self.retry_waits_later(None);
    }
}
