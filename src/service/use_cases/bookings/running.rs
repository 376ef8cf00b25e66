//! Running bookings: leaving early, and the interval after an extension or a change of desks.

use mesto_booking::model::Booking;
use mesto_booking::rules::bookings::judge::charged_after_leaving;
use mesto_booking::values::{Added, BookingId, MINUTE_MS, Since, gate};
use mesto_booking::{Command, Instant, Interval};

use super::booking::{Move, visible_booking};
use super::placement::{for_move, place_on, space_at};
use crate::shared::{
    Caller, Consistency, Failure, Indexed, ReadView, Schedule, ShownBooking, Write, boxed,
};
use crate::use_cases::Service;

/// How a running booking can be changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Running {
    /// The start of the running slot, from which it would be at another desk.
    pub rest_from: Instant,
    /// What leaving now would do; `None` if it would change nothing.
    pub early_end: Option<EarlyEnd>,
    /// When it would end with one slot more; `None` if the desk's zone closes, or needs approval.
    pub later_end: Option<Instant>,
}

/// The result of leaving early.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EarlyEnd {
    pub charged_until: Instant,
    /// Whether the desk is free now. If not, it stays booked for as long as it is charged.
    pub is_at_once: bool,
    /// Whether members may book the rest of the running slot. The waitlist and staff always may.
    pub is_rest_bookable: bool,
}

impl EarlyEnd {
    fn of(schedule: &Schedule<'_>, booking: &Booking, now: Instant, is_at_once: bool) -> Self {
        // If the hours have changed so that no slot is running, the minute takes its place.
        let minute_starts = now.minus_ms(now.as_ms() % MINUTE_MS);
        let slot = schedule.slot_of_booking(booking, now);
        let slot_ends = slot.map_or(minute_starts.plus_ms(MINUTE_MS), Interval::ends);

        // A booking that ends in the first minute of a later slot does not touch that slot.
        let is_between_slots = slot.is_some_and(|slot| slot.starts() == minute_starts)
            && booking.interval.starts() < minute_starts;
        let charged_until = if is_at_once && is_between_slots { minute_starts } else { slot_ends };
        Self { charged_until, is_at_once, is_rest_bookable: true }
    }
}

impl Running {
    /// `None` if the booking is not running, or the cluster cannot change it yet.
    pub(crate) fn of(view: &ReadView<'_>, booking: &Booking) -> Option<Self> {
        // An offer from the waitlist is confirmed or declined first.
        if !can_change(view, booking) || booking.hold.is_some() {
            return None;
        }

        let space = space_at(view, booking.desk).ok()?;
        let schedule = Schedule::of(&space).ok()?;
        let running_slot = schedule.slot_of_booking(booking, view.now);
        let ends = booking.interval.ends();
        let needs_approval = space.details.rules.approval.is_some();

        let is_at_once = gate::ENDS_WITHIN_SLOTS.is_enabled(view.format);
        let mut early_end = EarlyEnd::of(&schedule, booking, view.now, is_at_once);
        early_end.charged_until = early_end.charged_until.min(ends);
        let gives_slots_back = early_end.charged_until < ends;
        if !view.caller.is_some_and(|caller| caller.manages(booking.space)) {
            let within_deadline = charged_after_leaving(view.judged(), booking);
            early_end.charged_until =
                within_deadline.into_iter().fold(early_end.charged_until, Instant::max);
        }
        early_end.is_rest_bookable = space.details.rules.book_running_slot.get() == Some(true);
        let gives_time_back = is_at_once || gives_slots_back;

        Some(Self {
            rest_from: running_slot.map_or(booking.charged().starts(), Interval::starts),
            early_end: gives_time_back.then_some(early_end),
            later_end: if needs_approval {
                None
            } else {
                schedule.slot_at(ends).map(Interval::ends)
            },
        })
    }

    /// As [`Self::of`], without a later end that would be refused.
    pub(super) fn offered(view: &ReadView<'_>, booking: &Booking) -> Option<Self> {
        let running = Self::of(view, booking)?;
        let is_allowed = |ends: &Instant| {
            place_on(view, booking.desk, |_| (booking.charged().starts(), *ends))
                .and_then(|placement| for_move(view, booking, booking.desk, placement))
                .is_ok_and(|placement| {
                    mesto_booking::query::may_extend(view.judged(), booking, &placement)
                })
        };
        Some(Self { later_end: running.later_end.filter(is_allowed), ..running })
    }
}

impl Service {
    /// Ends a running booking, at once or with its running slot. Either way that slot is charged.
    ///
    /// # Errors
    /// Fails if it is not the caller's or is not running.
    #[boxed]
    pub async fn end_booking(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
        at_once: bool,
        expected_version: Option<u32>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = |view: &ReadView<'_>| {
            end_command(view, &visible_booking(view, booking)?, at_once, expected_version)
        };

        let prepare = || async {
            let command = self.read_own(caller, Consistency::Linearizable, &command).await?.value?;
            Ok((command, ()))
        };
        let proposed = self.propose_by_schedule(caller.actor(), write, prepare).await.decided?;
        self.show(caller.actor(), proposed).await
    }
}

pub(super) fn end_command(
    view: &ReadView<'_>,
    booking: &Booking,
    at_once: bool,
    expected_version: Option<u32>,
) -> Result<Command, Failure> {
    let space = space_at(view, booking.desk)?;
    let end = EarlyEnd::of(&Schedule::of(&space)?, booking, view.now, at_once);
    Ok(Command::EndBooking {
        since: Since,
        booking: booking.id,
        ends_at: end.charged_until,
        expected_version,
        at_once: Added(at_once.then_some(())),
    })
}

/// Whether the booking is running, and the cluster's format allows changing it then.
fn can_change(view: &ReadView<'_>, booking: &Booking) -> bool {
    gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(view.format) && booking.is_running(view.now)
}

/// The start and end of a moved booking, by its new desk's schedule. Omitted values stay, and a new
/// start without an end keeps the length. A running booking keeps its end instead, and starts at
/// another desk with the running slot.
pub(super) fn moved_span(
    view: &ReadView<'_>,
    booking: &Booking,
    schedule: &Schedule<'_>,
    to: &Move,
) -> (Instant, Instant) {
    let Move { starts_at, ends_at, .. } = *to;
    let old = booking.charged();

    // A client may send back a start within the first slot, as it was shown.
    let is_own_start = |at: &Instant| (old.starts()..=booking.interval.starts()).contains(at);
    let starts_at = starts_at.map(|at| if is_own_start(&at) { old.starts() } else { at });
    let starts = starts_at.unwrap_or(old.starts());
    // The same goes for the end of a booking that was ended at once.
    let ends_at = ends_at.map(|at| if at == booking.interval.ends() { old.ends() } else { at });

    if can_change(view, booking) && starts <= view.now {
        let changes_desk = to.desk.is_some_and(|desk| desk != booking.desk);
        let ends = ends_at.unwrap_or(old.ends());
        if changes_desk
            && starts == old.starts()
            && let Some(running_slot) = schedule.slot_of_booking(booking, view.now)
        {
            return (running_slot.starts(), ends);
        }
        return (starts, ends);
    }

    let same_length = || starts_at.map_or(old.ends(), |starts| schedule.moved_end(old, starts));
    (starts, ends_at.unwrap_or_else(same_length))
}
