//! The list of spaces, with the form that creates one. The pages of one space are its modules.

mod arrival;
pub(super) mod change;
mod closures;
mod details;
pub(super) mod earlier_form;
pub(super) mod first;
pub(super) mod holiday_file;
mod holidays;
mod hours;
pub(super) mod new;
mod outside_hours;
pub(super) mod rule_editor;
mod rule_list;
pub(super) mod rules;
pub(super) mod tabs;
mod time_zone;
mod typed_hours;
pub(super) mod zone;

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::values::SpaceId;
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::use_cases::SpaceCounts;

use super::{
    context::AdminContext,
    layout::{Section, page},
};
use crate::{
    PageResult,
    shared::{
        alert::alert,
        calls::read,
        context::PageContext,
        form::Form,
        layout::redirect,
        links::{parameter, with_query},
    },
};

const PAGE: usize = 100;

/// All spaces, and the form of a new one.
pub(crate) async fn list(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let after = parameter(query.as_deref().unwrap_or(""), "after").and_then(|id| id.parse().ok());
    list_page(&admin_ctx, after, None).await
}

async fn list_page(
    admin_ctx: &AdminContext,

    after: Option<SpaceId>,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let read = read(|consistency| service.counted_spaces(admin, consistency, after, PAGE)).await?;

    let locale = &ctx.locale;
    let spaces =
        sorted_by_name(&read.indexed.value.items, |counts| counts.space.details.name.as_str());
    let problem = sent.map(|(_, problem)| problem);
    let suggested = new::Suggested {
        name: "",
        time_zone: spaces.first().map(|counts| counts.space.details.time_zone.as_str()),
    };

    let main = html! {
        div.page-head {
            h1 { (locale.t("admin-spaces")) }
            a.button.small href="/admin/setup" { (locale.t("setup-guide")) }
        }

        div.cards.spaces { @for counts in &spaces { (card(ctx, counts)) } }
        @if let Some(next) = read.indexed.value.next {
            p.actions {
                a.button href=(with_query("/admin/spaces", [("after", next.to_string())])) {
                    (locale.t("more"))
                }
            }
        }

        details.card.new open[spaces.is_empty() || sent.is_some()] {
            summary { (locale.t("space-new")) }
            (alert(ctx, problem))
            form.stack method="post" action="/admin/spaces" data-send {
                (new::fields(ctx, &suggested, sent))
                button.main { (locale.t("space-make")) }
            }
        }
    };

    Ok(page(ctx, Section::Spaces, locale.t("admin-spaces"), &main)
        .scripts(&["new-space.js"])
        .as_of(&read)
        .status_of(problem)
        .show(ctx))
}

fn card(ctx: &PageContext, counts: &SpaceCounts) -> Html {
    let locale = &ctx.locale;
    let details = &counts.space.details;
    let arguments = [("halls", counts.halls.into()), ("desks", counts.desks.into())];
    html! {
        a.card.link href={ "/admin/spaces/" (details.slug) } {
            h2 { (details.name) }
            p { (locale.t_with("space-counts", &arguments)) }
            p.fine { (details.time_zone) }
            p {
                @if counts.space.is_archived() {
                    span.tag { (locale.t("space-archived")) }
                }
                @else {
                    span.tag.free[details.open] {
                        (locale.t(if details.open { "space-open" } else { "space-shut" }))
                    }
                }
                @if counts.space.is_private() { " " span.tag { (locale.t("space-members-only")) } }
            }
        }
    }
}

/// Creates a space, and opens the editor for its first hall.
pub(crate) async fn create(admin_ctx: AdminContext, form: Form) -> PageResult {
    match new::create(&admin_ctx, &form).await {
        Ok(slug) => Ok(redirect(&format!("/admin/spaces/{slug}/new-hall"), Vec::new())),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            list_page(&admin_ctx, None, Some((&form, &problem))).await
        }
    }
}
