//! Endpoints that pause a membership, and resume it.

use std::sync::Arc;

use axum::extract::State;
use axum::response::Response;

use super::wire::pause::{PauseRequest, ResumeRequest};
use crate::memberships::review::ReviewQuery;
use crate::{
    App,
    accounts::wire::account::UserBody,
    extract::{Administrator, IfMatch, InPath, Json, path},
    problem::Problem,
    response::JsonResponse,
};

/// Pause a membership
///
/// A month that is paused throughout invoices no plan, and a booking on a paused day is refused with `not_in_plan`. The team,
/// assigned desks and everything after the pause stay. Sending the same `from` again changes the last day.
#[utoipa::path(
    post,
    path = "/api/v1/admin/users/{user}/membership/pause",
    tag = "admin",
    operation_id = "pause_membership",
    request_body = PauseRequest,
    params(path::User, IfMatch, ReviewQuery),
    responses(
        (status = 200, description = "The account as it is now", body = UserBody),
        (status = 409, description = "`month_closed`, `upgrade_pending`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn pause(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(user): InPath<path::User>,
    if_match: IfMatch,
    review: ReviewQuery,
    request: Json<PauseRequest>,
) -> Result<Response, Problem> {
    let pause = request.value.parse(if_match.version()?)?;

    let target = review.target(&app, &admin).await?;
    let result = target.service().pause_membership(&admin, &request.write, &user, pause).await?;
    let response = JsonResponse::ok(result, |user| UserBody::for_staff(&user));
    target.respond(response.version(|user| user.version)).await
}

/// Resume a paused membership
///
/// The pause ends before `from`, so its own first day withdraws it. The bookings that it cancelled from then on are restored, if
/// their places are still free.
#[utoipa::path(
    post,
    path = "/api/v1/admin/users/{user}/membership/resume",
    tag = "admin",
    operation_id = "resume_membership",
    request_body = ResumeRequest,
    params(path::User, IfMatch, ReviewQuery),
    responses(
        (status = 200, description = "The account as it is now", body = UserBody),
        (status = 409, description = "`month_closed`, `upgrade_pending`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn resume(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(user): InPath<path::User>,
    if_match: IfMatch,
    review: ReviewQuery,
    request: Json<ResumeRequest>,
) -> Result<Response, Problem> {
    let from = request.value.parse()?;
    let version = if_match.version()?;

    let target = review.target(&app, &admin).await?;
    let result =
        target.service().resume_membership(&admin, &request.write, &user, from, version).await?;
    let response = JsonResponse::ok(result, |user| UserBody::for_staff(&user));
    target.respond(response.version(|user| user.version)).await
}
