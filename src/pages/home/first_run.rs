//! The first page of a cluster without an administrator.
//!
//! It only explains: an invitation from the operator makes the first one.

use axum::{body::Body, http::Response};
use maud::html;

use crate::shared::{
    context::PageContext,
    layout::{NavItem, Page},
};

pub(super) fn show(ctx: &PageContext) -> Response<Body> {
    let locale = &ctx.locale;
    let main = html! {
        section.narrow.first-run {
            h1 { (locale.t("first-run")) }
            p.lead { (locale.t("first-run-why")) }
            h2 { (locale.t("first-run-link")) }
            p { (locale.t("first-run-link-why")) }
            h2 { (locale.t("first-run-lost")) }
            p { (locale.t("first-run-lost-why")) }
            p.command { code { "mesto admin invite you@example.com" } }
            p.fine { (locale.t("first-run-member")) }
        }
    };
    Page::new(locale.t("first-run"), NavItem::Elsewhere, main).show(ctx)
}
