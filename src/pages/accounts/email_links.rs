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
use mesto_booking::{
    Refusal,
    accounts::{account::User, token::Purpose},
    text::DisplayName,
};
use mesto_service::accounts::sign_in::SignInRequest;

use super::{sign_in::opened_session, welcome};
use crate::{
    PageResult,
    shared::{
        calls::{read, write},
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

/// A valid link that sets a password.
struct PasswordLink {
    user: User,
    is_invitation: bool,
}

impl PasswordLink {
    async fn of(ctx: &PageContext, token: &str) -> Result<Option<Self>, Failure> {
        for purpose in [Purpose::PasswordReset, Purpose::Invitation] {
            if let Some(user) = ctx.service().link_owner(token, purpose).await? {
                let is_invitation = purpose == Purpose::Invitation;
                return Ok(Some(Self { user, is_invitation }));
            }
        }
        Ok(None)
    }
}

fn dead_link() -> Problem {
    Failure::refused(Refusal::TokenInvalid, 0).into()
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
        Some(token) => match PasswordLink::of(&ctx, token).await? {
            Some(link) => new_password(&ctx, token, Some(&link), false, None),
            None => forgotten(&ctx, "", Some(&dead_link())),
        },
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
        let link = PasswordLink::of(&ctx, &token).await?;
        let invitee = link.as_ref().filter(|it| it.is_invitation);
        let body = PasswordResetBody { token: token.clone(), password: form.text("password") };
        let set = match body.parse() {
            Ok((token, password)) => {
                let call = || {
                    let context = &ctx.context;
                    let password = password.clone();
                    let service = ctx.service();
                    service.reset_password(context, address, key.as_ref(), &token, password)
                };
                let set = write(call).await.0;
                if let (Ok(_), Some(email)) = (&set, invitee.and_then(|it| it.user.email.clone())) {
                    let wanted = SignInRequest { email, password, code: None, label };
                    let call = || {
                        ctx.service().sign_in(&ctx.context, key.as_ref(), address, wanted.clone())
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
        let is_shown = form.optional("show_on_plan").is_some();
        let again = |ctx: &PageContext, problem: &Problem| match problem.code() {
            Code::TokenInvalid => forgotten(ctx, "", Some(problem)),
            _ => new_password(ctx, &token, link.as_ref(), is_shown, Some(problem)),
        };
        return result_page(&ctx, set, "password-reset-done", again);
    }
    let email = form.text("email");
    let body = ForgottenBody { email: email.clone() };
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
    let service = ctx.service();
    let lead = if let Some((user, email)) = service.requested_change(&token).await? {
        let with = [("name", user.name().to_owned().into()), ("email", email.to_string().into())];
        Some(ctx.locale.t_with("email-change-confirm", &with))
    } else {
        let user = service.link_owner(&token, Purpose::EmailVerification).await?;
        user.and_then(|it| it.email).map(String::from)
    };
    let main = match lead {
        Some(lead) => verification(&ctx, &token, Some(lead), None),
        None => dead_verification(&ctx, is_verified(&ctx).await),
    };
    Ok(shown(&ctx, main, None))
}

/// Whether the visitor is signed in, with a verified address.
async fn is_verified(ctx: &PageContext) -> bool {
    let Some(caller) = ctx.caller() else {
        return false;
    };
    let me = read(|consistency| ctx.service().me(caller, consistency)).await;
    me.is_ok_and(|it| it.indexed.value.email_verified_at.is_some())
}

fn dead_verification(ctx: &PageContext, is_verified: bool) -> Markup {
    let locale = &ctx.locale;
    html! {
        section.narrow {
            h1 { (locale.t("email-verify")) }
            (alert(ctx, Some(&dead_link())))
            @if is_verified {
                p role="status" { (locale.t("email-verified-already")) }
                p.actions {
                    a.button.main href="/" { (locale.t("to-start")) }
                    a.button href="/profile" { (locale.t("nav-profile")) }
                }
            } @else if ctx.caller().is_some() {
                (verification_notice(ctx))
            } @else {
                p { (locale.t("email-verify-sign-in")) }
                p { a.button.main href="/sign-in?next=%2Fprofile" { (locale.t("sign-in")) } }
            }
        }
    }
}

/// Tells a member that their address is not verified, and offers a new link.
pub(crate) fn verification_notice(ctx: &PageContext) -> Markup {
    let state = ctx.caller().and_then(|it| ctx.service().verification_of(it));
    html! {
        @if let Some((email, is_sent)) = state {
            form.card.stack #verify-to-see method="post" action="/profile/verify-email" {
                (ctx.hidden_fields())
                @let id = if is_sent { "verify-link-sent" } else { "verify-link-needed" };
                p.lead.user-text { (ctx.locale.t_with(id, &[("email", email.to_string().into())])) }
                p {
                    button.main[!is_sent] {
                        (ctx.locale.t(if is_sent { "letter-again" } else { "email-verify-ask" }))
                    }
                }
            }
        }
    }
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
        let text = ctx.locale.t_with("email-change-done", &[("email", email.to_string().into())]);
        return Ok(crate::shared::notice::Notice::new(text).at(&ctx, "/profile", ""));
    }
    let is_verified = verified.is_err() && is_verified(&ctx).await;
    let again = |ctx: &PageContext, problem: &Problem| match problem.code() {
        Code::TokenInvalid => dead_verification(ctx, is_verified),
        _ => verification(ctx, &token, None, Some(problem)),
    };
    result_page(&ctx, verified, "email-verification-done", again)
}

/// Sends a verification email to the signed-in user.
pub(crate) async fn ask_for_verification(ctx: PageContext, form: Form) -> PageResult {
    let (caller, keyed) = (ctx.member()?.caller, form.write());
    let service = ctx.service();
    let call = || service.request_email_verification(&caller, &keyed);
    let sent = write(call).await.0;
    let again = |ctx: &PageContext, problem: &Problem| {
        html! {
            section.narrow { h1 { (ctx.locale.t("email-verify")) } (alert(ctx, Some(problem))) }
        }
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
                    section.narrow {
                        h1 { (ctx.locale.t("problem-mail-off")) }
                        p.alert { (ctx.locale.t("email-not-sent")) }
                    }
                } @else {
                    (success_message(ctx, done))
                }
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
            @if ctx.caller().is_some() && message != "password-reset-done" {
                p { a.button href="/" { (locale.t("to-start")) } }
            }
            @else {
                p { a.button href="/sign-in" { (locale.t("sign-in")) } }
            }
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
    link: Option<&PasswordLink>,
    is_shown: bool,
    problem: Option<&Problem>,
) -> Markup {
    let invitee = link.filter(|it| it.is_invitation).map(|it| &it.user);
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
                h1.user-text {
                    (welcome::greeting(ctx, user.display_name.as_ref().map(DisplayName::as_str)))
                }
                p { (locale.t("welcome-why")) }
            } @else {
                h1 { (locale.t("password-new")) }
            }
            (alert(ctx, problem))
            form.stack method="post" action=(PASSWORD_RESET_PATH) {
                (ctx.hidden_fields())
                input type="hidden" name="token" value=(token);
                @if let Some(email) = link.and_then(|it| it.user.email.as_ref()) {
                    // A password manager stores the password under this name.
                    label.field {
                        span { (locale.t("email")) }
                        input type="text" autocomplete="username" readonly value=(email);
                    }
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
