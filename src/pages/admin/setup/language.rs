//! The language in which a new site is set up, which becomes the default language of its emails.

use mesto_booking::model::Language;
use mesto_service::use_cases::SettingsChange;
use mesto_service::{Failure, Write};

use crate::{
    admin::context::AdminContext,
    shared::calls::{read, with_retries},
};

/// Makes the page's language that of emails to people who have chosen none. Every step calls it
/// before it saves, because any step can be the first.
pub(in crate::admin) async fn adopt(admin_ctx: &AdminContext) -> Result<(), Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let settings = read(|consistency| service.settings(admin, consistency)).await?.indexed.value;
    let language = Language::from(ctx.locale.language);
    if settings.version > 0 || settings.language == language {
        return Ok(());
    }

    // The guide also adds to a site that is in use, whose members keep the language they know.
    let totals = read(|consistency| service.setup_totals(admin, consistency)).await?.indexed.value;
    if totals.spaces > 0 && totals.users > 1 {
        return Ok(());
    }

    let change = SettingsChange { language: Some(language), ..SettingsChange::default() };
    let unkeyed = Write::unkeyed(&ctx.context);
    with_retries(|| service.change_settings(admin, &unkeyed, change.clone())).await.map(drop)
}
