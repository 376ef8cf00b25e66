//! The mail backlog: a summary of the ledger after the mail cursor.
//!
//! It lets the mailer merge emails and take turns between accounts.
//!
//! It lives in the leader's memory. Losing it costs at most a few emails that could have been
//! merged.

use std::{collections::BTreeMap, time::Duration};

use crate::use_cases::mail::plan::cause_of;
use mesto_booking::model::{Event, Topic};
use mesto_booking::rules::mail::action::may_cause_email;
use mesto_booking::rules::mail::notification::Thread;
use mesto_booking::rules::mail::steps;
use mesto_booking::values::{EmailId, UserId};
use tokio::time::Instant;

/// How long the email about a change waits for the next change.
const MERGE_TIME: Duration = Duration::from_secs(1);
/// How long the email about a step waits for the next step.
const STEP_TIME: Duration = Duration::from_millis(steps::MAX_PAUSE_MS);
/// The most threads that are remembered.
const MAX_THREADS: usize = 100_000;

#[derive(Debug, Default)]
pub(super) struct Backlog {
    /// The ledger has been read up to here.
    pub(super) end: u64,
    latest: BTreeMap<Thread, Latest>,
    /// The last email of each of the two accounts that caused one most recently. `None` stands for
    /// the cluster.
    last_causes: [(Option<UserId>, u64); 2],
    /// When each recent step of an action was read, by its log index.
    steps_seen_at: BTreeMap<u64, Instant>,
}

#[derive(Debug, Clone, Copy)]
struct Latest {
    email: EmailId,
    seen_at: Instant,
}

impl Backlog {
    /// Takes the next record of the ledger.
    pub(super) fn push(&mut self, event: &Event, is_step: bool) {
        let email = EmailId::assigned(event.index, event.ordinal);
        self.end = email.number() + 1;
        if is_step {
            self.steps_seen_at.insert(event.index, Instant::now());
        }

        match Thread::of(&event.kind) {
            Some(thread) => {
                let seen_at = Instant::now();
                self.latest.insert(thread, Latest { email, seen_at });
            }
            None if may_cause_email(event) => {}
            None => return,
        }

        // Two different accounts are enough for `has_others_after`: at least one of them is not
        // the one it asks about.
        let cause = cause_of(event);
        if self.last_causes[0].0 != cause {
            self.last_causes[1] = self.last_causes[0];
        }
        self.last_causes[0] = (cause, email.number());
    }

    /// Forgets what lies before `position`. Returns whether there is room for more.
    pub(super) fn trim(&mut self, position: u64) -> bool {
        self.steps_seen_at.retain(|_, seen_at| seen_at.elapsed() <= STEP_TIME);
        if position >= self.end {
            self.latest.clear();
            self.end = position;
        } else if self.latest.len() >= MAX_THREADS {
            self.latest.retain(|_, latest| latest.email.number() >= position);
        }
        self.latest.len() < MAX_THREADS
    }

    /// The last email of the same thread, if it comes after this event's.
    pub(super) fn successor(&self, event: &Event) -> Option<EmailId> {
        let latest = self.latest.get(&Thread::of(&event.kind)?)?.email;
        (latest > EmailId::assigned(event.index, event.ordinal)).then_some(latest)
    }

    /// Whether the event is a change so recent that another may follow.
    pub(super) fn is_fresh_change(&self, event: &Event) -> bool {
        Thread::of(&event.kind)
            .filter(|thread| thread.topic == Topic::Changed)
            .and_then(|thread| self.latest.get(&thread))
            .is_some_and(|latest| latest.seen_at.elapsed() < MERGE_TIME)
    }

    /// Whether the step at a log index is so recent that its action may go on.
    pub(super) fn is_fresh_step(&self, index: u64) -> bool {
        // A full backlog reads no further until this email has gone.
        let is_unread = EmailId::assigned(index, 0).number() >= self.end;
        (is_unread && self.latest.len() < MAX_THREADS)
            || self.steps_seen_at.get(&index).is_some_and(|at| at.elapsed() <= STEP_TIME)
    }

    /// Whether somebody else has caused an email after this event.
    pub(super) fn has_others_after(&self, event: &Event) -> bool {
        let number = EmailId::assigned(event.index, event.ordinal).number();
        let mut causes = self.last_causes.iter();
        causes.any(|&(cause, last)| cause != cause_of(event) && last > number)
    }
}
