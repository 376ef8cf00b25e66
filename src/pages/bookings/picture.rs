//! A picture of a hall that marks some desks.

use maud::{Html, html};
use mesto_booking::model::Hall;
use mesto_booking::values::DeskId;
use mesto_service::use_cases::Day;

use crate::{
    shared::context::PageContext,
    spaces::{DeskState, Drawing, DrawnDesk, TimeRange, draw},
};

/// Draws a hall at a time, with the desks in `marked` selected and the others dimmed.
pub(crate) fn picture(
    ctx: &PageContext,
    day: &Day,
    hall: &Hall,
    marked: &[DeskId],
    time: TimeRange,
) -> Html {
    let in_hall = day.desks.iter().filter(|(desk, _)| desk.hall == hall.id);
    let spots = in_hall.map(|(desk, cells)| DrawnDesk {
        desk,
        state: if marked.contains(&desk.id) {
            DeskState::Free
        } else {
            match time.widened_for(day, desk).state(day, cells) {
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
        dim: !marked.contains(&desk.id),
        selected: marked.contains(&desk.id),
    });

    let drawing =
        Drawing { hall, spots: spots.collect(), label: ctx.locale.t("picture-label"), live: false };
    html! { div.plan.picture { (draw(&drawing)) } }
}
