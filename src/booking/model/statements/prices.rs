//! Net prices by code, and the settings of invoices. Each holds from a month on.
//!
//! A fee has the price of its month, and a booking or a sale [that of its own time](super::rates). A
//! closed month keeps its amounts because its prices cannot change, and a price that it lacks can
//! still be filled in.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::accounting::{Accounting, DefaultsHistory};
use super::line::Item;
use super::rates::{RateHistory, UnitPrice};
use crate::model::Allowance;
use crate::values::{
    Added, AddedChange, AddedFlag, Amount, Code, Currency, LocalDate, Month, Name, Since, Title,
};

/// The most prices of this month and later ones, over all codes. Earlier formats count all months.
pub const MAX_PRICES: usize = 2_000;
/// The longest that a pass on the price list is valid.
pub const MAX_VALID_DAYS: u16 = 3_660;
pub const MAX_DUE_DAYS: u16 = 365;
const USUAL_DUE_DAYS: u16 = 14;

/// The price of one month, day, hour, pass or item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Price {
    pub since: Since<11>,
    pub code: Code,
    /// It holds until the next price of its code.
    pub from: Month,
    pub amount: Amount,
    /// `None` if the amount is for whatever unit a line has.
    pub per: Option<PricePeriod>,
    pub description: Option<Title>,
    /// The account and the tax rate, as the owner's accounting program names them.
    pub account: Option<Code>,
    pub tax: Option<Name>,
    /// Set if it is the price of a pass.
    pub pass: Added<12, PassOffer>,
    /// The most that the hours of one booking cost on one date.
    pub day_amount: Added<13, Amount>,
}

/// The pass that is given for a price.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassOffer {
    pub allowance: Allowance,
    /// For how many days it is valid, with its first. `None` if it does not expire.
    pub valid_days: Option<u16>,
}

/// The period of a place's price. Its one code is on lines in both units: the months of a member
/// that it is assigned to, and the hours of an outside customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PricePeriod {
    Hour,
    Month,
}

impl Price {
    /// Whether it is a price for the lines of this item. A month's rent is none for an hour.
    pub fn applies_to(&self, item: Item) -> bool {
        UnitPrice::from(self).applies_to(item)
    }

    /// Whether it can be the price of an hour. One that does not say is for whatever has its code.
    pub fn may_be_hourly(&self) -> bool {
        self.per != Some(PricePeriod::Month) && self.pass.is_none()
    }

    /// Whether it has the amount of `old`, and each text that `old` has.
    pub(crate) fn only_adds_to(&self, old: &Price) -> bool {
        self.amount == old.amount
            && self.per == old.per
            && self.day_amount == old.day_amount
            && (old.description.is_none() || self.description == old.description)
            && (old.account.is_none() || self.account == old.account)
            && (old.tax.is_none() || self.tax == old.tax)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invoicing {
    pub since: Since<11>,
    pub currency: Currency,
    /// The days from an invoice's date until it is due.
    pub due_days: u16,
    /// Whether a monthly fee is owed only for its days.
    pub prorate: bool,
    /// Whether a month's invoice has the [next month's fees](crate::rules::statements::advance).
    pub fees_in_advance: AddedFlag<12>,
    /// Set for the months before the first one that Mesto invoices. Nothing is owed in them.
    pub is_invoiced_elsewhere: AddedFlag<12>,
    /// Set for the other months, once the owner has said what a former program has invoiced.
    pub moved_in: Added<13, MovedIn>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MovedIn {
    /// The last day whose fees the former program has invoiced.
    pub invoiced_until: LocalDate,
    /// A fee that begins on this day or later is new, unless it is imported.
    pub answered_on: LocalDate,
}

/// Which of a payer's fees the former program has invoiced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum OldFees {
    /// All, as they stand now.
    All,
    /// Those that have begun before the owner moved in, unless their item is recorded from its
    /// first day on.
    BegunBefore,
    /// All of a payer who was there before the first month, and otherwise those begun before.
    OfEarlierPayers,
    /// Outside these recorded months, those that are recorded in them or have begun before.
    Beyond(Month, Month),
}

impl Default for Invoicing {
    fn default() -> Self {
        Invoicing {
            since: Since,
            currency: Currency::default(),
            due_days: USUAL_DUE_DAYS,
            prorate: false,
            fees_in_advance: Added(None),
            is_invoiced_elsewhere: Added(None),
            moved_in: Added(None),
        }
    }
}

/// A change of [`Invoicing`]. A field that is `None` stays as it is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvoicingChange {
    pub currency: Option<Currency>,
    pub due_days: Option<u16>,
    pub prorate: Option<bool>,
    pub fees_in_advance: Added<12, bool>,
    /// The first month that Mesto invoices. It does not depend on the month of the change.
    pub first_month: Added<12, Month>,
    /// Nor does this. It needs a first month.
    pub moved_in: AddedChange<13, MovedIn>,
}

impl InvoicingChange {
    pub fn applied_to(self, old: Invoicing) -> Invoicing {
        let is_in_advance = self.fees_in_advance.unwrap_or(old.fees_in_advance.is_some());
        Invoicing {
            since: Since,
            currency: self.currency.unwrap_or(old.currency),
            due_days: self.due_days.unwrap_or(old.due_days),
            prorate: self.prorate.unwrap_or(old.prorate),
            fees_in_advance: Added(is_in_advance.then_some(())),
            is_invoiced_elsewhere: old.is_invoiced_elsewhere,
            moved_in: old.moved_in,
        }
    }
}

/// The settings of invoices, by the month in which they begin.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvoicingHistory(pub BTreeMap<Month, Invoicing>);

impl InvoicingHistory {
    pub fn of(&self, month: Month) -> Invoicing {
        self.0.range(..=month).next_back().map_or_default(|(_, settings)| *settings)
    }

    /// The first month that Mesto invoices, if the owner has named one.
    pub fn first_month(&self) -> Option<Month> {
        self.of(Month::FIRST).is_invoiced_elsewhere.get()?;
        let first = self.0.iter().find(|(_, settings)| settings.is_invoiced_elsewhere.is_none());
        first.map(|(month, _)| *month)
    }

    pub fn moved_in(&self) -> Option<MovedIn> {
        self.of(Month::LAST).moved_in.get()
    }

    /// The first and the last of Mesto's months in which a former program has invoiced fees.
    pub(crate) fn months_of_former_program(&self) -> Option<(Month, Month)> {
        let last = Month::of(self.moved_in()?.invoiced_until);
        self.first_month().filter(|first| *first <= last).map(|first| (first, last))
    }

    /// The last day whose fees a former program has invoiced, if the owner has said so in any way.
    pub fn invoiced_until(&self) -> Option<LocalDate> {
        if let Some(moved_in) = self.moved_in() {
            return Some(moved_in.invoiced_until);
        }

        let first = self.first_month()?;
        let previous = first.previous()?;
        let last_month = if self.has_fees_in_advance(previous) { first } else { previous };
        last_month.dates().last()
    }

    /// Whether a month's invoice has the next month's fees. A first choice holds for all time, and so
    /// says nothing of what another program has invoiced.
    pub fn has_fees_in_advance(&self, month: Month) -> bool {
        let settings = self.of(month);
        let is_unknown = settings.is_invoiced_elsewhere.is_some()
            && self.0.range(..=month).all(|(_, earlier)| earlier.fees_in_advance.is_some());
        settings.fees_in_advance.is_some() && !is_unknown
    }

    /// Whether the owner has chosen anything but where Mesto begins.
    pub fn has_choices(&self) -> bool {
        self.0.values().any(|settings| {
            let chosen = Invoicing {
                is_invoiced_elsewhere: Added(None),
                moved_in: Added(None),
                ..*settings
            };
            chosen != Invoicing::default()
        })
    }

    /// The history in which a change holds for a month and all later ones.
    pub fn changed(&self, from: Month, change: InvoicingChange) -> InvoicingHistory {
        let mut all = self.0.clone();
        all.insert(from, self.of(from));
        for (_, settings) in all.range_mut(from..) {
            *settings = change.applied_to(*settings);
        }

        if let Some(first) = change.first_month.get() {
            for start in [Month::FIRST, first] {
                let settings = all.range(..=start).next_back().map(|(_, settings)| *settings);
                all.insert(start, settings.unwrap_or_default());
            }
            for (month, settings) in &mut all {
                settings.is_invoiced_elsewhere = Added((*month < first).then_some(()));
            }
        }

        let moved_in = change.moved_in.0.applied_to(self.moved_in());
        for settings in all.values_mut() {
            settings.moved_in =
                Added(moved_in.filter(|_| settings.is_invoiced_elsewhere.is_none()));
        }

        let mut previous = Invoicing::default();
        all.retain(|_, settings| std::mem::replace(&mut previous, *settings) != *settings);
        InvoicingHistory(all)
    }
}

/// All prices and settings, of all months.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PriceList {
    /// By code, and then by first month.
    pub prices: BTreeMap<Code, BTreeMap<Month, Price>>,
    pub invoicing: InvoicingHistory,
    pub rates: RateHistory,
    pub accounting: Accounting,
    pub defaults: DefaultsHistory,
    /// The prices that closed months have taken from the month after them, for fees in advance.
    pub(crate) taken_in_advance: BTreeMap<Code, BTreeMap<Month, Price>>,
    /// The first closed month with an amount that needs no price in that month.
    pub(crate) first_closed_amount: Option<Month>,
    /// The first month that is [priced by booking](super::rates::Pricing), if there is one.
    pub first_priced_by_booking: Option<Month>,
}

impl PriceList {
    pub fn is_empty(&self) -> bool {
        self.prices.is_empty()
    }

    /// The price that a code has in a month.
    pub fn price(&self, code: &Code, month: Month) -> Option<&Price> {
        self.prices.get(code)?.range(..=month).next_back().map(|(_, price)| price)
    }

    /// As [`Self::price`], or else the code's first one.
    pub fn price_or_first(&self, code: &Code, month: Month) -> Option<&Price> {
        self.price(code, month).or_else(|| self.prices.get(code)?.values().next())
    }

    /// By code, and then by first month.
    pub fn all(&self) -> impl Iterator<Item = &Price> {
        self.prices.values().flat_map(BTreeMap::values)
    }

    pub fn currency(&self, month: Month) -> Currency {
        self.invoicing.of(month).currency
    }

    /// The price whose account and tax rate a fee of `fee_month` has on the invoice of an earlier
    /// `month`, in which its code has no price yet.
    pub fn price_in_advance(&self, code: &Code, month: Month, fee_month: Month) -> Option<&Price> {
        let closed = self.taken_in_advance.get(code).and_then(|prices| prices.get(&month));
        closed.or_else(|| self.price(code, fee_month))
    }

    /// The earliest month that has a price, or was closed with an amount.
    pub fn first_month(&self) -> Option<Month> {
        self.all().map(|price| price.from).chain(self.first_closed_amount).min()
    }
}

/// A line's part of an invoice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Owed {
    /// Set for a fee that is prorated.
    pub part: Option<PartOfMonth>,
    /// `None` if the line has no code, or its code has no price.
    pub cost: Option<Cost>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartOfMonth {
    pub days: u8,
    pub days_of_month: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cost {
    pub unit_amount: Amount,
    pub amount: Amount,
    pub currency: Currency,
}
