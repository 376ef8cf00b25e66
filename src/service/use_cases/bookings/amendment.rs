//! Amending the time, the desk or the person of a booking that is over.

use mesto_booking::model::{Amendment, Booking, StatementCommand};
use mesto_booking::values::{Since, UserId, gate};
use mesto_booking::{Command, Interval, Placement};

use super::agreed_amount::agreeing;
use super::booking::{Move, visible_booking};
use super::placement::{for_move, interval, overriding, place_in, space_at};
use crate::shared::{
    Caller, Consistency, Failure, Indexed, ReadView, Schedule, ShownBooking, Write, boxed,
};
use crate::use_cases::Service;

impl Service {
    /// Gives a booking that is over another time, desk or user. A date of a series or a seat of a
    /// group that gets another user is replaced by a new booking, which is returned.
    ///
    /// # Errors
    /// Fails if the caller is not staff, the booking or its new time is not over, or the desk or
    /// the user had another booking then.
    #[boxed]
    pub async fn amend_booking(
        &self,
        caller: &Caller,
        write: &Write,
        wanted: Move,
        user: Option<UserId>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = |view: &ReadView<'_>| amendment(view, &wanted, user);
        let prepare = || async {
            let command = self.read_own(caller, Consistency::Linearizable, &command).await?.value?;
            Ok((command, ()))
        };
        let proposed = self.propose_by_schedule(caller.actor(), write, prepare).await.decided?;
        self.show(caller.actor(), proposed).await
    }
}

/// Whether staff ask to move a booking from one time that is over to another.
pub(super) fn is_amendment(view: &ReadView<'_>, booking: &Booking, wanted: &Move) -> bool {
    gate::AMENDS_PAST_BOOKINGS.is_enabled(view.format)
        && view.caller.is_some_and(|caller| caller.manages(booking.space))
        && booking.is_amendable(view.now)
        && real_time(booking, wanted).is_ok_and(|time| time.ends() <= view.now)
}

/// When the booking really had its desk. A new start without an end keeps the length.
fn real_time(booking: &Booking, wanted: &Move) -> Result<Interval, Failure> {
    let old = booking.interval;
    let starts = wanted.starts_at.unwrap_or(old.starts());
    interval(starts, wanted.ends_at.unwrap_or(starts.plus_ms(old.length_ms())), "/ends_at")
}

fn amendment(view: &ReadView<'_>, wanted: &Move, user: Option<UserId>) -> Result<Command, Failure> {
    let booking = visible_booking(view, wanted.booking)?;
    let desk = wanted.desk.unwrap_or(booking.desk);
    let time = real_time(&booking, wanted)?;

    let space = space_at(view, desk)?;
    let in_closed_time = wanted.overrides_rules || !booking.overrides().of_closed_time().is_empty();
    let (placement, occupied) = place_visit(view, &Schedule::of(&space)?, time, in_closed_time)?;
    let placement = agreeing(view, placement, wanted.agreed_amount)?;
    let amendment = Amendment {
        booking: booking.id,
        user,
        desk,
        placement: overriding(for_move(view, &booking, desk, placement)?, wanted.overrides_rules),
        occupied,
        placed_from: booking.version,
        expected_version: wanted.expected_version,
    };
    Ok(StatementCommand::Amend { since: Since, amendment }.into())
}

/// Places the whole slots that a visit touches. Also returns its own time, if that is shorter.
pub(super) fn place_visit(
    view: &ReadView<'_>,
    schedule: &Schedule<'_>,
    time: Interval,
    in_closed_time: bool,
) -> Result<(Placement, Option<Interval>), Failure> {
    let (starts, ends) = if in_closed_time {
        schedule.whole_slots_at_any_hour(time)
    } else {
        schedule.whole_slots(time)
    };
    let slots = interval(starts, ends, "/ends_at")?;

    // A visit that still runs keeps its desk to the end of its last slot.
    let occupied_until = if time.ends() <= view.now { time.ends() } else { ends };
    let occupied = interval(time.starts(), occupied_until, "/ends_at")?;
    Ok((place_in(view.format, schedule, slots)?, (occupied != slots).then_some(occupied)))
}
