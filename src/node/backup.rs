//! Runs a node's continuous backup with its live settings.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use mesto_booking::gate;
use mesto_raft::Node;
use mesto_service::Service;
use tokio::sync::watch;

use super::settings::{Drill, LiveSettings};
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
    pub(super) async fn run(
        self,
        settings: Arc<LiveSettings>,
        drill: Arc<Drill>,
        stop: watch::Receiver<bool>,
    ) {
        // A cluster that gives way would leave a folder that a later restore might take for the real one.
        let is_in_place = || !drill.is_starting() && !drill.gives_way();
        let wanted = || {
            // The shipper keeps files in the data directory. It ships the remaining entries when it stops.
            if self.node.has_lost_directory() {
                return None;
            }
            settings.current().backup().filter(|_| is_in_place()).cloned()
        };
        supervise(wanted, |it, stop| self.clone().run_with(it, stop), stop).await;
    }

    async fn run_with(self, settings: BackupSettings, mut stop: watch::Receiver<bool>) {
        let node = &self.node;
        let id = self.id;
        let differs = Arc::clone(&self.differs);
        let start =
            |it| ContinuousBackup::start(node, id, &self.data_dir, it, &self.metrics, differs);
        let started = settings.for_shipper().and_then(|it| it.map(start).transpose());
        if let Err(error) = &started {
            node.set_backup_problem(Some(format!("continuous backup cannot start: {error:#}")));
        }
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
            let view = service.replica().cluster();
            let reports = service.node_reports();
            let mut voters = view.nodes.iter().filter(|node| node.voter && node.up);
            let mut settings = BTreeSet::new();
            let is_known = voters.all(|node| {
                let Some(report) = reports.get(&node.id) else {
                    // Earlier releases never send a report.
                    return node
                        .formats
                        .is_some_and(|[_, highest]| !gate::SENDS_NODE_REPORTS.is_enabled(highest));
                };
                let values = report.deviations.iter();
                settings
                    .insert(Vec::from_iter(values.filter(|(key, _)| key.starts_with("backup."))));
                true
            });
            self.differs.store(!is_known || settings.len() > 1, Ordering::Relaxed);
            tokio::time::sleep(CHECK_INTERVAL).await;
        }
    }
}
