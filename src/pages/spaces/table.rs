//! The list of a hall's desks, for those who would rather read, and for screen readers.
//!
//! The `data-*` attributes are for `assets/plan.js`.

use maud::{Html, html};
use mesto_booking::model::Desk;
use mesto_service::use_cases::Cell;

use super::{DeskState, TimeRange, search::Search, traits};
use crate::{bookings::waitlist::wait_link, shared::links};

/// The link at the end of a row.
pub(super) struct Action {
    pub(super) link: String,
    pub(super) class: &'static str,
    pub(super) word: String,
}

pub(super) fn show(search: &Search<'_>) -> Html {
    let locale = &search.ctx.locale;
    let view = search.view();
    let caption = view.chosen.map_or_default(|chosen| chosen.dated(locale, view.day));
    let free_times = locale.t("free-times");

    let mut desks: Vec<_> = view.desks().filter(|(desk, _)| view.fits(desk)).collect();
    desks.sort_by_cached_key(|(desk, cells)| match view.state(desk, cells) {
        DeskState::Mine | DeskState::Present => 0,
        DeskState::Free => 1,
        DeskState::Partly => 2,
        _ => 3,
    });

    html! {
        div.scroll {
            table.desks {
                caption #list-caption { (caption) }
                thead {
                    tr {
                        th scope="col" { (locale.t_of("desk-kind-name", view.kind(), &[])) }
                        th scope="col" { (locale.t("state")) }
                        th scope="col" { (locale.t("zone")) }
                        th scope="col" { (locale.t("features")) }
                        th scope="col" { (free_times) }
                        th scope="col" { span.vh { (locale.t("action")) } }
                    }
                }

                tbody {
                    @for (desk, cells) in desks {
                        @let state = view.state(desk, cells);
                        tr id=(desk.id) class={ "row " (state.name()) } {
                            th scope="row" { (desk.label) }
                            td {
                                span class={ "tag " (state.name()) } data-state {
                                    (view.state_label(state))
                                }
                                span.fine data-why { (remark(search, desk, cells)) }
                            }
                            td { (view.zone_name(desk.zone).unwrap_or("")) }
                            td { (traits(view.ctx, desk).join(", ")) }
                            td data-times=(free_times) { (view.free_times(cells)) }
                            td { (action_link(search, desk, state)) }
                        }
                    }
                }
            }
        }
    }
}

/// The words after a desk's state: its note, and why it cannot be booked.
pub(super) fn remark(search: &Search<'_>, desk: &Desk, cells: &[Cell]) -> String {
    let view = search.view();
    let note = view.note(desk, cells, view.state(desk, cells));
    let refusal = search.offers.refusal_at(desk).map(str::to_owned);
    note.into_iter().chain(refusal).collect::<Vec<_>>().join(" · ")
}

/// Books a desk, or joins its waitlist. A link for less than the chosen time names its own.
pub(super) fn action(search: &Search<'_>, desk: &Desk, state: DeskState) -> Option<Action> {
    let locale = &search.ctx.locale;
    let view = search.view();
    let details = &view.day.space.details;
    let chosen = view.chosen_for(desk)?;
    let is_move = search.moving.is_some();

    if let Some(offer) = search.offers.at(desk) {
        let word = if search.chosen == Some(TimeRange::from(offer.time)) {
            locale.t(if is_move { "move-here" } else { "book" })
        } else {
            let when = locale.span(offer.time, &details.time_zone);
            locale.t_with(if is_move { "card-move" } else { "card-book" }, &[("when", when.into())])
        };
        let link = view.sheet_link(desk, offer.time);
        return Some(Action { link, class: "button small", word });
    }

    if is_move || !matches!(state, DeskState::Taken | DeskState::Partly) {
        return None;
    }
    let [from, to] = [chosen.from, chosen.to].map(links::instant);
    let link = wait_link(&details.slug, &desk.id.to_string(), &from, &to);
    Some(Action { link, class: "wait", word: locale.t("wait-join") })
}

/// A row without an action has a hidden link, which the script can fill in.
fn action_link(search: &Search<'_>, desk: &Desk, state: DeskState) -> Html {
    let Some(Action { link, class, word }) = action(search, desk, state) else {
        return html! { a hidden {} };
    };
    html! { a class=(class) href=(link) aria-label={ (word) ", " (desk.label) } { (word) } }
}
