//! The setup step for the name and the logo.

use maud::html;
use mesto_api::problem::Problem;
use mesto_booking::model::BrandingChange;
use mesto_booking::values::Change;
use mesto_service::Failure;
use mesto_service::shared::{IMAGE_FILE_BYTES, text};

use super::{SetupStep, language, page};
use crate::{
    PageResult,
    admin::context::AdminContext,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        field::Field,
        form::Form,
        layout::redirect,
        upload::Upload,
    },
};

/// The picture formats that a file dialog offers.
pub(super) const IMAGE_TYPES: &str = "image/png,image/jpeg,image/webp";

/// The name in the branding, if one is set.
pub(super) async fn name(admin_ctx: &AdminContext) -> Result<Option<String>, Failure> {
    let service = admin_ctx.ctx.service();
    let branding = read(|consistency| service.branding(&admin_ctx.admin, consistency)).await?;
    Ok(branding.indexed.value.name.map(String::from))
}

pub(crate) async fn show(admin_ctx: AdminContext) -> PageResult {
    step_page(&admin_ctx, None).await
}

async fn step_page(admin_ctx: &AdminContext, sent: Option<(&Form, &Problem)>) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let name = match sent {
        Some((form, _)) => form.text("name"),
        None => name(admin_ctx).await?.unwrap_or_default(),
    };

    let name_field = Field::text("name", locale.t("setup-brand-name"))
        .attribute("autocomplete", "organization")
        .flag("autofocus", name.is_empty() && sent.is_none())
        .value(name);
    let logo = Field::input("file", "logo", locale.t("setup-brand-logo"))
        .attribute("accept", IMAGE_TYPES)
        .hint(locale.t("setup-image-hint"));

    let main = html! {
        p.lead { (locale.t("setup-brand-why")) }
        form.card.stack method="post" action=(SetupStep::Brand.link(""))
            enctype="multipart/form-data"
        {
            (ctx.hidden_fields())
            (alert(ctx, problem))
            (name_field.show(ctx, problem))
            (logo.show(ctx, problem))
            p.hint {
                a href="/admin/branding" target="_blank" { (locale.t("setup-brand-colour")) }
            }
            button.main { (locale.t("setup-save")) }
        }
        (SetupStep::Brand.skip_link(ctx, ""))
    };

    let page = page(admin_ctx, SetupStep::Brand, "", locale.t("setup-brand"), &main).await?;
    Ok(page.status_of(problem).show(ctx))
}

pub(crate) async fn save(admin_ctx: AdminContext, upload: Upload<IMAGE_FILE_BYTES>) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let form = &upload.form;
    let saved = async {
        let name = form
            .optional("name")
            .map(|name| text::parse(&name))
            .transpose()
            .map_err(|error| Failure::Fields(vec![error.at("/name")]))?;
        let change = BrandingChange {
            name: Change::to(name),
            logo: Change::set_or_keep(upload.file("logo").map(|file| file.bytes.clone())),
            ..BrandingChange::default()
        };

        language::adopt(&admin_ctx).await?;
        let call = || ctx.service().change_branding(admin, form.write(), change.clone());
        with_retries(call).await
    };

    match Box::pin(saved).await {
        Ok(_) => Ok(redirect(&SetupStep::Brand.next_link(""), Vec::new())),
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            step_page(&admin_ctx, Some((form, &problem))).await
        }
    }
}
