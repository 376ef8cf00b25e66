//! Pages for month's end, prices, extras and usage, and for putting a charge right.

mod checks;
pub(crate) mod correct;
pub(super) mod extras;
pub(super) mod listed_pass;
pub(super) mod member;
pub(super) mod month;
mod payers;
pub(super) mod price_fields;
pub(super) mod prices;
mod turnover;
pub(super) mod usage;
pub(super) mod visit;
pub(crate) mod waive;

use mesto_booking::model::{Invalid, Refusal};
use mesto_booking::values::Month;
use mesto_service::Failure;

const PATH: &str = "/admin/statement";

fn path_of(month: Month) -> String {
    format!("{PATH}?month={month}")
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
