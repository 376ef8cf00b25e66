//! Reads the archive's head while a node runs, and at once after a break.
//!
//! The leader reads for its cluster. Another voter reads until it has found the head, and whenever
//! it has no leader. An archive that does not answer holds a cluster only while a check is due.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use mesto_raft::Node;
use mesto_service::shared::ticks::tick;
use tokio::sync::oneshot;
use tokio::time::{Instant, timeout};

use super::settings::LiveSettings;
use super::supervisor::CHECK_INTERVAL;
use crate::archive::{ArchiveSettings, ContinuityCheck, Head, HeadState};

/// How long writes wait for a check, before they are refused.
pub(super) const CHECK_TIME: Duration = Duration::from_secs(3);

pub(super) struct HeadWatch {
    node: Node,
    id: u64,
    data_dir: PathBuf,
    settings: Arc<LiveSettings>,
    read_at: Option<Instant>,
    /// Since when the check that is due has been waiting.
    due_since: Option<Instant>,
    /// Whether this node led in the last round.
    has_led: bool,
    /// Whether this process has led through a thorough check.
    has_compared: bool,
}

impl HeadWatch {
    pub(super) fn new(node: Node, id: u64, data_dir: PathBuf, settings: Arc<LiveSettings>) -> Self {
        Self {
            node,
            id,
            data_dir,
            settings,
            read_at: None,
            due_since: None,
            has_led: false,
            has_compared: false,
        }
    }

    /// Runs until it is aborted. `first_round` is dropped once a starting node may serve.
    pub(super) async fn run(mut self, first_round: oneshot::Sender<()>) {
        // After a crash, the settings that name the archive may be only in the log. A lone voter
        // needs nobody to replay that. Several voters check once they have a leader.
        if self.node.voters().iter().flatten().eq([&self.id]) && self.is_in_step().await {
            self.round().await;
        }
        drop(first_round);

        loop {
            tick(CHECK_INTERVAL).await;
            self.round().await;
        }
    }

    async fn is_in_step(&self) -> bool {
        self.node.read_barrier(CHECK_TIME).await.is_ok()
    }

    async fn round(&mut self) {
        let began = Instant::now();
        let is_due = self.node.is_check_due();
        self.due_since = is_due.then(|| self.due_since.unwrap_or(began));

        let is_voter = self.node.voters().iter().flatten().any(|voter| *voter == self.id);
        let archive = self.settings.current().config.backup.for_shipper();
        match archive {
            Ok(Some(archive)) if is_voter && !self.node.is_copy() => {
                self.check(&archive, began).await;
            }
            Err(error) => self.node.fail_check(format!("{error:#}")),
            Ok(_) if self.node.has_head() && self.is_in_step().await => {
                self.forget_head(began).await;
            }
            Ok(_) => {}
        }
    }

    /// Ends the checks of a cluster whose settings name no archive, also now that it is in step.
    async fn forget_head(&self, began: Instant) {
        if self.settings.current().config.backup.to.is_none() || self.node.is_copy() {
            self.node.set_has_head(false).await;
            self.node.pass_check(began);
        }
    }

    fn is_read_due(&mut self, archive: &ArchiveSettings) -> bool {
        let leads = self.node.vitals().leads;
        let is_new_leader = !std::mem::replace(&mut self.has_led, leads) && leads;
        let is_after_break = self.due_since.is_some_and(|since| since.elapsed() < CHECK_TIME);

        let is_needed =
            leads || self.due_since.is_some() || !self.node.has_head() || !self.node.is_ready();
        let interval = Head::read_interval(&archive.location);
        let is_time = self.read_at.is_none_or(|at| at.elapsed() >= interval);
        is_new_leader || is_after_break || (is_needed && is_time)
    }

    async fn check(&mut self, archive: &ArchiveSettings, began: Instant) {
        if !self.is_read_due(archive) {
            return;
        }
        self.read_at = Some(began);

        let node = self.node.clone();
        // A leader without a majority could not tell lost writes from those that it has yet to apply.
        let needs_comparison = self.due_since.is_some() || !self.has_compared;
        let leads = node.vitals().leads && (!needs_comparison || self.is_in_step().await);
        let is_thorough = leads && needs_comparison;
        let check = ContinuityCheck {
            node: node.clone(),
            data_dir: self.data_dir.clone(),
            leads,
            is_thorough,
        };

        let mut checking = Box::pin(check.run(archive));
        let checked = match timeout(CHECK_TIME, &mut checking).await {
            Ok(checked) => checked,
            Err(_) => {
                node.fail_check(format!("{} does not answer", archive.location));
                checking.await
            }
        };
        match checked {
            Ok(state) => self.conclude(state, archive, began, is_thorough).await,
            Err(error) => node.fail_check(format!("{error:#}")),
        }
    }

    async fn conclude(
        &mut self,
        state: HeadState,
        archive: &ArchiveSettings,
        began: Instant,
        was_thorough: bool,
    ) {
        let takeover_time = Head::takeover_time(&archive.location);
        self.has_compared |= was_thorough;
        if state == HeadState::Outdated {
            return;
        }
        self.node.set_has_head(true).await;

        if state == HeadState::Taken {
            let seconds = takeover_time.as_secs();
            self.node.require_check(format!("it waits {seconds} s for the former cluster to stop"));
            tokio::time::sleep(takeover_time).await;
            self.read_at = None;
            return;
        }

        // A follower leaves the check to its leader, unless that cannot read the archive.
        let has_waited = self.due_since.is_some_and(|since| since.elapsed() > 2 * takeover_time);
        if was_thorough || (has_waited && self.is_in_step().await) {
            self.node.pass_check(began);
        }
    }
}
