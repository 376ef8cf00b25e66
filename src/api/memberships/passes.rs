//! Endpoints with which staff give, list and remove passes.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::PassId;

use super::wire::pass::{NewPass, PassBody};
use crate::{
    App,
    extract::{InPath, Json, NoBody, PageOf, Paging, Query, StaffMember, path},
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::ListBody,
};

/// Give a pass
///
/// Bookings that are made from now on spend it, where an allowance of the user's plan or team limits their kind and does not cover
/// them. The user is emailed. The front desk may call this where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    post,
    path = "/api/v1/admin/users/{user}/passes",
    tag = "admin",
    operation_id = "give_pass",
    request_body = NewPass,
    params(path::User),
    responses(
        (status = 201, description = "The pass", body = PassBody),
        (status = 403, description = "`email_unverified`: the address must be verified first"),
        (status = 409, description = "`full`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn give(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(user): InPath<path::User>,
    request: Json<NewPass>,
) -> Result<JsonResponse<PassBody>, Problem> {
    let pass = request.value.parse()?;
    let given = app.service.give_pass(&staff, &request.write, &user, &pass).await?;
    Ok(JsonResponse::created(given, |pass| PassBody::show(&pass)))
}

/// A user's passes
///
/// Oldest first, with the spent and expired ones. The front desk may call this where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    get,
    path = "/api/v1/admin/users/{user}/passes",
    tag = "admin",
    operation_id = "list_passes",
    params(path::User, Paging),
    responses((status = 200, description = "A page of passes", body = ListBody<PassBody>)),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(user): InPath<path::User>,
    query: Query<PageOf<PassId>>,
) -> Result<JsonResponse<ListBody<PassBody>>, Problem> {
    let result = app.service.passes(&staff, query.consistency, &user).await?;
    Ok(JsonResponse::ok(result, |all| query.value.cut(&all, |pass| pass.id, PassBody::show)))
}

/// Remove a pass
///
/// The bookings that it covers stay covered. An unused pass that has not expired also leaves the statement. The front desk may call this where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/users/{user}/passes/{pass}",
    tag = "admin",
    operation_id = "remove_pass",
    params(path::User, path::Pass),
    responses((status = 204, description = "The pass is removed")),
)]
pub(crate) async fn remove(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(user): InPath<path::User>,
    InPath(pass): InPath<path::Pass>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.remove_pass(&staff, &request.write, &user, pass?, false).await?;
    Ok(NoContent { index })
}

/// Take a pass back
///
/// For a pass that was given by mistake: it leaves the statement, and the bookings that it covers are charged again. In a closed month
/// that makes corrections. The front desk may call this where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    post,
    path = "/api/v1/admin/users/{user}/passes/{pass}/take-back",
    tag = "admin",
    operation_id = "take_back_pass",
    params(path::User, path::Pass),
    responses(
        (status = 204, description = "The pass is removed"),
        (status = 409, description = "`upgrade_pending`"),
    ),
)]
pub(crate) async fn take_back(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(user): InPath<path::User>,
    InPath(pass): InPath<path::Pass>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.remove_pass(&staff, &request.write, &user, pass?, true).await?;
    Ok(NoContent { index })
}
