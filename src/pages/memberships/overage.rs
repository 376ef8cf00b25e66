//! The warning before overage.

use axum::{body::Body, http::Response};
use maud::{Markup, html};
use mesto_booking::model::Cover;
use mesto_booking::rules::memberships::balance::AllowanceUse;

use super::allowances;
use crate::shared::{
    context::PageContext,
    form::{Form, OVERAGE_ACCEPTED},
    layout::{NavItem, Page},
};

/// The field with the amount of overage that a form has shown.
const AMOUNT_SHOWN: &str = "overage_shown";

/// The fields that consent, for a form that shows these uses.
pub(crate) fn accepted(uses: &[AllowanceUse]) -> Markup {
    html! {
        @if allowances::has_overage(uses) {
            input type="hidden" name=(OVERAGE_ACCEPTED) value="yes";
            input type="hidden" name=(AMOUNT_SHOWN) value=(amount(uses));
        }
    }
}

/// Whether these uses hold more overage than a form has shown.
pub(crate) fn is_more_than_shown(form: &Form, uses: &[AllowanceUse]) -> bool {
    amount(uses) > form.text(AMOUNT_SHOWN).parse().unwrap_or(0)
}

/// A measure of the overage among these uses, to tell whether it has grown.
fn amount(uses: &[AllowanceUse]) -> u32 {
    uses.iter().filter(|used| used.cover != Cover::Included).map(|used| used.quantity).sum()
}

/// The page that asks first, for a form that would book overage and has not said so.
pub(crate) fn warning(ctx: &PageContext, form: &Form, uses: &[AllowanceUse]) -> Response<Body> {
    let locale = &ctx.locale;
    let kept = form.pairs().filter(|(name, _)| ![OVERAGE_ACCEPTED, AMOUNT_SHOWN].contains(name));
    let main = html! {
        section.narrow #overage {
            h1 { (locale.t("overage-title")) }
            (allowances::uses(locale, uses))
            form.actions method="post" action=(form.path()) data-send {
                input type="hidden" name="form" value=(ctx.csrf_token());
                @for (name, value) in kept {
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
