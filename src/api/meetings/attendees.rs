//! Endpoints for the attendees of a booking.

use std::sync::Arc;

use axum::{Extension, extract::State};
use mesto_booking::model::{LinkAction, Meeting};
use mesto_service::{Consistency, Context};

use super::wire::attendance::{AttendanceBody, AttendanceRequest, AttendanceToken, ReplyRequest};
use crate::{
    App,
    bookings::{booking::shown, wire::booking::BookingBody},
    extract::{InPath, Json, NoBody, NoParameters, Query, SignedIn, StaffMember, path},
    problem::Problem,
    response::{JsonResponse, NoContent},
};

/// The caller's replies
///
/// For a member who is an attendee of this booking: their reply to it, and to the other upcoming dates of its series.
#[utoipa::path(
    get,
    path = "/api/v1/bookings/{id}/attendance",
    tag = "meetings",
    operation_id = "show_attendance",
    params(path::Booking),
    responses((status = 200, description = "The caller's invitation", body = AttendanceBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Booking>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<AttendanceBody>, Problem> {
    let meeting = app.service.meeting_of_attendee(&caller, query.consistency, id?).await?;
    Ok(JsonResponse::ok(meeting, |meeting| AttendanceBody::of_member(&meeting)))
}

/// Accept or decline an invitation
///
/// For a member who is an attendee of this booking. Replying again changes nothing.
#[utoipa::path(
    put,
    path = "/api/v1/bookings/{id}/attendance",
    tag = "meetings",
    operation_id = "set_attendance",
    request_body = ReplyRequest,
    params(path::Booking),
    responses(
        (status = 200, description = "The caller's invitation as it is now", body = AttendanceBody),
        (
            status = 409,
            description = "`booking_cancelled`; `already_started`: the meeting is over; \
                `over_capacity`: a seat that was declined has gone to another",
        ),
    ),
)]
pub(crate) async fn reply(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Booking>,
    request: Json<ReplyRequest>,
) -> Result<JsonResponse<AttendanceBody>, Problem> {
    let id = id?;
    let response = request.value.parse()?;
    let read = || app.service.meeting_of_attendee(&caller, Consistency::Linearizable, id);

    let booking = read().await?.value.invitation.shown.details.booking;
    let dates = if request.value.all_dates { Meeting::of(&booking) } else { Meeting::Booking(id) };
    app.service.respond(&caller, &request.write, dates, response).await?;
    Ok(JsonResponse::ok(read().await?, |meeting| AttendanceBody::of_member(&meeting)))
}

/// Decline an invitation
///
/// For a member who is an attendee of this booking. Declining again changes nothing.
#[utoipa::path(
    delete,
    path = "/api/v1/bookings/{id}/attendance",
    tag = "meetings",
    operation_id = "decline_attendance",
    params(path::Booking),
    responses((status = 204, description = "The caller does not attend")),
)]
pub(crate) async fn decline(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Booking>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.decline_attendance(&caller, &request.write, id?).await?;
    Ok(NoContent { index })
}

/// Check an attendee in
///
/// For staff of the space. The organiser is told by email, and the booking is checked in, so that the room is kept.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/{id}/attendees/{number}/check-in",
    tag = "meetings",
    operation_id = "check_in_attendee",
    params(path::Booking, path::Attendee),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (status = 403, description = "`forbidden`: only staff check attendees in"),
        (status = 409, description = "`booking_cancelled`"),
    ),
)]
pub(crate) async fn check_in(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(id): InPath<path::Booking>,
    InPath(number): InPath<path::Attendee>,
    request: NoBody,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let id = id?;
    let number = number?;
    Ok(shown(app.service.check_in_attendee(&staff, &request.write, id, number).await?))
}

/// Reply to an invitation
///
/// For members and outsiders, by the link in their invitation. The organiser is emailed about a decline. Replying again changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/attendance",
    tag = "meetings",
    operation_id = "respond_to_invitation",
    security(()),
    request_body = AttendanceRequest,
    responses(
        (status = 200, description = "The invitation as it is now", body = AttendanceBody),
        (
            status = 409,
            description = "`booking_cancelled`; `already_started`: the meeting is over; \
                `over_capacity`: a seat that was declined has gone to another",
        ),
        (
            status = 422,
            description = "`token_invalid`: the link is not valid, or its holder is no longer \
                invited",
        ),
        (status = 429, description = "`too_many_attempts`"),
    ),
)]
pub(crate) async fn respond(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    request: Json<AttendanceRequest>,
) -> Result<JsonResponse<AttendanceBody>, Problem> {
    let token = &request.value.token;
    let action = request.value.parse()?;
    let result = app.service.use_invitation(&context, token, action).await?;
    Ok(JsonResponse::ok(result, |invitation| AttendanceBody::show(&invitation)))
}

/// Check in by an invitation
///
/// Records that the attendee has come to the next date, which keeps the room. It opens with the booking's check-in window, or else
/// half an hour before the start.
#[utoipa::path(
    post,
    path = "/api/v1/attendance/check-in",
    tag = "meetings",
    operation_id = "check_in_by_invitation",
    security(()),
    request_body = AttendanceToken,
    responses(
        (status = 200, description = "The invitation as it is now", body = AttendanceBody),
        (
            status = 409,
            description = "`check_in_too_early`, `approval_pending`, `booking_cancelled`; \
                `already_started`: the meeting is over",
        ),
        (status = 422, description = "`token_invalid`"),
        (status = 429, description = "`too_many_attempts`"),
    ),
)]
pub(crate) async fn arrive(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    request: Json<AttendanceToken>,
) -> Result<JsonResponse<AttendanceBody>, Problem> {
    let result =
        app.service.use_invitation(&context, &request.value.token, LinkAction::CheckIn).await?;
    Ok(JsonResponse::ok(result, |invitation| AttendanceBody::show(&invitation)))
}
