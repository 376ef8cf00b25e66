//! The settings that have a page of their own, each with its state in words.

use maud::{Html, html};
use mesto_booking::model::Branding;
use mesto_service::{Consistency, Failure};

use crate::{
    admin::{context::AdminContext, rows},
    shared::locale::Locale,
};

/// Reads this node's own state, which the page's first read has brought up to date.
pub(super) async fn card(admin_ctx: &AdminContext) -> Result<Html, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let local = Consistency::LOCAL;
    let providers = service.providers(admin, local).await?.value;
    let branding = service.branding(admin, local).await?.value;
    let failed = service.mail_state(admin, local, None, 1).await?.value.failed;
    let devices = service.devices(admin, local).await?.value;

    let locale = &ctx.locale;
    let names: Vec<_> = providers.iter().map(|provider| provider.settings.name.as_str()).collect();
    let sso = if names.is_empty() { locale.t("state-not-set-up") } else { names.join(" · ") };
    let emails =
        locale.t(if service.has_mail_server() { "emails-state" } else { "state-not-set-up" });
    let failures = (!failed.items.is_empty()).then(|| locale.t("emails-some-failed"));
    let devices = locale.t_with("devices-state", &[("count", devices.len().into())]);

    Ok(html! {
        nav.card.setting-rows #other-settings aria-label=(locale.t("admin-settings")) {
            (rows::link("/admin/identity-providers", &locale.t("sso"), &sso, None))
            (rows::link("/admin/branding", &locale.t("branding"), &look(locale, &branding), None))
            (rows::link("/admin/letters", &locale.t("letters"), &emails, failures))
            (rows::link("/admin/devices", &locale.t("devices"), &devices, None))
            (rows::link("/admin/imports", &locale.t("imports"), &locale.t("imports-state"), None))
        }
    })
}

/// Such as "Example Works · your logo".
fn look(locale: &Locale, branding: &Branding) -> String {
    let mut parts = vec![branding.display_name().to_owned()];
    parts.extend(branding.logo.is_some().then(|| locale.t("branding-own-logo")));
    parts.extend(branding.accent.is_some().then(|| locale.t("branding-own-color")));
    parts.join(" · ")
}
