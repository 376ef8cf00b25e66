//! These cards show a payer their own month with its amounts: to a member, and to a team's manager.

use maud::{Markup, html};
use mesto_booking::model::{Item, Row};
use mesto_booking::rules::statements::amounts::PaidTime;
use mesto_booking::values::Month;
use mesto_service::use_cases::{OwnInvoice, OwnLine};

use super::{allowances::quantity, amounts, lines, month_name};
use crate::shared::{links, locale::Locale};

/// A month's lines and their total. `current` is the month of today.
pub(super) fn card(locale: &Locale, invoice: &OwnInvoice, current: Month) -> Markup {
    let is_current = invoice.month == current;
    let title =
        if is_current { locale.t("month-so-far") } else { month_name(locale, invoice.month) };
    let shown: Vec<_> = invoice.lines.iter().filter(|own| is_shown(own)).collect();

    html! {
        section.card.own-invoice #statement {
            div.own-total {
                h2 { (title) }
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
pub(super) fn earlier(locale: &Locale, url: &str, invoices: &[OwnInvoice]) -> Markup {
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

/// Such as "€190.00 a month", if the member pays for the plan that they have at the month's end.
pub(super) fn plan_fee(locale: &Locale, invoice: &OwnInvoice) -> Option<String> {
    let is_plan = |own: &&OwnLine| own.line.item == Item::Plan && own.line.corrects.is_none();
    let cost = invoice.lines.iter().rfind(is_plan)?.line.owed?.cost?;
    Some(amounts::with_amount(locale, "amount-a-month", cost.unit_amount, cost.currency))
}

/// A fee is shown if it has an amount or a team pays it, and time if any was booked.
fn is_shown(OwnLine { line, is_paid_by_team, .. }: &OwnLine) -> bool {
    if line.item.is_fee() && !line.item.is_extra() {
        return line.owed.is_some_and(|owed| owed.cost.is_some() || *is_paid_by_team);
    }
    line.owed.is_some() || line.corrects.is_none() && line.used + line.overage > 0
}

fn line(locale: &Locale, invoice: &OwnInvoice, own: &OwnLine) -> Markup {
    let line = &own.line;
    let cost = line.owed.and_then(|owed| owed.cost);
    let about = html! {
        span.user-text {
            @if let Some(member) = &own.member { (lines::name_or_erased(locale, member)) " · " }
            (lines::subject(locale, line))
        }
        (lines::dates(locale, line))
        br;
        span.fine { (details(locale, invoice, own).join(" · ")) }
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

/// The small print of a line, such as "2 h included" and "1 h × €20.00".
fn details(locale: &Locale, invoice: &OwnInvoice, own: &OwnLine) -> Vec<String> {
    let line = &own.line;
    let price = line.owed.and_then(|owed| owed.cost).map(|cost| cost.unit_amount);
    let mut parts = Vec::new();
    if let Some(month) = line.corrects {
        parts.push(locale.t_with("month-corrects", &[("month", month_name(locale, month).into())]));
    }

    let Some(unit) = line.unit.filter(|_| !line.item.is_sale()) else {
        if line.item.is_extra() {
            let count = locale.hundredths(line.used);
            let price = price.map(|price| locale.money(price, invoice.currency));
            parts.push(format!(
                "{count} × {}",
                price.unwrap_or_else(|| lines::subject(locale, line))
            ));
        }
        if line.item.is_fee() {
            parts.push(locale.t("month-fee"));
        }
        return parts;
    };

    if !line.invoices_use() && line.corrects.is_none() && line.used > 0 {
        parts.push(amounts::included(locale, unit, line.used.unsigned_abs()));
    }
    let (paid_quantity, _) = line.exact_quantity();
    match paid_quantity {
        0 => {}
        beyond if own.is_paid_by_team => {
            let time = lines::signed(locale, line, beyond);
            parts.push(time.trim_start_matches('+').to_owned());
        }
        beyond => {
            let paid = PaidTime { unit, quantity: beyond, unit_amount: price };
            parts.push(amounts::paid_time(locale, paid, invoice.currency));
        }
    }
    parts
}

/// Such as "Mon 1 Mar, 09:00–12:00, Boardroom (200 %): 6 h".
fn booking(locale: &Locale, invoice: &OwnInvoice, row: &Row, member: Option<&str>) -> Markup {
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
