//! The in-memory mail queue for emails that carry a token: password reset and email verification.
//!
//! A token must not be stored in the replicated state, so these emails bypass the ledger. A bounded
//! number waits in the memory of the node that served the request, and no request waits for a
//! transport. An email is retried until its token expires. Attempts run side by side, so that one
//! failing or slow email holds up no other.
//!
//! The fault may be this node's own firewall or resolver, so a retry is first offered to another
//! node, which takes the email over. Waits and timeouts grow with the age of the email, so they
//! keep growing as it moves between nodes.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use futures_util::{StreamExt, future::BoxFuture, stream::FuturesUnordered};
use mesto_booking::model::{NO_REPLY, Outage};
use parking_lot::Mutex;
use thiserror::Error;
use tokio::{sync::Notify, time::Instant};

use super::{Email, EmailKind, SendError, TokenEmail, Transport, health::MailHealth};

/// The wait after the first attempt; each next wait is twice as long.
const FIRST_WAIT: Duration = Duration::from_secs(2);
/// The longest wait during an outage, and for an email that fails while others are sent.
const MAX_OUTAGE_WAIT: Duration = Duration::from_secs(30);
const MAX_WAIT: Duration = Duration::from_secs(600);
/// The most emails that wait for a retry; more push out the oldest.
const MAX_RETRIES: usize = 256;
/// The most emails of public requests that wait, and after how many retries of any kind they get
/// none.
const MAX_REQUESTS: usize = 32;
/// One connection is left to the emails about bookings.
const MAX_CONNECTIONS: usize = super::smtp::MAX_CONNECTIONS - 1;
/// An attempt counts as a sign of an outage after this time.
const SILENCE: Duration = Duration::from_secs(20);
/// How long the server may take to get ready for a new email. An older email waits for as long as
/// it is old, so a slow server gets it in the end.
const FIRST_TIMEOUT: Duration = Duration::from_secs(10);
/// The most emails that are on their way to another node at a time.
const MAX_FORWARDS: usize = 8;
/// How long an outage is still reported after another node has taken the last email. That keeps
/// the others from forwarding emails to this node.
const OUTAGE_MEMORY: Duration = Duration::from_secs(60);

/// The interface of a running queue to its node.
pub trait QueueHost: Send + Sync {
    /// The base of the links, or `None` while new emails are to stay in the queue.
    fn public_url(&self) -> Option<String>;

    fn now_ms(&self) -> u64;

    /// Offers an email to another node. Returns whether that is known to have taken it.
    fn forward<'a>(&'a self, email: &'a TokenEmail) -> BoxFuture<'a, bool>;
}

#[derive(Debug, Clone, Copy, Default)]
pub struct QueueStatus {
    /// Emails that are not sent yet.
    pub waiting: usize,
    /// Emails that were given up since the node started.
    pub failed: u64,
    pub outage: Option<Outage>,
    /// Whether new emails get no attempt, because a failing server holds every connection.
    pub is_blocked: bool,
}

/// An email that has left the queue, and is not sent yet.
struct Pending {
    content: TokenEmail,
    email: Email,
    /// When it left the queue, and how old it was then.
    taken_at: Instant,
    age_when_taken: Duration,
    retry_at: Instant,
    wait: Duration,
    next_step: NextStep,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum NextStep {
    Send,
    Forward,
}

/// A node drains its queue with [`MailQueue::run`]; tests take the emails out themselves.
#[derive(Debug)]
pub struct MailQueue {
    emails: Mutex<VecDeque<TokenEmail>>,
    /// The emails of requests from the public wait apart and go last, so that they hold up no
    /// password reset.
    requests: Mutex<VecDeque<TokenEmail>>,
    capacity: AtomicUsize,
    pushed: Notify,
    /// Without the emails that are still in the queue.
    status: Mutex<QueueStatus>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("the mail queue is full")]
pub struct QueueFull;

impl MailQueue {
    /// A queue of capacity 0 refuses every email.
    pub fn new(capacity: usize) -> Self {
        Self {
            emails: Mutex::default(),
            requests: Mutex::default(),
            capacity: capacity.into(),
            pushed: Notify::new(),
            status: Mutex::default(),
        }
    }

    pub fn status(&self) -> QueueStatus {
        let mut status = *self.status.lock();
        status.waiting += self.emails.lock().len() + self.requests.lock().len();
        status
    }

    pub fn is_off(&self) -> bool {
        self.capacity() == 0
    }

    fn capacity(&self) -> usize {
        self.capacity.load(Ordering::Relaxed)
    }

    pub fn set_capacity(&self, capacity: usize) {
        self.capacity.store(capacity, Ordering::Relaxed);
    }

    pub fn has_room(&self) -> bool {
        self.emails.lock().len() < self.capacity()
    }

    pub fn has_room_for_request(&self) -> bool {
        self.requests.lock().len() < MAX_REQUESTS
    }

    /// Queues an email without waiting, or drops it if the queue is full.
    pub fn push(&self, email: TokenEmail) -> Result<(), QueueFull> {
        let (mut emails, capacity) = match email.purpose {
            EmailKind::RoomRequest if !self.is_off() => (self.requests.lock(), MAX_REQUESTS),
            _ => (self.emails.lock(), self.capacity()),
        };

        if emails.len() >= capacity {
            return Err(QueueFull);
        }
        emails.push_back(email);
        self.pushed.notify_one();
        Ok(())
    }

    /// Removes the oldest email.
    pub fn take(&self) -> Option<TokenEmail> {
        let first = self.emails.lock().pop_front();
        first.or_else(|| self.requests.lock().pop_front())
    }

    /// Removes all emails to this address, and returns the newest.
    pub fn take_newest_to(&self, address: &str) -> Option<TokenEmail> {
        let mut emails = self.emails.lock();
        let newest = emails.iter().rfind(|email| email.to.as_str() == address).cloned();
        emails.retain(|email| email.to.as_str() != address);
        newest
    }

    /// Sends queued emails until the task is dropped.
    pub async fn run(self: Arc<Self>, transport: Arc<dyn Transport>, host: Arc<dyn QueueHost>) {
        let mut health = MailHealth::rarely_used();
        let mut retries = VecDeque::<Pending>::new();
        let mut sending = FuturesUnordered::new();
        let mut forwarding = FuturesUnordered::new();
        let mut forwarded_at = None::<Instant>;
        // When each attempt in progress began, and when its email was requested.
        let mut began = BTreeMap::<String, (Instant, mesto_booking::Instant)>::new();

        loop {
            // Offer the due retries to another node, which takes no connection.
            let now = Instant::now();
            while forwarding.len() < MAX_FORWARDS
                && let Some(pending) = take_due(&mut retries, NextStep::Forward, now)
            {
                let host = &host;
                forwarding.push(async move { (host.forward(&pending.content).await, pending) });
            }

            // Start attempts until the connections are used up.
            while sending.len() < MAX_CONNECTIONS {
                // In an outage the queue fills and refuses requests, which is better than pushing
                // out an email.
                let waiting = retries.len() + sending.len() + forwarding.len();
                let is_full = health.outage().is_some() && waiting >= MAX_RETRIES;
                let url = host.public_url();

                // A new email goes before any retry.
                let pending = if !is_full
                    && let Some(url) = url
                    && let Some(email) = self.take()
                {
                    Pending::new(email, &url, host.now_ms())
                } else if let Some(retry) = take_due(&mut retries, NextStep::Send, now) {
                    retry
                } else {
                    break;
                };

                began.insert(pending.email.id.clone(), (now, pending.email.at));
                sending.push(pending.attempt(&*transport));
            }

            // Publish the state of the queue.
            for (at, _) in began.values().filter(|(at, _)| at.elapsed() > SILENCE) {
                health.note_silence(*at);
            }

            let waiting = retries.len() + sending.len() + forwarding.len();
            forwarded_at.take_if(|at| at.elapsed() >= OUTAGE_MEMORY);
            if waiting == 0 && forwarded_at.is_none() {
                health.end_streak();
            }

            let requested = retries.iter().map(|pending| pending.email.at);
            let oldest = requested.chain(began.values().map(|(_, at)| *at)).min();
            self.publish(waiting, sending.len(), &health, oldest);

            // Wait for an attempt to end, or for a new email. While emails wait, also wake up to
            // look for due retries.
            let is_idle = self.status().waiting == 0 && forwarded_at.is_none();
            let (result, pending) = tokio::select! {
                Some(ended) = sending.next() => ended,
                Some((is_taken, pending)) = forwarding.next() => {
                    if is_taken {
                        forwarded_at = Some(Instant::now());
                    } else {
                        retries.push_back(Pending { next_step: NextStep::Send, ..pending });
                    }
                    continue;
                }
                () = self.pushed.notified() => continue,
                () = tokio::time::sleep(FIRST_WAIT / 4), if !is_idle => continue,
            };

            began.remove(&pending.email.id);
            let is_conclusive = health.note(&pending.email.id, &pending.email.to, result);
            if let Err(error) = result {
                self.retry_later(&mut retries, &health, pending, error, is_conclusive);
            }
        }
    }

    /// Schedules the next attempt of an email that has failed, or gives it up.
    fn retry_later(
        &self,
        retries: &mut VecDeque<Pending>,
        health: &MailHealth,
        mut pending: Pending,
        error: SendError,
        is_conclusive: bool,
    ) {
        let longest_wait = if is_conclusive || error == SendError::Unconfirmed {
            MAX_WAIT
        } else {
            MAX_OUTAGE_WAIT
        };
        let wait = longest_wait.min(pending.wait);
        pending.retry_at = Instant::now() + wait;
        pending.wait = wait * 2;
        // A failure that is the recipient's own would be the same on every node.
        pending.next_step = if is_conclusive { NextStep::Send } else { NextStep::Forward };

        let purpose = pending.content.purpose;
        if error.trouble().is_final() {
            self.give_up(error, "it was refused");
        } else if purpose == EmailKind::RoomRequest && retries.len() >= MAX_REQUESTS {
            self.give_up(error, "too many wait for a retry");
        } else if pending.age() + wait >= Duration::from_millis(purpose.ttl_ms()) {
            self.give_up(error, "its link has expired");
        } else {
            tracing::info!(%error, "cannot send an email with a token");
            retries.push_back(pending);
            if retries.len() > MAX_RETRIES && health.outage().is_none() {
                retries.pop_front();
                self.give_up(error, "too many wait for a retry");
            }
        }
    }

    /// Updates the status, and logs the start of an outage. A new outage dates from `since`.
    fn publish(
        &self,
        waiting: usize,
        connections: usize,
        health: &MailHealth,
        since: Option<mesto_booking::Instant>,
    ) {
        let mut status = self.status.lock();
        if let (None, Some(reason)) = (status.outage, health.outage()) {
            let cause = reason.cause.name();
            let code = super::outage_reply_code(reason).unwrap_or(NO_REPLY);
            tracing::warn!(
                cause,
                code,
                waiting,
                "mail outage: password reset and verification emails wait"
            );
        }

        let since = status.outage.map(|outage| outage.since).or(since);
        status.waiting = waiting;
        status.is_blocked = health.outage().is_some() && connections >= MAX_CONNECTIONS;
        status.outage = health.outage().zip(since).map(|(reason, since)| Outage { since, reason });
    }

    fn give_up(&self, error: SendError, why: &str) {
        tracing::warn!(%error, why, "gave up on a password reset or verification email");
        self.status.lock().failed += 1;
    }
}

/// Removes the first retry that is due for `step`.
fn take_due(retries: &mut VecDeque<Pending>, step: NextStep, now: Instant) -> Option<Pending> {
    let position =
        retries.iter().position(|pending| pending.next_step == step && pending.retry_at <= now)?;
    retries.remove(position)
}

impl Pending {
    fn new(content: TokenEmail, public_url: &str, now_ms: u64) -> Self {
        let now = Instant::now();
        let age = Duration::from_millis(now_ms.saturating_sub(content.at_ms));
        Self {
            email: content.render(public_url),
            content,
            taken_at: now,
            age_when_taken: age,
            retry_at: now,
            wait: FIRST_WAIT.max(age),
            next_step: NextStep::Send,
        }
    }

    /// The time since the email was requested, on whichever node.
    fn age(&self) -> Duration {
        self.age_when_taken + self.taken_at.elapsed()
    }

    async fn attempt(self, transport: &dyn Transport) -> (Result<(), SendError>, Self) {
        let timeout = FIRST_TIMEOUT.max(self.age());
        (transport.send_promptly(&self.email, timeout).await, self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::use_cases::mail::fixtures::password_reset;

    #[test]
    fn a_full_queue_refuses_emails() {
        let queue = MailQueue::new(1);
        assert!(queue.has_room());
        assert_eq!(queue.push(password_reset("anna@example.com")), Ok(()));
        assert!(!queue.has_room());
        assert_eq!(queue.push(password_reset("anna@example.com")), Err(QueueFull));
        assert!(queue.take().is_some() && queue.take().is_none());
    }

    #[test]
    fn the_newest_email_to_an_address_is_found() {
        let queue = MailQueue::new(4);
        for (to, at_ms) in [("anna", 1), ("boris", 2), ("anna", 3)] {
            let email = password_reset(&format!("{to}@example.com"));
            queue.push(TokenEmail { at_ms, ..email }).expect("room");
        }
        let newest = |address| queue.take_newest_to(address).map(|email| email.at_ms);
        assert_eq!(newest("anna@example.com"), Some(3));
        assert_eq!(newest("anna@example.com"), None);
        assert_eq!(queue.take().map(|email| email.at_ms), Some(2));
    }
}
