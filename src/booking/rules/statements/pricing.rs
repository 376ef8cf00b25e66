//! Pricing: what each line of a statement adds to an invoice.

use std::collections::BTreeSet;

use super::price_book::PriceBook;
use crate::model::{
    Cost, FeeDays, Item, Line, Owed, PartOfMonth, PayerMonth, PriceList, Priced, RateHistory,
};
use crate::store::{Store, keys};
use crate::values::ids::index_of;
use crate::values::{Added, Amount, Code, Currency, LocalDate, Month};

/// A code as a part of a key. Unlike the code itself, it has a fixed length.
pub(crate) fn key_of(code: &Code) -> [u8; 32] {
    blake3::hash(code.as_str().as_bytes()).into()
}

/// The months after `current` in which a price or a setting begins, an extra is sold, or a team
/// begins or stops to pay for its members.
pub fn eventful_months(store: &dyn Store, current: Month) -> BTreeSet<Month> {
    let mut months = keys::PRICE.months_after(store, current);
    months.extend(keys::INVOICING.get_or_default(store).0.into_keys());
    months.extend(RateHistory::get(store).0.iter().map(|change| change.from));
    months.extend(keys::EXTRA_OF_PAYER.months_after(store, current));
    months.extend(keys::TEAM.all(store).iter().flat_map(|team| team.paying_months().0));
    months.split_off(&current.next())
}

impl PriceList {
    /// Only the settings of invoices.
    pub fn without_prices(store: &dyn Store) -> PriceList {
        PriceList { invoicing: keys::INVOICING.get_or_default(store), ..PriceList::default() }
    }

    pub fn get(store: &dyn Store) -> PriceList {
        let mut list = PriceList::without_prices(store);
        list.rates = RateHistory::get(store);
        for price in keys::PRICE.all(store) {
            list.prices.entry(price.code.clone()).or_default().insert(price.from, price);
        }
        list
    }

    /// Sets what each line of a payer's month owes.
    pub fn apply_to(&self, month: Month, figures: &mut PayerMonth) {
        let lines = &mut figures.lines;
        for position in 0..lines.len() {
            lines[position].owed = self.owed(month, &lines[position], &lines[position + 1..]);
        }
    }

    /// `later` are the payer's lines after this one.
    fn owed(&self, month: Month, line: &Line, later: &[Line]) -> Option<Owed> {
        if matches!(line.item, Item::TeamShare(_)) {
            return None;
        }

        if let Some(fee) = line.fee_days.get()
            && self.invoicing.of(month).prorate
        {
            return self.owed_for_days(month, line, fee);
        }
        if let Some(priced) = line.priced.get() {
            let is_owed = priced.quantity != 0 || priced.amount != Amount::ZERO;
            let cost = self.currency_of(month, line).map(|currency| Cost {
                unit_amount: priced.unit_amount,
                amount: priced.amount,
                currency,
            });
            return is_owed.then_some(Owed { part: None, cost });
        }

        let (mut numerator, mut denominator) = line.exact_quantity();
        let mut part = None;
        if line.item.is_fee() && self.invoicing.of(month).prorate {
            let owed = owed_part(month, line, later);
            // A plan or a desk that another has followed counts no month, but is owed for its days.
            numerator = numerator.max(1) * i64::from(owed.days);
            denominator *= i64::from(owed.days_of_month);
            part = (owed.days < owed.days_of_month).then_some(owed);
        }

        (numerator != 0)
            .then(|| Owed { part, cost: self.cost(month, line, numerator, denominator) })
    }

    /// One payer's part of a prorated fee. It is the difference of two rounded sums, so that the
    /// parts of all payers add up to the fee.
    fn owed_for_days(&self, month: Month, line: &Line, fee: FeeDays) -> Option<Owed> {
        let days_of_month = month.dates().last().map_or(31, LocalDate::day);
        let denominator = line.scale() * i64::from(days_of_month);
        let up_to = |days: u8| self.cost(month, line, fee.quantity * i64::from(days), denominator);

        let cost = up_to(fee.before + fee.days)
            .zip(up_to(fee.before))
            .map(|(all, earlier)| Cost { amount: all.amount.minus(earlier.amount), ..all });
        let part = PartOfMonth { days: fee.days, days_of_month };
        (fee.days > 0).then(|| Owed { part: (fee.days < days_of_month).then_some(part), cost })
    }

    /// The currency of a line. Nothing converts a correction of a month that had another one.
    fn currency_of(&self, month: Month, line: &Line) -> Option<Currency> {
        let currency = self.currency(month);
        currency.agrees_with(self.currency(line.corrects.unwrap_or(month))).then_some(currency)
    }

    fn cost(&self, month: Month, line: &Line, numerator: i64, denominator: i64) -> Option<Cost> {
        let own_month = line.corrects.unwrap_or(month);
        let price = self.price(line.code.as_ref()?, own_month)?;
        if !price.applies_to(line.item) {
            return None;
        }

        let currency = self.currency_of(month, line)?;
        let unit_amount = currency.share(price.amount, 1, 1);
        let amount = currency.share(unit_amount, numerator, denominator);
        Some(Cost { unit_amount, amount, currency })
    }
}

/// Gives passes and extras the prices that they were sold at.
pub(super) fn price_sales(prices: &PriceBook<'_>, lines: &mut [Line]) {
    for line in lines {
        let id = match line.item {
            Item::PassGiven(id) => id.number(),
            Item::Extra(_, id) => id.number(),
            _ => continue,
        };
        let Some(unit_amount) =
            line.code.as_ref().and_then(|code| prices.unit_amount(code, index_of(id)))
        else {
            continue;
        };

        let (quantity, scale) = line.exact_quantity();
        let amount = prices.currency().share(unit_amount, quantity, scale);
        line.priced = Added(Some(Priced { unit_amount, quantity, amount }));
    }
}

/// The days of a month for which a fee is owed.
pub(super) fn owed_part(month: Month, line: &Line, later: &[Line]) -> PartOfMonth {
    let days_of_month = month.dates().last().map_or(31, LocalDate::day);
    let first = line.from.map_or(1, LocalDate::day);
    let mut last = line.until.map_or(days_of_month, LocalDate::day);

    if line.used == 0 {
        match line.item {
            // A plan that was taken away without a date is free for the whole month. Only one that
            // is followed by another plan, or by itself after a pause, is owed.
            Item::Plan if !later.iter().any(|next| is_next_plan(line, next)) => last = 0,
            // The day of a swap is on the lines of both desks, and counts for the new one.
            Item::AssignedDesk(_) if later.iter().any(|next| is_swapped_for(line, next)) => {
                last -= 1;
            }
            _ => {}
        }
    }

    PartOfMonth { days: (last + 1).saturating_sub(first), days_of_month }
}

fn is_next_plan(line: &Line, next: &Line) -> bool {
    next.item == Item::Plan && next.used > 0 && line.until.is_some() && next.from >= line.until
}

fn is_swapped_for(line: &Line, next: &Line) -> bool {
    matches!(next.item, Item::AssignedDesk(_))
        && next.kinds == line.kinds
        && next.from.is_some()
        && next.from == line.until
}
