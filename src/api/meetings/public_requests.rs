//! Endpoints for requests from the public.

use std::sync::Arc;

use axum::{Extension, extract::State};
use mesto_service::use_cases::Channel;
use mesto_service::{Context, Indexed, Write};

use super::wire::request::{RequestConfirmation, RequestToken, RoomRequest};
use crate::{
    App,
    accounts::wire::credentials::AcceptedBody,
    bookings::wire::{amount::limited, booking::BookingBody},
    extract::{ClientAddress, InPath, Json, path},
    problem::Problem,
    response::JsonResponse,
};

/// Ask for a room
///
/// For people without an account, and rooms with the rule `public_requests`. It emails a link with a `token`, and holds nothing.
#[utoipa::path(
    post,
    path = "/api/v1/spaces/{space}/requests",
    tag = "meetings",
    operation_id = "request_room",
    security(()),
    request_body = RoomRequest,
    params(path::Space),
    responses(
        (status = 202, description = "An email is on its way", body = AcceptedBody),
        (
            status = 409,
            description = "As for a booking, without alternatives; `full`: too many requests are \
                pending; `mail_off`",
        ),
        (
            status = 429,
            description = "`too_many_attempts`: too many requests for this address, from this \
                client, or in all",
        ),
    ),
)]
pub(crate) async fn create(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    ClientAddress(client): ClientAddress,
    InPath(space): InPath<path::Space>,
    request: Json<RoomRequest>,
) -> Result<JsonResponse<AcceptedBody>, Problem> {
    let wanted = request.value.parse()?;
    let index = app.service.request_room(&context, client, Channel::Api, &space, &wanted).await?;
    Ok(JsonResponse::accepted(Indexed { value: (), index }, |()| AcceptedBody::new()))
}

/// Confirm a request
///
/// Makes the pending booking, within an hour of the request. With the same token it returns that booking again, as it is now.
#[utoipa::path(
    post,
    path = "/api/v1/requests/confirm",
    tag = "meetings",
    operation_id = "confirm_request",
    security(()),
    request_body = RequestConfirmation,
    responses(
        (status = 201, description = "The booking", body = BookingBody),
        (status = 404, description = "`not_found`: the room is gone, or takes no requests"),
        (
            status = 409,
            description = "As for a booking, without alternatives; `full`: too many requests are \
                pending; `amount_exceeded`",
        ),
        (status = 422, description = "`token_invalid`"),
    ),
)]
pub(crate) async fn confirm(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    request: Json<RequestConfirmation>,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let RequestConfirmation { token, max_amount } = &request.value;
    let max_amount = limited(&Write::unkeyed(&context), max_amount.as_deref())?.max_amount;
    let result = app.service.confirm_request(&context, token, max_amount).await?;
    Ok(JsonResponse::created(result, |booking| BookingBody::show(&booking)))
}

/// Withdraw a request
///
/// Cancels the booking that this token has made. Once it is approved, the cancellation deadline applies.
#[utoipa::path(
    post,
    path = "/api/v1/requests/withdraw",
    tag = "meetings",
    operation_id = "withdraw_request",
    security(()),
    request_body = RequestToken,
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (status = 409, description = "`already_started`, `too_late_to_cancel`"),
        (status = 422, description = "`token_invalid`"),
    ),
)]
pub(crate) async fn withdraw(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    request: Json<RequestToken>,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let result = app.service.withdraw_request(&context, &request.value.token, None).await?;
    Ok(JsonResponse::ok(result, |booking| BookingBody::show(&booking)))
}

/// Check in to a request
///
/// Checks in to the approved booking that this token has made.
#[utoipa::path(
    post,
    path = "/api/v1/requests/check-in",
    tag = "meetings",
    operation_id = "check_in_request",
    security(()),
    request_body = RequestToken,
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (
            status = 409,
            description = "`approval_pending`, `booking_cancelled`, `check_in_off`, \
                `check_in_too_early`, `check_in_too_late`",
        ),
        (status = 422, description = "`token_invalid`"),
        (status = 429, description = "`too_many_attempts`"),
    ),
)]
pub(crate) async fn check_in(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    request: Json<RequestToken>,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let result = app.service.check_in_request(&context, &request.value.token).await?;
    Ok(JsonResponse::ok(result, |booking| BookingBody::show(&booking)))
}
