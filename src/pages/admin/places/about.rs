//! The folds that every place has: what it is, and where it stands on the floor plan.

use maud::{Html, html};

use super::view::PlaceView;
use crate::{
    admin::editor::forms::{DETAILS, DeskFields, POSITION},
    shared::{alert::alert, draft::Draft},
    spaces::traits,
};

/// The fold of its name, kind, zone, capacity and amenities.
pub(super) fn details(view: &PlaceView<'_>, topic: &str) -> Html {
    let traits = traits(view.ctx, view.place);
    let saved =
        if traits.is_empty() { view.ctx.locale.t("place-no-amenities") } else { traits.join(", ") };

    let content = form(view, DETAILS, DeskFields::details);
    view.fold(DETAILS, topic, &html! { (saved) }, &content)
}

pub(super) fn position(view: &PlaceView<'_>) -> Html {
    let content = html! {
        p { a href=(view.hall_path()) { (view.ctx.locale.t("place-move")) } }
        (form(view, POSITION, DeskFields::position))
    };
    view.fold(POSITION, "editor-at", &html! { (view.hall.name) }, &content)
}

fn form<'a>(view: &PlaceView<'a>, fold: &str, show: fn(&DeskFields<'a>) -> Html) -> Html {
    let ctx = view.ctx;
    let draft = Draft::new(ctx, view.sent(fold));
    let fields = DeskFields::of_saved(ctx, draft, view.hall, view.place);

    html! {
        form.stack method="post" action={ (view.hall_path()) "/desks/" (view.place.id) "/edit" }
            data-send
        {
            (ctx.hidden_fields())
            (draft.version("version", view.hall.version))
            (alert(ctx, draft.problem()))
            (show(&fields))
            (view.buttons(&html! {}))
        }
    }
}
