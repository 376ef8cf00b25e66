//! A node's data directory: its layout, its lock, and the marker file that detects a damaged or swapped store.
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
//! A damaged sled directory can also open *cut off*: sled takes the first page that it cannot read for the end of the
//! data. So the store is *sealed* now and then and when it is closed: a count in the database is raised and flushed,
//! and only then written into the marker. The database keeps the order of writes; if its count is behind the marker's,
//! something that was durable before the last seal is missing, and the open is refused. Writes after the last seal (of
//! a process that was killed) are not covered.
//!
//! A directory that is filled from elsewhere, from a backup for instance, is of no use until that is
//! done. It holds a file that says so from before anything else is in it, and no node opens it
//! before that file is gone.
//!
//! Not here: whether the storage belongs to the right node and cluster; the callers store
//! that as metadata values of their own.

use std::fs::{self, DirBuilder, File, TryLockError};
use std::io::{self, Write};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use parking_lot::Mutex;

use crate::disk_engine::DiskEngine;
use crate::frame::{frame, unframe};
use crate::guarded_snapshots::GuardedSnapshots;
use crate::journal::SEGMENT_BYTES;
use crate::presence::lost_error;
use crate::snapshot_files::{DirSnapshots, SnapshotFiles};
use crate::util::{remove_directory, sync_directory};
use crate::{Engine, Order, StorageError, Tree};

const LOCK_FILE: &str = "lock";
const MARKER_FILE: &str = "mesto.marker";
const UNFINISHED_FILE: &str = "mesto.unfinished";
const DATABASE: &str = "db";
pub(crate) const SPARE_DATABASE: &str = "db.aside";
const SNAPSHOTS: &str = "snapshots";
const ID_KEY: &[u8] = b"storage.id";
const SEAL_KEY: &[u8] = b"storage.seal";
/// The prefix of the marker file, which is followed by [`FORMAT`].
const MARKER_TITLE: &str = "mesto storage ";
/// The number of the format in which everything in a data directory is stored, its layout included. The bytes of the callers
/// have a number of their own, which they check themselves.
const FORMAT: u32 = 2;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Marker {
    pub(crate) storage_id: u128,
    /// How often the store was sealed.
    pub(crate) seals: u64,
}

#[derive(Debug, Clone)]
pub struct DataDirOptions {
    pub cache_bytes: u64,
    /// The size of the log's segments, in bytes. For tests, in which segments are to end soon; segments of several
    /// sizes may stand side by side.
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
    _lock: File,
}

impl DataDir {
    /// Opens `path`, or makes a new store there when nothing is.
    ///
    /// # Errors
    /// `Locked` while another process has it open; `Refused` when what is there is not what was
    /// left, or flushes do not reach the disk; `Corruption` or `Io`.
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

    /// Whether a store was made in `path` at some time.
    #[must_use]
    pub fn exists(path: &Path) -> bool {
        path.join(MARKER_FILE).exists()
    }

    /// The id of the store in `path`, if it has a readable marker.
    #[must_use]
    pub fn storage_id_in(path: &Path) -> Option<u128> {
        Some(read_marker(path).ok()??.storage_id)
    }

    /// Looks for the files of the log and the state, and returns the first that was ever found gone from its path. From then on
    /// [`Engine::is_lost`] holds, and the store leaves whatever is at this directory's path alone.
    #[must_use]
    pub fn find_lost_file(&self) -> Option<PathBuf> {
        self.engine.find_lost_file()
    }

    /// Refuses a directory in which anything is; one that does not exist is as good as an empty one.
    ///
    /// # Errors
    /// `Refused`; `Io`.
    pub fn check_empty(path: &Path) -> Result<(), StorageError> {
        if path.exists() { refuse_unless_empty(path) } else { Ok(()) }
    }

    /// Makes a new store in `path`, which must be empty or not exist, to be filled from elsewhere. No node opens it before
    /// [`DataDir::finish`]; what a crash leaves of it stays unfinished.
    ///
    /// # Errors
    /// `Refused` when something is there; `Locked`; `Io`.
    pub fn begin(path: &Path, options: &DataDirOptions) -> Result<DataDir, StorageError> {
        make_directory(path)?;
        let lock = lock(path)?;
        refuse_unless_empty(path)?;
        let unfinished = path.join(UNFINISHED_FILE);
        File::create_new(&unfinished)
            .and_then(|file| file.sync_all())
            .map_err(|error| StorageError::file("create", &unfinished, error))?;
        sync_directory(path)?;
        DataDir::open_locked(path, options, lock)
    }

    /// Ends what [`DataDir::begin`] began: all of it is durable and sealed, and from now on a node may open it.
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

    fn open_locked(
        path: &Path,
        options: &DataDirOptions,
        lock: File,
    ) -> Result<DataDir, StorageError> {
        let database = path.join(DATABASE);
        let marker = read_marker(path)?;
        if let Some(part) = marker.and_then(|_| DiskEngine::missing(&database)) {
            return Err(StorageError::refused(format!(
                "{} says that a database was made, but {} is missing; restore it, or replace \
                 this node under a new id",
                path.join(MARKER_FILE).display(),
                database.join(part).display()
            )));
        }
        let engine = Arc::new(open_database(path, options, marker)?);
        let created = marker.is_none();
        let marker = marker.map_or_else(|| initialise(path, &engine), Ok)?;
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
    /// if any of it is missing. Closing does this too; a node that may be killed should do it
    /// every few seconds. Costs two or three syncs.
    pub fn seal(&self) -> Result<(), StorageError> {
        let mut seals = self.seals.lock();
        let next = Marker { storage_id: self.storage_id, seals: *seals + 1 };
        let meta_value = frame(SEAL_KEY, &next.seals.to_be_bytes())?;
        self.engine.stamp(SEAL_KEY, &meta_value)?;
        self.engine.flush()?;
        if self.find_lost_file().is_some() {
            return Err(lost_error("seal the store"));
        }
        write_marker(&self.path, next)?;
        *seals = next.seals;
        Ok(())
    }

    /// A number drawn when the store was made; the same for ever.
    #[must_use]
    pub fn storage_id(&self) -> u128 {
        self.storage_id
    }

    /// Whether this open made the store.
    #[must_use]
    pub fn created(&self) -> bool {
        self.created
    }

    #[must_use]
    pub fn engine(&self) -> Arc<dyn Engine> {
        Arc::clone(&self.engine) as Arc<dyn Engine>
    }

    #[must_use]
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

/// The paths of a data directory's parts, for the checker.
pub(crate) fn database_path(path: &Path) -> PathBuf {
    path.join(DATABASE)
}

pub(crate) fn snapshots_path(path: &Path) -> PathBuf {
    path.join(SNAPSHOTS)
}

/// Opens the database, and checks it against its marker. A spare one is removed only after that, unless it fills the disk.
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

/// Removes the database that a rewrite has left beside the real one. The rename that exchanged them must be durable first.
pub(crate) fn remove_spare(path: &Path) -> Result<(), StorageError> {
    let spare = path.join(SPARE_DATABASE);
    if spare.exists() {
        sync_directory(path)?;
        remove_directory(&spare)?;
        sync_directory(path)?;
    }
    Ok(())
}

/// Makes a new database fit an existing marker.
pub(crate) fn stamp(engine: &DiskEngine, marker: Marker) -> Result<(), StorageError> {
    engine.stamp(ID_KEY, &frame(ID_KEY, &marker.storage_id.to_be_bytes())?)?;
    engine.stamp(SEAL_KEY, &frame(SEAL_KEY, &marker.seals.to_be_bytes())?)
}

/// Whether the directory was to be filled, and that did not come to its end.
pub(crate) fn is_unfinished(path: &Path) -> bool {
    // A file that cannot be looked at is there.
    path.join(UNFINISHED_FILE).try_exists().unwrap_or(true)
}

/// A file system of its own begins with a `lost+found`.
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
pub(crate) fn lock(path: &Path) -> Result<File, StorageError> {
    let lock_path = path.join(LOCK_FILE);
    let file = File::options()
        .create(true)
        .truncate(false)
        .write(true)
        .open(&lock_path)
        .map_err(|error| StorageError::file("open", &lock_path, error))?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => {
            Err(StorageError::Locked { path: Arc::from(path.display().to_string()) })
        }
        Err(TryLockError::Error(error)) => Err(StorageError::file("lock", &lock_path, error)),
    }
}

/// Whether the database is the one that the marker speaks of, and whole up to the last seal.
///
/// # Errors
/// `Refused` when it is not; `Corruption`, `Io`.
pub(crate) fn check_belongs(engine: &DiskEngine, marker: Marker) -> Result<(), StorageError> {
    let ids = stored_numbers::<16>(engine, ID_KEY)?;
    let seals = stored_numbers::<8>(engine, SEAL_KEY)?;
    for (id, seals) in ids.into_iter().zip(seals) {
        check_part(id.map(u128::from_be_bytes), seals.map_or(0, u64::from_be_bytes), marker)?;
    }
    Ok(())
}

/// The same for one of the database's parts.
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

/// A stamped number, as the journal and the state have it.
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

/// Reads the marker file. Returns `None` if there is none.
pub(crate) fn read_marker(path: &Path) -> Result<Option<Marker>, StorageError> {
    let marker = path.join(MARKER_FILE);
    let bytes = match fs::read(&marker) {
        Ok(bytes) => bytes,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(StorageError::file("read", &marker, error)),
    };
    let text = std::str::from_utf8(&bytes).ok();
    if let Some(other) = text.and_then(stored_format).filter(|it| *it != FORMAT) {
        return Err(StorageError::refused(format!(
            "{} was written by a build that stores by format {other}, and this build does so by format {FORMAT}: use a build \
             of format {other}, or begin with an empty directory",
            path.display()
        )));
    }
    match text.and_then(parse_marker) {
        Some(marker) => Ok(Some(marker)),
        None => Err(StorageError::corruption(format!("{} is malformed", marker.display()))),
    }
}

/// The number in the marker's title. The title of every format begins alike.
fn stored_format(text: &str) -> Option<u32> {
    let title = text.lines().next()?;
    title.strip_prefix(MARKER_TITLE)?.parse().ok()
}

fn parse_marker(text: &str) -> Option<Marker> {
    let mut lines = text.lines().skip(1);
    let storage_id = u128::from_str_radix(lines.next()?, 16).ok()?;
    let seals = lines.next()?.strip_prefix("sealed ")?.parse().ok()?;
    let marker = Marker { storage_id, seals };
    // Title and checksum are right if writing the same fields gives the same text.
    (text == marker_text(marker)).then_some(marker)
}

/// The marker: a title, the id, the count of seals, and a checksum of these, each on a line.
fn marker_text(marker: Marker) -> String {
    let Marker { storage_id, seals } = marker;
    let body = format!("{MARKER_TITLE}{FORMAT}\n{storage_id:032x}\nsealed {seals}\n");
    let sum = crc32c::crc32c(body.as_bytes());
    format!("{body}{sum:08x}\n")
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
    let marker = Marker { storage_id, seals: 0 };
    write_marker(path, marker)?;
    Ok(marker)
}

fn write_marker(path: &Path, marker: Marker) -> Result<(), StorageError> {
    let temp = path.join(format!("{MARKER_FILE}.aside"));
    let failed = |error| StorageError::file("write", &temp, error);
    let mut file = File::create(&temp).map_err(failed)?;
    file.write_all(marker_text(marker).as_bytes()).map_err(failed)?;
    file.sync_all().map_err(failed)?;
    fs::rename(&temp, path.join(MARKER_FILE)).map_err(failed)?;
    sync_directory(path)
}

/// Syncs everything in `directory` and below, since sled never syncs its `conf`, nor the names of its files.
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

/// Creates the directory with access for its owner only, because its contents give access to every account.
fn make_directory(path: &Path) -> Result<(), StorageError> {
    DirBuilder::new()
        .recursive(true)
        .mode(0o700)
        .create(path)
        .map_err(|error| StorageError::file("create", path, error))?;
    match path.parent() {
        Some(parent) if !parent.as_os_str().is_empty() => sync_directory(parent),
        _ => Ok(()),
    }
}
