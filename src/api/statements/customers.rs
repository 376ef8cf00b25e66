//! Endpoints for outside customers.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::model::Payer;
use mesto_service::shared::Indexed;

use super::wire::billing::{CustomerBody, CustomerPatch};
use crate::App;
use crate::extract::{Administrator, InPath, Json, path};
use crate::problem::Problem;
use crate::response::JsonResponse;

/// Change an outside customer
///
/// Their id is the `payer` of their lines in the statement.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/customers/{id}",
    tag = "admin",
    operation_id = "change_customer",
    request_body = CustomerPatch,
    params(path::Customer),
    responses(
        (status = 200, description = "The customer as they are now", body = CustomerBody),
        (status = 409, description = "`upgrade_pending`"),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(id): InPath<path::Customer>,
    request: Json<CustomerPatch>,
) -> Result<JsonResponse<CustomerBody>, Problem> {
    let id = id?;
    let change = request.value.parse()?;
    let person = app.service.customer(&admin, id).await?.value;

    let payer = Payer::Customer(id);
    let index = app.service.change_billing(&admin, &request.write, payer, change).await?;
    let billing = app.service.billing_after(index, payer).await?;
    let changed = Indexed { value: person, index };
    Ok(JsonResponse::ok(changed, |person| CustomerBody::show(id, person, billing)))
}
