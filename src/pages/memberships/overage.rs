//! The warning before overage, for the forms that book without a confirmation page.

use axum::{body::Body, http::Response};
use maud::{Markup, html};
use mesto_booking::memberships::balance::Use;
use mesto_service::{
    Consistency,
    bookings::{booking::NewBooking, dry_run::DryRunQuery},
};

use super::allowances;
use crate::shared::{
    context::PageContext,
    form::Form,
    layout::{NavItem, Page},
};

/// The field of a form that has shown the warning.
const ACCEPTED: &str = "overage";

/// The field that says so, for a form that shows these uses.
pub(crate) fn accepted(uses: &[Use]) -> Markup {
    html! { @if allowances::has_overage(uses) { input type="hidden" name=(ACCEPTED) value="yes"; } }
}

/// The dry run of a new booking.
pub(crate) fn of_new(wanted: &NewBooking, for_guest: bool) -> DryRunQuery {
    DryRunQuery {
        user: wanted.user,
        for_guest,
        moving: None,
        desk: Some(wanted.desk),
        spans: vec![(wanted.starts_at, wanted.ends_at)],
    }
}

/// The page that asks first, if a booking would be overage and its form has not said so. A booking that would be refused gets no
/// warning: its own refusal says more.
pub(crate) async fn warning(
    ctx: &PageContext,
    form: &Form,
    booking: &DryRunQuery,
) -> Option<Response<Body>> {
    let checked = ctx
        .service()
        .check(ctx.caller()?, Consistency::LOCAL, booking);
    warning_of(ctx, form, &checked.await.ok()?.value.uses)
}

/// As [`warning`], where the uses are known.
pub(crate) fn warning_of(ctx: &PageContext, form: &Form, uses: &[Use]) -> Option<Response<Body>> {
    if form.optional(ACCEPTED).is_some() || !allowances::has_overage(uses) {
        return None;
    }
    let locale = &ctx.locale;
    let main = html! {
        section.narrow #overage {
            h1 { (locale.t("overage-title")) }
            (allowances::uses(locale, uses))
            form.actions method="post" action=(form.path()) data-send {
                input type="hidden" name="form" value=(ctx.csrf_token());
                @for (name, value) in form.repeatable()? { input type="hidden" name=(name) value=(value); }
                (accepted(uses))
                button.main { (locale.t("overage-book")) }
                a.button href=(ctx.back()) { (locale.t("back")) }
            }
        }
    };
    Some(Page::new(locale.t("overage-title"), NavItem::Find, main).show(ctx))
}
