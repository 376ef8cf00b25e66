//! The Raft log's storage: contiguous records, durable in order, with one writer.
//!
//! ```text
//!   Log (handles)                      LogWriter (one thread)
//!   append / truncate / purge / meta ──► queue ──► write chunks ──► one flush ──► every Done
//!        │ memory: tail of the log, meta                                  │
//!   read ◄┘ at once                                        when_durable ◄─┘
//! ```
//!
//! A change takes effect in memory before its call returns, so it can be read at once, and is
//! queued for the writer. The writer takes all queued changes, writes them in order and flushes
//! once. This is a *group commit*, and it needs no timer: the next group gathers while the disk
//! syncs the last. A [`Done`] is called after the flush that made its change durable, in the order
//! of the calls.
//!
//! A *purge* removes a prefix of the log. It is the storage half of log compaction, under
//! openraft's name.
//!
//! # Where to read on
//! An append goes from [`Log::append`] to the cache and the queue (`core.rs`), from there to the
//! writer (`writer.rs`), and as chunks (`chunk.rs`) into the engine. `reader.rs` reads records, and
//! `recovery.rs` checks them when the log is opened.
//!
//! # Invariants
//! - Records are contiguous. An append that leaves a gap is refused, and a gap found on disk is
//!   corruption.
//! - A record stays in memory until it is written, whatever the cache's limit.
//! - The first failed write or flush is final: every waiting `Done` and every later one gets the
//!   failure, and nothing is retried.
//! - The purge mark is stored before the first record is removed.
//!
//! # Bounds
//! Recent records: [`LogOptions::cache_bytes`]. The queue: [`LogOptions::max_queued_bytes`].
//! An append never blocks; one that would pass the queue's limit fails, and since a log that
//! dropped an append must not go on, the log fails with it. The caller keeps well below by
//! bounding what it has in flight.
//!
//! # Not here
//! The meaning of a record; terms and votes; threads (the caller runs [`LogWriter::run`] on one, or
//! [`LogWriter::write`] and [`LogWriter::flush`] in a simulation).

mod chunk;
mod core;
pub(crate) mod fuzzing;
mod metadata;
mod reader;
mod recovery;
mod sync_timer;
mod writer;

use std::sync::Arc;

use bytes::Bytes;
use parking_lot::{Condvar, Mutex};

use self::core::{Core, LogChange, QueueError};
pub(crate) use self::metadata::copy_meta;
pub(crate) use self::recovery::inspect;
use self::sync_timer::SyncTimer;
pub use self::sync_timer::{SYNC_BOUNDS_US, SyncTimes};
pub use self::writer::LogWriter;
use crate::{Engine, StorageError};

/// The largest record, in bytes.
pub const MAX_RECORD_BYTES: usize = 1024 * 1024;

/// One entry of the log.
#[derive(Clone, PartialEq, Eq)]
pub struct Record {
    /// The record's index; consecutive from record to record.
    pub index: u64,
    /// The caller's bytes, at most [`MAX_RECORD_BYTES`].
    pub bytes: Bytes,
}

/// Records may hold secrets, so only their length is shown.
impl std::fmt::Debug for Record {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Record({}, {} bytes)", self.index, self.bytes.len())
    }
}

/// The callback that receives the result of a change.
///
/// Called exactly once: on the writer's thread, or on the caller's when there is nothing to
/// wait for. It must neither block nor panic; it may call the log.
pub type Done = Box<dyn FnOnce(Result<(), StorageError>) + Send>;

/// Limits of a log's memory.
#[derive(Debug, Clone)]
pub struct LogOptions {
    /// Bytes of recent records kept in memory once they are written.
    pub cache_bytes: usize,
    /// The most bytes that may wait for the writer. An append beyond that stops the log.
    pub max_queued_bytes: usize,
    /// A group is closed when it holds this many bytes, which bounds the wait of its first change.
    pub max_group_bytes: usize,
    /// Whether the writer answers before it flushes. This loses acknowledged records and exists so
    /// that a simulation can show that it would notice; production never sets it.
    pub planted_bug_answer_before_flush: bool,
}

impl Default for LogOptions {
    fn default() -> LogOptions {
        LogOptions {
            cache_bytes: 32 * 1024 * 1024,
            max_queued_bytes: 256 * 1024 * 1024,
            max_group_bytes: 8 * 1024 * 1024,
            planted_bug_answer_before_flush: false,
        }
    }
}

/// The log's memory use and its writer's counters.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct LogStats {
    /// Bytes that wait for the writer, bounded by [`LogOptions::max_queued_bytes`].
    pub queued_bytes: usize,
    /// Bytes of records in memory.
    pub cached_bytes: usize,
    /// Groups written since the log was opened.
    pub groups: u64,
    /// Records written since the log was opened.
    pub records: u64,
    /// The last record that is known to be durable; purged records count as durable.
    pub durable: Option<u64>,
    /// How long the disk takes.
    pub syncs: SyncTimes,
    /// Whether a group commit is waiting for the disk.
    pub flushing: bool,
    /// Whether a failure has stopped the log or its engine.
    pub failed: bool,
}

/// A handle to the log. Clones are cheap; the writer ends when the last is gone.
#[derive(Clone)]
pub struct Log {
    shared: Arc<Shared>,
    _alive: Arc<Alive>,
}

/// The state that the handles share with the writer.
struct Shared {
    engine: Arc<dyn Engine>,
    options: LogOptions,
    core: Mutex<Core>,
    /// Wakes [`LogWriter::run`], which waits on it with `core`.
    work: Condvar,
    /// The callback of [`LogWriter::on_work`].
    wake: Mutex<Option<Arc<dyn Fn() + Send + Sync>>>,
    /// The writer, during [`LogWriter::run`]. The thread that writes holds this lock, and takes
    /// `core` inside it.
    writer: Mutex<Option<LogWriter>>,
    sync_timer: SyncTimer,
}

/// The result of [`Log::queue`].
#[derive(PartialEq, Eq)]
enum QueueOutcome {
    /// It is the only change in the queue.
    Alone,
    BehindOthers,
    /// It was not queued, and its `Done` has been called.
    Answered,
}

/// Closes the log when the last handle is dropped. `Shared` cannot do that, because the writer
/// holds it too.
struct Alive(Arc<Shared>);

impl Drop for Alive {
    fn drop(&mut self) {
        self.0.core.lock().closed = true;
        self.0.notify();
    }
}

impl Shared {
    /// Tells the writer that there is work.
    fn notify(&self) {
        self.work.notify_one();

        // The callback is cloned, so that it runs without the lock.
        let wake = self.wake.lock().clone();
        if let Some(wake) = wake {
            wake();
        }
    }

    /// Stops the log permanently, and passes the error to all waiting callers.
    fn fail(&self, error: &StorageError) {
        let waiting = self.core.lock().fail(error);
        for done in waiting {
            done(Err(error.clone()));
        }
    }
}

impl Log {
    /// Reads the log in `engine`, checks every record's checksum and continuity, and returns a
    /// handle and the writer. A record that a crash cut off at the very end is removed: it was
    /// never acknowledged.
    ///
    /// # Errors
    /// `Corruption` that names the damaged or missing record; `Io` or `Poisoned` of the engine.
    pub fn open(
        engine: Arc<dyn Engine>,
        options: LogOptions,
    ) -> Result<(Log, LogWriter), StorageError> {
        let recovered = recovery::recover(engine.as_ref())?;
        let purged_index = recovered.purged_index;
        let has_purged_chunks = recovered.has_purged_chunks;

        let shared = Arc::new(Shared {
            engine,
            options,
            core: Mutex::new(Core::new(recovered)),
            work: Condvar::new(),
            wake: Mutex::new(None),
            writer: Mutex::new(None),
            sync_timer: SyncTimer::default(),
        });

        let alive = Arc::new(Alive(Arc::clone(&shared)));
        let writer = LogWriter::new(Arc::clone(&shared), purged_index, has_purged_chunks);
        Ok((Log { shared, _alive: alive }, writer))
    }

    /// Adds `records`, which must follow the last one. They can be read when this returns;
    /// `done` is called once they are durable.
    ///
    /// `done` gets `Misuse` for a gap, `TooLarge` for a record or queue above its limit, or the
    /// failure that stopped the log. Any of them is final.
    pub fn append(&self, records: Vec<Record>, done: Done) {
        let bytes = records.iter().map(|record| record.bytes.len()).sum();
        self.submit(done, |core| {
            core.append(&records, bytes, &self.shared.options)?;
            Ok((LogChange::Append(records), bytes))
        });
    }

    /// Like [`Log::append`], but may write and sync the records on the caller's thread.
    ///
    /// It does so if no other change is queued and the last flushes were quick. The caller then
    /// blocks for one sync, but no thread has to be woken for the write, and none for the answer.
    pub fn append_here(&self, records: Vec<Record>, done: Done) {
        let bytes = records.iter().map(|record| record.bytes.len()).sum();
        let outcome = self.queue(done, |core| {
            core.append(&records, bytes, &self.shared.options)?;
            Ok((LogChange::Append(records), bytes))
        });
        if outcome == QueueOutcome::Answered {
            return;
        }

        // If another thread is writing, the caller does not wait for it: the writer's thread takes
        // the append.
        if outcome == QueueOutcome::Alone
            && self.shared.sync_timer.is_quick()
            && let Some(mut writer) = self.shared.writer.try_lock()
            && let Some(writer) = writer.as_mut()
        {
            writer.write_one();
        } else {
            self.shared.notify();
        }
    }

    /// Removes the record `index` and all after it. Reads see it at once; `done` is called once
    /// it is durable.
    ///
    /// `done` gets `Misuse` when `index` was purged, or the failure that stopped the log.
    pub fn truncate_from(&self, index: u64, done: Done) {
        self.submit(done, |core| {
            core.truncate_from(index, self.shared.engine.as_ref())?;
            Ok((LogChange::Truncate(index), 0))
        });
    }

    /// Removes every record up to and including `index`, and remembers `mark` for
    /// [`Log::purge_mark`]. `index` may lie beyond the last record: then the log is empty and
    /// goes on at `index + 1`. An `index` that was purged before changes nothing.
    ///
    /// `done` is called once the mark is durable; the space is taken back bit by bit later.
    /// It gets `TooLarge` for a mark above some 7 KiB, or the failure that stopped the log.
    pub fn purge_to(&self, index: u64, mark: Vec<u8>, done: Done) {
        self.submit(done, |core| {
            if core.purged_index.is_some_and(|purged| index <= purged) {
                return Err(QueueError::NothingToDo);
            }

            // The encoding can fail, so it comes before the change in memory.
            let meta_value = metadata::encode_purge_point(index, &mark)?;
            core.purge_to(index, mark);
            Ok((LogChange::Purge(index, meta_value), 0))
        });
    }

    /// Stores a metadata value under `key`. If `durable` is set, `done` is called once the value is
    /// flushed. Otherwise it is called once the value is written, and the next flush makes it
    /// durable.
    ///
    /// `done` gets `TooLarge` for a value above some 7 KiB, or the failure that stopped the log.
    pub fn put_meta(&self, key: &'static str, value: Vec<u8>, durable: bool, done: Done) {
        self.submit(done, |core| {
            let meta_value = metadata::encode_meta(key, &value)?;
            let bytes = value.len();
            core.meta.insert(key, value);
            Ok((LogChange::Meta { key, meta_value, durable }, bytes))
        });
    }

    /// Returns the last value put under `key`, whether or not it is written yet.
    ///
    /// # Errors
    /// `Corruption` that names the key; `Io` or `Poisoned` of the engine.
    pub fn get_meta(&self, key: &'static str) -> Result<Option<Vec<u8>>, StorageError> {
        if let Some(value) = self.shared.core.lock().meta.get(key) {
            return Ok(Some(value.clone()));
        }
        metadata::read_meta(self.shared.engine.as_ref(), key)
    }

    /// Returns the existing records with `from <= index < to`, in order, as many as fit into
    /// `max_bytes`. The first one is returned whatever its size.
    ///
    /// # Errors
    /// `Corruption` that names the record; `Io` or `Poisoned` of the engine.
    pub fn read(&self, from: u64, to: u64, max_bytes: usize) -> Result<Vec<Record>, StorageError> {
        reader::read(&self.shared, from, to, max_bytes)
    }

    /// Returns the index of the first record, or `None` if the log is empty.
    pub fn first_index(&self) -> Option<u64> {
        self.shared.core.lock().first
    }

    /// Returns the last record, or `None` if the log is empty.
    pub fn last(&self) -> Option<Record> {
        self.shared.core.lock().last.clone()
    }

    /// Returns the last record and the mark of the last purge, both from the same moment.
    pub fn last_and_purge_mark(&self) -> (Option<Record>, Option<Vec<u8>>) {
        let core = self.shared.core.lock();
        (core.last.clone(), core.purge_mark.clone())
    }

    /// Returns the index of the last purged record, or `None` if the log was never purged.
    pub fn purged_index(&self) -> Option<u64> {
        self.shared.core.lock().purged_index
    }

    /// Returns the `mark` of the last [`Log::purge_to`].
    pub fn purge_mark(&self) -> Option<Vec<u8>> {
        self.shared.core.lock().purge_mark.clone()
    }

    /// Calls `done` once every record up to `index` that was appended by now is durable. The
    /// state's writer waits for this, so that on disk the state never outruns the log.
    ///
    /// `done` gets the failure that stopped the log.
    pub fn when_durable(&self, index: u64, done: Done) {
        // The lock ends with this statement, because `done` may call the log.
        let outcome = self.shared.core.lock().when_durable(index, done);
        if let Some((done, result)) = outcome {
            done(result);
        }
    }

    pub fn stats(&self) -> LogStats {
        let mut stats = self.shared.core.lock().stats();
        // An idle log would not otherwise notice that the engine has failed.
        stats.failed |= self.shared.engine.is_failed();
        stats.flushing = self.shared.sync_timer.is_busy();
        stats.syncs = self.shared.sync_timer.times();
        stats
    }

    /// Returns the failure that has stopped the log or its engine.
    pub fn failure(&self) -> Option<StorageError> {
        let own = self.shared.core.lock().failed.clone();
        if own.is_none() && self.shared.engine.is_failed() {
            // A failed engine answers every call with its first failure.
            return self.shared.engine.flush().err();
        }
        own
    }

    /// Like [`Log::queue`], and wakes the writer if the change was queued.
    fn submit(
        &self,
        done: Done,
        apply: impl FnOnce(&mut Core) -> Result<(LogChange, usize), QueueError>,
    ) {
        if self.queue(done, apply) != QueueOutcome::Answered {
            self.shared.notify();
        }
    }

    /// Makes a change in memory and queues it, without waking the writer. If the change is refused
    /// or has no effect, calls `done` at once.
    ///
    /// `apply` makes the change in memory, and returns what the writer must do and its size in
    /// bytes.
    fn queue(
        &self,
        done: Done,
        apply: impl FnOnce(&mut Core) -> Result<(LogChange, usize), QueueError>,
    ) -> QueueOutcome {
        // One lock covers both steps, so the writer gets the changes in the order in which they
        // took effect.
        let mut core = self.shared.core.lock();
        let applied = match &core.failed {
            Some(failed) => Err(QueueError::Rejected(failed.clone())),
            None => apply(&mut core),
        };
        let refusal = match applied {
            Ok((change, bytes)) => {
                let is_alone = core.nothing_waits();
                core.queue(change, bytes, done);
                return if is_alone { QueueOutcome::Alone } else { QueueOutcome::BehindOthers };
            }
            Err(refusal) => refusal,
        };

        // `fail` takes the lock again, and `done` may call the log.
        drop(core);
        match refusal {
            QueueError::Rejected(error) => done(Err(error)),
            QueueError::Fatal(error) => {
                self.shared.fail(&error);
                done(Err(error));
            }
            QueueError::NothingToDo => done(Ok(())),
        }
        QueueOutcome::Answered
    }
}
