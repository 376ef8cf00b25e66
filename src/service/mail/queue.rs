//! The in-memory mail queue for emails that carry a token: password reset and email verification.
//!
//! A token must not be stored in the replicated state, so these emails bypass the ledger. A bounded
//! number waits in the memory of the node that served the request, and no request waits for a
//! transport. An email is retried until its token expires. Attempts run side by side, so that one
//! failing or slow email holds up no other.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use futures_util::{StreamExt, stream::FuturesUnordered};
use mesto_booking::mail::{NO_REPLY, Outage};
use parking_lot::Mutex;
use thiserror::Error;
use tokio::{sync::Notify, time::Instant};

use super::{Email, EmailKind, SendError, TokenEmail, Transport, health::MailHealth};

/// The wait after the first attempt; each next wait is twice as long.
const FIRST_WAIT: Duration = Duration::from_secs(2);
/// The longest wait during an outage, and for an email that fails while others are sent.
const OUTAGE_WAIT_MAX: Duration = Duration::from_secs(30);
const WAIT_MAX: Duration = Duration::from_secs(600);
/// The most emails that wait for a retry; more push out the oldest.
const RETRIES_MAX: usize = 256;
/// The most emails of public requests that wait, and after how many retries of any kind they get
/// none.
const REQUESTS_MAX: usize = 32;
/// One connection is left to the emails about bookings.
const CONNECTIONS_MAX: usize = super::smtp::CONNECTIONS_MAX - 1;
/// An attempt counts as a sign of an outage after this time.
const SILENCE: Duration = Duration::from_secs(20);

#[derive(Debug, Clone, Copy, Default)]
pub struct QueueStatus {
    /// Emails that are not sent yet.
    pub waiting: usize,
    /// Emails that were given up since the node started.
    pub failed: u64,
    pub outage: Option<Outage>,
}

/// An email that has left the queue, and is not sent yet.
struct Pending {
    email: Email,
    is_request: bool,
    expires_at: Instant,
    retry_at: Instant,
    wait: Duration,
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
    #[must_use]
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
        self.requests.lock().len() < REQUESTS_MAX
    }

    /// Queues an email without waiting, or drops it if the queue is full.
    pub fn push(&self, email: TokenEmail) -> Result<(), QueueFull> {
        let (mut emails, capacity) = match email.purpose {
            EmailKind::RoomRequest if !self.is_off() => (self.requests.lock(), REQUESTS_MAX),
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

    /// Sends queued emails until the task is dropped. `public_url` gives the base of their links,
    /// or `None` while new emails are to stay in the queue.
    pub async fn run(
        self: Arc<Self>,
        transport: Arc<dyn Transport>,
        public_url: impl Fn() -> Option<String>,
    ) {
        let mut health = MailHealth::rarely_used();
        let mut retries = VecDeque::<Pending>::new();
        let mut sending = FuturesUnordered::new();
        // When each attempt in progress began, and when its email was requested.
        let mut began = BTreeMap::<String, (Instant, mesto_booking::Instant)>::new();

        loop {
            // Start attempts until the connections are used up.
            let now = Instant::now();
            while sending.len() < CONNECTIONS_MAX {
                // In an outage the queue fills and refuses requests, which is better than pushing
                // out an email.
                let is_full =
                    health.outage().is_some() && retries.len() + sending.len() >= RETRIES_MAX;
                let url = public_url();

                // A new email goes before any retry.
                let pending = if !is_full
                    && let Some(url) = url
                    && let Some(email) = self.take()
                {
                    Pending::new(&email, &url)
                } else if let Some(retry) = take_due(&mut retries, now) {
                    retry
                } else {
                    break;
                };

                let transport = &transport;
                began.insert(pending.email.id.clone(), (now, pending.email.at));
                sending.push(async move { (transport.send(&pending.email).await, pending) });
            }

            // Publish the state of the queue.
            for (at, _) in began.values().filter(|(at, _)| at.elapsed() > SILENCE) {
                health.note_silence(*at);
            }

            let waiting = retries.len() + sending.len();
            if waiting == 0 {
                health.end_streak();
            }

            let requested = retries.iter().map(|pending| pending.email.at);
            let oldest = requested.chain(began.values().map(|(_, at)| *at)).min();
            self.publish(waiting, &health, oldest);

            // Wait for an attempt to end, or for a new email. While emails wait, also wake up to
            // look for due retries.
            let is_idle =
                waiting == 0 && self.emails.lock().is_empty() && self.requests.lock().is_empty();
            let (result, pending) = tokio::select! {
                Some(ended) = sending.next() => ended,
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
            WAIT_MAX
        } else {
            OUTAGE_WAIT_MAX
        };
        pending.retry_at = Instant::now() + pending.wait;
        pending.wait = longest_wait.min(pending.wait * 2);

        if error.trouble().is_final() {
            self.give_up(error, "it was refused");
        } else if pending.is_request && retries.len() >= REQUESTS_MAX {
            self.give_up(error, "too many wait for a retry");
        } else if pending.retry_at >= pending.expires_at {
            self.give_up(error, "its link has expired");
        } else {
            tracing::info!(%error, "cannot send an email with a token");
            retries.push_back(pending);
            if retries.len() > RETRIES_MAX && health.outage().is_none() {
                retries.pop_front();
                self.give_up(error, "too many wait for a retry");
            }
        }
    }

    /// Updates the status, and logs the start of an outage. A new outage dates from `since`.
    fn publish(&self, waiting: usize, health: &MailHealth, since: Option<mesto_booking::Instant>) {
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
        status.outage = health.outage().zip(since).map(|(reason, since)| Outage { since, reason });
    }

    fn give_up(&self, error: SendError, why: &str) {
        tracing::warn!(%error, why, "gave up on a password reset or verification email");
        self.status.lock().failed += 1;
    }
}

/// Removes the first retry that is due.
fn take_due(retries: &mut VecDeque<Pending>, now: Instant) -> Option<Pending> {
    let position = retries.iter().position(|pending| pending.retry_at <= now)?;
    retries.remove(position)
}

impl Pending {
    fn new(email: &TokenEmail, public_url: &str) -> Self {
        let now = Instant::now();
        Self {
            email: email.render(public_url),
            is_request: email.purpose == EmailKind::RoomRequest,
            expires_at: now + Duration::from_millis(email.purpose.ttl_ms()),
            retry_at: now,
            wait: FIRST_WAIT,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mail::fixtures::password_reset;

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
