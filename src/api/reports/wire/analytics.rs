//! Response bodies of usage statistics.

use mesto_booking::model::LEAD_HOURS;
use mesto_service::shared::MAX_ANALYTICS_DESKS;
use mesto_service::use_cases::reports::analytics::permille;
use mesto_service::use_cases::{Analytics, DeskUsage, Utilisation, ZoneUsage};
use serde::Serialize;
use utoipa::ToSchema;

use crate::spaces::wire::SpaceSummary;

const WEEKDAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/// The use of a space, or of a part of it. Shares are in thousandths, `null` if the total is zero.
#[derive(Debug, Serialize, ToSchema)]
pub struct AnalyticsBody {
    /// The space.
    pub space: SpaceSummary,
    /// The first local month.
    #[schema(example = "2026-01")]
    pub from: String,
    /// The last local month.
    #[schema(example = "2026-12")]
    pub to: String,
    /// All together.
    pub total: UseBody,
    /// By local month.
    pub months: Vec<MonthUseBody>,
    /// Usage by zone. Desks without a zone are counted in a row for their hall.
    pub zones: Vec<ZoneUseBody>,
    /// By weekday.
    pub weekdays: Vec<WeekdayUseBody>,
    /// By hour of the local day.
    pub hours: Vec<HourUseBody>,
    /// By how long before their start bookings were made.
    pub lead_times: Vec<LeadTimeBody>,
    /// By desk, the most used first; at most 1,000.
    pub desks: Vec<DeskUseBody>,
    /// How many desks were left out.
    pub desks_left_out: usize,
}

/// Booked time compared with bookable time.
#[derive(Debug, Serialize, ToSchema)]
pub struct UseBody {
    /// Bookings that were not cancelled.
    pub bookings: u32,
    /// Bookings that were cancelled.
    pub cancelled: u32,
    /// Bookings to which nobody came.
    pub no_shows: u32,
    /// Minutes for which desks were booked.
    pub minutes: u64,
    /// Minutes for which desks could have been booked.
    pub open_minutes: u64,
    /// The share of these minutes.
    pub occupancy_permille: Option<u64>,
    /// The share of cancelled bookings among all.
    pub cancelled_permille: Option<u64>,
    /// The share of no-shows among the bookings that were not cancelled.
    pub no_show_permille: Option<u64>,
}

/// The use in a month.
#[derive(Debug, Serialize, ToSchema)]
pub struct MonthUseBody {
    /// The local month.
    #[schema(example = "2026-01")]
    pub month: String,
    /// Its use.
    #[serde(flatten)]
    pub usage: UseBody,
}

/// The use of a zone.
#[derive(Debug, Serialize, ToSchema)]
pub struct ZoneUseBody {
    /// The hall's id.
    pub hall: String,
    /// The hall's name.
    pub hall_name: String,
    /// The zone's id; `null` for desks without a zone.
    pub zone: Option<String>,
    /// The zone's name.
    pub zone_name: Option<String>,
    /// How many desks it has.
    pub desks: usize,
    /// Its use.
    #[serde(flatten)]
    pub usage: UseBody,
}

/// The use on a weekday.
#[derive(Debug, Serialize, ToSchema)]
pub struct WeekdayUseBody {
    /// `mon` to `sun`.
    #[schema(example = "mon")]
    pub weekday: &'static str,
    /// Minutes for which desks were booked.
    pub minutes: u64,
    /// Minutes for which desks could have been booked.
    pub open_minutes: u64,
    /// The share.
    pub occupancy_permille: Option<u64>,
}

/// The use in an hour of the day.
#[derive(Debug, Serialize, ToSchema)]
pub struct HourUseBody {
    /// The hour, from 0 to 23.
    pub hour: usize,
    /// Minutes for which desks were booked.
    pub minutes: u64,
    /// Minutes for which desks could have been booked.
    pub open_minutes: u64,
    /// The share.
    pub occupancy_permille: Option<u64>,
}

/// Bookings by lead time.
#[derive(Debug, Serialize, ToSchema)]
pub struct LeadTimeBody {
    /// The minimum number of hours before the start; `null` for bookings that were made or imported after it.
    pub from_hours: Option<u64>,
    /// The exclusive maximum number of hours before the start; `null` for no maximum.
    pub under_hours: Option<u64>,
    /// How many bookings.
    pub bookings: u32,
}

/// The use of a desk.
#[derive(Debug, Serialize, ToSchema)]
pub struct DeskUseBody {
    /// The desk's id.
    pub desk: String,
    /// Its label.
    pub label: String,
    /// The hall's id.
    pub hall: String,
    /// The zone's id, if it is in one.
    pub zone: Option<String>,
    /// Whether it can be booked.
    pub active: bool,
    /// Its use.
    #[serde(flatten)]
    pub usage: UseBody,
}

impl AnalyticsBody {
    pub fn show(analytics: &Analytics) -> Self {
        let shown = analytics.desks.len().min(MAX_ANALYTICS_DESKS);
        let months = analytics.months.iter().map(|(month, usage)| MonthUseBody {
            month: month.to_string(),
            usage: UseBody::show(usage),
        });

        Self {
            space: SpaceSummary::show(&analytics.space),
            from: analytics.from.to_string(),
            to: analytics.to.to_string(),
            total: UseBody::show(&analytics.total),
            months: months.collect(),
            zones: analytics.zones.iter().map(ZoneUseBody::show).collect(),
            weekdays: weekdays(&analytics.total),
            hours: hours(&analytics.total),
            lead_times: lead_times(&analytics.total),
            desks: analytics.desks[..shown].iter().map(DeskUseBody::show).collect(),
            desks_left_out: analytics.desks.len() - shown,
        }
    }
}

impl UseBody {
    pub(super) fn show(usage: &Utilisation) -> Self {
        let counts = &usage.counts;
        Self {
            bookings: counts.bookings,
            cancelled: counts.cancelled,
            no_shows: counts.no_shows,
            minutes: counts.minutes,
            open_minutes: usage.open.all,
            occupancy_permille: usage.occupancy_permille(),
            cancelled_permille: usage.cancelled_permille(),
            no_show_permille: usage.no_show_permille(),
        }
    }
}

impl ZoneUseBody {
    pub(super) fn show(row: &ZoneUsage) -> Self {
        Self {
            hall: row.hall.to_string(),
            hall_name: row.hall_name.to_string(),
            zone: row.zone.as_ref().map(|(id, _)| id.to_string()),
            zone_name: row.zone.as_ref().map(|(_, name)| name.to_string()),
            desks: row.desks,
            usage: UseBody::show(&row.usage),
        }
    }
}

impl DeskUseBody {
    pub(super) fn show(row: &DeskUsage) -> Self {
        let desk = &row.desk;
        Self {
            desk: desk.id.to_string(),
            label: desk.label.to_string(),
            hall: desk.hall.to_string(),
            zone: desk.zone.map(|zone| zone.to_string()),
            active: desk.active,
            usage: UseBody::show(&row.usage),
        }
    }
}

pub(super) fn weekdays(total: &Utilisation) -> Vec<WeekdayUseBody> {
    let minutes_by_weekday = total.counts.by_weekday.iter().zip(total.open.by_weekday);
    WEEKDAYS
        .iter()
        .zip(minutes_by_weekday)
        .map(|(weekday, (minutes, open_minutes))| WeekdayUseBody {
            weekday,
            minutes: *minutes,
            open_minutes,
            occupancy_permille: permille(*minutes, open_minutes),
        })
        .collect()
}

pub(super) fn hours(total: &Utilisation) -> Vec<HourUseBody> {
    let rows = total.counts.by_hour.iter().zip(total.open.by_hour);
    rows.enumerate()
        .map(|(hour, (minutes, open_minutes))| HourUseBody {
            hour,
            minutes: *minutes,
            open_minutes,
            occupancy_permille: permille(*minutes, open_minutes),
        })
        .collect()
}

pub(super) fn lead_times(total: &Utilisation) -> Vec<LeadTimeBody> {
    // Bucket 0 holds the bookings that were made after their start. `LEAD_HOURS` has the upper
    // bounds of the next ones, and the last has none.
    let bounds = |bucket: usize| match bucket {
        0 => (None, Some(0)),
        1 => (Some(0), LEAD_HOURS.first().copied()),
        _ => (LEAD_HOURS.get(bucket - 2).copied(), LEAD_HOURS.get(bucket - 1).copied()),
    };

    let rows = total.counts.leads.iter().enumerate();
    rows.map(|(bucket, bookings)| {
        let (from_hours, under_hours) = bounds(bucket);
        LeadTimeBody { from_hours, under_hours, bookings: *bookings }
    })
    .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lead_times_leave_no_gap() {
        let rows = lead_times(&Utilisation::default());
        assert_eq!(rows.first().map(|row| row.under_hours), Some(Some(0)));
        assert_eq!(rows.last().map(|row| row.under_hours), Some(None));
        for pair in rows.windows(2) {
            assert_eq!(pair[0].under_hours, pair[1].from_hours);
        }
    }
}
