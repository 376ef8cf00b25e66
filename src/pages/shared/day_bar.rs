//! A room's day as one bar: its opening hours from left to right, with the times that are taken.

use maud::{Html, html};
use mesto_booking::{
    Instant, Interval,
    values::{HOUR_MS, TimeZoneName},
};
use mesto_service::shared::LocalTime;

use super::locale::Locale;

/// The most times that are named under it.
const MAX_LABELS: u64 = 5;

/// Draws the bar. It is hidden from screen readers, since the words beside it say the same.
pub(crate) fn show(
    locale: &Locale,
    zone: &TimeZoneName,
    open: Interval,
    taken: impl Iterator<Item = Interval>,
    now: Option<Instant>,
) -> Html {
    let percent = |ms: u64| {
        format!("{}.{}%", ms * 100 / open.length_ms(), ms * 1_000 / open.length_ms() % 10)
    };
    let x = |at: Instant| percent(at.ms_since(open.starts()));

    // The labels stand at full hours. One too close to the end is left out.
    let step_ms = open.length_ms().div_ceil(HOUR_MS * MAX_LABELS) * HOUR_MS;
    let minutes_to_full_hour = (60 - LocalTime::of(open.starts(), zone).minute % 60) % 60;
    let first = open.starts().plus_ms(u64::from(minutes_to_full_hour) * 60_000);
    let ticks = (0..MAX_LABELS)
        .map(|number| first.plus_ms(number * step_ms))
        .filter(|at| at.plus_ms(step_ms / 2) < open.ends());

    html! {
        svg.day-bar aria-hidden="true" {
            rect.track width="100%" height="55%" {}
            @for time in taken.filter_map(|time| time.intersection(open)) {
                rect x=(x(time.starts())) width=(percent(time.length_ms())) height="55%" {}
            }
            @for at in ticks {
                line x1=(x(at)) x2=(x(at)) y1="55%" y2="100%" {}
                text x=(x(at)) dx="4" y="92%" { (locale.time(at, zone)) }
            }
            @if let Some(now) = now && open.contains(now) {
                line.now x1=(x(now)) x2=(x(now)) y2="62%" {}
            }
        }
    }
}
