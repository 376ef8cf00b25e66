//! The booking sheet as staff open it for a member.

use axum::{
    body::Body,
    extract::{Path, RawQuery},
    http::Response,
};
use maud::Html;
use mesto_service::shared::ShownBooking;
use mesto_service::{Caller, Failure, Staff};

use super::{
    context::StaffContext,
    layout::{self, Section},
    today,
    undo::{self, StaffAction},
};
use crate::{
    PageResult,
    bookings::sheet::{self, OpenedFrom},
    shared::{context::PageContext, dates, form::Form, layout::Page, links},
};

pub(super) async fn form(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    sheet::open(&staff_ctx.ctx, OpenedFrom::Staff, space, query).await
}

pub(super) async fn create(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    sheet::send(&staff_ctx.ctx, OpenedFrom::Staff, Some(space), form).await
}

pub(crate) fn page(ctx: &PageContext, title: String, main: &Html) -> Page {
    layout::page(ctx, Section::Bookings, title, main)
}

/// Redirects to `back`, or else to Today, with a message that names the person booked for and
/// offers the staff's Undo.
pub(crate) fn booked(
    ctx: &PageContext,
    caller: Caller,
    booked: ShownBooking,
    back: Option<&str>,
) -> Result<Response<Body>, Failure> {
    let details = &booked.details;
    let staff_ctx = StaffContext { ctx: ctx.clone(), caller, staff: Staff::User(caller) };
    let date = dates::local_date(details.booking.interval.starts(), &details.time_zone);
    let today = links::with_query(
        today::PATH,
        [("space", details.booking.space.to_string()), ("date", date.to_string())],
    );

    Ok(undo::flash(&staff_ctx, StaffAction::Book, booked)?.at(ctx, back.unwrap_or(&today), ""))
}
