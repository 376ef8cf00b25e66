//! The time that the desk search shows.
//!
//! It is the one in the URL as far as it is still ahead, or else the member's usual one, or else
//! the next one at which the visitor has no desk yet.

use mesto_booking::Interval;
use mesto_booking::model::{Desk, DeskKind};
use mesto_service::Failure;
use mesto_service::shared::Slot;
use mesto_service::use_cases::Cell;

use super::{DayParams, DayView, TimeRange};
use crate::home::habits;

/// `booked` are the times of the visitor's own bookings. Returns `None` on a day without slots.
pub(super) async fn likely_time(
    view: &DayView<'_>,
    booked: &[Interval],
) -> Result<Option<TimeRange>, Failure> {
    let usual = usual_time(view).await?;
    let unbooked = usual.filter(|usual| !booked.iter().any(|own| own.overlaps(*usual)));
    Ok(unbooked.map(TimeRange::from).or_else(|| asked_or_next(view, booked)))
}

/// The member's usual time at a desk of this hall, if the URL leaves the time open.
async fn usual_time(view: &DayView<'_>) -> Result<Option<Interval>, Failure> {
    let params = view.params;
    let names_time =
        params.from.is_some() || params.to.is_some() || params.end_day > 0 || params.all_day;
    if names_time || view.moving.is_some() || view.kind() != DeskKind::Desk {
        return Ok(None);
    }

    let hall = view.hall().map(|hall| hall.id);
    let zone = params.zone.as_deref();
    let is_shown = |desk: &Desk| {
        let is_in_zone = |wanted| desk.zone.is_some_and(|own| own.to_string() == wanted);
        Some(desk.hall) == hall && zone.is_none_or(is_in_zone)
    };
    habits::usual_time(view.ctx, view.day, is_shown).await
}

fn asked_or_next(view: &DayView<'_>, booked: &[Interval]) -> Option<TimeRange> {
    let DayView { day, params, .. } = *view;
    let asked = TimeRange::of(params, day)?;

    // A booking that is being changed may keep a time that has begun.
    let is_running = view.moving.is_some_and(|moving| moving.running.is_some());
    if is_running || params.unchanged(day).is_some() {
        return Some(asked);
    }

    let ahead = || {
        let slots = day.first_slots().iter();
        slots.filter(|slot| slot.interval.starts() >= asked.from && !is_over(view, slot))
    };
    let Some(first) = ahead().next() else {
        return Some(asked);
    };
    let from = first.interval.starts();

    let names_end = params.to.is_some() || params.end_day > 0;
    if from == asked.from && (names_end || params.from.is_some()) {
        return Some(asked);
    }

    // A time that has begun keeps its end, if enough is left for a booking.
    let least_slots = u64::from(day.space.details.rules.shortest_slots.unwrap_or(1));
    if names_end && asked.to.ms_since(from) >= least_slots * first.interval.length_ms() {
        return Some(TimeRange { from, to: asked.to });
    }

    if !params.all_day
        && let Some(time) = TimeRange::first_beside(day, ahead(), booked)
    {
        return Some(time);
    }
    let rest = DayParams { from: Some(first.local_minute), to: None, end_day: 0, ..params.clone() };
    TimeRange::of(&rest, day)
}

/// Whether it is too late to book a slot at the desks that are looked for. Other zones may still
/// take it, with less notice.
pub(super) fn is_over(view: &DayView<'_>, slot: &Slot) -> bool {
    if !view.day.is_bookable(slot) {
        return true;
    }
    let Ok(column) = view.day.slots.binary_search(slot) else {
        return false;
    };

    let kind = view.kind();
    let has = |wanted: Cell| {
        view.desks().any(|(desk, cells)| cells[column] == wanted && desk.kind() == kind)
    };
    !has(Cell::Free) && has(Cell::Over)
}
