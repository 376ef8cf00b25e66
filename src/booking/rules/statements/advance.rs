//! Fees in advance: an invoice has the next month's fees, less those that the last one had.
//!
//! ```text
//! March   Resident from the 17th  150     April   Resident until the 15th  155
//!         Resident for April      310 ──────────▶ less what March had     −310
//!                                                 Lite from the 16th        15.50
//!                                                 Lite for May              31
//! ```
//!
//! Closing stores the fees in advance with their amounts. Whatever changes after that is the
//! difference between them and the month's own fees, so no change needs to know of this module.

use std::collections::BTreeSet;

use super::closed::{lines_now, without_lines};
use super::price_book::PriceBook;
use super::pricing::{days_of, days_owed};
use crate::model::{
    Advance, ClosedMonths, InvoicingHistory, Line, Payer, PayerMonth, Priced, Pricing,
};
use crate::store::{Store, View, keys};
use crate::values::{Added, Amount, Code, LocalDate, Month, TeamId, UserId};

/// A payer's lines now, with each fee on the invoice that it belongs to.
pub(super) fn lines_to_invoice(view: View<'_>, payer: Payer, month: Month) -> Option<PayerMonth> {
    let own = lines_now(view, payer, month);
    let has_fees = !matches!(payer, Payer::Customer(_)) && month < Month::LAST;
    let Some(pricing) = Pricing::get(view.store).filter(|_| has_fees) else {
        return own;
    };

    let settings = keys::INVOICING.get_or_default(view.store);
    let fees = Fees { view, payer, pricing, settings };
    let is_listed = own.is_some();
    let mut figures = own.unwrap_or_else(|| PayerMonth::empty(payer));

    if let Some(previous) = month.previous() {
        fees.subtract_invoice_of(previous, &mut figures.lines);
    }
    if fees.are_in_advance(month)
        && let Some(next) = lines_now(view, payer, month.next())
    {
        let all = fees.with_amounts(month.next(), &next.lines).into_iter().flatten();
        figures.lines.extend(all.filter(|fee| advance_of(fee).days > 0));
    }

    if is_listed {
        return Some(figures);
    }
    let lines = figures.lines;
    (!lines.is_empty()).then(|| PayerMonth { lines, ..without_lines(view.store, payer, month) })
}

/// One payer's fees.
struct Fees<'a> {
    view: View<'a>,
    payer: Payer,
    pricing: Pricing,
    settings: InvoicingHistory,
}

impl Fees<'_> {
    /// Whether the payer's invoice of an open month has the next month's fees.
    fn are_in_advance(&self, month: Month) -> bool {
        let settings = self.settings.of(month);
        let next_currency = self.settings.of(month.next()).currency;

        // A newcomer's first fee is on the invoice of their first month, since there is no earlier one.
        self.settings.has_fees_in_advance(month)
            && self.pricing.first_month <= month.next()
            && settings.currency.agrees_with(next_currency)
            && (was_known(self.view.store, self.payer, month)
                || lines_now(self.view, self.payer, month).is_some())
    }

    /// For each of a month's lines that is a fee, the same as a line of another month's invoice.
    fn with_amounts(&self, month: Month, lines: &[Line]) -> Vec<Option<Line>> {
        let prices = PriceBook::new(self.view.store, month, self.pricing);
        let is_prorated = self.settings.of(month).prorate;

        let mut fees = Vec::new();
        for (position, line) in lines.iter().enumerate() {
            fees.push(line.item.is_fee().then(|| {
                let owed = days_owed(month, is_prorated, line, &lines[position + 1..]);
                let priced = unit_amount(&prices, line).map(|unit_amount| {
                    let amount = owed.amount(line, month, unit_amount, prices.currency());
                    Priced::listed(unit_amount, line.used, amount)
                });
                let advance = Advance { month, quantity: owed.quantity, days: owed.days.into() };

                Line {
                    advance: Added(Some(advance)),
                    priced: Added(priced),
                    fee_days: Added(None),
                    ..line.clone()
                }
            }));
        }
        fees
    }

    /// Takes from a month's `lines` the fees that the invoice of the `previous` month has.
    fn subtract_invoice_of(&self, previous: Month, lines: &mut Vec<Line>) {
        let Some(mut invoiced) = self.stored_in_advance(previous) else {
            // An open month follows every change by itself.
            if self.are_in_advance(previous) {
                lines.retain(|line| !line.item.is_fee());
            }
            return;
        };
        if invoiced.is_empty() {
            return;
        }

        // A fee that was not invoiced stays as it is.
        let mut owed = Vec::new();
        let as_fees = self.with_amounts(previous.next(), lines);
        for (line, fee) in std::mem::take(lines).into_iter().zip(as_fees) {
            match fee.filter(|fee| invoiced.iter().any(|old| is_same_fee(old, fee))) {
                Some(fee) => owed.push(fee),
                None => lines.push(line),
            }
        }

        let mut differences = Vec::new();
        while let Some(first) = invoiced.first().cloned() {
            let old: Vec<Line> = invoiced.extract_if(.., |fee| is_same_fee(fee, &first)).collect();
            let new: Vec<Line> = owed.extract_if(.., |fee| is_same_fee(fee, &first)).collect();
            differences.extend(difference(previous, &old, &new));
        }
        lines.splice(0..0, differences);
    }

    /// The fees in advance on the payer's closed invoice of a month; `None` while that is open.
    fn stored_in_advance(&self, month: Month) -> Option<Vec<Line>> {
        let store = self.view.store;
        let months = ClosedMonths::get(store);
        let is_stored = months.has(month)
            || months.closing.is_some()
                && keys::CLOSED_PAYER.get(store, (month, self.payer)).is_some();
        if !is_stored {
            return None;
        }

        let mut fees = keys::CLOSED_LINE.all_of(store, (month, self.payer));
        fees.retain(|line| line.advance.is_some() && line.corrects.is_none());

        // A price that was missing at the closing may have been filled in.
        for fee in fees.iter_mut().filter(|fee| fee.priced.is_none()) {
            let prices = PriceBook::new(store, month, self.pricing);
            fee.priced = Added(unit_amount(&prices, fee).map(|unit_amount| {
                let amount = advance_of(fee).amount(fee, unit_amount, prices.currency());
                Priced::listed(unit_amount, fee.used, amount)
            }));
        }
        Some(fees)
    }
}

/// Whether an account or a team had been made by the end of a month.
fn was_known(store: &dyn Store, payer: Payer, month: Month) -> bool {
    let first = match payer {
        Payer::Member(id) => keys::USER.get(store, id).map(|user| user.first_month()),
        Payer::Team(id) => keys::TEAM_PERIOD.get(store, id).flatten().map(|period| period.first),
        Payer::Customer(_) => None,
    };
    first.is_some_and(|first| first <= month)
}

fn unit_amount(prices: &PriceBook<'_>, fee: &Line) -> Option<Amount> {
    let price = fee.own_price.or_else(|| {
        let listed = prices.price(fee.code.as_ref()?, u64::MAX)?;
        listed.applies_to(fee.item).then_some(listed.amount)
    })?;
    Some(prices.currency().share(price, 1, 1))
}

fn advance_of(fee: &Line) -> Advance {
    fee.advance.expect("a fee with an amount has its month")
}

/// Whether two fees differ only in their days.
fn is_same_fee(one: &Line, other: &Line) -> bool {
    let terms = |fee: &Line| {
        let price = fee.priced.map(|priced| priced.unit_amount);
        (fee.item, advance_of(fee).quantity, price, fee.paid_by)
    };

    // A plan may be renamed, so its name tells it apart only if it has no code.
    terms(one) == terms(other)
        && one.code == other.code
        && (one.code.is_some() || one.note == other.note)
}

/// The line that corrects the `old` lines of one fee, from the invoice of a month, to the `new`.
fn difference(invoiced_in: Month, old: &[Line], new: &[Line]) -> Option<Line> {
    let change = |value: fn(&Line) -> i64| {
        new.iter().map(value).sum::<i64>() - old.iter().map(value).sum::<i64>()
    };
    let used = change(|fee| fee.used);
    let days = change(|fee| advance_of(fee).days.into());
    let amount = amount_of(new).minus(amount_of(old));
    if (used, days, amount) == (0, 0, Amount::ZERO) {
        return None;
    }

    // It has dates if the days that have changed follow each other.
    let changed: Vec<LocalDate> = (&dates_of(old) ^ &dates_of(new)).into_iter().collect();
    let is_one_run = changed.len() as u64 == days.unsigned_abs()
        && changed.windows(2).all(|pair| pair[0].day() + 1 == pair[1].day());

    let first = old.first()?;
    let days = i16::try_from(days).expect("a month has few days");
    Some(Line {
        used,
        from: changed.first().copied().filter(|_| is_one_run),
        until: changed.last().copied().filter(|_| is_one_run),
        corrects: Some(invoiced_in),
        is_suspended: Added(None),
        advance: Added(Some(Advance { days, ..advance_of(first) })),
        priced: Added(first.priced.map(|priced| Priced { quantity: used, amount, ..priced })),
        ..first.clone()
    })
}

fn amount_of(fees: &[Line]) -> Amount {
    fees.iter().filter_map(|fee| fee.priced.get()).map(|priced| priced.amount).sum()
}

/// The dates for which some fees are owed.
fn dates_of(fees: &[Line]) -> BTreeSet<LocalDate> {
    let mut dates = BTreeSet::new();
    for fee in fees {
        let Advance { month, days, .. } = advance_of(fee);
        let is_whole = days == i16::from(days_of(month));
        let own = month.dates().filter(|date| is_whole || fee.from <= Some(*date));
        dates.extend(own.take(days.unsigned_abs().into()));
    }
    dates
}

/// Whether a closed invoice has a fee with this code for a month.
pub fn is_invoiced(store: &dyn Store, code: &Code, month: Month) -> bool {
    let settings = keys::INVOICING.get_or_default(store);
    let Some(previous) = month.previous().filter(|it| settings.has_fees_in_advance(*it)) else {
        return false;
    };

    let payers = keys::CLOSED_PAYER.all_of(store, previous).into_iter();
    let mut lines =
        payers.flat_map(|stored| keys::CLOSED_LINE.all_of(store, (previous, stored.payer)));
    lines.any(|line| {
        line.advance.is_some() && line.corrects.is_none() && line.code.as_ref() == Some(code)
    })
}

/// The members whose fees a closed invoice of a team has in advance.
pub fn members_paid_by(store: &dyn Store, team: TeamId) -> Vec<UserId> {
    keys::PAID_IN_ADVANCE.all_of(store, team)
}
