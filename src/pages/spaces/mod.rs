//! The desk search page: every desk of a hall for a day and a time, as a floor plan or a table.
//!
//! The selection is in the URL, so it can be bookmarked, shared and used without scripts. Parameters that name something
//! nonexistent are ignored with a notice. With scripts the plan is live: on each change of the space it fetches [`day`] and
//! repaints the changed desks. Only this module decides a desk's state.

pub(crate) mod any_desk;
mod choice;
pub(crate) mod events;
mod furniture;
mod kinds;
pub(crate) mod people;
mod plan;
mod table;
mod when;

use std::collections::BTreeSet;

use axum::{
    Json,
    extract::{Path, RawQuery},
    response::IntoResponse,
};
use maud::{Markup, html};
use serde_json::json;

pub(super) use self::choice::{DayParams, DeskState, TimeRange, ViewMode, cell_code, free_runs};
pub(super) use self::kinds::{capacity, kind_switch, refusal_title, traits};
pub(super) use self::plan::{Drawing, DrawnDesk, draw, draw_names};
pub(super) use self::when::{SelectedTime, another_desk, when};
use mesto_booking::{
    Interval,
    ids::{BookingId, ZoneId},
    spaces::layout::{Desk, DeskKind, Hall, Zone},
    text::Amenity,
};
use mesto_service::{
    Failure,
    bookings::my_bookings::BookingWithPlace,
    collation::sorted_by_name,
    spaces::day::{Cell, Day, WhichDay},
};

use crate::{
    PageError, PageResult,
    bookings::is_anothers,
    bookings::sheet::guest_link,
    shared::{
        calls::{Read, all_spaces, read},
        context::PageContext,
        dates, i18n,
        layout::{NavItem, Page, icon, redirect},
        links,
    },
};

/// A day of a space, as one reader wants to see it.
pub(super) struct DayView<'a> {
    pub(super) ctx: &'a PageContext,
    pub(super) day: &'a Day,
    pub(super) params: &'a DayParams,
    /// The time that is wanted; none where the space is not open that day.
    pub(super) chosen: Option<TimeRange>,
    /// The booking that is to be moved.
    pub(super) moving: Option<&'a BookingWithPlace>,
}

/// The first space there is: with one space, which is usual, nobody should have to choose.
pub(super) async fn choose_space(ctx: PageContext) -> PageResult {
    choose_space_for(ctx, "", NavItem::Find).await
}

/// Leads to the page `rest` of a space.
pub(super) async fn choose_space_for(ctx: PageContext, rest: &str, place: NavItem) -> PageResult {
    let read = all_spaces(&ctx).await?;
    let mut spaces = read.indexed.value;
    spaces.retain(|space| !space.is_archived());
    if let [only] = spaces.as_slice() {
        return Ok(redirect(&format!("/spaces/{}{rest}", only.details.slug), Vec::new()));
    }
    let locale = &ctx.locale;
    let title = locale.t(if place == NavItem::Find { "find-title" } else { "calendar" });
    let main = html! {
        h1 { (title) }
        @if spaces.is_empty() {
            @if !ctx.is_stranger() {
                (crate::shared::empty::no_spaces(&ctx))
            } @else {
                (crate::shared::errors::sign_in_hint(&ctx))
            }
        }
        ul.spaces {
            @for space in &spaces {
                li {
                    a.card.link href={ "/spaces/" (space.details.slug) (rest) } {
                        strong { (space.details.name) }
                        span { (locale.city(&space.details.time_zone)) }
                    }
                }
            }
        }
    };
    let page = Page::new(title, place, main);
    Ok(page.at_index(read.indexed.index, read.stale).show(&ctx))
}

/// The requested day of a space, as used by the page and its live updates.
struct RequestedDay {
    read: Read<Day>,
    params: DayParams,
    moving: Option<BookingWithPlace>,
}

async fn find(ctx: &PageContext, space: &str, query: &str) -> Result<RequestedDay, PageError> {
    let params = DayParams::parse(query);
    let moving = moving(ctx, &params).await?;
    let which = params.date.map_or(WhichDay::Next, WhichDay::On);
    let mut read = read(|consistency| {
        let service = ctx.service();
        service.days(ctx.caller(), consistency, space, (which, params.nights()), params.moving)
    })
    .await
    .map_err(|failure| ctx.unless_unknown(failure))?;
    offer_times(&mut read.indexed.value, &params, moving.as_ref());
    let day = &read.indexed.value;
    let hall = hall_of(day, &params, moving.as_ref());
    let params = params.fitted(day, hall);
    let chosen =
        TimeRange::of(&params, day).and_then(|time| Interval::new(time.from, time.to).ok());
    if let (Some(caller), Some(hall), Some(chosen)) =
        (ctx.caller(), hall.map(|hall| hall.id), chosen)
    {
        ctx.service().add_people(caller, &mut read.indexed.value, hall, chosen).await?;
    }
    Ok(RequestedDay { read, params, moving })
}

impl RequestedDay {
    fn view<'a>(&'a self, ctx: &'a PageContext) -> DayView<'a> {
        let day = &self.read.indexed.value;
        DayView {
            ctx,
            day,
            params: &self.params,
            chosen: TimeRange::of(&self.params, day),
            moving: self.moving.as_ref(),
        }
    }
}

pub(super) async fn show(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let found = find(&ctx, &space, query.as_deref().unwrap_or("")).await?;
    let read = &found.read;
    let view = found.view(&ctx);
    if view.params.shape == ViewMode::Timeline {
        let params =
            DayParams { kind: Some(view.kind()), names_shape: false, ..view.params.clone() };
        return Ok(redirect(&params.link(&format!("{}/calendar", view.path())), Vec::new()));
    }
    let title = format!(
        "{} · {}",
        ctx.locale.t_of("desk-kind-find", view.kind(), &[]),
        view.day.space.details.name
    );
    let page = Page::new(title, NavItem::Find, view.main(read.indexed.index));
    Ok(page.scripts(&["plan.js"]).wide().at_index(read.indexed.index, read.stale).show(&ctx))
}

/// Returns the current state of every desk, for the script that keeps the plan live.
pub(super) async fn day(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let found = find(&ctx, &space, query.as_deref().unwrap_or("")).await?;
    let read = &found.read;
    let view = found.view(&ctx);
    let desks: serde_json::Map<_, _> = view
        .desks()
        .map(|(desk, cells)| {
            let state = view.state(desk, cells);
            let description = json!({
                "state": state.name(), "said": view.describe(desk, cells), "word": view.state_label(state),
                "cells": view.cell_codes(desk, cells), "link": view.book_link(desk, cells), "when": view.bookable_span(desk, cells),
                "times": view.free_times(cells), "why": view.note(desk, state),
                "person": view.name_on_plan(desk),
            });
            (desk.id.to_string(), description)
        })
        .collect();
    let body = json!({
        "index": read.indexed.index, "stale": read.stale, "summary": view.summary(), "desks": desks,
        "from": view.chosen.map(|chosen| links::instant(chosen.from)),
        "to": view.chosen.map(|chosen| links::instant(chosen.to)),
        "when": view.chosen.map(|chosen| chosen.span(&ctx.locale, view.day)),
    });
    Ok(Json(body).into_response())
}

async fn moving(
    ctx: &PageContext,
    params: &DayParams,
) -> Result<Option<BookingWithPlace>, crate::PageError> {
    let Some(booking) = params.moving else {
        return Ok(None);
    };
    let caller = &ctx.member()?.caller;
    let read = read(|consistency| ctx.service().booking_with_place(caller, consistency, booking));
    match read.await {
        Ok(read) => Ok(Some(read.indexed.value)),
        Err(failure) => Err(failure.into()),
    }
}

/// Has the day offer the times of the desks that are looked for.
fn offer_times(day: &mut Day, params: &DayParams, moving: Option<&BookingWithPlace>) {
    let Some(hall) = hall_of(day, params, moving).map(|hall| hall.id) else {
        return;
    };
    let here = day.desks.iter().filter(|(desk, _)| desk.hall == hall);
    let kinds: BTreeSet<_> = here.map(|(desk, _)| desk.kind()).collect();
    let wanted = params.kind.or(moving.map(|moving| moving.desk.kind()));
    let wanted = wanted.filter(|kind| kinds.contains(kind));
    if let Some(kind) = wanted.or(kinds.first().copied()) {
        params.offer_times(day, hall, kind);
    }
}

/// The hall that is wanted, or that of the booking that is to be moved, or the oldest that has the wanted kind.
fn hall_of<'a>(
    day: &'a Day,
    params: &DayParams,
    moving: Option<&BookingWithPlace>,
) -> Option<&'a Hall> {
    let wanted = params.hall.as_deref();
    let mut halls = day.halls.iter();
    let named = halls.find(|hall| Some(hall.id.to_string().as_str()) == wanted);
    let own = moving.and_then(|moving| day.halls.iter().find(|hall| hall.id == moving.hall.id));
    named
        .or(own)
        .or_else(|| {
            let desks = day.desks.iter().map(|(desk, _)| desk);
            let of_kind = desks.filter(|desk| Some(desk.kind()) == params.kind);
            let oldest = of_kind.map(|desk| desk.hall).min()?;
            day.halls.iter().find(|hall| hall.id == oldest)
        })
        .or_else(|| day.halls.iter().min_by_key(|hall| hall.id))
}

impl<'a> DayView<'a> {
    /// The hall that is wanted, or the oldest.
    pub(super) fn hall(&self) -> Option<&'a Hall> {
        hall_of(self.day, self.params, self.moving)
    }

    /// The desks of that hall with their cells.
    pub(super) fn desks(&self) -> impl Iterator<Item = (&'a Desk, &'a [Cell])> {
        let hall = self.hall().map(|hall| hall.id);
        let desks = self.day.desks.iter().filter(move |(desk, _)| Some(desk.hall) == hall);
        desks.map(|(desk, cells)| (desk, cells.as_slice()))
    }

    /// The positions of the date's slots that have a zone's slot length.
    pub(super) fn columns(&self, zone: Option<ZoneId>) -> &'a [usize] {
        let columns = self.day.grids.columns(zone);
        &columns[..columns.partition_point(|at| *at < self.day.slots_of_date)]
    }

    /// A desk's cells in its shown slots, a letter each.
    pub(super) fn cell_codes(&self, desk: &Desk, cells: &[Cell]) -> String {
        let columns = self.columns(desk.zone).iter();
        columns.map(|at| cell_code(cells[*at])).collect()
    }

    /// The wanted time, in whole slots of a desk.
    pub(crate) fn chosen_for(&self, desk: &Desk) -> Option<TimeRange> {
        Some(self.chosen?.widened_for(self.day, desk))
    }

    /// Whether a desk passes the filter.
    pub(super) fn fits(&self, desk: &Desk) -> bool {
        let zone = desk.zone.map(|zone| zone.to_string());
        let in_zone = self.params.zone.is_none() || self.params.zone == zone;
        let has = |feature: &String| desk.features.iter().any(|own| own.as_str() == feature);
        let is_of_kind = self.params.kind.is_none_or(|kind| kind == desk.kind());
        in_zone && is_of_kind && self.params.features.iter().all(has)
    }

    /// Whether the booking being moved belongs to another user.
    fn moves_anothers(&self) -> bool {
        let moving = self.moving;
        moving.is_some_and(|moving| is_anothers(self.ctx, moving))
    }

    /// Returns a desk's state for the chosen time. The desk of a booking that is being moved counts as available, but is still
    /// shown as its holder's.
    pub(super) fn state(&self, desk: &Desk, cells: &[Cell]) -> DeskState {
        let Some(chosen) = self.chosen_for(desk) else {
            return DeskState::Closed;
        };
        let is_present = self.moving.is_some_and(|moving| {
            let own = moving.shown.details.booking.interval;
            moving.desk.id == desk.id && own.starts() < chosen.to && own.ends() > chosen.from
        });
        match chosen.state(self.day, cells) {
            DeskState::Free | DeskState::Partly if is_present && self.moves_anothers() => {
                DeskState::Present
            }
            DeskState::Free | DeskState::Partly if is_present => DeskState::Mine,
            state => state,
        }
    }

    pub(super) fn state_label(&self, state: DeskState) -> String {
        let name = match state {
            DeskState::Closed if self.day.opens.is_some() => "early",
            DeskState::Present => "present",
            state => state.name(),
        };
        self.ctx.locale.t(&format!("state-{name}"))
    }

    /// Why a desk is blocked at the chosen time, if it is and that is known.
    fn why_blocked(&self, desk: &Desk, state: DeskState) -> Option<&'a str> {
        let chosen = self.chosen.filter(|_| state == DeskState::Blocked)?;
        let span = Interval::new(chosen.from, chosen.to).ok()?;
        self.day.why_blocked(desk.id, span)
    }

    /// The names of those at a desk at the chosen time who have agreed to be shown.
    pub(super) fn people_at(&self, desk: &Desk) -> Option<String> {
        let people = &self.day.people;
        let first = people.partition_point(|presence| presence.desk < desk.id);
        let here = people[first..].iter().take_while(|presence| presence.desk == desk.id);
        let mut names: Vec<&str> = here.map(|presence| presence.name.as_str()).collect();
        names.dedup();
        (!names.is_empty()).then(|| names.join(", "))
    }

    /// Those names, cut to fit at the desk.
    pub(super) fn name_on_plan(&self, desk: &Desk) -> Option<String> {
        self.people_at(desk).map(|names| shortened(&names))
    }

    /// Returns the note after a desk's state: the reason for its block, or the people at it.
    pub(super) fn note(&self, desk: &Desk, state: DeskState) -> Option<String> {
        let why = self.why_blocked(desk, state).map(str::to_owned);
        why.or_else(|| self.people_at(desk))
    }

    /// From when on a day can be booked that cannot be yet.
    pub(super) fn not_yet(&self) -> Option<String> {
        let locale = &self.ctx.locale;
        let day = self.day;
        let from = dates::local_date(day.opens?, &day.space.details.time_zone);
        let days = dates::days_between(from, day.date)?;
        let date = locale.date(from);
        Some(locale.t_with("not-yet", &[("count", days.into()), ("date", date.into())]))
    }

    /// A desk in a sentence, for those who do not see the plan.
    pub(super) fn describe(&self, desk: &Desk, cells: &[Cell]) -> String {
        let state = self.state(desk, cells);
        let why = self.note(desk, state);
        let state = self.state_label(state);
        let zone = self.zone_name(desk.zone).map(|name| format!(" · {name}"));
        let features = traits(self.ctx, desk).join(", ").replace(" · ", " ");
        let features = if features.is_empty() { features } else { format!(" · {features}") };
        format!(
            "{}: {state}{}{}{features}",
            desk.label,
            // The script that shows a desk takes the sentence apart at its dots.
            why.map_or_else(String::new, |why| format!(": {}", why.replace(" · ", ", "))),
            zone.unwrap_or_default()
        )
    }

    pub(super) fn zone_name(&self, zone: Option<ZoneId>) -> Option<&'a str> {
        let zones = self.day.halls.iter().flat_map(|hall| &hall.zones);
        let mut own = zones.filter(|own| Some(own.id) == zone);
        own.next().map(|zone| zone.name.as_str())
    }

    /// Returns the link that books a desk, or moves a booking to it, for as much of the chosen time as is contiguously free.
    pub(super) fn book_link(&self, desk: &Desk, cells: &[Cell]) -> Option<String> {
        let part = self.chosen_for(desk)?.free_part(self.day, cells)?;
        // Past its deadline, an upcoming booking can only be extended.
        if let Some(moving) = self.moving.filter(|it| it.running.is_none())
            && crate::bookings::terms::is_past_deadline(self.ctx, moving)
            && (moving.desk.id != desk.id || !part.covers(moving.shown.details.booking.interval))
        {
            return None;
        }
        let mut pairs = vec![
            ("desk", desk.id.to_string()),
            ("starts_at", links::instant(part.starts())),
            ("ends_at", links::instant(part.ends())),
        ];
        pairs.extend(self.params.moving.map(|id| ("moving", id.to_string())));
        let path = format!("/spaces/{}/book", self.day.space.details.slug);
        Some(links::with_query(&path, pairs))
    }

    /// From when to when that link books it, by the clock.
    pub(super) fn bookable_span(&self, desk: &Desk, cells: &[Cell]) -> Option<String> {
        let part = self.chosen_for(desk)?.free_part(self.day, cells)?;
        let zone = &self.day.space.details.time_zone;
        Some(self.ctx.locale.span(part, zone))
    }

    /// When a desk is free on that day, in words.
    pub(super) fn free_times(&self, cells: &[Cell]) -> String {
        let zone = &self.day.space.details.time_zone;
        let runs = choice::free_runs(self.day, cells);
        let spans: Vec<String> = runs.iter().map(|run| self.ctx.locale.span(*run, zone)).collect();
        spans.join(", ")
    }

    /// How many desks of the hall are free, of how many that fit.
    pub(super) fn summary(&self) -> String {
        let fitting: Vec<_> = self.desks().filter(|(desk, _)| self.fits(desk)).collect();
        let free = fitting
            .iter()
            .filter(|(desk, cells)| self.state(desk, cells) == DeskState::Free)
            .count();
        if free == 0 {
            return self.ctx.locale.t_of("desk-kind-none", self.kind(), &[]);
        }
        self.ctx
            .locale
            .t_with("find-summary", &[("free", free.into()), ("all", fitting.len().into())])
    }

    fn path(&self) -> String {
        format!("/spaces/{}", self.day.space.details.slug)
    }

    fn main(&self, index: u64) -> Markup {
        let locale = &self.ctx.locale;
        let name = self.day.space.details.name.as_str();
        html! {
            @if let Some(moving) = self.moving { (self.moving_banner(moving)) }
            div.find data-space=(self.day.space.details.slug) data-index=(index)
                data-path=(self.path())
            {
                div.find-head {
                    h1 { (locale.t_of("desk-kind-find", self.kind(), &[])) " " small { (name) } }
                    (self.days())
                }
                (self.filter())
                (self.params.ignored.show(locale))
                @if let (Some(description), Some(_)) = (self.not_yet(), self.chosen) {
                    p.alert { (description) }
                }
                @if self.day.halls.is_empty() {
                    (crate::shared::empty::no_desks(self.ctx, self.day.space.details.slug.as_str()))
                } @else if self.chosen.is_none() {
                    (self.closed_notice())
                } @else {
                    div.find-bar {
                        (self.halls())
                        (self.kind_tabs())
                        p.summary #summary role="status" { (self.summary()) }
                        (self.shapes())
                        @if self.moving.is_none() && self.kind() == DeskKind::Desk {
                            (any_desk::button(self.ctx, &self.day.space, None))
                        }
                    }
                    @if self
                        .hall()
                        .is_some_and(|hall| self.day.halls_outside_plan.contains(&hall.id))
                    {
                        p.alert { (locale.t("hall-outside-plan")) }
                    }
                    @match self.params.shape {
                        ViewMode::Plan | ViewMode::Timeline => (plan::show(self)),
                        ViewMode::Table => (table::show(self)),
                    }
                    (self.other_actions())
                    p.links { (guest_link(self.ctx, &self.day.space, None, self.chosen)) }
                }
            }
        }
    }

    fn moving_banner(&self, moving: &BookingWithPlace) -> Markup {
        let locale = &self.ctx.locale;
        let booking = &moving.shown.details.booking;
        let zone = &moving.shown.details.time_zone;
        let when = locale.interval(booking.interval, zone, None);
        let id = if self.moves_anothers() { "moving-banner-of-guest" } else { "moving-banner" };
        html! {
            div.banner.moving {
                p { (locale.t_with(id, &[
                    ("desk", moving.desk.label.to_string().into()), ("when", when.into()),
                ])) }
                a.button.small href={ "/bookings/" (booking.id) } { (locale.t("moving-leave")) }
            }
        }
    }

    /// A day back, this day, a day on.
    fn days(&self) -> Markup {
        let locale = &self.ctx.locale;
        let day = self.day;
        let step = |days: i32, id: &str, picture: &str| {
            let to = dates::plus_days(day.date, days)
                .filter(|date| *date >= day.today && *date <= day.last);
            html! {
                @match to {
                    Some(date) => a.step rel="nofollow" data-own="date" href=(self.params.on(date).link(&self.path())) aria-label=(locale.t(id)) {
                        (icon(picture))
                    },
                    None => span.step.off { (icon(picture)) },
                }
            }
        };
        html! {
            div.days {
                (step(-1, "day-before", "left"))
                strong #date {
                    span { (locale.near_date(day.date, day.today)) }
                    @if dates::days_between(day.today, day.date)
                        .is_some_and(|days| (0..2).contains(&days))
                    {
                        small { (locale.date(day.date)) }
                    }
                    // On paper there is no filter to say for which time this is.
                    @if let Some(chosen) = self.chosen {
                        small.paper #paper-when { (chosen.span(locale, day)) }
                    }
                }
                (step(1, "day-after", "right"))
            }
        }
    }

    fn filter(&self) -> Markup {
        let locale = &self.ctx.locale;
        let day = self.day;
        let params = self.params;
        let zones: Vec<&Zone> = self
            .hall()
            .map(|hall| sorted_by_name(&hall.zones, |zone| zone.name.as_str()))
            .unwrap_or_default();
        let features: BTreeSet<&Amenity> =
            self.desks().flat_map(|(desk, _)| &desk.features).collect();
        let features = sorted_by_name(features, |feature| feature.as_str());
        html! {
            form.filter #filter method="get" action=(self.path()) {
                @if let Some(moving) = params.moving {
                    input type="hidden" name="moving" value=(moving);
                }
                @if let Some(kind) = params.kind {
                    input type="hidden" name="kind" value=(kind.name());
                }
                @if params.names_shape {
                    input type="hidden" name="view" value=(params.shape.name());
                }
                @if let Some(hall) = &params.hall { input type="hidden" name="hall" value=(hall); }
                label.field.date {
                    span { (locale.t("date")) }
                    input type="date" name="date" value=(day.date) min=(day.today) max=(day.last)
                        required;
                }
                (self.times())
                @if !zones.is_empty() || !features.is_empty() {
                    details.more-filters open[params.zone.is_some() || !params.features.is_empty()] {
                        summary { (locale.t("more-filters")) }
                        div {
                            @if !zones.is_empty() {
                                label.field {
                                    span { (locale.t("zone")) }
                                    select name="zone" {
                                        option value="" { (locale.t("zone-any")) }
                                        @for zone in zones {
                                            option value=(zone.id)
                                                selected[params.zone.as_deref()
                                                    == Some(zone.id.to_string().as_str())]
                                            {
                                                (zone.name)
                                            }
                                        }
                                    }
                                }
                            }
                            @if !features.is_empty() {
                                fieldset.chips {
                                    legend { (locale.t("features")) }
                                    @for feature in features {
                                        label.chip {
                                            input type="checkbox" name="feature" value=(feature)
                                                checked[params
                                                    .features
                                                    .contains(&feature.to_string())];
                                            span {
                                                (icon(feature.as_str()))
                                                (feature_name(self.ctx, feature))
                                            }
                                        }
                                    }
                                }
                            }
                        }
                    }
                }
                button.show { (locale.t("show")) }
                button.small.all-day name="all_day" value="1" { (locale.t("all-day")) }
            }
        }
    }

    /// From when to when, as fields of a form.
    pub(super) fn times(&self) -> Markup {
        let day = self.day;
        html! {
            @if let Some(chosen) = self.chosen {
                @let now = chosen.params(day);
                (self.time("from", &chosen.starts(day), now.from))
                (self.time("to", &chosen.ends(day), now.to))
                (self.end_day(&chosen.end_days(day), now.end_day))
            }
        }
    }

    /// The choice of the last day, where a booking can last over midnight. It counts from the date, so it moves with that.
    fn end_day(&self, choices: &BTreeSet<u8>, now: u8) -> Markup {
        let locale = &self.ctx.locale;
        let name = |days: u8| match dates::plus_days(self.day.date, days.into()) {
            Some(date) if days > 0 => locale.short_date(date),
            _ => locale.t("same-day"),
        };
        html! {
            @if choices.len() > 1 {
                label.field.end-day {
                    span { (locale.t("end-day")) }
                    select name="end_day" {
                        @for days in choices {
                            option value=(days) selected[*days == now] { (name(*days)) }
                        }
                    }
                }
            }
        }
    }

    /// Buttons that submit the filter to the group booking and waitlist pages.
    fn other_actions(&self) -> Markup {
        let locale = &self.ctx.locale;
        let path = self.path();
        html! {
            @if self.moving.is_none() {
                div.ways {
                    @if self.kind() == DeskKind::Desk {
                        button.small form="filter" formaction={ (path) "/together" } {
                            (icon("people")) (locale.t("together"))
                        }
                    }
                    button.small form="filter" formaction={ (path) "/wait" } {
                        (icon("clock")) (locale.t("wait-title"))
                    }
                    @if self.ctx.caller().is_some() {
                        button.small form="filter" formaction={ (path) "/people" } {
                            (icon("people")) (locale.t("people"))
                        }
                    }
                }
            }
        }
    }

    fn time(&self, name: &str, minutes: &BTreeSet<u16>, now: Option<u16>) -> Markup {
        let locale = &self.ctx.locale;
        html! {
            label.field.time {
                span { (locale.t(name)) }
                select name=(name) {
                    @for minute in minutes {
                        option value=(choice::clock(*minute)) selected[Some(*minute) == now] {
                            (locale.minute(*minute))
                        }
                    }
                }
            }
        }
    }

    fn halls(&self) -> Markup {
        let here = self.hall().map(|hall| hall.id);
        let named = |hall: &Hall| {
            let mut params = self.params.clone();
            params.hall = Some(hall.id.to_string());
            (params.zone, params.kind) = (None, None);
            params.link(&self.path())
        };
        html! {
            @if self.day.halls.len() > 1 {
                nav.tabs aria-label=(self.ctx.locale.t("halls")) {
                    @for hall in &self.day.halls {
                        a href=(named(hall)) data-own="hall"
                            aria-current=[(Some(hall.id) == here).then_some("true")]
                        {
                            (hall.name)
                        }
                    }
                }
            } @else if let Some(hall) = self.hall() {
                p.hall-name { (hall.name) }
            }
        }
    }

    fn shapes(&self) -> Markup {
        let locale = &self.ctx.locale;
        let to = |shape: ViewMode| {
            let mut params = self.params.clone();
            params.shape = shape;
            params.names_shape = shape != ViewMode::usual_for(self.kind());
            params.link(&self.path())
        };
        html! {
            nav.tabs.shapes aria-label=(locale.t("shapes")) {
                @for shape in ViewMode::ALL {
                    a href=(to(shape)) data-own="view"
                        aria-current=[(shape == self.params.shape).then_some("true")]
                    {
                        (icon(match shape {
                            ViewMode::Plan => "plan",
                            ViewMode::Table => "list",
                            ViewMode::Timeline => "grid",
                        }))
                        span { (locale.t(&format!("shape-{}", shape.name()))) }
                    }
                }
            }
        }
    }

    /// The space does not open on that day.
    fn closed_notice(&self) -> Markup {
        let locale = &self.ctx.locale;
        let reason = self.day.closure.clone().flatten().map(String::from);
        let mut next = self.params.clone();
        next.date = None;
        html! {
            section.empty {
                h2 { (locale.t("shut-title")) }
                p.lead {
                    @match reason {
                        Some(reason) => (locale.t_with("shut-because", &[("reason", reason.into())])),
                        None => (locale.t("shut-why")),
                    }
                }
                a.button.main href=(next.link(&self.path())) { (locale.t("shut-next")) }
            }
        }
    }
}

/// A name, cut to fit at a desk of the plan.
pub(super) fn shortened(name: &str) -> String {
    const NAME_CHARS_MAX: usize = 11;
    if name.chars().count() <= NAME_CHARS_MAX {
        return name.to_owned();
    }
    let start: String = name.chars().take(NAME_CHARS_MAX - 1).collect();
    format!("{}…", start.trim_end())
}

/// Returns an amenity's translated name, or its own name if there is no translation.
pub(super) fn feature_name(ctx: &PageContext, feature: &Amenity) -> String {
    if !feature.is_slug() {
        return feature.to_string();
    }
    let id = format!("feature-{feature}");
    i18n::translate_if_known(ctx.locale.language, &id)
        .unwrap_or_else(|| feature.as_str().replace('-', " "))
}

pub(super) fn features(ctx: &PageContext, features: &[Amenity]) -> Vec<String> {
    let name = |feature: &Amenity| feature_name(ctx, feature);
    let sorted = sorted_by_name(features, |feature| feature.as_str());
    sorted.into_iter().map(name).collect()
}

/// A booking id of the address, if it is one.
pub(super) fn booking_id(text: &str) -> Result<BookingId, Failure> {
    text.parse().map_err(|_| Failure::NotFound("booking"))
}
