//! Placement of a requested interval on a desk's schedule, and the field errors that it can cause.

use mesto_booking::{Instant, Interval, Placement, ids::DeskId, query};

use crate::{Failure, ReadView, failure::FieldError, spaces::schedule::Schedule};

/// One try to place an interval: either what to propose, or what is wrong already.
pub(crate) type Placed = Result<Placement, Failure>;

pub(crate) fn place_on(
    view: &ReadView<'_>,
    desk: DeskId,
    span: impl FnOnce(&Schedule<'_>) -> (Instant, Instant),
) -> Placed {
    let desk = query::desk(view.store, desk).ok_or(Failure::NotFound("desk"))?;
    let space = query::space(view.store, desk.space).ok_or(Failure::NotFound("space"))?;
    let space = space.for_zone(query::zone_rules(view.store, &desk).as_ref());
    let schedule = Schedule::of(&space)?;
    let (starts_at, ends_at) = span(&schedule);
    let interval = interval(starts_at, ends_at, "/ends_at")?;
    schedule.place(interval).ok_or_else(beyond_the_calendar)
}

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

/// The failure of one item of a list in the body.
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
