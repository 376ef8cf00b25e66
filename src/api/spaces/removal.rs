//! Administrators' endpoints that remove and restore spaces, halls and desks.

use std::sync::Arc;

use axum::extract::State;
use mesto_service::Admin;
use mesto_service::use_cases::TargetName;

use super::wire::{ArchivedBody, RemovalRequest, RemovedBody};
use crate::{
    App,
    extract::{Administrator, InPath, JsonOrNothing, NoBody, NoParameters, Query, path},
    problem::Problem,
    response::{JsonResponse, NoContent},
};

/// Remove a space
///
/// A space that never had a booking is deleted. Its slug is then free again, and its front desk staff become members.
/// Any other is archived: hidden and not bookable, with its history and statistics. Its waitlist entries end. The body may be left out.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/spaces/{slug}",
    tag = "admin",
    request_body = Option<RemovalRequest>,
    params(path::Slug),
    responses(
        (status = 200, description = "It is deleted or archived", body = RemovedBody),
        (
            status = 409,
            description = "`bookings_ahead` with `bookings`: nothing is changed without \
                `cancel_bookings`",
        ),
    ),
)]
pub(crate) async fn remove_space(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    request: JsonOrNothing<RemovalRequest>,
) -> Result<JsonResponse<RemovedBody>, Problem> {
    remove(&app, &admin, TargetName::Space(&space), request).await
}

/// Restore a space
///
/// An archived space is shown and takes bookings again. Restoring it twice changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/admin/spaces/{slug}/restore",
    tag = "admin",
    params(path::Slug),
    responses((status = 204, description = "It is not archived")),
)]
pub(crate) async fn restore_space(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    NoBody { write }: NoBody,
) -> Result<NoContent, Problem> {
    let name = TargetName::Space(&space);
    let index = app.service.restore(&admin, &write, name).await?;
    Ok(NoContent { index })
}

/// Remove a hall
///
/// A hall that never had a booking is deleted. Its desks go with it, and its name is free again.
/// Any other is archived: hidden and not bookable, with its history and statistics. Its waitlist entries end. The body may be left out.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/spaces/{slug}/halls/{hall}",
    tag = "admin",
    request_body = Option<RemovalRequest>,
    params(path::Slug, path::Hall),
    responses(
        (status = 200, description = "It is deleted or archived", body = RemovedBody),
        (
            status = 409,
            description = "`bookings_ahead` with `bookings`: nothing is changed without \
                `cancel_bookings`",
        ),
    ),
)]
pub(crate) async fn remove_hall(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    InPath(hall): InPath<path::Hall>,
    request: JsonOrNothing<RemovalRequest>,
) -> Result<JsonResponse<RemovedBody>, Problem> {
    remove(&app, &admin, TargetName::Hall(&space, &hall), request).await
}

/// Restore a hall
///
/// An archived hall is shown and takes bookings again. Restoring it twice changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/admin/spaces/{slug}/halls/{hall}/restore",
    tag = "admin",
    params(path::Slug, path::Hall),
    responses((status = 204, description = "It is not archived")),
)]
pub(crate) async fn restore_hall(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    InPath(hall): InPath<path::Hall>,
    NoBody { write }: NoBody,
) -> Result<NoContent, Problem> {
    let name = TargetName::Hall(&space, &hall);
    let index = app.service.restore(&admin, &write, name).await?;
    Ok(NoContent { index })
}

/// Remove a desk
///
/// A desk that never had a booking is deleted. Its label is then free again.
/// Any other is archived: hidden and not bookable, with its history and statistics. Its waitlist entries end. The body may be left out.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/desks/{id}",
    tag = "admin",
    request_body = Option<RemovalRequest>,
    params(path::Desk),
    responses(
        (status = 200, description = "It is deleted or archived", body = RemovedBody),
        (
            status = 409,
            description = "`bookings_ahead` with `bookings`: nothing is changed without \
                `cancel_bookings`",
        ),
    ),
)]
pub(crate) async fn remove_desk(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(id): InPath<path::Desk>,
    request: JsonOrNothing<RemovalRequest>,
) -> Result<JsonResponse<RemovedBody>, Problem> {
    remove(&app, &admin, TargetName::Desk(id?), request).await
}

/// Restore a desk
///
/// An archived desk is shown and takes bookings again. Restoring it twice changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/admin/desks/{id}/restore",
    tag = "admin",
    params(path::Desk),
    responses(
        (status = 204, description = "It is not archived"),
        (status = 409, description = "`archived`: restore its hall first"),
    ),
)]
pub(crate) async fn restore_desk(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(id): InPath<path::Desk>,
    NoBody { write }: NoBody,
) -> Result<NoContent, Problem> {
    let name = TargetName::Desk(id?);
    let index = app.service.restore(&admin, &write, name).await?;
    Ok(NoContent { index })
}

/// Archived halls and desks
///
/// No other response about the space's layout includes them.
#[utoipa::path(
    get,
    path = "/api/v1/admin/spaces/{slug}/archived",
    tag = "admin",
    operation_id = "list_archived",
    params(path::Slug),
    responses((status = 200, description = "The halls and desks", body = ArchivedBody)),
)]
pub(crate) async fn archived(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<ArchivedBody>, Problem> {
    let parts = app.service.archived_parts(&admin, query.consistency, &space).await?;
    Ok(JsonResponse::ok(parts, |parts| ArchivedBody::show(&parts)))
}

async fn remove(
    app: &App,
    admin: &Admin,
    name: TargetName<'_>,
    JsonOrNothing(request): JsonOrNothing<RemovalRequest>,
) -> Result<JsonResponse<RemovedBody>, Problem> {
    let options = request.value.parse()?;
    let removed = app.service.remove(admin, &request.write, name, &options).await?;
    Ok(JsonResponse::ok(removed, RemovedBody::show))
}
