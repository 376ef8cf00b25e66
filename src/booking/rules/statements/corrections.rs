//! The corrections of a closed month that is priced by booking: one for each price and payer.

use std::collections::BTreeMap;

use super::price_book::PriceBook;
use crate::model::{Line, Priced};
use crate::values::{Added, Amount};

/// The difference between a month's lines `now` and those that were `invoiced` for it.
pub(super) fn by_price(prices: &PriceBook<'_>, now: Vec<Line>, invoiced: &[Line]) -> Vec<Line> {
    let with_code = |line| with_filled_code(prices, line, &now);
    let old: Vec<Line> = invoiced.iter().map(with_code).collect();
    let old = old.into_iter().map(|line| (-1, with_filled_price(prices, line)));
    let new = now.into_iter().map(|line| (1, with_filled_price(prices, line)));

    // The included time of an allowance has no price, and is on the first of its lines.
    let mut included = BTreeMap::new();
    let mut paid = BTreeMap::new();
    for (sign, line) in new.chain(old).filter(|(_, line)| !line.item.is_fee()) {
        let subject = (line.item, line.kinds, line.unit);
        let empty = without_quantities(&line, prices);

        let used = sign * line.used;
        let overage = sign * line.overage;
        if !line.invoices_use() {
            included.entry(subject).or_insert_with(|| empty.clone()).used += used;
        }
        if line.invoices_use() || overage != 0 || line.tariff().flat.is_some() {
            let sum = paid.entry((subject, line.price_key())).or_insert(empty);
            sum.used += if line.invoices_use() { used } else { 0 };
            sum.overage += overage;
            if let Some((sum, priced)) = sum.priced.as_mut().zip(line.priced.get()) {
                sum.quantity += sign * priced.quantity;
                sum.amount = sum.amount.plus(Amount(i128::from(sign) * priced.amount.0));
            }
        }
    }

    let mut lines: Vec<Line> = paid.into_values().filter(has_quantity).collect();
    for (subject, line) in included.into_iter().filter(|(_, line)| has_quantity(line)) {
        // A flat price counts days or bookings, so its line takes no included hours.
        let mut by_time = lines.iter_mut().filter(|other| other.tariff().flat.is_none());
        match by_time.find(|other| (other.item, other.kinds, other.unit) == subject) {
            Some(first) => first.used = line.used,
            None => lines.push(Line { priced: Added(None), ..line }),
        }
    }
    lines.sort_by_key(|line| (line.item, line.kinds, line.unit));
    lines
}

/// A difference of the amount alone comes from rounding, and is not worth a correction.
fn has_quantity(line: &Line) -> bool {
    line.used != 0 || line.overage != 0 || line.priced.is_some_and(|priced| priced.quantity != 0)
}

fn without_quantities(line: &Line, prices: &PriceBook<'_>) -> Line {
    let priced = line.priced.map(|priced| Priced { quantity: 0, amount: Amount::ZERO, ..priced });
    Line {
        used: 0,
        overage: 0,
        priced: Added(priced),
        corrects: Some(prices.month),
        ..line.clone()
    }
}

/// Gives overage that was closed without a code the one that its allowance has got since. Otherwise
/// the correction would take it all back for nothing, and invoice it again.
fn with_filled_code(prices: &PriceBook<'_>, invoiced: &Line, now: &[Line]) -> Line {
    let mut line = invoiced.clone();
    if line.code.is_some() || line.invoices_use() || line.tariff().flat.is_some() {
        return line;
    }

    let subject = |line: &Line| (line.item, line.kinds, line.unit);
    let mut same: Vec<&Line> =
        now.iter().filter(|line| subject(line) == subject(invoiced)).collect();
    same.retain(|line| line.tariff().flat.is_none());
    let is_still_without = same.iter().any(|line| line.code.is_none());
    if !is_still_without {
        let mut codes = same.iter().filter_map(|line| line.code.cloned());
        line.code = Added(codes.find(|code| !prices.is_code_of_rate(code)));
    }
    line
}

/// Gives a line that was closed without a price the one that has been filled in since.
fn with_filled_price(prices: &PriceBook<'_>, mut line: Line) -> Line {
    let price = line.code.as_ref().and_then(|code| prices.price(code, u64::MAX));
    if let Some(price) = price.filter(|price| price.applies_to(line.item))
        && line.priced.is_none()
    {
        let (quantity, scale) = line.exact_quantity();
        let amount = prices.currency().share(price.amount, quantity, scale);
        line.priced = Added(Some(Priced::listed(price.amount, quantity, amount)));
    }
    line
}
