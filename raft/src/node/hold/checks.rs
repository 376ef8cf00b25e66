//! When the archive must be checked: after this process was stopped or frozen.
//!
//! A restore raises the generation in the archive, and waits until a running cluster has read that.
//! A cluster that was not running must read it before it writes again. One voter that has been
//! running is enough, so a restart of one node waits for no archive.

use std::time::Duration;

use futures_util::future::BoxFuture;
use mesto_storage::Log;
use tokio::time::Instant;

use crate::hold_record::Record;
use crate::log_store::{MetaError, get_meta, put_meta};
use crate::node::{Inner, Node};

const HAS_HEAD_META: &str = "hint.has_head";
const STOPPED_AT_META: &str = "hint.stopped_at";

/// A process that has not run for so long counts as stopped. A restore waits longer.
pub const BREAK_TIME: Duration = Duration::from_secs(2);

pub(super) struct Checks {
    /// Whether the cluster has a head in an archive, from which it could be restored.
    has_head: bool,
    /// When this process was last seen to run, by both clocks. A suspended machine's monotonic
    /// clock stands still.
    seen_at: (Instant, u64),
    due: Option<DueCheck>,
}

struct DueCheck {
    since: Instant,
    /// Why the last attempt has failed.
    failure: Option<String>,
    /// Whether this node waits for another cluster to stop, which no other voter can end.
    is_takeover: bool,
}

impl Checks {
    pub(super) fn load(log: &Log, now_ms: u64) -> Result<Self, MetaError> {
        let has_head = get_meta(log, HAS_HEAD_META)?.unwrap_or(false);
        let stopped_at_ms = get_meta(log, STOPPED_AT_META)?.unwrap_or(0);

        let mut checks = Self { has_head, seen_at: (Instant::now(), stopped_at_ms), due: None };
        checks.note_running(now_ms);
        Ok(checks)
    }

    /// Notices whether this process has not run for a while.
    fn note_running(&mut self, now_ms: u64) {
        let (at, at_ms) = std::mem::replace(&mut self.seen_at, (Instant::now(), now_ms));
        let by_wall_clock = Duration::from_millis(now_ms.abs_diff(at_ms));
        if at.elapsed().max(by_wall_clock) > BREAK_TIME {
            self.note_break();
        }
    }

    pub(super) fn note_break(&mut self) {
        if self.has_head {
            let since = Instant::now();
            self.due.get_or_insert(DueCheck { since, failure: None, is_takeover: false }).since =
                since;
        }
    }

    pub(super) fn fail(&mut self, why: String) {
        if let Some(due) = &mut self.due {
            due.failure = Some(why);
        }
    }

    pub(super) fn waive(&mut self) {
        self.due = None;
    }
}

/// Records in a new store that its cluster has a head in an archive.
pub(crate) async fn store_has_head(log: &Log, has_head: bool) -> Result<(), MetaError> {
    put_meta(log, HAS_HEAD_META, &has_head).await
}

impl Node {
    /// Whether the archive must be checked before this cluster writes again.
    pub fn is_check_due(&self) -> bool {
        self.inner.is_check_due()
    }

    /// Whether this node has found its cluster's head in an archive, and so checks after a break.
    pub fn has_head(&self) -> bool {
        self.inner.continuity.lock().checks.has_head
    }

    /// Keeps this node from writing until it has itself checked the archive again, for this reason.
    pub fn require_check(&self, why: String) {
        let due = DueCheck { since: Instant::now(), failure: Some(why), is_takeover: true };
        self.inner.continuity.lock().checks.due = Some(due);
    }

    /// Records why the archive could not be checked. It matters only while a check is due.
    pub fn fail_check(&self, why: String) {
        self.inner.continuity.lock().checks.fail(why);
    }

    /// Records a check that began at `began`.
    pub fn pass_check(&self, began: Instant) {
        self.inner.pass_check(began);
    }

    pub fn set_has_head(&self, has_head: bool) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            // A disk that fails ends the node.
            if has_head != self.has_head()
                && store_has_head(&self.inner.log, has_head).await.is_ok()
            {
                self.inner.continuity.lock().checks.has_head = has_head;
            }
        })
    }
}

impl Inner {
    pub(in crate::node) fn is_check_due(&self) -> bool {
        let checks = &mut self.continuity.lock().checks;
        checks.note_running(self.monitor.now_ms());
        checks.due.is_some()
    }

    /// Whether this node can vouch that its cluster has been running. A read-only member cannot,
    /// because it does not read the archive.
    pub(in crate::node) fn is_checked(&self) -> bool {
        let is_voter = self.membership().voter_ids().any(|id| id == self.id());
        is_voter && !self.is_check_due() && self.continuity.lock().checks.has_head
    }

    /// Takes the word of a voter that was asked at `began`, and [is checked](Self::is_checked) for
    /// the generation in its `record`.
    pub(in crate::node) fn learn_checked(&self, record: &Record, began: Instant) {
        let is_current = record.generation == self.record().generation;
        let is_takeover =
            self.continuity.lock().checks.due.as_ref().is_some_and(|due| due.is_takeover);
        if is_current && !is_takeover {
            self.pass_check(began);
        }
    }

    /// Ends the check that is due, unless the break came after `began`.
    fn pass_check(&self, began: Instant) {
        let checks = &mut self.continuity.lock().checks;
        checks.note_running(self.monitor.now_ms());
        checks.due.take_if(|due| due.since <= began);
    }

    /// Why the check that is due has not passed.
    pub(super) fn failed_check(&self) -> Option<String> {
        let checks = &mut self.continuity.lock().checks;
        checks.note_running(self.monitor.now_ms());
        checks.due.as_ref()?.failure.clone()
    }

    /// Records the time of an orderly stop, so that a quick restart is no break.
    pub(in crate::node) async fn note_stop(&self) {
        if self.is_checked() && !self.directory.is_lost() {
            // Without the record, the next start checks the archive.
            let _ = put_meta(&self.log, STOPPED_AT_META, &self.monitor.now_ms()).await;
        }
    }
}
