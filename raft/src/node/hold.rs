//! The hold: a cluster that cannot know whether it may sell serves reads, and writes nothing.
//!
//! It holds after each break in its continuity:
//!
//! | cause | ends when |
//! |---|---|
//! | a relative has a higher [generation](crate::generation) | an operator confirms |
//! | the archive has writes that the log lacks | an operator confirms |
//! | all voters were stopped or frozen, and the archive is not [checked](checks) yet | it is |
//! | the clock of a lone voter has [leapt ahead](crate::health::trusted_time) | it is corrected |
//!
//! Confirming takes the next generation, and ends every cause. The application reads the archive,
//! and tells this module what it finds.

mod checks;

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use mesto_storage::Log;
use tokio::sync::Notify;

pub use self::checks::BREAK_TIME;
use self::checks::Checks;
pub(crate) use self::checks::store_has_head;
use super::errors::broken;
use super::{Inner, Node};
use crate::generation::{Family, Generation};
use crate::health::{HealthProblem, ProblemKind, Severity, describe_ms};
use crate::history::History;
use crate::hold_record::{MissingWrites, Record};
use crate::log_store::{MetaError, get_meta, put_meta};
use crate::peer::messages::{ControlAnswer, ControlError};

const SERVED_AT_META: &str = "hint.served_at";
/// How often a node records that it runs. An idle cluster writes nothing else.
const SERVED_INTERVAL_MS: u64 = 60_000;
const STORE_INTERVAL: Duration = Duration::from_millis(250);

/// A node's record of the breaks in its cluster's continuity, and its checks for new ones.
pub(super) struct Continuity {
    record: Record,
    checks: Checks,
    /// Wakes [`store_continuity`]. A node that is killed with a change unstored would sell again.
    changed: Arc<Notify>,
}

impl Continuity {
    pub(super) fn load(log: &Log, history: &History, now_ms: u64) -> Result<Self, MetaError> {
        let record = Record::load(log, history)?;
        Ok(Self { record, checks: Checks::load(log, now_ms)?, changed: Arc::default() })
    }

    fn change_record(&mut self, change: impl FnOnce(&mut Record)) {
        let old = self.record.clone();
        change(&mut self.record);
        if self.record != old {
            self.changed.notify_one();
        }
    }

    /// Ends the causes that a confirmation ends on each member.
    fn end_hold(&mut self, has_rival: bool) {
        // The other cluster must be told through the archive before this one sells.
        if has_rival {
            self.checks.note_break();
            self.checks.fail("it has just been confirmed, and tells the other cluster".to_owned());
        } else {
            self.checks.waive();
        }
    }
}

/// When this node last ran with a clock that it trusted; 0 if that is not known.
pub(super) fn last_served_ms(log: &Log, history: &History) -> Result<u64, MetaError> {
    let recorded_ms: Option<u64> = get_meta(log, SERVED_AT_META)?;
    let restored_ms = history.ancestor.as_ref().map(|ancestor| ancestor.restored_at_ms);
    Ok(recorded_ms.max(restored_ms).unwrap_or(0))
}

impl Node {
    pub fn is_held(&self) -> bool {
        self.inner.hold_problem().is_some()
    }

    /// Whether this node would write if it led. Work that must be recorded waits for that.
    pub fn may_write(&self) -> bool {
        self.inner.may_write() && !self.has_lost_directory()
    }

    /// `None` until this node belongs to a cluster.
    pub fn generation(&self) -> Option<Generation> {
        self.inner.generation()
    }

    /// `None` until this node knows its members.
    pub fn family(&self) -> Option<Family> {
        self.inner.family()
    }

    /// Whether a relative is known to have taken this cluster's place.
    pub fn is_replaced(&self) -> bool {
        self.inner.replaced_by().is_some()
    }

    /// Records the generation of a relative. The cluster holds if that replaces its own.
    pub fn hear_of(&self, generation: Generation) {
        self.inner.hear_of(generation);
    }

    /// Records that the archive's `folder` has writes which this cluster lacks, and holds. `message`
    /// says which, and how to get them. Returns whether an operator has given them up since.
    pub fn note_missing_writes(&self, folder: &str, message: impl FnOnce() -> String) -> bool {
        let known = self.inner.continuity.lock().record.clone();
        if let Some(missing) = known.missing.filter(|missing| missing.folder == folder) {
            return missing.generation < known.generation;
        }

        let folder = folder.to_owned();
        let missing = MissingWrites { generation: known.generation, folder, message: message() };
        self.inner.continuity.lock().change_record(|record| record.missing = Some(missing));
        false
    }

    /// Ends the hold on the operator's word, by taking the next generation. It needs no majority,
    /// and the other members learn it from this node.
    pub fn confirm(&self) -> BoxFuture<'_, ControlAnswer> {
        Box::pin(async {
            let inner = &self.inner;
            if !self.is_held() {
                return Err(ControlError::Refused("this cluster does not hold".to_owned()));
            }

            let known = inner.continuity.lock().record.clone();
            let heard = known.newest.as_ref().map_or(0, |newest| newest.number);
            let highest = known.generation.max(heard);
            let generation = Generation::next_number(highest, inner.monitor.now_ms());
            let record = Record { generation, ..known };
            record.store(&inner.log).await.map_err(|error| broken(&error))?;

            tracing::warn!(generation, "the operator has confirmed this cluster");
            inner.learn_record(&record);
            inner.update_problems(inner.compare_clocks());
            Ok(())
        })
    }
}

impl Inner {
    pub(super) fn generation(&self) -> Option<Generation> {
        let cluster = self.peers.identity.cluster()?.to_string();
        Some(Generation { number: self.continuity.lock().record.generation, cluster })
    }

    pub(super) fn family(&self) -> Option<Family> {
        let first_disk = self.progress.record.lock().first_disk;
        self.history.lock().family(first_disk, &self.members())
    }

    pub(super) fn is_copy(&self) -> bool {
        self.history.lock().is_copy()
    }

    pub(super) fn hear_of(&self, generation: Generation) {
        // A copy has nobody's place, so nobody can take it.
        if !self.is_copy() {
            self.continuity.lock().change_record(|record| {
                record.newest = record.newest.take().max(Some(generation));
            });
        }
    }

    /// Adds what another member, or the operator, has recorded.
    pub(super) fn learn_record(&self, theirs: &Record) {
        let was_replaced = self.replaced_by().is_some();
        let mut continuity = self.continuity.lock();
        let is_confirmed = theirs.generation > continuity.record.generation;
        // Missing writes may be those of a copy that still runs.
        let has_rival = was_replaced || continuity.record.missing_writes().is_some();
        continuity.change_record(|record| record.merge(theirs));

        if is_confirmed {
            continuity.end_hold(has_rival);
            self.monitor.clocks.lock().trusted.accept(self.monitor.now_ms());
        }
    }

    pub(super) fn record(&self) -> Record {
        self.continuity.lock().record.clone()
    }

    fn replaced_by(&self) -> Option<Generation> {
        let newest = self.continuity.lock().record.newest.clone()?;
        newest.replaces(&self.generation()?).then_some(newest)
    }

    /// Whether this node may add commands to the log. For a moment after a break it may not,
    /// although it does not report a hold yet.
    pub(super) fn may_write(&self) -> bool {
        !self.is_check_due() && self.hold_problem().is_none()
    }

    /// The causes of the hold, each with its remedy and with the price of confirming.
    pub(super) fn hold_problem(&self) -> Option<HealthProblem> {
        let leap_ms = self.monitor.clocks.lock().trusted.leap_ms();
        let missing = self.continuity.lock().record.missing_writes().map(str::to_owned);
        let causes = [
            leap_ms.map(describe_leap),
            self.replaced_by().map(|newest| self.describe_replacement(&newest)),
            missing,
        ];

        // The check matters only once the others are over, and a wrong clock makes S3 refuse it.
        let mut causes: Vec<String> = causes.into_iter().flatten().collect();
        if causes.is_empty() {
            causes.extend(self.failed_check().as_deref().map(describe_failed_check));
        }
        (!causes.is_empty()).then(|| HealthProblem {
            kind: ProblemKind::Held,
            severity: Severity::NotReady,
            message: format!("this cluster takes no bookings, because {}", causes.join(". Also, ")),
        })
    }

    fn describe_replacement(&self, newest: &Generation) -> String {
        let other = &newest.cluster;
        let is_restored = self.history.lock().ancestor.is_some();
        if is_restored && self.record().generation == 0 {
            return format!(
                "the old cluster ({other}) was running when this one was restored. To take over, stop \
                 the old one and restore again, which brings its last bookings. `mesto cluster confirm` takes \
                 over without them, so their desks can be booked twice"
            );
        }

        let age = describe_ms(self.monitor.now_ms().saturating_sub(newest.number));
        format!(
            "a restore or a confirmed copy of it (cluster {other}) took its place {age} ago. If \
             that one is in use, stop this server for good, or add it to that one with `mesto rejoin`. \
             `mesto cluster confirm` takes the place back: the other then holds, and the desks that were booked there can be booked twice"
        )
    }
}

fn describe_failed_check(why: &str) -> String {
    format!(
        "it does not know yet whether a restore has taken its place: {why}. It goes on by itself \
         once the backup archive has told it. `mesto cluster confirm` goes on without that: if a \
         restore is in use, desks can then be booked twice"
    )
}

fn describe_leap(leap_ms: u64) -> String {
    format!(
        "its clock is {} ahead of the last time that it knew. If the clock is wrong, correct it, \
         and the cluster goes on by itself. If it is right, run `mesto cluster confirm`: everything \
         that is due until then happens for good, such as the erasure of guests' names",
        describe_ms(leap_ms)
    )
}

/// Stores the record whenever it has changed, and now and then the time.
pub(super) async fn store_continuity(inner: Arc<Inner>) {
    let mut stored = inner.record();
    let mut recorded_ms = None;
    let changed = Arc::clone(&inner.continuity.lock().changed);
    // A failed disk is reported by the node itself.
    while !inner.directory.is_lost() {
        // The simulator needs the same choice in every run.
        tokio::select! {
            biased;
            () = changed.notified() => {}
            () = inner.tick(STORE_INTERVAL) => {}
        }

        let record = inner.record();
        if record != stored && record.store(&inner.log).await.is_err() {
            return;
        }
        stored = record;

        let now_ms = inner.monitor.clocks.lock().trusted.now_ms();
        if recorded_ms.is_none_or(|at_ms| now_ms.abs_diff(at_ms) >= SERVED_INTERVAL_MS) {
            if put_meta(&inner.log, SERVED_AT_META, &now_ms).await.is_err() {
                return;
            }
            recorded_ms = Some(now_ms);
        }
    }
}
