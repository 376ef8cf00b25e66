//! Creating, changing and deleting membership plans, and giving one to a user.

use crate::{
    accounts::{account::User, identity::Identity},
    apply::{Entry, check_version, full},
    format::Added,
    ids::MembershipPlanId,
    keys::{self, pending_work::PendingWork},
    memberships::plan::{MAX_PLANS, MembershipPlan, PlanChange},
    reply::{Kind, Outcome, Refusal},
};
use std::collections::BTreeSet;

impl Entry<'_> {
    pub(in crate::apply) fn membership_plan(
        &self,
        id: MembershipPlanId,
    ) -> Result<MembershipPlan, Refusal> {
        keys::MEMBERSHIP_PLAN
            .get(self.store, id)
            .ok_or(Refusal::NotFound(Kind::MembershipPlan))
    }

    pub(super) fn save_plan(
        &mut self,
        id: Option<MembershipPlanId>,
        change: PlanChange,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let all = keys::MEMBERSHIP_PLAN.all(self.store);
        let old = match id {
            Some(id) => self.membership_plan(id)?,
            None if all.len() >= MAX_PLANS => return Err(full(MAX_PLANS)),
            None => MembershipPlan {
                id: MembershipPlanId::assigned(self.stamp.index, self.ordinal()),
                name: change.name.clone().ok_or(Refusal::BadCommand)?,
                spaces: BTreeSet::new(),
                zones: BTreeSet::new(),
                kinds: BTreeSet::new(),
                hours_per_month: None,
                members: 0,
                version: 0,
            },
        };
        check_version(expected_version, old.version)?;
        let mut plan = change.applied_to(old.clone()).map_err(Refusal::Invalid)?;
        if all
            .iter()
            .any(|it| it.id != plan.id && it.name == plan.name)
        {
            return Err(Refusal::PlanNameTaken);
        }
        if id.is_none() || plan != old {
            plan.version += 1;
            keys::MEMBERSHIP_PLAN.save(self.store, &plan);
            self.note(Identity::PlanSaved { plan: plan.id });
            if plan.members > 0 && keys::WAIT.list(self.store, None, 1).pop().is_some() {
                let (plan, after) = (plan.id, None);
                self.defer(&PendingWork::PlanChanged { plan, after });
            }
        }
        Ok(Outcome::MembershipPlan(plan))
    }

    pub(super) fn delete_plan(&mut self, id: MembershipPlanId) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let members = self.membership_plan(id)?.members;
        if members > 0 {
            return Err(Refusal::PlanInUse { members });
        }
        keys::MEMBERSHIP_PLAN.delete(self.store, id);
        self.note(Identity::PlanDeleted { plan: id });
        Ok(Outcome::Done)
    }

    /// Gives a user a plan that exists, or none. Returns whether that is a change; the caller saves the account.
    pub(in crate::apply) fn set_plan(
        &mut self,
        user: &mut User,
        plan: Option<MembershipPlanId>,
    ) -> bool {
        let old = std::mem::replace(&mut user.plan, Added(plan)).0;
        if old == plan {
            return false;
        }
        self.count_members(old, |members| members - 1);
        self.count_members(plan, |members| members + 1);
        let user = user.id;
        self.note(Identity::PlanSet { user, plan });
        // The new plan may allow a desk for which the user was skipped.
        let waits = keys::WAIT_OF_USER
            .all_entries_of(self.store, user)
            .into_iter();
        self.promotion.resolved.extend(waits.map(|(wait, _)| wait));
        true
    }

    fn count_members(&mut self, plan: Option<MembershipPlanId>, change: fn(u32) -> u32) {
        if let Some(id) = plan {
            let plan = self.membership_plan(id);
            let mut plan = plan.expect("a plan with members is not deleted");
            plan.members = change(plan.members);
            keys::MEMBERSHIP_PLAN.save(self.store, &plan);
        }
    }
}
