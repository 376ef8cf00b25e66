//! Endpoints for the price list, and for the settings of invoices.

use std::sync::Arc;

use axum::extract::State;
use axum::response::Response;
use mesto_booking::model::Price;
use mesto_booking::values::{Month, MonthError};
use mesto_service::Failure;
use mesto_service::shared::text;

use super::wire::price::{InvoicingBody, InvoicingPatch, NewPrice, PriceBody};
use crate::App;
use crate::extract::{Administrator, InPath, Json, NoBody, PageOf, Paging, Query, path};
use crate::memberships::MonthQuery;
use crate::memberships::review::ReviewQuery;
use crate::problem::Problem;
use crate::response::{JsonResponse, NoContent};
use crate::wire::ListBody;

/// Prices
///
/// Every price of every code, by first month and then by code.
#[utoipa::path(
    get,
    path = "/api/v1/admin/prices",
    tag = "admin",
    operation_id = "list_prices",
    params(Paging),
    responses((status = 200, description = "A page of prices", body = ListBody<PriceBody>)),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<PageOf<PriceCursor>>,
) -> Result<JsonResponse<ListBody<PriceBody>>, Problem> {
    let result = app.service.prices(&admin, query.consistency).await?;
    Ok(JsonResponse::ok(result, |prices| {
        let mut all: Vec<_> = prices.list.all().collect();
        all.sort_by_cached_key(|price| PriceCursor::of(price));

        let show =
            |price: &&Price| PriceBody::show(price, prices.currency_of(&price.code, price.from));
        query.value.cut(&all, |price| PriceCursor::of(price), show)
    }))
}

/// The first month of a price, and the bytes of its code in hexadecimal. It sorts as they do, and
/// is safe in a URL.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PriceCursor(String);

impl PriceCursor {
    fn of(price: &Price) -> Self {
        let digits: Vec<_> =
            price.code.as_str().bytes().map(|byte| format!("{byte:02x}")).collect();
        Self(format!("{}-{}", price.from, digits.concat()))
    }
}

impl std::fmt::Display for PriceCursor {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::str::FromStr for PriceCursor {
    type Err = MonthError;

    fn from_str(text: &str) -> Result<Self, MonthError> {
        let (month, _) = text.rsplit_once('-').ok_or(MonthError)?;
        month.parse::<Month>().map(|_| Self(text.to_owned()))
    }
}

/// Set a price
///
/// It holds from its month until the code's next price. A closed month keeps the price that it has, but a missing one can be filled in.
#[utoipa::path(
    put,
    path = "/api/v1/admin/prices/{code}",
    tag = "admin",
    operation_id = "set_price",
    request_body = NewPrice,
    params(path::PriceCode, ReviewQuery),
    responses(
        (status = 200, description = "The price", body = PriceBody),
        (status = 409, description = "`month_closed`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn set(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(code): InPath<path::PriceCode>,
    review: ReviewQuery,
    request: Json<NewPrice>,
) -> Result<Response, Problem> {
    let wanted = request.value.parse(&code)?;

    let target = review.target(&app, &admin).await?;
    let saved = target.service().set_price(&admin, &request.write, &wanted).await?;
    let response = JsonResponse::ok(saved, |(price, currency)| PriceBody::show(&price, currency));
    target.respond(response).await
}

/// Remove a price
///
/// The code's earlier price then goes on, if it has one.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/prices/{code}/{month}",
    tag = "admin",
    operation_id = "remove_price",
    params(path::PriceCode, path::PriceMonth),
    responses(
        (status = 204, description = "The price is removed"),
        (status = 409, description = "`month_closed`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn remove(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(code): InPath<path::PriceCode>,
    InPath(month): InPath<path::PriceMonth>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let named = text::clean(&code).parse().ok().zip(month.parse().ok());
    let (code, from) = named.ok_or(Failure::NotFound("price"))?;
    let index = app.service.remove_price(&admin, &request.write, code, from).await?;
    Ok(NoContent { index })
}

/// The settings of invoices
#[utoipa::path(
    get,
    path = "/api/v1/admin/invoicing",
    tag = "admin",
    operation_id = "show_invoicing",
    params(MonthQuery),
    responses((status = 200, description = "The settings of that month", body = InvoicingBody)),
)]
pub(crate) async fn show_invoicing(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<MonthQuery>,
) -> Result<JsonResponse<InvoicingBody>, Problem> {
    let result = app.service.prices(&admin, query.consistency).await?;
    Ok(JsonResponse::ok(result, |prices| {
        InvoicingBody::show(&prices, query.value.month.unwrap_or(prices.current))
    }))
}

/// Change the settings of invoices
///
/// The change holds for its month and all later ones. A closed month that has prices keeps its settings.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/invoicing",
    tag = "admin",
    operation_id = "change_invoicing",
    request_body = InvoicingPatch,
    params(ReviewQuery),
    responses(
        (status = 200, description = "The settings of the change's first month", body = InvoicingBody),
        (status = 409, description = "`month_closed`, `already_invoiced`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn change_invoicing(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    review: ReviewQuery,
    request: Json<InvoicingPatch>,
) -> Result<Response, Problem> {
    let wanted = request.value.parse()?;

    // A refused request must save none of its parts.
    if wanted.has_several_parts() {
        let dry_run = app.service.begin_dry_run(&admin).await?;
        dry_run.service().save_invoicing(&admin, &request.write, &wanted).await?;
    }

    let target = review.target(&app, &admin).await?;
    let saved = target.service().save_invoicing(&admin, &request.write, &wanted).await?;
    let response = JsonResponse::ok(saved, |(prices, from)| InvoicingBody::show(&prices, from));
    target.respond(response).await
}
