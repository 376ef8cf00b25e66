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
//! The log makes everything durable that is applied, so the state is *written behind*: a commit is memory only, and a
//! key that changes often is flushed into the engine once for many commits. After a crash the state is the earlier
//! commit that the engine holds, and the caller resumes applying the log from [`State::applied`].
//!
//! To *flush a memtable* is to write it into the engine as tables. They are durable only after
//! [`Engine::flush`], which syncs the disk.
//!
//! # Invariants
//! - In memory, each commit is one step: entries, applied record and digest. In the engine each
//!   memtable is one step (`head.rs`), so what a crash leaves is a commit that was.
//! - The engine is never given what the log has not made durable: the writer waits for
//!   [`crate::Log::when_durable`]. Records may be purged only as far as the state is persisted
//!   ([`State::persist_to`]), and a purge flushes the state first.
//! - One writer of commits: a transaction that did not see the last cannot be committed.
//! - A table is written once, and removed only when neither the head nor a read snapshot needs it.
//!
//! # Bounds
//! Memtables hold some [`StateOptions::max_memtable_bytes`] twice; a caller that commits waits for [`State::when_room`]
//! first. Replay after a crash is bounded by the same, and so are the memtables that a read snapshot keeps. Only the
//! list of tables grows with the data, by some hundred bytes a megabyte.
//!
//! # Locks
//! `head_turn`, then `live`, then `waiting`, never the other way round. Readers hold `live` shared,
//! so they must not read inside a read. A commit holds it for a moment, the writer only to
//! exchange memtables.
//!
//! # Not here
//! The meaning of keys and values; values above [`crate::MAX_VALUE_BYTES`], which are refused.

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
mod stored;
mod tables;
mod transaction;
mod writer;

use std::cell::OnceCell;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Weak};
use std::time::Duration;

use parking_lot::{Condvar, Mutex, RwLock};

pub use self::change_tracker::Mark;
pub use self::digest::Digest;
pub use self::import::Import;
use self::key::Hashed;
use self::live::Live;
use self::merge::{KeyChange, Range};
pub use self::read_snapshot::ReadSnapshot;
pub(crate) use self::stored::{gap, recompute};
use self::tables::BlobStore;
pub use self::transaction::Transaction;
pub use self::writer::StateWriter;
use self::writer::{Counts, Waiting};
use crate::{Done, Engine, KeyValue, Log, MAX_KEY_BYTES, MAX_VALUE_BYTES, Order, StorageError};

pub const MAX_APPLIED_RECORD_BYTES: usize = 4 * 1024;

#[derive(Clone, PartialEq, Eq, Default)]
pub struct Applied {
    /// The log index of the last log entry that the state contains. 0 with an empty `record`:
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
    /// memory, and is to be applied again from the log after a crash. Every flush writes the keys that change all the time
    /// again, so this should be a few times their size: a day's sheets of 1,000 desks and users take up to 6 MiB.
    pub max_memtable_bytes: usize,
    /// Bytes that are kept in memory after they were read: a third each of entries, blocks and filters.
    pub cache_bytes: usize,
    /// Entries that the writer handles in one step.
    pub step_entries: usize,
    /// How long [`StateWriter::run`] waits after it has read all tables for damage, until it does so again.
    pub scrub_interval: Duration,
    /// Which keys belong together, for [`StateView::changed_at`], if anybody is to ask that.
    pub mark: Option<Mark>,
    /// Read snapshots leave out the keys that begin with this byte. It exists so that a simulation can show that it would notice;
    /// production never sets it.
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
    /// Their bytes, the map's own included.
    pub memtable_bytes: usize,
    /// Tables in the engine.
    pub tables: usize,
    /// The index that a crash would come back with.
    pub persisted_index: u64,
    /// Memtables flushed into the engine.
    pub flushed_memtables: u64,
    pub flushed_entries: u64,
    /// Microseconds that the writer has worked.
    pub flush_us: u64,
    /// How often all tables were read and found sound.
    pub scrubs: u64,
    pub failed: bool,
}

/// A handle to the state. Clones are cheap and share everything; the writer ends when the last
/// is gone.
#[derive(Clone)]
pub struct State {
    inner: Arc<Inner>,
    _alive: Arc<Alive>,
}

struct Inner {
    engine: Arc<dyn Engine>,
    options: StateOptions,
    blobs: BlobStore,
    /// Held from before the engine's head is written until `live` agrees with it.
    head_turn: Mutex<()>,
    live: RwLock<Live>,
    waiting: Mutex<Waiting>,
    work: Condvar,
    wake: Mutex<Option<Arc<dyn Fn() + Send + Sync>>>,
    counts: Counts,
    /// Alive while an import is.
    importing: Mutex<Weak<()>>,
}

/// Dropped with the last handle.
struct Alive(Arc<Inner>);

impl Drop for Alive {
    fn drop(&mut self) {
        self.0.close();
    }
}

/// The last field of whatever holds tables: when those before it are dropped, it wakes the writer to remove what is left over.
struct WakeOnDrop(Arc<Inner>);

impl Drop for WakeOnDrop {
    fn drop(&mut self) {
        self.0.notify();
    }
}

impl State {
    /// Opens the state in `engine`, and returns a handle and the writer. `log` is the one that the state is applied
    /// from, in the same engine.
    ///
    /// # Errors
    /// `Corruption` when head or manifest is damaged, one of them or a table is missing, or the log has
    /// purged records that the state lacks; `Io` or `Poisoned` of the engine.
    pub fn open(
        engine: Arc<dyn Engine>,
        log: &Log,
        options: StateOptions,
    ) -> Result<(State, StateWriter), StorageError> {
        let stored = stored::open(&engine, options.cache_bytes - options.entry_cache_bytes())?;
        if stored.blobs.has_leftovers() {
            tracing::info!("tables of the state are left over from the last run, and are removed");
        }
        let live = Live::new(stored.head, stored.tables, &options);
        if let Some(gap) = gap(live.head.applied.index, log.purged_index()) {
            return Err(StorageError::corruption(gap));
        }
        let inner = Arc::new(Inner {
            engine,
            options,
            blobs: stored.blobs,
            head_turn: Mutex::new(()),
            live: RwLock::new(live),
            waiting: Mutex::default(),
            work: Condvar::new(),
            wake: Mutex::new(None),
            counts: Counts::default(),
            importing: Mutex::default(),
        });
        let writer = StateWriter::new(Arc::clone(&inner), log.clone());
        let alive = Arc::new(Alive(Arc::clone(&inner)));
        let state = State { inner, _alive: alive };
        Ok((state, writer))
    }

    /// Runs `f` on a view that no commit changes meanwhile. Keep `f` short, since commits wait
    /// for it, and never read inside a read. A read that fails ends the state, as a failed write
    /// does: a replica that cannot read all that it has decides wrongly some day.
    pub fn read<T>(&self, f: impl FnOnce(&StateView<'_>) -> T) -> T {
        let live = self.inner.live.read();
        let view = StateView { blobs: &self.inner.blobs, live: &live, failed: OnceCell::new() };
        let outcome = f(&view);
        let failed = view.failed.into_inner();
        drop(live);
        if let Some(error) = failed {
            self.inner.fail(&error);
        }
        outcome
    }

    /// Compresses the tables that are written from now on, until the state is closed. Version 0.1.0 cannot read them.
    pub fn enable_compression(&self) {
        self.inner.blobs.compresses.store(true, Ordering::Relaxed);
    }

    /// Ends the state because a reader has found it damaged.
    pub fn fail(&self, error: &StorageError) {
        self.inner.fail(error);
    }

    /// The failure that has ended the state, if one has.
    #[must_use]
    pub fn failure(&self) -> Option<StorageError> {
        self.inner.live.read().failed.clone()
    }

    #[must_use]
    pub fn applied(&self) -> Applied {
        self.inner.live.read().head.applied.clone()
    }

    #[must_use]
    pub fn digest(&self) -> Digest {
        self.inner.live.read().head.digest
    }

    /// How far the state has been applied and the digest of it, as of one moment.
    #[must_use]
    pub fn applied_and_digest(&self) -> (Applied, Digest) {
        let live = self.inner.live.read();
        (live.head.applied.clone(), live.head.digest)
    }

    /// Begins a group of changes on top of the last commit. Take one at a time.
    #[must_use]
    pub fn transaction(&self) -> Transaction {
        let live = self.inner.live.read();
        Transaction::new(Arc::clone(&self.inner), live.head.digest, live.commits)
    }

    /// Makes the changes of `transaction` take effect, together with `applied`, in one step and
    /// in memory. It reads the old values and writes no file; wait for [`State::when_room`] before.
    ///
    /// # Errors
    /// The first storage error that the transaction met; `Misuse` when another commit came in
    /// between or `applied` does not advance; `TooLarge` for the applied record; the failure that
    /// ended the writer.
    pub fn commit(&self, transaction: Transaction, applied: Applied) -> Result<(), StorageError> {
        let prepared = transaction.prepare()?;
        head::check_record(&applied)?;
        let mut live = self.inner.live.write();
        if let Some(failed) = &live.failed {
            return Err(failed.clone());
        }
        if live.commits != prepared.commits {
            return Err(StorageError::misuse("another commit came between"));
        }
        if live.begun && applied.index <= live.head.applied.index {
            return Err(StorageError::misuse(format!(
                "the applied index would go from {} to {}",
                live.head.applied.index, applied.index
            )));
        }
        for (key, write) in prepared.writes {
            live.tracker.note(&key, applied.index);
            let hash = write.hash;
            let bytes = &*key;
            live.active.set(Hashed { hash, bytes }, write.value);
        }
        live.head.digest = prepared.digest;
        live.head.applied = applied;
        live.begun = true;
        live.commits += 1;
        let frozen = live.freeze_if_full();
        drop(live);
        if frozen {
            self.inner.notify();
        }
        Ok(())
    }

    /// Calls `done` once there is room in memory for a commit: at once, unless the writer is
    /// behind by a whole memtable.
    ///
    /// `done` gets the failure that ended the writer.
    pub fn when_room(&self, done: Done) {
        let live = self.inner.live.read();
        let outcome = match &live.failed {
            Some(failed) => Err(failed.clone()),
            None if live.has_room() => Ok(()),
            None => {
                self.inner.waiting.lock().for_room(done);
                return;
            }
        };
        drop(live);
        done(outcome);
    }

    /// Calls `done` once the engine has, though not necessarily synced, everything that was
    /// committed by now up to `index`. Records up to there may be purged after it, since a purge
    /// flushes before it removes anything.
    ///
    /// `done` gets the failure that ended the writer.
    pub fn persist_to(&self, index: u64, done: Done) {
        let mut live = self.inner.live.write();
        let index = index.min(live.head.applied.index);
        let persisted = live.persisted.is_some_and(|persisted| index <= persisted);
        let outcome = match &live.failed {
            Some(failed) => Err(failed.clone()),
            None if persisted || !live.begun => Ok(()),
            None => {
                let newest = live.frozen.back();
                if newest.is_none_or(|newest| newest.head.applied.index < index) {
                    live.freeze();
                }
                self.inner.waiting.lock().for_index(index, done);
                drop(live);
                self.inner.notify();
                return;
            }
        };
        drop(live);
        done(outcome);
    }

    /// [`State::persist_to`] for all that was committed by now.
    pub fn persist(&self, done: Done) {
        self.persist_to(u64::MAX, done);
    }

    #[must_use]
    pub fn stats(&self) -> StateStats {
        self.inner.stats()
    }

    /// Makes what was persisted so far durable. Blocks.
    pub fn flush(&self) -> Result<(), StorageError> {
        self.inner.engine.flush()
    }

    /// A read snapshot of the state as it is now, to be read page by page while commits go on.
    #[must_use]
    pub fn read_snapshot(&self) -> ReadSnapshot {
        ReadSnapshot::begin(&self.inner)
    }

    /// Begins to write another state beside the live one.
    ///
    /// # Errors
    /// `Misuse` while another import is alive; `Io` or `Poisoned` of the engine.
    pub fn import(&self) -> Result<Import, StorageError> {
        Import::begin(&self.inner)
    }
}

pub struct StateView<'a> {
    blobs: &'a BlobStore,
    live: &'a Live,
    /// The first failure of a read.
    failed: OnceCell<StorageError>,
}

impl StateView<'_> {
    /// The value of `key`, if any.
    pub fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
        self.get_with(key, <[u8]>::to_vec)
    }

    /// As [`StateView::get`], without a copy.
    pub fn get_with<T>(
        &self,
        key: &[u8],
        read: impl FnOnce(&[u8]) -> T,
    ) -> Result<Option<T>, StorageError> {
        let read = |value: Option<&[u8]>| value.map(read);
        self.noted(self.live.get(self.blobs, Hashed::new(key), read))
    }

    /// At most `limit` entries with keys in `[from, to)`, in `order`; an empty `to` means no bound.
    pub fn scan(
        &self,
        from: &[u8],
        to: &[u8],
        order: Order,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        let range = Range { from, to, order };
        self.noted(self.live.scan(self.blobs, None, range, limit))
    }

    fn noted<T>(&self, read: Result<T, StorageError>) -> Result<T, StorageError> {
        if let Err(error) = &read {
            self.failed.get_or_init(|| error.clone());
        }
        read
    }

    /// The log index at which a key of this group ([`StateOptions::mark`]) last changed, or a later one: a result
    /// computed from the group's keys at that index or after it still holds. `None` where groups are not told apart.
    #[must_use]
    pub fn changed_at(&self, mark: &[u8]) -> Option<u64> {
        self.live.tracker.changed_at(mark)
    }

    #[must_use]
    pub fn applied(&self) -> &Applied {
        &self.live.head.applied
    }

    #[must_use]
    pub fn digest(&self) -> Digest {
        self.live.head.digest
    }
}

fn check_change((key, value): KeyChange<'_>) -> Result<(), StorageError> {
    StorageError::check_length("key", key, MAX_KEY_BYTES)?;
    StorageError::check_length("value", value.unwrap_or_default(), MAX_VALUE_BYTES)
}
