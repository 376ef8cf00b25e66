//! What early invoices have taken from a payer's statements, and what is left for a draft.

use std::collections::BTreeSet;

use super::advance::is_in_advance;
use super::price_book::PriceBook;
use super::pricing::days_of;
use super::subtract::{by_days, by_quantity, is_same_line, subtract};
use crate::model::{Advance, EarlyLine, Line, Payer, PayerMonth, PriceList, Priced};
use crate::store::{Store, StoreMut, View, keys};
use crate::values::{Added, Instant, Month, format};

/// The lines of a payer's statement of a month that early invoices have.
pub fn lines(view: View<'_>, payer: Payer, month: Month) -> Vec<Line> {
    let mut lines = Vec::new();
    for own_month in [month, month.next()] {
        for early in keys::EARLY_LINES.get(view.store, (own_month, payer)).unwrap_or_default() {
            let in_advance = own_month.previous().filter(|previous| {
                early.line.item.is_fee()
                    && early.first_open <= *previous
                    && is_in_advance(view, payer, *previous)
            });
            if in_advance.unwrap_or(own_month) == month {
                lines.push(early.line);
            }
        }
    }
    lines
}

/// Gives the fees among a payer's `lines` of a month the price at which an early invoice has them.
/// Only a correction of that price changes it.
pub(super) fn keep_prices(prices: &PriceBook<'_>, payer: Payer, lines: &mut [Line]) {
    let Some(invoiced) = keys::EARLY_LINES.get(prices.store, (prices.month, payer)) else {
        return;
    };

    for fee in lines.iter_mut().filter(|line| line.item.is_fee() && line.own_price.is_none()) {
        let first = invoiced
            .iter()
            .find(|early| (early.line.item, &early.line.code) == (fee.item, &fee.code));
        let price =
            first.zip(fee.code.as_ref()).and_then(|(early, code)| prices.price(code, early.index));
        fee.invoiced_price = Added(price.map(|price| price.amount));
    }
}

/// A priced line of the statement of `month` as an early invoice stores it: with its amount, and a
/// fee with its days. `None` if it has no price.
pub fn as_invoiced(month: Month, line: &Line) -> Option<Line> {
    let owed = line.owed?;
    let cost = owed.cost?;
    let (quantity, _) = line.exact_quantity();
    let tariff = Added(line.priced.and_then(|priced| priced.tariff.get()));
    let priced = Priced { unit_amount: cost.unit_amount, quantity, amount: cost.amount, tariff };

    let mut invoiced = Line { priced: Added(Some(priced)), owed: None, ..line.clone() };
    if line.item.is_fee() {
        let days = owed.part.map_or(days_of(month), |part| part.days).into();
        let quantity = line.fee_days.map_or(line.used.max(1), |fee| fee.quantity);
        invoiced.advance.get_or_insert(Advance { month, quantity, days });
        invoiced.fee_days = Added(None);
        invoiced.corrects = None;
    }
    Some(invoiced)
}

/// The priced lines of a statement of `month`, less the `early` ones.
pub fn outstanding(prices: &PriceList, month: Month, due: &[Line], early: &[Line]) -> Vec<Line> {
    let mut left = due.to_vec();
    let comparable = due.iter().map(|line| as_invoiced(month, line)).collect();

    subtract(&mut left, comparable, early.to_vec(), is_same_line, |old, new| {
        let mut lines = if old[0].item.is_fee() {
            by_days(old, new, prices.currency(month))
        } else {
            by_quantity(old, new).into_iter().collect()
        };
        for line in &mut lines {
            line.owed = prices.owed(month, line, &[]);
        }
        lines
    });
    left
}

/// The next payer of whose month an early invoice has lines.
pub(super) fn next_payer(store: &dyn Store, month: Month, after: Payer) -> Option<Payer> {
    keys::EARLY_LINES.list_of(store, month, Some(after), 1).pop()?.first().map(|early| early.owner)
}

/// Call this before a month is opened again. Its issued invoices stay, and count as early ones.
pub(super) fn keep_closing_invoices(store: &mut dyn StoreMut, month: Month, first_open: Month) {
    let prices = PriceList::get(store);
    let mut recipients = BTreeSet::new();

    for PayerMonth { payer, .. } in keys::CLOSED_PAYER.all_of(store, month) {
        let stored = keys::CLOSED_LINE.all_of(store, (month, payer));
        let mut figures = PayerMonth { lines: stored, ..PayerMonth::empty(payer) };
        prices.apply_to(month, &mut figures);
        let early = lines(View { store, now: Instant::MAX, format: format::NEWEST }, payer, month);

        for line in outstanding(&prices, month, &figures.lines, &early) {
            let recipient = line.paid_by.map_or(payer, Payer::Team);
            if keys::CLOSING_INVOICE.contains(store, (month, recipient)) {
                recipients.insert(recipient);
                if let Some(line) = as_invoiced(month, &line) {
                    let early = EarlyLine { owner: payer, index: u64::MAX, first_open, line };
                    store_line(store, month, early);
                }
            }
        }
    }

    for recipient in recipients {
        keys::CLOSING_INVOICE.remove(store, (month, recipient));
        keys::INVOICE_NUMBER.delete(store, (month, recipient));
    }
}

/// Call this once a payer's lines of a month are another's, so that they are not invoiced again.
pub(crate) fn hand_over(store: &mut dyn StoreMut, month: Month, from: Payer, to: Payer) {
    let Some(lines) = keys::EARLY_LINES.get(store, (month, from)) else {
        return;
    };

    keys::EARLY_LINES.delete(store, (month, from));
    for early in lines {
        store_line(store, month, EarlyLine { owner: to, ..early });
    }
}

/// The first month from `first` on of which an early invoice has lines.
pub fn first_month_from(store: &dyn Store, first: Month) -> Option<Month> {
    keys::EARLY_LINES.months_after(store, first.previous().unwrap_or(first)).pop_first()
}

/// Notes that an invoice has a line of the statement of `month`.
pub(crate) fn store_line(store: &mut dyn StoreMut, month: Month, mut early: EarlyLine) {
    if let (Some(team), Payer::Member(user)) = (early.line.paid_by.get(), early.owner) {
        keys::PAID_IN_ADVANCE.insert(store, (team, user));
    }
    // The text of a charge or a credit must be erasable.
    early.line.note.take_if(|_| early.line.own_price.is_some());

    // A fee is stored under its own month, since a change of the settings can move it to another
    // statement.
    let key = (early.line.advance.map_or(month, |advance| advance.month), early.owner);
    let mut all = keys::EARLY_LINES.get(store, key).unwrap_or_default();
    all.push(early);
    keys::EARLY_LINES.put(store, key, &all);
}
