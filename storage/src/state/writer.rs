//! The state writer: flushes frozen memtables into tables, in the background.
//!
//! ```text
//!   oldest frozen memtable ──► wait until its log records are durable
//!                          ──► write new tables, their manifest, then the head that names it
//!                          ──► remove the tables that they replace
//! ```
//! It works in small steps, and pauses after each for as long as the step took. So it uses about
//! half of a processor and of the engine's time, unless commits are about to run out of room.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use parking_lot::Mutex;

use super::head::StoredHead;
use super::live::FrozenMemtable;
use super::scrubber::Scrubber;
use super::shared::{Shared, Waiting, answer};
use super::tables::{Compaction, Partition, Tables};
use crate::{Log, StorageError};

/// The longest pause between two steps, however long the last one took.
const LONGEST_PAUSE: Duration = Duration::from_millis(20);

/// The slot into which the log puts the result of [`Log::when_durable`].
type SyncReceiver = Arc<Mutex<Option<Result<(), StorageError>>>>;

/// The stages of a memtable's flush, in their order.
enum Task {
    Idle,
    /// Waits until the log records that the memtable contains are durable.
    AwaitLog(Arc<FrozenMemtable>, SyncReceiver),
    /// Merges the memtable into new tables.
    Compaction(Arc<FrozenMemtable>, Box<Compaction>),
}

/// Flushes what [`super::State`] commits into the engine. There is exactly one, and dropping it
/// ends the state for good.
pub struct StateWriter {
    shared: Arc<Shared>,
    log: Log,
    task: Task,
}

impl Drop for StateWriter {
    fn drop(&mut self) {
        self.shared.fail(&StorageError::Closed);
    }
}

impl StateWriter {
    pub(super) fn new(shared: Arc<Shared>, log: Log) -> StateWriter {
        StateWriter { shared, log, task: Task::Idle }
    }

    /// Flushes memtables until every handle of the state is gone, or the state fails. Changes that
    /// are not flushed by then are recovered from the log. While it is idle it scrubs the tables,
    /// and damage stops the state.
    ///
    /// It blocks, so give it a thread of its own.
    pub fn run(mut self) {
        let mut scrubber = Scrubber::new();

        loop {
            let began = Instant::now();
            let worked = self.step();
            if self.shared.live.read().failed.is_some() {
                return;
            }

            if worked {
                self.pause(began.elapsed());
                if self.shared.waiting.lock().closed {
                    return;
                }
                continue;
            }

            // There is nothing to do: sleep until there is, the state is closed, or a scrub step
            // is due.
            let mut waiting = self.shared.waiting.lock();
            let is_idle = |waiting: &mut Waiting| !waiting.has_work && !waiting.closed;
            self.shared.work.wait_while_until(&mut waiting, is_idle, scrubber.due);
            if std::mem::take(&mut waiting.has_work) {
                continue;
            }
            if waiting.closed {
                return;
            }

            // The scrub locks `live`, which comes before `waiting` in the order of locks.
            drop(waiting);
            if let Err(error) = scrubber.step(&self.shared) {
                tracing::error!(%error, "a scrub could not read the state");
                self.shared.fail(&error);
            }
        }
    }

    /// Does one step of work. Returns `false` if there was nothing to do, the log has not synced
    /// the next memtable's records yet, or the state has failed before.
    ///
    /// It is public for simulations, which have no threads.
    pub fn step(&mut self) -> bool {
        if self.shared.live.read().failed.is_some() {
            return false;
        }

        let began = Instant::now();
        let outcome = self.advance();
        let busy_us = u64::try_from(began.elapsed().as_micros()).unwrap_or(u64::MAX);
        self.shared.counts.busy_us.fetch_add(busy_us, Ordering::Relaxed);

        match outcome {
            Ok(worked) => worked,
            Err(error) => {
                tracing::error!(%error, "the state cannot be written any more");
                self.shared.fail(&error);
                true
            }
        }
    }

    /// Sets a callback for when there is work for [`StateWriter::step`]. It runs on the thread that
    /// caused the work.
    pub fn on_work(&mut self, wake: Box<dyn Fn() + Send + Sync>) {
        *self.shared.wake.lock() = Some(Arc::from(wake));
    }

    /// Sleeps for as long as the last step has `worked`, unless commits are about to wait for this
    /// writer.
    fn pause(&self, worked: Duration) {
        // Commits wait at twice the size of a memtable, so the pauses end at one and a half.
        let is_urgent = {
            let live = self.shared.live.read();
            2 * live.bytes() > 3 * self.shared.options.max_memtable_bytes
        };
        if !is_urgent {
            std::thread::sleep(worked.min(LONGEST_PAUSE));
        }
    }

    /// Removes some of the replaced tables, and advances the flush. Returns whether either had
    /// work.
    fn advance(&mut self) -> Result<bool, StorageError> {
        // This is part of every step, or leftovers would pile up while memtables keep coming.
        let had_leftovers = self.shared.blobs.has_leftovers();
        self.shared.blobs.remove_leftovers()?;

        let advanced = self.advance_task()?;
        Ok(advanced || had_leftovers)
    }

    /// Does one step of the current task. Returns `false` if it has to wait.
    fn advance_task(&mut self) -> Result<bool, StorageError> {
        // The task is taken out. An arm that has not finished it puts it back.
        match std::mem::replace(&mut self.task, Task::Idle) {
            Task::Idle => Ok(self.begin_flush()),
            Task::AwaitLog(frozen, receiver) => {
                let received = receiver.lock().take();
                let Some(synced) = received else {
                    self.task = Task::AwaitLog(frozen, receiver);
                    return Ok(false);
                };
                synced?;

                self.begin_compaction(frozen)?;
                Ok(true)
            }
            Task::Compaction(frozen, mut compaction) => {
                match compaction.step(&self.shared.blobs, &frozen.memtable)? {
                    Some(partitions) => self.finish_flush(&frozen, partitions)?,
                    None => self.task = Task::Compaction(frozen, compaction),
                }
                Ok(true)
            }
        }
    }

    /// Begins to flush the oldest frozen memtable. Returns `false` if there is none.
    fn begin_flush(&mut self) -> bool {
        let oldest = self.shared.live.read().frozen.front().cloned();
        let Some(frozen) = oldest else {
            return false;
        };

        // An entry can be applied before this node's own log has synced it, but the state on disk
        // must never be ahead of the log on disk.
        let receiver = SyncReceiver::default();
        let sender = Arc::clone(&receiver);
        let shared = Arc::downgrade(&self.shared);
        self.log.when_durable(
            frozen.head.applied.index,
            Box::new(move |result| {
                *sender.lock() = Some(result);
                if let Some(shared) = shared.upgrade() {
                    shared.notify();
                }
            }),
        );

        self.task = Task::AwaitLog(frozen, receiver);
        true
    }

    /// Begins to merge `frozen` into the current tables.
    fn begin_compaction(&mut self, frozen: Arc<FrozenMemtable>) -> Result<(), StorageError> {
        self.shared.ensure_head()?;
        let compaction = Compaction::new(&self.shared.live.read().tables, &self.shared.options);
        self.task = Task::Compaction(frozen, Box::new(compaction));
        Ok(())
    }

    /// Makes `partitions`, which contain the memtable `frozen`, the stored state, and drops the
    /// memtable from the live one.
    fn finish_flush(
        &self,
        frozen: &Arc<FrozenMemtable>,
        partitions: Vec<Partition>,
    ) -> Result<(), StorageError> {
        let shared = &self.shared;
        let head_guard = shared.head_lock.lock();
        if !self.is_oldest(frozen) {
            // An import has replaced the state meanwhile. No head names the new tables, so they
            // become leftovers.
            return Ok(());
        }

        // The engine keeps the order of writes, so the head comes last. That one write switches the
        // stored state.
        let (tables, manifest) = Tables::write(&shared.blobs, partitions)?;
        let head = frozen.head.clone();
        StoredHead::Of { head, manifest }.write(shared.engine.as_ref())?;

        // Update the cache while the memtable still hides these keys from readers, so that none
        // sees an old value.
        let entry_cache = Arc::clone(&shared.live.read().entry_cache);
        for (key, value) in frozen.memtable.entries() {
            entry_cache.refresh(&key, || value.map(Arc::from));
        }

        // Exchange the memtable for the new tables, in one step for readers. The active memtable
        // may have filled up meanwhile.
        let index = frozen.head.applied.index;
        let mut live = shared.live.write();
        let old_tables = std::mem::replace(&mut live.tables, Arc::new(tables));
        live.persisted = Some(index);
        live.frozen.pop_front();
        live.freeze_if_full();

        // Collect the callers who waited for this index, or for room.
        let mut waiting = shared.waiting.lock();
        let mut ready = waiting.take_up_to(index);
        if live.has_room() {
            ready.append(&mut waiting.room);
        }

        // No lock is held while the old tables are freed, or the callers are answered.
        drop(waiting);
        drop(live);
        drop(head_guard);
        drop(old_tables);

        let entries = frozen.memtable.entries().len() as u64;
        shared.counts.entries.fetch_add(entries, Ordering::Relaxed);
        shared.counts.memtables.fetch_add(1, Ordering::Relaxed);
        answer(ready, &Ok(()));
        Ok(())
    }

    /// Returns whether `frozen` is still the oldest memtable of the live state.
    fn is_oldest(&self, frozen: &Arc<FrozenMemtable>) -> bool {
        let live = self.shared.live.read();
        live.frozen.front().is_some_and(|oldest| Arc::ptr_eq(oldest, frozen))
    }
}
