//! The on-disk engine: the journal for the log and its metadata, sled for the state.
//!
//! The two are used differently. The log is appended, synced before any caller is answered, read
//! from its end and soon purged. The state is large, is read at random, and needs syncing only
//! before the log that can rebuild it is purged. So each has its own files and its own order of
//! writes. [`Engine::flush`] makes both durable, and [`Engine::flush_log`] only the log and the
//! metadata.
//!
//! Both stores hold the storage id and the count of seals, so that each is noticed when it is
//! missing, exchanged or cut off.

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use parking_lot::{Mutex, RwLock};

use crate::engine::check_key;
use crate::journal::Journal;
use crate::presence::from_root;
use crate::sled_engine::SledEngine;
use crate::{Engine, EngineStats, KeyValue, Order, StorageError, Tree, Value, sync_repair};

const STATE: &str = "state";
const JOURNAL: &str = "journal";
/// The metadata keys whose writes are no reason for a seal: the seal's own, and the caller's hints
/// (`log/metadata.rs`).
const UNSEALED_PREFIXES: [&[u8]; 2] = [b"storage.", b"user.hint."];

/// A journal and a sled database under one directory.
pub(crate) struct DiskEngine {
    journal: Journal,
    state: SledEngine,
    /// The number of writes to the state so far.
    state_writes: AtomicU64,
    /// How many of them are durable. Held while the state is flushed, since a caller that finds
    /// nothing left to flush must wait for the flush that is under way.
    state_durable: Mutex<u64>,
    /// Whether anything was written that a seal should cover. The data directory clears it.
    pub(crate) needs_seal: AtomicBool,
    failure: RwLock<Option<StorageError>>,
    flushes: AtomicU64,
    writes: AtomicU64,
}

impl DiskEngine {
    /// Opens or creates both stores in `path`.
    ///
    /// # Errors
    /// `Refused` when flushes do not reach the disk; `Corruption` or `Io`.
    pub(crate) fn open(
        path: &Path,
        cache_bytes: u64,
        segment_bytes: u32,
    ) -> Result<DiskEngine, StorageError> {
        let path = from_root(path);
        Ok(DiskEngine {
            journal: Journal::open_with(&path.join(JOURNAL), segment_bytes)?,
            state: SledEngine::open(&path.join(STATE), cache_bytes)?,
            state_writes: AtomicU64::new(0),
            state_durable: Mutex::new(0),
            // The last process may have been killed before it sealed its writes.
            needs_seal: AtomicBool::new(true),
            failure: RwLock::new(None),
            flushes: AtomicU64::new(0),
            writes: AtomicU64::new(0),
        })
    }

    /// Returns the name of a store that `path` lacks, if it lacks one.
    pub(crate) fn missing(path: &Path) -> Option<&'static str> {
        if !SledEngine::exists(&path.join(STATE)) {
            Some(STATE)
        } else if !Journal::exists(&path.join(JOURNAL)) {
            Some(JOURNAL)
        } else {
            None
        }
    }

    /// Looks for the files of both stores. Returns the first that was ever found gone from its
    /// path.
    pub(crate) fn find_lost_file(&self) -> Option<PathBuf> {
        self.journal.detect_loss();
        if let Some(file) = self.state.find_lost_file() {
            self.journal.lost_file.get_or_init(|| file);
        }
        self.journal.lost_file.get().cloned()
    }

    /// Writes a metadata value about the store itself into both of its parts.
    pub(crate) fn stamp(&self, key: &[u8], meta_value: &Value) -> Result<(), StorageError> {
        self.insert(Tree::Meta, key, meta_value.clone())?;
        self.write_state(Tree::Meta, |state| state.insert(Tree::Meta, key, meta_value.clone()))
    }

    /// Returns the two values that [`DiskEngine::stamp`] wrote: the one in the journal and the one
    /// beside the state.
    pub(crate) fn stamped(&self, key: &[u8]) -> Result<[Option<Vec<u8>>; 2], StorageError> {
        Ok([self.get(Tree::Meta, key)?, self.state.get(Tree::Meta, key)?])
    }

    /// Returns the latched failure, if there is one.
    fn healthy(&self) -> Result<(), StorageError> {
        match self.failure.read().as_ref() {
            None => Ok(()),
            Some(failure) => Err(failure.clone()),
        }
    }

    /// Passes `outcome` on, and latches it if it is the first failure of a write or flush.
    fn latched<T>(&self, outcome: Result<T, StorageError>) -> Result<T, StorageError> {
        // A record that is too long is refused before anything is written.
        if let Err(error) = &outcome
            && !matches!(error, StorageError::TooLarge { .. })
        {
            self.failure.write().get_or_insert_with(|| error.poison());
        }
        outcome
    }

    fn write_journal(
        &self,
        tree: Tree,
        key: &[u8],
        value: Option<Value>,
    ) -> Result<(), StorageError> {
        self.healthy()?;
        check_key(key)?;
        self.writes.fetch_add(1, Ordering::Relaxed);
        let outcome = self.latched(self.journal.write(tree, &[(key.to_vec(), value)]));

        if tree != Tree::Meta || !UNSEALED_PREFIXES.iter().any(|prefix| key.starts_with(prefix)) {
            self.needs_seal.store(true, Ordering::SeqCst);
        }
        outcome
    }

    /// Runs `write` on the state, and counts it for [`Engine::flush`].
    fn write_state(
        &self,
        tree: Tree,
        write: impl FnOnce(&SledEngine) -> Result<(), StorageError>,
    ) -> Result<(), StorageError> {
        self.healthy()?;
        let outcome = self.latched(write(&self.state));

        // Counted only now: a flush that saw the count before the write took effect would take it
        // for durable.
        self.state_writes.fetch_add(1, Ordering::SeqCst);
        if tree == Tree::State {
            self.needs_seal.store(true, Ordering::SeqCst);
        }
        outcome
    }
}

impl Engine for DiskEngine {
    fn get(&self, tree: Tree, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
        self.healthy()?;
        match tree {
            Tree::State => self.state.get(tree, key),
            Tree::Log | Tree::Meta => self.journal.get(tree, key),
        }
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
        match tree {
            Tree::State => self.state.scan(tree, from, to, order, limit),
            Tree::Log | Tree::Meta => self.journal.scan(tree, (from, to), order, limit),
        }
    }

    fn insert(&self, tree: Tree, key: &[u8], value: Value) -> Result<(), StorageError> {
        if tree != Tree::State {
            return self.write_journal(tree, key, Some(value));
        }
        self.write_state(tree, |state| state.insert(tree, key, value))
    }

    fn remove(&self, tree: Tree, key: &[u8]) -> Result<(), StorageError> {
        if tree != Tree::State {
            return self.write_journal(tree, key, None);
        }
        self.write_state(tree, |state| state.remove(tree, key))
    }

    fn flush(&self) -> Result<(), StorageError> {
        self.flush_log()?;

        let mut durable = self.state_durable.lock();
        // The flush that was waited for may have failed; the kernel would not say so again.
        self.healthy()?;

        // The count is read before the flush, because writes during the flush may not be covered
        // by it.
        let written = self.state_writes.load(Ordering::SeqCst);
        if *durable != written {
            self.latched(self.state.flush())?;
            *durable = written;
        }
        Ok(())
    }

    fn flush_log(&self) -> Result<(), StorageError> {
        self.healthy()?;
        self.latched(self.journal.flush())?;
        self.flushes.fetch_add(1, Ordering::Relaxed);
        Ok(())
    }

    fn is_failed(&self) -> bool {
        self.failure.read().is_some()
    }

    fn is_lost(&self) -> bool {
        self.journal.lost_file.get().is_some()
    }

    fn stats(&self) -> EngineStats {
        EngineStats {
            flushes: self.flushes.load(Ordering::Relaxed),
            syncs: sync_repair::syncs(),
            writes: self.writes.load(Ordering::Relaxed) + self.state.stats().writes,
            bytes_on_disk: self.journal.bytes_on_disk() + self.state.stats().bytes_on_disk,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;
    use std::fs;
    use std::sync::Arc;
    use std::sync::mpsc::channel;
    use std::time::Duration;

    use super::*;
    use crate::journal::SEGMENT_BYTES;

    #[test]
    fn a_scan_without_an_end_goes_to_the_last_key() {
        let root = tempfile::tempdir().expect("a temporary directory");
        let engine =
            DiskEngine::open(root.path(), 1 << 20, SEGMENT_BYTES).expect("the engine opens");
        for tree in Tree::ALL {
            for key in [b"a", b"b", b"c"] {
                let value = Value::try_from(Vec::new()).expect("a value");
                engine.insert(tree, key, value).expect("an insert succeeds");
            }
            let keys = |from: &[u8], to: &[u8]| {
                let found = engine.scan(tree, from, to, Order::Ascending, 9);
                let found = found.expect("a scan succeeds").into_iter();
                found.map(|(key, _)| key[0]).collect::<Vec<u8>>()
            };
            assert!(keys(b"b", b"").ends_with(b"bc"), "{}", tree.name());
            assert_eq!(keys(b"a", b"c"), b"ab");
            assert_eq!(keys(b"c", b"a"), b"");
        }
    }

    /// The two parts are one store: when one has failed, nothing is believed of the other either.
    #[test]
    fn journal_failure_also_fails_the_state() {
        let root = tempfile::tempdir().expect("a temporary directory");
        let engine =
            DiskEngine::open(root.path(), 1 << 20, SEGMENT_BYTES).expect("the engine opens");
        let value = || Value::try_from(vec![1; crate::MAX_VALUE_BYTES]).expect("a value");
        engine.insert(Tree::State, b"a", value()).expect("an insert succeeds");
        assert!(!engine.is_failed());
        // The next segment has no place to be.
        fs::remove_dir_all(root.path().join(JOURNAL)).expect("the journal is removed");
        let failure = (0..4_000_u32)
            .find_map(|key| engine.insert(Tree::Log, &key.to_be_bytes(), value()).err());
        assert_matches!(failure, Some(StorageError::Io { .. }));
        assert!(engine.is_failed());
        let poisoned = |outcome| matches!(outcome, Err(StorageError::Poisoned { .. }));
        assert!(poisoned(engine.get(Tree::State, b"a").map(drop)));
        assert!(poisoned(engine.insert(Tree::State, b"b", value())));
        assert!(poisoned(engine.flush()));
    }

    /// A caller whose writes are all covered by a flush in progress must wait for that flush to
    /// finish.
    #[test]
    #[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: /proc")]
    fn a_flush_waits_for_the_one_that_is_under_way() {
        let root = tempfile::tempdir().expect("a temporary directory");
        let engine =
            DiskEngine::open(root.path(), 1 << 20, SEGMENT_BYTES).expect("the engine opens");
        let value = Value::try_from(vec![1; 30]).expect("a short value");
        engine.insert(Tree::State, b"a", value).expect("an insert succeeds");

        let (entered, syncing) = channel();
        let (release, gate) = channel::<()>();
        let gate = Mutex::new(gate);
        let state = root.path().join(STATE);
        sync_repair::observe_syncs_for_tests(Some(Arc::new(move |fd| {
            let file = fs::read_link(format!("/proc/self/fd/{fd}"));
            if file.is_ok_and(|file| file.starts_with(&state)) {
                // Both ends may be gone already.
                let _ = entered.send(());
                let _ = gate.lock().recv();
            }
        })));
        std::thread::scope(|scope| {
            let first = scope.spawn(|| engine.flush());
            syncing.recv().expect("the state is synced");
            let (ended, second) = channel();
            let later = &engine;
            scope.spawn(move || ended.send(later.flush()).expect("it is waited for"));
            let early = second.recv_timeout(Duration::from_millis(200));
            assert!(early.is_err(), "it answered while the sync was under way");
            drop(release);
            let answer = second.recv().expect("it ends");
            answer.expect("it succeeds");
            first.join().expect("it ends").expect("it succeeds");
        });
        sync_repair::observe_syncs_for_tests(None);
    }
}
