//! Which commands are costly, and how much of the write budget each takes.
//!
//! A command is costly if its sender chooses its size: the number of dates, the text or the
//! attendees. The others cost about as much as a plain booking, or are an administrator's.

use std::iter;

use mesto_booking::model::{
    Handover, LinkAction, Meeting, MeetingCommand, NewInfo, Person, Response, SeriesChange,
    SeriesCommand, StatementCommand,
};
use mesto_booking::values::{BookingId, UserId, codec};
use mesto_booking::{Actor, Command, Envelope, Reply, query};
use serde::Serialize;

use crate::shared::{
    ATTENDEES_PER_UNIT, Failure, ProposeError, ReadView, TEXT_PER_UNIT_BYTES, WorkKind,
};
use crate::use_cases::Service;

impl Service {
    /// The account in whose turn a command runs, and its kind of work; `None` for a cheap command.
    pub(super) fn costly_work(
        &self,
        envelope: &Envelope,
    ) -> Result<Option<(UserId, WorkKind)>, Failure> {
        let Actor::Member(account) = envelope.actor else {
            return self.work_by_link(&envelope.command);
        };

        let work = match &envelope.command {
            Command::CreateSeries { .. }
            | Command::ChangeSeries { .. }
            | Command::Series { .. }
            | Command::CreateGroup { .. } => Some(WorkKind::Large),
            Command::CancelSeries { .. }
            | Command::CancelGroup { .. }
            | Command::UndoMove { .. }
            | Command::UndoOwnBooking { .. } => Some(WorkKind::Exempt),
            Command::CreateBookingWithInfo { .. }
            | Command::SetTitle { .. }
            | Command::JoinWaitlist { .. }
            | Command::Statement {
                command: StatementCommand::Book { info: Some(_), .. }, ..
            } => Some(WorkKind::Small),
            Command::MoveBooking { booking, .. } | Command::RestoreBooking { booking, .. } => {
                let stored = self.read_local(|view| query::booking(view.store, *booking))?;
                let has_info = stored.value.is_some_and(|booking| booking.info.is_some());
                has_info.then_some(WorkKind::Small)
            }
            Command::Meeting { command, .. } => meeting_work(command),
            _ => None,
        };
        Ok(work.map(|work| (account, work)))
    }

    /// An organiser can invite their own addresses, so the replies by link take turns under the
    /// organiser.
    fn work_by_link(&self, command: &Command) -> Result<Option<(UserId, WorkKind)>, Failure> {
        let Command::Meeting { command, .. } = command else {
            return Ok(None);
        };
        let MeetingCommand::UseInvitation { token, action: LinkAction::Respond(..), .. } = command
        else {
            return Ok(None);
        };

        let dates = self.read_local(|view| query::dates_of(view.store, token.meeting))?;
        Ok(dates.value.first().map(|date| (date.user, WorkKind::Exempt)))
    }
}

fn meeting_work(command: &MeetingCommand) -> Option<WorkKind> {
    match command {
        MeetingCommand::ChangeDetails { .. } | MeetingCommand::ExpectVisitor { .. } => {
            Some(WorkKind::Small)
        }
        MeetingCommand::Respond { meeting: Meeting::Series(_), response, .. } => match response {
            Response::Accepted => Some(WorkKind::Large),
            Response::Declined => Some(WorkKind::Exempt),
        },
        MeetingCommand::DecideSeries { .. } => Some(WorkKind::Exempt),
        _ => None,
    }
}

/// The cost of a command, in units of the budget.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Cost {
    if_applied: usize,
    /// A refusal stores no text, but it may list a conflict for each date.
    if_refused: usize,
}

impl Cost {
    pub(super) fn of(view: &ReadView<'_>, command: &Command) -> Self {
        let dates = units_by_date(view, command);
        Self { if_applied: dates.iter().sum(), if_refused: dates.len() }
    }

    /// The units to debit for this result.
    pub(super) fn due(self, result: &Result<Reply, Failure>) -> usize {
        match result {
            Ok(reply) if reply.replayed => 0,
            Ok(reply) if reply.result.is_err() => self.if_refused,
            // The retry of a write with an unknown outcome may be a replay, which is free.
            Ok(_) | Err(Failure::Propose(ProposeError::Unknown)) => self.if_applied,
            Err(_) => 0,
        }
    }
}

/// The units of each date or seat that a costly command writes.
fn units_by_date(view: &ReadView<'_>, command: &Command) -> Vec<usize> {
    match command {
        Command::CreateSeries { occurrences, answers, details, .. } => {
            let attendees = details.as_ref().map_or(0, |details| details.attendees.len());
            vec![units(size(&(answers, details)), attendees); occurrences.len()]
        }
        Command::ChangeSeries { change, .. } => changed_series(view, change),
        Command::Series {
            command:
                SeriesCommand::Restore { dates, .. }
                | SeriesCommand::HandOver(_, Handover { dates, .. }),
            ..
        } => dates.iter().map(|(id, _)| changed_booking(view, *id, 0, None)).collect(),
        Command::CreateGroup { seats, answers } => vec![units(size(answers), 0); seats.len()],
        Command::CreateBookingWithInfo { info, .. }
        | Command::Statement { command: StatementCommand::Book { info: Some(info), .. }, .. } => {
            vec![new_booking(info)]
        }
        Command::SetTitle { booking, title, .. } => {
            vec![changed_booking(view, *booking, size(title), None)]
        }
        Command::MoveBooking { booking, .. } | Command::RestoreBooking { booking, .. } => {
            vec![changed_booking(view, *booking, 0, None)]
        }
        Command::JoinWaitlist { answers, details, .. } => {
            // The entry pays for its booking too, which the system makes.
            let attendees = details.as_ref().map_or(0, |details| details.attendees.len());
            vec![units(size(&(answers, details)), attendees)]
        }
        Command::Meeting { command, .. } => meeting_units_by_date(view, command),
        other => vec![units(size(other), 0)],
    }
}

fn meeting_units_by_date(view: &ReadView<'_>, command: &MeetingCommand) -> Vec<usize> {
    match command {
        MeetingCommand::ChangeDetails { booking, change, .. } => {
            let text_bytes = size(&(&change.title, &change.description, &change.answers));
            vec![changed_booking(view, *booking, text_bytes, change.attendees.as_deref())]
        }
        MeetingCommand::Respond { meeting, .. } => {
            vec![1; query::dates_of(view.store, *meeting).len()]
        }
        other => vec![units(size(other), 0)],
    }
}

fn new_booking(info: &NewInfo) -> usize {
    units(size(info), info.attendees.as_ref().map_or(0, Vec::len))
}

/// `people` is the new list of attendees, if it changes. Only those whom it adds count as text.
fn changed_booking(
    view: &ReadView<'_>,
    id: BookingId,
    text_bytes: usize,
    people: Option<&[Person]>,
) -> usize {
    let booking = query::booking(view.store, id);
    let listed =
        booking.map_or_default(|booking| view.details(&booking, Actor::Operator).attendees);

    let people = people.unwrap_or_default();
    let is_new = |person: &&Person| listed.iter().all(|attendee| attendee.person != **person);
    let added_bytes: usize = people.iter().filter(is_new).map(size).sum();

    units(text_bytes + added_bytes, listed.len().max(people.len()))
}

fn changed_series(view: &ReadView<'_>, change: &SeriesChange) -> Vec<usize> {
    let answers_bytes = change.answers.iter().flatten().map(size).max();
    let text_bytes = size(&(&change.title, &change.description)) + answers_bytes.unwrap_or(0);
    let people = change.attendees.as_deref();

    let changed = change.moves.iter().map(|(id, _)| changed_booking(view, *id, text_bytes, people));
    let mut dates = Vec::from_iter(changed);

    // An added date gets stored texts, which the command does not carry. So will a date that is
    // booked later, but the system pays for that.
    let last_date = change.intent.as_ref().and_then(|new| new.intent.dates.last());
    let model =
        change.dates.as_ref().map(|new| new.template).or(last_date.map(|date| date.booking));
    if let Some(model) = model {
        let each = changed_booking(view, model, text_bytes + stored_bytes(view, model), people);
        dates.extend(iter::repeat_n(each, change.added().count()));
    }
    if dates.is_empty() {
        dates.push(units(text_bytes, people.map_or(0, <[Person]>::len)));
    }
    dates
}

fn stored_bytes(view: &ReadView<'_>, id: BookingId) -> usize {
    let Some(booking) = query::booking(view.store, id) else {
        return 0;
    };

    let details = view.details(&booking, Actor::Operator);
    let people = Vec::from_iter(details.attendees.iter().map(|attendee| &attendee.person));
    size(&(&details.title, &details.description, &details.answers, people))
}

/// The units of one date.
fn units(text_bytes: usize, attendees: usize) -> usize {
    1 + text_bytes / TEXT_PER_UNIT_BYTES + attendees / ATTENDEES_PER_UNIT
}

/// The number of bytes that a value takes when it is stored.
fn size<T: Serialize>(value: &T) -> usize {
    codec::encode(value).len()
}
