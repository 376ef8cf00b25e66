//! Finding a desk for a member on a date: the chosen one, or else one like it.
//!
//! Single desks are dry-run against the booking rules. A whole day is read only when several of
//! them have turned out to be taken.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet, btree_map::Entry},
    sync::Arc,
};

use mesto_booking::model::{Desk, DeskKind, Space};
use mesto_booking::values::{DeskId, LocalDate, MINUTE_MS, TimeZoneName, ZoneId};
use mesto_booking::{Interval, Refusal};
use mesto_service::shared::Schedule;
use mesto_service::use_cases::{BookingWithPlace, Cell, Day, WhichDay};
use mesto_service::{Caller, Consistency, Failure};

use super::choice::{Hours, Seat};
use crate::{
    shared::context::PageContext,
    spaces::{DeskState, TimeRange},
};

/// How many desks may be taken before the whole day is read.
const TRIED_BLINDLY: usize = 6;

const WORKING_DAY: Hours = Hours::between(9, 17);
/// The hours to choose from, after the member's usual ones.
const COMMON_HOURS: [Hours; 4] =
    [WORKING_DAY, Hours::between(9, 13), Hours::between(13, 17), Hours::WHOLE_DAY];

/// Why a date has no seat.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum NoSeat {
    /// The day, or the chosen part of it, is over.
    Over,
    /// With the reason, if it is a closure that has one.
    Closed(Option<String>),
    /// It lies past the booking window.
    NotYet,
    Full,
    Refused(Refusal),
}

/// The desks of one space that a member may choose from.
pub(super) struct Seats<'a> {
    ctx: &'a PageContext,
    caller: Caller,
    /// The space's next day.
    pub(super) day: &'a Day,
    /// In natural order. There is at least one.
    pub(super) desks: Vec<&'a Desk>,
    /// The desk to start with: the one booked most often, or else the one that is free longest.
    pub(super) suggested: &'a Desk,
    /// The member's recent bookings at these desks, newest first.
    earlier: Vec<&'a BookingWithPlace>,
    /// The space with the hours and rules of each zone.
    zones: BTreeMap<Option<ZoneId>, Arc<Space>>,
}

/// Whether a desk of a day is in service and in the member's plan.
pub(super) fn is_in_reach(day: &Day, (desk, _): &(Desk, Vec<Cell>)) -> bool {
    desk.active && !day.desks_outside_plan.contains(&desk.id)
}

impl<'a> Seats<'a> {
    /// `None` if the space has no desk for the member. `recent` are their own desk bookings.
    pub(super) async fn read(
        ctx: &'a PageContext,
        caller: Caller,
        day: &'a Day,
        recent: &'a [BookingWithPlace],
    ) -> Result<Option<Self>, Failure> {
        // An assigned desk needs no booking. Another member's is offered while it is released.
        let is_shared = |desk: &Desk| match desk.owner() {
            Some(owner) => owner != caller.user && !desk.releases().is_empty(),
            None => true,
        };
        let rows = day.desks.iter().filter(|row| is_in_reach(day, row));
        let rows: Vec<_> =
            rows.filter(|(desk, _)| desk.kind() == DeskKind::Desk && is_shared(desk)).collect();

        let is_at_one =
            |placed: &&BookingWithPlace| rows.iter().any(|(desk, _)| desk.id == placed.desk.id);
        let earlier: Vec<_> = recent.iter().filter(is_at_one).collect();
        let best = rows.iter().min_by_key(|(desk, cells)| {
            let free_cells = cells.iter().filter(|cell| **cell == Cell::Free).count();
            let times = times_at(&earlier, desk.id);
            (Reverse(times), desk.owner().is_some(), Reverse(free_cells), desk.hall)
        });
        let Some(&(suggested, _)) = best.as_ref() else {
            return Ok(None);
        };

        let desks: Vec<&Desk> = rows.iter().map(|(desk, _)| desk).collect();
        let mut zones = BTreeMap::new();
        for desk in &desks {
            if let Entry::Vacant(entry) = zones.entry(desk.zone) {
                entry.insert(ctx.service().rules_at(ctx.viewer(), desk.id).await?);
            }
        }
        Ok(Some(Self { ctx, caller, day, desks, suggested, earlier, zones }))
    }

    pub(super) fn desk(&self, id: DeskId) -> Option<&'a Desk> {
        self.desks.iter().copied().find(|desk| desk.id == id)
    }

    pub(super) fn time_zone(&self) -> &'a TimeZoneName {
        &self.day.space.details.time_zone
    }

    pub(super) fn is_usual(&self, desk: &Desk) -> bool {
        desk.id == self.suggested.id && !self.earlier.is_empty()
    }

    /// Whether a booking of this desk is a request to the staff.
    pub(super) fn needs_approval(&self, desk: &Desk) -> bool {
        self.rules(desk).details.rules.approval.is_some() && !self.caller.manages(desk.space)
    }

    /// The last date on which any of the desks can be booked now.
    pub(super) fn last_date(&self) -> LocalDate {
        let days_ahead = self.zones.values().map(|space| space.details.rules.days_ahead).max();
        self.day.today.plus_days(days_ahead.unwrap_or(0).into()).unwrap_or(self.day.last)
    }

    /// The hours that the member has booked most often.
    pub(super) fn usual_hours(&self) -> Option<Hours> {
        let hours_of = |placed: &&BookingWithPlace| {
            Hours::of(placed.shown.details.booking.interval, self.time_zone())
        };
        let all: Vec<Hours> = self.earlier.iter().map(hours_of).collect();
        let count = |hours: &Hours| all.iter().filter(|other| *other == hours).count();
        all.iter().copied().min_by_key(|hours| Reverse(count(hours)))
    }

    /// The hours to choose from at a desk, the likeliest first. They fit the rules, and the longest
    /// day of the week.
    pub(super) fn hours_at(&self, desk: &Desk) -> Vec<Hours> {
        let space = self.rules(desk);
        let week = (0..7).filter_map(|days| self.day.date.plus_days(days));
        let open_ms = |date: &LocalDate| length_ms(&slots_in(space, *date, Hours::WHOLE_DAY));
        let date = week.max_by_key(open_ms).unwrap_or(self.day.date);

        let wanted = self.usual_hours().into_iter().chain(COMMON_HOURS);
        let mut runs: Vec<_> = wanted.map(|hours| slots_in(space, date, hours)).collect();
        for run in &mut runs {
            cut_to_longest(space, run);
        }

        // What is left of an allowance comes first, if the likeliest hours exceed it.
        if let Some(left_ms) = self.day.allowance_ms.get(&DeskKind::Desk)
            && let Some(mut affordable) = runs.iter().find(|run| !run.is_empty()).cloned()
        {
            while length_ms(&affordable) > *left_ms {
                affordable.pop();
            }
            runs.insert(0, affordable);
        }

        let shortest = usize::from(space.details.rules.shortest_slots.unwrap_or(1));
        let mut all = Vec::new();
        for time in runs.iter().filter(|run| run.len() >= shortest).filter_map(|run| span(run)) {
            let hours = Hours::of(time, self.time_zone());
            if !all.contains(&hours) {
                all.push(hours);
            }
        }
        if all.is_empty() { vec![WORKING_DAY] } else { all }
    }

    /// The chosen desk and those that may stand in for it, the most welcome first. They ask the
    /// same questions and need the same approval.
    pub(super) fn ranked(&self, chosen: &Desk) -> Vec<&'a Desk> {
        let is_alike = |desk: &&Desk| {
            self.rules(desk).details.questions() == self.rules(chosen).details.questions()
                && self.needs_approval(desk) == self.needs_approval(chosen)
        };
        let mut desks: Vec<&Desk> = self.desks.iter().copied().filter(is_alike).collect();

        desks.sort_by_cached_key(|desk| {
            let across = u32::from(desk.at.x.abs_diff(chosen.at.x));
            let down = u32::from(desk.at.y.abs_diff(chosen.at.y));
            (
                desk.id != chosen.id,
                Reverse(times_at(&self.earlier, desk.id)),
                desk.hall != chosen.hall,
                desk.zone != chosen.zone,
                across + down,
            )
        });
        desks
    }

    /// The first of the `ranked` desks that the member could book on a date, for as much of the
    /// hours as is open and not over.
    pub(super) async fn find(
        &self,
        ranked: &[&Desk],
        date: LocalDate,
        hours: Hours,
    ) -> Result<Result<Seat, NoSeat>, Failure> {
        let mut times = BTreeMap::new();
        let mut free: Option<BTreeSet<DeskId>> = None;
        let mut taken = 0;
        let mut first_reason = None;

        for desk in ranked {
            let time = times.entry(desk.zone).or_insert_with(|| self.time_at(desk, date, hours));
            let time = match time {
                Ok(time) => *time,
                Err(reason) => {
                    first_reason.get_or_insert_with(|| reason.clone());
                    continue;
                }
            };
            if free.as_ref().is_some_and(|free| !free.contains(&desk.id)) {
                continue;
            }

            match self.ctx.service().refusal_of(&self.caller, desk.id, time) {
                None => return Ok(Ok(Seat { date, desk: desk.id, time })),
                Some(refusal) if is_about_the_desk(&refusal) => {
                    taken += 1;
                    if taken == TRIED_BLINDLY {
                        free = Some(self.free_desks(date, hours).await?);
                    }
                }
                // The other desks of the zone would be refused by the same rule.
                Some(refusal) => {
                    let reason = NoSeat::Refused(refusal);
                    first_reason.get_or_insert_with(|| reason.clone());
                    times.insert(desk.zone, Err(reason));
                }
            }
        }

        Ok(Err(match first_reason {
            Some(reason @ NoSeat::Refused(_)) => reason,
            Some(reason) if taken == 0 => reason,
            _ => NoSeat::Full,
        }))
    }

    /// The part of the hours that a desk's zone offers on a date.
    pub(super) fn time_at(
        &self,
        desk: &Desk,
        date: LocalDate,
        hours: Hours,
    ) -> Result<Interval, NoSeat> {
        let space = self.rules(desk);
        let rules = space.details.rules;
        let now = self.day.now;

        let mut slots = slots_in(space, date, hours);
        if slots.is_empty() && slots_in(space, date, Hours::WHOLE_DAY).is_empty() {
            let closure = space.details.closures.iter().find(|closure| closure.date == date);
            let reason = closure.and_then(|closure| closure.reason.as_ref());
            return Err(NoSeat::Closed(reason.map(ToString::to_string)));
        }
        if self.day.today.plus_days(rules.days_ahead.into()) < Some(date) {
            return Err(NoSeat::NotYet);
        }
        if slots.is_empty() {
            return Err(NoSeat::Refused(Refusal::OutsideOpeningHours));
        }

        let has_later_slot = slots.iter().any(|slot| slot.starts() > now);
        let earliest = now.plus_ms((u64::from(rules.minimum_notice_minutes) * MINUTE_MS).max(1));
        let books_running = rules.offers_running_slot() || self.caller.manages(desk.space);
        slots.retain(|slot| slot.starts() >= earliest || books_running && slot.contains(now));
        cut_to_longest(space, &mut slots);

        match span(&slots) {
            Some(time) => Ok(time),
            None if has_later_slot => Err(NoSeat::Refused(Refusal::TooShortNotice)),
            None => Err(NoSeat::Over),
        }
    }

    /// Reads a whole day for the desks that look free in these hours.
    pub(super) async fn free_desks(
        &self,
        date: LocalDate,
        hours: Hours,
    ) -> Result<BTreeSet<DeskId>, Failure> {
        if date == self.day.date {
            return Ok(self.free_on(self.day, hours));
        }

        let slug = self.day.space.details.slug.as_str();
        let which = WhichDay::On(date);
        let day = self.ctx.service().day(Some(&self.caller), Consistency::LOCAL, slug, which, None);
        Ok(self.free_on(&day.await?.value, hours))
    }

    fn free_on(&self, day: &Day, hours: Hours) -> BTreeSet<DeskId> {
        let mut times = BTreeMap::new();
        let mut free = BTreeSet::new();
        for (desk, cells) in day.desks.iter().filter(|(desk, _)| desk.kind() == DeskKind::Desk) {
            let time =
                times.entry(desk.zone).or_insert_with(|| self.time_at(desk, day.date, hours));
            if let Ok(time) = time
                && TimeRange::from(*time).state(day, cells) == DeskState::Free
            {
                free.insert(desk.id);
            }
        }
        free
    }

    fn rules(&self, desk: &Desk) -> &Space {
        self.zones.get(&desk.zone).map_or(&self.day.space, Arc::as_ref)
    }
}

fn times_at(earlier: &[&BookingWithPlace], desk: DeskId) -> usize {
    earlier.iter().filter(|placed| placed.desk.id == desk).count()
}

const fn is_about_the_desk(refusal: &Refusal) -> bool {
    matches!(
        refusal,
        Refusal::SlotTaken { .. }
            | Refusal::BufferRequired { .. }
            | Refusal::DeskBlocked { .. }
            | Refusal::DeskAssigned
    )
}

/// The longest unbroken run of slots within these hours. Slots that are too long to fit, such as
/// whole days, count if they overlap them.
fn slots_in(space: &Space, date: LocalDate, hours: Hours) -> Vec<Interval> {
    let (Ok(schedule), Some(wanted)) =
        (Schedule::of(space), hours.on(date, &space.details.time_zone))
    else {
        return Vec::new();
    };

    let mut slots: Vec<Interval> = schedule.slots(date).iter().map(|slot| slot.interval).collect();
    slots.retain(|slot| wanted.overlaps(*slot));
    if slots.iter().any(|slot| wanted.covers(*slot)) {
        slots.retain(|slot| wanted.covers(*slot));
    }

    let runs = slots.chunk_by(|one, next| one.ends() == next.starts());
    runs.max_by_key(|run| length_ms(run)).unwrap_or_default().to_vec()
}

fn cut_to_longest(space: &Space, slots: &mut Vec<Interval>) {
    slots.truncate(space.details.rules.longest_slots.map_or(usize::MAX, usize::from));
}

fn span(run: &[Interval]) -> Option<Interval> {
    Interval::new(run.first()?.starts(), run.last()?.ends()).ok()
}

fn length_ms(run: &[Interval]) -> u64 {
    span(run).map_or(0, Interval::length_ms)
}
