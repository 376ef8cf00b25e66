//! Empty states: what a page without spaces, desks or bookings says.
//!
//! It also tells an administrator where to go.

use maud::{Html, html};

use super::{context::PageContext, links::with_query};

/// Renders a sentence and links to the actions that fill the page, each a path and a message. The
/// first link is the main one.
pub(crate) fn empty_state(ctx: &PageContext, message: &str, links: &[(&str, &str)]) -> Html {
    let locale = &ctx.locale;
    html! {
        section.empty {
            p.lead { (locale.t(message)) }
            @if !links.is_empty() {
                p.actions {
                    @for (number, (path, id)) in links.iter().enumerate() {
                        a.button.main[number == 0] href=(path) { (locale.t(id)) }
                    }
                }
            }
        }
    }
}

pub(crate) fn no_spaces(ctx: &PageContext) -> Html {
    if ctx.admin().is_ok() {
        let links = [("/admin/setup/space", "space-make")];
        empty_state(ctx, "empty-spaces", &links)
    } else {
        empty_state(ctx, "no-spaces", &[])
    }
}

pub(crate) fn no_desks(ctx: &PageContext, slug: &str) -> Html {
    if ctx.admin().is_ok() {
        let path = with_query("/admin/setup/halls", [("space", slug.to_owned())]);
        empty_state(ctx, "empty-desks", &[(&path, "empty-add-desks")])
    } else {
        empty_state(ctx, "empty-desks-member", &[])
    }
}
