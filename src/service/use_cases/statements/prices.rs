//! The price list.

use std::collections::BTreeSet;

use mesto_booking::model::{
    ClosedMonths, Codes, Desk, DeskKind, Invalid, PassOffer, Price, PriceList, PricePeriod,
    Pricing, Rate, RateHistory, StatementCommand, Unit,
};
use mesto_booking::rules::statements::early;
use mesto_booking::rules::statements::{advance, price_book::codes_of_plan};
use mesto_booking::values::{
    Added, Amount, Change, Code, Currency, MembershipPlanId, Month, Name, Since, Title, gate,
};
use mesto_booking::{Outcome, Store, query};

use crate::shared::{Admin, Consistency, Failure, Indexed, ReadView, Write, boxed, money};
use crate::use_cases::Service;
use crate::use_cases::memberships::all_spaces;
use crate::use_cases::memberships::balances::current_month;

/// The price list, with the months that a change of it depends on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Prices {
    pub list: PriceList,
    pub current: Month,
    /// The first month that is neither closed nor being closed.
    pub first_open: Month,
    /// The first month in which rates count, and bookings have amounts. `None` until the cluster
    /// is upgraded.
    pub first_with_amounts: Option<Month>,
    /// The first open month of which an early invoice has lines.
    pub first_issued: Option<Month>,
}

/// A price to set. A period or a text that is `Keep` stays as the code has it in that month.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PriceRequest {
    pub code: Code,
    /// As it was typed. What it means depends on the currency.
    pub amount: String,
    /// The most that the hours of one date cost, as it was typed.
    pub day_amount: Change<String>,
    /// See [`Service::usual_first_month`].
    pub from: Option<Month>,
    pub per: Change<PricePeriod>,
    pub description: Change<Title>,
    pub account: Change<Code>,
    pub tax: Change<Name>,
    pub pass: Change<PassOffer>,
}

impl Prices {
    pub(super) fn read(view: &ReadView<'_>) -> Self {
        let first_open = ClosedMonths::get(view.store).first_untouched();
        let current = current_month(view, None).max(first_open);
        let first_with_amounts = Pricing::get(view.store).map(|pricing| pricing.first_month);
        let first_issued = early::first_month_from(view.store, first_open);
        let list = PriceList::get(view.store);
        Self { list, current, first_open, first_with_amounts, first_issued }
    }

    /// The standard rate of a booking that is made now.
    pub fn rate(&self, kind: DeskKind) -> Option<&Rate> {
        self.list.rates.of(self.current).iter().find(|rate| rate.kinds.includes(kind))
    }

    /// The passes that staff can give, each with its price.
    pub fn passes(&self) -> impl Iterator<Item = (&Price, PassOffer)> {
        let codes = self.list.prices.keys();
        let present = codes.filter_map(|code| self.list.price_or_first(code, self.current));
        present.filter_map(|price| Some((price, price.pass.get()?)))
    }

    /// Whether a request is also for what is booked or sold already.
    pub fn is_corrected_by(&self, request: &PriceRequest) -> bool {
        let names_begun_month = request.from.is_some_and(|from| from <= self.current);
        names_begun_month && self.first_with_amounts.is_some()
    }

    /// When a price begins, unless a month is named. A code's first price is for all open months,
    /// and a later one leaves the past as it is, with the fees that are invoiced in advance.
    fn usual_first_month(&self, store: &dyn Store, code: &Code) -> Month {
        if self.list.price(code, self.current).is_none() {
            return self.first_open;
        }
        let mut months = self.current.up_to(Month::LAST);
        months.find(|month| !advance::is_invoiced(store, code, *month)).unwrap_or(self.current)
    }

    /// When settings begin, unless a month is named. The first ones also hold for closed months that
    /// have no prices yet.
    pub fn usual_first_month_of_settings(&self) -> Month {
        let has_closed_prices = self.list.first_month().is_some_and(|it| it < self.first_open);
        match (self.list.invoicing.has_choices(), has_closed_prices) {
            (false, false) => Month::FIRST,
            (false, true) => self.first_open,
            (true, _) => self.current,
        }
    }

    /// The currency in which a price is typed and shown. One that is still running has today's.
    pub fn currency_of(&self, code: &Code, from: Month) -> Currency {
        let firsts = self.list.prices.get(code).into_iter().flat_map(|prices| prices.keys());
        let last = firsts.copied().find(|next| *next > from).and_then(Month::previous);
        self.list.currency(last.unwrap_or(Month::LAST).min(self.current).max(from))
    }

    fn price_for(&self, store: &dyn Store, request: &PriceRequest) -> Result<Price, Failure> {
        let PriceRequest { code, amount, day_amount, from, per, description, account, tax, pass } =
            request.clone();
        let month = from.unwrap_or_else(|| self.usual_first_month(store, &code));

        // A price that is filled in for a closed month is in the currency of that month.
        let is_filled_in = month < self.first_open && self.list.price(&code, month).is_none();
        let former =
            Some(self.list.currency(month)).filter(|it| is_filled_in && it.code().is_some());
        let currency = former.unwrap_or_else(|| self.currency_of(&code, month));
        let amount = parse_price("/amount", &amount, currency)?;
        let day_amount = day_amount.try_map(|it| parse_price("/day_amount", &it, currency))?;

        // New texts for the same amount belong to its price, from its first month that is open.
        let listed = self.list.price_or_first(&code, month.min(self.current));
        let same = listed.filter(|it| {
            from.is_none() && it.amount == amount && !day_amount.alters(it.day_amount.as_ref())
        });
        let from = same.map_or(month, |price| price.from.max(self.first_open));

        let old = self.list.price_or_first(&code, from);
        let mut price = Price {
            since: Since,
            from,
            amount,
            per: per.applied_to(old.and_then(|old| old.per)),
            description: description.applied_to(old.and_then(|old| old.description.clone())),
            account: account.applied_to(old.and_then(|old| old.account.clone())),
            tax: tax.applied_to(old.and_then(|old| old.tax.clone())),
            pass: Added(pass.applied_to(old.and_then(|old| old.pass.get()))),
            day_amount: Added(None),
            code,
        };

        let kept = old.and_then(|old| old.day_amount.get()).filter(|_| price.may_be_hourly());
        price.day_amount = Added(day_amount.applied_to(kept));
        self.check_day_amount(store, &price, day_amount.is_set())?;
        Ok(price)
    }

    /// A cap that the request has not named is no field of it, so its amount is what is wrong.
    fn check_day_amount(
        &self,
        store: &dyn Store,
        price: &Price,
        is_named: bool,
    ) -> Result<(), Failure> {
        let Some(day_amount) = price.day_amount.get() else {
            return Ok(());
        };

        if is_named && !self.is_hourly(store, price) {
            return Err(Failure::field("/day_amount", "not_hourly", "is only for an hourly price"));
        }
        if day_amount >= price.amount {
            Ok(())
        } else if is_named {
            Err(Failure::field("/day_amount", "below_hour", "must not be less than `amount`"))
        } else {
            let why = "is more than the price's `day_amount`; raise that too, or send null for it";
            Err(Failure::field("/amount", "above_day_amount", why))
        }
    }

    /// A price that does not say is hourly, unless its code is that of a fee or of days.
    fn is_hourly(&self, store: &dyn Store, price: &Price) -> bool {
        if !price.may_be_hourly() || price.per.is_some() {
            return price.may_be_hourly();
        }

        let rates = self.list.rates.of(price.from.max(self.current));
        let of_days = rates.iter().filter(|rate| rate.unit == Unit::Days);
        let mut others: Vec<Code> = of_days.map(|rate| rate.code.clone()).collect();

        let plans = query::membership_plans(store).into_iter();
        let plans = plans.map(|plan| (plan.allowances().to_vec(), plan.codes));
        let teams = query::teams(store).into_iter().map(|team| (team.allowances, team.codes));
        for (allowances, codes) in plans.chain(teams) {
            let mut codes = codes.into_inner().unwrap_or_default();
            let of_days = allowances.iter().filter(|allowance| allowance.unit == Unit::Days);
            others.extend(of_days.filter_map(|it| codes.of_allowances.remove(&it.kinds)));
            others.extend(codes.own);
        }
        !others.contains(&price.code)
    }
}

impl Service {
    #[boxed]
    pub async fn prices(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Prices>, Failure> {
        self.read_as_admin_at(admin, consistency, Prices::read).await
    }

    /// The prices in this node's state, for a form that shows one beside its code.
    pub fn prices_for_form(&self) -> Result<Prices, Failure> {
        Ok(self.read_local(Prices::read)?.value)
    }

    /// The month in which a code's new price begins unless one is named, in this node's state.
    pub fn usual_first_month(&self, prices: &Prices, code: &Code) -> Result<Month, Failure> {
        Ok(self.read_local(|view| prices.usual_first_month(view.store, code))?.value)
    }

    /// The codes that a plan has in a month, in this node's state.
    pub fn codes_of_plan(&self, plan: MembershipPlanId, month: Month) -> Result<Codes, Failure> {
        Ok(self.read_local(|view| codes_of_plan(view.store, plan, month))?.value)
    }

    /// The desks, rooms and parking spaces that a price can be for.
    #[boxed]
    pub async fn places_in_use(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<Desk>>, Failure> {
        let reader = |view: &ReadView<'_>| {
            let spaces = all_spaces(view).into_iter().filter(|space| !space.is_archived());
            let places = spaces.flat_map(|space| query::desks_of_space(view.store, space.id));
            places.filter(|place| !place.is_archived()).collect()
        };
        self.read_as_admin_at(admin, consistency, reader).await
    }

    /// Whether bookings have amounts, in this node's state.
    pub fn has_amounts(&self) -> bool {
        let read = self.read_local(|view| {
            gate::PRICES_BOOKINGS.is_enabled(view.format)
                && Pricing::get(view.store).is_some_and(|pricing| pricing.has_prices)
        });
        read.is_ok_and(|read| read.value)
    }

    /// Gives a code a price from a month on, and returns it with its currency. What is booked or
    /// sold keeps its price, unless the request names a month that has begun.
    ///
    /// # Errors
    /// Fails if the amount is unclear, or the price of a closed month would change.
    #[boxed]
    pub async fn set_price(
        &self,
        admin: &Admin,
        write: &Write,
        request: &PriceRequest,
    ) -> Result<Indexed<(Price, Currency)>, Failure> {
        let read = self.read_as_admin(admin, |view| {
            let prices = Prices::read(view);
            let price = prices.price_for(view.store, request);
            (prices, price)
        });
        let (prices, price) = read.await?.value;

        let command = price.clone().map(|price| {
            if prices.is_corrected_by(request) {
                StatementCommand::CorrectPrice { since: Since, price }.into()
            } else {
                StatementCommand::SetPrice { price }.into()
            }
        });
        let proposed = self.propose_or_replay(admin.actor(), write, command).await;
        let proposed = proposed.map_err(|failure| far_month_at(failure, "/from"))?;

        // An invoice of a closed month may have waited for this price.
        if price.as_ref().is_ok_and(|price| price.from < prices.first_open) {
            self.finish_statements(&write.context, proposed.index).await.map_err(Failure::after)?;
        }

        // The list has changed since the first attempt, so a retry would work out another price.
        let price = match proposed.outcome {
            Outcome::Price(_, stored) => *stored,
            _ => price?,
        };
        let currency = prices.currency_of(&price.code, price.from);
        Ok(Indexed { value: (price, currency), index: proposed.index })
    }

    /// Removes the price of a code that begins in a month.
    #[boxed]
    pub async fn remove_price(
        &self,
        admin: &Admin,
        write: &Write,
        code: Code,
        from: Month,
    ) -> Result<u64, Failure> {
        let command = StatementCommand::RemovePrice { since: Since, code, from };
        Ok(self.propose(admin.actor(), write, command.into()).await?.index)
    }

    /// The codes that a price, a plan, a team or a desk has. A new one must be none of them.
    #[boxed]
    pub async fn codes_in_use(&self, admin: &Admin) -> Result<BTreeSet<Code>, Failure> {
        let read = self.read_as_admin(admin, |view| {
            let store = view.store;
            let mut all: BTreeSet<_> = PriceList::get(store).prices.into_keys().collect();
            all.extend(codes_of_plans_and_teams(store));
            let rates = RateHistory::get(store).0.into_iter().flat_map(|change| change.rates);
            all.extend(rates.map(|rate| rate.code));

            for space in all_spaces(view) {
                let desks = query::desks_of_space(store, space.id);
                all.extend(desks.into_iter().filter_map(|desk| desk.code.0));
            }
            all
        });
        Ok(read.await?.value)
    }
}

fn parse_price(pointer: &str, typed: &str, currency: Currency) -> Result<Amount, Failure> {
    money::parse_price(pointer, typed, currency).map_err(|error| Failure::Fields(vec![error]))
}

/// Points the refusal of a month that is too far ahead at its field.
pub(super) fn far_month_at(failure: Failure, pointer: &str) -> Failure {
    if failure.is_invalid(Invalid::DateOutOfRange) {
        return Failure::field(pointer, "out_of_range", Invalid::DateOutOfRange.to_string());
    }
    failure
}

/// The codes of all plans and teams, and of their allowances.
pub(super) fn codes_of_plans_and_teams(store: &dyn Store) -> BTreeSet<Code> {
    let of_plans = query::membership_plans(store).into_iter().map(|plan| plan.codes);
    let of_teams = query::teams(store).into_iter().map(|team| team.codes);

    let mut all = BTreeSet::new();
    for Codes { own, of_allowances, .. } in of_plans.chain(of_teams).filter_map(|it| it.0) {
        all.extend(own.into_iter().chain(of_allowances.into_values()));
    }
    all
}

/// A code that is made from a name, such as `FLEX-10` from "Flex 10", and is not yet `taken`.
pub fn code_from(name: &str, taken: &BTreeSet<Code>) -> Option<Code> {
    // This leaves room for a number.
    const MAX_STEM_CHARS: usize = Code::MAX_CHARS - 8;

    let words = name.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty());
    let stem = words.collect::<Vec<_>>().join("-").to_uppercase();
    let stem: String = stem.chars().take(MAX_STEM_CHARS).collect();
    let stem = if stem.is_empty() { "ITEM" } else { &stem };

    let numbered = (2..taken.len() + 2).map(|number| format!("{stem}-{number}"));
    let mut codes =
        std::iter::once(stem.to_owned()).chain(numbered).filter_map(|it| it.parse().ok());
    codes.find(|code| !taken.contains(code))
}
