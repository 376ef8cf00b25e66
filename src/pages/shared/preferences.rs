//! The form that stores language and theme in cookies.

use super::{
    context::PageContext,
    form::Form,
    layout::redirect,
    links,
    locale::{LANGUAGE_COOKIE, Language, THEME_COOKIE, Theme},
};
use crate::PageResult;

/// Remembers a choice and goes back.
pub(crate) async fn choose(ctx: PageContext, form: Form) -> PageResult {
    let mut cookies = Vec::new();
    if let Some(language) = Language::parse(&form.text("language")) {
        cookies.push(ctx.remember(LANGUAGE_COOKIE, language.tag()));
    }
    if let Some(theme) = Theme::parse(&form.text("theme")) {
        cookies.push(ctx.remember(THEME_COOKIE, theme.name()));
    }
    let back = form.text("back");
    Ok(redirect(links::own(&back).unwrap_or("/"), cookies))
}
