//! The time for which each desk was bookable, by the layout that each day had.
//!
//! A report goes through its months backwards, and takes back the
//! [edits](mesto_booking::model::spaces::former) that came after each day.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Counts, Desk, DeskKind, Former, FormerLayout, Hall, Space, ZoneRules};
use mesto_booking::values::{Closure, DeskId, LocalDate, Month, OpeningHours, ZoneId};
use mesto_booking::{Instant, Interval, Store, query};

use super::{
    analytics::{DeskUsage, Utilisation},
    minutes::Minutes,
};
use crate::shared::Schedule;

/// A space's layout at one moment, and the edits that led to it.
pub(super) struct Layout {
    space: Space,
    halls: Vec<Hall>,
    zone_rules: BTreeMap<ZoneId, ZoneRules>,
    desks: BTreeMap<DeskId, Desk>,
    /// The desks that were created later, as they were created.
    later: BTreeMap<DeskId, Desk>,
    /// The oldest first.
    edits: Vec<FormerLayout>,
    /// The time of each desk's first edit.
    first_edits: BTreeMap<DeskId, Instant>,
}

impl Layout {
    pub(super) fn of(store: &dyn Store, space: &Space) -> Self {
        let edits = query::former_layouts(store, space.id);
        // In reverse, so that a desk's first edit is collected last and replaces the later ones.
        let first_edits = edits.iter().rev().filter_map(|edit| match edit.state {
            Former::Desk(id, _) => Some((id, edit.until)),
            _ => None,
        });

        let desks = query::desks_of_space(store, space.id).into_iter();
        Self {
            space: space.clone(),
            halls: query::halls(store, space.id),
            zone_rules: query::zone_rules_of_space(store, space.id),
            desks: desks.map(|desk| (desk.id, desk)).collect(),
            later: BTreeMap::new(),
            first_edits: first_edits.collect(),
            edits,
        }
    }

    pub(super) fn kinds(&self) -> BTreeSet<DeskKind> {
        self.desks.values().map(Desk::kind).collect()
    }

    /// The halls and zones that there are or were, under their last names.
    pub(super) fn halls(&self) -> Vec<Hall> {
        let mut halls = self.halls.clone();
        for edit in self.edits.iter().rev() {
            let Former::Hall(former) = &edit.state else {
                continue;
            };
            match halls.iter_mut().find(|hall| hall.id == former.id) {
                None => halls.push(*former.clone()),
                Some(hall) => {
                    let mut gone = former.zones.clone();
                    gone.retain(|zone| hall.zones.iter().all(|known| known.id != zone.id));
                    hall.zones.extend(gone);
                }
            }
        }
        halls
    }

    /// The usage of each desk in each month, the last month first. A desk is as it was at the
    /// month's end.
    pub(super) fn usage(
        mut self,
        schedule: &Schedule<'_>,
        since: Instant,
        months: &[(Month, BTreeMap<DeskId, Counts>)],
    ) -> Vec<(Month, Vec<DeskUsage>)> {
        let old_desks = self.counted_without_edits(schedule, months);
        let first_day = schedule.date_of(since);

        let mut usage = Vec::new();
        for (month, counts) in months.iter().rev() {
            usage.push((
                *month,
                self.usage_in_month(schedule, *month, counts, first_day, &old_desks),
            ));
        }
        usage
    }

    /// Rewinds the layout through one month, and returns the usage of each desk in it. Days before
    /// `first_day` have no bookable time. `old_desks` is the result of
    /// [`Self::counted_without_edits`].
    fn usage_in_month(
        &mut self,
        schedule: &Schedule<'_>,
        month: Month,
        counts: &BTreeMap<DeskId, Counts>,
        first_day: Option<LocalDate>,
        old_desks: &BTreeSet<DeskId>,
    ) -> Vec<DeskUsage> {
        self.rewind(month_end(schedule, month));
        let was_edited = !self.edits.is_empty();
        // History may have been imported for a desk that was added since.
        let imported = self.later.values().filter(|desk| counts.contains_key(&desk.id));
        let imported = Vec::from_iter(imported.cloned());

        // The days of a run have the same layout, so their hours are worked out together.
        let dates = Vec::from_iter(month.dates());
        let edits_before = |date: &LocalDate| {
            self.edits.partition_point(|edit| edit.until < day_end(schedule, *date))
        };
        let runs =
            Vec::from_iter(dates.chunk_by(|one, next| edits_before(one) == edits_before(next)));

        let mut rows = BTreeMap::new();
        for run in runs.into_iter().rev() {
            let ends = run.last().map_or(Instant::MAX, |date| day_end(schedule, *date));
            self.rewind(ends);
            let hours = Hours::of(&self.space, &self.zone_rules);
            let open = hours.of_dates(&run[run.partition_point(|date| Some(*date) < first_day)..]);

            for desk in self.desks.values().chain(&imported) {
                let is_in_service = desk.active && !desk.is_archived()
                    || self.later.contains_key(&desk.id)
                    || old_desks.contains(&desk.id) && self.is_unedited(desk.id, ends);
                if !is_in_service && !counts.contains_key(&desk.id) {
                    continue;
                }

                let row = rows.entry(desk.id).or_insert_with(|| DeskUsage {
                    desk: desk.clone(),
                    usage: Utilisation {
                        counts: counts.get(&desk.id).copied().unwrap_or_default(),
                        ..Utilisation::default()
                    },
                });
                if is_in_service {
                    row.usage.open.add(&open[&hours.variant_of(desk)]);
                }
            }
        }

        // An edit cancels no booking, so a desk can be booked for more than it is open.
        if was_edited {
            for row in rows.values_mut() {
                row.usage.open.cover(&row.usage.counts);
            }
        }
        rows.into_values().collect()
    }

    /// Whether the state of a desk at this moment is the oldest that is known.
    fn is_unedited(&self, desk: DeskId, at: Instant) -> bool {
        self.first_edits.get(&desk).is_none_or(|first| *first >= at)
    }

    /// Formats before 9 did not store when a desk went out of service. Such a desk counts in all
    /// months of a report if it was booked in one of them, or archived after the first began.
    fn counted_without_edits(
        &self,
        schedule: &Schedule<'_>,
        months: &[(Month, BTreeMap<DeskId, Counts>)],
    ) -> BTreeSet<DeskId> {
        let mut oldest = BTreeMap::from_iter(self.desks.values().map(|desk| (desk.id, desk)));
        for edit in self.edits.iter().rev() {
            if let Former::Desk(id, Some(desk)) = &edit.state {
                oldest.insert(*id, desk);
            }
        }

        let first = months.first().map(|(month, _)| *month);
        let archived = oldest.values().filter(|desk| {
            let date = desk.archived.and_then(|archived| schedule.date_of(archived.at));
            desk.active && date.is_some_and(|date| Some(Month::of(date)) >= first)
        });

        let booked = months.iter().flat_map(|(month, counts)| {
            let ends = month_end(schedule, *month);
            counts.keys().copied().filter(move |id| self.is_unedited(*id, ends))
        });

        archived.map(|desk| desk.id).chain(booked).collect()
    }

    /// Takes back the edits from this moment on. Labels stay the present ones.
    fn rewind(&mut self, to: Instant) {
        while let Some(edit) = self.edits.pop_if(|edit| edit.until >= to) {
            match edit.state {
                Former::Space(former) => {
                    let details = &mut self.space.details;
                    details.opening_hours = former.opening_hours;
                    details.closures = former.closures;
                    details.slot_minutes = former.slot_minutes;
                }
                Former::Zone(zone, rules) => {
                    self.zone_rules.insert(zone, *rules);
                }
                Former::Desk(id, Some(mut desk)) => {
                    if let Some(next) = self.desks.remove(&id) {
                        desk.label = next.label;
                    }
                    self.desks.insert(id, *desk);
                }
                Former::Desk(id, None) => self.later.extend(self.desks.remove_entry(&id)),
                Former::Hall(_) => {}
            }
        }
    }
}

fn day_end(schedule: &Schedule<'_>, date: LocalDate) -> Instant {
    schedule.day(date).map_or(Instant::MAX, Interval::ends)
}

fn month_end(schedule: &Schedule<'_>, month: Month) -> Instant {
    month.dates().last().map_or(Instant::MAX, |date| day_end(schedule, date))
}

/// The hours of a space, and of the zones that have some of their own: each variant of the hours is
/// worked out once.
struct Hours {
    /// Maps each zone to the zone whose hours it uses. Zones with equal hours share one.
    variant_of_zone: BTreeMap<ZoneId, ZoneId>,
    /// The space as each variant sees it; `None` is the space's own hours.
    variants: BTreeMap<Option<ZoneId>, Space>,
}

/// A zone's own opening hours, closures and slot length.
type OwnHours<'a> = (Option<&'a OpeningHours>, Option<&'a Vec<Closure>>, Option<u16>);

impl Hours {
    fn of(space: &Space, rules: &BTreeMap<ZoneId, ZoneRules>) -> Hours {
        let mut variant_of_zone = BTreeMap::new();
        let mut known: Vec<(OwnHours<'_>, ZoneId)> = Vec::new();
        let mut variants = BTreeMap::from([(None, space.clone())]);

        for (zone, own) in rules {
            let hours = (own.opening_hours.as_ref(), own.closures.as_ref(), own.own_slot_minutes());
            if hours == (None, None, None) {
                continue;
            }

            let same = known.iter().find(|(known, _)| *known == hours);
            if let Some((_, variant)) = same {
                variant_of_zone.insert(*zone, *variant);
                continue;
            }

            known.push((hours, *zone));
            variant_of_zone.insert(*zone, *zone);
            variants.insert(Some(*zone), space.clone().for_zone(Some(own)));
        }
        Hours { variant_of_zone, variants }
    }

    fn variant_of(&self, desk: &Desk) -> Option<ZoneId> {
        desk.zone.and_then(|zone| self.variant_of_zone.get(&zone).copied())
    }

    fn of_dates(&self, dates: &[LocalDate]) -> BTreeMap<Option<ZoneId>, Minutes> {
        let variants = self.variants.iter();
        variants.map(|(variant, space)| (*variant, open_minutes(space, dates))).collect()
    }
}

/// The minutes of all slots of some dates.
fn open_minutes(space: &Space, dates: &[LocalDate]) -> Minutes {
    let mut open = Minutes::default();
    let Ok(schedule) = Schedule::of(space) else {
        return open;
    };

    for date in dates {
        let slots = schedule.slots(*date);
        for run in slots.chunk_by(|one, next| one.interval.ends() == next.interval.starts()) {
            let first = run[0].interval;
            let last = run[run.len() - 1].interval;
            if let Ok(run) = Interval::new(first.starts(), last.ends()) {
                open.count(&schedule, run);
            }
        }
    }
    open
}
