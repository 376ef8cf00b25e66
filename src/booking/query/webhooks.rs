//! Queries of webhooks and their signing secrets.

use super::{Page, page};
use crate::{
    ids::WebhookId,
    instant::Instant,
    keys,
    store::Store,
    webhooks::{MAX_WEBHOOKS, SigningSecret, Webhook},
};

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
