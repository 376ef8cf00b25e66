//! The sum of a review's changes over all payers, by month.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_booking::values::{Amount, Currency, Month};
use mesto_service::use_cases::statements::invoices;
use mesto_service::use_cases::{MonthChange, PayerStatement, Review};

use super::table::months_in_words;
use crate::shared::locale::Locale;

/// The amount by which all invoices change together, in each of some months.
struct Total {
    first: Month,
    /// `None` if every later month changes by as much.
    last: Option<Month>,
    difference: Amount,
    currency: Currency,
}

pub(super) fn show(locale: &Locale, review: &Review) -> Html {
    let totals = totals(review);
    let changes = review.payers.iter().flat_map(|payer| &payer.months);
    let lines = changes.flat_map(|change| &change.after).flat_map(|after| after.figures.invoiced());
    let unpriced = lines
        .filter(|line| line.is_to_invoice() && line.owed.is_some_and(|owed| owed.cost.is_none()))
        .count();

    html! {
        @if !totals.is_empty() {
            section #review-totals {
                h2 { (locale.t("review-totals")) }
                table.dense {
                    @for Total { first, last, difference, currency } in totals {
                        tr {
                            th scope="row" { (months_in_words(locale, first, last)) }
                            td.amount {
                                @if difference > Amount::ZERO { "+" }
                                (locale.money(difference, currency))
                            }
                        }
                    }
                }
                @if unpriced > 0 {
                    p.fine { (locale.t_with("statement-without-unpriced", &[("count", unpriced.into())])) }
                }
            }
        }
    }
}

/// The change of one payer's net total, with what teams pay of it. It is `None` if the month has no
/// price before and after, or gets another currency.
pub(super) fn difference(change: &MonthChange) -> Option<(Amount, Currency)> {
    let before = change.before.as_ref().and_then(priced_total);
    let after = change.after.as_ref().and_then(priced_total);
    let (_, currency) = after.or(before)?;

    let (before, old_currency) = before.unwrap_or((Amount::ZERO, currency));
    let (after, _) = after.unwrap_or((Amount::ZERO, currency));
    (old_currency == currency).then(|| (after.minus(before), currency))
}

fn priced_total(statement: &PayerStatement) -> Option<(Amount, Currency)> {
    let cost = statement.figures.invoiced().find_map(|line| line.owed?.cost)?;
    Some((invoices::total(statement.figures.invoiced()), cost.currency))
}

fn totals(review: &Review) -> Vec<Total> {
    let changes = review.payers.iter().flat_map(|payer| &payer.months);
    let changes: Vec<_> =
        changes.filter_map(|change| Some((change, difference(change)?))).collect();

    // The sum stays the same from one of these months to the next.
    let mut edges = BTreeSet::new();
    for (change, _) in &changes {
        edges.insert(change.first);
        edges.extend(change.last.map(Month::next));
    }

    let mut totals = Vec::new();
    while let Some(first) = edges.pop_first() {
        let of_month = changes.iter().filter(|(change, _)| change.contains(first));
        let Some((_, (_, currency))) = of_month.clone().next() else {
            continue;
        };
        totals.push(Total {
            first,
            last: edges.first().and_then(|next| next.previous()),
            difference: of_month.map(|(_, (amount, _))| *amount).sum(),
            currency: *currency,
        });
    }
    totals.retain(|total| total.difference != Amount::ZERO);
    totals
}
