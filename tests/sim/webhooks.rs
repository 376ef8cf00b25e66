//! A simulated webhook receiver, and the check that it got all its events in order.
//!
//! All nodes deliver to one receiver. At times it refuses the first two attempts at a message,
//! depending on the message's id and attempt count. At the end, each webhook must have received
//! every record that it subscribes to and has passed, with first deliveries in ledger order, and
//! nothing else.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use mesto_booking::model::{DeliveryFailure, WebhookState};
use mesto_booking::query;
use mesto_booking::values::MessageId;
use mesto_service::use_cases::{DeliveryError, Post, WebhookClient};
use parking_lot::Mutex;

use crate::audit::store_of;

/// The program that is told, by all nodes.
#[derive(Debug, Default)]
pub(crate) struct Receiver {
    /// The accepted messages for each URL, in order.
    taken: Mutex<BTreeMap<String, Vec<MessageId>>>,
    /// How often each message was offered.
    offered: Mutex<BTreeMap<(String, MessageId), u64>>,
    /// Nothing goes wrong any more.
    pub(crate) calm: AtomicBool,
}

/// The URL of the webhooks that clients create, replay, switch off and remove. Deliveries to it are
/// not checked.
pub(crate) const TENDED_URL: &str = "https://example.com/tended";

/// The most tries of one message that fail: the waits between more would outlast the run.
const MOST_FAILURES: u64 = 2;

impl WebhookClient for Receiver {
    fn deliver<'a>(&'a self, post: &'a Post) -> BoxFuture<'a, Result<(), DeliveryError>> {
        async move {
            let url = post.url.as_str().to_owned();
            let tries = {
                let mut offered = self.offered.lock();
                let tries = offered.entry((url.clone(), post.id)).or_default();
                *tries += 1;
                *tries
            };
            let rng = blake3::hash(format!("{url} {} {tries}", post.id).as_bytes());
            let [first, second, ..] = *rng.as_bytes();
            tokio::time::sleep(Duration::from_millis(u64::from(second % 40))).await;
            let fails = first < 16 && tries <= MOST_FAILURES;
            if fails && !self.calm.load(Ordering::Relaxed) {
                return Err(DeliveryFailure::Answered { status: 503 }.into());
            }
            self.taken.lock().entry(url).or_default().push(post.id);
            Ok(())
        }
        .boxed()
    }
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Wrong {
    NotYet(String),
    Never(String),
}

/// How many messages were told, and how many of them twice.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Deliveries {
    pub(crate) messages: usize,
    pub(crate) doubled: usize,
}

/// Holds what was taken against the ledger of a node's state.
pub(crate) fn check(
    pairs: &[(Vec<u8>, Vec<u8>)],
    receiver: &Receiver,
) -> Result<Deliveries, Wrong> {
    let store = store_of(pairs);
    let taken = receiver.taken.lock();
    let mut told = Deliveries::default();
    let hooks = query::webhooks(&store).into_iter();
    for hook in hooks.filter(|hook| hook.url.as_str() != TENDED_URL) {
        let never = |what: String| Err(Wrong::Never(format!("{}: {what}", hook.id)));
        if hook.state != WebhookState::Active {
            return never(format!("it is {:?}", hook.state));
        }
        let (made, _) = MessageId::from_number(hook.id.number()).origin();
        let records = query::ledger(&store, (made + 1, 0), usize::MAX);
        let wanted: Vec<MessageId> = records
            .iter()
            .filter(|record| hook.wants(&record.event))
            .map(|record| MessageId::assigned(record.event.index, record.event.ordinal))
            .collect();
        let mut seen = BTreeSet::new();
        let mut first = Vec::new();
        for id in taken.get(hook.url.as_str()).into_iter().flatten() {
            if seen.insert(*id) {
                first.push(*id);
            } else {
                told.doubled += 1;
            }
        }
        let passed = wanted.iter().filter(|id| id.number() < hook.cursor);
        if let Some(lost) = passed.copied().find(|id| !seen.contains(id)) {
            return never(format!("{lost} was passed over by the cursor at {}", hook.cursor));
        }
        if !first.is_sorted() {
            return never(format!("it was told out of order: {first:?}"));
        }
        if let Some(made_up) = first.iter().find(|id| !wanted.contains(id)) {
            return never(format!("{made_up} is no record that it is to be told of"));
        }
        if let Some(next) = wanted.iter().find(|id| id.number() >= hook.cursor) {
            return Err(Wrong::NotYet(format!("{next} is ahead of {}", hook.id)));
        }
        told.messages += first.len();
    }
    Ok(told)
}
