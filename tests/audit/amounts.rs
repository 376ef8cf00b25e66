//! Audits what each booking costs, by settling its month once more and from nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::slice;

use mesto_booking::model::{Booking, Unit};
use mesto_booking::rules::memberships::balance::charges;
use mesto_booking::rules::memberships::settlement::audit::{settle_again, settle_from_nothing};
use mesto_booking::rules::statements::amounts::{BookingCost, cost_of};
use mesto_booking::values::{BookingId, LocalDate, Month, UserId};
use mesto_booking::{MemoryStore, Stamp, View};

/// An outside customer's bookings have no stored charges: they are priced at each read.
pub(super) fn check(
    store: &MemoryStore,
    bookings: &BTreeMap<BookingId, Booking>,
    stamp: Stamp,
) -> Result<(), String> {
    let of_members: Vec<&Booking> = bookings.values().filter(|it| !it.is_anonymous()).collect();
    let all_dates = of_members.iter().copied().flat_map(dates);
    let months: BTreeSet<_> = all_dates.map(|(user, date)| (user, Month::of(date))).collect();

    let mut again = store.clone();
    let mut from_nothing = store.clone();
    for (user, month) in months {
        settle_again(&mut again, user, month, stamp);
        settle_from_nothing(&mut from_nothing, user, month, stamp);

        let stored = charges(store, user, month);
        let again = charges(&again, user, month);
        if stored != again {
            return Err(format!(
                "{user} has used {stored:?} in {month}, and {again:?} if settled again"
            ));
        }
    }

    let cost = |store: &MemoryStore, booking: &Booking| {
        let view = View { store, now: stamp.now, format: stamp.format };
        cost_of(view, slice::from_ref(booking)).unwrap_or_default()
    };
    let is_settled = again == *store;

    let mut costs = Vec::new();
    for booking in of_members {
        let stored = cost(store, booking);
        let again = if is_settled { stored.clone() } else { cost(&again, booking) };
        if stored != again {
            return Err(format!("{} costs {stored:?}, and {again:?} if settled again", booking.id));
        }
        costs.push((booking, stored, cost(&from_nothing, booking)));
    }

    // A booking keeps the included time that it has, and no later pass pays for it. So which dates
    // are covered depends on their history, as members expect. The prices of the others do not.
    let other_cover = costs.iter().filter(|(_, stored, anew)| included(stored) != included(anew));
    let other_cover: BTreeSet<_> = other_cover.flat_map(|(booking, ..)| dates(booking)).collect();
    for (booking, stored, anew) in costs {
        let has_other_cover = dates(booking).any(|date| other_cover.contains(&date));
        if stored.amount != anew.amount && !has_other_cover && !keeps_lower_day(&stored, &anew) {
            return Err(format!("{} costs {stored:?}, and {anew:?} from nothing", booking.id));
        }
    }
    Ok(())
}

/// The dates that a member pays for. A change that waits is charged at its approved place.
fn dates(booking: &Booking) -> impl Iterator<Item = (UserId, LocalDate)> {
    let places = [Some(booking.clone()), booking.as_approved()].into_iter().flatten();
    let days = places.flat_map(|place| place.local.days(place.paid_for()));
    days.map(|(date, _)| (booking.user, date))
}

fn included(cost: &BookingCost) -> (u32, u32, bool) {
    (cost.included_minutes, cost.included_days, cost.uses_pass)
}

/// A day keeps its lower price when the booking that first had it goes.
fn keeps_lower_day(stored: &BookingCost, anew: &BookingCost) -> bool {
    let days = |cost: &BookingCost| -> i64 {
        cost.paid.iter().filter(|paid| paid.unit == Unit::Days).map(|paid| paid.quantity).sum()
    };
    stored.amount < anew.amount && days(stored) > 0 && days(stored) == days(anew)
}
