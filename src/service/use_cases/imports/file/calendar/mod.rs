//! Reading iCalendar (RFC 5545) as a table of bookings, with a row for each event and repetition.

mod components;
mod day_kind;
mod event;
pub(super) mod holidays;
mod repetitions;
mod time_zones;
mod versions;
mod when;
mod yearly;

use std::{borrow::Cow, collections::BTreeMap};

use icalendar::parser;

use self::{event::ParsedEvent, versions::Versions};
use super::{FileError, RowProblem, cells::Cells};

const HEADER: [&str; 7] = ["email", "desk", "hall", "start", "end", "title", "status"];
const BEGINNING: &[u8] = b"BEGIN:VCALENDAR";
/// Expanding a rule takes as long for one repetition as for a year of them.
const MAX_RULES: usize = 2_000;

pub(super) fn is_calendar(bytes: &[u8]) -> bool {
    let bytes = bytes.trim_prefix("\u{feff}".as_bytes());
    let start = bytes.trim_ascii_start().get(..BEGINNING.len());
    start.is_some_and(|start| start.eq_ignore_ascii_case(BEGINNING))
}

/// Removes the folds that lie inside a UTF-8 letter (RFC 5545, section 3.1). This must happen
/// before the bytes are decoded.
pub(super) fn join_folded_letters(bytes: &[u8]) -> Cow<'_, [u8]> {
    if !is_calendar(bytes) || std::str::from_utf8(bytes).is_ok() {
        return bytes.into();
    }

    let mut joined = Vec::with_capacity(bytes.len());
    for &byte in bytes {
        let fold_bytes = match (byte, &joined[..]) {
            // The range is that of UTF-8's continuation bytes.
            (0x80..0xc0, [.., b'\r', b'\n', b' ' | b'\t']) => 3,
            (0x80..0xc0, [.., b'\r' | b'\n', b' ' | b'\t']) => 2,
            _ => 0,
        };
        joined.truncate(joined.len() - fold_bytes);
        joined.push(byte);
    }
    joined.into()
}

fn split(text: &str) -> Result<components::File, FileError> {
    components::split(&parser::unfold(&text.replace("\r\n", "\n").replace('\r', "\n")))
}

/// Adds to `problems` the rows of events that cannot be imported.
pub(super) fn read(
    text: &str,
    problems: &mut BTreeMap<u32, RowProblem>,
) -> Result<Cells, FileError> {
    let file = split(text)?;
    let versions = Versions::of(&file);

    let mut cells = Cells::default();
    let mut number = 0;
    let mut rules = 0;
    cells.push(number, HEADER)?;

    for (text, calendar) in file.events() {
        let parsed = ParsedEvent::parse(text, calendar, &file.zones);
        let is_valid = parsed.is_some();
        let event = parsed.unwrap_or_else(|| ParsedEvent::empty(calendar, &file.zones));
        let repeats = event.text("RRULE").is_some();
        rules += usize::from(repeats);

        let times = if !is_valid {
            Err(problem("malformed", "the event is not valid iCalendar"))
        } else if calendar.is_answer() {
            let why = "the event is an answer to an invitation, and books nothing";
            Err(problem("not_a_booking", why))
        } else if repeats && rules > MAX_RULES {
            let why = format!("a file may have {MAX_RULES} recurring events");
            Err(unsupported(&why))
        } else {
            versions.replaced(&event).and_then(|replaced| event.times(replaced))
        };

        // The code as a status keeps a downloaded row refused until the user has corrected it.
        let (times, status) = match times {
            Ok(times) if versions.is_series_cancelled(&event) => (times, "cancelled"),
            Ok(times) => (times, event.status()),
            Err(problem) => {
                let code = problem.code;
                problems.insert(number + 1, problem);
                (vec![event.times_as_written()], code)
            }
        };

        let (desk, hall, title) = event.place();
        let email = event.member();
        for (start, end) in &times {
            number += 1;
            cells.push(number, [email, &desk, hall, start, end, title, status])?;
        }
    }
    Ok(cells)
}

fn problem(code: &'static str, detail: &str) -> RowProblem {
    RowProblem { column: None, code, detail: detail.to_owned() }
}

fn unsupported(why: &str) -> RowProblem {
    problem(
        "unsupported_recurrence",
        &format!("the repetitions of this event cannot be imported: {why}"),
    )
}
