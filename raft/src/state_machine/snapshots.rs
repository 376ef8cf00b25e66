//! Snapshots: cheap ones that let the log be purged, and files that are written on demand.
//!
//! openraft purges the log only behind a snapshot. The state's tables already hold all that a purge
//! needs, so the snapshot that openraft gets is only a log id and a membership: the promise that
//! the state on the disk has reached them. Its cost does not depend on the size of the state.
//!
//! A *file* with the whole state is written when a member, a backup or an operator needs one. At
//! most one is kept, for as long as the log goes on from it. While there is one, it is the snapshot
//! that openraft sends.

use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use mesto_storage::snapshot::{self, SnapshotBuild, SnapshotRestore, read_header};
use mesto_storage::{SnapshotFiles, SnapshotReader, State, StorageError};
use openraft::storage::RaftSnapshotBuilder;
use parking_lot::Mutex;
use tokio::sync::{Mutex as AsyncMutex, oneshot};
use tokio::time::Instant;

use super::{AppliedRecord, ApplyProgress};
use crate::backup::Provenance;
use crate::blocking::Blocking;
use crate::history::Predecessor;
use crate::identity::OwnCluster;
use crate::log_store::completed;
use crate::types::{LogId, SnapshotMeta, Types};

/// How long a file that was read and found whole is trusted. A receiver with a full disk asks for
/// it again and again.
const CHECK_INTERVAL: Duration = Duration::from_secs(10);

/// A snapshot as openraft knows it.
pub(crate) type Snapshot = openraft::alias::SnapshotOf<Types, SnapshotData>;

/// Where the contents of a snapshot are.
pub(crate) enum SnapshotData {
    /// In the state of the node that took it.
    Local(Arc<Snapshots>),
    /// In a file that a leader has sent.
    Received { name: String, filled: Filled },
}

/// The part of a received snapshot file that is already imported, beside the live state. The task
/// that installs the snapshot takes it.
pub(crate) type Filled = Arc<Mutex<Option<SnapshotRestore>>>;

/// An open snapshot file. It stays readable when it is removed.
pub(crate) struct SnapshotFile {
    pub(crate) meta: SnapshotMeta,
    pub(crate) reader: Arc<dyn SnapshotReader>,
}

/// The one snapshot file that is kept for the next request.
#[derive(Clone)]
struct KeptFile {
    meta: SnapshotMeta,
    name: String,
}

/// A file that was read and found whole.
struct CheckedFile {
    name: String,
    checked_at: Instant,
}

#[derive(Default)]
struct Current {
    /// The newest snapshot.
    meta: Option<SnapshotMeta>,
    file: Option<KeptFile>,
    /// The log is purged up to this index, or is about to be. An older file is of no use.
    purged: u64,
}

/// The snapshots of one node.
pub(crate) struct Snapshots {
    state: State,
    files: Arc<dyn SnapshotFiles>,
    blocking: Blocking,
    progress: Arc<ApplyProgress>,
    cluster: OwnCluster,
    /// The predecessors in the cluster's history, for the headers of new files.
    pub(crate) predecessors: Mutex<Vec<Predecessor>>,
    current: Mutex<Current>,
    /// Held while a file is checked or written. It holds the file that was checked last.
    turn: AsyncMutex<Option<CheckedFile>>,
}

impl Snapshots {
    /// Opens the snapshots of a node whose log is purged up to `purged`.
    ///
    /// A file of an earlier run becomes the newest snapshot, unless the log is purged beyond it.
    /// Without one, openraft takes a snapshot at start if it needs one.
    pub(super) fn open(
        state: State,
        purged: Option<u64>,
        files: Arc<dyn SnapshotFiles>,
        blocking: Blocking,
        progress: Arc<ApplyProgress>,
        cluster: OwnCluster,
    ) -> io::Result<Arc<Self>> {
        let purged = purged.unwrap_or(0);
        let file = newest_file(&*files, purged, state.applied().index)?;
        let meta = file.as_ref().map(|file| file.meta.clone());
        progress.snapshot_index.send_replace(meta.as_ref().and_then(index_of));

        Ok(Arc::new(Self {
            state,
            files,
            blocking,
            progress,
            cluster,
            predecessors: Mutex::default(),
            current: Mutex::new(Current { meta, file, purged }),
            turn: AsyncMutex::default(),
        }))
    }

    /// The snapshot to send to a member.
    pub(super) fn current(self: &Arc<Self>) -> Option<Snapshot> {
        let current = self.current.lock();
        let file_meta = current.file.as_ref().map(|file| &file.meta);
        let meta = file_meta.or(current.meta.as_ref())?.clone();
        let snapshot = SnapshotData::Local(Arc::clone(self));
        Some(Snapshot { meta, snapshot })
    }

    /// Makes everything durable that was applied by now, so that the log may be purged up to there.
    pub(crate) async fn take(&self) -> io::Result<SnapshotMeta> {
        let meta = self.progress.record.lock().snapshot_meta()?;
        if let Some(index) = index_of(&meta) {
            completed(|done| self.state.persist_to(index, done)).await?;

            // The purge that follows flushes too, and consensus waits for that. This flush leaves
            // it little to do.
            let flush = |state: &mut State| state.flush().map(|()| true);
            self.blocking.run(self.state.clone(), flush).await?.map_err(io::Error::other)?;
        }

        self.update_current(Some(meta.clone()), None).await;
        Ok(meta)
    }

    /// Notes that the state is now that of a received snapshot, whose file has this name.
    pub(super) async fn note_installed(&self, meta: &SnapshotMeta, name: Option<String>) {
        let file = name.map(|name| KeptFile { meta: meta.clone(), name });
        self.update_current(Some(meta.clone()), file).await;
        self.prepare_purge(index_of(meta).unwrap_or(0)).await;
    }

    /// To be awaited before the log is purged up to `index`. It removes an older file, which
    /// version 0.1.0 would go on sending after a rollback.
    pub(crate) async fn prepare_purge(&self, index: u64) {
        {
            let mut current = self.current.lock();
            current.purged = current.purged.max(index);
        }
        self.update_current(None, None).await;
    }

    /// Returns a file that reaches at least `wanted`, which must have been applied: the kept file,
    /// or a new one.
    ///
    /// # Errors
    /// Fails if the file cannot be written, for example on a full disk, and the node goes on. If
    /// the cause is corruption, the state is marked as failed, which stops the node.
    pub(crate) async fn file(
        self: &Arc<Self>,
        wanted: Option<LogId>,
    ) -> Result<SnapshotFile, io::Error> {
        let snapshots = Arc::clone(self);
        let (sender, receiver) = oneshot::channel();

        // A task of its own keeps the turn until the file is complete, even if the caller gives up.
        tokio::spawn(async move {
            let mut checked = snapshots.turn.lock().await;
            if sender.is_closed() {
                return;
            }

            let file = match snapshots.kept_file(wanted, &mut checked).await {
                Some(file) => Ok(file),
                None => snapshots.write_file().await,
            };
            let _ = sender.send(file);
        });

        receiver.await.map_err(io::Error::other)?
    }

    /// Removes the file of an earlier run if it is damaged.
    pub(crate) async fn check_kept_file(self: Arc<Self>) {
        let _turn = self.turn.lock().await;
        self.kept_file(None, &mut None).await;
    }

    /// The kept file, if it reaches `wanted` and is whole. A damaged one is removed.
    async fn kept_file(
        &self,
        wanted: Option<LogId>,
        checked: &mut Option<CheckedFile>,
    ) -> Option<SnapshotFile> {
        let KeptFile { meta, name } = self.current.lock().file.clone()?;
        if meta.last_log_id < wanted {
            return None;
        }

        // The whole file is read and checked, unless that was done a moment ago.
        let is_trusted = checked.as_ref().is_some_and(|checked| {
            checked.name == name && checked.checked_at.elapsed() < CHECK_INTERVAL
        });
        let reader = match self.files.open(&name) {
            Ok(reader) if !is_trusted => {
                let check =
                    |reader: &mut Arc<dyn SnapshotReader>| snapshot::check(&**reader).map(|_| true);
                let result = self.blocking.run(reader, check).await.ok()?;
                *checked = match result {
                    Ok(_) => Some(CheckedFile { name: name.clone(), checked_at: Instant::now() }),
                    Err(_) => None,
                };
                result
            }
            opened => opened,
        };

        match reader {
            Ok(reader) => Some(SnapshotFile { meta, reader }),
            Err(error) => {
                // The file may have been replaced and removed meanwhile, which is no damage.
                let removed = self.current.lock().file.take_if(|file| file.name == name)?;
                tracing::error!(%error, file = %name, "a snapshot file is damaged and is removed");
                self.remove(removed.name).await;
                None
            }
        }
    }

    /// The [`Provenance`] for the header of a snapshot at `record`, encoded.
    pub(crate) fn provenance(&self, record: &AppliedRecord) -> Vec<u8> {
        let provenance = Provenance::of(*self.cluster.read(), record.format());
        provenance.encode_with(&self.predecessors.lock())
    }

    /// Writes a file of the current state, and keeps it.
    async fn write_file(&self) -> Result<SnapshotFile, io::Error> {
        // The read snapshot captures the current state, and is read while later entries are
        // applied.
        let view = self.state.read_snapshot();
        let record = AppliedRecord::decode(view.applied())?;
        let meta = record.snapshot_meta()?;
        let name = snapshot_name(&meta);
        let provenance = self.provenance(&record);

        let writer = self.files.create(&name);
        let written = match writer.and_then(|writer| SnapshotBuild::new(view, writer, provenance)) {
            Ok(build) => self.blocking.run(build, SnapshotBuild::step).await?,
            Err(error) => Err(error),
        };

        let lacks_room = written.as_ref().is_err_and(StorageError::is_full);
        self.progress.lacks_room.store(lacks_room, Ordering::Relaxed);
        written.map_err(|error| self.report_write_failure(error))?;

        // Opened first, because a file that the purge has passed meanwhile is removed at once.
        let opened = self.files.open(&name);
        let kept = KeptFile { meta: meta.clone(), name };
        self.update_current(None, Some(kept)).await;

        let reader = opened.map_err(|error| self.report_write_failure(error))?;
        Ok(SnapshotFile { meta, reader })
    }

    /// Logs why a file could not be written, and returns the error for the caller. Corruption also
    /// fails the state.
    fn report_write_failure(&self, error: StorageError) -> io::Error {
        if error.is_full() {
            tracing::error!(%error, "there is no room for a snapshot");
            let why = "the disk of this node has no room for a snapshot";
            return io::Error::new(io::ErrorKind::StorageFull, why);
        }

        tracing::error!(%error, "a snapshot file cannot be written");
        if matches!(error, StorageError::Corruption { .. }) {
            self.state.fail(&error);
        }
        io::Error::other(error)
    }

    /// Notes a snapshot, a file or both, and removes the files that are of no use after that.
    async fn update_current(&self, meta: Option<SnapshotMeta>, file: Option<KeptFile>) {
        let unused = {
            let mut current = self.current.lock();

            let log_id = |meta: &Option<SnapshotMeta>| meta.as_ref().map(|meta| meta.last_log_id);
            if log_id(&meta) > log_id(&current.meta) {
                let index = meta.as_ref().and_then(index_of);
                self.progress.snapshot_index.send_replace(index);
                current.meta = meta;
            }

            // The newer of the two files is kept, and only if the log goes on from it. Two with
            // one name are the same file.
            let mut files: Vec<_> = current.file.take().into_iter().chain(file).collect();
            files.sort_by_key(|file| file.meta.last_log_id);
            files.dedup_by(|one, other| one.name == other.name);
            let purged = current.purged;
            current.file = files.pop_if(|newest| index_of(&newest.meta).unwrap_or(0) >= purged);
            files
        };

        // The files are removed after the lock is released.
        for file in unused {
            self.remove(file.name).await;
        }
    }

    async fn remove(&self, name: String) {
        let files = Arc::clone(&self.files);
        let remove = move |name: &mut String| files.remove(name).map(|()| true);
        if let Ok(Err(error)) = self.blocking.run(name, remove).await {
            tracing::warn!(%error, "cannot remove an old snapshot file");
        }
    }
}

impl RaftSnapshotBuilder<Types> for Arc<Snapshots> {
    type SnapshotData = SnapshotData;

    async fn build_snapshot(&mut self) -> Result<Snapshot, io::Error> {
        let meta = self.take().await?;
        let snapshot = SnapshotData::Local(Arc::clone(self));
        Ok(Snapshot { meta, snapshot })
    }
}

/// The name of a snapshot's file: unique for a log id.
pub(crate) fn snapshot_name(meta: &SnapshotMeta) -> String {
    match meta.last_log_id {
        Some(id) => format!("{:020}-{:010}", id.index, *id.leader_id),
        None => "empty".to_owned(),
    }
}

fn index_of(meta: &SnapshotMeta) -> Option<u64> {
    meta.last_log_id.map(|id| id.index)
}

/// Returns the newest file whose index is from `purged` to `applied`, and removes the others.
///
/// A file beyond `applied` was received and never installed, or was written just before a crash.
fn newest_file(
    files: &dyn SnapshotFiles,
    purged: u64,
    applied: u64,
) -> io::Result<Option<KeptFile>> {
    let mut usable = Vec::new();
    for name in files.list().map_err(io::Error::other)? {
        let reader = files.open(&name).map_err(io::Error::other)?;
        match read_header(reader.as_ref()) {
            Ok(header) if (purged..=applied).contains(&header.applied.index) => {
                let meta = AppliedRecord::decode(&header.applied)?.snapshot_meta()?;
                usable.push(KeptFile { meta, name });
            }
            Ok(_) => files.remove(&name).map_err(io::Error::other)?,
            Err(error @ StorageError::Corruption { .. }) => {
                tracing::error!(%error, file = %name, "a snapshot file is damaged and is removed");
                files.remove(&name).map_err(io::Error::other)?;
            }
            Err(error) => {
                tracing::error!(%error, file = %name, "a snapshot file cannot be read and is not used");
            }
        }
    }

    usable.sort_by_key(|file| file.meta.last_log_id);
    let newest = usable.pop();
    for older in usable {
        files.remove(&older.name).map_err(io::Error::other)?;
    }
    Ok(newest)
}
