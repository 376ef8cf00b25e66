//! The sled 0.34 adapter for [`Engine`], and the only file that names sled.
//!
//! Each setting here avoids a measured problem:
//!
//! - the sync that sled lacks is supplied by `sync_repair.rs` and proved at open;
//! - a leftover `snap.*.generating` (the process was killed while sled wrote it) makes every
//!   later open fail, though nothing needs the file: it is removed first;
//! - values are bounded by [`Value`], so that no page grows into a blob file;
//! - sled's own batches cost syncs and stop readers: none is used;
//! - sled's own thread, which would sync even an idle store, is off: removals reclaim space instead;
//! - flushes go one at a time, blocking; many at once deadlock inside sled;
//! - the first failed write or flush is latched: after it nobody knows what the disk holds;
//! - sled panics if a sync fails while it is dropped: that panic is caught.
//!
//! Not here: what the keys mean, and whether an empty database is a fresh one (`data_dir.rs`).

#![expect(clippy::disallowed_types, reason = "this is the adapter")]

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use parking_lot::{Mutex, RwLock};

use crate::engine::check_key;
use crate::panics::{CatchOnDrop, catching};
use crate::presence::{Inode, is_gone};
use crate::{Engine, EngineStats, KeyValue, Order, StorageError, Tree, Value, sync_repair};

/// How often the probe is written after each removal, to reclaim space. With more, the file gets
/// hardly smaller.
const PROBES_PER_REMOVAL: usize = 2;
/// How long an open waits for sled's file lock, trying again after each [`LOCK_PAUSE`].
const LOCK_PATIENCE: Duration = Duration::from_secs(5);
const LOCK_PAUSE: Duration = Duration::from_millis(5);
/// The file in which sled keeps all data.
const DATA_FILE: &str = "db";
const PROBE_KEY: &[u8] = b"storage.probe";

/// The open sled handles. Dropping the last of them closes the database.
struct Handles {
    db: sled::Db,
    trees: [sled::Tree; 3],
}

pub(crate) struct SledEngine {
    handles: CatchOnDrop<Handles>,
    data_inode: Inode,
    data_path: PathBuf,
    one_write: Mutex<()>,
    one_flush: Mutex<()>,
    failure: RwLock<Option<StorageError>>,
    flushes: AtomicU64,
    writes: AtomicU64,
}

impl SledEngine {
    /// Opens or creates the database in `path` and proves that a flush reaches the disk.
    ///
    /// # Errors
    /// `Refused` when flushes do not reach `sync_repair.rs`; `Io` or `Corruption` from sled.
    pub(crate) fn open(path: &Path, cache_bytes: u64) -> Result<SledEngine, StorageError> {
        remove_generating(path)?;
        let db = open_database(path, cache_bytes, std::thread::sleep)?;
        let open = |name: &str| {
            db.open_tree(name).map_err(|error| failed(&format!("open the tree {name}"), error))
        };
        let trees = [open(Tree::Log.name())?, open(Tree::Meta.name())?, open(Tree::State.name())?];

        let data_path = path.join(DATA_FILE);
        let data_inode = fs::metadata(&data_path)
            .map(Inode::from)
            .map_err(|error| StorageError::file("open", &data_path, error))?;

        let engine = SledEngine {
            handles: CatchOnDrop::new(Handles { db, trees }),
            data_inode,
            data_path,
            one_write: Mutex::new(()),
            one_flush: Mutex::new(()),
            failure: RwLock::new(None),
            flushes: AtomicU64::new(0),
            writes: AtomicU64::new(0),
        };
        engine.prove_sync()?;
        Ok(engine)
    }

    pub(crate) fn exists(path: &Path) -> bool {
        path.join(DATA_FILE).is_file()
    }

    /// Returns the path of sled's data file, if the open file is no longer there.
    pub(crate) fn find_lost_file(&self) -> Option<PathBuf> {
        is_gone(self.data_inode, &self.data_path).then(|| self.data_path.clone())
    }

    /// Writes a probe and flushes it, and checks that this has raised the count of real syncs.
    fn prove_sync(&self) -> Result<(), StorageError> {
        let before = sync_repair::syncs();
        self.write_probe()?;
        self.flush()?;

        if sync_repair::NEEDED && sync_repair::syncs() == before {
            return Err(StorageError::refused(
                "a flush did not reach the disk: this build is linked against the C library's \
                 sync_file_range instead of the repaired one, so a power cut would lose \
                 acknowledged writes",
            ));
        }
        Ok(())
    }

    /// Makes the smallest possible write.
    fn write_probe(&self) -> Result<(), StorageError> {
        // The value differs each time, else sled might find nothing to write.
        let previous = self.get(Tree::Meta, PROBE_KEY)?.unwrap_or_default();
        let turn = previous.first().map_or(0, |byte| byte.wrapping_add(1));
        self.insert(Tree::Meta, PROBE_KEY, Value::try_from(vec![turn])?)
    }

    /// Has sled empty the segments of its file that are mostly garbage, so that it can reuse them.
    ///
    /// sled has no call for that. But it consolidates a page after ten writes to it, and each time
    /// also moves one live page out of such a segment.
    fn reclaim_space(&self) -> Result<(), StorageError> {
        for _ in 0..PROBES_PER_REMOVAL {
            self.write_probe()?;
        }
        Ok(())
    }

    /// Sets `key`, or removes it if `value` is `None`.
    fn set(&self, tree: Tree, key: &[u8], value: Option<Value>) -> Result<(), StorageError> {
        check_key(key)?;
        let _write_guard = self.one_write.lock();
        self.healthy()?;

        self.writes.fetch_add(1, Ordering::Relaxed);
        let written = guarded(|| match value {
            Some(value) => self.tree(tree).insert(key, value.into_bytes()).map(drop),
            None => self.tree(tree).remove(key).map(drop),
        });
        written.map_err(|error| self.latch(&format!("write to {}", tree.name()), error))
    }

    fn tree(&self, tree: Tree) -> &sled::Tree {
        &self.handles.trees[tree.number()]
    }

    /// Returns the latched failure, if there is one.
    fn healthy(&self) -> Result<(), StorageError> {
        match self.failure.read().as_ref() {
            None => Ok(()),
            Some(failure) => Err(failure.clone()),
        }
    }

    /// Latches the first failure of a write or flush.
    fn latch(&self, action: &str, error: sled::Error) -> StorageError {
        let error = failed(action, error);
        let mut failure = self.failure.write();
        if failure.is_none() {
            *failure = Some(error.poison());
        }
        error
    }
}

impl Engine for SledEngine {
    fn get(&self, tree: Tree, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
        self.healthy()?;
        let found =
            guarded(|| self.tree(tree).get(key)).map_err(|error| read_failed(tree, key, error))?;
        Ok(found.map(|value| value.to_vec()))
    }

    fn scan(
        &self,
        tree: Tree,
        from: &[u8],
        to: &[u8],
        order: Order,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        self.healthy()?;
        if !to.is_empty() && from >= to {
            return Ok(Vec::new());
        }

        let range = if to.is_empty() {
            self.tree(tree).range(from..)
        } else {
            self.tree(tree).range(from..to)
        };

        let copy = |item: sled::Result<(sled::IVec, sled::IVec)>| {
            item.map(|(key, value)| (key.to_vec(), value.to_vec()))
        };
        let found = guarded(|| match order {
            Order::Ascending => range.take(limit).map(copy).collect(),
            Order::Descending => range.rev().take(limit).map(copy).collect(),
        });
        found.map_err(|error| read_failed(tree, from, error))
    }

    fn insert(&self, tree: Tree, key: &[u8], value: Value) -> Result<(), StorageError> {
        self.set(tree, key, Some(value))
    }

    fn remove(&self, tree: Tree, key: &[u8]) -> Result<(), StorageError> {
        self.set(tree, key, None)?;
        self.reclaim_space()
    }

    fn flush(&self) -> Result<(), StorageError> {
        let _flush_guard = self.one_flush.lock();
        self.healthy()?;
        match self.handles.db.flush() {
            Ok(_bytes) => {
                self.flushes.fetch_add(1, Ordering::Relaxed);
                Ok(())
            }
            Err(error) => Err(self.latch("flush the database", error)),
        }
    }

    fn is_failed(&self) -> bool {
        self.failure.read().is_some()
    }

    fn stats(&self) -> EngineStats {
        EngineStats {
            flushes: self.flushes.load(Ordering::Relaxed),
            syncs: sync_repair::syncs(),
            writes: self.writes.load(Ordering::Relaxed),
            bytes_on_disk: self.handles.db.size_on_disk().unwrap_or(0),
        }
    }
}

/// Opens sled. An instance of this process that was just dropped may hold its file for a moment
/// longer, since sled frees memory with a delay; other processes were excluded before.
fn open_database(
    path: &Path,
    cache_bytes: u64,
    sleep: fn(Duration),
) -> Result<sled::Db, StorageError> {
    let config = sled::Config::new()
        .path(path)
        .cache_capacity(cache_bytes)
        .flush_every_ms(None)
        .mode(sled::Mode::LowSpace);

    let deadline = Instant::now() + LOCK_PATIENCE;
    loop {
        // On some damaged files sled panics instead of answering.
        let opened = catching(|| config.open()).map_err(|panic| {
            let place = path.display();
            StorageError::corruption(format!("the database in {place} cannot be read: {panic}"))
        })?;

        match opened {
            Ok(db) => return Ok(db),
            Err(sled::Error::Io(error))
                if error.to_string().contains("could not acquire lock")
                    && Instant::now() < deadline =>
            {
                sleep(LOCK_PAUSE);
            }
            Err(error) => {
                return Err(failed(&format!("open the database in {}", path.display()), error));
            }
        }
    }
}

/// Removes what a kill during sled's own checkpoint left behind.
fn remove_generating(path: &Path) -> Result<(), StorageError> {
    let entries = match fs::read_dir(path) {
        Ok(entries) => entries,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(()),
        Err(error) => return Err(StorageError::file("list", path, error)),
    };

    for entry in entries {
        let entry = entry.map_err(|error| StorageError::file("list", path, error))?;
        let name = entry.file_name();
        let name = name.to_string_lossy();
        if name.starts_with("snap.") && name.ends_with(".generating") {
            tracing::warn!(file = %name, "removing a half-written checkpoint of the database");
            fs::remove_file(entry.path())
                .map_err(|error| StorageError::file("remove", &entry.path(), error))?;
        }
    }
    Ok(())
}

/// Runs a call that may read a page, and turns its panic into an error. sled asserts that pages fit
/// together, which those of a damaged file may not.
fn guarded<T>(call: impl FnOnce() -> sled::Result<T>) -> sled::Result<T> {
    catching(call).unwrap_or_else(|panic| Err(sled::Error::Io(std::io::Error::other(panic))))
}

fn read_failed(tree: Tree, key: &[u8], error: sled::Error) -> StorageError {
    failed(&format!("read {} at key {}", tree.name(), crate::util::hex(key)), error)
}

/// Converts sled's error in `action`.
fn failed(action: &str, error: sled::Error) -> StorageError {
    match error {
        sled::Error::Io(source) => StorageError::io(action, source),
        sled::Error::Corruption { at, .. } => {
            let place = at.map_or_default(|at| format!(", at {at:?} of the file"));
            StorageError::corruption(format!("could not {action}{place}"))
        }
        other => StorageError::Io {
            action: Arc::from(action),
            source: Arc::new(std::io::Error::other(other.to_string())),
        },
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    fn value(byte: u8) -> Value {
        Value::try_from(vec![byte; 30]).expect("a short value")
    }

    fn open(path: &Path) -> SledEngine {
        SledEngine::open(path, 1024 * 1024).expect("the database opens")
    }

    #[test]
    fn only_half_written_checkpoints_are_removed() {
        let root = tempfile::tempdir().expect("a temporary directory");
        let names = ["conf", "other.generating", "snap.1", "snap.2.generating"];
        for name in names {
            fs::write(root.path().join(name), b"").expect("it is written");
        }
        remove_generating(root.path()).expect("they are looked through");
        let is_left = |name: &&str| root.path().join(name).exists();
        let left: Vec<&str> = names.into_iter().filter(is_left).collect();
        assert_eq!(left, names[..3]);
    }

    /// sled does not read data before its last checkpoint when it opens, so damage there is found
    /// later.
    #[test]
    fn reading_a_corrupt_page_returns_an_error() {
        use std::os::unix::fs::FileExt as _;
        let root = tempfile::tempdir().expect("a temporary directory");
        let engine = open(root.path());
        for key in 0..=255 {
            engine.insert(Tree::State, &[key], value(key)).expect("an insert succeeds");
        }
        engine.flush().expect("a flush succeeds");
        drop(engine);
        let engine = open(root.path());
        let file = fs::File::options().write(true).open(root.path().join("db"));
        let file = file.expect("the file is there");
        let bytes = file.metadata().expect("it has a length").len().min(1 << 20);
        for noise in 0..=255 {
            let noise = vec![noise; usize::try_from(bytes).expect("it is short")];
            file.write_all_at(&noise, 0).expect("it is written");
            assert!(engine.get(Tree::State, &[100]).is_err());
            assert!(engine.scan(Tree::State, &[100], &[], Order::Ascending, 9).is_err());
        }
        assert!(engine.insert(Tree::State, &[100], value(1)).is_err());
    }

    #[test]
    fn database_panic_is_returned_as_an_error() {
        let error = guarded::<()>(|| panic!("a broken tree")).expect_err("it is caught");
        assert!(failed("read", error).to_string().contains("a broken tree"));
    }

    /// Only a lock that is held a moment longer is waited for.
    #[test]
    fn open_failure_is_reported_at_once() {
        let root = tempfile::tempdir().expect("a temporary directory");
        fs::create_dir(root.path().join("db")).expect("a directory where the file should be");
        let opened = open_database(root.path(), 1024 * 1024, |_| panic!("it waits"));
        assert_matches!(opened, Err(StorageError::Io { .. }));
    }
}
