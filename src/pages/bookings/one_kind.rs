//! Forms with a list of desks and lists of times show one kind of desk at a time, because the kinds have different slots.

use std::collections::{BTreeMap, BTreeSet};

use maud::{Markup, html};
use mesto_booking::spaces::layout::{Desk, DeskKind};
use mesto_service::spaces::{day::Day, schedule::Slot};

use crate::shared::{context::PageContext, input::choice};

/// Keeps the desks of one kind: that of `desk`, else the one named `kind`, else the first. Returns the field that picks another.
pub(crate) fn narrow(ctx: &PageContext, day: &mut Day, kind: &str, desk: &str) -> Markup {
    let desks = day.desks.iter().map(|(desk, _)| desk);
    let kinds: BTreeSet<DeskKind> = desks.clone().map(Desk::kind).collect();
    let of_desk = desks.clone().find(|it| it.id.to_string() == desk);
    let named = kinds.iter().find(|it| it.name() == kind).or(kinds.first());
    let Some(kind) = of_desk.map(Desk::kind).or(named.copied()) else {
        return html! {};
    };
    day.desks.retain(|(desk, _)| desk.kind() == kind);
    day.offer_times_of(|_| true);
    let locale = &ctx.locale;
    let option = |kind: &DeskKind| {
        (
            kind.name().to_owned(),
            locale.t_of("desk-kinds", *kind, &[]),
        )
    };
    html! {
        @if kinds.len() > 1 { (choice("kind", &locale.t("desk-kind"), kinds.iter().map(option), kind.name())) }
    }
}

/// One slot for each time at which a desk's slot starts.
pub(crate) fn starting_slots(day: &Day) -> Vec<&Slot> {
    let slots = day.desks.iter().flat_map(|(desk, _)| day.slots_of(desk));
    let by_start: BTreeMap<_, _> = slots.map(|slot| (slot.interval.starts(), slot)).collect();
    by_start.into_values().collect()
}
