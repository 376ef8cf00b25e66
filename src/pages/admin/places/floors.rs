//! The list of a space's floor plans, and what is archived.

use maud::{Html, html};
use mesto_booking::model::{Desk, DeskKind, Hall};
use mesto_service::Failure;
use mesto_service::shared::collation::sorted_by_floor;
use mesto_service::use_cases::{ExportKind, WholeSpace};

use crate::{
    admin::{
        blocks::{floor, outage::Outage},
        context::AdminContext,
        imports, removal,
    },
    shared::{calls::read, context::PageContext, layout::icon},
};

pub(super) fn add_buttons(ctx: &PageContext, whole: &WholeSpace) -> Html {
    let slug = &whole.space.details.slug;
    html! {
        a.button.small href={ "/admin/setup/halls?space=" (slug) } {
            (ctx.locale.t("hall-from-count"))
        }
        a.button.small.main href={ "/admin/spaces/" (slug) "/new-hall" } {
            (icon("plus")) (ctx.locale.t("hall-new"))
        }
    }
}

pub(super) async fn show(
    admin_ctx: &AdminContext,
    whole: &WholeSpace,
    outages: &[Outage],
) -> Result<Html, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let slug = whole.space.details.slug.as_str();
    let archived =
        read(|consistency| ctx.service().archived_parts(admin, consistency, slug)).await?;
    let halls = sorted_by_floor(&whole.halls, |(hall, _)| hall.name.as_str());

    Ok(html! {
        @if whole.halls.is_empty() {
            p.lead { (ctx.locale.t("places-no-floors")) }
        } @else {
            ul.card.item-list #floors {
                @for (hall, desks) in halls {
                    (row(ctx, whole, hall, desks, outages))
                }
            }
        }

        (imports::file_links(ctx, ExportKind::Desks, &[("space", slug.to_owned())]))
        (removal::archived_parts(ctx, whole, &archived.indexed.value))
    })
}

fn row(
    ctx: &PageContext,
    whole: &WholeSpace,
    hall: &Hall,
    places: &[Desk],
    outages: &[Outage],
) -> Html {
    let locale = &ctx.locale;
    let space = format!("/admin/spaces/{}", whole.space.details.slug);
    let outage = outages.iter().find(|outage| outage.is_of_hall(hall.id));

    let count_of = |kind: DeskKind| {
        let count = places.iter().filter(|place| place.kind() == kind).count();
        (count > 0).then(|| format!("{}: {count}", locale.t_of("desk-kinds", kind, &[])))
    };
    let counts: Vec<String> = DeskKind::ALL.into_iter().filter_map(count_of).collect();

    let button = |page: &str, message: &str| {
        html! {
            a.button.small href={ (space) "/" (page) "?hall=" (hall.id) }
                aria-label={ (locale.t(message)) ": " (hall.name) }
            {
                (locale.t(message))
            }
        }
    };

    html! {
        li {
            div {
                a.user-text href={ (space) "/halls/" (hall.id) } title=(locale.t("hall-edit")) {
                    (hall.name)
                }
                @if let Some(outage) = outage { " " (outage.tag(ctx, whole)) }
                p.fine { (counts.join(" · ")) }
            }
            @if !places.is_empty() {
                div.buttons {
                    @if let Some(outage) = outage { (outage.lift_button(ctx, whole)) }
                    @if floor::is_offered(ctx) { (button("blocks", "desk-switch-off")) }
                    (button("codes", "places-print"))
                }
            }
        }
    }
}
