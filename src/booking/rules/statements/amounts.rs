//! The amounts of bookings, in a month that is [priced by booking](crate::model::Pricing).
//!
//! Statements, the amount on a booking and the check of `max_amount` all come from here.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use super::customer;
use super::price_book::PriceBook;
use super::time_price::{Agreed, TimePrice, TimeToPrice};
use crate::model::statements::uses::{PaidUses, UseKey, UseSum};
use crate::model::{
    Booking, CountedBooking, Cover, DayCharges, Item, Line, Payer, Pricing, Tariff, Terms, Unit,
};
use crate::rules::memberships::balance::{PROPOSED, Proposal};
use crate::rules::memberships::by_day::PayersByDay;
use crate::rules::memberships::settlement::added::has_only_grown;
use crate::rules::memberships::settlement::{self, overage};
use crate::store::scratch_store::ScratchStore;
use crate::store::{Order, Store, View, keys};
use crate::values::{Added, Amount, BookingId, Currency, LocalDate, Month, Since, TeamId, UserId};

/// Prices the records of one member's month.
pub(crate) struct MemberPrices<'a> {
    prices: &'a PriceBook<'a>,
    user: UserId,
    terms: OnceCell<Terms>,
    payers: OnceCell<Option<PayersByDay>>,
}

impl<'a> MemberPrices<'a> {
    pub(crate) fn new(prices: &'a PriceBook<'a>, user: UserId) -> Self {
        Self { prices, user, terms: OnceCell::new(), payers: OnceCell::new() }
    }

    /// The team that is invoiced for a record's date in the member's place.
    fn paying_team(&self, record: &DayCharges) -> Option<TeamId> {
        let PriceBook { store, month, .. } = *self.prices;
        let read = || keys::USER.get(store, self.user).map(|it| PayersByDay::of(store, &it, month));
        self.payers.get_or_init(read).as_ref()?.on(record.date)
    }

    /// What a record's overage adds to a line; `None` if it has none.
    pub(crate) fn paid_use(&self, record: &DayCharges) -> Option<(UseKey, UseSum)> {
        let PriceBook { store, month, .. } = *self.prices;
        let charge = record.overage()?;
        let allowance = charge.allowance;
        let booking = record.booking.as_ref();

        // An allowance that had no price at the booking may have got its first one since.
        let code = booking.and_then(|booking| booking.code.clone()).or_else(|| {
            let terms = self.terms.get_or_init(|| settlement::terms(store, self.user, month));
            overage::code_of(store, month, terms, allowance)
        });
        let index = booking.map_or(u64::MAX, |booking| booking.price_index);
        let price = code.as_ref().and_then(|code| self.prices.price(code, index));

        let is_overage = |((_, cover), _): &((_, Cover), u32)| *cover != Cover::Included;
        let time = TimeToPrice {
            unit: allowance.unit,
            counted: record.quantities().find(is_overage).map_or(0, |(_, count)| count.into()),
            rounding: booking.map_or(0, |booking| booking.rounding),
            weight: booking.and_then(|booking| booking.weight).unwrap_or(100),
            percent_off: booking.and_then(|booking| booking.percent_off.get()).unwrap_or(0),
            agreed: booking.and_then(|booking| {
                Some(Agreed { amount: booking.agreed_amount.get()?, is_owed: !booking.shares_day })
            }),
        };
        let TimePrice { unit_amount, tariff, sum } = self.prices.price_time(time, price);

        // A team's overage is on the team's own line.
        let (item, paid_by) = match Item::of_member(allowance.source) {
            Item::TeamShare(_) => (Item::TeamAllowance, None),
            Item::Rate(_) if record.person > 0 => {
                (Item::GuestRate(Since), self.paying_team(record))
            }
            item => (item, self.paying_team(record)),
        };
        let key = UseKey {
            item,
            kinds: allowance.kinds,
            unit: allowance.unit,
            code,
            unit_amount,
            paid_by,
            tariff,
        };
        Some((key, sum))
    }
}

/// The overage of a member's records: what is on their own lines, and what is on each team's.
pub(crate) fn by_invoice(
    prices: &PriceBook<'_>,
    user: UserId,
    records: &[DayCharges],
) -> (PaidUses, BTreeMap<TeamId, PaidUses>) {
    let member = MemberPrices::new(prices, user);
    let mut own = PaidUses::default();
    let mut of_teams = BTreeMap::<TeamId, PaidUses>::new();

    for record in records {
        let Some((key, sum)) = member.paid_use(record).filter(|(_, sum)| sum.counted > 0) else {
            continue;
        };
        match record.overage().and_then(|charge| charge.allowance.source.team()) {
            Some(team) => of_teams.entry(team).or_default().add(key, sum),
            None => own.add(key, sum),
        }
    }
    (own, of_teams)
}

/// The overage of a team's allowances, whose `lines` have their codes.
pub(super) fn of_team(prices: &PriceBook<'_>, team: TeamId, lines: &[Line]) -> PaidUses {
    let key = (prices.month, team);
    let mut by_member = BTreeMap::<UserId, Vec<DayCharges>>::new();
    for (user, record) in keys::TEAM_OVERAGE.all_of(prices.store, key) {
        by_member.entry(user).or_default().push(record);
    }

    let stored = keys::ANONYMOUS_TEAM_OVERAGE.get(prices.store, key).unwrap_or_default();
    let mut all = prices.brought_up_to_date(stored, lines);
    for (user, records) in by_member {
        let (_, mut of_teams) = by_invoice(prices, user, &records);
        all.absorb(of_teams.remove(&team).unwrap_or_default());
    }
    all
}

/// What some bookings cost.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BookingCost {
    /// Net, without the time that has no price.
    pub amount: Amount,
    pub currency: Currency,
    /// The recipient of the invoice. Of several, it is the first that owes something.
    pub paid_by: Option<Payer>,
    /// The minutes and the days that allowances cover.
    pub included_minutes: u32,
    pub included_days: u32,
    /// Whether a pass covers some of that.
    pub uses_pass: bool,
    /// The time that is paid for, by price.
    pub paid: Vec<PaidTime>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PaidTime {
    pub unit: Unit,
    /// Minutes or days, unless the tariff is flat.
    pub quantity: i64,
    pub tariff: Tariff,
    /// `None` if the owner has not entered a price yet.
    pub unit_amount: Option<Amount>,
}

impl BookingCost {
    pub(super) fn add_paid(&mut self, key: &UseKey, sum: UseSum, payer: Payer) {
        if self.paid.is_empty() {
            self.paid_by = Some(payer);
        }
        self.amount = self.amount.plus(sum.amount);

        let UseKey { unit, unit_amount, tariff, .. } = *key;
        self.add_time(PaidTime { unit, quantity: sum.invoiced, tariff, unit_amount });
    }

    fn add_time(&mut self, time: PaidTime) {
        let price = (time.unit, time.tariff, time.unit_amount);
        match self.paid.iter_mut().find(|paid| (paid.unit, paid.tariff, paid.unit_amount) == price)
        {
            Some(paid) => paid.quantity += time.quantity,
            None => self.paid.push(time),
        }
    }

    fn add_record(&mut self, member: &MemberPrices<'_>, record: &DayCharges) {
        for ((allowance, cover), quantity) in record.quantities() {
            self.uses_pass |= cover == Cover::Included && allowance.source.pass().is_some();
            match (cover, allowance.unit) {
                (Cover::Included, Unit::Hours) => self.included_minutes += quantity,
                (Cover::Included, Unit::Days) => self.included_days += quantity,
                _ => {}
            }
        }

        let of_allowance = record.overage().and_then(|charge| charge.allowance.source.team());
        let team = of_allowance.or_else(|| member.paying_team(record));
        let payer = team.map_or(Payer::Member(member.user), Payer::Team);
        self.paid_by.get_or_insert(payer);
        if let Some((key, sum)) = member.paid_use(record).filter(|(_, sum)| sum.counted > 0) {
            self.add_paid(&key, sum, payer);
        }
    }
}

/// The payers and the months of some bookings. A booking that is anonymous has no payer.
fn payer_months(view: View<'_>, bookings: &[Booking]) -> BTreeSet<(Payer, Month)> {
    let mut all = BTreeSet::new();
    for booking in bookings {
        let payer = if booking.has_no_host() {
            keys::CUSTOMER_OF_BOOKING.get(view.store, booking.id).map(Payer::Customer)
        } else {
            (!booking.is_anonymous()).then_some(Payer::Member(booking.user))
        };

        // A change that waits is still charged at its approved place.
        let places = [Some(booking.clone()), booking.as_approved()].into_iter().flatten();
        let months = places.flat_map(|place| CountedBooking::from(&place).months());
        all.extend(months.filter_map(|month| Some((payer?, month))));
    }
    all
}

/// The prices of a month, if it is priced by booking and the cluster has any.
pub(super) fn prices_in(view: View<'_>, month: Month) -> Option<PriceBook<'_>> {
    let pricing = Pricing::of_month(view.store, month)?;
    pricing.has_prices.then(|| PriceBook::new(view.store, month, pricing))
}

/// What these bookings cost together. `None` in a cluster without prices, and in the months from
/// before amounts.
pub fn cost_of(view: View<'_>, bookings: &[Booking]) -> Option<BookingCost> {
    let ids: BTreeSet<_> = bookings.iter().map(|booking| booking.id).collect();
    let only = match bookings {
        [booking] if booking.approved_as.is_none() => Some(CountedBooking::from(booking)),
        _ => None,
    };
    let mut cost = None::<BookingCost>;

    for (payer, month) in payer_months(view, bookings) {
        let Some(prices) = prices_in(view, month) else {
            continue;
        };
        let cost = cost.get_or_insert_default();
        cost.currency = prices.currency();

        match payer {
            Payer::Member(user) => {
                let member = MemberPrices::new(&prices, user);
                for record in records_near(view.store, (month, user), only.as_ref()) {
                    if record.booking.as_ref().is_some_and(|booking| ids.contains(&booking.id)) {
                        cost.add_record(&member, &record);
                    }
                }
            }
            Payer::Customer(id) => {
                for sold in customer::sold_time(view, &prices, id) {
                    if ids.contains(&sold.part.booking.id) && sold.sum.counted > 0 {
                        cost.add_paid(&sold.key, sold.sum, payer);
                    }
                }
            }
            Payer::Team(_) => {}
        }
        cost.paid_by.get_or_insert(payer);
    }
    cost
}

/// A member's records in a month, or just those of the `only` booking that is asked for.
fn records_near(
    store: &dyn Store,
    key: (Month, UserId),
    only: Option<&CountedBooking>,
) -> Vec<DayCharges> {
    let Some(booking) = only else {
        return keys::CHARGED_DAY.all_of(store, key);
    };
    let (month, _) = key;
    booking.days_in(month).filter_map(|(date, _)| record_on(store, key, date, booking.id)).collect()
}

/// Reads a date's records from the newest on, since most questions are about a new booking.
fn record_on(
    store: &dyn Store,
    key: (Month, UserId),
    date: LocalDate,
    id: BookingId,
) -> Option<DayCharges> {
    let mut before = (date, u16::MAX);
    let mut limit = 1;
    loop {
        let page =
            keys::CHARGED_DAY.list_in_order(store, key, Some(before), Order::Descending, limit);
        before = page.last()?.key();

        let mut of_date = page.into_iter().take_while(|record| record.date == date);
        let found = of_date.find(|record| record.booking.as_ref().is_some_and(|it| it.id == id));
        if found.is_some() || before.0 != date {
            return found;
        }
        limit *= 4;
    }
}

/// What a new or changed booking would cost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quote {
    /// The whole of the bookings afterwards.
    pub cost: BookingCost,
    /// How much more is invoiced than before. It is negative if a change makes them cheaper.
    pub added: Amount,
}

impl Quote {
    /// The quote for the bookings of both, if no allowance covers any of them.
    #[must_use]
    pub fn plus(mut self, other: Quote) -> Quote {
        self.added = self.added.plus(other.added);
        self.cost.amount = self.cost.amount.plus(other.cost.amount);
        for paid in other.cost.paid {
            self.cost.add_time(paid);
        }
        self
    }
}

/// The quote for the bookings that a command has made or changed between two states.
pub(crate) fn quote(before: View<'_>, after: View<'_>, bookings: &[Booking]) -> Option<Quote> {
    let (added, _) = added_amount(before, after, bookings)?;
    Some(Quote { cost: cost_of(after, bookings)?, added })
}

impl Proposal<'_> {
    /// `None` as in [`cost_of`].
    pub(crate) fn quote(&self, store: &dyn Store) -> Option<Quote> {
        Pricing::get(store).filter(|pricing| pricing.has_prices)?;
        let mut scratch = ScratchStore::over(store);
        let months = self.settle(&mut scratch);
        let before = View { store, now: self.now, format: self.format };
        let after = View { store: &scratch, ..before };

        let payer = Payer::Member(self.user);
        let only = self.added.first().filter(|_| self.added.len() == 1);
        let mut quote = None;
        for (month, _) in months {
            let Some(prices) = prices_in(after, month) else {
                continue;
            };
            let Quote { cost, added } =
                quote.get_or_insert(Quote { cost: BookingCost::default(), added: Amount::ZERO });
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
    proposal.quote(store).is_some_and(|quote| quote.cost.amount < amount)
}

/// How much more the payers of these bookings owe in `after` than in `before`. It is negative if a
/// change makes them cheaper. `None` as in [`cost_of`].
pub(crate) fn added_amount(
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
    months.extend(payer_months(before, &former).into_iter().filter(|(it, _)| payers.contains(it)));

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

/// What all bookings of a member or a customer cost in a month, whoever is invoiced for them.
fn month_amount(view: View<'_>, payer: Payer, month: Month) -> Option<(Amount, Currency)> {
    let prices = prices_in(view, month)?;
    let amount = match payer {
        Payer::Member(user) => {
            let member = MemberPrices::new(&prices, user);
            let records = keys::CHARGED_DAY.all_of(view.store, (month, user));
            records.iter().filter_map(|it| member.paid_use(it)).map(|(_, sum)| sum.amount).sum()
        }
        Payer::Customer(id) => {
            customer::sold_time(view, &prices, id).iter().map(|sold| sold.sum.amount).sum()
        }
        Payer::Team(_) => Amount::ZERO,
    };
    Some((amount, prices.currency()))
}
