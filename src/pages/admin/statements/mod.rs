//! Pages for month's end, prices, invoicing, extras and usage, and for putting a charge right.

pub(super) mod billing;
pub(super) mod charges;
mod checks;
pub(super) mod closing;
pub(crate) mod correct;
mod export_menu;
pub(super) mod extras;
pub(super) mod invoice_now;
pub(super) mod invoicing;
pub(super) mod issued;
pub(super) mod listed_pass;
pub(super) mod member;
pub(super) mod month;
pub(super) mod moving_in;
mod payers;
pub(super) mod price_fields;
pub(super) mod prices;
pub(super) mod set_amount;
mod totals;
mod turnover;
pub(super) mod usage;
pub(super) mod visit;
pub(crate) mod waive;
pub(super) mod way_back;

use mesto_booking::model::{Invalid, Payer, Refusal};
use mesto_booking::values::{Month, gate};
use mesto_service::Failure;
use mesto_service::use_cases::Statement;

use crate::admin::layout::Section;
use crate::shared::context::PageContext;

const PATH: &str = "/admin/statement";

fn path_of(month: Month) -> String {
    format!("{PATH}?month={month}")
}

/// Whether the cluster has billing details, charges and credits, and the settings for them.
fn has_billing(ctx: &PageContext) -> bool {
    ctx.service().is_enabled(gate::KEEPS_BILLING_DETAILS)
}

/// Whether a month is before the first one that Mesto invoices.
fn is_invoiced_elsewhere(statement: &Statement) -> bool {
    statement.prices.invoicing.of(statement.month).is_invoiced_elsewhere.is_some()
}

/// A space without prices sees no amounts.
fn has_amounts(statement: &Statement) -> bool {
    !statement.prices.is_empty() && !is_invoiced_elsewhere(statement)
}

/// The section and the path of a payer's own page.
fn own_page(payer: Payer) -> (Section, String) {
    match payer {
        Payer::Team(id) => (Section::Teams, format!("/admin/teams/{id}")),
        Payer::Member(id) => (Section::Users, format!("/admin/users/{id}")),
        Payer::Customer(id) => (Section::Customers, format!("/admin/customers/{id}")),
    }
}

/// The payer that a path names.
fn parse_payer(text: &str) -> Result<Payer, Failure> {
    text.parse().map_err(|_| Failure::NotFound("page"))
}

/// Gives the refusal of a visit, an amendment or a waiver its own message, at the form's field.
fn at_field(failure: Failure) -> Failure {
    let Failure::Refused(refused) = &failure else {
        return failure;
    };
    let (pointer, code) = match refused.refusal {
        Refusal::Invalid(Invalid::VisitAhead) => ("/date", "ahead"),
        Refusal::Invalid(Invalid::VisitTooOld) => ("/date", "too_old"),
        Refusal::Invalid(Invalid::VisitBeforeAccount) => ("/date", "before_account"),
        Refusal::Invalid(Invalid::AnonymousMonth) => ("/date", "anonymous"),
        Refusal::Invalid(Invalid::AmendmentAhead) => ("/ends_at", "ahead"),
        Refusal::Invalid(Invalid::WaiverOfAnonymous) => ("/reason", "anonymous"),
        _ => return failure,
    };
    Failure::field(pointer, code, refused.refusal.to_string())
}
