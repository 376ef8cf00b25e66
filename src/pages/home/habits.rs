//! What a member usually books. Home starts with it, and so do the desk search and the sheet.

use mesto_booking::Interval;
use mesto_booking::model::{Desk, DeskKind, Space};
use mesto_service::use_cases::{AssignedDesk, BookingWithPlace, Day, Listing};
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

/// How used to a space a member is: whether they have a desk there, and how often they have booked.
pub(super) fn use_of(
    space: &Space,
    assigned: &[AssignedDesk],
    recent: &[BookingWithPlace],
) -> (bool, usize) {
    let is_assigned = assigned.iter().any(|own| own.space.id == space.id);
    let bookings = recent.iter().filter(|placed| placed.space.id == space.id);
    (is_assigned, bookings.count())
}

/// The one of these spaces that the visitor is most used to, if they have used any.
pub(crate) async fn usual_space<'a>(
    ctx: &PageContext,
    spaces: &'a [Space],
) -> Result<Option<&'a Space>, Failure> {
    let Some(caller) = ctx.caller() else {
        return Ok(None);
    };
    let assigned = ctx.service().own_desks(caller, Consistency::LOCAL).await?.value;
    let recent = recent_bookings(ctx, caller).await?;

    let habit = |space: &&Space| use_of(space, &assigned, &recent);
    // `max_by_key` takes the last of equals, and Home takes the first.
    Ok(spaces.iter().rev().filter(|space| habit(space) != (false, 0)).max_by_key(habit))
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
