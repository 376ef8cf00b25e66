//! Running bookings: leaving early, and the interval after an extension or a change of desks.

use mesto_booking::{
    Command, Instant, Interval, bookings::booking::Booking, format::Since, gate, ids::BookingId,
    instant::MINUTE_MS,
};

use super::{
    booking::{Move, visible_booking},
    placement::{for_move, place_on, space_at},
    shown::ShownBooking,
};
use crate::{
    Caller, Consistency, Failure, Indexed, ReadView, Service, Write, spaces::schedule::Schedule,
};

/// How a running booking can be changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Running {
    /// The start of the running slot, from which it would be at another desk.
    pub rest_from: Instant,
    /// When it would end if its user left now; `None` in its last slot.
    pub early_end: Option<Instant>,
    /// When it would end with one slot more; `None` if the desk's zone closes, or needs approval.
    pub later_end: Option<Instant>,
}

impl Running {
    /// `None` if the booking is not running, or the cluster cannot change it yet.
    pub(crate) fn of(view: &ReadView<'_>, booking: &Booking) -> Option<Self> {
        if !can_change(view, booking) {
            return None;
        }

        let space = space_at(view, booking.desk).ok()?;
        let schedule = Schedule::of(&space).ok()?;
        let running_slot = schedule.slot_at(view.now);
        let ends = booking.interval.ends();
        let needs_approval = space.details.rules.approval.is_some();

        Some(Self {
            rest_from: running_slot.map_or(booking.interval.starts(), Interval::starts),
            early_end: Some(early_end(&schedule, view.now)).filter(|early| *early < ends),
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
            place_on(view, booking.desk, |_| (booking.interval.starts(), *ends))
                .and_then(|placement| for_move(view, booking, booking.desk, placement))
                .is_ok_and(|placement| {
                    mesto_booking::query::may_extend(view.judged(), booking, &placement)
                })
        };
        Some(Self { later_end: running.later_end.filter(is_allowed), ..running })
    }
}

impl Service {
    /// Ends a running booking with its running slot; doing it again within that slot changes
    /// nothing.
    ///
    /// # Errors
    /// Fails if it is not the caller's or is not running.
    #[crate::boxed]
    pub async fn end_booking(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
        expected_version: Option<u32>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = |view: &ReadView<'_>| -> Result<Command, Failure> {
            let space = space_at(view, visible_booking(view, booking)?.desk)?;
            Ok(Command::EndBooking {
                since: Since,
                booking,
                ends_at: early_end(&Schedule::of(&space)?, view.now),
                expected_version,
            })
        };

        let prepare = || async {
            let command = self.read_own(caller, Consistency::Linearizable, &command).await?.value?;
            Ok((command, ()))
        };
        let proposed = self.propose_by_schedule(caller.actor(), write, prepare).await.decided?;
        self.show(caller.actor(), proposed).await
    }
}

/// Whether the booking is running, and the cluster's format allows changing it then.
fn can_change(view: &ReadView<'_>, booking: &Booking) -> bool {
    gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(view.format) && booking.is_running(view.now)
}

/// The end of the running slot, or of the minute if the hours have changed so that there is none.
fn early_end(schedule: &Schedule<'_>, now: Instant) -> Instant {
    let minute_ends = now.plus_ms(MINUTE_MS - now.as_ms() % MINUTE_MS);
    let slot = schedule.slot_at(now);
    slot.map_or(minute_ends, Interval::ends)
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
    let old = booking.interval;
    let starts = starts_at.unwrap_or(old.starts());

    if can_change(view, booking) && starts <= view.now {
        let changes_desk = to.desk.is_some_and(|desk| desk != booking.desk);
        let ends = ends_at.unwrap_or(old.ends());
        if changes_desk
            && starts == old.starts()
            && let Some(running_slot) = schedule.slot_at(view.now)
        {
            return (running_slot.starts(), ends);
        }
        return (starts, ends);
    }

    let same_length = || starts_at.map_or(old.ends(), |starts| schedule.moved_end(old, starts));
    (starts, ends_at.unwrap_or_else(same_length))
}
