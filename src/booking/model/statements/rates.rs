//! Standard rates, and the history from which a booking or a sale has the prices of its own time.
//!
//! An id contains the log index that made it. So "the price as booked" is the price list after the
//! changes with a lower index, and after all corrections.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::codes::Codes;
use crate::model::{DeskKind, DeskKinds, Item, Price, PricePeriod, Unit};
use crate::values::{Added, Amount, Code, Month, Since};

/// The record of which months are *priced by booking*.
///
/// In such a month each date has one plan and one payer, each booking has its own charges, and
/// bookings and sales keep their prices. Earlier months keep the rules that they began under.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pricing {
    pub since: Since<12>,
    pub first_month: Month,
    /// Whether there has ever been a rate, and ever a price. Without them, a booking reads nothing
    /// more.
    pub has_rates: bool,
    pub has_prices: bool,
}

/// The price of the time that no plan or team has an allowance for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rate {
    pub kinds: DeskKinds,
    pub unit: Unit,
    pub code: Code,
}

/// New rates, in place of all earlier ones.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RateChange {
    pub since: Since<12>,
    /// They are for the bookings that are made after this log index.
    pub index: u64,
    pub from: Month,
    pub rates: Vec<Rate>,
}

/// All changes of the rates, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RateHistory(pub Vec<RateChange>);

impl RateHistory {
    /// The rates in a month, for a booking that was made at a log index.
    pub fn as_of(&self, index: u64, month: Month) -> &[Rate] {
        let change = self.0.iter().rfind(|change| change.index < index && change.from <= month);
        change.map_or(&[], |change| &change.rates)
    }

    /// The rates in a month, for a booking that is made now.
    pub fn of(&self, month: Month) -> &[Rate] {
        self.as_of(u64::MAX, month)
    }

    pub fn for_kind(&self, kind: DeskKind, index: u64, month: Month) -> Option<&Rate> {
        self.as_of(index, month).iter().find(|rate| rate.kinds.includes(kind))
    }
}

/// The part of a [price](super::prices::Price) that an amount depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UnitPrice {
    pub(crate) amount: Amount,
    pub(crate) per: Option<PricePeriod>,
    pub(crate) day_amount: Added<13, Amount>,
}

impl UnitPrice {
    /// Whether it is a price for the lines of this item. A month's rent is none for an hour.
    pub(crate) fn applies_to(self, item: Item) -> bool {
        match item {
            Item::OutsideGuest => self.per != Some(PricePeriod::Month),
            Item::AssignedDesk(_) => self.per != Some(PricePeriod::Hour),
            // The first has the code of the whole pass, and counts the days or hours beyond it. The
            // others only inform.
            Item::PassUsed(_) | Item::TeamShare(_) | Item::Unlimited | Item::Guests => false,
            _ => true,
        }
    }
}

impl From<&Price> for UnitPrice {
    fn from(price: &Price) -> Self {
        Self { amount: price.amount, per: price.per, day_amount: price.day_amount }
    }
}

/// One change of one code's prices.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PriceChange {
    pub(crate) since: Since<12>,
    pub(crate) index: u64,
    pub(crate) from: Month,
    /// `None` removes the price that begins in that month.
    pub(crate) price: Option<UnitPrice>,
    /// Whether it also holds for what was booked or sold before it.
    pub(crate) is_correction: bool,
}

/// All changes of one code's prices, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct PriceHistory(pub(crate) Vec<PriceChange>);

impl PriceHistory {
    /// The price in a month, as it stood before a log index.
    pub(crate) fn as_of(&self, index: u64, month: Month) -> Option<UnitPrice> {
        self.deciding(index, month)?.price
    }

    /// The change that gives a month its price, as it stood before a log index.
    pub(crate) fn deciding(&self, index: u64, month: Month) -> Option<&PriceChange> {
        let mut by_month = BTreeMap::new();
        for change in self.0.iter().filter(|change| change.index < index || change.is_correction) {
            match change.price {
                Some(_) => by_month.insert(change.from, change),
                None => by_month.remove(&change.from),
            };
        }
        by_month.range(..=month).next_back().map(|(_, change)| *change)
    }

    /// As [`Self::as_of`], or else the first price that the month has got since. An owner may enter
    /// prices only when the month is over.
    pub(crate) fn as_of_or_first(&self, index: u64, month: Month) -> Option<UnitPrice> {
        let later = self.0.iter().filter(|change| change.index >= index);
        let mut indexes = std::iter::once(index).chain(later.map(|change| change.index + 1));
        indexes.find_map(|index| self.as_of(index, month))
    }
}

/// What priced the time of a plan, a team or a desk, until a change at some log index.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ReplacedCodes {
    pub(crate) since: Since<12>,
    pub(crate) codes: Codes,
    /// The weight of a room.
    pub(crate) charge_percent: Option<u16>,
}
