//! Quotes: what a booking or a change adds to the invoices. `max_amount` is checked against them.

use std::collections::BTreeSet;

use super::amounts::{
    BookingCost, MemberPrices, cost_of, month_amount, payer_months, prices_in, records_near,
};
use super::undecided::WaitingChanges;
use crate::model::{Booking, CountedBooking, Payer, Pricing};
use crate::rules::memberships::balance::{PROPOSED, Proposal};
use crate::rules::memberships::settlement::added::has_only_grown;
use crate::store::scratch_store::ScratchStore;
use crate::store::{Store, View, keys};
use crate::values::{Added, Amount, Currency, Month};

/// What a new or changed booking would cost.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Quote {
    /// The whole of the bookings afterwards.
    pub cost: BookingCost,
    /// How much more is invoiced than before. It is negative if a change makes them cheaper.
    pub added: Amount,
    /// The part of `added` that depends on how staff decide on other changes.
    pub undecided: Amount,
}

impl Quote {
    /// Whether the bookings cost nothing, and change no invoice.
    pub fn is_free(&self) -> bool {
        self.cost.amount == Amount::ZERO && self.added == Amount::ZERO
    }

    /// The quote for the bookings of both.
    #[must_use]
    pub fn plus(mut self, other: Quote) -> Quote {
        self.cost.absorb(other.cost);
        self.added = self.added.plus(other.added);
        self.undecided = self.undecided.plus(other.undecided);
        self
    }

    #[must_use]
    pub(crate) fn with_undecided(self, undecided: Amount) -> Quote {
        Quote { added: self.added.plus(undecided), undecided, ..self }
    }
}

/// The quote for the bookings that a command has made or changed between two states.
pub(crate) fn quote(before: View<'_>, after: View<'_>, bookings: &[Booking]) -> Option<Quote> {
    let (added, _) = added_at_once(before, after, bookings)?;
    let quote = Quote { cost: cost_of(after, bookings)?, added, undecided: Amount::ZERO };
    Some(quote.with_undecided(added_by_decisions(before, after, bookings)))
}

impl Proposal<'_> {
    /// `None` as in [`cost_of`].
    pub(crate) fn quote(&self, store: &dyn Store) -> Option<Quote> {
        Some(self.quote_at_once(store)?.with_undecided(self.added_by_decisions(store)))
    }

    /// As [`Self::quote`], while the member's other changes still wait.
    pub(crate) fn quote_at_once(&self, store: &dyn Store) -> Option<Quote> {
        Pricing::get(store).filter(|pricing| pricing.has_prices)?;
        let mut scratch = ScratchStore::over(store);
        let months = self.settle(&mut scratch);
        let before = View { store, now: self.now, format: self.format };
        let after = View { store: &scratch, ..before };

        let payer = Payer::Member(self.user);
        let only = self.added.first().filter(|_| self.added.len() == 1);
        let mut quote = None::<Quote>;
        for (month, _) in months {
            let Some(prices) = prices_in(after, month) else {
                continue;
            };
            let Quote { cost, added, .. } = quote.get_or_insert_default();
            cost.currency = prices.currency();

            let member = MemberPrices::new(&prices, self.user);
            let earlier_amount = cost.amount;
            for record in records_near(after.store, (month, self.user), only) {
                let id = record.booking.as_ref().map(|booking| booking.id);
                if self.added.iter().any(|booking| Some(booking.id) == id) {
                    cost.add_record(&member, &record);
                }
            }
            cost.paid_by.get_or_insert(payer);

            let amount = |view| month_amount(view, payer, month).unwrap_or_default().0;
            let is_new = self.replaced.is_none()
                && only.is_some_and(|new| has_only_grown(after.store, (month, self.user), new.id));
            *added = if is_new {
                added.plus(cost.amount).minus(earlier_amount)
            } else {
                added.plus(amount(after)).minus(amount(before))
            };
        }
        quote
    }

    /// See [`Quote::undecided`].
    pub(crate) fn added_by_decisions(&self, store: &dyn Store) -> Amount {
        let before = View { store, now: self.now, format: self.format };
        let own: Vec<_> = self.replaced.iter().map(|booking| booking.id).collect();

        let stored = own.iter().filter_map(|id| keys::BOOKING.get(store, *id));
        let places =
            stored.flat_map(|booking| booking.as_counted()).chain(self.added.iter().copied());
        let months: BTreeSet<Month> = places.flat_map(|place| place.months()).collect();

        let waiting = months
            .into_iter()
            .filter_map(|month| WaitingChanges::beside(store, (self.user, month), &own));
        waiting.map(|changes| changes.added_by(before, self)).sum()
    }
}

/// Whether a booking costs more than it would with the prices, the codes and the weight of an earlier
/// log index.
pub(crate) fn costs_more_than_at(view: View<'_>, booking: &Booking, index: u64) -> bool {
    let amount = cost_of(view, std::slice::from_ref(booking)).map(|cost| cost.amount);
    let Some(amount) = amount.filter(|amount| *amount > Amount::ZERO) else {
        return false;
    };

    // Under another id, it keeps nothing of how it is priced now.
    let present = CountedBooking::from(booking);
    let mut former =
        CountedBooking { id: PROPOSED, earlier_price_index: Added(Some(index)), ..present };
    let replaced = keys::REPLACED_CODES.list_of(view.store, booking.desk.number(), Some(index), 1);
    if let Some(replaced) = replaced.first() {
        former.charge_percent = Added(replaced.charge_percent);
    }

    let View { store, now, format } = view;
    let proposal =
        Proposal { user: booking.user, replaced: Some(present), added: &[former], now, format };
    proposal.quote_at_once(store).is_some_and(|quote| quote.cost.amount < amount)
}

/// [`Quote::added`], without the work for the rest of a quote.
pub(crate) fn added_amount(
    before: View<'_>,
    after: View<'_>,
    bookings: &[Booking],
) -> Option<(Amount, Currency)> {
    let (added, currency) = added_at_once(before, after, bookings)?;
    Some((added.plus(added_by_decisions(before, after, bookings)), currency))
}

/// See [`Quote::undecided`].
pub(crate) fn added_by_decisions(
    before: View<'_>,
    after: View<'_>,
    bookings: &[Booking],
) -> Amount {
    let own: Vec<_> = bookings.iter().map(|booking| booking.id).collect();
    let former: Vec<Booking> =
        own.iter().filter_map(|id| keys::BOOKING.get(before.store, *id)).collect();
    let mut months = payer_months(after, bookings);
    months.extend(payer_months(before, &former));

    let quoted: Vec<_> = bookings.iter().map(CountedBooking::from).collect();
    let waiting = months.into_iter().filter_map(|(payer, month)| match payer {
        Payer::Member(user) => WaitingChanges::beside(before.store, (user, month), &own),
        _ => None,
    });
    waiting.map(|changes| changes.added(before, after, &quoted, &|_| {})).sum()
}

/// How much more the payers of these bookings owe in `after` than in `before`. It is negative if a
/// change makes them cheaper. `None` as in [`cost_of`].
fn added_at_once(
    before: View<'_>,
    after: View<'_>,
    bookings: &[Booking],
) -> Option<(Amount, Currency)> {
    // A booking that has moved also leaves a month.
    let ids = bookings.iter().map(|booking| booking.id);
    let former: Vec<Booking> = ids.filter_map(|id| keys::BOOKING.get(before.store, id)).collect();
    let mut months = payer_months(after, bookings);

    // New bookings that have changed no other charge add just what they cost.
    let has_only_grown = |(payer, month): &(Payer, Month)| match (payer, bookings.first()) {
        (Payer::Member(user), Some(new)) => has_only_grown(after.store, (*month, *user), new.id),
        _ => false,
    };
    if former.is_empty() && months.iter().all(has_only_grown) {
        return cost_of(after, bookings).map(|cost| (cost.amount, cost.currency));
    }

    let payers: BTreeSet<Payer> = months.iter().map(|(payer, _)| *payer).collect();
    months.extend(
        payer_months(before, &former).into_iter().filter(|(payer, _)| payers.contains(payer)),
    );

    let mut added = None;
    for (payer, month) in months {
        let Some((new, currency)) = month_amount(after, payer, month) else {
            continue;
        };
        let old = month_amount(before, payer, month).map_or(Amount::ZERO, |(amount, _)| amount);
        let (sum, _) = added.get_or_insert((Amount::ZERO, currency));
        *sum = sum.plus(new).minus(old);
    }
    added
}
