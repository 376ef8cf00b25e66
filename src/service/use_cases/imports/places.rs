//! Finds the desk of an imported booking, and places its local times on the space's grid.

use std::collections::BTreeMap;

use jiff::tz::{AmbiguousOffset, TimeZone};
use mesto_booking::model::{ImportRow, Space};
use mesto_booking::values::{DeskId, HallId, LocalDate, SpaceId, UserId, ZoneId};
use mesto_booking::{Instant, Interval, query};

use super::{
    batches::Unresolved,
    file::{self, Field, Moment},
    names::NameIndex,
    report::RowError,
};
use crate::shared::json::timestamp;
use crate::shared::text::fold;
use crate::shared::{Failure, Schedule};
use crate::use_cases::Service;
use crate::use_cases::bookings::import::on_grid;
use crate::use_cases::bookings::series::recurrence::MAX_SPAN_DAYS;

/// The separators between the names in a location such as `Main/D-1`.
const JOINERS: [&str; 11] = ["/", ",", ";", ":", ">", "|", "\\", "·", " - ", " – ", "("];
/// A location is split at no more than this many places.
const MAX_JOINTS: usize = 6;

/// A space with its schedules, halls and desks.
pub(super) struct Places {
    pub(super) space: Space,
    time_zone: TimeZone,
    /// The active format.
    format: u32,
    /// The space's settings as seen by each zone that has its own rules.
    zones: BTreeMap<ZoneId, Space>,
    halls: NameIndex<HallId>,
    desks: NameIndex<DeskLocation>,
}

#[derive(Debug, Clone, Copy)]
struct DeskLocation {
    desk: DeskId,
    hall: HallId,
    zone: Option<ZoneId>,
    is_archived: bool,
}

impl Places {
    pub(super) fn read(service: &Service, space: SpaceId) -> Result<Self, Failure> {
        let read = service.read_local(|view| {
            let rules = query::zone_rules_of_space(view.store, space);
            let halls = query::halls(view.store, space);
            Some((query::space(view.store, space)?, rules, halls))
        });
        let (space, rules, halls) = read?.value.ok_or(Failure::NotFound("space"))?;

        let mut desks = NameIndex::default();
        for hall in &halls {
            let of_hall = service.read_local(|view| query::desks_of_hall(view.store, hall));
            for desk in of_hall?.value {
                let place = DeskLocation {
                    desk: desk.id,
                    hall: hall.id,
                    zone: desk.zone,
                    is_archived: desk.is_archived(),
                };
                desks.insert(desk.label.into(), place);
            }
        }

        let unknown = |_| Failure::Internal("the space's time zone is not known to this node");
        let variant = |(zone, own)| (zone, space.clone().for_zone(Some(&own)));
        Ok(Self {
            format: service.replica.format(),
            time_zone: TimeZone::get(space.details.time_zone.as_str()).map_err(unknown)?,
            zones: rules.into_iter().map(variant).collect(),
            halls: halls.into_iter().map(|hall| (hall.name.into(), hall.id)).collect(),
            desks,
            space,
        })
    }

    fn schedule(&self, place: DeskLocation) -> Result<Schedule<'_>, Failure> {
        let space = place.zone.and_then(|zone| self.zones.get(&zone));
        Schedule::of(space.unwrap_or(&self.space))
    }

    /// The unbroken stretches of opening hours in a row that lasts from midnight to midnight, each
    /// with its first date. Any other row has none. Each day after the first is taken from
    /// `days_left`.
    pub(super) fn stretches(
        &self,
        row: &file::BookingValues,
        days_left: &mut usize,
    ) -> Result<Vec<(LocalDate, [Moment; 2])>, Unresolved> {
        let date_at_midnight = |moment| {
            let local = match moment {
                Moment::Local(local) => local,
                Moment::Exact(at) => self.time_zone.to_datetime(at),
            };
            (local == local.start_of_day()).then_some(local.date())
        };
        let (Some(first), Some(after)) = (date_at_midnight(row.start), date_at_midnight(row.end))
        else {
            return Ok(Vec::new());
        };
        if first >= after {
            return Ok(Vec::new());
        }

        let days = first.duration_until(after).as_hours() / 24;
        let days = usize::try_from(days).unwrap_or(usize::MAX);
        let schedule = self.schedule(self.desk(row)?)?;
        if days > MAX_SPAN_DAYS as usize || days - 1 > *days_left {
            let why = format!(
                "a row may have {MAX_SPAN_DAYS} days, and all rows {} more than one each",
                file::MAX_ROWS
            );
            return Err(RowError::new(Field::End, "too_long", why).into());
        }
        *days_left -= days - 1;

        let Some(first_day) = schedule.date_of(self.instant(Field::Start, row.start)?) else {
            return Ok(Vec::new());
        };

        // A slot that begins where the last stretch ends extends that stretch.
        let mut stretches: Vec<(LocalDate, [Instant; 2])> = Vec::new();
        for date in schedule.days_from(first_day).take(days) {
            for slot in schedule.slots(date) {
                let starts = slot.interval.starts();
                let ends = slot.interval.ends();
                match stretches.last_mut() {
                    Some((_, [_, reached])) if *reached == starts => *reached = ends,
                    _ => stretches.push((date, [starts, ends])),
                }
            }
        }

        let exact = |at| Moment::Exact(timestamp(at));
        Ok(Vec::from_iter(stretches.into_iter().map(|(date, ends)| (date, ends.map(exact)))))
    }

    /// Finds a row's desk, and matches its times to the slots of that desk's schedule. Also returns
    /// the row's own time, if it has only a part of those slots.
    pub(super) fn place(
        &self,
        user: UserId,
        row: &file::BookingValues,
    ) -> Result<(ImportRow, Option<Interval>), Unresolved> {
        let place = self.desk(row)?;
        let schedule = self.schedule(place)?;
        let starts = self.instant(Field::Start, row.start)?;
        let ends = self.instant(Field::End, row.end)?;

        let is_local = |offset| {
            [starts, ends].into_iter().any(|at| self.time_zone.to_offset(timestamp(at)) == offset)
        };
        if !row.lone_offset.is_none_or(is_local) {
            let why = "only one of the start and the end has an offset, and it is not the space's; give it to both";
            return Err(RowError::new(Field::End, "unknown_time_zone", why).into());
        }
        if ends <= starts {
            let why = "the end must be after the start";
            return Err(RowError::new(Field::End, "out_of_range", why).into());
        }

        let own_time = if row.is_part_of_slot { Interval::new(starts, ends).ok() } else { None };
        let (starts, ends) = own_time.map_or((starts, ends), |time| schedule.whole_slots(time));

        let (interval, slots, local) = on_grid(&schedule, starts, Some(ends)).map_err(off_grid)?;
        let placed = ImportRow {
            user,
            desk: place.desk,
            interval,
            slots,
            local: schedule.with_clock_change(self.format, interval, local),
        };
        Ok((placed, own_time.filter(|time| *time != interval)))
    }

    /// Finds a row's desk by its label, or else by reading the cell as a location such as
    /// `Main/D-1`.
    fn desk(&self, row: &file::BookingValues) -> Result<DeskLocation, RowError> {
        let hall = match row.hall.as_deref() {
            Some(name) => {
                let unknown = || RowError::unknown(Field::Hall, "unknown_hall", "hall", name);
                Some(*self.halls.one(Field::Hall, name)?.ok_or_else(unknown)?)
            }
            None => None,
        };

        let mut found = self.labelled(&row.desk, hall);
        if found.is_empty() {
            found = self.located(&row.desk, hall, 2);
            found.sort_by_key(|place| place.desk);
            found.dedup_by_key(|place| place.desk);
        }

        let lists_a_desk = || {
            let mut parts = row.desk.split([';', ',']).take(MAX_JOINTS);
            parts.any(|part| !self.labelled(part, hall).is_empty())
        };
        match found[..] {
            [place] => Ok(place),
            [] if lists_a_desk() => {
                let why = "the cell names a desk and something else; give each booking one desk";
                Err(RowError::new(Field::Desk, "unknown_desk", why))
            }
            [] => Err(RowError::unknown(Field::Desk, "unknown_desk", "desk", &row.desk)),
            _ => {
                let why = "several desks have this label; name the hall in a column hall";
                Err(RowError::new(Field::Desk, "ambiguous_desk", why))
            }
        }
    }

    /// The desks with this label. Archived ones count only if there is no other.
    fn labelled(&self, label: &str, hall: Option<HallId>) -> Vec<DeskLocation> {
        let mut found: Vec<_> = self.desks.equal(label).iter().collect();
        found.retain(|(_, place)| hall.is_none_or(|hall| place.hall == hall));

        if found.iter().any(|(_, place)| !place.is_archived) {
            found.retain(|(_, place)| !place.is_archived);
        }
        if hall.is_some() && found.iter().any(|(own, _)| own == label) {
            found.retain(|(own, _)| own == label);
        }
        found.into_iter().map(|(_, place)| *place).collect()
    }

    /// Returns the desks that a location can mean. A location is a label joined with up to `depth`
    /// names, in any order: those of its hall and of the space.
    fn located(&self, location: &str, hall: Option<HallId>, depth: u8) -> Vec<DeskLocation> {
        let mut found = Vec::new();
        let joints = JOINERS.iter().flat_map(|joiner| location.match_indices(joiner));
        for (at, joiner) in joints.take(if depth == 0 { 0 } else { MAX_JOINTS }) {
            let left = location[..at].trim();
            let right = location[at + joiner.len()..].trim();
            let right = if joiner == "(" { right.trim_suffix(')') } else { right };

            for (name, rest) in [(left, right), (right, left)] {
                let halls = self.halls.equal(name).iter().map(|(_, id)| Some(*id));
                let halls = halls.filter(|named| hall.is_none() || *named == hall);
                let is_space = fold(name) == fold(self.space.details.name.as_str());
                for hall in halls.chain(is_space.then_some(hall)) {
                    found.extend(self.labelled(rest, hall));
                    found.extend(self.located(rest, hall, depth - 1));
                }
            }
        }
        found
    }

    /// Converts a time of the file to an instant. A local time that is skipped or repeated by a
    /// clock change is refused.
    fn instant(&self, field: Field, moment: Moment) -> Result<Instant, RowError> {
        let stamp = match moment {
            Moment::Exact(stamp) => Some(stamp),
            Moment::Local(local) => {
                let found = self.time_zone.to_ambiguous_timestamp(local);
                let shown = || local.strftime("%Y-%m-%d %H:%M");
                match found.offset() {
                    AmbiguousOffset::Unambiguous { .. } => {}
                    // If the clocks change at midnight, the day still has one beginning.
                    _ if local == local.start_of_day() => {}
                    AmbiguousOffset::Gap { .. } => {
                        let why = format!("{} does not exist: the clocks go forward", shown());
                        return Err(RowError::new(field, "nonexistent_time", why));
                    }
                    AmbiguousOffset::Fold { before, after } => {
                        let why = format!(
                            "{} occurs twice because the clocks go back; add the offset {before} or {after}",
                            shown()
                        );
                        return Err(RowError::new(field, "ambiguous_time", why));
                    }
                }
                found.compatible().ok()
            }
        };

        let ms = stamp.and_then(|stamp| u64::try_from(stamp.as_millisecond()).ok());
        let beyond = || RowError::new(field, "out_of_range", "that is beyond the calendar");
        ms.map(Instant::from_ms).ok_or_else(beyond)
    }
}

/// Turns a failure of [`on_grid`] about a field into an error of the row's start or end.
fn off_grid(failure: Failure) -> Unresolved {
    match &failure {
        Failure::Fields(errors) if !errors.is_empty() => {
            let is_end = errors[0].pointer == "/ends_at";
            let field = if is_end { Field::End } else { Field::Start };
            RowError::of_field(field, errors[0].clone()).into()
        }
        _ => failure.into(),
    }
}
