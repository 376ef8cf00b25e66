//! The desks that the home page offers a member in one space.

use std::cmp::Reverse;

use maud::{Markup, html};
use mesto_api::problem::Problem;
use mesto_booking::{
    Interval, Refusal,
    spaces::layout::{Desk, DeskKind},
    statistics::Month,
};
use mesto_service::{
    Failure,
    bookings::my_bookings::BookingWithPlace,
    spaces::day::{Cell, Day},
};

use super::{shortcuts, time_label};
use crate::{
    meetings::visitors,
    memberships::{kind_name, month_name},
    shared::{context::PageContext, errors, layout::icon, links},
    spaces::{DayParams, DayView, DeskState, TimeRange},
};

/// The number of desks offered at once.
const OFFERED: usize = 3;
/// The most desks that are checked against the rules to find them.
const TRIED: usize = 30;

/// A desk with its cells of the day.
type DeskRow = (Desk, Vec<Cell>);

/// Renders a space with desks that the user is likely to want. A user cannot be at two desks at
/// once, so the offer is for a time that none of `booked` covers.
pub(super) fn show(
    ctx: &PageContext,
    day: &Day,
    recent: &[BookingWithPlace],
    booked: &[Interval],
) -> Markup {
    let locale = &ctx.locale;
    let params = DayParams::default();
    let view =
        DayView { ctx, day, params: &params, chosen: TimeRange::beside(day, booked), moving: None };
    let earlier = earlier_bookings(ctx, day, recent);

    let name = day.space.details.name.as_str();
    let path = format!("/spaces/{}", day.space.details.slug);
    let shortcuts = shortcuts::show(ctx, day, last_booking(day, &earlier), booked);
    let visitors_link = html! { p { (visitors::link(ctx, &day.space)) } };
    let without_desks = |why: String, shortcuts: Option<&Markup>| {
        html! {
            section.offer {
                h2 { (name) }
                p { (why) }
                @if let Some(shortcuts) = shortcuts { (shortcuts) }
                a.button href=(path) { (locale.t("to-plan")) }
                (visitors_link)
            }
        }
    };

    let Some(chosen) = view.chosen else {
        let why = if day.slots.is_empty() { "shut-why" } else { "offer-booked" };
        return without_desks(locale.t(why), Some(&shortcuts));
    };
    if let Some(left_ms) = day.allowance_ms.get(&DeskKind::Desk)
        && *left_ms < chosen.to.ms_since(chosen.from)
    {
        let args = [
            ("kinds", kind_name(locale, DeskKind::Desk).into()),
            ("month", month_name(locale, Month::of(day.date)).into()),
        ];
        return without_desks(locale.t_with("allowance-nothing-left", &args), None);
    }

    html! {
        section.offer {
            (desks(&view, chosen, &earlier))
            (shortcuts)
            p {
                a.button href=(links::with_query(&path, [])) {
                    (icon("plan")) (locale.t("to-plan"))
                }
            }
            (visitors_link)
        }
    }
}

/// Those of the user's `recent` bookings that are at a desk of this space which they could book
/// again.
fn earlier_bookings<'a>(
    ctx: &PageContext,
    day: &Day,
    recent: &'a [BookingWithPlace],
) -> Vec<&'a BookingWithPlace> {
    let viewer = ctx.caller().map(|caller| caller.user);
    let is_repeatable = |placed: &&BookingWithPlace| {
        let booking = &placed.shown.details.booking;
        booking.space == day.space.id
            && booking.is_active()
            && !booking.is_guest()
            && placed.desk.active
            && !placed.desk.is_archived()
            && placed.desk.owner().is_none_or(|owner| Some(owner) == viewer)
            && placed.desk.kind() == DeskKind::Desk
    };
    recent.iter().filter(is_repeatable).collect()
}

/// The last booking that has started, or else the newest.
fn last_booking<'a>(day: &Day, earlier: &[&'a BookingWithPlace]) -> Option<&'a BookingWithPlace> {
    let last_started = earlier
        .iter()
        .filter(|placed| placed.shown.details.booking.interval.starts() <= day.now)
        .max_by_key(|placed| placed.shown.details.booking.interval);
    last_started.or(earlier.first()).copied()
}

/// Renders the offer's heading and its desks, or the reason why none of the free ones is allowed.
fn desks(view: &DayView<'_>, chosen: TimeRange, earlier: &[&BookingWithPlace]) -> Markup {
    let DayView { ctx, day, .. } = *view;
    let locale = &ctx.locale;
    let free = free_desks(view, chosen, earlier);

    let mut offered = Vec::new();
    let mut first_refusal = None;
    for row @ (desk, _) in free.iter().take(TRIED) {
        match refusal_of(view, desk) {
            Some(refusal) => first_refusal = first_refusal.or(Some(refusal)),
            None => offered.push(*row),
        }
        if offered.len() == OFFERED {
            break;
        }
    }

    html! {
        div.offer-head {
            h2 { (day.space.details.name.as_str()) }
            p {
                (time_label(ctx, day, chosen)) " · "
                (locale.t_with("free-count", &[("count", free.len().into())]))
            }
        }

        @if offered.is_empty() && let Some(refusal) = first_refusal {
            @let problem = Problem::from(Failure::refused(refusal, 0));
            p { (errors::title(locale, &problem)) ". " (errors::explanation(locale, &problem)) }
        }
        ul.offers { @for row in &offered { (desk_item(view, row, earlier)) } }

        @if !offered.is_empty() {
            @let query = DayParams::at(chosen, &day.space.details.time_zone).link("");
            (crate::spaces::any_desk::button(ctx, &day.space, Some(&query)))
        }
    }
}

/// The desks that are free at the chosen time: the user's own first, then those that they have
/// booked most often, then those that are free longest.
fn free_desks<'a>(
    view: &DayView<'a>,
    chosen: TimeRange,
    earlier: &[&BookingWithPlace],
) -> Vec<&'a DeskRow> {
    let day = view.day;
    let mut free: Vec<&DeskRow> = day
        .desks
        .iter()
        .filter(|(desk, _)| desk.kind() == DeskKind::Desk)
        .filter(|(_, cells)| chosen.state(day, cells) == DeskState::Free)
        .filter(|(desk, _)| day.grids.allows_length(desk, chosen.to.ms_since(chosen.from)))
        .collect();

    let viewer = view.ctx.caller().map(|caller| caller.user);
    free.sort_by_key(|(desk, cells)| {
        let is_own = desk.owner() == viewer;
        let times_booked = earlier.iter().filter(|placed| placed.desk.id == desk.id).count();
        let free_cells = cells.iter().filter(|cell| **cell == Cell::Free).count();
        (Reverse((is_own, times_booked, free_cells)), desk.hall)
    });
    free
}

/// Why the rules would refuse the visitor this desk at the view's time, if they would.
fn refusal_of(view: &DayView<'_>, desk: &Desk) -> Option<Refusal> {
    let time = view.chosen_for(desk)?;
    let interval = Interval::new(time.from, time.to).ok()?;
    view.ctx.service().refusal_of(view.ctx.caller()?, desk.id, interval)
}

fn desk_item(view: &DayView<'_>, (desk, cells): &DeskRow, earlier: &[&BookingWithPlace]) -> Markup {
    let locale = &view.ctx.locale;
    let mut description = Vec::new();
    if earlier.iter().any(|placed| placed.desk.id == desk.id) {
        description.push(locale.t("usual"));
    }
    if let Some(zone) = view.zone_name(desk.zone) {
        description.push(zone.to_owned());
    }

    html! {
        li {
            a.offer-desk href=[view.book_link(desk, cells)] {
                strong { (desk.label) }
                span { (description.join(" · ")) }
                span.feature-icons {
                    @for feature in &desk.features { (icon(feature.as_str())) }
                }
                em { (locale.t("book")) }
            }
        }
    }
}
