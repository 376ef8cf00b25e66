//! An overlay: log entries that are applied over a snapshot of the state, and never stored.
//!
//! A dry run sends its commands here instead of to the log.

use super::{Applier, apply};
use crate::query::changed::{self, Changed};
use crate::store::read_cache::ReadCache;
use crate::store::scratch_store::{ScratchStore, Writes};
use crate::store::{Store, StoreMut, keys};
use crate::values::Stamp;

/// Every method must be given the same `snapshot`.
#[derive(Debug)]
pub struct Overlay {
    /// The writes of the timers that were due already, which are no effect of the commands.
    caught_up: Writes,
    written: Writes,
    /// The stamp of the last entry. Its time stands still.
    stamp: Stamp,
}

impl Overlay {
    /// Begins after the entry with the stamp's index, at the stamp's time.
    pub fn new(snapshot: &dyn Store, mut stamp: Stamp) -> Overlay {
        let mut store = ScratchStore::over(snapshot);
        fire_timers(&mut store, &mut stamp);
        Overlay { caught_up: store.into_writes(), written: Writes::new(), stamp }
    }

    pub fn stamp(&self) -> Stamp {
        self.stamp
    }

    /// As [`apply`], and then finishes the work that the command has left to timers.
    pub fn apply(&mut self, snapshot: &dyn Store, command: &[u8]) -> Vec<u8> {
        let before = ScratchStore::resume(snapshot, &self.caught_up);
        let mut store = ScratchStore::resume(&before, std::mem::take(&mut self.written));

        self.stamp.index += 1;
        let reply = apply(&mut store, self.stamp, command);
        fire_timers(&mut store, &mut self.stamp);

        self.written = store.into_writes();
        reply
    }

    /// Reads the state before the first command, and the state after the last.
    pub fn read<T>(
        &self,
        snapshot: &dyn Store,
        read: impl FnOnce(&dyn Store, &dyn Store) -> T,
    ) -> T {
        let before = ScratchStore::resume(snapshot, &self.caught_up);
        let after = ScratchStore::resume(&before, &self.written);
        read(&before, &after)
    }

    /// As [`Self::read`], for a reader that asks both states for the same few records again and
    /// again. Each is read from the snapshot once.
    pub fn read_cached<T>(
        &self,
        snapshot: &dyn Store,
        read: impl FnOnce(&dyn Store, &dyn Store) -> T,
    ) -> T {
        let cache = ReadCache::default();
        let caught_up = ScratchStore::resume(snapshot, &self.caught_up);
        let before = cache.reader(&caught_up);
        let after = ScratchStore::resume(&before, &self.written);
        read(&before, &after)
    }

    /// The records that the commands may have affected.
    pub fn changed(&self, snapshot: &dyn Store) -> Changed {
        self.read(snapshot, |before, after| changed::by_writes(&self.written, before, after))
    }
}

/// Applies empty entries until no timer is due, as the leader would.
fn fire_timers(store: &mut dyn StoreMut, stamp: &mut Stamp) {
    loop {
        let head = keys::HEAD.get_or_default(store);
        if head.next_due.is_none_or(|due| due > stamp.now) {
            return;
        }

        stamp.index += 1;
        let mut applier = Applier::new(store, *stamp, head);
        applier.fire_due().ok();
        keys::HEAD.put(applier.store, &applier.head);
    }
}
