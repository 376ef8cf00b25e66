//! These fields make an entry of the price list a pass, which staff then give by choosing it.

use maud::{Html, html};
use mesto_api::{problem::Problem, statements::wire::price::PassOfferBody};
use mesto_booking::model::{MAX_VALID_DAYS, PassOffer};
use mesto_booking::values::Change;
use mesto_service::Failure;

use crate::admin::inputs::{number, require_valid};
use crate::admin::memberships::{allowances, included, rates};
use crate::shared::{context::PageContext, draft::Draft, field::Field, form::Form, locale::Locale};

const PREFIX: &str = "pass/";
const VALID_DAYS: &str = "pass/valid_days";

/// Such as "10 desk days, valid for 90 days".
pub(in crate::admin) fn in_words(locale: &Locale, offer: PassOffer) -> String {
    let amount = included::list(locale, &[offer.allowance]);
    match offer.valid_days {
        Some(days) => {
            locale.t_with("listed-pass-valid", &[("pass", amount.into()), ("count", days.into())])
        }
        None => amount,
    }
}

pub(super) fn fields(
    ctx: &PageContext,
    sent: Option<(&Form, &Problem)>,
    offer: Option<PassOffer>,
) -> Html {
    let locale = &ctx.locale;
    let allowance = offer.map(|offer| offer.allowance);
    let valid_days = offer.and_then(|offer| offer.valid_days).map(|days| days.to_string());
    let days_field = Field::input("number", VALID_DAYS, locale.t("listed-pass-days"));
    let is_typed = sent.is_some_and(|(form, _)| form.optional("pass/kinds").is_some());

    html! {
        @if rates::are_offered(ctx) {
            details.listed-pass open[offer.is_some() || is_typed] {
                summary { (locale.t("listed-pass")) }
                div.allowance {
                    (allowances::terms(ctx, sent, PREFIX, (allowance.as_ref(), true)))
                    (Draft::new(ctx, sent).field(days_field, &valid_days.unwrap_or_default()))
                }
                p.hint { (locale.t("listed-pass-hint")) }
            }
        }
    }
}

/// The pass in a form. Blank fields remove it only if they have shown the stored one.
pub(super) fn parse(form: &Form, shows_stored: bool) -> Result<Change<PassOfferBody>, Failure> {
    let mut wrong = Vec::new();
    let terms = allowances::parse(form, PREFIX, &mut wrong);
    let valid_days = number(form, VALID_DAYS, 1..=MAX_VALID_DAYS, &mut wrong);
    require_valid(wrong)?;

    let Some(terms) = terms else {
        if valid_days.is_some() {
            return Err(Failure::field("/pass/kinds", "needs_kinds", "choose what it is for"));
        }
        let is_cleared = shows_stored && form.has("pass/kinds");
        return Ok(if is_cleared { Change::Clear } else { Change::Keep });
    };

    // A blank amount is unlimited, which is rarely meant for a pass that never ends.
    if terms.amount.is_none() && valid_days.is_none() {
        return Err(Failure::field("/pass/amount", "missing_field", "give an amount or its days"));
    }
    Ok(Change::Set(PassOfferBody {
        unit: terms.unit,
        amount: terms.amount,
        kinds: terms.kinds,
        valid_days: valid_days.map(i64::from),
    }))
}
