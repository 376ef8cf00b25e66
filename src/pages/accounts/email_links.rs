//! What letters lead to: a forgotten password, an address to be verified.
//!
//! A letter's link only opens a page; it takes a button to use its token up, since programs that look through mail open links.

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

use super::sign_in::{Input, alert};
use crate::{
    Shown,
    shared::{
        form::Form,
        layout::{Page, Place},
        session::Guest,
    },
    write,
};

/// The token of a letter's link.
fn token_of(query: Option<&str>) -> Option<String> {
    let mut pairs = form_urlencoded::parse(query.unwrap_or("").as_bytes());
    let (_, token) = pairs.find(|(name, _)| name == "token")?;
    (!token.is_empty()).then(|| token.into_owned())
}

/// A forgotten password: whose it is, or, with a letter's token, the new one.
pub(crate) async fn password_form(guest: Guest, RawQuery(query): RawQuery) -> Shown {
    let token = token_of(query.as_deref());
    let main = match &token {
        None => forgotten(&guest, "", None),
        Some(token) => new_password(&guest, token, None),
    };
    Ok(shown(&guest, main, None))
}

/// Has a letter sent, or sets the new password.
pub(crate) async fn password(
    guest: Guest,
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
                    let (context, password) = (&guest.context, password.clone());
                    let service = guest.service();
                    service.reset_password(context, address, key.as_ref(), &token, password)
                };
                write(ask).await.0
            }
            Err(failure) => Err(failure),
        };
        let again = |guest: &Guest, problem: &Problem| new_password(guest, &token, Some(problem));
        return concluded(&guest, set, "password-reset-done", again);
    }
    let email = form.text("email");
    let body = ForgottenBody {
        email: email.clone(),
    };
    let sent = match body.parse() {
        Ok(email) => {
            let ask = || {
                let service = guest.service();
                service.request_password_reset(&guest.context, address, key.as_ref(), &email)
            };
            write(ask).await.0
        }
        Err(failure) => Err(failure),
    };
    let again = |guest: &Guest, problem: &Problem| forgotten(guest, &email, Some(problem));
    concluded(&guest, sent, "password-reset-sent", again)
}

/// An address to be verified, with a letter's token.
pub(crate) async fn address_form(guest: Guest, RawQuery(query): RawQuery) -> Shown {
    let token = token_of(query.as_deref()).unwrap_or_default();
    let main = verification(&guest, &token, None);
    Ok(shown(&guest, main, None))
}

/// Verifies it.
pub(crate) async fn address(
    guest: Guest,
    ClientAddress(address): ClientAddress,
    form: Form,
) -> Shown {
    let (token, keyed) = (form.text("token"), form.write());
    let ask = || {
        let service = guest.service();
        service.verify_email(address, &keyed, &token)
    };
    let verified = write(ask).await.0;
    let again = |guest: &Guest, problem: &Problem| verification(guest, &token, Some(problem));
    concluded(&guest, verified, "email-verification-done", again)
}

/// Has a letter sent that verifies the address of who is signed in.
pub(crate) async fn ask_for_verification(guest: Guest, form: Form) -> Shown {
    let (caller, keyed) = (guest.member()?.caller, form.write());
    let ask = || {
        let service = guest.service();
        service.request_email_verification(&caller, &keyed)
    };
    let sent = write(ask).await.0;
    let again = |guest: &Guest, problem: &Problem| {
        html! { section.narrow { h1 { (guest.reader.say("email-verify")) } (alert(guest, Some(problem))) } }
    };
    concluded(&guest, sent, "email-verification-sent", again)
}

fn concluded(
    guest: &Guest,
    outcome: Result<u64, Failure>,
    done: &str,
    again: impl Fn(&Guest, &Problem) -> Markup,
) -> Shown {
    let problem = match outcome {
        Ok(_) => return Ok(shown(guest, told(guest, done), None)),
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
        Ok(shown(guest, again(guest, &problem), Some(&problem)))
    } else {
        Err(problem.into())
    }
}

fn shown(
    guest: &Guest,
    main: Markup,
    problem: Option<&Problem>,
) -> axum::http::Response<axum::body::Body> {
    let status = problem.map_or(StatusCode::OK, |problem| problem.code().status());
    let page = Page::new(guest.reader.say("letters"), Place::SignIn, main);
    page.status(status).show(guest)
}

fn told(guest: &Guest, message: &str) -> Markup {
    let reader = &guest.reader;
    html! {
        section.narrow {
            h1 { (reader.say("letters-done")) }
            p role="status" { (reader.say(message)) }
            p { a.button href="/sign-in" { (reader.say("sign-in")) } }
        }
    }
}

fn forgotten(guest: &Guest, email: &str, problem: Option<&Problem>) -> Markup {
    let reader = &guest.reader;
    let input = Input {
        name: "email",
        label: reader.say("email"),
        kind: "email",
        complete: "username",
        value: email.to_owned(),
        hint: None,
        required: true,
    };
    html! {
        section.narrow {
            h1 { (reader.say("password-forgotten")) }
            (alert(guest, problem))
            p { (reader.say("password-forgotten-why")) }
            form.stack method="post" action=(PASSWORD_RESET_PATH) {
                (guest.hidden())
                (input.show(guest, problem))
                button.main { (reader.say("letter-send")) }
            }
        }
    }
}

fn new_password(guest: &Guest, token: &str, problem: Option<&Problem>) -> Markup {
    let reader = &guest.reader;
    let hint = reader.say_with("password-hint", &[("min", PASSWORD_CHARS_MIN.into())]);
    let input = Input {
        name: "password",
        label: reader.say("password-new"),
        kind: "password",
        complete: "new-password",
        value: String::new(),
        hint: Some(hint),
        required: true,
    };
    html! {
        section.narrow {
            h1 { (reader.say("password-new")) }
            (alert(guest, problem))
            form.stack method="post" action=(PASSWORD_RESET_PATH) {
                (guest.hidden())
                input type="hidden" name="token" value=(token);
                (input.show(guest, problem))
                button.main { (reader.say("save")) }
            }
            p { a href=(PASSWORD_RESET_PATH) { (reader.say("letter-again")) } }
        }
    }
}

fn verification(guest: &Guest, token: &str, problem: Option<&Problem>) -> Markup {
    let reader = &guest.reader;
    html! {
        section.narrow {
            h1 { (reader.say("email-verify")) }
            (alert(guest, problem))
            form.stack method="post" action=(EMAIL_VERIFICATION_PATH) {
                (guest.hidden())
                input type="hidden" name="token" value=(token);
                button.main { (reader.say("email-verify")) }
            }
        }
    }
}
