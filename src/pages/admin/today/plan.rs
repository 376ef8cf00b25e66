//! The floor plans on the Today page, with the names of the people at the desks.

use std::collections::BTreeMap;

use maud::{Markup, html};
use mesto_booking::ids::DeskId;
use mesto_service::bookings::{
    booking_list::Listed,
    today::{Attendance, TodayDesk},
};

use super::Screen;
use crate::{
    admin::bookings::occupant_name,
    spaces::{DeskState, Drawing, DrawnDesk, draw},
};

pub(super) fn halls(screen: &Screen<'_>) -> Markup {
    let locale = &screen.ctx.locale;
    // Each desk shows its present or next booking among those that the search finds.
    let mut next: BTreeMap<DeskId, &Listed> = BTreeMap::new();
    for listed in &screen.today.bookings {
        let is_over = matches!(
            screen.attendance(listed),
            Attendance::NoShow | Attendance::Ended
        );
        if !is_over && listed.is_found_by(&screen.search) {
            next.entry(listed.shown.details.booking.desk)
                .or_insert(listed);
        }
    }
    html! {
        @for (hall, desks) in &screen.today.halls {
            @let spots = desks.iter().map(|desk| spot(screen, desk, next.get(&desk.desk.id).copied()));
            @let label = locale.t_with("plan-label", &[("hall", hall.name.to_string().into())]);
            section {
                h2 { (hall.name) }
                div.plan id=(hall.id) tabindex="0" role="region" aria-label=(label) {
                    (draw(&Drawing { hall, spots: spots.collect(), label: label.clone(), live: false }))
                }
            }
        }
        @if !screen.today.halls.is_empty() { p.hint { (locale.t("today-plan-hint")) } }
    }
}

fn spot<'a>(screen: &Screen<'_>, desk: &'a TodayDesk, next: Option<&Listed>) -> DrawnDesk<'a> {
    let state = match next.map(|listed| screen.attendance(listed)) {
        Some(Attendance::Arrived) => DeskState::Taken,
        Some(_) => DeskState::Partly,
        None if desk.is_blocked => DeskState::Blocked,
        None => DeskState::Free,
    };
    DrawnDesk {
        desk: &desk.desk,
        state,
        cells: String::new(),
        link: None,
        when: None,
        description: String::new(),
        times: String::new(),
        person: next.map(|listed| crate::spaces::shortened(&occupant_name(screen.ctx, listed))),
        dim: next.is_none() && !screen.typed.is_empty(),
        selected: false,
    }
}
