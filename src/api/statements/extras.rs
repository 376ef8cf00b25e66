//! Endpoints for the sales of extras.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::ExtraId;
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
        ("cursor", false),
        ("limit", false),
    ];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let page = PageOf::take(query)?;
        let user = query.one("user").map(|text| address_in_query(&text));
        let buyer = buyer_of(user, query.one("team"), query.one("booking").as_deref());
        let buyer = buyer.ok_or_else(|| bad_query("user", "name one of user, team and booking"))?;
        Ok(Self { buyer: buyer?, page })
    }
}

/// Record an extra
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
        (status = 404, description = "`not_found`: there is no such user, team or booking"),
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
    Ok(JsonResponse::created(recorded, |extra| SaleBody::show(&extra)))
}

/// A payer's extras
///
/// The monthly ones, and the others of the last year; oldest first. Name one of `user`, `team` and `booking`.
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
        Paging,
    ),
    responses(
        (status = 200, description = "A page of sales", body = ListBody<SaleBody>),
        (status = 404, description = "`not_found`: there is no such user, team or booking"),
    ),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    query: Query<SalesQuery>,
) -> Result<JsonResponse<ListBody<SaleBody>>, Problem> {
    let SalesQuery { buyer, page } = query.value;
    let result = app.service.extras(&staff, query.consistency, &buyer).await?;
    Ok(JsonResponse::ok(result, |extras| {
        page.cut(&extras.sold, |(extra, _)| extra.id, |(extra, _)| SaleBody::show(extra))
    }))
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
    Ok(JsonResponse::ok(ended, |extra| SaleBody::show(&extra)))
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
