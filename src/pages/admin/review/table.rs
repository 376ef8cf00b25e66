//! The table of one payer in a review: their dates and each month's lines, before and after.

use std::collections::BTreeMap;

use maud::{Html, html};
use mesto_booking::model::{Item, Line, Overage, Period};
use mesto_booking::query::terms::{MemberTimeline, Term};
use mesto_booking::values::{Amount, Code, Currency, Month, TeamId};
use mesto_service::use_cases::statements::invoices;
use mesto_service::use_cases::{
    MonthChange, PayerChange, PayerStatement, StatementRow, TimelineChange,
};

use crate::admin::memberships::dates;
use crate::memberships::invoice_lines::{is_change_of_fee, month_of_fee};
use crate::memberships::{lines, month_in_full, month_name};
use crate::shared::locale::Locale;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Detail {
    AllLines,
    ChangedLines,
}

/// The lines of a month that have one subject, such as "Plan: Flex".
struct Subject<'a> {
    name: String,
    item: &'static str,
    before: Vec<StatementRow<'a>>,
    after: Vec<StatementRow<'a>>,
}

pub(super) fn show(locale: &Locale, payer: &PayerChange, detail: Detail) -> Html {
    if payer.months.is_empty() && payer.timeline.is_none() {
        return html! {};
    }

    html! {
        table.dense {
            thead {
                tr {
                    @for id in ["statement-item", "review-before", "review-after"] {
                        th scope="col" { (locale.t(id)) }
                    }
                }
            }
            @if let Some(change) = &payer.timeline { (changed_dates(locale, change)) }
            @for month in &payer.months { (month_rows(locale, month, detail)) }
        }
    }
}

/// The periods that a change takes away, beside those that it adds.
fn changed_dates(locale: &Locale, TimelineChange { before, after }: &TimelineChange) -> Html {
    let kinds = periods_by_kind(locale, before).into_iter().zip(periods_by_kind(locale, after));

    html! {
        tbody {
            tr { th.part scope="rowgroup" colspan="3" { (locale.t("review-dates")) } }
            @for ((label, before), (_, after)) in kinds {
                @if before != after {
                    tr {
                        th scope="row" { (locale.t(label)) }
                        td.user-text { (only_in(&before, &after)) }
                        td.user-text { (only_in(&after, &before)) }
                    }
                }
            }
        }
    }
}

/// A timeline's periods in words, under the message that names their kind.
fn periods_by_kind(locale: &Locale, timeline: &MemberTimeline) -> [(&'static str, Vec<String>); 5] {
    let unnamed = |periods: &[Period]| {
        periods.iter().map(|period| dates::in_words(locale, *period)).collect()
    };
    [
        ("membership-plan", terms_in_words(locale, &timeline.plans)),
        ("team", terms_in_words(locale, &timeline.teams)),
        ("person-desk", terms_in_words(locale, &timeline.desks)),
        ("people-paused", unnamed(&timeline.pauses)),
        ("terms-ended", unnamed(&timeline.absences)),
    ]
}

fn terms_in_words<Id>(locale: &Locale, terms: &[Term<Id>]) -> Vec<String> {
    terms.iter().map(|term| dates::named(locale, &term.name, term.period)).collect()
}

fn only_in(own: &[String], others: &[String]) -> Html {
    let different: Vec<_> = own.iter().filter(|text| !others.contains(text)).collect();
    html! {
        @if different.is_empty() { "–" }
        @for text in different { div { (text) } }
    }
}

pub(super) fn months_in_words(locale: &Locale, first: Month, last: Option<Month>) -> String {
    let name = month_name(locale, first);
    match last {
        Some(last) if last == first => name,
        Some(last) => locale.t_with(
            "review-months",
            &[("first", name.into()), ("last", month_name(locale, last).into())],
        ),
        None => locale.t_with("review-months-from", &[("first", name.into())]),
    }
}

fn month_rows(locale: &Locale, change: &MonthChange, detail: Detail) -> Html {
    let months = months_in_words(locale, change.first, change.last);
    html! {
        tbody data-first=(change.first) data-last=[change.last] {
            tr { th.part scope="rowgroup" colspan="3" { (months) } }
            @for subject in subjects(locale, change) {
                @let before = cell(locale, &subject.before);
                @let after = cell(locale, &subject.after);
                @let is_same = before.clone().into_string() == after.clone().into_string();
                @if !is_same || detail == Detail::AllLines {
                    tr.same[is_same] data-item=(subject.item) {
                        th.user-text scope="row" { (subject.name) }
                        (before)
                        (after)
                    }
                }
            }
            @if let Some((before, after)) = change.before.as_ref().zip(change.after.as_ref()) {
                (changed_details(locale, before, after))
            }
            (totals(locale, change))
        }
    }
}

/// A month's net totals: that of the payer's own invoice, and what goes on those of teams.
fn totals(locale: &Locale, change: &MonthChange) -> Html {
    let rows = [change.rows_before(), change.rows_after()];
    let teams: BTreeMap<_, _> = rows.iter().flatten().filter_map(|row| row.paid_by).collect();

    html! {
        (total(locale, &locale.t("statement-net-total"), &rows, None))
        @for (id, name) in teams {
            @let label = locale.t_with("review-total-of-team", &[("team", name.into())]);
            (total(locale, &label, &rows, Some(id)))
        }
    }
}

/// The sum of the rows that this team pays, or no team, and the currency of all rows.
fn sum(rows: &[StatementRow<'_>], team: Option<TeamId>) -> (Amount, Option<Currency>) {
    let currency = rows.iter().find_map(|row| Some(row.line.owed?.cost?.currency));
    let lines = rows.iter().map(|row| row.line).filter(|line| line.paid_by.get() == team);
    (invoices::total(lines), currency)
}

/// One invoice's totals and their difference, if the month has any price.
fn total(
    locale: &Locale,
    label: &str,
    [rows_before, rows_after]: &[Vec<StatementRow<'_>>; 2],
    team: Option<TeamId>,
) -> Html {
    let (before, old_currency) = sum(rows_before, team);
    let (after, new_currency) = sum(rows_after, team);
    let Some(currency) = new_currency.or(old_currency) else {
        return html! {};
    };

    let old_currency = old_currency.unwrap_or(currency);
    let difference = after.minus(before);
    html! {
        tr.sum.same[difference == Amount::ZERO] {
            th.user-text scope="row" { (label) }
            td { (locale.money(before, old_currency)) }
            td {
                (locale.money(after, currency))
                @if difference != Amount::ZERO && old_currency == currency {
                    " " span.tag.waiting {
                        @if difference > Amount::ZERO { "+" }
                        (locale.money(difference, currency))
                    }
                }
            }
        }
    }
}

fn subjects<'a>(locale: &Locale, change: &'a MonthChange) -> Vec<Subject<'a>> {
    let mut all = Vec::new();
    for row in change.rows_before() {
        subject_of(&mut all, name_of(locale, change, row.line), row.item).before.push(row);
    }
    for row in change.rows_after() {
        subject_of(&mut all, name_of(locale, change, row.line), row.item).after.push(row);
    }
    all
}

/// The subject of a line. A fee also says which month it is for, wherever fees are in advance.
fn name_of(locale: &Locale, change: &MonthChange, line: &Line) -> String {
    let subject = ("line", lines::subject(locale, line).into());
    if let Some(month) = line.corrects.filter(|_| line.advance.is_none()) {
        return locale
            .t_with("review-correction", &[subject, ("month", month_name(locale, month).into())]);
    }

    let statements = change.before.iter().chain(&change.after);
    let mut all_lines = statements.flat_map(|statement| &statement.figures.lines);
    if !line.item.is_fee() || all_lines.all(|line| line.advance.is_none()) {
        return lines::subject(locale, line);
    }

    let is_one_month = change.last == Some(change.first);
    let message = match line.advance.get() {
        _ if is_change_of_fee(line) => "review-change-of-fee",
        _ if is_one_month => "review-fee-for",
        Some(_) => "review-fee-for-next",
        None => "review-fee-for-same",
    };
    let month = month_in_full(locale, month_of_fee(line, change.first));
    locale.t_with(message, &[subject, ("month", month.into())])
}

/// Finds a subject, and adds it if it is new.
fn subject_of<'a, 'b>(
    all: &'b mut Vec<Subject<'a>>,
    name: String,
    item: &'static str,
) -> &'b mut Subject<'a> {
    let known = all.iter().position(|subject| subject.name == name && subject.item == item);
    let position = known.unwrap_or(all.len());
    if known.is_none() {
        all.push(Subject { name, item, before: Vec::new(), after: Vec::new() });
    }
    &mut all[position]
}

/// `data-quantity` is the amount to invoice, in hundredths.
fn cell(locale: &Locale, rows: &[StatementRow<'_>]) -> Html {
    let quantity: i64 = rows.iter().map(|row| row.quantity).sum();
    html! {
        td data-quantity=(quantity) {
            @if rows.is_empty() { (locale.t("review-no-line")) }
            @for row in rows {
                div {
                    (figures(locale, row.line)) (lines::remarks(locale, row.line))
                    @if let Some(cost) = row.line.owed.and_then(|owed| owed.cost) {
                        " " b.amount { (locale.cost(cost)) }
                    }
                    @if let Some((_, team)) = row.paid_by {
                        " " span.fine.user-text {
                            (locale.t_with("statement-paid-by", &[("team", team.into())]))
                        }
                    }
                }
            }
        }
    }
}

/// Such as "1 month", or "8 h / 8 h +2 h".
fn figures(locale: &Locale, line: &Line) -> Html {
    html! {
        @if let Some(advance) = line.advance.get().filter(|_| is_change_of_fee(line)) {
            (locale.t(if advance.days < 0 { "line-given-back" } else { "line-added" }))
        } @else if matches!(line.item, Item::PassGiven(_)) {
            (line.used) " ×"
        } @else if line.item.is_extra() {
            (locale.hundredths(line.used)) " ×"
        } @else if line.corrects.is_some() {
            (lines::signed(locale, line, line.used)) ", " (locale.t("statement-overage")) " "
            (lines::signed(locale, line, line.overage))
        } @else if line.owed.is_some_and(|owed| owed.part.is_some()) {
            // A prorated fee is for days, which its remarks name.
        } @else if line.unit.is_none() {
            (locale.t_with("review-month-count", &[("count", line.used.into())]))
        } @else {
            (lines::use_in_words(locale, line)) " " (lines::overage(locale, Overage::of([line])))
        }
    }
}

/// The columns of a statement that are the same on all lines of a payer, as far as they change.
fn changed_details(locale: &Locale, before: &PayerStatement, after: &PayerStatement) -> Html {
    html! {
        @for ((label, before), (_, after)) in details(before).into_iter().zip(details(after)) {
            @if before != after {
                tr {
                    th scope="row" { (locale.t(label)) }
                    td.user-text { (before.unwrap_or("–")) }
                    td.user-text { (after.unwrap_or("–")) }
                }
            }
        }
    }
}

fn details(statement: &PayerStatement) -> [(&'static str, Option<&str>); 3] {
    [
        ("name", Some(statement.name())),
        ("customer-ref", statement.customer_ref().map(Code::as_str)),
        ("team", statement.figures.team.as_ref().map(|(_, name)| name.as_str())),
    ]
}
