//! Endpoints for waitlists and holds.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::WaitId;
use mesto_service::use_cases::Channel;

use super::wire::booking::{BookingBody, take_address};
use super::wire::waitlist::{WaitBody, WaitRequest};
use crate::App;
use crate::bookings::wire::amount::limited;
use crate::extract::{
    InPath, Json, NoBody, NoParameters, PageOf, Paging, Query, SignedIn, StaffMember, path,
};
use crate::problem::Problem;
use crate::response::{JsonResponse, NoContent};
use crate::wire::ListBody;

/// Join a waitlist
///
/// Waits for one desk, or for any desk of a zone or hall with the given features. First come, first served: a desk that becomes
/// free goes to the first user whom all rules allow to have it, as a booking or, with `hold`, as a hold to confirm within 15
/// minutes.
#[utoipa::path(
    post,
    path = "/api/v1/waitlist",
    tag = "waitlist",
    operation_id = "join_waitlist",
    request_body = WaitRequest,
    responses(
        (status = 201, description = "The entry", body = WaitBody),
        (
            status = 403,
            description = "`forbidden`: only administrators let others wait, and the front desk of \
                that space",
        ),
        (
            status = 404,
            description = "`not_found`: there is no such space, hall, zone or user, or no desk \
                that would do",
        ),
        (
            status = 409,
            description = "`slot_free` with `desk`, which can be booked; `already_waiting` with \
                `wait`: the user's own entry for the same desk, zone or hall at an overlapping \
                time; `user_already_booked`, `quota_exceeded`, `space_closed`; `full`: the \
                waitlist or the user has reached the limit of entries; `over_capacity`: no room \
                holds the attendees",
        ),
        (status = 422, description = "As for a booking, whose interval it must be"),
    ),
)]
pub(crate) async fn join(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    Json { value: mut request, write }: Json<WaitRequest>,
) -> Result<JsonResponse<WaitBody>, Problem> {
    // An email address in `user` is taken out first, because `parse` accepts only an id.
    let address = take_address(&mut request.user)?;
    let wanted = request.parse()?;
    let write = limited(&write, request.max_amount.as_deref())?;
    let space = request.space.as_deref();

    let result = match address {
        Some(address) => {
            app.service.join_waitlist_for(&caller, &write, &address, space, wanted).await?
        }
        None => app.service.join_waitlist(&caller, &write, Channel::Api, space, &wanted).await?,
    };

    Ok(JsonResponse::created(result, |waiting| WaitBody::show(&waiting))
        .at(|body| format!("/api/v1/waitlist/{}", body.id)))
}

/// My waitlist entries
///
/// Oldest first, each with its place in the list.
#[utoipa::path(
    get,
    path = "/api/v1/waitlist",
    tag = "waitlist",
    operation_id = "list_waitlist",
    responses(
        (status = 200, description = "All of it: at most 20 entries", body = ListBody<WaitBody>),
    ),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<NoParameters>,
) -> Result<JsonResponse<ListBody<WaitBody>>, Problem> {
    let result = app.service.waitlist(&caller, query.consistency).await?;
    Ok(JsonResponse::ok(result, |waits| ListBody {
        items: waits.iter().map(WaitBody::show).collect(),
        next_cursor: None,
    }))
}

/// The waitlist of a space
///
/// All its entries, in the order in which they are served.
#[utoipa::path(
    get,
    path = "/api/v1/admin/spaces/{slug}/waitlist",
    tag = "admin",
    operation_id = "list_waitlist_of_space",
    params(path::Slug, Paging),
    responses((status = 200, description = "A page of entries", body = ListBody<WaitBody>)),
)]
pub(crate) async fn list_of_space(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(space): InPath<path::Slug>,
    query: Query<PageOf<WaitId>>,
) -> Result<JsonResponse<ListBody<WaitBody>>, Problem> {
    let PageOf { cursor, limit } = query.value;
    let result =
        app.service.waitlist_of_space(&staff, query.consistency, &space, cursor, limit).await?;
    Ok(JsonResponse::ok(result, |(items, next)| ListBody::new(&items, next, WaitBody::show)))
}

/// A waitlist entry
#[utoipa::path(
    get,
    path = "/api/v1/waitlist/{id}",
    tag = "waitlist",
    operation_id = "show_wait",
    params(path::WaitlistEntry),
    responses((status = 200, description = "The entry", body = WaitBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::WaitlistEntry>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<WaitBody>, Problem> {
    let result = app.service.waiting(&caller, query.consistency, id?).await?;
    Ok(JsonResponse::ok(result, |waiting| WaitBody::show(&waiting)))
}

/// Leave a waitlist
///
/// A desk that is held goes to the next in line.
#[utoipa::path(
    delete,
    path = "/api/v1/waitlist/{id}",
    tag = "waitlist",
    operation_id = "leave_waitlist",
    params(path::WaitlistEntry),
    responses((status = 204, description = "The entry is gone")),
)]
pub(crate) async fn leave(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::WaitlistEntry>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.leave_waitlist(&caller, &request.write, id?).await?;
    Ok(NoContent { index })
}

/// Confirm a hold
///
/// Within 15 minutes, and before the interval starts; after that the desk goes to the next in line.
#[utoipa::path(
    post,
    path = "/api/v1/waitlist/{id}/confirm",
    tag = "waitlist",
    operation_id = "confirm_hold",
    params(path::WaitlistEntry),
    responses(
        (status = 200, description = "The booking", body = BookingBody),
        (status = 409, description = "`nothing_held`"),
    ),
)]
pub(crate) async fn confirm(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::WaitlistEntry>,
    request: NoBody,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let result = app.service.confirm_hold(&caller, &request.write, id?).await?;
    Ok(JsonResponse::ok(result, |shown| BookingBody::show(&shown)).version(|body| body.version))
}
