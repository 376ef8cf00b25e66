//! A page that is opened from Month's end links back to that month, and its form returns there.

use axum::response::Response;
use maud::{Html, html};

use super::PATH;
use crate::admin::{rows, setup};
use crate::shared::{context::PageContext, flash::Flash, layout::icon, links};

/// The query parameter with the address of Month's end.
const BACK: &str = "back";

/// The address of a page that leads back to `month_page`.
pub(super) fn via(page: &str, month_page: &str) -> String {
    match page.split_once('#') {
        Some((page, anchor)) => format!("{}#{anchor}", via(page, month_page)),
        None => links::replacing(page, BACK, Some(month_page)),
    }
}

/// The address of Month's end, if this page or the page of its form was opened from there.
pub(super) fn month_page(ctx: &PageContext) -> Option<String> {
    let (_, query) = ctx.back().split_once('?')?;
    links::parameter(query, BACK).filter(|page| is_month_page(page))
}

fn is_month_page(page: &str) -> bool {
    links::own(page).is_some_and(|page| page.split('?').next() == Some(PATH))
}

/// The address of a page that leads back to where this one does.
pub(super) fn kept(ctx: &PageContext, page: &str) -> String {
    month_page(ctx).map_or_else(|| page.to_owned(), |month_page| via(page, &month_page))
}

pub(in crate::admin) fn link(ctx: &PageContext) -> Option<Html> {
    let page = month_page(ctx)?;
    let anchor = rows::opened_in(&page).map_or_default(|id| format!("#{id}"));
    Some(
        html! { a.to-list href={ (page) (anchor) } { (icon("left")) (ctx.locale.t("statement")) } },
    )
}

/// Shows a message at Month's end if the form is there or was opened from there, in the setup guide
/// if the form is there, and else on `page`.
pub(in crate::admin) fn or_at(flash: Flash, ctx: &PageContext, page: &str) -> Response {
    let own_page = Some(ctx.back().to_owned())
        .filter(|page| is_month_page(page) || page.starts_with(setup::PATH));
    match month_page(ctx).or(own_page) {
        Some(page) => flash.at(ctx, &page, &rows::opened_in(&page).unwrap_or_default()),
        None => flash.at(ctx, page, ""),
    }
}
