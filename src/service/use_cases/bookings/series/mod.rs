//! Recurring bookings (series): one desk on many dates, at the same local time.
//!
//! A rule is turned into moments here, with the time-zone data that is compiled in: each time is placed for itself, so that
//! half past nine stays half past nine when clocks change, and midnight to six ends at six, an hour shorter or longer on the night
//! of the change. A local time that does not exist on a date begins when the hour that is missing would have ended; of two, it is
//! the earlier; a date that does not exist at all is left out. Each time is then judged like any booking.

pub(crate) mod cancel;
pub mod change;
pub(crate) mod dates;
pub(crate) mod event;
pub(crate) mod event_without_intent;
mod handover;
mod list;
mod new;
mod own_texts;
pub mod recurrence;
pub(crate) mod retries;

use std::collections::BTreeSet;

use mesto_booking::model::{
    Booking, BookingStatus, Intent, MAX_OCCURRENCES, NewInfo, Series, SeriesChange,
};
use mesto_booking::query::{BookingDetails, DetailsReader};
use mesto_booking::rules::bookings::series::derived;
use mesto_booking::values::ids::index_of;
use mesto_booking::values::{
    Amount, BookingId, Change, DeskId, LocalDate, SeriesId, TimeZoneName, UserId,
};
use mesto_booking::{Actor, Command, Instant, query};

use super::batch::{RequestedPart, may_see};
use super::booking::forbidden_first;
use super::channel::Channel;
use crate::shared::failure::unexpected;
use crate::shared::{
    Caller, Consistency, Expected, Failure, FieldError, GivenAnswers, Indexed, Proposed, ReadView,
    ShownBooking, WorkKind, Write, boxed,
};
use crate::use_cases::write::outcome;
use crate::use_cases::{Scheduled, Service};
use change::own_series;
use event::future_booking;
use new::prepare_series;
use recurrence::Pattern;

/// A series to be made.
#[derive(Debug, Clone, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent choices")]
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
    /// The title, description, attendees and outside customer of every booking.
    pub info: NewInfo,
    /// Whether dates beyond the booking window are booked as the window reaches them.
    pub is_rolling: bool,
    /// Whether a date that is refused is skipped, instead of refusing all.
    pub skips_conflicts: bool,
    pub adopts: Option<Adoption>,
    /// Whether the dates that it books later may cost overage and use passes.
    pub accepts_costs: bool,
    /// For an outside customer's series: whether it may break [some rules](mesto_booking::model::Overrides::of_series).
    pub overrides_rules: bool,
    /// The amount that staff have agreed for each date. Clearing it is for an adopted booking.
    pub agreed_amount: Change<Amount>,
}

/// A single booking that becomes the first date of a new series.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Adoption {
    pub booking: BookingId,
    /// Refused if the booking's version differs.
    pub expected_version: Option<u32>,
    /// Whether a detail that the request leaves empty is the booking's.
    pub keeps_details: bool,
}

/// A series as it is shown.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShownSeries {
    pub series: Series,
    pub time_zone: TimeZoneName,
    /// Its bookings, in order of time as it was made. A long series has only the newest.
    pub bookings: Vec<ShownBooking>,
    /// The next date that is still to be booked, with the details that it will have. It borrows the
    /// id of another booking.
    pub next_unbooked: Option<BookingDetails>,
    /// The next booked date, with the series' details in place of any that it has of its own.
    pub next_as_usual: Option<BookingDetails>,
}

impl ShownSeries {
    /// The booking that stands for the series: the next one, or else the last.
    pub fn next(&self) -> Option<&ShownBooking> {
        let active = self.bookings.iter().filter(|it| it.status == BookingStatus::Active);
        active.min_by_key(|it| it.details.booking.interval).or(self.bookings.last())
    }

    /// The details that stand for the series: those of its next date, booked or not, or else of its
    /// last.
    pub fn details(&self) -> Option<&BookingDetails> {
        match self.next() {
            Some(next) if next.status == BookingStatus::Active => Some(&next.details),
            last => self.next_unbooked.as_ref().or(last.map(|last| &last.details)),
        }
    }
}

impl Service {
    /// Books a desk for every time, or none, unless the request skips conflicts.
    ///
    /// # Errors
    /// Returns the conflicts of all occurrences, or the reason why the command could not be decided.
    #[boxed]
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
    #[boxed]
    pub async fn series(
        &self,
        caller: &Caller,
        consistency: Consistency,
        series: SeriesId,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let indexed = self.read_own(caller, consistency, |view| shown(view, caller, series));
        indexed.await?.found_or(Failure::NotFound("series"))
    }

    /// Proposes a command about existing dates, which `prepare` builds from the newest state. A
    /// refusal explains each conflict by the parts that `prepare` returns.
    pub(super) async fn propose_dates(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        prepare: impl Fn(&ReadView<'_>) -> Result<(Command, Vec<RequestedPart>), Failure>,
    ) -> Result<Proposed, Failure> {
        let attempt =
            || async { self.read_own(caller, Consistency::Linearizable, &prepare).await?.value };
        let Scheduled { prepared, decided } =
            self.propose_booking(caller, write, channel, attempt).await;

        let parts = prepared.unwrap_or_default();
        decided.map_err(|failure| self.explain_conflicts(failure, caller, "occurrence", &parts))
    }

    pub(crate) async fn show_series(
        &self,
        caller: &Caller,
        proposed: Proposed,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let is_visible = |series: &Series, booking: &Booking| may_see_date(caller, series, booking);
        self.show_series_to(caller.actor(), proposed, is_visible).await
    }

    pub(crate) async fn show_series_to(
        &self,
        actor: Actor,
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
        let next = self.read_local(|view| {
            (next_unbooked(view, &series, actor), next_as_usual(view, &series, &bookings, actor))
        });
        let (next_unbooked, next_as_usual) = next.map_err(Failure::after)?.value;
        let value = ShownSeries { series, time_zone, bookings, next_unbooked, next_as_usual };
        Ok(Indexed { value, index })
    }
}

/// Whether the caller may see a date of a series. Those from before a handover are the former
/// user's.
fn may_see_date(caller: &Caller, series: &Series, booking: &Booking) -> bool {
    let is_of_former_user = ![series.user, UserId::NOBODY].contains(&booking.user);
    let maker = if is_of_former_user { booking.user } else { series.user };
    may_see(caller, maker, booking)
}

/// A series that the caller may see.
fn shown(view: &ReadView<'_>, caller: &Caller, id: SeriesId) -> Option<ShownSeries> {
    let (series, bookings, time_zone) = own_series(view, id).ok()?;
    let bookings: Vec<_> =
        bookings.iter().map(|booking| view.show(booking, caller.actor())).collect();
    let next_unbooked = next_unbooked(view, &series, caller.actor());
    let next_as_usual = next_as_usual(view, &series, &bookings, caller.actor());
    Some(ShownSeries { series, time_zone, bookings, next_unbooked, next_as_usual })
}

fn next_as_usual(
    view: &ReadView<'_>,
    series: &Series,
    bookings: &[ShownBooking],
    reader: Actor,
) -> Option<BookingDetails> {
    let intent = series.intent.as_deref()?;
    let all = bookings.iter().map(|shown| &shown.details.booking);
    let upcoming = all.filter(|booking| SeriesChange::reaches(booking, Instant::EPOCH, view.now));
    let next = upcoming.min_by_key(|booking| booking.interval)?;

    let part = intent.part_on(intent.date_of(next.id)?.date);
    query::part_details(view.store, next.clone(), part.number, reader.into())
}

fn next_unbooked(view: &ReadView<'_>, series: &Series, reader: Actor) -> Option<BookingDetails> {
    let intent = series.intent.as_deref()?;
    let last_refused = intent.gaps_to_retry().last().map(|gap| gap.date);
    let date = intent.undecided_dates().next().or(last_refused)?;

    let part = intent.part_on(date);
    let booking = future_booking(view, series, &part.template, date)?;
    query::part_details(view.store, booking, part.number, reader.into())
}

/// The intent of a series. One from before format 10 has it derived.
pub(crate) fn intent_of(view: &ReadView<'_>, series: &Series) -> Intent {
    if let Some(intent) = series.intent.as_deref() {
        return intent.clone();
    }
    let bookings = query::series(view.store, series.id).map(|(_, bookings)| bookings);
    derived::derive(view.store, series, &bookings.unwrap_or_default(), view.now).intent
}

/// The failure for a series with more than `max` dates to come.
pub(super) fn too_many_dates(pointer: &str, max: usize) -> Failure {
    let detail = format!("a series has at most {max} bookings");
    let error = FieldError::new(pointer, "out_of_range", detail);
    Failure::Fields(vec![error.expecting(Expected::AtMostDates(max))])
}
