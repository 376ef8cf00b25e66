//! The replicated state: key-value entries in an LSM tree, the applied index, and a digest.
//!
//! ```text
//!   transaction() ─► gets and puts in an overlay ─► commit() ─► the active memtable
//!                                                                │ when it is full, or asked
//!   StateWriter (one thread) ◄───────────────────────────────────┘ for by persist_to()
//!     └─► engine: the memtable as sorted tables (`tables/`), then the head that names them
//!   read(|view| ..) ─► many gets and scans that see one commit: memtables, then tables
//!   read_snapshot() ─► page by page, as of one commit, while commits go on
//!   import()        ─► page by page into new tables, then one atomic flip
//! ```
//!
//! The log makes everything durable that is applied, so the state is *written behind*: a commit is
//! memory only, and a key that changes often is flushed into the engine once for many commits.
//! After a crash the state is the earlier commit that the engine holds, and the caller resumes
//! applying the log from [`State::applied`].
//!
//! To *flush a memtable* is to write it into the engine as tables. They are durable only after
//! [`Engine::flush`], which syncs the disk.
//!
//! # Where to read on
//! A write goes from a transaction (`transaction.rs`) through [`State::commit`] into a memtable
//! (`live.rs`, `memtable.rs`). The writer (`writer.rs`) later merges the memtable into the tables
//! (`tables/`), and stores a head that names them (`head.rs`).
//!
//! # Invariants
//! - In memory, a commit changes the entries, the applied record and the digest in one step. In the
//!   engine, a whole memtable takes effect in one step, so a crash always leaves a complete commit.
//! - The engine is never given what the log has not made durable: the writer waits for
//!   [`crate::Log::when_durable`]. Records may be purged only as far as the state is persisted
//!   ([`State::persist_to`]), and a purge flushes the state first.
//! - Commits come one at a time: a transaction that did not see the last one cannot be committed.
//! - A table is written once, and removed only when neither the head nor a read snapshot needs it.
//!
//! # Bounds
//! The memtables hold about twice [`StateOptions::max_memtable_bytes`], because a caller waits for
//! [`State::when_room`] before it commits. That also bounds the replay after a crash, and the
//! memtables that a read snapshot keeps. Only the list of tables grows with the data, by a few
//! hundred bytes for each megabyte.
//!
//! # Locks
//! The order is `head_lock`, then `live`, then `waiting`. Readers hold the read lock of `live`, so
//! they must not begin another read inside it. A commit takes its write lock for a moment, and the
//! writer only to exchange a memtable for its tables.
//!
//! # Not here
//! The meaning of keys and values. A value may have any size, because the engine gets tables in
//! pieces (`tables/blob_store.rs`).

mod bloom;
mod cache;
mod change_tracker;
mod digest;
pub(crate) mod fuzzing;
mod head;
mod import;
mod key;
mod live;
mod memtable;
mod merge;
mod read_snapshot;
mod scrubber;
mod shared;
mod stored;
mod tables;
mod transaction;
mod writer;

use std::cell::OnceCell;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use parking_lot::{Condvar, Mutex, RwLock};

pub use self::change_tracker::Mark;
pub use self::digest::Digest;
pub use self::import::Import;
use self::key::Hashed;
use self::live::Live;
use self::merge::Range;
pub use self::read_snapshot::ReadSnapshot;
use self::shared::{Counts, Shared};
pub(crate) use self::stored::{gap, recompute};
use self::tables::BlobStore;
pub use self::transaction::Transaction;
pub use self::writer::StateWriter;
use crate::{Done, Engine, KeyValue, Log, Order, StorageError};

/// The most bytes in [`Applied::record`].
pub const MAX_APPLIED_RECORD_BYTES: usize = 4 * 1024;

/// How far the log has been applied to the state.
#[derive(Clone, PartialEq, Eq, Default)]
pub struct Applied {
    /// The index of the last log entry that the state contains. It is 0, with an empty `record`, if
    /// nothing was applied yet.
    pub index: u64,
    /// The replicated clock at that log entry, in milliseconds.
    pub now_ms: u64,
    /// The caller's bytes (log id, membership), at most [`MAX_APPLIED_RECORD_BYTES`].
    pub record: Vec<u8>,
}

/// The record is the caller's; only its length is shown.
impl std::fmt::Debug for Applied {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Applied")
            .field("index", &self.index)
            .field("now_ms", &self.now_ms)
            .field("record_bytes", &self.record.len())
            .finish()
    }
}

/// Limits of the state's memory, and of one step of its writer.
#[derive(Debug, Clone)]
pub struct StateOptions {
    /// Bytes of changes after which they are flushed into the engine. Twice as much may be in
    /// memory, and is to be applied again from the log after a crash. Every flush writes the keys
    /// that change all the time again, so this should be a few times their size: a day's timetables
    /// of 1,000 desks and users take up to 6 MiB.
    pub max_memtable_bytes: usize,
    /// Bytes that are kept in memory after they were read: a third each of entries, blocks and
    /// filters.
    pub cache_bytes: usize,
    /// Entries that the writer handles in one step.
    pub step_entries: usize,
    /// How long [`StateWriter::run`] waits after it has read all tables for damage, until it does
    /// so again.
    pub scrub_interval: Duration,
    /// Assigns keys to groups, for [`StateView::changed_at`]. Without it, no changes are tracked.
    pub mark: Option<Mark>,
    /// Read snapshots leave out the keys that begin with this byte. It exists so that a simulation
    /// can show that it would notice; production never sets it.
    pub planted_bug_snapshot_without: Option<u8>,
}

impl StateOptions {
    fn entry_cache_bytes(&self) -> usize {
        self.cache_bytes / 3
    }
}

impl Default for StateOptions {
    fn default() -> StateOptions {
        StateOptions {
            max_memtable_bytes: 16 * 1024 * 1024,
            cache_bytes: 48 * 1024 * 1024,
            step_entries: 256,
            scrub_interval: Duration::from_hours(24),
            mark: None,
            planted_bug_snapshot_without: None,
        }
    }
}

/// The state's memory use and its writer's counters, for metrics.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct StateStats {
    /// Memtables of changes in memory.
    pub memtables: usize,
    /// Their size in bytes, including the overhead of their indexes.
    pub memtable_bytes: usize,
    /// Tables in the engine.
    pub tables: usize,
    /// The applied index of the state in the engine.
    pub persisted_index: u64,
    /// Memtables flushed into the engine.
    pub flushed_memtables: u64,
    /// The entries in those memtables.
    pub flushed_entries: u64,
    /// Microseconds that the writer has worked.
    pub flush_us: u64,
    /// How often all tables were read and found sound.
    pub scrubs: u64,
    /// Whether a failure has stopped the state.
    pub failed: bool,
}

/// A handle to the state. Clones are cheap and share everything; the writer ends when the last
/// is gone.
#[derive(Clone)]
pub struct State {
    shared: Arc<Shared>,
    _alive: Arc<Alive>,
}

/// Stops the writer when the last handle is dropped. `Shared` cannot do that, because the writer
/// holds it too.
struct Alive(Arc<Shared>);

impl Drop for Alive {
    fn drop(&mut self) {
        self.0.close();
    }
}

impl State {
    /// Opens the state in `engine`, and returns a handle and the writer. `log` is the one that the
    /// state is applied from, in the same engine.
    ///
    /// # Errors
    /// `Corruption` when the head, the manifest or a table is damaged or missing, or the log has
    /// purged records that the state lacks; `Io` or `Poisoned` of the engine.
    pub fn open(
        engine: Arc<dyn Engine>,
        log: &Log,
        options: StateOptions,
    ) -> Result<(State, StateWriter), StorageError> {
        let table_cache_bytes = options.cache_bytes - options.entry_cache_bytes();
        let stored = stored::open(&engine, table_cache_bytes)?;
        if stored.blobs.has_leftovers() {
            tracing::info!("tables of the state are left over from the last run, and are removed");
        }

        let live = Live::new(stored.head, stored.tables, &options);
        if let Some(gap) = gap(live.head.applied.index, log.purged_index()) {
            return Err(StorageError::corruption(gap));
        }

        let shared = Arc::new(Shared {
            engine,
            options,
            blobs: stored.blobs,
            head_lock: Mutex::new(()),
            live: RwLock::new(live),
            waiting: Mutex::default(),
            work: Condvar::new(),
            wake: Mutex::new(None),
            counts: Counts::default(),
            importing: Mutex::default(),
        });

        let writer = StateWriter::new(Arc::clone(&shared), log.clone());
        let alive = Arc::new(Alive(Arc::clone(&shared)));
        Ok((State { shared, _alive: alive }, writer))
    }

    /// Runs `f` on a view that no commit changes meanwhile. Keep `f` short, because commits wait
    /// for it, and never begin another read inside it.
    ///
    /// A read that fails stops the state, as a failed write does: a replica that cannot read all of
    /// its data would sooner or later decide differently from the others.
    pub fn read<T>(&self, f: impl FnOnce(&StateView<'_>) -> T) -> T {
        let live = self.shared.live.read();
        let view = StateView { blobs: &self.shared.blobs, live: &live, failed: OnceCell::new() };
        let outcome = f(&view);

        // `fail` takes the write lock, so the read lock must be released first.
        let failed = view.failed.into_inner();
        drop(live);
        if let Some(error) = failed {
            self.shared.fail(&error);
        }
        outcome
    }

    /// Compresses the tables that are written from now on, until the state is closed. Version 0.1.0
    /// cannot read them.
    pub fn enable_compression(&self) {
        self.shared.blobs.compresses.store(true, Ordering::Relaxed);
    }

    /// Stops the state because a reader has found it damaged.
    pub fn fail(&self, error: &StorageError) {
        self.shared.fail(error);
    }

    /// Returns the failure that has stopped the state, if there is one.
    pub fn failure(&self) -> Option<StorageError> {
        self.shared.live.read().failed.clone()
    }

    pub fn applied(&self) -> Applied {
        self.shared.live.read().head.applied.clone()
    }

    pub fn digest(&self) -> Digest {
        self.shared.live.read().head.digest
    }

    /// Returns the applied position and the digest, both of the same commit.
    pub fn applied_and_digest(&self) -> (Applied, Digest) {
        let live = self.shared.live.read();
        (live.head.applied.clone(), live.head.digest)
    }

    /// Begins a group of changes on top of the last commit. Use one at a time: a commit invalidates
    /// all others.
    pub fn transaction(&self) -> Transaction {
        let live = self.shared.live.read();
        Transaction::new(Arc::clone(&self.shared), live.head.digest, live.commits)
    }

    /// Makes the changes of `transaction` take effect, together with `applied`, in one step and in
    /// memory.
    ///
    /// It reads the old values and writes no file. Wait for [`State::when_room`] before calling it.
    ///
    /// # Errors
    /// The first storage error that the transaction met; `Misuse` when another commit came in
    /// between or `applied` does not advance; `TooLarge` for the applied record; the failure that
    /// ended the writer.
    pub fn commit(&self, transaction: Transaction, applied: Applied) -> Result<(), StorageError> {
        // Reading the old values may go to the disk, so it is done before the write lock is taken.
        let prepared = transaction.prepare()?;
        head::check_record(&applied)?;

        let mut live = self.shared.live.write();
        if let Some(failed) = &live.failed {
            return Err(failed.clone());
        }
        if live.commits != prepared.commits {
            return Err(StorageError::misuse("another commit came between"));
        }
        if live.has_applied && applied.index <= live.head.applied.index {
            return Err(StorageError::misuse(format!(
                "the applied index would go from {} to {}",
                live.head.applied.index, applied.index
            )));
        }

        // Readers see all of this or none of it, because the write lock is held throughout.
        for (key, write) in prepared.writes {
            live.tracker.note(&key, applied.index);
            live.active.set(Hashed { hash: write.hash, bytes: &key }, write.value);
        }
        live.head.digest = prepared.digest;
        live.head.applied = applied;
        live.has_applied = true;
        live.commits += 1;

        // The writer has work only once a memtable is frozen.
        let is_frozen = live.freeze_if_full();
        drop(live);
        if is_frozen {
            self.shared.notify();
        }
        Ok(())
    }

    /// Calls `done` once there is room in memory for a commit: at once, unless the writer is
    /// behind by a whole memtable.
    ///
    /// `done` gets the failure that ended the writer.
    pub fn when_room(&self, done: Done) {
        let live = self.shared.live.read();
        let outcome = match &live.failed {
            Some(failed) => Err(failed.clone()),
            None if live.has_room() => Ok(()),
            None => {
                // `live` is still locked, so the writer cannot make room before `done` is
                // registered.
                self.shared.waiting.lock().for_room(done);
                return;
            }
        };

        // `done` may call the state.
        drop(live);
        done(outcome);
    }

    /// Calls `done` once the engine has everything up to `index` that is committed by now.
    ///
    /// It is written then, but not necessarily synced. That is enough to purge the log up to there,
    /// because a purge flushes the engine before it removes anything.
    ///
    /// `done` gets the failure that ended the writer.
    pub fn persist_to(&self, index: u64, done: Done) {
        let mut live = self.shared.live.write();
        let index = index.min(live.head.applied.index);
        let is_persisted = live.persisted.is_some_and(|persisted| index <= persisted);

        let outcome = match &live.failed {
            Some(failed) => Err(failed.clone()),
            None if is_persisted || !live.has_applied => Ok(()),
            None => {
                // The writer flushes only frozen memtables, and `index` may be in the active one.
                let newest = live.frozen.back();
                if newest.is_none_or(|newest| newest.head.applied.index < index) {
                    live.freeze();
                }

                // `live` is still locked, so the writer cannot finish before `done` is registered.
                self.shared.waiting.lock().for_index(index, done);
                drop(live);
                self.shared.notify();
                return;
            }
        };

        // `done` may call the state.
        drop(live);
        done(outcome);
    }

    /// Like [`State::persist_to`], for everything that is committed by now.
    pub fn persist(&self, done: Done) {
        self.persist_to(u64::MAX, done);
    }

    pub fn stats(&self) -> StateStats {
        self.shared.stats()
    }

    /// Makes what was persisted so far durable. Blocks.
    pub fn flush(&self) -> Result<(), StorageError> {
        self.shared.engine.flush()
    }

    /// Returns a read snapshot of the state as it is now, to be read page by page while commits go
    /// on.
    pub fn read_snapshot(&self) -> ReadSnapshot {
        ReadSnapshot::begin(&self.shared)
    }

    /// Begins to write another state beside the live one.
    ///
    /// # Errors
    /// `Misuse` while another import is alive; `Io` or `Poisoned` of the engine.
    pub fn import(&self) -> Result<Import, StorageError> {
        Import::begin(&self.shared)
    }
}

/// The state as of one commit, inside [`State::read`].
pub struct StateView<'a> {
    blobs: &'a BlobStore,
    live: &'a Live,
    /// The first failure of a read.
    failed: OnceCell<StorageError>,
}

impl StateView<'_> {
    /// Returns the value of `key`, if it has one.
    pub fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
        self.get_with(key, <[u8]>::to_vec)
    }

    /// Like [`StateView::get`], but passes the value to `read` instead of copying it.
    pub fn get_with<T>(
        &self,
        key: &[u8],
        read: impl FnOnce(&[u8]) -> T,
    ) -> Result<Option<T>, StorageError> {
        let found = self.live.get(self.blobs, Hashed::new(key), |value| value.map(read));
        self.note_failure(found)
    }

    /// Returns at most `limit` entries with keys in `[from, to)`, in `order`. An empty `to` means
    /// no upper bound.
    pub fn scan(
        &self,
        from: &[u8],
        to: &[u8],
        order: Order,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        let range = Range { from, to, order };
        self.note_failure(self.live.scan(self.blobs, None, range, limit))
    }

    /// Passes `result` on, and keeps the first error, with which [`State::read`] stops the state.
    fn note_failure<T>(&self, result: Result<T, StorageError>) -> Result<T, StorageError> {
        if let Err(error) = &result {
            self.failed.get_or_init(|| error.clone());
        }
        result
    }

    /// Returns the log index at which a key of the group `mark` last changed, or a later one. A
    /// result that was computed from the group's keys at that index or after it still holds.
    ///
    /// Returns `None` if [`StateOptions::mark`] is not set.
    pub fn changed_at(&self, mark: &[u8]) -> Option<u64> {
        self.live.tracker.changed_at(mark)
    }

    pub fn applied(&self) -> &Applied {
        &self.live.head.applied
    }

    pub fn digest(&self) -> Digest {
        self.live.head.digest
    }
}
