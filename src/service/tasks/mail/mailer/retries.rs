//! The mailer works off the emails that wait: it retries them, and records slow attempts.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use mesto_booking::model::mail::MAX_ATTEMPTS;
use mesto_booking::model::{FailedEmail, MailFailure, SendAttempt};
use tokio::time::Instant;

use super::{BATCH_EMAILS, BATCH_TIME, Mailer, POLL, Term, Tried, context, warn_of_giving_up};
use crate::shared::Failure;
use crate::use_cases::SendError;
use crate::use_cases::mail::plan::cause_of;

/// A slow attempt counts as a sign of an outage after this time.
const SILENCE: Duration = Duration::from_secs(20);

impl Mailer {
    /// Retries a batch of the failed emails that are due. Returns how many were attempted.
    pub(super) async fn retry(&self, term: &mut Term) -> Result<usize, Failure> {
        // While retries go one at a time, each scan chooses the next probe anew.
        if term.health.next_probe().is_some() {
            term.retries.clear();
        }
        let mut is_probe = false;
        if term.retries.is_empty() && term.next_retry_scan <= Instant::now() {
            term.next_retry_scan = Instant::now() + POLL;
            is_probe = self.scan_retries(term)?;
        }

        let began = Instant::now();
        let mut sent = 0;
        let mut settled = Vec::new();
        let mut told = BTreeSet::new();
        for _ in 0..BATCH_EMAILS {
            let Some(retry) = term.retries.pop_front() else {
                break;
            };
            let id = retry.id;

            // An administrator may have discarded it since the scan.
            let Some((failed, email)) = self.service.retried_email(id)? else {
                continue;
            };
            let Some(email) = email else {
                // It is no longer needed, and is recorded as if it had been sent.
                settled.push(self.attempt(id, Ok(()), failed.attempts));
                continue;
            };

            let is_limited = self.throttled(&email).is_some();
            if is_limited || !term.has_connection_for(&email.to) {
                continue;
            }

            // Retries are not in the ledger's order, so a cancellation may just have made this
            // email untrue. The state shows that only once the batch is recorded.
            let bookings = email.records().filter_map(|record| record.kind.booking());
            let about: BTreeSet<_> = bookings.map(|id| (id, email.to.address.clone())).collect();
            if !told.is_disjoint(&about) {
                term.retries.push_front(retry);
                break;
            }
            told.extend(about);

            if is_probe {
                term.health.start_probe();
            }
            sent += 1;
            if let Some(tried) = self.send(term, email, true).await {
                settled.extend(self.settlement(&failed, &tried));
            }
            if is_probe || term.health.next_probe().is_some() || began.elapsed() > BATCH_TIME {
                break;
            }
        }

        self.service.settle_emails(&context(), settled).await?;
        Ok(sent)
    }

    /// Lists the retries that may go now, oldest first. Returns whether the first is to go alone,
    /// as a probe.
    fn scan_retries(&self, term: &mut Term) -> Result<bool, Failure> {
        let next_probe = term.health.next_probe();
        // Only an administrator's retry, which resets the attempts, does not wait for the next
        // probe.
        let is_early = next_probe.is_some_and(|at| Instant::now() < at);
        let mut due = self.service.due_retries(|failed| !is_early || failed.attempts == 0)?;
        due.retain(|retry| {
            retry.email.as_ref().is_none_or(|email| {
                term.has_connection_for(&email.to) && self.throttled(email).is_none()
            })
        });

        if next_probe.is_some() {
            // Emails that are no longer needed come first, then the best probe.
            due.sort_by_cached_key(|retry| {
                let to = retry.email.as_ref().map(|email| email.to.address.as_str());
                to.map(|to| term.health.probe_rank(&retry.id.to_string(), to))
            });
        } else {
            // Accounts take turns, and the next scan lets in those whose emails have come to wait
            // since.
            let mut turns = BTreeMap::<_, usize>::new();
            due.sort_by_cached_key(|retry| {
                let cause = retry.email.as_ref().map(|email| cause_of(&email.event));
                *turns.entry(cause).and_modify(|turn| *turn += 1).or_default()
            });
            let per_second = usize::try_from(self.emails_per_second).unwrap_or(usize::MAX);
            due.truncate(per_second.saturating_mul(2).max(BATCH_EMAILS));
        }

        term.retries = due.into();
        Ok(next_probe.is_some() && !is_early)
    }

    /// Records the slow attempts that have ended.
    pub(super) async fn settle_slow(&self, term: &mut Term) -> Result<(), Failure> {
        let ended: Vec<_> =
            term.slow.extract_if(.., |sending| sending.task.is_finished()).collect();
        let mut settled = Vec::new();
        for mut sending in ended {
            let result = sending.result(&self.service).await;
            let tried = self.note(term, &sending.email, result);
            if let Some(failed) = self.service.failed_email(sending.email.id)? {
                settled.extend(self.settlement(&failed, &tried));
            }
        }

        for sending in term.slow.iter().filter(|sending| sending.began.elapsed() > SILENCE) {
            term.health.note_silence(sending.began);
        }

        self.service.settle_emails(&context(), settled).await
    }

    /// Returns the attempt to record for a retry. Recording uses up an attempt, so a failure that
    /// may be part of an outage is left out.
    fn settlement(&self, failed: &FailedEmail, tried: &Tried) -> Option<SendAttempt> {
        let attempt = self.attempt(failed.email, tried.result, failed.attempts);
        let is_last = failed.attempts + 1 >= MAX_ATTEMPTS;
        let code = attempt.trouble.and_then(MailFailure::code);
        let is_first_reply = failed.trouble.code().is_none() && code.is_some();

        // Probing with an email that may have arrived would send copy after copy.
        if tried.is_conclusive || tried.result == Err(SendError::Unconfirmed) {
            if attempt.trouble.is_some_and(|trouble| is_last || trouble.is_final()) {
                warn_of_giving_up(1);
            }
            return Some(attempt);
        }

        // An inconclusive failure is still recorded if it is the first, or brings the first reply
        // code.
        if failed.attempts == 0 || (is_first_reply && !is_last) {
            Some(SendAttempt { retry_in_ms: 0, ..attempt })
        } else {
            None
        }
    }
}
