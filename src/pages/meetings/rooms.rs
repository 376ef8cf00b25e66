//! "A room for 4, now or at 15:00": the form on the home page, and the search that it starts.

use std::{cmp::Reverse, collections::BTreeSet};

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_booking::{
    Instant, Interval,
    instant::HOUR_MS,
    spaces::layout::{Desk, DeskKind},
};
use mesto_service::spaces::day::{Cell, Day, WhichDay};

use crate::{
    PageResult,
    shared::{
        calls::read, context::PageContext, input::choice, layout::redirect, links, notice::Notice,
    },
};

/// The length of the meeting that is offered.
const USUAL_MS: u64 = HOUR_MS;
const USUAL_PEOPLE: u16 = 2;

fn rooms(day: &Day) -> impl Iterator<Item = &(Desk, Vec<Cell>)> {
    day.desks
        .iter()
        .filter(|(desk, _)| desk.kind() == DeskKind::Room)
}

/// A room's slots that can be asked for, free or not.
fn slots<'a>(
    day: &'a Day,
    (desk, cells): &'a (Desk, Vec<Cell>),
) -> impl Iterator<Item = (Interval, Cell)> + 'a {
    let all = day
        .grids
        .columns(desk.zone)
        .iter()
        .map(|at| (day.slots[*at].interval, cells[*at]));
    all.filter(|(_, cell)| !matches!(cell, Cell::Over | Cell::Closed))
}

fn timeline(day: &Day) -> String {
    let hall = rooms(day)
        .next()
        .map(|(desk, _)| desk.hall.to_string())
        .unwrap_or_default();
    let pairs = [
        ("date", day.date.to_string()),
        ("hall", hall),
        ("kind", "room".to_owned()),
    ];
    links::with_given(&format!("/spaces/{}", day.space.details.slug), pairs)
}

/// Nothing for a space without rooms.
pub(crate) fn form(ctx: &PageContext, day: &Day) -> Markup {
    let (locale, details) = (&ctx.locale, &day.space.details);
    let starts = BTreeSet::from_iter(
        rooms(day)
            .flat_map(|room| slots(day, room))
            .map(|(slot, _)| slot.starts()),
    );
    let time = |at: &Instant| {
        (
            links::instant(*at),
            if *at <= day.now {
                locale.t("room-now")
            } else {
                locale.time(*at, &details.time_zone)
            },
        )
    };
    let running = starts.range(..=day.now).next_back();
    let times = running
        .into_iter()
        .chain(starts.range(day.now.plus_ms(1)..))
        .map(time);
    let largest = rooms(day)
        .filter_map(|(desk, _)| desk.capacity.0)
        .max()
        .unwrap_or(USUAL_PEOPLE);
    let sizes = (1..=largest)
        .filter(|it| *it <= 12 || it.is_multiple_of(5) || *it == largest)
        .map(|it| (it.to_string(), it.to_string()));
    html! { @if rooms(day).next().is_some() {
        div.find-room {
            @if !starts.is_empty() {
                form method="get" action={ "/spaces/" (details.slug) "/room" } aria-label={ (locale.t("room-find")) ": " (details.name) } {
                    input type="hidden" name="date" value=(day.date);
                    (choice("people", &locale.t("room-for"), sizes, &USUAL_PEOPLE.to_string()))
                    (choice("at", &locale.near_date(day.date, day.today), times, ""))
                    button.small { (locale.t("room-find")) }
                }
            }
            a href=(timeline(day)) { (locale.t("room-timeline")) }
        }
    } }
}

/// The time from the slot of `at` on that a room is free, up to the usual length or the shortest that its rules allow.
fn free_from(day: &Day, room: &(Desk, Vec<Cell>), at: Instant) -> Option<Interval> {
    let mut free: Option<Interval> = None;
    for (slot, cell) in slots(day, room).skip_while(|(slot, _)| slot.ends() <= at) {
        let follows = free.map_or(slot.contains(at), |it| it.ends() == slot.starts());
        let longer =
            Interval::new(free.map_or(slot.starts(), Interval::starts), slot.ends()).ok()?;
        let allows = |it: Interval| day.grids.allows_length(&room.0, it.length_ms());
        if cell != Cell::Free
            || !follows
            || free.is_some_and(|it| allows(it) && (it.length_ms() >= USUAL_MS || !allows(longer)))
        {
            break;
        }
        free = Some(longer);
    }
    free.filter(|it| day.grids.allows_length(&room.0, it.length_ms()))
}

/// Leads to the confirmation of the smallest room that is large enough and free, or to the timeline if there is none.
pub(crate) async fn find(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let (caller, query) = (ctx.member()?.caller, query.unwrap_or_default());
    let value = |name| links::parameter(&query, name).unwrap_or_default();
    let which = value("date").parse().map_or(WhichDay::Next, WhichDay::On);
    let day = read(|consistency| {
        ctx.service()
            .day(Some(&caller), consistency, &space, which, None)
    })
    .await?
    .indexed
    .value;
    let people = value("people").parse().unwrap_or(USUAL_PEOPLE);
    let at = links::instant_in_query(&value("at"))
        .unwrap_or(day.now)
        .max(day.now);
    let large_enough =
        rooms(&day).filter(|(desk, _)| desk.capacity.0.is_none_or(|it| it >= people));
    // A room that needs approval cannot be had at once, so "now" also means its next slot.
    let soon = |room| {
        let next = slots(&day, room)
            .map(|(slot, _)| slot.starts())
            .find(|it| *it > at)?;
        (at == day.now && next.ms_since(at) <= USUAL_MS).then(|| free_from(&day, room, next))?
    };
    let free = large_enough
        .filter_map(|room| Some((&room.0, free_from(&day, room, at).or_else(|| soon(room))?)));
    let Some((room, time)) = free.min_by_key(|(room, time)| {
        (
            time.starts().max(at),
            Reverse(time.length_ms().min(USUAL_MS)),
            room.capacity.0.unwrap_or(u16::MAX),
        )
    }) else {
        return Ok(Notice::new(ctx.locale.t("room-none")).at(&ctx, &timeline(&day), ""));
    };
    let pairs = [
        ("desk", room.id.to_string()),
        ("starts_at", links::instant(time.starts())),
        ("ends_at", links::instant(time.ends())),
    ];
    Ok(redirect(
        &links::with_query(&format!("/spaces/{}/book", day.space.details.slug), pairs),
        Vec::new(),
    ))
}
