//! Checking in: in the app, or with the desk's code.

use mesto_booking::{
    Command, Instant, Placement,
    bookings::{
        desk_code::DeskCode,
        dry_run::{DeskFilter, DryRun},
    },
    format::{Added, Since},
    gate,
    ids::{BookingId, DeskId},
    query,
    spaces::layout::Desk,
};

use super::{
    booking::Requested,
    channel::Channel,
    placement::{place_on, space_at},
    shown::ShownBooking,
};
use crate::{
    Admin, Caller, Consistency, Failure, Indexed, ReadView, Service, Write,
    meetings::questions::{Asking, GivenAnswers},
    spaces::schedule::Schedule,
};

/// A desk's code, and what is needed if it makes a booking.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScannedCode {
    pub code: DeskCode,
    pub ends_at: Option<Instant>,
    pub answers: GivenAnswers,
}

impl Service {
    /// Says that the user of a booking has come. Administrators say it for everyone.
    ///
    /// # Errors
    /// Fails if the booking is not known to the caller or one cannot check in to it now.
    #[crate::boxed]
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
    /// Fails if the caller is not staff of the booking's space, or the booking is over or more than a day away.
    #[crate::boxed]
    pub async fn record_arrival(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let since = Since;
        let command = Command::RecordArrival { since, booking };
        self.propose_and_show(caller.actor(), write, command).await
    }

    /// Checks the caller in to whichever booking of theirs is at a desk now. A caller who has none, and may book the running slot,
    /// books the desk until `ends_at`, or for the shortest time that the rules allow.
    ///
    /// # Errors
    /// Fails if the code is not the desk's, there is no matching booking, or check-in is not open.
    #[crate::boxed]
    pub async fn check_in_at_desk(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        desk: DeskId,
        scan: &ScannedCode,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let code = scan.code;
        let ends_at = scan.ends_at;
        let place = |view: &ReadView<'_>| place_walk_in(view, caller, desk, ends_at);
        let placed = self.read(Some(caller), Consistency::Linearizable, &place).await?;
        let placed = match placed.value {
            Ok(placed) => placed,
            Err(failure) => return self.first_booking(caller, write, failure).await,
        };
        if let Some(first) = placed {
            let prepare = |view: &ReadView<'_>| {
                let placement = place(view)?.unwrap_or(first);
                let command =
                    |answers| Command::BookAtDesk { since: Since, desk, code, placement, answers };
                let asking =
                    Asking::of(channel, caller, None, placement.space).only_on_pages(view.format);
                let answers =
                    match asking.stored(space_at(view, desk)?.details.questions(), &scan.answers) {
                        // Whoever only checks in has answered before.
                        Err(_) if !view.preview(caller, &command(Added(None))).makes_booking => {
                            Added(None)
                        }
                        answers => answers?,
                    };
                Ok((command(answers), placement.interval))
            };
            let requested = Requested::new(caller, None, desk, false);
            return self.placed(caller, write, channel, requested, prepare).await;
        }
        let command = Command::CheckInAtDesk { desk, code };
        self.propose_and_show(caller.actor(), write, command).await
    }

    /// The times of today until which the caller could book a desk from its running slot on, by this node's state.
    #[crate::boxed]
    pub async fn walk_in_ends(
        &self,
        caller: &Caller,
        desk: DeskId,
    ) -> Result<Vec<Instant>, Failure> {
        let ends = self.read(Some(caller), Consistency::LOCAL, |view| {
            let first = place_walk_in(view, caller, desk, None).ok()??;
            let question = DryRun::new(caller.actor(), None, desk);
            let space = space_at(view, desk).ok()?;
            let filter = DeskFilter::for_question(view.judged(), &question, first.interval);
            let mut filter = filter.ok()?;
            let known = query::desk(view.store, desk)?;
            let slots = Schedule::of(&space).ok()?.slots(first.local.date);
            let ends = slots.iter().map(|slot| slot.interval.ends());
            let passes = |at: &Instant| {
                let placed = place_walk_in(view, caller, desk, Some(*at));
                matches!(placed, Ok(Some(placement)) if filter.passes(&known, &placement))
            };
            Some(ends.filter(passes).collect())
        });
        Ok(ends.await?.value.unwrap_or_default())
    }

    /// A desk and its check-in code. For administrators.
    #[crate::boxed]
    pub async fn desk_code(
        &self,
        admin: &Admin,
        consistency: Consistency,
        desk: DeskId,
    ) -> Result<Indexed<(Desk, DeskCode)>, Failure> {
        let indexed = self.read_as_admin_at(admin, consistency, |view| {
            let desk = query::desk(view.store, desk).ok_or(Failure::NotFound("desk"))?;
            let code = query::desk_code(view.store, desk.id);
            // The secret comes with the first key for access tokens, so with the first who signs in.
            let code = code.ok_or(Failure::NotFound("code before anybody has signed in"))?;
            Ok::<_, Failure>((desk, code))
        });
        indexed.await?.transpose()
    }
}

/// The time from the running slot on, if there is such a slot and the caller may book it at this desk.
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
    let may = gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(view.format)
        && (rules.offers_running_slot() || caller.manages(space.id));
    let Some(slot) = Schedule::of(&space)?.slot_at(view.now).filter(|_| may) else {
        return Ok(None);
    };
    let span = |schedule: &Schedule<'_>| {
        let more = 1..rules.shortest_slots.unwrap_or(1);
        let shortest = || more.fold(slot.ends(), |at, _| schedule.slot_end(at));
        (slot.starts(), ends_at.unwrap_or_else(shortest))
    };
    if ends_at.is_some_and(|at| at <= view.now) {
        return Err(Failure::field("/ends_at", "out_of_range", "that time has passed"));
    }
    place_on(view, desk, span).map(Some)
}
