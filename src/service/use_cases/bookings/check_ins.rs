//! Checking in: in the app, or with the desk's code.

use mesto_booking::model::{Desk, DeskCode};
use mesto_booking::rules::bookings::dry_run::{DeskFilter, DryRun};
use mesto_booking::values::{Added, BookingId, DeskId, Since, gate};
use mesto_booking::{Command, Instant, Interval, Placement, query};

use super::channel::Channel;
use super::placement::{place_on, space_at};
use super::proposal::RequestedBooking;
use crate::shared::{
    Admin, Caller, Consistency, Failure, GivenAnswers, Indexed, ReadView, Schedule, ShownBooking,
    Write, boxed,
};
use crate::use_cases::{Asking, Service};

/// A desk's code, and what is needed if it makes a booking.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScannedCode {
    pub code: DeskCode,
    pub ends_at: Option<Instant>,
    pub answers: GivenAnswers,
}

impl Service {
    /// Checks in to a booking. Administrators may do so for any user.
    ///
    /// # Errors
    /// Fails if the booking is not known to the caller or one cannot check in to it now.
    #[boxed]
    pub async fn check_in(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = Command::CheckIn { booking };
        self.propose_and_show(caller.actor(), write, command).await
    }

    /// Records an arrival, regardless of the check-in rules.
    ///
    /// # Errors
    /// Fails if the caller is not staff of the booking's space, or the booking is over or more than
    /// a day away.
    #[boxed]
    pub async fn record_arrival(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = Command::RecordArrival { since: Since, booking };
        self.propose_and_show(caller.actor(), write, command).await
    }

    /// Checks the caller in to whichever booking of theirs is at a desk now. A caller who has none,
    /// and may book the running slot, books the desk until `ends_at`, or for the shortest time that
    /// the rules allow.
    ///
    /// # Errors
    /// Fails if the code is not the desk's, there is no matching booking, or check-in is not open.
    #[boxed]
    pub async fn check_in_at_desk(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        desk: DeskId,
        scan: &ScannedCode,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let place = |view: &ReadView<'_>| place_walk_in(view, caller, desk, scan.ends_at);
        let walk_in = match self.read(Some(caller), Consistency::Linearizable, &place).await?.value
        {
            Ok(walk_in) => walk_in,
            Err(failure) => return self.replay_booking_or(caller, write, failure).await,
        };

        // A caller who cannot book the running slot can still check in to a booking that they have.
        let Some(first_placement) = walk_in else {
            let command = Command::CheckInAtDesk { desk, code: scan.code };
            return self.propose_and_show(caller.actor(), write, command).await;
        };

        let requested = RequestedBooking::new(caller, None, desk, false);
        let prepare = |view: &ReadView<'_>| {
            let placement = place(view)?.unwrap_or(first_placement);
            prepare_walk_in(view, caller, channel, desk, scan, placement)
        };
        self.propose_and_explain(caller, write, channel, requested, prepare).await
    }

    /// The times of today until which the caller could book a desk from its running slot on, by
    /// this node's state.
    #[boxed]
    pub async fn walk_in_ends(
        &self,
        caller: &Caller,
        desk: DeskId,
    ) -> Result<Vec<Instant>, Failure> {
        let find_ends = |view: &ReadView<'_>| {
            let shortest = place_walk_in(view, caller, desk, None).ok()??;
            let dry_run = DryRun::new(caller.actor(), None, desk);
            let space = space_at(view, desk).ok()?;
            let mut filter =
                DeskFilter::for_dry_run(view.judged(), &dry_run, shortest.interval).ok()?;
            let stored_desk = query::desk(view.store, desk)?;

            let slots = Schedule::of(&space).ok()?.slots(shortest.local.date);
            let ends = slots.iter().map(|slot| slot.interval.ends());
            let is_bookable_until = |at: &Instant| {
                let placed = place_walk_in(view, caller, desk, Some(*at));
                matches!(placed, Ok(Some(placement)) if filter.passes(&stored_desk, &placement))
            };
            Some(ends.filter(is_bookable_until).collect())
        };

        Ok(self.read(Some(caller), Consistency::LOCAL, find_ends).await?.value.unwrap_or_default())
    }

    /// A desk and its check-in code. For administrators.
    #[boxed]
    pub async fn desk_code(
        &self,
        admin: &Admin,
        consistency: Consistency,
        desk: DeskId,
    ) -> Result<Indexed<(Desk, DeskCode)>, Failure> {
        let find = |view: &ReadView<'_>| {
            let desk = query::desk(view.store, desk).ok_or(Failure::NotFound("desk"))?;

            // The secret of desk codes is made with the first signing key, at the first sign-in.
            let code = query::desk_code(view.store, desk.id)
                .ok_or(Failure::NotFound("code before anybody has signed in"))?;
            Ok((desk, code))
        };
        self.read_as_admin_at(admin, consistency, find).await?.transpose()
    }
}

/// Builds the command that checks the caller in, or books the desk if they have no booking there.
/// Also returns the interval that a new booking would occupy.
fn prepare_walk_in(
    view: &ReadView<'_>,
    caller: &Caller,
    channel: Channel,
    desk: DeskId,
    scan: &ScannedCode,
    placement: Placement,
) -> Result<(Command, Interval), Failure> {
    let command =
        |answers| Command::BookAtDesk { since: Since, desk, code: scan.code, placement, answers };

    let asking = Asking::of(channel, caller, None, placement.space).optional_for_api(view.format);
    let space = space_at(view, desk)?;
    let answers = match asking.stored(space.details.questions(), &scan.answers) {
        // A caller who only checks in answered the questions when they booked.
        Err(_) if !view.preview(caller, &command(Added(None))).makes_booking => Added(None),
        answers => answers?,
    };

    Ok((command(answers), placement.interval))
}

/// Places a booking that starts with the running slot. Returns `None` if the desk does not exist,
/// no slot is running, or the caller may not book it.
fn place_walk_in(
    view: &ReadView<'_>,
    caller: &Caller,
    desk: DeskId,
    ends_at: Option<Instant>,
) -> Result<Option<Placement>, Failure> {
    let Ok(space) = space_at(view, desk) else {
        return Ok(None);
    };

    let rules = &space.details.rules;
    let may_book = gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(view.format)
        && (rules.offers_running_slot() || caller.manages(space.id));
    let Some(slot) = Schedule::of(&space)?.slot_at(view.now) else {
        return Ok(None);
    };
    if !may_book {
        return Ok(None);
    }

    if ends_at.is_some_and(|at| at <= view.now) {
        return Err(Failure::field("/ends_at", "out_of_range", "that time has passed"));
    }

    // Without an end, the booking is as short as the rules allow.
    let span = |schedule: &Schedule<'_>| {
        let further_slots = 1..rules.shortest_slots.unwrap_or(1);
        let earliest_end = || further_slots.fold(slot.ends(), |at, _| schedule.slot_end(at));
        (slot.starts(), ends_at.unwrap_or_else(earliest_end))
    };
    place_on(view, desk, span).map(Some)
}
