//! The branding page: name, accent colour and logo. `hall_image.rs` uploads the picture of a hall.

pub(super) mod hall_image;

use maud::{Html, html};
use mesto_api::{branding::wire::BrandingDocument, problem::Problem};
use mesto_booking::model::{Branding, BrandingChange};
use mesto_booking::values::Change;
use mesto_service::shared::{IMAGE_FILE_BYTES, MAX_IMAGE_MEGAPIXELS};

use super::{
    context::AdminContext,
    done,
    layout::{Section, page},
};
use crate::{
    PageResult,
    branding::logo_url,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        draft::Draft,
        field::Field,
        form::Form,
        locale::Locale,
        upload::Upload,
    },
};

/// `--brand` of the style sheet. A colour input cannot be empty, so this value means no accent.
const DEFAULT_ACCENT: &str = "#0d6854";
/// The `accept` attribute of an input for images. With it, an iPhone converts its HEIC photos to
/// JPEG.
const IMAGE_TYPES: &str = "image/png,image/jpeg,image/webp";

pub(crate) async fn show(admin_ctx: AdminContext) -> PageResult {
    branding_page(&admin_ctx, None).await
}

async fn branding_page(admin_ctx: &AdminContext, sent: Option<(&Form, &Problem)>) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let read = read(|consistency| ctx.service().branding(admin, consistency)).await?;

    let title = ctx.locale.t("branding");
    let main = html! {
        div.page-head { h1 { (title) } }
        (branding_form(ctx, &read.indexed.value, sent))
    };

    let problem = sent.map(|(_, problem)| problem);
    Ok(page(ctx, Section::Settings, title, &main).as_of(&read).status_of(problem).show(ctx))
}

fn branding_form(ctx: &PageContext, current: &Branding, sent: Option<(&Form, &Problem)>) -> Html {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);
    let problem = sent.map(|(_, problem)| problem);

    let remove = |name: &str, label: &str| {
        let is_ticked = sent.is_some_and(|(form, _)| form.optional(name).is_some());
        Field::checkbox(name, locale.t(label), is_ticked).show(ctx, problem)
    };

    let name_field =
        Field::text("name", locale.t("branding-name")).hint(locale.t("branding-name-hint"));
    let accent_field = Field::input("color", "accent_color", locale.t("branding-accent"))
        .hint(locale.t("branding-accent-hint"));
    let name = current.name.as_ref().map_or("", |name| name.as_str());
    let accent = current.accent.map_or(DEFAULT_ACCENT.to_owned(), |accent| accent.to_string());

    html! {
        form.card.stack.settings method="post" action="/admin/branding"
            enctype="multipart/form-data"
        {
            (ctx.hidden_fields())
            (draft.version("version", current.version))
            (alert(ctx, problem))

            (draft.field(name_field, name))
            (draft.field(accent_field, &accent))
            @if current.accent.is_some() { (remove("reset_accent", "branding-accent-reset")) }

            (image_field(locale, "logo", "branding-logo").show(ctx, problem))
            @if let Some(logo) = current.logo {
                img.logo.large src=(logo_url(logo)) alt=(locale.t("branding-logo"));
                (remove("remove_logo", "branding-logo-remove"))
            }

            button.main { (locale.t("save")) }
        }
    }
}

/// A field for an image file, with the limits. `label` is the id of a message.
pub(super) fn image_field(locale: &Locale, name: &str, label: &str) -> Field {
    Field::input("file", name, locale.t(label))
        .attribute("accept", IMAGE_TYPES)
        .hint(image_limits(locale))
}

fn image_limits(locale: &Locale) -> String {
    let limits =
        [("size", (IMAGE_FILE_BYTES >> 20).into()), ("pixels", MAX_IMAGE_MEGAPIXELS.into())];
    locale.t_with("image-limits", &limits)
}

pub(crate) async fn change(
    admin_ctx: AdminContext,
    upload: Upload<IMAGE_FILE_BYTES>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let form = &upload.form;

    let is_reset = form.optional("reset_accent").is_some();
    let accent = form.optional("accent_color");
    let document = BrandingDocument {
        name: form.optional("name"),
        accent_color: accent.filter(|accent| !is_reset && accent != DEFAULT_ACCENT),
        logo: Change::Keep,
    };

    let logo = match upload.file("logo") {
        Some(file) => Change::Set(file.bytes.clone()),
        None if form.optional("remove_logo").is_some() => Change::Clear,
        None => Change::Keep,
    };

    let changed = async {
        let change = document.parse(form.text("version").parse().ok())?;
        let change = BrandingChange { logo, ..change };
        let call = || ctx.service().change_branding(admin, form.write(), change.clone());
        with_retries(call).await
    };

    match changed.await {
        Ok(_) => Ok(done(ctx, "saved").at(ctx, "/admin/branding", "")),
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            branding_page(&admin_ctx, Some((form, &problem))).await
        }
    }
}
