//! Endpoints for single bookings: create, dry run, list, move and cancel.
//!
//! Every handler has the same three steps: parse the request into domain values, call the service,
//! and convert its result into a response body. It decides nothing itself.
//!
//! Its arguments are extractors, which axum runs in order before the handler: `SignedIn`
//! authenticates the caller, and `Json` reads the body. `?` turns a failure of the service into a
//! [`Problem`]. The doc comment and the `#[utoipa::path]` of a handler are its entry in the OpenAPI
//! document, so they are written for clients.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::model::BookingStatus;
use mesto_booking::query::StartCursor;
use mesto_booking::values::BookingId;
use mesto_service::shared::ShownBooking;
use mesto_service::use_cases::{Channel, ListOrder, Listing, NewDetails};
use mesto_service::{Failure, Indexed};

use super::wire::booking::{
    BookingBody, BookingChange, BookingRequest, EndRequest, parse_status, take_address,
};
use super::wire::dry_run::{CheckBody, CheckRequest};
use super::wire::info::CancelRequest;
use crate::App;
use crate::bookings::wire::amount::limited;
use crate::extract::{
    IfMatch, InPath, Json, JsonRead, NoParameters, OptionalBody, PageOf, Paging, Parameters, Query,
    RawQuery, SignedIn, bad_query, path,
};
use crate::problem::Problem;
use crate::response::JsonResponse;
use crate::wire::{Cursor, ListBody};

/// Book a desk
///
/// Books one slot or several consecutive slots. Of all requests for the same desk and time, exactly one succeeds.
#[utoipa::path(
    post,
    path = "/api/v1/bookings",
    tag = "bookings",
    operation_id = "create_booking",
    request_body = BookingRequest,
    responses(
        (status = 201, description = "The booking", body = BookingBody),
        (
            status = 403,
            description = "`forbidden`: only administrators book for others, and the front desk of \
                that space; `guests_not_allowed`",
        ),
        (status = 404, description = "`not_found`: there is no such desk or user"),
        (
            status = 409,
            description = "`desk_blocked`, `desk_assigned`, `slot_taken` and `buffer_required` \
                with `alternatives`, which this user could book; `slot_taken` with `booking` where \
                the user has the desk already; `user_already_booked`, `not_in_plan`, \
                `quota_exceeded`, `desk_inactive`, `space_closed`, `over_capacity`, \
                `approval_required`, `amount_exceeded`",
        ),
    ),
)]
pub(crate) async fn create(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    Json { value: mut request, write }: Json<BookingRequest>,
) -> Result<JsonResponse<BookingBody>, Problem> {
    // `user` is an id or an email address. An address is taken out first, because `parse` accepts
    // only an id. Beside `without_host` it stays, so that `parse` refuses it.
    let address = if request.without_host { None } else { take_address(&mut request.user)? };
    let write = limited(&write, request.max_amount.as_deref())?;
    let wanted = request.parse()?;
    let details = NewDetails {
        info: request.info()?,
        exception: request.exception(),
        overrides_rules: request.override_rules,
        agreed_amount: request.agreed_amount()?,
        answers: request.answers,
    };

    // `write` carries the idempotency key, by which a retry gets the result of the first attempt.
    let result = match address {
        Some(address) => app.service.book_for(&caller, &write, &address, wanted, &details).await?,
        None => app.service.book(&caller, &write, Channel::Api, wanted, &details).await?,
    };

    Ok(JsonResponse::created(result, |shown| BookingBody::show(&shown))
        .version(|body| body.version)
        .at(|body| format!("/api/v1/bookings/{}", body.id)))
}

/// Check a booking (dry run)
///
/// Checks one or more intervals, for a new booking or for a move. Lists every rule in order of precedence, whether it passes, and
/// why not. A read: it changes nothing, promises nothing, takes the consistency parameters and no `Idempotency-Key`.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/check",
    tag = "bookings",
    operation_id = "check_booking",
    request_body = CheckRequest,
    responses(
        (status = 200, description = "What each rule says of each interval", body = CheckBody),
        (
            status = 403,
            description = "`forbidden`: only administrators ask for others, and the front desk of \
                that space",
        ),
        (status = 404, description = "`not_found`: there is no such desk, booking or user"),
        (status = 409, description = "`not_in_plan`, `teams_only`, `has_agreed_amount`"),
    ),
)]
pub(crate) async fn check(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    JsonRead { context, value: mut request, consistency }: JsonRead<CheckRequest>,
) -> Result<JsonResponse<CheckBody>, Problem> {
    // A move takes no user. Its `user` stays in the request, so that `parse` refuses it.
    let address = match request.booking {
        None if !request.without_host => take_address(&mut request.user)?,
        _ => None,
    };
    let wanted = request.parse()?;

    let result = match address {
        Some(address) => {
            app.service.check_for(&context, &caller, consistency, &address, wanted).await?
        }
        None => app.service.check(&context, &caller, consistency, &wanted).await?,
    };

    Ok(JsonResponse::ok(result, |checked| CheckBody::show(&checked)))
}

/// My bookings
///
/// Newest first, or by start. With a filter a page may hold fewer than `limit`, even none, though more follow: go by `next_cursor`.
#[utoipa::path(
    get,
    path = "/api/v1/bookings",
    tag = "bookings",
    operation_id = "list_bookings",
    params(
        (
            "status" = Option<String>,
            Query,
            description = "`active`, `past` or `cancelled`; all if left out",
            pattern = "^(active|past|cancelled)$",
        ),
        (
            "attending" = Option<bool>,
            Query,
            description = "With `true`, the meetings that the caller is invited to instead",
        ),
        (
            "from" = Option<String>,
            Query,
            description = "Only those that end after this moment, RFC 3339 with an offset, from \
                1970 on",
            format = DateTime,
        ),
        (
            "to" = Option<String>,
            Query,
            description = "Only those that start before this moment, RFC 3339 with an offset, from \
                1970 on",
            format = DateTime,
        ),
        (
            "order" = Option<String>,
            Query,
            description = "`newest`, also if left out; `start`, the earliest first; or `-start`, \
                the latest first",
            pattern = "^(newest|start|-start)$",
        ),
        Paging,
    ),
    responses((status = 200, description = "A page of bookings", body = ListBody<BookingBody>)),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<ListQuery>,
) -> Result<JsonResponse<ListBody<BookingBody>>, Problem> {
    let ListQuery { listing, is_attending } = query.value;

    let result = if is_attending {
        let invitations = app.service.invitations(&caller, query.consistency, listing).await?;
        invitations.map(|(items, next)| {
            (items.into_iter().map(|invitation| invitation.shown).collect(), next)
        })
    } else {
        app.service.bookings(&caller, query.consistency, listing).await?
    };

    Ok(JsonResponse::ok(result, |(items, next)| {
        ListBody::new(&items, next.map(Cursor), BookingBody::show)
    }))
}

/// The query parameters of [`list`].
pub(crate) struct ListQuery {
    listing: Listing,
    /// Whether to list the meetings that the caller is invited to, instead of their own bookings.
    is_attending: bool,
}

impl Parameters for ListQuery {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("status", false),
        ("attending", false),
        ("from", false),
        ("to", false),
        ("order", false),
        ("cursor", false),
        ("limit", false),
    ];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let is_attending = match query.one("attending") {
            Some(text) => {
                text.parse().map_err(|_| bad_query("attending", "it is true or false"))?
            }
            None => false,
        };
        let status = query.one("status").as_deref().map(status_in_query).transpose()?;
        let from = query.moment("from")?;
        let to = query.moment("to")?;

        // The order decides which kind of cursor the page takes.
        let (order, limit) = match query.one("order").as_deref() {
            None | Some("newest") => {
                let PageOf { cursor, limit } = PageOf::<BookingId>::take(query)?;
                (ListOrder::Newest(cursor), limit)
            }
            Some(name @ ("start" | "-start")) => {
                let PageOf { cursor, limit } = PageOf::<Cursor<StartCursor>>::take(query)?;
                let order = if name == "start" { ListOrder::Start } else { ListOrder::LatestStart };
                (order(cursor.map(|Cursor(place)| place)), limit)
            }
            Some(_) => return Err(bad_query("order", "it is newest, start or -start")),
        };

        Ok(Self { listing: Listing { status, from, to, order, limit }, is_attending })
    }
}

/// Parses the `status` parameter of a list of bookings.
pub(super) fn status_in_query(text: &str) -> Result<BookingStatus, Problem> {
    parse_status(text).ok_or_else(|| bad_query("status", "it is active, past or cancelled"))
}

/// A booking
#[utoipa::path(
    get,
    path = "/api/v1/bookings/{id}",
    tag = "bookings",
    operation_id = "show_booking",
    params(path::Booking),
    responses((status = 200, description = "The booking", body = BookingBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Booking>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let id = id?;
    let result = match app.service.booking(&caller, query.consistency, id).await {
        Err(Failure::NotFound(_)) => {
            let meeting = app.service.meeting_of_attendee(&caller, query.consistency, id).await?;
            meeting.map(|meeting| meeting.invitation.shown)
        }
        own => own?,
    };

    let instructions = app.service.instructions_for(&caller, &result.value.details.booking);
    let body = |shown| BookingBody {
        arrival_instructions: instructions.map(String::from),
        ..BookingBody::show(&shown)
    };
    Ok(JsonResponse::ok(result, body).version(|body| body.version))
}

/// Move a booking
///
/// To another time, another desk, or both, in one step: the old place is released only if the new one can be booked.
/// `title`, `answers` and `attendees` are changed in the same step, or alone. Where staff approve bookings, a change that adds time or takes
/// another desk makes the booking pending again.
///
/// A running booking can get another `ends_at`, another `desk` of its space, or both. At another desk it starts with the running
/// slot, and the slots before that become a past booking of the old desk.
///
/// Staff can correct the times, the `desk` and the `user` of a booking that is over. It is charged again, in a closed month by a correction.
/// A date of a series or a seat of a group that gets another `user` is replaced by a booking with a new id.
#[utoipa::path(
    patch,
    path = "/api/v1/bookings/{id}",
    tag = "bookings",
    operation_id = "move_booking",
    request_body = BookingChange,
    params(path::Booking, IfMatch),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (
            status = 409,
            description = "As for a new booking; `already_started`, `booking_cancelled`, \
                `too_late_to_cancel`, `month_closed`, `has_agreed_amount`",
        ),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Booking>,
    if_match: IfMatch,
    request: Json<BookingChange>,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let wanted = request.value.parse(id?, if_match.version()?)?;
    let edit = request.value.details()?;
    let write = limited(&request.write, request.value.max_amount.as_deref())?;

    let service = &app.service;
    let result = match request.value.user()? {
        Some(user) => service.change_booking_of(&caller, &write, user, wanted, &edit).await?,
        None => service.change_booking(&caller, &write, Channel::Api, wanted, &edit).await?,
    };
    Ok(shown(result))
}

/// Cancel a booking
///
/// Possible until its first slot starts, and for members as long as the space's `cancel_notice_minutes` are left. Cancelling a cancelled booking changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/{id}/cancel",
    tag = "bookings",
    operation_id = "cancel_booking",
    request_body = Option<CancelRequest>,
    params(path::Booking, IfMatch),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (status = 409, description = "`already_started`, `too_late_to_cancel`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn cancel(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Booking>,
    if_match: IfMatch,
    OptionalBody(request): OptionalBody<CancelRequest>,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let id = id?;
    let expected_version = if_match.version()?;
    let reason = request.value.parse()?;

    let result = app.service.cancel(&caller, &request.write, id, expected_version, reason).await?;
    Ok(shown(result))
}

/// Leave early
///
/// With `at_once`, a running booking ends now, and others can book the rest of the running slot. Without it, the booking ends with
/// that slot, so in its last slot nothing changes. Either way the running slot is charged, and the freed time goes to the waitlist
/// in the same step.
#[utoipa::path(
    post,
    path = "/api/v1/bookings/{id}/end",
    tag = "bookings",
    operation_id = "end_booking",
    request_body = Option<EndRequest>,
    params(path::Booking, IfMatch),
    responses(
        (status = 200, description = "The booking as it is now", body = BookingBody),
        (status = 409, description = "`not_running`, `booking_cancelled`, `upgrade_pending`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn end(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Booking>,
    if_match: IfMatch,
    OptionalBody(request): OptionalBody<EndRequest>,
) -> Result<JsonResponse<BookingBody>, Problem> {
    let id = id?;
    let expected_version = if_match.version()?;
    let at_once = request.value.at_once;

    let result =
        app.service.end_booking(&caller, &request.write, id, at_once, expected_version).await?;
    Ok(shown(result))
}

/// Responds with 200 and the booking, whose version is the `ETag`.
pub(crate) fn shown(result: Indexed<ShownBooking>) -> JsonResponse<BookingBody> {
    JsonResponse::ok(result, |shown| BookingBody::show(&shown)).version(|body| body.version)
}
