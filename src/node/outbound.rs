//! Starts and stops a node's outbound traffic: mail, alerts, webhooks and continuous backup.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use futures_util::future::join_all;
use mesto_raft::{INDEX_LEAP, Node};
use mesto_service::Service;
use mesto_service::shared::{BackupReport, Clock as _, DataKeys, NodeReport, SystemClock};
use mesto_service::use_cases::MailQueue;
use mesto_service::use_cases::doctor::COPY_IN_USE;
use tokio::sync::{oneshot, watch};
use tokio::task::JoinHandle;

use super::continuity::{CHECK_TIME, HeadWatch};
use super::daily_backup::DailyBackup;
use super::last_stop::LastStop;
use super::replica::ClusterReplica;
use super::settings::LiveSettings;
use super::{BookingApp, alerts, backup::Backup, mail::Mail, notes::NotesFile, webhooks};
use crate::archive::BackupMetrics;
use crate::config::{Config, NodeSettings, Replacement};

/// How long emails and webhooks that are under way may take when the node stops.
const STOP_TIMEOUT: Duration = Duration::from_secs(5);

pub(super) struct Outbound {
    settings: Arc<LiveSettings>,
    notes: Arc<NotesFile>,
    mail: Arc<Mail>,
    backup: Backup,
    /// Tasks that may end at any point.
    watchers: Vec<JoinHandle<()>>,
    /// The mailer and the dispatcher.
    senders: Vec<JoinHandle<()>>,
    stop_senders: watch::Sender<bool>,
    stop_shipper: watch::Sender<bool>,
    /// The task of continuous backup.
    shipper: JoinHandle<()>,
}

impl Outbound {
    /// Starts continuous backup, which keeps the log from being compacted, so it is called as soon
    /// as the node runs.
    pub(super) fn start(
        config: &Config,
        own: &NodeSettings,
        data_dir: &Path,
        node: &Node,
        replica: Arc<ClusterReplica>,
        keys: Arc<DataKeys>,
    ) -> anyhow::Result<Self> {
        let notes = NotesFile::open(data_dir);
        let backup = Backup {
            node: node.clone(),
            id: own.id,
            data_dir: data_dir.to_owned(),
            metrics: BackupMetrics::default(),
            differs: Arc::new(AtomicBool::new(true)),
        };

        let details = report_details(&backup, Arc::clone(&notes), own.http.to_string());
        let settings = LiveSettings::new(
            config,
            own.http.clone(),
            data_dir.to_owned(),
            Arc::clone(&replica) as _,
            keys,
        )
        .with_node(node.clone())
        .with_report(details);
        settings.check_start()?;
        let settings = Arc::new(settings);
        replica.set_settings(&settings);

        let (stop_shipper, stopped) = watch::channel(false);
        let shipper = tokio::spawn(backup.clone().run(Arc::clone(&settings), stopped));
        Ok(Self {
            mail: Mail::start(Arc::clone(&settings), replica, Arc::clone(&notes)),
            settings,
            notes,
            backup,
            watchers: Vec::new(),
            senders: Vec::new(),
            stop_senders: watch::Sender::new(false),
            stop_shipper,
            shipper,
        })
    }

    pub(super) fn mail_queue(&self) -> Arc<MailQueue> {
        Arc::clone(&self.mail.queue)
    }

    pub(super) fn backup_metrics(&self) -> BackupMetrics {
        self.backup.metrics.clone()
    }

    pub(super) fn public_url(&self) -> String {
        self.settings.current().origin.public_url.clone()
    }

    /// Begins to read the archive's head. A lone voter waits a moment for the first answer, so that
    /// its first client finds it either ready or held.
    pub(super) async fn watch_head(&mut self) {
        let Backup { node, id, data_dir, .. } = self.backup.clone();
        let watch = HeadWatch::new(node, id, data_dir, Arc::clone(&self.settings));

        let (first_round, ended) = oneshot::channel();
        self.watchers.push(tokio::spawn(watch.run(first_round)));
        let _ = tokio::time::timeout(CHECK_TIME, ended).await;
    }

    /// Starts the tasks that need the service.
    pub(super) fn serve(&mut self, service: &Arc<Service>) {
        let settings = || Arc::clone(&self.settings);
        let mail = || Arc::clone(&self.mail);
        let service = || Arc::clone(service);
        let notes = || Arc::clone(&self.notes);
        let node = || self.backup.node.clone();

        service().set_configurator(settings());
        let data_dir = &self.backup.data_dir;
        let watchers = [
            tokio::spawn(DailyBackup::new(node(), data_dir).run(settings())),
            tokio::spawn(mail().forget_erased(data_dir.clone())),
            tokio::spawn(self.backup.clone().compare_settings(service())),
            tokio::spawn(mail().pass_on(node(), service())),
            tokio::spawn(super::handover::watch(node(), service(), self.backup_metrics())),
            tokio::spawn(alerts::publish_report(node(), service(), notes(), self.backup_metrics())),
            tokio::spawn(alerts::email_alerts(node(), service(), settings(), mail(), notes())),
        ];

        let stop = &self.stop_senders;
        self.senders = vec![
            tokio::spawn(mail().run_mailer(service(), stop.subscribe())),
            tokio::spawn(webhooks::run(settings(), service(), stop.subscribe())),
        ];
        self.watchers.extend(watchers);
    }

    /// Stops mail and webhooks. Only this node knows what it has sent, so it must record that
    /// before it hands over.
    pub(super) async fn stop_sending(&mut self) {
        self.watchers.iter().for_each(JoinHandle::abort);
        self.stop_senders.send_replace(true);
        let sending = join_all(self.senders.drain(..));
        if tokio::time::timeout(STOP_TIMEOUT, sending).await.is_err() {
            tracing::warn!("outgoing emails and webhooks did not finish in time");
        }

        if let emails @ 1.. = self.mail.queue.status().waiting {
            tracing::warn!(emails, "unsent password reset and verification emails are lost");
        }
        self.notes.save(&self.backup.node);
    }

    /// Ships the remaining entries, and notes whether that has worked.
    pub(super) async fn stop_backup(&mut self) {
        let Backup { node, id, data_dir, metrics, .. } = &self.backup;
        let was_on = metrics.summary().is_on;
        let applied = *node.applied().borrow();

        self.stop_shipper.send_replace(true);
        if let Err(error) = (&mut self.shipper).await {
            tracing::error!(%error, "continuous backup ended badly");
        }

        // Other voters go on writing and shipping, so a note would soon be wrong.
        let is_only_voter = node.voters().iter().flatten().all(|voter| voter == id);
        if was_on && is_only_voter && !node.has_lost_directory() {
            LastStop::write(data_dir, metrics.whole_to_at_stop() >= Some(applied));
        }
    }
}

/// Returns the function that completes a node's report with what its settings cannot tell.
/// `address` is the node's HTTP address.
fn report_details(
    backup: &Backup,
    notes: Arc<NotesFile>,
    address: String,
) -> impl Fn(&mut NodeReport) + use<> {
    let node = backup.node.clone();
    let metrics = backup.metrics.clone();
    let replacement = Replacement::read(&backup.data_dir);

    move |report| {
        if node.has_lost_directory() {
            // Continuous backup has stopped.
            report.backup = None;
        }
        let summary = metrics.summary();
        if let Some(backup) = &mut report.backup {
            *backup = BackupReport {
                age_s: summary.age.as_secs(),
                base_time_ms: summary.base_written_ms.unwrap_or(0),
            };
        }

        report.has_backup_on_data_disk = summary.is_on_data_disk;
        report.unpruned_folders = metrics.unpruned_folders();
        report.is_backup_unproven = report.backup.is_some() && !metrics.is_working();

        report_copy(&node, report);
        report.repaired =
            replacement.as_ref().and_then(|replacement| describe_repair(replacement, &address));
        report.alerts.clone_from(&notes.lock().alerts);
    }
}

/// A copy sends no email or webhook and ships no backup, so it raises an alarm once people use it.
fn report_copy(node: &Node, report: &mut NodeReport) {
    let Some(ancestor) = node.ancestor().filter(|ancestor| ancestor.is_copy) else {
        return;
    };

    let detail = "this cluster was restored with --copy, so these are off: mail, backup, webhooks";
    report.paused = Some(("restored_copy".to_owned(), detail.to_owned()));

    // The restore itself may have repeated withdrawals, at indexes before the copy's own.
    let restored_to = ancestor.index + INDEX_LEAP;
    if node.state().read(|view| BookingApp.is_used_after(view, restored_to)) {
        let detail =
            "people have made changes on this copy, which has no backup and sends them no email";
        report.problems.push((COPY_IN_USE.to_owned(), detail.to_owned()));
    }
}

/// The detail of the advice `repaired`, for a week after a self-repair or a replacement by
/// `auto_join`.
fn describe_repair(replacement: &Replacement, address: &str) -> Option<String> {
    const WEEK_MS: u64 = 7 * 86_400_000;
    let at_ms = replacement.repaired_at_ms.or(replacement.replaced_at_ms)?;
    if SystemClock.now_ms().abs_diff(at_ms) >= WEEK_MS {
        return None;
    }

    let at = jiff::Timestamp::from_second(i64::try_from(at_ms / 1_000).ok()?).ok()?;
    Some(if replacement.repaired_at_ms.is_some() {
        format!(
            "this node found its store damaged at {at}, and replaced it with a copy from the other members"
        )
    } else {
        format!(
            "the node at {address} started without its current data, and auto_join replaced it at {at} with a copy from the other members"
        )
    })
}

impl Drop for Outbound {
    fn drop(&mut self) {
        let tasks = self.watchers.iter().chain(&self.senders);
        tasks.chain([&self.shipper]).for_each(JoinHandle::abort);
    }
}
