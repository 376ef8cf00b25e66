//! Starting and stopping continuous backup. A node does both whenever the settings change.

use std::path::Path;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::Duration;

use anyhow::Context as _;
use mesto_raft::{Node, NodeId};
use tokio::sync::oneshot;

use super::health::Run;
use super::{AgeRecipient, BackupMetrics, Location, S3Options, shipper};

/// How long a stop waits for the last entries to be shipped.
const STOP_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Clone, Debug)]
pub(crate) struct ArchiveSettings {
    pub(crate) location: Location,
    pub(crate) s3: S3Options,
    pub(crate) recipient: Option<AgeRecipient>,
    pub(crate) ship_every: Duration,
    pub(crate) full_every_ms: u64,
    pub(crate) keep_ms: u64,
}

/// The continuous backup of a running node. Dropping it ends the shipping, the alarm and the
/// metrics.
pub(crate) struct ContinuousBackup {
    node: Node,
    run: Run,
    stop: mpsc::Sender<oneshot::Sender<()>>,
}

impl ContinuousBackup {
    /// Touches no archive yet: one that is out of reach raises the alarm, and does not keep the
    /// node from starting.
    ///
    /// While `settings_differ` is true, the voters disagree about `[backup]`. Nothing is pruned
    /// then, and the key does not change.
    pub(crate) fn start(
        node: &Node,
        id: NodeId,
        data_dir: &Path,
        settings: ArchiveSettings,
        metrics: &BackupMetrics,
        settings_differ: Arc<AtomicBool>,
    ) -> anyhow::Result<Self> {
        let run = Run::begin(node, metrics);
        tokio::spawn(run.clone().watch(node.clone(), id, settings.ship_every));

        // Built before the thread starts, so that a failure to start it ends the run.
        let (stop, stopped) = mpsc::channel();
        let backup = Self { node: node.clone(), run: run.clone(), stop };

        let node = node.clone();
        let data_dir = data_dir.to_owned();
        let ship = move || {
            shipper::run(node, id, &data_dir, settings, run, settings_differ, &stopped);
        };
        let thread = thread::Builder::new().name("backup".to_owned());
        thread.spawn(ship).context("cannot start the thread for backups")?;
        Ok(backup)
    }

    /// Ships the remaining entries even if this node is not the leader, because the next leader may
    /// be stopping too.
    pub(crate) async fn stop(self) {
        let (done, shipped) = oneshot::channel();
        if self.stop.send(done).is_ok()
            && tokio::time::timeout(STOP_TIMEOUT, shipped).await.is_err()
        {
            tracing::warn!("the last entries were not shipped to the backup archive in time");
        }
    }
}

impl Drop for ContinuousBackup {
    fn drop(&mut self) {
        self.run.end(&self.node);
    }
}
