//! The amounts of bookings, in a month that is [priced by booking](crate::model::Pricing).
//!
//! Statements, the amount on a booking and its [quotes](super::quotes) all come from here.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use super::customer;
use super::price_book::PriceBook;
use super::time_price::{Agreed, TimePrice, TimeToPrice};
use crate::model::statements::uses::{PaidUses, UseKey, UseSum};
use crate::model::{
    Booking, CountedBooking, Cover, DayCharges, Item, Line, Payer, Pricing, Tariff, Terms, Unit,
};
use crate::rules::memberships::by_day::PayersByDay;
use crate::rules::memberships::settlement::{self, overage};
use crate::store::{Order, Store, View, keys};
use crate::values::{Amount, BookingId, Currency, LocalDate, Month, Since, TeamId, UserId};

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
        let payers = self.payers.get_or_init(|| {
            keys::USER.get(store, self.user).map(|user| PayersByDay::of(store, &user, month))
        });
        payers.as_ref()?.on(record.date)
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

    /// Adds the cost of other bookings.
    pub(super) fn absorb(&mut self, other: BookingCost) {
        if self.paid.is_empty() {
            self.paid_by = other.paid_by;
        }
        self.amount = self.amount.plus(other.amount);
        self.included_minutes += other.included_minutes;
        self.included_days += other.included_days;
        self.uses_pass |= other.uses_pass;
        for paid in other.paid {
            self.add_time(paid);
        }
    }

    fn add_time(&mut self, time: PaidTime) {
        let price = (time.unit, time.tariff, time.unit_amount);
        match self.paid.iter_mut().find(|paid| (paid.unit, paid.tariff, paid.unit_amount) == price)
        {
            Some(paid) => paid.quantity += time.quantity,
            None => self.paid.push(time),
        }
    }

    pub(super) fn add_record(&mut self, member: &MemberPrices<'_>, record: &DayCharges) {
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
pub(super) fn payer_months(view: View<'_>, bookings: &[Booking]) -> BTreeSet<(Payer, Month)> {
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
pub(super) fn records_near(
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

/// What all bookings of a member or a customer cost in a month, whoever is invoiced for them.
pub(super) fn month_amount(
    view: View<'_>,
    payer: Payer,
    month: Month,
) -> Option<(Amount, Currency)> {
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

/// What the payer of a booking owes for all bookings in its months.
pub(crate) fn owed_around(view: View<'_>, booking: &Booking) -> Amount {
    let months = payer_months(view, std::slice::from_ref(booking)).into_iter();
    let amounts = months.filter_map(|(payer, month)| month_amount(view, payer, month));
    amounts.map(|(amount, _)| amount).sum()
}
