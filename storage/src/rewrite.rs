//! Offline compaction: rewrites a stopped node's store into new files that hold nothing deleted.
//!
//! The new database is built beside the old one, with the same storage id and count of seals, so
//! the marker fits both. It is reopened and checked, and then one atomic rename exchanges the two.
//! After a crash at any moment `db` is one of them, whole, and the next open removes the other.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::sync::{Arc, mpsc};

use rustix::fs::{CWD, RenameFlags, renameat_with};

use crate::data_dir::{
    SPARE_DATABASE, database_path, is_unfinished, lock, open_database, remove_spare,
    snapshots_path, stamp, sync_directories,
};
use crate::disk_engine::DiskEngine;
use crate::journal::SEGMENT_BYTES;
use crate::marker::{Marker, read_marker};
use crate::panics::catching;
use crate::snapshot_files::DirSnapshots;
use crate::util::{remove_directory, sync_directory};
use crate::{
    DataDirOptions, Done, Log, LogOptions, LogWriter, SnapshotFiles, State, StateOptions,
    StorageError, VerifyReport, log, verify,
};

const CACHE_BYTES: u64 = 32 << 20;
/// The number of bytes that are copied at a time.
const PAGE_BYTES: usize = 1 << 20;

/// The choices of a rewrite that depend on the meaning of the caller's bytes.
#[derive(Debug, Clone)]
pub struct RewritePlan {
    /// The purge mark for the state's applied index; `None` if nothing has been applied.
    pub purge_mark: Option<Vec<u8>>,
    /// See [`State::enable_compression`].
    pub compresses: bool,
}

/// Rewrites the data directory `path`, and removes its snapshot files. The state, the metadata and
/// the log records after the applied index stay. Returns the report on the new store.
///
/// # Errors
/// `Locked` while a node runs on it; `Refused` if it is no data directory or belongs to another
/// user; `Corruption`; `Io`, for example on a full disk; or the error of `plan`. No error loses
/// data.
pub fn rewrite<E: From<StorageError>>(
    path: &Path,
    plan: impl FnOnce(&Log, &State) -> Result<RewritePlan, E>,
) -> Result<VerifyReport, E> {
    let database = database_path(path);
    let incomplete =
        || StorageError::refused(format!("{} holds no complete store", path.display()));

    check_owner(&database)?;
    if is_unfinished(path) || DiskEngine::missing(&database).is_some() {
        return Err(incomplete().into());
    }

    let _lock = lock(path)?;
    let marker = read_marker(path)?.ok_or_else(incomplete)?;
    check_movable(path, &database)?;
    remove_directory(&path.join(verify::TEMP_NAME))?;

    // sled may panic on damaged files.
    let opened = catching(|| open_database(path, &DataDirOptions::default(), Some(marker)));
    let old = Arc::new(opened.map_err(StorageError::corruption)??);
    let snapshots = DirSnapshots::open(&snapshots_path(path))?;

    // The spare database is removed in any case. It is the old one after a success, and the
    // unfinished new one otherwise.
    let replaced = catching(|| replace_database(path, marker, &old, &snapshots, plan))
        .map_err(StorageError::corruption);
    let removed = remove_spare(path);
    let report = replaced??;
    removed?;

    for name in snapshots.list()? {
        snapshots.remove(&name)?;
    }
    Ok(report)
}

/// Copies the database `old` into a new one beside it, checks the copy, and exchanges the two.
fn replace_database<E: From<StorageError>>(
    path: &Path,
    marker: Marker,
    old: &Arc<DiskEngine>,
    snapshots: &DirSnapshots,
    plan: impl FnOnce(&Log, &State) -> Result<RewritePlan, E>,
) -> Result<VerifyReport, E> {
    // The writers do not run. They are kept because dropping one stops its log or state.
    let (log, _log_writer) = Log::open(old.clone(), LogOptions::default())?;
    let (state, _state_writer) = State::open(old.clone(), &log, StateOptions::default())?;

    // Only a snapshot that is being installed may be ahead of the log. The purge would hide any
    // other cause.
    let last = log.last().map(|record| record.index).max(log.purged_index());
    if last.unwrap_or(0) < state.applied().index && snapshots.list()?.is_empty() {
        return Err(StorageError::corruption("the log ends before the state").into());
    }
    let plan = plan(&log, &state)?;

    let spare = path.join(SPARE_DATABASE);
    let new = open(&spare)?;
    stamp(&new, marker)?;
    log::copy_meta(old.as_ref(), new.as_ref())?;
    copy(&log, &state, plan, new, snapshots)?;
    let report = check(&spare, marker)?;

    // The new files must be durable before the exchange makes them the real ones.
    sync_directories(&spare)?;
    sync_directory(path)?;
    let database = database_path(path);
    renameat_with(CWD, &spare, CWD, &database, RenameFlags::EXCHANGE)
        .map_err(|error| StorageError::file("atomically replace", &database, error.into()))?;
    Ok(report)
}

/// Refuses to run as another user than the database's owner, such as root: the node could not write
/// to the new files.
fn check_owner(database: &Path) -> Result<(), StorageError> {
    let metadata =
        fs::metadata(database).map_err(|error| StorageError::file("open", database, error))?;
    if metadata.uid() == rustix::process::geteuid().as_raw() {
        return Ok(());
    }

    Err(StorageError::refused(format!(
        "{} belongs to the user with id {}: run this as that user",
        database.display(),
        metadata.uid()
    )))
}

/// Refuses a database with a link or a mount point in it. The exchange would leave the old data
/// behind a link, and a mount would later cover the new files.
fn check_movable(path: &Path, part: &Path) -> Result<(), StorageError> {
    let failed = |error| StorageError::file("inspect", part, error);
    let metadata = fs::symlink_metadata(part).map_err(failed)?;
    if metadata.is_file() {
        return Ok(());
    }

    if metadata.is_symlink()
        || metadata.dev() != fs::metadata(path).map_err(failed)?.dev()
        || is_mount_point(part)
    {
        return Err(StorageError::refused(format!(
            "{} is a link or a mount point, and cannot be replaced",
            part.display()
        )));
    }

    let mut entries = fs::read_dir(part).map_err(failed)?;
    entries.try_for_each(|entry| check_movable(path, &entry.map_err(failed)?.path()))
}

/// Returns whether `path` is a mount point. Unlike a comparison of devices, this also finds a bind
/// mount within one file system.
#[cfg(target_os = "linux")]
fn is_mount_point(path: &Path) -> bool {
    use rustix::fs::{AtFlags, StatxAttributes, StatxFlags, statx};
    statx(CWD, path, AtFlags::empty(), StatxFlags::empty())
        .is_ok_and(|status| status.stx_attributes.contains(StatxAttributes::MOUNT_ROOT))
}

#[cfg(not(target_os = "linux"))]
fn is_mount_point(_: &Path) -> bool {
    false
}

fn open(database: &Path) -> Result<Arc<DiskEngine>, StorageError> {
    DiskEngine::open(database, CACHE_BYTES, SEGMENT_BYTES).map(Arc::new)
}

/// Copies the state and the records that it lacks. `disk` stops the copy before it fills a disk
/// that others may be using.
fn copy(
    log: &Log,
    state: &State,
    plan: RewritePlan,
    into: Arc<DiskEngine>,
    disk: &DirSnapshots,
) -> Result<(), StorageError> {
    let (new_log, mut writer) = Log::open(into.clone(), LogOptions::default())?;
    let (new_state, _state_writer) = State::open(into, &new_log, StateOptions::default())?;
    if plan.compresses {
        new_state.enable_compression();
    }

    // Copy the state, if anything was applied, and begin the new log right after it.
    let mut next = 0;
    if let Some(mark) = plan.purge_mark {
        let mut entries = state.read_snapshot();
        let mut import = new_state.import()?;
        let mut bytes = 0;
        while let Some(page) = entries.next_page(PAGE_BYTES)? {
            bytes += PAGE_BYTES as u64;
            disk.check_room(bytes)?;
            import.put_page(page)?;
        }
        import.finish(state.applied(), state.digest())?;

        let applied = state.applied().index;
        write(&mut writer, |done| new_log.purge_to(applied, mark, done))?;
        next = applied + 1;
    }

    // Copy the records that the state lacks.
    loop {
        let records = log.read(next, u64::MAX, PAGE_BYTES)?;
        let Some(last) = records.last() else {
            return new_state.flush();
        };
        next = last.index + 1;
        write(&mut writer, |done| new_log.append(records, done))?;
    }
}

/// Makes one change of a log durable, by running its writer on this thread.
fn write(writer: &mut LogWriter, change: impl FnOnce(Done)) -> Result<(), StorageError> {
    let (sender, result) = mpsc::channel();
    change(Box::new(move |outcome| drop(sender.send(outcome))));
    while writer.step() {}
    result.try_recv().unwrap_or(Err(StorageError::Closed))
}

/// Reads the whole new database. Opening it also makes sled write its checkpoint, which shortens
/// the node's next start.
fn check(database: &Path, marker: Marker) -> Result<VerifyReport, StorageError> {
    let mut report = VerifyReport::default();
    verify::check_contents(&open(database)?, Some(marker), &mut report, &mut |_, _| {});
    match report.damages.first() {
        Some(damage) => Err(StorageError::corruption(format!("the new files: {damage}"))),
        None => Ok(report),
    }
}
