//! "Rooms and desks": the lists of a space's places, and the page of each.
//!
//! A place is a room, a desk or a parking space.

mod about;
mod floors;
mod list;
pub(super) mod place;
pub(super) mod price;
pub(super) mod room;
pub(super) mod tabs;
pub(super) mod view;

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_booking::values::DeskId;

use self::tabs::Tab;
use super::{
    blocks::outage,
    context::AdminContext,
    layout::{Section, page},
};
use crate::{
    PageResult,
    shared::{calls::read, context::PageContext, form::Form, links::encoded},
};

/// The most rows that a list shows outside a fold.
const MAX_UNFOLDED: usize = 10;

/// The path of a place's page.
pub(crate) fn path(space: &str, place: DeskId) -> String {
    format!("/admin/spaces/{}/places/{place}", encoded(space))
}

/// The path that the forms of a place are sent to, or below.
pub(super) fn action(place: DeskId) -> String {
    format!("/admin/desks/{place}")
}

/// The list of one kind of places, or of the floor plans.
pub(super) async fn show(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let found = read(|consistency| service.exported_space(admin, consistency, &space)).await?;
    let outages = outage::upcoming(&admin_ctx, &space).await?;

    let whole = &found.indexed.value.sorted_by_name();
    let query = Form::of_query(ctx, &query.unwrap_or_default());
    let tab = Tab::named(&query.text("tab"), whole);
    let (add, content) = match tab {
        Tab::Places(kind) => {
            let places = list::List { admin_ctx: &admin_ctx, whole, outages: &outages, kind };
            (places.add_button(), places.show(&query).await?)
        }
        _ => (floors::add_buttons(ctx, whole), floors::show(&admin_ctx, whole, &outages).await?),
    };

    let head = tabs::head(ctx, whole, tab, &add).await?;
    let main = html! { (head) (content) };
    Ok(page(ctx, Section::Places, ctx.locale.t("menu-places"), &main)
        .at_index(found.indexed.index, found.stale)
        .show(ctx))
}

/// Renders list items, of which all but the first few are folded away.
pub(super) fn short_list(ctx: &PageContext, items: &[Html]) -> Html {
    let (first, later) = items.split_at(items.len().min(MAX_UNFOLDED));
    html! {
        @if !first.is_empty() { ul.item-list { @for item in first { (item) } } }
        @if !later.is_empty() {
            details.later-items {
                summary { (ctx.locale.t_with("places-later", &[("count", later.len().into())])) }
                ul.item-list { @for item in later { (item) } }
            }
        }
    }
}
