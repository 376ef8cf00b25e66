//! The pages that emails link to: password reset and email verification.
//!
//! An email's link only opens a page; it takes a button to use its token up, since programs that look through mail open links.

use axum::{extract::RawQuery, http::StatusCode};
use maud::{Markup, html};
use mesto_api::{
    accounts::wire::credentials::{ForgottenBody, PasswordResetBody},
    extract::ClientAddress,
    problem::{Code, Problem},
};
use mesto_service::{
    Failure,
    limits::PASSWORD_CHARS_MIN,
    mail::{EMAIL_VERIFICATION_PATH, PASSWORD_RESET_PATH},
};

use super::sso;
use mesto_api::extract::ClientName;
use mesto_booking::{accounts::account::User, text::DisplayName};
use mesto_service::accounts::sign_in::SignInRequest;

use super::{sign_in::opened_session, welcome};
use crate::{
    PageResult,
    shared::{
        calls::write,
        context::PageContext,
        form::Form,
        input::{Input, alert},
        layout::{NavItem, Page},
    },
};

/// The token of an email's link.
fn token_of(query: Option<&str>) -> Option<String> {
    let mut pairs = form_urlencoded::parse(query.unwrap_or("").as_bytes());
    let (_, token) = pairs.find(|(name, _)| name == "token")?;
    (!token.is_empty()).then(|| token.into_owned())
}

/// A forgotten password: whose it is, or, with an email's token, the new one.
pub(crate) async fn password_form(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let methods = sso::methods(&ctx).await?;
    if !methods.passwords {
        return Ok(sso::without_passwords(&ctx, &methods, "/", None));
    }
    let token = token_of(query.as_deref());
    let main = match &token {
        None => forgotten(&ctx, "", None),
        Some(token) => new_password(
            &ctx,
            token,
            (ctx.service().invitee(token).await?.as_ref(), false),
            None,
        ),
    };
    Ok(shown(&ctx, main, None))
}

/// Sends a reset email, or sets the new password.
pub(crate) async fn password(
    ctx: PageContext,
    ClientAddress(address): ClientAddress,
    ClientName(label): ClientName,
    form: Form,
) -> PageResult {
    let key = form.write().key;
    if let Some(token) = form.optional("token") {
        let invitee = ctx.service().invitee(&token).await?;
        let body = PasswordResetBody {
            token: token.clone(),
            password: form.text("password"),
        };
        let set = match body.parse() {
            Ok((token, password)) => {
                let call = || {
                    let (context, password) = (&ctx.context, password.clone());
                    let service = ctx.service();
                    service.reset_password(context, address, key.as_ref(), &token, password)
                };
                let set = write(call).await.0;
                if let (Ok(_), Some(email)) =
                    (&set, invitee.as_ref().and_then(|it| it.email.clone()))
                {
                    let wanted = SignInRequest {
                        email,
                        password,
                        code: None,
                        label,
                    };
                    let call = || {
                        ctx.service()
                            .sign_in(&ctx.context, key.as_ref(), address, wanted.clone())
                    };
                    // If this fails, the password is set all the same, and the page below leads to the sign-in.
                    if let Ok(session) = write(call).await.0 {
                        welcome::store_choices(&ctx, &session.value, &form).await;
                        return Ok(opened_session(&ctx, &session.value, "/"));
                    }
                }
                set
            }
            Err(failure) => Err(failure),
        };
        let answers = (invitee.as_ref(), form.optional("show_on_plan").is_some());
        let again = |ctx: &PageContext, problem: &Problem| {
            new_password(ctx, &token, answers, Some(problem))
        };
        return result_page(&ctx, set, "password-reset-done", again);
    }
    let email = form.text("email");
    let body = ForgottenBody {
        email: email.clone(),
    };
    let sent = match body.parse() {
        Ok(email) => {
            let call = || {
                let service = ctx.service();
                service.request_password_reset(&ctx.context, address, key.as_ref(), &email)
            };
            write(call).await.0
        }
        Err(failure) => Err(failure),
    };
    let again = |ctx: &PageContext, problem: &Problem| forgotten(ctx, &email, Some(problem));
    result_page(&ctx, sent, "password-reset-sent", again)
}

/// An address to be verified, with an email's token.
pub(crate) async fn address_form(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let token = token_of(query.as_deref()).unwrap_or_default();
    let change = ctx.service().requested_change(&token).await?;
    let lead = change.map(|(user, email)| {
        let with = [
            ("name", user.name().to_owned().into()),
            ("email", email.to_string().into()),
        ];
        ctx.locale.t_with("email-change-confirm", &with)
    });
    let main = verification(&ctx, &token, lead, None);
    Ok(shown(&ctx, main, None))
}

pub(crate) async fn address(
    ctx: PageContext,
    ClientAddress(address): ClientAddress,
    form: Form,
) -> PageResult {
    let (token, keyed) = (form.text("token"), form.write());
    let service = ctx.service();
    let change = service.requested_change(&token).await.ok().flatten();
    let call = || service.verify_email(address, &keyed, &token);
    let verified = write(call).await.0;
    if let Some((user, email)) = change.filter(|_| verified.is_ok())
        && ctx.caller().is_some_and(|caller| caller.user == user.id)
    {
        let text = ctx
            .locale
            .t_with("email-change-done", &[("email", email.to_string().into())]);
        return Ok(crate::shared::notice::Notice::new(text).at(&ctx, "/profile", ""));
    }
    let again =
        |ctx: &PageContext, problem: &Problem| verification(ctx, &token, None, Some(problem));
    result_page(&ctx, verified, "email-verification-done", again)
}

/// Sends a verification email to the signed-in user.
pub(crate) async fn ask_for_verification(ctx: PageContext, form: Form) -> PageResult {
    let (caller, keyed) = (ctx.member()?.caller, form.write());
    let service = ctx.service();
    let call = || service.request_email_verification(&caller, &keyed);
    let sent = write(call).await.0;
    let again = |ctx: &PageContext, problem: &Problem| {
        html! { section.narrow { h1 { (ctx.locale.t("email-verify")) } (alert(ctx, Some(problem))) } }
    };
    result_page(&ctx, sent, "email-verification-sent", again)
}

fn result_page(
    ctx: &PageContext,
    outcome: Result<u64, Failure>,
    done: &str,
    again: impl Fn(&PageContext, &Problem) -> Markup,
) -> PageResult {
    let problem = match outcome {
        Ok(_) => {
            let main = html! {
                @if done.ends_with("-sent") && !ctx.service().has_mail_server() {
                    (crate::admin::mail::not_set_up(ctx))
                    p.alert { (ctx.locale.t("email-not-sent")) }
                }
                (success_message(ctx, done))
            };
            return Ok(shown(ctx, main, None));
        }
        Err(failure) => Problem::from(failure),
    };
    let is_about_the_form = matches!(
        problem.code(),
        Code::InvalidFields
            | Code::TokenInvalid
            | Code::TooManyAttempts
            | Code::EmailAlreadyVerified
            | Code::EmailTaken
            | Code::EmailDomainRefused
    );
    if is_about_the_form {
        Ok(shown(ctx, again(ctx, &problem), Some(&problem)))
    } else {
        Err(problem.into())
    }
}

fn shown(
    ctx: &PageContext,
    main: Markup,
    problem: Option<&Problem>,
) -> axum::http::Response<axum::body::Body> {
    let status = problem.map_or(StatusCode::OK, |problem| problem.code().status());
    let page = Page::new(ctx.locale.t("letters"), NavItem::SignIn, main);
    page.status(status).show(ctx)
}

fn success_message(ctx: &PageContext, message: &str) -> Markup {
    let locale = &ctx.locale;
    html! {
        section.narrow {
            h1 { (locale.t("letters-done")) }
            p role="status" { (locale.t(message)) }
            p { a.button href="/sign-in" { (locale.t("sign-in")) } }
        }
    }
}

fn forgotten(ctx: &PageContext, email: &str, problem: Option<&Problem>) -> Markup {
    let locale = &ctx.locale;
    let input = Input {
        name: "email",
        label: locale.t("email"),
        kind: "email",
        complete: "username",
        value: email.to_owned(),
        hint: None,
        required: true,
    };
    html! {
        section.narrow {
            h1 { (locale.t("password-forgotten")) }
            (alert(ctx, problem))
            p { (locale.t("password-forgotten-why")) }
            form.stack method="post" action=(PASSWORD_RESET_PATH) {
                (ctx.hidden_fields())
                (input.show(ctx, problem))
                button.main { (locale.t("letter-send")) }
            }
        }
    }
}

/// An invited member is greeted, and asked about their name; `is_shown` is their answer so far.
fn new_password(
    ctx: &PageContext,
    token: &str,
    (invitee, is_shown): (Option<&User>, bool),
    problem: Option<&Problem>,
) -> Markup {
    let locale = &ctx.locale;
    let hint = locale.t_with("password-hint", &[("min", PASSWORD_CHARS_MIN.into())]);
    let input = Input {
        name: "password",
        label: locale.t("password-new"),
        kind: "password",
        complete: "new-password",
        value: String::new(),
        hint: Some(hint),
        required: true,
    };
    html! {
        section.narrow {
            @if let Some(user) = invitee {
                h1.user-text { (welcome::greeting(ctx, user.display_name.as_ref().map(DisplayName::as_str))) }
                p { (locale.t("welcome-why")) }
            } @else { h1 { (locale.t("password-new")) } }
            (alert(ctx, problem))
            form.stack method="post" action=(PASSWORD_RESET_PATH) {
                (ctx.hidden_fields())
                input type="hidden" name="token" value=(token);
                @if let Some(email) = invitee.and_then(|user| user.email.as_ref()) {
                    // A password manager stores the password under this name.
                    label.field { span { (locale.t("email")) } input type="text" autocomplete="username" readonly value=(email); }
                }
                (input.show(ctx, problem))
                @if invitee.is_some() { (welcome::question(ctx, is_shown)) }
                button.main { (locale.t(if invitee.is_some() { "welcome-start" } else { "save" })) }
            }
            p { a href=(PASSWORD_RESET_PATH) { (locale.t("letter-again")) } }
        }
    }
}

fn verification(
    ctx: &PageContext,
    token: &str,
    lead: Option<String>,
    problem: Option<&Problem>,
) -> Markup {
    let locale = &ctx.locale;
    html! {
        section.narrow {
            h1 { (locale.t("email-verify")) }
            @if let Some(lead) = lead { p.lead.user-text { (lead) } }
            (alert(ctx, problem))
            form.stack method="post" action=(EMAIL_VERIFICATION_PATH) {
                (ctx.hidden_fields())
                input type="hidden" name="token" value=(token);
                button.main { (locale.t("email-verify")) }
            }
        }
    }
}
