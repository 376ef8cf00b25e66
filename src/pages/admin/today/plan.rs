//! The floor plan on the Today page, with the names of the people at the desks.

use std::collections::BTreeMap;

use maud::{Html, html};
use mesto_booking::model::DeskKind;
use mesto_booking::values::DeskId;
use mesto_service::shared::ListedBooking;
use mesto_service::use_cases::{Arrival, TodayDesk};

use super::TodayView;
use crate::{
    admin::bookings::occupant_name,
    spaces::{DeskState, Drawing, DrawnDesk, draw_names},
};

/// The most characters of a name that fit on a desk.
const MAX_NAME_CHARS: usize = 9;

pub(super) fn show(screen: &TodayView<'_>) -> Html {
    let locale = &screen.ctx.locale;
    let halls = &screen.today.halls;

    // Each desk shows its present or next booking among those that the search finds.
    let mut next: BTreeMap<DeskId, &ListedBooking> = BTreeMap::new();
    let is_over = |listed: &&ListedBooking| {
        matches!(screen.arrival(listed), Arrival::NoShow | Arrival::Ended)
    };
    for listed in screen
        .today
        .bookings
        .iter()
        .filter(|listed| !is_over(listed) && listed.is_found_by(&screen.search))
    {
        next.entry(listed.shown.details.booking.desk).or_insert(listed);
    }

    // The hall to show is the one asked for, or else one with a match of the search, or else one
    // with desks rather than only rooms, or else the first.
    let hall_with = |has: &dyn Fn(&TodayDesk) -> bool| {
        halls.iter().filter(|(_, desks)| desks.iter().any(has)).min_by_key(|(hall, _)| hall.id)
    };
    let named = halls.iter().find(|(hall, _)| hall.id.to_string() == screen.params.hall);
    let of_search =
        hall_with(&|place| !screen.params.q.is_empty() && next.contains_key(&place.desk.id));
    let Some((hall, desks)) = named
        .or(of_search)
        .or(hall_with(&|place| place.desk.kind() == DeskKind::Desk))
        .or(halls.first())
    else {
        return html! {};
    };

    let spots = desks.iter().map(|desk| spot(screen, desk, next.get(&desk.desk.id).copied()));
    let label = locale.t_with("plan-label", &[("hall", hall.name.to_string().into())]);
    html! {
        div.today-plan-head {
            nav.tabs aria-label=(locale.t("halls")) {
                @for (other, _) in halls {
                    @let url = screen.link(|params| params.hall = other.id.to_string());
                    a href={ (url) "#today-places" }
                        aria-current=[(other.id == hall.id).then_some("true")]
                    {
                        (other.name)
                    }
                }
            }

            ul.key {
                @for (state, id) in [
                    ("free", "state-free"),
                    ("partly", "today-expected"),
                    ("taken", "today-arrived"),
                    ("mine", "today-assigned"),
                ] {
                    li class=(state) { (locale.t(id)) }
                }
            }
        }

        div.plan id=(hall.id) data-keep-scroll data-zoom tabindex="0" role="region"
            aria-label=(label)
        {
            (draw_names(&Drawing {
                hall,
                spots: spots.collect(),
                label: label.clone(),
                live: false,
            }))
        }
    }
}

/// How to draw a desk. `next` is its present or next booking.
fn spot<'a>(
    screen: &TodayView<'_>,
    desk: &'a TodayDesk,
    next: Option<&ListedBooking>,
) -> DrawnDesk<'a> {
    let state = match next.map(|listed| screen.arrival(listed)) {
        Some(Arrival::Arrived) => DeskState::Taken,
        Some(_) => DeskState::Partly,
        None if desk.is_blocked => DeskState::Blocked,
        None if desk.kept_for.is_some() => DeskState::Mine,
        None => DeskState::Free,
    };

    let name = next.map(|listed| occupant_name(screen.ctx, listed)).or(desk.kept_for.clone());
    let is_found =
        next.is_some() || desk.kept_for.as_ref().is_some_and(|name| screen.search.matches(&[name]));

    DrawnDesk {
        desk: &desk.desk,
        state,
        cells: String::new(),
        link: None,
        when: None,
        times: String::new(),
        person: name.as_deref().map(short_name),
        description: name.unwrap_or_default(),
        dim: !is_found && !screen.params.q.is_empty(),
        selected: false,
    }
}

/// "Kate K." for Kate Kim.
fn short_name(name: &str) -> String {
    let mut words = name.split([' ', '@']);
    let first = words.next().unwrap_or_default();
    let is_address = name.contains('@');
    let initial =
        if is_address { None } else { words.next_back().and_then(|word| word.chars().next()) };

    match initial {
        Some(initial) if first.chars().count() + 3 <= MAX_NAME_CHARS => {
            format!("{first} {initial}.")
        }
        _ => first.chars().take(MAX_NAME_CHARS).collect(),
    }
}
