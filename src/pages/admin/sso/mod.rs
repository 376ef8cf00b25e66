//! The pages that list, add, change and delete identity providers, and turn passwords off.

mod form;

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::model::Provider;
use mesto_booking::model::accounts::sso::free_number;
use mesto_booking::values::ProviderId;
use mesto_service::Failure;
use mesto_service::use_cases::accounts::sso::sign_in_path;

use super::{
    context::AdminContext,
    done,
    inputs::map_errors,
    layout::{Section, page},
};
use crate::{
    PageResult,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        form::Form,
        links,
        path::PathId,
    },
};

const PATH: &str = "/admin/identity-providers";

/// A form that was refused, and why.
type RefusedForm<'a> = Option<(&'a Form, &'a Problem)>;

pub(crate) async fn list(admin_ctx: AdminContext) -> PageResult {
    list_page(&admin_ctx, None).await
}

async fn list_page(admin_ctx: &AdminContext, sent: RefusedForm<'_>) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let found = read(|consistency| service.providers(admin, consistency)).await?;
    let allows_passwords =
        read(|consistency| service.allows_passwords(admin, consistency)).await?.indexed.value;

    // A new provider needs a free number, so there is no form without one.
    let providers = &found.indexed.value;
    let fields = match free_number(providers) {
        Some(number) => Some(form::fields(admin_ctx, number, None, sent).await?),
        None => None,
    };

    let main = html! {
        div.page-head { h1 { (locale.t("sso")) } }
        p.lead { (locale.t("sso-why")) }
        @if !providers.is_empty() {
            div.cards {
                @for provider in providers { (provider_card(ctx, provider)) }
                (passwords_form(ctx, allows_passwords))
            }
        }

        @if let Some(fields) = fields {
            @let form = html! {
                form.card.stack.settings method="post" action=(PATH) {
                    (fields)
                    button.main { (locale.t("save")) }
                }
            };
            (super::rows::add(ctx, &locale.t("sso-add"), sent.is_some(), &form))
        }
    };

    let problem = sent.map(|(_, problem)| problem);
    Ok(page(ctx, Section::Settings, locale.t("sso"), &main)
        .as_of(&found)
        .status_of(problem)
        .show(ctx))
}

fn provider_card(ctx: &PageContext, provider: &Provider) -> Html {
    let locale = &ctx.locale;
    let test_link =
        links::with_query(&sign_in_path(provider.number), [("next", "/profile".to_owned())]);

    html! {
        section.card.provider {
            h2 {
                a href={ "/admin/identity-providers/" (provider.id) } { (provider.settings.name) }
            }
            p.fine { (provider.settings.issuer) }
            @if provider.settings.domains.is_empty() { p { (locale.t("sso-no-domains")) } }
            p { a.button.small href=(test_link) { (locale.t("sso-test")) } }
        }
    }
}

/// Renders the button that turns sign-in with a password off, or back on.
fn passwords_form(ctx: &PageContext, is_on: bool) -> Html {
    let locale = &ctx.locale;
    html! {
        form.card.stack method="post" action="/admin/password-sign-in" data-send {
            (ctx.hidden_fields())
            h2 { (locale.t("sso-passwords")) }
            input type="hidden" name="enabled" value=(!is_on);
            p { (locale.t(if is_on { "sso-passwords-are-on" } else { "sso-only" })) }
            p.fine {
                (locale.t("sso-passwords-way-back")) " "
                code { "mesto admin passwords on" }
            }
            button { (locale.t(if is_on { "sso-passwords-off" } else { "sso-passwords-on" })) }
        }
    }
}

pub(crate) async fn show(admin_ctx: AdminContext, id: PathId<ProviderId>) -> PageResult {
    provider_page(&admin_ctx, id.parse()?, None, None).await
}

async fn provider_page(
    admin_ctx: &AdminContext,
    id: ProviderId,
    sent: RefusedForm<'_>,
    not_deleted: Option<&Problem>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let found = read(|consistency| ctx.service().provider(admin, consistency, id)).await?;
    let provider = &found.indexed.value;
    let locale = &ctx.locale;
    let fields = form::fields(admin_ctx, provider.number, Some(provider), sent).await?;

    let main = html! {
        div.page-head { h1 { (provider.settings.name) } }
        (alert(ctx, not_deleted))
        form.card.stack.settings method="post" action={ "/admin/identity-providers/" (id) } {
            (fields)
            button.main { (locale.t("save")) }
        }
        form.card.stack.settings method="post"
            action={ "/admin/identity-providers/" (id) "/delete" } data-send
        {
            (ctx.hidden_fields())
            p { (locale.t("sso-delete-hint")) }
            button.danger { (locale.t("sso-delete")) }
        }
    };

    let problem = sent.map(|(_, problem)| problem).or(not_deleted);
    let page = page(ctx, Section::Settings, provider.settings.name.to_string(), &main);
    Ok(page.as_of(&found).status_of(problem).show(ctx))
}

async fn save(
    admin_ctx: &AdminContext,
    id: Option<ProviderId>,
    form: &Form,
) -> Result<(), Failure> {
    let request = form::parse(form)?;
    let service = admin_ctx.ctx.service();
    let version = form.text("version").parse().ok();
    let call = || service.save_provider(&admin_ctx.admin, form.write(), id, &request, version);
    with_retries(call).await.map(|_| ())
}

pub(crate) async fn create(admin_ctx: AdminContext, form: Form) -> PageResult {
    let Err(failure) = save(&admin_ctx, None, &form).await else {
        return Ok(done(&admin_ctx.ctx, "saved").at(&admin_ctx.ctx, PATH, ""));
    };
    let problem = form.problem(&admin_ctx.ctx, failure)?;
    let problem = map_errors(problem, |error| form::name_limit(error, &form));
    list_page(&admin_ctx, Some((&form, &problem))).await
}

pub(crate) async fn change(
    admin_ctx: AdminContext,
    id: PathId<ProviderId>,
    form: Form,
) -> PageResult {
    let id = id.parse()?;
    let Err(failure) = save(&admin_ctx, Some(id), &form).await else {
        return Ok(done(&admin_ctx.ctx, "saved").at(&admin_ctx.ctx, PATH, ""));
    };
    let problem = form.problem(&admin_ctx.ctx, failure)?;
    let problem = map_errors(problem, |error| form::name_limit(error, &form));
    provider_page(&admin_ctx, id, Some((&form, &problem)), None).await
}

pub(crate) async fn delete(
    admin_ctx: AdminContext,
    id: PathId<ProviderId>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let id = id.parse()?;
    let Err(failure) =
        with_retries(|| ctx.service().delete_provider(admin, form.write(), id)).await
    else {
        return Ok(done(ctx, "removed").at(ctx, PATH, ""));
    };

    let problem = form.problem(ctx, failure)?;
    provider_page(&admin_ctx, id, None, Some(&problem)).await
}

pub(crate) async fn allow_passwords(admin_ctx: AdminContext, form: Form) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let allowed = form.text("enabled") != "false";
    form.submit(ctx, || ctx.service().allow_passwords(admin, form.write(), allowed)).await?;
    Ok(done(ctx, "saved").at(ctx, PATH, ""))
}
