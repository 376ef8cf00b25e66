//! Recurring bookings (series): one desk on many dates, at the same local time.
//!
//! A rule is turned into moments here, with the time-zone data that is compiled in: each time is placed for itself, so that
//! half past nine stays half past nine when clocks change, and midnight to six ends at six, an hour shorter or longer on the night
//! of the change. A local time that does not exist on a date begins when the hour that is missing would have ended; of two, it is
//! the earlier; a date that does not exist at all is left out. Each time is then judged like any booking.

use std::collections::BTreeSet;

use mesto_booking::{
    Command, Instant, Placement,
    bookings::{
        booking::{Booking, BookingStatus},
        group_and_series::{MAX_OCCURRENCES, Series, SeriesDetails, max_occurrences},
        info::NewInfo,
    },
    format::Added,
    gate,
    ids::{DeskId, SeriesId, UserId, index_of},
    instant::DAY_MS,
    query::{self, DetailsReader},
    spaces::calendar::LocalDate,
    text::TimeZoneName,
};

use super::{
    booking::forbidden_first,
    channel::Channel,
    group_and_series::{PreparedCommand, RequestedPart, may_see},
    placement::{beyond_the_calendar, interval},
    recurrence::{Ends, MAX_SPAN_DAYS, Pattern},
    series_change::own_series,
    shown::ShownBooking,
};
use crate::{
    Caller, Consistency, Failure, FieldError, Indexed, Proposed, ReadView, Service, Write,
    failure::unexpected,
    fairness::WorkKind,
    meetings::questions::{Asking, GivenAnswers},
    spaces::schedule::Schedule,
    text::Expected,
    write::outcome,
};

/// A series to be made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewSeries {
    /// The user to act for, if not the caller.
    pub user: Option<UserId>,
    pub desk: DeskId,
    /// When the first time starts, if the pattern falls on that date.
    pub starts_at: Instant,
    /// When that ends; one slot if left out.
    pub ends_at: Option<Instant>,
    pub pattern: Pattern,
    /// Local dates that are left out.
    pub except: BTreeSet<LocalDate>,
    /// The name of the field that gives the end.
    pub end_field: &'static str,
    /// The answers of every booking.
    pub answers: GivenAnswers,
    /// The title, description and attendees of every booking.
    pub info: NewInfo,
}

/// A series as it is shown.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShownSeries {
    pub series: Series,
    pub time_zone: TimeZoneName,
    /// Its bookings, in order of time as it was made.
    pub bookings: Vec<ShownBooking>,
}

impl ShownSeries {
    /// The booking that stands for the series: the next one, or else the last.
    #[must_use]
    pub fn next(&self) -> Option<&ShownBooking> {
        let active = self.bookings.iter().filter(|it| it.status == BookingStatus::Active);
        active.min_by_key(|it| it.details.booking.interval).or(self.bookings.last())
    }
}

impl Service {
    /// Books a desk for every time, or none.
    ///
    /// # Errors
    /// Returns the conflicts of all occurrences, or the reason why the command could not be decided.
    #[crate::boxed]
    pub async fn book_series(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        wanted: &NewSeries,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let write = &self.write_in_turn(caller, write, WorkKind::Large).await?;

        let one = RequestedPart {
            desk: wanted.desk,
            when: None,
            for_user: wanted.user,
            is_anothers: false,
            moving: None,
        };
        let blank = vec![one; MAX_OCCURRENCES];
        let build = |view: &ReadView<'_>, _| prepare_series(view, caller, channel, wanted);
        let proposed =
            self.propose_parts(caller, write, channel, build, "occurrence", &blank).await;
        let user = wanted.user.unwrap_or(caller.user);
        let proposed = proposed.map_err(|failure| forbidden_first(failure, caller, user))?;
        self.show_series(caller, proposed).await
    }

    /// A series of the caller's, or any for an administrator.
    ///
    /// # Errors
    /// Fails if the series does not exist or the caller may not see it.
    #[crate::boxed]
    pub async fn series(
        &self,
        caller: &Caller,
        consistency: Consistency,
        series: SeriesId,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let indexed = self.read_own(caller, consistency, |view| {
            let (series, bookings, time_zone) = own_series(view, series).ok()?;
            let bookings = Vec::from_iter(bookings.iter().map(|it| view.show(it, caller.actor())));
            Some(ShownSeries { series, time_zone, bookings })
        });
        indexed.await?.found_or(Failure::NotFound("series"))
    }

    pub(crate) async fn show_series(
        &self,
        caller: &Caller,
        proposed: Proposed,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let is_visible = |series: &Series, booking: &Booking| may_see(caller, series.user, booking);
        self.show_series_to(caller.actor(), proposed, is_visible).await
    }

    pub(crate) async fn show_series_to(
        &self,
        actor: mesto_booking::Actor,
        proposed: Proposed,
        is_visible: impl Fn(&Series, &Booking) -> bool,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let Indexed { value, index } =
            outcome!(proposed, Series { series, bookings } => (series, bookings))?;
        let (series, bookings) = value;
        let mut bookings =
            self.show_all(&bookings, DetailsReader::Proposer { actor, index }, index).await?;
        let first = bookings.first().ok_or_else(unexpected)?;
        let time_zone = first.details.time_zone.clone();
        // A team's manager can make a series, but not read it later.
        let is_new = index_of(series.id.number()) == index;
        bookings.retain(|shown| is_new || is_visible(&series, &shown.details.booking));
        let value = ShownSeries { series, time_zone, bookings };
        Ok(Indexed { value, index })
    }
}

fn prepare_series(
    view: &ReadView<'_>,
    caller: &Caller,
    channel: Channel,
    wanted: &NewSeries,
) -> Result<PreparedCommand, Failure> {
    let desk = query::desk(view.store, wanted.desk).ok_or(Failure::NotFound("desk"))?;
    let space = query::space(view.store, desk.space).ok_or(Failure::NotFound("space"))?;
    let space = space.for_zone(query::zone_rules(view.store, &desk).as_ref());
    let schedule = Schedule::of(&space)?;
    let slot_end = || schedule.slot_end(wanted.starts_at);
    let ends_at = wanted.ends_at.unwrap_or_else(slot_end);
    let span = interval(wanted.starts_at, ends_at, "/ends_at")?;
    if span.length_ms() > u64::from(MAX_SPAN_DAYS) * DAY_MS {
        let why = "this is the end of the first booking, not of the series; it is too long after the start";
        return Err(Failure::field("/ends_at", "out_of_range", why));
    }
    let first = schedule.date_of(wanted.starts_at);
    let first = first.ok_or_else(beyond_the_calendar)?;
    let times = times(&schedule, first, wanted, max_occurrences(view.format))?;
    let mut occurrences: Vec<Placement> = Vec::with_capacity(times.len());
    for starts_at in times {
        let span = interval(starts_at, schedule.same_end(span, starts_at), "/ends_at")?;
        occurrences.push(super::placement::place_in(view.format, &schedule, span)?);
    }
    let asking = Asking::of(channel, caller, wanted.user, space.id);
    let answers = asking.stored(space.details.questions(), &wanted.answers)?;
    let last = occurrences.last().map(|placement| placement.local.date);
    let part = |placement: &Placement| RequestedPart {
        desk: wanted.desk,
        when: Some((placement.interval, space.details.time_zone.clone())),
        for_user: wanted.user,
        is_anothers: false,
        moving: None,
    };
    // An older format refuses details, and says that it must be upgraded.
    let has_details =
        gate::HAS_SERIES_DETAILS.is_enabled(view.format) || wanted.info != NewInfo::default();
    let details = has_details.then(|| SeriesDetails {
        first,
        title: wanted.info.title.clone(),
        description: wanted.info.description.cloned(),
        attendees: wanted.info.attendees.cloned().unwrap_or_default(),
    });
    Ok(PreparedCommand {
        wanted: occurrences.iter().map(part).collect(),
        command: Command::CreateSeries {
            for_user: wanted.user,
            desk: wanted.desk,
            rule: wanted.pattern.between(first, last.unwrap_or(first)),
            occurrences,
            answers,
            details: Added(details),
        },
    })
}

/// When the series starts, each time; never none, and never more than a series has.
fn times(
    schedule: &Schedule<'_>,
    first: LocalDate,
    wanted: &NewSeries,
    max: usize,
) -> Result<Vec<Instant>, Failure> {
    let out_of_range = |detail: String| Failure::field(wanted.end_field, "out_of_range", detail);
    let (count, last) = match wanted.pattern.ends() {
        Ends::Count(count) => (usize::try_from(count).unwrap_or(usize::MAX), None),
        Ends::On(date) => (usize::MAX, Some(date)),
        Ends::At(moment) => (usize::MAX, schedule.date_of(moment)),
    };
    let furthest = first.plus_days(MAX_SPAN_DAYS);
    if last.is_some_and(|last| furthest.is_some_and(|furthest| last > furthest)) {
        return Err(out_of_range(format!(
            "a series ends {MAX_SPAN_DAYS} days after it begins at the latest"
        )));
    }
    let dates = wanted.pattern.dates(first);
    if last.is_none() && dates.len() < count {
        return Err(out_of_range(format!("that many take more than {MAX_SPAN_DAYS} days")));
    }
    let is_before_the_end = |starts_at: &Instant| match wanted.pattern.ends() {
        Ends::At(moment) => *starts_at <= moment,
        Ends::Count(_) | Ends::On(_) => true,
    };
    let dates = dates.into_iter().take(count);
    let dates = dates.take_while(|date| last.is_none_or(|last| *date <= last));
    let times = dates
        .filter(|date| !wanted.except.contains(date))
        .filter_map(|date| schedule.same_time_on(date, wanted.starts_at))
        .filter(is_before_the_end);
    let times: Vec<Instant> = times.take(max + 1).collect();
    match times.len() {
        0 => Err(out_of_range("there is no such date until then".to_owned())),
        count if count <= max => Ok(times),
        _ => Err(too_many_dates(wanted.end_field, max)),
    }
}

/// The failure for a series with more than `max` dates to come.
pub(super) fn too_many_dates(pointer: &str, max: usize) -> Failure {
    let detail = format!("a series has at most {max} bookings");
    let error = FieldError::new(pointer, "out_of_range", detail);
    Failure::Fields(vec![error.expecting(Expected::AtMostDates(max))])
}
