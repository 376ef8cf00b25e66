//! Parts of a dense table: headings that sort, and the links to other pages.

use maud::{Html, html};

use super::{context::PageContext, links};

/// The order of a table: the parameter `sort` names a column, with `-` in front for descending
/// order.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Sorting<'a> {
    /// The table's URL, without its position.
    pub(crate) url: &'a str,
    pub(crate) column: &'a str,
    pub(crate) descending: bool,
}

impl Sorting<'_> {
    pub(crate) fn heading(self, column: &str, label: &str) -> Html {
        let is_current = column == self.column;
        let order = is_current.then_some(if self.descending { "descending" } else { "ascending" });
        let next =
            if is_current && !self.descending { format!("-{column}") } else { column.to_owned() };
        html! {
            th scope="col" aria-sort=[order] {
                a href=(links::replacing(self.url, "sort", Some(&next))) { (label) }
            }
        }
    }
}

/// "51–100 of 300", with links that set the parameter `offset` of `url`.
pub(crate) fn pager(
    ctx: &PageContext,
    url: &str,
    offset: usize,
    size: usize,
    total: usize,
) -> Html {
    let locale = &ctx.locale;
    let end = offset.saturating_add(size).min(total);
    let link = |offset: usize| links::replacing(url, "offset", Some(&offset.to_string()));
    let range =
        [("first", (offset + 1).min(end).into()), ("last", end.into()), ("total", total.into())];

    html! {
        p.pager {
            span { (locale.t_with("table-range", &range)) }
            @if offset > 0 {
                a.button.small rel="prev" href=(link(offset.min(total).saturating_sub(size))) {
                    (locale.t("table-previous"))
                }
            }
            @if end < total {
                a.button.small rel="next" href=(link(end)) { (locale.t("table-next")) }
            }
        }
    }
}
