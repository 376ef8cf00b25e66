//! Finds the bookings from before format 13 whose amount today's rules would not give.

use std::collections::{BTreeMap, BTreeSet};

use super::amounts::{MemberPrices, prices_in};
use super::customer::{self, SoldTime};
use super::price_book::PriceBook;
use crate::model::{Booking, ClosedMonths, CountedBooking, Payer};
use crate::rules::memberships::access::is_shut_out;
use crate::rules::memberships::settlement::{self, Occasion, SettlementCause};
use crate::store::scratch_store::ScratchStore;
use crate::store::{Store, View, keys};
use crate::values::{Added, Amount, BookingId, CustomerId, Month, Stamp, UserId, gate};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeptPrice {
    pub booking: Booking,
    pub payer: Payer,
    pub amount: Amount,
    /// What it would cost under the present rules.
    pub usual_amount: Amount,
}

type Amounts = BTreeMap<BookingId, Amount>;

/// Those of an open month, oldest first for each payer.
pub fn kept_prices(view: View<'_>, month: Month) -> Vec<KeptPrice> {
    let is_open = !ClosedMonths::get(view.store).has(month);
    let Some(prices) = prices_in(view, month) else {
        return Vec::new();
    };
    if !is_open || !gate::HAS_ONE_PRICE.is_enabled(view.format) {
        return Vec::new();
    }

    let mut all = Vec::new();
    for (user, settled) in keys::SETTLED_MONTH.all_entries_of(view.store, month) {
        if settled.summary.as_ref().is_none_or(|summary| summary.has_older_bookings) {
            all.extend(of_member(view, &prices, user));
        }
    }

    let mut customers = keys::BOOKING_OF_CUSTOMER.all_of(view.store, month);
    customers.dedup();
    all.extend(customers.into_iter().flat_map(|id| of_customer(view, &prices, id)));
    all
}

fn of_member(view: View<'_>, prices: &PriceBook<'_>, user: UserId) -> Vec<KeptPrice> {
    let stamp = Stamp { index: u64::MAX, now: view.now, format: view.format };
    let occasion = Occasion { stamp, cause: SettlementCause::Other, saved: &[] };
    let mut scratch = ScratchStore::over(view.store);
    let settled = settlement::settle(&mut scratch, (user, prices.month), occasion, &|bookings| {
        for booking in bookings.iter_mut().filter(|booking| booking.has_one_price.is_none()) {
            bring_under_present_rules(view, booking);
        }
    });
    if !settled.has_new_records {
        return Vec::new();
    }

    let kept = member_amounts(view.store, prices, user);
    differences(view.store, Payer::Member(user), &kept, &member_amounts(&scratch, prices, user))
}

fn bring_under_present_rules(view: View<'_>, booking: &mut CountedBooking) {
    booking.has_one_price = Added(Some(()));

    // Guests were not told apart then, so each counts as one more.
    booking.same_guest_as = Added(booking.is_guest.then_some(booking.id));
    if booking.interval.starts() > view.now
        && keys::BOOKING
            .get(view.store, booking.id)
            .is_some_and(|stored| is_shut_out(view, &stored))
    {
        booking.is_shut_out = Added(Some(()));
    }
}

fn member_amounts(store: &dyn Store, prices: &PriceBook<'_>, user: UserId) -> Amounts {
    let member = MemberPrices::new(prices, user);
    let records = keys::CHARGED_DAY.all_of(store, (prices.month, user));
    by_booking(records.iter().filter_map(|record| {
        let (_, sum) = member.paid_use(record)?;
        Some((record.booking.as_ref()?.id, sum.amount))
    }))
}

fn of_customer(view: View<'_>, prices: &PriceBook<'_>, id: CustomerId) -> Vec<KeptPrice> {
    let mut bookings = customer::bookings_of(view.store, id, prices.month);
    if bookings.iter().all(|booking| booking.has_one_price.is_some()) {
        return Vec::new();
    }

    let kept = customer_amounts(&customer::sold_time_of(view, prices, &bookings));
    for booking in &mut bookings {
        booking.has_one_price = Added(Some(()));
    }
    let usual = customer_amounts(&customer::sold_time_of(view, prices, &bookings));
    differences(view.store, Payer::Customer(id), &kept, &usual)
}

fn customer_amounts(sold: &[SoldTime]) -> Amounts {
    by_booking(sold.iter().map(|sold| (sold.part.booking.id, sold.sum.amount)))
}

fn by_booking(amounts: impl Iterator<Item = (BookingId, Amount)>) -> Amounts {
    let mut sums = Amounts::new();
    for (id, amount) in amounts {
        let sum = sums.entry(id).or_default();
        *sum = sum.plus(amount);
    }
    sums
}

fn differences(store: &dyn Store, payer: Payer, kept: &Amounts, usual: &Amounts) -> Vec<KeptPrice> {
    let mut all = Vec::new();
    let ids: BTreeSet<&BookingId> = kept.keys().chain(usual.keys()).collect();
    for id in ids {
        let amount = kept.get(id).copied().unwrap_or_default();
        let usual_amount = usual.get(id).copied().unwrap_or_default();
        if amount != usual_amount
            && let Some(booking) = keys::BOOKING.get(store, id)
            && booking.has_one_price.is_none()
        {
            all.push(KeptPrice { booking, payer, amount, usual_amount });
        }
    }
    all
}
