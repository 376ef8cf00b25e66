//! The rows of a page of settings. Each says what is saved, and opens a form or another page.

use maud::{Html, html};

use crate::shared::{context::PageContext, layout::icon, links};

/// The query parameter that names the fold to open.
const OPEN: &str = "open";

/// A row that unfolds.
pub(super) struct Fold<'a> {
    pub(super) id: &'a str,
    /// Of the folds that share a group, a browser keeps only one open.
    pub(super) group: Option<&'a str>,
    pub(super) topic: String,
    /// The saved state, in words.
    pub(super) state: Html,
    pub(super) is_open: bool,
}

impl Fold<'_> {
    pub(super) fn show(self, content: &Html) -> Html {
        html! {
            details.fold-row id=(self.id) name=[self.group] open[self.is_open] {
                summary {
                    span.topic { (self.topic) }
                    span.what { span.user-text { (self.state) } }
                    (icon("down"))
                }
                div.fold-content { (content) }
            }
        }
    }
}

/// A row that leads to a page. `warning` is for a state that needs attention.
pub(super) fn link(path: &str, topic: &str, state: &str, warning: Option<String>) -> Html {
    html! {
        a.link-row href=(path) {
            span.topic { (topic) }
            span.what.user-text { (state) }
            @if let Some(warning) = warning { span.tag.waiting { (warning) } }
            (icon("right"))
        }
    }
}

/// The address of a page with one of its folds open.
pub(super) fn opened(path: &str, id: &str) -> String {
    format!("{}#{id}", with_opened(path, id))
}

/// As [`opened`], without scrolling to it.
pub(super) fn with_opened(path: &str, id: &str) -> String {
    links::replacing(path, OPEN, Some(id))
}

/// The id of the fold that an address asks to open.
pub(super) fn opened_in(path: &str) -> Option<String> {
    let (_, query) = path.split_once('?')?;
    links::parameter(query, OPEN).filter(|id| id.bytes().all(|byte| byte.is_ascii_graphic()))
}

/// Whether the page's address asks to open this fold.
pub(super) fn is_opened(ctx: &PageContext, id: &str) -> bool {
    opened_in(&ctx.locale.here).is_some_and(|wanted| wanted == id)
}

/// A button that unfolds the form of a new item, so that the list of saved ones reads first.
pub(super) fn add(ctx: &PageContext, label: &str, is_open: bool, form: &Html) -> Html {
    html! {
        details.new-item #new open[is_open || is_opened(ctx, "new")] {
            summary.button { (icon("plus")) (label) }
            (form)
        }
    }
}

/// A button that unfolds a menu.
pub(super) fn menu(button: &Html, is_main: bool, items: &Html) -> Html {
    html! {
        details.link-menu data-popup {
            summary.button.small.main[is_main] { (button) (icon("down")) }
            div.popup { (items) }
        }
    }
}

/// The menu beside a heading, with the rarer actions.
pub(super) fn more(ctx: &PageContext, items: &Html) -> Html {
    menu(&html! { (ctx.locale.t("head-more")) }, false, items)
}

/// The items of a menu, each a path and its text.
pub(super) fn menu_links(links: &[(String, String)]) -> Html {
    html! { @for (path, text) in links { a.user-text href=(path) { (text) } } }
}
