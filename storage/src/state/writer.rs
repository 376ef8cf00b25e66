//! The state writer: flushes frozen memtables into tables, in the background.
//!
//! ```text
//!   oldest frozen memtable ──► what it was decided from is durable in the log
//!                          ──► new tables, their manifest, then the head that names it
//!                          ──► the tables that they replace are removed
//! ```
//! It works in small portions and pauses between them, so that it takes no more than half of a
//! processor and of the engine's attention, unless commits are about to run out of room.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use parking_lot::Mutex;

use super::head::StoredHead;
use super::live::FrozenMemtable;
use super::scrubber::Scrubber;
use super::tables::{Compaction, Partition, Tables};
use super::{Inner, StateStats};
use crate::{Done, Log, StorageError};

/// The longest pause between two portions, whatever the last one took.
const LONGEST_PAUSE: Duration = Duration::from_millis(20);

/// The callers that wait for the writer, and whether the writer has work.
#[derive(Default)]
pub(super) struct Waiting {
    /// Until the engine holds the state up to an index.
    persist: Vec<(u64, Done)>,
    /// Until commits may go on.
    room: Vec<Done>,
    work: bool,
    closed: bool,
}

impl Waiting {
    pub(super) fn for_index(&mut self, index: u64, done: Done) {
        self.persist.push((index, done));
    }

    pub(super) fn for_room(&mut self, done: Done) {
        self.room.push(done);
    }

    pub(super) fn take_all(&mut self) -> Vec<Done> {
        let persist = std::mem::take(&mut self.persist).into_iter();
        let room = std::mem::take(&mut self.room);
        persist.map(|(_, done)| done).chain(room).collect()
    }

    fn take_up_to(&mut self, index: u64) -> Vec<Done> {
        let all = std::mem::take(&mut self.persist);
        let (ready, waiting) = all.into_iter().partition(|(wanted, _)| *wanted <= index);
        self.persist = waiting;
        let ready: Vec<(u64, Done)> = ready;
        ready.into_iter().map(|(_, done)| done).collect()
    }
}

pub(super) fn answer(waiting: Vec<Done>, result: &Result<(), StorageError>) {
    for done in waiting {
        done(result.clone());
    }
}

#[derive(Default)]
pub(super) struct Counts {
    memtables: AtomicU64,
    entries: AtomicU64,
    busy_us: AtomicU64,
    pub(super) scrubs: AtomicU64,
}

impl Inner {
    pub(super) fn notify(&self) {
        self.waiting.lock().work = true;
        self.work.notify_one();
        let wake = self.wake.lock().clone();
        if let Some(wake) = wake {
            wake();
        }
    }

    /// Tells the writer that nobody holds the state any more.
    pub(super) fn close(&self) {
        self.waiting.lock().closed = true;
        self.notify();
    }

    /// Stops the state permanently, and passes the error to all waiting callers.
    pub(super) fn fail(&self, error: &StorageError) {
        self.live.write().failed.get_or_insert_with(|| error.poison());
        let waiting = self.waiting.lock().take_all();
        answer(waiting, &Err(error.clone()));
    }

    /// To be called before tables are written.
    pub(super) fn ensure_head(&self) -> Result<(), StorageError> {
        let _turn = self.head_turn.lock();
        if self.live.read().persisted.is_some() {
            return Ok(());
        }
        StoredHead::Blank.write(self.engine.as_ref())
    }

    fn is_oldest(&self, frozen: &Arc<FrozenMemtable>) -> bool {
        let live = self.live.read();
        let oldest = live.frozen.front();
        oldest.is_some_and(|oldest| Arc::ptr_eq(oldest, frozen))
    }

    pub(super) fn stats(&self) -> StateStats {
        let live = self.live.read();
        StateStats {
            memtables: live.frozen.len() + 1,
            memtable_bytes: live.bytes(),
            tables: live.tables.count(),
            persisted_index: live.persisted.unwrap_or(0),
            flushed_memtables: self.counts.memtables.load(Ordering::Relaxed),
            flushed_entries: self.counts.entries.load(Ordering::Relaxed),
            flush_us: self.counts.busy_us.load(Ordering::Relaxed),
            scrubs: self.counts.scrubs.load(Ordering::Relaxed),
            failed: live.failed.is_some(),
        }
    }
}

/// Where the log's answer to the writer arrives.
type SyncReceiver = Arc<Mutex<Option<Result<(), StorageError>>>>;

enum Task {
    Idle,
    /// The log has been asked to say when the memtable's log records are durable.
    Wait(Arc<FrozenMemtable>, SyncReceiver),
    Compaction(Arc<FrozenMemtable>, Box<Compaction>),
}

/// Flushes what [`super::State`] commits into the engine. There is exactly one, and dropping it
/// ends the state for good.
pub struct StateWriter {
    inner: Arc<Inner>,
    log: Log,
    task: Task,
}

impl Drop for StateWriter {
    fn drop(&mut self) {
        self.inner.fail(&StorageError::Closed);
    }
}

impl StateWriter {
    pub(super) fn new(inner: Arc<Inner>, log: Log) -> StateWriter {
        let task = Task::Idle;
        StateWriter { inner, log, task }
    }

    /// Works until every handle of the state is gone or a write failed; unflushed changes are then recovered from the
    /// log. While it is idle it scrubs the tables, and damage ends the state. Blocks: give it a thread of its own.
    pub fn run(mut self) {
        let mut scrubber = Scrubber::new();
        loop {
            let began = Instant::now();
            let worked = self.step();
            if self.inner.live.read().failed.is_some() {
                return;
            }
            if worked {
                self.pause(began.elapsed());
                if self.inner.waiting.lock().closed {
                    return;
                }
                continue;
            }
            let mut waiting = self.inner.waiting.lock();
            let is_idle = |waiting: &mut Waiting| !waiting.work && !waiting.closed;
            self.inner.work.wait_while_until(&mut waiting, is_idle, scrubber.due);
            if std::mem::take(&mut waiting.work) {
                continue;
            }
            if waiting.closed {
                return;
            }
            drop(waiting);
            if let Err(error) = scrubber.step(&self.inner) {
                tracing::error!(%error, "a scrub could not read the state");
                self.inner.fail(&error);
            }
        }
    }

    /// One portion of work. `false` when there was nothing to do, the log does not have yet
    /// what the next memtable needs, or the writer has failed. For simulations, which have no threads.
    pub fn step(&mut self) -> bool {
        if self.inner.live.read().failed.is_some() {
            return false;
        }
        let began = Instant::now();
        let outcome = self.advance();
        let busy = u64::try_from(began.elapsed().as_micros()).unwrap_or(u64::MAX);
        self.inner.counts.busy_us.fetch_add(busy, Ordering::Relaxed);
        match outcome {
            Ok(worked) => worked,
            Err(error) => {
                tracing::error!(%error, "the state cannot be written any more");
                self.inner.fail(&error);
                true
            }
        }
    }

    /// Sets who is told, from the caller's thread, that there is work for
    /// [`StateWriter::step`].
    pub fn on_work(&mut self, wake: Box<dyn Fn() + Send + Sync>) {
        *self.inner.wake.lock() = Some(Arc::from(wake));
    }

    /// Lets others have their turn, unless commits are about to wait for this writer.
    fn pause(&self, worked: Duration) {
        let pressed = {
            let live = self.inner.live.read();
            2 * live.bytes() > 3 * self.inner.options.max_memtable_bytes
        };
        if !pressed {
            std::thread::sleep(worked.min(LONGEST_PAUSE));
        }
    }

    /// Leftovers have their turn in every step, or they would pile up while memtables keep coming.
    fn advance(&mut self) -> Result<bool, StorageError> {
        let had_leftovers = self.inner.blobs.has_leftovers();
        self.inner.blobs.remove_leftovers()?;
        Ok(self.advance_task()? || had_leftovers)
    }

    fn advance_task(&mut self) -> Result<bool, StorageError> {
        match std::mem::replace(&mut self.task, Task::Idle) {
            Task::Idle => Ok(self.begin()),
            Task::Wait(frozen, answer) => {
                let answered = answer.lock().take();
                match answered {
                    None => {
                        self.task = Task::Wait(frozen, answer);
                        Ok(false)
                    }
                    Some(written) => {
                        written?;
                        self.inner.ensure_head()?;
                        let compaction =
                            Compaction::new(&self.inner.live.read().tables, &self.inner.options);
                        self.task = Task::Compaction(frozen, Box::new(compaction));
                        Ok(true)
                    }
                }
            }
            Task::Compaction(frozen, mut compaction) => {
                match compaction.step(&self.inner.blobs, &frozen.memtable)? {
                    Some(partitions) => self.finish(&frozen, partitions)?,
                    None => self.task = Task::Compaction(frozen, compaction),
                }
                Ok(true)
            }
        }
    }

    /// Takes up the oldest frozen memtable, if there is one.
    fn begin(&mut self) -> bool {
        let oldest = self.inner.live.read().frozen.front().cloned();
        let Some(frozen) = oldest else {
            return false;
        };
        let answer = SyncReceiver::default();
        let place = Arc::clone(&answer);
        let inner = Arc::downgrade(&self.inner);
        self.log.when_durable(
            frozen.head.applied.index,
            Box::new(move |result| {
                *place.lock() = Some(result);
                if let Some(inner) = inner.upgrade() {
                    inner.notify();
                }
            }),
        );
        self.task = Task::Wait(frozen, answer);
        true
    }

    /// Makes `partitions`, which contain the memtable, the stored state, and forgets the memtable.
    fn finish(
        &self,
        frozen: &Arc<FrozenMemtable>,
        partitions: Vec<Partition>,
    ) -> Result<(), StorageError> {
        let inner = &self.inner;
        let turn = inner.head_turn.lock();
        if !inner.is_oldest(frozen) {
            // An import took over meanwhile; nothing names the new tables.
            return Ok(());
        }
        let (tables, manifest) = Tables::write(&inner.blobs, partitions)?;
        let head = frozen.head.clone();
        StoredHead::Of { head, manifest }.write(inner.engine.as_ref())?;
        let entry_cache = Arc::clone(&inner.live.read().entry_cache);
        for (key, value) in frozen.memtable.entries() {
            entry_cache.refresh(&key, || value.map(Arc::from));
        }
        let index = frozen.head.applied.index;
        let mut live = inner.live.write();
        let replaced = std::mem::replace(&mut live.tables, Arc::new(tables));
        live.persisted = Some(index);
        live.frozen.pop_front();
        live.freeze_if_full();
        let mut waiting = inner.waiting.lock();
        let mut answered = waiting.take_up_to(index);
        if live.has_room() {
            answered.append(&mut waiting.room);
        }
        drop((waiting, live, turn, replaced));
        let entries = frozen.memtable.entries().len() as u64;
        inner.counts.entries.fetch_add(entries, Ordering::Relaxed);
        inner.counts.memtables.fetch_add(1, Ordering::Relaxed);
        answer(answered, &Ok(()));
        Ok(())
    }
}
