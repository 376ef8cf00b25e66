//! Queries of the mail outbox and of webhooks.

use super::{Page, page};
use crate::{
    ids::{EmailId, MessageId, UserId, WaitId, WebhookId},
    instant::Instant,
    keys,
    ledger::{Event, EventKind},
    mail::{FailedEmail, MailOutbox, Preferences},
    store::Store,
    webhooks::{MAX_WEBHOOKS, SigningSecret, Webhook},
};

/// The most records of an entry that lets somebody join a waitlist.
const MAX_BESIDE_JOINING: usize = 2_048;

#[must_use]
pub fn preferences(store: &dyn Store, user: UserId) -> Preferences {
    keys::preferences::get(store, user)
}

#[must_use]
pub fn mail_outbox(store: &dyn Store) -> MailOutbox {
    keys::mail_outbox::get(store)
}

/// Emails that could not be handed over, oldest first; `after` is the last one of the page before.
#[must_use]
pub fn failed_emails(
    store: &dyn Store,
    after: Option<EmailId>,
    limit: usize,
) -> Page<FailedEmail, EmailId> {
    page(
        limit,
        |limit| keys::failed_email::list(store, after, limit),
        |letter| letter.letter,
    )
}

#[must_use]
pub fn failed_email(store: &dyn Store, letter: EmailId) -> Option<FailedEmail> {
    keys::failed_email::get(store, letter)
}

/// The event that caused an email.
#[must_use]
pub fn event_of_email(store: &dyn Store, letter: EmailId) -> Option<Event> {
    event_at(store, letter.origin())
}

/// The event that a message tells of.
#[must_use]
pub fn event_of_message(store: &dyn Store, message: MessageId) -> Option<Event> {
    event_at(store, message.origin())
}

/// The event by which somebody joined a waitlist, also once they wait no more.
#[must_use]
pub fn event_of_wait(store: &dyn Store, wait: WaitId) -> Option<Event> {
    // An entry lets one person join, so what else it did is little.
    let (index, _) = MessageId::from_number(wait.number()).origin();
    let records = keys::ledger::from(store, (index, 0), MAX_BESIDE_JOINING);
    let mut events = records.into_iter().map(|record| record.event);
    events.find(|event| {
        event.index == index
            && matches!(event.kind, EventKind::WaitJoined { wait: it, .. } if it == wait)
    })
}

fn event_at(store: &dyn Store, at: (u64, u16)) -> Option<Event> {
    let records = keys::ledger::from(store, at, 1);
    let event = records.into_iter().next()?.event;
    ((event.index, event.ordinal) == at).then_some(event)
}

/// All webhooks, oldest first.
#[must_use]
pub fn webhooks(store: &dyn Store) -> Vec<Webhook> {
    keys::webhook::list(store, None, MAX_WEBHOOKS)
}

/// Webhooks, oldest first; `after` is the last one of the page before.
#[must_use]
pub fn webhooks_page(
    store: &dyn Store,
    after: Option<WebhookId>,
    limit: usize,
) -> Page<Webhook, WebhookId> {
    page(
        limit,
        |limit| keys::webhook::list(store, after, limit),
        |webhook| webhook.id,
    )
}

#[must_use]
pub fn webhook(store: &dyn Store, id: WebhookId) -> Option<Webhook> {
    keys::webhook::get(store, id)
}

/// One of the secrets that a webhook has had; `None` before there is any.
#[must_use]
pub fn webhook_secret(store: &dyn Store, id: WebhookId, generation: u16) -> Option<SigningSecret> {
    let key = keys::webhook_key::get(store)?;
    Some(SigningSecret::of(&key, id, generation))
}

/// The secrets with which a webhook signs now, the newest first.
#[must_use]
pub fn webhook_secrets(store: &dyn Store, webhook: &Webhook, now: Instant) -> Vec<SigningSecret> {
    let generations = webhook.generations(now);
    generations
        .filter_map(|generation| webhook_secret(store, webhook.id, generation))
        .collect()
}
