//! A series without an intent, as one recurring event with exceptions.
//!
//! Its emails are sent so until the cluster has format 10, which brings the
//! [intent](mesto_booking::model::bookings::series).
//!
//! The most common time and text make the rule. A booking that differs is an exception: of the
//! occurrence on its own date, or else of the nearest one that no booking has.

use std::collections::BTreeMap;

use jiff::{
    civil::{Date, DateTime, Time},
    tz::TimeZone,
};
use mesto_booking::model::Series;
use mesto_booking::values::{HOUR_MS, LocalDate};
use mesto_booking::{Instant, Interval, query};

use super::recurrence::Pattern;
use crate::shared::ReadView;
use crate::shared::json::timestamp;
use crate::use_cases::bookings::feeds::uid;
use crate::use_cases::bookings::ical::Recurring;
use crate::use_cases::{EventStatus, IcalEvent};

/// The parts of a series' event, the rule first. `dates` are the events of the person's active bookings; without any, the result is
/// `fallback` as the cancelled series.
pub(crate) fn recurring_event(
    view: &ReadView<'_>,
    series: &Series,
    dates: Vec<IcalEvent>,
    fallback: IcalEvent,
) -> Vec<IcalEvent> {
    let all = Vec::from_iter(series.bookings().filter_map(|id| query::booking(view.store, id)));
    // Every change of a date raises its version, and no date leaves its series.
    let sequence = all.iter().fold(0, |sum: u32, it| sum.saturating_add(it.version));
    let changed_at = dates.iter().map(|it| it.changed_at).fold(fallback.changed_at, Instant::max);
    let zone = query::space(view.store, series.space)
        .and_then(|it| TimeZone::get(it.details.time_zone.as_str()).ok());
    let parts = zone.and_then(|zone| parts(series, &zone, dates, view.now));
    let mut parts =
        parts.unwrap_or_else(|| vec![IcalEvent { status: EventStatus::Cancelled, ..fallback }]);
    for part in &mut parts {
        (part.uid, part.created_at) = (uid(series.id, series.created_at), series.created_at);
        (part.sequence, part.changed_at) = (sequence, changed_at);
    }
    parts
}

fn civil(date: LocalDate) -> Option<Date> {
    Date::new(date.year().cast_signed(), date.month().cast_signed(), date.day().cast_signed()).ok()
}

fn instant(zone: &TimeZone, at: DateTime) -> Option<Instant> {
    Some(Instant::from_ms(zone.to_timestamp(at).ok()?.as_millisecond().try_into().ok()?))
}

/// Whether two events differ in nothing but their date.
fn are_alike(zone: &TimeZone, a: &IcalEvent, b: &IcalEvent) -> bool {
    let time = |it: &IcalEvent| {
        (zone.to_datetime(timestamp(it.interval.starts())).time(), it.interval.length_ms())
    };
    time(a) == time(b)
        && (&a.summary, &a.location, &a.description) == (&b.summary, &b.location, &b.description)
        && (a.status, a.is_busy, &a.parties) == (b.status, b.is_busy, &b.parties)
}

/// Whether the clocks change so near an event that calendar programs might disagree about its time.
fn is_at_clock_change(zone: &TimeZone, interval: Interval) -> bool {
    let around = interval.widened(2 * HOUR_MS);
    zone.to_offset(timestamp(around.starts())) != zone.to_offset(timestamp(around.ends()))
}

fn parts(
    series: &Series,
    zone: &TimeZone,
    mut dates: Vec<IcalEvent>,
    now: Instant,
) -> Option<Vec<IcalEvent>> {
    dates.sort_by_key(|it| it.interval);
    let local = |it: &IcalEvent| zone.to_datetime(timestamp(it.interval.starts()));
    let upcoming = dates.iter().position(|it| it.interval.ends() > now).unwrap_or(0);
    let alike =
        |one: &&IcalEvent| dates[upcoming..].iter().filter(|it| are_alike(zone, one, it)).count();
    let usual = dates[upcoming..].iter().rev().max_by_key(alike)?.clone();
    let time: Time = local(&usual).time();
    let by_rule =
        Pattern::from(series.rule).dates(series.first.get()?).into_iter().filter_map(civil);
    let mut occurrences: BTreeMap<Date, Option<IcalEvent>> =
        by_rule.map(|date| (date, None)).collect();
    let mut moved = Vec::new();
    let mut added = Vec::new();
    for event in dates {
        match occurrences.get_mut(&local(&event).date()) {
            Some(free @ None) => *free = Some(event),
            _ => moved.push(event),
        }
    }
    for event in moved {
        let (date, free) =
            (local(&event).date(), occurrences.iter_mut().filter(|(_, it)| it.is_none()));
        match free.min_by_key(|(it, _)| date.duration_since(**it).abs()) {
            Some((_, free)) => *free = Some(event),
            None => added.push((local(&event), event)),
        }
    }
    let used = || occurrences.iter().filter(|(_, it)| it.is_some()).map(|(date, _)| *date);
    let first = used().next()?;
    let last = used().next_back()?;
    let skipped = occurrences.range(first..=last).filter(|(_, it)| it.is_none());
    let starts = instant(zone, first.to_datetime(time))?;
    let rule = IcalEvent {
        interval: Interval::new(starts, starts.plus_ms(usual.interval.length_ms())).ok()?,
        recurring: Some(Recurring::Rule {
            zone: zone.clone(),
            first: first.to_datetime(time),
            rule: format!("{:#}", series.rule),
            until: Some(instant(zone, last.to_datetime(time))?),
            skipped: skipped.map(|(date, _)| date.to_datetime(time)).collect(),
            added: added.iter().map(|(at, _)| *at).collect(),
        }),
        ..usual
    };
    let booked =
        occurrences.into_iter().filter_map(|(date, it)| Some((date.to_datetime(time), it?)));
    let differs = |(at, it): &(DateTime, IcalEvent)| {
        local(it) != *at || !are_alike(zone, it, &rule) || is_at_clock_change(zone, it.interval)
    };
    let exceptions = booked.filter(differs).chain(added);
    let exceptions = exceptions.map(|(at, it)| IcalEvent {
        recurring: Some(Recurring::Exception(zone.clone(), at)),
        ..it
    });
    Some(std::iter::once(rule.clone()).chain(exceptions).collect())
}
