//! The profile's card of open sessions, and the forms that close one of them or all.

use std::cmp::Reverse;

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::Session;
use mesto_booking::values::{SessionId, TimeZoneName};
use mesto_service::Failure;
use mesto_service::use_cases::Sessions;

use super::browser::Browser;
use crate::{
    PageError, PageResult,
    shared::{
        calls::with_retries, context::PageContext, dates, flash::Flash, form::Form,
        layout::redirect, locale::Locale, path::PathId,
    },
};

/// The most sessions that are listed. Closing one brings up the next.
const MAX_SHOWN: usize = 10;

pub(super) fn card(ctx: &PageContext, sessions: &Sessions) -> Html {
    let locale = &ctx.locale;
    let is_current = |session: &Session| Some(session.id) == sessions.current;

    let mut listed = Vec::from_iter(&sessions.open);
    listed.sort_by_key(|session| Reverse((is_current(session), session.rotated_at, session.id)));
    let unlisted = listed.len().saturating_sub(MAX_SHOWN);

    html! {
        section.card #sessions {
            h2 { (locale.t("sessions")) }
            ul.sessions {
                @for session in listed.into_iter().take(MAX_SHOWN) {
                    (item(ctx, session, is_current(session)))
                }
            }
            @if unlisted > 0 {
                p.fine { (locale.t_with("sessions-unlisted", &[("count", unlisted.into())])) }
            }

            div.actions {
                form method="post" action="/sign-out" {
                    (ctx.hidden_fields())
                    button { (locale.t("sign-out")) }
                }
                form method="post" action="/profile/sign-out-everywhere" {
                    (ctx.hidden_fields())
                    button.quiet { (locale.t("sign-out-everywhere")) }
                }
            }
        }
    }
}

fn item(ctx: &PageContext, session: &Session, is_current: bool) -> Html {
    let locale = &ctx.locale;
    let name = name(locale, session);
    let since = locale.t_with("session-since", &[("at", time(locale, session.created_at).into())]);
    let used = locale.t_with("session-used", &[("at", time(locale, session.rotated_at).into())]);

    html! {
        li {
            span {
                strong.user-text { (name) }
                @if is_current { " " span.tag { (locale.t("session-this")) } }
            }
            span.fine { (since) }

            @if !is_current {
                @if session.rotated_at != session.created_at { span.fine { (used) } }
                @let action = format!("/profile/sessions/{}/close", session.id);
                @let close = locale.t("session-close");
                form method="post" action=(action) data-send {
                    (ctx.hidden_fields())
                    button.quiet.small aria-label={ (close) ": " (name) ", " (since) } { (close) }
                }
            }
        }
    }
}

/// A session as its user knows it, such as "Firefox on Windows".
fn name(locale: &Locale, session: &Session) -> String {
    let label = session.label.as_ref().map_or("", |label| label.as_str());
    let browser = Browser::of(label);
    if let (Some(name), Some(system)) = (browser.name, browser.system) {
        let names = [("browser", name.into()), ("system", system.into())];
        return locale.t_with("session-browser", &names);
    }

    // A program that signs in through the API begins with its own name, such as `curl/8.5.0`.
    let program = label.split_whitespace().next();
    let known = browser.name.or(browser.system).or(program);
    known.map_or_else(|| locale.t("session-unknown"), str::to_owned)
}

/// A session belongs to no space, so its times are shown in UTC and labelled as such.
fn time(locale: &Locale, at: Instant) -> String {
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let date = locale.short_date(dates::local_date(at, &utc));
    format!("{date}, {} UTC", locale.time(at, &utc))
}

/// Closes one session of the user's.
pub(crate) async fn close(ctx: PageContext, id: PathId<SessionId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;

    match with_retries(|| ctx.service().close_session(&caller, form.write(), id)).await {
        // A session that has ended since the page was shown is what the user asked for.
        Ok(_) | Err(Failure::NotFound(_)) => {
            Ok(Flash::new(ctx.locale.t("session-closed")).at(&ctx, "/profile", "sessions"))
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

/// Closes every session of the user's.
pub(crate) async fn close_all(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    form.submit(&ctx, || ctx.service().sign_out_everywhere(&caller, form.write())).await?;
    Ok(redirect("/", ctx.sign_out_cookies()))
}
