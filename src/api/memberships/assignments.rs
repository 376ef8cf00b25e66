//! Endpoints for the owners of assigned desks.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::DeskId;
use mesto_service::Caller;
use mesto_service::use_cases::ReleaseAction;

use super::wire::assignment::{
    AssignedDeskBody, AssignedDesksBody, InstructionsBody, ReleaseRequest,
};
use crate::{
    App,
    extract::{InPath, Json, NoParameters, Query, SignedIn, path},
    problem::Problem,
    response::JsonResponse,
};

/// My assigned desks
#[utoipa::path(
    get,
    path = "/api/v1/me/desks",
    tag = "me",
    operation_id = "list_my_desks",
    responses(
        (status = 200, description = "The desks with their releases", body = AssignedDesksBody),
    ),
)]
pub(crate) async fn mine(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<NoParameters>,
) -> Result<JsonResponse<AssignedDesksBody>, Problem> {
    let result = app.service.own_desks(&caller, query.consistency).await?;
    let instructions = app.service.own_instructions(&caller);
    Ok(JsonResponse::ok(result, |desks| AssignedDesksBody {
        arrival_instructions: instructions.iter().map(InstructionsBody::show).collect(),
        items: desks.iter().map(AssignedDeskBody::show).collect(),
    }))
}

/// Release an assigned desk
///
/// Others can book it during that time, and the waitlist gets it first. The owner's own bookings of the desk stay. For the owner, and
/// for staff of the space.
#[utoipa::path(
    post,
    path = "/api/v1/desks/{id}/release",
    tag = "bookings",
    operation_id = "release_desk",
    request_body = ReleaseRequest,
    params(path::Desk),
    responses(
        (status = 200, description = "The desk with its releases", body = AssignedDeskBody),
        (status = 403, description = "`forbidden`: the desk is not the caller's"),
        (
            status = 409,
            description = "`desk_not_assigned`; `full`: the desk has 400 separate releases; \
                `upgrade_pending`",
        ),
        (status = 422, description = "`in_the_past`: the time has ended"),
    ),
)]
pub(crate) async fn release(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Desk>,
    request: Json<ReleaseRequest>,
) -> Result<JsonResponse<AssignedDeskBody>, Problem> {
    change(&app, &caller, id?, ReleaseAction::Release, &request).await
}

/// Take a released desk back
///
/// For all or part of its releases. Refused if another user has booked the desk during that time.
#[utoipa::path(
    post,
    path = "/api/v1/desks/{id}/take-back",
    tag = "bookings",
    operation_id = "take_back_desk",
    request_body = ReleaseRequest,
    params(path::Desk),
    responses(
        (
            status = 200,
            description = "The desk with its remaining releases",
            body = AssignedDeskBody,
        ),
        (status = 403, description = "`forbidden`: the desk is not the caller's"),
        (
            status = 409,
            description = "`slot_taken` with `taken`; `desk_not_assigned`, `full`, \
                `upgrade_pending`",
        ),
        (status = 422, description = "`in_the_past`: the time has ended"),
    ),
)]
pub(crate) async fn take_back(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Desk>,
    request: Json<ReleaseRequest>,
) -> Result<JsonResponse<AssignedDeskBody>, Problem> {
    change(&app, &caller, id?, ReleaseAction::TakeBack, &request).await
}

/// Releases a desk or takes it back, for the time that the request names.
async fn change(
    app: &App,
    caller: &Caller,
    desk: DeskId,
    action: ReleaseAction,
    request: &Json<ReleaseRequest>,
) -> Result<JsonResponse<AssignedDeskBody>, Problem> {
    let absence = request.value.parse()?;
    let result = app.service.change_release(caller, &request.write, desk, action, absence).await?;
    Ok(JsonResponse::ok(result, |assigned| AssignedDeskBody::show(&assigned)))
}
