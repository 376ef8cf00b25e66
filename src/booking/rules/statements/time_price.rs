//! The amount of booked time. Members, their guests and outside customers are all priced here.

use super::price_book::PriceBook;
use crate::model::statements::rates::UnitPrice;
use crate::model::statements::uses::{PaidUses, UseKey, UseSum};
use crate::model::{Flat, Item, Line, Tariff, Unit};
use crate::values::Amount;

/// The time that one booking pays for on one date.
#[derive(Clone, Copy)]
pub(super) struct TimeToPrice {
    pub(super) unit: Unit,
    /// Minutes or days, as allowances count them.
    pub(super) counted: i64,
    /// See [`ChargedPart::rounding`](crate::model::ChargedPart::rounding).
    pub(super) rounding: u16,
    /// The percentage by which `counted` is multiplied, if the price is not.
    pub(super) weight: u16,
    pub(super) percent_off: u8,
    pub(super) agreed: Option<Agreed>,
}

#[derive(Clone, Copy)]
pub(super) struct Agreed {
    pub(super) amount: Amount,
    /// A booking of several dates owes it on one of them.
    pub(super) is_owed: bool,
}

pub(super) struct TimePrice {
    /// `None` if the time has no price yet.
    pub(super) unit_amount: Option<Amount>,
    pub(super) tariff: Tariff,
    pub(super) sum: UseSum,
}

impl TimePrice {
    fn flat(time: TimeToPrice, tariff: Tariff, unit_amount: Amount, is_owed: bool) -> Self {
        let amount = if is_owed { unit_amount } else { Amount::ZERO };
        let sum =
            UseSum { counted: time.counted, invoiced: is_owed.into(), amount, stored_index: 0 };
        Self { unit_amount: Some(unit_amount), tariff, sum }
    }
}

impl PriceBook<'_> {
    /// The agreed amount; or else the time at `price`, up to the day's cap, less the percentage.
    pub(super) fn price_time(&self, time: TimeToPrice, price: Option<UnitPrice>) -> TimePrice {
        let TimeToPrice { unit, counted, rounding, percent_off, .. } = time;
        if let Some(Agreed { amount, is_owed }) = time.agreed {
            let tariff = Tariff { flat: Some(Flat::Agreed), percent_off: 0 };
            return TimePrice::flat(time, tariff, self.less_percent(amount, 0), is_owed);
        }

        let hundredths = counted * 100 - if unit == Unit::Hours { rounding.into() } else { 0 };
        let weight = i64::from(time.weight.max(1));
        let invoiced = (hundredths + weight / 2) / weight;
        let mut sum = UseSum { counted, invoiced, amount: Amount::ZERO, stored_index: 0 };
        let Some(price) = price else {
            return TimePrice { unit_amount: None, tariff: Tariff::default(), sum };
        };

        let denominator = weight * i64::from(unit.scale());
        let unit_amount = self.less_percent(price.amount, percent_off);
        sum.amount = self.currency().share(unit_amount, hundredths, denominator);

        // Both are compared after rounding, so that a shorter booking never costs more.
        if let Some(cap) = price.day_amount.map(|cap| self.less_percent(cap, percent_off))
            && unit == Unit::Hours
            && sum.amount > cap
        {
            return TimePrice::flat(time, Tariff { flat: Some(Flat::Day), percent_off }, cap, true);
        }
        TimePrice {
            unit_amount: Some(unit_amount),
            tariff: Tariff { flat: None, percent_off },
            sum,
        }
    }

    /// Rounded to the currency, so that an invoice's quantity times its unit amount is its amount.
    pub(crate) fn less_percent(&self, amount: Amount, percent_off: u8) -> Amount {
        self.currency().share(amount, 100_u8.saturating_sub(percent_off).into(), 100)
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

            if let Some(unit_amount) = self.later_unit_amount(&key, sum.stored_index) {
                let scale = if key.tariff.flat.is_some() { 1 } else { key.unit.scale() };
                key.unit_amount = Some(unit_amount);
                sum.amount = self.currency().share(unit_amount, sum.invoiced, scale.into());
            }
            all.add(key, sum);
        }
        all
    }

    /// The unit amount of a sum, if its price was entered or corrected after a log index.
    fn later_unit_amount(&self, key: &UseKey, index: u64) -> Option<Amount> {
        let code = key.code.as_ref()?;
        if key.unit_amount.is_some() && !self.is_corrected_after(code, index) {
            return None;
        }

        let price = self.price(code, index)?;
        let listed = match key.tariff.flat {
            None => price.amount,
            Some(Flat::Day) => price.day_amount.get()?,
            Some(Flat::Agreed) => return None,
        };
        Some(self.less_percent(listed, key.tariff.percent_off))
    }
}
