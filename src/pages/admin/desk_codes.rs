//! A printable page of the check-in QR codes of a hall, or of selected places.

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_api::bookings::wire::check_in::{DeskCodeBody, qr_svg};
use mesto_booking::model::Desk;
use mesto_service::Consistency;

use super::{
    blocks::form::chosen_places,
    context::AdminContext,
    layout::{Section, page},
};
use crate::{
    PageResult,
    shared::{calls::read, context::PageContext, form::Form},
};

/// The codes of the places or the hall that the URL names, or else of the first hall.
pub(crate) async fn show(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let read = read(|consistency| service.exported_space(admin, consistency, &space)).await?;
    let whole = &read.indexed.value.sorted_by_name();

    let query = Form::of_query(ctx, &query.unwrap_or_default());
    let named = whole.halls.iter().find(|(hall, _)| hall.id.to_string() == query.text("hall"));
    let selected = chosen_places(&query);

    // A space that is new has no hall yet, and so no codes.
    let first = whole.halls.iter().min_by_key(|(hall, _)| hall.id);
    let hall = if selected.is_empty() { named.or(first) } else { None };
    let is_wanted = |desk: &&Desk| match hall {
        Some((hall, _)) => desk.hall == hall.id,
        None => selected.contains(desk.id.to_string().as_str()),
    };
    let all = whole.halls.iter().flat_map(|(_, desks)| desks);
    let desks: Vec<&Desk> = all.filter(is_wanted).collect();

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
                small { a href={ "/admin/spaces/" (details.slug) "/places" } { (details.name) } }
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
        @if desks.is_empty() { (crate::shared::empty::no_desks(ctx, details.slug.as_str())) }
        @if desks.iter().any(|desk| !desk.active) { p.fine { (locale.t("codes-only-in-service")) } }
        ul.codes-sheet { @for (desk, picture) in &sheet { (card(ctx, desk, picture)) } }
    };

    Ok(page(ctx, Section::Places, title, &main).at_index(read.indexed.index, read.stale).show(ctx))
}

fn card(ctx: &PageContext, desk: &Desk, picture: &str) -> Html {
    let label = ctx.locale.t_with("codes-of", &[("desk", desk.label.to_string().into())]);
    html! {
        li {
            div role="img" aria-label=(label) { (Html::from_already_escaped(picture.to_owned())) }
            strong { (desk.label) }
            span { (ctx.locale.t("codes-scan")) }
        }
    }
}
