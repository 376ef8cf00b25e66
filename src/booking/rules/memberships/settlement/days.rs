//! Charging the days of a month to its allowances, in order. Nothing here reads the store.

use super::{SettlementCause, new_dates};
use crate::model::{AllowanceSource, DayStanding, DeskKind, MinutesByKind, MonthAllowances, Terms};
use crate::rules::memberships::charged_time::DayToCharge;
use crate::values::{Stamp, gate};

/// Charges the days of a month to a budget.
///
/// Days that lose time give it back first, so that a moved booking finds what it had. Then the days
/// that gain time are charged, and then the others move to what has become free.
pub(super) fn charge_all(
    budget: &mut MonthAllowances,
    days: &mut [DayToCharge],
    terms: &Terms,
    cause: SettlementCause,
    stamp: Stamp,
) {
    let charge = |budget: &mut MonthAllowances, wanted: &mut DayToCharge| {
        let standing = standing(terms, wanted);
        budget.charge(&mut wanted.day, wanted.minutes, standing);
    };
    let is_undone_in_part = days.iter().any(|wanted| wanted.is_restored);

    let mut shrunk = Vec::new();
    let mut grown = Vec::new();
    for (at, wanted) in days.iter_mut().enumerate().filter(|(_, wanted)| !wanted.is_restored) {
        match update_pass_minutes(budget, wanted, terms, cause) {
            TimeChange::Grown => grown.push(at),
            TimeChange::Shrunk => shrunk.push(at),
            TimeChange::Same => {}
        }
        if cause == SettlementCause::NewTerms {
            release_for_new_terms(budget, wanted, terms, stamp);
        }
    }

    if new_dates::has_dated_allowance(budget, days) {
        return new_dates::charge_afresh(budget, days, terms);
    }

    // Under new terms, every day is charged in the last step.
    let left_before = Vec::from_iter(budget.0.iter().map(|available| available.left));
    if cause != SettlementCause::NewTerms {
        for &at in shrunk.iter().chain(&grown) {
            charge(budget, &mut days[at]);
        }
    }

    let has_freed =
        budget.0.iter().zip(left_before).any(|(available, before)| available.left > before);
    if has_freed
        || !shrunk.is_empty()
        || is_undone_in_part
        || matches!(cause, SettlementCause::NewTerms | SettlementCause::Refund)
    {
        // Days with a pass come last, so that the plan covers overage before it frees a pass. The
        // second round uses what the first freed.
        days.sort_by_key(|wanted| {
            (wanted.day.spends_a_pass(), cause == SettlementCause::NewTerms && !wanted.is_over)
        });
        for _round in 0..2 {
            for wanted in days.iter_mut() {
                charge(budget, wanted);
            }
        }
    }
}

pub(super) fn standing(terms: &Terms, wanted: &DayToCharge) -> DayStanding {
    DayStanding {
        team: terms.team,
        has_teams_by_day: terms.teams_by_day.is_some(),
        is_over: wanted.is_over,
    }
}

/// How a day's booked minutes differ from its charged ones.
enum TimeChange {
    /// A kind that an allowance limits has gained minutes, whatever the others have lost.
    Grown,
    Shrunk,
    Same,
}

/// Compares a day's bookings with its charges, and updates the minutes that may spend passes.
fn update_pass_minutes(
    budget: &MonthAllowances,
    wanted: &mut DayToCharge,
    terms: &Terms,
    cause: SettlementCause,
) -> TimeChange {
    let DayToCharge { day, minutes, .. } = wanted;
    let has_new_pass = budget.has_pass_after(day.booked_index);
    let on_passes = DeskKind::ALL.map(|kind| day.minutes_on_passes(kind));

    let mut shrinks = false;
    let mut grows = false;
    for kind in DeskKind::ALL {
        let old = day.minutes(kind);
        let new = minutes[kind as usize];
        let added = if terms.limits(kind, day.date) { new.saturating_sub(old) } else { 0 };

        if added > 0
            && let SettlementCause::Booked(index) = cause
        {
            // A new pass pays for the added time, and not for the day's earlier overage.
            if has_new_pass && !grows {
                day.pass_minutes = on_passes;
            }
            day.pass_minutes[kind as usize] = day.pass_minutes[kind as usize].saturating_add(added);
            day.booked_index = day.booked_index.max(index);
        }
        day.pass_minutes[kind as usize] = new.min(day.pass_minutes[kind as usize]);

        shrinks |= new < old;
        grows |= added > 0;
    }

    if grows {
        TimeChange::Grown
    } else if shrinks {
        TimeChange::Shrunk
    } else {
        TimeChange::Same
    }
}

/// Gives back a day's charges to the plan and the present team, and decides whether it may spend
/// passes under the new terms.
fn release_for_new_terms(
    budget: &mut MonthAllowances,
    wanted: &mut DayToCharge,
    terms: &Terms,
    stamp: Stamp,
) {
    let standing = standing(terms, wanted);
    let DayToCharge { day, minutes, .. } = wanted;
    if gate::CHARGES_BY_DATE.is_enabled(stamp.format) && !standing.is_over {
        // The member did not agree to overage for this day, so any pass in hand pays first.
        day.pass_minutes = *minutes;
        day.booked_index = stamp.index;
    } else if !day.had_pass {
        day.pass_minutes = MinutesByKind::default();
    }

    budget.release(day, |budget, charge| {
        let is_of_pass = matches!(charge.allowance.source, AllowanceSource::Pass(_));
        is_of_pass || budget.is_final(charge, standing)
    });
}
