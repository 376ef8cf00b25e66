//! Finds the passes that matter in a month, without reading those that a regular has used up.
//!
//! A pass is kept for good, because an earlier month may be settled again. So a member with many
//! gets a list of those that are in use, which each new pass renews.

use std::collections::BTreeSet;

use crate::model::Pass;
use crate::model::memberships::pass::PassesInUse;
use crate::store::{Store, StoreMut, View, keys};
use crate::values::{DAY_MS, Instant, Month, PassId, Since, Stamp, UserId, gate};

/// So few passes are read faster than a list of them.
const FEW_PASSES: usize = 32;

/// A member's passes, oldest first. Those that cannot matter in the month may be left out.
pub(crate) fn of_month(store: &dyn Store, user: UserId, month: Month, format: u32) -> Vec<Pass> {
    if !gate::RAISES_LIMITS.is_enabled(format) {
        return keys::PASS.all_of(store, user);
    }

    let oldest = keys::PASS.list_of(store, user, None, FEW_PASSES + 1);
    if oldest.len() <= FEW_PASSES {
        return oldest;
    }

    match keys::PASSES_IN_USE.get(store, user).filter(|list| list.from <= month) {
        Some(list) => list.ids.iter().filter_map(|id| keys::PASS.get(store, (user, *id))).collect(),
        None => keys::PASS.all_of(store, user),
    }
}

/// The number of a member's passes that count towards their limit.
pub(crate) fn count(store: &dyn Store, user: UserId, stamp: Stamp) -> usize {
    let yesterday = yesterday(stamp);
    let mut passes = of_month(store, user, Month::in_utc_at(yesterday), stamp.format);

    if gate::RAISES_LIMITS.is_enabled(stamp.format) {
        let day = yesterday.day().number();
        passes.retain(|pass| {
            !pass.is_spent() && pass.expires_on.is_none_or(|last| day <= last.days_since_epoch())
        });
    }
    passes.len()
}

/// Call this once a pass is stored. It renews the list of its member, if they need one.
pub(crate) fn list_new(store: &mut dyn StoreMut, new: &Pass, stamp: Stamp) {
    if !gate::RAISES_LIMITS.is_enabled(stamp.format) {
        return;
    }

    let user = new.user;
    let from = Month::in_utc_at(yesterday(stamp));
    let passes = of_month(store, user, from, stamp.format);
    if passes.len() <= FEW_PASSES && keys::PASSES_IN_USE.get(store, user).is_none() {
        return;
    }

    // A settlement takes a pass that it does not find for one that was removed.
    let mut ids = charged_from(store, user, from, stamp);
    ids.insert(new.id);

    // A spent pass may still permit overage.
    for pass in passes {
        let has_expired = pass.expires_on.is_some_and(|last| Month::of(last) < from);
        if !has_expired && (!pass.is_spent() || pass.allowance.overage) {
            ids.insert(pass.id);
        }
    }
    keys::PASSES_IN_USE.put(store, user, &PassesInUse { since: Since, from, ids });
}

/// Call this when a spent pass gets time back.
pub(crate) fn list_again(store: &mut dyn StoreMut, pass: &Pass, format: u32) {
    if gate::RAISES_LIMITS.is_enabled(format)
        && let Some(mut list) = keys::PASSES_IN_USE.get(store, pass.user)
        && list.ids.insert(pass.id)
    {
        keys::PASSES_IN_USE.put(store, pass.user, &list);
    }
}

/// The passes that have charges in the months from `first` on.
fn charged_from(store: &dyn Store, user: UserId, first: Month, stamp: Stamp) -> BTreeSet<PassId> {
    let view = View { store, now: stamp.now, format: stamp.format };
    let months = super::month::booked_months(view, user, first).into_iter();
    let days = months.flat_map(|month| keys::CHARGED_DAY.all_of(store, (month, user)));
    days.flat_map(|day| day.charges).filter_map(|charge| charge.allowance.source.pass()).collect()
}

/// Every earlier date has ended in all time zones.
fn yesterday(stamp: Stamp) -> Instant {
    stamp.now.minus_ms(DAY_MS)
}
