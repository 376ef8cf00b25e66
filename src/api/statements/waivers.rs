//! Endpoints with which staff waive a booking, and take that back.

use std::sync::Arc;

use axum::extract::State;

use super::wire::statement::WaiveRequest;
use crate::{
    App,
    bookings::{booking::shown, wire::booking::BookingBody},
    extract::{InPath, Json, NoBody, StaffMember, path},
    problem::Problem,
    response::JsonResponse,
};

/// Waive a booking
///
/// For staff of its space. The booking or no-show stays, and is charged to nobody. In a closed month that gives a correction. Waiving
/// twice changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/{id}/waive",
    tag = "bookings",
    operation_id = "waive_booking",
    request_body = WaiveRequest,
    params(path::Booking),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (status = 403, description = "`forbidden`: the caller is not staff of its space"),
        (status = 409, description = "`booking_cancelled`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn waive(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(id): InPath<path::Booking>,
    request: Json<WaiveRequest>,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let id = id?;
    let reason = request.value.parse()?;
    Ok(shown(app.service.waive(&staff, &request.write, id, reason).await?))
}

/// Remove a waiver
///
/// For staff of its space. The booking is charged again.
#[utoipa::path(
    delete,
    path = "/api/v1/bookings/{id}/waive",
    tag = "bookings",
    operation_id = "remove_waiver",
    params(path::Booking),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (status = 403, description = "`forbidden`: the caller is not staff of its space"),
        (status = 409, description = "`booking_cancelled`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn remove(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(id): InPath<path::Booking>,
    request: NoBody,
) -> Result<JsonResponse<BookingBody>, Problem> {
    Ok(shown(app.service.remove_waiver(&staff, &request.write, id?).await?))
}
