//! Where and when the sheet books.
//!
//! It takes the desk and the time that were named, and the usual choice for what was not.
//!
//! A desk or a time that was named stays chosen, even if it is not free. So the sheet never books
//! something else in its place.

use std::collections::BTreeSet;

use mesto_api::bookings::wire::booking::BookingRequest;
use mesto_booking::model::{Desk, DeskKind, Space};
use mesto_booking::values::{DeskId, HOUR_MS, MINUTE_MS};
use mesto_booking::{Instant, Interval};
use mesto_service::Failure;
use mesto_service::shared::Slot;
use mesto_service::use_cases::{Cell, Day, NewBooking, WhichDay};

use super::{OpenedFrom, Sheet, time::NamedTime};
use crate::{
    bookings::running::kept_start,
    home::habits,
    shared::{
        calls::{Read, read},
        dates, links,
    },
    spaces::{DayParams, DeskState, TimeRange, free_runs},
};

/// The length that a desk is offered for at first. A room is offered for an hour.
const USUAL_LENGTH_MS: u64 = 8 * HOUR_MS;

/// A day, and the desk and time that are chosen on it.
pub(super) struct Place {
    pub(super) read: Read<Day>,
    /// The kinds to choose from; none if the sheet was opened for one desk.
    pub(super) kinds: BTreeSet<DeskKind>,
    /// `None` if nothing is free that day.
    pub(super) chosen: Option<(Desk, TimeRange)>,
    /// The shortest and the longest booking of the chosen desk.
    pub(super) lengths: Lengths,
    /// Whether the request named the desk and both ends.
    pub(super) is_named: bool,
    /// An end that was typed and is not after the start. `chosen` then has the usual one.
    pub(super) early_end: Option<Instant>,
}

#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Lengths {
    pub(super) shortest_ms: u64,
    pub(super) longest_ms: Option<u64>,
}

impl Place {
    pub(super) fn day(&self) -> &Day {
        &self.read.indexed.value
    }
}

impl Sheet<'_> {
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
        if self.has_bad_date() {
            return Err(Failure::field("/date", "malformed", "this is not a date"));
        }

        let time = self.typed_time(&space.details.time_zone);
        request.starts_at = time.start.map_or(request.starts_at, links::instant);
        request.ends_at = time.end.map(links::instant).or(request.ends_at);
        let mut wanted = request.parse()?;
        if let Some(old) = &self.old {
            wanted.starts_at = kept_start(old, wanted.desk, wanted.starts_at);
        }

        // Without scripts, the list of desks may still be that of the kind that was chosen before.
        if let Some(kind) = self.form.optional("kind") {
            let desk = self.ctx.service().desk_with_space(self.ctx.viewer(), wanted.desk).await?;
            if desk.is_some_and(|(desk, _)| desk.kind().name() != kind) {
                let why = "this is not of the chosen kind";
                return Err(Failure::field("/desk", "other_kind", why));
            }
        }
        Ok(wanted)
    }

    /// Reads the day that the form names, and chooses a desk and a time on it.
    pub(super) async fn place(&self, space: &Space) -> Result<Place, Failure> {
        let mut time = self.typed_time(&space.details.time_zone);
        let mut desk = self.form.text("desk").parse().ok();
        let cells = if time.start.is_none() { self.timeline_cells() } else { None };
        if let Some((id, time_of_cells)) = cells {
            desk = Some(id);
            time = time_of_cells;
        }
        let of_plan = if time.start.is_none() { self.time_of_plan() } else { None };

        let mut read = self.read_day(space, time, of_plan.as_ref()).await?;
        let day = &mut read.indexed.value;

        let mut kinds = BTreeSet::from_iter(day.desks.iter().map(|(desk, _)| desk.kind()));
        let named_desk = day.desks.iter().find(|(other, _)| Some(other.id) == desk);
        let kind_of_desk = named_desk.map(|(desk, _)| desk.kind());
        if desk.is_some() && kind_of_desk.is_none() {
            return Err(Failure::NotFound("desk"));
        }
        let named_kind = kinds.iter().find(|kind| kind.name() == self.form.text("kind")).copied();
        let kind = named_kind.or(kind_of_desk).or(kinds.first().copied()).unwrap_or_default();
        let has_offered_kinds = self.is_whole_sheet() && named_kind.is_some();
        if self.old.is_some() || desk.is_some() && !has_offered_kinds {
            kinds.clear();
        }
        if kind_of_desk.is_some_and(|own| own != kind) {
            // A day at a desk is no length for a room.
            desk = None;
            time.end = None;
        }

        day.offer_times_of(|desk| desk.kind() == kind);
        if let Some(range) = of_plan.and_then(|params| TimeRange::of(&params, day)) {
            time = NamedTime { start: Some(range.from), end: Some(range.to) };
        }
        let is_named = desk.is_some() && time.start.is_some() && time.end > time.start;
        let early_end = if time.end <= time.start { time.end } else { None };

        let is_time_open = time.start.is_none() && time.end.is_none();
        if is_time_open
            && kind == DeskKind::Desk
            && let Some(usual) = self.usual_time(day, desk).await?
        {
            time = NamedTime { start: Some(usual.from), end: Some(usual.to) };
        }

        let mut lengths = Lengths::default();
        let mut chosen = None;
        // On a closed day no desk is free, but staff may book any of them anyway.
        let any_desk = || {
            let mut desks = day.desks.iter().map(|(desk, _)| desk);
            desks.find(|desk| self.offers_any_hour() && desk.kind() == kind && desk.active)
        };
        if let Some(desk) = choose_desk(day, kind, desk, time.start).or_else(any_desk) {
            lengths = self.lengths_at(day, desk).await;
            // Links name whole slots, and a refused form keeps what it was refused for.
            let is_exact =
                is_named && cells.is_none() && !self.form.has("local_start") && !self.is_refresh();
            let range = choose_usable_time(day, desk, time, lengths).or_else(|| {
                let start = Some(self.start_in_closed_time(day, desk)?);
                choose_time(day, desk, NamedTime { start, ..time }, lengths)
            });
            chosen = range.map(|range| (desk.clone(), self.fitted(day, desk, range, is_exact)));
        }
        Ok(Place { read, kinds, chosen, lengths, is_named, early_end })
    }

    /// The visitor's usual time for a new booking, if the named desk, or else any, is free then.
    async fn usual_time(
        &self,
        day: &Day,
        named: Option<DeskId>,
    ) -> Result<Option<TimeRange>, Failure> {
        // The habits of staff and of a team's manager say nothing about those whom they book for.
        if self.old.is_some()
            || !matches!(
                self.opened_from,
                OpenedFrom::Book | OpenedFrom::Repeat | OpenedFrom::Guest
            )
        {
            return Ok(None);
        }
        let is_wanted =
            |desk: &Desk| desk.kind() == DeskKind::Desk && named.is_none_or(|id| id == desk.id);
        let usual = habits::usual_time(self.ctx, day, is_wanted).await?.map(TimeRange::from);

        let is_free = |time: &TimeRange| {
            let mut wanted = day.desks.iter().filter(|(desk, _)| is_wanted(desk));
            wanted.any(|(_, cells)| time.state(day, cells) == DeskState::Free)
        };
        Ok(usual.filter(is_free))
    }

    async fn read_day(
        &self,
        space: &Space,
        time: NamedTime,
        of_plan: Option<&DayParams>,
    ) -> Result<Read<Day>, Failure> {
        let zone = &space.details.time_zone;
        let date = time.start.map(|at| dates::local_date(at, zone)).or_else(|| self.typed_date());
        let nights = match time.start.zip(time.end) {
            Some((from, to)) => DayParams::at(TimeRange { from, to }, zone).end_day,
            None => of_plan.map_or(0, |params| params.end_day),
        };

        let ctx = self.ctx;
        let which = (date.map_or(WhichDay::Next, WhichDay::On), nights);
        let moving = self.old_booking().map(|old| old.id);
        read(|consistency| {
            ctx.service().days(ctx.caller(), consistency, &self.space, which, moving)
        })
        .await
    }

    /// The limits of a desk's zone, or else those of the space.
    async fn lengths_at(&self, day: &Day, desk: &Desk) -> Lengths {
        let of_zone = self.ctx.service().rules_at(self.ctx.viewer(), desk.id).await;
        let rules = of_zone.map_or(day.space.details.rules, |space| space.details.rules);
        let slot_ms = u64::from(day.grids.slot_minutes(desk.zone)) * MINUTE_MS;
        Lengths {
            shortest_ms: u64::from(rules.shortest_slots.unwrap_or(1)) * slot_ms,
            longest_ms: rules.longest_slots.map(|slots| u64::from(slots) * slot_ms),
        }
    }

    /// A time in whole slots of a desk, since another desk may have other slots than the one before.
    /// A booking that is not moved keeps its time, which may lie on an earlier grid.
    fn fitted(&self, day: &Day, desk: &Desk, time: TimeRange, is_exact: bool) -> TimeRange {
        let mut fitted = time;
        // A day that cannot be booked yet has only its opening hours, and no slots to fit.
        if !is_exact && day.opens.is_none() && !self.stays(desk.id, time) {
            let slots = || open_slots(day, desk).map(|slot| slot.interval);
            let slot_at = |at| slots().find(|slot| slot.contains(at));
            fitted.from = slot_at(time.from).map_or(time.from, Interval::starts);
            fitted.to = slot_at(time.to.minus_ms(1)).map_or(time.to, Interval::ends);
        }

        if let Some(old) = &self.old {
            fitted.from = kept_start(old, desk.id, fitted.from);
        }
        fitted
    }

    /// Whether this is the desk and the time that the changed booking already has.
    pub(super) fn stays(&self, desk: DeskId, time: TimeRange) -> bool {
        self.old_booking()
            .is_some_and(|old| old.desk == desk && TimeRange::from(old.charged()) == time)
    }
}

/// The named desk, or else the one of this kind that is free for longest from `start`.
fn choose_desk(
    day: &Day,
    kind: DeskKind,
    named: Option<DeskId>,
    start: Option<Instant>,
) -> Option<&Desk> {
    let of_kind = || day.desks.iter().filter(|(desk, _)| desk.kind() == kind);
    if let Some((desk, _)) = of_kind().find(|(desk, _)| Some(desk.id) == named) {
        return Some(desk);
    }

    let free_ms = |cells: &[Cell]| {
        let run = free_run(day, cells, start)?;
        Some(run.ends().ms_since(start.unwrap_or(run.starts())))
    };
    // `max_by_key` takes the last of equals, and the first desk is wanted.
    let free = of_kind().rev().filter(|(_, cells)| cells.contains(&Cell::Free));
    free.max_by_key(|(_, cells)| free_ms(cells)).map(|(desk, _)| desk)
}

/// The free time around `start`, or else the first of the day.
fn free_run(day: &Day, cells: &[Cell], start: Option<Instant>) -> Option<Interval> {
    free_runs(day, cells).into_iter().find(|run| start.is_none_or(|at| run.contains(at)))
}

/// As [`choose_time`], but from the next free slot if no start is named and that time is nearly over.
fn choose_usable_time(
    day: &Day,
    desk: &Desk,
    named: NamedTime,
    lengths: Lengths,
) -> Option<TimeRange> {
    let first = choose_time(day, desk, named, lengths)?;
    if named.start.is_some() || first.is_worth_suggesting(day) {
        return Some(first);
    }

    let slots = day.slots.iter().zip(cells_of(day, desk));
    let free = slots.filter(|(_, cell)| **cell == Cell::Free);
    let next = free.map(|(slot, _)| slot.interval.starts()).find(|starts| *starts > day.now);
    choose_time(day, desk, NamedTime { start: next, ..named }, lengths)
}

/// Completes a time: from when the desk is free, and for the usual length within its limits.
fn choose_time(day: &Day, desk: &Desk, named: NamedTime, lengths: Lengths) -> Option<TimeRange> {
    let cells = cells_of(day, desk);
    let long_enough = || {
        let runs = free_runs(day, cells);
        runs.into_iter().find(|run| run.length_ms() >= lengths.shortest_ms).map(Interval::starts)
    };
    let first_open = || {
        let slot = open_slots(day, desk).find(|slot| day.is_bookable(slot));
        slot.map(|slot| slot.interval.starts())
    };
    let from = named.start.or_else(long_enough).or_else(first_open)?;
    if let Some(to) = named.end.filter(|end| *end > from) {
        return Some(TimeRange { from, to });
    }

    let usual_ms = if desk.kind() == DeskKind::Room { HOUR_MS } else { USUAL_LENGTH_MS };
    let free_ms = free_run(day, cells, Some(from)).map(|run| run.ends().ms_since(from));
    let length_ms = [lengths.longest_ms, free_ms].into_iter().flatten().fold(usual_ms, Ord::min);
    let limit = from.plus_ms(length_ms.max(lengths.shortest_ms));

    let ends = || open_slots(day, desk).map(|slot| slot.interval.ends()).filter(|at| *at > from);
    let to = ends().filter(|at| *at <= limit).max().or_else(|| ends().min());
    Some(TimeRange { from, to: to.unwrap_or(limit) })
}

fn cells_of<'a>(day: &'a Day, desk: &Desk) -> &'a [Cell] {
    let row = day.desks.iter().find(|(other, _)| other.id == desk.id);
    row.map_or(&[], |(_, cells)| cells)
}

/// A desk's slots without those that only another zone has.
pub(super) fn open_slots<'a>(
    day: &'a Day,
    desk: &Desk,
) -> impl Iterator<Item = &'a Slot> + use<'a> {
    let slots = day.slots.iter().zip(cells_of(day, desk));
    // A day that cannot be booked yet is closed throughout.
    slots.filter(|(_, cell)| **cell != Cell::Closed || day.opens.is_some()).map(|(slot, _)| slot)
}
