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
    mail::postman::{EMAIL_VERIFICATION_PATH, PASSWORD_RESET_PATH},
};

use crate::{
    Shown,
    shared::{
        calls::write,
        context::PageContext,
        form::Form,
        input::{Input, alert},
        layout::{Page, Place},
    },
};

/// The token of an email's link.
fn token_of(query: Option<&str>) -> Option<String> {
    let mut pairs = form_urlencoded::parse(query.unwrap_or("").as_bytes());
    let (_, token) = pairs.find(|(name, _)| name == "token")?;
    (!token.is_empty()).then(|| token.into_owned())
}

/// A forgotten password: whose it is, or, with an email's token, the new one.
pub(crate) async fn password_form(ctx: PageContext, RawQuery(query): RawQuery) -> Shown {
    let token = token_of(query.as_deref());
    let main = match &token {
        None => forgotten(&ctx, "", None),
        Some(token) => new_password(&ctx, token, None),
    };
    Ok(shown(&ctx, main, None))
}

/// Sends a reset email, or sets the new password.
pub(crate) async fn password(
    ctx: PageContext,
    ClientAddress(address): ClientAddress,
    form: Form,
) -> Shown {
    let key = form.write().key;
    if let Some(token) = form.optional("token") {
        let body = PasswordResetBody {
            token: token.clone(),
            password: form.text("password"),
        };
        let set = match body.parse() {
            Ok((token, password)) => {
                let ask = || {
                    let (context, password) = (&ctx.context, password.clone());
                    let service = ctx.service();
                    service.reset_password(context, address, key.as_ref(), &token, password)
                };
                write(ask).await.0
            }
            Err(failure) => Err(failure),
        };
        let again = |ctx: &PageContext, problem: &Problem| new_password(ctx, &token, Some(problem));
        return concluded(&ctx, set, "password-reset-done", again);
    }
    let email = form.text("email");
    let body = ForgottenBody {
        email: email.clone(),
    };
    let sent = match body.parse() {
        Ok(email) => {
            let ask = || {
                let service = ctx.service();
                service.request_password_reset(&ctx.context, address, key.as_ref(), &email)
            };
            write(ask).await.0
        }
        Err(failure) => Err(failure),
    };
    let again = |ctx: &PageContext, problem: &Problem| forgotten(ctx, &email, Some(problem));
    concluded(&ctx, sent, "password-reset-sent", again)
}

/// An address to be verified, with an email's token.
pub(crate) async fn address_form(ctx: PageContext, RawQuery(query): RawQuery) -> Shown {
    let token = token_of(query.as_deref()).unwrap_or_default();
    let main = verification(&ctx, &token, None);
    Ok(shown(&ctx, main, None))
}

pub(crate) async fn address(
    ctx: PageContext,
    ClientAddress(address): ClientAddress,
    form: Form,
) -> Shown {
    let (token, keyed) = (form.text("token"), form.write());
    let ask = || {
        let service = ctx.service();
        service.verify_email(address, &keyed, &token)
    };
    let verified = write(ask).await.0;
    let again = |ctx: &PageContext, problem: &Problem| verification(ctx, &token, Some(problem));
    concluded(&ctx, verified, "email-verification-done", again)
}

/// Sends a verification email to the signed-in user.
pub(crate) async fn ask_for_verification(ctx: PageContext, form: Form) -> Shown {
    let (caller, keyed) = (ctx.member()?.caller, form.write());
    let ask = || {
        let service = ctx.service();
        service.request_email_verification(&caller, &keyed)
    };
    let sent = write(ask).await.0;
    let again = |ctx: &PageContext, problem: &Problem| {
        html! { section.narrow { h1 { (ctx.locale.say("email-verify")) } (alert(ctx, Some(problem))) } }
    };
    concluded(&ctx, sent, "email-verification-sent", again)
}

fn concluded(
    ctx: &PageContext,
    outcome: Result<u64, Failure>,
    done: &str,
    again: impl Fn(&PageContext, &Problem) -> Markup,
) -> Shown {
    let problem = match outcome {
        Ok(_) => return Ok(shown(ctx, told(ctx, done), None)),
        Err(failure) => Problem::from(failure),
    };
    let is_about_the_form = matches!(
        problem.code(),
        Code::InvalidFields
            | Code::TokenInvalid
            | Code::TooManyAttempts
            | Code::EmailAlreadyVerified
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
    let page = Page::new(ctx.locale.say("letters"), Place::SignIn, main);
    page.status(status).show(ctx)
}

fn told(ctx: &PageContext, message: &str) -> Markup {
    let locale = &ctx.locale;
    html! {
        section.narrow {
            h1 { (locale.say("letters-done")) }
            p role="status" { (locale.say(message)) }
            p { a.button href="/sign-in" { (locale.say("sign-in")) } }
        }
    }
}

fn forgotten(ctx: &PageContext, email: &str, problem: Option<&Problem>) -> Markup {
    let locale = &ctx.locale;
    let input = Input {
        name: "email",
        label: locale.say("email"),
        kind: "email",
        complete: "username",
        value: email.to_owned(),
        hint: None,
        required: true,
    };
    html! {
        section.narrow {
            h1 { (locale.say("password-forgotten")) }
            (alert(ctx, problem))
            p { (locale.say("password-forgotten-why")) }
            form.stack method="post" action=(PASSWORD_RESET_PATH) {
                (ctx.hidden())
                (input.show(ctx, problem))
                button.main { (locale.say("letter-send")) }
            }
        }
    }
}

fn new_password(ctx: &PageContext, token: &str, problem: Option<&Problem>) -> Markup {
    let locale = &ctx.locale;
    let hint = locale.say_with("password-hint", &[("min", PASSWORD_CHARS_MIN.into())]);
    let input = Input {
        name: "password",
        label: locale.say("password-new"),
        kind: "password",
        complete: "new-password",
        value: String::new(),
        hint: Some(hint),
        required: true,
    };
    html! {
        section.narrow {
            h1 { (locale.say("password-new")) }
            (alert(ctx, problem))
            form.stack method="post" action=(PASSWORD_RESET_PATH) {
                (ctx.hidden())
                input type="hidden" name="token" value=(token);
                (input.show(ctx, problem))
                button.main { (locale.say("save")) }
            }
            p { a href=(PASSWORD_RESET_PATH) { (locale.say("letter-again")) } }
        }
    }
}

fn verification(ctx: &PageContext, token: &str, problem: Option<&Problem>) -> Markup {
    let locale = &ctx.locale;
    html! {
        section.narrow {
            h1 { (locale.say("email-verify")) }
            (alert(ctx, problem))
            form.stack method="post" action=(EMAIL_VERIFICATION_PATH) {
                (ctx.hidden())
                input type="hidden" name="token" value=(token);
                button.main { (locale.say("email-verify")) }
            }
        }
    }
}
