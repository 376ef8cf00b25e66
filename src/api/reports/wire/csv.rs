//! Usage statistics as CSV tables.

use std::collections::BTreeMap;

pub use mesto_service::use_cases::exports::csv::Dialect;
use mesto_service::use_cases::{Analytics, Csv};

use super::analytics::{DeskUseBody, UseBody, ZoneUseBody, hours, lead_times, weekdays};

/// One of the tables of usage statistics.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Table {
    Desks,
    Zones,
    Months,
    Weekdays,
    Hours,
    LeadTimes,
}

impl Table {
    const ALL: [(Self, &'static str); 6] = [
        (Self::Desks, "desks"),
        (Self::Zones, "zones"),
        (Self::Months, "months"),
        (Self::Weekdays, "weekdays"),
        (Self::Hours, "hours"),
        (Self::LeadTimes, "lead_times"),
    ];

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().find(|(_, known)| *known == name).map(|(table, _)| *table)
    }

    pub fn name(self) -> &'static str {
        Self::ALL.iter().find(|(table, _)| *table == self).map_or("", |(_, name)| name)
    }
}

const USE_COLUMNS: [&str; 8] = [
    "bookings",
    "cancelled",
    "no_shows",
    "minutes",
    "open_minutes",
    "occupancy_permille",
    "cancelled_permille",
    "no_show_permille",
];
const SHARE_COLUMNS: [&str; 3] = ["minutes", "open_minutes", "occupancy_permille"];

/// A table as CSV: RFC 4180, with a header line. The table by desk has all desks.
pub fn csv(analytics: &Analytics, table: Table, dialect: Dialect) -> String {
    let mut csv = Csv::new(dialect);
    match table {
        Table::Desks if dialect != Dialect::Api => write_desks_with_names(&mut csv, analytics),
        Table::Desks => write_desks(&mut csv, analytics),
        Table::Zones => write_zones(&mut csv, analytics),
        Table::Months => write_months(&mut csv, analytics),
        Table::Weekdays => write_weekdays(&mut csv, analytics),
        Table::Hours => write_hours(&mut csv, analytics),
        Table::LeadTimes => write_lead_times(&mut csv, analytics),
    }
    csv.finish()
}

fn write_desks(csv: &mut Csv, analytics: &Analytics) {
    csv.head(&["desk", "label", "hall", "zone", "active"], &USE_COLUMNS);
    for row in analytics.desks.iter().map(DeskUseBody::show) {
        csv.text(&row.desk);
        csv.name(&row.label);
        csv.text(&row.hall);
        csv.text(row.zone.as_deref().unwrap_or(""));
        csv.text(if row.active { "true" } else { "false" });
        end_row_with_usage(csv, &row.usage);
    }
}

/// Like [`write_desks`], with the names of halls and zones beside their ids.
fn write_desks_with_names(csv: &mut Csv, analytics: &Analytics) {
    // A desk's row has only the ids. The rows of the zones have the names.
    let names: BTreeMap<_, _> = analytics
        .zones
        .iter()
        .map(ZoneUseBody::show)
        .map(|row| ((row.hall, row.zone), (row.hall_name, row.zone_name.unwrap_or_default())))
        .collect();

    let columns = ["desk", "label", "hall", "hall_name", "zone", "zone_name", "active"];
    csv.head(&columns, &USE_COLUMNS);
    for row in analytics.desks.iter().map(DeskUseBody::show) {
        let place = (row.hall.clone(), row.zone.clone());
        let (hall_name, zone_name) = names.get(&place).cloned().unwrap_or_default();
        csv.text(&row.desk);
        csv.name(&row.label);
        csv.text(&row.hall);
        csv.name(&hall_name);
        csv.text(row.zone.as_deref().unwrap_or(""));
        csv.name(&zone_name);
        csv.text(if row.active { "true" } else { "false" });
        end_row_with_usage(csv, &row.usage);
    }
}

fn write_zones(csv: &mut Csv, analytics: &Analytics) {
    csv.head(&["hall", "hall_name", "zone", "zone_name", "desks"], &USE_COLUMNS);
    for row in analytics.zones.iter().map(ZoneUseBody::show) {
        csv.text(&row.hall);
        csv.name(&row.hall_name);
        csv.text(row.zone.as_deref().unwrap_or(""));
        csv.name(row.zone_name.as_deref().unwrap_or(""));
        csv.number(u64::try_from(row.desks).unwrap_or(u64::MAX));
        end_row_with_usage(csv, &row.usage);
    }
}

fn write_months(csv: &mut Csv, analytics: &Analytics) {
    csv.head(&["month"], &USE_COLUMNS);
    for (month, counts) in &analytics.months {
        csv.text(&month.to_string());
        end_row_with_usage(csv, &UseBody::show(counts));
    }
}

fn write_weekdays(csv: &mut Csv, analytics: &Analytics) {
    csv.head(&["weekday"], &SHARE_COLUMNS);
    for row in weekdays(&analytics.total) {
        csv.text(row.weekday);
        end_row_with_share(csv, row.minutes, row.open_minutes, row.occupancy_permille);
    }
}

fn write_hours(csv: &mut Csv, analytics: &Analytics) {
    csv.head(&["hour"], &SHARE_COLUMNS);
    for row in hours(&analytics.total) {
        csv.number(u64::try_from(row.hour).unwrap_or(u64::MAX));
        end_row_with_share(csv, row.minutes, row.open_minutes, row.occupancy_permille);
    }
}

fn write_lead_times(csv: &mut Csv, analytics: &Analytics) {
    csv.head(&["from_hours", "under_hours", "bookings"], &[]);
    for row in lead_times(&analytics.total) {
        csv.optional(row.from_hours);
        csv.optional(row.under_hours);
        csv.number(row.bookings.into());
        csv.end();
    }
}

/// Writes the cells of [`USE_COLUMNS`], and ends the row.
fn end_row_with_usage(csv: &mut Csv, usage: &UseBody) {
    for number in [usage.bookings, usage.cancelled, usage.no_shows] {
        csv.number(number.into());
    }
    csv.number(usage.minutes);
    csv.number(usage.open_minutes);
    csv.optional(usage.occupancy_permille);
    csv.optional(usage.cancelled_permille);
    csv.optional(usage.no_show_permille);
    csv.end();
}

/// Writes the cells of [`SHARE_COLUMNS`], and ends the row.
fn end_row_with_share(csv: &mut Csv, minutes: u64, open_minutes: u64, permille: Option<u64>) {
    csv.number(minutes);
    csv.number(open_minutes);
    csv.optional(permille);
    csv.end();
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tables_are_found_by_their_names() {
        for (table, name) in Table::ALL {
            assert_eq!((Table::named(name), table.name()), (Some(table), name));
        }
    }
}
