//! Endpoints for check-in, and the QR codes of desks.

use std::sync::Arc;

use axum::{
    body::Body,
    extract::State,
    http::{HeaderMap, HeaderValue, Response, header},
    response::IntoResponse,
};
use mesto_service::use_cases::Channel;

use super::wire::{
    booking::BookingBody,
    check_in::{DeskCheckInRequest, DeskCodeBody, qr_svg},
};
use crate::{
    App,
    extract::{
        Administrator, InPath, Json, NoBody, NoParameters, Query, SignedIn, host_of,
        is_forwarded_https, path,
    },
    middleware::ResponseIndex,
    problem::Problem,
    response::JsonResponse,
};

/// Check in
///
/// Records that the booking's user has arrived. Possible within `check_in` of the booking; doing it again changes nothing. A user
/// who does not check in in time loses the desk.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/{id}/check-in",
    tag = "bookings",
    params(path::Booking),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (
            status = 409,
            description = "`check_in_too_early` with `opens_at`, `check_in_too_late` with \
                `closed_at`, `check_in_off`, `booking_cancelled`",
        ),
    ),
)]
pub(crate) async fn check_in(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Booking>,
    request: NoBody,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let result = app.service.check_in(&caller, &request.write, id?).await?;
    Ok(JsonResponse::ok(result, |shown| BookingBody::show(&shown)).version(|body| body.version))
}

/// Record an arrival
///
/// Staff check a booking in, also where the rules ask for no check-in, and outside their window: from a day before its start until
/// it ends or is released. Doing it again changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/{id}/arrival",
    tag = "bookings",
    params(path::Booking),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (status = 403, description = "`forbidden`: the booking's own user is not staff"),
        (
            status = 409,
            description = "`check_in_too_early` with `opens_at`, `check_in_too_late` with \
                `closed_at`, `booking_cancelled`",
        ),
    ),
)]
pub(crate) async fn record_arrival(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Booking>,
    request: NoBody,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let result = app.service.record_arrival(&caller, &request.write, id?).await?;
    Ok(JsonResponse::ok(result, |shown| BookingBody::show(&shown)).version(|body| body.version))
}

/// Check in at a desk
///
/// By the code of its QR code, to whichever of my bookings is there now. If none is and I may book the running slot, the desk is
/// booked from that slot on and I am checked in, in one step.
#[utoipa::path(
    post,
    path = "/api/v1/desks/{id}/check-in",
    tag = "bookings",
    request_body = DeskCheckInRequest,
    params(path::Desk),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (
            status = 409,
            description = "`no_booking_here`, and as for checking in to a booking or making one",
        ),
        (status = 422, description = "`wrong_desk_code`"),
    ),
)]
pub(crate) async fn check_in_at_desk(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(desk): InPath<path::Desk>,
    request: Json<DeskCheckInRequest>,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let desk = desk?;
    let scan = request.value.parse()?;

    let result =
        app.service.check_in_at_desk(&caller, &request.write, Channel::Api, desk, &scan).await?;
    Ok(JsonResponse::ok(result, |shown| BookingBody::show(&shown)).version(|body| body.version))
}

/// The check-in code of a desk
///
/// The code changes only if the secret of desk codes is rotated. Anyone who knows the code can check in without being at the
/// desk.
#[utoipa::path(
    get,
    path = "/api/v1/admin/desks/{id}/check-in-code",
    tag = "admin",
    operation_id = "show_desk_code",
    params(path::Desk),
    responses((status = 200, description = "The code", body = DeskCodeBody)),
)]
pub(crate) async fn code(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(desk): InPath<path::Desk>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<DeskCodeBody>, Problem> {
    let desk = desk?;
    let result = app.service.desk_code(&admin, query.consistency, desk).await?;
    Ok(JsonResponse::ok(result, |(desk, code)| DeskCodeBody::show(&desk, code)))
}

/// The QR code of a desk
///
/// A picture to print and put there. It leads to the desk's check-in page on the host by which this request came.
#[utoipa::path(
    get,
    path = "/api/v1/admin/desks/{id}/qr",
    tag = "admin",
    operation_id = "draw_desk_code",
    params(path::Desk),
    responses(
        (status = 200, description = "The picture", body = String, content_type = "image/svg+xml"),
    ),
)]
pub(crate) async fn qr(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(desk): InPath<path::Desk>,
    headers: HeaderMap,
    query: Query<NoParameters>,
) -> Result<Response<Body>, Problem> {
    let desk = desk?;
    let result = app.service.desk_code(&admin, query.consistency, desk).await?;

    let (desk, code) = result.value;
    let link = format!("{}{}", origin(&headers), DeskCodeBody::show(&desk, code).path);

    let media_type = HeaderValue::from_static("image/svg+xml");
    let mut response = ([(header::CONTENT_TYPE, media_type)], qr_svg(&link)).into_response();
    response.extensions_mut().insert(ResponseIndex(result.index));
    Ok(response)
}

/// Returns the origin that the client used, from the request's and the proxy's headers, or an empty
/// string if it is unknown.
pub(crate) fn origin(headers: &HeaderMap) -> String {
    let host = host_of(headers);
    let scheme = if is_forwarded_https(headers) { "https" } else { "http" };
    host.map_or_default(|host| format!("{scheme}://{host}"))
}
