//! Runs a node's continuous backup with its live settings.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use mesto_booking::values::gate;
use mesto_raft::{Node, ProblemKind, Severity};
use mesto_service::Service;
use mesto_service::shared::ticks::tick;
use tokio::sync::{oneshot, watch};

use super::settings::LiveSettings;
use super::supervisor::{CHECK_INTERVAL, supervise};
use crate::archive::{BackupMetrics, ContinuousBackup};
use crate::config::BackupSettings;

#[derive(Clone)]
pub(super) struct Backup {
    pub(super) node: Node,
    pub(super) id: u64,
    pub(super) data_dir: PathBuf,
    pub(super) metrics: BackupMetrics,
    /// Whether the voters' settings differ, or are not known yet.
    pub(super) differs: Arc<AtomicBool>,
}

impl Backup {
    /// Runs continuous backup whenever the settings ask for it, until `stop` is set.
    pub(super) async fn run(self, settings: Arc<LiveSettings>, stop: watch::Receiver<bool>) {
        let wanted = || {
            // The shipper keeps files in the data directory. It ships the remaining entries when it
            // stops.
            if self.node.has_lost_directory() {
                return None;
            }

            // A clone, or a node in another cluster's place, must not write to the archive.
            let refusal = self.node.problem(Severity::Refusing).map(|problem| problem.kind);
            if matches!(refusal, Some(ProblemKind::Cloned | ProblemKind::OtherCluster)) {
                return None;
            }
            settings.current().backup().cloned()
        };

        supervise(wanted, |backup, stop| self.clone().run_with(backup, stop), stop).await;
    }

    /// Runs continuous backup with fixed settings, until `stop` is set. A failed start is the
    /// node's problem for that time.
    async fn run_with(self, settings: BackupSettings, mut stop: watch::Receiver<bool>) {
        let node = &self.node;
        let differs = Arc::clone(&self.differs);
        let start = |shipper_settings| {
            ContinuousBackup::start(
                node,
                self.id,
                &self.data_dir,
                shipper_settings,
                &self.metrics,
                differs,
            )
        };
        let started = settings.for_shipper().and_then(|wanted| wanted.map(start).transpose());
        if let Err(error) = &started {
            node.set_backup_problem(Some(format!("continuous backup cannot start: {error:#}")));
        }

        store_state(node).await;

        // A sender that is gone means the same.
        let _ = stop.wait_for(|stop| *stop).await;

        match started {
            Ok(Some(backup)) => backup.stop().await,
            _ => node.set_backup_problem(None),
        }
    }

    /// Keeps [`Backup::differs`] up to date.
    pub(super) async fn compare_settings(self, service: Arc<Service>) {
        loop {
            self.differs.store(voters_may_differ(&service), Ordering::Relaxed);
            // The members' reports come only twice a second.
            tick(2 * CHECK_INTERVAL).await;
        }
    }
}

/// Makes the applied state durable. After a crash, a node without a majority knows only that, and
/// reads the head of the archive that it names.
async fn store_state(node: &Node) {
    let (done, written) = oneshot::channel();
    node.state().persist(Box::new(|result| drop(done.send(result))));

    // A state that cannot be written ends the node.
    if let Ok(Ok(())) = written.await {
        let node = node.clone();
        if let Ok(Err(error)) = tokio::task::spawn_blocking(move || node.state().flush()).await {
            tracing::warn!(%error, "cannot store the settings of the backup");
        }
    }
}

/// Whether the running voters have different backup settings, or one of them has not reported its
/// own yet.
fn voters_may_differ(service: &Service) -> bool {
    let view = service.replica().cluster();
    let reports = service.node_reports();

    let mut variants = BTreeSet::new();
    for voter in view.nodes.iter().filter(|node| node.voter && node.up) {
        if let Some(report) = reports.get(&voter.id) {
            let deviations: Vec<_> =
                report.deviations.iter().filter(|(key, _)| key.starts_with("backup.")).collect();
            variants.insert(deviations);
        } else {
            // Earlier releases never send a report.
            let never_reports = voter
                .formats
                .is_some_and(|[_, highest]| !gate::SENDS_NODE_REPORTS.is_enabled(highest));
            if !never_reports {
                return true;
            }
        }
    }
    variants.len() > 1
}
