//! Changing a series from a date on.

use std::collections::BTreeSet;

use mesto_booking::model::{
    Answer, Booking, Frequency, Intent, IntentChange, MAX_OCCURRENCES, MoveTo, NewDate, NewDates,
    PartText, Person, Recurrence, Series, SeriesChange, Template, Weekdays,
};
use mesto_booking::query::BookingDetails;
use mesto_booking::rules::bookings::series::{derived, rivals};
use mesto_booking::values::{
    Added, AddedChange, Amount, BookingId, Change, DAY_MS, Description, DeskId, LocalDate,
    MINUTE_MS, Month, SeriesId, Since, TimeZoneName, Title, gate,
};
use mesto_booking::{Command, Instant, Interval, Placement, UtcDay, query};

use super::dates::{
    DatePlan, MAX_CHANGE_AHEAD_DAYS, MAX_OVERNIGHT_MINUTES, Planner, interval_on, is_far_ahead,
};
use super::may_see_date;
use super::own_texts::own_texts;
use super::{ShownSeries, intent_of};
use crate::shared::schedule::at_clock;
use crate::shared::{
    Caller, Consistency, Costs, Failure, GivenAnswers, Indexed, LocalTime, ReadView, Schedule,
    WorkKind, Write, boxed,
};
use crate::use_cases::bookings::agreed_amount::{self, agreeing};
use crate::use_cases::bookings::batch::RequestedPart;
use crate::use_cases::bookings::placement::{
    beyond_the_calendar, for_move, interval, place_in, space_at,
};
use crate::use_cases::bookings::series::dates::place_date;
use crate::use_cases::meetings::questions::{new_questions, resolve};
use crate::use_cases::{Asking, Channel, Service};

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
    pub fn are_around([from, until]: [Option<Self>; 2], at: Instant, zone: &TimeZoneName) -> bool {
        from.is_none_or(|it| it.first(zone) <= at) && until.is_none_or(|it| at <= it.last(zone))
    }

    pub(crate) fn first(self, zone: &TimeZoneName) -> Instant {
        match self {
            Self::On(date) => {
                // The midnight of the calendar's first or last day may lie outside it.
                at_clock(zone, date, 0)
                    .unwrap_or(UtcDay::from_number(date.days_since_epoch()).starts())
            }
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
    pub title: Change<Title>,
    /// Answers to the questions that a new desk adds.
    pub answers: Option<GivenAnswers>,
    /// Whether `answers` are instead all answers from now on.
    pub replaces_answers: bool,
    pub description: Change<Description>,
    /// All attendees from now on.
    pub attendees: Option<Vec<Person>>,
    /// See [`SeriesChange::former_attendees`].
    pub former_attendees: Option<Vec<Person>>,
    pub weekdays: Option<Weekdays>,
    /// The last date, or [`LocalDate::LAST`] for none. Later bookings are cancelled, and missing
    /// ones are added.
    pub until: Option<LocalDate>,
    pub rolling: Option<bool>,
    /// See [`Intent::accepts_costs`].
    pub accepts_costs: Option<bool>,
    /// The amount that staff agree for each date. Clearing it gives the usual price.
    pub agreed_amount: Change<Amount>,
    /// How often it repeats from now on.
    pub rhythm: Option<Rhythm>,
    /// Dates to leave out, whether they are booked or not.
    pub except: BTreeSet<LocalDate>,
    /// Dates to book after all, which were left out, skipped or cancelled.
    pub include: BTreeSet<LocalDate>,
    /// Whether a date that is refused is skipped, instead of refusing all.
    pub skips_conflicts: bool,
    /// The booking from which a person has made the edit, and the day that they have given it.
    pub edited_from: Option<(BookingId, LocalDate)>,
    /// The booking whose texts a form has shown. Any other date with a title or a description of
    /// its own keeps that, as nobody has seen it.
    pub shown_date: Option<BookingId>,
}

/// A new frequency, a new interval, or both. It counts from the first date of the change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rhythm {
    /// A monthly one takes its day from that date.
    pub frequency: Option<Frequency>,
    pub interval: Option<u8>,
}

impl SeriesEdit {
    /// Whether it gives dates another place or other details.
    fn changes_bookings(&self) -> bool {
        let of_bookings = Self {
            from: None,
            until: None,
            rolling: None,
            accepts_costs: None,
            except: BTreeSet::new(),
            include: BTreeSet::new(),
            skips_conflicts: false,
            shown_date: None,
            ..self.clone()
        };
        of_bookings != Self::default()
    }

    /// Whether it may add dates.
    pub(crate) fn changes_dates(&self) -> bool {
        self.weekdays.is_some()
            || self.rhythm.is_some()
            || self.until.is_some()
            || self.rolling.is_some()
            || !self.include.is_empty()
    }

    /// Whether only a series with an intent can take it.
    fn needs_intent(&self) -> bool {
        self.rolling.is_some()
            || self.accepts_costs.is_some()
            || !self.agreed_amount.is_keep()
            || self.rhythm.is_some()
            || self.until == Some(LocalDate::LAST)
            || self.skips_conflicts
            || !self.except.is_empty()
            || !self.include.is_empty()
    }
}

/// A booking's place in its series.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DateInSeries {
    pub series: Series,
    /// The date of the rule that it stands for.
    pub date: LocalDate,
    /// The rule, the desk and the times of that date's part.
    pub template: Template,
    /// The texts of that part.
    pub text: PartText,
}

impl Service {
    /// Changes every upcoming booking of a series, or none, unless the edit skips conflicts.
    ///
    /// # Errors
    /// Returns the conflicts of all occurrences, or the reason why the command could not be decided.
    #[boxed]
    pub async fn change_series(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        series: SeriesId,
        edit: &SeriesEdit,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let write = &self.write_in_turn(caller, write, WorkKind::Large).await?;

        let prepare = |view: &ReadView<'_>| {
            let (mut change, mut parts) = prepare(view, caller, channel, series, edit)?;
            add_contested_date(view, &mut change, &mut parts)?;
            Ok((Command::ChangeSeries { since: Since, change }, parts))
        };
        let proposed = self.propose_dates(caller, write, channel, prepare).await?;
        self.show_series(caller, proposed).await
    }

    /// The dates that the changed part of a series would have booked, in order, as this node knows
    /// it. The booking rules are not checked.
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
        let (change, _) = self.read_own(caller, Consistency::LOCAL, plan).await?.value?;

        let kept = change.moves.iter().filter(|(id, _)| !change.dropped().contains(id));
        let placements = kept.map(|(_, to)| to.placement).chain(change.added());
        let mut dates = Vec::from_iter(placements.map(|placement| placement.local.date));
        dates.sort_unstable();
        Ok(dates)
    }

    /// What a change would cost, as this node knows it; nothing if it would be refused.
    ///
    /// # Errors
    /// As [`Self::dates_after_change`].
    pub async fn costs_of_change(
        &self,
        caller: &Caller,
        series: SeriesId,
        edit: &SeriesEdit,
    ) -> Result<Costs, Failure> {
        let costs = |view: &ReadView<'_>| {
            let (change, _) = prepare(view, caller, Channel::Api, series, edit)?;
            Ok(view.costs_of(caller, &Command::ChangeSeries { since: Since, change }))
        };
        self.read_own(caller, Consistency::LOCAL, costs).await?.value
    }

    /// A booking's place in its series; `None` if the caller cannot change that series.
    ///
    /// # Errors
    /// The state cannot be read.
    pub async fn date_in_series(
        &self,
        caller: &Caller,
        consistency: Consistency,
        booking: &Booking,
    ) -> Result<Indexed<Option<DateInSeries>>, Failure> {
        self.read_own(caller, consistency, |view| {
            let (series, ..) = own_series(view, booking.series?).ok()?;
            let intent = intent_of(view, &series);
            let own = intent.date_of(booking.id)?;
            let part = own.part.and_then(|number| intent.part(number));
            let part = part.unwrap_or(intent.part_on(own.date));

            let text = text_of(view, &series, part.number);
            Some(DateInSeries { date: own.date, template: part.template, text, series })
        })
        .await
    }
}

/// A series with the bookings that the caller may see, and the time zone of its space.
pub(crate) fn own_series(
    view: &ReadView<'_>,
    id: SeriesId,
) -> Result<(Series, Vec<Booking>, TimeZoneName), Failure> {
    let find = || {
        let (series, mut bookings) = query::series(view.store, id)?;
        let caller = view.caller.filter(|it| it.user == series.user || it.manages(series.space))?;
        bookings.retain(|booking| may_see_date(&caller, &series, booking));
        let zone = query::space(view.store, series.space)?.details.time_zone;
        Some((series, bookings, zone))
    };
    find().ok_or(Failure::NotFound("series"))
}

/// The first date of a series' rules that starts at this time or later, or any day between that and
/// the one before.
pub(crate) fn first_date_from(
    view: &ReadView<'_>,
    intent: &Intent,
    zone: &TimeZoneName,
    at: Instant,
) -> LocalDate {
    let date = LocalTime::of(at, zone).date;
    let time = interval_on(view, &intent.part_on(date).template, date);
    if time.is_ok_and(|time| time.starts() < at) { date.plus_days(1).unwrap_or(date) } else { date }
}

/// The texts of a part. Those of a series without an intent are its most usual date's.
pub(super) fn text_of(view: &ReadView<'_>, series: &Series, part: u16) -> PartText {
    let Some(model) = model_of(view, series, part) else {
        return query::series_text(view.store, series.id, part);
    };
    let details = view.details(&model, mesto_booking::Actor::Operator);
    PartText { title: details.title, description: details.description, answers: details.answers }
}

/// The most usual date of a part, for a series without an intent.
fn model_of(view: &ReadView<'_>, series: &Series, part: u16) -> Option<Booking> {
    if series.intent.is_some() {
        return None;
    }
    let (_, bookings) = query::series(view.store, series.id)?;
    let mut models = derived::derive(view.store, series, &bookings, view.now).models;
    models.truncate(usize::from(part) + 1);
    models.pop()
}

fn prepare(
    view: &ReadView<'_>,
    caller: &Caller,
    channel: Channel,
    id: SeriesId,
    edit: &SeriesEdit,
) -> Result<(SeriesChange, Vec<RequestedPart>), Failure> {
    let (series, mut reached, zone) = own_series(view, id)?;
    let mut old = intent_of(view, &series);
    let from = edit.from.map_or(Instant::EPOCH, |bound| bound.first(&zone));
    let last_of_former_user = || query::series(view.store, id)?.1.pop();
    let any_date = reached.last().cloned().or_else(last_of_former_user);
    let any_date = any_date.ok_or(Failure::NotFound("series"))?;
    reached.retain(|booking| SeriesChange::reaches(booking, from, view.now));

    let from_date = first_date_from(view, &old, &zone, from.max(view.now.plus_ms(1)));
    if is_far_ahead(view, from_date) {
        let why = format!("a change of a series begins within {MAX_CHANGE_AHEAD_DAYS} days");
        return Err(Failure::field("/from", "out_of_range", why));
    }

    let goes_on = (old.has_undecided_days() || old.retried_until() >= Some(from_date))
        && from_date <= old.until;
    let extends = edit.until.is_some() || edit.rolling.is_some() || !edit.include.is_empty();
    if reached.is_empty() && !goes_on && !extends {
        let why = "the series has no upcoming booking from then on";
        return Err(Failure::field("/from", "out_of_range", why));
    }
    if edit.until.is_some_and(|until| Bound::On(until).last(&zone) < from) {
        return Err(Failure::field("/until", "out_of_range", "it must not be before `from`"));
    }
    if let Some(desk) = edit.desk {
        check_may_see_desk(view, desk, any_date.desk)?;
    }
    agreed_amount::check(view, Month::of(from_date), edit.agreed_amount)?;

    // Plan the parts and the dates.
    let text = text_of(view, &series, old.part_on(from_date).number);
    let mut model = view.details(&any_date, caller.actor());
    let old_desk = old.part_on(from_date).template.desk;
    // A desk that the series had not booked yet may have been deleted.
    if query::desk(view.store, old_desk).is_some() {
        model.booking.desk = old_desk;
    }
    model.answers.clone_from(&text.answers);
    let answers =
        answers_of(view, caller, channel, &model, edit)?.filter(|new| *new != text.answers);
    let changes_text = answers.is_some()
        || edit.title.alters(text.title.as_ref())
        || edit.description.alters(text.description.as_ref());

    let bookings = query::series(view.store, id).map_or_default(|(_, all)| all);
    if edit.changes_bookings() {
        old.replace_awaited_bookings(from_date);
    }
    reopen_cancelled_end(&mut old, &bookings, edit);

    let reached = &reached;
    let planner = Planner {
        view,
        old: &old,
        bookings: &bookings,
        reached,
        edit,
        from: from_date,
        changes_text,
    };
    let plan = planner.plan()?;

    // Place them.
    let mut change = SeriesChange {
        series: id,
        from,
        moves: Vec::new(),
        title: edit.title.clone(),
        answers: Added(answers_of_dates(view, caller, channel, reached, edit)?),
        description: AddedChange(edit.description.clone()),
        attendees: Added(edit.attendees.clone()),
        dates: Added(None),
        former_attendees: Added(edit.former_attendees.clone()),
        intent: Added(None),
        own_texts: Added(own_texts(view, &series, &old, reached, edit)),
    };
    let (added, parts) = place_dates(view, &series, &plan, reached, edit, &mut change.moves)?;

    if gate::STORES_SERIES_INTENT.is_enabled(view.format) || edit.needs_intent() {
        let DatePlan { intent, dropped, .. } = plan;
        let skips_conflicts = edit.skips_conflicts;
        let wanted =
            IntentChange { intent, from: from_date, answers, dropped, added, skips_conflicts };
        change.intent = Added(Some(Box::new(wanted)));
    } else if edit.changes_dates() {
        change.dates = Added(Some(as_new_dates(view, &series, plan, reached, &added, any_date.id)));
    }
    Ok((change, parts))
}

/// Lets a new end bring back the dates that were cancelled as the rest of the series.
fn reopen_cancelled_end(intent: &mut Intent, bookings: &[Booking], edit: &SeriesEdit) {
    let has_new_end =
        edit.until.is_some_and(|until| until != intent.until) || edit.rolling == Some(true);
    let Some(cancellation) = intent.last_cancellation else {
        return;
    };
    if !has_new_end || cancellation.is_open_ended.is_none() {
        return;
    }

    let cancelled = bookings.iter().filter(|booking| booking.cancelled_at.is_some());
    for booking in cancelled.filter(|booking| booking.index == cancellation.index) {
        for date in intent.dates.iter_mut().filter(|date| date.booking == booking.id) {
            date.part = None;
        }
    }
    intent.gaps.retain(|gap| !gap.is_restorable);
    intent.until = cancellation.former_until;
    intent.last_cancellation = None;
}

/// Adds the first later date whose new place another rolling series wants, so that the change
/// reports it as a conflict now.
fn add_contested_date(
    view: &ReadView<'_>,
    change: &mut SeriesChange,
    parts: &mut Vec<RequestedPart>,
) -> Result<(), Failure> {
    let Some(wanted) = change.intent.as_deref_mut() else {
        return Ok(());
    };
    let (series, ..) = own_series(view, change.series)?;
    let old = intent_of(view, &series);
    let Some(date) = rivals::first_contested(view.store, &series, &old, &wanted.intent) else {
        return Ok(());
    };

    let new = place_date(view, &wanted.intent, date)?;
    let desk = wanted.intent.part_on(date).template.desk;
    if wanted.added.len() < MAX_OCCURRENCES && new.placement.bookable_from > view.now {
        parts.push(requested_part(view, &series, desk, &new.placement, None)?);
        wanted.added.push(new);
    }
    Ok(())
}

fn requested_part(
    view: &ReadView<'_>,
    series: &Series,
    desk: DeskId,
    placement: &Placement,
    moving: Option<BookingId>,
) -> Result<RequestedPart, Failure> {
    let zone = space_at(view, desk)?.details.time_zone.clone();
    let when = Some((placement.interval, zone));
    Ok(RequestedPart { desk, when, for_user: Some(series.user), is_anothers: false, moving })
}

/// Places the bookings that a change reaches into `moves`. Returns the added dates, and all dates as
/// the parts of a request.
fn place_dates(
    view: &ReadView<'_>,
    series: &Series,
    plan: &DatePlan,
    reached: &[Booking],
    edit: &SeriesEdit,
    moves: &mut Vec<(BookingId, MoveTo)>,
) -> Result<(Vec<NewDate>, Vec<RequestedPart>), Failure> {
    let mut parts = Vec::new();
    for booking in reached {
        let desk = edit.desk.unwrap_or(booking.desk);
        let to = destination(view, booking, edit, plan.moved.get(&booking.id).copied())?;
        let mut placement = agreeing(view, for_move(view, booking, desk, to)?, edit.agreed_amount)?;
        if plan.beyond_window.contains(&booking.id) {
            placement.bookable_from = booking.created_at;
        }
        moves.push((
            booking.id,
            MoveTo { desk: edit.desk, placement, placed_from: booking.version },
        ));
        parts.push(requested_part(view, series, desk, &to, Some(booking.id))?);
    }

    let mut added = Vec::new();
    for date in &plan.added {
        let new = place_date(view, &plan.intent, *date)?;
        let desk = plan.intent.part_on(*date).template.desk;
        parts.push(requested_part(view, series, desk, &new.placement, None)?);
        added.push(new);
    }
    Ok((added, parts))
}

/// A plan as format 9 takes it. Added dates copy a booking there.
fn as_new_dates(
    view: &ReadView<'_>,
    series: &Series,
    plan: DatePlan,
    reached: &[Booking],
    added: &[NewDate],
    any_date: BookingId,
) -> NewDates {
    let last = plan.intent.last_part().template;
    let model = model_of(view, series, u16::MAX).map(|model| model.id);
    let staying = reached.iter().map(|booking| booking.id).filter(|id| !plan.dropped.contains(id));
    let template = staying.max_by_key(|id| Some(*id) == model).or(model).unwrap_or(any_date);

    NewDates {
        first: last.first,
        rule: Recurrence { until: plan.intent.until, ..last.rule },
        dropped: plan.dropped,
        template,
        added: added.iter().map(|new| new.placement).collect(),
    }
}

/// The answers of each booking, or one list for all; `None` if the edit changes none.
fn answers_of_dates(
    view: &ReadView<'_>,
    caller: &Caller,
    channel: Channel,
    bookings: &[Booking],
    edit: &SeriesEdit,
) -> Result<Option<Vec<Vec<Answer>>>, Failure> {
    if edit.answers.is_none() && edit.desk.is_none() {
        return Ok(None);
    }

    let mut lists = Vec::new();
    let mut has_changed = false;
    for booking in bookings {
        let old = view.details(booking, caller.actor());
        let new = answers_of(view, caller, channel, &old, edit)?.unwrap_or_default();
        has_changed |= new != old.answers;
        lists.push(new);
    }

    if lists.iter().all(|list| Some(list) == lists.first()) {
        lists.truncate(1);
    }
    Ok(has_changed.then_some(lists))
}

/// A member whose address is unverified must not tell a private space's desk from a missing one.
fn check_may_see_desk(view: &ReadView<'_>, desk: DeskId, present: DeskId) -> Result<(), Failure> {
    let must_verify = view.caller.is_some_and(|caller| caller.must_verify);
    if space_at(view, desk)?.is_private() && desk != present && must_verify {
        return Err(Failure::NotFound("desk"));
    }
    Ok(())
}

/// A booking's answers after the change. A program replaces them. A form adds those that the new desk asks for, because each date
/// may have answers of its own.
fn answers_of(
    view: &ReadView<'_>,
    caller: &Caller,
    channel: Channel,
    old: &BookingDetails,
    edit: &SeriesEdit,
) -> Result<Option<Vec<Answer>>, Failure> {
    if edit.answers.is_none() && edit.desk.is_none() {
        return Ok(None);
    }

    let desk = edit.desk.unwrap_or(old.booking.desk);
    let space = space_at(view, desk)?;
    let asking = Asking::of(channel, caller, Some(old.booking.user), space.id);
    let questions = space.details.questions();
    if let Some(given) = edit.answers.as_ref().filter(|_| edit.replaces_answers) {
        return resolve(questions, given, asking).map(Some);
    }
    let (given, asking) =
        (edit.answers.clone().unwrap_or_default(), asking.optional_for_api(view.format));
    let mut answers = resolve(&new_questions(view, old, desk)?, &given, asking)?;
    let is_kept = |answer: &&Answer| {
        answers.is_empty() || questions.iter().any(|it| it.is_answered_by(answer))
    };
    let kept = Vec::from_iter(old.answers.iter().filter(is_kept).cloned());
    answers.splice(..0, kept);
    Ok(Some(answers))
}

/// The place of a booking after the edit, on its own date or on another.
fn destination(
    view: &ReadView<'_>,
    booking: &Booking,
    edit: &SeriesEdit,
    date: Option<LocalDate>,
) -> Result<Placement, Failure> {
    let (desk, mut old) = (edit.desk.unwrap_or(booking.desk), booking.interval);
    let space = space_at(view, desk)?;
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
                let is_overnight = ends_at <= starts_at
                    && next_day.ms_since(starts_at) <= u64::from(MAX_OVERNIGHT_MINUTES) * MINUTE_MS;
                if is_overnight { next_day } else { ends_at }
            }
        },
        (Some(_), None) => schedule.moved_end(old, starts_at),
        (None, None) => old.ends(),
    };
    place_in(view.format, &schedule, interval(starts_at, ends_at, "/end_time")?)
}
