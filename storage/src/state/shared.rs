//! What the state's handles share with its writer: the locks, the waiting callers and the counters.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Weak};

use parking_lot::{Condvar, Mutex, RwLock};

use super::head::StoredHead;
use super::live::Live;
use super::tables::BlobStore;
use super::{StateOptions, StateStats};
use crate::{Done, Engine, StorageError};

/// The state behind every handle. Its locks are taken in this order: `head_lock`, `live`,
/// `waiting`.
pub(super) struct Shared {
    pub(super) engine: Arc<dyn Engine>,
    pub(super) options: StateOptions,
    pub(super) blobs: BlobStore,
    /// Held from before the engine's head is written until `live` agrees with it. The writer and an
    /// import both write the head.
    pub(super) head_lock: Mutex<()>,
    pub(super) live: RwLock<Live>,
    pub(super) waiting: Mutex<Waiting>,
    /// Wakes [`super::StateWriter::run`], which waits on it with `waiting`.
    pub(super) work: Condvar,
    /// The callback of [`super::StateWriter::on_work`].
    pub(super) wake: Mutex<Option<Arc<dyn Fn() + Send + Sync>>>,
    pub(super) counts: Counts,
    /// Has a strong reference for as long as an [`super::Import`] exists.
    pub(super) importing: Mutex<Weak<()>>,
}

impl Shared {
    /// Tells the writer that there is work.
    pub(super) fn notify(&self) {
        // The flag keeps the news for a writer that is not waiting yet.
        self.waiting.lock().has_work = true;
        self.work.notify_one();

        // The callback is cloned, so that it runs without the lock.
        let wake = self.wake.lock().clone();
        if let Some(wake) = wake {
            wake();
        }
    }

    /// Tells the writer that the last handle of the state is gone.
    pub(super) fn close(&self) {
        self.waiting.lock().closed = true;
        self.notify();
    }

    /// Stops the state permanently, and passes the error to all waiting callers.
    pub(super) fn fail(&self, error: &StorageError) {
        // The failure is set first, so that no caller begins to wait after the others were
        // answered.
        self.live.write().failed.get_or_insert_with(|| error.poison());
        let waiting = self.waiting.lock().take_all();
        answer(waiting, &Err(error.clone()));
    }

    /// Writes a blank head if no state was stored yet. Call it before tables are written: tables
    /// without a head count as damage.
    pub(super) fn ensure_head(&self) -> Result<(), StorageError> {
        let _head_guard = self.head_lock.lock();
        if self.live.read().persisted.is_some() {
            return Ok(());
        }
        StoredHead::Blank.write(self.engine.as_ref())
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

/// Wakes the writer when it is dropped, to remove the tables that are no longer needed.
///
/// It must be the last field of a struct that holds tables, because fields are dropped in order.
pub(super) struct WakeOnDrop(pub(super) Arc<Shared>);

impl Drop for WakeOnDrop {
    fn drop(&mut self) {
        self.0.notify();
    }
}

/// The callers that wait for the writer, and the conditions that the writer waits for.
#[derive(Default)]
pub(super) struct Waiting {
    /// Each of these waits until the engine holds the state up to its index.
    persist: Vec<(u64, Done)>,
    /// These wait until there is room for a commit.
    pub(super) room: Vec<Done>,
    pub(super) has_work: bool,
    /// Whether the last handle was dropped.
    pub(super) closed: bool,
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

    /// Takes the callers that wait for `index` or an earlier one to be persisted.
    pub(super) fn take_up_to(&mut self, index: u64) -> Vec<Done> {
        let (ready, waiting): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.persist).into_iter().partition(|(wanted, _)| *wanted <= index);
        self.persist = waiting;
        ready.into_iter().map(|(_, done)| done).collect()
    }
}

/// Passes `result` to each waiting caller. No lock may be held, because a [`Done`] may call the
/// state.
pub(super) fn answer(waiting: Vec<Done>, result: &Result<(), StorageError>) {
    for done in waiting {
        done(result.clone());
    }
}

/// The writer's counters, for [`StateStats`].
#[derive(Default)]
pub(super) struct Counts {
    pub(super) memtables: AtomicU64,
    pub(super) entries: AtomicU64,
    pub(super) busy_us: AtomicU64,
    pub(super) scrubs: AtomicU64,
}
