//! The mailer: the leader's task that sends the booking emails of the outbox.
//!
//! ```text
//! read barrier ─ read a batch after the cursor ─ send it ─ propose the new cursor ─ repeat
//! ```
//!
//! Every email is sent at least once: the cursor advances only after the emails before it are sent or recorded as failed. In an
//! ordinary failover it is sent once: a node that is stopped finishes its batch first, and a new leader waits a moment for the
//! old leader's proposal to commit. If a leader dies between sending and committing, at most one batch, `BATCH_EMAILS`, is sent
//! twice, with the same `Message-ID`, by which mail programs recognise duplicates. The other order, committing before sending,
//! would silently lose emails instead.
//!
//! When the transport is unavailable nothing is proposed: the cursor stays, and the mailer retries after a time that doubles up
//! to `OUTAGE_MAX`.

use std::{sync::Arc, time::Duration};

use mesto_booking::{
    ids::index_of,
    mail::{SendAttempt, Trouble},
};
use tokio::{sync::watch, time::Instant};

use super::{
    SendError, Transport,
    outbox::{DueEmail, Retry, retry_in_ms},
};
use crate::{Context, Failure, Service, entropy::random};

/// The most emails that are sent before the cursor is proposed.
const BATCH_EMAILS: usize = 16;
/// The most ledger records that are read for one batch.
const BATCH_RECORDS: usize = 256;
/// A batch starts no further email after this time.
const BATCH_TIME: Duration = Duration::from_secs(2);
/// How many records without an email are skipped before the cursor is worth a log entry.
const QUIET_RECORDS: u64 = 4_096;
/// How long a new leader waits for the old leader's last proposal.
const TAKEOVER: Duration = Duration::from_secs(1);
/// How often a node checks whether it leads, and whether a retry is due.
const POLL: Duration = Duration::from_millis(500);
/// The least time between two batches, however much is booked.
const PAUSE: Duration = Duration::from_millis(50);
/// The first and the longest wait while the transport is unavailable.
const OUTAGE_MIN: Duration = Duration::from_secs(1);
const OUTAGE_MAX: Duration = Duration::from_secs(300);

pub struct Mailer {
    pub service: Arc<Service>,
    pub transport: Arc<dyn Transport>,
    /// The sender's address.
    pub sender: String,
    /// The rate limit.
    pub emails_per_second: u32,
}

/// The result of one batch.
enum Turn {
    /// So many emails were attempted, and more may be due.
    Sent(usize),
    Idle,
    /// The transport is unavailable.
    Outage(&'static str),
}

impl Mailer {
    /// Goes on until told to stop; what is under way then is finished first.
    pub async fn run(self, mut stop: watch::Receiver<bool>) {
        let mut applied = self.service.replica().applied();
        let (mut leading_since, mut looked, mut outage) = (None::<Instant>, 0, OUTAGE_MIN);
        while !*stop.borrow() {
            let mut wait = POLL;
            if self.service.replica().leads() {
                let since = *leading_since.get_or_insert_with(|| {
                    looked = 0;
                    Instant::now()
                });
                if since.elapsed() >= TAKEOVER {
                    match self.turn(&mut looked).await {
                        Ok(Turn::Sent(emails)) => {
                            outage = OUTAGE_MIN;
                            wait = self.pace(emails);
                        }
                        Ok(Turn::Idle) => {
                            let woken = tokio::select! {
                                changed = applied.changed() => changed.is_ok(),
                                stopped = stop.changed() => stopped.is_ok(),
                                () = tokio::time::sleep(POLL) => true,
                            };
                            if !woken {
                                return;
                            }
                            wait = PAUSE;
                        }
                        Ok(Turn::Outage(why)) => {
                            tracing::warn!(why, "the mail transport is unavailable; emails wait");
                            wait = outage;
                            outage = (outage * 2).min(OUTAGE_MAX);
                        }
                        // Leadership has gone, or the cluster is busy: the next poll tells.
                        Err(failure) => tracing::debug!(?failure, "cannot process the outbox"),
                    }
                }
            } else {
                leading_since = None;
            }
            tokio::select! {
                () = tokio::time::sleep(wait) => {}
                // Whoever could tell to stop is gone.
                stopped = stop.changed() => if stopped.is_err() { return },
            }
        }
    }

    /// How long so many emails must take under the rate limit.
    fn pace(&self, emails: usize) -> Duration {
        let emails = u32::try_from(emails).unwrap_or(u32::MAX);
        PAUSE.max(Duration::from_secs(1) * emails / self.emails_per_second.max(1))
    }

    async fn turn(&self, looked: &mut u64) -> Result<Turn, Failure> {
        let deadline = Duration::from_millis(self.service.limits().read_ms);
        // What another leader has decided must be in what is looked at.
        self.service.replica().read_barrier(deadline).await?;
        let bounds = (BATCH_RECORDS, BATCH_EMAILS);
        let batch = self.service.mail_batch(&self.sender, *looked, bounds)?;
        let (began, mut sent, mut outage) = (Instant::now(), 0, None);
        let (mut to, mut failed) = (batch.to, Vec::new());
        for email in &batch.new {
            if began.elapsed() > BATCH_TIME {
                to = email.id.number();
                break;
            }
            match self.send(email).await {
                Ok(()) => sent += 1,
                Err(SendError::Rejected(trouble)) => {
                    sent += 1;
                    failed.push(self.tried(email.id, Some(trouble), 0));
                }
                Err(SendError::Unavailable(why)) => {
                    to = email.id.number();
                    outage = Some(why);
                    break;
                }
            }
        }
        let context = Context::new("mailer");
        let passed = index_of(to).saturating_sub(index_of(batch.from));
        if sent > 0 || passed >= QUIET_RECORDS {
            let advanced = self
                .service
                .advance_mail(&context, batch.from, to, failed)
                .await?;
            self.service
                .replica()
                .wait_applied(advanced.index, deadline)
                .await?;
            if advanced.value != to {
                // An earlier try of this node or another, of which nobody knew, came first. What was just found out about
                // emails behind its cursor is written down nowhere, so they are tried again.
                *looked = 0;
                return Ok(Turn::Sent(sent));
            }
        }
        *looked = to;
        if outage.is_none() {
            (sent, outage) = self.retry(&context, batch.retries, sent).await?;
        }
        Ok(match outage {
            Some(why) => Turn::Outage(why),
            None if sent > 0 || batch.more => Turn::Sent(sent),
            None => Turn::Idle,
        })
    }

    async fn retry(
        &self,
        context: &Context,
        emails: Vec<Retry>,
        mut sent: usize,
    ) -> Result<(usize, Option<&'static str>), Failure> {
        let (mut settled, mut outage) = (Vec::new(), None);
        for Retry {
            id,
            attempts,
            email,
        } in emails
        {
            let result = match &email {
                Some(email) => self.send(email).await,
                None => Ok(()),
            };
            let trouble = match result {
                Ok(()) => None,
                Err(SendError::Rejected(trouble)) => Some(trouble),
                Err(SendError::Unavailable(why)) => {
                    outage = Some(why);
                    break;
                }
            };
            sent += 1;
            settled.push(self.tried(id, trouble, attempts));
        }
        if !settled.is_empty() {
            let index = self.service.settle_emails(context, settled).await?;
            let deadline = Duration::from_millis(self.service.limits().read_ms);
            self.service.replica().wait_applied(index, deadline).await?;
        }
        Ok((sent, outage))
    }

    async fn send(&self, email: &DueEmail) -> Result<(), SendError> {
        let (id, user) = (email.id, email.user);
        if !self.service.may_send(email) {
            tracing::info!(email = %id, %user, "skipped an email: too many to an unverified address");
            return Ok(());
        }
        let result = self.transport.send(&email.content.render()).await;
        match &result {
            Ok(()) => tracing::debug!(email = %id, %user, "sent an email"),
            Err(error) => tracing::info!(email = %id, %user, %error, "cannot send an email"),
        }
        result
    }

    fn tried(
        &self,
        email: mesto_booking::ids::EmailId,
        trouble: Option<Trouble>,
        attempts: u16,
    ) -> SendAttempt {
        let [chance] = random::<1>(self.service.entropy());
        SendAttempt {
            email,
            trouble,
            retry_in_ms: retry_in_ms(attempts, chance),
        }
    }
}
