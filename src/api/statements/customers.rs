//! Endpoints for outside customers.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::CustomerId;
use mesto_service::shared::text::PersonSearch;

use super::wire::customer::{CustomerBody, CustomerPatch, MergeRequest};
use crate::App;
use crate::extract::{
    Administrator, InPath, Json, NoBody, NoParameters, PageOf, Paging, Parameters, Query, RawQuery,
    StaffMember, bad_query, path,
};
use crate::problem::Problem;
use crate::response::{JsonResponse, NoContent};
use crate::wire::ListBody;

#[derive(Debug)]
pub(crate) struct CustomersQuery {
    search: PersonSearch,
    page: PageOf<CustomerId>,
}

impl Parameters for CustomersQuery {
    const NAMES: &'static [(&'static str, bool)] =
        &[("q", false), ("cursor", false), ("limit", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let typed = query.one("q").unwrap_or_default();
        if typed.chars().count() > PersonSearch::MAX_CHARS {
            return Err(bad_query("q", "it is longer than any name or address"));
        }
        Ok(Self { search: PersonSearch::new(&typed), page: PageOf::take(query)? })
    }
}

/// Outside customers
///
/// Oldest first. A front desk finds those with a booking in its space, or all where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    get,
    path = "/api/v1/admin/customers",
    tag = "admin",
    operation_id = "list_customers",
    params(
        (
            "q" = Option<String>,
            Query,
            description = "Only those in whose name or address each of these words begins a word",
        ),
        Paging,
    ),
    responses((status = 200, description = "A page of customers", body = ListBody<CustomerBody>)),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    query: Query<CustomersQuery>,
) -> Result<JsonResponse<ListBody<CustomerBody>>, Problem> {
    let CustomersQuery { search, page } = query.value;
    let found = app
        .service
        .customers(&staff, query.consistency, &search, (page.cursor, page.limit))
        .await?;
    Ok(JsonResponse::ok(found, |page| ListBody::new(&page.items, page.next, CustomerBody::show)))
}

/// An outside customer
#[utoipa::path(
    get,
    path = "/api/v1/admin/customers/{id}",
    tag = "admin",
    operation_id = "show_customer",
    params(path::Customer),
    responses((status = 200, description = "The customer", body = CustomerBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(id): InPath<path::Customer>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<CustomerBody>, Problem> {
    let found = app.service.customer_with_bookings(&staff, query.consistency, id?).await?;
    Ok(JsonResponse::ok(found, |(customer, _)| CustomerBody::show(&customer)))
}

/// Change an outside customer
///
/// Their bookings follow. A new address is sent the confirmations of the upcoming ones, and the links that went to the old one end.
/// A front desk may correct the name and the address, if all those bookings are in its space.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/customers/{id}",
    tag = "admin",
    operation_id = "change_customer",
    request_body = CustomerPatch,
    params(path::Customer),
    responses(
        (status = 200, description = "The customer as they are now", body = CustomerBody),
        (status = 409, description = "`full`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(id): InPath<path::Customer>,
    request: Json<CustomerPatch>,
) -> Result<JsonResponse<CustomerBody>, Problem> {
    let id = id?;
    let change = request.value.parse()?;
    let changed = app.service.change_customer(&staff, &request.write, id, change).await?;
    Ok(JsonResponse::ok(changed, |customer| CustomerBody::show(&customer)))
}

/// Merge two outside customers
///
/// The bookings, series and extras of this one go to `into`, except in closed months. It cannot be undone.
#[utoipa::path(
    post,
    path = "/api/v1/admin/customers/{id}/merge",
    tag = "admin",
    operation_id = "merge_customer",
    request_body = MergeRequest,
    params(path::Customer),
    responses(
        (status = 200, description = "The customer who stays", body = CustomerBody),
        (status = 409, description = "`full`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn merge(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(id): InPath<path::Customer>,
    request: Json<MergeRequest>,
) -> Result<JsonResponse<CustomerBody>, Problem> {
    let id = id?;
    let into = request.value.parse()?;
    let kept = app.service.merge_customers(&admin, &request.write, id, into).await?;
    Ok(JsonResponse::ok(kept, |customer| CustomerBody::show(&customer)))
}

/// Erase an outside customer
///
/// Their upcoming bookings are cancelled, and their series end. Their name stays on invoices for `invoice_names_days`.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/customers/{id}",
    tag = "admin",
    operation_id = "erase_customer",
    params(path::Customer),
    responses(
        (status = 204, description = "The customer is erased"),
        (status = 409, description = "`full`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn erase(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(id): InPath<path::Customer>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.erase_customer(&admin, &request.write, id?).await?;
    Ok(NoContent { index })
}
