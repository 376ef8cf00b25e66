//! These checks find lines that have no price, or one for another unit.

use std::collections::{BTreeMap, BTreeSet};

use maud::html;
use mesto_booking::model::{Desk, DeskKind, Item, Line, Payer, Unit};
use mesto_booking::values::{Amount, Code, MembershipPlanId, Month};
use mesto_service::use_cases::{Invoice, PayerStatement, Statement, StatementRow};

use super::{Check, Fix, Subject, some_names};
use crate::admin::memberships::{allowances, plan_fields, plans, rates};
use crate::admin::rows;
use crate::admin::statements::{has_amounts, own_page, price_fields, prices};
use crate::memberships::lines;

/// The payers of some lines, each with the fix of theirs.
type Payers<'a> = Vec<(&'a str, Fix)>;

pub(super) fn find(subject: &Subject<'_>) -> Vec<Check> {
    let mut checks = without_price(subject);
    checks.extend(in_two_units(subject));
    checks.extend(unpaid_rooms(subject));
    checks
}

/// One row for each thing that is owed without an amount.
fn without_price(subject: &Subject<'_>) -> Vec<Check> {
    let statement = subject.statement;
    let has_amounts = has_amounts(statement);
    let uses_codes = subject.uses_codes();

    // The earliest month that needs a code's price comes first, so that its fix serves them all.
    let mut unpriced = Vec::new();
    for invoice in &subject.invoices {
        let lines = invoice.to_invoice().filter(|(.., owed)| owed.cost.is_none());
        unpriced.extend(lines.map(|(entry, line, _)| (*invoice, entry, line)));
    }
    unpriced.sort_by_key(|(.., line)| month_of_price(statement, line));

    let mut found = BTreeMap::<(String, &str), Payers<'_>>::new();
    for (invoice, entry, line) in unpriced {
        let (title, why, fix) = match line.code.as_ref() {
            Some(code) if has_amounts => with_code(subject, invoice, line, code),
            None if has_amounts || uses_codes && can_get_code(subject, line) => {
                without_code(subject, invoice, entry, line)
            }
            _ => continue,
        };

        let payers = found.entry((title, why)).or_default();
        if payers.last().is_none_or(|(last, _)| *last != invoice.name) {
            payers.push((invoice.name, fix));
        }
    }

    let rows = found.into_iter();
    rows.filter_map(|((title, why), payers)| subject.about_payers(title, why, &payers)).collect()
}

fn month_of_price(statement: &Statement, line: &Line) -> Month {
    line.corrects.unwrap_or(statement.month)
}

/// A correction has the code of its closed month.
fn can_get_code(subject: &Subject<'_>, line: &Line) -> bool {
    subject.is_open() && line.corrects.is_none()
}

/// The title, the message that says why, and the fix for a line whose code gives it no amount.
fn with_code(
    subject: &Subject<'_>,
    invoice: &Invoice<'_>,
    line: &Line,
    code: &Code,
) -> (String, &'static str, Fix) {
    let locale = &subject.ctx.locale;
    let month = month_of_price(subject.statement, line);
    let named = [("code", code.as_str().into())];

    if subject.statement.prices.price(code, month).is_none() {
        let fix = subject.fix("check-set-price", &prices::path_for(code, month));
        return (locale.t_with("check-no-price", &named), "check-no-price-why", fix);
    }

    let fix = match place_with(subject, code).filter(|_| can_get_code(subject, line)) {
        Some(place) => subject.price_place(place),
        None => subject.add_charge(invoice.payer),
    };
    (locale.t_with("check-other-unit", &named), "check-no-price-why", fix)
}

/// As [`with_code`], for a line that has none.
fn without_code(
    subject: &Subject<'_>,
    invoice: &Invoice<'_>,
    entry: &PayerStatement,
    line: &Line,
) -> (String, &'static str, Fix) {
    let locale = &subject.ctx.locale;
    let thing = lines::subject(locale, line);
    let title = locale.t_with("check-no-code", &[("line", thing.into())]);

    if !can_get_code(subject, line) {
        return (title, "check-no-code-closed", subject.add_charge(invoice.payer));
    }
    if matches!(line.item, Item::PassGiven(_) | Item::PassUsed(_)) {
        let (_, member_page) = own_page(entry.figures.payer);
        return (title, "check-pass-why", subject.fix("check-show-passes", &member_page));
    }

    let fix = where_priced(subject, entry, line);
    (title, "check-no-price-why", fix.unwrap_or_else(|| subject.add_charge(invoice.payer)))
}

/// The page on which booked time gets its price, unless its plan or place is gone.
fn where_priced(subject: &Subject<'_>, entry: &PayerStatement, line: &Line) -> Option<Fix> {
    let figures = &entry.figures;
    let mut plans = subject.plans.iter();

    match (line.item, figures.payer) {
        (Item::PlanAllowance, _) => {
            let plan = plans.find(|plan| Some(&plan.name) == figures.plan.as_ref())?;
            Some(price_of_more(subject, plan.id))
        }
        (Item::OtherPlanAllowance(_, id), _) => {
            Some(price_of_more(subject, plans.find(|plan| plan.id == id)?.id))
        }
        (Item::TeamAllowance, Payer::Team(id)) => {
            let page = allowances::asking_for_price(&format!("/admin/teams/{id}?tab=details"));
            Some(subject.fix("check-set-price", &page))
        }
        _ => {
            let booked = &figures.rows_of(line).next()?.place;
            let mut places = subject.places.iter();
            let place = places.find(|it| it.space == booked.space && it.label == booked.label)?;
            Some(subject.price_place(place))
        }
    }
}

fn price_of_more(subject: &Subject<'_>, plan: MembershipPlanId) -> Fix {
    let page = allowances::asking_for_price(&format!("{}/{plan}", plans::PATH));
    subject.fix("check-set-price", &rows::opened(&page, plan_fields::INCLUDED))
}

fn place_with<'a>(subject: &'a Subject<'_>, code: &Code) -> Option<&'a Desk> {
    subject.places.iter().find(|place| place.code.as_ref() == Some(code))
}

/// The codes whose one price is for hours on one line, and for days or months on another.
fn in_two_units(subject: &Subject<'_>) -> Vec<Check> {
    let mut units = BTreeMap::<&Code, BTreeSet<&str>>::new();
    for row in StatementRow::all(subject.statement) {
        // A pass and an extra are sold whole, and may stand for a day or a month.
        let is_whole = row.line.item.is_extra() || matches!(row.line.item, Item::PassGiven(_));
        // A day's cap and an agreed amount are not the code's own price.
        let is_whole = is_whole || row.line.tariff().flat.is_some();
        let is_priced = row.line.owed.is_some_and(|owed| owed.cost.is_some());
        if let Some(code) = row.line.code.as_ref().filter(|_| is_priced && !is_whole) {
            units.entry(code).or_default().insert(row.unit);
        }
    }
    units.retain(|_, units| units.len() > 1);

    let locale = &subject.ctx.locale;
    let checks = units.into_keys().map(|code| Check {
        title: locale.t_with("check-two-units", &[("code", code.as_str().into())]),
        details: html! { (locale.t("check-two-units-why")) },
        fix: match place_with(subject, code) {
            Some(place) => subject.price_place(place),
            None => subject.fix("menu-plans", plans::PATH),
        },
    });
    checks.collect()
}

/// The rooms with a price that members have booked for free, because rooms have no rate.
fn unpaid_rooms(subject: &Subject<'_>) -> Option<Check> {
    let Statement { month, prices, entries, .. } = subject.statement;
    let mut present_rates = prices.rates.of(*month).iter();
    let has_rate =
        present_rates.any(|it| it.kinds.includes(DeskKind::Room) && it.unit == Unit::Hours);
    if has_rate || !subject.is_open() || !rates::are_offered(subject.ctx) {
        return None;
    }

    let mut rooms = BTreeSet::new();
    for booked in entries.iter().flat_map(|entry| &entry.figures.rows) {
        let is_free = matches!(booked.item, Item::Unlimited | Item::Guests);
        let price = booked.place.code.as_ref().and_then(|code| prices.price(code, *month));
        let has_price = price.is_some_and(|it| {
            it.amount > Amount::ZERO && price_fields::is_hourly(it, DeskKind::Room)
        });
        if is_free && has_price && booked.kinds.includes(DeskKind::Room) {
            rooms.insert(booked.place.label.as_str());
        }
    }
    if rooms.is_empty() {
        return None;
    }

    let locale = &subject.ctx.locale;
    Some(Check {
        title: locale.t("check-no-rate"),
        details: html! { (some_names(locale, rooms.into_iter())) " · " (locale.t("check-no-rate-why")) },
        fix: subject.fix("check-set-rate", &rates::url(DeskKind::Room)),
    })
}
