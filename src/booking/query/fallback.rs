//! The fallback of a waitlist entry: another booking that its user has at that time.
//!
//! A person has one desk at a time, so a fallback keeps its user from the desk that they wait for.
//! If the entry says so, and nothing is lost by it, the fallback moves there. Otherwise the user is
//! told that the desk is free, and decides.

use crate::model::{Booking, DeskKind, Wait};
use crate::rules::bookings::judge::{cancel_notice_minutes, is_too_late_to_cancel};
use crate::store::{View, keys};
use crate::values::{Interval, gate};

/// The fate of a fallback when a desk becomes free.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fallback {
    Moves,
    Stays,
}

/// Returns `None` if the entry's user has no other booking at that time.
pub fn fallback(view: View<'_>, wait: &Wait) -> Option<Fallback> {
    let kind = wait.wanted.kind();
    fallback_of(view, wait, kind)?;
    let moves = fallback_to_move(view, wait, kind).is_some();
    Some(if moves { Fallback::Moves } else { Fallback::Stays })
}

/// The user's first booking of this kind within the time that an entry still waits for.
pub(crate) fn fallback_of(view: View<'_>, wait: &Wait, kind: DeskKind) -> Option<Booking> {
    if !gate::KNOWS_FALLBACKS.is_enabled(view.format) {
        return None;
    }

    let wanted = wait.placements.interval();
    let to_come = Interval::new(wanted.starts().max(view.now), wanted.ends()).ok()?;
    let stay = to_come.days().find_map(|day| {
        keys::user_timetable::get(view.store, wait.user, kind, day).overlapping(to_come).next()
    })?;
    keys::BOOKING.get(view.store, stay.booking)
}

/// The fallback that is to move to a desk of this kind.
pub(crate) fn fallback_to_move(view: View<'_>, wait: &Wait, kind: DeskKind) -> Option<Booking> {
    wait.moves_booking.get()?;
    let fallback = fallback_of(view, wait, kind)?;
    let wanted = wait.placements.interval();

    // Its user must lose no time, and get none that they wanted to confirm or could not cancel.
    let notice_minutes = cancel_notice_minutes(view.store, &fallback);
    let may_grow = !wait.hold && !is_too_late_to_cancel(notice_minutes, wanted.starts(), view.now);
    let has_right_time = wanted.starts() > view.now
        && wanted.covers(fallback.interval)
        && (may_grow || wanted == fallback.interval);
    // Other people depend on a seat of a group, a date of a series, and a request.
    let stands_alone = fallback.group.is_none()
        && fallback.series.is_none()
        && fallback.hold.is_none()
        && !fallback.is_pending();
    // A booking that moves keeps its own texts and answers, so those of the entry would be lost.
    let has_no_texts =
        wait.has_details.is_none() && keys::WAIT_ANSWERS.get(view.store, wait.id).is_none();

    let may_move = fallback.space == wait.space
        && has_right_time
        && stands_alone
        && has_no_texts
        && !fulfils(view, &fallback, wait);
    may_move.then_some(fallback)
}

/// Whether the user has booked one of an entry's desks for the rest of its time.
pub(crate) fn has_wanted_desk(view: View<'_>, wait: &Wait) -> bool {
    let fallback = fallback_of(view, wait, wait.wanted.kind());
    fallback.is_some_and(|booking| booking.hold.is_none() && fulfils(view, &booking, wait))
}

pub(crate) fn fulfils(view: View<'_>, booking: &Booking, wait: &Wait) -> bool {
    let wanted = wait.placements.interval();
    booking.interval.starts() <= wanted.starts().max(view.now)
        && booking.interval.ends() >= wanted.ends()
        && keys::DESK.get(view.store, booking.desk).is_some_and(|desk| wait.wanted.takes(&desk))
}
