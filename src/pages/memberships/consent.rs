//! A form books or cancels only for the amount that it has shown.
//!
//! A form that shows costs sends them back in [`fields`]. If it would cost more than that, or has
//! shown nothing, the service books nothing. The form's handler then shows the form again with the
//! new costs, or else the user gets the [`question`] page.

use axum::{body::Body, http::Response};
use maud::{Html, html};
use mesto_booking::rules::statements::quotes::Quote;
use mesto_service::shared::Costs;

use super::amounts;
use crate::PageError;
use crate::shared::{
    context::PageContext,
    form::{Form, MAX_AMOUNT, OVERAGE_ACCEPTED},
    layout::{NavItem, Page},
};

/// The field with the quantity without an amount that a form has warned of.
const UNPRICED_SHOWN: &str = "overage_shown";
/// The field with what a form has shown that its cancellation does to the invoice.
const CANCELLATION_SHOWN: &str = "cancellation_shown";
const FIELDS: [&str; 4] = [MAX_AMOUNT, OVERAGE_ACCEPTED, UNPRICED_SHOWN, CANCELLATION_SHOWN];

/// The hidden fields of a form that shows these costs.
pub(crate) fn fields(costs: &Costs) -> Html {
    html! {
        (amount_field(costs.quote.as_ref()))
        @if !costs.unpriced.is_empty() {
            input type="hidden" name=(OVERAGE_ACCEPTED) value="yes";
            input type="hidden" name=(UNPRICED_SHOWN) value=(unpriced_quantity(costs));
        }
    }
}

/// The hidden field of a form that shows only an amount.
pub(crate) fn amount_field(quote: Option<&Quote>) -> Html {
    html! {
        @if let Some(quote) = quote {
            input type="hidden" name=(MAX_AMOUNT) value=(max_amount(quote));
        }
    }
}

/// The value of [`MAX_AMOUNT`] for a quote.
pub(crate) fn max_amount(quote: &Quote) -> String {
    quote.cost.currency.text(quote.added)
}

/// Takes back the consent of a form whose fields have changed since it showed its costs.
pub(crate) fn withdraw(form: &mut Form) {
    for name in FIELDS {
        form.remove(name);
    }
}

/// Whether more time lacks an amount than a form has warned of.
pub(crate) fn has_more_unpriced(form: &Form, costs: &Costs) -> bool {
    unpriced_quantity(costs) > form.text(UNPRICED_SHOWN).parse().unwrap_or(0)
}

/// Adds up minutes and days alike, since the sum only tells whether they have grown.
fn unpriced_quantity(costs: &Costs) -> u32 {
    costs.unpriced.iter().map(|used| used.quantity).sum()
}

/// The page that shows what a form would cost, and sends it again with all its input.
pub(crate) fn question(ctx: &PageContext, form: &Form, costs: &Costs) -> Response<Body> {
    let locale = &ctx.locale;
    let (title, button) = match &costs.quote {
        Some(_) => {
            let button = amounts::label_for(locale, locale.t("amount-confirm"), costs);
            (locale.t("amount-title"), button)
        }
        None => (locale.t("overage-title"), locale.t("overage-book")),
    };
    let has_risen = form.has(MAX_AMOUNT) && costs.exceed(form.write().max_amount);

    let about = html! {
        @if has_risen { p.alert role="alert" { (locale.t("amount-risen")) } }
        (amounts::summary(locale, costs, None))
    };
    ask(ctx, form, title, &about, &html! { (fields(costs)) button.main { (button) } })
}

/// Asks before a cancellation that changes an invoice, unless the form has shown just this amount.
/// `single` names the booking, if there is only one.
///
/// # Errors
/// Returns the page with the question.
pub(crate) fn before_cancelling(
    ctx: &PageContext,
    form: &Form,
    quote: Option<&Quote>,
    single: Option<&str>,
) -> Result<(), PageError> {
    let Some(quote) = quote.filter(|quote| !quote.is_free()) else {
        return Ok(());
    };
    let shown = format!("{} {}", quote.cost.currency.text(quote.cost.amount), max_amount(quote));
    if form.text(CANCELLATION_SHOWN) == shown {
        return Ok(());
    }

    let locale = &ctx.locale;
    let (title, button) = match single {
        Some(_) => ("cancel-question", "cancel-confirm"),
        None => ("cancel-question-several", "cancel-confirm-several"),
    };
    let about = html! {
        @if let Some(name) = single { p.lead.user-text { (name) } }
        @if form.has(CANCELLATION_SHOWN) { p.alert role="alert" { (locale.t("amount-check")) } }
        (amounts::after_cancelling(locale, Some(quote)))
    };
    let consent = html! {
        input type="hidden" name=(CANCELLATION_SHOWN) value=(shown);
        button.danger { (locale.t(button)) }
    };
    Err(PageError::Question(ask(ctx, form, locale.t(title), &about, &consent).into()))
}

/// A page that sends a form again with all its input, and with the fields and the button of
/// `consent`.
fn ask(
    ctx: &PageContext,
    form: &Form,
    title: String,
    about: &Html,
    consent: &Html,
) -> Response<Body> {
    let kept = form.pairs().filter(|(name, _)| !FIELDS.contains(name));
    let main = html! {
        section.narrow #overage {
            h1 { (title) }
            (about)
            form.actions method="post" action=(form.path()) data-send {
                input type="hidden" name="form" value=(ctx.csrf_token());
                @for (name, value) in kept {
                    input type="hidden" name=(name) value=(value);
                }
                (consent)
                a.button data-back hidden href=(ctx.back()) { (ctx.locale.t("back")) }
            }
        }
    };
    Page::new(title, NavItem::Bookings, main).show(ctx)
}
