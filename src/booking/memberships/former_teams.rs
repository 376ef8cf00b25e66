//! The charges to a team that a member has left. Their time stays with that team, and its allowance says how much is overage.

use super::{
    allowance::Unit,
    charged_time::Wanted,
    charges::{AllowanceKey, Charge, Cover, Day, Quantities, Source},
    saved::UNDO_TERMS_WITHIN_MS,
    terms::team_grant,
};
use crate::{
    ids::{TeamId, UserId, index_of},
    keys,
    spaces::desk_kind::DeskKind,
    statistics::Month,
    store::Store,
};
use std::collections::BTreeSet;

/// The allowances that these days are charged to, of other teams than the present one.
fn allowances(days: &[Wanted], present: Option<TeamId>) -> BTreeSet<(TeamId, AllowanceKey)> {
    let charges = days.iter().flat_map(|it| &it.day.charges);
    let former = charges.filter_map(|it| match it.allowance.source {
        Source::Team(team) if Some(team) != present => Some((team, it.allowance)),
        _ => None,
    });
    former.collect()
}

/// Frees a former team from the dates that have not begun. A membership that ended as soon as a mistake is corrected does not pay
/// for the bookings from before it either.
pub(super) fn release(
    store: &dyn Store,
    user: UserId,
    present: Option<TeamId>,
    days: &mut [Wanted],
) {
    for (team, key) in allowances(days, present) {
        let ended = keys::FORMER_MEMBER
            .get(store, (team, user))
            .and_then(|it| it.ended);
        let brief =
            ended.filter(|(it, left_at)| left_at.ms_since(it.joined_at) <= UNDO_TERMS_WITHIN_MS);
        let joined = brief.and_then(|(it, _)| it.joined_index.0).unwrap_or(0);
        for wanted in days.iter_mut().filter(|it| !it.is_restored) {
            if !wanted.has_begun || index_of(wanted.last.number()) < joined {
                wanted.day.charges.retain(|it| it.allowance != key);
            }
        }
    }
}

/// Divides the time again into what the team's amount includes and overage. `own` is the member's part of the stored sums.
pub(super) fn cover(
    store: &dyn Store,
    month: Month,
    present: Option<TeamId>,
    own: &Quantities,
    days: &mut [Wanted],
) {
    for (team, key) in allowances(days, present) {
        let granted = team_grant(store, team, month).map_or_else(Vec::new, |it| it.allowances);
        let Some(allowance) = granted
            .iter()
            .find(|it| AllowanceKey::of(key.source, it) == key)
        else {
            continue;
        };
        let included = |sum: &Quantities| sum.get(&(key, Cover::Included)).copied().unwrap_or(0);
        let all = keys::TEAM_MONTH
            .get(store, (month, team))
            .unwrap_or_default();
        let of_others = included(&all).saturating_sub(included(own));
        let mut left = allowance
            .quantity()
            .unwrap_or(u32::MAX)
            .saturating_sub(of_others);
        let beyond = if allowance.overage {
            Cover::Overage
        } else {
            Cover::Excess
        };
        for wanted in days.iter_mut() {
            cover_day(&mut wanted.day, key, &mut left, beyond);
        }
    }
}

fn cover_day(day: &mut Day, allowance: AllowanceKey, left: &mut u32, beyond: Cover) {
    let (own, others): (Vec<Charge>, _) =
        day.charges.iter().partition(|it| it.allowance == allowance);
    let pays_day = allowance.unit == Unit::Days && !own.is_empty() && *left > 0;
    *left -= u32::from(pays_day);
    day.charges.clear();
    for kind in DeskKind::ALL {
        let all: u16 = own
            .iter()
            .filter(|it| it.kind == kind)
            .map(|it| it.minutes)
            .sum();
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
        let charges = covers.map(|(cover, minutes)| Charge {
            allowance,
            cover,
            kind,
            minutes,
        });
        day.charges
            .extend(charges.into_iter().filter(|it| it.minutes > 0));
    }
    day.charges.extend(others);
}
