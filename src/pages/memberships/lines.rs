//! The lines of a statement in words, for the owner, a team's manager and a member.

use maud::{Html, html};
use mesto_booking::model::{Item, Line, Overage, Row, Unit};
use mesto_booking::values::{LocalDate, Month, gate};
use mesto_service::use_cases::{PayerStatement, Statement};

use super::{
    allowances::{kinds, quantity},
    amounts, month_in_full, month_name,
};
use crate::shared::{context::PageContext, locale::Locale};

/// The quantity of one extra, which is counted in hundredths.
pub(crate) const ONE_ITEM: i64 = 100;

pub(crate) fn name_or_erased(locale: &Locale, name: &str) -> String {
    if name.is_empty() { locale.t("guest-erased") } else { name.to_owned() }
}

/// The sentences of a form that deletes an account, if the statement or invoices keep names.
pub(crate) fn names_kept(ctx: &PageContext) -> Html {
    let days = ctx.service().invoice_names_days();
    html! {
        @if days > 0 { " " (ctx.locale.t_with("erase-names-kept", &[("days", days.into())])) }
        (invoices_kept(ctx))
    }
}

/// The sentence of a form that erases somebody, if invoices keep their recipients.
pub(crate) fn invoices_kept(ctx: &PageContext) -> Html {
    const DAYS_OF_YEAR: u16 = 365;

    let service = ctx.service();
    let days = service.recipient_days();
    if days == 0 || !service.has_amounts() || !service.is_enabled(gate::STORES_INVOICES) {
        return html! {};
    }

    let (message, count) = match days / DAYS_OF_YEAR {
        0 | 1 => ("erase-invoices-kept-days", days),
        years => ("erase-invoices-kept-years", years),
    };
    html! { " " (ctx.locale.t_with(message, &[("count", count.into())])) }
}

pub(crate) fn overage(locale: &Locale, overage: Overage) -> Html {
    let parts = [(Unit::Days, overage.days), (Unit::Hours, overage.minutes)];
    html! {
        @for (unit, over) in parts.into_iter().filter(|(_, over)| *over > 0) {
            span.tag.bad { "+" (quantity(locale, unit, over)) }
            " "
        }
    }
}

/// A quantity in the unit of a line, without its sign.
fn amount(locale: &Locale, line: &Line, value: i64) -> String {
    quantity(locale, line.unit.unwrap_or(Unit::Days), value.unsigned_abs())
}

fn limit(locale: &Locale, line: &Line) -> String {
    line.included
        .map_or_else(|| locale.t("allowance-no-limit"), |included| amount(locale, line, included))
}

/// The subject of a line, such as "Rooms (team)".
pub(crate) fn subject(locale: &Locale, line: &Line) -> String {
    let kinds = kinds(locale, line.kinds);
    let note = line.note.clone().unwrap_or_default();
    let named = |what: String| match &line.note {
        Some(name) => format!("{what}, {name}"),
        None => what,
    };
    let of = |id| format!("{kinds} ({})", named(locale.t(id)));

    match line.item {
        Item::Team => locale.t("team"),
        Item::Plan => format!("{}: {note}", locale.t("membership-plan")),
        Item::AssignedDesk(_) => format!("{}: {note}", locale.t("person-desk")),
        Item::PassGiven(_) => {
            let pass = named(format!("{kinds}: {}", limit(locale, line)));
            let id =
                if line.used < 0 { "statement-pass-taken-back" } else { "statement-pass-given" };
            locale.t_with(id, &[("pass", pass.into())])
        }
        Item::TeamAllowance | Item::PlanAllowance | Item::OutsideGuest | Item::Rate(_) => kinds,
        Item::OtherPlanAllowance(..) => format!("{kinds} ({note})"),
        Item::TeamShare(_) => of("allowance-of-team"),
        Item::PassUsed(_) => of("allowance-of-pass"),
        Item::Unlimited => of("allowance-no-limit"),
        Item::Guests | Item::GuestRate(_) => of("usage-guests"),
        Item::Extra(..) | Item::MonthlyExtra(..) => {
            line.note.clone().or(line.code.cloned().map(String::from)).unwrap_or_default()
        }
    }
}

/// The date of a sale, or the dates between which a line applies.
pub(super) fn period(locale: &Locale, line: &Line) -> Option<String> {
    let date = |id, date: Option<LocalDate>| {
        date.map(|date| locale.t_with(id, &[("date", locale.short_date(date).into())]))
    };
    let first = match line.item {
        Item::Extra(..) => line.from.map(|date| locale.short_date(date)),
        _ => date("statement-from", line.from),
    };

    let both: Vec<_> = first.into_iter().chain(date("pass-until", line.until)).collect();
    (!both.is_empty()).then(|| both.join(", "))
}

/// Such as "15 of 31 days", for a fee that is prorated.
pub(super) fn part_of_month(locale: &Locale, line: &Line) -> Option<String> {
    let part = line.owed?.part?;
    let days = [("days", part.days.into()), ("all", part.days_of_month.into())];
    Some(locale.t_with("statement-days-of-month", &days))
}

/// The small print after a line: the dates between which it applies, and how much of the month
/// counts.
fn dates(locale: &Locale, line: &Line) -> Html {
    let is_free = line.item.is_fee() && line.used == 0 && line.owed.is_none();
    let not_counted = is_free.then(|| locale.t("statement-former-plan"));

    let all = [period(locale, line), part_of_month(locale, line), not_counted];
    let all = Vec::from_iter(all.into_iter().flatten());
    html! { @if !all.is_empty() { " " span.fine { (all.join(", ")) } } }
}

/// A plan or a team has a line only for its dates or its code.
fn is_shown(line: &Line) -> bool {
    let has_remark =
        line.from.or(line.until).is_some() || line.is_suspended.is_some() || line.code.is_some();
    line.corrects.is_none() && (has_remark || !matches!(line.item, Item::Plan | Item::Team))
}

/// Such as "Desks: 8 days / 10 days".
pub(crate) fn in_words(locale: &Locale, line: &Line) -> Html {
    html! {
        @if line.item.is_extra() && (line.own_price.is_none() || line.used != ONE_ITEM) {
            (locale.hundredths(line.used)) " × "
        }
        @match line.advance.get() {
            Some(advance) => {
                @let month = month_in_full(locale, advance.month);
                (locale.t_with("line-fee-for", &[("name", subject(locale, line).into()), ("month", month.into())]))
            }
            None => (subject(locale, line)),
        }
        @if line.unit.is_some() && !matches!(line.item, Item::PassGiven(_)) {
            ": " (use_in_words(locale, line))
        }
        @if matches!(line.item, Item::TeamShare(_)) { " " (overage(locale, Overage::of([line]))) }
        (remarks(locale, line))
    }
}

/// Such as "8 days / 10 days" for an allowance, and "8 days" for any other line.
pub(crate) fn use_in_words(locale: &Locale, line: &Line) -> String {
    let used = amount(locale, line, line.used);
    let is_only_discount = line.tariff().percent_off > 0 && line.included == Some(0);
    match line.item {
        // Such a line has none of an allowance's included time.
        _ if line.tariff().flat.is_some() || is_only_discount => {
            let time = amount(locale, line, line.used + line.overage);
            amounts::with_tariff(locale, time, line.tariff())
        }
        Item::PlanAllowance | Item::OtherPlanAllowance(..) | Item::TeamAllowance => {
            format!("{used} / {}", limit(locale, line))
        }
        _ => used,
    }
}

/// A difference in a correction, with its sign.
pub(crate) fn signed(locale: &Locale, line: &Line, by: i64) -> String {
    match by {
        _ if by == 0 || matches!(line.item, Item::PassGiven(_)) => "–".to_owned(),
        _ if line.item.is_extra() => {
            format!("{}{}", if by > 0 { "+" } else { "" }, locale.hundredths(by))
        }
        ..0 => format!("−{}", amount(locale, line, by)),
        _ => format!("+{}", amount(locale, line, by)),
    }
}

/// A line's dates and code, and whether its member is suspended.
pub(crate) fn remarks(locale: &Locale, line: &Line) -> Html {
    html! {
        (dates(locale, line))
        @if let Some(code) = line.code.as_ref() { " " span.tag { (code) } }
        (suspension(locale, line))
    }
}

pub(crate) fn suspension(locale: &Locale, line: &Line) -> Html {
    html! { @if line.is_suspended.is_some() { " " span.tag.bad { (locale.t("account-disabled")) } } }
}

/// A payer's lines of the month itself. Each opens to its bookings.
pub(crate) fn itemised(locale: &Locale, statement: &Statement, entry: &PayerStatement) -> Html {
    html! {
        @for line in entry.figures.lines.iter().filter(|line| is_shown(line)) {
            (with_bookings(locale, statement, entry, line))
        }
    }
}

/// A line that opens to its bookings, if it has any.
pub(crate) fn with_bookings(
    locale: &Locale,
    statement: &Statement,
    entry: &PayerStatement,
    line: &Line,
) -> Html {
    let rows: Vec<_> = entry.figures.rows_of(line).collect();
    html! {
        @if rows.is_empty() {
            div.user-text data-item=(line.item.name()) { (in_words(locale, line)) }
        } @else {
            details.itemised {
                summary.user-text data-item=(line.item.name()) { (in_words(locale, line)) }
                ul { @for row in rows { li { (row_in_words(locale, statement, entry, row)) } } }
            }
        }
    }
}

/// Such as "Mon 1 Mar, 09:00–12:00, Boardroom: 2 h +1 h".
fn row_in_words(locale: &Locale, statement: &Statement, entry: &PayerStatement, row: &Row) -> Html {
    html! {
        (locale.short_date(row.date))
        @if let Some(zone) = statement.time_zones.get(&row.place.space) {
            ", " (locale.span(row.interval, zone))
        }
        ", " span.user-text { (row.place.label) }
        @if let Some(percent) = row.charge_percent { " (" (percent) " %)" }
        @if let Some(member) = entry.members.get(&row.booking) {
            ", " span.user-text { (name_or_erased(locale, member)) }
        }

        @if row.used > 0 { ": " (quantity(locale, row.unit, row.used)) }
        @if row.overage > 0 { " " span.tag.bad { "+" (quantity(locale, row.unit, row.overage)) } }
        @if row.is_no_show { " " span.tag { (locale.t("kind-no-show")) } }
    }
}

/// For a payer: the links to their itemised file of a month.
pub(crate) fn own_file_links(locale: &Locale, month: Month) -> Html {
    let name = locale.t("statement-itemised");
    html! {
        p.links.files {
            span { (name) ":" }
            @for (format, id) in [("xlsx", "export-xlsx"), ("csv", "export-csv")] {
                a href={ "/membership/charges?month=" (month) "&format=" (format) }
                    aria-label={ (locale.t(id)) ": " (name) }
                {
                    (locale.t(id))
                }
            }
        }
    }
}

/// The corrections of closed months that are to be invoiced, without changes of fees in advance.
fn corrections<'a>(
    locale: &Locale,
    entries: impl Iterator<Item = &'a PayerStatement>,
    payer: impl Fn(&PayerStatement) -> Html,
) -> Html {
    let of_entry = |entry: &'a PayerStatement| {
        let lines = entry.figures.invoiced().filter(|line| line.advance.is_none());
        lines.filter_map(move |line| Some((entry, line.corrects?, line)))
    };
    let all = Vec::from_iter(entries.flat_map(of_entry));

    let title = locale.t("statement-corrections");
    html! {
        @if !all.is_empty() {
            section #corrections {
                h2 { (title) }
                div.scroll tabindex="0" role="region" aria-label=(title) {
                    table.dense.statement {
                        thead {
                            tr {
                                @for id in [
                                    "statement-payer",
                                    "usage-month",
                                    "statement-item",
                                    "statement-used",
                                    "statement-overage",
                                ] {
                                    th scope="col" { (locale.t(id)) }
                                }
                            }
                        }

                        tbody {
                            @for (entry, month, line) in all {
                                tr {
                                    th scope="row" { (payer(entry)) }
                                    td { (month_name(locale, month)) }
                                    td.user-text { (subject(locale, line)) }
                                    td { (signed(locale, line, line.used)) }
                                    td { (signed(locale, line, line.overage)) }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

pub(crate) fn closed_tag(locale: &Locale, statement: &Statement) -> Html {
    html! {
        @if statement.closed_at.is_some() { span.tag #closed { (locale.t("statement-closed")) } }
    }
}

pub(crate) fn customer_ref(locale: &Locale, entry: &PayerStatement) -> Html {
    html! {
        @if let Some(number) = entry.customer_ref() {
            p.fine { (locale.t("customer-ref")) ": " span.user-text { (number) } }
        }
    }
}

/// One payer's part of a statement, with its corrections.
pub(crate) fn card(locale: &Locale, statement: &Statement, entry: Option<&PayerStatement>) -> Html {
    html! {
        section.card.stack #statement {
            h2 {
                (locale.t("statement-own")) ": " (month_name(locale, statement.month)) " "
                (closed_tag(locale, statement))
            }
            @if let Some(entry @ PayerStatement { figures, .. }) =
                entry.filter(|entry| !entry.figures.lines.is_empty())
            {
                div {
                    @if let Some(plan) = &figures.plan { p.user-text { strong { (plan) } } }
                    (customer_ref(locale, entry))
                    (itemised(locale, statement, entry))
                    @let over = Overage::of(figures.invoiced());
                    @if !over.is_none() {
                        p { (locale.t("statement-overage")) ": " (overage(locale, over)) }
                    }
                }
            } @else {
                p { (locale.t("statement-nothing")) }
            }
        }

        (corrections(locale, entry.into_iter(), |entry| html! {
            span.user-text { (name_or_erased(locale, entry.name())) }
        }))
    }
}
