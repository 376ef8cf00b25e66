//! These cards show a payer their own month with its amounts: to a member, and to a team's manager.

use maud::{Html, html};
use mesto_booking::model::{Item, Row};
use mesto_booking::values::{Amount, Month};
use mesto_service::use_cases::{OwnInvoice, OwnLine};

use super::{allowances::quantity, amounts, invoice_lines, lines, month_name};
use crate::shared::{links, locale::Locale};

/// A month's lines and their total. `current` is the month of today.
pub(super) fn card(locale: &Locale, invoice: &OwnInvoice, current: Month) -> Html {
    let is_current = invoice.month == current;
    let title =
        if is_current { locale.t("month-so-far") } else { month_name(locale, invoice.month) };
    let shown: Vec<_> = invoice.lines.iter().filter(|own| is_shown(own)).collect();

    html! {
        section.card.own-invoice #statement {
            div.own-total {
                h2 { (title) (number(locale, invoice)) }
                strong #total { (locale.money(invoice.total(), invoice.currency)) }
            }
            @if shown.is_empty() {
                p { (locale.t("statement-nothing")) }
            } @else {
                ul { @for own in shown { (line(locale, invoice, own)) } }
            }
            p.fine { (locale.t(if invoice.is_closed { "month-is-final" } else { "month-is-open" })) }
        }
    }
}

/// The totals of earlier months, each with the link to its lines.
pub(super) fn earlier(locale: &Locale, url: &str, invoices: &[OwnInvoice]) -> Html {
    html! {
        @if !invoices.is_empty() {
            section.card.own-invoice #earlier-months {
                h2 { (locale.t("month-earlier")) }
                ul {
                    @for invoice in invoices {
                        li {
                            span {
                                a href=(links::with_query(url, [("month", invoice.month.to_string())])) {
                                    (month_name(locale, invoice.month))
                                }
                                (number(locale, invoice))
                                @if !invoice.is_closed {
                                    " " span.fine { (locale.t("month-not-final")) }
                                }
                            }
                            span { (locale.money(invoice.total(), invoice.currency)) }
                        }
                    }
                }
            }
        }
    }
}

/// Such as "invoice F-0212", or "credit note" for a closed month with a negative total.
fn number(locale: &Locale, invoice: &OwnInvoice) -> Html {
    let is_credit_note = invoice.is_closed && invoice.total() < Amount::ZERO;
    let message = if is_credit_note { "month-credit-note" } else { "month-invoice" };
    html! {
        @if let Some(number) = &invoice.number {
            " " span.fine { (locale.t_with(message, &[("number", number.as_str().into())])) }
        } @else if is_credit_note {
            " " span.fine { (locale.t("credit-note")) }
        }
    }
}

/// Such as "€190.00 a month", if the member pays for their `plan` in `month`. In advance, its fee
/// is on the invoice before, so `invoices` are both, oldest first.
pub(super) fn plan_fee(
    locale: &Locale,
    plan: &str,
    month: Month,
    invoices: &[OwnInvoice],
) -> Option<String> {
    let mut fees = Vec::new();
    for invoice in invoices {
        let lines = invoice.lines.iter().map(|own| &own.line);
        fees.extend(lines.filter(|line| {
            line.item == Item::Plan
                && invoice_lines::month_of_fee(line, invoice.month) == month
                && line.advance.map_or(line.corrects.is_none(), |advance| advance.days > 0)
        }));
    }

    // A closed invoice may have the plan under a former name.
    let of_plan = fees.iter().rfind(|line| line.note.as_deref() == Some(plan));
    let cost = of_plan.or(fees.last())?.owed?.cost?;
    Some(amounts::with_amount(locale, "amount-a-month", cost.unit_amount, cost.currency))
}

/// A fee is shown if it has an amount or a team pays it, and time if any was booked.
fn is_shown(OwnLine { line, is_paid_by_team, .. }: &OwnLine) -> bool {
    if line.item.is_fee() && !line.item.is_extra() {
        return line.owed.is_some_and(|owed| owed.cost.is_some() || *is_paid_by_team);
    }
    line.owed.is_some() || line.corrects.is_none() && line.used + line.overage > 0
}

fn line(locale: &Locale, invoice: &OwnInvoice, own: &OwnLine) -> Html {
    let line = &own.line;
    let cost = line.owed.and_then(|owed| owed.cost);
    let about = html! {
        span.user-text {
            @if let Some(member) = &own.member { (lines::name_or_erased(locale, member)) " · " }
            (invoice_lines::title(locale, line, invoice.month))
        }
        br;
        span.fine { (invoice_lines::small_print(locale, line, invoice.currency, own.is_paid_by_team)) }
    };

    html! {
        li data-item=(line.item.name()) {
            @if own.rows.is_empty() {
                div { (about) }
            } @else {
                details.itemised {
                    summary { (about) }
                    ul { @for (row, member) in &own.rows { (booking(locale, invoice, row, member.as_deref())) } }
                }
            }

            @if own.is_paid_by_team {
                span.tag { (locale.t("month-paid-by-team")) }
            } @else if let Some(cost) = cost {
                span { (locale.cost(cost)) }
            }
        }
    }
}

/// Such as "Mon 1 Mar, 09:00–12:00, Boardroom (200 %): 6 h".
fn booking(locale: &Locale, invoice: &OwnInvoice, row: &Row, member: Option<&str>) -> Html {
    let counted = row.used + row.overage;
    html! {
        li {
            (locale.short_date(row.date))
            @if let Some(zone) = invoice.time_zones.get(&row.place.space) {
                ", " (locale.span(row.interval, zone))
            }
            ", " span.user-text { (row.place.label) }
            @if let Some(percent) = row.charge_percent { " (" (percent) " %)" }
            @if let Some(member) = member {
                ", " span.user-text { (lines::name_or_erased(locale, member)) }
            }
            @if counted > 0 { ": " (quantity(locale, row.unit, counted)) }
            @if row.is_no_show { " " span.tag { (locale.t("kind-no-show")) } }
        }
    }
}
