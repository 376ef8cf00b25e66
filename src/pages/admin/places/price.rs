//! The fold of a place's price and code.

use std::sync::Arc;

use axum::{extract::Path, response::Response};
use maud::{Html, html};
use mesto_api::wire::Fields;
use mesto_booking::model::{Desk, DeskKind, PricePeriod};
use mesto_booking::values::DeskId;
use mesto_service::use_cases::{AssignmentRequest, Prices, Reviewed};
use mesto_service::{Consistency, Failure, Service};

use super::place;
use super::view::{PlaceView, Refused};
use crate::PageResult;
use crate::admin::context::AdminContext;
use crate::admin::done;
use crate::admin::layout::Section;
use crate::admin::memberships::{dates, rates};
use crate::admin::review::{self, Heading};
use crate::admin::statements::price_fields::{self, Priced};
use crate::admin::{rows, statements::way_back};
use crate::shared::{alert::alert, draft::Draft, form::Form, path::parse_id};

const FOLD: &str = "price";

/// The address of a place's page, with this fold open.
pub(in crate::admin) fn path(place: &Desk) -> String {
    rows::opened(&super::path(&place.space.to_string(), place.id), &format!("place-{FOLD}"))
}

pub(super) fn fold(view: &PlaceView<'_>) -> Html {
    let PlaceView { ctx, whole, place, .. } = view;
    if !dates::are_offered(ctx) {
        return html! {};
    }

    let code = place.code.as_ref();
    let prices = ctx.service().prices_for_form().ok();
    let price =
        prices.as_ref().zip(code).and_then(|(all, code)| price_fields::in_words(ctx, all, code));
    let payers = prices.as_ref().and_then(|prices| who_pays(view, prices));
    let saved = html! {
        span {
            (price.unwrap_or_else(|| ctx.locale.t("price-none")))
            @if let Some(code) = code { " " span.tag { (code) } }
        }
        @if let Some(payers) = payers { " " span.fine { (payers) } }
    };

    let draft = Draft::new(ctx, view.sent(FOLD));
    let usual = if place.kind() == DeskKind::Room { PricePeriod::Hour } else { PricePeriod::Month };
    let action = format!("{}/price", super::path(whole.space.details.slug.as_str(), place.id));
    let content = html! {
        form.stack method="post" action=(action) data-send {
            (ctx.hidden_fields())
            (alert(ctx, draft.problem()))
            div.columns {
                (price_fields::field(ctx, draft, ("", "price-net"), code))
                (price_fields::period_field(ctx, draft, code, usual))
                @if let Some(prices) = &prices {
                    (price_fields::day_amount_field(ctx, draft, prices, code))
                }
            }
            (dates::code_field(ctx, draft, ("code", "invoice-code"), code))
            @if rates::are_offered(ctx) {
                p.hint {
                    (ctx.locale.t("place-price-hint")) " "
                    a href=(rates::url(place.kind())) { (ctx.locale.t("rates")) }
                }
            }
            (view.buttons(&html! {}))
        }
    };
    view.fold(FOLD, "price", &saved, &content)
}

/// Says who pays the place's price for an hour, or that it costs the standard rate.
fn who_pays(view: &PlaceView<'_>, prices: &Prices) -> Option<String> {
    let PlaceView { ctx, place, .. } = view;
    let locale = &ctx.locale;
    let price = place.code.as_ref().and_then(|code| prices.list.price(code, prices.current));
    let is_hourly = price.is_some_and(|price| price_fields::is_hourly(price, place.kind()));

    let sentence = match prices.rate(place.kind()) {
        Some(rate) if !is_hourly => {
            let price = price_fields::per_unit(ctx, prices, &rate.code, rate.unit)?;
            locale.t_with("place-at-rate", &[("price", price.into())])
        }
        _ if !is_hourly => return None,
        _ => match rates::only_some_pay(ctx, prices, place.kind()) {
            Some(message) => return Some(locale.t(message)),
            None => locale.t("place-paid-by-all"),
        },
    };
    Some(match rates::later_start(ctx, prices) {
        Some(start) => format!("{sentence} {start}"),
        None => sentence,
    })
}

pub(in crate::admin) async fn save(
    admin_ctx: AdminContext,
    Path((space, id)): Path<(String, String)>,
    form: Form,
) -> PageResult {
    let id = parse_id(&id)?;
    match review_or_save(&admin_ctx, &space, id, &form).await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            let refused = Refused { fold: FOLD, form: &form, problem: &problem };
            place::render(&admin_ctx, &space, id, Some(refused)).await
        }
    }
}

async fn review_or_save(
    admin_ctx: &AdminContext,
    space: &str,
    id: DeskId,
    form: &Form,
) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let whole = ctx.service().exported_space(admin, Consistency::Linearizable, space).await?.value;
    let mut places = whole.halls.iter().flat_map(|(_, places)| places);
    let place = places.find(|place| place.id == id).ok_or(Failure::NotFound("desk"))?;

    let name = place.label.to_string();
    let description = (place.kind() == DeskKind::Room).then(|| name.clone());
    let priced = Priced { prefix: String::new(), name: name.clone(), description };
    let (with_code, prices) = price_fields::read(admin_ctx, form, vec![priced]).await?;

    let mut fields = Fields::new();
    let code = fields.optional_text_change("/code", with_code.change("code").as_ref());
    let code = fields.finish(Some(code))?.if_different(place.code.as_ref());

    let keeps_code = code.is_keep();
    let request = &AssignmentRequest { code, ..AssignmentRequest::default() };
    let prices = &prices;
    let write = form.write();
    let change = |service: Arc<Service>| async move {
        if !keeps_code {
            service.assign_desk(admin, write, id, request).await?;
        }
        prices.save(&service, admin, write).await
    };

    match review::run(admin_ctx, form, change).await? {
        Reviewed::Pending { review, .. } => {
            let title = ctx.locale.t_with("review-change-of", &[("name", name.into())]);
            review::page(admin_ctx, form, Heading::new(Section::Places, title), &review).await
        }
        Reviewed::Saved { undo, .. } => {
            // An Undo would restore the price, but not the code.
            let undo = if keeps_code { undo } else { None };
            let flash = review::with_undo(done(ctx, "saved"), undo);
            Ok(way_back::or_at(flash, ctx, &super::path(space, id)))
        }
    }
}
