//! The field in which staff agree an amount for a booking, on the sheet and on their other forms.

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::Instant;
use mesto_booking::model::Booking;
use mesto_booking::values::{Amount, Change, Currency, LocalDate, Month, gate};
use mesto_service::Failure;
use mesto_service::shared::money;

use super::view::{Shown, row};
use super::{Sheet, whom::Whom};
use crate::shared::{context::PageContext, field::Field, form::Form};

pub(crate) const AGREED_AMOUNT: &str = "agreed_amount";

/// A space without prices sees no amounts.
pub(crate) fn is_offered(ctx: &PageContext) -> bool {
    ctx.service().is_enabled(gate::HAS_ROOM_PRICES)
        && ctx.service().has_amounts()
        && ctx.caller().is_some_and(|caller| ctx.service().offers_amounts_to(caller))
}

/// The field, unless there are no amounts.
pub(crate) fn field(
    ctx: &PageContext,
    value: String,
    hint: &str,
    problem: Option<&Problem>,
) -> Html {
    if !is_offered(ctx) {
        return html! {};
    }

    Field::text(AGREED_AMOUNT, ctx.locale.t("agreed-amount"))
        .value(value)
        .attribute("inputmode", "decimal")
        .attribute("autocomplete", "off")
        .attribute("placeholder", currency(ctx).code().unwrap_or_default())
        .hint(ctx.locale.t(hint))
        .show(ctx, problem)
}

/// A booking's amount as the field holds it.
pub(crate) fn value_of(ctx: &PageContext, booking: &Booking) -> String {
    let amount = booking.agreed_amount.get();
    amount.map_or_default(|amount| ctx.locale.typed_money(amount, currency(ctx)))
}

pub(crate) fn in_words(ctx: &PageContext, amount: Amount) -> String {
    ctx.locale.money(amount, currency(ctx))
}

/// The amount that was typed; `None` if the field is empty or missing.
pub(crate) fn typed(ctx: &PageContext, form: &Form) -> Result<Option<Amount>, Failure> {
    let text = form.optional(AGREED_AMOUNT);
    let parsed = text.map(|text| money::parse_price("/agreed_amount", &text, currency(ctx)));
    parsed.transpose().map_err(|error| Failure::Fields(vec![error]))
}

/// What a form asks for. An empty field gives the usual price only if there `was_agreed` another.
pub(crate) fn change(
    ctx: &PageContext,
    form: &Form,
    was_agreed: bool,
) -> Result<Change<Amount>, Failure> {
    Ok(match typed(ctx, form)? {
        Some(amount) => Change::Set(amount),
        None if was_agreed && form.has(AGREED_AMOUNT) => Change::Clear,
        None => Change::Keep,
    })
}

/// Today's currency. The service checks an amount against that of the booking's month.
fn currency(ctx: &PageContext) -> Currency {
    let today = LocalDate::from_days(Instant::from_ms(ctx.service().now_ms()).day().number());
    today.map_or_default(|today| ctx.service().currency_in(Month::of(today)))
}

impl Sheet<'_> {
    pub(super) fn agreed_amount(&self) -> Result<Change<Amount>, Failure> {
        let was_agreed = self.old_booking().is_some_and(|old| old.agreed_amount.is_some());
        change(self.ctx, &self.form, was_agreed)
    }

    /// As [`Self::agreed_amount`], but only if it is not the amount that the booking has.
    pub(super) fn new_agreed_amount(&self) -> Result<Change<Amount>, Failure> {
        let present = self.old_booking().and_then(|old| old.agreed_amount.get());
        Ok(self.agreed_amount()?.if_different(present.as_ref()))
    }

    /// Staff have the field when they book for somebody else, and when they change a booking.
    pub(super) fn agreed_amount_row(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let value = self.form.text(AGREED_AMOUNT);
        let is_wanted = self.old.is_some() || self.whom() != Whom::Me || !value.is_empty();
        if !is_wanted || !shown.rights.is_staff || !is_offered(ctx) {
            return html! {};
        }

        let has_dates = self.every().is_some() || self.changed_series().is_some();
        let hint = if has_dates { "agreed-amount-of-dates-hint" } else { "agreed-amount-hint" };
        row("sheet-amount", "receipt", &field(ctx, value, hint, shown.problem()))
    }
}
