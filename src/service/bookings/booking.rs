//! Single bookings: creating, moving, cancelling and reading.
//!
//! The local-time data of a booking is computed here from this node's schedule, and sent with the schedule's revision. If the
//! state machine finds that revision stale, this node catches up to the index of the refusal, recomputes, and proposes again
//! under the same key. The state machine does not store that refusal under the key, so the second attempt takes effect.
//!
//! A retry may arrive when the interval can no longer be placed, because the booking has moved or the schedule has changed. It
//! still gets the first reply: see `Service::replay_or`.

use std::collections::BTreeSet;

use mesto_booking::{
    Command, Instant, Interval, Placement, Refusal,
    accounts::account::Role,
    bookings::{booking::Booking, dry_run::DryRun, info::NewInfo},
    command::MoveTo,
    format::{Added, Since},
    ids::{BookingId, DeskId, SpaceId, UserId},
    meetings::{DetailsChange, MeetingCommand, attendee::Person, question::Answer},
    query,
    statements::StatementCommand,
    text::{Notice, Title},
};

use super::{
    channel::Channel,
    placement::{for_move, place_on, space_at},
    running::{Running, moved_span},
    shown::ShownBooking,
};
use crate::{
    Caller, Consistency, Failure, Indexed, ReadView, Refused, Service, Write,
    failure::unexpected,
    meetings::questions::{Asking, GivenAnswers, resolve},
    write::Scheduled,
};

/// A booking to be made.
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
    /// Without the answers.
    pub info: NewInfo,
    pub answers: GivenAnswers,
    pub exception: Option<StaffException>,
}

/// A booking that only staff can make.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StaffException {
    /// It may go beyond an allowance that permits no overage.
    Overage,
    /// It records a visit that has begun, with overage if need be.
    Visit,
}

/// A change of a booking. Omitted fields keep their values; a new start without an end keeps the length.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Move {
    pub booking: BookingId,
    pub desk: Option<DeskId>,
    pub starts_at: Option<Instant>,
    pub ends_at: Option<Instant>,
    /// Only if it still has this version.
    pub expected_version: Option<u32>,
}

impl Move {
    /// The change that leaves a booking where it is.
    #[must_use]
    pub fn none(booking: BookingId, expected_version: Option<u32>) -> Self {
        Self { booking, desk: None, starts_at: None, ends_at: None, expected_version }
    }
}

/// A change of a booking's details; `None` leaves one as it is.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DetailsEdit {
    /// `Some(None)` removes the title.
    pub title: Option<Option<Title>>,
    /// All answers from now on.
    pub answers: Option<GivenAnswers>,
    /// All attendees from now on.
    pub attendees: Option<Vec<Person>>,
    pub description: Option<Option<mesto_booking::text::Description>>,
}

/// A requested booking, as far as a refusal's alternatives depend on it.
#[derive(Debug, Clone, Copy)]
pub(super) struct Requested {
    pub(super) user: UserId,
    pub(super) question: DryRun,
    pub(super) attendees: usize,
}

impl Requested {
    /// A new booking. `user` defaults to the caller.
    pub(super) fn new(
        caller: &Caller,
        user: Option<UserId>,
        desk: DeskId,
        for_guest: bool,
    ) -> Self {
        Self {
            user: user.unwrap_or(caller.user),
            question: DryRun { for_guest, ..DryRun::new(caller.actor(), user, desk) },
            attendees: 0,
        }
    }
}

impl Service {
    /// Books a desk.
    #[crate::boxed]
    pub async fn book(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        wanted: NewBooking,
        NewDetails { info, answers, exception }: &NewDetails,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let prepare = |view: &ReadView<'_>| {
            let for_user = wanted.user;
            let desk = wanted.desk;
            let mut stored = Ok(Added(None));
            let placement = place_on(view, desk, |schedule| {
                let space = schedule.space();
                let mut asking = Asking::of(channel, caller, for_user, space.id);
                if info.guest.is_some() {
                    asking = asking.only_on_pages(view.format);
                }
                stored = asking.stored(space.details.questions(), answers);
                let slot_end = || schedule.slot_end(wanted.starts_at);
                (wanted.starts_at, wanted.ends_at.unwrap_or_else(slot_end))
            })?;
            let info = NewInfo { answers: stored?, ..info.clone() };
            let command = if let Some(exception) = *exception {
                let is_visit = exception == StaffException::Visit;
                let info = Some(info).filter(|it| *it != NewInfo::default());
                StatementCommand::Book { is_visit, for_user, desk, placement, info }.into()
            } else if info == NewInfo::default() {
                Command::CreateBooking { for_user, desk, placement }
            } else {
                Command::CreateBookingWithInfo { since: Since, for_user, desk, placement, info }
            };
            Ok((command, placement.interval))
        };
        let mut requested = Requested::new(caller, wanted.user, wanted.desk, info.guest.is_some());
        requested.attendees = info.attendees.as_ref().map_or(0, Vec::len);
        self.placed(caller, write, channel, requested, prepare).await
    }

    /// Moves a booking, changes its details, or both in one step.
    #[crate::boxed]
    pub async fn change_booking(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        wanted: Move,
        edit: &DetailsEdit,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let change = BookingChange { caller, channel, wanted, edit };
        if (None, None, None) == (wanted.desk, wanted.starts_at, wanted.ends_at)
            && *edit != DetailsEdit::default()
        {
            let command = self.read_own(caller, Consistency::Linearizable, |view| {
                own(view, wanted.booking)?;
                change.command(view, None)?.ok_or_else(unexpected)
            });
            let proposed =
                self.propose_or_replay(caller.actor(), write, command.await?.value).await?;
            return self.show(caller.actor(), proposed).await;
        }
        let found =
            self.read_own(caller, Consistency::Linearizable, |view| own(view, wanted.booking));
        let booking = match found.await?.value {
            Ok(booking) => booking,
            Err(failure) => return self.first_booking(caller, write, failure).await,
        };
        let desk = wanted.desk.unwrap_or(booking.desk);
        let mut requested = Requested::new(caller, Some(booking.user), desk, booking.is_guest());
        requested.question.moving = Some(booking.id);
        requested.attendees = edit.attendees.as_ref().map_or(0, Vec::len);
        let prepare = |view: &ReadView<'_>| {
            let (placement, version) = place_moved(view, &wanted)?;
            let to = MoveTo { desk: wanted.desk, placement, placed_from: version };
            if let Some(desk) =
                wanted.desk.filter(|_| edit.answers.is_none() && !caller.is_stranger)
            {
                let asking = change.asking(view, &booking, placement.space);
                asking.check_move(view, &view.details(&booking, caller.actor()), desk)?;
            }
            let command = change.command(view, Some(to))?.unwrap_or(Command::MoveBooking {
                booking: wanted.booking,
                desk: wanted.desk,
                placement,
                expected_version: wanted.expected_version,
                placed_from: Some(version),
            });
            // A running booking would have another desk from the running slot on.
            let rest = Running::of(view, &booking)
                .filter(|_| placement.interval.contains(view.now))
                .and_then(|it| Interval::new(it.rest_from, placement.interval.ends()).ok());
            Ok((command, rest.unwrap_or(placement.interval)))
        };
        self.placed(caller, write, channel, requested, prepare).await
    }

    /// Cancels a booking; cancelling it twice changes nothing.
    ///
    /// # Errors
    /// Fails if it is not the caller's or has started.
    #[crate::boxed]
    pub async fn cancel(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
        expected_version: Option<u32>,
        reason: Option<Notice>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = match reason {
            None => Command::CancelBooking { booking, expected_version },
            Some(reason) => {
                Command::CancelBookingWithReason { since: Since, booking, expected_version, reason }
            }
        };
        self.propose_and_show(caller.actor(), write, command).await
    }

    /// A booking of the caller's, any of its space for a front desk, or any for an administrator.
    ///
    /// # Errors
    /// Fails if the booking does not exist or the caller may not see it.
    #[crate::boxed]
    pub async fn booking(
        &self,
        caller: &Caller,
        consistency: Consistency,
        booking: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let indexed = self.read_own(caller, consistency, |view| {
            own(view, booking).map(|booking| view.show(&booking, caller.actor()))
        });
        indexed.await?.transpose()
    }

    /// Places an interval, proposes the command, and shows the booking that came of it.
    pub(super) async fn placed(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        requested: Requested,
        prepare: impl Fn(&ReadView<'_>) -> Result<(Command, Interval), Failure>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let prepare = || async {
            let prepared = self.prepare_locally(&prepare).await;
            prepared.map_err(|failure| forbidden_first(failure, caller, requested.user))
        };
        let proposed = self.propose_booking(caller, write, channel, prepare);
        let Scheduled { prepared, decided } = proposed.await;
        match (decided, prepared) {
            (Ok(proposed), _) => self.show(caller.actor(), proposed).await,
            (Err(Failure::Refused(refused)), Some(interval)) => {
                let with_alternatives =
                    self.with_alternatives(*refused, caller, requested, interval);
                Err(Failure::Refused(Box::new(with_alternatives.await)))
            }
            (Err(failure), _) => Err(failure),
        }
    }

    /// Prepares a command from the local state, or from a linearizable read if the local state lacks the desk or the booking.
    async fn prepare_locally<T>(
        &self,
        prepare: impl Fn(&ReadView<'_>) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        match self.read_local(&prepare)?.value {
            Err(Failure::NotFound(_)) => {
                let newest = self.read(crate::Viewer::System, Consistency::Linearizable, &prepare);
                newest.await?.value
            }
            prepared => prepared,
        }
    }

    /// Adds the affected user to a refusal, and alternative desks if they may help. Details that this node cannot determine are
    /// omitted, because the result is a refusal either way.
    async fn with_alternatives(
        &self,
        mut refused: Refused,
        caller: &Caller,
        requested: Requested,
        interval: Interval,
    ) -> Refused {
        refused.is_anothers = requested.user != caller.user;
        if !comes_with_alternatives(&refused.refusal) {
            return refused;
        }
        // The second of two concurrent requests conflicts with a booking that this node may not have applied yet.
        let reached = self.replica.wait_applied(refused.index, self.read_deadline());
        if reached.await.is_err() {
            return refused;
        }
        let indexed = self.read_local(|view| {
            let own = match &refused.refusal {
                Refusal::SlotTaken { taken } if !requested.question.for_guest => {
                    own_conflict(view, requested.user, requested.question.desk, *taken)
                }
                _ => None,
            };
            let free = self.alternatives(
                view,
                requested.question.desk,
                interval,
                Some(requested.question),
                requested.attendees,
                &BTreeSet::new(),
            );
            (own, free.unwrap_or_default())
        });
        if let Ok(indexed) = indexed {
            (refused.own, refused.alternatives) = indexed.value;
        }
        refused
    }

    /// The booking that the first request under this key came to, where this one cannot be proposed.
    pub(super) async fn first_booking(
        &self,
        caller: &Caller,
        write: &Write,
        failure: Failure,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let actor = caller.actor();
        self.show(actor, self.replay_or(actor, write, failure).await?).await
    }
}

/// Tells a member that they may not book for others before telling them that something is missing, as when the desk exists.
/// Staff might have meant one of their own desks. Likewise, a stranger must not tell a private space's desk from a missing one.
pub(crate) fn forbidden_first(failure: Failure, caller: &Caller, user: UserId) -> Failure {
    match failure {
        Failure::NotFound(_) if user != caller.user && caller.role == Role::Member => {
            Failure::Forbidden
        }
        Failure::NotFound(_) | Failure::Fields(_) | Failure::Questions(_) if caller.is_stranger => {
            Failure::Unverified
        }
        failure => failure,
    }
}

/// Whether a refusal names other desks.
fn comes_with_alternatives(refusal: &Refusal) -> bool {
    matches!(
        refusal,
        Refusal::SlotTaken { .. }
            | Refusal::BufferRequired { .. }
            | Refusal::DeskBlocked { .. }
            | Refusal::DeskAssigned
    )
}

/// The user's own booking that occupies this desk for this interval.
pub(crate) fn own_conflict(
    view: &ReadView<'_>,
    user: UserId,
    desk: DeskId,
    taken: Interval,
) -> Option<BookingId> {
    let stays = query::stays(view.store, user, taken);
    let mut same = stays.iter().filter(|stay| stay.interval == taken);
    let is_there = |id: BookingId| {
        let booking = query::booking(view.store, id);
        booking.is_some_and(|booking| booking.desk == desk)
    };
    same.find(|stay| is_there(stay.booking)).map(|stay| stay.booking)
}

/// The booking, if the viewer may know of it.
pub(super) fn own(view: &ReadView<'_>, id: BookingId) -> Result<Booking, Failure> {
    let booking = query::booking(view.store, id);
    let may = |booking: &Booking| {
        let sees = |caller: Caller| booking.user == caller.user || caller.manages(booking.space);
        view.caller.is_some_and(sees)
    };
    booking.filter(may).ok_or(Failure::NotFound("booking"))
}

/// A request to change a booking.
struct BookingChange<'a> {
    caller: &'a Caller,
    channel: Channel,
    wanted: Move,
    edit: &'a DetailsEdit,
}

impl BookingChange<'_> {
    fn asking(&self, view: &ReadView<'_>, booking: &Booking, space: SpaceId) -> Asking {
        let asking = Asking::of(self.channel, self.caller, Some(booking.user), space);
        if booking.is_guest() { asking.only_on_pages(view.format) } else { asking }
    }

    /// The command that changes the booking's details, and may move it; `None` if no detail changes.
    fn command(&self, view: &ReadView<'_>, to: Option<MoveTo>) -> Result<Option<Command>, Failure> {
        let Self { wanted, edit, .. } = self;
        let booking = wanted.booking;
        let expected_version = wanted.expected_version;
        if edit.answers.is_none() && edit.attendees.is_none() && edit.description.is_none() {
            return Ok(edit.title.clone().map(|title| Command::SetTitle {
                since: Since,
                booking,
                title,
                expected_version,
                to,
            }));
        }
        let old = query::booking(view.store, booking).ok_or(Failure::NotFound("booking"))?;
        let space = space_at(view, wanted.desk.unwrap_or(old.desk))?;
        let questions = space.details.questions();
        let asking = self.asking(view, &old, space.id);
        let answers = edit.answers.as_ref().map(|given| resolve(questions, given, asking));
        let mut answers = answers.transpose()?;
        // An unchanged answer keeps the label that its question had.
        for stored in view.details(&old, self.caller.actor()).answers {
            let is_same = |it: &&mut Answer| it.key == stored.key && it.value == stored.value;
            if questions.iter().any(|it| it.is_answered_by(&stored))
                && let Some(same) = answers.iter_mut().flatten().find(is_same)
            {
                *same = stored;
            }
        }
        let change = DetailsChange {
            title: edit.title.clone(),
            answers,
            attendees: edit.attendees.clone(),
            description: Added(edit.description.clone()),
        };
        let command = MeetingCommand::ChangeDetails { booking, change, expected_version, to };
        Ok(Some(command.into()))
    }
}

/// Fills the omitted fields of a move from the stored booking, and returns the placement and the booking's version. An earlier
/// read has checked that the caller may see the booking.
fn place_moved(view: &ReadView<'_>, wanted: &Move) -> Result<(Placement, u32), Failure> {
    let now = query::booking(view.store, wanted.booking).ok_or(Failure::NotFound("booking"))?;
    let desk = wanted.desk.unwrap_or(now.desk);
    let placement = place_on(view, desk, |schedule| moved_span(view, &now, schedule, wanted))?;
    Ok((for_move(view, &now, desk, placement)?, now.version))
}
