//! Endpoints for group bookings and desk suggestions.

pub mod wire;

use crate::bookings::wire::amount::limited;
use std::sync::Arc;

use axum::extract::State;
use mesto_service::use_cases::Channel;

use super::wire::suggestion::{SuggestBody, SuggestRequest};
use crate::{
    App,
    extract::{InPath, Json, JsonRead, NoBody, NoParameters, Query, SignedIn, path},
    problem::Problem,
    response::JsonResponse,
};
use wire::{GroupBody, GroupRequest};

/// Book several desks
///
/// Books seats for the caller and for other users, named by email address: all seats or none. Each booking belongs to its user
/// and counts towards that user's limits. On a refusal, `conflicts` lists every seat that cannot be booked: `seat` (its number
/// from 0), `desk`, `starts_at`, `ends_at`, `code`, `detail`, and `alternatives`, which the first ten may have.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/group",
    tag = "bookings",
    operation_id = "create_group",
    request_body = GroupRequest,
    responses(
        (status = 201, description = "The group", body = GroupBody),
        (status = 404, description = "`not_found`: none of the desks is there"),
        (status = 409, description = "`conflicts` with the reason for each seat"),
    ),
)]
pub(crate) async fn create(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: Json<GroupRequest>,
) -> Result<JsonResponse<GroupBody>, Problem> {
    let wanted = request.value.parse()?;
    let write = limited(&request.write, request.value.max_amount.as_deref())?;
    let result = app.service.book_group(&caller, &write, Channel::Api, &wanted).await?;
    Ok(JsonResponse::created(result, |shown| GroupBody::show(&shown))
        .at(|body| format!("/api/v1/bookings/groups/{}", body.id)))
}

/// Desks near each other
///
/// At most five sets of free desks of one hall, those nearest together first, for people who want to sit together. A read: it
/// promises nothing, takes the consistency parameters and no `Idempotency-Key`.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/suggest",
    tag = "bookings",
    operation_id = "suggest_desks",
    request_body = SuggestRequest,
    responses(
        (
            status = 200,
            description = "Some sets of desks; none where too few are free",
            body = SuggestBody,
        ),
        (status = 404, description = "`not_found`: there is no such space"),
    ),
)]
pub(crate) async fn suggest(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: JsonRead<SuggestRequest>,
) -> Result<JsonResponse<SuggestBody>, Problem> {
    let wanted = request.value.parse()?;
    let result =
        app.service.suggest(&request.context, &caller, request.consistency, &wanted).await?;
    Ok(JsonResponse::ok(result, |suggested| SuggestBody::show(&suggested)))
}

/// A group
///
/// For the person who made it, the front desk of the space, and administrators.
#[utoipa::path(
    get,
    path = "/api/v1/bookings/groups/{id}",
    tag = "bookings",
    operation_id = "show_group",
    params(path::Group),
    responses((status = 200, description = "The group", body = GroupBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Group>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<GroupBody>, Problem> {
    let result = app.service.group(&caller, query.consistency, id?).await?;
    Ok(JsonResponse::ok(result, |shown| GroupBody::show(&shown)))
}

/// Cancel a group
///
/// Cancels all of the group's bookings that can still be cancelled. Bookings that have started or start too soon stay. For the
/// organiser, the space's front desk and administrators. Cancelling again changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/groups/{id}/cancel",
    tag = "bookings",
    operation_id = "cancel_group",
    params(path::Group),
    responses(
        (status = 200, description = "The group as it is now", body = GroupBody),
        (
            status = 409,
            description = "None of it can be cancelled any more: `already_started`, \
                `too_late_to_cancel`",
        ),
    ),
)]
pub(crate) async fn cancel(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Group>,
    request: NoBody,
) -> Result<JsonResponse<GroupBody>, Problem> {
    let result = app.service.cancel_group(&caller, &request.write, id?).await?;
    Ok(JsonResponse::ok(result, |shown| GroupBody::show(&shown)))
}
