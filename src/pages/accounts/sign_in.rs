//! Registering, signing in and out.

use std::net::IpAddr;

use axum::{
    extract::RawQuery,
    http::{HeaderValue, StatusCode},
};
use maud::{Markup, html};
use mesto_api::{
    accounts::wire::account::{Credentials, NewUser},
    extract::{ClientAddress, ClientName},
    problem::{Code, Problem},
};
use mesto_booking::text::Email;
use mesto_service::{
    Context, Failure,
    accounts::{passwords::Password, sessions::SignedIn, sign_in::SigningIn},
    limits::{PASSWORD_CHARS_MAX, PASSWORD_CHARS_MIN},
    mail::postman::PASSWORD_RESET_PATH,
};

use crate::{
    Shown,
    shared::{
        context::PageContext,
        errors::{explained, field, title},
        form::Form,
        layout::{Page, Place, go},
        links,
    },
    write,
};

/// Where to go on afterwards.
fn next_of(query: Option<&str>) -> String {
    let pairs = form_urlencoded::parse(query.unwrap_or("").as_bytes());
    let mut next = pairs.filter(|(name, _)| name == "next");
    let next = next.next().map(|(_, value)| value.into_owned());
    next.as_deref()
        .and_then(links::own)
        .unwrap_or("/")
        .to_owned()
}

/// One input of a form, with what was wrong with it.
pub(crate) struct Input<'a> {
    pub(crate) name: &'a str,
    pub(crate) label: String,
    pub(crate) kind: &'a str,
    pub(crate) complete: &'a str,
    pub(crate) value: String,
    pub(crate) hint: Option<String>,
    pub(crate) required: bool,
}

impl Input<'_> {
    pub(crate) fn show(&self, ctx: &PageContext, problem: Option<&Problem>) -> Markup {
        self.show_at(ctx, problem, false)
    }

    /// The same; `first` where typing begins here.
    fn show_at(&self, ctx: &PageContext, problem: Option<&Problem>, first: bool) -> Markup {
        let pointer = format!("/{}", self.name);
        let wrong = problem
            .and_then(|problem| {
                problem
                    .errors()
                    .iter()
                    .find(|error| error.pointer == pointer)
            })
            .map(|error| field(&ctx.locale, error));
        let is_password = self.kind == "password";
        let [wrong_id, hint_id] = ["wrong", "hint"].map(|what| format!("{}-{what}", self.name));
        let described = [
            (wrong.is_some(), &wrong_id),
            (self.hint.is_some(), &hint_id),
        ];
        let described = described.into_iter().filter(|(is_there, _)| *is_there);
        let described: Vec<&str> = described.map(|(_, id)| id.as_str()).collect();
        html! {
            label.field { span { (self.label) }
                input type=(self.kind) name=(self.name) value=[(!is_password).then_some(&self.value)]
                    autocomplete=(self.complete) required[self.required] autofocus[first]
                    aria-invalid=[wrong.is_some().then_some("true")] aria-describedby=[(!described.is_empty()).then(|| described.join(" "))]
                    maxlength=[is_password.then_some(PASSWORD_CHARS_MAX)];
            }
            @if let Some(wrong) = wrong { p.wrong id=(wrong_id) { (wrong) } }
            // The hint stays: where something is wrong, it is needed most.
            @if let Some(hint) = &self.hint { p.hint id=(hint_id) { (hint) } }
        }
    }
}

/// What went wrong with a form as a whole, above it.
pub(crate) fn alert(ctx: &PageContext, problem: Option<&Problem>) -> Markup {
    let Some(problem) = problem else {
        return html! {};
    };
    html! {
        div.alert role="alert" {
            strong { (title(&ctx.locale, problem)) }
            p { (explained(&ctx.locale, problem)) }
        }
    }
}

/// The page to sign in.
pub(crate) async fn sign_in_form(ctx: PageContext, RawQuery(query): RawQuery) -> Shown {
    let next = next_of(query.as_deref());
    if ctx.caller().is_some() {
        return Ok(go(&next, Vec::new()));
    }
    Ok(sign_in_page(&ctx, &next, "", None))
}

fn sign_in_page(
    ctx: &PageContext,
    next: &str,
    email: &str,
    problem: Option<&Problem>,
) -> axum::http::Response<axum::body::Body> {
    let locale = &ctx.locale;
    let input = |name, label: &str, kind, complete| Input {
        name,
        label: locale.say(label),
        kind,
        complete,
        value: email.to_owned(),
        hint: None,
        required: true,
    };
    let code_wanted = problem.is_some_and(|problem| wants_code(problem.code()));
    // What was typed is never in a page. A script that still has it puts it back and asks for the code alone.
    let known = html! {
        (input("email", "email", "email", "username").show(ctx, problem))
        (Input {
            hint: code_wanted.then(|| locale.say("password-once-more")),
            ..input("password", "password", "password", "current-password")
        }.show_at(ctx, problem, code_wanted))
    };
    let main = html! {
        section.narrow {
            h1 { (locale.say("sign-in")) }
            (alert(ctx, problem))
            form.stack method="post" action="/sign-in" data-send {
                (ctx.hidden())
                input type="hidden" name="next" value=(next);
                @if code_wanted { div.stack data-typed { (known) } } @else { (known) }
                @if code_wanted {
                    (Input { value: String::new(), hint: Some(locale.say("code-hint")), ..input("code", "code", "text", "one-time-code") }.show(ctx, problem))
                }
                button.main { (locale.say("sign-in")) }
            }
            p { a href=(PASSWORD_RESET_PATH) { (locale.say("password-forgotten")) } }
            p { (locale.say("no-account")) " " a href={ "/register?next=" (links::encoded(next)) } { (locale.say("register")) } }
        }
    };
    let status = problem.map_or(StatusCode::OK, |problem| problem.code().status());
    Page::new(locale.say("sign-in"), Place::SignIn, main)
        .status(status)
        .show(ctx)
}

/// Signs in.
pub(crate) async fn sign_in(
    ctx: PageContext,
    ClientAddress(address): ClientAddress,
    ClientName(label): ClientName,
    form: Form,
) -> Shown {
    let email = form.text("email");
    let next = form.text("next");
    let next = links::own(&next).unwrap_or("/");
    let credentials = Credentials {
        email: email.clone(),
        password: form.text("password"),
        code: form.optional("code"),
    };
    let opened = match credentials.parse(label) {
        Ok(wanted) => {
            let key = form.write().key;
            let ask = || {
                let service = ctx.service();
                service.sign_in(&ctx.context, key.as_ref(), address, wanted.clone())
            };
            write(ask).await.0
        }
        Err(failure) => Err(failure),
    };
    match opened {
        Ok(session) => Ok(opened_session(&ctx, &session.value, next)),
        Err(failure) => {
            let problem = Problem::from(failure);
            if is_about_the_form(problem.code()) {
                Ok(sign_in_page(&ctx, next, &email, Some(&problem)))
            } else {
                Err(problem.into())
            }
        }
    }
}

fn opened_session(
    ctx: &PageContext,
    session: &SignedIn,
    next: &str,
) -> axum::http::Response<axum::body::Body> {
    let cookies: Vec<HeaderValue> = ctx.open(session);
    go(next, cookies)
}

/// Whether a problem is best said above the form that was sent.
fn is_about_the_form(code: Code) -> bool {
    matches!(
        code,
        Code::InvalidFields
            | Code::BadCredentials
            | Code::SecondFactorRequired
            | Code::CodeRejected
            | Code::TooManyAttempts
            | Code::EmailTaken
            | Code::InvitationNeeded
            | Code::InviteInvalid
            | Code::EmailDomainRefused
    )
}

/// Whether the password was right and a code is what is missing.
fn wants_code(code: Code) -> bool {
    matches!(code, Code::SecondFactorRequired | Code::CodeRejected)
}

/// The page to register.
pub(crate) async fn register_form(ctx: PageContext, RawQuery(query): RawQuery) -> Shown {
    let next = next_of(query.as_deref());
    if ctx.caller().is_some() {
        return Ok(go(&next, Vec::new()));
    }
    Ok(register_page(&ctx, &next, ("", "", ""), None))
}

fn register_page(
    ctx: &PageContext,
    next: &str,
    (email, name, invite): (&str, &str, &str),
    problem: Option<&Problem>,
) -> axum::http::Response<axum::body::Body> {
    let locale = &ctx.locale;
    let input = |name, label: &str, kind, complete, value: &str| Input {
        name,
        label: locale.say(label),
        kind,
        complete,
        value: value.to_owned(),
        hint: None,
        required: true,
    };
    let name = Input {
        required: false,
        hint: Some(locale.say("name-hint")),
        ..input("display_name", "name", "text", "name", name)
    };
    let password = Input {
        hint: Some(locale.say_with("password-hint", &[("min", PASSWORD_CHARS_MIN.into())])),
        ..input("password", "password", "password", "new-password", "")
    };
    let main = html! {
        section.narrow {
            h1 { (locale.say("register")) }
            (alert(ctx, problem))
            form.stack method="post" action="/register" data-send {
                (ctx.hidden())
                input type="hidden" name="next" value=(next);
                (input("email", "email", "email", "email", email).show(ctx, problem))
                (name.show(ctx, problem))
                (password.show(ctx, problem))
                details open[!invite.is_empty() || problem.is_some_and(|problem| wants_invitation(problem.code()))] {
                    summary { (locale.say("invite-have")) }
                    (Input { required: false, ..input("invite", "invite", "text", "off", invite) }.show(ctx, problem))
                }
                button.main { (locale.say("register")) }
            }
            p { (locale.say("have-account")) " " a href={ "/sign-in?next=" (links::encoded(next)) } { (locale.say("sign-in")) } }
        }
    };
    let status = problem.map_or(StatusCode::OK, |problem| problem.code().status());
    Page::new(locale.say("register"), Place::SignIn, main)
        .status(status)
        .show(ctx)
}

/// Whether an invitation may be what is missing.
fn wants_invitation(code: Code) -> bool {
    matches!(
        code,
        Code::InvitationNeeded | Code::InviteInvalid | Code::EmailDomainRefused
    )
}

/// Makes an account, and signs it in.
pub(crate) async fn register(
    ctx: PageContext,
    ClientAddress(address): ClientAddress,
    ClientName(label): ClientName,
    form: Form,
) -> Shown {
    let (email, name) = (form.text("email"), form.text("display_name"));
    let invite = form.text("invite");
    let next = form.text("next");
    let next = links::own(&next).unwrap_or("/");
    match registered(&ctx, address, &form).await {
        Ok((email, password)) => {
            let context: &Context = &ctx.context;
            let wanted = SigningIn {
                email,
                password,
                code: None,
                label,
            };
            let key = form.write().key;
            let ask = || {
                let service = ctx.service();
                service.sign_in(context, key.as_ref(), address, wanted.clone())
            };
            let session = write(ask).await.0.map_err(Failure::after)?;
            Ok(opened_session(&ctx, &session.value, next))
        }
        Err(failure) => {
            let problem = Problem::from(failure);
            if is_about_the_form(problem.code()) {
                let typed = (&*email, &*name, &*invite);
                Ok(register_page(&ctx, next, typed, Some(&problem)))
            } else {
                Err(problem.into())
            }
        }
    }
}

async fn registered(
    ctx: &PageContext,
    address: IpAddr,
    form: &Form,
) -> Result<(Email, Password), Failure> {
    let account = NewUser {
        email: form.text("email"),
        password: form.text("password"),
        display_name: form.optional("display_name"),
        invite: form.optional("invite"),
    };
    let account = account.parse()?;
    let (email, password) = (account.email.clone(), account.password.clone());
    let key = form.write().key;
    let ask = || {
        ctx.service()
            .register(&ctx.context, key.as_ref(), address, account.clone())
    };
    write(ask).await.0?;
    Ok((email, password))
}

/// Signs out. Where the cluster cannot be told, the browser forgets the session all the same.
pub(crate) async fn sign_out(ctx: PageContext, form: Form) -> Shown {
    if let Some(caller) = ctx.caller() {
        let keyed = form.write();
        let ask = || ctx.service().sign_out(caller, &keyed);
        if let Err(failure) = write(ask).await.0 {
            tracing::warn!(?failure, "a session was left open at sign-out");
        }
    }
    Ok(go("/", ctx.close()))
}
