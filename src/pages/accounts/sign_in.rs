//! The pages for registration, sign-in and sign-out.

use std::net::IpAddr;

use axum::{body::Body, extract::RawQuery, http::Response};
use maud::html;
use mesto_api::{
    accounts::wire::account::{Credentials, NewUser},
    extract::ClientAddress,
    problem::{Code, Problem},
};
use mesto_booking::values::{Email, UserId};
use mesto_service::shared::MIN_PASSWORD_CHARS;
use mesto_service::use_cases::mail::PASSWORD_RESET_PATH;
use mesto_service::use_cases::{Password, SignInRequest, SignedIn};
use mesto_service::{Context, Failure, Write};

use super::{browser::Browser, security::code_field, sso, welcome};
use crate::{
    PageResult,
    shared::{
        alert::alert,
        calls::with_retries,
        context::PageContext,
        field::Field,
        form::Form,
        layout::{NavItem, Page, redirect},
        legal_links, links,
    },
};

/// Returns the path to redirect to afterwards.
pub(super) fn next_of(query: Option<&str>) -> String {
    let mut pairs = form_urlencoded::parse(query.unwrap_or("").as_bytes());
    let next = pairs.find(|(name, _)| name == "next").map(|(_, value)| value);
    next.as_deref().and_then(links::own).unwrap_or("/").to_owned()
}

/// The page to sign in.
pub(crate) async fn sign_in_form(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let next = next_of(query.as_deref());
    // Some changes of an account need a recent sign-in.
    let is_again = links::parameter(query.as_deref().unwrap_or_default(), "again").is_some();
    if ctx.caller().is_some() && !is_again {
        return Ok(redirect(&next, Vec::new()));
    }
    sign_in_page(&ctx, &next, "", None).await
}

async fn sign_in_page(
    ctx: &PageContext,
    next: &str,
    email: &str,
    problem: Option<&Problem>,
) -> PageResult {
    let methods = sso::methods(ctx).await?;
    if !methods.passwords {
        return Ok(sso::without_passwords(ctx, &methods, next, problem));
    }

    let locale = &ctx.locale;
    let code_wanted = problem.is_some_and(|problem| wants_code(problem.code()));

    // A page never contains the typed password. If a script still has it, the script refills it and
    // asks only for the code.
    let email = Field::email("email", locale.t("email"))
        .value(email)
        .attribute("autocomplete", "username")
        .required(true);
    let password = Field::current_password("password", locale.t("password"))
        .required(true)
        .flag("autofocus", code_wanted)
        .hint(code_wanted.then(|| locale.t("password-once-more")));
    let credentials = html! { (email.show(ctx, problem)) (password.show(ctx, problem)) };

    let main = html! {
        section.narrow {
            h1 { (locale.t("sign-in")) }
            (alert(ctx, problem))
            (sso::buttons(ctx, &methods, next))

            form.stack method="post" action="/sign-in" data-send {
                (ctx.hidden_fields())
                input type="hidden" name="next" value=(next);
                @if code_wanted {
                    div.stack data-typed { (credentials) }
                    (code_field(ctx).hint(locale.t("code-hint")).show(ctx, problem))
                } @else {
                    (credentials)
                }
                button.main { (locale.t("sign-in")) }
            }

            p { a href=(PASSWORD_RESET_PATH) { (locale.t("password-forgotten")) } }
            p {
                (locale.t("no-account")) " "
                a href={ "/register?next=" (links::encoded(next)) } { (locale.t("register")) }
            }
            (super::example::accounts(ctx))
        }
    };

    Ok(Page::new(locale.t("sign-in"), NavItem::SignIn, main).status_of(problem).show(ctx))
}

pub(crate) async fn sign_in(
    ctx: PageContext,
    ClientAddress(address): ClientAddress,
    browser: Browser,
    form: Form,
) -> PageResult {
    let email = form.text("email");
    let next = form.text("next");
    let next = links::own(&next).unwrap_or("/");
    let credentials = Credentials {
        email: email.clone(),
        password: form.text("password"),
        code: form.optional("code"),
    };

    let opened = match credentials.parse(browser.label()) {
        Ok(wanted) => {
            let key = form.write().key.as_ref();
            let call = || ctx.service().sign_in(&ctx.context, key, address, wanted.clone());
            with_retries(call).await
        }
        Err(failure) => Err(failure),
    };

    match opened {
        Ok(session) => {
            close_replaced_session(&ctx, &session.value).await;
            Ok(opened_session(&ctx, &session.value, next))
        }
        Err(failure) => {
            let problem = Problem::from(failure);
            if is_about_the_form(problem.code()) {
                sign_in_page(&ctx, next, &email, Some(&problem)).await
            } else {
                Err(problem.into())
            }
        }
    }
}

/// Closes the session that a browser had before it signed in again.
pub(super) async fn close_replaced_session(ctx: &PageContext, new: &SignedIn) {
    let Some(old) = ctx.caller() else {
        return;
    };

    // A retry of a sign-in carries the session that it has opened.
    let service = ctx.service();
    let new_caller = service.authenticate(new.access_token.reveal()).await;
    if new_caller.is_ok_and(|caller| caller.by != old.by)
        && let Err(failure) = service.sign_out(old, &Write::unkeyed(&ctx.context)).await
    {
        tracing::warn!(?failure, "a session was left open at sign-in");
    }
}

/// Redirects to `next` with the cookies of the new session.
pub(super) fn opened_session(ctx: &PageContext, session: &SignedIn, next: &str) -> Response<Body> {
    redirect(next, ctx.session_cookies(session))
}

/// Whether a problem is best said above the form that was sent.
fn is_about_the_form(code: Code) -> bool {
    matches!(
        code,
        Code::InvalidFields
            | Code::BadCredentials
            | Code::PasswordsOff
            | Code::SecondFactorRequired
            | Code::CodeRejected
            | Code::TooManyAttempts
            | Code::EmailTaken
            | Code::InvitationNeeded
            | Code::InviteInvalid
            | Code::EmailDomainRefused
    )
}

/// Whether the password was correct and only a code is missing.
fn wants_code(code: Code) -> bool {
    matches!(code, Code::SecondFactorRequired | Code::CodeRejected)
}

/// The link to the registration page of `site` with an invitation filled in.
pub fn invitation_link(site: &str, token: &str) -> String {
    let site = site.trim_end_matches('/');
    format!("{site}/register?invite={}", links::encoded(token))
}

/// The page to register. An invitation link fills in `invite`, and perhaps `email`.
pub(crate) async fn register_form(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let next = next_of(query.as_deref());
    let parameter =
        |name| links::parameter(query.as_deref().unwrap_or_default(), name).unwrap_or_default();
    let email = parameter("email");
    let invite = parameter("invite");

    if !invite.is_empty() {
        if let Some(page) = super::invitation::obstacle(&ctx, &invite).await? {
            return Ok(page);
        }
    } else if ctx.caller().is_some() {
        return Ok(redirect(&next, Vec::new()));
    }

    let values =
        RegistrationValues { email: &email, name: "", invite: &invite, show_on_plan: false };
    register_page(&ctx, &next, values, None).await
}

/// The values that the registration form is filled in with.
struct RegistrationValues<'a> {
    email: &'a str,
    name: &'a str,
    invite: &'a str,
    show_on_plan: bool,
}

async fn register_page(
    ctx: &PageContext,
    next: &str,
    RegistrationValues { email, name, invite, show_on_plan }: RegistrationValues<'_>,
    problem: Option<&Problem>,
) -> PageResult {
    let mut methods = sso::methods(ctx).await?;
    methods.invite = if invite.is_empty() { None } else { Some(invite.to_owned()) };
    if !methods.passwords {
        return Ok(sso::without_passwords(ctx, &methods, next, problem));
    }

    let locale = &ctx.locale;
    let email = Field::email("email", locale.t("email"))
        .value(email)
        .attribute("autocomplete", "email")
        .required(true);
    let display_name = Field::text("display_name", locale.t("name"))
        .value(name)
        .attribute("autocomplete", "name")
        .hint(locale.t("name-hint"));
    let password = Field::new_password("password", locale.t("password"))
        .required(true)
        .hint(locale.t_with("password-hint", &[("min", MIN_PASSWORD_CHARS.into())]));

    let main = html! {
        section.narrow {
            h1.user-text {
                @if invite.is_empty() {
                    (locale.t("register"))
                } @else {
                    (welcome::greeting(ctx, None))
                }
            }
            (super::invitation::plan(ctx, invite)?)
            (alert(ctx, problem))
            (sso::buttons(ctx, &methods, next))

            form.stack method="post" action="/register" data-send {
                (ctx.hidden_fields())
                input type="hidden" name="next" value=(next);
                (email.show(ctx, problem))
                (display_name.show(ctx, problem))
                (password.show(ctx, problem))
                (welcome::question(ctx, show_on_plan))
                details
                    open[!invite.is_empty()
                        || problem.is_some_and(|problem| wants_invitation(problem.code()))]
                {
                    summary { (locale.t("invite-have")) }
                    (Field::text("invite", locale.t("invite")).value(invite).show(ctx, problem))
                }
                button.main { (locale.t("register")) }
                (legal_links::beside_button(ctx))
            }

            p {
                (locale.t("have-account")) " "
                a href={ "/sign-in?next=" (links::encoded(next)) } { (locale.t("sign-in")) }
            }
        }
    };

    Ok(Page::new(locale.t("register"), NavItem::SignIn, main).status_of(problem).show(ctx))
}

/// Whether the failure may be due to a missing invitation.
fn wants_invitation(code: Code) -> bool {
    matches!(code, Code::InvitationNeeded | Code::InviteInvalid | Code::EmailDomainRefused)
}

/// Makes an account, and signs it in.
pub(crate) async fn register(
    ctx: PageContext,
    ClientAddress(address): ClientAddress,
    browser: Browser,
    form: Form,
) -> PageResult {
    let next = form.text("next");
    let next = links::own(&next).unwrap_or("/");

    let (user, email, password) = match create_account(&ctx, address, &form).await {
        Ok(account) => account,
        Err(failure) => return registration_failed(&ctx, next, &form, failure).await,
    };

    let context: &Context = &ctx.context;
    let wanted = SignInRequest { email, password, code: None, label: browser.label() };
    let key = form.write().key.as_ref();
    let service = ctx.service();
    let call = || service.sign_in(context, key, address, wanted.clone());
    let session = with_retries(call).await.map_err(Failure::after)?;

    welcome::store_choices(&ctx, &session.value, &form).await;
    // Only now is the language of the email known.
    service.send_needed_verification(context, user).await;
    Ok(opened_session(&ctx, &session.value, next))
}

/// Shows the registration form again with what was typed, unless the form is not at fault.
async fn registration_failed(
    ctx: &PageContext,
    next: &str,
    form: &Form,
    failure: Failure,
) -> PageResult {
    let problem = Problem::from(failure);
    if !is_about_the_form(problem.code()) {
        return Err(problem.into());
    }

    let values = RegistrationValues {
        email: &form.text("email"),
        name: &form.text("display_name"),
        invite: &form.text("invite"),
        show_on_plan: form.optional("show_on_plan").is_some(),
    };
    register_page(ctx, next, values, Some(&problem)).await
}

/// Makes the account. Returns its id, and the credentials to sign it in with.
async fn create_account(
    ctx: &PageContext,
    address: IpAddr,
    form: &Form,
) -> Result<(UserId, Email, Password), Failure> {
    let body = NewUser {
        email: form.text("email"),
        password: form.text("password"),
        display_name: form.optional("display_name"),
        invite: form.optional("invite"),
    };
    let account = body.parse()?;
    let email = account.email.clone();
    let password = account.password.clone();

    let key = form.write().key.as_ref();
    let call = || ctx.service().register(&ctx.context, key, address, account.clone());
    Ok((with_retries(call).await?.value.id, email, password))
}

/// Signs out. The browser forgets the session even if the cluster is unreachable.
pub(crate) async fn sign_out(ctx: PageContext, form: Form) -> PageResult {
    if let Some(caller) = ctx.caller() {
        let call = || ctx.service().sign_out(caller, form.write());
        if let Err(failure) = with_retries(call).await {
            tracing::warn!(?failure, "a session was left open at sign-out");
        }
    }

    let next = form.text("next");
    Ok(redirect(links::own(&next).unwrap_or("/"), ctx.sign_out_cookies()))
}
