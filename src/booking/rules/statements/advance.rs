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
use super::pricing::days_owed;
use super::subtract::{
    advance_of, amount_of, by_days, change, dates_of, is_same_fee, is_same_line, subtract,
};
use super::{early, opening};
use crate::model::{
    Advance, ClosedMonths, InvoicingHistory, Line, Payer, PayerMonth, Priced, Pricing,
};
use crate::store::{Store, View, keys};
use crate::values::{Added, Amount, Code, LocalDate, Month, TeamId, UserId, gate};

/// A payer's lines now, with each fee on the invoice that it belongs to.
pub(super) fn lines_to_invoice(view: View<'_>, payer: Payer, month: Month) -> Option<PayerMonth> {
    let Some(fees) = Fees::of(view, payer).filter(|_| month < Month::LAST) else {
        return lines_now(view, payer, month);
    };

    let own = fees.lines_now(month);
    let is_listed = own.is_some();
    let mut figures = own.unwrap_or_else(|| PayerMonth::empty(payer));

    if let Some(previous) = month.previous() {
        fees.subtract_invoice_of(previous, &mut figures.lines);
    }
    if fees.are_in_advance(month) {
        figures.lines.extend(fees.in_advance(month.next()));
    }

    if is_listed {
        return Some(figures);
    }
    let lines = figures.lines;
    (!lines.is_empty()).then(|| PayerMonth { lines, ..without_lines(view.store, payer, month) })
}

/// Whether a payer's statement of a month has the next month's fees.
pub(super) fn is_in_advance(view: View<'_>, payer: Payer, month: Month) -> bool {
    Fees::of(view, payer).is_some_and(|fees| {
        if ClosedMonths::get(view.store).has(month) {
            fees.is_month_in_advance(month)
                && keys::CLOSED_PAYER.get(view.store, (month, payer)).is_some()
        } else {
            fees.are_in_advance(month)
        }
    })
}

/// The fees on a payer's lines of a month. They have no amounts, and no text that may have to be
/// erased.
pub(crate) fn fees_of_month(view: View<'_>, payer: Payer, month: Month) -> Vec<Line> {
    let mut all = lines_now(view, payer, month).map_or_default(|figures| figures.lines);
    all.retain(|line| line.item.is_fee());
    for fee in &mut all {
        fee.priced = Added(None);
        fee.note.take_if(|_| fee.own_price.is_some());
    }
    all
}

/// One payer's fees.
struct Fees<'a> {
    view: View<'a>,
    payer: Payer,
    pricing: Pricing,
    settings: InvoicingHistory,
}

impl<'a> Fees<'a> {
    /// `None` for an outside customer, and before fees can be in advance.
    fn of(view: View<'a>, payer: Payer) -> Option<Self> {
        let pricing = Pricing::get(view.store).filter(|_| !matches!(payer, Payer::Customer(_)))?;
        Some(Fees { view, payer, pricing, settings: keys::INVOICING.get_or_default(view.store) })
    }

    fn prices(&self, month: Month) -> PriceBook<'a> {
        PriceBook::new(self.view.store, month, self.pricing)
    }

    /// The payer's lines of a month, in which a fee keeps the price of an early invoice.
    fn lines_now(&self, month: Month) -> Option<PayerMonth> {
        let mut figures = lines_now(self.view, self.payer, month)?;
        early::keep_prices(&self.prices(month), self.payer, &mut figures.lines);
        Some(figures)
    }

    /// Whether the payer's invoice of an open month has the next month's fees.
    fn are_in_advance(&self, month: Month) -> bool {
        // A newcomer's first fee is on the invoice of their first month, since there is no earlier one.
        self.is_month_in_advance(month)
            && (was_known(self.view.store, self.payer, month)
                || lines_now(self.view, self.payer, month).is_some())
    }

    fn is_month_in_advance(&self, month: Month) -> bool {
        let currency = self.settings.of(month).currency;
        self.settings.has_fees_in_advance(month)
            && !self.precedes_moving_in(month)
            && self.pricing.first_month <= month.next()
            && currency.agrees_with(self.settings.of(month.next()).currency)
    }

    /// Whether a month is another program's, whose fees in advance are the [opening] ones.
    fn precedes_moving_in(&self, month: Month) -> bool {
        self.settings.of(month).is_invoiced_elsewhere.is_some()
            && self.settings.of(month.next()).moved_in.is_some()
    }

    fn owed_for(&self, month: Month) -> Vec<Line> {
        let lines = self.lines_now(month).map_or_default(|figures| figures.lines);
        let fees = self.with_amounts(month, &lines).into_iter().flatten();
        fees.filter(|fee| advance_of(fee).days > 0).collect()
    }

    /// The fees of a month that the invoice of the month before has.
    fn in_advance(&self, month: Month) -> Vec<Line> {
        let mut fees = self.owed_for(month);
        let comparable = fees.iter().cloned().map(Some).collect();
        self.subtract_opening(month, &mut fees, comparable, None);
        fees
    }

    /// For each of a month's lines that is a fee, the same as a line of another month's invoice.
    fn with_amounts(&self, month: Month, lines: &[Line]) -> Vec<Option<Line>> {
        let prices = self.prices(month);
        let is_prorated = self.settings.of(month).prorate;

        let mut fees = Vec::new();
        for (position, line) in lines.iter().enumerate() {
            fees.push(line.item.is_fee().then(|| {
                if line.advance.is_some() {
                    return line.clone();
                }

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

    /// Takes from a month's `lines` the fees that were invoiced before: by a former program, and on
    /// the invoice of the `previous` month.
    fn subtract_invoice_of(&self, previous: Month, lines: &mut Vec<Line>) {
        let month = previous.next();
        let invoiced = self.stored_in_advance(previous);

        // An open month follows every change by itself.
        if invoiced.is_none() && self.are_in_advance(previous) {
            return lines.retain(|line| !line.item.is_fee());
        }
        if self.settings.of(month).moved_in.is_some() {
            let comparable = self.with_amounts(month, lines);
            self.subtract_opening(month, lines, comparable, Some(previous));
        }
        let Some(invoiced) = invoiced.filter(|fees| !fees.is_empty()) else {
            return;
        };

        let currency = self.settings.of(month).currency;
        let comparable = self.with_amounts(month, lines);
        subtract(lines, comparable, invoiced, is_same_line, |old, new| {
            let mut differences = if gate::SUBTRACTS_FEES_BY_DAYS.is_enabled(self.view.format) {
                by_days(old, new, currency)
            } else {
                in_one_line(old, new).into_iter().collect()
            };
            for line in &mut differences {
                line.corrects = Some(previous);
            }
            differences
        });
    }

    /// Takes from the fees of a month those that a former program has invoiced, whoever paid them.
    fn subtract_opening(
        &self,
        month: Month,
        lines: &mut Vec<Line>,
        comparable: Vec<Option<Line>>,
        corrects: Option<Month>,
    ) {
        let moved_in = self.settings.of(month).moved_in;
        let Some(moved_in) = moved_in.filter(|it| month <= Month::of(it.invoiced_until)) else {
            return;
        };

        // Their days follow the present settings, as those of the fees that are due do.
        let currency = self.settings.of(month).currency;
        let recorded = opening::fees(self.view.store, self.payer, month, lines);
        let fees = self.with_amounts(month, &recorded).into_iter().flatten();
        let owed = fees.filter(|fee| advance_of(fee).days > 0);
        let invoiced =
            owed.filter_map(|fee| opening::invoiced_part(&fee, moved_in, currency)).collect();

        subtract(lines, comparable, invoiced, is_same_fee, |old, new| {
            let mut differences = by_days(old, new, currency);
            differences.retain(|line| advance_of(line).days != 0);
            for line in &mut differences {
                line.corrects = corrects;
            }
            differences
        });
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

        if self.precedes_moving_in(month) {
            return Some(Vec::new());
        }

        let mut fees = keys::CLOSED_LINE.all_of(store, (month, self.payer));
        fees.retain(|line| line.advance.is_some() && line.corrects.is_none());

        // A price that was missing at the closing may have been filled in.
        let prices = self.prices(month);
        for fee in fees.iter_mut().filter(|fee| fee.priced.is_none()) {
            fill_in_price(&prices, fee);
        }
        Some(fees)
    }
}

fn fill_in_price(prices: &PriceBook<'_>, fee: &mut Line) {
    fee.priced = Added(unit_amount(prices, fee).map(|unit_amount| {
        let amount = advance_of(fee).amount(fee, unit_amount, prices.currency());
        Priced::listed(unit_amount, fee.used, amount)
    }));
}

/// Whether an account or a team had been made by the end of a month.
pub(crate) fn was_known(store: &dyn Store, payer: Payer, month: Month) -> bool {
    let first = match payer {
        Payer::Member(id) => keys::USER.get(store, id).map(|user| user.first_month()),
        Payer::Team(id) => keys::TEAM_PERIOD.get(store, id).flatten().map(|period| period.first),
        Payer::Customer(_) => None,
    };
    first.is_some_and(|first| first <= month)
}

fn unit_amount(prices: &PriceBook<'_>, fee: &Line) -> Option<Amount> {
    let price = fee.own_price.or(fee.invoiced_price.get()).or_else(|| {
        let listed = prices.price(fee.code.as_ref()?, u64::MAX)?;
        listed.applies_to(fee.item).then_some(listed.amount)
    })?;
    Some(prices.currency().share(price, 1, 1))
}

/// The difference between the `old` lines of one fee and the `new`, as formats up to 12 store it.
fn in_one_line(old: &[Line], new: &[Line]) -> Option<Line> {
    let used = change(old, new, |fee| fee.used);
    let days = change(old, new, |fee| advance_of(fee).days.into());
    let amount = amount_of(new).minus(amount_of(old));
    if (used, days, amount) == (0, 0, Amount::ZERO) {
        return None;
    }

    // It has dates if the days that have changed follow each other.
    let dates = |fees: &[Line]| fees.iter().flat_map(dates_of).collect::<BTreeSet<_>>();
    let changed: Vec<LocalDate> = (&dates(old) ^ &dates(new)).into_iter().collect();
    let is_one_run = changed.len() as u64 == days.unsigned_abs()
        && changed.windows(2).all(|pair| pair[0].day() + 1 == pair[1].day());

    let first = old.first()?;
    let days = i16::try_from(days).expect("a month has few days");
    Some(Line {
        used,
        from: changed.first().copied().filter(|_| is_one_run),
        until: changed.last().copied().filter(|_| is_one_run),
        is_suspended: Added(None),
        advance: Added(Some(Advance { days, ..advance_of(first) })),
        priced: Added(first.priced.map(|priced| Priced { quantity: used, amount, ..priced })),
        ..first.clone()
    })
}

/// Whether a closed invoice or a former program has a fee with this code for a month.
pub fn is_invoiced(store: &dyn Store, code: &Code, month: Month) -> bool {
    if opening::has_code(store, code, month) {
        return true;
    }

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

/// The members whose lines a team's invoice has in advance or early.
pub fn members_paid_by(store: &dyn Store, team: TeamId) -> Vec<UserId> {
    keys::PAID_IN_ADVANCE.all_of(store, team)
}
