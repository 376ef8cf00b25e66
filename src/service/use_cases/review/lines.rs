//! Comparing one payer's statement lines, in all open months.

use std::collections::BTreeSet;

use mesto_booking::model::{Payer, PriceList};
use mesto_booking::query::terms::eventful_months;
use mesto_booking::values::{Added, Month};

use super::MonthChange;
use super::compare::Comparison;
use crate::shared::ReadView;
use crate::use_cases::PayerStatement;
use crate::use_cases::statements::itemised::as_in_statement;

impl Comparison<'_> {
    /// `eventful` are the payer's [eventful months](eventful_months) after the change.
    pub(super) fn months(&self, payer: Payer, eventful: &BTreeSet<Month>) -> Vec<MonthChange> {
        let mut changes: Vec<MonthChange> = Vec::new();

        let mut months = self.months_to_compare(payer, eventful).into_iter().peekable();
        while let Some(month) = months.next() {
            let change = MonthChange {
                first: month,
                last: months.peek().and_then(|next| next.previous()),
                before: lines(&self.before, &self.prices.before, payer, month),
                after: lines(&self.after, &self.prices.after, payer, month),
            };
            if change.rows_before() == change.rows_after() {
                continue;
            }

            match changes.last_mut() {
                Some(previous) if previous.goes_on_with(&change) => previous.last = change.last,
                _ => changes.push(change),
            }
        }
        changes
    }

    /// Each of these months stands for those up to the next, so a date that is years ahead costs no
    /// more than a near one.
    fn months_to_compare(&self, payer: Payer, eventful: &BTreeSet<Month>) -> BTreeSet<Month> {
        let current = self.current();
        let mut months: BTreeSet<_> = self.first.up_to(current.next()).collect();

        let eventful_before = eventful_months(self.before.judged(), payer, current);
        for month in eventful.union(&eventful_before).chain(&self.prices.eventful) {
            months.extend([*month, month.next()]);
        }

        // With fees in advance, a month's fees are on the invoice of the month before.
        let lists = [&self.prices.before, &self.prices.after];
        let is_in_advance = |month: &Month| {
            lists.iter().any(|list| list.invoicing.of(*month).fees_in_advance.is_some())
        };
        let earlier = months.iter().filter_map(|month| month.previous());
        let earlier: Vec<Month> =
            earlier.filter(|it| self.first <= *it && is_in_advance(it)).collect();
        months.extend(earlier);
        months
    }
}

impl MonthChange {
    fn goes_on_with(&self, next: &MonthChange) -> bool {
        self.last == next.first.previous()
            && self.rows_before() == next.rows_before()
            && self.rows_after() == next.rows_after()
    }
}

/// A payer's statement with its amounts, but without its itemised rows, which a review does not show.
fn lines(
    view: &ReadView<'_>,
    prices: &PriceList,
    payer: Payer,
    month: Month,
) -> Option<PayerStatement> {
    let mut statement = as_in_statement(view, payer, month)?;
    statement.figures.rows = Vec::new();
    statement.members.clear();
    prices.apply_to(month, &mut statement.figures);

    // What a fee owes is worked out now. How its days were counted is no change.
    for line in &mut statement.figures.lines {
        line.fee_days = Added(None);
    }
    Some(statement)
}
