//! A picture of a hall that marks some desks.

use maud::{Markup, html};
use mesto_booking::{ids::DeskId, spaces::layout::Hall};
use mesto_service::spaces::day::Day;

use crate::{
    shared::context::PageContext,
    spaces::{DeskState, Drawing, DrawnDesk, TimeRange, draw},
};

pub(crate) fn picture(
    ctx: &PageContext,
    day: &Day,
    hall: &Hall,
    shown: &[DeskId],
    time: TimeRange,
) -> Markup {
    let here = day.desks.iter().filter(|(desk, _)| desk.hall == hall.id);
    let spots = here.map(|(one, cells)| DrawnDesk {
        desk: one,
        state: if shown.contains(&one.id) {
            DeskState::Free
        } else {
            match time.widened_for(day, one).state(day, cells) {
                DeskState::Free | DeskState::Partly => DeskState::Free,
                other => other,
            }
        },
        cells: String::new(),
        link: None,
        when: None,
        description: String::new(),
        times: String::new(),
        person: None,
        dim: !shown.contains(&one.id),
        selected: shown.contains(&one.id),
    });
    let drawing =
        Drawing { hall, spots: spots.collect(), label: ctx.locale.t("picture-label"), live: false };
    html! { div.plan.picture { (draw(&drawing)) } }
}
