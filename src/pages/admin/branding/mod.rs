//! The branding page: name, accent colour and logo. `hall_image.rs` uploads the picture of a hall.

pub(super) mod hall_image;

use axum::extract::RawQuery;
use maud::{Markup, html};
use mesto_api::{branding::wire::BrandingDocument, problem::Problem};
use mesto_booking::branding::{Branding, BrandingChange};
use mesto_service::limits::{IMAGE_FILE_BYTES, IMAGE_MEGAPIXELS_MAX};

use super::{
    context::AdminContext,
    form_problem,
    inputs::{Draft, FormField, error_summary},
    layout::{Section, page, success_banner},
};
use crate::{
    PageResult,
    branding::logo_url,
    shared::{
        calls::{read, with_retries},
        context::PageContext,
        form::Form,
        layout::redirect,
        locale::Locale,
        upload::Upload,
    },
};

/// `--brand` of the style sheet. A colour input cannot be empty, so this value means no accent.
const DEFAULT_ACCENT: &str = "#0d6854";
/// The `accept` attribute of an input for images. With it, an iPhone converts its HEIC photos to
/// JPEG.
pub(super) const IMAGE_TYPES: &str = "image/png,image/jpeg,image/webp";

pub(crate) async fn show(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    branding_page(&admin_ctx, query.as_deref(), None).await
}

async fn branding_page(
    admin_ctx: &AdminContext,
    query: Option<&str>,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let read = read(|consistency| ctx.service().branding(admin, consistency)).await?;

    let title = ctx.locale.t("branding");
    let main = html! {
        (success_banner(ctx, query))
        div.page-head { h1 { (title) } }
        (branding_form(ctx, &read.indexed.value, sent))
    };

    let status = sent.map(|(_, problem)| problem.code().status());
    Ok(page(ctx, Section::Branding, title, &main)
        .at_index(read.indexed.index, read.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

fn branding_form(ctx: &PageContext, current: &Branding, sent: Option<(&Form, &Problem)>) -> Markup {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);
    let problem = sent.map(|(_, problem)| problem);

    let field = |name, kind, (label, hint), stored: &str| {
        let field = FormField {
            name,
            label: locale.t(label),
            kind,
            hint: draft.clash(name, stored, stored).or_else(|| Some(locale.t(hint))),
            value: draft.value(name, stored),
            required: false,
        };
        html! { (field.show(ctx, problem)) (draft.shown(name, [stored])) }
    };
    let remove = |name: &str, label: &str| {
        let is_ticked = sent.is_some_and(|(form, _)| form.optional(name).is_some());
        html! {
            label.check {
                input type="checkbox" name=(name) value="yes" checked[is_ticked];
                span { (locale.t(label)) }
            }
        }
    };

    let name = current.name.as_ref().map_or("", |name| name.as_str());
    let accent = current.accent.map_or(DEFAULT_ACCENT.to_owned(), |accent| accent.to_string());

    html! {
        form.card.stack.settings method="post" action="/admin/branding"
            enctype="multipart/form-data"
        {
            (ctx.hidden_fields())
            (draft.version("version", current.version))
            (error_summary(ctx, problem))

            (field("name", "text", ("branding-name", "branding-name-hint"), name))
            (field("accent_color", "color", ("branding-accent", "branding-accent-hint"), &accent))
            @if current.accent.is_some() { (remove("reset_accent", "branding-accent-reset")) }

            (image_input(locale, "logo", "branding-logo"))
            @if let Some(logo) = current.logo {
                img.logo.large src=(logo_url(logo)) alt=(locale.t("branding-logo"));
                (remove("remove_logo", "branding-logo-remove"))
            }

            button.main { (locale.t("save")) }
        }
    }
}

/// A file input for an image, with the limits. `label` is the id of a message.
pub(super) fn image_input(locale: &Locale, name: &str, label: &str) -> Markup {
    let hint = format!("about-{name}");
    html! {
        div.line {
            label.field {
                span { (locale.t(label)) }
                input type="file" name=(name) accept=(IMAGE_TYPES) aria-describedby=(hint);
            }
            p.hint id=(hint) { (image_limits(locale)) }
        }
    }
}

pub(super) fn image_limits(locale: &Locale) -> String {
    let limits =
        [("size", (IMAGE_FILE_BYTES >> 20).into()), ("pixels", IMAGE_MEGAPIXELS_MAX.into())];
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
        logo: None,
    };

    // `None` keeps the logo, and `Some(None)` removes it.
    let logo = match upload.file("logo") {
        Some(file) => Some(Some(file.bytes.clone())),
        None => form.optional("remove_logo").map(|_| None),
    };

    let changed = async {
        let change = document.parse(form.text("version").parse().ok())?;
        let change = BrandingChange { logo, ..change };
        let write = form.write();
        let call = || ctx.service().change_branding(admin, &write, change.clone());
        with_retries(call).await
    };

    match changed.await {
        Ok(_) => Ok(redirect("/admin/branding?done=saved", Vec::new())),
        Err(failure) => {
            let problem = form_problem(failure, ctx, form)?;
            branding_page(&admin_ctx, None, Some((form, &problem))).await
        }
    }
}
