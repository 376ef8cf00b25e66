//! The webhook dispatcher: the leader's task that delivers ledger events to webhooks.
//!
//! ```text
//! find the due messages of each webhook ─ deliver them in concurrent rounds ─ propose each new cursor ─ repeat
//! ```
//!
//! Rounds of different webhooks are independent, so a hung receiver delays only its own webhook. A
//! round sends messages one at a time and ends at the first failure, so a webhook's messages arrive
//! in ledger order. A node runs at most one round for each webhook, and there are few webhooks,
//! which bounds the total work.
//!
//! Delivery is at least once: the cursor advances only past accepted messages. If a leader dies
//! after a receiver accepted messages but before the cursor was committed, at most `ROUND_MESSAGES`
//! for each webhook are delivered twice, with the same `webhook-id`. Advancing the cursor first
//! would lose them silently.
//!
//! The number of attempts is in the state, so a new leader does not start over. Only the node
//! itself knows that a round could not be decided, after which it waits `UNDECIDED` before the
//! next.

use std::{
    collections::{BTreeMap, BTreeSet},
    panic::AssertUnwindSafe,
    sync::Arc,
    time::Duration,
};

use futures_util::FutureExt;
use mesto_booking::model::webhooks::{MAX_ATTEMPTS, MAX_RETRY_MS};
use mesto_booking::model::{DeliveryFailure, DeliveryProgress};
use mesto_booking::values::WebhookId;
use mesto_booking::values::ids::index_of;
use tokio::{sync::watch, task::JoinSet, time::Instant};

use super::due::{Message, PendingDeliveries, ScanLimits, ScannedRange, retry_in_ms};
use crate::shared::entropy::random;
use crate::shared::ticks::tick;
use crate::shared::{Context, Failure, boxed};
use crate::use_cases::webhooks::{sign, write};
use crate::use_cases::{DeliveryError, Item, Post, Service, WebhookClient};

/// The most new messages that a round delivers before its progress is proposed.
const ROUND_MESSAGES: usize = 16;
/// The most ledger records that are scanned for one round.
const ROUND_RECORDS: usize = 256;
/// The maximum time that a round spends delivering.
const ROUND_TIME: Duration = Duration::from_secs(2);
/// How many log entries without a message are skipped before a webhook's cursor is worth a log
/// entry.
const QUIET_ENTRIES: u64 = 4_096;
/// How long a new leader waits for the old leader's results.
const TAKEOVER: Duration = Duration::from_secs(1);
/// How often a node checks whether it leads, and whether a retry is due.
const POLL: Duration = Duration::from_millis(500);
/// The least time between two scans.
const PAUSE: Duration = Duration::from_millis(50);
/// How long a webhook pauses after its progress could not be decided.
const UNDECIDED: Duration = Duration::from_secs(1);

pub struct Dispatcher {
    pub service: Arc<Service>,
    pub client: Arc<dyn WebhookClient>,
}

/// The result of a round: its webhook, and the range in which the cursor has nothing to deliver, or
/// `None` if the result could not be decided.
type Ended = (WebhookId, Option<ScannedRange>);

/// The dispatcher's state while its node leads.
#[derive(Default)]
struct Memory {
    scanned: BTreeMap<WebhookId, ScannedRange>,
    /// The webhooks that have a round running.
    under_way: BTreeSet<WebhookId>,
    /// The webhooks that get no round before the given time.
    paused_until: BTreeMap<WebhookId, Instant>,
}

impl Dispatcher {
    /// Runs until it is stopped, and finishes the work in progress before returning.
    #[boxed]
    pub async fn run(self, mut stop: watch::Receiver<bool>) {
        let mut applied = self.service.replica().applied();
        let mut rounds = JoinSet::<Ended>::new();
        let mut leading_since = None::<Instant>;
        let mut memory = Memory::default();

        while !*stop.borrow() {
            if self.service.replica().leads() {
                let since = *leading_since.get_or_insert_with(|| {
                    memory.scanned.clear();
                    Instant::now()
                });
                if since.elapsed() >= TAKEOVER
                    && let Err(failure) = self.begin(&mut rounds, &mut memory, &stop).await
                {
                    // Leadership was lost or the cluster is busy; the next poll will show which.
                    tracing::debug!(?failure, "cannot read the due webhook deliveries");
                }
            } else {
                leading_since = None;
            }

            // Wait for a round to end, for more to be applied, or for the next poll.
            let go_on = tokio::select! {
                Some(Ok(ended)) = rounds.join_next() => { memory.note(ended); true }
                changed = applied.changed() => changed.is_ok(),
                stopped = stop.changed() => stopped.is_ok(),
                () = tick(POLL) => continue,
            };
            if !go_on {
                return;
            }

            tokio::select! {
                () = tokio::time::sleep(PAUSE) => {}
                _ = stop.changed() => {}
            }
        }

        // Let running rounds finish, because only this node can record their deliveries.
        while rounds.join_next().await.is_some() {}
    }

    /// Begins a round for each webhook that has something to deliver and no round under way.
    async fn begin(
        &self,
        rounds: &mut JoinSet<Ended>,
        memory: &mut Memory,
        stop: &watch::Receiver<bool>,
    ) -> Result<(), Failure> {
        if !self.service.has_webhooks()? {
            return Ok(());
        }

        // The read must include the decisions of earlier leaders.
        let deadline = Duration::from_millis(self.service.limits().read_ms);
        self.service.replica().read_barrier(deadline).await?;

        memory.paused_until.retain(|_, until| *until > Instant::now());
        let limits = ScanLimits { records: ROUND_RECORDS, messages: ROUND_MESSAGES };
        for due in self.service.due_webhooks(&memory.scanned, limits)? {
            let hook = due.webhook;
            if memory.paused_until.contains_key(&hook) || !memory.under_way.insert(hook) {
                continue;
            }

            let service = Arc::clone(&self.service);
            let client = Arc::clone(&self.client);
            let stop = stop.clone();
            rounds.spawn(async move {
                // Even after a panic, the result must name the webhook whose round is over.
                let round = AssertUnwindSafe(round(&service, client.as_ref(), due, &stop));
                let ended = round.catch_unwind().await.unwrap_or_else(|_| {
                    service.set_aside(Item::Webhook(hook), "panic");
                    Err(Failure::Internal("the round panicked"))
                });
                if let Err(failure) = &ended {
                    tracing::debug!(
                        webhook = %hook,
                        ?failure,
                        "cannot commit the webhook's cursor"
                    );
                }
                (hook, ended.ok())
            });
        }
        Ok(())
    }
}

impl Memory {
    /// Notes how a round ended.
    fn note(&mut self, (hook, range): Ended) {
        self.under_way.remove(&hook);
        match range {
            Some(range) => {
                self.scanned.insert(hook, range);
            }
            None => {
                self.scanned.remove(&hook);
                self.paused_until.insert(hook, Instant::now() + UNDECIDED);
            }
        }
    }
}

/// Delivers one webhook's due messages in order, and reports its progress.
async fn round(
    service: &Service,
    client: &dyn WebhookClient,
    due: PendingDeliveries,
    stop: &watch::Receiver<bool>,
) -> Result<ScannedRange, Failure> {
    let mut progress = DeliveryProgress {
        version: due.version,
        from: due.from,
        to: due.from,
        again: Vec::new(),
        delivered: 0,
        failed: None,
    };

    // The messages before one that panics are recorded, or every retry would repeat them.
    let delivering = AssertUnwindSafe(deliver_due(service, client, &due, stop, &mut progress));
    if delivering.catch_unwind().await.is_err() {
        service.set_aside(Item::Webhook(due.webhook), "panic");
    }
    let to = progress.to;

    // A round that only skipped records is remembered on this node, until the cursor has fallen far
    // behind.
    let passed = index_of(to).saturating_sub(index_of(due.from));
    let is_quiet =
        progress.delivered == 0 && progress.again.is_empty() && progress.failed.is_none();
    if is_quiet && passed < QUIET_ENTRIES {
        return Ok(ScannedRange { version: due.version, cursor: due.from, end: to });
    }

    let context = Context::new("webhooks");
    let advanced = service.advance_webhook(&context, due.webhook, progress).await?;

    // The next scan reads this node's state, and must find the new cursor there.
    let deadline = Duration::from_millis(service.limits().read_ms);
    service.replica().wait_applied(advanced.index, deadline).await?;
    Ok(ScannedRange { version: due.version, cursor: to, end: to })
}

/// Delivers the redeliveries and then the new messages, until one fails, the round's time is up or
/// the node stops.
async fn deliver_due(
    service: &Service,
    client: &dyn WebhookClient,
    due: &PendingDeliveries,
    stop: &watch::Receiver<bool>,
    progress: &mut DeliveryProgress,
) {
    let began = Instant::now();
    let is_over = || *stop.borrow() || began.elapsed() > ROUND_TIME;

    // A redelivery whose message is gone counts as done.
    for (id, message) in &due.again {
        if is_over() {
            return;
        }
        if let Some(message) = message {
            if let Err(error) = deliver(service, client, due, message).await {
                progress.failed = Some(failed(service, due, progress.delivered, error));
                return;
            }
            progress.delivered += 1;
        }
        progress.again.push(*id);
    }

    for message in &due.new {
        if is_over() {
            return;
        }
        if let Err(error) = deliver(service, client, due, message).await {
            progress.to = message.id.number();
            progress.failed = Some(failed(service, due, progress.delivered, error));
            return;
        }
        progress.delivered += 1;
        progress.to = message.id.number() + 1;
    }

    // Everything was delivered, so the cursor also passes the records after the last message.
    progress.to = due.to;
}

/// Signs one message and makes one attempt to deliver it.
async fn deliver(
    service: &Service,
    client: &dyn WebhookClient,
    due: &PendingDeliveries,
    message: &Message,
) -> Result<(), DeliveryError> {
    let body = write(&message.event, message.user, message.is_move);
    let post = Post {
        id: message.id,
        url: due.url.clone(),
        signed: sign(&due.secrets, message.id, service.now_ms() / 1_000, &body),
        body,
    };

    let result = client.deliver(&post).await;
    let webhook = due.webhook;
    match &result {
        Ok(()) => tracing::debug!(%webhook, message = %post.id, "delivered a webhook"),
        Err(DeliveryError { trouble, .. }) => {
            tracing::info!(%webhook, message = %post.id, ?trouble, "cannot deliver a webhook");
        }
    }
    result
}

/// Why a message was not delivered, and after how long to try it again.
fn failed(
    service: &Service,
    due: &PendingDeliveries,
    delivered: u16,
    error: DeliveryError,
) -> (DeliveryFailure, u64) {
    let [chance] = random::<1>(service.entropy());

    // The stored attempts are those of the round's first message.
    let attempts = if delivered > 0 { 0 } else { due.attempts };
    let trouble = error.trouble;
    if trouble.is_final() || attempts + 1 >= MAX_ATTEMPTS {
        tracing::warn!(webhook = %due.webhook, ?trouble, "disabling a webhook that keeps failing");
    }

    let asked_ms = error.retry_after_ms.unwrap_or(0).min(MAX_RETRY_MS);
    (trouble, retry_in_ms(attempts, chance).max(asked_ms))
}
