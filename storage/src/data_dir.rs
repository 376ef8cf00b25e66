//! A node's data directory: its layout, its lock, and its check for a damaged or swapped store.
//!
//! ```text
//! DIR/lock           held for as long as the directory is open
//! DIR/mesto.marker   says that the database was made, and with which storage id
//! DIR/mesto.unfinished  only while the directory is being filled from elsewhere
//! DIR/db/journal/    the log and metadata
//! DIR/db/state/      the state, in sled
//! DIR/db.aside/      only during a rewrite (`rewrite.rs`): the new database, and then the old one
//! DIR/snapshots/     snapshot files
//! ```
//!
//! A damaged sled directory can open as an *empty* database. A node that then starts as if it
//! were new has forgotten entries that it acknowledged, and with it a quorum may split. So the
//! first open makes a random storage id, stores it in the database, flushes, and only then
//! writes the same id into the marker. Whenever the marker is there, the database must hold the
//! same id, or the open is refused. The reverse, a database with content but without a marker,
//! is refused as well.
//!
//! A damaged sled directory can also open *cut off*: sled takes the first page that it cannot read
//! for the end of the data. So the store is *sealed* now and then and when it is closed: a count in
//! the database is raised and flushed, and only then written into the marker. The database keeps
//! the order of writes; if its count is behind the marker's, something that was durable before the
//! last seal is missing, and the open is refused. Writes after the last seal (of a process that was
//! killed) are not covered.
//!
//! A directory that is filled from elsewhere, from a backup for instance, is of no use until that
//! is done. So `mesto.unfinished` is created in it before any data, and no node opens it while that
//! file is there.
//!
//! Not here: whether the storage belongs to the right node and cluster; the callers store
//! that as metadata values of their own.

use std::fs::{self, DirBuilder, File, TryLockError};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::Ordering;

use parking_lot::Mutex;

use crate::disk_engine::DiskEngine;
use crate::frame::{frame, unframe};
use crate::guarded_snapshots::GuardedSnapshots;
use crate::journal::SEGMENT_BYTES;
use crate::marker::{MARKER_FILE, Marker, check_writable, read_marker, write_marker};
use crate::presence::lost_error;
use crate::snapshot_files::{DirSnapshots, SnapshotFiles};
use crate::util::{remove_directory, sync_directory};
use crate::{Engine, FileLock, Order, StorageError, Tree};

const LOCK_FILE: &str = "lock";
const UNFINISHED_FILE: &str = "mesto.unfinished";
const DATABASE: &str = "db";
pub(crate) const SPARE_DATABASE: &str = "db.aside";
const SNAPSHOTS: &str = "snapshots";
const ID_KEY: &[u8] = b"storage.id";
const SEAL_KEY: &[u8] = b"storage.seal";

#[derive(Debug, Clone)]
pub struct DataDirOptions {
    /// The size of sled's page cache.
    pub cache_bytes: u64,
    /// The size of the log's segments, in bytes. For tests, in which segments are to end soon;
    /// segments of several sizes may stand side by side.
    #[doc(hidden)]
    pub segment_bytes: u32,
}

impl Default for DataDirOptions {
    fn default() -> DataDirOptions {
        DataDirOptions { cache_bytes: 64 * 1024 * 1024, segment_bytes: SEGMENT_BYTES }
    }
}

/// An open data directory. It stays locked until this and every engine from it are dropped.
pub struct DataDir {
    path: PathBuf,
    storage_id: u128,
    seals: Mutex<u64>,
    created: bool,
    engine: Arc<DiskEngine>,
    snapshots: Arc<GuardedSnapshots>,
    _lock: FileLock,
}

impl DataDir {
    /// Opens the store in `path`, or creates one if there is none.
    ///
    /// # Errors
    /// `Locked` while another process has it open; `Refused` when it is unfinished, the database
    /// does not match its marker, or flushes do not reach the disk; `Corruption` or `Io`.
    pub fn open(path: &Path, options: &DataDirOptions) -> Result<DataDir, StorageError> {
        make_directory(path)?;
        let lock = lock(path)?;
        if is_unfinished(path) {
            return Err(StorageError::refused(format!(
                "{} was to be filled, and that was broken off: empty it, and fill it again",
                path.display()
            )));
        }
        DataDir::open_locked(path, options, lock)
    }

    /// Returns whether a store was ever created in `path`.
    pub fn exists(path: &Path) -> bool {
        path.join(MARKER_FILE).exists()
    }

    /// Returns whether a process has the store in `path` open.
    pub fn is_in_use(path: &Path) -> bool {
        let file = File::open(path.join(LOCK_FILE));
        file.is_ok_and(|file| matches!(FileLock::shared(file), Err(TryLockError::WouldBlock)))
    }

    /// Returns the id of the store in `path`, if it has a readable marker.
    pub fn storage_id_in(path: &Path) -> Option<u128> {
        let marker = read_marker(path).ok().flatten()?;
        Some(marker.storage_id)
    }

    /// Looks for the files of the log and the state, and returns the first that was ever found gone
    /// from its path. From then on [`Engine::is_lost`] holds, and the store leaves whatever is at
    /// this directory's path alone.
    pub fn find_lost_file(&self) -> Option<PathBuf> {
        self.engine.find_lost_file()
    }

    /// Refuses a directory that is not empty. One that does not exist counts as empty.
    ///
    /// # Errors
    /// `Refused`; `Io`.
    pub fn check_empty(path: &Path) -> Result<(), StorageError> {
        if path.exists() { refuse_unless_empty(path) } else { Ok(()) }
    }

    /// Makes a new store in `path`, which must be empty or not exist, to be filled from elsewhere.
    /// No node opens it before [`DataDir::finish`]; what a crash leaves of it stays unfinished.
    ///
    /// # Errors
    /// `Refused` when something is there; `Locked`; `Io`.
    pub fn begin(path: &Path, options: &DataDirOptions) -> Result<DataDir, StorageError> {
        make_directory(path)?;
        let lock = lock(path)?;
        refuse_unless_empty(path)?;

        // The file must be durable before any data is written.
        let unfinished = path.join(UNFINISHED_FILE);
        File::create_new(&unfinished)
            .and_then(|file| file.sync_all())
            .map_err(|error| StorageError::file("create", &unfinished, error))?;
        sync_directory(path)?;

        DataDir::open_locked(path, options, lock)
    }

    /// Completes what [`DataDir::begin`] began: makes everything durable and seals it. From then on
    /// a node may open the directory.
    ///
    /// # Errors
    /// `Io` or `Poisoned`; the directory stays unfinished then.
    pub fn finish(&self) -> Result<(), StorageError> {
        self.seal()?;
        sync_directories(&self.path.join(DATABASE))?;

        let unfinished = self.path.join(UNFINISHED_FILE);
        fs::remove_file(&unfinished)
            .map_err(|error| StorageError::file("remove", &unfinished, error))?;
        sync_directory(&self.path)
    }

    /// Opens the store in a directory whose `lock` is held, or creates it if there is no marker.
    fn open_locked(
        path: &Path,
        options: &DataDirOptions,
        lock: FileLock,
    ) -> Result<DataDir, StorageError> {
        let database = path.join(DATABASE);
        let marker = read_marker(path)?;

        // Opening would create the missing part anew, so this check comes first.
        if marker.is_some()
            && let Some(part) = DiskEngine::missing(&database)
        {
            return Err(StorageError::refused(format!(
                "{} says that a database was made, but {} is missing; restore it, or replace \
                 this node under a new id",
                path.join(MARKER_FILE).display(),
                database.join(part).display()
            )));
        }

        let engine = Arc::new(open_database(path, options, marker)?);
        let created = marker.is_none();
        let marker = match marker {
            Some(marker) => marker,
            None => initialise(path, &engine)?,
        };

        let snapshots = Arc::new(GuardedSnapshots {
            files: DirSnapshots::open(&path.join(SNAPSHOTS))?,
            engine: Arc::downgrade(&engine),
        });
        sync_directory(path)?;

        Ok(DataDir {
            path: path.to_owned(),
            storage_id: marker.storage_id,
            seals: Mutex::new(marker.seals),
            created,
            engine,
            snapshots,
            _lock: lock,
        })
    }

    /// Makes everything so far durable and notes so in the marker, so that a later open notices
    /// if any of it is missing. Closing does this too. Costs four syncs.
    pub fn seal(&self) -> Result<(), StorageError> {
        let mut seals = self.seals.lock();
        let next = Marker { storage_id: self.storage_id, seals: *seals + 1 };

        // The new count must be durable in the database before the marker demands it.
        let meta_value = frame(SEAL_KEY, &next.seals.to_be_bytes())?;
        self.engine.stamp(SEAL_KEY, &meta_value)?;
        self.engine.flush()?;

        // If the directory is lost, its path may lead to another store, whose marker must stay.
        if self.find_lost_file().is_some() {
            return Err(lost_error("seal the store"));
        }
        write_marker(&self.path, next)?;
        *seals = next.seals;
        Ok(())
    }

    /// Seals the store if it has changed, and otherwise checks without a sync that its directory
    /// can be written. A node that may be killed should call this every few seconds.
    pub fn seal_if_changed(&self) -> Result<(), StorageError> {
        // The flag is cleared first, so that a write during the seal causes another.
        let needs_seal = &self.engine.needs_seal;
        if needs_seal.swap(false, Ordering::SeqCst) {
            return self.seal().inspect_err(|_| needs_seal.store(true, Ordering::SeqCst));
        }

        // The check uses the temporary file of a seal.
        let _no_seal = self.seals.lock();
        if self.find_lost_file().is_some() {
            return Err(lost_error("seal the store"));
        }
        check_writable(&self.path)
    }

    /// Returns the random number that was drawn when the store was created.
    pub fn storage_id(&self) -> u128 {
        self.storage_id
    }

    /// Returns whether this open created the store.
    pub fn created(&self) -> bool {
        self.created
    }

    pub fn engine(&self) -> Arc<dyn Engine> {
        Arc::clone(&self.engine) as Arc<dyn Engine>
    }

    pub fn snapshots(&self) -> Arc<dyn SnapshotFiles> {
        Arc::clone(&self.snapshots) as Arc<dyn SnapshotFiles>
    }
}

impl Drop for DataDir {
    fn drop(&mut self) {
        if let Err(error) = self.seal() {
            tracing::warn!(%error, "could not seal the store while closing it");
        }
    }
}

/// Returns the path of the database in the data directory `path`.
pub(crate) fn database_path(path: &Path) -> PathBuf {
    path.join(DATABASE)
}

pub(crate) fn snapshots_path(path: &Path) -> PathBuf {
    path.join(SNAPSHOTS)
}

/// Opens the database, and checks it against its marker.
///
/// A spare database that a rewrite has left is removed only after the check, unless the disk is too
/// full to open the real one.
pub(crate) fn open_database(
    path: &Path,
    options: &DataDirOptions,
    marker: Option<Marker>,
) -> Result<DiskEngine, StorageError> {
    let database = database_path(path);
    let open = || DiskEngine::open(&database, options.cache_bytes, options.segment_bytes);
    let engine = match open() {
        Err(error) if error.is_full() && path.join(SPARE_DATABASE).exists() => {
            remove_spare(path).and_then(|()| open())
        }
        opened => opened,
    }?;

    // The database renames files of its own when it opens.
    sync_directories(&database)?;

    if let Some(marker) = marker {
        check_belongs(&engine, marker)?;
        remove_spare(path)?;
    }
    Ok(engine)
}

/// Removes the database that a rewrite has left beside the real one. The rename that exchanged them
/// must be durable first.
pub(crate) fn remove_spare(path: &Path) -> Result<(), StorageError> {
    let spare = path.join(SPARE_DATABASE);
    if spare.exists() {
        sync_directory(path)?;
        remove_directory(&spare)?;
        sync_directory(path)?;
    }
    Ok(())
}

/// Writes the storage id and the count of seals of `marker` into a new database, so that the marker
/// fits it.
pub(crate) fn stamp(engine: &DiskEngine, marker: Marker) -> Result<(), StorageError> {
    engine.stamp(ID_KEY, &frame(ID_KEY, &marker.storage_id.to_be_bytes())?)?;
    engine.stamp(SEAL_KEY, &frame(SEAL_KEY, &marker.seals.to_be_bytes())?)
}

/// Returns whether the directory was begun with [`DataDir::begin`] and never finished.
pub(crate) fn is_unfinished(path: &Path) -> bool {
    // In doubt the directory counts as unfinished.
    path.join(UNFINISHED_FILE).try_exists().unwrap_or(true)
}

/// Refuses a directory with anything but the lock file, and the `lost+found` that a new file system
/// has.
fn refuse_unless_empty(path: &Path) -> Result<(), StorageError> {
    let failed = |error| StorageError::file("list", path, error);
    for entry in fs::read_dir(path).map_err(failed)? {
        let name = entry.map_err(failed)?.file_name();
        if name != LOCK_FILE && name != "lost+found" {
            return Err(StorageError::refused(format!(
                "{} is not empty: {} is in it",
                path.display(),
                name.display()
            )));
        }
    }
    Ok(())
}

/// Locks the directory against every other process.
pub(crate) fn lock(path: &Path) -> Result<FileLock, StorageError> {
    let lock_path = path.join(LOCK_FILE);
    let file = File::options()
        .create(true)
        .truncate(false)
        .write(true)
        .open(&lock_path)
        .map_err(|error| StorageError::file("open", &lock_path, error))?;

    match FileLock::exclusive(file) {
        Ok(lock) => Ok(lock),
        Err(TryLockError::WouldBlock) => {
            Err(StorageError::Locked { path: Arc::from(path.display().to_string()) })
        }
        Err(TryLockError::Error(error)) => Err(StorageError::file("lock", &lock_path, error)),
    }
}

/// Checks that the database has the marker's storage id, and is complete up to the marker's last
/// seal.
///
/// # Errors
/// `Refused` if not; `Corruption`, `Io`.
pub(crate) fn check_belongs(engine: &DiskEngine, marker: Marker) -> Result<(), StorageError> {
    let ids = stored_numbers::<16>(engine, ID_KEY)?;
    let seals = stored_numbers::<8>(engine, SEAL_KEY)?;
    for (id, seals) in ids.into_iter().zip(seals) {
        check_part(id.map(u128::from_be_bytes), seals.map_or(0, u64::from_be_bytes), marker)?;
    }
    Ok(())
}

/// Makes the check of [`check_belongs`] for one part of the database: the journal or the state.
fn check_part(id: Option<u128>, seals: u64, marker: Marker) -> Result<(), StorageError> {
    match id {
        None => Err(StorageError::refused(
            "the marker says that a database was made, but it opened as an empty one: it is \
             damaged; replace this node under a new id",
        )),
        Some(stored) if stored != marker.storage_id => Err(StorageError::refused(
            "the marker and the database have different storage ids; they do not belong together",
        )),
        Some(_) if seals < marker.seals => Err(StorageError::refused(format!(
            "the end of the database is missing: it was sealed {} times, but what can be read of \
             it only {seals} times: it is damaged; replace this node under a new id",
            marker.seals
        ))),
        Some(_) => Ok(()),
    }
}

/// Reads the number that was stamped under `key`, from the journal and from the state.
fn stored_numbers<const BYTES: usize>(
    engine: &DiskEngine,
    key: &[u8],
) -> Result<[Option<[u8; BYTES]>; 2], StorageError> {
    let [journal, state] = engine.stamped(key)?;
    Ok([stored_number(key, journal)?, stored_number(key, state)?])
}

fn stored_number<const BYTES: usize>(
    key: &[u8],
    stored: Option<Vec<u8>>,
) -> Result<Option<[u8; BYTES]>, StorageError> {
    let Some(value) = stored else {
        return Ok(None);
    };

    let content = unframe(Tree::Meta, key, &value)?;
    match <[u8; BYTES]>::try_from(content.as_slice()) {
        Ok(bytes) => Ok(Some(bytes)),
        Err(_) => Err(StorageError::corruption(format!(
            "the metadata value {} in the database is malformed",
            String::from_utf8_lossy(key)
        ))),
    }
}

/// Stamps a new database and then, once that is durable, writes the marker.
fn initialise(path: &Path, engine: &DiskEngine) -> Result<Marker, StorageError> {
    for tree in [Tree::Log, Tree::State] {
        if !engine.scan(tree, &[], &[], Order::Ascending, 1)?.is_empty() {
            return Err(StorageError::refused(format!(
                "the database holds data, but {} is missing; it was copied incompletely or \
                 damaged",
                path.join(MARKER_FILE).display()
            )));
        }
    }

    // A crash between stamp and marker leaves a stamp, which is as good as a new one.
    let storage_id = match stored_numbers(engine, ID_KEY)? {
        [Some(stored), _] | [None, Some(stored)] => u128::from_be_bytes(stored),
        [None, None] => rand::random::<u128>(),
    };

    engine.stamp(ID_KEY, &frame(ID_KEY, &storage_id.to_be_bytes())?)?;
    engine.flush()?;
    sync_directories(&path.join(DATABASE))?;
    sync_directory(path)?;

    // The marker comes last, because from then on an empty database is refused.
    let marker = Marker { storage_id, seals: 0 };
    write_marker(path, marker)?;
    Ok(marker)
}

/// Syncs everything in `directory` and below, since sled never syncs its `conf`, nor the names of
/// its files.
pub(crate) fn sync_directories(directory: &Path) -> Result<(), StorageError> {
    let failed = |error| StorageError::file("sync the files in", directory, error);
    for entry in fs::read_dir(directory).map_err(failed)? {
        let path = entry.map_err(failed)?.path();
        if path.is_dir() {
            sync_directories(&path)?;
        } else {
            File::open(&path).and_then(|file| file.sync_all()).map_err(failed)?;
        }
    }
    sync_directory(directory)
}

/// Creates the directory with access for its owner only, because its contents give access to every
/// account.
fn make_directory(path: &Path) -> Result<(), StorageError> {
    let parents = parents_to_sync(path);
    DirBuilder::new()
        .recursive(true)
        .mode(0o700)
        .create(path)
        .map_err(|error| StorageError::file("create", path, error))?;

    parents.into_iter().try_for_each(sync_directory)
}

/// The parent of `path`, and those of its ancestors that are still to be created. A new directory's
/// name is durable only once its parent is synced.
fn parents_to_sync(path: &Path) -> Vec<&Path> {
    let mut parents = Vec::new();
    for parent in path.ancestors().skip(1) {
        // The parent of a bare relative name is the working directory. A service may have no right
        // to read that, so it is synced only if it gains a name.
        if parent.is_empty() {
            if !path.exists() {
                parents.push(Path::new("."));
            }
            break;
        }

        parents.push(parent);
        if parent.exists() {
            break;
        }
    }
    parents
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_directory_that_gains_a_name_is_synced() {
        let root = tempfile::tempdir().expect("a temporary directory");
        let root = root.path();

        assert_eq!(parents_to_sync(&root.join("data")), [root]);
        assert_eq!(parents_to_sync(&root.join("mesto/data")), [&root.join("mesto"), root]);
        assert_eq!(parents_to_sync(Path::new("data")), [Path::new(".")]);
        assert!(parents_to_sync(Path::new("src")).is_empty(), "it exists already");
    }
}
