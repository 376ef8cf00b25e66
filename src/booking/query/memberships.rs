//! Queries of membership plans, allowances and assigned desks.

use crate::{
    ids::{MembershipPlanId, UserId},
    keys,
    memberships::{allowance, plan::MembershipPlan},
    spaces::layout::Desk,
    statistics::Month,
    store::Store,
};

#[must_use]
pub fn membership_plan(store: &dyn Store, id: MembershipPlanId) -> Option<MembershipPlan> {
    keys::MEMBERSHIP_PLAN.get(store, id)
}

/// All plans, oldest first.
#[must_use]
pub fn membership_plans(store: &dyn Store) -> Vec<MembershipPlan> {
    keys::MEMBERSHIP_PLAN.all(store)
}

#[must_use]
pub fn plan_of_user(store: &dyn Store, user: UserId) -> Option<MembershipPlan> {
    membership_plan(store, keys::USER.get(store, user)?.plan.0?)
}

/// The time that counts against a user's allowance in a local month.
#[must_use]
pub fn booked_in_month_ms(store: &dyn Store, user: UserId, month: Month) -> u64 {
    allowance::booked_ms(store, user, month)
}

#[must_use]
pub fn desks_of_owner(store: &dyn Store, user: UserId) -> Vec<Desk> {
    let desks = keys::DESK_OF_OWNER.all_of(store, user).into_iter();
    desks.filter_map(|id| keys::DESK.get(store, id)).collect()
}
