//! Changing a booking: moving it to another desk or time, editing its details, or both.

use mesto_booking::model::{Answer, Booking, DetailsChange, GuestChange, MoveTo, Person};
use mesto_booking::values::{
    Added, AddedChange, Amount, BookingId, Change, Description, DeskId, Month, SpaceId, Title,
    UserId,
};
use mesto_booking::{Command, Instant, Interval, query, read_after};

use super::agreed_amount::{self, agreeing};
use super::amendment::is_amendment;
use super::booking::visible_booking;
use super::channel::Channel;
use super::placement::{for_move, overriding, place_on, space_at};
use super::proposal::RequestedBooking;
use super::running::{Running, moved_span};
use super::stored_command::{self, ChangeDraft};
use crate::shared::{
    Caller, Consistency, Failure, GivenAnswers, Indexed, ReadView, ShownBooking, Write, boxed,
};
use crate::use_cases::meetings::questions::resolve;
use crate::use_cases::{Asking, Service};

/// A change of a booking's desk or time. Omitted fields keep their values; a new start without an
/// end keeps the length.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Move {
    pub booking: BookingId,
    pub desk: Option<DeskId>,
    pub starts_at: Option<Instant>,
    pub ends_at: Option<Instant>,
    /// Refused if the booking's version differs.
    pub expected_version: Option<u32>,
    /// Whether staff move it even though that breaks rules that they can override.
    pub overrides_rules: bool,
    /// The amount that staff agree from now on. Clearing it gives the usual price.
    pub agreed_amount: Change<Amount>,
}

impl Move {
    /// The change that leaves a booking where it is.
    pub fn none(booking: BookingId, expected_version: Option<u32>) -> Self {
        Self {
            booking,
            desk: None,
            starts_at: None,
            ends_at: None,
            expected_version,
            overrides_rules: false,
            agreed_amount: Change::Keep,
        }
    }

    /// Whether it names neither a desk nor a time.
    fn is_none(&self) -> bool {
        self.desk.is_none() && self.starts_at.is_none() && self.ends_at.is_none()
    }

    /// Whether it names only the desk and the times that the booking has.
    fn repeats(&self, booking: &Booking) -> bool {
        self.desk.is_none_or(|desk| desk == booking.desk)
            && self.starts_at.is_none_or(|at| at == booking.interval.starts())
            && self.ends_at.is_none_or(|at| at == booking.interval.ends())
    }
}

/// A change of a booking's details; `None` or `Keep` leaves one as it is.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DetailsEdit {
    pub title: Change<Title>,
    /// Replaces all answers.
    pub answers: Option<GivenAnswers>,
    /// Replaces all attendees.
    pub attendees: Option<Vec<Person>>,
    pub description: Change<Description>,
    /// Whether the attendees get no email about the new description.
    pub is_silent: bool,
    /// Corrects the guest of an outside customer's booking.
    pub guest: Option<GuestChange>,
}

/// The meaning of a request that names a desk or a time, without the fields that it only repeats.
enum Meaning {
    Move(Box<Booking>),
    Amendment,
    Details,
}

/// A request to change a booking.
struct ChangeRequest<'a> {
    caller: &'a Caller,
    channel: Channel,
    wanted: Move,
    edit: &'a DetailsEdit,
}

impl Service {
    /// Moves a booking, changes its details, or both in one step.
    #[boxed]
    pub async fn change_booking(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        wanted: Move,
        edit: &DetailsEdit,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let request = ChangeRequest { caller, channel, wanted, edit };

        // A request that changes nothing at all is sent as a move to the booking's own place.
        if wanted.is_none() && (*edit != DetailsEdit::default() || !wanted.agreed_amount.is_keep())
        {
            self.edit_details(write, &request).await
        } else {
            self.move_booking(write, &request).await
        }
    }

    /// As [`Self::change_booking`], for a request that also says whose booking it is. Another user
    /// makes it an [amendment](Self::amend_booking), which takes no new details.
    #[boxed]
    pub async fn change_booking_of(
        &self,
        caller: &Caller,
        write: &Write,
        user: UserId,
        wanted: Move,
        edit: &DetailsEdit,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let request = ChangeRequest { caller, channel: Channel::Api, wanted, edit };
        let is_handover = |view: &ReadView<'_>| {
            let booking = visible_booking(view, wanted.booking)?;
            if booking.user != user && !request.repeats_details(view, &booking) {
                let why = "send it without a new title, description, answers and attendees";
                return Err(Failure::field("/user", "conflicting", why));
            }
            Ok(booking.user != user)
        };

        match self.read_own(caller, Consistency::Linearizable, is_handover).await?.value {
            Ok(true) => self.amend_booking(caller, write, wanted, Some(user)).await,
            Ok(false) => self.change_booking(caller, write, Channel::Api, wanted, edit).await,
            Err(failure) => self.replay_booking_or(caller, write, failure).await,
        }
    }

    /// Changes only the details. Nothing is placed, so the schedule plays no part.
    async fn edit_details(
        &self,
        write: &Write,
        request: &ChangeRequest<'_>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let caller = request.caller;
        let prepare = |view: &ReadView<'_>| {
            let booking = visible_booking(view, request.wanted.booking)?;
            request.command(view, &booking, None)
        };
        let command = self.read_own(caller, Consistency::Linearizable, prepare).await?.value;

        let proposed = self.propose_or_replay(caller.actor(), write, command).await?;
        self.show(caller.actor(), proposed).await
    }

    /// Moves the booking, and changes its details in the same command.
    async fn move_booking(
        &self,
        write: &Write,
        request: &ChangeRequest<'_>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let ChangeRequest { caller, channel, wanted, edit } = *request;

        // The views in which the command is prepared have no caller, so this read checks that the
        // caller may see the booking.
        let find = |view: &ReadView<'_>| {
            visible_booking(view, wanted.booking).map(|booking| request.meaning(view, booking))
        };
        let booking = match self.read_own(caller, Consistency::Linearizable, find).await?.value {
            Ok(Meaning::Move(booking)) => booking,
            Ok(Meaning::Amendment) => return self.amend_booking(caller, write, wanted, None).await,
            Ok(Meaning::Details) => return self.edit_details(write, request).await,
            Err(failure) => return self.replay_booking_or(caller, write, failure).await,
        };

        let desk = wanted.desk.unwrap_or(booking.desk);
        let mut requested =
            RequestedBooking::new(caller, Some(booking.user), desk, booking.is_guest());
        requested.dry_run.moving = Some(booking.id);
        requested.attendees = edit.attendees.as_ref().map_or(0, Vec::len);

        let prepare = |view: &ReadView<'_>| request.prepare_move(view, &booking);
        self.propose_and_explain(caller, write, channel, requested, prepare).await
    }
}

impl ChangeRequest<'_> {
    fn meaning(&self, view: &ReadView<'_>, booking: Booking) -> Meaning {
        if is_amendment(view, &booking, &self.wanted) && self.repeats_details(view, &booking) {
            return Meaning::Amendment;
        }

        // The rules refuse every move of such a booking, even one to its own place.
        let is_over = booking.interval.starts() <= view.now && !booking.is_running(view.now);
        if is_over && self.wanted.repeats(&booking) {
            Meaning::Details
        } else {
            Meaning::Move(booking.into())
        }
    }

    /// Whether the edit leaves the details as they are. Any change of them raises the version.
    fn repeats_details(&self, view: &ReadView<'_>, booking: &Booking) -> bool {
        if *self.edit == DetailsEdit::default() {
            return true;
        }

        let details_alone = Self { wanted: Move::none(booking.id, None), ..*self };
        let Ok(command) = details_alone.command(view, booking, None) else { return false };
        let edited = read_after(view.judged(), view.index, self.caller.actor(), command, |store| {
            query::booking(store, booking.id)
        });
        edited.flatten().is_some_and(|edited| edited.version == booking.version)
    }

    /// Builds the command for a move from one view of the state. Also returns the interval in which
    /// an alternative desk would have to be free. `booking` is from the request's first read.
    fn prepare_move(
        &self,
        view: &ReadView<'_>,
        booking: &Booking,
    ) -> Result<(Command, Interval), Failure> {
        let wanted = &self.wanted;

        // Omitted fields come from the booking as this view has it. The command names that
        // version, so it is refused as stale, and prepared again, if the booking changes first.
        let current =
            query::booking(view.store, wanted.booking).ok_or(Failure::NotFound("booking"))?;
        let desk = wanted.desk.unwrap_or(current.desk);
        let placement =
            place_on(view, desk, |schedule| moved_span(view, &current, schedule, wanted))?;
        let placement = for_move(view, &current, desk, placement)?;
        let placement = overriding(placement, wanted.overrides_rules);
        let placement = agreeing(view, placement, wanted.agreed_amount)?;

        // The new desk may have a required question that the booking has not answered.
        if let Some(new_desk) = wanted.desk
            && self.edit.answers.is_none()
            && !self.caller.must_verify
        {
            let asking = self.asking(view, booking, placement.space);
            asking.check_move(view, &view.details(booking, self.caller.actor()), new_desk)?;
        }

        let to = MoveTo { desk: wanted.desk, placement, placed_from: current.version };
        let command = self.command(view, &current, Some(to))?;
        Ok((command, remaining_interval(view, booking, placement.interval)))
    }

    /// Builds the command that applies the edit to `booking`, and moves it if `to` is given.
    fn command(
        &self,
        view: &ReadView<'_>,
        booking: &Booking,
        to: Option<MoveTo>,
    ) -> Result<Command, Failure> {
        if self.edit.guest.is_some() && !booking.has_no_host() {
            let why = "only the guest of an outside customer's booking can be corrected";
            return Err(Failure::field("/guest", "mismatch", why));
        }

        let answers = match &self.edit.answers {
            Some(given) => Some(self.resolve_answers(view, booking, given)?),
            None => None,
        };

        // A move has its amount in its placement.
        let amount = if to.is_some() { Change::Keep } else { self.wanted.agreed_amount };
        agreed_amount::check(view, Month::of(booking.local.date), amount)?;

        let draft = ChangeDraft {
            booking: self.wanted.booking,
            expected_version: self.wanted.expected_version,
            to,
            details: DetailsChange {
                title: self.edit.title.clone(),
                answers,
                attendees: self.edit.attendees.clone(),
                description: AddedChange(self.edit.description.clone()),
                is_silent: Added(self.edit.is_silent.then_some(())),
                guest: Added(self.edit.guest.clone()),
                agreed_amount: AddedChange(amount),
            },
        };
        Ok(stored_command::change(draft))
    }

    /// Checks the given answers against the questions of the desk that the booking will have.
    fn resolve_answers(
        &self,
        view: &ReadView<'_>,
        booking: &Booking,
        given: &GivenAnswers,
    ) -> Result<Vec<Answer>, Failure> {
        let space = space_at(view, self.wanted.desk.unwrap_or(booking.desk))?;
        let questions = space.details.questions();
        let mut answers = resolve(questions, given, self.asking(view, booking, space.id))?;

        // An unchanged answer keeps the label that its question had.
        for stored in view.details(booking, self.caller.actor()).answers {
            let is_same =
                |answer: &&mut Answer| answer.key == stored.key && answer.value == stored.value;
            if questions.iter().any(|question| question.is_answered_by(&stored))
                && let Some(unchanged) = answers.iter_mut().find(is_same)
            {
                *unchanged = stored;
            }
        }

        Ok(answers)
    }

    /// How this request's answers are read. A program may leave out the required ones for a guest.
    fn asking(&self, view: &ReadView<'_>, booking: &Booking, space: SpaceId) -> Asking {
        let asking = Asking::of(self.channel, self.caller, Some(booking.user), space);
        if booking.is_guest() { asking.optional_for_api(view.format) } else { asking }
    }
}

/// The part of its new interval that a booking would spend at another desk. A running booking
/// changes desks with the running slot.
fn remaining_interval(view: &ReadView<'_>, booking: &Booking, new: Interval) -> Interval {
    if let Some(running) = Running::of(view, booking)
        && new.contains(view.now)
        && let Ok(rest) = Interval::new(running.rest_from, new.ends())
    {
        rest
    } else {
        new
    }
}
