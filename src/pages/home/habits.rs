//! What a member usually books. Home starts with it, and so do the desk search and the sheet.

use mesto_booking::Interval;
use mesto_booking::model::spaces::layout::{Desk, DeskKind};
use mesto_service::use_cases::bookings::history::Listing;
use mesto_service::use_cases::bookings::my_bookings::BookingWithPlace;
use mesto_service::use_cases::spaces::day::Day;
use mesto_service::{Caller, Consistency, Failure};

use super::seats::Seats;
use crate::shared::context::PageContext;

/// The number of bookings from which a member's habits are told.
const RECENT: usize = 20;

pub(super) fn is_own_desk(placed: &BookingWithPlace) -> bool {
    placed.desk.kind() == DeskKind::Desk && !placed.shown.details.booking.is_guest()
}

/// The newest bookings of a desk for the member's own use. Every page has read something else
/// before, so this node is new enough.
pub(super) async fn recent_bookings(
    ctx: &PageContext,
    caller: &Caller,
) -> Result<Vec<BookingWithPlace>, Failure> {
    let newest = Listing::newest(None, RECENT);
    let listed = ctx.service().bookings_with_places(caller, Consistency::LOCAL, newest).await?;

    let (mut recent, _) = listed.value;
    recent.retain(|placed| is_own_desk(placed) && placed.shown.details.booking.is_active());
    Ok(recent)
}

/// The time that Home offers the visitor on a later day, at one of the desks that are wanted.
/// `None` for today, when a booking starts now, and for those whom Home offers nothing.
pub(crate) async fn usual_time(
    ctx: &PageContext,
    day: &Day,
    is_wanted: impl Fn(&Desk) -> bool,
) -> Result<Option<Interval>, Failure> {
    let Some(caller) = ctx.caller() else {
        return Ok(None);
    };
    if day.date <= day.today {
        return Ok(None);
    }

    let recent = recent_bookings(ctx, caller).await?;
    let Some(seats) = Seats::read(ctx, *caller, day, &recent).await? else {
        return Ok(None);
    };

    let mut desks = std::iter::once(seats.suggested).chain(seats.desks.iter().copied());
    let Some(desk) = desks.find(|desk| is_wanted(desk)) else {
        return Ok(None);
    };
    let hours = seats.hours_at(desk).first().copied();
    Ok(hours.and_then(|hours| seats.time_at(desk, day.date, hours).ok()))
}
