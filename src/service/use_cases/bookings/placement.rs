//! Placement of a requested interval on a desk's schedule, and the field errors that it can cause.

use std::sync::Arc;

use mesto_booking::model::{Booking, Grid, Space};
use mesto_booking::values::{Added, DeskId, gate};
use mesto_booking::{Instant, Interval, Placement, query};

use crate::shared::{Failure, FieldError, ReadView, Schedule};

/// The result of one attempt to place an interval: the placement to propose, or an early failure.
pub(crate) type Placed = Result<Placement, Failure>;

/// Places an interval on a desk's schedule. `span` gives its start and end, which may depend on
/// that schedule.
pub(crate) fn place_on(
    view: &ReadView<'_>,
    desk: DeskId,
    span: impl FnOnce(&Schedule<'_>) -> (Instant, Instant),
) -> Placed {
    let space = space_at(view, desk)?;
    let schedule = Schedule::of(&space)?;
    let (starts_at, ends_at) = span(&schedule);
    let interval = interval(starts_at, ends_at, "/ends_at")?;
    place_in(view.format, &schedule, interval)
}

/// Places a booking at the desk and time that it has, or had. No search has shifted a cancelled
/// booking for new rules of its time zone, so that one returns to its local time.
pub(crate) fn place_own_time(view: &ReadView<'_>, booking: &Booking) -> Placed {
    let may_be_misplaced = booking.cancelled_at.is_some()
        && gate::KEEPS_LOCAL_TIMES.is_enabled(view.format)
        && query::recount(view.store, booking.space).is_none();

    place_on(view, booking.desk, |schedule| {
        let stored = booking.charged();
        let shifted = || schedule.with_local_time(view.format, stored, booking.local);
        let time = may_be_misplaced.then(shifted).flatten().unwrap_or(stored);
        (time.starts(), time.ends())
    })
}

/// The placement of an interval for a command in the active format.
pub(crate) fn place_in(format: u32, schedule: &Schedule<'_>, interval: Interval) -> Placed {
    let mut placement = schedule.place(interval).ok_or_else(beyond_the_calendar)?;
    placement.local = schedule.with_clock_change(format, interval, placement.local);
    Ok(placement)
}

/// A placement with the wish of staff to override the rules, if they have that wish.
pub(crate) fn overriding(placement: Placement, overrides_rules: bool) -> Placement {
    Placement { overrides_rules: Added(overrides_rules.then_some(())), ..placement }
}

/// A desk's space, with the hours and rules of the desk's zone.
pub(crate) fn space_at(view: &ReadView<'_>, desk: DeskId) -> Result<Arc<Space>, Failure> {
    let desk = query::desk(view.store, desk).ok_or(Failure::NotFound("desk"))?;
    query::space_at_desk(view.store, &desk).ok_or(Failure::NotFound("space"))
}

/// The placement of a booking that moves to `desk`. A booking that was made on an earlier grid may
/// keep its time at any desk of its space that is open then, and at its own desk only the time that
/// it adds must fit the schedule.
pub(crate) fn for_move(
    view: &ReadView<'_>,
    booking: &Booking,
    desk: DeskId,
    mut placement: Placement,
) -> Placed {
    // At its own desk, only the time that the booking adds must fit.
    let stays = desk == booking.desk && placement.interval.overlaps(booking.interval);
    if stays
        && placement.grid.is_err()
        && gate::JUDGES_CHANGES_ON_WHAT_THEY_ADD.is_enabled(view.format)
    {
        let space = space_at(view, desk)?;
        if let Some(grid) = grid_of_change(&Schedule::of(&space)?, booking, placement.interval) {
            placement.grid = Ok(grid);
        }
    }

    // A booking from an earlier grid keeps its slots at any desk that is open at its time.
    let keeps_time = placement.interval == booking.charged() && placement.space == booking.space;
    if keeps_time && placement.grid.is_err() {
        let old = space_at(view, booking.desk)?;
        let new = space_at(view, desk)?;
        let at_old_desk = Schedule::of(&old)?.place(booking.charged());
        if at_old_desk.is_some_and(|old| old.grid.is_err())
            && Schedule::of(&new)?.is_open_throughout(booking.charged())
        {
            placement.grid = Ok(Grid { slots: booking.slots });
        }
    }

    Ok(placement)
}

/// The slots of a booking with a new start or end, if those are edges of slots and the space is
/// open in the time that it adds. The time that it keeps may lie in a closure, outside the hours or
/// on an earlier grid.
fn grid_of_change(schedule: &Schedule<'_>, booking: &Booking, new: Interval) -> Option<Grid> {
    let old = booking.charged();

    // The booking keeps the slot length with which it was made.
    let own_slot_ms = old.length_ms() / u64::from(booking.slots.max(1));
    let is_own_edge = |at: Instant| {
        at == old.ends()
            || (old.contains(at) && at.ms_since(old.starts()).is_multiple_of(own_slot_ms))
    };
    let is_edge = |at| is_own_edge(at) || schedule.is_slot_edge(at);

    let added = new.without(old).into_iter().flatten();
    if !is_edge(new.starts())
        || !is_edge(new.ends())
        || !added.clone().all(|part| schedule.is_open_throughout(part))
    {
        return None;
    }

    let kept_slots = new.intersection(old)?.length_ms().div_ceil(own_slot_ms);
    let added_slots: u64 = added.map(|part| part.length_ms().div_ceil(schedule.slot_ms())).sum();
    let slots = u16::try_from(kept_slots + added_slots).ok()?;
    Some(Grid { slots })
}

/// Makes an interval. If it is invalid, the error names the field at `pointer`.
pub(crate) fn interval(
    starts_at: Instant,
    ends_at: Instant,
    pointer: &str,
) -> Result<Interval, Failure> {
    Interval::new(starts_at, ends_at)
        .map_err(|error| Failure::field(pointer, "out_of_range", error.to_string()))
}

pub(crate) fn beyond_the_calendar() -> Failure {
    Failure::field("/starts_at", "out_of_range", "that is beyond the calendar")
}

/// Points the field errors of a failure at one item of a list in the body.
pub(crate) fn in_list(failure: Failure, list: &str, number: usize) -> Failure {
    match failure {
        Failure::Fields(errors) => Failure::Fields(
            errors
                .into_iter()
                .map(|error| FieldError {
                    pointer: format!("{list}/{number}{}", error.pointer),
                    ..error
                })
                .collect(),
        ),
        other => other,
    }
}
