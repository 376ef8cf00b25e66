//! Settlement as format 8 decides it, and the months that it leaves behind.
//!
//! Format 8 is released, so these functions must not change. It keeps nothing of an anonymous
//! booking, and so cannot work its month out again: it freezes the month's charges instead.

use super::days::charge_all;
use super::{
    Occasion, Settlement, budget, days_of, saved, store_days, store_terms, terms_to_charge,
    update_sums,
};
use crate::model::memberships::charges::quantities;
use crate::model::{Booking, CountedBooking, SettledMonth};
use crate::rules::memberships::anonymous::bookings;
use crate::rules::memberships::month;
use crate::store::{StoreMut, keys};
use crate::values::{Month, UserId, gate};

/// As [`super::settle`], while the cluster has format 8.
pub(super) fn settle(
    store: &mut dyn StoreMut,
    (user, month): (UserId, Month),
    Occasion { stamp, cause, saved }: Occasion<'_>,
    edit: &dyn Fn(&mut Vec<CountedBooking>),
) -> Settlement {
    let stored = keys::SETTLED_MONTH.get(store, (month, user));
    if stored.as_ref().is_some_and(|settled| settled.is_frozen) {
        return Settlement::default();
    }

    let terms = terms_to_charge(store, (user, month), stored.as_ref(), cause);
    if stored.is_none() && !terms.has_allowances() && saved.is_empty() {
        return Settlement::default();
    }

    let old = keys::CHARGED_DAY.all_of(store, (month, user));
    let mut days = days_of(store, (user, month), &terms, &old, stamp, edit);
    let before = quantities(&old);
    let passes = keys::PASS.all_of(store, user);
    let mut budget = budget(store, month, &terms, &passes, &before);

    let is_restored = !saved.is_empty() && saved::restore(&mut budget, &mut days, &terms, saved);
    if !is_restored {
        charge_all(&mut budget, &mut days, &terms, cause, stamp);
    }

    store_days(store, (user, month), &old, &days);
    let after = quantities(days.iter().map(|wanted| &wanted.day));
    let has_charges = !after.is_empty();
    store_terms(store, (user, month), stored.as_ref(), has_charges.then_some(terms), None);

    let settlement = Settlement { before, after, has_new_records: false };
    update_sums(store, month, passes, &settlement, stamp.format);
    settlement
}

/// Freezes the months of a booking that has become anonymous. A month's charges are deleted with
/// its last booking.
pub(crate) fn freeze(store: &mut dyn StoreMut, booking: &Booking) {
    let user = booking.user;
    for month in CountedBooking::from(booking).months() {
        let Some(settled) = keys::SETTLED_MONTH.get(store, (month, user)) else {
            continue;
        };

        if month::bookings(store, user, month, gate::HAS_ALLOWANCES.format()).is_empty() {
            for day in keys::CHARGED_DAY.all_of(store, (month, user)) {
                keys::CHARGED_DAY.delete(store, ((month, user), (day.date, day.person)));
            }
            keys::SETTLED_MONTH.delete(store, (month, user));
        } else if !settled.is_frozen {
            let frozen = SettledMonth { is_frozen: true, ..settled };
            keys::SETTLED_MONTH.put(store, (month, user), &frozen);
        }
    }
}

/// Reads a month's record for a later format, and unfreezes the month if it is frozen.
pub(super) fn read_unfrozen(
    store: &mut dyn StoreMut,
    (user, month): (UserId, Month),
    format: u32,
) -> Option<SettledMonth> {
    let mut settled = keys::SETTLED_MONTH.get(store, (month, user))?;
    if settled.is_frozen {
        unfreeze(store, user, month, &mut settled, format);
    }
    Some(settled)
}

/// Makes a month that format 8 has frozen fit to be settled: the dates without a booking are
/// reduced to sums.
fn unfreeze(
    store: &mut dyn StoreMut,
    user: UserId,
    month: Month,
    settled: &mut SettledMonth,
    format: u32,
) {
    let key = (month, user);
    let bookings = bookings(store, user, month, format);
    let mut days = keys::CHARGED_DAY.all_of(store, key);
    days.retain(|day| {
        !bookings
            .iter()
            .flat_map(|booking| booking.days_in(month))
            .any(|(date, _)| date == day.date)
    });

    let mut sums = keys::ANONYMOUS_SUMS.get(store, key).unwrap_or_default();
    sums.add_charges(&days);
    keys::ANONYMOUS_SUMS.put_unless_default(store, key, &sums);
    for day in days {
        keys::CHARGED_DAY.delete(store, (key, (day.date, day.person)));
    }

    settled.is_frozen = false;
    keys::SETTLED_MONTH.put(store, key, settled);
}
