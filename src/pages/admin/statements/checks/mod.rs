//! The things to check at month's end: what would make an invoice wrong or incomplete.
//!
//! Each has a button that leads to its fix. With none left, the file can be imported and is complete.

mod corrections;
mod fees;
mod kept_prices;
mod prices;
mod program;
mod recipients;

use maud::{Html, html};
use mesto_booking::model::{Desk, MembershipPlan, Payer};
use mesto_service::use_cases::{Invoice, InvoiceFile, Statement};
use mesto_service::{Consistency, Failure};

use super::{charges, has_amounts, has_billing, path_of, payers, way_back};
use crate::admin::{context::AdminContext, memberships::plans, places, rows};
use crate::memberships::lines::name_or_erased;
use crate::shared::{context::PageContext, locale::Locale};

/// The other rows are in a fold.
const OPEN_ROWS: usize = 3;
/// The most payers that a row names, and the most rows that the closing form repeats.
const MAX_NAMED: usize = 5;

/// One thing to check.
pub(super) struct Check {
    title: String,
    details: Html,
    fix: Fix,
}

/// The button of a thing to check.
#[derive(Clone, PartialEq, Eq)]
struct Fix {
    message: &'static str,
    path: String,
}

/// All that the checks of a month look at.
struct Subject<'a> {
    ctx: &'a PageContext,
    statement: &'a Statement,
    /// The invoices that are to be sent.
    invoices: Vec<&'a Invoice<'a>>,
    plans: Vec<MembershipPlan>,
    places: Vec<Desk>,
}

/// An owner who uses no prices, no codes or no customer numbers is not warned of missing ones.
pub(super) async fn find(
    admin_ctx: &AdminContext,
    statement: &Statement,
    invoices: &[Invoice<'_>],
    file: &InvoiceFile<'_>,
) -> Result<Vec<Check>, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let subject = Subject {
        ctx,
        statement,
        invoices: invoices.iter().filter(|invoice| !invoice.is_empty()).collect(),
        plans: ctx.service().plans(admin, Consistency::LOCAL).await?.value,
        places: ctx.service().places_in_use(admin, Consistency::LOCAL).await?.value,
    };

    let mut checks = prices::find(&subject);
    checks.extend(kept_prices::find(&subject, admin).await?);
    checks.extend(fees::find(&subject));
    if has_amounts(statement) {
        checks.extend(program::find(&subject, file));
    }
    checks.extend(recipients::find(&subject, admin).await?);
    checks.extend(corrections::find(&subject, admin).await?);
    Ok(checks)
}

pub(super) fn card(locale: &Locale, checks: &[Check]) -> Html {
    let (open, folded) = checks.split_at(OPEN_ROWS.min(checks.len()));
    html! {
        section.card #checks {
            h2 { (locale.t_with("checks", &[("count", checks.len().into())])) }
            @if !open.is_empty() { ul.rows { @for check in open { (check.row(locale)) } } }
            @if !folded.is_empty() {
                details {
                    summary { (locale.t_with("turnover-more", &[("count", folded.len().into())])) }
                    ul.rows { @for check in folded { (check.row(locale)) } }
                }
            }
        }
    }
}

/// The warning in the form that closes the month.
pub(super) fn before_closing(locale: &Locale, checks: &[Check]) -> Html {
    html! {
        @if !checks.is_empty() {
            div.alert {
                strong { (locale.t_with("checks", &[("count", checks.len().into())])) }
                ul.user-text { @for check in checks.iter().take(MAX_NAMED) { li { (check.title) } } }
                p { (locale.t("close-unchecked")) }
            }
        }
    }
}

impl Check {
    fn row(&self, locale: &Locale) -> Html {
        let label = locale.t(self.fix.message);
        html! {
            li {
                span.user-text { b { (self.title) } span.fine { (self.details) } }
                a.button.small href=(self.fix.path) aria-label={ (label) ": " (self.title) } { (label) }
            }
        }
    }
}

impl Subject<'_> {
    fn is_open(&self) -> bool {
        self.statement.closed_at.is_none()
    }

    /// An owner without prices may still give codes to what their own program prices.
    fn uses_codes(&self) -> bool {
        has_amounts(self.statement) || self.statement.lines().any(|(_, line)| line.code.is_some())
    }

    /// A button to a page that leads back to this month.
    fn fix(&self, message: &'static str, page: &str) -> Fix {
        Fix { message, path: way_back::via(page, &path_of(self.statement.month)) }
    }

    /// A button to an invoice, for what Mesto cannot put right.
    fn show_invoice(&self, payer: Payer) -> Fix {
        Fix { message: "check-show-invoice", path: payers::path(self.statement.month, payer) }
    }

    /// A button that adds what a line lacks as a charge.
    fn add_charge(&self, payer: Payer) -> Fix {
        if !has_billing(self.ctx) || !has_amounts(self.statement) {
            return self.show_invoice(payer);
        }
        self.fix("check-add-charge", &charges::path(payer, Some(self.statement.month)))
    }

    /// A button to one part of a plan's page.
    fn price_plan(&self, plan: &MembershipPlan, part: &str) -> Fix {
        self.fix("check-set-price", &rows::opened(&format!("{}/{}", plans::PATH, plan.id), part))
    }

    fn price_place(&self, place: &Desk) -> Fix {
        self.fix("check-set-price", &places::price::path(place))
    }

    /// A row about some payers, each with their own fix. Its button is that of the first.
    fn about_payers(&self, title: String, why: &str, payers: &[(&str, Fix)]) -> Option<Check> {
        let locale = &self.ctx.locale;
        let (_, fix) = payers.first()?;
        let has_one_fix = payers.iter().all(|(_, own)| own == fix);

        let details = html! {
            @for (position, (name, own)) in payers.iter().take(MAX_NAMED).enumerate() {
                @if position > 0 { ", " }
                @let name = name_or_erased(locale, name);
                @if has_one_fix { (name) } @else { a href=(own.path) { (name) } }
            }
            (and_more(locale, payers.len())) " · " (locale.t(why))
        };
        Some(Check { title, details, fix: fix.clone() })
    }
}

/// Such as "Anna, Boris and 3 more".
fn some_names<'a>(locale: &Locale, names: impl ExactSizeIterator<Item = &'a str>) -> Html {
    let count = names.len();
    let first: Vec<_> = names.take(MAX_NAMED).map(|name| name_or_erased(locale, name)).collect();
    html! { (first.join(", ")) (and_more(locale, count)) }
}

fn and_more(locale: &Locale, all: usize) -> Html {
    html! {
        @if all > MAX_NAMED {
            " " (locale.t_with("review-and-more", &[("count", (all - MAX_NAMED).into())]))
        }
    }
}
