//! Staff endpoints for bookings: the booking list, bulk cancel and import.
//!
//! A front desk sees only its own space.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::model::Approval;
use mesto_booking::query::StartCursor;
use mesto_booking::values::BookingId;
use mesto_service::use_cases::{BookingList, ListOrder};

use super::{
    booking::status_in_query,
    wire::admin::{
        BulkCancelBody, BulkCancelRequest, ImportBody, ImportRequest, ListedBookingBody,
    },
};
use crate::{
    App,
    extract::{
        Administrator, Json, LargeJson, PageOf, Paging, Parameters, Query, RawQuery, StaffMember,
        address_in_query, bad_query,
    },
    problem::Problem,
    response::JsonResponse,
    wire::{Cursor, ListBody},
};

/// Every booking
///
/// Lists bookings with their users. A front desk must name its space. The order is newest first, including cancelled bookings;
/// within one space it may be by start, including only bookings that hold a desk. A page may have fewer than `limit` items, or
/// none, even if more follow: rely on `next_cursor`.
#[utoipa::path(
    get,
    path = "/api/v1/admin/bookings",
    tag = "admin",
    operation_id = "list_all_bookings",
    params(
        (
            "space" = Option<String>,
            Query,
            description = "Of this space, by id or slug; needed with `order=start`",
            min_length = 1,
        ),
        (
            "hall" = Option<String>,
            Query,
            description = "In this hall, by id",
            pattern = "^hal_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$",
        ),
        (
            "desk" = Option<String>,
            Query,
            description = "Of this desk, by id",
            pattern = "^dsk_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$",
        ),
        (
            "user" = Option<String>,
            Query,
            description = "Of this user, by id or email address",
            min_length = 1,
        ),
        (
            "status" = Option<String>,
            Query,
            description = "`active`, `past` or `cancelled`; all if left out",
            pattern = "^(active|past|cancelled)$",
        ),
        (
            "approval" = Option<String>,
            Query,
            description = "`pending`, `approved` or `declined`",
            pattern = "^(pending|approved|declined)$",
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
            description = "`newest`, also if left out, or `start`, which begins now unless `from` \
                is given",
            pattern = "^(newest|start)$",
        ),
        Paging,
    ),
    responses(
        (status = 200, description = "A page of bookings", body = ListBody<ListedBookingBody>),
    ),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    query: Query<BookingList>,
) -> Result<JsonResponse<ListBody<ListedBookingBody>>, Problem> {
    let result = app.service.list_bookings(&staff, query.consistency, &query.value).await?;
    Ok(JsonResponse::ok(result, |(items, next)| ListBody {
        items: items.iter().map(ListedBookingBody::show).collect(),
        next_cursor: next.map(|next| Cursor(next).to_string()),
    }))
}

impl Parameters for BookingList {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("space", false),
        ("hall", false),
        ("desk", false),
        ("user", false),
        ("status", false),
        ("approval", false),
        ("from", false),
        ("to", false),
        ("order", false),
        ("cursor", false),
        ("limit", false),
    ];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let space = name_or_id(query, "space")?;
        let user = name_or_id(query, "user")?.as_deref().map(address_in_query);
        let hall = query.id("hall")?;
        let desk = query.id("desk")?;
        let from = query.moment("from")?;
        let to = query.moment("to")?;

        // The order decides which kind of cursor the page takes.
        let (order, limit) = match query.one("order").as_deref() {
            None | Some("newest") => {
                let PageOf { cursor, limit } = PageOf::<BookingId>::take(query)?;
                (ListOrder::Newest(cursor), limit)
            }
            Some("start") if space.is_none() => {
                return Err(bad_query("space", "order=start needs it"));
            }
            Some("start") => {
                let PageOf { cursor, limit } = PageOf::<Cursor<StartCursor>>::take(query)?;
                (ListOrder::Start(cursor.map(|Cursor(place)| place)), limit)
            }
            Some(_) => return Err(bad_query("order", "it is newest or start")),
        };

        let status = query.one("status").as_deref().map(status_in_query).transpose()?;
        let approval = query.one("approval").as_deref().map(approval_in_query).transpose()?;
        Ok(Self { space, hall, desk, user, status, approval, from, to, order, limit })
    }
}

/// Takes a parameter that holds an id, a slug or an email address. Only its length is checked here.
fn name_or_id(query: &mut RawQuery, parameter: &str) -> Result<Option<String>, Problem> {
    match query.one(parameter) {
        Some(text) if text.is_empty() || text.chars().count() > 254 => {
            Err(bad_query(parameter, "it must be a name or an id"))
        }
        text => Ok(text),
    }
}

fn approval_in_query(text: &str) -> Result<Approval, Problem> {
    [Approval::Pending, Approval::Approved, Approval::Declined]
        .into_iter()
        .find(|approval| approval.name() == Some(text))
        .ok_or_else(|| bad_query("approval", "it is pending, approved or declined"))
}

/// Cancel many bookings
///
/// Cancels the bookings of a space that overlap an interval and have not started, at most 500 at once: if `more` is true,
/// repeat the request with `starts_at` set to `resume_at`. Their users receive the notice. Cancellation deadlines do not apply.
#[utoipa::path(
    post,
    path = "/api/v1/admin/bookings/cancel",
    tag = "admin",
    operation_id = "cancel_bookings",
    request_body = BulkCancelRequest,
    responses(
        (status = 200, description = "How many were cancelled", body = BulkCancelBody),
        (
            status = 404,
            description = "`not_found`: there is no such space, hall, zone or desk in it",
        ),
        (status = 409, description = "`full`: a desk has no room for another block"),
        (status = 422, description = "`in_the_past`: all of the interval has passed"),
    ),
)]
pub(crate) async fn cancel(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    request: Json<BulkCancelRequest>,
) -> Result<JsonResponse<BulkCancelBody>, Problem> {
    let wanted = request.value.parse()?;
    let result = app.service.bulk_cancel(&staff, &request.write, wanted).await?;
    Ok(JsonResponse::ok(result, |outcome| BulkCancelBody::show(&outcome)))
}

/// Import bookings
///
/// A page of bookings of one space, past ones too. The booking window and the limits of users do not apply, all other rules do.
/// Rows whose desk or user is not free at that time are skipped, and the first 32 of them are listed. But a row that is off the
/// grid, outside opening hours, on a closure, or for a user who does not exist fails the whole page, and nothing is imported.
#[utoipa::path(
    post,
    path = "/api/v1/admin/bookings/import",
    tag = "admin",
    operation_id = "import_bookings",
    request_body = ImportRequest,
    responses(
        (status = 200, description = "The result of the import", body = ImportBody),
        (status = 404, description = "`not_found`: there is no such space"),
        (status = 409, description = "`stale_schedule`: the schedule kept changing meanwhile"),
        (status = 422, description = "`invalid_fields` with the first row that fails the page"),
    ),
)]
pub(crate) async fn import(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    LargeJson(request): LargeJson<ImportRequest>,
) -> Result<JsonResponse<ImportBody>, Problem> {
    let lines = request.value.parse()?;
    let result = app.service.import(&admin, &request.write, &request.value.space, &lines).await?;
    Ok(JsonResponse::ok(result, |imported| ImportBody::show(&imported)))
}
