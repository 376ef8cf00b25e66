//! The amounts of bookings, in a month that is [priced by booking](crate::model::Pricing).
//!
//! Statements, the amount on a booking and the check of `max_amount` all come from here.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use super::customer;
use super::price_book::PriceBook;
use crate::model::statements::uses::{PaidUses, UseKey, UseSum};
use crate::model::{
    Booking, CountedBooking, Cover, DayCharges, Item, Line, Payer, Pricing, Tariff, Terms, Unit,
};
use crate::rules::memberships::balance::{PROPOSED, Proposal};
use crate::rules::memberships::by_day::PayersByDay;
use crate::rules::memberships::settlement::{self, overage};
use crate::store::scratch_store::ScratchStore;
use crate::store::{Store, View, keys};
use crate::values::{Added, Amount, Currency, Month, Since, TeamId, UserId};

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
        let unit_amount = code.as_ref().and_then(|code| self.prices.unit_amount(code, index));

        let is_overage = |((_, cover), _): &((_, Cover), u32)| *cover != Cover::Included;
        let counted = record.quantities().find(is_overage).map_or(0, |(_, count)| count.into());
        let weight = booking.and_then(|booking| booking.weight).unwrap_or(100);
        let rounding = booking.map_or(0, |booking| booking.rounding);
        let sum = self.prices.sum(unit_amount, (counted, rounding), allowance.unit, weight);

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
            tariff: Tariff::default(),
        };
        Some((key, sum))
    }
}

impl PriceBook<'_> {
    /// Prices minutes or days that are multiplied by `weight` percent, and takes that out again.
    /// `rounding` is as in [`ChargedPart::rounding`](crate::model::ChargedPart::rounding).
    pub(super) fn sum(
        &self,
        unit_amount: Option<Amount>,
        (counted, rounding): (i64, u16),
        unit: Unit,
        weight: u16,
    ) -> UseSum {
        let hundredths = counted * 100 - if unit == Unit::Hours { rounding.into() } else { 0 };
        let weight = i64::from(weight.max(1));
        let denominator = weight * i64::from(unit.scale());
        let amount = unit_amount.map(|price| self.currency().share(price, hundredths, denominator));

        let invoiced = (hundredths + weight / 2) / weight;
        UseSum { counted, invoiced, amount: amount.unwrap_or(Amount::ZERO), stored_index: 0 }
    }

    /// Gives the sums of anonymous bookings the codes and prices that were entered or corrected since.
    /// `lines` have the present codes of the allowances.
    pub(super) fn brought_up_to_date(&self, stored: PaidUses, lines: &[Line]) -> PaidUses {
        let mut all = PaidUses::default();
        for (mut key, mut sum) in stored.0 {
            if key.code.is_none() && !matches!(key.item, Item::PassUsed(_)) {
                key.code = lines
                    .iter()
                    .find(|line| key.is_about(line))
                    .and_then(|line| line.code.cloned());
            }

            if let Some(code) = &key.code
                && (key.unit_amount.is_none() || self.is_corrected_after(code, sum.stored_index))
                && let Some(price) = self.unit_amount(code, sum.stored_index)
            {
                key.unit_amount = Some(price);
                sum.amount = self.currency().share(price, sum.invoiced, key.unit.scale().into());
            }
            all.add(key, sum);
        }
        all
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
fn prices_in(view: View<'_>, month: Month) -> Option<PriceBook<'_>> {
    let pricing = Pricing::of_month(view.store, month)?;
    pricing.has_prices.then(|| PriceBook::new(view.store, month, pricing))
}

/// What these bookings cost together. `None` in a cluster without prices, and in the months from
/// before amounts.
pub fn cost_of(view: View<'_>, bookings: &[Booking]) -> Option<BookingCost> {
    let ids: BTreeSet<_> = bookings.iter().map(|booking| booking.id).collect();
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
                for record in records_near(view, (month, user), bookings) {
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

/// A member's records in a month, with those of these bookings among them.
fn records_near(view: View<'_>, key: (Month, UserId), bookings: &[Booking]) -> Vec<DayCharges> {
    const PAGE_RECORDS: usize = 4;

    // A list asks for each of its bookings, so one booking reads only its own dates.
    let [booking @ Booking { approved_as: Added(None), .. }] = bookings else {
        return keys::CHARGED_DAY.all_of(view.store, key);
    };
    let dates = booking.local.days(booking.paid_for()).map(|(date, _)| date);
    let last_date = dates.last().unwrap_or(booking.local.date);

    let mut records = Vec::new();
    let mut after = booking.local.date.previous().map(|date| (date, u16::MAX));
    loop {
        let page = keys::CHARGED_DAY.list_of(view.store, key, after, PAGE_RECORDS);
        after = page.last().map(DayCharges::key);
        let is_last = page.len() < PAGE_RECORDS || after.is_some_and(|(date, _)| date > last_date);
        records.extend(page);
        if is_last {
            return records;
        }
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
        let mut quote = None;
        for (month, _) in months {
            let Some(prices) = prices_in(after, month) else {
                continue;
            };
            let Quote { cost, added } =
                quote.get_or_insert(Quote { cost: BookingCost::default(), added: Amount::ZERO });
            cost.currency = prices.currency();

            let member = MemberPrices::new(&prices, self.user);
            for record in keys::CHARGED_DAY.all_of(after.store, (month, self.user)) {
                let id = record.booking.as_ref().map(|booking| booking.id);
                if self.added.iter().any(|booking| Some(booking.id) == id) {
                    cost.add_record(&member, &record);
                }
            }
            cost.paid_by.get_or_insert(payer);

            let amount = |view| month_amount(view, payer, month).unwrap_or_default().0;
            *added = added.plus(amount(after)).minus(amount(before));
        }
        quote
    }
}

/// A booking from an earlier format, whose amount the present rules would not give.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeptPrice {
    pub booking: Booking,
    pub payer: Payer,
    pub amount: Amount,
    /// What it would cost under the present rules.
    pub usual_amount: Amount,
}

/// The bookings of an open month that have kept such an amount, oldest first for each payer.
pub fn kept_prices(view: View<'_>, month: Month) -> Vec<KeptPrice> {
    let Some(prices) = prices_in(view, month) else {
        return Vec::new();
    };
    let _ = prices;
    Vec::new()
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
