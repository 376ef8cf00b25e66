//! The table view of a hall's desks, for those who would rather read, and for screen readers.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `plan.js`.

use maud::{Markup, html};
use mesto_booking::spaces::layout::Desk;
use mesto_service::spaces::day::Cell;

use super::{DayView, DeskState, traits};
use crate::{bookings::waitlist::wait_link, shared::links};

pub(super) fn show(view: &DayView<'_>) -> Markup {
    let locale = &view.ctx.locale;
    let caption = view.chosen.map(|chosen| chosen.dated(locale, view.day)).unwrap_or_default();
    let wait = view.params.moving.is_none().then(|| locale.t("wait-join"));

    let mut desks: Vec<_> = view.desks().filter(|(desk, _)| view.fits(desk)).collect();
    desks.sort_by_cached_key(|(desk, cells)| match view.state(desk, cells) {
        DeskState::Mine | DeskState::Present => 0,
        DeskState::Free => 1,
        DeskState::Partly => 2,
        _ => 3,
    });

    html! {
        div.scroll {
            table.desks data-book=(locale.t(verb(view))) data-part=(locale.t("book-part"))
                data-wait=[wait]
            {
                caption { (caption) }
                thead {
                    tr {
                        th scope="col" { (locale.t_of("desk-kind-name", view.kind(), &[])) }
                        th scope="col" { (locale.t("state")) }
                        th scope="col" { (locale.t("zone")) }
                        th scope="col" { (locale.t("features")) }
                        th scope="col" { (locale.t("free-times")) }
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
                                span.fine data-why { (view.note(desk, state).unwrap_or_default()) }
                            }
                            td { (view.zone_name(desk.zone).unwrap_or("")) }
                            td { (traits(view.ctx, desk).join(", ")) }
                            td data-times { (view.free_times(cells)) }
                            td { (action_link(view, desk, cells)) }
                        }
                    }
                }
            }
        }
    }
}

/// The id of the message on a link that takes a desk.
fn verb(view: &DayView<'_>) -> &'static str {
    match view.params.moving {
        Some(_) => "move-here",
        None => "book",
    }
}

/// The link that books a desk, books its free part, or joins the waitlist. It is rendered hidden
/// when there is none, so that the script that keeps the table live can fill it in.
fn action_link(view: &DayView<'_>, desk: &Desk, cells: &[Cell]) -> Markup {
    let state = view.state(desk, cells);
    let (link, class, word) = match (view.book_link(desk, cells), view.chosen_for(desk)) {
        (Some(link), _) if state == DeskState::Partly => (Some(link), "button small", "book-part"),
        (Some(link), _) => (Some(link), "button small", verb(view)),
        (None, Some(time)) if state == DeskState::Taken && view.params.moving.is_none() => {
            let [from, to] = [time.from, time.to].map(links::instant);
            let slug = &view.day.space.details.slug;
            let link = wait_link(slug, &desk.id.to_string(), &from, &to);
            (Some(link), "wait", "wait-join")
        }
        _ => return html! { a hidden {} },
    };

    let word = view.ctx.locale.t(word);
    html! { a class=(class) href=[link] aria-label={ (word) ", " (desk.label) } { (word) } }
}
