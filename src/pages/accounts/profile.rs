//! Oneself: the name, the password, the sessions, the data.

use axum::{
    extract::RawQuery,
    http::{HeaderValue, header},
    response::IntoResponse,
};
use maud::{Markup, html};
use mesto_api::{
    accounts::wire::account::{ExportBody, PasswordChange, Profile},
    bookings::wire::feeds::FeedBody,
    problem::{Code, Problem},
};
use mesto_booking::{Refusal, accounts::account::User, text::TimeZoneName};
use mesto_service::{Failure, accounts::sessions::Sessions, limits::PASSWORD_CHARS_MIN};

use super::{
    notifications,
    sign_in::{Input, alert},
};
use crate::{
    Shown, Stop, read,
    shared::{
        dates,
        form::Form,
        layout::{Page, Place, go},
        session::Guest,
    },
    write,
};

/// What of the page is about a form that was just sent.
#[derive(Default)]
struct Sent<'a> {
    /// With the name as it was typed.
    name: Option<(&'a Problem, &'a str)>,
    password: Option<&'a Problem>,
    erase: Option<&'a Problem>,
    /// The address of the calendar, which is shown once.
    calendar: Option<&'a str>,
}

/// The page.
pub(crate) async fn show(guest: Guest, RawQuery(query): RawQuery) -> Shown {
    let done = query
        .as_deref()
        .and_then(|query| query.strip_prefix("done="));
    let done = done.filter(|done| matches!(*done, "name" | "password" | "calendar"));
    page(&guest, Sent::default(), done).await
}

async fn page(guest: &Guest, sent: Sent<'_>, done: Option<&str>) -> Shown {
    let caller = guest.member()?.caller;
    let service = guest.service();
    let user = read(|consistency| service.me(&caller, consistency)).await?;
    let sessions = read(|consistency| service.sessions(&caller, consistency)).await?;
    let letters = read(|consistency| service.preferences(&caller, consistency)).await?;
    let reader = &guest.reader;
    let problem = sent.name.map(|(problem, _)| problem);
    let problem = problem.or(sent.password).or(sent.erase);
    let status = problem.map(|problem| problem.code().status());
    let main = html! {
        h1 { (reader.say("nav-profile")) }
        @if let Some(done) = done {
            div.banner.done role="status" { strong { (reader.say(&format!("profile-done-{done}"))) } }
        }
        div.cards.flow {
            (name_card(guest, &user.seen.value, sent.name))
            (password_card(guest, sent.password))
            (sessions_card(guest, &sessions.seen.value))
            (calendar_card(guest, sent.calendar))
            (notifications::card(guest, &letters.seen.value))
            (data_card(guest, sent.erase))
        }
    };
    let page = Page::new(reader.say("nav-profile"), Place::Profile, main);
    let page = page.once(sent.calendar.is_some());
    let page = page.seen(user.seen.index, user.stale);
    Ok(page.status(status.unwrap_or_default()).show(guest))
}

fn name_card(guest: &Guest, user: &User, sent: Option<(&Problem, &str)>) -> Markup {
    let reader = &guest.reader;
    let (problem, typed) = sent.unzip();
    let name = user.display_name.as_ref().map(ToString::to_string);
    let input = Input {
        name: "display_name",
        label: reader.say("name"),
        kind: "text",
        complete: "name",
        value: typed.map(str::to_owned).or(name).unwrap_or_default(),
        hint: Some(reader.say("name-hint")),
        required: false,
    };
    html! {
        section.card {
            h2 { (reader.say("profile-you")) }
            (alert(guest, problem.filter(|problem| problem.code() != Code::InvalidFields)))
            @if let Some(email) = &user.email { p { (reader.say("email")) ": " strong { (email) } } }
            @if user.email_verified_at.is_none() {
                form method="post" action="/profile/verify-email" {
                    (guest.hidden())
                    button.small { (reader.say("email-verify-ask")) }
                }
            }
            form.stack method="post" action="/profile/name" data-send {
                (guest.hidden())
                input type="hidden" name="version" value=(user.version);
                (input.show(guest, problem))
                button { (reader.say("save")) }
            }
        }
    }
}

fn password_card(guest: &Guest, problem: Option<&Problem>) -> Markup {
    let reader = &guest.reader;
    let input = |name, label: &str, complete, hint| Input {
        name,
        label: reader.say(label),
        kind: "password",
        complete,
        value: String::new(),
        hint,
        required: true,
    };
    let hint = reader.say_with("password-hint", &[("min", PASSWORD_CHARS_MIN.into())]);
    html! {
        section.card {
            h2 { (reader.say("password")) }
            (alert(guest, problem))
            form.stack method="post" action="/profile/password" {
                (guest.hidden())
                (input("current_password", "password-current", "current-password", None).show(guest, problem))
                (input("new_password", "password-new", "new-password", Some(hint)).show(guest, problem))
                button { (reader.say("password-change")) }
            }
            p { a href="/profile/security" { (reader.say("security")) } }
        }
    }
}

fn sessions_card(guest: &Guest, sessions: &Sessions) -> Markup {
    let reader = &guest.reader;
    // A session is of no space; its times are shown in UTC, and said to be.
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let shown = |at| {
        let date = reader.short_date(dates::local_date(at, &utc));
        format!("{date}, {} UTC", reader.time(at, &utc))
    };
    html! {
        section.card {
            h2 { (reader.say("sessions")) }
            ul.sessions {
                @for session in sessions.open.iter().rev().take(10) {
                    li {
                        @if Some(session.id) == sessions.current { strong { (reader.say("session-this")) } }
                        @else { span { (reader.say("session-other")) } }
                        span.fine { (reader.say_with("session-since", &[("at", shown(session.created_at).into())])) }
                    }
                }
            }
            div.actions {
                form method="post" action="/sign-out" { (guest.hidden()) button { (reader.say("sign-out")) } }
                form method="post" action="/profile/sign-out-everywhere" { (guest.hidden()) button.quiet { (reader.say("sign-out-everywhere")) } }
            }
        }
    }
}

fn calendar_card(guest: &Guest, address: Option<&str>) -> Markup {
    let reader = &guest.reader;
    html! {
        section.card #calendar {
            h2 { (reader.say("calendar")) }
            p { (reader.say("calendar-why")) }
            @if let Some(address) = address {
                div.banner.done role="status" {
                    label.field { span { (reader.say("calendar-address")) } input type="text" readonly value=(address); }
                    p { (reader.say("calendar-secret")) }
                }
            }
            div.actions {
                form method="post" action="/profile/calendar" { (guest.hidden()) button { (reader.say("calendar-open")) } }
                form method="post" action="/profile/calendar/close" { (guest.hidden()) button.quiet { (reader.say("calendar-close")) } }
            }
        }
    }
}

fn data_card(guest: &Guest, problem: Option<&Problem>) -> Markup {
    let reader = &guest.reader;
    html! {
        section.card {
            h2 { (reader.say("my-data")) }
            (alert(guest, problem))
            p { a.button href="/profile/export" download="mesto.json" { (reader.say("export")) } }
            details {
                summary.grave { (reader.say("erase")) }
                p { (reader.say("erase-why")) }
                form.stack method="post" action="/profile/erase" {
                    (guest.hidden())
                    label.check { input type="checkbox" name="sure" value="yes" required; span { (reader.say("erase-sure")) } }
                    button.danger { (reader.say("erase")) }
                }
            }
        }
    }
}

/// Changes what the user is called.
pub(crate) async fn rename(guest: Guest, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let profile = Profile {
        display_name: Some(form.optional("display_name")),
    };
    let name = match profile.parse() {
        Ok(name) => name.flatten(),
        Err(failure) => {
            let problem = Problem::from(failure);
            let typed = form.text("display_name");
            let sent = Sent {
                name: Some((&problem, &typed)),
                ..Sent::default()
            };
            return page(&guest, sent, None).await;
        }
    };
    let version = form.text("version").parse().ok();
    let keyed = form.write();
    let ask = || {
        let service = guest.service();
        service.rename(&caller, &keyed, name.clone(), version)
    };
    match write(ask).await.0 {
        Ok(_) => Ok(go("/profile?done=name", Vec::new())),
        Err(failure) => Err(Stop::of_form(failure, &guest, &form)),
    }
}

/// Changes the password.
pub(crate) async fn change_password(guest: Guest, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let change = PasswordChange {
        current_password: form.text("current_password"),
        new_password: form.text("new_password"),
    };
    let key = form.write().key;
    let changed = match change.parse() {
        Ok((current, new)) => {
            let ask = || {
                let (current, new) = (current.clone(), new.clone());
                let service = guest.service();
                service.change_password(&guest.context, &caller, key.as_ref(), current, new)
            };
            write(ask).await.0
        }
        Err(failure) => Err(failure),
    };
    match changed {
        // Whoever changes a password may fear that somebody has a copy of this very browser's session.
        Ok(_) => {
            let cookies = guest.part_ways(key.as_ref()).await;
            Ok(go("/profile?done=password", cookies))
        }
        Err(failure) => {
            let problem = Problem::from(failure);
            let about_it = matches!(
                problem.code(),
                Code::InvalidFields | Code::BadCredentials | Code::TooManyAttempts
            );
            if !about_it {
                return Err(problem.into());
            }
            let sent = Sent {
                password: Some(&problem),
                ..Sent::default()
            };
            page(&guest, sent, None).await
        }
    }
}

/// Makes an address for calendar programs, and shows it this once.
pub(crate) async fn open_calendar(guest: Guest, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let keyed = form.write();
    let ask = || guest.service().open_feed(&caller, &keyed);
    match write(ask).await.0 {
        Ok(seen) => {
            let path = FeedBody::show(&seen.value).path;
            let address = format!("{}{path}", guest.origin());
            let sent = Sent {
                calendar: Some(&address),
                ..Sent::default()
            };
            page(&guest, sent, None).await
        }
        Err(failure) => Err(Stop::of_form(failure, &guest, &form)),
    }
}

/// Closes the calendar.
pub(crate) async fn close_calendar(guest: Guest, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let keyed = form.write();
    let ask = || guest.service().close_feed(&caller, &keyed);
    match write(ask).await.0 {
        Ok(_) => Ok(go("/profile?done=calendar", Vec::new())),
        Err(failure) => Err(Stop::of_form(failure, &guest, &form)),
    }
}

/// Closes every session of the user's.
pub(crate) async fn sign_out_everywhere(guest: Guest, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let keyed = form.write();
    let ask = || {
        let service = guest.service();
        service.sign_out_everywhere(&caller, &keyed)
    };
    match write(ask).await.0 {
        Ok(_) => Ok(go("/", guest.close())),
        Err(failure) => Err(Stop::of_form(failure, &guest, &form)),
    }
}

/// Everything that is stored about the user, as a file.
pub(crate) async fn export(guest: Guest) -> Shown {
    let caller = guest.member()?.caller;
    let seen = guest.service().export(&caller, Default::default()).await?;
    let mut response = axum::Json(ExportBody::show(&seen.value)).into_response();
    response.headers_mut().insert(
        header::CONTENT_DISPOSITION,
        HeaderValue::from_static("attachment; filename=\"mesto.json\""),
    );
    Ok(response)
}

/// Erases the account.
pub(crate) async fn erase(guest: Guest, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    if form.optional("sure").is_none() {
        let problem = Problem::from(Failure::field("/sure", "missing_field", "it is needed"));
        let sent = Sent {
            erase: Some(&problem),
            ..Sent::default()
        };
        return page(&guest, sent, None).await;
    }
    let keyed = form.write();
    let ask = || guest.service().erase(&caller, &keyed);
    match write(ask).await.0 {
        Ok(_) => Ok(go("/?done=erased", guest.close())),
        Err(Failure::Refused(refused)) if refused.refusal == Refusal::SignInTooOld => {
            let problem = Problem::from(Failure::Refused(refused));
            let sent = Sent {
                erase: Some(&problem),
                ..Sent::default()
            };
            page(&guest, sent, None).await
        }
        Err(failure) => Err(Stop::of_form(failure, &guest, &form)),
    }
}
