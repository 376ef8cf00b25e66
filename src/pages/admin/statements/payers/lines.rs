//! The lines of one payer at month's end, each with its small print and its amount.

use std::collections::BTreeMap;

use maud::{Html, html};
use mesto_booking::model::{Item, Line, Overage, Payer};
use mesto_service::use_cases::statements::invoices;
use mesto_service::use_cases::{Invoice, PayerStatement, Statement};

use crate::admin::statements::has_amounts;
use crate::memberships::{invoice_lines, lines, month_name};
use crate::shared::locale::Locale;

/// With `has_bookings`, a line opens to its bookings.
pub(super) fn row(
    locale: &Locale,
    statement: &Statement,
    entry: &PayerStatement,
    line: &Line,
    has_bookings: bool,
) -> Html {
    // A plan or a desk without a fee still says what the member has. A team's, or its change, does not.
    let is_no_fee = line.item.is_fee() && line.code.is_none();
    if is_no_fee && has_amounts(statement) && (line.item == Item::Team || line.corrects.is_some()) {
        return html! {};
    }

    let is_on_invoice = line.owed.is_some() && !is_no_fee && has_amounts(statement);
    let opens = has_bookings && entry.figures.rows_of(line).next().is_some();
    let item = if line.corrects.is_some() { "correction" } else { line.item.name() };

    html! {
        div.line {
            @if opens && line.corrects.is_none() {
                (lines::with_bookings(locale, statement, entry, line))
            } @else {
                div.user-text data-item=(item) {
                    @if is_on_invoice {
                        (invoice_lines::title(locale, line, statement.month))
                        (lines::suspension(locale, line))
                    } @else if line.corrects.is_some() && line.advance.is_none() {
                        (correction_in_words(locale, line))
                    } @else {
                        (lines::in_words(locale, line))
                    }
                }
            }

            @if is_on_invoice {
                (small_print_and_amount(locale, statement, line))
            } @else if line.owed.is_some() {
                span.fine { (lines::overage(locale, Overage::of([line]))) }
            }
        }
    }
}

fn small_print_and_amount(locale: &Locale, statement: &Statement, line: &Line) -> Html {
    let cost = line.owed.and_then(|owed| owed.cost);
    let currency = statement.prices.currency(statement.month);
    html! {
        span.fine.user-text { (invoice_lines::small_print(locale, line, currency, false)) }
        span.amount {
            @match cost {
                Some(cost) => (locale.cost(cost)),
                None => (locale.t("price-none")),
            }
        }
    }
}

/// Such as "Rooms, correction of Feb 2027: −2 h".
pub(in crate::admin::statements) fn correction_in_words(locale: &Locale, line: &Line) -> String {
    let month = line.corrects.map_or_default(|month| month_name(locale, month));
    let with = [("line", lines::subject(locale, line).into()), ("month", month.into())];
    let subject = locale.t_with("review-correction", &with);

    match line.item {
        Item::PassGiven(_) => subject,
        _ => format!("{subject}: {}", lines::signed(locale, line, line.used + line.overage)),
    }
}

/// The amounts of one member's month, for an owner who has prices.
pub(in crate::admin::statements) fn amounts_card(
    locale: &Locale,
    statement: &Statement,
    entry: &PayerStatement,
) -> Html {
    let owed: Vec<_> = entry.figures.lines.iter().filter(|line| line.owed.is_some()).collect();
    if !has_amounts(statement) || owed.is_empty() {
        return html! {};
    }

    // A team may pay for only some days of the month, so each payer has a total.
    let mut by_payer = BTreeMap::<_, Vec<&Line>>::new();
    for line in owed {
        by_payer.entry(line.paid_by.get()).or_default().push(line);
    }

    let currency = statement.prices.currency(statement.month);
    html! {
        section.card #amounts {
            h2 { (locale.t("statement-to-invoice-net")) }
            div.payer-lines {
                @for (team, lines) in by_payer {
                    (closed_head(&entry.invoice_to(team.map_or(entry.figures.payer, Payer::Team))))
                    @for line in &lines { (row(locale, statement, entry, line, false)) }
                    div.line {
                        b.user-text {
                            (locale.t("statement-net-total"))
                            @if let Some(team) = team {
                                @let name = entry.invoice_to(Payer::Team(team)).name;
                                ", " (locale.t_with("statement-paid-by", &[("team", name.into())]))
                            }
                        }
                        b.amount { (locale.money(invoices::total(lines), currency)) }
                    }
                }
            }
        }
    }
}

/// The number and the billing details with which an invoice was closed.
fn closed_head(invoice: &Invoice<'_>) -> Html {
    html! {
        @if let Some(number) = invoice.closed_number {
            p.user-text {
                b.number { (number) } " " (invoice.name)
                @if let Some(billing) = invoice.billing {
                    @if let Some(address) = &billing.address { br; (address) }
                    @if let Some(vat_number) = &billing.vat_number { br; (vat_number) }
                }
            }
        }
    }
}
