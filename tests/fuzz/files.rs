//! The fuzz targets for import files, and their examples.

use jiff::{civil::date, tz::TimeZone};
use mesto_service::use_cases::{FileKind, FileTable, HolidayFile, Options};

pub(crate) const TABLES: [&str; 3] = [
    "List;;\r\nE-Mail;Name;Password\r\n a@b.c ;\"Lee; Ann\";x\r\n",
    "sep=,\nhall,label,kind,capacity,x,y\nLoft,'01,room,6,1,2\n",
    "user\tspace\tenter\tleave\nAnn\t1\t3/16/27, 9:00 AM\t16 Mar 2027 23:59+01:00\n",
];

pub(crate) const CALENDAR: &str = "BEGIN:VCALENDAR\r\nBEGIN:VEVENT\r\nUID:1\r\nORGANIZER:mailto:a@b.c\r\nLOCATION:1\r\n\
    DTSTART;TZID=Europe/Berlin:20270315T090000\r\nDURATION:PT1H\r\nRRULE:FREQ=WEEKLY;COUNT=2\r\nEXDATE:20270322T080000Z\r\n\
    END:VEVENT\r\nEND:VCALENDAR\r\n";

pub(crate) const HOLIDAYS: &str = "BEGIN:VCALENDAR\r\nBEGIN:VEVENT\r\nSUMMARY:Feast\r\nDTSTART;VALUE=DATE:20200525\r\n\
    RRULE:FREQ=YEARLY;BYMONTH=5;BYDAY=-1MO;COUNT=9\r\nRDATE:20271224\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n";

pub(crate) const DATES: [&str; 4] = [
    "2027-03-15T09:00:00.000+01:00",
    "Mon, March 15th, 2027 at 2 p.m.",
    "15 марта 2027 г., 24:00",
    "15.03.27 9h30",
];

/// Any file: it gives as many rows as it announces, and its refused rows can be read again.
pub(crate) fn import_file(bytes: &[u8]) -> Result<(), String> {
    FileKind::ALL.into_iter().try_for_each(|kind| read(bytes, kind))
}

/// Any file of holidays: its dates are in order, each once.
pub(crate) fn holiday_file(bytes: &[u8]) -> Result<(), String> {
    let days = HolidayFile::read(bytes, &TimeZone::UTC, date(2027, 3, 1)).unwrap_or_default().days;
    let is_in_order = days.is_sorted_by(|one, next| one.date < next.date);
    if is_in_order { Ok(()) } else { Err("the holidays are not in order".into()) }
}

/// Any text in the cells of a start and an end.
pub(crate) fn import_date(bytes: &[u8]) -> Result<(), String> {
    let file = [b"email\tdesk\tstart\tend\na@b.c\t1\t", bytes, b"\t", bytes].concat();
    read(&file, FileKind::Bookings)
}

fn read(bytes: &[u8], kind: FileKind) -> Result<(), String> {
    let Ok(table) = FileTable::read(bytes, kind, &Options::default()) else {
        return Ok(());
    };
    let width = table.columns().len();
    if table.preview(5).iter().any(|row| row.cells.len() != width) {
        return Err("a row of the preview does not fit the columns".into());
    }
    let Ok(rows) = table.rows() else {
        return Ok(());
    };
    let reasons: Vec<_> = rows.map(|row| (row.number, "reason".to_owned())).collect();
    if reasons.len() != table.row_count() {
        return Err("it has another number of rows than it announces".into());
    }
    match FileTable::read(&table.refused_csv(reasons), kind, &Options::default()) {
        Err(error) if matches!(error.code(), "unclosed_quote" | "unreadable_file") => {
            Err(format!("its refused rows cannot be read: {error}"))
        }
        _ => Ok(()),
    }
}
