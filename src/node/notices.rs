//! Exchanges notices with related clusters through the backup archive.
//!
//! So a server and its restore learn of each other although neither can call the other.

use std::sync::Arc;
use std::time::{Duration, Instant};

use mesto_raft::{ClusterNotice, Node, ProblemKind};
use mesto_service::shared::clock;
use mesto_service::shared::ticks::tick;

use super::settings::LiveSettings;
use super::supervisor::CHECK_INTERVAL;
use crate::archive::{ArchiveSettings, BackupMetrics, Location, notices};

/// How long a start waits for the archive.
const START_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Clone, Copy)]
struct Pace {
    /// How often notices are read, and renewed during a conflict.
    interval: Duration,
    /// How soon a notice that could not be written is tried again.
    retry: Duration,
    /// How long a renewed notice shows that its cluster runs.
    lifetime: Duration,
}

impl Pace {
    fn of(archive: &ArchiveSettings) -> Self {
        match archive.location {
            Location::Directory(_) => Self {
                interval: Duration::from_secs(1),
                retry: CHECK_INTERVAL,
                lifetime: Duration::from_secs(10),
            },
            // Each request costs money.
            Location::S3 { .. } => Self {
                interval: Duration::from_secs(60),
                retry: Duration::from_secs(5),
                lifetime: Duration::from_secs(150),
            },
        }
    }
}

pub(super) struct NoticeExchange {
    node: Node,
    settings: Arc<LiveSettings>,
    backup: BackupMetrics,
    read_at: Option<Instant>,
    has_read_failed: bool,
    tried_at: Option<Instant>,
    /// The notice that this node wrote last, and where.
    written: Option<(Location, ClusterNotice)>,
}

impl NoticeExchange {
    pub(super) fn new(node: Node, settings: Arc<LiveSettings>, backup: BackupMetrics) -> Self {
        Self {
            node,
            settings,
            backup,
            read_at: None,
            has_read_failed: false,
            tried_at: None,
            written: None,
        }
    }

    /// Reads the notices before the first client comes. An archive that is down must not keep a
    /// node from serving, so this gives up soon.
    pub(super) async fn read_at_start(mut self) {
        // After a crash, the settings that name the archive may be only in the log. A single node
        // needs nobody to replay that. If it is slow, the stored settings must do.
        if matches!(&self.node.voters()[..], [voters] if voters.len() == 1) {
            let _ = self.node.read_barrier(START_TIMEOUT).await;
        }

        if let Some(archive) = self.archive()
            && tokio::time::timeout(START_TIMEOUT, self.read(&archive)).await.is_err()
        {
            tracing::warn!(
                "the backup archive does not answer, so this node starts without knowing whether a restore has replaced it"
            );
        }
    }

    /// The leader reads and writes for its cluster. So does any node that knows of a conflict,
    /// because an old cluster may have come back without a majority.
    pub(super) async fn run(mut self) {
        loop {
            tick(CHECK_INTERVAL).await;
            let has_conflict = self
                .node
                .problems()
                .iter()
                .any(|problem| problem.kind == ProblemKind::OtherCluster);
            if !has_conflict && !self.node.vitals().leads {
                continue;
            }
            let Some(archive) = self.archive() else {
                continue;
            };

            let is_due =
                self.read_at.is_none_or(|at| clock::since(at) >= Pace::of(&archive).interval);
            if is_due && (has_conflict || self.backup.has_neighbours()) {
                self.read(&archive).await;
            }
            self.write_if_due(&archive, has_conflict).await;
        }
    }

    /// The archive, even on a copy, whose backup is off. A drill has no notice, and heeds none.
    fn archive(&self) -> Option<ArchiveSettings> {
        self.settings.current().config.backup.for_shipper().ok()?
    }

    async fn read(&mut self, archive: &ArchiveSettings) {
        let Some(cluster) = self.node.status().cluster else {
            return;
        };

        let found = notices::read(archive, cluster).await;
        let lifetime = Pace::of(archive).lifetime;
        let has_failed_before = std::mem::replace(&mut self.has_read_failed, found.error.is_some());
        if let Some(error) = found.error {
            self.node.add_notices(found.notices, lifetime);
            if !has_failed_before {
                tracing::warn!("cannot read the archive's notices: {error:#}");
            }
        } else {
            self.node.set_notices(found.notices, lifetime);
        }
        self.read_at = Some(clock::monotonic());
    }

    async fn write_if_due(&mut self, archive: &ArchiveSettings, has_conflict: bool) {
        let Some(notice) = self.node.notice() else {
            return;
        };
        let is_repeat = self.written.as_ref().is_some_and(|(location, written)| {
            *location == archive.location && notice.repeats(written)
        });
        if is_repeat && !has_conflict {
            return;
        }

        let pace = Pace::of(archive);
        let pause = if is_repeat { pace.interval } else { pace.retry };
        if self.tried_at.is_some_and(|at| clock::since(at) < pause) {
            return;
        }
        let Some(cluster) = self.node.status().cluster else {
            return;
        };

        match notices::write(archive, cluster, &notice).await {
            Ok(()) => self.written = Some((archive.location.clone(), notice)),
            Err(error) => tracing::debug!("cannot leave a notice in the archive: {error:#}"),
        }
        self.tried_at = Some(clock::monotonic());
    }
}
