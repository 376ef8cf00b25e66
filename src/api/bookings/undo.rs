//! Endpoints that take a booking, a move or a cancellation back.

use std::sync::Arc;

use axum::extract::State;
use mesto_service::Consistency;
use mesto_service::use_cases::Channel;

use super::{booking::shown, wire::booking::BookingBody};
use crate::{
    App,
    extract::{InPath, NoBody, SignedIn, path},
    problem::Problem,
    response::JsonResponse,
};

/// Undo a new booking, a move or an end
///
/// For the caller who made or moved it, within two minutes. A new booking is cancelled free of charge, with the rest of its series or
/// group. A booking that has moved returns to its place with the approval, the replies and the charges that it had, and so do the dates
/// that a change of its series moved with it. Replies that were given since stay. A booking that the caller has ended with `at_once` goes
/// on until its former end, if that time is still free. Undoing again changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/{id}/undo",
    tag = "bookings",
    operation_id = "undo_booking",
    params(path::Booking),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (
            status = 409,
            description = "`too_late_to_undo`; `slot_taken` or another refusal of the former place; \
                `conflicts` for the dates of a series",
        ),
    ),
)]
pub(crate) async fn undo(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Booking>,
    request: NoBody,
) -> Result<JsonResponse<BookingBody>, Problem> {
    Ok(shown(app.service.undo(&caller, &request.write, id?).await?))
}

/// Restore a cancelled booking
///
/// For the member who cancelled it, and for staff. It keeps its id, its details, its replies and its approval, and is judged as a new
/// booking is. A booking that is not cancelled stays as it is.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/{id}/restore",
    tag = "bookings",
    operation_id = "restore_booking",
    params(path::Booking),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (status = 403, description = "`forbidden`: somebody else has cancelled it"),
        (status = 409, description = "`slot_taken` or another refusal of a new booking"),
    ),
)]
pub(crate) async fn restore(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Booking>,
    request: NoBody,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let id = id?;
    let service = &app.service;
    let cancelled = service.booking(&caller, Consistency::Linearizable, id).await?.value.details;
    Ok(shown(service.restore_booking(&caller, &request.write, Channel::Api, &cancelled).await?))
}
