//! These checks find what the owner's accounting program would refuse, or import wrongly.

use std::collections::{BTreeMap, BTreeSet};

use maud::html;
use mesto_booking::model::InvoiceLine;
use mesto_service::use_cases::{FileInvoice, InvoiceFile};

use super::{Check, Fix, Subject, some_names};
use crate::admin::statements::{has_billing, invoicing, prices};

pub(super) fn find(subject: &Subject<'_>, file: &InvoiceFile<'_>) -> Vec<Check> {
    let mut checks = Vec::new();
    checks.extend(without_currency(subject));
    checks.extend(without_default(subject, "check-no-account", &file.without_account()));
    checks.extend(without_default(subject, "check-no-tax", &file.without_tax()));
    checks.extend(without_percentage(subject, file));

    if let Some(program) = file.program {
        let locale = &subject.ctx.locale;
        let name = [("program", invoicing::program_name(program).into())];

        let by_hand = invoices_of(subject, &file.by_hand);
        let title = locale.t_with("check-by-hand", &name);
        checks.extend(subject.about_payers(title, "check-by-hand-why", &by_hand));

        let too_long = invoices_of(subject, file.too_long());
        let title = locale.t_with("check-too-long", &name);
        checks.extend(subject.about_payers(title, "check-too-long-why", &too_long));
    }
    checks
}

fn invoices_of<'a>(
    subject: &Subject<'_>,
    invoices: impl IntoIterator<Item = &'a FileInvoice<'a>>,
) -> Vec<(&'a str, Fix)> {
    let documents = invoices.into_iter().map(|invoice| invoice.document);
    documents.map(|it| (it.recipient.name.as_str(), subject.show_invoice(it.head.payer))).collect()
}

fn without_currency(subject: &Subject<'_>) -> Option<Check> {
    let month = subject.statement.month;
    let settings = &subject.statement.prices.invoicing;
    if subject.invoices.is_empty() || settings.of(month).currency.code().is_some() {
        return None;
    }

    // The first settings reach this month by themselves, but a change would begin with the current one.
    let from = (settings.has_choices() || !subject.is_open()).then_some(month);
    let locale = &subject.ctx.locale;
    Some(Check {
        title: locale.t("check-no-currency"),
        details: html! { (locale.t("check-no-currency-why")) },
        fix: subject.fix("check-set-currency", &invoicing::terms_path(from)),
    })
}

/// The rows that lack an account or a tax rate, as `title` says.
fn without_default(subject: &Subject<'_>, title: &str, rows: &[&InvoiceLine]) -> Option<Check> {
    let first = rows.first()?;
    let locale = &subject.ctx.locale;
    let things: BTreeSet<_> = rows.iter().map(|row| row.subject.as_str()).collect();

    let fix = if has_billing(subject.ctx) {
        subject.fix("check-set-default", &invoicing::program_path())
    } else {
        change_price(subject, first)
    };
    let details = some_names(locale, things.into_iter());
    Some(Check { title: locale.t(title), details, fix })
}

/// One row for each name of a tax rate.
fn without_percentage(subject: &Subject<'_>, file: &InvoiceFile<'_>) -> Vec<Check> {
    let locale = &subject.ctx.locale;
    let statement = subject.statement;
    let (_, usual_tax) = statement.prices.defaults.of(statement.month);

    let rows = file.without_percentage().into_iter();
    let by_tax: BTreeMap<_, _> =
        rows.filter_map(|row| Some((row.tax.as_ref()?.as_str(), row))).collect();
    let checks = by_tax.into_iter().map(|(tax, row)| Check {
        title: locale.t_with("check-no-percentage", &[("tax", tax.into())]),
        details: html! { (locale.t("check-no-percentage-why")) },
        fix: if row.tax.as_ref() == usual_tax {
            subject.fix("check-change-tax", &invoicing::program_path())
        } else {
            change_price(subject, row)
        },
    });
    checks.collect()
}

/// A button to a row's own price in the price list.
fn change_price(subject: &Subject<'_>, row: &InvoiceLine) -> Fix {
    let page = prices::path_of_listed(&subject.statement.prices, row.code.as_ref());
    subject.fix("check-change-price", &page)
}
