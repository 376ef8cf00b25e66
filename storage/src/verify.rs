//! Checks a stopped node's directory and changes nothing in it.
//!
//! Opening sled repairs, cuts off and rewrites files. So the check works on a copy of the
//! database beside it (`DIR/verify.aside`, removed afterwards), and needs as much free space as
//! the database takes. The directory is locked meanwhile: a running node is refused.
//!
//! The check covers the marker against the database, every log record's checksum and continuity,
//! every entry of the state against its digest, every snapshot file, that the log reaches as far as
//! the state, unless that was installed as a snapshot, and that it begins no later than where the
//! state ends.
//!
//! The check cannot detect the complete loss of log records written after the last seal. A node
//! that stops cleanly seals last of all, but nothing on disk shows whether a node was killed, so
//! the report always says how far its guarantee reaches.
//!
//! Sled may panic on damaged files. Such a panic is damage, too, and is reported as such.

use std::fmt;
use std::fs;
use std::mem::DropGuard;
use std::path::Path;
use std::sync::Arc;

use crate::data_dir::{check_belongs, database_path, is_unfinished, lock, snapshots_path};
use crate::disk_engine::DiskEngine;
use crate::journal::SEGMENT_BYTES;
use crate::log::inspect;
use crate::marker::{Marker, read_marker};
use crate::panics::catching;
use crate::snapshot::{self, SnapshotSummary};
use crate::snapshot_files::{DirSnapshots, SnapshotFiles};
use crate::util::remove_directory;
use crate::{Digest, StorageError, state};

pub(crate) const TEMP_NAME: &str = "verify.aside";
const CACHE_BYTES: u64 = 64 * 1024 * 1024;

/// The findings of the check of a data directory.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct VerifyReport {
    pub storage_id: Option<u128>,
    /// How often the store was sealed. Only what came before the last seal is sure to be noticed
    /// when it is missing.
    pub seals: Option<u64>,
    /// The indexes of the log's first and last record.
    pub log: Option<(u64, u64)>,
    pub purged_index: Option<u64>,
    pub applied_index: u64,
    pub entries: u64,
    /// The state's recomputed digest.
    pub digest: Digest,
    /// Each sound snapshot file, with its name.
    pub snapshots: Vec<(String, SnapshotSummary)>,
    /// A description of each damage. The directory is sound if there is none.
    pub damages: Vec<String>,
}

impl VerifyReport {
    pub fn is_sound(&self) -> bool {
        self.damages.is_empty()
    }
}

impl fmt::Display for VerifyReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(id) = self.storage_id {
            // People share this report, and the whole id proves descent from the cluster.
            writeln!(f, "storage   {:08x}", id >> 96)?;
        }
        if let Some(seals) = self.seals {
            writeln!(
                f,
                "sealed    {seals} times; if the node was killed and not stopped, the loss of what \
                 it wrote after the last seal cannot be noticed here"
            )?;
        }

        match self.log {
            Some((first, last)) => writeln!(f, "log       records {first} to {last}")?,
            None => writeln!(f, "log       no records")?,
        }
        if let Some(index) = self.purged_index {
            writeln!(f, "purged    up to {index}")?;
        }

        writeln!(f, "state     {} entries at index {}", self.entries, self.applied_index)?;
        writeln!(f, "digest    {}", self.digest)?;
        for (name, summary) in &self.snapshots {
            let index = summary.header.applied.index;
            writeln!(f, "snapshot  {name}: {} entries at index {index}", summary.entries)?;
        }

        for damage in &self.damages {
            writeln!(f, "DAMAGED   {damage}")?;
        }
        write!(f, "{}", if self.is_sound() { "sound" } else { "damaged" })
    }
}

/// Checks the data directory `path` of a stopped node. Damage is reported, not returned as an
/// error.
///
/// # Errors
/// `Locked` while a node runs on it; `Refused` when it is no data directory; `Io` when the copy
/// cannot be made.
pub fn verify(path: &Path) -> Result<VerifyReport, StorageError> {
    verify_with(path, &mut |_, _| {})
}

/// Like [`verify`], and passes each entry of the state to `visit` in key order, for a caller that
/// can interpret them. If the state is damaged, `visit` may see only some entries, or none.
pub fn verify_with(
    path: &Path,
    visit: &mut dyn FnMut(&[u8], &[u8]),
) -> Result<VerifyReport, StorageError> {
    let database = database_path(path);
    if !path.is_dir()
        || (!database.exists() && read_marker(path).is_ok_and(|marker| marker.is_none()))
    {
        return Err(StorageError::refused(format!("{} is no data directory", path.display())));
    }
    let _lock = lock(path)?;

    let mut report = VerifyReport::default();
    if is_unfinished(path) {
        report.damages.push("it was to be filled, and that was broken off".to_owned());
    }

    let marker = match read_marker(path) {
        Ok(marker) => {
            report.seals = marker.map(|marker| marker.seals);
            marker
        }
        Err(error) => {
            report.damages.push(error.to_string());
            None
        }
    };

    // Opening the database changes it, so the check works on a copy.
    if let Some(part) = DiskEngine::missing(&database) {
        report.damages.push(format!("{} is missing", database.join(part).display()));
    } else {
        // The copy is removed however the check ends, because it may be what has filled the disk.
        let copy = DropGuard::new(path.join(TEMP_NAME), |copy| {
            if let Err(error) = remove_directory(&copy) {
                tracing::warn!(%error, "a copy was left behind");
            }
        });
        remove_directory(&copy)?;
        copy_directory(&database, &copy)?;
        check_database(&copy, marker, &mut report, visit);
    }

    check_snapshots(&snapshots_path(path), &mut report)?;
    check_reach(&mut report);
    Ok(report)
}

/// Opens, checks and closes the `copy` of the database, and reports each error or panic as damage.
fn check_database(
    copy: &Path,
    marker: Option<Marker>,
    report: &mut VerifyReport,
    visit: &mut dyn FnMut(&[u8], &[u8]),
) {
    let engine = match catching(|| DiskEngine::open(copy, CACHE_BYTES, SEGMENT_BYTES)) {
        Ok(Ok(engine)) => Arc::new(engine),
        Ok(Err(error)) => {
            report.damages.push(format!("the database does not open: {error}"));
            return;
        }
        Err(panic) => {
            report.damages.push(format!("the database does not open: {panic}"));
            return;
        }
    };

    if let Err(panic) = catching(|| check_contents(&engine, marker, report, visit)) {
        report.damages.push(format!("the database cannot be read: {panic}"));
    }

    // Closing writes to the copy, and may trip over the same damage.
    if let Err(panic) = catching(|| drop(engine)) {
        report.damages.push(format!("the database does not close: {panic}"));
    }
}

/// Checks an open database: that it belongs to its marker, its log, and its state.
pub(crate) fn check_contents(
    engine: &Arc<DiskEngine>,
    marker: Option<Marker>,
    report: &mut VerifyReport,
    visit: &mut dyn FnMut(&[u8], &[u8]),
) {
    match marker {
        Some(marker) => match check_belongs(engine, marker) {
            Ok(()) => report.storage_id = Some(marker.storage_id),
            Err(error) => report.damages.push(error.to_string()),
        },
        None => report.damages.push("there is no readable marker".to_owned()),
    }

    check_log(engine, report);
    check_state(engine, report, visit);
}

/// Checks that the log and the state fit together. If there is other damage, their indexes prove
/// nothing, and this is skipped.
fn check_reach(report: &mut VerifyReport) {
    let applied = report.applied_index;

    // The log is purged only as far as the state has come.
    if report.is_sound() {
        report.damages.extend(state::gap(applied, report.purged_index));
    }

    // The log is durable before the state is. Only an installed snapshot may be ahead of it, until
    // the log is purged.
    let last = report.log.map(|(_, last)| last).max(report.purged_index);
    let installed = |(_, summary): &(_, SnapshotSummary)| summary.header.applied.index == applied;
    if report.is_sound()
        && applied > 0
        && last < Some(applied)
        && !report.snapshots.iter().any(installed)
    {
        report.damages.push(format!(
            "the state contains entry {applied}, but the log ends at {}",
            last.map_or_else(|| "nothing".to_owned(), |last| last.to_string())
        ));
    }
}

fn check_log(engine: &DiskEngine, report: &mut VerifyReport) {
    match inspect(engine) {
        Ok(summary) => {
            report.log = summary.first_index.zip(summary.last_index);
            report.purged_index = summary.purged_index;
        }
        Err(error) => report.damages.push(format!("log: {error}")),
    }
}

fn check_state(
    engine: &Arc<DiskEngine>,
    report: &mut VerifyReport,
    visit: &mut dyn FnMut(&[u8], &[u8]),
) {
    match state::recompute(&(Arc::clone(engine) as _), visit) {
        Ok(found) => {
            report.applied_index = found.applied.index;
            report.entries = found.entries;
            report.digest = found.computed;
            if found.computed != found.stored {
                report.damages.push(format!(
                    "state: its entries have the digest {}, but {} was kept with them",
                    found.computed, found.stored
                ));
            }
        }
        Err(error) => report.damages.push(format!("state: {error}")),
    }
}

fn check_snapshots(directory: &Path, report: &mut VerifyReport) -> Result<(), StorageError> {
    if !directory.is_dir() {
        return Ok(());
    }

    let files = DirSnapshots::existing(directory);
    for name in files.list()? {
        match files.open(&name).and_then(|reader| snapshot::check(reader.as_ref())) {
            Ok(summary) => report.snapshots.push((name, summary)),
            Err(error) => report.damages.push(format!("snapshot {name}: {error}")),
        }
    }
    Ok(())
}

fn copy_directory(from: &Path, to: &Path) -> Result<(), StorageError> {
    let failed = |error| StorageError::file("copy", from, error);
    fs::create_dir(to).map_err(failed)?;

    for entry in fs::read_dir(from).map_err(failed)? {
        let entry = entry.map_err(failed)?;
        let target = to.join(entry.file_name());
        if entry.file_type().map_err(failed)?.is_dir() {
            copy_directory(&entry.path(), &target)?;
        } else {
            fs::copy(entry.path(), target).map_err(failed)?;
        }
    }
    Ok(())
}
