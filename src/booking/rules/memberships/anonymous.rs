//! What a member's month keeps of its anonymous bookings, so that its statement stays the same.
//!
//! While the month has other bookings, it keeps the times, because a waiver or an import settles
//! the month again. With its last booking, they and the charged dates are reduced to sums.

use super::charged_time::parts;
use super::month;
use super::settlement::records::delete_record;
use crate::model::{ChargedPart, CountedBooking, DayCharges, DeskKind, Sums, Unit, Used};
use crate::rules::statements::amounts;
use crate::rules::statements::price_book::PriceBook;
use crate::store::{Store, StoreMut, keys};
use crate::values::{Added, Instant, MINUTE_MS, Month, Stamp, UserId, gate};

impl Sums {
    /// The figures of the stored sums, the charges and the bookings together.
    pub(crate) fn of_month(
        store: &dyn Store,
        user: UserId,
        month: Month,
        now: Instant,
        format: u32,
    ) -> Sums {
        let sums = keys::ANONYMOUS_SUMS.get(store, (month, user)).unwrap_or_default();
        let days = keys::CHARGED_DAY.all_of(store, (month, user));
        let parts = parts(bookings(store, user, month, format), month, format);
        sums.with(&parts, &days, now)
    }

    /// These figures, and those of some charged parts with their charges.
    pub(crate) fn with(self, parts: &[ChargedPart], days: &[DayCharges], now: Instant) -> Sums {
        let mut sums = self;

        for kind in DeskKind::ALL {
            for of_guests in [false, true] {
                let is_counted = |part: &&ChargedPart| {
                    (part.booking.kind, part.booking.is_guest) == (kind, of_guests)
                };
                let counted = parts.iter().filter(is_counted);
                let booked_ms: u64 = counted.clone().map(ChargedPart::charged_ms).sum();
                let held = counted.filter(|part| part.booking.released_index.is_none());
                let held_ms: u64 = held.map(ChargedPart::charged_ms).sum();
                let charged: u64 = days
                    .iter()
                    .filter(|day| (day.person > 0) == of_guests)
                    .map(|day| u64::from(day.minutes(kind)))
                    .sum();

                // A no-show counts only against an allowance.
                let uncharged = (booked_ms / MINUTE_MS).saturating_sub(charged);
                sums.uncharged[kind as usize][usize::from(of_guests)] +=
                    uncharged.min(held_ms / MINUTE_MS);
            }
        }

        sums.used.absorb(&Used::of(parts, now));
        sums.add_charges(days);
        sums
    }
}

/// Whether a month is reduced to sums that have days charged for a kind. The sums do not say which
/// dates those are.
pub(crate) fn hides_paid_dates(
    store: &dyn Store,
    user: UserId,
    month: Month,
    kind: DeskKind,
) -> bool {
    let sums = keys::ANONYMOUS_SUMS.get(store, (month, user));
    sums.is_some_and(|sums| {
        sums.charges.keys().any(|(key, _)| key.unit == Unit::Days && key.kinds.includes(kind))
    })
}

/// As [`month::bookings`], with the anonymous ones that are not reduced to sums yet.
pub(crate) fn bookings(
    store: &dyn Store,
    user: UserId,
    month: Month,
    format: u32,
) -> Vec<CountedBooking> {
    let mut all = month::bookings(store, user, month, format);
    if gate::KEEPS_ANONYMOUS_CHARGES.is_enabled(format) {
        all.extend(keys::ANONYMOUS_BOOKING.all_of(store, (month, user)));
    }
    all
}

/// Keeps a charged booking that has just become anonymous in its user's month.
pub(crate) fn keep(
    store: &mut dyn StoreMut,
    user: UserId,
    month: Month,
    booked: &CountedBooking,
    stamp: Stamp,
) {
    let key = (month, user);
    keys::ANONYMOUS_BOOKING.put(store, (key, booked.id), booked);

    // With the month's last booking, the times and the charged dates are reduced to sums.
    if month::bookings(store, user, month, stamp.format).is_empty() {
        let mut sums = Sums::of_month(store, user, month, stamp.now, stamp.format);
        keep_amounts(store, (user, month), stamp.index, &mut sums);
        keys::ANONYMOUS_SUMS.put_unless_default(store, key, &sums);
        keys::ANONYMOUS_BOOKING.delete_all_of(store, key);
        for record in keys::CHARGED_DAY.all_of(store, key) {
            delete_record(store, user, month, &record);
        }

        if let Some(mut settled) = keys::SETTLED_MONTH.get(store, key)
            && settled.summary.take().is_some()
        {
            keys::SETTLED_MONTH.put(store, key, &settled);
        }
    }
}

/// Keeps what the charges cost the member and their teams, because the sums name no booking by
/// which to price them.
fn keep_amounts(
    store: &mut dyn StoreMut,
    (user, month): (UserId, Month),
    index: u64,
    sums: &mut Sums,
) {
    let Some(prices) = PriceBook::of(store, month) else {
        return;
    };
    let records = keys::CHARGED_DAY.all_of(store, (month, user));
    let (own, of_teams) = amounts::by_invoice(&prices, user, &records);

    let mut paid = sums.paid.take().unwrap_or_default();
    paid.absorb(own.stored_at(index));
    sums.paid = Added((!paid.0.is_empty()).then_some(paid));

    for (team, added) in of_teams {
        let mut paid = keys::ANONYMOUS_TEAM_OVERAGE.get(store, (month, team)).unwrap_or_default();
        paid.absorb(added.stored_at(index));
        keys::ANONYMOUS_TEAM_OVERAGE.put(store, (month, team), &paid);
    }
}
