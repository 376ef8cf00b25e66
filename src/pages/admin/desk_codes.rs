//! A printable page of the check-in QR codes of a hall's desks.

use axum::extract::{Path, RawQuery};
use maud::{Markup, PreEscaped, html};
use mesto_api::bookings::wire::check_in::{DeskCodeBody, qr_svg};
use mesto_booking::model::spaces::layout::Desk;
use mesto_service::Consistency;

use super::{
    context::AdminContext,
    layout::{Section, page},
};
use crate::{
    PageResult,
    shared::{calls::read, context::PageContext},
};

/// The codes of the hall that the URL names, or else of the first hall.
pub(crate) async fn show(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let read = read(|consistency| service.exported_space(admin, consistency, &space)).await?;
    let whole = &read.indexed.value.sorted_by_name();

    let mut pairs = form_urlencoded::parse(query.as_deref().unwrap_or("").as_bytes());
    let wanted = pairs.find(|(name, _)| name == "hall").map(|(_, id)| id);
    let is_wanted = |id: String| wanted.as_deref() == Some(id.as_str());
    let named = whole.halls.iter().find(|(hall, _)| is_wanted(hall.id.to_string()));
    // A space that is new has no hall yet, and so no codes.
    let hall = named.or(whole.halls.iter().min_by_key(|(hall, _)| hall.id));
    let desks = hall.map_or(&[][..], |(_, desks)| desks);

    // The state that was just read is this node's own, so the codes of its desks are there too.
    let local = Consistency::LOCAL;
    let mut sheet = Vec::with_capacity(desks.len());
    for desk in desks.iter().filter(|desk| desk.active) {
        let (desk, code) = service.desk_code(admin, local, desk.id).await?.value;
        let path = DeskCodeBody::show(&desk, code).path;
        sheet.push((desk, qr_svg(&format!("{}{path}", ctx.origin()))));
    }

    let locale = &ctx.locale;
    let details = &whole.space.details;
    let title = locale.t("codes");
    let main = html! {
        div.page-head {
            h1 {
                (title) " "
                small { a href={ "/admin/spaces/" (details.slug) } { (details.name) } }
            }
            nav.tabs aria-label=(locale.t("halls")) {
                @for (other, _) in &whole.halls {
                    a href={ "/admin/spaces/" (details.slug) "/codes?hall=" (other.id) }
                        aria-current=[(hall.is_some_and(|(hall, _)| hall.id == other.id))
                            .then_some("true")]
                    {
                        (other.name)
                    }
                }
            }
        }

        p.hint { (locale.t("codes-why")) }
        @if sheet.is_empty() { (crate::shared::empty::no_desks(ctx, details.slug.as_str())) }
        ul.codes-sheet { @for (desk, picture) in &sheet { (card(ctx, desk, picture)) } }
    };

    Ok(page(ctx, Section::Codes, title, &main).at_index(read.indexed.index, read.stale).show(ctx))
}

fn card(ctx: &PageContext, desk: &Desk, picture: &str) -> Markup {
    let label = ctx.locale.t_with("codes-of", &[("desk", desk.label.to_string().into())]);
    html! {
        li {
            div role="img" aria-label=(label) { (PreEscaped(picture)) }
            strong { (desk.label) }
            span { (ctx.locale.t("codes-scan")) }
        }
    }
}
