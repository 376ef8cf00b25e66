//! The sheet's fields for the date, the times and the desk.

use std::collections::{BTreeMap, BTreeSet};

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::{Desk, DeskKind};
use mesto_booking::values::{LocalDate, Month};
use mesto_service::use_cases::{Cell, Day, TimePrices};

use super::Sheet;
use super::place::{Place, open_slots};
use super::time::ClockTime;
use super::view::Shown;
use super::whom::Whom;
use crate::memberships::amounts;
use crate::rooms;
use crate::shared::context::PageContext;
use crate::shared::dates;
use crate::shared::field::Field;
use crate::spaces::{DeskState, TimeRange, another_desk, free_runs, traits};

/// The most traits that an option names. A phone shows no more.
const MAX_TRAITS: usize = 3;

impl Sheet<'_> {
    /// Whether the date and the times name something that could be booked.
    pub(super) fn has_valid_time(&self, place: &Place) -> bool {
        !self.has_bad_date() && place.early_end.is_none()
    }

    pub(super) fn time_fields(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let day = shown.place.day();

        // A browser forgets a half-typed day when `min` changes, so it must not follow the date.
        let old_date = self.old_booking().map(|old| old.local.date);
        let first_date = old_date.map_or(day.today, |date| date.min(day.today));

        // Browsers bring a field back after Back only if it may be completed.
        let mut date = Field::input("date", "date", locale.t("date"))
            .value(day.date.to_string())
            .attribute("min", first_date)
            .attribute("autocomplete", "on")
            .required(true)
            .hint(shown.clash("date"));
        if self.has_bad_date() {
            let range = [("first", day.today), ("last", day.last)];
            let range = range.map(|(name, date)| (name, locale.short_date(date).into()));
            let error = locale.t_with("sheet-date-range", &range);
            date = date.value(self.form.text("date")).error(Some(error));
        }

        html! {
            div.sheet-times {
                (date.class("date").show(ctx, shown.problem()))
                @if let Some((desk, time)) = &shown.place.chosen {
                    (self.clock_fields(shown, desk, *time))
                }
            }
        }
    }

    fn clock_fields(&self, shown: &Shown, desk: &Desk, time: TimeRange) -> Html {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let day = shown.place.day();
        let zone = &day.space.details.time_zone;

        let starts = open_slots(day, desk)
            .filter(|slot| slot.interval.starts() > day.now || day.is_bookable(slot))
            .map(|slot| slot.interval.starts())
            .filter(|at| dates::local_date(*at, zone) == day.date);
        let any_hour = self.times_at_any_hour(day, desk);
        let added_starts = any_hour.iter().copied().rev().skip(1);
        let starts: BTreeSet<_> = starts.chain(added_starts).collect();

        let earliest = starts.first().map_or(time.from, |first| time.from.min(*first)).max(day.now);
        let ends = day.ends.iter().map(|end| end.at).chain(any_hour).filter(|at| *at > earliest);

        // With a date that cannot be read, the day is another one, but the times stay as typed.
        let typed = |name| {
            let time: ClockTime = self.form.text(name).parse().ok()?;
            if self.has_bad_date() { time.on(day.date, zone) } else { None }
        };
        let from = typed("starts_at").unwrap_or(time.from);
        let to = typed("ends_at").or(shown.place.early_end).unwrap_or(time.to);

        let start = ClockSelect { ctx, date: day.date, clock: &|at| ClockTime::of_start(at, zone) }
            .field("starts_at", "from", starts, from)
            .errors_at("/start_time");
        let end =
            ClockSelect { ctx, date: day.date, clock: &|at| ClockTime::of_end(at, day.date, zone) }
                .field("ends_at", "to", ends, to)
                .errors_at("/end_time")
                .error(shown.place.early_end.map(|_| locale.t("guest-ends-first")));
        html! { (start.show(ctx, shown.problem())) (end.show(ctx, shown.problem())) }
    }

    /// The kind, if the sheet was not opened for one desk, and the desk.
    pub(super) fn desk_fields(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let place = &shown.place;

        let option =
            |kind: &DeskKind| (kind.name().to_owned(), locale.t_of("desk-kinds", *kind, &[]));
        let kind = place.chosen.as_ref().map(|(desk, _)| desk.kind().name().to_owned());
        let kind = kind.unwrap_or_else(|| self.form.text("kind"));
        let kinds =
            Field::select("kind", locale.t("desk-kind"), place.kinds.iter().map(option), &kind);

        html! {
            div.sheet-pair {
                @if place.kinds.len() > 1 { (kinds.class("kind").show(ctx, None)) }
                @if let Some((desk, time)) = &place.chosen {
                    @let label = locale.t_of("desk-kind-name", desk.kind(), &[]);
                    @let prices = self.room_prices(shown, desk);
                    @let options = if self.offers_any_hour() {
                        all_desk_options(ctx, place.day(), desk, prices.as_ref())
                    } else {
                        desk_options(ctx, place.day(), desk, *time, prices.as_ref())
                    };
                    (Field::select_of("desk", label, options).show(ctx, shown.problem()))
                    (self.place_link(place.day(), desk, *time))
                } @else {
                    // The desk that was named is asked for again on the next date.
                    @if let Some(desk) = self.form.optional("desk") {
                        input type="hidden" name="desk" value=(desk);
                    }
                    p.alert { (locale.t("day-nothing-free")) }
                }
            }
        }
    }

    /// The prices to show in the choice of rooms: those of whoever the sheet books for. A booking
    /// that changes keeps the prices of its own time, so only its quote names one.
    fn room_prices(&self, shown: &Shown, chosen: &Desk) -> Option<TimePrices> {
        if chosen.kind() != DeskKind::Room || self.old.is_some() {
            return None;
        }

        let user = match self.whom() {
            Whom::Me => self.ctx.caller().map(|caller| caller.user),
            Whom::Guest => None,
            Whom::Member | Whom::Customer => shown.user,
        };
        self.ctx.service().time_prices(user, Month::of(shown.place.day().date))
    }

    /// The link to a room's photo and description, or to the plan with the other desks.
    fn place_link(&self, day: &Day, desk: &Desk, time: TimeRange) -> Html {
        let locale = &self.ctx.locale;
        let has_more =
            desk.room().is_some_and(|room| room.photo.is_some() || room.description.is_some());
        let moving = self.old_booking().map(|old| old.id);

        html! {
            @if has_more {
                a.sheet-aside href=(rooms::path(desk.id)) { (locale.t("sheet-about-room")) }
            } @else if desk.kind() != DeskKind::Room && self.is_plain() && self.back().is_none() {
                // The plan would not bring back anything that was typed here.
                a.sheet-aside href=(another_desk(&day.space, time, Some(desk.hall), moving)) {
                    (locale.t_of("another-desk", desk.kind(), &[]))
                }
            }
        }
    }
}

/// A list of times on the clock.
struct ClockSelect<'a> {
    ctx: &'a PageContext,
    date: LocalDate,
    clock: &'a dyn Fn(Instant) -> ClockTime,
}

impl ClockSelect<'_> {
    /// `chosen` is among the options, even if it is not among `times`.
    fn field(
        &self,
        name: &str,
        label: &str,
        times: impl IntoIterator<Item = Instant>,
        chosen: Instant,
    ) -> Field {
        let locale = &self.ctx.locale;
        let times = times.into_iter().chain([chosen]).map(|at| (at, (self.clock)(at)));
        let options = BTreeMap::from_iter(times)
            .into_values()
            .map(|time| (time.to_string(), time.label(locale, self.date)));
        Field::select(name, locale.t(label), options, &(self.clock)(chosen).to_string())
    }
}

/// The desks of the chosen one's kind: those that are free at this time, and then those that are
/// free at another.
fn desk_options(
    ctx: &PageContext,
    day: &Day,
    chosen: &Desk,
    time: TimeRange,
    prices: Option<&TimePrices>,
) -> Html {
    let locale = &ctx.locale;
    let zone = &day.space.details.time_zone;
    let is_offered = |(desk, cells): &&(Desk, Vec<Cell>)| {
        let may_wait = desk.kind() == DeskKind::Room && desk.active;
        let is_usable = cells.contains(&Cell::Free) || may_wait;
        desk.id == chosen.id || desk.kind() == chosen.kind() && is_usable
    };
    let (free, busy): (Vec<_>, Vec<_>) =
        day.desks.iter().filter(is_offered).partition(|(desk, cells)| {
            time.widened_for(day, desk).state(day, cells) == DeskState::Free
        });

    let free_times = |cells: &[Cell]| {
        let spans = free_runs(day, cells).into_iter().take(2).map(|run| locale.span(run, zone));
        let spans = Vec::from_iter(spans).join(", ");
        let text = locale.t_with("sheet-free-at", &[("times", spans.as_str().into())]);
        if spans.is_empty() { Vec::new() } else { vec![text] }
    };

    html! {
        @for (desk, _) in free { (option(ctx, desk, chosen, &facts_of(ctx, day, desk), prices)) }
        @if !busy.is_empty() {
            optgroup label=(locale.t("sheet-not-free")) {
                @for (desk, cells) in busy { (option(ctx, desk, chosen, &free_times(cells), prices)) }
            }
        }
    }
}

/// Every desk of the chosen one's kind that is in service. The day does not know which are free
/// while the space is closed.
fn all_desk_options(
    ctx: &PageContext,
    day: &Day,
    chosen: &Desk,
    prices: Option<&TimePrices>,
) -> Html {
    let is_offered =
        |desk: &&Desk| desk.id == chosen.id || desk.kind() == chosen.kind() && desk.active;
    let desks = day.desks.iter().map(|(desk, _)| desk).filter(is_offered);
    html! { @for desk in desks { (option(ctx, desk, chosen, &facts_of(ctx, day, desk), prices)) } }
}

fn option(
    ctx: &PageContext,
    desk: &Desk,
    chosen: &Desk,
    facts: &[String],
    prices: Option<&TimePrices>,
) -> Html {
    // A narrow list cuts off the end, so the price comes before the facts.
    let price = prices.and_then(|prices| prices.of_desk(desk));
    html! {
        option value=(desk.id) selected[desk.id == chosen.id] {
            (desk.label)
            @if let Some(price) = price { " · " (amounts::time_price(&ctx.locale, price)) }
            @for fact in facts.iter().take(MAX_TRAITS) { " · " (fact) }
        }
    }
}

/// The facts that tell a desk from the others of its kind.
fn facts_of(ctx: &PageContext, day: &Day, desk: &Desk) -> Vec<String> {
    let mut facts = Vec::new();
    if desk.kind() != DeskKind::Room
        && let Some(hall) = day.halls.iter().find(|hall| hall.id == desk.hall)
    {
        if day.halls.len() > 1 {
            facts.push(hall.name.to_string());
        }
        let zone = hall.zones.iter().find(|zone| Some(zone.id) == desk.zone);
        facts.extend(zone.map(|zone| zone.name.to_string()));
    }

    // The first trait of a room or a parking space is its kind, which the field's label says.
    let kind_traits = usize::from(desk.kind.is_some());
    facts.extend(traits(ctx, desk).into_iter().skip(kind_traits));
    facts
}
