//! Queries of webhooks.

use super::{Page, page};
use crate::model::{MAX_WEBHOOKS, Webhook};
use crate::store::{Store, keys};
use crate::values::WebhookId;

/// All webhooks, oldest first.
pub fn webhooks(store: &dyn Store) -> Vec<Webhook> {
    keys::WEBHOOK.list(store, None, MAX_WEBHOOKS)
}

/// Webhooks, oldest first; `after` is the last one of the page before.
pub fn webhooks_page(
    store: &dyn Store,
    after: Option<WebhookId>,
    limit: usize,
) -> Page<Webhook, WebhookId> {
    page(limit, |limit| keys::WEBHOOK.list(store, after, limit), |webhook| webhook.id)
}

pub fn webhook(store: &dyn Store, id: WebhookId) -> Option<Webhook> {
    keys::WEBHOOK.get(store, id)
}
