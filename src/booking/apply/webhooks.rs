//! Creating, changing and advancing webhooks.

use super::{Applier, check_version};
use crate::model::webhooks::{MAX_ATTEMPTS, MAX_RETRY_MS, key_from};
use crate::model::{
    Actor, DeliveryProgress, EventKind, EventKinds, Failing, Invalid, Limited, MAX_OVERLAP_MS,
    MAX_REDELIVERIES, MAX_WEBHOOKS, Outcome, RecordKind, Refusal, Webhook, WebhookAction,
    WebhookCommand, WebhookEvent, WebhookState, WebhookUrl, Wrappable,
};
use crate::store::keys;
use crate::values::{Added, Change, Limit, MessageId, SpaceId, UserId, WebhookId, gate};

/// How many secrets one webhook may have, one after the other.
const MAX_ROTATIONS: usize = u16::MAX as usize;

impl Applier<'_> {
    pub(super) fn decide_webhook(&mut self, command: WebhookCommand) -> Result<Outcome, Refusal> {
        // The leader reports deliveries. Every other command is an administrator's.
        if !matches!(command, WebhookCommand::Advance { .. }) {
            self.require_admin()?;
        }

        match command {
            WebhookCommand::Create { space, url, kinds } => self.create_webhook(space, url, kinds),
            WebhookCommand::Change { webhook, url, kinds, enabled, expected_version } => {
                self.change_webhook(webhook, url, kinds, enabled, expected_version)
            }
            WebhookCommand::Delete { webhook } => self.delete_webhook(webhook),
            WebhookCommand::RotateSecret { webhook, overlap_ms } => {
                self.rotate_webhook_secret(webhook, overlap_ms)
            }
            WebhookCommand::Ping { webhook } => self.ping_webhook(webhook),
            WebhookCommand::ReplayFrom { webhook, index } => self.replay_from(webhook, index),
            WebhookCommand::ReplayOne { webhook, message } => self.replay_one(webhook, message),
            WebhookCommand::Advance { webhook, progress } => {
                self.advance_webhook(webhook, &progress)
            }
        }
    }

    fn create_webhook(
        &mut self,
        space: Option<SpaceId>,
        url: WebhookUrl,
        kinds: Option<EventKinds>,
    ) -> Result<Outcome, Refusal> {
        if space.is_some_and(|space| keys::SPACE.get(self.store, space).is_none()) {
            return Err(Refusal::NotFound(RecordKind::Space));
        }
        if keys::WEBHOOK.list(self.store, None, MAX_WEBHOOKS).len() >= MAX_WEBHOOKS {
            return Err(self.full(Limited::Webhooks, MAX_WEBHOOKS));
        }

        self.ensure_webhook_key()?;
        let hook = Webhook {
            id: WebhookId::assigned(self.stamp.index, self.ordinal()),
            space,
            url,
            kinds,
            state: WebhookState::Active,
            generation: 1,
            old_secret_until: None,
            cursor: MessageId::assigned(self.stamp.index + 1, 0).number(),
            again: Vec::new(),
            delivered: 0,
            delivered_at: None,
            failing: None,
            created_by: match self.actor {
                Actor::Member(user) => Some(user),
                Actor::Operator | Actor::System => None,
            },
            created_at: self.now(),
            version: 0,
            taken_over_by: Added(None),
        };
        self.changed_webhook(hook, WebhookAction::Made)
    }

    /// Changes a webhook's URL, its filter, and whether it is on. `None` leaves each as it is.
    fn change_webhook(
        &mut self,
        id: WebhookId,
        url: Option<WebhookUrl>,
        kinds: Change<EventKinds>,
        enabled: Option<bool>,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        let mut hook = self.existing_webhook(id)?;
        check_version(expected_version, hook.version)?;

        // Failures at the old URL say nothing about the new one.
        let has_new_url = url.as_ref().is_some_and(|url| *url != hook.url);
        let is_active = hook.state == WebhookState::Active;
        if has_new_url && is_active && self.is_enabled(gate::WEBHOOK_EDITS_END_BACKOFF) {
            hook.failing = None;
        }

        // An administrator who redirects a webhook, or switches it on, becomes its owner.
        let takes_over = has_new_url || (enabled == Some(true) && !is_active);
        if takes_over && self.is_enabled(gate::ENDS_ACCESS_WITH_ITS_MAKER) {
            hook.set_owner(self.actor);
        }
        hook.url = url.unwrap_or(hook.url);

        // The cursor moves on under the old filter, before that is replaced.
        if kinds.alters(hook.kinds.as_ref())
            && self.is_enabled(gate::WEBHOOK_FILTERS_SKIP_OLD_EVENTS)
        {
            self.skip_unwanted(&mut hook);
        }
        hook.kinds = kinds.applied_to(hook.kinds);

        if let Some(enabled) = enabled {
            switch(&mut hook, enabled);
        }
        self.changed_webhook(hook, WebhookAction::Changed)
    }

    fn delete_webhook(&mut self, id: WebhookId) -> Result<Outcome, Refusal> {
        self.existing_webhook(id)?;
        keys::WEBHOOK.delete(self.store, id);
        self.record_webhook(id, WebhookAction::Removed);
        Ok(Outcome::Done)
    }

    /// Gives a webhook its next secret. The old one signs too for `overlap_ms`.
    fn rotate_webhook_secret(
        &mut self,
        id: WebhookId,
        overlap_ms: u64,
    ) -> Result<Outcome, Refusal> {
        let mut hook = self.existing_webhook(id)?;
        if overlap_ms > MAX_OVERLAP_MS {
            return Err(Refusal::Invalid(Invalid::SecretOverlap));
        }

        hook.generation = hook
            .generation
            .checked_add(1)
            .ok_or(self.full(Limited::WebhookRotations, MAX_ROTATIONS))?;
        self.ensure_webhook_key()?;
        hook.old_secret_until = (overlap_ms > 0).then(|| self.now().plus_ms(overlap_ms));
        self.changed_webhook(hook, WebhookAction::SecretRotated)
    }

    /// Records an event for a webhook to deliver as a test, and returns the id of its message.
    fn ping_webhook(&mut self, id: WebhookId) -> Result<Outcome, Refusal> {
        let mut hook = self.existing_webhook(id)?;
        if hook.state != WebhookState::Active {
            return Err(Refusal::WebhookOff);
        }

        if self.end_backoff(&mut hook) {
            keys::WEBHOOK.save(self.store, &hook);
        }

        // A message's id is the position of its event, which is the next one to be recorded.
        let message = MessageId::assigned(self.stamp.index, self.next_event);
        self.record_webhook(id, WebhookAction::Pinged);
        Ok(Outcome::Message(message))
    }

    /// Derives the webhook key if there is none: before the first webhook, or after a restore
    /// without the data key.
    fn ensure_webhook_key(&mut self) -> Result<(), Refusal> {
        if keys::WEBHOOK_KEY.get(self.store).is_none() {
            // The proposer has made sure that a signing key exists. A wrapped one comes with a
            // webhook key.
            let newest = keys::SIGNING_KEY.newest(self.store, None, 1).pop().map(|key| key.secret);
            let Some(Wrappable::Clear(secret)) = newest else {
                return Err(Refusal::BadCommand);
            };
            keys::WEBHOOK_KEY.put(self.store, &key_from(&secret).into());
        }
        Ok(())
    }

    /// Moves a webhook's cursor to a log index, so that it delivers everything from there on.
    fn replay_from(&mut self, id: WebhookId, index: u64) -> Result<Outcome, Refusal> {
        let mut hook = self.existing_webhook(id)?;

        hook.cursor = MessageId::assigned(index.min(self.stamp.index), 0).number();
        if self.is_enabled(gate::WEBHOOK_REPLAYS_DROP_SINGLE_ONES) {
            hook.again.clear();
        }
        if hook.state != WebhookState::Disabled {
            hook.failing = None;
        }
        self.changed_webhook(hook, WebhookAction::Replayed)
    }

    /// Queues one message to be delivered again.
    fn replay_one(&mut self, webhook: WebhookId, message: MessageId) -> Result<Outcome, Refusal> {
        let mut hook = self.existing_webhook(webhook)?;
        if !self.has_message(&hook, message) {
            return Err(Refusal::NotFound(RecordKind::Message));
        }

        if hook.again.contains(&message) {
            return Ok(Outcome::Webhook(hook));
        }
        if hook.again.len() >= MAX_REDELIVERIES {
            return Err(self.full(Limited::WebhookReplays, MAX_REDELIVERIES));
        }

        hook.again.push(message);
        self.end_backoff(&mut hook);
        self.changed_webhook(hook, WebhookAction::Replayed)
    }

    /// Whether the ledger has the event of a message, and a webhook wants it.
    fn has_message(&self, hook: &Webhook, message: MessageId) -> bool {
        let records = keys::ledger::from(self.store, message.origin(), 1);
        let Some(event) = records.first().map(|record| &record.event) else {
            return false;
        };

        // An older build knows fewer kinds, and must come to the same result.
        let is_newer_kind = EventKinds::named([event.kind.name()])
            .is_ok_and(|kinds| kinds.format() == gate::REPORTS_EVERY_CHANGE.format());
        let is_known = !is_newer_kind || self.is_enabled(gate::REPORTS_EVERY_CHANGE);

        (event.index, event.ordinal) == message.origin() && hook.wants(event) && is_known
    }

    /// Moves the cursor to the next event that a webhook wants. An idle one's cursor lags, so a
    /// wider filter would deliver old events.
    fn skip_unwanted(&self, hook: &mut Webhook) {
        /// It lags by some thousand entries, of which each may have many events.
        const MAX_RECORDS: Limit = Limit::raised(8_192, 200_000);
        const PAGE_RECORDS: usize = 256;

        let first = MessageId::from_number(hook.cursor).origin();
        let first_page = keys::ledger::from(self.store, first, PAGE_RECORDS);
        let pages = std::iter::successors(Some(first_page), |page| {
            let last = &page.last()?.event;
            Some(keys::ledger::from(
                self.store,
                (last.index, last.ordinal.saturating_add(1)),
                PAGE_RECORDS,
            ))
        });

        for record in pages.flatten().take(MAX_RECORDS.at(self.stamp.format)) {
            if hook.wants(&record.event) || record.event.index == self.stamp.index {
                break;
            }
            hook.cursor =
                MessageId::assigned(record.event.index, record.event.ordinal).number() + 1;
        }
    }

    /// Makes the next attempt due now, without using one up. Returns whether the webhook was
    /// waiting.
    fn end_backoff(&self, hook: &mut Webhook) -> bool {
        let Some(failing) = &mut hook.failing else {
            return false;
        };
        let is_waiting = failing.retry_at > Some(self.now());
        if !is_waiting || !self.is_enabled(gate::WEBHOOK_EDITS_END_BACKOFF) {
            return false;
        }

        failing.attempts = failing.attempts.saturating_sub(1);
        failing.retry_at = Some(self.now());
        true
    }

    /// Stores the leader's report of its deliveries to one webhook.
    fn advance_webhook(
        &mut self,
        id: WebhookId,
        progress: &DeliveryProgress,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;

        // The cursor may not pass this entry, or later records would be skipped.
        let bound = MessageId::assigned(self.stamp.index, 0).number();
        if progress.to < progress.from
            || progress.to > bound
            || progress.again.len() > MAX_REDELIVERIES
        {
            return Err(Refusal::BadCommand);
        }

        // The report is out of date if the webhook was changed or its cursor has moved since.
        let mut hook = self.existing_webhook(id)?;
        if (hook.version, hook.cursor) != (progress.version, progress.from) {
            return Ok(Outcome::Cursor(hook.cursor));
        }

        hook.cursor = progress.to;
        hook.again.retain(|message| !progress.again.contains(message));
        hook.delivered += u64::from(progress.delivered);
        if progress.delivered > 0 {
            hook.delivered_at = Some(self.now());
            hook.failing = None;
        }

        // After a failure, wait for the next attempt, or give up and disable the webhook.
        if let Some((trouble, retry_in_ms)) = progress.failed
            && hook.state == WebhookState::Active
        {
            let attempts = hook.failing.map_or(0, |failing| failing.attempts) + 1;
            let gives_up = trouble.is_final() || attempts >= MAX_ATTEMPTS;
            let retry_at = self.now().plus_ms(retry_in_ms.min(MAX_RETRY_MS));
            hook.failing = Some(Failing {
                attempts,
                tried_at: self.now(),
                retry_at: (!gives_up).then_some(retry_at),
                trouble,
            });
            if gives_up {
                hook.state = WebhookState::Disabled;
                self.record_webhook(id, WebhookAction::Disabled);
            }
        }

        keys::WEBHOOK.save(self.store, &hook);
        Ok(Outcome::Cursor(hook.cursor))
    }

    /// A former administrator must get no more events. The cursor stays, so nothing is lost if
    /// another one switches a webhook on.
    pub(super) fn pause_webhooks_of(&mut self, user: UserId) {
        for mut hook in keys::WEBHOOK.list(self.store, None, MAX_WEBHOOKS) {
            if hook.owner() == Actor::Member(user) && hook.state == WebhookState::Active {
                switch(&mut hook, false);
                hook.version += 1;
                keys::WEBHOOK.save(self.store, &hook);
                self.record_webhook(hook.id, WebhookAction::Changed);
            }
        }
    }

    fn existing_webhook(&self, id: WebhookId) -> Result<Webhook, Refusal> {
        keys::WEBHOOK.get(self.store, id).ok_or(Refusal::NotFound(RecordKind::Webhook))
    }

    /// Stores an administrator's change of a webhook.
    fn changed_webhook(
        &mut self,
        mut hook: Webhook,
        what: WebhookAction,
    ) -> Result<Outcome, Refusal> {
        hook.version += 1;
        keys::WEBHOOK.save(self.store, &hook);
        self.record_webhook(hook.id, what);
        Ok(Outcome::Webhook(hook))
    }

    fn record_webhook(&mut self, webhook: WebhookId, what: WebhookAction) {
        self.record(None, EventKind::Webhook(WebhookEvent { webhook, what }));
    }
}

/// Switches a webhook on or off. Switching on resets its attempts.
fn switch(hook: &mut Webhook, enabled: bool) {
    if enabled {
        hook.state = WebhookState::Active;
        hook.failing = None;
    } else if hook.state == WebhookState::Active {
        hook.state = WebhookState::Paused;
    }
}
