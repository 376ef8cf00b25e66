//! These are the prices of an hour or a day, which pages name before a time is chosen.
//!
//! They are today's, in the order in which settlement chooses one. A booking's own amount comes from
//! its quote.

use mesto_booking::model::{
    AllowanceSource, Desk, DeskKind, PriceList, PricePeriod, Pricing, Unit,
};
use mesto_booking::rules::memberships::balance::{self, Balance};
use mesto_booking::rules::statements::price_book::{codes_of_plan, codes_of_team};
use mesto_booking::rules::statements::team;
use mesto_booking::values::{Amount, Code, Currency, Month, UserId};
use mesto_booking::{Store, query};

use crate::shared::ReadView;
use crate::use_cases::Service;

/// The price of an hour or a day.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimePrice {
    pub unit: Unit,
    pub amount: Amount,
    /// The most that the hours of one booking cost on one date.
    pub day_amount: Option<Amount>,
    pub currency: Currency,
}

/// What one person pays in a month for time that is not included.
#[derive(Debug, Clone)]
pub struct TimePrices {
    list: PriceList,
    month: Month,
    is_customer: bool,
    /// The allowances of the plan and the team. A priced one of a team that pays for the member
    /// comes first.
    allowances: Vec<PricedAllowance>,
}

/// An allowance, with the code of the time beyond it and the percentage off that.
#[derive(Debug, Clone)]
struct PricedAllowance {
    balance: Balance,
    code: Option<Code>,
    percent_off: u8,
}

impl TimePrice {
    fn less(self, percent_off: u8) -> Self {
        let reduced = |amount| self.currency.share(amount, 100 - i64::from(percent_off), 100);
        Self { amount: reduced(self.amount), day_amount: self.day_amount.map(reduced), ..self }
    }
}

impl Service {
    /// The prices for a member, for an outside customer ([`UserId::NOBODY`]), or without `user` the
    /// standard ones. `None` in a month without amounts.
    pub fn time_prices(&self, user: Option<UserId>, month: Month) -> Option<TimePrices> {
        self.read_local(|view| TimePrices::read(view, user, month)).ok()?.value
    }

    /// The currency of a month's amounts, in this node's state.
    pub fn currency_in(&self, month: Month) -> Currency {
        let read = self.read_local(|view| PriceList::without_prices(view.store).currency(month));
        read.map_or_default(|read| read.value)
    }
}

impl TimePrices {
    /// See [`Service::time_prices`].
    pub(crate) fn read(view: &ReadView<'_>, user: Option<UserId>, month: Month) -> Option<Self> {
        Pricing::of_month(view.store, month).filter(|pricing| pricing.has_prices)?;
        let list = PriceList::get(view.store);
        let member = user.filter(|user| *user != UserId::NOBODY);
        let allowances = member.map(|member| allowances_of(view, &list, member, month));

        Some(Self {
            list,
            month,
            is_customer: user == Some(UserId::NOBODY),
            allowances: allowances.unwrap_or_default(),
        })
    }

    /// The price of a kind of place; `None` if it is free, has no price, or has a hard limit.
    pub fn of_kind(&self, kind: DeskKind) -> Option<TimePrice> {
        self.choose(kind, None, 100)
    }

    /// As [`Self::of_kind`], with the own price or the weight of one place.
    pub fn of_desk(&self, desk: &Desk) -> Option<TimePrice> {
        let has_rate = self.list.rates.for_kind(desk.kind(), u64::MAX, self.month).is_some();
        let is_hourly = |code: &&Code| {
            self.list.price(code, self.month).is_some_and(|price| match price.per {
                Some(period) => period == PricePeriod::Hour,
                None => (self.is_customer && !has_rate) || desk.kind() == DeskKind::Room,
            })
        };
        let own_code = desk.code.as_ref().filter(is_hourly);
        self.choose(desk.kind(), own_code, desk.charge_percent().unwrap_or(100))
    }

    fn choose(&self, kind: DeskKind, own_code: Option<&Code>, percent: u16) -> Option<TimePrice> {
        let of_kind: Vec<_> = self
            .allowances
            .iter()
            .filter(|own| own.balance.allowance.kinds.includes(kind))
            .collect();
        let beyond = of_kind.iter().find(|own| own.balance.allowance.overage);
        let has_hard_limit = !of_kind.is_empty() && beyond.is_none();
        if has_hard_limit || of_kind.iter().any(|own| own.balance.left().is_none()) {
            return None;
        }

        // A percentage takes the place of an allowance's own price.
        if let Some(PricedAllowance { balance, code: Some(code), percent_off: 0 }) = beyond {
            return self.price(code, balance.allowance.unit, percent);
        }

        // Without a rate, members pay a room's own price only beyond an allowance.
        let rate = self.list.rates.for_kind(kind, u64::MAX, self.month);
        let unit = rate.map(|rate| rate.unit).or(beyond.map(|_| Unit::Hours));
        let listed = match own_code {
            Some(code) if self.is_customer || unit == Some(Unit::Hours) => {
                self.price(code, Unit::Hours, 100)
            }
            _ => rate.and_then(|rate| self.price(&rate.code, rate.unit, percent)),
        };
        let percent_off = of_kind.iter().map(|own| own.percent_off).max().unwrap_or(0);
        listed.map(|price| price.less(percent_off))
    }

    fn price(&self, code: &Code, unit: Unit, percent: u16) -> Option<TimePrice> {
        let currency = self.list.currency(self.month);
        let listed = self.list.price(code, self.month)?;

        // A weight multiplies hours, but not days.
        let percent = if unit == Unit::Hours { percent } else { 100 };
        let amount = currency.share(listed.amount, percent.into(), 100);
        let day_amount = listed.day_amount.get().filter(|_| unit == Unit::Hours);
        Some(TimePrice { unit, amount, day_amount, currency })
    }
}

fn allowances_of(
    view: &ReadView<'_>,
    list: &PriceList,
    user: UserId,
    month: Month,
) -> Vec<PricedAllowance> {
    let store = view.store;
    let plan = query::plan_in_month(store, user, month, view.format);

    let with_code = |balance: Balance| {
        let mut codes = match balance.source {
            AllowanceSource::Plan => codes_of_plan(store, plan.as_ref()?.id, month),
            AllowanceSource::Team(team) => codes_of_team(store, team, month),
            _ => return None,
        };
        let code = codes.of_allowances.remove(&balance.allowance.kinds);
        let code = code.filter(|code| list.price(code, month).is_some());
        Some(PricedAllowance {
            balance,
            code,
            percent_off: codes.percent_off(balance.allowance.kinds),
        })
    };
    let mut all: Vec<_> =
        balance::of_member(store, user, month).into_iter().filter_map(with_code).collect();

    all.sort_by_key(|own| {
        (own.code.is_none() && own.percent_off == 0)
            || !is_of_paying_team(store, &own.balance, month)
    });
    all
}

fn is_of_paying_team(store: &dyn Store, balance: &Balance, month: Month) -> bool {
    let AllowanceSource::Team(id) = balance.source else {
        return false;
    };
    team::invoiced(store, id).is_some_and(|team| team.paying_months().contains(month))
}
