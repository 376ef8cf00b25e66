//! Rooms on the home page.
//!
//! It lists those that are free soonest, and has the search for "a room for 4, tomorrow at 15:00".

use std::{cmp::Reverse, collections::BTreeSet};

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_booking::model::{Desk, DeskKind};
use mesto_booking::values::HOUR_MS;
use mesto_booking::{Instant, Interval};
use mesto_service::shared::Schedule;
use mesto_service::use_cases::{Cell, Day, WhichDay};

use crate::memberships::amounts;
use crate::{
    PageResult,
    shared::{
        calls::read,
        context::PageContext,
        date_bar,
        field::Field,
        flash::Flash,
        layout::{icon, redirect},
        links,
    },
    spaces::TimeRange,
};

/// The length of the meeting that is offered.
const USUAL_MS: u64 = HOUR_MS;
const USUAL_PEOPLE: u16 = 2;
/// The number of rooms offered at once, and the most that are checked against the rules to find
/// them.
const OFFERED: usize = 3;
const TRIED: usize = 20;

fn rooms(day: &Day) -> impl Iterator<Item = &(Desk, Vec<Cell>)> {
    day.desks.iter().filter(|(desk, _)| desk.kind() == DeskKind::Room)
}

/// A room's slots that can be asked for, free or not.
fn slots<'a>(
    day: &'a Day,
    (desk, cells): &'a (Desk, Vec<Cell>),
) -> impl Iterator<Item = (Interval, Cell)> + 'a {
    let all = day.grids.columns(desk.zone).iter().map(|at| (day.slots[*at].interval, cells[*at]));
    all.filter(|(_, cell)| !matches!(cell, Cell::Over | Cell::Closed))
}

fn calendar_link(day: &Day) -> String {
    let pairs = [("date", day.date.to_string()), ("kind", "room".to_owned())];
    links::with_query(&format!("/spaces/{}/calendar", day.space.details.slug), pairs)
}

fn sheet_link(day: &Day, room: &Desk, time: Interval) -> String {
    let pairs = [
        ("desk", room.id.to_string()),
        ("date", day.date.to_string()),
        ("starts_at", links::instant(time.starts())),
        ("ends_at", links::instant(time.ends())),
    ];
    links::with_query(&format!("/spaces/{}/book", day.space.details.slug), pairs)
}

/// The rooms that are free soonest, and the search for another day. Nothing for a space without
/// rooms.
pub(crate) fn offer(ctx: &PageContext, day: &Day) -> Html {
    let locale = &ctx.locale;
    let details = &day.space.details;

    let soonest = |room| slots(day, room).find_map(|(slot, _)| free_from(day, room, slot.starts()));
    let mut free = Vec::from_iter(rooms(day).filter_map(|room| Some((&room.0, soonest(room)?))));
    free.sort_by_key(|(room, time)| (time.starts(), room.capacity.get()));
    let can_book = |(room, time): &&(&Desk, Interval)| {
        ctx.caller().and_then(|caller| ctx.service().refusal_of(caller, room.id, *time)).is_none()
    };
    let price_of = |room| amounts::room_price(ctx, ctx.caller()?.user, room, day.date);

    html! {
        @if rooms(day).next().is_some() {
            section.offer {
                div.offer-head { h2 { (details.name) } }
                ul.offers {
                    @for (room, time) in free.iter().take(TRIED).filter(can_book).take(OFFERED) {
                        li {
                            a.offer-desk.of-room href=(sheet_link(day, room, *time)) {
                                strong.user-text { (room.label) }
                                span {
                                    (ctx.interval(*time, &details.time_zone))
                                    @if let Some(capacity) = crate::spaces::capacity(locale, room) {
                                        " · " (capacity)
                                    }
                                    @if let Some(price) = price_of(room) { " · " (price) }
                                }
                                em { (locale.t("book")) }
                            }
                        }
                    }
                }
                div.find-room { (search_form(ctx, day)) }
                p {
                    a.button href=(calendar_link(day)) { (icon("calendar")) (locale.t("calendar")) }
                }
            }
        }
    }
}

/// The form that asks for a number of people, a date and a start. Nothing if no room has a slot
/// left.
fn search_form(ctx: &PageContext, day: &Day) -> Html {
    let locale = &ctx.locale;
    let details = &day.space.details;

    let starts = BTreeSet::from_iter(
        rooms(day).flat_map(|room| slots(day, room)).map(|(slot, _)| slot.starts()),
    );
    let now = starts.range(..=day.now).next_back().map(|_| (day.now, locale.t("room-now")));
    let first = starts.first().map_or(day.now, |first| day.now.max(*first));

    // The date may be another, so times that are over today are offered too.
    let with_label = |at| (at, locale.time(at, &details.time_zone));
    let times = now.into_iter().chain(starts_in_week(day).into_iter().map(with_label));
    let times = times.map(|(at, label)| (links::instant(at), label));

    let largest =
        rooms(day).filter_map(|(desk, _)| desk.capacity.get()).max().unwrap_or(USUAL_PEOPLE);
    let sizes = (1..=largest)
        .filter(|size| *size <= 12 || size.is_multiple_of(5) || *size == largest)
        .map(|size| (size.to_string(), size.to_string()));

    let people = Field::select("people", locale.t("room-for"), sizes, &USUAL_PEOPLE.to_string());
    let date = Field::input("date", "date", locale.t("date"))
        .value(day.date.to_string())
        .attribute("min", day.today)
        .required(true);
    let start = Field::select("at", locale.t("from"), times, &links::instant(first));

    html! {
        @if !starts.is_empty() {
            form method="get" action={ "/spaces/" (details.slug) "/room" }
                aria-label={ (locale.t("room-find")) ": " (details.name) }
            {
                @for field in [people, date, start] { (field.show(ctx, None)) }
                button.small { (locale.t("room-find")) }
            }
        }
    }
}

/// The times of this day at which a room's slot begins on any day of the week.
fn starts_in_week(day: &Day) -> BTreeSet<Instant> {
    let columns = rooms(day).flat_map(|(room, _)| day.grids.columns(room.zone));
    let own: BTreeSet<Interval> = columns.map(|at| day.slots[*at].interval).collect();
    let mut starts: BTreeSet<Instant> = own.iter().map(|slot| slot.starts()).collect();
    let (Some(step_ms), Ok(schedule)) =
        (own.iter().map(|slot| slot.length_ms()).min(), Schedule::of(&day.space))
    else {
        return starts;
    };

    for date in (1..7).filter_map(|days| day.date.plus_days(days)) {
        for slot in schedule.slots(date).iter().map(|slot| slot.interval) {
            let steps = std::iter::successors(Some(slot.starts()), |at| Some(at.plus_ms(step_ms)));
            let zone = &day.space.details.time_zone;
            let on_this_day = steps
                .take_while(|at| *at < slot.ends())
                .filter_map(|at| date_bar::moved_to(day.date, zone, at, at));
            starts.extend(on_this_day.filter(|at| !own.iter().any(|slot| slot.contains(*at))));
        }
    }
    starts
}

/// The time from the slot of `at` on that a room is free, up to the usual length or the shortest
/// that its rules allow. `None` also if that time is nearly over.
fn free_from(day: &Day, room: &(Desk, Vec<Cell>), at: Instant) -> Option<Interval> {
    let is_allowed = |time: Interval| day.allows_length(&room.0, time.length_ms());

    let mut free: Option<Interval> = None;
    for (slot, cell) in slots(day, room).skip_while(|(slot, _)| slot.ends() <= at) {
        let follows = free.map_or(slot.contains(at), |time| time.ends() == slot.starts());
        let longer =
            Interval::new(free.map_or(slot.starts(), Interval::starts), slot.ends()).ok()?;
        let is_enough = |time: Interval| {
            is_allowed(time) && (time.length_ms() >= USUAL_MS || !is_allowed(longer))
        };
        if cell != Cell::Free || !follows || free.is_some_and(is_enough) {
            break;
        }
        free = Some(longer);
    }

    free.filter(|time| is_allowed(*time) && TimeRange::from(*time).is_worth_suggesting(day))
}

/// Leads to the confirmation of the smallest room that is large enough and free, or to the calendar
/// if there is none.
pub(crate) async fn find(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let query = query.unwrap_or_default();
    let value = |name| links::parameter(&query, name).unwrap_or_default();
    let which = value("date").parse().map_or(WhichDay::Next, WhichDay::On);

    let day =
        read(|consistency| ctx.service().day(Some(&caller), consistency, &space, which, None))
            .await?
            .indexed
            .value;

    let people = value("people").parse().unwrap_or(USUAL_PEOPLE);
    let at = links::instant_in_query(&value("at"))
        .and_then(|at| date_bar::moved_to(day.date, &day.space.details.time_zone, at, at))
        .unwrap_or(day.now)
        .max(day.now);
    let large_enough =
        rooms(&day).filter(|(desk, _)| desk.capacity.is_none_or(|capacity| capacity >= people));

    // A room may need approval, or its slot be nearly over, so "now" also means its next slot.
    let soon = |room| {
        let next = slots(&day, room).map(|(slot, _)| slot.starts()).find(|start| *start > at)?;
        if at == day.now && next.ms_since(at) <= USUAL_MS {
            free_from(&day, room, next)
        } else {
            None
        }
    };

    let free = large_enough
        .filter_map(|room| Some((&room.0, free_from(&day, room, at).or_else(|| soon(room))?)));

    // The earliest start wins, then the longest time up to the usual one, then the smallest room.
    let best = free.min_by_key(|(room, time)| {
        (
            time.starts().max(at),
            Reverse(time.length_ms().min(USUAL_MS)),
            room.capacity.unwrap_or(u16::MAX),
        )
    });
    let Some((room, time)) = best else {
        return Ok(Flash::refusal(ctx.locale.t("room-none")).at(&ctx, &calendar_link(&day), ""));
    };
    Ok(redirect(&sheet_link(&day, room, time), Vec::new()))
}
