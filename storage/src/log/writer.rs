//! The log writer (group commit): writes all queued changes, syncs once, and notifies each caller.

use std::mem::DropGuard;
use std::sync::Arc;

use super::chunk::{self, decode, index_of, key};
use super::core::{LogChange, Queued};
use super::reader::chunk_with;
use super::{Done, Record, Shared, metadata};
use crate::{Engine, KeyValue, Order, StorageError, Tree, Value};

/// The number of chunks that are removed at a time, so that a purge never holds up a group for
/// long.
const REMOVE_CHUNKS: usize = 128;

/// Writes and flushes what [`super::Log`] queues. There is exactly one, and dropping it stops
/// the log for good.
pub struct LogWriter {
    shared: Arc<Shared>,
    /// The index of the last purged record, as the engine has it. The handles may be ahead.
    purged_index: Option<u64>,
    /// Whether the engine may still hold chunks that have only purged records.
    has_purged_chunks: bool,
    /// Whether something was written since the last flush.
    unflushed: bool,
    /// Whether the tree may hold no chunk, so that the next record may be the log's first.
    maybe_empty: bool,
    written: Option<WrittenGroup>,
}

/// A group that is in the engine, and whose callers have not been answered yet.
struct WrittenGroup {
    dones: Vec<Done>,
    /// The sequence number of its last change.
    last_sequence: u64,
    bytes: usize,
    records: usize,
    /// Whether one of its changes must be durable before it is acknowledged.
    needs_flush: bool,
}

impl Drop for LogWriter {
    fn drop(&mut self) {
        let dones = self.written.take().map(|group| group.dones);
        self.fail(dones.unwrap_or_default(), &StorageError::Closed);
    }
}

impl LogWriter {
    pub(super) fn new(
        shared: Arc<Shared>,
        purged_index: Option<u64>,
        has_purged_chunks: bool,
    ) -> LogWriter {
        LogWriter {
            shared,
            purged_index,
            has_purged_chunks,
            unflushed: false,
            maybe_empty: true,
            written: None,
        }
    }

    /// Writes groups until the log fails, or until every handle is gone and the queue is written
    /// and flushed.
    ///
    /// It blocks, so give it a thread of its own. Meanwhile [`super::Log::append_here`] may do some
    /// of its work.
    pub fn run(self) {
        // The writer moves to where `append_here` can borrow it. The guard drops it however this
        // function ends, even by a panic, so that no caller waits for ever.
        let shared = Arc::clone(&self.shared);
        *shared.writer.lock() = Some(self);
        let _guard = DropGuard::new(&shared, |shared| {
            // Dropping the writer calls the waiting callers back, so it happens after the lock is
            // released.
            let writer = shared.writer.lock().take();
            drop(writer);
        });

        loop {
            // The writer's lock is held for one step only, and not while this thread sleeps.
            if shared.writer.lock().as_mut().is_some_and(LogWriter::step) {
                continue;
            }

            // The queue is checked again under the lock that the wait releases, so no wake-up is
            // lost.
            let mut core = shared.core.lock();
            if core.failed.is_some() {
                return;
            }
            if core.nothing_waits() {
                if core.closed {
                    break;
                }
                shared.work.wait(&mut core);
            }
        }

        // Removals of purged chunks, and metadata that need not be durable, may not be flushed yet.
        let unflushed = shared.writer.lock().as_ref().is_some_and(|writer| writer.unflushed);
        if unflushed && let Err(error) = shared.engine.flush_log() {
            tracing::error!(%error, "the last flush of the log failed");
        }
    }

    /// Writes, flushes and acknowledges only the first queued change.
    pub(super) fn write_one(&mut self) {
        self.finish_group();

        let group = self.shared.core.lock().take_group(0);
        if !group.is_empty() {
            self.write_group(group);
            self.finish_group();
        }
    }

    /// Makes one group commit, and removes some purged chunks. Returns `false` if there was nothing
    /// to do, or the log has failed.
    pub fn step(&mut self) -> bool {
        let worked = self.write();
        self.flush();
        worked
    }

    /// The first half of a [`LogWriter::step`]: writes one group, whose callers are answered in
    /// [`LogWriter::flush`]. Returns `false` if there was nothing to do, or the log has failed.
    ///
    /// The halves are public for simulations, in which time passes between them.
    pub fn write(&mut self) -> bool {
        // Only one group can be written and unanswered.
        self.finish_group();

        let group = {
            let mut core = self.shared.core.lock();
            if core.failed.is_some() {
                return false;
            }
            core.take_group(self.shared.options.max_group_bytes)
        };
        if group.is_empty() {
            // Purged chunks are work for the second half.
            return self.has_purged_chunks;
        }

        self.write_group(group);
        if self.shared.options.planted_bug_answer_before_flush {
            self.answer_early();
        }
        true
    }

    /// The second half of a step: makes the written group durable, notifies its callers, and
    /// removes some purged records.
    pub fn flush(&mut self) {
        self.finish_group();

        let failed = self.shared.core.lock().failed.is_some();
        if self.has_purged_chunks
            && !failed
            && let Err(error) = self.remove_purged()
        {
            self.shared.fail(&error);
        }
    }

    /// Sets a callback for when there is work for [`LogWriter::step`]. It runs on the thread that
    /// caused the work.
    pub fn on_work(&mut self, wake: Box<dyn Fn() + Send + Sync>) {
        *self.shared.wake.lock() = Some(Arc::from(wake));
    }

    /// Writes a group into the engine, and keeps it for [`LogWriter::finish_group`].
    fn write_group(&mut self, group: Vec<Queued>) {
        let bytes = group.iter().map(|queued| queued.bytes).sum();
        let last_sequence = group.last().map_or(0, |queued| queued.sequence);

        let mut dones = Vec::with_capacity(group.len());
        let mut changes = Vec::with_capacity(group.len());
        for queued in group {
            dones.push(queued.done);
            changes.push(queued.change);
        }

        // Even writing can wait for the disk: a purge flushes the engine first, and the journal
        // syncs when it begins a segment.
        let shared = Arc::clone(&self.shared);
        match shared.sync_timer.busy(|| self.write_changes(changes)) {
            Ok((records, needs_flush)) => {
                self.unflushed = true;
                self.written =
                    Some(WrittenGroup { dones, last_sequence, bytes, records, needs_flush });
            }
            Err(error) => self.fail(dones, &error),
        }
    }

    /// Flushes the written group if it needs to be durable, and notifies its callers.
    fn finish_group(&mut self) {
        let Some(group) = self.written.take() else {
            return;
        };

        // This is the one sync that all changes of the group share. Nobody is answered before it.
        if group.needs_flush {
            let flushed = self.shared.sync_timer.time(|| self.shared.engine.flush_log());
            if let Err(error) = flushed {
                self.fail(group.dones, &error);
                return;
            }
            self.unflushed = false;
        }

        self.acknowledge(group);
    }

    /// Reports success to the callers of [`super::Log::when_durable`] that waited for `group`, and
    /// then to its own callers.
    fn acknowledge(&self, group: WrittenGroup) {
        // Each lock ends with its statement, because a `Done` may call the log.
        let waiters = self.shared.core.lock().mark_durable(group.last_sequence);
        answer(waiters, &Ok(()));

        self.shared.core.lock().release_group(group.bytes, group.records, &self.shared.options);
        answer(group.dones, &Ok(()));
    }

    /// The planted bug: acknowledges the written group, and leaves its flush for later.
    fn answer_early(&mut self) {
        if let Some(group) = self.written.take() {
            let still_to_flush = WrittenGroup {
                dones: Vec::new(),
                last_sequence: group.last_sequence,
                bytes: 0,
                records: 0,
                needs_flush: group.needs_flush,
            };
            self.acknowledge(group);
            self.written = Some(still_to_flush);
        }
    }

    /// Stops the log for good. `dones` belong to the current group, which is older than the queue,
    /// so they are answered first.
    fn fail(&self, mut dones: Vec<Done>, error: &StorageError) {
        let later = self.shared.core.lock().fail(error);
        dones.extend(later);
        answer(dones, &Err(error.clone()));
    }

    /// Writes the changes in order. Returns the number of appended records, and whether a flush is
    /// needed.
    fn write_changes(&mut self, changes: Vec<LogChange>) -> Result<(usize, bool), StorageError> {
        let mut run: Vec<Record> = Vec::new();
        let mut appended = 0;
        let mut needs_flush = false;

        for change in changes {
            // Consecutive appends are gathered into a run, so that they share chunks. Any other
            // change ends the run.
            if !matches!(change, LogChange::Append(_)) {
                self.write_run(&mut run)?;
            }

            match change {
                LogChange::Append(records) => {
                    appended += records.len();
                    run.extend(records);
                    needs_flush = true;
                }
                LogChange::Truncate(from) => {
                    truncate(self.shared.engine.as_ref(), from)?;
                    self.maybe_empty = true;
                    needs_flush = true;
                }
                LogChange::Purge(index, meta_value) => {
                    self.write_purge(index, meta_value)?;
                    needs_flush = true;
                }
                LogChange::Meta { key, meta_value, durable } => {
                    metadata::write_meta(self.shared.engine.as_ref(), key, meta_value)?;
                    needs_flush |= durable;
                }
            }
        }

        self.write_run(&mut run)?;
        Ok((appended, needs_flush))
    }

    /// Writes a run of contiguous records as chunks, and empties it.
    fn write_run(&mut self, run: &mut Vec<Record>) -> Result<(), StorageError> {
        let Some(front) = run.first() else {
            return Ok(());
        };
        let engine = self.shared.engine.as_ref();

        // A log that was never purged stores where it begins, so that recovery notices lost first
        // chunks.
        let begins_log = self.maybe_empty
            && self.purged_index.is_none()
            && engine.scan(Tree::Log, &[], &[], Order::Ascending, 1)?.is_empty();
        if begins_log {
            metadata::write_base(engine, front.index)?;
        }

        for (key, value) in chunk::pack(run)? {
            engine.insert(Tree::Log, &key, value)?;
        }
        self.maybe_empty = false;
        run.clear();
        Ok(())
    }

    /// Stores the purge point. [`LogWriter::remove_purged`] removes the chunks later.
    fn write_purge(&mut self, index: u64, meta_value: Value) -> Result<(), StorageError> {
        // After the purge the log cannot rebuild the state up to `index`, so the state must be
        // durable first.
        let engine = self.shared.engine.as_ref();
        engine.flush()?;

        metadata::write_purge_point(engine, meta_value)?;
        self.purged_index = Some(index);
        self.has_purged_chunks = true;
        Ok(())
    }

    /// Removes up to [`REMOVE_CHUNKS`] of the chunks that hold only purged records.
    fn remove_purged(&mut self) -> Result<(), StorageError> {
        let Some(purged) = self.purged_index else {
            self.has_purged_chunks = false;
            return Ok(());
        };

        // One more chunk is read than may be removed, because `is_purged` looks at the next one.
        let engine = self.shared.engine.as_ref();
        let entries = engine.scan(Tree::Log, &[], &[], Order::Ascending, REMOVE_CHUNKS + 1)?;

        // Remove from the front, so that a crash in between leaves no gap.
        let mut removed = 0;
        for (position, entry) in entries.iter().enumerate().take(REMOVE_CHUNKS) {
            if !is_purged(entry, entries.get(position + 1), purged)? {
                break;
            }
            engine.remove(Tree::Log, &entry.0)?;
            removed += 1;
            self.unflushed = true;
        }

        self.has_purged_chunks = removed == REMOVE_CHUNKS;
        Ok(())
    }
}

fn answer(dones: Vec<Done>, result: &Result<(), StorageError>) {
    for done in dones {
        done(result.clone());
    }
}

/// Returns whether the chunk `entry` holds no record after `purged`. `next` is the chunk that
/// follows it.
fn is_purged(entry: &KeyValue, next: Option<&KeyValue>, purged: u64) -> Result<bool, StorageError> {
    let first = index_of(&entry.0)?;
    if first > purged {
        return Ok(false);
    }

    // The next key usually tells where this chunk ends, which saves decoding it. Fragments of one
    // record have the same index.
    if let Some((next_key, _)) = next {
        let next_first = index_of(next_key)?;
        if next_first == first || next_first <= purged + 1 {
            return Ok(true);
        }
    }

    Ok(decode(entry.clone())?.last_index() <= purged)
}

/// Removes the record `from` and all after it from the engine. It goes from the end backwards, so
/// that a crash in between leaves a longer log but never a gap.
fn truncate(engine: &dyn Engine, from: u64) -> Result<(), StorageError> {
    let start = key(from, 0);
    loop {
        let entries = engine.scan(Tree::Log, &start, &[], Order::Descending, REMOVE_CHUNKS)?;
        if entries.is_empty() {
            break;
        }
        for (key, _) in entries {
            engine.remove(Tree::Log, &key)?;
        }
    }

    truncate_last_chunk(engine, from)
}

/// Rewrites the last chunk that begins before `from`, if it holds records from `from` on, without
/// those.
fn truncate_last_chunk(engine: &dyn Engine, from: u64) -> Result<(), StorageError> {
    let Some(last_kept) = from.checked_sub(1) else {
        return Ok(());
    };
    let Some(chunk_key) = chunk_with(engine, last_kept)? else {
        return Ok(());
    };
    let Some(value) = engine.get(Tree::Log, &chunk_key)? else {
        return Ok(());
    };

    // A fragment belongs to a single record, which is before `from`.
    let chunk::Chunk::Packed { first, records } = decode((chunk_key, value))? else {
        return Ok(());
    };
    let kept: Vec<Record> = (first..from)
        .zip(&records)
        .map(|(index, bytes)| Record { index, bytes: bytes.clone() })
        .collect();
    if kept.len() == records.len() {
        return Ok(());
    }

    // The shorter chunk has the same key, so one atomic write replaces the old one.
    for (key, value) in chunk::pack(&kept)? {
        engine.insert(Tree::Log, &key, value)?;
    }
    Ok(())
}
