//! The data from which `calendar.js` draws a day or a week.

use std::collections::BTreeMap;

use mesto_booking::{
    Instant, Interval,
    instant::MINUTE_MS,
    spaces::{
        calendar::{DAY_MINUTES, LocalDate},
        layout::Desk,
    },
    text::TimeZoneName,
};
use mesto_service::spaces::{calendar::What, local_time::LocalTime, schedule::Slot};
use serde_json::{Value, json};

use super::{CalendarMode, RequestedCalendar, agenda::label};

/// The hours of a day on which nothing is open.
const USUAL_MINUTES: (u16, u16) = (8 * 60, 18 * 60);

/// A time on the space's clock, without an offset, so that the library converts nothing.
fn local(at: Instant, zone: &TimeZoneName) -> String {
    let LocalTime { date, minute, .. } = LocalTime::of(at, zone);
    format!("{date}T{:02}:{:02}:00", minute / 60, minute % 60)
}

/// Both ends. When the clocks go back, an end can be no later on the clock than its start; it is then drawn by its length.
fn ends(interval: Interval, zone: &TimeZoneName) -> [String; 2] {
    let [start, end] = [interval.starts(), interval.ends()].map(|it| local(it, zone));
    if end > start {
        [start, end]
    } else {
        [start, local(interval.ends().plus_ms(60 * MINUTE_MS), zone)]
    }
}

const fn gcd(a: u16, b: u16) -> u16 {
    if b == 0 { a } else { gcd(b, a % b) }
}

/// `None` for a view that has no grid.
pub(super) fn data(shown: &RequestedCalendar<'_>) -> Option<Value> {
    let ctx = shown.ctx;
    let locale = &shown.ctx.locale;
    let calendar = shown.calendar();
    let zone = &calendar.space.details.time_zone;
    let view = match (shown.view, calendar.desks.len()) {
        (CalendarMode::Mine, _) | (CalendarMode::Week, 1) => "timeGridWeek",
        (CalendarMode::Month, _) | (_, 0) => return None,
        (CalendarMode::Day, _) => "resourceTimeGridDay",
        (CalendarMode::Week, _) => "resourceTimelineWeek",
    };
    let has_hours = view != "resourceTimelineWeek";
    let mut events = Vec::from_iter(calendar.entries.iter().map(|entry| {
        let words = label(ctx, calendar, entry, shown.view == CalendarMode::Mine);
        let [start, end] = ends(entry.interval, zone);
        let booked = match &entry.what {
            What::Booking(it) => Some(it),
            What::Block(_) => None,
        };
        let open = booked.and_then(|it| it.open);
        json!({
            "id": format!("{} {} {}", entry.desk, entry.interval.starts().as_ms(), words.class), "start": start, "end": end, "resourceId": entry.desk.to_string(), "classNames": ["entry", words.class],
            "startEditable": booked.is_some_and(|it| it.is_movable), "durationEditable": has_hours && booked.is_some_and(|it| it.is_resizable),
            "extendedProps": {"time": words.time, "text": words.text, "link": words.link, "desk": entry.label.as_str(), "version": open.map(|(_, it)| it),
                "place": {"desk": entry.desk.to_string(), "start": start, "end": end}},
        })
    }));
    let (first, last, step) = hours(shown);
    if has_hours {
        let desks =
            calendar.desks.iter().map(Some).chain(calendar.desks.is_empty().then_some(None));
        events.extend(desks.flat_map(|desk| backgrounds(shown, desk)));
    } else {
        events.extend(calendar.desks.iter().flat_map(|desk| closed_days(shown, desk)));
    }
    let now = LocalTime::of(calendar.now, zone);
    let soonest =
        calendar.entries.iter().map(|it| LocalTime::of(it.interval.starts(), zone).minute).min();
    let now_minute = (calendar.dates.contains(&now.date)
        && now.minute < last
        && shown.view != CalendarMode::Mine)
        .then_some(now.minute);
    let resource = |desk: &Desk| {
        let about = json!({"link": shown.desk_link(desk.id), "capacity": crate::spaces::capacity(locale, desk)});
        json!({"id": desk.id.to_string(), "title": desk.label.as_str(), "extendedProps": about})
    };
    let day_label = |date: &LocalDate| (date.to_string(), locale.short_date(*date));
    let hour_label =
        |minute: u16| (format!("{:02}:{:02}", minute / 60, minute % 60), locale.minute(minute));
    Some(json!({
        "view": view, "date": calendar.date.to_string(), "today": calendar.today.to_string(), "events": events,
        "resources": Vec::from_iter(calendar.desks.iter().map(resource)),
        "first": first, "last": last, "step": step,
        "focus": shown.params.from.or(now_minute).or(soonest).unwrap_or(USUAL_MINUTES.0),
        "labels": BTreeMap::from_iter(calendar.dates.iter().map(day_label).chain((first..last).step_by(60).map(hour_label))),
        "hour12": locale.american, "sheet": shown.sheet_link(shown.desk.filter(|_| shown.view != CalendarMode::Mine), None), "name": locale.t("calendar"),
    }))
}

/// The first and the last minute that the grid shows, in whole hours, and the step in minutes on which every slot begins.
fn hours(shown: &RequestedCalendar<'_>) -> (u16, u16, u16) {
    let calendar = shown.calendar();
    let zone = &shown.calendar().space.details.time_zone;
    let slots = calendar.slots.values().flatten().flatten().map(|it| it.interval);
    let minutes = |it: Interval| {
        let from = LocalTime::of(it.starts(), zone);
        let to = LocalTime::of_end(it.ends(), zone);
        if from.date == to.date { (from.minute, to.minute) } else { (0, DAY_MINUTES) }
    };
    let booked = calendar
        .entries
        .iter()
        .filter(|it| matches!(it.what, What::Booking(_)))
        .map(|it| minutes(it.interval));
    let slots = std::collections::BTreeSet::from_iter(slots.map(minutes));
    let all = Vec::from_iter(slots.iter().copied().chain(booked));
    let (first, last) = all
        .iter()
        .map(|it| it.0)
        .min()
        .zip(all.iter().map(|it| it.1).max())
        .unwrap_or(USUAL_MINUTES);
    let step = all.iter().take(slots.len()).fold(60, |step, (from, to)| gcd(gcd(step, *from), *to));
    (first / 60 * 60, last.div_ceil(60) * 60, step.max(5))
}

/// The times in which a desk can be booked, which are drawn light, and the line of the present time.
fn backgrounds(shown: &RequestedCalendar<'_>, desk: Option<&Desk>) -> Vec<Value> {
    let calendar = shown.calendar();
    let viewer = shown.ctx.caller().map(|it| it.user);
    let is_open = |slot: &&Slot| {
        slot.interval.ends() > calendar.now
            && calendar.space.details.open
            && desk.is_none_or(|it| {
                it.active && !it.is_reserved_from(calendar.now, viewer, slot.interval)
            })
    };
    let mut runs = Vec::<Interval>::new();
    for slot in calendar.slots[&desk.and_then(|it| it.zone)].iter().flatten().filter(is_open) {
        let before = runs.pop_if(|it| it.ends() == slot.interval.starts());
        runs.extend(
            Interval::new(before.unwrap_or(slot.interval).starts(), slot.interval.ends()).ok(),
        );
    }
    let now = Interval::new(calendar.now, calendar.now.plus_ms(2 * MINUTE_MS)).ok();
    let event = |(interval, class)| {
        let [start, end] = ends(interval, &calendar.space.details.time_zone);
        json!({"start": start, "end": end, "display": "background", "classNames": [class], "resourceId": desk.map(|it| it.id.to_string())})
    };
    runs.into_iter().map(|it| (it, "open")).chain(now.map(|it| (it, "now"))).map(event).collect()
}

/// The days of a week on which a desk has no slot.
fn closed_days(shown: &RequestedCalendar<'_>, desk: &Desk) -> Vec<Value> {
    let calendar = shown.calendar();
    let days = calendar.dates.iter().zip(&calendar.slots[&desk.zone]);
    let event = |(date, _)| json!({"start": format!("{date}T00:00:00"), "end": format!("{date}T23:59:00"), "display": "background", "classNames": ["closed"], "resourceId": desk.id.to_string()});
    days.filter(|(_, slots)| slots.is_empty() || !desk.active).map(event).collect()
}
