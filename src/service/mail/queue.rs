//! The in-memory mail queue for emails that carry a token: password reset and email verification.
//!
//! A token must not be stored in the replicated state, so these emails bypass the ledger. A bounded number waits in the memory
//! of the node that served the request, and no request waits for a transport. Each email gets a few attempts; if it is lost,
//! the user asks for another. Retries wait beside the queue, so that one failing email holds up no other.

use std::{collections::VecDeque, sync::Arc, time::Duration};

use futures_util::{StreamExt, stream::FuturesUnordered};
use parking_lot::Mutex;
use thiserror::Error;
use tokio::sync::Notify;

use super::{SendError, TokenEmail, Transport};

const ATTEMPTS_MAX: u32 = 5;
/// The wait after the first attempt; each next wait is three times as long.
const FIRST_WAIT: Duration = Duration::from_secs(2);
/// The most emails that wait for a retry; more are dropped.
const RETRIES_MAX: usize = 256;

/// A node drains its queue with [`MailQueue::run`]; tests take the emails out themselves.
#[derive(Debug)]
pub struct MailQueue {
    emails: Mutex<VecDeque<TokenEmail>>,
    capacity: usize,
    pushed: Notify,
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
            capacity,
            pushed: Notify::new(),
        }
    }

    pub fn has_room(&self) -> bool {
        self.emails.lock().len() < self.capacity
    }

    /// Queues an email without waiting, or drops it if the queue is full.
    pub fn push(&self, email: TokenEmail) -> Result<(), QueueFull> {
        let mut emails = self.emails.lock();
        if emails.len() >= self.capacity {
            return Err(QueueFull);
        }
        emails.push_back(email);
        self.pushed.notify_one();
        Ok(())
    }

    /// Removes the oldest email.
    pub fn take(&self) -> Option<TokenEmail> {
        self.emails.lock().pop_front()
    }

    /// Removes all emails to this address, and returns the newest.
    pub fn take_newest_to(&self, address: &str) -> Option<TokenEmail> {
        let mut emails = self.emails.lock();
        let newest = emails
            .iter()
            .rfind(|email| email.to.as_str() == address)
            .cloned();
        emails.retain(|email| email.to.as_str() != address);
        newest
    }

    /// Sends queued emails until the task is dropped. `public_url` is the base of their links.
    pub async fn run(self: Arc<Self>, transport: Arc<dyn Transport>, public_url: String) {
        let mut retries = FuturesUnordered::new();
        loop {
            // A new email goes before any retry.
            let (email, attempt) = match self.take() {
                Some(email) => (email.render(&public_url), 1),
                None => tokio::select! {
                    biased;
                    () = self.pushed.notified() => continue,
                    Some(retry) = retries.next() => retry,
                },
            };
            match transport.send(&email).await {
                Ok(()) => {}
                Err(SendError::Rejected(trouble)) if trouble.is_final() => {
                    tracing::info!(?trouble, "an email with a token was rejected");
                }
                Err(error) => {
                    tracing::warn!(%error, attempt, "cannot send an email with a token");
                    if attempt == ATTEMPTS_MAX {
                        continue;
                    }
                    if retries.len() >= RETRIES_MAX {
                        tracing::warn!("dropped an email with a token: too many wait for a retry");
                        continue;
                    }
                    retries.push(async move {
                        tokio::time::sleep(FIRST_WAIT * 3_u32.pow(attempt - 1)).await;
                        (email, attempt + 1)
                    });
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use futures_util::{FutureExt, future::BoxFuture};
    use mesto_booking::mail::Trouble;

    use super::*;
    use crate::mail::{Email, fixtures::password_reset};

    /// Fails a few times, then accepts emails.
    #[derive(Debug, Default)]
    struct Flaky {
        failures: Mutex<Vec<SendError>>,
        sent: Mutex<Vec<Email>>,
        attempts: AtomicUsize,
    }

    impl Transport for Flaky {
        fn send<'a>(&'a self, email: &'a Email) -> BoxFuture<'a, Result<(), SendError>> {
            async move {
                self.attempts.fetch_add(1, Ordering::Relaxed);
                if let Some(failure) = self.failures.lock().pop() {
                    return Err(failure);
                }
                self.sent.lock().push(email.clone());
                Ok(())
            }
            .boxed()
        }
    }

    /// Runs a queue, and pushes an email to each address once it is idle.
    async fn send_to(addresses: &[&str], failures: Vec<SendError>) -> Arc<Flaky> {
        let (transport, queue) = (Arc::new(Flaky::default()), Arc::new(MailQueue::new(4)));
        *transport.failures.lock() = failures;
        tokio::spawn(
            Arc::clone(&queue).run(Arc::clone(&transport) as _, "http://localhost".to_owned()),
        );
        tokio::task::yield_now().await;
        for to in addresses {
            queue.push(password_reset(to)).expect("room");
        }
        transport
    }

    async fn after(failures: Vec<SendError>) -> (usize, Vec<Email>) {
        let transport = send_to(&["anna@example.com"], failures).await;
        tokio::time::sleep(Duration::from_secs(600)).await;
        let sent = transport.sent.lock().clone();
        (transport.attempts.load(Ordering::Relaxed), sent)
    }

    #[tokio::test(start_paused = true)]
    async fn an_email_is_retried_a_bounded_number_of_times() {
        let down = SendError::Unavailable("down");
        let (attempts, sent) = after(vec![down, down]).await;
        assert_eq!((attempts, sent.len()), (3, 1));
        assert!(sent[0].text.contains("s3cret") && sent[0].id == "id1@mesto");
        let (attempts, sent) = after(vec![down; 9]).await;
        assert_eq!((attempts, sent.len()), (5, 0));
        let refused = SendError::Rejected(Trouble::Refused { code: 550 });
        let (attempts, sent) = after(vec![refused]).await;
        assert_eq!((attempts, sent.len()), (1, 0));
    }

    #[tokio::test(start_paused = true)]
    async fn a_postponed_email_holds_up_no_other() {
        let later = SendError::Rejected(Trouble::Postponed { code: 451 });
        let transport = send_to(&["busy@example.com", "anna@example.com"], vec![later]).await;
        let recipients = || {
            let sent = transport.sent.lock();
            sent.iter()
                .map(|email| email.to.clone())
                .collect::<Vec<_>>()
        };
        tokio::time::sleep(FIRST_WAIT / 2).await;
        assert_eq!(recipients(), ["anna@example.com"]);
        tokio::time::sleep(FIRST_WAIT).await;
        assert_eq!(recipients(), ["anna@example.com", "busy@example.com"]);
    }

    #[test]
    fn a_full_queue_refuses_emails() {
        let queue = MailQueue::new(1);
        assert!(queue.has_room());
        assert_eq!(queue.push(password_reset("anna@example.com")), Ok(()));
        assert!(!queue.has_room());
        assert_eq!(
            queue.push(password_reset("anna@example.com")),
            Err(QueueFull)
        );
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
