//! Single bookings: creating, cancelling and reading one.
//!
//! [`Service::book`] shows the shape of a use case that books. It decides nothing itself: it turns
//! the request into a command, and the state machine says whether the desk can be booked. Each step
//! has a module of its own:
//!
//! | module | step |
//! |---|---|
//! | `placement` | matches the requested time to the slots of the desk's schedule |
//! | `stored_command` | chooses the command that goes into the log |
//! | `proposal` | proposes that command, and shows the booking that results |
//! | `alternatives` | adds other desks to a refusal |
//!
//! The `change` module moves and edits a booking by the same steps.

use mesto_booking::model::{Booking, NewInfo};
use mesto_booking::values::{Amount, BookingId, Change, DeskId, Notice, UserId, gate};
use mesto_booking::{Command, Instant, Interval, query};

use super::agreed_amount::agreeing;
pub use super::change::{DetailsEdit, Move};
use super::channel::Channel;
use super::placement::{interval, overriding, place_in, space_at};
use super::proposal::RequestedBooking;
pub(super) use super::proposal::forbidden_first;
use super::stored_command::{self, BookingDraft};
use crate::shared::{
    Caller, Consistency, Failure, GivenAnswers, Indexed, ReadView, Schedule, ShownBooking, Write,
    boxed,
};
use crate::use_cases::{Asking, Service};

/// The user, desk and time of a new booking.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NewBooking {
    /// The user to act for, if not the caller.
    pub user: Option<UserId>,
    pub desk: DeskId,
    pub starts_at: Instant,
    /// Until when; one slot if left out.
    pub ends_at: Option<Instant>,
}

/// The texts and people of a new booking.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NewDetails {
    /// The title, guest, attendees and description. Its own `answers` are ignored.
    pub info: NewInfo,
    /// The answers as the request gives them, not yet checked against the desk's questions.
    pub answers: GivenAnswers,
    pub exception: Option<StaffException>,
    /// Whether staff book it even though it breaks rules that they can override.
    pub overrides_rules: bool,
    /// The amount that staff have agreed, in place of the price.
    pub agreed_amount: Option<Amount>,
}

/// A booking that only staff can make.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StaffException {
    /// It may go beyond an allowance that permits no overage.
    Overage,
    /// It records a visit that has begun, with overage if need be.
    Visit,
}

impl Service {
    /// Books a desk.
    ///
    /// # Errors
    /// Fails if the desk does not exist, the time or an answer is invalid, or a booking rule
    /// refuses it.
    #[boxed]
    pub async fn book(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        wanted: NewBooking,
        details: &NewDetails,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        // If the desk is taken, the refusal offers other desks that would suit this request.
        let for_guest = details.info.guest.is_some();
        let mut requested = RequestedBooking::new(caller, wanted.user, wanted.desk, for_guest);
        requested.attendees = details.info.attendees.as_ref().map_or(0, Vec::len);

        // This is a closure because the command is prepared again if this node's state turns out
        // to be too old.
        let prepare = |view: &ReadView<'_>| prepare_booking(view, caller, channel, wanted, details);
        self.propose_and_explain(caller, write, channel, requested, prepare).await
    }

    /// Cancels a booking; cancelling it twice changes nothing.
    ///
    /// # Errors
    /// Fails if it is not the caller's or has started.
    #[boxed]
    pub async fn cancel(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
        expected_version: Option<u32>,
        reason: Option<Notice>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = stored_command::cancel(booking, expected_version, reason);
        self.propose_and_show(caller.actor(), write, command).await
    }

    /// Returns a booking. A member sees their own, a front desk those of its space, and an
    /// administrator all.
    ///
    /// # Errors
    /// Fails if the booking does not exist or the caller may not see it.
    #[boxed]
    pub async fn booking(
        &self,
        caller: &Caller,
        consistency: Consistency,
        booking: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let show = |view: &ReadView<'_>| {
            let booking = visible_booking(view, booking)?;
            Ok(view.show(&booking, caller.actor()))
        };
        self.read_own(caller, consistency, show).await?.transpose()
    }
}

/// Builds the command for a new booking from one view of the state. Also returns the interval that
/// it would occupy.
fn prepare_booking(
    view: &ReadView<'_>,
    caller: &Caller,
    channel: Channel,
    wanted: NewBooking,
    details: &NewDetails,
) -> Result<(Command, Interval), Failure> {
    // Find the place. The state machine has no time-zone data, so the time is matched to the
    // space's local slots here, and the command carries the result.
    let space = space_at(view, wanted.desk)?;
    let schedule = Schedule::of(&space)?;
    let ends_at = wanted.ends_at.unwrap_or_else(|| schedule.slot_end(wanted.starts_at));
    let interval = interval(wanted.starts_at, ends_at, "/ends_at")?;
    let is_visit = details.exception == Some(StaffException::Visit);
    let (placement, occupied) = if is_visit && gate::AMENDS_PAST_BOOKINGS.is_enabled(view.format) {
        super::amendment::place_visit(view, &schedule, interval, details.overrides_rules)?
    } else {
        (place_in(view.format, &schedule, interval)?, None)
    };
    let placement = agreeing(view, placement, Change::set_or_keep(details.agreed_amount))?;

    // Resolve the answers against the desk's questions. A program that books for a guest may leave
    // out the required ones.
    let mut asking = Asking::of(channel, caller, wanted.user, space.id);
    if details.info.guest.is_some() {
        asking = asking.optional_for_api(view.format);
    }
    let answers = asking.stored(space.details.questions(), &details.answers)?;

    // Build a draft, which says what is wanted and nothing about how it is stored.
    let draft = BookingDraft {
        for_user: wanted.user,
        desk: wanted.desk,
        placement: overriding(placement, details.overrides_rules),
        occupied,
        info: NewInfo { answers, ..details.info.clone() },
        exception: details.exception,
    };

    Ok((stored_command::create(draft), placement.interval))
}

/// Returns a booking if it is the viewer's own, or in a space that they manage. Any other is
/// reported as not found, so that the viewer does not learn that it exists.
pub(super) fn visible_booking(view: &ReadView<'_>, id: BookingId) -> Result<Booking, Failure> {
    if let Some(booking) = query::booking(view.store, id)
        && let Some(caller) = view.caller
        && (booking.user == caller.user || caller.manages(booking.space))
    {
        Ok(booking)
    } else {
        Err(Failure::NotFound("booking"))
    }
}
