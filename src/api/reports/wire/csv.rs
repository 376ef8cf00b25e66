//! Usage statistics as CSV tables.

use std::collections::BTreeMap;

use mesto_service::reports::analytics::Analytics;

use super::analytics::{DeskUseBody, UseBody, ZoneUseBody, hours, lead_times, weekdays};

/// A table of the numbers.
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

    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        let mut all = Self::ALL.iter();
        all.find(|(_, known)| *known == name)
            .map(|(table, _)| *table)
    }

    #[must_use]
    pub fn name(self) -> &'static str {
        Self::ALL
            .iter()
            .find(|(table, _)| *table == self)
            .map_or("", |(_, name)| name)
    }
}

/// Who reads a CSV file.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Dialect {
    /// A program: these bytes are released.
    #[default]
    Api,
    /// A person with a spreadsheet: a byte-order mark, names beside ids, and text that stays text whatever the separator.
    Spreadsheet { separator: char },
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
#[must_use]
pub fn csv(analytics: &Analytics, table: Table, dialect: Dialect) -> String {
    let mut csv = Csv::new(dialect);
    match table {
        Table::Desks if dialect != Dialect::Api => desks_with_names(&mut csv, analytics),
        Table::Desks => {
            csv.head(&["desk", "label", "hall", "zone", "active"], &USE_COLUMNS);
            for row in analytics.desks.iter().map(DeskUseBody::show) {
                csv.text(&row.desk);
                csv.name(&row.label);
                csv.text(&row.hall);
                csv.text(row.zone.as_deref().unwrap_or(""));
                csv.text(if row.active { "true" } else { "false" });
                csv.usage(&row.usage);
            }
        }
        Table::Zones => {
            let names = ["hall", "hall_name", "zone", "zone_name", "desks"];
            csv.head(&names, &USE_COLUMNS);
            for row in analytics.zones.iter().map(ZoneUseBody::show) {
                csv.text(&row.hall);
                csv.name(&row.hall_name);
                csv.text(row.zone.as_deref().unwrap_or(""));
                csv.name(row.zone_name.as_deref().unwrap_or(""));
                csv.number(u64::try_from(row.desks).unwrap_or(u64::MAX));
                csv.usage(&row.usage);
            }
        }
        Table::Months => {
            csv.head(&["month"], &USE_COLUMNS);
            for (month, usage) in &analytics.months {
                csv.text(&month.to_string());
                csv.usage(&UseBody::show(usage));
            }
        }
        Table::Weekdays => {
            csv.head(&["weekday"], &SHARE_COLUMNS);
            for row in weekdays(&analytics.total) {
                csv.text(row.weekday);
                csv.share(row.minutes, row.open_minutes, row.occupancy_permille);
            }
        }
        Table::Hours => {
            csv.head(&["hour"], &SHARE_COLUMNS);
            for row in hours(&analytics.total) {
                csv.number(u64::try_from(row.hour).unwrap_or(u64::MAX));
                csv.share(row.minutes, row.open_minutes, row.occupancy_permille);
            }
        }
        Table::LeadTimes => {
            csv.head(&["from_hours", "under_hours", "bookings"], &[]);
            for row in lead_times(&analytics.total) {
                csv.optional(row.from_hours);
                csv.optional(row.under_hours);
                csv.number(row.bookings.into());
                csv.end();
            }
        }
    }
    csv.finish()
}

fn desks_with_names(csv: &mut Csv, analytics: &Analytics) {
    let zones = analytics.zones.iter().map(ZoneUseBody::show);
    let names: BTreeMap<_, _> = zones
        .map(|row| {
            (
                (row.hall, row.zone),
                (row.hall_name, row.zone_name.unwrap_or_default()),
            )
        })
        .collect();
    let columns = [
        "desk",
        "label",
        "hall",
        "hall_name",
        "zone",
        "zone_name",
        "active",
    ];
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
        csv.usage(&row.usage);
    }
}

/// Puts an apostrophe wherever a spreadsheet could begin a formula. One that splits lines at another separator than ours ignores
/// our quotes, so a cell may also begin in the middle of the text.
fn without_formulas(text: &str) -> String {
    let mut guarded = String::with_capacity(text.len());
    let mut may_begin_cell = true;
    for character in text.chars() {
        if may_begin_cell && "=+-@＝＋－＠".contains(character) {
            guarded.push('\'');
        }
        guarded.push(character);
        let is_skipped = character == '"' || character.is_whitespace();
        may_begin_cell = ",;\t\r\n".contains(character) || (may_begin_cell && is_skipped);
    }
    guarded
}

/// Whether a spreadsheet would turn a name into a number or a date that reads differently, as it does with `007`, `1.10` and `2-14`.
fn would_be_converted(name: &str) -> bool {
    let is_plain_number = name
        .parse::<u32>()
        .is_ok_and(|number| number.to_string() == name);
    let is_numeric =
        |character: char| character.is_ascii_digit() || ".,-/:%eE ".contains(character);
    !is_plain_number
        && name.starts_with(|first: char| first.is_ascii_digit())
        && name.chars().all(is_numeric)
}

/// A text in CSV under construction.
#[derive(Default)]
pub(crate) struct Csv {
    text: String,
    in_line: bool,
    dialect: Dialect,
}

impl Csv {
    pub(crate) fn new(dialect: Dialect) -> Self {
        let mark = if dialect == Dialect::Api {
            ""
        } else {
            "\u{feff}"
        };
        Self {
            text: mark.to_owned(),
            in_line: false,
            dialect,
        }
    }

    pub(crate) fn finish(self) -> String {
        self.text
    }

    fn head(&mut self, names: &[&str], more: &[&str]) {
        for name in names.iter().chain(more) {
            self.text(name);
        }
        self.end();
    }

    fn field(&mut self, field: &str) {
        if self.in_line {
            self.text.push(match self.dialect {
                Dialect::Api => ',',
                Dialect::Spreadsheet { separator } => separator,
            });
        }
        self.in_line = true;
        self.text.push_str(field);
    }

    /// Writes a name that a user gave.
    pub(crate) fn name(&mut self, name: &str) {
        if self.dialect != Dialect::Api && would_be_converted(name) {
            self.text(&format!("'{name}"));
        } else {
            self.text(name);
        }
    }

    /// Writes text. Text that a spreadsheet would read as a formula gets a leading apostrophe (CSV injection).
    pub(crate) fn text(&mut self, text: &str) {
        let (guarded, needs_quotes) = match self.dialect {
            Dialect::Api if text.starts_with(['=', '+', '-', '@', '\t', '\r']) => {
                (format!("'{text}"), ",\"\n\r")
            }
            Dialect::Api => (text.to_owned(), ",\"\n\r"),
            Dialect::Spreadsheet { .. } => (without_formulas(text), ",;\t\"\n\r"),
        };
        if guarded.contains(|character| needs_quotes.contains(character)) {
            self.field(&format!("\"{}\"", guarded.replace('"', "\"\"")));
        } else {
            self.field(&guarded);
        }
    }

    pub(crate) fn number(&mut self, number: u64) {
        self.field(&number.to_string());
    }

    fn optional(&mut self, number: Option<u64>) {
        self.field(&number.map_or(String::new(), |number| number.to_string()));
    }

    fn usage(&mut self, usage: &UseBody) {
        for number in [usage.bookings, usage.cancelled, usage.no_shows] {
            self.number(number.into());
        }
        self.number(usage.minutes);
        self.number(usage.open_minutes);
        self.optional(usage.occupancy_permille);
        self.optional(usage.cancelled_permille);
        self.optional(usage.no_show_permille);
        self.end();
    }

    fn share(&mut self, minutes: u64, open_minutes: u64, permille: Option<u64>) {
        self.number(minutes);
        self.number(open_minutes);
        self.optional(permille);
        self.end();
    }

    pub(crate) fn end(&mut self) {
        self.text.push_str("\r\n");
        self.in_line = false;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_are_quoted_where_they_must_be_and_formulas_are_none() {
        let mut csv = Csv::default();
        csv.head(&["a", "b"], &["c"]);
        csv.text("A-1");
        csv.text("one, \"two\"");
        csv.text("=SUM(A1)");
        csv.end();
        csv.text("-1");
        csv.optional(None);
        csv.number(7);
        csv.end();
        assert_eq!(
            csv.text,
            "a,b,c\r\nA-1,\"one, \"\"two\"\"\",'=SUM(A1)\r\n'-1,,7\r\n"
        );
    }

    #[test]
    fn tables_are_found_by_their_names() {
        for (table, name) in Table::ALL {
            assert_eq!((Table::named(name), table.name()), (Some(table), name));
        }
    }
}
