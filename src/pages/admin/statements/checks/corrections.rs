//! This check names the corrections of closed months, each with the bookings that have changed.

use maud::{Html, html};
use mesto_booking::model::{Line, Payer};
use mesto_booking::values::Month;
use mesto_service::use_cases::PayerStatement;
use mesto_service::{Admin, Failure};

use super::{Check, MAX_NAMED, Subject, and_more};
use crate::admin::statements::payers;
use crate::memberships::{invoice_lines::is_change_of_fee, lines};

/// A change of a fee in advance is the usual way of things, and is left out.
pub(super) async fn find(subject: &Subject<'_>, admin: &Admin) -> Result<Option<Check>, Failure> {
    let all_lines = subject.statement.lines().filter(|(_, line)| !is_change_of_fee(line));
    let corrections: Vec<_> =
        all_lines.filter_map(|(entry, line)| Some((entry, line, line.corrects?))).collect();
    let Some((first_entry, first_line, _)) = corrections.first() else {
        return Ok(None);
    };

    let mut listed = Vec::new();
    for &(entry, line, month) in corrections.iter().take(MAX_NAMED) {
        listed.push(in_words(subject, admin, entry, line, month).await?);
    }

    let locale = &subject.ctx.locale;
    let details = html! {
        span #corrections {
            @for line in listed { (line) }
            (and_more(locale, corrections.len()))
        }
    };
    let recipient = first_line.paid_by.map_or(first_entry.figures.payer, Payer::Team);
    let fix = subject.show_invoice(recipient);
    Ok(Some(Check { title: locale.t("statement-corrections"), details, fix }))
}

async fn in_words(
    subject: &Subject<'_>,
    admin: &Admin,
    entry: &PayerStatement,
    line: &Line,
    month: Month,
) -> Result<Html, Failure> {
    let locale = &subject.ctx.locale;
    let payer = entry.figures.payer;
    let mut changed = subject.ctx.service().changed_bookings(admin, payer, month).await?;
    changed.retain(|row| row.item == line.item);

    Ok(html! {
        span.line {
            a href=(payers::bookings_path(month, payer)) { (lines::name_or_erased(locale, entry.name())) }
            " · " (payers::correction_in_words(locale, line))
            @if let Some(cost) = line.owed.and_then(|owed| owed.cost) { ", " (locale.cost(cost)) }
            @for row in changed.iter().take(MAX_NAMED) {
                " · " a href={ "/bookings/" (row.booking) } {
                    (row.place.label) ", " (locale.short_date(row.date))
                }
            }
        }
    })
}
