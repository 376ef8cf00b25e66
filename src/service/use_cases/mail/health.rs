//! Outage detection: tells a mail server that accepts no email from one that refuses only some.
//!
//! An inconclusive failure is the recipient's own once the server has accepted another email
//! between two such failures. Until then it may be an outage. While that is open, retries go one at
//! a time, as probes, and use up no attempts. The verdict never decides whether a new email is
//! offered to the server, so a wrong one holds up nobody.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use mesto_booking::model::{NO_REPLY, OutageCause, OutageReason};
use tokio::time::Instant;

use super::SendError;

/// This many consecutive inconclusive failures are an outage.
const OUTAGE_FAILURES: usize = 3;
/// If they are all of one email, only when no other was accepted for this long.
const RECENT: Duration = Duration::from_secs(3_600);
/// This many consecutive failing recipients are an outage, even if each has failed before.
const OUTAGE_RECIPIENTS: usize = 10;
/// A recipient who fails again after this many separate successes is at fault, regardless of what
/// the reply blames.
const OWN_FAULT_ROUNDS: usize = 10;
const MAX_RECIPIENTS: usize = 8_192;
const MIN_PROBE_WAIT: Duration = Duration::from_secs(1);
const MAX_PROBE_WAIT: Duration = Duration::from_secs(30);

#[derive(Debug, Default)]
pub(crate) struct MailHealth {
    /// Counts the attempts, to order them.
    attempts: u64,
    last_success: Option<(u64, Instant)>,
    /// The recipients whose last email failed inconclusively.
    failing: BTreeMap<String, Failing>,
    streak: Streak,
    /// Whether days may pass without an email, so that a lack of successes means nothing.
    is_rarely_used: bool,
}

#[derive(Debug)]
struct Failing {
    /// How often another email was accepted between two of this recipient's failures.
    rounds: usize,
    last_attempt: u64,
    last_email: String,
}

/// The failures since the last success.
#[derive(Debug, Default)]
struct Streak {
    failures: usize,
    emails: BTreeSet<String>,
    recipients: BTreeSet<String>,
    is_unavailable: bool,
    outage: Option<OutageReason>,
    /// When the next probe is due, and the wait before it.
    probe: Option<(Instant, Duration)>,
}

impl MailHealth {
    pub(super) fn rarely_used() -> Self {
        Self { is_rarely_used: true, ..Self::default() }
    }

    /// Records the result of an attempt. Returns whether the result is attributed to this email; if
    /// not, it may be part of an outage.
    pub(crate) fn note(&mut self, id: &str, to: &str, result: Result<(), SendError>) -> bool {
        self.attempts += 1;

        // Any other result shows that the server can be reached again.
        if self.streak.is_unavailable && !matches!(result, Err(SendError::Unavailable(_))) {
            self.end_streak();
        }

        match result {
            Ok(()) => {
                self.last_success = Some((self.attempts, Instant::now()));
                self.failing.remove(to);
                self.end_streak();
                true
            }
            Err(SendError::Rejected(_)) => true,
            Err(SendError::Unconfirmed) => self.note_inconclusive(id, to, NO_REPLY, false),
            Err(SendError::Unavailable(reason)) => {
                self.streak.is_unavailable = true;
                self.streak.outage = Some(reason);
                self.streak.begin_probes();
                false
            }
            Err(SendError::Inconclusive { code, blames_account }) => {
                self.note_inconclusive(id, to, code, blames_account)
            }
        }
    }

    /// As [`Self::note`], for a failure that may or may not be the recipient's own.
    fn note_inconclusive(&mut self, id: &str, to: &str, code: u16, blames_account: bool) -> bool {
        if self.failing.len() >= MAX_RECIPIENTS {
            self.failing.clear();
        }

        let success = self.last_success;
        let rounds = self.failing.get(to).map_or(0, |before| {
            let succeeded_between =
                success.is_some_and(|(attempt, _)| attempt > before.last_attempt);
            before.rounds + usize::from(succeeded_between)
        });
        let failing = Failing { rounds, last_attempt: self.attempts, last_email: id.to_owned() };
        self.failing.insert(to.to_owned(), failing);

        // The failure is the recipient's own if other emails were accepted between their failures.
        let streak = &mut self.streak;
        insert_bounded(&mut streak.recipients, to);
        let is_everybody = blames_account || streak.recipients.len() >= OUTAGE_RECIPIENTS;
        let needed_rounds = if is_everybody { OWN_FAULT_ROUNDS } else { 1 };
        if rounds >= needed_rounds && streak.outage.is_none() {
            return true;
        }

        streak.failures += 1;
        insert_bounded(&mut streak.emails, id);
        streak.begin_probes();

        // Decide whether the failures in a row amount to an outage.
        let may_work = self.is_rarely_used || success.is_some_and(|(_, at)| at.elapsed() < RECENT);
        if is_everybody
            || streak.emails.len() >= OUTAGE_FAILURES
            || (streak.failures >= OUTAGE_FAILURES && !may_work)
        {
            let cause = match code {
                NO_REPLY => OutageCause::Connection,
                _ => OutageCause::Messages,
            };
            streak.outage = Some(OutageReason { cause, code });
        }

        false
    }

    /// An attempt that began at `began` has long had no reply. That is an outage, unless another
    /// has succeeded meanwhile.
    pub(crate) fn note_silence(&mut self, began: Instant) {
        if self.last_success.is_none_or(|(_, at)| at < began) {
            let cause = OutageCause::Timeout;
            let code = NO_REPLY;
            self.streak.outage.get_or_insert(OutageReason { cause, code });
        }
    }

    /// Forgets the failures in a row: after a success, or when no email is left that could show an
    /// outage.
    pub(crate) fn end_streak(&mut self) {
        self.streak = Streak::default();
    }

    pub(crate) fn outage(&self) -> Option<OutageReason> {
        self.streak.outage
    }

    pub(crate) fn has_succeeded(&self) -> bool {
        self.last_success.is_some()
    }

    /// Whether the last attempt failed before the server knew the recipient.
    pub(crate) fn is_unavailable(&self) -> bool {
        self.streak.is_unavailable
    }

    /// Whether the last email to this recipient failed inconclusively.
    pub(crate) fn is_failing(&self, to: &str) -> bool {
        self.failing.contains_key(to)
    }

    /// When the next probe is due, if retries go one at a time.
    pub(crate) fn next_probe(&self) -> Option<Instant> {
        self.streak.probe.map(|(at, _)| at)
    }

    /// A probe starts now; the next waits twice as long.
    pub(crate) fn start_probe(&mut self) {
        if let Some((at, wait)) = &mut self.streak.probe {
            *wait = MAX_PROBE_WAIT.min(*wait * 2);
            *at = Instant::now() + *wait;
        }
    }

    /// The email with the lowest rank is the best probe. Recipients take turns, and so do the
    /// emails of each, so that a bad one cannot hide the end of an outage.
    pub(crate) fn probe_rank(&self, id: &str, to: &str) -> (u64, bool) {
        let rank = |failing: &Failing| (failing.last_attempt, id <= failing.last_email.as_str());
        self.failing.get(to).map_or_default(rank)
    }
}

impl Streak {
    fn begin_probes(&mut self) {
        let first = (Instant::now() + MIN_PROBE_WAIT, MIN_PROBE_WAIT);
        self.probe.get_or_insert(first);
    }
}

/// No threshold is above `OUTAGE_RECIPIENTS`, so counting further would only take memory.
fn insert_bounded(set: &mut BTreeSet<String>, item: &str) {
    if set.len() < OUTAGE_RECIPIENTS {
        set.insert(item.to_owned());
    }
}
