//! The warning before overage.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use axum::{body::Body, http::Response};
use maud::{Markup, html};
use mesto_booking::memberships::balance::AllowanceUse;

use super::allowances;
use crate::shared::{
    context::PageContext,
    form::{Form, OVERAGE_ACCEPTED},
    layout::{NavItem, Page},
};

/// The field that consents, for a form that shows these uses.
pub(crate) fn accepted(uses: &[AllowanceUse]) -> Markup {
    html! {
        @if allowances::has_overage(uses) {
            input type="hidden" name=(OVERAGE_ACCEPTED) value="yes";
        }
    }
}

/// The page that asks first, for a form that would book overage and has not said so.
pub(crate) fn warning(ctx: &PageContext, form: &Form, uses: &[AllowanceUse]) -> Response<Body> {
    let locale = &ctx.locale;
    let main = html! {
        section.narrow #overage {
            h1 { (locale.t("overage-title")) }
            (allowances::uses(locale, uses))
            form.actions method="post" action=(form.path()) data-send {
                input type="hidden" name="form" value=(ctx.csrf_token());
                @for (name, value) in form.pairs().filter(|(name, _)| *name != OVERAGE_ACCEPTED) {
                    input type="hidden" name=(name) value=(value);
                }
                (accepted(uses))
                button.main { (locale.t("overage-book")) }
                a.button data-back hidden href=(ctx.back()) { (locale.t("back")) }
            }
        }
    };
    Page::new(locale.t("overage-title"), NavItem::Find, main).show(ctx)
}
