//! Letters to people: how far the ledger has been worked off, and those that could not be handed over.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::mail::wire::OutboxBody;
use mesto_booking::{
    ids::LetterId,
    mail::{Subject, Trouble, subject},
    text::TimeZoneName,
};
use mesto_service::{Failure, mail::outbox::ShownLetter};

use super::{Manager, Section, blocks::moment, done, page, pressed};
use crate::{
    Shown,
    accounts::notifications::word,
    read,
    shared::{form::Form, links, session::Guest},
};

const PAGE: usize = 50;

/// The page.
pub(crate) async fn list(manager: Manager, RawQuery(query): RawQuery) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let service = guest.service();
    let mut pairs = form_urlencoded::parse(query.as_deref().unwrap_or("").as_bytes());
    let after = pairs.find(|(name, _)| name == "after");
    let after: Option<LetterId> = after.and_then(|(_, id)| id.parse().ok());
    let read = read(|consistency| service.mail_state(admin, consistency, after, PAGE)).await?;
    let state = &read.seen.value;
    let body = OutboxBody::show(state);
    let reader = &guest.reader;
    let main = html! {
        (done(guest, query.as_deref()))
        div.page-head { h1 { (reader.say("letters")) } }
        p { (reader.say("outbox-why")) }
        dl.strip {
            div { dt { (reader.say("outbox-worked-off")) } dd { (body.worked_off) } }
            div { dt { (reader.say("outbox-waiting")) } dd { (body.waiting) } }
            div { dt { (reader.say("outbox-dead")) } dd { (body.dead) } }
        }
        @if state.stuck.items.is_empty() { p.lead { (reader.say("outbox-none")) } }
        @else {
            div.scroll { table.list {
                thead { tr {
                    th scope="col" { (reader.say("outbox-about")) } th scope="col" { (reader.say("outbox-trouble")) }
                    th scope="col" { (reader.say("outbox-tried")) } th scope="col" { (reader.say("outbox-again")) } th scope="col" { (reader.say("action")) }
                } }
                tbody { @for letter in &state.stuck.items { (row(guest, letter)) } }
            } }
        }
        @if let Some(next) = state.stuck.next {
            p.actions { a.button href=(links::with_query("/admin/letters", [("after", next.to_string())])) { (reader.say("more")) } }
        }
    };
    Ok(page(guest, Section::Letters, reader.say("letters"), &main)
        .seen(read.seen.index, read.stale)
        .show(guest))
}

fn row(guest: &Guest, shown: &ShownLetter) -> Markup {
    let reader = &guest.reader;
    let stuck = &shown.stuck;
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let about = shown.event.as_ref().and_then(|event| subject(&event.kind));
    let topic = about.map_or_else(
        || stuck.letter.to_string(),
        |(topic, _)| reader.say(&word(topic)),
    );
    let trouble = match stuck.trouble {
        Trouble::Postponed { code } => {
            reader.say_with("trouble-postponed", &[("code", code.to_string().into())])
        }
        Trouble::Refused { code } => {
            reader.say_with("trouble-refused", &[("code", code.to_string().into())])
        }
        Trouble::Malformed => reader.say("trouble-malformed"),
    };
    let button = |deed: &str| {
        let word = reader.say(&format!("outbox-{deed}"));
        html! {
            form method="post" action={ "/admin/letters/" (stuck.letter) "/" (deed) } data-send {
                (guest.hidden())
                button.small.danger[deed == "drop"] aria-label={ (word) ": " (topic) } { (word) }
            }
        }
    };
    html! {
        tr {
            th scope="row" { (topic) @if let Some((_, Subject::Booking(booking))) = about { " " a.fine href={ "/bookings/" (booking) } { (booking) } } }
            td { (trouble) }
            td { (reader.say_with("outbox-times", &[("count", stuck.attempts.into())])) ", " (moment(guest, stuck.tried_at, &utc)) " UTC" }
            td { @match stuck.retry_at {
                Some(at) => { (moment(guest, at, &utc)) " UTC" },
                None => span.tag { (reader.say("outbox-given-up")) },
            } }
            td { div.row-do { (button("retry")) (button("drop")) } }
        }
    }
}

/// Tries one again at once, or gives it up.
pub(crate) async fn decide(
    manager: Manager,
    Path((letter, deed)): Path<(String, String)>,
    form: Form,
) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let id: LetterId = letter.parse().map_err(|_| Failure::NotFound("letter"))?;
    let (retry, word) = match deed.as_str() {
        "retry" => (true, "retried"),
        "drop" => (false, "dropped"),
        _ => return Err(Failure::NotFound("page").into()),
    };
    let keyed = form.write();
    let ask = || {
        let service = guest.service();
        service.decide_letter(admin, &keyed, id, retry)
    };
    pressed(guest, &form, format!("/admin/letters?done={word}"), ask).await
}
