//! The itemised statement as a file: one row for each booking on each line.

use mesto_booking::Interval;
use mesto_booking::model::{DeskKind, Item};
use mesto_booking::values::{Code, SpaceId, TimeZoneName};

use super::spreadsheet::{
    ExportCell::{Date, Hundredths, Key, Number, Text},
    Heading, SpreadsheetWriter,
};
use crate::shared::{Failure, LocalTime};
use crate::use_cases::{ChargeRow, PayerStatement, Statement, StatementRow};

const HEADINGS: [Heading<'_>; 25] = [
    ("month", 10),
    ("payer", 20),
    ("customer_ref", 14),
    ("team", 24),
    ("email", 32),
    ("name", 24),
    ("item", 16),
    ("kinds", 16),
    ("unit", 8),
    ("date", 12),
    ("start", 8),
    ("end", 8),
    ("space", 16),
    ("desk", 14),
    ("member", 24),
    ("charge_percent", 10),
    ("used", 10),
    ("overage", 10),
    ("quantity", 10),
    ("code", 14),
    ("note", 24),
    ("corrects", 10),
    ("booking", 20),
    ("from", 12),
    ("until", 12),
];

/// Writes the rows of a statement, or only those in the space with this id and slug.
pub(super) fn write(
    writer: &mut SpreadsheetWriter,
    statement: &Statement,
    space: Option<(SpaceId, &str)>,
) -> Result<(), Failure> {
    writer.header(&HEADINGS)?;

    let is_selected = |row: &ChargeRow<'_>| {
        space.is_none_or(|(id, slug)| match row.booking {
            Some(booking) => booking.place.space == id,
            None => row.line.space.as_ref().is_some_and(|own| own.as_str() == slug),
        })
    };
    for (entry, line) in statement.lines() {
        for row in entry.rows_of(line).into_iter().filter(is_selected) {
            write_row(writer, statement, entry, row)?;
        }
    }
    Ok(())
}

fn write_row(
    writer: &mut SpreadsheetWriter,
    statement: &Statement,
    entry: &PayerStatement,
    row: ChargeRow<'_>,
) -> Result<(), Failure> {
    let line = row.line;
    let whole = StatementRow::of(entry, line);
    let booking = row.booking;
    let place = booking.map(|booking| &booking.place);

    let zone = place.and_then(|place| statement.time_zones.get(&place.space));
    let (start, end) = match (booking, zone) {
        (Some(booking), Some(zone)) => clock_times(booking.interval, zone),
        _ => Default::default(),
    };
    let member = booking.and_then(|booking| entry.members.get(&booking.booking));

    // Time without an allowance is priced by its desk, even if the line has several.
    let code = match place {
        Some(place) if line.item.is_priced_by_desk() => place.code.as_ref().map(Code::as_str),
        _ => whole.code,
    };
    let (used, quantity) = match line.item {
        Item::PassGiven(_) => (whole.used, whole.quantity),
        _ if line.invoices_use() => (Some(row.used), row.used),
        _ => (Some(row.used), row.overage),
    };
    let note = match booking {
        Some(booking) if booking.is_no_show => Some("no-show"),
        _ => whole.note.as_deref(),
    };

    let text = |text: Option<&'_ str>| text.unwrap_or_default().to_owned();
    writer.row([
        Date(&statement.month.to_string()),
        Text(&whole.payer.to_string()),
        Key(&text(whole.customer_ref)),
        Text(&text(whole.team)),
        Text(&text(whole.email)),
        Text(&text(whole.name)),
        Text(whole.item),
        Text(&Vec::from_iter(line.kinds.listed().map(DeskKind::name)).join(", ")),
        Text(whole.unit),
        Date(&booking.map_or_default(|booking| booking.date.to_string())),
        Date(&start),
        Date(&end),
        Text(&text(place.map(|place| place.slug.as_str()).or(whole.space))),
        Text(&text(place.map(|place| place.label.as_str()))),
        Text(&text(member.map(String::as_str))),
        Number(booking.map(|booking| booking.charge_percent.unwrap_or(100).into())),
        Hundredths(used),
        Hundredths(whole.overage.is_some().then_some(row.overage)),
        Hundredths(Some(quantity)),
        Key(&text(code)),
        Text(&text(note)),
        Date(&line.corrects.map_or_default(|month| month.to_string())),
        Text(&booking.map_or_default(|booking| booking.booking.to_string())),
        Date(&whole.from.map_or_default(|date| date.to_string())),
        Date(&whole.until.map_or_default(|date| date.to_string())),
    ])
}

fn clock_times(interval: Interval, zone: &TimeZoneName) -> (String, String) {
    let show = |time: LocalTime| format!("{:02}:{:02}", time.minute / 60, time.minute % 60);
    (show(LocalTime::of(interval.starts(), zone)), show(LocalTime::of_end(interval.ends(), zone)))
}
