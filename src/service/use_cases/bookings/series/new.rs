//! Builds the command for a new series: its dates, their placements, and its intent.

use mesto_booking::model::bookings::series::record::max_occurrences;
use mesto_booking::model::{MoveTo, NewInfo, NewIntent, NewSeriesGuest, SeriesDetails, Template};
use mesto_booking::query::BookingDetails;
use mesto_booking::values::{
    Added, BookingId, DAY_MINUTES, DAY_MS, LocalDate, MINUTE_MS, Month, TimeZoneName, UserId, gate,
};
use mesto_booking::{Command, Instant, Interval, Placement, Refusal, query};

use super::dates::check_can_roll;
use super::recurrence::{Ends, MAX_SPAN_DAYS};
use super::{Adoption, NewSeries, too_many_dates};
use crate::shared::{Caller, Failure, GivenAnswers, LocalTime, ReadView, Schedule};
use crate::use_cases::bookings::agreed_amount::{self, agreeing};
use crate::use_cases::bookings::batch::{PreparedCommand, RequestedPart};
use crate::use_cases::bookings::placement::{
    beyond_the_calendar, for_move, interval, place_in, space_at,
};
use crate::use_cases::{Asking, Channel};

/// Within how many days the `COUNT` of a rolling series must be reached.
const MAX_COUNTED_DAYS: u32 = 10 * MAX_SPAN_DAYS;

pub(crate) fn prepare_series(
    view: &ReadView<'_>,
    caller: &Caller,
    channel: Channel,
    wanted: &NewSeries,
) -> Result<PreparedCommand, Failure> {
    let space = space_at(view, wanted.desk)?;
    let zone = &space.details.time_zone;
    let schedule = Schedule::of(&space)?;
    let span = first_interval(&schedule, wanted)?;
    let first = schedule.date_of(wanted.starts_at).ok_or_else(beyond_the_calendar)?;
    agreed_amount::check(view, Month::of(first), wanted.agreed_amount)?;

    // Place the dates. That of an adopted booking is booked already.
    let until = last_day(&schedule, first, wanted)?;
    let mut occurrences = Vec::new();
    for starts_at in times(view, &schedule, (first, until), wanted)? {
        let time = interval(starts_at, schedule.same_end(span, starts_at), "/ends_at")?;
        occurrences.push(place_in(view.format, &schedule, time)?);
    }
    let last = occurrences.last().map_or(first, |placement| placement.local.date);
    let until = if wanted.is_rolling { until } else { last };

    // The details are those of the request, or else of the adopted booking.
    let adopted = wanted.adopts.map(|adopts| adopted(view, caller, adopts)).transpose()?;
    let kept = if wanted.adopts.is_some_and(|adopts| adopts.keeps_details) {
        adopted.as_ref()
    } else {
        None
    };
    let answers = match kept.filter(|old| old.booking.desk == wanted.desk) {
        Some(old) if wanted.answers == GivenAnswers::default() => Added(Some(old.answers.clone())),
        _ => {
            let asking = Asking::of(channel, caller, wanted.user, space.id);
            asking.stored(space.details.questions(), &wanted.answers)?
        }
    };
    let mut details = details_of(first, &wanted.info, kept);
    details.guest = Added(guest_of(wanted)?.map(Box::new));

    // An older format refuses what it lacks, and says that it must be upgraded.
    let needs_intent = wanted.is_rolling
        || wanted.skips_conflicts
        || adopted.is_some()
        || wanted.agreed_amount.is_set();
    if needs_intent || gate::STORES_SERIES_INTENT.is_enabled(view.format) {
        let placement = place_in(view.format, &schedule, span)?;
        let adopts = adopted.map(|old| destination(view, &old, wanted, placement)).transpose()?;
        let intent = intent_of(wanted, zone, span, until, adopts)?;
        details.intent = Added(Some(Box::new(intent)));
    }
    let has_details = gate::HAS_SERIES_DETAILS.is_enabled(view.format)
        || wanted.info != NewInfo::default()
        || needs_intent;

    let part = |placement: &Placement| RequestedPart {
        desk: wanted.desk,
        when: Some((placement.interval, zone.clone())),
        for_user: wanted.user,
        is_anothers: false,
        moving: None,
    };
    Ok(PreparedCommand {
        wanted: occurrences.iter().map(part).collect(),
        command: Command::CreateSeries {
            for_user: wanted.user,
            desk: wanted.desk,
            rule: wanted.pattern.between(first, until),
            occurrences,
            answers,
            details: Added(has_details.then_some(details)),
        },
    })
}

fn first_interval(schedule: &Schedule<'_>, wanted: &NewSeries) -> Result<Interval, Failure> {
    let ends_at = wanted.ends_at.unwrap_or_else(|| schedule.slot_end(wanted.starts_at));
    let span = interval(wanted.starts_at, ends_at, "/ends_at")?;
    if span.length_ms() > u64::from(MAX_SPAN_DAYS) * DAY_MS {
        let why = "this is the end of the first booking, not of the series; it is too long after the start";
        return Err(Failure::field("/ends_at", "out_of_range", why));
    }
    Ok(span)
}

/// The last day on which the series may have a date.
fn last_day(
    schedule: &Schedule<'_>,
    first: LocalDate,
    wanted: &NewSeries,
) -> Result<LocalDate, Failure> {
    let out_of_range = |detail: String| Failure::field(wanted.end_field, "out_of_range", detail);
    let days_max = if wanted.is_rolling { MAX_COUNTED_DAYS } else { MAX_SPAN_DAYS };

    let last = match wanted.pattern.ends() {
        Ends::Never => LocalDate::LAST,
        Ends::On(date) => date,
        Ends::At(moment) => {
            let date = schedule.date_of(moment).ok_or_else(beyond_the_calendar)?;
            let is_too_late = schedule.same_time_on(date, wanted.starts_at) > Some(moment);
            if is_too_late { date.previous().unwrap_or(date) } else { date }
        }
        Ends::Count(0) => first.previous().unwrap_or(first),
        Ends::Count(count) => {
            let before_last = usize::try_from(count - 1).unwrap_or(usize::MAX);
            let last = wanted.pattern.dates_within(first, days_max).nth(before_last);
            last.ok_or_else(|| out_of_range(format!("that many take more than {days_max} days")))?
        }
    };

    if !wanted.is_rolling && first.plus_days(MAX_SPAN_DAYS).is_some_and(|furthest| last > furthest)
    {
        return Err(out_of_range(format!(
            "a series ends {MAX_SPAN_DAYS} days after it begins at the latest, unless it is `rolling`"
        )));
    }
    Ok(last)
}

/// The starts of the dates that are booked now: all, or for a rolling series those within the
/// booking window. The first date is always among them, so that it is refused if it is too far ahead.
fn times(
    view: &ReadView<'_>,
    schedule: &Schedule<'_>,
    (first, last): (LocalDate, LocalDate),
    wanted: &NewSeries,
) -> Result<Vec<Instant>, Failure> {
    let is_adopting = wanted.adopts.is_some();
    let max = max_occurrences(view.format) - usize::from(is_adopting);
    let dates =
        wanted.pattern.dates_within(first, MAX_COUNTED_DAYS).take_while(|date| *date <= last);
    let mut dates = dates
        .filter(|date| !(wanted.except.contains(date) || is_adopting && *date == first))
        .filter_map(|date| Some((date, schedule.same_time_on(date, wanted.starts_at)?)))
        .peekable();
    if dates.peek().is_none() {
        let why = "there is no such date until then";
        return Err(Failure::field(wanted.end_field, "out_of_range", why));
    }

    let ignores_window = wanted.overrides_rules && last != LocalDate::LAST;
    let mut times = Vec::new();
    for (date, starts_at) in dates {
        let is_open =
            ignores_window || schedule.bookable_from(date).is_some_and(|opens| opens <= view.now);
        let has_first = is_adopting || !times.is_empty();
        if wanted.is_rolling && has_first && (!is_open || times.len() == max) {
            break;
        }
        if times.len() == max {
            return Err(too_many_dates(wanted.end_field, max_occurrences(view.format)));
        }
        times.push(starts_at);
    }
    Ok(times)
}

/// The booking that is to become a series.
fn adopted(
    view: &ReadView<'_>,
    caller: &Caller,
    adopts: Adoption,
) -> Result<BookingDetails, Failure> {
    let booking = query::booking(view.store, adopts.booking)
        .filter(|booking| booking.user == caller.user || caller.manages(booking.space))
        .ok_or(Failure::NotFound("booking"))?;
    if !booking.can_repeat() {
        let why = "only a member's single booking can become a series";
        return Err(Failure::field("/booking", "mismatch", why));
    }
    if adopts.expected_version.is_some_and(|version| version != booking.version) {
        return Err(Failure::refused(Refusal::VersionMismatch { current: booking.version }, 0));
    }
    Ok(view.details(&booking, caller.actor()))
}

fn destination(
    view: &ReadView<'_>,
    old: &BookingDetails,
    wanted: &NewSeries,
    placement: Placement,
) -> Result<(BookingId, MoveTo), Failure> {
    let booking = &old.booking;
    let placement = for_move(view, booking, wanted.desk, placement)?;
    let placement = agreeing(view, placement, wanted.agreed_amount)?;
    Ok((booking.id, MoveTo { desk: Some(wanted.desk), placement, placed_from: booking.version }))
}

/// The details of a request. Those that it leaves empty are taken from `kept`.
fn details_of(first: LocalDate, info: &NewInfo, kept: Option<&BookingDetails>) -> SeriesDetails {
    let kept_people = || {
        let listed = kept.iter().flat_map(|old| &old.attendees);
        listed.map(|attendee| attendee.person.clone()).collect()
    };
    SeriesDetails {
        first,
        title: info.title.clone().or_else(|| kept?.title.clone()),
        description: info.description.cloned().or_else(|| kept?.description.clone()),
        attendees: info.attendees.cloned().unwrap_or_else(kept_people),
        intent: Added(None),
        guest: Added(None),
    }
}

/// A member's guest can have no series, and a member's own follows the rules.
fn guest_of(wanted: &NewSeries) -> Result<Option<NewSeriesGuest>, Failure> {
    let Some(person) = wanted.info.guest.clone() else {
        let why = "only the series of an outside customer can override rules";
        let refusal = Failure::field("/override_rules", "mismatch", why);
        return if wanted.overrides_rules { Err(refusal) } else { Ok(None) };
    };
    if wanted.user != Some(UserId::NOBODY) || wanted.adopts.is_some() {
        let why = "a guest can have a series only as an outside customer, with `without_host`";
        return Err(Failure::field("/guest", "mismatch", why));
    }

    let customer = wanted.info.customer.get();
    Ok(Some(NewSeriesGuest { person, customer, overrides_rules: wanted.overrides_rules }))
}

fn intent_of(
    wanted: &NewSeries,
    zone: &TimeZoneName,
    span: Interval,
    until: LocalDate,
    adopts: Option<(BookingId, MoveTo)>,
) -> Result<NewIntent, Failure> {
    let start = LocalTime::of(span.starts(), zone);
    let end = LocalTime::of(span.ends(), zone);
    let nights = end.date.days_since_epoch().saturating_sub(start.date.days_since_epoch());
    let end_minute = nights * u32::from(DAY_MINUTES) + u32::from(end.minute);
    // In the hour that the clocks repeat, an end can be no later than its start.
    let by_clock = end_minute.checked_sub(start.minute.into()).filter(|minutes| *minutes > 0);
    let minutes = by_clock.map_or(span.length_ms() / MINUTE_MS, u64::from);

    let template = Template {
        rule: wanted.pattern.between(start.date, LocalDate::LAST),
        first: start.date,
        desk: wanted.desk,
        start_minute: start.minute,
        minutes: u16::try_from(minutes).unwrap_or(u16::MAX - DAY_MINUTES),
        approved_until: None,
        agreed_amount: Added(wanted.agreed_amount.value()),
    };
    if wanted.is_rolling {
        check_can_roll(&template.rule, "/rolling")?;
    }

    let left_out = wanted.except.iter().filter(|date| template.falls_on(**date) && **date <= until);
    Ok(NewIntent {
        template,
        until,
        is_rolling: wanted.is_rolling,
        left_out: left_out.copied().collect(),
        skips_conflicts: wanted.skips_conflicts,
        adopts,
        accepts_costs: Added(wanted.accepts_costs.then_some(())),
    })
}
