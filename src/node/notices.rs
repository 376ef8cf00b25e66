//! Exchanges notices with related clusters through the backup archive.
//!
//! So a server and its restore learn of each other although neither can call the other.

use std::sync::Arc;
use std::time::{Duration, Instant};

use mesto_raft::{ClusterNotice, Node, ProblemKind};
use mesto_service::shared::clock;
use mesto_service::shared::ticks::tick;

use super::restored;
use super::settings::LiveSettings;
use super::supervisor::CHECK_INTERVAL;
use crate::archive::{ArchiveSettings, BackupMetrics, Location, notices};

/// How long a start waits for the archive.
const START_TIMEOUT: Duration = Duration::from_secs(3);
/// For how long after its start a single server reads a bucket's notices more often, and how often.
/// It may have booted between a restore and that cluster's first start.
const EARLY_TIME: Duration = Duration::from_secs(60);
const EARLY_INTERVAL: Duration = Duration::from_secs(5);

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
    started_at: Instant,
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
            started_at: clock::monotonic(),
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
        if self.is_single_server() {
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

    /// Leaves a successor's notice before its first client comes, so that an old server that boots
    /// from then on gives way at once. This too gives up soon.
    pub(super) async fn write_at_start(mut self) {
        let is_new_successor = self.node.ancestor().is_some()
            && self.node.copy_reason().is_none()
            && !self.node.is_used_since_restore();
        let Some(archive) = self.archive().filter(|_| is_new_successor) else {
            return;
        };

        // The takeover, and the folder in a directory, may each take another moment.
        let writing = async {
            while !restored::gives_way(&self.node) {
                self.write_if_due(&archive, false).await;
                if self.written.is_some() {
                    break;
                }
                tick(CHECK_INTERVAL).await;
            }
        };
        if tokio::time::timeout(START_TIMEOUT, writing).await.is_err() {
            tracing::warn!(
                "this restored cluster has no notice in the backup archive yet, so keep the old one stopped"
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

            if self.is_read_due(&archive, has_conflict) {
                self.read(&archive).await;
            }
            self.write_if_due(&archive, has_conflict).await;
        }
    }

    fn is_read_due(&self, archive: &ArchiveSettings, has_conflict: bool) -> bool {
        // In a bucket, the shipper needs up to a minute to notice another cluster's folder.
        let is_early = matches!(archive.location, Location::S3 { .. })
            && self.is_single_server()
            && clock::since(self.started_at) < EARLY_TIME;
        let interval = if is_early { EARLY_INTERVAL } else { Pace::of(archive).interval };

        let may_find_some = is_early || has_conflict || self.backup.has_neighbours();
        may_find_some && self.read_at.is_none_or(|at| clock::since(at) >= interval)
    }

    fn is_single_server(&self) -> bool {
        matches!(&self.node.voters()[..], [voters] if voters.len() == 1)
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

        match notices::write(archive, cluster, &notice, restored::may_ship(&self.node)).await {
            Ok(()) => self.written = Some((archive.location.clone(), notice)),
            Err(error) => tracing::debug!("cannot leave a notice in the archive: {error:#}"),
        }
        self.tried_at = Some(clock::monotonic());
    }
}
