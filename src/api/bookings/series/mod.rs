//! Endpoints for recurring bookings (series).

pub mod wire;

use crate::bookings::wire::amount::limited;
use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::SeriesId;
use mesto_service::Consistency;
use mesto_service::use_cases::Channel;

use super::wire::booking::take_address;
use crate::{
    App,
    extract::{InPath, Json, JsonOrNothing, NoParameters, PageOf, Paging, Query, SignedIn, path},
    problem::Problem,
    response::JsonResponse,
    wire::ListBody,
};
use wire::{
    SeriesBody, SeriesCancelRequest, SeriesChangeRequest, SeriesRequest, SeriesRestoreRequest,
};

/// Create a recurring booking
///
/// Every day, week or month, on some weekdays, until a date, at most 106 times: all occurrences, or none. Each has the same local time.
/// With `rolling`, the dates beyond the booking window are booked as it reaches them, and the series needs no end.
/// On a refusal, `conflicts` lists every occurrence that cannot be booked: `occurrence` (its number from 0), `desk`,
/// `starts_at`, `ends_at`, `code`, `detail`, and `alternatives`, which the first ten may have. To skip occurrences, name their
/// dates in `except`, or set `skip_conflicts`.
#[utoipa::path(post, path = "/api/v1/bookings/series", tag = "bookings", operation_id = "create_series", request_body = SeriesRequest, responses(
    (status = 201, description = "The series", body = SeriesBody),
    (status = 403, description = "`forbidden`: only administrators book for others, and the front desk of that space"),
    (status = 404, description = "`not_found`: there is no such desk or user"),
    (status = 409, description = "`conflicts` with the reason for each occurrence; `full`"),
))]
pub(crate) async fn create(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    Json { mut value, write }: Json<SeriesRequest>,
) -> Result<JsonResponse<SeriesBody>, Problem> {
    let service = &app.service;
    if let Some(id) = value.adopted()? {
        let booking = service.booking(&caller, Consistency::Linearizable, id).await?;
        value.take_place_of(&booking.value.details);
    }

    let write = limited(&write, value.max_amount.as_deref())?;
    let address = if value.without_host { None } else { take_address(&mut value.user)? };
    let wanted = value.parse()?;
    let result = match address {
        Some(address) => service.book_series_for(&caller, &write, &address, wanted).await?,
        None => service.book_series(&caller, &write, Channel::Api, &wanted).await?,
    };
    Ok(JsonResponse::created(result, |shown| SeriesBody::show(&shown))
        .at(|body| format!("/api/v1/bookings/series/{}", body.id)))
}

/// My series
///
/// Those that have dates to come, booked or not; oldest first. A page has at most 20.
#[utoipa::path(get, path = "/api/v1/bookings/series", tag = "bookings", operation_id = "list_series",
    params(Paging),
    responses((status = 200, description = "A page of series", body = ListBody<SeriesBody>)))]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<PageOf<SeriesId>>,
) -> Result<JsonResponse<ListBody<SeriesBody>>, Problem> {
    let PageOf { cursor, limit } = query.value;
    let result = app.service.series_list(&caller, query.consistency, cursor, limit).await?;
    Ok(JsonResponse::ok(result, |(items, next)| ListBody::new(&items, next, SeriesBody::show)))
}

/// A series
#[utoipa::path(get, path = "/api/v1/bookings/series/{id}", tag = "bookings", operation_id = "show_series",
    params(path::Series),
    responses((status = 200, description = "The series", body = SeriesBody)))]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Series>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<SeriesBody>, Problem> {
    let result = app.service.series(&caller, query.consistency, id?).await?;
    Ok(JsonResponse::ok(result, |shown| SeriesBody::show(&shown)))
}

/// Change a series
///
/// Gives its upcoming bookings, or those from a date on, another desk, local time, weekdays, rhythm, end or details: all of them, or none. Each is judged as a
/// move is, and a refusal lists `conflicts` as for a new series; `occurrence` counts the bookings that were to change, and then the added ones.
/// With `user` alone, it hands the series to that member.
#[utoipa::path(patch, path = "/api/v1/bookings/series/{id}", tag = "bookings", operation_id = "change_series", request_body = SeriesChangeRequest,
    params(path::Series),
    responses(
        (status = 200, description = "The series as it is now", body = SeriesBody),
        (status = 409, description = "`conflicts` with the reason for each occurrence; `full`, `upgrade_pending`"),
))]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Series>,
    Json { value, write }: Json<SeriesChangeRequest>,
) -> Result<JsonResponse<SeriesBody>, Problem> {
    let service = &app.service;
    let id = id?;

    let write = limited(&write, value.max_amount.as_deref())?;
    let result = match value.successor()? {
        Some(user) => service.hand_over_series(&caller, &write, Channel::Api, id, user).await?,
        None => service.change_series(&caller, &write, Channel::Api, id, &value.parse()?).await?,
    };
    Ok(JsonResponse::ok(result, |shown| SeriesBody::show(&shown)))
}

/// Cancel the rest of a series
///
/// Cancels the series' bookings that can still be cancelled, either all or those between `from` and `until`. Bookings that have
/// started or start too soon stay. A rolling series books no later date in that range either. Cancelling again changes nothing. A single occurrence is cancelled like any booking. The
/// body is optional.
#[utoipa::path(post, path = "/api/v1/bookings/series/{id}/cancel", tag = "bookings", operation_id = "cancel_series", request_body = Option<SeriesCancelRequest>,
    params(path::Series),
    responses(
        (status = 200, description = "The series as it is now", body = SeriesBody),
        (status = 409, description = "None of that can be cancelled any more: `already_started`, `too_late_to_cancel`; `full`: too many dates would be left out"),
))]
pub(crate) async fn cancel(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Series>,
    request: JsonOrNothing<SeriesCancelRequest>,
) -> Result<JsonResponse<SeriesBody>, Problem> {
    let JsonOrNothing(request) = request;
    let id = id?;
    let (from, until) = request.value.parse()?;
    let result = app.service.cancel_series(&caller, &request.write, id, from, until).await?;
    Ok(JsonResponse::ok(result, |shown| SeriesBody::show(&shown)))
}

/// Restore a cancelled series
///
/// Undoes the last cancellation of several dates: they return with their replies, approval and charges, and a rolling series goes on.
/// For the member who cancelled them, and for staff. Restoring again changes nothing. The body is optional.
#[utoipa::path(post, path = "/api/v1/bookings/series/{id}/restore", tag = "bookings", operation_id = "restore_series", request_body = Option<SeriesRestoreRequest>,
    params(path::Series),
    responses(
        (status = 200, description = "The series as it is now", body = SeriesBody),
        (status = 403, description = "`forbidden`: somebody else has cancelled it"),
        (status = 409, description = "`conflicts` with the reason for each occurrence; `full`, `upgrade_pending`"),
))]
pub(crate) async fn restore(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Series>,
    JsonOrNothing(request): JsonOrNothing<SeriesRestoreRequest>,
) -> Result<JsonResponse<SeriesBody>, Problem> {
    let id = id?;
    let skips = request.value.skip_conflicts;
    let result =
        app.service.restore_series(&caller, &request.write, Channel::Api, id, skips).await?;
    Ok(JsonResponse::ok(result, |shown| SeriesBody::show(&shown)))
}
