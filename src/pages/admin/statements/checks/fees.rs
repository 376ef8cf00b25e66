//! These checks find monthly fees that may have been forgotten, or that go on by mistake.
//!
//! A fee without a code is no fee, so its line is on no invoice. Only an open month can get one.

use std::collections::{BTreeMap, BTreeSet};

use maud::html;
use mesto_booking::model::{Item, Line, MembershipPlan, Payer};
use mesto_booking::values::Amount;
use mesto_service::use_cases::PayerStatement;

use super::{Check, Subject, some_names};
use crate::admin::memberships::plan_fields;
use crate::admin::statements::{extras, has_amounts};
use crate::memberships::{invoice_lines::month_of_fee, lines};

pub(super) fn find(subject: &Subject<'_>) -> Vec<Check> {
    let mut checks = Vec::new();
    if !subject.is_open() {
        return checks;
    }

    if subject.uses_codes() {
        checks.extend(plans_without_fee(subject));
    }
    if has_amounts(subject.statement) {
        checks.extend(desks_without_price(subject));
    }
    checks.extend(extras_without_plan(subject));
    checks.extend(credits_in_a_pause(subject));
    checks.extend(credited_twice(subject));
    checks
}

fn lacks_fee(line: &Line) -> bool {
    line.owed.is_some() && line.code.is_none() && line.corrects.is_none()
}

fn plans_without_fee(subject: &Subject<'_>) -> Vec<Check> {
    let mut members_by_plan = BTreeMap::<&str, BTreeSet<&str>>::new();
    for (entry, line) in subject.statement.lines() {
        if let Some(plan) =
            line.note.as_ref().filter(|_| line.item == Item::Plan && lacks_fee(line))
        {
            members_by_plan.entry(plan).or_default().insert(entry.name());
        }
    }

    let locale = &subject.ctx.locale;
    let mut checks = Vec::new();
    for plan in subject.plans.iter().filter(|plan| includes_something(subject, plan)) {
        if let Some(members) = members_by_plan.remove(plan.name.as_str()) {
            checks.push(Check {
                title: locale.t_with("check-no-fee", &[("plan", plan.name.as_str().into())]),
                details: html! { (some_names(locale, members.into_iter())) " · " (locale.t("check-no-fee-why")) },
                fix: subject.price_plan(plan, plan_fields::PRICE),
            });
        }
    }
    checks
}

/// A plan without allowances includes everything, unless there are standard rates.
fn includes_something(subject: &Subject<'_>, plan: &MembershipPlan) -> bool {
    let statement = subject.statement;
    match plan.allowances() {
        [] => statement.prices.rates.of(statement.month).is_empty(),
        allowances => allowances.iter().any(|allowance| allowance.amount != Some(0)),
    }
}

/// A desk needs no price of its own if its member's plan has one.
fn desks_without_price(subject: &Subject<'_>) -> Option<Check> {
    let mut desks = BTreeMap::new();
    for (entry, line) in subject.statement.lines() {
        if let Item::AssignedDesk(id) = line.item
            && lacks_fee(line)
            && !pays_plan_fee(entry)
            && let Some(desk) = subject.places.iter().find(|place| place.id == id)
        {
            desks.insert(id, (format!("{} ({})", desk.label, entry.name()), desk));
        }
    }

    let fixes = desks.values().map(|(name, desk)| (name.as_str(), subject.price_place(desk)));
    let title = subject.ctx.locale.t("check-desk-without-price");
    subject.about_payers(title, "check-no-fee-why", &fixes.collect::<Vec<_>>())
}

/// A fee that only lacks its price counts, since that is a thing to check by itself.
fn pays_plan_fee(entry: &PayerStatement) -> bool {
    let mut fees = entry.figures.lines.iter().filter(|line| line.item == Item::Plan);
    fees.any(|line| line.corrects.is_none() && line.is_to_invoice())
}

/// The members whose monthly extra, such as a locker, goes on although their plan has run out.
fn extras_without_plan(subject: &Subject<'_>) -> Option<Check> {
    let Subject { ctx, statement, .. } = *subject;

    let mut found = BTreeMap::new();
    for (entry, line) in statement.lines() {
        let is_running = line.until.is_none() && line.corrects.is_none();
        if let Payer::Member(id) = entry.figures.payer
            && let Item::MonthlyExtra(_, extra) = line.item
            && is_running
            && let Some(last_day) = month_of_fee(line, statement.month).dates().last()
            && ctx.service().has_plan_run_out(id, last_day)
        {
            let name = format!("{} ({})", entry.name(), lines::subject(&ctx.locale, line));
            let page = extras::path(&entry.figures.payer.into());
            found.insert(extra, (name, subject.fix("check-end-extra", &page)));
        }
    }

    let fixes: Vec<_> = found.values().map(|(name, fix)| (name.as_str(), fix.clone())).collect();
    subject.about_payers(ctx.locale.t("check-extra-without-plan"), "check-extra-why", &fixes)
}

/// The members whose monthly credit, such as a discount, is paid out while their fee is paused.
fn credits_in_a_pause(subject: &Subject<'_>) -> Option<Check> {
    let Subject { ctx, statement, .. } = *subject;

    let mut found = BTreeMap::new();
    for (entry, line) in statement.lines() {
        let is_credit = line.own_price.get().is_some_and(|amount| amount < Amount::ZERO);
        let is_taken_back = line.advance.get().is_some_and(|advance| advance.days < 0);
        if let Payer::Member(id) = entry.figures.payer
            && let Item::MonthlyExtra(_, extra) = line.item
            && is_credit
            && !is_taken_back
            && ctx.service().is_paused_throughout(id, month_of_fee(line, statement.month))
        {
            let name = format!("{} ({})", entry.name(), lines::subject(&ctx.locale, line));
            let page = extras::path(&entry.figures.payer.into());
            found.insert(extra, (name, subject.fix("check-end-extra", &page)));
        }
    }

    let fixes: Vec<_> = found.values().map(|(name, fix)| (name.as_str(), fix.clone())).collect();
    subject.about_payers(ctx.locale.t("check-credit-in-pause"), "check-credit-why", &fixes)
}

/// The payers who get a fee back, and have a credit that staff may have given for the same days.
fn credited_twice(subject: &Subject<'_>) -> Option<Check> {
    let Subject { ctx, statement, .. } = *subject;

    let mut found = BTreeMap::new();
    for (entry, line) in statement.lines() {
        let payer = entry.figures.payer;
        let is_given_back = line.is_to_invoice()
            && line.own_price.is_none()
            && line.advance.is_some_and(|advance| advance.days < 0);
        let recipient = line.paid_by.map_or(payer, Payer::Team);
        let credited = [payer, recipient].into_iter().find(|payer| {
            is_given_back && ctx.service().has_recent_credit(*payer, statement.month)
        });

        if let Some(credited) = credited {
            let fix = subject.fix("check-show-credit", &extras::path(&credited.into()));
            found.insert(payer, (entry.name(), fix));
        }
    }

    let fixes: Vec<_> = found.into_values().collect();
    subject.about_payers(ctx.locale.t("check-credited-twice"), "check-credited-twice-why", &fixes)
}
