//! Restoring the [saved charges](crate::model::memberships::saved) for an Undo.

use crate::model::{MinutesByKind, MonthAllowances, SavedDay, Terms};
use crate::rules::memberships::charged_time::DayToCharge;

/// Gives back their former charges to the days that have the same bookings and terms as then, as
/// far as the allowances have room. Returns whether the whole month is as it was.
pub(crate) fn restore(
    budget: &mut MonthAllowances,
    days: &mut [DayToCharge],
    terms: &Terms,
    saved: &[SavedDay],
) -> bool {
    // All days that may be restored give back what they have first, so that their former charges
    // find room.
    let mut found = Vec::new();
    for (at, wanted) in days.iter_mut().enumerate() {
        let former = saved.iter().find(|former| {
            (former.day.date, former.day.person, former.minutes)
                == (wanted.day.date, wanted.day.person, wanted.minutes)
                && former.terms == *terms
        });
        if let Some(former) = former {
            found.push((at, former, wanted.day.charges.clone()));
        }

        // A day without bookings needs no charges.
        wanted.is_restored = wanted.minutes == MinutesByKind::default();
        if former.is_some() || wanted.is_restored {
            budget.replace(&mut wanted.day, Vec::new());
        }
    }
    let is_complete = found.len() == saved.len();

    for (at, former, present) in found {
        let wanted = &mut days[at];
        wanted.is_restored = budget.has_room(&former.day.charges, &present, &former.removed_passes);
        if wanted.is_restored {
            budget.replace(&mut wanted.day, former.day.charges.clone());
            wanted.day = former.day.clone();
        } else {
            budget.replace(&mut wanted.day, present);
        }
    }

    is_complete && days.iter().all(|wanted| wanted.is_restored)
}
