//! The charges to a team that a member has left. Their time stays with that team, and its allowance says how much is overage.

use super::{
    allowance::Unit,
    charged_time::DayToCharge,
    charges::{
        AllowanceKey, AllowanceSource, Charge, Cover, DayCharges, MonthAllowances, Quantities,
    },
    saved::UNDO_TERMS_WITHIN_MS,
    settlement::{self, Occasion, SettlementCause},
    terms::{Terms, team_grant},
};
use crate::{
    ids::{TeamId, UserId, index_of},
    instant::Instant,
    keys,
    spaces::desk_kind::DeskKind,
    statistics::Month,
    store::Store,
};
use std::collections::BTreeSet;

/// The allowances that these days are charged to, of other teams than the present one.
fn allowances(days: &[DayToCharge], present: Option<TeamId>) -> BTreeSet<(TeamId, AllowanceKey)> {
    let charges = days.iter().flat_map(|it| &it.day.charges);
    let former = charges.filter_map(|it| match it.allowance.source {
        AllowanceSource::Team(team) if Some(team) != present => Some((team, it.allowance)),
        _ => None,
    });
    former.collect()
}

/// Frees a former team from the dates that have not begun. A membership that ended as soon as a mistake is corrected does not pay
/// for the bookings from before it either, unless an earlier membership did.
pub(super) fn release(
    store: &dyn Store,
    (user, month): (UserId, Month),
    present: Option<TeamId>,
    now: Instant,
    days: &mut [DayToCharge],
) {
    for (team, key) in allowances(days, present) {
        let ended = keys::FORMER_MEMBER.get(store, (team, user)).and_then(|it| it.ended);
        let brief =
            ended.filter(|(it, left_at)| left_at.ms_since(it.joined_at) <= UNDO_TERMS_WITHIN_MS);
        let joined = brief.and_then(|(it, _)| it.joined_index.get()).unwrap_or(0);
        let left = keys::LEFT_TEAMS.get(store, (month, user)).unwrap_or_default();
        for wanted in days.iter_mut().filter(|it| !it.is_restored) {
            let was_member = left.iter().any(|(it, at)| *it == team && wanted.begins <= *at);
            if wanted.begins > now || index_of(wanted.last.number()) < joined && !was_member {
                wanted.day.charges.retain(|it| it.allowance != key);
            }
        }
    }
}

/// Charges time that is added afterwards, by the booking of this log index, to the team that the member was in then. Returns whether
/// there is any.
pub(super) fn charge_late(
    store: &dyn Store,
    month: Month,
    left: &[(TeamId, Instant)],
    (terms, budget): (&Terms, &mut MonthAllowances),
    days: &mut [DayToCharge],
    Occasion { stamp, cause, .. }: Occasion<'_>,
) -> bool {
    let index = match cause {
        SettlementCause::Booked(index) => index,
        SettlementCause::Other => stamp.index,
        SettlementCause::NewTerms | SettlementCause::Refund => return false,
    };
    let mut has_any = false;
    for wanted in days.iter_mut().filter(|it| !it.is_restored) {
        let indexes = index_of(wanted.first.number())..=index_of(wanted.last.number());
        let then = left.iter().find(|(_, at)| wanted.booked_until <= *at);
        let Some((team, _)) =
            then.filter(|(it, _)| Some(*it) != terms.team && indexes.contains(&index))
        else {
            continue;
        };
        let terms = Terms {
            team: Some(*team),
            team_allowances: team_grant(store, *team, month)
                .map_or_else(Vec::new, |it| it.allowances),
            ..terms.clone()
        };
        // The plan and the passes are as they are now, and the team takes the present one's place between them.
        let mut then = settlement::budget(store, month, &terms, &[], &Quantities::new());
        then.0.retain(|it| it.key.source != AllowanceSource::Plan);
        let others =
            budget.0.iter().filter(|it| !matches!(it.key.source, AllowanceSource::Team(_)));
        then.0.extend(others.cloned());
        then.0.sort_by_key(|it| match it.key.source {
            AllowanceSource::Plan => 0,
            AllowanceSource::Team(_) => 1,
            AllowanceSource::Pass(_) => 2,
        });
        let before = wanted.day.charges.clone();
        settlement::charge_all(&mut then, std::slice::from_mut(wanted), &terms, cause, stamp);
        let after = std::mem::replace(&mut wanted.day.charges, before);
        budget.replace(&mut wanted.day, after);
        has_any = true;
    }
    has_any
}

/// Divides the time again into what the team's amount includes and overage. `own` is the member's part of the stored sums.
pub(super) fn cover(
    store: &dyn Store,
    month: Month,
    present: Option<TeamId>,
    own: &Quantities,
    days: &mut [DayToCharge],
) {
    for (team, key) in allowances(days, present) {
        let granted = team_grant(store, team, month).map_or_else(Vec::new, |it| it.allowances);
        let Some(allowance) = granted.iter().find(|it| AllowanceKey::of(key.source, it) == key)
        else {
            continue;
        };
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

fn cover_day(day: &mut DayCharges, allowance: AllowanceKey, left: &mut u32, beyond: Cover) {
    let (own, others): (Vec<Charge>, _) =
        day.charges.iter().partition(|it| it.allowance == allowance);
    let pays_day = allowance.unit == Unit::Days && !own.is_empty() && *left > 0;
    *left -= u32::from(pays_day);
    day.charges.clear();
    for kind in DeskKind::ALL {
        let all: u16 = own.iter().filter(|it| it.kind == kind).map(|it| it.minutes).sum();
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
        day.charges.extend(charges.into_iter().filter(|it| it.minutes > 0));
    }
    day.charges.extend(others);
}
