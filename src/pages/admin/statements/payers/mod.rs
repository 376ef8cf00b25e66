//! The list of payers at month's end has one row for each invoice.

mod filter;
mod lines;
mod row;

use maud::{Html, html};
use mesto_booking::model::{Item, Overage, Payer};
use mesto_booking::values::Month;
use mesto_service::use_cases::statements::invoices;
use mesto_service::use_cases::{Invoice, MonthInvoices, Statement};

pub(super) use self::filter::Filter;
pub(super) use self::lines::{amounts_card, correction_in_words};
use self::row::Row;
use super::{PATH, has_amounts, path_of};
use crate::memberships::lines::overage;
use crate::shared::{context::PageContext, locale::Locale, table::pager};

const PAGE: usize = 50;

/// A month with only one payer's row.
pub(super) fn path(month: Month, payer: Payer) -> String {
    format!("{}&payer={payer}", path_of(month))
}

/// The page with a payer's bookings of a month.
pub(super) fn bookings_path(month: Month, payer: Payer) -> String {
    match payer {
        Payer::Team(id) => format!("{}&team={id}", path_of(month)),
        Payer::Member(id) => format!("{PATH}/{id}?month={month}"),
        Payer::Customer(_) => path(month, payer),
    }
}

pub(super) fn card(
    ctx: &PageContext,
    MonthInvoices { statement, all }: &MonthInvoices,
    invoices: &[Invoice<'_>],
    filter: &Filter,
) -> Html {
    let locale = &ctx.locale;
    let found = filter.apply(statement, invoices);
    let is_month_empty = invoices.is_empty() || filter.is_everybody();

    html! {
        section.card #payers aria-label=(locale.t("statement-payers")) {
            (filter.form(ctx, statement, invoices))
            div #results {
                @if found.is_empty() {
                    p.lead { (locale.t(if is_month_empty { "statement-nothing" } else { "empty-filtered" })) }
                } @else {
                    @for invoice in found.iter().skip(filter.offset).take(PAGE) {
                        @let first = all.partition_point(|document| document.head.payer < invoice.payer);
                        @let count = all[first..].partition_point(|document| document.head.payer == invoice.payer);
                        (Row { ctx, statement, invoice, documents: &all[first..first + count], filter }.show(found.len() == 1))
                    }
                    (total_row(locale, statement, &found))
                    (pager(ctx, &filter.link(statement.month), filter.offset, PAGE, found.len()))
                }
            }
        }
    }
}

fn total_row(locale: &Locale, statement: &Statement, found: &[&Invoice<'_>]) -> Html {
    let has_amounts = has_amounts(statement);
    let all_lines = found.iter().flat_map(|invoice| &invoice.lines).map(|(_, line)| *line);
    let total = invoices::total(all_lines.clone());

    // A team's overage is on its own lines, so its members' shares do not count again.
    let over = Overage::of(all_lines.filter(|line| !matches!(line.item, Item::TeamShare(_))));

    html! {
        p.payer-row.total {
            span { (locale.t(if has_amounts { "statement-net-total" } else { "total" })) }
            span { (overage(locale, over)) }
            span.amount {
                @if has_amounts { (locale.money(total, statement.prices.currency(statement.month))) }
            }
        }
    }
}
