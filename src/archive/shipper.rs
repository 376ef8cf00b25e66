//! The shipper: the leader writes segments and bases to the archive, and prunes it.
//!
//! Every voter follows the archive's listing, and keeps the entries after its end in the log. So a new leader goes on where the old one
//! stopped, and a follower notices an archive that it does not share. If the log no longer has the next entry, a new base begins.
//!
//! Segments are shipped on one thread, and bases are written on another, because a large base takes minutes. A booking waits for neither.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow, bail, ensure};
use mesto_raft::{BackupInfo, Node, NodeId};
use mesto_service::clock::{Clock as _, SystemClock};
use mesto_storage::SnapshotReader;
use tokio::sync::oneshot;

use super::directory::create_folder;
use super::health::{Task, is_voter, watch};
use super::store::wait;
use super::{Archive, BackupMetrics, Base, Location, Recipient};

const TICK: Duration = Duration::from_millis(100);
const RETRY_INTERVAL: Duration = Duration::from_secs(1);
/// How often the archive is listed.
const LIST_INTERVAL: Duration = Duration::from_secs(5);
/// The same for a node that waits for no file in a bucket, where each request costs money.
const IDLE_LIST_INTERVAL: Duration = Duration::from_secs(60);
const PRUNE_INTERVAL: Duration = Duration::from_secs(24 * 3_600);
/// The pause after a base has failed doubles up to this, because each attempt builds a snapshot.
const BACKOFF_MAX: Duration = Duration::from_secs(300);
const BARRIER_TIMEOUT: Duration = Duration::from_secs(3);
/// How long a node that stops waits for its last entries to be shipped.
const STOP_TIMEOUT: Duration = Duration::from_secs(3);
const COPY_BYTES: usize = 256 << 10;
/// The file in a node's data directory that names the folder in which it has found its cluster's archive.
pub(crate) const SEEN_FILE: &str = "backup-folder";

#[derive(Clone, Debug)]
pub(crate) struct Settings {
    pub(crate) location: Location,
    pub(crate) recipient: Option<Recipient>,
    pub(crate) ship_every: Duration,
    pub(crate) full_every_ms: u64,
    pub(crate) keep_ms: u64,
}

/// The continuous backup of a running node.
pub(crate) struct ContinuousBackup {
    stop: mpsc::Sender<oneshot::Sender<()>>,
    watcher: tokio::task::JoinHandle<()>,
}

impl ContinuousBackup {
    /// Touches no archive yet: one that is out of reach raises the alarm, and does not keep the node from starting.
    pub(crate) fn start(
        node: &Node,
        id: NodeId,
        data_dir: &Path,
        settings: Settings,
        metrics: &BackupMetrics,
    ) -> anyhow::Result<Self> {
        node.hold_log_after(Some(0));
        let watching = watch(node.clone(), id, metrics.clone(), settings.ship_every);
        let now = Instant::now();
        let shipper = Shipper {
            node: node.clone(),
            id,
            seen_file: data_dir.join(SEEN_FILE),
            settings,
            metrics: metrics.clone(),
            archive: None,
            end: End::default(),
            listed_at: None,
            ship_at: now,
            prune_at: now,
            maintenance: None,
            maintain_at: now,
            backoff: RETRY_INTERVAL,
        };
        let (stop, stopped) = mpsc::channel();
        thread::Builder::new()
            .name("backup".to_owned())
            .spawn(move || shipper.run(&stopped))
            .context("cannot start the thread for backups")?;
        Ok(Self {
            stop,
            watcher: tokio::spawn(watching),
        })
    }

    /// Ships what is left, whether this node leads or not: the next leader may be stopping too.
    pub(crate) async fn stop(self) {
        self.watcher.abort();
        let (done, shipped) = oneshot::channel();
        if self.stop.send(done).is_ok()
            && tokio::time::timeout(STOP_TIMEOUT, shipped).await.is_err()
        {
            tracing::warn!("the last entries were not shipped to the backup archive in time");
        }
    }
}

/// Where the archive ends.
#[derive(Default)]
struct End {
    /// The newest base.
    base: Option<Base>,
    /// The index after which the next segment begins.
    index: u64,
    /// The name after which the next listing of segments begins.
    cursor: String,
    /// Whether the archive has had entries that the cluster never made.
    is_foreign: bool,
}

struct Shipper {
    node: Node,
    id: NodeId,
    seen_file: PathBuf,
    settings: Settings,
    metrics: BackupMetrics,
    archive: Option<Archive>,
    end: End,
    /// `None` while `end` may be wrong.
    listed_at: Option<Instant>,
    ship_at: Instant,
    prune_at: Instant,
    /// The thread that writes a base or prunes.
    maintenance: Option<JoinHandle<anyhow::Result<()>>>,
    maintain_at: Instant,
    backoff: Duration,
}

impl Shipper {
    fn run(mut self, stop: &mpsc::Receiver<oneshot::Sender<()>>) {
        let (mut pause, mut led) = (Duration::ZERO, false);
        let stopping = loop {
            match stop.recv_timeout(pause) {
                Err(RecvTimeoutError::Timeout) => pause = TICK,
                stopping => break stopping,
            }
            if !is_voter(&self.node, self.id) {
                self.node.hold_log_after(None);
                continue;
            }
            let leads = self.node.vitals().leads;
            if leads != std::mem::replace(&mut led, leads) {
                (self.listed_at, self.ship_at) = (None, Instant::now());
            }
            let result = self.step(leads);
            if result.is_err() {
                (self.listed_at, pause) = (None, RETRY_INTERVAL);
            }
            let mut health = self.metrics.0.lock();
            health.report(Task::Shipping, &result);
            if !leads {
                health.report(Task::Maintenance, &Ok(()));
            }
        };
        if let Ok(_done) = stopping
            && let Err(error) = self.ship_the_rest()
        {
            tracing::warn!("the last entries were not shipped to the backup archive: {error:#}");
        }
    }

    fn step(&mut self, leads: bool) -> anyhow::Result<()> {
        self.node.hold_log_after(Some(self.end.index));
        if self
            .maintenance
            .as_ref()
            .is_some_and(JoinHandle::is_finished)
        {
            self.finish_maintenance();
        }
        let is_waiting = !leads && self.applied() > self.end.index;
        let interval = match self.settings.location {
            Location::S3 { .. } if !is_waiting => IDLE_LIST_INTERVAL,
            _ => LIST_INTERVAL,
        };
        let archive = self.archive()?;
        if self.listed_at.is_none_or(|at| at.elapsed() >= interval) {
            self.check_marker(&archive.location, leads)?;
            self.list(&archive)?;
        }
        ensure!(
            !self.end.is_foreign,
            "{} has entries that this cluster never made, as after its directories were put back from copies: move that folder \
             away, and create an empty one",
            archive.location
        );
        if !leads {
            return Ok(());
        }
        self.check_encryption()?;
        let (now, mut shipped) = (Instant::now(), Ok(true));
        if self.ship_at <= now {
            shipped = self.ship(&archive);
            if matches!(shipped, Ok(true)) {
                self.ship_at = now + self.settings.ship_every;
            }
        }
        // Pruning makes room in an archive that is full, so it does not depend on shipping.
        self.begin_maintenance(&archive, matches!(shipped, Ok(false)))?;
        shipped.map(drop)
    }

    /// One node that lacks the setting must not put the state into an encrypted archive in clear.
    fn check_encryption(&self) -> anyhow::Result<()> {
        let is_encrypted = self.end.base.as_ref().is_some_and(|it| !it.is_for(None));
        ensure!(
            !is_encrypted || self.settings.recipient.is_some(),
            "the archive is encrypted, but this node has no `recipient` under [backup]: set it, or name another place in `to`"
        );
        Ok(())
    }

    fn applied(&self) -> u64 {
        *self.node.applied().borrow()
    }

    fn archive(&mut self) -> anyhow::Result<Archive> {
        if let Some(archive) = &self.archive {
            return Ok(archive.clone());
        }
        let cluster = self.node.status().cluster;
        let cluster = cluster.context("this node belongs to no cluster yet")?;
        let archive = Archive::open(self.settings.location.join(&cluster))?;
        Ok(self.archive.insert(archive).clone())
    }

    /// In a directory, the cluster's folder is its marker. A leader creates it, unless it has found it there before: then the
    /// volume is probably not mounted, and files would go to the local disk below the mount point.
    fn check_marker(&self, location: &Location, leads: bool) -> anyhow::Result<()> {
        let Location::Directory(folder) = location else {
            return Ok(());
        };
        let absolute = std::path::absolute(folder)?;
        let path = absolute.as_os_str().as_encoded_bytes();
        let was_seen = fs::read(&self.seen_file).is_ok_and(|seen| seen == path);
        match fs::metadata(folder) {
            Ok(_) => {}
            Err(_) if leads && !was_seen => {
                create_folder(folder).with_context(|| format!("cannot create {location}"))?;
            }
            Err(error) => bail!(
                "the cluster's marker, the folder {location}, is not found ({error}): mount the directory that all voters share. \
                 If the archive is lost, create that folder to begin a new one"
            ),
        }
        if !was_seen {
            fs::write(&self.seen_file, path)
                .with_context(|| format!("cannot write {}", self.seen_file.display()))?;
        }
        Ok(())
    }

    fn list(&mut self, archive: &Archive) -> anyhow::Result<()> {
        let bases = archive.bases()?;
        if self
            .end
            .base
            .as_ref()
            .is_none_or(|known| !bases.contains(known))
        {
            // Segments may lag behind the newest base, so the search for their end begins at the one before it.
            let start = bases.iter().nth_back(1).or(bases.last());
            self.end = End {
                index: start.map_or(0, |base| base.index),
                cursor: start.map(Base::log_start).unwrap_or_default(),
                ..End::default()
            };
        }
        self.end.base = bases.last().cloned();
        if self.end.base.is_some() {
            let segments = archive.segments(&self.end.cursor)?;
            if let Some(last) = segments.into_iter().max_by_key(|segment| segment.last) {
                self.end.index = self.end.index.max(last.last);
                self.end.cursor = last.object.name;
            }
        }
        let last = self.publish_end();
        if last > self.applied() {
            // All that was shipped is committed, so a node has it after a read barrier.
            let node = self.node.clone();
            let caught_up = wait(async move { node.read_barrier(BARRIER_TIMEOUT).await })?;
            if caught_up.is_err() {
                self.listed_at = None;
                return Ok(());
            }
            self.end.is_foreign |= last > self.applied();
        }
        self.listed_at = Some(Instant::now());
        Ok(())
    }

    /// Returns the last index in the archive.
    fn publish_end(&self) -> u64 {
        let mut health = self.metrics.0.lock();
        let base = self.end.base.as_ref();
        health.index = base.map_or(0, |base| base.index.max(self.end.index));
        health.base_written_ms = base.map_or(0, |base| base.written_ms);
        health.index
    }

    /// Ships everything that is applied now. Returns `false` if that needs a new base.
    fn ship(&mut self, archive: &Archive) -> anyhow::Result<bool> {
        let Some(based) = self.end.base.as_ref().map(|base| base.index) else {
            return Ok(false);
        };
        let applied = self.applied();
        while self.end.index < applied {
            let segment = self.node.read_segment(self.end.index + 1);
            match segment.context("cannot read the log")? {
                Some(segment) => {
                    let time_ms = self.node.state().applied().now_ms;
                    let recipient = self.settings.recipient.as_ref();
                    self.end.cursor = archive.write_segment(&segment, time_ms, recipient)?;
                    self.end.index = segment.last();
                }
                None if self.end.index < based => self.end.index = based,
                None => return Ok(false),
            }
            self.node.hold_log_after(Some(self.end.index));
            self.publish_end();
        }
        Ok(true)
    }

    fn ship_the_rest(&mut self) -> anyhow::Result<()> {
        if self.archive.is_none() || !is_voter(&self.node, self.id) {
            return Ok(());
        }
        let archive = self.archive()?;
        if self.end.base.is_none() {
            self.finish_maintenance();
        }
        self.list(&archive)?;
        if !self.end.is_foreign {
            self.check_encryption()?;
            self.ship(&archive)?;
        }
        Ok(())
    }

    fn begin_maintenance(&mut self, archive: &Archive, needs_base: bool) -> anyhow::Result<()> {
        let (now, now_ms) = (Instant::now(), SystemClock.now_ms());
        let settings = &self.settings;
        let is_outdated = |base: &Base| {
            let is_old = now_ms.abs_diff(base.written_ms) >= settings.full_every_ms;
            (is_old && self.applied() > base.index) || !base.is_for(settings.recipient.as_ref())
        };
        let writes_base = needs_base || self.end.base.as_ref().is_some_and(is_outdated);
        let is_due = writes_base || self.prune_at <= now;
        if !is_due || self.maintenance.is_some() || now < self.maintain_at {
            return Ok(());
        }
        if needs_base && self.end.base.is_some() {
            tracing::warn!(
                index = self.end.index,
                "the log no longer has the entries after the backup's last; a new base begins after a gap"
            );
        }
        let (node, archive, settings) = (self.node.clone(), archive.clone(), settings.clone());
        let maintain = move || {
            let written = if writes_base {
                write_base(node, &archive, settings.recipient.as_ref())
            } else {
                Ok(())
            };
            written.and(prune(&archive, &settings, now_ms))
        };
        let thread = thread::Builder::new().name("backup-base".to_owned());
        self.maintenance = Some(thread.spawn(maintain).context("cannot start a thread")?);
        Ok(())
    }

    /// Waits for the thread, if there is one.
    fn finish_maintenance(&mut self) {
        let Some(thread) = self.maintenance.take() else {
            return;
        };
        let result = thread.join();
        let result = result.unwrap_or_else(|_| Err(anyhow!("writing a base panicked")));
        let now = Instant::now();
        if result.is_ok() {
            (self.prune_at, self.backoff) = (now + PRUNE_INTERVAL, RETRY_INTERVAL);
        } else {
            (self.prune_at, self.maintain_at) = (now, now + self.backoff);
            self.backoff = (2 * self.backoff).min(BACKOFF_MAX);
        }
        self.listed_at = None;
        self.metrics.0.lock().report(Task::Maintenance, &result);
    }
}

/// A clock that has jumped ahead makes every chain look old, just when a restore may be needed. So the present counts as no later
/// than one interval after the base before the newest, which leaves that interval to notice the jump.
fn cutoff_ms(now_ms: u64, previous_base_ms: u64, full_every_ms: u64, keep_ms: u64) -> u64 {
    let latest_ms = previous_base_ms.saturating_add(full_every_ms);
    now_ms.min(latest_ms).saturating_sub(keep_ms)
}

fn prune(archive: &Archive, settings: &Settings, now_ms: u64) -> anyhow::Result<()> {
    let previous_ms = archive
        .bases()?
        .iter()
        .nth_back(1)
        .map_or(0, |it| it.written_ms);
    archive.prune(cutoff_ms(
        now_ms,
        previous_ms,
        settings.full_every_ms,
        settings.keep_ms,
    ))
}

fn write_base(node: Node, archive: &Archive, recipient: Option<&Recipient>) -> anyhow::Result<()> {
    let backup = wait(async move { node.backup().await })?;
    let reader = backup.context("cannot build a base")?.into_reader();
    // Older chains are pruned on the strength of this base, and no node can read it once it is encrypted.
    let (info, _) = BackupInfo::check(&*reader).context("the snapshot for a base is damaged")?;
    let numbers = [info.index, info.now_ms, SystemClock.now_ms()];
    let name = archive.write_base(numbers, recipient, |file| copy(&*reader, file))?;
    tracing::info!(file = %archive.location.join(&name), bytes = reader.len(), "a base was written to the backup archive");
    Ok(())
}

fn copy(reader: &dyn SnapshotReader, file: &mut dyn Write) -> anyhow::Result<()> {
    let mut piece = vec![0; COPY_BYTES];
    for offset in (0..reader.len()).step_by(COPY_BYTES) {
        piece.truncate(usize::try_from(reader.len() - offset).unwrap_or(COPY_BYTES));
        reader.read_at(offset, &mut piece)?;
        file.write_all(&piece)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::cutoff_ms;

    #[test]
    fn a_clock_that_jumps_ahead_prunes_no_more_than_a_right_one() {
        assert_eq!(cutoff_ms(100, 99, 1, 7), 93);
        assert_eq!(cutoff_ms(5_000, 99, 1, 7), 93);
    }
}
