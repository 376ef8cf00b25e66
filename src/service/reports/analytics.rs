//! Usage statistics of a space by month: occupancy by desk, zone, hour and weekday, lead times, no-shows, cancellations.
//!
//! The state machine keeps all counts by desk and local month. This module sums the records of the requested months and
//! compares them with the minutes for which the space was bookable. Those minutes are computed from today's opening hours and
//! closures, from the space's first day on, for every desk that is in service today or was booked in these months. Earlier
//! opening hours, the dates on which desks were added or removed, and blocks are ignored.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::{
    Instant, Interval, Store,
    ids::{DeskId, HallId, ZoneId},
    query::{self, BookingFilter},
    spaces::{
        calendar::{Closure, LocalDate, OpeningHours},
        layout::{Desk, DeskKind, Hall, Space, ZoneRules},
    },
    statistics::{Counts, Month},
    text::Name,
};

use super::minutes::{self, Minutes};
use crate::{
    Admin, Consistency, Failure, Indexed, ReadView, Service,
    collation::{compare, sort_by_name},
    limits::ANALYTICS_MONTHS_MAX,
    spaces::names::{halls_named, zones_named},
    spaces::schedule::Schedule,
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnalyticsQuery {
    /// The first month.
    pub from: Month,
    /// The last month; at most [`ANALYTICS_MONTHS_MAX`] with the first.
    pub to: Month,
    /// Only this hall, by id or name.
    pub hall: Option<String>,
    /// Only this zone, by id, name or kind.
    pub zone: Option<String>,
    /// Only desks that are of this kind today.
    pub kind: Option<DeskKind>,
}

/// The booked time and the time that was available.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Usage {
    pub counts: Counts,
    /// The time that was available for booking.
    pub open: Minutes,
}

/// A desk and its use.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeskUsage {
    pub desk: Desk,
    pub usage: Usage,
}

/// The usage of a zone, or of a hall's desks without a zone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ZoneUsage {
    pub hall: HallId,
    pub hall_name: Name,
    /// The zone's id and name; `None` for desks without one.
    pub zone: Option<(ZoneId, Name)>,
    pub desks: usize,
    pub usage: Usage,
}

/// The use of a space, or of a part of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Analytics {
    pub space: Space,
    pub from: Month,
    pub to: Month,
    /// The kind that was asked for, and all that the space has.
    pub kind: Option<DeskKind>,
    pub kinds: BTreeSet<DeskKind>,
    pub total: Usage,
    pub months: Vec<(Month, Usage)>,
    /// Usage by zone. Halls and their zones are ordered by age, and desks without a zone come last.
    pub zones: Vec<ZoneUsage>,
    /// By desk, the most used first.
    pub desks: Vec<DeskUsage>,
}

impl Analytics {
    /// Puts zones and desks into natural order: by hall, then by name or label.
    pub fn sort_by_name(&mut self) {
        self.zones.sort_by(|one, other| {
            let zones = match (&one.zone, &other.zone) {
                (Some((_, one)), Some((_, other))) => compare(one.as_str(), other.as_str()),
                (one, other) => one.is_none().cmp(&other.is_none()),
            };
            compare(one.hall_name.as_str(), other.hall_name.as_str()).then(zones)
        });
        sort_by_name(&mut self.desks, |row| row.desk.label.as_str());
        let zones = &self.zones;
        self.desks
            .sort_by_cached_key(|row| zones.iter().position(|zone| zone.hall == row.desk.hall));
    }
}

/// The data from the state that a report is computed from.
struct Inputs {
    space: Space,
    halls: Vec<Hall>,
    desks: Vec<Desk>,
    zone_rules: BTreeMap<ZoneId, ZoneRules>,
    /// When the space was created, or when its first booking starts if that is earlier: history may have been imported.
    since: Instant,
    months: Vec<(Month, BTreeMap<DeskId, Counts>)>,
}

impl AnalyticsQuery {
    /// The months, in order.
    fn months(&self) -> impl Iterator<Item = Month> {
        let to = self.to;
        std::iter::successors(Some(self.from), |month| Some(month.next()))
            .take_while(move |month| *month <= to)
            .take(ANALYTICS_MONTHS_MAX)
    }
}

impl Service {
    /// The use of a space, by id or slug, over some months.
    ///
    /// # Errors
    /// Fails if the space does not exist, or the range of months is empty or too long.
    #[crate::boxed]
    pub async fn analytics(
        &self,
        admin: &Admin,
        consistency: Consistency,
        space: &str,
        wanted: &AnalyticsQuery,
    ) -> Result<Indexed<Analytics>, Failure> {
        let indexed = self.read_as_admin_at(admin, consistency, |view| layout(view.store, space));
        let Indexed { value, index } = indexed.await?;
        let mut inputs = value.ok_or(Failure::NotFound("space"))?;
        let schedule = Schedule::of(&inputs.space)?;
        // Commits wait for the viewer at the state, so each month is a look of its own, never an older one than the last. A
        // booking that is moved from one month to another in between may be counted in both, or in neither.
        for month in wanted.months() {
            let reader = |view: &ReadView<'_>| {
                minutes::of_month(view.store, inputs.space.id, &schedule, month)
            };
            let row = self.read_local(reader)?.value;
            inputs.months.push((month, row));
        }
        Ok(Indexed {
            value: add_up(inputs, wanted)?,
            index,
        })
    }
}

/// Computes a space's usage from a store.
///
/// # Errors
/// Fails if there is no such space, or its time zone is not known.
pub fn analyse(
    store: &dyn Store,
    space: &str,
    wanted: &AnalyticsQuery,
) -> Result<Analytics, Failure> {
    let mut inputs = layout(store, space).ok_or(Failure::NotFound("space"))?;
    let schedule = Schedule::of(&inputs.space)?;
    for month in wanted.months() {
        let row = minutes::of_month(store, inputs.space.id, &schedule, month);
        inputs.months.push((month, row));
    }
    add_up(inputs, wanted)
}

fn layout(store: &dyn Store, space: &str) -> Option<Inputs> {
    let space = query::space_by_id_or_slug(store, space)?;
    let earlier = BookingFilter {
        from: Some(Instant::EPOCH),
        to: Some(space.created_at),
        ..BookingFilter::default()
    };
    let earlier = query::bookings_by_start(store, space.id, &earlier, None, 1, space.created_at);
    let first = earlier.items.first();
    Some(Inputs {
        since: first.map_or(space.created_at, |booking| booking.interval.starts()),
        months: Vec::new(),
        halls: query::halls(store, space.id),
        desks: query::desks_of_space(store, space.id),
        zone_rules: query::zone_rules_of_space(store, space.id),
        space,
    })
}

fn add_up(inputs: Inputs, wanted: &AnalyticsQuery) -> Result<Analytics, Failure> {
    let Inputs {
        space,
        halls,
        desks,
        zone_rules,
        since,
        months,
    } = inputs;
    let mut of_desk: BTreeMap<DeskId, Counts> = BTreeMap::new();
    for (desk, counts) in months.iter().flat_map(|(_, row)| row) {
        of_desk.entry(*desk).or_default().add(counts);
    }
    let in_halls = wanted.hall.as_deref().map(|name| halls_named(&halls, name));
    let in_zones = wanted.zone.as_deref().map(|name| zones_named(&halls, name));
    let is_wanted = |desk: &Desk| {
        let in_hall = in_halls
            .as_ref()
            .is_none_or(|halls| halls.iter().any(|hall| hall.id == desk.hall));
        let in_zone = in_zones
            .as_ref()
            .is_none_or(|zones| desk.zone.is_some_and(|zone| zones.contains(&zone)));
        // An archived desk counts in the periods that began before it was archived.
        let archived = desk
            .archived
            .0
            .map(|it| crate::spaces::local_time::LocalTime::of(it.at, &space.details.time_zone));
        let was_in_use = desk.active && archived.is_none_or(|at| Month::of(at.date) >= wanted.from);
        let is_of_kind = wanted.kind.is_none_or(|kind| kind == desk.kind());
        in_hall && in_zone && is_of_kind && (was_in_use || of_desk.contains_key(&desk.id))
    };
    let kinds = desks.iter().map(Desk::kind).collect();
    let desks: BTreeMap<DeskId, Desk> = desks
        .into_iter()
        .filter(is_wanted)
        .map(|desk| (desk.id, desk))
        .collect();
    let hours = Hours::of(&space, &zone_rules);
    let first_day = Schedule::of(&space)?.date_of(since);
    let monthly: Vec<(Month, BTreeMap<Option<ZoneId>, Minutes>)> = months
        .iter()
        .map(|(month, _)| (*month, hours.of_month(*month, first_day)))
        .collect();

    let mut of_months: Vec<(Month, Usage)> = Vec::with_capacity(months.len());
    for ((month, row), (_, open)) in months.iter().zip(&monthly) {
        let mut usage = Usage::default();
        for (desk, counts) in row {
            if desks.contains_key(desk) {
                usage.counts.add(counts);
            }
        }
        for desk in desks.values() {
            usage.open.add(&open[&hours.kind_of(desk)]);
        }
        of_months.push((*month, usage));
    }
    let mut open_of: BTreeMap<Option<ZoneId>, Minutes> = BTreeMap::new();
    for (kind, open) in monthly.iter().flat_map(|(_, open)| open) {
        open_of.entry(*kind).or_default().add(open);
    }
    let mut total = Usage::default();
    let mut of_desks: Vec<DeskUsage> = desks
        .into_values()
        .map(|desk| {
            let usage = Usage {
                counts: of_desk.get(&desk.id).copied().unwrap_or_default(),
                open: open_of
                    .get(&hours.kind_of(&desk))
                    .copied()
                    .unwrap_or_default(),
            };
            total.add(&usage);
            DeskUsage { desk, usage }
        })
        .collect();
    let zones = by_zone(&halls, &of_desks);
    of_desks.sort_by(|a, b| {
        let busy = b.usage.counts.minutes.cmp(&a.usage.counts.minutes);
        busy.then_with(|| a.desk.label.cmp(&b.desk.label))
            .then(a.desk.id.cmp(&b.desk.id))
    });
    Ok(Analytics {
        space,
        from: wanted.from,
        to: wanted.to,
        kind: wanted.kind,
        kinds,
        total,
        months: of_months,
        zones,
        desks: of_desks,
    })
}

fn by_zone(halls: &[Hall], desks: &[DeskUsage]) -> Vec<ZoneUsage> {
    let mut rows = Vec::new();
    for hall in halls {
        let zones = hall
            .zones
            .iter()
            .map(|zone| Some((zone.id, zone.name.clone())));
        for zone in zones.chain([None]) {
            let id = zone.as_ref().map(|(id, _)| *id);
            let mut row = ZoneUsage {
                hall: hall.id,
                hall_name: hall.name.clone(),
                zone,
                desks: 0,
                usage: Usage::default(),
            };
            let here = |used: &&DeskUsage| used.desk.hall == hall.id && used.desk.zone == id;
            for used in desks.iter().filter(here) {
                row.desks += 1;
                row.usage.add(&used.usage);
            }
            if row.desks > 0 {
                rows.push(row);
            }
        }
    }
    rows
}

impl Usage {
    fn add(&mut self, more: &Usage) {
        self.counts.add(&more.counts);
        self.open.add(&more.open);
    }

    /// Returns the booked share of the bookable time in thousandths, or `None` if no time was bookable.
    #[must_use]
    pub fn occupancy_permille(&self) -> Option<u64> {
        permille(self.counts.minutes, self.open.all)
    }

    /// How many of all bookings were cancelled, in thousandths.
    #[must_use]
    pub fn cancelled_permille(&self) -> Option<u64> {
        let (kept, cancelled) = (self.counts.bookings, self.counts.cancelled);
        permille(cancelled.into(), u64::from(kept) + u64::from(cancelled))
    }

    /// How many of the bookings that were kept nobody came to, in thousandths.
    #[must_use]
    pub fn no_show_permille(&self) -> Option<u64> {
        permille(self.counts.no_shows.into(), self.counts.bookings.into())
    }
}

/// A share in thousandths, rounded to the nearest; `None` of nothing.
#[must_use]
pub fn permille(part: u64, whole: u64) -> Option<u64> {
    (whole > 0).then(|| (part.saturating_mul(1_000) + whole / 2) / whole)
}

/// The hours of a space, and of the zones that have some of their own: each kind of hours is worked out once.
struct Hours {
    /// Maps each zone to the zone whose hours it uses. Zones with equal hours share one.
    kinds: BTreeMap<ZoneId, ZoneId>,
    variants: BTreeMap<Option<ZoneId>, Space>,
}

/// A zone's own opening hours, closures and slot length.
type OwnHours<'a> = (
    Option<&'a OpeningHours>,
    Option<&'a Vec<Closure>>,
    Option<u16>,
);

impl Hours {
    fn of(space: &Space, rules: &BTreeMap<ZoneId, ZoneRules>) -> Hours {
        let mut kinds = BTreeMap::new();
        let mut known: Vec<(OwnHours<'_>, ZoneId)> = Vec::new();
        let mut variants = BTreeMap::from([(None, space.clone())]);
        for (zone, own) in rules {
            let hours = (
                own.opening_hours.as_ref(),
                own.closures.as_ref(),
                own.own_slot_minutes(),
            );
            if hours == (None, None, None) {
                continue;
            }
            let same = known.iter().find(|(known, _)| *known == hours);
            if let Some((_, kind)) = same {
                kinds.insert(*zone, *kind);
                continue;
            }
            known.push((hours, *zone));
            kinds.insert(*zone, *zone);
            variants.insert(Some(*zone), space.clone().for_zone(Some(own)));
        }
        Hours { kinds, variants }
    }

    fn kind_of(&self, desk: &Desk) -> Option<ZoneId> {
        desk.zone.and_then(|zone| self.kinds.get(&zone).copied())
    }

    fn of_month(
        &self,
        month: Month,
        first_day: Option<LocalDate>,
    ) -> BTreeMap<Option<ZoneId>, Minutes> {
        let variants = self.variants.iter();
        variants
            .map(|(kind, space)| (*kind, open_minutes(space, month, first_day)))
            .collect()
    }
}

/// The minutes of all slots of a month, from the space's first day on.
fn open_minutes(space: &Space, month: Month, first_day: Option<LocalDate>) -> Minutes {
    let mut open = Minutes::default();
    let Ok(schedule) = Schedule::of(space) else {
        return open;
    };
    for date in month.dates().filter(|date| Some(*date) >= first_day) {
        let slots = schedule.slots(date);
        for run in slots.chunk_by(|one, next| one.interval.ends() == next.interval.starts()) {
            let (first, last) = (run[0].interval, run[run.len() - 1].interval);
            if let Ok(run) = Interval::new(first.starts(), last.ends()) {
                open.count(&schedule, run);
            }
        }
    }
    open
}
