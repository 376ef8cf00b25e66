//! Endpoints that approve and decline pending bookings.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::model::Decision;

use crate::App;
use crate::bookings::booking::shown;
use crate::bookings::series::wire::{SeriesBody, SeriesCancelRequest, SeriesDeclineRequest};
use crate::bookings::wire::booking::BookingBody;
use crate::bookings::wire::info::CancelRequest;
use crate::extract::{IfMatch, InPath, JsonOrNothing, NoBody, OptionalBody, StaffMember, path};
use crate::problem::Problem;
use crate::response::JsonResponse;

/// Approve a booking
///
/// For staff of its space. Approving again changes nothing. Send `If-Match` to approve only the version that you have seen.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/{id}/approve",
    tag = "meetings",
    operation_id = "approve_booking",
    params(path::Booking, IfMatch),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (status = 403, description = "`forbidden`: only staff decide"),
        (
            status = 409,
            description = "`not_pending`: it was withdrawn or declined, has expired, or needs no \
                approval",
        ),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn approve(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(id): InPath<path::Booking>,
    if_match: IfMatch,
    request: NoBody,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let id = id?;
    let version = if_match.version()?;
    let result = app.service.approve(&staff, &request.write, id, version).await?;
    Ok(shown(result))
}

/// Decline a booking
///
/// For staff of its space. The booking is cancelled, or returns to `approved_as`, and its user is told the `reason`. Declining again changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/{id}/decline",
    tag = "meetings",
    operation_id = "decline_booking",
    request_body = Option<CancelRequest>,
    params(path::Booking, IfMatch),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (status = 403, description = "`forbidden`: only staff decide"),
        (status = 409, description = "`not_pending`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn decline(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(id): InPath<path::Booking>,
    if_match: IfMatch,
    OptionalBody(request): OptionalBody<CancelRequest>,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let id = id?;
    let version = if_match.version()?;
    let reason = request.value.parse()?;
    let result = app.service.decline(&staff, &request.write, id, version, reason).await?;
    Ok(shown(result))
}

/// Approve a series
///
/// For staff of its space. Approves its pending bookings, all or those between `from` and `until`, with one email to each person.
/// The body is optional.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/series/{id}/approve",
    tag = "meetings",
    operation_id = "approve_series",
    request_body = Option<SeriesCancelRequest>,
    params(path::Series),
    responses(
        (status = 200, description = "The series as it is now", body = SeriesBody),
        (status = 403, description = "`forbidden`: only staff decide"),
        (
            status = 409,
            description = "`not_pending`: none of those bookings is pending, or has this decision",
        ),
    ),
)]
pub(crate) async fn approve_series(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(id): InPath<path::Series>,
    JsonOrNothing(request): JsonOrNothing<SeriesCancelRequest>,
) -> Result<JsonResponse<SeriesBody>, Problem> {
    let id = id?;
    let (from, until) = request.value.parse()?;
    let decision = Decision::Approve;
    let result =
        app.service.decide_series(&staff, &request.write, id, [from, until], decision).await?;
    Ok(JsonResponse::ok(result, |shown| SeriesBody::show(&shown)))
}

/// Decline a series
///
/// For staff of its space. Declines its pending bookings, all or those between `from` and `until`, with one email to each person.
/// The body is optional.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/series/{id}/decline",
    tag = "meetings",
    operation_id = "decline_series",
    request_body = Option<SeriesDeclineRequest>,
    params(path::Series),
    responses(
        (status = 200, description = "The series as it is now", body = SeriesBody),
        (status = 403, description = "`forbidden`: only staff decide"),
        (
            status = 409,
            description = "`not_pending`: none of those bookings is pending, or has this decision",
        ),
    ),
)]
pub(crate) async fn decline_series(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(id): InPath<path::Series>,
    JsonOrNothing(request): JsonOrNothing<SeriesDeclineRequest>,
) -> Result<JsonResponse<SeriesBody>, Problem> {
    let id = id?;
    let ((from, until), decision) = request.value.parse()?;
    let result =
        app.service.decide_series(&staff, &request.write, id, [from, until], decision).await?;
    Ok(JsonResponse::ok(result, |shown| SeriesBody::show(&shown)))
}
