//! Webhook administration, and the reads and proposals of the [`Dispatcher`](super::dispatcher::Dispatcher).

use std::collections::BTreeMap;

use mesto_booking::{
    Actor,
    ids::{MessageId, SpaceId, UserId, WebhookId},
    instant::HOUR_MS,
    ledger::{Event, EventKind},
    query::{self, Page},
    secret::KeySecret,
    webhooks::{DeliveryProgress, EventKinds, SigningSecret, Webhook, WebhookCommand, WebhookUrl},
};
use url::Url;

use super::ssrf::could_ever_call;
use crate::{
    Admin, Consistency, Context, Failure, Indexed, Proposed, ReadView, Service, Write,
    write::outcome,
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewWebhook {
    /// The space, by id or slug; `None` for all spaces.
    pub space: Option<String>,
    pub url: WebhookUrl,
    /// The event kinds; `None` for all.
    pub kinds: Option<EventKinds>,
}

/// A change of a webhook. `None` fields keep their values.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WebhookChange {
    pub url: Option<WebhookUrl>,
    pub kinds: Option<Option<EventKinds>>,
    /// Whether it delivers.
    pub enabled: Option<bool>,
    /// Only if it still has this version.
    pub expected_version: Option<u32>,
}

/// The pending deliveries of one webhook.
#[derive(Debug, Clone)]
pub struct PendingDeliveries {
    pub webhook: WebhookId,
    pub url: WebhookUrl,
    pub secrets: Vec<SigningSecret>,
    /// The number of failed attempts to deliver the first message.
    pub attempts: u16,
    /// Its version when this was found.
    pub version: u32,
    /// The cursor's current position.
    pub from: u64,
    /// The cursor's position after all messages are delivered.
    pub to: u64,
    /// The messages to redeliver; `None` if the ledger no longer has such a record for the webhook.
    pub again: Vec<(MessageId, Option<Message>)>,
    /// The webhook's new messages, in ledger order.
    pub new: Vec<Message>,
}

/// An event to deliver.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Message {
    pub id: MessageId,
    pub event: Event,
    /// The user that the message concerns, if any.
    pub user: Option<UserId>,
    /// Whether it is one half of a move to another space.
    pub is_move: bool,
}

/// Up to where the dispatcher has found before that there is nothing for a webhook.
pub type Looked = BTreeMap<WebhookId, Reach>;

/// A range of the ledger that the dispatcher need not scan again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Reach {
    /// The webhook's version at the time of the scan. After a change or a replay, it may want events that it skipped.
    pub version: u32,
    /// The range is valid while the cursor is at this position.
    pub cursor: u64,
    /// Up to here.
    pub upto: u64,
}

impl Service {
    /// Creates a webhook. Its secret is returned again only to a retry with the same key.
    ///
    /// # Errors
    /// Where the space is not known, there are too many webhooks, or it could not be decided.
    #[crate::boxed]
    pub async fn create_webhook(
        &self,
        admin: &Admin,
        write: &Write,
        wanted: NewWebhook,
    ) -> Result<Indexed<(Webhook, SigningSecret)>, Failure> {
        // Webhook secrets are derived from a key that signs access tokens, so one must exist.
        self.newest_key(&write.context).await?;
        let space = self.space_of_webhook(admin, wanted.space.as_deref());
        let ready = match self.check_callable(&wanted.url) {
            Ok(()) => space.await,
            Err(failure) => Err(failure),
        };
        let url = wanted.url;
        let kinds = wanted.kinds;
        let command = ready.map(|space| WebhookCommand::Create { space, url, kinds }.into());
        let proposed = self.propose_or_replay(admin.actor(), write, command);
        self.with_secret(proposed.await?).await
    }

    /// Gives a webhook a new secret, shown as at first; the old one signs too for as long as asked.
    #[crate::boxed]
    pub async fn rotate_webhook_secret(
        &self,
        admin: &Admin,
        write: &Write,
        webhook: WebhookId,
        overlap_hours: u16,
    ) -> Result<Indexed<(Webhook, SigningSecret)>, Failure> {
        self.newest_key(&write.context).await?;
        let command = WebhookCommand::RotateSecret {
            webhook,
            overlap_ms: u64::from(overlap_hours) * HOUR_MS,
        };
        let proposed = self.propose(admin.actor(), write, command.into()).await?;
        self.with_secret(proposed).await
    }

    /// Returns the webhook with its secret, which is derived from a key that is stored when the first webhook is created.
    async fn with_secret(
        &self,
        proposed: Proposed,
    ) -> Result<Indexed<(Webhook, SigningSecret)>, Failure> {
        let Indexed { value: webhook, index } = outcome!(proposed, Webhook)?;
        // This node may not have applied the decision yet.
        let deadline = self.read_deadline();
        let applied = self.replica.wait_applied(index, deadline).await;
        applied.map_err(|error| Failure::from(error).after())?;
        let key = self.read_local(|view| self.webhook_key(view))?.value;
        let key = key.map_err(Failure::after)?;
        let secret = key.map(|key| SigningSecret::of(&key, webhook.id, webhook.generation));
        let no_key = || Failure::Internal("there is no key for secrets of webhooks").after();
        let value = (webhook, secret.ok_or_else(no_key)?);
        Ok(Indexed { value, index })
    }

    fn webhook_key(&self, view: &ReadView<'_>) -> Result<Option<KeySecret>, Failure> {
        let stored = query::webhook_key(view.store);
        stored.map(|key| self.data_keys.open(&key)).transpose()
    }

    /// Changes a webhook.
    ///
    /// # Errors
    /// Fails if the webhook does not exist or has another version, or the command could not be decided.
    #[crate::boxed]
    pub async fn change_webhook(
        &self,
        admin: &Admin,
        write: &Write,
        webhook: WebhookId,
        change: WebhookChange,
    ) -> Result<Indexed<Webhook>, Failure> {
        if let Some(Err(failure)) = change.url.as_ref().map(|url| self.check_callable(url)) {
            let first = self.replay_or(admin.actor(), write, failure).await?;
            return outcome!(first, Webhook);
        }
        let command = WebhookCommand::Change {
            webhook,
            url: change.url,
            kinds: change.kinds,
            enabled: change.enabled,
            expected_version: change.expected_version,
        };
        self.decide_webhook(admin, write, command).await
    }

    /// Moves a webhook's cursor to a log index.
    #[crate::boxed]
    pub async fn replay_webhook(
        &self,
        admin: &Admin,
        write: &Write,
        webhook: WebhookId,
        index: u64,
    ) -> Result<Indexed<Webhook>, Failure> {
        let command = WebhookCommand::ReplayFrom { webhook, index };
        self.decide_webhook(admin, write, command).await
    }

    /// Queues a message for redelivery.
    ///
    /// # Errors
    /// Fails if the webhook or message does not exist, too many redeliveries are pending, or the command could not be decided.
    #[crate::boxed]
    pub async fn replay_message(
        &self,
        admin: &Admin,
        write: &Write,
        webhook: WebhookId,
        message: MessageId,
    ) -> Result<Indexed<Webhook>, Failure> {
        let command = WebhookCommand::ReplayOne { webhook, message };
        self.decide_webhook(admin, write, command).await
    }

    async fn decide_webhook(
        &self,
        admin: &Admin,
        write: &Write,
        command: WebhookCommand,
    ) -> Result<Indexed<Webhook>, Failure> {
        let proposed = self.propose(admin.actor(), write, command.into()).await?;
        outcome!(proposed, Webhook)
    }

    /// Refuses an address that no delivery could ever go to.
    fn check_callable(&self, url: &WebhookUrl) -> Result<(), Failure> {
        let parsed = Url::parse(url.as_str()).ok();
        if parsed.is_some_and(|url| could_ever_call(&self.callable_networks(), &url)) {
            return Ok(());
        }
        let why = "webhooks may not call this address: only the public Internet by https, and networks that the operator has \
                   named";
        Err(Failure::field("/url", "address_forbidden", why))
    }

    /// Queues a test message and returns its id.
    ///
    /// # Errors
    /// Fails if the webhook does not exist or is switched off, or the command could not be decided.
    #[crate::boxed]
    pub async fn ping_webhook(
        &self,
        admin: &Admin,
        write: &Write,
        webhook: WebhookId,
    ) -> Result<Indexed<MessageId>, Failure> {
        let command = WebhookCommand::Ping { webhook };
        let proposed = self.propose(admin.actor(), write, command.into()).await?;
        outcome!(proposed, Message)
    }

    #[crate::boxed]
    pub async fn delete_webhook(
        &self,
        admin: &Admin,
        write: &Write,
        webhook: WebhookId,
    ) -> Result<u64, Failure> {
        let command = WebhookCommand::Delete { webhook };
        let proposed = self.propose(admin.actor(), write, command.into());
        Ok(proposed.await?.index)
    }

    /// Webhooks, oldest first.
    #[crate::boxed]
    pub async fn webhooks(
        &self,
        admin: &Admin,
        consistency: Consistency,
        after: Option<WebhookId>,
        limit: usize,
    ) -> Result<Indexed<Page<Webhook, WebhookId>>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| {
            query::webhooks_page(view.store, after, limit)
        })
        .await
    }

    #[crate::boxed]
    pub async fn webhook(
        &self,
        admin: &Admin,
        consistency: Consistency,
        id: WebhookId,
    ) -> Result<Indexed<Webhook>, Failure> {
        let seen = self.read_as_admin_at(admin, consistency, |view| query::webhook(view.store, id));
        seen.await?.found_or(Failure::NotFound("webhook"))
    }

    /// The space that is meant.
    async fn space_of_webhook(
        &self,
        admin: &Admin,
        name: Option<&str>,
    ) -> Result<Option<SpaceId>, Failure> {
        let Some(name) = name else {
            return Ok(None);
        };
        let found = self.read_as_admin(admin, |view| {
            query::space_by_id_or_slug(view.store, name).map(|space| space.id)
        });
        let found = found.await?.value;
        let unknown = || Failure::field("/space", "not_found", "there is no such space");
        found.map(Some).ok_or_else(unknown)
    }

    /// Returns the pending deliveries, one item for each webhook. An item has at most `messages` messages, found among at most
    /// `records` records after the webhook's cursor or after the end of the previous scan.
    pub(crate) fn due_webhooks(
        &self,
        looked: &Looked,
        (records, messages): (usize, usize),
    ) -> Result<Vec<PendingDeliveries>, Failure> {
        let seen = self.read_local(|view| {
            // After a restore without the data key, deliveries wait until there is a new key.
            let Some(key) = self.webhook_key(view)? else {
                return Ok(Vec::new());
            };
            let hooks = query::webhooks(view.store).into_iter();
            let ready = hooks.filter(|hook| hook.is_ready(view.now));
            let due = ready.filter_map(|hook| due(view, &hook, &key, looked, (records, messages)));
            Ok(due.collect())
        })?;
        seen.value
    }

    pub(crate) fn has_webhooks(&self) -> Result<bool, Failure> {
        let seen = self.read_local(|view| !query::webhooks(view.store).is_empty())?;
        Ok(seen.value)
    }

    /// Proposes a webhook's progress and returns its new cursor.
    pub(crate) async fn advance_webhook(
        &self,
        context: &Context,
        webhook: WebhookId,
        progress: DeliveryProgress,
    ) -> Result<Indexed<u64>, Failure> {
        let command = WebhookCommand::Advance { webhook, progress };
        let proposed =
            self.propose(Actor::System, &Write::unkeyed(context), command.into()).await?;
        outcome!(proposed, Cursor)
    }
}

fn due(
    view: &ReadView<'_>,
    hook: &Webhook,
    key: &KeySecret,
    looked: &Looked,
    (records, messages): (usize, usize),
) -> Option<PendingDeliveries> {
    let is_as_it_was =
        |reach: &&Reach| (reach.version, reach.cursor) == (hook.version, hook.cursor);
    let looked = looked.get(&hook.id).filter(is_as_it_was);
    let begin = looked.map_or(hook.cursor, |reach| reach.upto);
    let found = query::ledger(view.store, MessageId::from_number(begin).origin(), records);
    let mut to = begin;
    let mut new = Vec::new();
    for record in found {
        let event = record.event;
        let id = MessageId::assigned(event.index, event.ordinal);
        if hook.wants(&event) {
            if new.len() == messages {
                break;
            }
            new.push(message(view, id, event));
        }
        to = id.number() + 1;
    }
    let again = hook.again.iter().map(|id| {
        let event = query::event_of_message(view.store, *id).filter(|event| hook.wants(event));
        (*id, event.map(|event| message(view, *id, event)))
    });
    let is_new = to > begin || !hook.again.is_empty();
    is_new.then(|| PendingDeliveries {
        webhook: hook.id,
        url: hook.url.clone(),
        secrets: hook.secrets(key, view.now),
        attempts: hook.failing.map_or(0, |failing| failing.attempts),
        version: hook.version,
        from: hook.cursor,
        to,
        again: again.collect(),
        new,
    })
}

fn message(view: &ReadView<'_>, id: MessageId, event: Event) -> Message {
    let of_booking =
        || query::booking(view.store, event.kind.booking()?).filter(|it| !it.is_anonymous());
    let user = event.kind.account().or_else(|| Some(of_booking()?.user));
    // A move to another space is a cancellation in the one, and then a booking in the other.
    let beside = match event.kind {
        EventKind::Cancelled { .. } => event.ordinal.checked_add(1),
        EventKind::Booked { .. } => event.ordinal.checked_sub(1),
        _ => None,
    };
    let beside = beside
        .and_then(|it| query::event_of_message(view.store, MessageId::assigned(event.index, it)));
    let is_move = beside
        .is_some_and(|it| it.kind.booking() == event.kind.booking() && it.space != event.space);
    Message { id, event, user, is_move }
}

/// After how long to try again: five seconds, then three times as long each time, with up to a quarter more by chance.
pub(crate) fn retry_in_ms(attempts: u16, chance: u8) -> u64 {
    let wait_ms = 5_000 * 3_u64.pow(u32::from(attempts.min(10)));
    let wait_ms = wait_ms + wait_ms / 4 * u64::from(chance) / 255;
    wait_ms.min(mesto_booking::webhooks::MAX_RETRY_MS)
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::webhooks::{MAX_ATTEMPTS, MAX_RETRY_MS};

    #[test]
    fn retry_delays_grow_and_total_more_than_a_day() {
        let waits: Vec<u64> = (0..MAX_ATTEMPTS - 1).map(|tries| retry_in_ms(tries, 0)).collect();
        assert!(waits.is_sorted(), "{waits:?}");
        assert_eq!((waits[0], waits[1], waits[10]), (5_000, 15_000, MAX_RETRY_MS));
        assert!(waits.iter().sum::<u64>() > 24 * HOUR_MS, "{waits:?}");
        assert_eq!(retry_in_ms(0, 255), 6_250);
    }
}
