//! Changing a series, and cancelling a range of its dates.

use mesto_booking::{
    Command, Instant,
    bookings::{
        booking::Booking,
        group_and_series::{MAX_OCCURRENCES, Series, SeriesChange},
    },
    command::MoveTo,
    format::{Added, Since},
    ids::{DeskId, SeriesId},
    instant::DAY_MS,
    meetings::question::Answer,
    query::{self, BookingDetails},
    spaces::calendar::LocalDate,
    text::{TimeZoneName, Title},
};

use super::{
    channel::Channel,
    group_and_series::{RequestedPart, may_see},
    placement::{beyond_the_calendar, for_move, interval, place_in, space_at},
    series::ShownSeries,
};
use crate::{
    Caller, Consistency, Failure, Indexed, ReadView, Service, Write,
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
    fn first(self, zone: &TimeZoneName) -> Instant {
        match self {
            Self::On(date) => at_clock(zone, date, 0).unwrap_or(Instant::EPOCH),
            Self::At(at) => at,
        }
    }

    fn last(self, zone: &TimeZoneName) -> Instant {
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
    /// All answers from now on.
    pub answers: Option<GivenAnswers>,
}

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
        let read = self.read_own(caller, Consistency::Linearizable, |view| {
            let (.., zone) = own_series(view, series)?;
            let (from, until) = (
                from.map(|it| it.first(&zone)),
                until.map(|it| it.last(&zone)),
            );
            if until.is_some() && until < from {
                return Err(Failure::field(
                    "/until",
                    "out_of_range",
                    "it must not be before `from`",
                ));
            }
            Ok(Command::CancelSeries {
                series,
                from,
                until: Added(until),
            })
        });
        let proposed = self
            .propose_or_replay(caller.actor(), write, read.await?.value)
            .await?;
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
        let caller = view
            .caller
            .filter(|it| it.user == series.user || it.manages(series.space))?;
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
    let (series, mut bookings, zone) = own_series(view, id)?;
    let from = edit.from.map_or(Instant::EPOCH, |it| it.first(&zone));
    bookings.retain(|it| SeriesChange::reaches(it, from, view.now));
    if bookings.is_empty() {
        return Err(Failure::field(
            "/from",
            "out_of_range",
            "the series has no upcoming booking from then on",
        ));
    }
    let (mut moves, mut parts) = (Vec::with_capacity(MAX_OCCURRENCES), Vec::new());
    for booking in &bookings {
        let (to, zone) = destination(view, booking, edit)?;
        moves.push((booking.id, to));
        parts.push(RequestedPart {
            desk: edit.desk.unwrap_or(booking.desk),
            when: Some((to.placement.interval, zone)),
            for_user: Some(series.user),
            is_anothers: false,
            moving: Some(booking.id),
        });
    }
    let (mut answers, mut has_changed) = (Vec::new(), false);
    for booking in &bookings {
        let old = view.details(booking, caller.actor());
        let new = answers_of(view, caller, channel, &old, edit)?;
        has_changed |= new != old.answers;
        answers.push(new);
    }
    let change = SeriesChange {
        answers: Added(has_changed.then_some(answers)),
        series: id,
        from,
        moves,
        title: edit.title.clone(),
    };
    Ok((
        Command::ChangeSeries {
            since: Since,
            change,
        },
        parts,
    ))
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
    if let (Channel::Api, Some(given)) = (channel, &edit.answers) {
        return resolve(questions, given, asking);
    }
    let (given, asking) = (
        edit.answers.clone().unwrap_or_default(),
        asking.only_on_pages(view.format),
    );
    let mut answers = resolve(&new_questions(view, old, desk)?, &given, asking)?;
    let is_kept = |answer: &&Answer| {
        answers.is_empty() || questions.iter().any(|it| it.is_answered_by(answer))
    };
    let kept = Vec::from_iter(old.answers.iter().filter(is_kept).cloned());
    answers.splice(..0, kept);
    Ok(answers)
}

fn destination(
    view: &ReadView<'_>,
    booking: &Booking,
    edit: &SeriesEdit,
) -> Result<(MoveTo, TimeZoneName), Failure> {
    let (desk, old) = (edit.desk.unwrap_or(booking.desk), booking.interval);
    let space = space_at(view, desk)?;
    // A member whose address is unverified must not tell a private space's desk from a missing one.
    if space.is_private() && desk != booking.desk && view.caller.is_some_and(|it| it.is_stranger) {
        return Err(Failure::NotFound("desk"));
    }
    let (schedule, zone) = (Schedule::of(&space)?, &space.details.time_zone);
    let at = |date, minute| at_clock(zone, date, minute).ok_or_else(beyond_the_calendar);
    let starts_at = match edit.start_minute {
        Some(minute) => at(LocalTime::of(old.starts(), zone).date, minute)?,
        None => old.starts(),
    };
    let ends_at = match (edit.start_minute, edit.end_minute) {
        (_, Some(minute)) => match at(LocalTime::of(old.starts(), zone).date, minute)? {
            // An overnight booking does not keep its second date if it no longer needs it.
            same_day if same_day > starts_at && old.length_ms() < DAY_MS => same_day,
            _ => at(LocalTime::of_end(old.ends(), zone).date, minute)?,
        },
        (Some(_), None) => schedule.moved_end(old, starts_at),
        (None, None) => old.ends(),
    };
    let placement = place_in(
        view.format,
        &schedule,
        interval(starts_at, ends_at, "/end_time")?,
    )?;
    let to = MoveTo {
        desk: edit.desk,
        placement: for_move(view, booking, desk, placement)?,
        placed_from: booking.version,
    };
    Ok((to, zone.clone()))
}
