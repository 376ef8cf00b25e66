//! Reads the webhook deliveries that are due, and proposes their progress.
//!
//! The [`Dispatcher`](super::dispatcher::Dispatcher) calls this.

use std::collections::BTreeMap;

use mesto_booking::model::{
    DeliveryProgress, Event, EventKind, SigningSecret, Webhook, WebhookCommand, WebhookUrl,
    webhooks,
};
use mesto_booking::values::{KeySecret, MessageId, UserId, WebhookId};
use mesto_booking::{Actor, query};

use crate::shared::{Context, Failure, Indexed, ReadView, Write};
use crate::use_cases::write::outcome;
use crate::use_cases::{Item, Service};

/// The pending deliveries of one webhook.
#[derive(Debug, Clone)]
pub(super) struct PendingDeliveries {
    pub(super) webhook: WebhookId,
    pub(super) url: WebhookUrl,
    pub(super) secrets: Vec<SigningSecret>,
    /// The number of failed attempts to deliver the first message.
    pub(super) attempts: u16,
    /// The webhook's version when these were read.
    pub(super) version: u32,
    /// The cursor's current position.
    pub(super) from: u64,
    /// The cursor's position after all messages are delivered.
    pub(super) to: u64,
    /// The messages to redeliver; `None` if the ledger no longer has such a record for the webhook.
    pub(super) again: Vec<(MessageId, Option<Message>)>,
    /// The webhook's new messages, in ledger order.
    pub(super) new: Vec<Message>,
}

/// An event to deliver.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Message {
    pub(super) id: MessageId,
    pub(super) event: Event,
    /// The user that the message concerns, if any.
    pub(super) user: Option<UserId>,
    /// Whether it is one half of a move to another space.
    pub(super) is_move: bool,
}

/// A range of the ledger that has nothing for a webhook, so the dispatcher need not scan it again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct ScannedRange {
    /// The webhook's version at the time of the scan. After a change or a replay, it may want
    /// events that it skipped.
    pub(super) version: u32,
    /// The start of the range, which is valid while the cursor is at this position.
    pub(super) cursor: u64,
    /// The position at which the next scan begins.
    pub(super) end: u64,
}

/// The bounds of one scan of the ledger, for one webhook.
#[derive(Debug, Clone, Copy)]
pub(super) struct ScanLimits {
    /// The most records that are read.
    pub(super) records: usize,
    /// The most new messages that are returned.
    pub(super) messages: usize,
}

impl Service {
    /// Returns the pending deliveries, one item for each webhook. A scan begins at the webhook's
    /// cursor, or at the end of the range that was scanned before.
    pub(super) fn due_webhooks(
        &self,
        scanned: &BTreeMap<WebhookId, ScannedRange>,
        limits: ScanLimits,
    ) -> Result<Vec<PendingDeliveries>, Failure> {
        let read = self.read_local(|view| {
            // After a restore without the data key, deliveries wait until there is a new key.
            let Some(key) = self.webhook_key(view)? else {
                return Ok(Vec::new());
            };

            Ok(query::webhooks(view.store)
                .into_iter()
                .filter(|hook| hook.is_ready(view.now))
                .filter_map(|hook| {
                    let range = scanned.get(&hook.id);
                    self.try_item(Item::Webhook(hook.id), || {
                        pending(view, &hook, &key, range, limits)
                    })?
                })
                .collect())
        })?;
        read.value
    }

    pub(super) fn has_webhooks(&self) -> Result<bool, Failure> {
        Ok(self.read_local(|view| !query::webhooks(view.store).is_empty())?.value)
    }

    /// Proposes a webhook's progress and returns its new cursor.
    pub(super) async fn advance_webhook(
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

/// The deliveries of one webhook; `None` if the ledger has no new record, and nothing is to be
/// redelivered.
fn pending(
    view: &ReadView<'_>,
    hook: &Webhook,
    key: &KeySecret,
    scanned: Option<&ScannedRange>,
    limits: ScanLimits,
) -> Option<PendingDeliveries> {
    let begin = match scanned {
        Some(range) if range.version == hook.version && range.cursor == hook.cursor => range.end,
        _ => hook.cursor,
    };

    // `to` also passes the records that the webhook does not want.
    let mut to = begin;
    let mut new = Vec::new();
    for record in query::ledger(view.store, MessageId::from_number(begin).origin(), limits.records)
    {
        let event = record.event;
        let id = MessageId::assigned(event.index, event.ordinal);
        if hook.wants(&event) {
            if new.len() == limits.messages {
                break;
            }
            new.push(message(view, id, event));
        }
        to = id.number() + 1;
    }
    if to <= begin && hook.again.is_empty() {
        return None;
    }

    let again = hook.again.iter().map(|id| {
        let event = query::event_of_message(view.store, *id).filter(|event| hook.wants(event));
        (*id, event.map(|event| message(view, *id, event)))
    });
    Some(PendingDeliveries {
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
    let user = event.kind.account().or_else(|| {
        let booking = query::booking(view.store, event.kind.booking()?)?;
        (!booking.is_anonymous()).then_some(booking.user)
    });

    // A move to another space is a cancellation in the one, and then a booking in the other.
    let other_half = match event.kind {
        EventKind::Cancelled { .. } => event.ordinal.checked_add(1),
        EventKind::Booked { .. } => event.ordinal.checked_sub(1),
        _ => None,
    };
    let is_move = other_half
        .and_then(|ordinal| {
            query::event_of_message(view.store, MessageId::assigned(event.index, ordinal))
        })
        .is_some_and(|other| {
            other.kind.booking() == event.kind.booking() && other.space != event.space
        });

    Message { id, event, user, is_move }
}

/// After how long to try again: five seconds, then three times as long each time, with up to a
/// quarter more by chance.
pub(super) fn retry_in_ms(attempts: u16, chance: u8) -> u64 {
    let wait_ms = 5_000 * 3_u64.pow(u32::from(attempts.min(10)));
    let wait_ms = wait_ms + wait_ms / 4 * u64::from(chance) / 255;
    wait_ms.min(webhooks::MAX_RETRY_MS)
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::model::webhooks::{MAX_ATTEMPTS, MAX_RETRY_MS};
    use mesto_booking::values::HOUR_MS;

    #[test]
    fn retry_delays_grow_and_total_more_than_a_day() {
        let waits: Vec<u64> = (0..MAX_ATTEMPTS - 1).map(|tries| retry_in_ms(tries, 0)).collect();
        assert!(waits.is_sorted(), "{waits:?}");
        assert_eq!((waits[0], waits[1], waits[10]), (5_000, 15_000, MAX_RETRY_MS));
        assert!(waits.iter().sum::<u64>() > 24 * HOUR_MS, "{waits:?}");
        assert_eq!(retry_in_ms(0, 255), 6_250);
    }
}
