//! The time zones that files name: those of IANA, also behind a vendor's prefix, and those of Windows.

use jiff::tz::TimeZone;
use windows_timezones::WindowsTimezone;

const MAX_NAME_BYTES: usize = 200;

pub(super) fn named(name: &str) -> Option<TimeZone> {
    let name = Some(name.trim_matches(['"', ' '])).filter(|it| it.len() <= MAX_NAME_BYTES)?;
    if let Ok(windows) = name.parse::<WindowsTimezone>() {
        return TimeZone::get(windows.tzdb_id()).ok();
    }
    let tails = name.match_indices('/').map(|(at, _)| &name[at + 1..]);
    std::iter::once(name)
        .chain(tails)
        .find_map(|tail| TimeZone::get(tail).ok())
}
