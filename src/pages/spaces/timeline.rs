//! A day hour by hour: desks down, slots across, to pick several slots at once.
//!
//! Each free cell is a checkbox with its slot, so that picking and booking work without scripts; a module makes a stroke
//! over several cells out of it. Cells of one desk that follow each other make a booking. What is not free but may become so
//! has its checkbox too, hidden, for the module that follows what others book.

use maud::{Markup, html};
use mesto_booking::ids::DeskId;
use mesto_service::spaces::{day::Cell, schedule::Slot};

use super::{View, cell_letter};
use crate::shared::links;

/// So many desks at the most; a larger hall is filtered by zone or feature.
const DESKS_MAX: usize = 80;

pub(super) fn show(view: &View<'_>) -> Markup {
    let reader = &view.guest.reader;
    let day = view.day;
    let desks: Vec<_> = view.desks().filter(|(desk, _)| view.fits(desk)).collect();
    let more = desks.len().saturating_sub(DESKS_MAX);
    html! {
        p.hint { (reader.say("timeline-how")) }
        form #timeline method="get" action={ (view.path()) "/book" } {
            // For the way back, where a choice cannot be booked.
            input type="hidden" name="date" value=(day.date);
            @if let Some(hall) = &view.ask.hall { input type="hidden" name="hall" value=(hall); }
            @if let Some(moving) = view.ask.moving { input type="hidden" name="moving" value=(moving); }
            div.scroll tabindex="0" role="region" aria-label=(reader.say("shape-timeline")) {
                table.timeline data-m=(reader.say("state-mine")) data-t=(reader.say("state-taken")) data-b=(reader.say("state-blocked"))
                    data-o=(reader.say("state-over")) data-s=(reader.say("state-shut")) {
                    caption.vh { (reader.near_date(day.date, day.today)) }
                    thead { tr {
                        th scope="col" { (reader.say("desk")) }
                        @for (number, slot) in day.slots.iter().enumerate() {
                            th scope="col" id={ "t" (number) } { (reader.minute(slot.local_minute)) }
                        }
                    } }
                    tbody {
                        @for (number, (desk, cells)) in desks.iter().take(DESKS_MAX).enumerate() {
                            tr data-desk=(desk.id) {
                                th scope="row" id={ "d" (number) } { (desk.label) }
                                @for (at, (slot, cell)) in day.slots.iter().zip(cells.iter()).enumerate() {
                                    (one(view, (number, at), desk.id, slot, *cell))
                                }
                            }
                        }
                    }
                }
            }
            @if more > 0 { p.hint { (reader.say_with("timeline-more", &[("count", more.into())])) } }
            div.pick-bar {
                p #picked role="status" data-none=(reader.say("picked-none")) { (reader.say("picked-none")) }
                button.main { (reader.say("go-on")) }
            }
        }
    }
}

fn one(
    view: &View<'_>,
    (row, column): (usize, usize),
    desk: DeskId,
    slot: &Slot,
    cell: Cell,
) -> Markup {
    let reader = &view.guest.reader;
    let is_free = cell == Cell::Free;
    // What is over or shut becomes free by nothing that others do.
    let may_be_free = !matches!(cell, Cell::Over | Cell::Shut);
    let value = || format!("{desk}.{}", links::instant(slot.interval.starts()));
    let why = view.day.why_blocked(desk, slot.interval);
    let why = why.filter(|_| cell == Cell::Blocked);
    html! {
        td class=(cell_letter(cell)) title=[why] {
            @if may_be_free {
                input type="checkbox" name="c" value=(value()) aria-labelledby=(format!("d{row} t{column}")) disabled[!is_free] hidden[!is_free];
            }
            span.vh { @if !is_free { (reader.say(state_of(cell))) } @if let Some(why) = why { ": " (why) } }
        }
    }
}

/// The message that says what a cell is.
const fn state_of(cell: Cell) -> &'static str {
    match cell {
        Cell::Free => "state-free",
        Cell::Mine(_) => "state-mine",
        Cell::Taken => "state-taken",
        Cell::Blocked => "state-blocked",
        Cell::Over => "state-over",
        Cell::Shut => "state-shut",
    }
}
