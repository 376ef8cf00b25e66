//! The security page: two-factor authentication and API tokens.
//!
//! Secrets (the factor's key, the recovery codes, a token) are shown once, in the response to the
//! form that created them. No URL or other page ever contains one. Only the key is shown again,
//! after a confirmation with a wrong code.

use maud::{Html, html};
use mesto_api::{
    accounts::wire::credentials::{NewTokenBody, ScopeBody, TotpBody},
    bookings::wire::check_in::qr_svg,
    problem::{Code, Problem},
};
use mesto_booking::model::{ApiToken, Role};
use mesto_booking::values::{ApiTokenId, TimeZoneName, gate};
use mesto_service::Failure;
use mesto_service::use_cases::{NewFactor, Secret};

use crate::{
    PageError, PageResult,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        dates,
        field::Field,
        form::Form,
        layout::{NavItem, Page, redirect},
        path::PathId,
    },
};

/// The scopes that the form offers, by their names in it. The last is only of use to staff.
const SCOPES: [(&str, ScopeBody); 3] =
    [("read", ScopeBody::Read), ("book", ScopeBody::Book), ("admin_read", ScopeBody::AdminRead)];

/// The result of the form that was just submitted.
#[derive(Default)]
struct FormResult<'a> {
    factor_problem: Option<&'a Problem>,
    token_problem: Option<&'a Problem>,
    /// The refused token form, whose values are shown again.
    refused: Option<&'a Form>,
    factor: Option<&'a NewFactor>,
    recovery: Option<&'a [Secret]>,
    token: Option<&'a Secret>,
}

pub(crate) async fn show(ctx: PageContext) -> PageResult {
    page(&ctx, FormResult::default()).await
}

async fn page(ctx: &PageContext, result: FormResult<'_>) -> PageResult {
    let caller = ctx.member()?.caller;
    let service = ctx.service();
    let factor = read(|consistency| service.second_factor(&caller, consistency)).await?;
    let tokens = read(|consistency| service.api_tokens(&caller, consistency)).await?;

    let locale = &ctx.locale;
    let main = html! {
        div.page-head {
            h1 { (locale.t("security")) }
            a.button.small href="/profile" { (locale.t("nav-profile")) }
        }
        div.cards {
            (factor_card(ctx, &TotpBody::show(factor.indexed.value.as_ref()), &result))
            (tokens_card(ctx, &tokens.indexed.value, &result))
        }
    };

    let problem = result.factor_problem.or(result.token_problem);
    let shows_secret =
        result.factor.is_some() || result.recovery.is_some() || result.token.is_some();
    let page =
        Page::new(locale.t("security"), NavItem::Profile, main).once(shows_secret).as_of(&factor);
    Ok(page.status_of(problem).show(ctx))
}

fn factor_card(ctx: &PageContext, factor: &TotpBody, result: &FormResult<'_>) -> Html {
    let locale = &ctx.locale;
    html! {
        section.card {
            h2 { (locale.t("factor")) }
            (alert(ctx, result.factor_problem))
            @if let Some(codes) = result.recovery {
                div.banner.done role="status" {
                    strong { (locale.t("factor-on-now")) }
                    p { (locale.t("factor-recovery")) }
                    ul.codes { @for code in codes { li { code { (code.reveal()) } } } }
                }
            }

            @if factor.enabled {
                p { (locale.t_with("factor-on", &[("count", factor.recovery_codes_left.into())])) }
                form method="post" action="/profile/factor/remove" {
                    (ctx.hidden_fields())
                    button.quiet { (locale.t("factor-remove")) }
                }
            } @else {
                (factor_setup(ctx, factor, result))
            }
        }
    }
}

/// The steps that turn the second factor on: the key if it is new, and the form that confirms it.
fn factor_setup(ctx: &PageContext, factor: &TotpBody, result: &FormResult<'_>) -> Html {
    let locale = &ctx.locale;
    html! {
        p { (locale.t("factor-why")) }
        @if let Some(new) = result.factor {
            p { (locale.t("factor-secret")) }
            div.factor-key {
                div.qr role="img" aria-label=(locale.t("factor-qr")) {
                    (Html::from_already_escaped(qr_svg(new.uri.reveal())))
                }
                div {
                    p { code.secret { (in_fours(new.secret.reveal())) } }
                    p { a href=(new.uri.reveal()) { (locale.t("factor-open-app")) } }
                }
            }
        }

        @if result.factor.is_some() || factor.pending {
            form.stack method="post" action="/profile/factor/confirm" {
                (ctx.hidden_fields())
                (code_field(ctx).show(ctx, result.factor_problem))
                button.main { (locale.t("factor-confirm")) }
            }
        }

        form method="post" action="/profile/factor" {
            (ctx.hidden_fields())
            button {
                (locale.t(if result.factor.is_some() { "factor-anew" } else { "factor-set-up" }))
            }
        }
    }
}

/// Splits a key into groups of four characters, for typing it in. Apps ignore the spaces.
fn in_fours(key: &str) -> String {
    let mut grouped = String::with_capacity(key.len() * 5 / 4);
    for (at, character) in key.chars().enumerate() {
        if at > 0 && at % 4 == 0 {
            grouped.push(' ');
        }
        grouped.push(character);
    }
    grouped
}

/// The field for a code of the second factor.
pub(super) fn code_field(ctx: &PageContext) -> Field {
    Field::text("code", ctx.locale.t("code"))
        .attribute("autocomplete", "one-time-code")
        .required(true)
}

fn tokens_card(ctx: &PageContext, tokens: &[ApiToken], result: &FormResult<'_>) -> Html {
    let locale = &ctx.locale;
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let name = Field::text("name", locale.t("token-name"))
        .value(result.refused.map_or_default(|form| form.text("name")))
        .required(true);

    let [(first_scope, _), (last_scope, _), (staff_scope, _)] = SCOPES;
    let offers_staff_scope = ctx.caller().is_some_and(|caller| caller.role != Role::Member)
        && ctx.service().is_enabled(gate::HAS_READ_ONLY_ADMIN_TOKENS);

    // A new form has a member's scopes ticked, and a refused one keeps what was sent.
    let scope_field = |scope: &str| {
        let sent = result.refused.map(|form| form.all("scope"));
        let is_ticked =
            sent.map_or(scope != staff_scope, |sent| sent.iter().any(|name| name == scope));
        let label = locale.t(&format!("scope-{}", scope.replace('_', "-")));
        Field::checkbox("scope", label, is_ticked).value(scope)
    };

    html! {
        section.card {
            h2 { (locale.t("tokens")) }
            p { (locale.t("tokens-why")) }
            (alert(ctx, result.token_problem))
            @if let Some(token) = result.token {
                div.banner.done role="status" {
                    (Field::text("token", locale.t("token-new"))
                        .value(token.reveal())
                        .flag("readonly", true)
                        .show(ctx, None))
                    p { (locale.t("token-once")) }
                }
            }

            ul.sessions {
                @for token in tokens { (token_item(ctx, token, &utc)) }
            }

            form.stack method="post" action="/profile/tokens" {
                (ctx.hidden_fields())
                (name.show(ctx, result.token_problem))
                fieldset {
                    legend { (locale.t("token-scopes")) }
                    (scope_field(first_scope).show(ctx, None))
                    (scope_field(last_scope).errors_at("/scopes").show(ctx, result.token_problem))
                    @if offers_staff_scope { (scope_field(staff_scope).show(ctx, None)) }
                }
                button { (locale.t("token-make")) }
            }
        }
    }
}

fn token_item(ctx: &PageContext, token: &ApiToken, zone: &TimeZoneName) -> Html {
    let locale = &ctx.locale;
    let expires_on = locale.short_date(dates::local_date(token.expires_at, zone));
    let last_use = match token.last_used_at.get() {
        Some(at) => {
            let date = locale.short_date(dates::local_date(at, zone));
            locale.t_with("token-last-used", &[("date", date.into())])
        }
        None => locale.t("token-unused"),
    };

    html! {
        li {
            strong { (token.name) " …" (token.last_four.as_str()) }
            span.fine {
                (locale.t_with("token-until", &[("date", expires_on.into())])) " · " (last_use)
            }
            form method="post" action={ "/profile/tokens/" (token.id) "/revoke" } {
                (ctx.hidden_fields())
                button.quiet.small aria-label={ (locale.t("token-revoke")) " " (token.name) } {
                    (locale.t("token-revoke"))
                }
            }
        }
    }
}

/// Sets a second factor up, and shows its secret.
pub(crate) async fn set_up(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let call = || ctx.service().set_up_second_factor(&caller, form.write());
    match with_retries(call).await {
        Ok(indexed) => {
            let result = FormResult { factor: Some(&indexed.value), ..FormResult::default() };
            page(&ctx, result).await
        }
        Err(failure) => factor_failed(&ctx, &form, failure, None).await,
    }
}

/// Turns the second factor on, and shows the recovery codes.
pub(crate) async fn confirm(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let code = form.text("code");
    let code = code.trim();
    let service = ctx.service();
    let call = || service.confirm_second_factor(&caller, form.write(), code);

    match with_retries(call).await {
        Ok(indexed) => {
            let result = FormResult { recovery: Some(&indexed.value), ..FormResult::default() };
            page(&ctx, result).await
        }
        Err(failure) => {
            // A user who mistyped the code or the key sees the key again. If the key can no longer
            // be shown, setup starts over.
            let factor = service.unconfirmed_second_factor(&caller).await.ok().flatten();
            factor_failed(&ctx, &form, failure, factor.as_ref()).await
        }
    }
}

/// Turns the second factor off.
pub(crate) async fn remove(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let call = || ctx.service().remove_second_factor(&caller, form.write());
    match with_retries(call).await {
        Ok(_) => Ok(redirect("/profile/security", Vec::new())),
        Err(failure) => factor_failed(&ctx, &form, failure, None).await,
    }
}

/// Shows the failure in the factor's card, or on the error page if sending the form again may
/// help.
async fn factor_failed(
    ctx: &PageContext,
    form: &Form,
    failure: Failure,
    factor: Option<&NewFactor>,
) -> PageResult {
    let problem = Problem::from(failure.clone());
    if problem.code().retryable() && problem.code() != Code::TooManyAttempts {
        return Err(PageError::of_form(failure, ctx, form));
    }
    let result = FormResult { factor_problem: Some(&problem), factor, ..FormResult::default() };
    page(ctx, result).await
}

/// Makes a token for a program, and shows it.
pub(crate) async fn make_token(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let scopes = form
        .all("scope")
        .iter()
        .filter_map(|name| SCOPES.iter().find(|(known, _)| known == name).map(|(_, scope)| *scope));
    let wanted =
        NewTokenBody { name: form.text("name"), scopes: scopes.collect(), expires_in_days: None };

    let made = match wanted.parse() {
        Ok(wanted) => {
            let call = || ctx.service().create_api_token(&caller, form.write(), wanted.clone());
            with_retries(call).await
        }
        Err(failure) => Err(failure),
    };

    match made {
        Ok(indexed) => {
            let result = FormResult { token: Some(&indexed.value.1), ..FormResult::default() };
            page(&ctx, result).await
        }
        Err(failure) => {
            let problem = Problem::from(failure.clone());
            if problem.code().retryable() {
                return Err(PageError::of_form(failure, &ctx, &form));
            }
            let result = FormResult {
                token_problem: Some(&problem),
                refused: Some(&form),
                ..FormResult::default()
            };
            page(&ctx, result).await
        }
    }
}

/// Revokes an API token.
pub(crate) async fn revoke_token(
    ctx: PageContext,
    id: PathId<ApiTokenId>,
    form: Form,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    form.submit(&ctx, || ctx.service().delete_api_token(&caller, form.write(), id)).await?;
    Ok(redirect("/profile/security", Vec::new()))
}
