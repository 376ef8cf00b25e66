//! These checks find payers whom an accounting program could not tell apart.

use std::collections::BTreeMap;

use maud::html;
use mesto_booking::model::Payer;
use mesto_service::use_cases::Invoice;
use mesto_service::{Admin, Failure};

use super::{Check, Fix, Subject};
use crate::admin::statements::{billing, has_amounts, has_billing, own_page};

pub(super) async fn find(subject: &Subject<'_>, admin: &Admin) -> Result<Vec<Check>, Failure> {
    let mut checks = Vec::new();
    if subject.is_open() {
        checks.extend(without_number(subject));
    }
    if has_amounts(subject.statement) {
        checks.extend(namesakes(subject, &subject.ctx.service().last_invoiced_names(admin).await?));
        checks.extend(without_name(subject));
    }
    Ok(checks)
}

fn without_number(subject: &Subject<'_>) -> Option<Check> {
    let statement = subject.statement;
    if statement.entries.iter().all(|entry| entry.customer_ref().is_none()) {
        return None;
    }

    let mut payers = Vec::new();
    for invoice in subject.invoices.iter().filter(|invoice| lacks_number(subject, invoice)) {
        payers.push((invoice.name, subject.fix("check-add-number", &billing::path(invoice.payer))));
    }

    let locale = &subject.ctx.locale;
    match &payers[..] {
        [(name, fix)] => Some(Check {
            title: locale.t_with("check-no-number-of", &[("name", (*name).into())]),
            details: html! { (locale.t("check-no-number-why")) },
            fix: fix.clone(),
        }),
        _ => subject.about_payers(locale.t("check-no-number"), "check-no-number-why", &payers),
    }
}

/// An outside customer or an erased member cannot get one. A program's file has the payer's own
/// reference in its place.
fn lacks_number(subject: &Subject<'_>, invoice: &Invoice<'_>) -> bool {
    let can_get_one = !matches!(invoice.payer, Payer::Customer(_)) && !invoice.name.is_empty();
    let has_reference = subject.statement.prices.accounting.program.is_some()
        && invoice.billing.is_some_and(|billing| billing.reference.is_some());
    can_get_one && !has_reference && invoice.customer_ref.is_none()
}

fn without_name(subject: &Subject<'_>) -> Option<Check> {
    let nameless = subject.invoices.iter().filter(|invoice| invoice.name.is_empty());
    let payers: Vec<_> = nameless.map(|it| (it.name, subject.show_invoice(it.payer))).collect();

    // A closed month loses names in time, long after its invoices were sent.
    let title = subject.ctx.locale.t("check-no-name");
    subject.about_payers(title, "check-no-name-why", &payers).filter(|_| subject.is_open())
}

/// Accounting programs find a customer by name, and would merge these. `invoiced` has the name on
/// each payer's last invoice.
fn namesakes(subject: &Subject<'_>, invoiced: &BTreeMap<Payer, String>) -> Option<Check> {
    let mut names: BTreeMap<Payer, &str> =
        invoiced.iter().map(|(payer, name)| (*payer, name.as_str())).collect();
    names.extend(subject.invoices.iter().map(|invoice| (invoice.payer, invoice.name)));

    let mut bearers = BTreeMap::<String, usize>::new();
    for name in names.into_values().filter(|name| !name.is_empty()) {
        *bearers.entry(name.to_lowercase()).or_default() += 1;
    }

    let mut same = subject.invoices.clone();
    same.retain(|invoice| bearers.get(&invoice.name.to_lowercase()) > Some(&1));
    same.sort_by_cached_key(|invoice| invoice.name.to_lowercase());
    let payers: Vec<_> =
        same.iter().map(|invoice| (invoice.name, rename(subject, invoice))).collect();
    let why = if subject.is_open() { "check-namesakes-why" } else { "check-namesakes-closed" };
    subject.about_payers(subject.ctx.locale.t("check-namesakes"), why, &payers)
}

fn rename(subject: &Subject<'_>, invoice: &Invoice<'_>) -> Fix {
    let page = match invoice.payer {
        payer if has_billing(subject.ctx) => billing::path(payer),
        payer @ Payer::Customer(_) => return subject.show_invoice(payer),
        payer => format!("{}?tab=details", own_page(payer).1),
    };
    subject.fix("check-change-name", &page)
}
