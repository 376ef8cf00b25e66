//! The charges to a team that a member has left.
//!
//! Their time stays with that team, and its allowance says how much is overage.

use super::{Occasion, SettlementCause, days};
use crate::model::{
    AllowanceKey, AllowanceSource, Charge, Cover, DayCharges, DeskKind, MonthAllowances,
    Quantities, Terms, UNDO_TERMS_WITHIN_MS, Unit,
};
use crate::rules::memberships::charged_time::DayToCharge;
use crate::rules::memberships::settlement;
use crate::rules::memberships::terms::team_grant;
use crate::store::{Store, keys};
use crate::values::ids::index_of;
use crate::values::{Instant, Month, TeamId, UserId};
use std::collections::BTreeSet;

/// The teams that a member has left in a month.
pub(super) struct FormerTeams<'a> {
    pub(super) user: UserId,
    pub(super) month: Month,
    /// Each team, and when the member left it.
    pub(super) left: &'a [(TeamId, Instant)],
    /// The member's charges before this settlement.
    pub(super) charged: &'a Quantities,
}

impl FormerTeams<'_> {
    /// As [`days::charge_all`], and leaves these teams the time that is theirs.
    pub(super) fn charge_all(
        &self,
        store: &dyn Store,
        budget: &mut MonthAllowances,
        days: &mut [DayToCharge],
        terms: &Terms,
        occasion: Occasion<'_>,
    ) {
        let Occasion { stamp, cause, .. } = occasion;
        if cause == SettlementCause::NewTerms {
            release(store, (self.user, self.month), terms.team, stamp.now, days);
        }

        let has_late_time =
            charge_late(store, self.month, self.left, (terms, budget), days, occasion);
        days::charge_all(budget, days, terms, cause, stamp);

        if has_late_time || !matches!(cause, SettlementCause::Booked(_)) {
            cover(store, self.month, terms.team, self.charged, days);
        }
    }
}

/// The allowances that these days are charged to, of other teams than the present one.
fn former_allowances(
    days: &[DayToCharge],
    present: Option<TeamId>,
) -> BTreeSet<(TeamId, AllowanceKey)> {
    let charges = days.iter().flat_map(|wanted| &wanted.day.charges);
    let former = charges.filter_map(|charge| match charge.allowance.source {
        AllowanceSource::Team(team) if Some(team) != present => Some((team, charge.allowance)),
        _ => None,
    });
    former.collect()
}

/// Frees a former team from the dates that have not begun. A membership that lasted at most
/// [`UNDO_TERMS_WITHIN_MS`] counts as a mistake, and does not pay for the bookings from before it
/// either, unless an earlier membership did.
fn release(
    store: &dyn Store,
    (user, month): (UserId, Month),
    present: Option<TeamId>,
    now: Instant,
    days: &mut [DayToCharge],
) {
    for (team, key) in former_allowances(days, present) {
        let ended = keys::FORMER_MEMBER.get(store, (team, user)).and_then(|former| former.ended);
        let mistaken_join_index = ended
            .filter(|(membership, left_at)| {
                left_at.ms_since(membership.joined_at) <= UNDO_TERMS_WITHIN_MS
            })
            .and_then(|(membership, _)| membership.joined_index.get());
        let left_teams = keys::LEFT_TEAMS.get(store, (month, user)).unwrap_or_default();

        for wanted in days.iter_mut().filter(|wanted| !wanted.is_restored) {
            let was_member =
                left_teams.iter().any(|(id, left_at)| *id == team && wanted.begins <= *left_at);
            let is_from_before =
                mistaken_join_index.is_some_and(|index| index_of(wanted.last.number()) < index);
            if wanted.begins > now || (is_from_before && !was_member) {
                wanted.day.charges.retain(|charge| charge.allowance != key);
            }
        }
    }
}

/// Charges time that is added afterwards, by the booking of this log index, to the team that the
/// member was in then. Returns whether there is any.
fn charge_late(
    store: &dyn Store,
    month: Month,
    left_teams: &[(TeamId, Instant)],
    (terms, budget): (&Terms, &mut MonthAllowances),
    days: &mut [DayToCharge],
    Occasion { stamp, cause, .. }: Occasion<'_>,
) -> bool {
    let index = match cause {
        SettlementCause::Booked(index) => index,
        SettlementCause::Other => stamp.index,
        _ => return false,
    };

    let mut has_any = false;
    for wanted in days.iter_mut().filter(|wanted| !wanted.is_restored) {
        let Some(&(team, _)) =
            left_teams.iter().find(|(_, left_at)| wanted.booked_until <= *left_at)
        else {
            continue;
        };
        let booked_indexes = index_of(wanted.first.number())..=index_of(wanted.last.number());
        if Some(team) == terms.team || !booked_indexes.contains(&index) {
            continue;
        }

        let former_terms = Terms {
            team: Some(team),
            team_allowances: team_grant(store, team, month)
                .map_or_default(|grant| grant.allowances),
            ..terms.clone()
        };
        let mut former_budget = with_former_team(store, month, &former_terms, budget);
        let before = wanted.day.charges.clone();
        days::charge_all(
            &mut former_budget,
            std::slice::from_mut(wanted),
            &former_terms,
            cause,
            stamp,
        );

        // The old charges are put back, so that `replace` carries the difference into the present
        // budget.
        let after = std::mem::replace(&mut wanted.day.charges, before);
        budget.replace(&mut wanted.day, after);
        has_any = true;
    }
    has_any
}

/// A budget with the plan and the passes as they are now, and between them the team of
/// `former_terms` in place of the present one.
fn with_former_team(
    store: &dyn Store,
    month: Month,
    former_terms: &Terms,
    present: &MonthAllowances,
) -> MonthAllowances {
    let mut budget = settlement::budget(store, month, former_terms, &[], &Quantities::new());
    budget.0.retain(|available| available.key.source != AllowanceSource::Plan);

    let plan_and_passes = present
        .0
        .iter()
        .filter(|available| !matches!(available.key.source, AllowanceSource::Team(_)));
    budget.0.extend(plan_and_passes.cloned());

    // The sort is stable, so the passes stay in order of expiry.
    budget.0.sort_by_key(|available| match available.key.source {
        AllowanceSource::Plan => 0,
        AllowanceSource::Team(_) => 1,
        _ => 2,
    });
    budget
}

/// Divides the time again into what the team's amount includes and overage. `own` is the member's
/// part of the stored sums.
fn cover(
    store: &dyn Store,
    month: Month,
    present: Option<TeamId>,
    own: &Quantities,
    days: &mut [DayToCharge],
) {
    for (team, key) in former_allowances(days, present) {
        let granted = team_grant(store, team, month).map_or_default(|grant| grant.allowances);
        let Some(allowance) =
            granted.iter().find(|allowance| AllowanceKey::of(key.source, allowance) == key)
        else {
            continue;
        };

        // The member can have what the colleagues have not used.
        let included = |sum: &Quantities| sum.get(&(key, Cover::Included)).copied().unwrap_or(0);
        let all = keys::TEAM_MONTH.get(store, (month, team)).unwrap_or_default();
        let of_others = included(&all).saturating_sub(included(own));
        let mut left = allowance.quantity().unwrap_or(u32::MAX).saturating_sub(of_others);

        let beyond = if allowance.overage { Cover::Overage } else { Cover::Excess };
        for wanted in days.iter_mut() {
            cover_day(&mut wanted.day, key, &mut left, beyond);
        }
    }
}

/// Divides one day's charges to an allowance: they are included as far as `left` reaches, and get
/// the cover `beyond` after that.
fn cover_day(day: &mut DayCharges, allowance: AllowanceKey, left: &mut u32, beyond: Cover) {
    let (own, others): (Vec<Charge>, _) =
        day.charges.iter().partition(|charge| charge.allowance == allowance);
    let pays_day = allowance.unit == Unit::Days && !own.is_empty() && *left > 0;
    *left -= u32::from(pays_day);

    day.charges.clear();
    for kind in DeskKind::ALL {
        let all: u16 =
            own.iter().filter(|charge| charge.kind == kind).map(|charge| charge.minutes).sum();
        let included = match allowance.unit {
            Unit::Days if pays_day => all,
            Unit::Days => 0,
            Unit::Hours => {
                let included = all.min(u16::try_from(*left).unwrap_or(u16::MAX));
                *left -= u32::from(included);
                included
            }
        };

        let covers = [(Cover::Included, included), (beyond, all - included)];
        let charges = covers.map(|(cover, minutes)| Charge { allowance, cover, kind, minutes });
        day.charges.extend(charges.into_iter().filter(|charge| charge.minutes > 0));
    }
    day.charges.extend(others);
}
