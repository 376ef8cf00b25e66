//! The pages of single sign-on.
//!
//! They are the providers' buttons, the redirect to a provider, its callback, and the second factor
//! after it.
//!
//! A button is a link, because the CSP lets no form lead to another host. The callback is a
//! top-level `GET`, which carries `SameSite=Lax` cookies.

use axum::{
    body::Body,
    extract::{Path, RawQuery},
    http::{HeaderMap, HeaderValue, Response, StatusCode, header},
};
use maud::{Html, html};
use mesto_api::{
    extract::ClientAddress,
    problem::{Code, Problem},
};
use mesto_booking::model::Denial;
use mesto_service::use_cases::accounts::sso::sign_in::SIGN_IN_TTL_S;
use mesto_service::use_cases::accounts::sso::sign_in_path;
use mesto_service::use_cases::{
    Callback, SecretToken, SignInAttempt, SignInMethods, Started, Stopped,
};
use mesto_service::{Consistency, Failure};

use super::{browser::Browser, security::code_field, sign_in::next_of};
use crate::{
    PageResult,
    shared::{
        alert::alert,
        calls::with_retries,
        context::PageContext,
        form::Form,
        layout::{NavItem, Page, redirect},
        legal_links, links,
    },
};

const COOKIE: &str = "mesto_sign_in";

/// How people can sign in, by this node's state: the page must open without a leader too.
pub(super) async fn methods(ctx: &PageContext) -> Result<SignInMethods, Failure> {
    Ok(ctx.service().sign_in_methods(Consistency::LOCAL).await?.value)
}

/// A button for each provider.
pub(super) fn buttons(ctx: &PageContext, methods: &SignInMethods, next: &str) -> Html {
    let link = |number| {
        let invite = methods.invite.clone().unwrap_or_default();
        links::with_given(&sign_in_path(number), [("next", next.to_owned()), ("invite", invite)])
    };

    html! {
        @if !methods.providers.is_empty() {
            div.stack.providers {
                @for (number, name) in &methods.providers {
                    a.button.main[!methods.passwords] href=(link(*number)) {
                        (ctx.locale
                            .t_with("sso-sign-in-with", &[("name", name.to_string().into())]))
                    }
                }
            }
        }
    }
}

/// Stands in for the pages that take a password while passwords are off.
pub(super) fn without_passwords(
    ctx: &PageContext,
    methods: &SignInMethods,
    next: &str,
    problem: Option<&Problem>,
) -> Response<Body> {
    let main = html! {
        section.narrow {
            h1 { (ctx.locale.t("sign-in")) }
            (alert(ctx, problem))
            p { (ctx.locale.t("sso-only")) }
            (buttons(ctx, methods, next))
            // A first sign-in through a provider makes the account.
            (legal_links::beside_button(ctx))
        }
    };
    Page::new(ctx.locale.t("sign-in"), NavItem::SignIn, main).status_of(problem).show(ctx)
}

fn provider_number(text: &str) -> Result<u8, Failure> {
    text.parse().map_err(|_| Failure::NotFound("identity provider"))
}

/// Sends the browser to the provider.
pub(crate) async fn begin(
    ctx: PageContext,
    Path(provider): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let next = next_of(query.as_deref());
    let origin = ctx.origin();
    let invite = links::parameter(query.as_deref().unwrap_or_default(), "invite");
    let number = provider_number(&provider)?;

    match ctx.service().begin_provider_sign_in(number, &origin, &next, invite.as_deref()).await {
        Ok((started, url)) => Ok(redirect(&url, vec![cookie(&ctx, &started).await?])),
        Err(stopped) => stopped_page(&ctx, &next, stopped),
    }
}

/// The cookie that carries a started sign-in to the callback.
async fn cookie(ctx: &PageContext, started: &Started) -> Result<HeaderValue, Failure> {
    let value = ctx.service().sign_in_cookie(&ctx.context, started).await?;
    Ok(ctx.cookie(COOKIE, value.reveal(), SIGN_IN_TTL_S))
}

/// The sign-in that this browser has started, from its cookie.
async fn started(ctx: &PageContext, headers: &HeaderMap) -> Result<Option<Started>, Failure> {
    let cookie = ctx.sent_cookie(headers, COOKIE).unwrap_or_default();
    ctx.service().started_sign_in(cookie).await
}

/// Handles the provider's redirect back to this site.
pub(crate) async fn callback(
    ctx: PageContext,
    Path(provider): Path<String>,
    ClientAddress(address): ClientAddress,
    browser: Browser,
    headers: HeaderMap,
    RawQuery(query): RawQuery,
) -> PageResult {
    let number = provider_number(&provider)?;
    let Some(mut started) = started(&ctx, &headers).await? else {
        // The Back button leads here after a sign-in.
        if ctx.caller().is_some() {
            return Ok(redirect("/", Vec::new()));
        }
        return stopped_page(&ctx, "/", Stopped::Expired);
    };

    let parameter = |name| links::parameter(query.as_deref().unwrap_or_default(), name);
    let callback = Callback {
        state: parameter("state").unwrap_or_default(),
        code: parameter("code"),
        error: parameter("error"),
        issuer: parameter("iss"),
    };
    let service = ctx.service();
    let user = ctx.caller().map(|caller| caller.user);
    if let Err(stopped) =
        service.verify_callback(number, &mut started, &callback, address, user).await
    {
        return stopped_page(&ctx, &started.next, stopped);
    }

    let refresh_token = SecretToken::random(service.entropy());
    finish(&ctx, &started, &SignInAttempt { label: browser.label(), code: None, refresh_token })
        .await
}

/// Takes the code of the second factor.
pub(crate) async fn code(
    ctx: PageContext,
    browser: Browser,
    headers: HeaderMap,
    form: Form,
) -> PageResult {
    let Some(started) = started(&ctx, &headers).await? else {
        return stopped_page(&ctx, "/", Stopped::Expired);
    };
    let code = form.optional("code");
    let refresh_token = SecretToken::random(ctx.service().entropy());
    finish(&ctx, &started, &SignInAttempt { label: browser.label(), code, refresh_token }).await
}

/// Opens the session, or asks for the code of the second factor.
async fn finish(ctx: &PageContext, started: &Started, attempt: &SignInAttempt) -> PageResult {
    let call = || Box::pin(ctx.service().finish_provider_sign_in(&ctx.context, started, attempt));
    match with_retries(call).await {
        Ok(Ok(session)) => {
            super::sign_in::close_replaced_session(ctx, &session).await;
            let mut cookies = ctx.session_cookies(&session);
            cookies.push(ctx.cookie(COOKIE, "", 0));
            Ok(redirect(links::own(&started.next).unwrap_or("/"), cookies))
        }
        Ok(Err(Stopped::CodeNeeded)) => {
            let mut response = code_page(ctx, &started.next, None);
            response.headers_mut().append(header::SET_COOKIE, cookie(ctx, started).await?);
            Ok(response)
        }
        Ok(Err(stopped)) => stopped_page(ctx, &started.next, stopped),
        Err(failure) => {
            let problem = Problem::from(failure);
            if matches!(problem.code(), Code::CodeRejected | Code::TooManyAttempts) {
                Ok(code_page(ctx, &started.next, Some(&problem)))
            } else {
                Err(problem.into())
            }
        }
    }
}

/// The sign-in page that leads to `next`. Forms on this page return there too, since a callback
/// works only once.
fn start_over(ctx: &PageContext, next: &str) -> String {
    let page = links::with_query("/sign-in", [("next", next.to_owned())]);
    ctx.set_return_page(&page);
    page
}

fn code_page(ctx: &PageContext, next: &str, problem: Option<&Problem>) -> Response<Body> {
    let locale = &ctx.locale;
    let start_over = start_over(ctx, next);
    let code = code_field(ctx).flag("autofocus", true).hint(locale.t("code-hint"));

    let main = html! {
        section.narrow {
            h1 { (locale.t("sign-in")) }
            (alert(ctx, problem))
            form.stack method="post" action="/sign-in/code" {
                (ctx.hidden_fields())
                (code.show(ctx, problem))
                button.main { (locale.t("sign-in")) }
            }
            p { a href=(start_over) { (locale.t("sso-start-over")) } }
        }
    };

    Page::new(locale.t("sign-in"), NavItem::SignIn, main).status_of(problem).show(ctx)
}

/// The page that says why a sign-in did not go through.
fn stopped_page(ctx: &PageContext, next: &str, stopped: Stopped) -> PageResult {
    let locale = &ctx.locale;
    let start_over = start_over(ctx, next);

    // `detail` is the technical cause, which only an administrator sees.
    let mut detail = None;
    let mut address = None;
    let mut suggests_trust = false;
    let (status, message) = match stopped {
        Stopped::Failed(failure) => return Err(failure.into()),
        Stopped::Expired | Stopped::CodeNeeded | Stopped::Denied(Denial::ProviderChanged) => {
            (StatusCode::BAD_REQUEST, "sso-expired")
        }
        Stopped::OtherAccount(email) => {
            address = email;
            (StatusCode::CONFLICT, "sso-other-account")
        }
        Stopped::Cancelled => (StatusCode::FORBIDDEN, "sso-cancelled"),
        Stopped::NoAddress(cause) => {
            suggests_trust = cause.yields_to_trust();
            tracing::warn!(
                request_id = %ctx.context.request_id,
                %cause,
                "an identity provider vouched for no email address"
            );
            detail = ctx.admin().is_ok().then(|| cause.to_string());
            (StatusCode::FORBIDDEN, "sso-unverified")
        }
        Stopped::Denied(Denial::EmailUnverified) => (StatusCode::FORBIDDEN, "sso-unverified"),
        Stopped::Denied(Denial::DomainRefused) => (StatusCode::FORBIDDEN, "sso-domain-refused"),
        Stopped::Denied(Denial::NoAccount) => (StatusCode::FORBIDDEN, "sso-no-account"),
        Stopped::Denied(Denial::Suspended) => (StatusCode::FORBIDDEN, "sso-suspended"),
        Stopped::Denied(Denial::OtherIdentity) => (StatusCode::FORBIDDEN, "sso-other-identity"),
        // Not 502: a proxy would take that for a dead node, and anybody can cause it with a made-up
        // code.
        Stopped::Provider(error) => {
            tracing::warn!(
                request_id = %ctx.context.request_id,
                %error,
                "a sign-in through an identity provider failed"
            );
            detail = ctx.admin().is_ok().then(|| error.to_string());
            (StatusCode::FAILED_DEPENDENCY, "sso-provider-failed")
        }
    };

    let main = html! {
        section.narrow {
            h1 { (locale.t("sso-failed")) }
            div.alert role="alert" {
                p { (locale.t(message)) }
                @if let Some(address) = address { p.user-text { (address) } }
                @if let Some(detail) = detail {
                    p lang="en" { code { (detail) } }
                    @if suggests_trust { p { (locale.t("sso-unverified-advice")) } }
                }
            }
            p { a.button.main href=(start_over) { (locale.t("sso-start-over")) } }
            p.fine { (locale.t("request-id")) " " code { (ctx.context.request_id) } }
        }
    };

    Ok(Page::new(locale.t("sso-failed"), NavItem::SignIn, main).status(status).show(ctx))
}
