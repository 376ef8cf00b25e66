//! Charging a month afresh.
//!
//! This is needed after its plan or the days of its teams have changed, or because an allowance is
//! only for some of its dates.
//!
//! No earlier charge counts, so the result does not depend on when anything was entered.

use super::days::standing;
use crate::model::{
    AllowanceSource, Available, Charge, Cover, DayCharges, DaysOfMonth, DeskKind, MonthAllowances,
    Pass, Period, SettledMonth, Terms,
};
use crate::rules::memberships::charged_time::DayToCharge;
use crate::store::{Store, keys};
use crate::values::ids::index_of;
use crate::values::{Month, UserId, gate};

/// Whether dates decide a month, and it was charged under another plan or other teams.
pub(crate) fn applies(
    store: &dyn Store,
    (user, month): (UserId, Month),
    stored: Option<&SettledMonth>,
    terms: &Terms,
    days: &[DayCharges],
    format: u32,
) -> bool {
    if !gate::HAS_MEMBERSHIP_DATES.is_enabled(format) {
        return false;
    }
    if keys::USER.get(store, user).is_none_or(|account| account.dates_in(month).is_none()) {
        return false;
    }

    let is_of_other_team = |source| match source {
        AllowanceSource::Team(paying) => terms.teams().all(|(team, ..)| team != paying),
        _ => false,
    };
    let mut charges = days.iter().flat_map(|day| &day.charges);
    stored.is_none_or(|settled| !settled.terms.has_dates_of(terms))
        || charges.any(|charge| is_of_other_team(charge.allowance.source))
}

/// Gives back all charges, except those to a pass that was removed. Each day may then spend the
/// passes that the member had on it.
pub(crate) fn release(budget: &mut MonthAllowances, days: &mut [DayToCharge], passes: &[Pass]) {
    for wanted in days.iter_mut().filter(|wanted| !wanted.is_restored) {
        let day = &mut wanted.day;

        // A past day that was charged before knows which of its minutes were imported.
        for kind in DeskKind::ALL {
            if day.minutes(kind) == 0 || !wanted.is_over {
                day.pass_minutes[kind as usize] = wanted.minutes[kind as usize];
            }
        }
        let in_hand = passes.iter().filter(|pass| pass.created_at <= wanted.booked_until);
        let newest = in_hand.map(|pass| index_of(pass.id.number())).max();
        day.booked_index = day.booked_index.max(newest.unwrap_or(0));

        budget.release(day, |_, charge| match charge.allowance.source {
            AllowanceSource::Pass(id) => passes.iter().all(|pass| pass.id != id),
            _ => false,
        });
        wanted.is_over = false;
    }
}

/// Whether a team pays for only a part of the month, or a pass with a first date is valid on one of
/// its booked days.
pub(crate) fn has_dated_allowance(budget: &MonthAllowances, days: &[DayToCharge]) -> bool {
    let is_valid = |pass: &Available| {
        let period = Period { from: pass.covers_from, until: pass.expires_on };
        period.from.is_some() && days.iter().any(|wanted| period.contains(wanted.day.date))
    };
    budget.0.iter().any(|available| available.days != DaysOfMonth::ALL || is_valid(available))
}

/// Charges all days in an order that follows from their dates alone. The plan can pay for any date,
/// so it first pays for those that nothing else could.
pub(crate) fn charge_afresh(budget: &mut MonthAllowances, days: &mut [DayToCharge], terms: &Terms) {
    let mut open = Vec::from_iter(days.iter_mut().filter(|wanted| !wanted.is_restored));
    open.sort_by_key(|wanted| (wanted.day.date, wanted.day.person));

    for wanted in &mut open {
        let standing = standing(terms, wanted);
        budget.release(&mut wanted.day, |budget, charge| {
            budget.is_final(charge, standing) && !is_of_dated_pass(budget, charge)
        });
    }

    let mut without_plan = MonthAllowances(budget.0.clone());
    for available in &mut without_plan.0 {
        if available.key.source == AllowanceSource::Plan {
            available.left = 0;
        }
    }
    let (spare, needy): (Vec<_>, Vec<_>) = open.into_iter().partition(|wanted| {
        let mut day = wanted.day.clone();
        without_plan.charge(&mut day, wanted.minutes, standing(terms, wanted));
        day.charges.iter().all(|charge| charge.cover == Cover::Included)
    });

    for wanted in needy.into_iter().chain(spare) {
        let standing = standing(terms, wanted);
        budget.charge(&mut wanted.day, wanted.minutes, standing);
    }
}

fn is_of_dated_pass(budget: &MonthAllowances, charge: &Charge) -> bool {
    let mut dated = budget.0.iter().filter(|available| available.covers_from.is_some());
    dated.any(|pass| pass.key == charge.allowance)
}
