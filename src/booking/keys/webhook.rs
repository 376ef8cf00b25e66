//! Webhooks, by id, so oldest first.
//!
//! Key: `0x65`, webhook 8. Value: [`Webhook`].

use crate::{
    ids::WebhookId,
    store::{Order, Store, StoreMut},
    webhooks::Webhook,
};

pub(crate) const KIND: u8 = 0x65;

fn key(id: WebhookId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: WebhookId) -> Option<Webhook> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, webhook: &Webhook) {
    super::put(store, &key(webhook.id), webhook);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: WebhookId) {
    store.delete(&key(id));
}

/// At most `limit` records in order of id, those after `after`.
pub(crate) fn list(store: &dyn Store, after: Option<WebhookId>, limit: usize) -> Vec<Webhook> {
    let mut from = key(after.unwrap_or(WebhookId::from_number(0)));
    if after.is_some() {
        from.push(0);
    }
    let pairs = store.scan(&from, &super::after(&[KIND]), Order::Ascending, limit);
    pairs
        .iter()
        .map(|(key, value)| super::read(key, value))
        .collect()
}
