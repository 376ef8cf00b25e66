//! The form that stores language and theme in cookies. A member's emails follow the language.

use mesto_service::{Consistency, Failure, Write};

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

        // The pages change their language even while the cluster takes no writes.
        if let Err(failure) = switch_emails(&ctx, language).await {
            tracing::warn!(?failure, "the language of a member's emails was not stored");
        }
    }
    if let Some(theme) = Theme::parse(&form.text("theme")) {
        cookies.push(ctx.remember(THEME_COOKIE, theme.name()));
    }
    let back = form.text("back");
    Ok(redirect(links::own(&back).unwrap_or("/"), cookies))
}

/// Gives a member's emails the new language of the pages, unless the member has set them to another
/// language than the one that they were reading.
async fn switch_emails(ctx: &PageContext, language: Language) -> Result<(), Failure> {
    let Some(caller) = ctx.caller() else {
        return Ok(());
    };
    let service = ctx.service();

    // All preferences are written back, so those of a node that lags would undo a recent change.
    let mut preferences = service.preferences(caller, Consistency::Linearizable).await?.value;

    let of_emails = preferences.language.map(Language::from);
    let follows_pages = of_emails.is_none_or(|own| own == ctx.locale.language);
    if follows_pages && of_emails != Some(language) {
        preferences.language = Some(language.into());
        service.set_preferences(caller, &Write::unkeyed(&ctx.context), preferences).await?;
    }
    Ok(())
}
