//! The first page of "Rooms and desks": the halls and rooms of a space, and what is archived.

use axum::extract::Path;
use maud::{Markup, html};
use mesto_booking::model::spaces::layout::DeskKind;
use mesto_service::shared::collation::sorted_by_floor;
use mesto_service::use_cases::exports::ExportKind;
use mesto_service::use_cases::spaces::layout::WholeSpace;

use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        imports,
        layout::{Section, page, space_tabs},
        removal,
    },
    shared::{
        calls::{all_spaces, read},
        context::PageContext,
    },
};

pub(in crate::admin) async fn show(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let found = read(|consistency| service.exported_space(admin, consistency, &space)).await?;
    let archived = read(|consistency| service.archived_parts(admin, consistency, &space)).await?;
    let spaces = all_spaces(ctx).await?.indexed.value;

    let whole = &found.indexed.value;
    let title = ctx.locale.t("menu-places");
    let main = html! {
        div.page-head {
            h1 { (title) " " small { (whole.space.details.name) } }
            (space_tabs(ctx, &spaces, whole.space.id, |slug| format!("/admin/spaces/{slug}/places")))
        }
        (halls(ctx, whole))
        (removal::archived_parts(ctx, whole, &archived.indexed.value))
    };

    Ok(page(ctx, Section::Places, title, &main)
        .at_index(found.indexed.index, found.stale)
        .show(ctx))
}

/// Renders a space's halls and rooms, and the links that add more.
fn halls(ctx: &PageContext, whole: &WholeSpace) -> Markup {
    let locale = &ctx.locale;
    let slug = &whole.space.details.slug;
    let rooms: Vec<_> = whole
        .halls
        .iter()
        .flat_map(|(_, desks)| desks)
        .filter(|desk| desk.kind() == DeskKind::Room && !desk.is_archived())
        .collect();

    html! {
        div.cards.spaces {
            @for (hall, desks) in sorted_by_floor(&whole.halls, |(hall, _)| hall.name.as_str()) {
                a.card.link href={ "/admin/spaces/" (slug) "/halls/" (hall.id) } {
                    h2 { (hall.name) }
                    p { (locale.t_with("hall-counts", &[("desks", desks.len().into())])) }
                    p.fine { (locale.t("hall-edit")) }
                }
            }
            a.card.link.add href={ "/admin/spaces/" (slug) "/new-hall" } {
                h2 { "+ " (locale.t("hall-new")) }
                p.fine { (locale.t("hall-new-why")) }
            }
            a.card.link.add href={ "/admin/setup/halls?space=" (slug) } {
                h2 { "+ " (locale.t("hall-from-count")) }
                p.fine { (locale.t("hall-from-count-why")) }
            }
        }

        @if !rooms.is_empty() {
            p.links {
                (locale.t("membership-rooms")) ":"
                @for room in rooms {
                    a.user-text href=(crate::rooms::path(room.id)) { (room.label) }
                }
            }
        }

        (imports::file_links(ctx, ExportKind::Desks, &[("space", slug.to_string())]))
    }
}
