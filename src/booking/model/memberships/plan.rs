//! Membership plans: which desks a member may book, and how much each month.

use super::allowance::{self, Allowance};
use crate::model::{Codes, CodesChange, Desk, DeskKind, Invalid};
use crate::values::{Added, AddedFlag, Change, HOUR_MS, MembershipPlanId, Name, SpaceId, ZoneId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The most plans of a cluster. They fit one page of a list.
pub const MAX_PLANS: usize = 100;
/// The most spaces that a plan lists, and the most zones.
pub const MAX_PLAN_PLACES: usize = 200;
/// The largest monthly allowance.
pub const MAX_HOURS_PER_MONTH: u16 = 9_999;

/// A membership plan. A desk must match each of its lists; an empty list matches every desk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MembershipPlan {
    pub id: MembershipPlanId,
    /// Unique among plans.
    pub name: Name,
    /// A removed space stays in the list, so that a removal never widens a plan. The same holds for
    /// zones.
    pub spaces: BTreeSet<SpaceId>,
    pub zones: BTreeSet<ZoneId>,
    pub kinds: BTreeSet<DeskKind>,
    /// A cap for all spaces and kinds together, which no team, pass or overage lifts; `None` is
    /// unlimited.
    pub hours_per_month: Option<u16>,
    /// Never empty if it is set.
    pub allowances: Added<8, Vec<Allowance>>,
    /// Set if a guest's booking is charged to the allowances of its host.
    pub charges_guests: AddedFlag<8>,
    /// How many users have it as their next plan; never 0 if it is set.
    pub future_members: Added<8, u32>,
    /// How many users have the plan.
    pub members: u32,
    /// Counts changes of everything but the numbers of members, from 1.
    pub version: u32,
    pub codes: Added<10, Codes>,
}

impl MembershipPlan {
    pub(crate) fn lose_future_member(&mut self) {
        let left = self.future_members.map(|count| count - 1);
        self.future_members = Added(left.filter(|count| *count > 0));
    }

    pub fn allowances(&self) -> &[Allowance] {
        self.allowances.as_deref().unwrap_or_default()
    }

    /// Whether a desk matches its lists.
    pub fn includes(&self, desk: &Desk) -> bool {
        let in_zones = desk.zone.is_some_and(|zone| self.zones.contains(&zone));
        (self.spaces.is_empty() || self.spaces.contains(&desk.space))
            && (self.zones.is_empty() || in_zones)
            && (self.kinds.is_empty() || self.kinds.contains(&desk.kind()))
    }

    /// Returns the monthly allowance that remains after `booked_ms`, or `None` if there is no
    /// limit.
    pub fn left_ms(&self, booked_ms: u64) -> Option<u64> {
        let allowance_ms = u64::from(self.hours_per_month?) * HOUR_MS;
        Some(allowance_ms.saturating_sub(booked_ms))
    }
}

/// Changes to a plan. A field that is `None` or `Keep` stays as it is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanChange {
    pub name: Option<Name>,
    pub spaces: Option<BTreeSet<SpaceId>>,
    pub zones: Option<BTreeSet<ZoneId>>,
    pub kinds: Option<BTreeSet<DeskKind>>,
    pub hours_per_month: Change<u16>,
    pub allowances: Added<8, Vec<Allowance>>,
    pub charges_guests: Added<8, bool>,
    pub codes: Added<10, CodesChange>,
}

impl PlanChange {
    /// The plan after the change, with its old version.
    pub(crate) fn applied_to(self, plan: MembershipPlan) -> Result<MembershipPlan, Invalid> {
        let plan = MembershipPlan {
            name: self.name.unwrap_or(plan.name),
            spaces: self.spaces.unwrap_or(plan.spaces),
            zones: self.zones.unwrap_or(plan.zones),
            kinds: self.kinds.unwrap_or(plan.kinds),
            hours_per_month: self.hours_per_month.applied_to(plan.hours_per_month),
            allowances: Added(
                self.allowances
                    .into_inner()
                    .or(plan.allowances.into_inner())
                    .filter(|allowances| !allowances.is_empty()),
            ),
            charges_guests: self
                .charges_guests
                .map_or(plan.charges_guests, |on| Added(on.then_some(()))),
            codes: Added(
                self.codes.into_inner().unwrap_or_default().applied_to(plan.codes.into_inner()),
            ),
            ..plan
        };

        allowance::validate(plan.allowances())?;
        let mut named = plan.allowances().iter().flat_map(|allowance| allowance.kinds.listed());
        if !plan.kinds.is_empty() && named.any(|kind| !plan.kinds.contains(&kind)) {
            return Err(Invalid::AllowanceOutsidePlan);
        }
        if plan.spaces.len().max(plan.zones.len()) > MAX_PLAN_PLACES {
            return Err(Invalid::PlanPlaces);
        }
        if plan.hours_per_month > Some(MAX_HOURS_PER_MONTH) {
            return Err(Invalid::HoursPerMonth);
        }
        Ok(plan)
    }
}
