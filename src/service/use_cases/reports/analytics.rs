//! Usage statistics of a space by month.
//!
//! They give occupancy by desk, zone, hour and weekday, lead times, no-shows and cancellations.
//!
//! The state machine keeps all counts by desk and local month. This module sums the records of the
//! requested months and compares them with the minutes for which the desks were bookable, from the
//! space's first day on. Each day has the opening hours and the desks that it had at its end, so
//! later edits leave it as it is. Blocks are ignored.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Counts, Desk, DeskKind, Hall, Space};
use mesto_booking::query::BookingFilter;
use mesto_booking::values::{DeskId, HallId, Month, Name, ZoneId};
use mesto_booking::{Instant, Store, query};

use super::{
    capacity::Layout,
    minutes::{self, Minutes},
};
use crate::shared::collation::{compare, sort_by_name};
use crate::shared::{
    Admin, Consistency, Failure, Indexed, MAX_ANALYTICS_MONTHS, ReadView, Schedule, boxed,
};
use crate::use_cases::Service;
use crate::use_cases::spaces::names::{halls_named, zones_named};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnalyticsQuery {
    /// The first month.
    pub from: Month,
    /// The last month; at most [`MAX_ANALYTICS_MONTHS`] with the first.
    pub to: Month,
    /// Only this hall, by id or name.
    pub hall: Option<String>,
    /// Only this zone, by id, name or kind.
    pub zone: Option<String>,
    /// Only desks that were of this kind at each month's end.
    pub kind: Option<DeskKind>,
}

/// The booked time and the time that was available.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Utilisation {
    pub counts: Counts,
    /// The time that was available for booking.
    pub open: Minutes,
}

/// A desk and its use.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeskUsage {
    pub desk: Desk,
    pub usage: Utilisation,
}

/// The usage of a zone, or of a hall's desks without a zone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ZoneUsage {
    pub hall: HallId,
    pub hall_name: Name,
    /// The zone's id and name; `None` for desks without one.
    pub zone: Option<(ZoneId, Name)>,
    pub desks: usize,
    pub usage: Utilisation,
}

/// The use of a space, or of a part of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Analytics {
    pub space: Space,
    pub from: Month,
    pub to: Month,
    /// The kind that was asked for.
    pub kind: Option<DeskKind>,
    /// All kinds that the space has.
    pub kinds: BTreeSet<DeskKind>,
    pub total: Utilisation,
    pub months: Vec<(Month, Utilisation)>,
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
    layout: Layout,
    /// When the space was created, or when its first booking starts if that is earlier: history may
    /// have been imported.
    since: Instant,
    months: Vec<(Month, BTreeMap<DeskId, Counts>)>,
}

impl AnalyticsQuery {
    /// The months, in order.
    fn months(&self) -> impl Iterator<Item = Month> {
        let to = self.to;
        std::iter::successors(Some(self.from), |month| Some(month.next()))
            .take_while(move |month| *month <= to)
            .take(MAX_ANALYTICS_MONTHS)
    }
}

impl Service {
    /// The use of a space, by id or slug, over some months.
    ///
    /// # Errors
    /// Fails if the space does not exist, or the range of months is empty or too long.
    #[boxed]
    pub async fn analytics(
        &self,
        admin: &Admin,
        consistency: Consistency,
        space: &str,
        wanted: &AnalyticsQuery,
    ) -> Result<Indexed<Analytics>, Failure> {
        let Indexed { value, index } = self
            .read_as_admin_at(admin, consistency, |view| read_inputs(view.store, space))
            .await?;
        let mut inputs = value.ok_or(Failure::NotFound("space"))?;

        let schedule = Schedule::of(&inputs.space)?;
        // An open view holds up commits, so each month is read in a view of its own, never an older
        // one than the last. A booking that is moved from one month to another in between may be
        // counted in both, or in neither.
        for month in wanted.months() {
            let reader = |view: &ReadView<'_>| {
                minutes::of_month(view.store, inputs.space.id, &schedule, month)
            };
            let row = self.read_local(reader)?.value;
            inputs.months.push((month, row));
        }

        Ok(Indexed { value: add_up(inputs, wanted)?, index })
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
    let mut inputs = read_inputs(store, space).ok_or(Failure::NotFound("space"))?;
    let schedule = Schedule::of(&inputs.space)?;
    for month in wanted.months() {
        let row = minutes::of_month(store, inputs.space.id, &schedule, month);
        inputs.months.push((month, row));
    }
    add_up(inputs, wanted)
}

/// Reads the inputs of a report, except for its months.
fn read_inputs(store: &dyn Store, space: &str) -> Option<Inputs> {
    let space = query::space_by_id_or_slug(store, space)?;

    let before_creation = BookingFilter {
        from: Some(Instant::EPOCH),
        to: Some(space.created_at),
        ..BookingFilter::default()
    };
    let earlier =
        query::bookings_by_start(store, space.id, &before_creation, None, 1, space.created_at);
    let first = earlier.items.first();

    Some(Inputs {
        since: first.map_or(space.created_at, |booking| booking.interval.starts()),
        months: Vec::new(),
        layout: Layout::of(store, &space),
        space,
    })
}

/// Sums the usage of the wanted desks by month, by zone and by desk.
fn add_up(inputs: Inputs, wanted: &AnalyticsQuery) -> Result<Analytics, Failure> {
    let Inputs { space, layout, since, months } = inputs;
    let halls = layout.halls();
    let in_halls = wanted.hall.as_deref().map(|name| halls_named(&halls, name));
    let in_zones = wanted.zone.as_deref().map(|name| zones_named(&halls, name));
    let is_wanted = |desk: &Desk| {
        let in_zone = |zones: &Vec<ZoneId>| desk.zone.is_some_and(|zone| zones.contains(&zone));
        in_halls.as_ref().is_none_or(|halls| halls.iter().any(|hall| hall.id == desk.hall))
            && in_zones.as_ref().is_none_or(in_zone)
            && wanted.kind.is_none_or(|kind| kind == desk.kind())
    };

    let mut kinds = layout.kinds();
    let mut total = Utilisation::default();
    let mut of_months = Vec::new();
    let mut of_desks = BTreeMap::new();
    let mut of_zones = ByZone::new();
    for (month, desks) in layout.usage(&Schedule::of(&space)?, since, &months) {
        let mut of_month = Utilisation::default();
        for DeskUsage { desk, usage } in desks {
            kinds.insert(desk.kind());
            if !is_wanted(&desk) {
                continue;
            }

            of_month.add(&usage);
            let (ids, of_zone) = of_zones.entry((desk.hall, desk.zone)).or_default();
            ids.insert(desk.id);
            of_zone.add(&usage);
            of_desks
                .entry(desk.id)
                .and_modify(|row: &mut DeskUsage| row.usage.add(&usage))
                .or_insert(DeskUsage { desk, usage });
        }
        total.add(&of_month);
        // The months arrive in reverse order.
        of_months.insert(0, (month, of_month));
    }

    let mut desks = Vec::from_iter(of_desks.into_values());
    desks.sort_by(|a, b| {
        let busy = b.usage.counts.minutes.cmp(&a.usage.counts.minutes);
        busy.then_with(|| a.desk.label.cmp(&b.desk.label)).then(a.desk.id.cmp(&b.desk.id))
    });

    Ok(Analytics {
        zones: by_zone(&halls, &of_zones),
        space,
        from: wanted.from,
        to: wanted.to,
        kind: wanted.kind,
        kinds,
        total,
        months: of_months,
        desks,
    })
}

/// The desks that were in each zone, or in no zone of a hall, and their usage.
type ByZone = BTreeMap<(HallId, Option<ZoneId>), (BTreeSet<DeskId>, Utilisation)>;

fn by_zone(halls: &[Hall], used: &ByZone) -> Vec<ZoneUsage> {
    let mut rows = Vec::new();
    for hall in halls {
        for zone in hall.zones.iter().map(Some).chain([None]) {
            if let Some((desks, usage)) = used.get(&(hall.id, zone.map(|zone| zone.id))) {
                rows.push(ZoneUsage {
                    hall: hall.id,
                    hall_name: hall.name.clone(),
                    zone: zone.map(|zone| (zone.id, zone.name.clone())),
                    desks: desks.len(),
                    usage: *usage,
                });
            }
        }
    }
    rows
}

impl Utilisation {
    fn add(&mut self, more: &Utilisation) {
        self.counts.add(&more.counts);
        self.open.add(&more.open);
    }

    /// Returns the booked share of the bookable time in thousandths, or `None` if no time was
    /// bookable.
    pub fn occupancy_permille(&self) -> Option<u64> {
        permille(self.counts.minutes, self.open.all)
    }

    /// How many of all bookings were cancelled, in thousandths.
    pub fn cancelled_permille(&self) -> Option<u64> {
        let kept = self.counts.bookings;
        let cancelled = self.counts.cancelled;
        permille(cancelled.into(), u64::from(kept) + u64::from(cancelled))
    }

    /// The share of no-shows among the bookings that were not cancelled, in thousandths.
    pub fn no_show_permille(&self) -> Option<u64> {
        permille(self.counts.no_shows.into(), self.counts.bookings.into())
    }
}

/// A share in thousandths, rounded to the nearest; `None` if `whole` is zero.
pub fn permille(part: u64, whole: u64) -> Option<u64> {
    (whole > 0).then(|| (part.saturating_mul(1_000) + whole / 2) / whole)
}
