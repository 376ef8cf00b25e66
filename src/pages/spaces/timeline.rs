//! The timeline view: desks down, slots across, to pick several slots at once. Each slot length has its own table.
//!
//! Each free cell is a checkbox with its slot, so that picking and booking work without scripts; a script adds dragging over
//! several cells. Consecutive cells of one desk make a booking. A cell that is not free but may become free has a hidden
//! checkbox, for the script that tracks other users' bookings.

use std::collections::BTreeMap;

use maud::{Markup, html};
use mesto_booking::{
    ids::DeskId,
    spaces::{calendar::DAY_MINUTES, layout::Desk},
};
use mesto_service::spaces::{day::Cell, schedule::Slot};

use super::{View, cell_code, kinds::capacity};
use crate::shared::links;

/// The maximum number of desks shown. A larger hall is filtered by zone or feature.
const DESKS_MAX: usize = 80;

/// Shorter slots are drawn narrow, and only the full hours are named.
const WIDE_SLOT_MINUTES: u16 = 30;

/// A desk with its number on the page and its cells.
type Row<'a> = (usize, &'a Desk, &'a [Cell]);

pub(super) fn show(view: &View<'_>) -> Markup {
    let locale = &view.ctx.locale;
    let day = view.day;
    let desks: Vec<_> = view.desks().filter(|(desk, _)| view.fits(desk)).collect();
    let more = desks.len().saturating_sub(DESKS_MAX);
    let mut by_minutes: BTreeMap<u16, Vec<Row<'_>>> = BTreeMap::new();
    for (number, (desk, cells)) in desks.into_iter().take(DESKS_MAX).enumerate() {
        let rows = by_minutes.entry(day.grids.slot_minutes(desk.zone));
        rows.or_default().push((number, desk, cells));
    }
    html! {
        p.hint { (locale.t_of("timeline-how", view.kind(), &[])) }
        form #timeline method="get" action={ (view.path()) "/book" } {
            // For the way back, where a choice cannot be booked.
            input type="hidden" name="date" value=(day.date);
            @if let Some(hall) = &view.params.hall { input type="hidden" name="hall" value=(hall); }
            @if let Some(kind) = view.params.kind { input type="hidden" name="kind" value=(kind.name()); }
            @if let Some(moving) = view.params.moving { input type="hidden" name="moving" value=(moving); }
            @for (minutes, rows) in &by_minutes { (table(view, *minutes, rows, by_minutes.len() > 1)) }
            @if more > 0 { p.hint { (locale.t_with("timeline-more", &[("count", more.into())])) } }
            div.pick-bar {
                p #picked role="status" data-none=(locale.t("picked-none")) { (locale.t("picked-none")) }
                button.main { (locale.t("go-on")) }
            }
        }
    }
}

/// The desks that have one slot length.
fn table(view: &View<'_>, minutes: u16, rows: &[Row<'_>], has_others: bool) -> Markup {
    let (locale, day) = (&view.ctx.locale, view.day);
    let Some((_, first, _)) = rows.first() else {
        return html! {};
    };
    let columns = view.columns(first.zone);
    let next_weekday = locale.t(&format!(
        "weekday-{}-short",
        (day.date.weekday() + 1) % 7 + 1
    ));
    let is_narrow = minutes < WIDE_SLOT_MINUTES;
    let name = |slot: &Slot| match minutes {
        DAY_MINUTES => locale.span(slot.interval, &day.space.details.time_zone),
        _ => locale.minute(slot.local_minute),
    };
    let mut region = locale.t("shape-timeline");
    if has_others {
        region = format!("{region}, {}", locale.length(u64::from(minutes) * 60_000));
    }
    html! {
        div.scroll tabindex="0" role="region" aria-label=(region) {
            table.timeline.narrow-slots[is_narrow] data-m=(locale.t("state-mine")) data-t=(locale.t("state-taken")) data-b=(locale.t("state-blocked"))
                data-o=(locale.t("state-over")) data-s=(locale.t("state-shut")) {
                caption.vh { (locale.near_date(day.date, day.today)) }
                thead { tr {
                    th scope="col" { (locale.t_of("desk-kind-name", first.kind(), &[])) }
                    @for at in columns {
                        @let slot = &day.slots[*at];
                        @let text = html! { @if *at >= day.slots_of_date { (next_weekday) " " } (name(slot)) };
                        th scope="col" id={ "t" (minutes) "-" (at) } {
                            @if is_narrow { span.vh[slot.local_minute % 60 >= minutes] { (text) } } @else { (text) }
                        }
                    }
                } }
                tbody {
                    @for (number, desk, cells) in rows {
                        tr data-desk=(desk.id) {
                            th scope="row" id={ "d" (number) } { (desk.label)
                                @if let Some(capacity) = capacity(locale, desk) { " " small { (capacity) } } }
                            @for at in columns {
                                (one(view, &format!("d{number} t{minutes}-{at}"), desk.id, &day.slots[*at], cells[*at]))
                            }
                        }
                    }
                }
            }
        }
    }
}

fn one(view: &View<'_>, labelled_by: &str, desk: DeskId, slot: &Slot, cell: Cell) -> Markup {
    let locale = &view.ctx.locale;
    let is_free = cell == Cell::Free;
    // A past or closed slot cannot become free through other users' actions.
    let may_be_free = !matches!(cell, Cell::Over | Cell::Closed);
    let value = || format!("{desk}.{}", links::instant(slot.interval.starts()));
    let why = view.day.why_blocked(desk, slot.interval);
    let why = why.filter(|_| cell == Cell::Blocked);
    html! {
        td class=(cell_code(cell)) title=[why] {
            @if may_be_free {
                input type="checkbox" name="c" value=(value()) aria-labelledby=(labelled_by) disabled[!is_free] hidden[!is_free];
            }
            span.vh { @if !is_free { (locale.t(state_of(cell))) } @if let Some(why) = why { ": " (why) } }
        }
    }
}

/// Returns the id of the message for a cell's state.
const fn state_of(cell: Cell) -> &'static str {
    match cell {
        Cell::Free => "state-free",
        Cell::Mine(_) => "state-mine",
        Cell::Taken => "state-taken",
        Cell::Blocked => "state-blocked",
        Cell::Over => "state-over",
        Cell::Closed => "state-shut",
    }
}
