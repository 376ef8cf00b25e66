//! The data from which `calendar.js` draws a day or a week.

use std::collections::BTreeMap;

use mesto_booking::model::Desk;
use mesto_booking::values::{DAY_MINUTES, LocalDate, MINUTE_MS, TimeZoneName};
use mesto_booking::{Instant, Interval};
use mesto_service::shared::{LocalTime, Slot};
use mesto_service::use_cases::{CalendarItem, What};
use serde_json::{Value, json};

use super::{CalendarMode, RequestedCalendar, agenda::label, days::Unbookable};
use crate::shared::links;

/// The hours of a day on which nothing is open.
const USUAL_MINUTES: (u16, u16) = (8 * 60, 18 * 60);

/// A time on the space's clock, without an offset, so that the library converts nothing.
fn local(at: Instant, zone: &TimeZoneName) -> String {
    let LocalTime { date, minute, .. } = LocalTime::of(at, zone);
    format!("{date}T{:02}:{:02}:00", minute / 60, minute % 60)
}

/// The start and the end in local time. When the clocks go back, an end can be no later on the
/// clock than its start; it is then drawn by its length.
fn ends(interval: Interval, zone: &TimeZoneName) -> [String; 2] {
    let [start, end] = [interval.starts(), interval.ends()].map(|at| local(at, zone));
    if end > start {
        [start, end]
    } else {
        [start, local(interval.ends().plus_ms(60 * MINUTE_MS), zone)]
    }
}

const fn gcd(a: u16, b: u16) -> u16 {
    if b == 0 { a } else { gcd(b, a % b) }
}

/// The grid's data, or `None` for a view that has no grid.
pub(super) fn data(shown: &RequestedCalendar<'_>) -> Option<Value> {
    let locale = &shown.ctx.locale;
    let calendar = shown.calendar();
    let view = match (shown.view, calendar.desks.len()) {
        (CalendarMode::Mine, _) | (CalendarMode::Week, 1) => "timeGridWeek",
        (CalendarMode::Month, _) | (_, 0) => return None,
        (CalendarMode::Day, _) => "resourceTimeGridDay",
        (CalendarMode::Week, _) => "resourceTimelineWeek",
    };
    let has_hours = view != "resourceTimelineWeek";

    // The bookings and blocks, then the backgrounds.
    let mut events =
        Vec::from_iter(calendar.entries.iter().map(|entry| event(shown, entry, has_hours)));
    if !has_hours {
        events.extend(calendar.desks.iter().flat_map(|desk| unbookable_days(shown, desk)));
    } else if calendar.desks.is_empty() {
        events.extend(backgrounds(shown, None));
    } else {
        events.extend(calendar.desks.iter().flat_map(|desk| backgrounds(shown, Some(desk))));
    }

    let resource = |desk: &Desk| {
        let about = json!({
            "link": shown.desk_link(desk.id),
            "capacity": crate::spaces::capacity(locale, desk),
        });
        json!({"id": desk.id.to_string(), "title": desk.label.as_str(), "extendedProps": about})
    };

    let (first, last, step) = hours(shown);
    let day_label = |(number, date): (usize, &LocalDate)| {
        let label = match shown.days.unbookable(None, number) {
            None | Some(Unbookable::Past) => locale.short_date(*date),
            Some(reason) => format!("{}\n{}", locale.short_date(*date), locale.t(reason.message())),
        };
        (date.to_string(), label)
    };
    let hour_label =
        |minute: u16| (format!("{:02}:{:02}", minute / 60, minute % 60), locale.minute(minute));
    let day_labels = calendar.dates.iter().enumerate().map(day_label);
    let labels = day_labels.chain((first..last).step_by(60).map(hour_label));

    let desk_to_book = if shown.view == CalendarMode::Mine { None } else { shown.desk };
    Some(json!({
        "view": view,
        "date": calendar.date.to_string(),
        "today": calendar.today.to_string(),
        "events": events,
        "resources": Vec::from_iter(calendar.desks.iter().map(resource)),
        "first": first,
        "last": last,
        "step": step,
        "focus": focus(shown, last),
        "labels": BTreeMap::from_iter(labels),
        "hour12": locale.american,
        "sheet": shown.sheet_link(desk_to_book, None),
        "name": locale.t("calendar"),
    }))
}

/// A booking or a block as an event of the library. Only a grid with hours lets it be resized.
fn event(shown: &RequestedCalendar<'_>, entry: &CalendarItem, has_hours: bool) -> Value {
    let calendar = shown.calendar();
    let words = label(shown.ctx, calendar, entry, shown.view == CalendarMode::Mine);
    let [start, end] = ends(entry.interval, &calendar.space.details.time_zone);
    let booking = match &entry.what {
        What::Booking(booking) => Some(booking),
        What::Block(_) => None,
    };
    let version = booking.and_then(|booking| booking.open).map(|(_, version)| version);

    json!({
        "id": format!("{} {} {}", entry.desk, entry.interval.starts().as_ms(), words.class),
        "start": start,
        "end": end,
        "resourceId": entry.desk.to_string(),
        "classNames": ["entry", words.class],
        "startEditable": booking.is_some_and(|booking| booking.is_movable),
        "durationEditable": has_hours && booking.is_some_and(|booking| booking.is_resizable),
        "extendedProps": {
            "time": words.time,
            "text": words.text,
            "link": words.link.or_else(|| waitlist_link(shown, entry)),
            "desk": entry.label.as_str(),
            "version": version,
            "place": {"desk": entry.desk.to_string(), "start": start, "end": end},
        },
    })
}

/// The page on which a member waits for the place of somebody else's upcoming booking.
fn waitlist_link(shown: &RequestedCalendar<'_>, entry: &CalendarItem) -> Option<String> {
    let is_anothers = matches!(&entry.what, What::Booking(booking) if !booking.is_mine);
    let is_upcoming = entry.interval.starts() > shown.calendar().now;
    if !is_anothers || !is_upcoming || shown.ctx.caller().is_none() {
        return None;
    }

    let pairs = [
        ("desk", entry.desk.to_string()),
        ("starts_at", links::instant(entry.interval.starts())),
        ("ends_at", links::instant(entry.interval.ends())),
    ];
    Some(links::with_query(&format!("{}/wait", shown.space_path()), pairs))
}

/// The minute to scroll to: the one asked for, or else the present one, or else the earliest at
/// which an entry starts. `last` is the minute at which the grid ends.
fn focus(shown: &RequestedCalendar<'_>, last: u16) -> u16 {
    let calendar = shown.calendar();
    let zone = &calendar.space.details.time_zone;

    let now = LocalTime::of(calendar.now, zone);
    let shows_now =
        calendar.dates.contains(&now.date) && now.minute < last && shown.view != CalendarMode::Mine;
    let earliest = calendar
        .entries
        .iter()
        .map(|entry| LocalTime::of(entry.interval.starts(), zone).minute)
        .min();

    shown.params.from.or(shows_now.then_some(now.minute)).or(earliest).unwrap_or(USUAL_MINUTES.0)
}

/// The first and the last minute that the grid shows, in whole hours, and the step in minutes on
/// which every slot begins.
fn hours(shown: &RequestedCalendar<'_>) -> (u16, u16, u16) {
    let calendar = shown.calendar();
    let zone = &calendar.space.details.time_zone;
    let slots = calendar.slots.values().flatten().flatten().map(|slot| slot.interval);
    let minutes = |interval: Interval| {
        let from = LocalTime::of(interval.starts(), zone);
        let to = LocalTime::of_end(interval.ends(), zone);
        if from.date == to.date { (from.minute, to.minute) } else { (0, DAY_MINUTES) }
    };

    let booked = calendar
        .entries
        .iter()
        .filter(|entry| matches!(entry.what, What::Booking(_)))
        .map(|entry| minutes(entry.interval));
    let slots = std::collections::BTreeSet::from_iter(slots.map(minutes));
    let all = Vec::from_iter(slots.iter().copied().chain(booked));

    let earliest = all.iter().map(|(from, _)| *from).min();
    let latest = all.iter().map(|(_, to)| *to).max();
    let (first, last) = earliest.zip(latest).unwrap_or(USUAL_MINUTES);

    // The slots come first in `all`, and only they set the step.
    let step = all.iter().take(slots.len()).fold(60, |step, (from, to)| gcd(gcd(step, *from), *to));
    (first / 60 * 60, last.div_ceil(60) * 60, step.max(5))
}

/// The times in which a desk can be booked, which are drawn light, and the line of the present
/// time.
fn backgrounds(shown: &RequestedCalendar<'_>, desk: Option<&Desk>) -> Vec<Value> {
    let calendar = shown.calendar();
    let viewer = shown.ctx.caller().map(|caller| caller.user);
    let seen = desk.map(|desk| shown.ctx.service().as_seen_by(desk, viewer));
    let is_open = |slot: &&Slot| {
        slot.interval.ends() > calendar.now
            && seen
                .as_ref()
                .is_none_or(|desk| !desk.is_reserved_from(calendar.now, viewer, slot.interval))
    };

    let days = calendar.slots[&desk.and_then(|desk| desk.zone)].iter().enumerate();
    let bookable = days.filter(|(number, _)| shown.days.unbookable(desk, *number).is_none());

    // Adjacent open slots are merged into one run.
    let mut runs = Vec::<Interval>::new();
    for slot in bookable.flat_map(|(_, slots)| slots).filter(is_open) {
        let before = runs.pop_if(|run| run.ends() == slot.interval.starts());
        runs.extend(
            Interval::new(before.unwrap_or(slot.interval).starts(), slot.interval.ends()).ok(),
        );
    }

    let now = Interval::new(calendar.now, calendar.now.plus_ms(2 * MINUTE_MS)).ok();
    let event = |(interval, class)| {
        let [start, end] = ends(interval, &calendar.space.details.time_zone);
        json!({
            "start": start,
            "end": end,
            "display": "background",
            "classNames": [class],
            "resourceId": desk.map(|desk| desk.id.to_string()),
        })
    };
    runs.into_iter()
        .map(|run| (run, "open"))
        .chain(now.map(|now| (now, "now")))
        .map(event)
        .collect()
}

/// The days of a week on which a desk cannot be booked.
fn unbookable_days(shown: &RequestedCalendar<'_>, desk: &Desk) -> Vec<Value> {
    let days = shown.calendar().dates.iter().enumerate();
    let event = |(_, date)| {
        json!({
            "start": format!("{date}T00:00:00"),
            "end": format!("{date}T23:59:00"),
            // A view without hours draws no other background.
            "allDay": true,
            "display": "background",
            "classNames": ["unbookable"],
            "resourceId": desk.id.to_string(),
        })
    };
    days.filter(|(number, _)| shown.days.unbookable(Some(desk), *number).is_some())
        .map(event)
        .collect()
}
