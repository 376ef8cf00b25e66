//! Endpoints that end a membership, show what that would affect, and undo a dated change.

use std::sync::Arc;

use axum::extract::State;
use axum::response::Response;
use mesto_booking::values::LocalDate;

use super::wire::leaving::{LeavingBody, MembershipEndRequest, MembershipUndoBody, NoticeRequest};
use crate::memberships::review::ReviewQuery;
use crate::{
    App,
    accounts::wire::account::UserBody,
    extract::{
        Administrator, IfMatch, InPath, Json, NoBody, Parameters, Query, RawQuery, SignedIn,
        bad_query, path,
    },
    problem::Problem,
    response::JsonResponse,
};

#[derive(Debug, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
pub(crate) struct LeavingQuery {
    /// The last day; that of the current month if left out
    #[param(value_type = Option<String>, nullable = false, format = Date)]
    until: Option<LocalDate>,
}

impl Parameters for LeavingQuery {
    const NAMES: &'static [(&'static str, bool)] = &[("until", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let until = query.one("until").map(|text| text.parse()).transpose();
        let until = until.map_err(|_| bad_query("until", "it must be a date, YYYY-MM-DD"))?;
        Ok(Self { until })
    }
}

/// Preview the end of a membership
///
/// The plan, team, desks, series and bookings that the member has after a date. Nothing changes.
#[utoipa::path(
    get,
    path = "/api/v1/admin/users/{user}/membership/end",
    tag = "admin",
    operation_id = "preview_membership_end",
    params(path::User, LeavingQuery),
    responses(
        (status = 200, description = "What the end would affect", body = LeavingBody),
        (status = 422, description = "`invalid_fields`: the last day is out of range"),
    ),
)]
pub(crate) async fn preview(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(user): InPath<path::User>,
    query: Query<LeavingQuery>,
) -> Result<JsonResponse<LeavingBody>, Problem> {
    let result = app.service.leaving(&admin, query.consistency, &user, query.value.until).await?;
    Ok(JsonResponse::ok(result, |leaving| LeavingBody::show(&leaving)))
}

/// End a membership
///
/// The member's plan, team and assigned desks end with the day `until`. Later months invoice nothing, and a booking on a later
/// date is refused with `not_in_plan`. The account stays. Sending another date moves the end.
#[utoipa::path(
    post,
    path = "/api/v1/admin/users/{user}/membership/end",
    tag = "admin",
    operation_id = "end_membership",
    request_body = MembershipEndRequest,
    params(path::User, IfMatch, ReviewQuery),
    responses(
        (status = 200, description = "The account as it is now", body = UserBody),
        (status = 409, description = "`month_closed`, `upgrade_pending`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn end(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(user): InPath<path::User>,
    if_match: IfMatch,
    review: ReviewQuery,
    request: Json<MembershipEndRequest>,
) -> Result<Response, Problem> {
    let wanted = request.value.parse(if_match.version()?)?;

    let target = review.target(&app, &admin).await?;
    let result = target.service().end_membership(&admin, &request.write, &user, wanted).await?;
    let response = JsonResponse::ok(result, |user| UserBody::for_staff(&user));
    target.respond(response.version(|user| user.version)).await
}

/// Undo the last change of a member's dates
///
/// After an end, the member gets their plan, team and desks back, and the cancelled bookings and series whose places are still free.
#[utoipa::path(
    post,
    path = "/api/v1/admin/users/{user}/membership/undo",
    tag = "admin",
    operation_id = "undo_membership_change",
    params(path::User, IfMatch, ReviewQuery),
    responses(
        (status = 200, description = "The account as it is now", body = MembershipUndoBody),
        (status = 409, description = "`month_closed`, `upgrade_pending`"),
        (status = 412, description = "`version_mismatch`"),
        (status = 422, description = "`invalid_fields`: there is no change to undo"),
    ),
)]
pub(crate) async fn undo(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(user): InPath<path::User>,
    if_match: IfMatch,
    review: ReviewQuery,
    request: NoBody,
) -> Result<Response, Problem> {
    let version = if_match.version()?;

    // In a dry run, the target is a service that stores nothing, and it responds with the review.
    let target = review.target(&app, &admin).await?;
    let result =
        target.service().undo_membership_change(&admin, &request.write, &user, version).await?;
    let response = JsonResponse::ok(result, |undone| MembershipUndoBody::show(&undone));
    target.respond(response).await
}

/// Give notice
///
/// The caller's membership ends with the day `until`: at the end of this month at the earliest, and never before a plan's
/// `plan_until`. Their later bookings are cancelled, and the administrators get an email. Only staff can move or withdraw it.
#[utoipa::path(
    post,
    path = "/api/v1/me/membership/end",
    tag = "me",
    operation_id = "give_notice",
    request_body = NoticeRequest,
    responses(
        (status = 200, description = "The account as it is now", body = UserBody),
        (status = 409, description = "`notice_too_early`, `already_leaving`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn give_notice(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: Json<NoticeRequest>,
) -> Result<JsonResponse<UserBody>, Problem> {
    let result = app.service.give_notice(&caller, &request.write, request.value.parse()?).await?;
    Ok(JsonResponse::ok(result, |user| UserBody::show(&user)))
}
