//! The timeline of the meeting rooms on the Today page.

use maud::{Markup, html};
use mesto_booking::{Instant, Interval, instant::HOUR_MS, spaces::layout::DeskKind};
use mesto_service::bookings::{booking_list::Listed, today::Attendance};

use super::Screen;
use crate::admin::bookings::occupant_name;

/// The most rooms that have a line.
const ROOMS_MAX: usize = 30;

pub(super) fn show(screen: &Screen<'_>) -> Markup {
    let (locale, today) = (&screen.ctx.locale, &screen.today);
    let desks = today
        .halls
        .iter()
        .flat_map(|(_, desks)| desks)
        .map(|it| &it.desk);
    let rooms: Vec<_> = desks
        .filter(|desk| desk.kind() == DeskKind::Room)
        .take(ROOMS_MAX)
        .collect();
    let Some(open) = today.open.filter(|_| !rooms.is_empty()) else {
        return html! {};
    };
    let step_ms = if open.length_ms() > 14 * HOUR_MS {
        4 * HOUR_MS
    } else {
        2 * HOUR_MS
    };
    let ticks =
        (0..open.length_ms().div_ceil(step_ms)).map(|step| open.starts().plus_ms(step * step_ms));
    html! {
        div.scroll #today-rooms data-keep-scroll tabindex="0" role="region" aria-label=(locale.t("membership-rooms")) {
            div.room-line aria-hidden="true" {
                span {}
                svg { @for at in ticks { text x=(percent(open, open.starts(), at)) y="50%" { (locale.time(at, &today.space.details.time_zone)) } } }
            }
            @for room in rooms {
                @let own = today.bookings.iter().filter(|it| it.shown.details.booking.desk == room.id && screen.attendance(it) != Attendance::NoShow);
                div.room-line {
                    strong { (room.label) }
                    svg role="group" aria-label=(room.label) {
                        rect.track width="100%" height="100%" {}
                        @for listed in own { (meeting(screen, open, listed)) }
                        @if open.contains(today.now) { @let x = percent(open, open.starts(), today.now); line x1=(x) x2=(x) y2="100%" {} }
                    }
                }
            }
        }
    }
}

/// The time between two moments as a share of the opening hours, to which both are cut.
fn percent(open: Interval, from: Instant, to: Instant) -> String {
    let [from, to] = [from, to].map(|at| at.clamp(open.starts(), open.ends()));
    let permille = to.ms_since(from) * 1_000 / open.length_ms();
    format!("{}.{}%", permille / 10, permille % 10)
}

fn meeting(screen: &Screen<'_>, open: Interval, listed: &Listed) -> Markup {
    let details = &listed.shown.details;
    let (interval, name) = (details.booking.interval, occupant_name(screen.ctx, listed));
    // An hour has room for initials only.
    let words = name.split_whitespace();
    let short: String = if interval.length_ms() < 2 * HOUR_MS {
        words
            .filter_map(|word| word.chars().next())
            .take(2)
            .collect()
    } else {
        words.take(1).collect()
    };
    let label = format!(
        "{name}, {}",
        screen.ctx.locale.span(interval, &details.time_zone)
    );
    html! {
        // An inner `svg` cuts the name off at the end of the meeting. The lists have the links, since these boxes can be very small.
        svg.meeting.dim[!listed.is_found_by(&screen.search)] x=(percent(open, open.starts(), interval.starts())) width=(percent(open, interval.starts(), interval.ends())) role="img" {
            title { (label) }
            rect width="100%" height="100%" {}
            text x="3" y="50%" { (short) }
        }
    }
}
