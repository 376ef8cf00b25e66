//! Snapshots of the state machine: builds them, tracks the current one, and replaces a damaged one.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use mesto_storage::snapshot::{self, SnapshotBuild, SnapshotRestore, read_header};
use mesto_storage::{SnapshotFiles, State, StorageError};
use openraft::storage::RaftSnapshotBuilder;
use parking_lot::Mutex;
use tokio::sync::Mutex as AsyncMutex;
use tokio::time::Instant;

use super::{AppliedRecord, Progress};
use crate::backup::Provenance;
use crate::blocking::Blocking;
use crate::codec;
use crate::identity::OwnCluster;
use crate::log_store::completed;
use crate::types::{SnapshotMeta, Types};

/// A snapshot as openraft knows it.
pub(crate) type BuiltSnapshot = openraft::alias::SnapshotOf<Types, SnapshotFile>;

#[derive(Clone)]
pub(crate) struct SnapshotFile {
    pub(crate) name: String,
    pub(crate) files: Arc<dyn SnapshotFiles>,
    /// Raised when it could not be read, or a receiver could not use it, so that this node looks at its own file.
    pub(crate) damage_check: Arc<DamageCheck>,
    /// What was read of it into the state already, beside what counts there. Taken by whoever installs it.
    pub(crate) filled: Filled,
}

impl SnapshotFile {
    /// Begins to read it into a state.
    pub(crate) fn restore(&self, state: &State) -> Result<SnapshotRestore, StorageError> {
        SnapshotRestore::new(self.files.open(&self.name)?, state)
    }
}

pub(crate) type Filled = Arc<Mutex<Option<SnapshotRestore>>>;

/// Whether the file of the current snapshot may be damaged.
#[derive(Default)]
pub(crate) struct DamageCheck {
    raised: AtomicBool,
    /// The file that was looked at last, and when.
    looked: Mutex<Option<(String, Instant)>>,
}

/// How long a file that was looked at is let be. A receiver that cannot use it may have a full disk, and ask again and again.
const LOOK_INTERVAL: Duration = Duration::from_secs(10);

impl DamageCheck {
    pub(crate) fn raise(&self) {
        self.raised.store(true, Ordering::Relaxed);
    }

    /// Whether a file is to be looked at now.
    pub(super) fn is_due(&self, name: &str) -> bool {
        if !self.raised.swap(false, Ordering::Relaxed) {
            return false;
        }
        let mut looked = self.looked.lock();
        if matches!(&*looked, Some((last, at)) if last == name && at.elapsed() < LOOK_INTERVAL) {
            return false;
        }
        *looked = Some((name.to_owned(), Instant::now()));
        true
    }
}

/// Reads the whole file; whether it is not what was written.
pub(crate) async fn is_damaged(file: &SnapshotFile, blocking: Blocking) -> bool {
    let Ok(reader) = file.files.open(&file.name) else {
        return true;
    };
    let check = move |(): &mut ()| snapshot::check(reader.as_ref()).map(|_| true);
    matches!(blocking.run((), check).await, Ok(Err(_)))
}

pub(crate) struct Builder {
    pub(super) state: State,
    pub(super) files: Arc<dyn SnapshotFiles>,
    pub(super) blocking: Blocking,
    pub(super) progress: Arc<Progress>,
    pub(super) current: Arc<Mutex<Option<(SnapshotMeta, String)>>>,
    pub(super) damage_check: Arc<DamageCheck>,
    pub(super) cluster: OwnCluster,
    /// Held by who builds one: two at once might write the same file.
    pub(super) building: Arc<AsyncMutex<()>>,
    /// Whether a node cannot start without it: its log is purged, and it has no other.
    pub(super) is_needed: bool,
}

/// How a try to build a snapshot ended, if not with the node.
enum Attempt {
    Built(SnapshotMeta, String),
    /// The disk is full. What was written of the file is gone again, so log and state may still have room.
    NoRoom,
}

impl Builder {
    async fn try_build(&self) -> Result<Attempt, io::Error> {
        // The read snapshot is what the state is now; from here on it is read while entries are applied.
        let snapshot = self.state.read_snapshot();
        let record = AppliedRecord::decode(snapshot.applied())?;
        let meta = record.snapshot_meta()?;
        let name = snapshot_name(&meta);
        let from = codec::encode(&Provenance::of(*self.cluster.read(), record.format()));
        let begun = self
            .files
            .create(&name)
            .and_then(|writer| SnapshotBuild::new(snapshot, writer, from));
        let build = match begun {
            Ok(build) => build,
            Err(error) => return given_up(error),
        };
        if let Err(error) = self.blocking.run(build, SnapshotBuild::step).await? {
            return given_up(error);
        }
        if let Some(index) = index_of(&meta) {
            completed(|done| self.state.persist_to(index, done)).await?;
            // The purge that follows flushes what has come since; consensus waits for that.
            let flush = |state: &mut State| state.flush().map(|()| true);
            let flushed = self.blocking.run(self.state.clone(), flush).await?;
            flushed.map_err(io::Error::other)?;
        }
        Ok(Attempt::Built(meta, name))
    }
}

/// A file without room is no failure of the node; everything else is.
fn given_up(error: StorageError) -> Result<Attempt, io::Error> {
    if !error.is_full() {
        return Err(io::Error::other(error));
    }
    tracing::error!(%error, "there is no room for a snapshot; make some, or the log will fill the disk");
    Ok(Attempt::NoRoom)
}

impl RaftSnapshotBuilder<Types> for Builder {
    type SnapshotData = SnapshotFile;

    async fn build_snapshot(&mut self) -> Result<BuiltSnapshot, io::Error> {
        // openraft takes an error for the end of the node. A snapshot of nothing is not newer than what it has, so it
        // is ignored, and another one is built after as many entries again.
        let none = Ok(self.built(SnapshotMeta::default(), String::new()));
        let Ok(_turn) = self.building.try_lock() else {
            // What comes of the one that is being built will do.
            return none;
        };
        let attempt = self.try_build().await?;
        let lacks_room = matches!(attempt, Attempt::NoRoom);
        self.progress
            .lacks_room
            .store(lacks_room, Ordering::Relaxed);
        match attempt {
            Attempt::Built(meta, name) => {
                let loser = make_current(&self.current, &self.progress, meta.clone(), name.clone());
                remove_later(self.blocking, &self.files, loser);
                Ok(self.built(meta, name))
            }
            Attempt::NoRoom if self.is_needed => Err(io::Error::new(
                io::ErrorKind::StorageFull,
                "there is no room for a snapshot, and no other that could be sent",
            )),
            Attempt::NoRoom => {
                let without_room = &self.progress.snapshots_without_room;
                without_room.fetch_add(1, Ordering::Relaxed);
                none
            }
        }
    }
}

impl Builder {
    /// Builds another snapshot in the place of one whose file is not what was written: nobody could be brought up to date with
    /// it, and the log that could is purged.
    pub(super) async fn replace_if_damaged(mut self, file: SnapshotFile) {
        if !is_damaged(&file, self.blocking).await {
            return;
        }
        tracing::error!(file = %file.name, "the current snapshot is damaged; another one is built in its place");
        if let Err(error) = self.build_snapshot().await {
            tracing::warn!(%error, "no snapshot could be built in the place of a damaged one");
        }
    }

    fn built(&self, meta: SnapshotMeta, name: String) -> BuiltSnapshot {
        let files = Arc::clone(&self.files);
        BuiltSnapshot {
            meta,
            snapshot: SnapshotFile {
                name,
                files,
                damage_check: Arc::clone(&self.damage_check),
                filled: Filled::default(),
            },
        }
    }
}

/// The name of a snapshot's file: unique a log id.
pub(crate) fn snapshot_name(meta: &SnapshotMeta) -> String {
    match meta.last_log_id {
        Some(id) => format!("{:020}-{:010}", id.index, *id.leader_id),
        None => "empty".to_owned(),
    }
}

pub(super) fn index_of(meta: &SnapshotMeta) -> Option<u64> {
    meta.last_log_id.map(|id| id.index)
}

/// Makes a snapshot the current one, unless a newer one is, and returns the name of the one that is not needed.
pub(super) fn make_current(
    current: &Mutex<Option<(SnapshotMeta, String)>>,
    progress: &Progress,
    meta: SnapshotMeta,
    name: String,
) -> Option<String> {
    let mut current = current.lock();
    match current.take() {
        Some((newer, kept)) if newer.last_log_id > meta.last_log_id => {
            *current = Some((newer, kept));
            Some(name)
        }
        older => {
            progress.snapshot_index.send_replace(index_of(&meta));
            *current = Some((meta, name.clone()));
            older.map(|(_, old)| old).filter(|old| *old != name)
        }
    }
}

/// Removes a file. Giving the space of a large one back takes the file system a while.
pub(super) fn remove_later(
    blocking: Blocking,
    files: &Arc<dyn SnapshotFiles>,
    name: Option<String>,
) {
    let Some(name) = name else { return };
    let files = Arc::clone(files);
    blocking.detach(move || {
        if let Err(error) = files.remove(&name) {
            tracing::warn!(%error, file = %name, "cannot remove an old snapshot");
        }
    });
}

/// The newest complete snapshot among the files; others are removed. One beyond what was applied was received and never
/// installed: the state does not need it, and the leader sends it again.
pub(super) fn newest_snapshot(
    files: &Arc<dyn SnapshotFiles>,
    applied: u64,
) -> Result<Option<(SnapshotMeta, String)>, io::Error> {
    let mut newest: Option<(SnapshotMeta, String)> = None;
    for name in files.list().map_err(io::Error::other)? {
        let reader = files.open(&name).map_err(io::Error::other)?;
        let header = match read_header(reader.as_ref()) {
            Ok(header) => header,
            Err(error @ StorageError::Corruption { .. }) => {
                // The state itself does not depend on it, and consensus has another one built where it needs one.
                tracing::error!(%error, file = %name, "a snapshot is damaged and is removed");
                files.remove(&name).map_err(io::Error::other)?;
                continue;
            }
            Err(error) => {
                tracing::error!(%error, file = %name, "a snapshot cannot be read and is not used");
                continue;
            }
        };
        if header.applied.index > applied {
            files.remove(&name).map_err(io::Error::other)?;
            continue;
        }
        let meta = AppliedRecord::decode(&header.applied)?.snapshot_meta()?;
        let loser = match newest.take() {
            Some((newer, kept)) if newer.last_log_id > meta.last_log_id => {
                newest = Some((newer, kept));
                Some(name)
            }
            older => {
                newest = Some((meta, name));
                older.map(|(_, old)| old)
            }
        };
        if let Some(loser) = loser {
            files.remove(&loser).map_err(io::Error::other)?;
        }
    }
    Ok(newest)
}
