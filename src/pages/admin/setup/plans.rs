//! The step of the setup guide for the currency, the rates, a former program and the plans.
//!
//! Its forms are those of "Invoicing" and "Plans and prices", which lead back here.

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_service::Consistency;
use mesto_service::use_cases::Prices;

use super::{SetupStep, first_booking::has_rate, page, space_in};
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        memberships::{plans, rates::RatesCard},
        statements::{invoicing, moving_in, price_fields},
    },
    shared::{
        alert::alert, calls::read, context::PageContext, draft::Draft, field::Field, form::Form,
    },
};

pub(crate) async fn show(admin_ctx: AdminContext) -> PageResult {
    step_page(&admin_ctx, None).await
}

/// Whether the form of this request stands on this step.
pub(in crate::admin) fn has_sent_form(ctx: &PageContext) -> bool {
    ctx.back().starts_with(&SetupStep::Plans.link(""))
}

/// `refused` is the form of the currency or of the former program, if it was refused.
pub(in crate::admin) async fn step_page(
    admin_ctx: &AdminContext,
    refused: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let saved = read(|consistency| service.plans(admin, consistency)).await?.indexed.value;
    let prices = service.prices(admin, Consistency::LOCAL).await?.value;
    let places = service.places_in_use(admin, Consistency::LOCAL).await?.value;
    let currency = prices.list.currency(prices.current);

    let asks_for_currency = currency.code().is_none() && price_fields::are_offered(ctx);

    let locale = &ctx.locale;
    let space = space_in(ctx.back().split_once('?').map(|(_, query)| query));
    let main = html! {
        p.lead { (locale.t("setup-prices-why")) }
        @if let Some(code) = currency.code() {
            p { (locale.t("currency")) ": " a href=(invoicing::PATH) { (code) } }
            (RatesCard::new(ctx, &prices, &places).show())
            (former_program(ctx, &prices, Draft::new(ctx, refused)))
        } @else if asks_for_currency {
            (currency_form(ctx, Draft::new(ctx, refused)))
        }

        h2 { (locale.t("membership-plans")) }
        @if !saved.is_empty() {
            p.links {
                @for plan in &saved {
                    a.user-text href={ (plans::PATH) "/" (plan.id) } { (plan.name) }
                }
            }
        }
        (plans::form_of_new_plan(admin_ctx, &prices, saved.is_empty()).await?)

        // A main button beside a form that is not saved would seem to save it.
        @if asks_for_currency || (saved.is_empty() && !has_rate(&prices)) {
            (SetupStep::Plans.skip_link(ctx, &space))
        } @else {
            p.actions {
                a.button.main href=(SetupStep::Plans.next_link(&space)) {
                    (locale.t("setup-continue"))
                }
            }
        }
    };

    let page = page(admin_ctx, SetupStep::Plans, &space, locale.t("menu-plans"), &main).await?;
    Ok(page.status_of(refused.map(|(_, problem)| problem)).show(ctx))
}

fn currency_form(ctx: &PageContext, draft: Draft<'_>) -> Html {
    let field = Field::text("currency", ctx.locale.t("currency"))
        .attribute("placeholder", "EUR")
        .required(true);

    html! {
        form.card.stack method="post" action=(invoicing::PATH) data-send {
            (ctx.hidden_fields())
            (alert(ctx, draft.problem()))
            (draft.field(field, ""))
            button { (ctx.locale.t("save")) }
        }
    }
}

/// Asks until when the former program has invoiced the fees, or repeats the answer.
fn former_program(ctx: &PageContext, prices: &Prices, draft: Draft<'_>) -> Html {
    let locale = &ctx.locale;
    html! {
        @if let Some(until) = prices.list.invoicing.invoiced_until() {
            p { a href=(invoicing::PATH) { (invoicing::moving_in_in_words(locale, until)) } }
        } @else if moving_in::is_open(ctx, prices) {
            form.card.stack #moving-in method="post" action=(invoicing::PATH) data-send {
                (ctx.hidden_fields())
                (alert(ctx, draft.problem()))
                (draft.field(moving_in::field(locale), ""))
                button { (locale.t("save")) }
            }
        }
    }
}
