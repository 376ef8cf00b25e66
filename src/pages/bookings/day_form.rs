//! The fields that the forms for a member's and a guest's booking share: date, kind, desk and times.

use std::collections::{BTreeMap, BTreeSet};

use maud::{Markup, html};
use mesto_api::bookings::wire::booking::BookingRequest;
use mesto_booking::{
    Instant, Interval,
    instant::{HOUR_MS, MINUTE_MS},
    spaces::layout::{Desk, DeskKind},
};
use mesto_service::{
    Caller, Failure,
    bookings::booking::NewBooking,
    spaces::day::{Cell, Day, WhichDay},
};

use crate::shared::{
    calls::{Read, read},
    context::PageContext,
    date_bar,
    input::choice,
    links,
};

/// The value of a field, from a query or a form.
pub(crate) type Values<'a> = &'a (dyn Fn(&str) -> String + Sync);

/// The length that a desk is offered for at first.
const USUAL_LENGTH_MS: u64 = 8 * HOUR_MS;

pub(crate) async fn read_day(
    ctx: &PageContext,
    caller: &Caller,
    space: &str,
    value: Values<'_>,
) -> Result<Read<Day>, Failure> {
    let which = date_bar::date_in(value).map_or(WhichDay::Next, WhichDay::On);
    read(|consistency| {
        ctx.service()
            .day(Some(caller), consistency, space, which, None)
    })
    .await
}

/// The booking that a form shows. Its lists of times may be those of another day than its date field, which decides.
pub(crate) async fn wanted(
    ctx: &PageContext,
    caller: &Caller,
    space: &str,
    value: Values<'_>,
) -> Result<NewBooking, Failure> {
    let request = BookingRequest {
        desk: value("desk"),
        starts_at: value("starts_at"),
        ends_at: Some(value("ends_at")).filter(|it| !it.is_empty()),
        ..BookingRequest::default()
    };
    let mut wanted = request.parse()?;
    if value("date").is_empty() {
        return Ok(wanted);
    }
    let malformed = || Failure::field("/date", "malformed", "this is not a date with these times");
    let date = value("date").parse().map_err(|_| malformed())?;
    let day = read_day(ctx, caller, space, value).await?.indexed.value;
    let (zone, starts) = (&day.space.details.time_zone, wanted.starts_at);
    let moved = |at| date_bar::moved_to(date, zone, starts, at).ok_or_else(malformed);
    wanted.starts_at = moved(starts)?;
    wanted.ends_at = wanted.ends_at.map(moved).transpose()?;
    let desk = day.desks.iter().find(|(desk, _)| desk.id == wanted.desk);
    if desk.is_some_and(|(desk, _)| !["", desk.kind().name()].contains(&value("kind").as_str())) {
        return Err(Failure::field(
            "/desk",
            "other_kind",
            "this is not of the chosen kind",
        ));
    }
    Ok(wanted)
}

/// The date bar, and the choices of a desk and its times if the day has any.
pub(crate) fn fields(
    ctx: &PageContext,
    day: &mut Day,
    value: Values<'_>,
) -> (Markup, Option<Markup>) {
    let kinds = keep_one_kind(ctx, day, &value("kind"), &value("desk"));
    let bar = date_bar::show(ctx, (day.date, day.today), &kinds);
    (bar, choices(ctx, day, value))
}

/// Leaves the desks of one kind in `day`, because each kind has times of its own. Returns the choice of kind.
fn keep_one_kind(ctx: &PageContext, day: &mut Day, kind: &str, desk: &str) -> Markup {
    let desks = day.desks.iter().map(|(desk, _)| desk);
    let kinds: BTreeSet<DeskKind> = desks.clone().map(Desk::kind).collect();
    let of_desk = desks
        .clone()
        .find(|it| it.id.to_string() == desk)
        .map(Desk::kind);
    let named = kinds.iter().find(|it| it.name() == kind).copied();
    let Some(kind) = named.or(of_desk).or(kinds.first().copied()) else {
        return html! {};
    };
    day.desks.retain(|(desk, _)| desk.kind() == kind);
    day.offer_times_of(|_| true);
    let locale = &ctx.locale;
    let option = |kind: &DeskKind| {
        (
            kind.name().to_owned(),
            locale.t_of("desk-kinds", *kind, &[]),
        )
    };
    html! {
        @if kinds.len() > 1 { (choice("kind", &locale.t("desk-kind"), kinds.iter().map(option), kind.name())) }
    }
}

/// The times at which a desk is free, in order.
fn free_spans(day: &Day, cells: &[Cell]) -> Vec<Interval> {
    let mut spans: Vec<Interval> = Vec::new();
    for (slot, _) in day
        .slots
        .iter()
        .zip(cells)
        .filter(|(_, cell)| **cell == Cell::Free)
    {
        let last = spans.pop_if(|last| last.ends() == slot.interval.starts());
        let starts = last.unwrap_or(slot.interval).starts();
        spans.extend(Interval::new(starts, slot.interval.ends()).ok());
    }
    spans
}

fn choices(ctx: &PageContext, day: &Day, value: Values<'_>) -> Option<Markup> {
    let (locale, zone) = (&ctx.locale, &day.space.details.time_zone);
    let free = day
        .desks
        .iter()
        .map(|(desk, cells)| (desk, free_spans(day, cells)));
    let free: Vec<_> = free.filter(|(_, spans)| !spans.is_empty()).collect();
    let named = free
        .iter()
        .find(|(desk, _)| desk.id.to_string() == value("desk"));
    let longest = free
        .iter()
        .rev()
        .max_by_key(|(_, spans)| spans[0].length_ms());
    let (desk, spans) = named.or(longest)?;

    let slots = day.desks.iter().flat_map(|(desk, _)| day.slots_of(desk));
    let coming = slots.filter(|slot| slot.interval.starts() > day.now || day.is_bookable(slot));
    let starts: BTreeMap<Instant, u16> = coming
        .map(|slot| (slot.interval.starts(), slot.local_minute))
        .collect();
    let first = *starts.keys().next()?;
    let ends = day.ends.iter().filter(|end| end.at > first);

    // A form that comes back for another day keeps its times.
    let typed = |name| {
        let [start, at] = ["starts_at", name].map(|name| links::instant_in_query(&value(name)));
        date_bar::moved_to(day.date, zone, start?, at?)
    };
    let start = typed("starts_at")
        .filter(|at| starts.contains_key(at))
        .unwrap_or(spans[0].starts());
    let details = &day.space.details;
    let slot_ms = u64::from(day.grids.slot_minutes(desk.zone)) * MINUTE_MS;
    let usual_ms = if desk.kind() == DeskKind::Room {
        HOUR_MS
    } else {
        USUAL_LENGTH_MS
    };
    let length_ms = details
        .rules
        .longest_slots
        .map_or(usual_ms, |slots| usual_ms.min(u64::from(slots) * slot_ms));
    let later = ends.clone().map(|end| end.at).filter(|at| *at > start);
    let usual = later
        .clone()
        .filter(|at| *at <= start.plus_ms(length_ms).min(spans[0].ends()))
        .max();
    let end = typed("ends_at").filter(|at| ends.clone().any(|end| end.at == *at));
    let end = end.or(usual).or(later.min());

    let desks = free.iter().map(|(desk, spans)| {
        let times: Vec<_> = spans
            .iter()
            .take(2)
            .map(|span| locale.span(*span, zone))
            .collect();
        (
            desk.id.to_string(),
            format!("{} · {}", desk.label, times.join(", ")),
        )
    });
    let starts = starts
        .iter()
        .map(|(at, minute)| (links::instant(*at), locale.minute(*minute)));
    let ends = ends.map(|end| (links::instant(end.at), locale.slot_end(day.date, *end)));
    Some(html! {
        div.day-choices {
            (choice("desk", &locale.t("desk"), desks, &desk.id.to_string()))
            (choice("starts_at", &locale.t("from"), starts, &links::instant(start)))
            (choice("ends_at", &locale.t("to"), ends, &end.map(links::instant).unwrap_or_default()))
        }
    })
}
