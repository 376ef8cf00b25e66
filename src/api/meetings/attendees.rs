//! Endpoints for the attendees of a booking.

use std::sync::Arc;

use axum::extract::State;
use mesto_service::Failure;

use crate::{
    App,
    bookings::{booking::shown, wire::booking::BookingBody},
    extract::{NoBody, PathText, PathTexts, SignedIn, StaffMember, id_in_path},
    problem::Problem,
    response::{JsonResponse, NoContent},
};

/// Decline an invitation
///
/// For a member who is an attendee of this booking. Declining again changes nothing.
#[utoipa::path(delete, path = "/api/v1/bookings/{id}/attendance", tag = "meetings", operation_id = "decline_attendance",
    params(("id" = String, Path, description = "The booking's id")),
    responses((status = 204, description = "The caller does not attend")))]
pub(crate) async fn decline(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    PathText(id): PathText,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app
        .service
        .decline_attendance(&caller, &request.write, id_in_path(&id, "booking")?)
        .await?;
    Ok(NoContent { index })
}

/// Check an attendee in
///
/// For staff of the space. The organiser is told by email. The booking itself is not checked in.
#[utoipa::path(post, path = "/api/v1/bookings/{id}/attendees/{number}/check-in", tag = "meetings", operation_id = "check_in_attendee",
    params(("id" = String, Path, description = "The booking's id"), ("number" = u16, Path, description = "The attendee's `number`")),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (status = 403, description = "`forbidden`: only staff check attendees in"),
        (status = 409, description = "`booking_cancelled`"),
))]
pub(crate) async fn check_in(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    PathTexts(id, number): PathTexts,
    request: NoBody,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let (id, number) = (
        id_in_path(&id, "booking")?,
        number.parse().map_err(|_| Failure::NotFound("attendee"))?,
    );
    Ok(shown(
        app.service
            .check_in_attendee(&staff, &request.write, id, number)
            .await?,
    ))
}
