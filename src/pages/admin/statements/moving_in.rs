//! The one question of moving in: until when the former program has invoiced the fees.

use maud::{Html, html};
use mesto_api::problem::Code;
use mesto_booking::model::Item;
use mesto_booking::values::{Month, gate};
use mesto_service::Failure;
use mesto_service::use_cases::{Prices, Statement};

use super::{invoicing, path_of, way_back};
use crate::admin::context::AdminContext;
use crate::shared::{context::PageContext, field::Field, locale::Locale};

pub(in crate::admin) const FIELD: &str = "invoiced_until";

/// The question is over once it is answered, or a month is closed.
pub(in crate::admin) fn is_open(ctx: &PageContext, prices: &Prices) -> bool {
    ctx.service().is_enabled(gate::STORES_INVOICES)
        && prices.first_open == Month::FIRST
        && prices.list.invoicing.first_month().is_none()
}

pub(in crate::admin) fn field(locale: &Locale) -> Field {
    Field::input("date", FIELD, locale.t("moving-in-question"))
        .required(true)
        .hint(locale.t("moving-in-hint"))
        .refused_as(Code::MonthClosed)
}

/// Month's end asks if there are members from before Mesto's first invoice.
pub(super) async fn question(
    admin_ctx: &AdminContext,
    statement: &Statement,
) -> Result<Html, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let prices = ctx.service().prices_for_form()?;
    if !is_open(ctx, &prices) || prices.list.is_empty() {
        return Ok(html! {});
    }

    // A plan without a first day in its month has begun in an earlier one.
    let mut plans = statement.lines().filter(|(_, line)| line.item == Item::Plan);
    let has_old_members = statement.month == prices.current
        && plans.any(|(_, line)| line.from.is_none() && line.advance.is_none());
    if !has_old_members && ctx.service().open_months_before(admin, prices.current).await?.is_empty()
    {
        return Ok(html! {});
    }

    let locale = &ctx.locale;
    Ok(html! {
        form.banner.waiting #moving-in method="post" action=(invoicing::PATH) data-send {
            (ctx.hidden_fields())
            p { (locale.t("moving-in-why")) }
            (field(locale).hint(None).show(ctx, None))
            button.small { (locale.t("save")) }
        }
    })
}

/// Says of a month that the former program has invoiced it, or some of its fees.
pub(super) fn remark(locale: &Locale, statement: &Statement) -> Html {
    let month = statement.month;
    let settings = &statement.prices.invoicing;
    let is_elsewhere = settings.of(month).is_invoiced_elsewhere.is_some();
    let until =
        settings.invoiced_until().filter(|until| is_elsewhere || month <= Month::of(*until));
    let change = way_back::via(&invoicing::moving_in_path(), &path_of(month));

    html! {
        @if let Some(until) = until {
            p.banner #invoiced-elsewhere {
                @if is_elsewhere { span { (locale.t("first-month-before")) } }
                a href=(change) { (invoicing::moving_in_in_words(locale, until)) }
            }
        }
    }
}
