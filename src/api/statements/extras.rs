//! Endpoints for the sales of extras.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::model::statements::extras::MAX_MONTHLY_EXTRAS;
use mesto_booking::model::{ExtraDates, Invalid, MAX_EXTRAS};
use mesto_booking::values::ExtraId;
use mesto_booking::values::format::NEWEST;
use mesto_service::Failure;
use mesto_service::use_cases::SaleFilter;

use super::wire::extra::{NewSale, SaleBody, SalePatch, buyer_of};
use crate::App;
use crate::extract::{
    InPath, Json, NoBody, NoParameters, PageOf, Paging, Parameters, Query, RawQuery, StaffMember,
    address_in_query, bad_query, path,
};
use crate::problem::{Code, Problem};
use crate::response::{JsonResponse, NoContent};
use crate::wire::ListBody;

#[derive(Debug)]
pub(crate) struct SalesQuery {
    filter: SaleFilter,
    page: PageOf<ExtraId>,
}

impl Parameters for SalesQuery {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("user", false),
        ("team", false),
        ("booking", false),
        ("customer", false),
        ("month", false),
        ("cursor", false),
        ("limit", false),
    ];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let page = PageOf::take(query)?;
        let month = crate::memberships::month(query)?;

        let user = query.one("user").map(|text| address_in_query(&text));
        let team = query.one("team");
        let booking = query.one("booking");
        let customer = query.one("customer");
        let names_any = [&user, &team, &booking, &customer].iter().any(|name| name.is_some());

        let buyer = buyer_of(user, team, booking.as_deref(), customer.as_deref());
        if names_any && buyer.is_none() {
            return Err(bad_query("user", "name only one of user, team, booking and customer"));
        }
        Ok(Self { filter: SaleFilter { buyer: buyer.transpose()?, month }, page })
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
        (status = 409, description = "`full`, `month_closed`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn record(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    request: Json<NewSale>,
) -> Result<JsonResponse<SaleBody>, Problem> {
    let wanted = request.value.parse()?;
    let recorded = app.service.record_extra(&staff, &request.write, &wanted).await;
    let recorded = recorded.map_err(|failure| problem_of_record(failure, wanted.dates))?;

    let sale = app.service.written_sale(&staff, recorded.value.clone())?;
    let response = JsonResponse::created(recorded, |_| SaleBody::show(&sale));
    Ok(response.at(|sale| format!("/api/v1/admin/sales/{}", sale.id)))
}

/// The state machine refuses one sale too many as invalid, but no field of the request is wrong.
fn problem_of_record(failure: Failure, dates: Option<ExtraDates>) -> Problem {
    if !failure.is_invalid(Invalid::Extras) {
        return failure.into();
    }

    let max = match dates {
        Some(ExtraDates::Monthly { .. }) => MAX_MONTHLY_EXTRAS.at(NEWEST),
        Some(ExtraDates::Once(_)) | None => MAX_EXTRAS,
    };
    let problem = Problem::new(Code::Full, Invalid::Extras.to_string());
    problem.with("max", max).with("limit", "sales")
}

/// Sales
///
/// Extras, charges and credits, oldest first. Name at most one of `user`, `team`, `booking` and `customer`; only administrators may name
/// none. Without `month`, a payer's list has the monthly ones, and the others of the last year.
/// The front desk may call this where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    get,
    path = "/api/v1/admin/sales",
    tag = "admin",
    operation_id = "list_sales",
    params(
        ("user" = Option<String>, Query, description = "A user's id or email address"),
        ("team" = Option<String>, Query, description = "A team's id or name"),
        ("booking" = Option<String>, Query, description = "A booking's id"),
        ("customer" = Option<String>, Query, description = "An outside customer's id"),
        (
            "month" = Option<String>,
            Query,
            description = "Those that are dated in this month, or run in it; `YYYY-MM`",
            pattern = "^(19[7-9][0-9]|[2-9][0-9]{3})-(0[1-9]|1[0-2])$",
        ),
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
    let SalesQuery { filter, page: PageOf { cursor, limit } } = query.value;
    let result = app.service.sales(&staff, query.consistency, &filter, cursor, limit).await?;
    Ok(JsonResponse::ok(result, |page| ListBody::new(&page.items, page.next, SaleBody::show)))
}

/// A sale
///
/// The front desk may call this where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    get,
    path = "/api/v1/admin/sales/{sale}",
    tag = "admin",
    operation_id = "show_sale",
    params(path::Sale),
    responses((status = 200, description = "The sale", body = SaleBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(extra): InPath<path::Sale>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<SaleBody>, Problem> {
    let result = app.service.sale(&staff, query.consistency, extra?).await?;
    Ok(JsonResponse::ok(result, |sale| SaleBody::show(&sale)))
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
    let sale = app.service.written_sale(&staff, ended.value.clone())?;
    Ok(JsonResponse::ok(ended, |_| SaleBody::show(&sale)))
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
