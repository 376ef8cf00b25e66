//! The pages that emails link to: password reset and email verification.
//!
//! An email's link only opens a page; it takes a button to use its token up, since programs that
//! look through mail open links.

use std::net::IpAddr;

use axum::{body::Body, extract::RawQuery, http::Response};
use maud::{Html, html};
use mesto_api::{
    accounts::wire::credentials::{ForgottenBody, PasswordResetBody},
    extract::ClientAddress,
    problem::{Code, Problem},
};
use mesto_booking::Refusal;
use mesto_booking::model::{Purpose, User};
use mesto_booking::values::DisplayName;
use mesto_service::Failure;
use mesto_service::shared::MIN_PASSWORD_CHARS;
use mesto_service::use_cases::SignInRequest;
use mesto_service::use_cases::mail::{EMAIL_VERIFICATION_PATH, PASSWORD_RESET_PATH};

use super::{browser::Browser, sign_in::opened_session, sso, welcome};
use crate::{
    PageResult,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        field::Field,
        flash::Flash,
        form::Form,
        layout::{NavItem, Page},
        legal_links,
    },
};

/// The messages that title the pages of each kind of link.
const RESET_TITLE: &str = "password-new";
const VERIFICATION_TITLE: &str = "email-verify";

/// The token of an email's link.
fn token_of(query: Option<&str>) -> Option<String> {
    let mut pairs = form_urlencoded::parse(query.unwrap_or("").as_bytes());
    let (_, token) = pairs.find(|(name, _)| name == "token")?;
    if token.is_empty() { None } else { Some(token.into_owned()) }
}

/// A valid link that sets a password.
struct PasswordLink {
    user: User,
    is_invitation: bool,
}

impl PasswordLink {
    /// Looks the token up as a password reset, and then as an invitation.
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

/// Shows the form that asks for a reset email or, given an email's token, for the new password.
pub(crate) async fn password_form(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let methods = sso::methods(&ctx).await?;
    if !methods.passwords {
        return Ok(sso::without_passwords(&ctx, &methods, "/", None));
    }

    let token = token_of(query.as_deref());
    let main = match &token {
        None => forgotten_form(&ctx, "", None),
        Some(token) => match PasswordLink::of(&ctx, token).await? {
            Some(link) => new_password_form(&ctx, token, Some(&link), false, None),
            None => forgotten_form(&ctx, "", Some(&dead_link())),
        },
    };
    Ok(page(&ctx, RESET_TITLE, main, None))
}

/// Sends a reset email, or sets the new password.
pub(crate) async fn password(
    ctx: PageContext,
    ClientAddress(address): ClientAddress,
    browser: Browser,
    form: Form,
) -> PageResult {
    match form.optional("token") {
        Some(token) => set_password(&ctx, address, browser, &form, &token).await,
        None => send_reset_email(&ctx, address, &form).await,
    }
}

/// Sets the password of the link's owner. An invited member is also signed in.
async fn set_password(
    ctx: &PageContext,
    address: IpAddr,
    browser: Browser,
    form: &Form,
    token: &str,
) -> PageResult {
    // Setting the password uses the token up, so its owner is looked up first.
    let link = PasswordLink::of(ctx, token).await?;
    let show_on_plan = form.optional("show_on_plan").is_some();
    let form_again = |ctx: &PageContext, problem: &Problem| match problem.code() {
        Code::TokenInvalid => forgotten_form(ctx, "", Some(problem)),
        _ => new_password_form(ctx, token, link.as_ref(), show_on_plan, Some(problem)),
    };
    let finish =
        |outcome| result_page(ctx, outcome, RESET_TITLE, "password-reset-done", form_again);

    let body = PasswordResetBody { token: token.to_owned(), password: form.text("password") };
    let (token, password) = match body.parse() {
        Ok(parsed) => parsed,
        Err(failure) => return finish(Err(failure)),
    };

    let key = form.write().key.as_ref();
    let service = ctx.service();
    let call = || service.reset_password(&ctx.context, address, key, &token, password.clone());
    let outcome = with_retries(call).await;

    if outcome.is_ok()
        && let Some(link) = &link
        && link.is_invitation
        && let Some(email) = link.user.email.clone()
    {
        let wanted = SignInRequest { email, password, code: None, label: browser.label() };
        let call = || service.sign_in(&ctx.context, key, address, wanted.clone());
        // If this fails, the password is set all the same, and the page below leads to the sign-in.
        if let Ok(session) = with_retries(call).await {
            welcome::store_choices(ctx, &session.value, form).await;
            return Ok(opened_session(ctx, &session.value, "/"));
        }
    }

    finish(outcome)
}

async fn send_reset_email(ctx: &PageContext, address: IpAddr, form: &Form) -> PageResult {
    let key = form.write().key.as_ref();
    let typed = form.text("email");
    let body = ForgottenBody { email: typed.clone() };
    let sent = match body.parse() {
        Ok(email) => {
            let service = ctx.service();
            let call = || service.request_password_reset(&ctx.context, address, key, &email);
            with_retries(call).await
        }
        Err(failure) => Err(failure),
    };

    let form_again =
        |ctx: &PageContext, problem: &Problem| forgotten_form(ctx, &typed, Some(problem));
    result_page(ctx, sent, RESET_TITLE, "password-reset-sent", form_again)
}

/// Shows the button that verifies an address, or confirms a change of address, by an email's token.
pub(crate) async fn address_form(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let token = token_of(query.as_deref()).unwrap_or_default();
    let service = ctx.service();
    let lead = if let Some((user, email)) = service.requested_change(&token).await? {
        let with = [("name", user.name().to_owned().into()), ("email", email.to_string().into())];
        Some(ctx.locale.t_with("email-change-confirm", &with))
    } else {
        let user = service.link_owner(&token, Purpose::EmailVerification).await?;
        user.and_then(|user| user.email).map(String::from)
    };

    let main = match lead {
        Some(lead) => verification_form(&ctx, &token, Some(lead), None),
        None => dead_verification(&ctx, is_verified(&ctx).await),
    };
    Ok(page(&ctx, VERIFICATION_TITLE, main, None))
}

/// Whether the visitor is signed in, with a verified address.
async fn is_verified(ctx: &PageContext) -> bool {
    let Some(caller) = ctx.caller() else {
        return false;
    };
    let me = read(|consistency| ctx.service().me(caller, consistency)).await;
    me.is_ok_and(|me| me.indexed.value.email_verified_at.is_some())
}

/// The page for a verification link that is no longer valid.
fn dead_verification(ctx: &PageContext, is_verified: bool) -> Html {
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
pub(crate) fn verification_notice(ctx: &PageContext) -> Html {
    let state = ctx.caller().and_then(|caller| ctx.service().verification_of(caller));
    html! {
        @if let Some((email, is_sent)) = state {
            form.card.stack #verify-to-see method="post" action="/profile/verify-email" {
                (ctx.hidden_fields())
                @let with = [("email", email.to_string().into())];
                p.lead.user-text {
                    @if is_sent {
                        (ctx.email_text("verify-link-sent", &with))
                    } @else {
                        (ctx.locale.t_with("verify-link-needed", &with))
                    }
                }
                p {
                    button.main[!is_sent] {
                        (ctx.locale.t(if is_sent { "letter-again" } else { "email-verify-ask" }))
                    }
                }
            }
        }
    }
}

/// Uses the token up: verifies the address, or completes a change of address.
pub(crate) async fn address(
    ctx: PageContext,
    ClientAddress(address): ClientAddress,
    form: Form,
) -> PageResult {
    let token = form.text("token");
    let service = ctx.service();

    // The requested change is read first, while its token is still valid.
    let change = service.requested_change(&token).await.ok().flatten();
    let call = || service.verify_email(address, form.write(), &token);
    let verified = with_retries(call).await;

    if verified.is_ok()
        && let Some((user, email)) = change
        && ctx.caller().is_some_and(|caller| caller.user == user.id)
    {
        let text = ctx.locale.t_with("email-change-done", &[("email", email.to_string().into())]);
        return Ok(Flash::new(text).at(&ctx, "/profile", ""));
    }

    let is_verified = verified.is_err() && is_verified(&ctx).await;
    let form_again = |ctx: &PageContext, problem: &Problem| match problem.code() {
        Code::TokenInvalid => dead_verification(ctx, is_verified),
        _ => verification_form(ctx, &token, None, Some(problem)),
    };
    result_page(&ctx, verified, VERIFICATION_TITLE, "email-verification-done", form_again)
}

/// Sends a verification email to the signed-in user.
pub(crate) async fn ask_for_verification(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let call = || ctx.service().request_email_verification(&caller, form.write());
    let sent = with_retries(call).await;

    let form_again = |ctx: &PageContext, problem: &Problem| {
        html! {
            section.narrow { h1 { (ctx.locale.t("email-verify")) } (alert(ctx, Some(problem))) }
        }
    };
    result_page(&ctx, sent, VERIFICATION_TITLE, "email-verification-sent", form_again)
}

/// Shows the message `done` after a success, and `form_again` after a problem with the form.
fn result_page(
    ctx: &PageContext,
    outcome: Result<u64, Failure>,
    title: &str,
    done: &str,
    form_again: impl Fn(&PageContext, &Problem) -> Html,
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
            return Ok(page(ctx, title, main, None));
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
        Ok(page(ctx, title, form_again(ctx, &problem), Some(&problem)))
    } else {
        Err(problem.into())
    }
}

fn page(ctx: &PageContext, title: &str, main: Html, problem: Option<&Problem>) -> Response<Body> {
    Page::new(ctx.locale.t(title), NavItem::SignIn, main).status_of(problem).show(ctx)
}

fn success_message(ctx: &PageContext, message: &str) -> Html {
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

fn forgotten_form(ctx: &PageContext, email: &str, problem: Option<&Problem>) -> Html {
    let locale = &ctx.locale;
    let field = Field::email("email", locale.t("email"))
        .value(email)
        .attribute("autocomplete", "username")
        .required(true);

    html! {
        section.narrow {
            h1 { (locale.t("password-forgotten")) }
            (alert(ctx, problem))
            p { (ctx.email_text("password-forgotten-why", &[])) }
            form.stack method="post" action=(PASSWORD_RESET_PATH) {
                (ctx.hidden_fields())
                (field.show(ctx, problem))
                button.main { (locale.t("letter-send")) }
            }
        }
    }
}

/// An invited member is also greeted, and asked whether to be shown on the plan. `show_on_plan` is
/// their answer so far.
fn new_password_form(
    ctx: &PageContext,
    token: &str,
    link: Option<&PasswordLink>,
    show_on_plan: bool,
    problem: Option<&Problem>,
) -> Html {
    let invitee = link.filter(|link| link.is_invitation).map(|link| &link.user);
    let locale = &ctx.locale;
    let hint = locale.t_with("password-hint", &[("min", MIN_PASSWORD_CHARS.into())]);
    let password =
        Field::new_password("password", locale.t("password-new")).required(true).hint(hint);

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
                @if let Some(email) = link.and_then(|link| link.user.email.as_ref()) {
                    // A password manager stores the password under this name.
                    (Field::text("username", locale.t("email"))
                        .value(email.as_str())
                        .attribute("autocomplete", "username")
                        .flag("readonly", true)
                        .show(ctx, None))
                }
                (password.show(ctx, problem))
                @if invitee.is_some() { (welcome::question(ctx, show_on_plan)) }
                button.main { (locale.t(if invitee.is_some() { "welcome-start" } else { "save" })) }
                @if invitee.is_some() { (legal_links::beside_button(ctx)) }
            }
            p { a href=(PASSWORD_RESET_PATH) { (locale.t("letter-again")) } }
        }
    }
}

fn verification_form(
    ctx: &PageContext,
    token: &str,
    lead: Option<String>,
    problem: Option<&Problem>,
) -> Html {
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
