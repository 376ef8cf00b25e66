//! Webhook administration: creating, changing, testing and deleting them, and replaying messages.

use mesto_booking::model::{EventKinds, SigningSecret, Webhook, WebhookCommand, WebhookUrl};
use mesto_booking::query::{self, Page};
use mesto_booking::values::{Change, HOUR_MS, KeySecret, MessageId, SpaceId, WebhookId};
use url::Url;

use super::ssrf::could_ever_call;
use crate::shared::{Admin, Consistency, Failure, Indexed, Proposed, ReadView, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::write::outcome;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewWebhook {
    /// The space, by id or slug; `None` for all spaces.
    pub space: Option<String>,
    pub url: WebhookUrl,
    /// The event kinds; `None` for all.
    pub kinds: Option<EventKinds>,
}

/// A change of a webhook. `None` or `Keep` fields keep their values.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WebhookChange {
    pub url: Option<WebhookUrl>,
    pub kinds: Change<EventKinds>,
    /// Whether it delivers.
    pub enabled: Option<bool>,
    /// Only if it still has this version.
    pub expected_version: Option<u32>,
}

impl Service {
    /// Creates a webhook. Its secret is returned again only to a retry with the same key.
    ///
    /// # Errors
    /// Fails if the space is unknown, there are too many webhooks, or the command could not be
    /// decided.
    #[boxed]
    pub async fn create_webhook(
        &self,
        admin: &Admin,
        write: &Write,
        wanted: NewWebhook,
    ) -> Result<Indexed<(Webhook, SigningSecret)>, Failure> {
        // Webhook secrets are derived from a key that signs access tokens, so one must exist.
        self.newest_key(&write.context).await?;

        // A failed check does not return here, because a retry with the same key must get its first
        // reply.
        let NewWebhook { space, url, kinds } = wanted;
        let space = match self.check_callable(&url) {
            Ok(()) => self.space_of_webhook(admin, space.as_deref()).await,
            Err(failure) => Err(failure),
        };
        let command = space.map(|space| WebhookCommand::Create { space, url, kinds }.into());

        let proposed = self.propose_or_replay(admin.actor(), write, command).await?;
        self.with_secret(proposed).await
    }

    /// Gives a webhook a new secret, and returns it. The old secret also signs for `overlap_hours`.
    #[boxed]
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

    /// Returns the webhook with its secret, which is derived from a key that is stored when the
    /// first webhook is created.
    async fn with_secret(
        &self,
        proposed: Proposed,
    ) -> Result<Indexed<(Webhook, SigningSecret)>, Failure> {
        let Indexed { value: webhook, index } = outcome!(proposed, Webhook)?;

        // This node may not have applied the decision yet.
        self.replica
            .wait_applied(index, self.read_deadline())
            .await
            .map_err(|error| Failure::from(error).after())?;

        let no_key = || Failure::Internal("there is no key for secrets of webhooks").after();
        let key = self
            .read_local(|view| self.webhook_key(view))?
            .value
            .map_err(Failure::after)?
            .ok_or_else(no_key)?;
        let secret = SigningSecret::of(&key, webhook.id, webhook.generation);
        Ok(Indexed { value: (webhook, secret), index })
    }

    /// The key from which the secrets of webhooks are derived, unwrapped; `None` if none is stored.
    pub(crate) fn webhook_key(&self, view: &ReadView<'_>) -> Result<Option<KeySecret>, Failure> {
        let stored = query::webhook_key(view.store);
        stored.map(|key| self.data_keys.open(&key)).transpose()
    }

    /// Changes a webhook.
    ///
    /// # Errors
    /// Fails if the webhook does not exist or has another version, or the command could not be
    /// decided.
    #[boxed]
    pub async fn change_webhook(
        &self,
        admin: &Admin,
        write: &Write,
        webhook: WebhookId,
        change: WebhookChange,
    ) -> Result<Indexed<Webhook>, Failure> {
        if let Some(url) = &change.url
            && let Err(failure) = self.check_callable(url)
        {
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
    #[boxed]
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
    /// Fails if the webhook or message does not exist, too many redeliveries are pending, or the
    /// command could not be decided.
    #[boxed]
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
        let why = "webhooks may not call this address: only the public Internet by https, and \
                   networks that the operator has named";
        Err(Failure::field("/url", "address_forbidden", why))
    }

    /// Queues a test message and returns its id.
    ///
    /// # Errors
    /// Fails if the webhook does not exist or is switched off, or the command could not be decided.
    #[boxed]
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

    #[boxed]
    pub async fn delete_webhook(
        &self,
        admin: &Admin,
        write: &Write,
        webhook: WebhookId,
    ) -> Result<u64, Failure> {
        let command = WebhookCommand::Delete { webhook };
        Ok(self.propose(admin.actor(), write, command.into()).await?.index)
    }

    /// Webhooks, oldest first.
    #[boxed]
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

    #[boxed]
    pub async fn webhook(
        &self,
        admin: &Admin,
        consistency: Consistency,
        id: WebhookId,
    ) -> Result<Indexed<Webhook>, Failure> {
        let seen = self.read_as_admin_at(admin, consistency, |view| query::webhook(view.store, id));
        seen.await?.found_or(Failure::NotFound("webhook"))
    }

    /// The id of the space that a new webhook names; `None` for a webhook of all spaces.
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
        let unknown = || Failure::field("/space", "not_found", "there is no such space");
        found.await?.value.map(Some).ok_or_else(unknown)
    }
}
