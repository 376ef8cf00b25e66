//! Endpoints for the sales of extras.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::ExtraId;
use mesto_service::Failure;
use mesto_service::use_cases::NamedBuyer;

use super::wire::extra::{NewSale, SaleBody, SalePatch, buyer_of};
use crate::App;
use crate::extract::{
    InPath, Json, NoBody, PageOf, Paging, Parameters, Query, RawQuery, StaffMember,
    address_in_query, bad_query, path,
};
use crate::problem::Problem;
use crate::response::{JsonResponse, NoContent};
use crate::wire::ListBody;

#[derive(Debug)]
pub(crate) struct SalesQuery {
    buyer: NamedBuyer,
    page: PageOf<ExtraId>,
}

impl Parameters for SalesQuery {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("user", false),
        ("team", false),
        ("booking", false),
        ("customer", false),
        ("cursor", false),
        ("limit", false),
    ];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let page = PageOf::take(query)?;
        let user = query.one("user").map(|text| address_in_query(&text));
        let (booking, customer) = (query.one("booking"), query.one("customer"));
        let buyer = buyer_of(user, query.one("team"), booking.as_deref(), customer.as_deref())
            .ok_or_else(|| bad_query("user", "name one of user, team, booking and customer"))?;
        Ok(Self { buyer: buyer?, page })
    }
}

/// Record an extra, a charge or a credit
///
/// It is a line of the statement. One that is dated in a closed month becomes a correction, and a monthly one must begin in an open
/// month. The front desk may call this where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    post,
    path = "/api/v1/admin/sales",
    tag = "admin",
    operation_id = "record_sale",
    request_body = NewSale,
    responses(
        (status = 201, description = "The sale", body = SaleBody),
        (status = 404, description = "`not_found`: there is no such user, team, booking or customer"),
        (status = 409, description = "`month_closed`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn record(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    request: Json<NewSale>,
) -> Result<JsonResponse<SaleBody>, Problem> {
    let wanted = request.value.parse()?;
    let recorded = app.service.record_extra(&staff, &request.write, &wanted).await?;
    let costs =
        app.service.with_costs(&staff, vec![recorded.value.clone()]).map_err(Failure::after)?;
    Ok(JsonResponse::created(recorded, |_| SaleBody::show(&costs[0])))
}

/// A payer's extras
///
/// The monthly ones, and the others of the last year; oldest first. Name one of `user`, `team`, `booking` and `customer`.
/// The front desk may call this where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    get,
    path = "/api/v1/admin/sales",
    tag = "admin",
    operation_id = "list_sales",
    params(
        ("user" = Option<String>, Query, description = "A user's id or email address"),
        ("team" = Option<String>, Query, description = "A team's id or name"),
        ("booking" = Option<String>, Query, description = "The id of a booking of the payer"),
        ("customer" = Option<String>, Query, description = "An outside customer's id"),
        Paging,
    ),
    responses(
        (status = 200, description = "A page of sales", body = ListBody<SaleBody>),
        (status = 404, description = "`not_found`: there is no such user, team, booking or customer"),
    ),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    query: Query<SalesQuery>,
) -> Result<JsonResponse<ListBody<SaleBody>>, Problem> {
    let SalesQuery { buyer, page } = query.value;
    let result = app.service.extras(&staff, query.consistency, &buyer).await?;
    let sold = result.value.sold.iter().map(|(extra, _)| extra.clone()).collect();
    let costs = app.service.with_costs(&staff, sold)?;
    Ok(JsonResponse::ok(result, |_| page.cut(&costs, |(extra, _)| extra.id, SaleBody::show)))
}

/// End a monthly extra
///
/// The front desk may call this where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/sales/{sale}",
    tag = "admin",
    operation_id = "change_sale",
    request_body = SalePatch,
    params(path::Sale),
    responses(
        (status = 200, description = "The sale as it is now", body = SaleBody),
        (status = 409, description = "`month_closed`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(extra): InPath<path::Sale>,
    request: Json<SalePatch>,
) -> Result<JsonResponse<SaleBody>, Problem> {
    let extra = extra?;
    let until = request.value.parse()?;
    let ended = app.service.end_extra(&staff, &request.write, extra, until).await?;
    let costs =
        app.service.with_costs(&staff, vec![ended.value.clone()]).map_err(Failure::after)?;
    Ok(JsonResponse::ok(ended, |_| SaleBody::show(&costs[0])))
}

/// Remove an extra
///
/// For a mistake. If it was sold once in a closed month, that makes a correction. A monthly one that a closed month has can only be
/// ended. The front desk may call this where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/sales/{sale}",
    tag = "admin",
    operation_id = "remove_sale",
    params(path::Sale),
    responses(
        (status = 204, description = "The sale is removed"),
        (status = 409, description = "`month_closed`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn remove(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(extra): InPath<path::Sale>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.remove_extra(&staff, &request.write, extra?).await?;
    Ok(NoContent { index })
}
