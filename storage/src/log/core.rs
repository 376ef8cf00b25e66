//! The in-memory part of the log: the cached tail and the queue of unwritten changes.
//!
//! Every change gets a sequence number when it is queued. Write progress is measured in sequence
//! numbers, not in indexes: after a truncation the same index may be written a second time.

use std::collections::{BTreeMap, VecDeque};

use super::recovery::Recovered;
use super::{Done, LogOptions, LogStats, MAX_RECORD_BYTES, Record, reader};
use crate::{Engine, StorageError, Value};

/// The memory overhead of one record, in addition to its bytes.
const RECORD_OVERHEAD_BYTES: usize = 64;

/// A change that the writer has yet to make in the engine.
pub(super) enum LogChange {
    Append(Vec<Record>),
    /// Removes the record at this index and all after it.
    Truncate(u64),
    /// Purges the records up to this index. The value is the encoded purge point.
    Purge(u64, Value),
    Meta {
        key: &'static str,
        meta_value: Value,
        durable: bool,
    },
}

/// A change in the writer's queue.
pub(super) struct Queued {
    pub(super) sequence: u64,
    pub(super) change: LogChange,
    /// The bytes that it counts towards [`LogOptions::max_queued_bytes`].
    pub(super) bytes: usize,
    pub(super) done: Done,
}

/// Why a change was not queued.
pub(super) enum QueueError {
    /// Only this call fails.
    Rejected(StorageError),
    /// The call fails, and the log stops with it.
    Fatal(StorageError),
    /// The call would change nothing, so it succeeds at once.
    NothingToDo,
}

impl From<StorageError> for QueueError {
    fn from(error: StorageError) -> QueueError {
        QueueError::Rejected(error)
    }
}

/// The range of indexes of an append that is not durable yet. A truncation may shorten it.
struct PendingAppend {
    sequence: u64,
    first: u64,
    last: u64,
}

/// The log as its callers see it, which is ahead of the engine by the queued changes.
///
/// It is behind one mutex. A [`Done`] may call the log, so no method here calls one: they return
/// it, for the caller to call once the mutex is released.
pub(super) struct Core {
    /// The index of the first record, or `None` if the log is empty.
    pub(super) first: Option<u64>,
    pub(super) last: Option<Record>,
    /// The index of the last purged record.
    pub(super) purged_index: Option<u64>,
    /// The caller's bytes that came with the last purge.
    pub(super) purge_mark: Option<Vec<u8>>,
    /// A contiguous tail of the log, which includes every record that is not written yet.
    pub(super) cache: VecDeque<Record>,
    cache_bytes: usize,
    /// The metadata values that were put since the log was opened.
    pub(super) meta: BTreeMap<&'static str, Vec<u8>>,
    /// Grows with each truncation and purge, so that a reader notices one that overtakes it.
    pub(super) revision: u64,
    queue: VecDeque<Queued>,
    /// The bytes in `queue`, and in the group that the writer has taken from it and not finished.
    queued_bytes: usize,
    next_sequence: u64,
    /// The appends that are not durable yet, the oldest first.
    pending: VecDeque<PendingAppend>,
    /// The callers of [`Core::when_durable`], each with the sequence number that it waits for.
    waiters: Vec<(u64, Done)>,
    /// The failure that has stopped the log.
    pub(super) failed: Option<StorageError>,
    /// Whether the last handle was dropped.
    pub(super) closed: bool,
    written_groups: u64,
    written_records: u64,
    /// The index of the last durable record. A truncation may lower it.
    durable: Option<u64>,
}

impl Core {
    pub(super) fn new(recovered: Recovered) -> Core {
        let last_index = recovered.last.as_ref().map(|record| record.index);

        Core {
            first: recovered.first,
            last: recovered.last,
            purged_index: recovered.purged_index,
            purge_mark: recovered.purge_mark,
            cache: VecDeque::new(),
            cache_bytes: 0,
            meta: BTreeMap::new(),
            revision: 0,
            queue: VecDeque::new(),
            queued_bytes: 0,
            next_sequence: 1,
            pending: VecDeque::new(),
            waiters: Vec::new(),
            failed: None,
            closed: false,
            written_groups: 0,
            written_records: 0,
            // Records that survived a crash may not be flushed yet, but the next group flushes them
            // before anything is acknowledged.
            durable: last_index.or(recovered.purged_index),
        }
    }

    /// Returns the index that the next record must have, or `None` if it may have any.
    fn next_index(&self) -> Option<u64> {
        let last = self.last.as_ref().map(|record| record.index);
        last.or(self.purged_index).map(|index| index + 1)
    }

    /// Checks `records`, which have `bytes` bytes together, and makes them readable. The caller
    /// must queue the append before it releases the mutex.
    pub(super) fn append(
        &mut self,
        records: &[Record],
        bytes: usize,
        options: &LogOptions,
    ) -> Result<(), QueueError> {
        let (Some(front), Some(back)) = (records.first(), records.last()) else {
            return Err(QueueError::NothingToDo);
        };

        // Every refusal from here on is fatal: a log that has dropped an append must not go on.
        let next_index = self.next_index().unwrap_or(front.index);
        for (record, expected) in records.iter().zip(next_index..) {
            if record.index != expected {
                return Err(QueueError::Fatal(StorageError::misuse(format!(
                    "record {} was appended where {expected} must follow",
                    record.index
                ))));
            }
            if record.bytes.len() > MAX_RECORD_BYTES {
                return Err(QueueError::Fatal(StorageError::TooLarge {
                    what: "log record",
                    bytes: record.bytes.len(),
                    limit_bytes: MAX_RECORD_BYTES,
                }));
            }
        }

        if self.queued_bytes + bytes > options.max_queued_bytes {
            return Err(QueueError::Fatal(StorageError::TooLarge {
                what: "queue of the log writer",
                bytes: self.queued_bytes + bytes,
                limit_bytes: options.max_queued_bytes,
            }));
        }

        self.first.get_or_insert(front.index);
        self.last = Some(back.clone());
        self.cache_bytes += bytes + records.len() * RECORD_OVERHEAD_BYTES;
        self.cache.extend(records.iter().cloned());

        // The append gets this sequence number when it is queued. It must be pending before the
        // eviction, which spares only pending records.
        self.pending.push_back(PendingAppend {
            sequence: self.next_sequence,
            first: front.index,
            last: back.index,
        });
        self.evict(options.cache_bytes);
        Ok(())
    }

    /// Removes the record `from` and all after it from memory.
    pub(super) fn truncate_from(
        &mut self,
        from: u64,
        engine: &dyn Engine,
    ) -> Result<(), StorageError> {
        if self.purged_index.is_some_and(|purged| from <= purged) {
            return Err(StorageError::misuse(format!("record {from} is purged already")));
        }
        let (Some(first), Some(last)) = (self.first, self.last.as_ref()) else {
            return Ok(());
        };
        if from > last.index {
            return Ok(());
        }

        // This read can fail, so it comes before any change.
        let new_last = self.record_before(from, first, engine)?;

        self.revision += 1;
        if new_last.is_none() {
            self.first = None;
        }
        self.last = new_last;
        self.durable = self.durable.min(from.checked_sub(1));

        while self.cache.back().is_some_and(|record| record.index >= from) {
            self.forget_last();
        }

        // A queued append is still written before the truncation, but its removed records must not
        // count as durable then.
        while self.pending.back().is_some_and(|pending| pending.first >= from) {
            self.pending.pop_back();
        }
        if let Some(pending) = self.pending.back_mut() {
            pending.last = pending.last.min(from - 1);
        }
        Ok(())
    }

    /// Returns the record that becomes the last one when the log is truncated at `from`.
    fn record_before(
        &self,
        from: u64,
        first: u64,
        engine: &dyn Engine,
    ) -> Result<Option<Record>, StorageError> {
        if from <= first {
            return Ok(None);
        }
        if let Some(record) = self.cached(from - 1) {
            return Ok(Some(record.clone()));
        }

        // Only written records leave the cache, so the engine has this one, whatever is still
        // queued.
        match reader::read_engine(engine, from - 1, from, usize::MAX)?.pop() {
            Some(record) => Ok(Some(record)),
            None => Err(StorageError::corruption(format!("log record {} is missing", from - 1))),
        }
    }

    /// Removes the records up to and including `index` from memory.
    pub(super) fn purge_to(&mut self, index: u64, mark: Vec<u8>) {
        self.revision += 1;
        self.purged_index = Some(index);
        self.purge_mark = Some(mark);
        self.durable = self.durable.max(Some(index));

        match &self.last {
            Some(last) if last.index > index => {
                self.first = self.first.map(|first| first.max(index + 1));
            }
            _ => {
                self.first = None;
                self.last = None;
            }
        }

        while self.cache.front().is_some_and(|record| record.index <= index) {
            self.forget_first();
        }
    }

    /// Gives `change` the next sequence number, and adds it to the writer's queue.
    pub(super) fn queue(&mut self, change: LogChange, bytes: usize, done: Done) {
        let sequence = self.next_sequence;
        self.next_sequence += 1;
        self.queued_bytes += bytes;
        self.queue.push_back(Queued { sequence, change, bytes, done });
    }

    /// Takes changes from the front of the queue until they reach `max_bytes`. Takes at least one,
    /// if there is any.
    pub(super) fn take_group(&mut self, max_bytes: usize) -> Vec<Queued> {
        let mut bytes = 0;
        let mut count = 0;
        for queued in &self.queue {
            bytes += queued.bytes;
            count += 1;
            if bytes >= max_bytes {
                break;
            }
        }

        self.queue.drain(..count).collect()
    }

    /// Returns whether the queue is empty. The writer may still be busy with a group that it has
    /// taken.
    pub(super) fn nothing_waits(&self) -> bool {
        self.queue.is_empty()
    }

    /// Notes that all changes up to `sequence` are in the engine, and their records durable.
    /// Returns the callers of [`Core::when_durable`] that waited for this.
    pub(super) fn mark_durable(&mut self, sequence: u64) -> Vec<Done> {
        while let Some(pending) = self.pending.front()
            && pending.sequence <= sequence
        {
            self.durable = self.durable.max(Some(pending.last));
            self.pending.pop_front();
        }

        if self.waiters.is_empty() {
            return Vec::new();
        }

        let (ready, waiting): (Vec<_>, Vec<_>) = std::mem::take(&mut self.waiters)
            .into_iter()
            .partition(|(wanted, _)| *wanted <= sequence);
        self.waiters = waiting;
        ready.into_iter().map(|(_, done)| done).collect()
    }

    /// Counts a finished group, and frees the room that it took in the queue and in the cache.
    pub(super) fn release_group(&mut self, bytes: usize, records: usize, options: &LogOptions) {
        self.queued_bytes -= bytes;
        self.written_groups += 1;
        self.written_records += u64::try_from(records).expect("a length fits 64 bits");
        self.evict(options.cache_bytes);
    }

    /// Keeps `done` until the records up to `index` are durable. If there is nothing to wait for,
    /// returns it with its result.
    pub(super) fn when_durable(
        &mut self,
        index: u64,
        done: Done,
    ) -> Option<(Done, Result<(), StorageError>)> {
        if let Some(failed) = &self.failed {
            return Some((done, Err(failed.clone())));
        }

        // Appends become durable in order, so it is enough to wait for the newest one that has such
        // a record.
        match self.pending.iter().rev().find(|pending| pending.first <= index) {
            None => Some((done, Ok(()))),
            Some(pending) => {
                self.waiters.push((pending.sequence, done));
                None
            }
        }
    }

    /// Stops the log, and keeps its first failure. Returns the callers to notify: those of the
    /// queued changes in order, and then those of [`Core::when_durable`].
    pub(super) fn fail(&mut self, error: &StorageError) -> Vec<Done> {
        if self.failed.is_none() {
            self.failed = Some(error.poison());
        }

        // A group that the writer has taken still counts, until the writer releases it.
        let queue = std::mem::take(&mut self.queue);
        self.queued_bytes -= queue.iter().map(|queued| queued.bytes).sum::<usize>();

        let waiters = std::mem::take(&mut self.waiters);
        let queued = queue.into_iter().map(|queued| queued.done);
        queued.chain(waiters.into_iter().map(|(_, done)| done)).collect()
    }

    /// Returns the record `index` if it is in the cache.
    pub(super) fn cached(&self, index: u64) -> Option<&Record> {
        let front = self.cache.front()?.index;
        let offset = usize::try_from(index.checked_sub(front)?).ok()?;
        self.cache.get(offset)
    }

    pub(super) fn stats(&self) -> LogStats {
        LogStats {
            queued_bytes: self.queued_bytes,
            cached_bytes: self.cache_bytes,
            groups: self.written_groups,
            records: self.written_records,
            durable: self.durable,
            failed: self.failed.is_some(),
            ..LogStats::default()
        }
    }

    /// Drops the oldest records until the cache is within `limit_bytes`, but none that is not
    /// written yet.
    fn evict(&mut self, limit_bytes: usize) {
        let first_unwritten = self.pending.front().map_or(u64::MAX, |pending| pending.first);
        while self.cache_bytes > limit_bytes
            && self.cache.front().is_some_and(|record| record.index < first_unwritten)
        {
            self.forget_first();
        }
    }

    fn forget_first(&mut self) {
        if let Some(record) = self.cache.pop_front() {
            self.cache_bytes -= record.bytes.len() + RECORD_OVERHEAD_BYTES;
        }
    }

    fn forget_last(&mut self) {
        if let Some(record) = self.cache.pop_back() {
            self.cache_bytes -= record.bytes.len() + RECORD_OVERHEAD_BYTES;
        }
    }
}
