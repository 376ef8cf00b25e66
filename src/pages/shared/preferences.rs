//! Language and colours, remembered in the browser.

use super::{
    form::Form,
    layout::go,
    links,
    locale::{LANGUAGE_COOKIE, Language, THEME_COOKIE, Theme},
    session::Guest,
};
use crate::Shown;

/// Remembers a choice and goes back.
pub(crate) async fn choose(guest: Guest, form: Form) -> Shown {
    let mut cookies = Vec::new();
    if let Some(language) = Language::parse(&form.text("language")) {
        cookies.push(guest.remember(LANGUAGE_COOKIE, language.tag()));
    }
    if let Some(theme) = Theme::parse(&form.text("theme")) {
        cookies.push(guest.remember(THEME_COOKIE, theme.name()));
    }
    let back = form.text("back");
    Ok(go(links::own(&back).unwrap_or("/"), cookies))
}
