//! The time zones that files name: IANA's, also behind a vendor's prefix, and those of Windows.

use jiff::tz::TimeZone;
use windows_timezones::WindowsTimezone;

const MAX_NAME_BYTES: usize = 200;

pub(super) fn named(name: &str) -> Option<TimeZone> {
    let name = name.trim_matches(['"', ' ']);
    if name.len() > MAX_NAME_BYTES {
        return None;
    }

    if let Ok(windows) = name.parse::<WindowsTimezone>() {
        return TimeZone::get(windows.tzdb_id()).ok();
    }

    // A vendor's prefix ends with a slash, so the name is also tried from each slash on.
    let tails = name.match_indices('/').map(|(at, _)| &name[at + 1..]);
    std::iter::once(name).chain(tails).find_map(|tail| TimeZone::get(tail).ok())
}

/// The zone in a header or a cell: an offset or a full name. Abbreviations such as `EST` are used
/// for several, and in summer too.
pub(super) fn stated(text: &str) -> Option<TimeZone> {
    let text = text.trim();
    match super::dates::parse_offset(text) {
        Some(offset) => Some(TimeZone::fixed(offset)),
        None if matches!(text, "MSK" | "МСК" | "мск") => named("Europe/Moscow"),
        None if text.contains(['/', ' ']) => named(text),
        None => None,
    }
}
