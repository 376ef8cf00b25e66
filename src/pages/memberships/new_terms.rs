//! The choice between this month and the next, for allowances and for a team's own members.

use maud::{Html, html};
use mesto_booking::values::gate;

use crate::shared::{
    context::PageContext,
    field::Field,
    form::{Form, NEXT_MONTH, TERMS_FROM, THIS_MONTH},
};

/// The field that says with which month a change begins.
pub(crate) fn choice(ctx: &PageContext, sent: Option<&Form>) -> Html {
    let locale = &ctx.locale;
    let options = [
        (String::new(), locale.t("terms-this-month")),
        (NEXT_MONTH.to_owned(), locale.t("terms-next-month")),
    ];
    let chosen = sent.map_or_default(|form| form.text(TERMS_FROM));

    html! {
        @if ctx.service().is_enabled(gate::HAS_STATEMENTS) {
            (Field::select(TERMS_FROM, locale.t("terms-from"), options, &chosen).show(ctx, None))
        }
    }
}

/// As [`choice`], for a member who accepts an invitation. They join from today, and change no day
/// that is over.
pub(crate) fn choice_of_joining(ctx: &PageContext) -> Html {
    if !ctx.service().is_enabled(gate::HAS_MEMBERSHIP_DATES) {
        return choice(ctx, None);
    }

    let locale = &ctx.locale;
    let options = [
        (THIS_MONTH.to_owned(), locale.t("date-today")),
        (NEXT_MONTH.to_owned(), locale.t("terms-next-month")),
    ];
    Field::select(TERMS_FROM, locale.t("terms-from"), options, THIS_MONTH).show(ctx, None)
}
