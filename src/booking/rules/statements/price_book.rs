//! Looks up the rates and prices of one month, as they stood when something was booked or sold.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;

use super::pricing::key_of;
use crate::model::statements::rates::{PriceHistory, ReplacedCodes, UnitPrice};
use crate::model::{Codes, Desk, DeskKind, PricePeriod, Pricing, Rate, RateHistory};
use crate::store::{Store, keys};
use crate::values::{Amount, Code, Currency, DeskId, MembershipPlanId, Month, TeamId};

impl Pricing {
    /// `None` until the cluster's format has reached 12, and for a moment after that.
    pub fn get(store: &dyn Store) -> Option<Pricing> {
        keys::PRICING.get(store)
    }

    /// The record, if this month is priced by booking.
    pub fn of_month(store: &dyn Store, month: Month) -> Option<Pricing> {
        Pricing::get(store).filter(|pricing| pricing.first_month <= month)
    }
}

impl RateHistory {
    pub fn get(store: &dyn Store) -> RateHistory {
        RateHistory(keys::RATE_CHANGE.all(store))
    }
}

/// The prices of a month that is priced by booking. It reads each code's history once.
pub(crate) struct PriceBook<'a> {
    pub(crate) store: &'a dyn Store,
    pub(crate) month: Month,
    pricing: Pricing,
    rates: OnceCell<RateHistory>,
    histories: RefCell<BTreeMap<Code, PriceHistory>>,
    /// By the plan or the team, and the log index.
    codes: RefCell<BTreeMap<(u64, u64), Codes>>,
    currency: OnceCell<Currency>,
    /// No codes have been replaced at this log index or later.
    present_index: u64,
    /// A desk that the caller has read already.
    desk: Option<&'a Desk>,
}

impl<'a> PriceBook<'a> {
    /// `None` if the month is not priced by booking.
    pub(crate) fn of(store: &'a dyn Store, month: Month) -> Option<Self> {
        Some(Self::new(store, month, Pricing::of_month(store, month)?))
    }

    pub(crate) fn new(store: &'a dyn Store, month: Month, pricing: Pricing) -> Self {
        Self {
            store,
            month,
            pricing,
            rates: OnceCell::new(),
            histories: RefCell::default(),
            codes: RefCell::default(),
            currency: OnceCell::new(),
            present_index: u64::MAX,
            desk: None,
        }
    }

    /// For a booking that is being made at this log index, whose codes are the present ones.
    pub(crate) fn at_present(self, present_index: u64, desk: Option<&'a Desk>) -> Self {
        Self { present_index, desk, ..self }
    }

    pub(crate) fn currency(&self) -> Currency {
        let read = || keys::INVOICING.get_or_default(self.store).of(self.month).currency;
        *self.currency.get_or_init(read)
    }

    fn rates(&self) -> &RateHistory {
        self.rates.get_or_init(|| {
            if self.pricing.has_rates {
                RateHistory::get(self.store)
            } else {
                RateHistory::default()
            }
        })
    }

    /// The rate of a booking that was made at a log index.
    pub(crate) fn rate(&self, kind: DeskKind, index: u64) -> Option<&Rate> {
        self.rates().for_kind(kind, index, self.month)
    }

    pub(crate) fn is_code_of_rate(&self, code: &Code) -> bool {
        self.rates().0.iter().flat_map(|change| &change.rates).any(|rate| rate.code == *code)
    }

    /// Whether a code had a price at a log index.
    pub(crate) fn had_price(&self, code: &Code, index: u64) -> bool {
        self.look_up(code, |history| history.as_of(index, self.month)).is_some()
    }

    /// Whether a correction after a log index decides the price of what was booked before it.
    pub(crate) fn is_corrected_after(&self, code: &Code, index: u64) -> bool {
        let corrected = |history: &PriceHistory| {
            history.deciding(index, self.month).filter(|change| change.index > index)?.price
        };
        self.look_up(code, corrected).is_some()
    }

    /// The codes that a plan, a team or a desk had at a log index, if they have changed since.
    fn replaced_codes(&self, owner: u64, index: u64) -> Option<ReplacedCodes> {
        if index >= self.present_index {
            return None;
        }
        keys::REPLACED_CODES.list_of(self.store, owner, Some(index), 1).pop()
    }

    /// The codes that a plan or a team had at a log index.
    pub(crate) fn codes_at(
        &self,
        owner: u64,
        index: u64,
        present: impl FnOnce() -> Codes,
    ) -> Codes {
        let read = || self.replaced_codes(owner, index).map_or_else(present, |old| old.codes);
        self.codes.borrow_mut().entry((owner, index)).or_insert_with(read).clone()
    }

    /// The code that a desk had at a log index, with its price then.
    pub(crate) fn desk_price(&self, desk: &Desk, index: u64) -> Option<(Code, UnitPrice)> {
        let code = match self.replaced_codes(desk.id.number(), index) {
            Some(replaced) => replaced.codes.own?,
            None => desk.code.cloned()?,
        };
        let price = self.look_up(&code, |history| history.as_of(index, self.month))?;
        Some((code, price))
    }

    /// Whether a place has a month's rent, and its kind has no rate for its time.
    pub(crate) fn is_only_rent(&self, desk: &Desk) -> bool {
        let price = desk.code.as_ref().and_then(|code| self.price(code, u64::MAX));
        price.is_some_and(|price| {
            price.per == Some(PricePeriod::Month) && price.amount > Amount::ZERO
        }) && self.rate(desk.kind(), u64::MAX).is_none()
    }

    /// The code of a desk at a log index, if that had a price for an hour.
    pub(crate) fn own_code(&self, id: DeskId, index: u64) -> Option<Code> {
        let desk = match self.desk {
            Some(known) if known.id == id => known,
            _ => &keys::DESK.get(self.store, id)?,
        };
        let (code, price) = self.desk_price(desk, index)?;

        // Where the owner has not said, a desk's price is the rent of an assigned one.
        let is_hourly = match price.per {
            Some(period) => period == PricePeriod::Hour,
            None => desk.kind() == DeskKind::Room,
        };
        is_hourly.then_some(code)
    }

    /// The price of what was booked or sold at a log index, rounded to the currency.
    pub(crate) fn price(&self, code: &Code, index: u64) -> Option<UnitPrice> {
        let price = self.look_up(code, |history| history.as_of_or_first(index, self.month))?;
        Some(UnitPrice { amount: self.currency().share(price.amount, 1, 1), ..price })
    }

    pub(crate) fn unit_amount(&self, code: &Code, index: u64) -> Option<Amount> {
        self.price(code, index).map(|price| price.amount)
    }

    fn look_up(
        &self,
        code: &Code,
        find: impl FnOnce(&PriceHistory) -> Option<UnitPrice>,
    ) -> Option<UnitPrice> {
        if !self.pricing.has_prices {
            return None;
        }

        let read = || PriceHistory(keys::PRICE_CHANGE.all_of(self.store, key_of(code)));
        find(self.histories.borrow_mut().entry(code.clone()).or_insert_with(read))
    }
}

/// Whether any price or rate has changed at a log index or later.
pub fn has_changed_since(store: &dyn Store, index: u64) -> bool {
    keys::RATE_CHANGE.all(store).iter().any(|change| change.index >= index)
        || keys::PRICE_CHANGE.all(store).iter().any(|change| change.index >= index)
}

/// The codes that a plan has in a month, even if it has been deleted since.
pub fn codes_of_plan(store: &dyn Store, id: MembershipPlanId, month: Month) -> Codes {
    let plan = keys::MEMBERSHIP_PLAN.get(store, id).or_else(|| keys::DELETED_PLAN.get(store, id));
    codes_in(store, id.number(), month, plan.and_then(|plan| plan.codes.into_inner()))
}

/// As [`codes_of_plan`], for a team.
pub fn codes_of_team(store: &dyn Store, id: TeamId, month: Month) -> Codes {
    let team = super::team::invoiced(store, id);
    codes_in(store, id.number(), month, team.and_then(|team| team.codes.into_inner()))
}

/// A month keeps the codes that it had when later months got new ones. A code that it lacked can
/// still be entered.
fn codes_in(store: &dyn Store, owner: u64, month: Month, present: Option<Codes>) -> Codes {
    let mut codes = present.unwrap_or_default();
    if let Some(former) = keys::FORMER_CODES.first_from(store, owner, month) {
        codes.own = former.own.or(codes.own);
        codes.of_allowances.extend(former.of_allowances);
        codes.percents_off = former.percents_off;
    }
    codes
}
