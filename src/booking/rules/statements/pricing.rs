//! Pricing: what each line of a statement adds to an invoice.

use std::collections::BTreeSet;

use super::price_book::PriceBook;
use crate::model::{
    Advance, Cost, DefaultsHistory, FeeDays, Item, Line, Owed, PartOfMonth, PayerMonth, PriceList,
    Priced, Pricing, RateHistory,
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
        list.accounting = keys::ACCOUNTING.get_or_default(store);
        list.defaults = DefaultsHistory(keys::ACCOUNT_DEFAULTS.all(store).into_iter().collect());
        list.first_closed_amount = keys::FIRST_CLOSED_AMOUNT.get(store);
        list.first_priced_by_booking = Pricing::get(store).map(|pricing| pricing.first_month);
        for (month, price) in keys::PRICE_IN_ADVANCE.all(store) {
            list.taken_in_advance.entry(price.code.clone()).or_default().insert(month, price);
        }
        for price in keys::PRICE.all(store) {
            list.prices.entry(price.code.clone()).or_default().insert(price.from, price);
        }
        list
    }

    /// Sets what each line of a payer's month owes.
    pub fn apply_to(&self, month: Month, figures: &mut PayerMonth) {
        if self.invoicing.of(month).is_invoiced_elsewhere.is_some() {
            return;
        }

        let lines = &mut figures.lines;
        for position in 0..lines.len() {
            lines[position].owed = self.owed(month, &lines[position], &lines[position + 1..]);
        }
    }

    /// `later` are the payer's lines after this one.
    pub(super) fn owed(&self, month: Month, line: &Line, later: &[Line]) -> Option<Owed> {
        if matches!(line.item, Item::TeamShare(_)) {
            return None;
        }
        if let Some(advance) = line.advance.get() {
            return self.owed_in_advance(month, line, advance);
        }
        if line.item.is_fee() {
            let fee = days_owed(month, self.invoicing.of(month).prorate, line, later);
            let cost =
                self.cost(month, line, |price, currency| fee.amount(line, month, price, currency));
            return (fee.days > 0).then(|| Owed { part: part_of(month, fee.days), cost });
        }
        if let Some(priced) = line.priced.get() {
            let is_owed = priced.quantity != 0 || priced.amount != Amount::ZERO;
            return is_owed
                .then(|| Owed { part: None, cost: self.stored_cost(month, line, priced) });
        }

        let (quantity, scale) = line.exact_quantity();
        let cost = self.cost(month, line, |price, currency| currency.share(price, quantity, scale));
        (quantity != 0).then_some(Owed { part: None, cost })
    }

    /// A fee in advance that was closed without a price takes that of its invoice's month, which
    /// can be filled in but never changed.
    fn owed_in_advance(&self, month: Month, line: &Line, advance: Advance) -> Option<Owed> {
        let cost = match line.priced.get() {
            Some(priced) => self.stored_cost(month, line, priced),
            None => self.cost(month, line, |price, currency| advance.amount(line, price, currency)),
        };

        let days = u8::try_from(advance.days.abs()).unwrap_or(u8::MAX);
        let is_owed = days > 0 || cost.is_some_and(|cost| cost.amount != Amount::ZERO);
        is_owed.then(|| Owed { part: part_of(advance.month, days), cost })
    }

    fn stored_cost(&self, month: Month, line: &Line, priced: Priced) -> Option<Cost> {
        let currency = self.currency_of(month, line)?;
        Some(Cost { unit_amount: priced.unit_amount, amount: priced.amount, currency })
    }

    /// The currency of a line. Nothing converts a correction of a month that had another one.
    fn currency_of(&self, month: Month, line: &Line) -> Option<Currency> {
        let currency = self.currency(month);
        currency.agrees_with(self.currency(line.corrects.unwrap_or(month))).then_some(currency)
    }

    /// The cost of a line that stores no amount. `amount_at` works that out from its unit price.
    fn cost(
        &self,
        month: Month,
        line: &Line,
        amount_at: impl FnOnce(Amount, Currency) -> Amount,
    ) -> Option<Cost> {
        let price = line.own_price.or(line.invoiced_price.get()).or_else(|| {
            let listed = self.price(line.code.as_ref()?, line.corrects.unwrap_or(month))?;
            listed.applies_to(line.item).then_some(listed.amount)
        })?;

        let currency = self.currency_of(month, line)?;
        let unit_amount = currency.share(price, 1, 1);
        Some(Cost { unit_amount, amount: amount_at(unit_amount, currency), currency })
    }
}

impl FeeDays {
    /// One payer's part of a fee. It is the difference of two rounded sums, so that the parts of
    /// all payers add up to the fee.
    pub(super) fn amount(
        self,
        line: &Line,
        month: Month,
        price: Amount,
        currency: Currency,
    ) -> Amount {
        let whole = line.scale() * i64::from(days_of(month));
        let up_to = |days: u8| currency.share(price, self.quantity * i64::from(days), whole);
        up_to(self.before + self.days).minus(up_to(self.before))
    }
}

impl Advance {
    pub(super) fn amount(self, line: &Line, price: Amount, currency: Currency) -> Amount {
        let whole = line.scale() * i64::from(days_of(self.month));
        currency.share(price, self.quantity * i64::from(self.days), whole)
    }
}

pub(super) fn days_of(month: Month) -> u8 {
    month.dates().last().map_or(31, LocalDate::day)
}

/// `None` for a whole month.
fn part_of(month: Month, days: u8) -> Option<PartOfMonth> {
    let days_of_month = days_of(month);
    (days < days_of_month).then_some(PartOfMonth { days, days_of_month })
}

/// The days for which a fee is owed: all or none, unless it is prorated. `later` are the payer's
/// lines after it.
pub(super) fn days_owed(month: Month, is_prorated: bool, line: &Line, later: &[Line]) -> FeeDays {
    let days = match line.fee_days.get() {
        Some(counted) if is_prorated => return counted,
        _ if is_prorated => prorated_days(month, line, later),
        _ if line.used > 0 => days_of(month),
        _ => 0,
    };

    // A plan or a desk that another has followed counts no month, but is owed for its days.
    FeeDays { quantity: line.used.max(1), before: 0, days }
}

/// Gives passes and extras the prices that they were sold at.
pub(super) fn price_sales(prices: &PriceBook<'_>, lines: &mut [Line]) {
    for line in lines {
        let id = match line.item {
            Item::PassGiven(id) => id.number(),
            Item::Extra(_, id) => id.number(),
            _ => continue,
        };
        let listed = || prices.unit_amount(line.code.as_ref()?, index_of(id));
        let Some(unit_amount) = line.own_price.or_else(listed) else {
            continue;
        };

        let (quantity, scale) = line.exact_quantity();
        let amount = prices.currency().share(unit_amount, quantity, scale);
        line.priced = Added(Some(Priced::listed(unit_amount, quantity, amount)));
    }
}

fn prorated_days(month: Month, line: &Line, later: &[Line]) -> u8 {
    let first = line.from.map_or(1, LocalDate::day);
    let mut last = line.until.map_or(days_of(month), LocalDate::day);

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

    (last + 1).saturating_sub(first)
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
