//! Changing a series, and cancelling a range of its dates.

use mesto_booking::{
    Actor, Command, Instant, Interval, Placement,
    bookings::{
        booking::Booking,
        group_and_series::{NewDates, Series, SeriesChange},
        recurrence::Weekdays,
    },
    command::MoveTo,
    format::{Added, Since},
    ids::{DeskId, SeriesId},
    instant::{DAY_MS, HOUR_MS},
    meetings::{attendee::Person, question::Answer},
    query::{self, BookingDetails},
    spaces::calendar::LocalDate,
    text::{Description, TimeZoneName, Title},
};

use super::{
    channel::Channel,
    group_and_series::{RequestedPart, may_see},
    placement::{beyond_the_calendar, for_move, interval, place_in, space_at},
    series::ShownSeries,
    series_dates::Present,
};
use crate::{
    Caller, Consistency, Failure, Indexed, ReadView, Service, Write,
    fairness::WorkKind,
    meetings::questions::{Asking, GivenAnswers, new_questions, resolve},
    spaces::{
        local_time::LocalTime,
        schedule::{Schedule, at_clock},
    },
    write::Scheduled,
};

/// One end of a range of a series' bookings. It is part of the range.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Bound {
    /// A whole date, in the local time of the series' space.
    On(LocalDate),
    /// The start of a booking.
    At(Instant),
}

impl Bound {
    /// Whether a start lies within a range, of which either end may be open.
    #[must_use]
    pub fn are_around([from, until]: [Option<Self>; 2], at: Instant, zone: &TimeZoneName) -> bool {
        from.is_none_or(|it| it.first(zone) <= at) && until.is_none_or(|it| at <= it.last(zone))
    }

    pub(crate) fn first(self, zone: &TimeZoneName) -> Instant {
        match self {
            Self::On(date) => at_clock(zone, date, 0).unwrap_or(Instant::EPOCH),
            Self::At(at) => at,
        }
    }

    pub(crate) fn last(self, zone: &TimeZoneName) -> Instant {
        match self {
            Self::On(date) => {
                at_clock(zone, date, 24 * 60).map_or(Instant::MAX, |it| it.minus_ms(1))
            }
            Self::At(at) => at,
        }
    }
}

/// A change of a series' upcoming bookings. Each keeps its date, and whatever is left out here.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SeriesEdit {
    pub from: Option<Bound>,
    pub desk: Option<DeskId>,
    /// The local start time. Without an end, each booking keeps its length.
    pub start_minute: Option<u16>,
    pub end_minute: Option<u16>,
    /// `Some(None)` removes the titles.
    pub title: Option<Option<Title>>,
    /// Answers to the questions that a new desk adds.
    pub answers: Option<GivenAnswers>,
    /// Whether `answers` are instead all answers from now on.
    pub replaces_answers: bool,
    pub description: Option<Option<Description>>,
    /// All attendees from now on.
    pub attendees: Option<Vec<Person>>,
    /// See [`SeriesChange::former_attendees`].
    pub former_attendees: Option<Vec<Person>>,
    pub weekdays: Option<Weekdays>,
    /// The last date. Later bookings are cancelled, and missing ones are added.
    pub until: Option<LocalDate>,
}

/// The longest booking that an end before its start is taken to mean. A longer one is a mistyped time.
const OVERNIGHT_MS_MAX: u64 = 12 * HOUR_MS;

impl Service {
    /// Changes every upcoming booking of a series, or none.
    ///
    /// # Errors
    /// Returns the conflicts of all occurrences, or the reason why the command could not be decided.
    #[crate::boxed]
    pub async fn change_series(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        series: SeriesId,
        edit: &SeriesEdit,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let write = &self.write_in_turn(caller, write, WorkKind::Large).await?;

        let prepare = || async {
            let read = self.read_own(caller, Consistency::Linearizable, |view| {
                prepare(view, caller, channel, series, edit)
            });
            read.await?.value
        };
        let Scheduled { prepared, decided } =
            self.propose_booking(caller, write, channel, prepare).await;
        let parts = prepared.unwrap_or_default();
        let proposed = decided
            .map_err(|failure| self.explain_conflicts(failure, caller, "occurrence", &parts))?;
        self.show_series(caller, proposed).await
    }

    /// The dates that the changed part of a series would have, in order, as this node knows it. The
    /// booking rules are not checked.
    ///
    /// # Errors
    /// Fails if the series is not the caller's, or the edit yields no such dates.
    pub async fn dates_after_change(
        &self,
        caller: &Caller,
        series: SeriesId,
        edit: &SeriesEdit,
    ) -> Result<Vec<LocalDate>, Failure> {
        let plan = |view: &ReadView<'_>| prepare(view, caller, Channel::Api, series, edit);
        let (command, _) = self.read_own(caller, Consistency::LOCAL, plan).await?.value?;
        let Command::ChangeSeries { change, .. } = command else {
            return Err(crate::failure::unexpected());
        };

        let new_dates = change.dates.as_ref();
        let is_dropped = |id| new_dates.is_some_and(|dates| dates.dropped.contains(id));
        let kept = change.moves.iter().filter(|(id, _)| !is_dropped(id));
        let added = new_dates.into_iter().flat_map(|dates| &dates.added);

        let placements = kept.map(|(_, to)| &to.placement).chain(added);
        let mut dates = Vec::from_iter(placements.map(|placement| placement.local.date));
        dates.sort_unstable();
        Ok(dates)
    }

    /// Cancels the bookings of a series within a range that can still be given up; cancelling twice changes nothing.
    ///
    /// # Errors
    /// Fails if it is not the caller's or none can be given up.
    #[crate::boxed]
    pub async fn cancel_series(
        &self,
        caller: &Caller,
        write: &Write,
        series: SeriesId,
        from: Option<Bound>,
        until: Option<Bound>,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let write = &self.write_in_turn(caller, write, WorkKind::Exempt).await?;

        let read = self.read_own(caller, Consistency::Linearizable, |view| {
            let (.., zone) = own_series(view, series)?;
            let (from, until) = (from.map(|it| it.first(&zone)), until.map(|it| it.last(&zone)));
            if until.is_some() && until < from {
                return Err(Failure::field(
                    "/until",
                    "out_of_range",
                    "it must not be before `from`",
                ));
            }
            Ok(Command::CancelSeries { series, from, until: Added(until) })
        });
        let proposed = self.propose_or_replay(caller.actor(), write, read.await?.value).await?;
        self.show_series(caller, proposed).await
    }
}

/// A series with the bookings that the caller may see, and the time zone of its space.
pub(super) fn own_series(
    view: &ReadView<'_>,
    id: SeriesId,
) -> Result<(Series, Vec<Booking>, TimeZoneName), Failure> {
    let find = || {
        let (series, mut bookings) = query::series(view.store, id)?;
        let caller = view.caller.filter(|it| it.user == series.user || it.manages(series.space))?;
        bookings.retain(|booking| may_see(&caller, series.user, booking));
        let zone = query::space(view.store, series.space)?.details.time_zone;
        Some((series, bookings, zone))
    };
    find().ok_or(Failure::NotFound("series"))
}

fn prepare(
    view: &ReadView<'_>,
    caller: &Caller,
    channel: Channel,
    id: SeriesId,
    edit: &SeriesEdit,
) -> Result<(Command, Vec<RequestedPart>), Failure> {
    let (series, all, zone) = own_series(view, id)?;
    let from = edit.from.map_or(Instant::EPOCH, |it| it.first(&zone));
    let reached =
        Vec::from_iter(all.iter().filter(|it| SeriesChange::reaches(it, from, view.now)).cloned());
    let only_extends = *edit
        == SeriesEdit { from: edit.from, until: edit.until, ..SeriesEdit::default() }
        && edit.until.is_some();
    let former = Vec::from_iter(all.iter().filter(|it| it.is_active() && only_extends));
    let changes_dates = edit.weekdays.is_some() || edit.until.is_some();
    let usual = (reached.first().filter(|_| !changes_dates))
        .or_else(|| most_usual(view, &series, &Vec::from_iter(&reached)))
        .or_else(|| most_usual(view, &series, &former))
        .ok_or_else(|| {
            Failure::field(
                "/from",
                "out_of_range",
                "the series has no upcoming booking from then on",
            )
        })?;
    if edit.until.is_some_and(|it| Bound::On(it).last(&zone) < from) {
        return Err(Failure::field("/until", "out_of_range", "it must not be before `from`"));
    }
    let start_on = |date| {
        at_clock(&zone, date, edit.start_minute.unwrap_or(usual.local.minute))
            .filter(|it| *it > view.now)
    };
    let plan =
        Present { series: &series, all: &all, reached: &reached }.plan(edit, from, start_on)?;
    let part =
        |booking: &Booking, (placement, zone): &(Placement, TimeZoneName), moving| RequestedPart {
            desk: edit.desk.unwrap_or(booking.desk),
            when: Some((placement.interval, zone.clone())),
            for_user: Some(series.user),
            is_anothers: false,
            moving,
        };
    let (mut moves, mut parts, mut answers, mut has_changed) =
        (Vec::new(), Vec::new(), Vec::new(), false);
    for booking in &reached {
        let date = plan.as_ref().and_then(|it| it.moved.get(&booking.id).copied());
        let to = destination(view, booking, edit, date)?;
        let placement = for_move(view, booking, edit.desk.unwrap_or(booking.desk), to.0)?;
        moves.push((
            booking.id,
            MoveTo { desk: edit.desk, placement, placed_from: booking.version },
        ));
        parts.push(part(booking, &to, Some(booking.id)));
        if edit.answers.is_some() || edit.desk.is_some() {
            let old = view.details(booking, caller.actor());
            let new = answers_of(view, caller, channel, &old, edit)?;
            has_changed |= new != old.answers;
            answers.push(new);
        }
    }
    let mut dates = None;
    if let Some(plan) = plan {
        let staying = Vec::from_iter(reached.iter().filter(|it| !plan.dropped.contains(&it.id)));
        let (template, mut added) =
            (most_usual(view, &series, &staying).unwrap_or(usual), Vec::new());
        for date in plan.added {
            let to = destination(view, template, edit, Some(date))?;
            parts.push(part(template, &to, None));
            added.push(to.0);
        }
        dates = Some(NewDates {
            first: plan.first,
            rule: plan.rule,
            dropped: plan.dropped,
            template: template.id,
            added,
        });
    }
    if answers.iter().all(|it| Some(it) == answers.first()) {
        answers.truncate(1);
    }
    let change = SeriesChange {
        answers: Added(has_changed.then_some(answers)),
        series: id,
        from,
        moves,
        title: edit.title.clone(),
        description: Added(edit.description.clone()),
        attendees: Added(edit.attendees.clone()),
        dates: Added(dates),
        former_attendees: Added(edit.former_attendees.clone()),
    };
    Ok((Command::ChangeSeries { since: Since, change }, parts))
}

/// The booking that added dates continue: of those since the last change of the series, the last with the most common place,
/// title and people.
fn most_usual<'a>(
    view: &ReadView<'_>,
    series: &Series,
    bookings: &[&'a Booking],
) -> Option<&'a Booking> {
    let is_recent = |it: &&Booking| Some(it.interval.starts()) >= series.changed_from.get();
    let has_recent = bookings.iter().any(is_recent);
    let shape = |it: &'a Booking| {
        let BookingDetails { title, attendees, .. } = view.details(it, Actor::Member(it.user));
        let invited = attendees.iter().filter(|it| it.is_invited());
        let invited = Vec::from_iter(invited.map(|it| it.number));
        (it, (it.desk, it.local.minute, it.interval.length_ms(), title, invited))
    };
    let all = Vec::from_iter(
        bookings.iter().copied().filter(|it| !has_recent || is_recent(it)).map(shape),
    );
    let usual = all.iter().max_by_key(|(_, one)| all.iter().filter(|(_, it)| it == one).count());
    usual.map(|(it, _)| *it)
}

/// A booking's answers after the change. A program replaces them. A form adds those that the new desk asks for, because each date
/// may have answers of its own.
fn answers_of(
    view: &ReadView<'_>,
    caller: &Caller,
    channel: Channel,
    old: &BookingDetails,
    edit: &SeriesEdit,
) -> Result<Vec<Answer>, Failure> {
    let desk = edit.desk.unwrap_or(old.booking.desk);
    let space = space_at(view, desk)?;
    let asking = Asking::of(channel, caller, Some(old.booking.user), space.id);
    let questions = space.details.questions();
    if let Some(given) = edit.answers.as_ref().filter(|_| edit.replaces_answers) {
        return resolve(questions, given, asking);
    }
    let (given, asking) =
        (edit.answers.clone().unwrap_or_default(), asking.optional_for_api(view.format));
    let mut answers = resolve(&new_questions(view, old, desk)?, &given, asking)?;
    let is_kept = |answer: &&Answer| {
        answers.is_empty() || questions.iter().any(|it| it.is_answered_by(answer))
    };
    let kept = Vec::from_iter(old.answers.iter().filter(is_kept).cloned());
    answers.splice(..0, kept);
    Ok(answers)
}

/// The place of a booking after the edit, on its own date or on another.
fn destination(
    view: &ReadView<'_>,
    booking: &Booking,
    edit: &SeriesEdit,
    date: Option<LocalDate>,
) -> Result<(Placement, TimeZoneName), Failure> {
    let (desk, mut old) = (edit.desk.unwrap_or(booking.desk), booking.interval);
    let space = space_at(view, desk)?;
    // A member whose address is unverified must not tell a private space's desk from a missing one.
    if space.is_private() && desk != booking.desk && view.caller.is_some_and(|it| it.is_stranger) {
        return Err(Failure::NotFound("desk"));
    }
    let (schedule, zone) = (Schedule::of(&space)?, &space.details.time_zone);
    if let Some(date) = date {
        let starts = schedule.same_time_on(date, old.starts());
        let moved = starts.and_then(|it| Interval::new(it, schedule.same_end(old, it)).ok());
        old = moved.ok_or_else(beyond_the_calendar)?;
    }
    let at = |date, minute| at_clock(zone, date, minute).ok_or_else(beyond_the_calendar);
    let starts_at = match edit.start_minute {
        Some(minute) => at(LocalTime::of(old.starts(), zone).date, minute)?,
        None => old.starts(),
    };
    let ends_at = match (edit.start_minute, edit.end_minute) {
        (_, Some(minute)) => match at(LocalTime::of(old.starts(), zone).date, minute)? {
            // An overnight booking does not keep its second date if it no longer needs it.
            same_day if same_day > starts_at && old.length_ms() < DAY_MS => same_day,
            _ => {
                let last = LocalTime::of_end(old.ends(), zone).date;
                let (ends_at, next_day) = (at(last, minute)?, at(last, minute + 24 * 60)?);
                let is_overnight =
                    ends_at <= starts_at && next_day.ms_since(starts_at) <= OVERNIGHT_MS_MAX;
                if is_overnight { next_day } else { ends_at }
            }
        },
        (Some(_), None) => schedule.moved_end(old, starts_at),
        (None, None) => old.ends(),
    };
    let placement = place_in(view.format, &schedule, interval(starts_at, ends_at, "/end_time")?)?;
    Ok((placement, zone.clone()))
}
