//! The offline page, which the service worker stores and shows when there is no network.

use maud::html;

use super::{
    context::PageContext,
    layout::{NavItem, Page},
};
use crate::PageResult;

pub(crate) async fn show(ctx: PageContext) -> PageResult {
    let locale = &ctx.locale;
    // This page substitutes for others, so it is never a return target.
    ctx.set_return_page("/");
    let main = html! {
        section.trouble data-offline {
            h1 { (locale.t("offline-title")) }
            p.lead { (locale.t("offline-why")) }
            div.actions { a.button.main href="" { (locale.t("again")) } }
        }
    };
    Ok(Page::new(locale.t("offline-title"), NavItem::Elsewhere, main).show(&ctx))
}
