//! Membership plans, by id, so oldest first.
//!
//! Key: `0x7c`, plan 8. Value: [`MembershipPlan`].

use crate::{
    ids::MembershipPlanId,
    memberships::plan::{MAX_PLANS, MembershipPlan},
    store::{Order, Store, StoreMut},
};

const KIND: u8 = 0x7c;

fn key(id: MembershipPlanId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: MembershipPlanId) -> Option<MembershipPlan> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, plan: &MembershipPlan) {
    super::put(store, &key(plan.id), plan);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: MembershipPlanId) {
    store.delete(&key(id));
}

pub(crate) fn all(store: &dyn Store) -> Vec<MembershipPlan> {
    let pairs = store.scan(&[KIND], &super::after(&[KIND]), Order::Ascending, MAX_PLANS);
    let plans = pairs.iter().map(|(key, value)| super::read(key, value));
    plans.collect()
}
