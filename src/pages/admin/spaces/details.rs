//! The Details tab of a space: its name, address, time zone, and who can see it.

use maud::{Html, html};
use mesto_api::{
    problem::Code,
    spaces::wire::{SpaceBody, VisibilityBody},
};
use mesto_booking::values::gate;

use super::{arrival, tabs::SpaceView};
use crate::shared::field::Field;

pub(super) const PART: &str = "details";

pub(super) fn card(view: &SpaceView<'_>, instructions: &str) -> Html {
    let space = &view.whole.space;
    html! {
        section.card.space-part { (view.form(PART, &fields(view))) }
        (arrival::card(view, instructions))
        @if !space.is_archived() {
            p.actions {
                a.button href={ "/admin/spaces/" (space.details.slug) "/remove" } {
                    (view.ctx.locale.t("remove-space"))
                }
            }
        }
    }
}

fn fields(view: &SpaceView<'_>) -> Html {
    let ctx = view.ctx;
    let locale = &ctx.locale;
    let draft = view.draft(PART);
    let summary = SpaceBody::show(view.whole).summary;

    let name = Field::text("name", locale.t("place-name"));
    let address = Field::text("address", locale.t("space-address"));
    let slug = Field::text("slug", locale.t("space-slug"))
        .hint(locale.t("space-slug-hint"))
        .refused_as(Code::SlugTaken);
    let time_zone = Field::text("time_zone", locale.t("space-time-zone"))
        .hint(locale.t("space-time-zone-hint"));
    let slot = Field::input("number", "slot_minutes", locale.t("space-slot"))
        .hint(locale.t("space-slot-hint"));

    let visibility = match summary.visibility {
        VisibilityBody::Public => "public",
        VisibilityBody::Members => "members",
    };
    let audiences = [("members", "space-members-only"), ("public", "space-public")]
        .map(|(value, id)| (value.to_owned(), locale.t(id)));

    html! {
        (draft.checkbox("open", locale.t("space-takes-bookings"), summary.open))

        div.columns {
            (draft.field(name, &summary.name))
            @if ctx.service().is_enabled(gate::HAS_SPACE_ADDRESSES) {
                (draft.field(address, summary.address.as_deref().unwrap_or_default()))
            }
            (draft.field(slug, &summary.slug))
            (draft.field(time_zone, &summary.time_zone))
            (draft.field(slot, &summary.slot_minutes.to_string()))
            (draft.choice("visibility", &locale.t("space-visibility"), audiences, visibility))
        }

        button.main { (locale.t("save")) }
    }
}
