//! Where and when the sheet books: reading that from a link or a form, the usual choice, and its fields.
//!
//! A desk or a time that was named is always among the choices, even if it is not free. So the sheet never books something else in
//! its place.

use std::collections::{BTreeMap, BTreeSet};

use maud::{Markup, html};
use mesto_api::bookings::wire::booking::BookingRequest;
use mesto_booking::{
    Instant, Interval,
    ids::DeskId,
    instant::{HOUR_MS, MINUTE_MS},
    spaces::layout::{Desk, DeskKind, Space},
    text::TimeZoneName,
};
use mesto_service::{
    Failure,
    bookings::booking::NewBooking,
    spaces::{
        day::{Cell, Day, WhichDay},
        local_time::LocalTime,
        schedule::{Slot, at_clock},
    },
};

use super::{Sheet, submit::DRAGGED};
use crate::{
    bookings::running::kept_start,
    shared::{
        calls::{Read, read},
        context::PageContext,
        date_bar, dates,
        input::choice,
        links,
    },
    spaces::{DayParams, TimeRange, free_runs},
};

/// The length that a desk is offered for at first. A room is offered for an hour.
const USUAL_LENGTH_MS: u64 = 8 * HOUR_MS;
/// A dragged booking of this length or more keeps its times on the clock, and a shorter one keeps its length.
const LONG_MS: u64 = 12 * HOUR_MS;

/// A day with the desks of one kind, and the desk and time that are chosen on it.
pub(super) struct Place {
    pub(super) read: Read<Day>,
    kinds: BTreeSet<DeskKind>,
    /// `None` if nothing is free that day.
    pub(super) chosen: Option<(Desk, TimeRange)>,
    /// Whether the request named the desk and both ends.
    pub(super) is_named: bool,
}

impl Sheet<'_> {
    /// The start and the end that the form names. Its lists of times may be those of another day than its date field, which decides.
    fn typed_time(&self, zone: &TimeZoneName) -> (Option<Instant>, Option<Instant>) {
        // The calendar knows only the space's clock.
        let local = |name| {
            let (date, minute) = dates::clock_time(&self.form.text(name))?;
            at_clock(zone, date, minute)
        };
        if let Some(start) = local("local_start") {
            let dragged = self.old.as_ref().filter(|_| self.form.has(DRAGGED));
            let Some(old) = dragged.map(|it| it.shown.details.booking.interval) else {
                return (Some(start), local("local_end"));
            };
            // Where the clocks change, a time on the clock names no moment, or two.
            let clock = |at| (dates::local_date(at, zone), LocalTime::of(at, zone).minute);
            let stays = clock(start) == clock(old.starts());
            let start = if stays { old.starts() } else { start };
            let keeps_length =
                self.form.text(DRAGGED) == "move" && (stays || old.length_ms() < LONG_MS);
            let end = keeps_length.then(|| start.plus_ms(old.length_ms()));
            return (Some(start), end.or_else(|| local("local_end")));
        }
        let [start, end] =
            ["starts_at", "ends_at"].map(|name| links::instant_in_query(&self.form.text(name)));
        match (start, date_bar::date_in(&|name| self.form.text(name))) {
            (Some(start), Some(date)) => {
                let moved = |at| date_bar::moved_to(date, zone, start, at);
                (moved(start), end.and_then(moved))
            }
            _ => (start, end),
        }
    }

    /// The desk and the starts of the slots that an address of the former timeline names, as `c=DESK.START`.
    fn cells(&self) -> Option<(DeskId, Instant, Instant)> {
        let cells = self.form.all("c").iter().filter_map(|it| {
            let (desk, at) = it.split_once('.')?;
            Some((desk.parse::<DeskId>().ok()?, links::instant_in_query(at)?))
        });
        let cells = BTreeSet::from_iter(cells);
        let (desk, first) = *cells.first()?;
        Some((desk, first, cells.iter().rfind(|(own, _)| *own == desk)?.1))
    }

    /// The time of an address that names it as the floor plan's does.
    fn time_of_plan(&self) -> Option<DayParams> {
        let names = ["date", "from", "to", "end_day", "all_day"];
        let query = links::with_given("", names.map(|it| (it, self.form.text(it))));
        let params = DayParams::parse(query.trim_start_matches('?'));
        (params.from.is_some() || params.all_day).then_some(params)
    }

    /// The booking that a sent form asks for.
    pub(super) async fn wanted(&self, space: Option<&Space>) -> Result<NewBooking, Failure> {
        let mut request = BookingRequest {
            desk: self.form.text("desk"),
            starts_at: self.form.text("starts_at"),
            ends_at: self.form.optional("ends_at"),
            ..BookingRequest::default()
        };
        let Some(space) = space else {
            return request.parse();
        };
        let (start, end) = self.typed_time(&space.details.time_zone);
        let date = self.form.optional("date");
        if date.is_some_and(|it| it.parse::<mesto_booking::spaces::calendar::LocalDate>().is_err())
        {
            return Err(Failure::field("/date", "malformed", "this is not a date"));
        }
        request.starts_at = start.map_or(request.starts_at, links::instant);
        request.ends_at = end.map(links::instant).or(request.ends_at);
        let mut wanted = request.parse()?;
        if let Some(old) = &self.old {
            wanted.starts_at = kept_start(old, wanted.desk, wanted.starts_at);
        }
        if let Some(kind) = self.form.optional("kind") {
            let desk = self.ctx.service().desk_with_space(self.ctx.viewer(), wanted.desk).await?;
            if desk.is_some_and(|(desk, _)| desk.kind().name() != kind) {
                return Err(Failure::field(
                    "/desk",
                    "other_kind",
                    "this is not of the chosen kind",
                ));
            }
        }
        Ok(wanted)
    }

    pub(super) async fn place(&self, space: &Space) -> Result<Place, Failure> {
        let (zone, old) =
            (&space.details.time_zone, self.old.as_ref().map(|it| &it.shown.details.booking));
        let (mut start, mut end) = self.typed_time(zone);
        let mut desk = self.form.text("desk").parse().ok().or(old.map(|it| it.desk));
        let cells = self.cells().filter(|_| start.is_none());
        if let Some((id, first, last)) = cells {
            (desk, start, end) = (Some(id), Some(first), Some(last.plus_ms(1)));
        } else if let Some(old) = old.filter(|_| start.is_none()) {
            (start, end) = (Some(old.interval.starts()), Some(old.interval.ends()));
        }
        let date = start
            .map(|it| dates::local_date(it, zone))
            .or_else(|| date_bar::date_in(&|name| self.form.text(name)));
        let of_plan = self.time_of_plan().filter(|_| start.is_none());
        let nights = of_plan.as_ref().map_or(0, |it| it.end_day);
        let nights = start
            .zip(end)
            .map_or(nights, |(from, to)| DayParams::at(TimeRange { from, to }, zone).end_day);
        let which = (date.map_or(WhichDay::Next, WhichDay::On), nights);
        let (ctx, moving) = (self.ctx, old.map(|it| it.id));
        let mut read = read(|consistency| {
            ctx.service().days(ctx.caller(), consistency, &self.space, which, moving)
        })
        .await?;
        let day = &mut read.indexed.value;

        let kinds = BTreeSet::from_iter(day.desks.iter().map(|(it, _)| it.kind()));
        let of_desk = day.desks.iter().find(|(it, _)| Some(it.id) == desk).map(|(it, _)| it.kind());
        if desk.is_some() && of_desk.is_none() {
            return Err(Failure::NotFound("desk"));
        }
        let named = kinds.iter().find(|it| it.name() == self.form.text("kind")).copied();
        let kind = named.or(of_desk).or(kinds.first().copied()).unwrap_or_default();
        if of_desk.is_some_and(|it| it != kind) {
            // A day at a desk is no length for a room.
            (desk, end) = (None, None);
        }
        day.offer_times_of(|it| it.kind() == kind);
        if let Some(time) = of_plan.and_then(|it| TimeRange::of(&it, day)) {
            (start, end) = (Some(time.from), Some(time.to));
        }
        let is_named = desk.is_some() && start.is_some() && end > start;
        let mut chosen = choose(day, kind, desk, (start, end));
        if let Some((desk, time)) = &mut chosen {
            // Another desk or kind may have other slots than the times that were chosen before.
            let is_browsing = date_bar::is_browsing(&|name| self.form.text(name));
            if cells.is_some() || self.form.has("local_start") || is_browsing || !is_named {
                *time = in_whole_slots(day, desk, *time);
            }
            if let Some(old) = &self.old {
                time.from = kept_start(old, desk.id, time.from);
            }
        }
        let kinds = if old.is_some() { BTreeSet::new() } else { kinds };
        Ok(Place { read, kinds, chosen, is_named })
    }
}

/// Completes what was named: with a desk that is free at that time or for longest, from when it is free, for the usual length.
fn choose(
    day: &Day,
    kind: DeskKind,
    desk: Option<DeskId>,
    (start, end): (Option<Instant>, Option<Instant>),
) -> Option<(Desk, TimeRange)> {
    let of_kind = day.desks.iter().filter(|(it, _)| it.kind() == kind);
    let free = Vec::from_iter(of_kind.map(|(desk, cells)| (desk, free_runs(day, cells))));
    let run_from_start = |runs: &[Interval]| match start {
        Some(at) => runs.iter().find(|it| it.contains(at)).copied(),
        None => runs.first().copied(),
    };
    let usable_ms = |run: Interval| run.ends().ms_since(start.unwrap_or(run.starts()));
    let longest = free
        .iter()
        .rev()
        .filter(|(_, runs)| !runs.is_empty())
        .max_by_key(|(_, runs)| run_from_start(runs).map(usable_ms));
    let (desk, runs) = free.iter().find(|(it, _)| Some(it.id) == desk).or(longest)?;
    let run = run_from_start(runs);
    let first_open =
        || open_slots(day, desk).find(|it| day.is_bookable(it)).map(|it| it.interval.starts());
    let from = start.or(run.map(Interval::starts)).or_else(first_open)?;
    let usual_ms = if kind == DeskKind::Room { HOUR_MS } else { USUAL_LENGTH_MS };
    let slot_ms = u64::from(day.grids.slot_minutes(desk.zone)) * MINUTE_MS;
    let longest_ms =
        day.space.details.rules.longest_slots.map_or(u64::MAX, |it| u64::from(it) * slot_ms);
    let limit =
        from.plus_ms(usual_ms.min(longest_ms)).min(run.map_or(Instant::MAX, Interval::ends));
    let later = || open_slots(day, desk).map(|it| it.interval.ends()).filter(|at| *at > from);
    let usual = || later().filter(|at| *at <= limit).max().or_else(|| later().min());
    let to = end.filter(|it| *it > from).or_else(usual).unwrap_or(from.plus_ms(slot_ms));
    Some(((*desk).clone(), TimeRange { from, to }))
}

/// A desk's slots without those that only another zone has.
fn open_slots<'a>(day: &'a Day, desk: &Desk) -> impl Iterator<Item = &'a Slot> + use<'a> {
    let row = day.desks.iter().find(|(it, _)| it.id == desk.id);
    let slots = day.slots.iter().zip(row.map_or(&[][..], |(_, cells)| cells));
    // A day that cannot be booked yet is closed throughout.
    slots.filter(|(_, cell)| **cell != Cell::Closed || day.opens.is_some()).map(|(slot, _)| slot)
}

fn in_whole_slots(day: &Day, desk: &Desk, time: TimeRange) -> TimeRange {
    let slot_at = |at| open_slots(day, desk).map(|it| it.interval).find(|it| it.contains(at));
    TimeRange {
        from: slot_at(time.from).map_or(time.from, Interval::starts),
        to: slot_at(time.to.minus_ms(1)).map_or(time.to, Interval::ends),
    }
}

impl Place {
    pub(super) fn day(&self) -> &Day {
        &self.read.indexed.value
    }

    pub(super) fn hidden_fields(&self) -> Markup {
        html! { @if let Some((desk, time)) = &self.chosen {
            input type="hidden" name="desk" value=(desk.id);
            input type="hidden" name="starts_at" value=(links::instant(time.from));
            input type="hidden" name="ends_at" value=(links::instant(time.to));
        } }
    }

    /// The date, the kind, the desk and the times. With `has_days`, the next days are one click away.
    pub(super) fn fields(&self, ctx: &PageContext, has_days: bool) -> Markup {
        let (locale, day) = (&ctx.locale, self.day());
        let option =
            |kind: &DeskKind| (kind.name().to_owned(), locale.t_of("desk-kinds", *kind, &[]));
        let kind = self.chosen.as_ref().map(|(desk, _)| desk.kind()).unwrap_or_default();
        let kinds = html! { @if has_days && self.kinds.len() > 1 { (choice("kind", &locale.t("desk-kind"), self.kinds.iter().map(option), kind.name())) } };
        html! {
            (date_bar::show(ctx, (day.date, day.today), has_days, &kinds))
            div #sheet-place data-part data-applies {
                @if let Some((desk, time)) = &self.chosen { (choices(ctx, day, desk, *time)) } @else { p.lead { (locale.t("day-nothing-free")) } }
            }
        }
    }
}

fn choices(ctx: &PageContext, day: &Day, chosen: &Desk, time: TimeRange) -> Markup {
    let (locale, zone) = (&ctx.locale, &day.space.details.time_zone);
    let is_offered = |(desk, cells): &&(Desk, Vec<Cell>)| {
        desk.id == chosen.id || desk.kind() == chosen.kind() && cells.contains(&Cell::Free)
    };
    let desks = day.desks.iter().filter(is_offered).map(|(desk, cells)| {
        let free = Vec::from_iter(
            free_runs(day, cells).into_iter().take(2).map(|it| locale.span(it, zone)),
        );
        let text = if free.is_empty() {
            desk.label.to_string()
        } else {
            format!("{} · {}", desk.label, free.join(", "))
        };
        (desk.id.to_string(), text)
    });
    let coming =
        open_slots(day, chosen).filter(|it| it.interval.starts() > day.now || day.is_bookable(it));
    let coming = coming.filter(|it| dates::local_date(it.interval.starts(), zone) == day.date);
    let mut starts = BTreeMap::from_iter(
        coming.map(|it| (it.interval.starts(), locale.minute(it.local_minute))),
    );
    starts.entry(time.from).or_insert_with(|| locale.time(time.from, zone));
    let first = starts.keys().next().copied().max(Some(day.now));
    let mut ends = BTreeMap::from_iter(
        day.ends
            .iter()
            .filter(|it| Some(it.at) > first)
            .map(|it| (it.at, locale.slot_end(day.date, *it))),
    );
    ends.entry(time.to).or_insert_with(|| locale.time(time.to, zone));
    let options = |times: BTreeMap<Instant, String>| {
        times.into_iter().map(|(at, text)| (links::instant(at), text))
    };
    html! { div.day-choices {
        (choice("desk", &locale.t_of("desk-kind-name", chosen.kind(), &[]), desks, &chosen.id.to_string()))
        (choice("starts_at", &locale.t("from"), options(starts), &links::instant(time.from)))
        (choice("ends_at", &locale.t("to"), options(ends), &links::instant(time.to)))
    } }
}
