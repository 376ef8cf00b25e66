//! The offline page, which the service worker stores and shows when there is no network.

use maud::html;

use super::{
    context::PageContext,
    layout::{Page, Place},
};
use crate::Shown;

pub(crate) async fn show(ctx: PageContext) -> Shown {
    let locale = &ctx.locale;
    // It stands in for others, and nobody means to come back to it.
    ctx.came_from("/");
    let main = html! {
        section.trouble data-offline {
            h1 { (locale.say("offline-title")) }
            p.lead { (locale.say("offline-why")) }
            div.actions { a.button.main href="" { (locale.say("again")) } }
        }
    };
    Ok(Page::new(locale.say("offline-title"), Place::Elsewhere, main).show(&ctx))
}
