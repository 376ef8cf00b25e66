//! Creating, changing and deleting membership plans.

use crate::apply::{Applier, check_version};
use crate::model::{
    AccountEvent, Codes, Grant, Limited, MAX_PLANS, MembershipPlan, Outcome, PlanChange,
    RecordKind, Refusal,
};
use crate::store::keys;
use crate::store::keys::pending_work::{AffectedUsers, PendingWork};
use crate::values::{Added, MembershipPlanId, Month, gate};
use std::collections::BTreeSet;

impl Applier<'_> {
    pub(in crate::apply) fn membership_plan(
        &self,
        id: MembershipPlanId,
    ) -> Result<MembershipPlan, Refusal> {
        keys::MEMBERSHIP_PLAN
            .get(self.store, id)
            .ok_or(Refusal::NotFound(RecordKind::MembershipPlan))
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
            None if all.len() >= MAX_PLANS => return Err(self.full(Limited::Plans, MAX_PLANS)),
            None => MembershipPlan {
                id: MembershipPlanId::assigned(self.stamp.index, self.ordinal()),
                name: change.name.clone().ok_or(Refusal::BadCommand)?,
                spaces: BTreeSet::new(),
                zones: BTreeSet::new(),
                kinds: BTreeSet::new(),
                hours_per_month: None,
                allowances: Added(None),
                charges_guests: Added(None),
                future_members: Added(None),
                members: 0,
                version: 0,
                codes: Added(None),
            },
        };

        check_version(expected_version, old.version)?;
        let mut plan = change.applied_to(old.clone()).map_err(Refusal::Invalid)?;
        if all.iter().any(|other| other.id != plan.id && other.name == plan.name) {
            return Err(Refusal::PlanNameTaken);
        }
        if id.is_some() && plan == old {
            return Ok(Outcome::MembershipPlan(plan));
        }

        plan.version += 1;
        keys::MEMBERSHIP_PLAN.save(self.store, &plan);
        self.note(AccountEvent::PlanSaved { plan: plan.id });

        self.keep_codes(plan.id.number(), old.codes.as_ref(), plan.codes.as_ref());

        // Earlier months keep the old terms, and the members are charged anew by the new ones.
        let is_in_use =
            plan.members > 0 || plan.future_members.is_some() || self.is_default_plan(plan.id);
        let before = Grant::of_plan(&old, self.stamp.format);
        let after = Grant::of_plan(&plan, self.stamp.format);
        let has_new_charges = id.is_some()
            && self.is_enabled(gate::HAS_ALLOWANCES)
            && self.keep_grant(&keys::FORMER_PLAN, plan.id, &before, &after);
        // A member whose plan has ended still has it for the rest of the month.
        let may_be_charged = is_in_use || self.is_enabled(gate::HAS_MEMBERSHIP_DATES);
        if may_be_charged && has_new_charges {
            self.resettle(AffectedUsers::Plan(Some(plan.id)), self.first_month_of_terms(), None);
        }

        if is_in_use && keys::WAIT.list(self.store, None, 1).pop().is_some() {
            self.defer(&PendingWork::PlanChanged { plan: plan.id, after: None });
        }
        Ok(Outcome::MembershipPlan(plan))
    }

    /// Stores the percentages that an Undo takes back, so that earlier bookings keep them.
    pub(super) fn keep_undone_percents(
        &mut self,
        owner: u64,
        undone: Option<&Codes>,
        restored: Option<&Codes>,
    ) {
        let restored = restored.and_then(|codes| codes.percents_off.as_ref());
        if let Some(undone) = undone
            && undone.percents_off.is_some()
            && undone.percents_off.as_ref() != restored
        {
            self.keep_replaced_codes(owner, undone.clone(), None);
        }
    }

    /// Whether it is the default plan now or from the next month.
    fn is_default_plan(&self, id: MembershipPlanId) -> bool {
        let month = self.month();
        let defaults = keys::settings::read(self.store, |settings| {
            [month, Month::LAST].map(|month| settings.default_plan_in(month))
        });
        defaults.contains(&Some(id))
    }

    pub(super) fn delete_plan(&mut self, id: MembershipPlanId) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let plan = self.membership_plan(id)?;
        let members = plan.members + plan.future_members.unwrap_or(0);
        if members > 0 {
            return Err(Refusal::PlanInUse { members });
        }
        if self.is_default_plan(id) {
            return Err(Refusal::PlanIsDefault);
        }

        // The months in which it had members still need its terms.
        if self.is_enabled(gate::HAS_ALLOWANCES) {
            let grant = Grant::of_plan(&plan, self.stamp.format);
            keys::FORMER_PLAN.put(self.store, (id, Month::LAST), &grant);
        }
        if plan.codes.is_some() {
            keys::DELETED_PLAN.put(self.store, id, &plan);
        }
        keys::MEMBERSHIP_PLAN.delete(self.store, id);
        self.note(AccountEvent::PlanDeleted { plan: id });
        self.withdraw_invitations_with(id);
        Ok(Outcome::Done)
    }
}
