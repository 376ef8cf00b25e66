//! Faults of the in-memory disk: parts that cannot be read any more, and syncs that fail for good.
//!
//! The log verifies the data that it reads, so a flipped bit is enough there
//! ([`MemoryDisk::corrupt_value`]). Pages of the state are verified by the underlying store, which
//! returns an error for a damaged one; this module simulates that error.
//!
//! [`MemoryDisk::corrupt_value`]: mesto_storage::MemoryDisk::corrupt_value

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use mesto_storage::{Engine, EngineLayer, KeyValue, Order, StorageError, Tree};
use parking_lot::Mutex;

/// The faults of a disk. They stay with the disk across process restarts.
#[derive(Clone, Default)]
pub(crate) struct DiskFaults {
    unreadable: Arc<Mutex<Option<Vec<u8>>>>,
    met: Arc<AtomicBool>,
    is_lost: Arc<AtomicBool>,
    sync_error: Arc<Mutex<Option<&'static str>>>,
}

impl DiskFaults {
    /// The directory is deleted, while its open files go on working.
    pub(crate) fn lose_directory(&self) {
        self.is_lost.store(true, Ordering::Relaxed);
    }

    /// From now on every sync of the log fails with this error of the system.
    pub(crate) fn fail_syncs(&self, error: &'static str) {
        *self.sync_error.lock() = Some(error);
    }

    /// From now on the piece under this key of the state cannot be read.
    pub(crate) fn spoil(&self, key: Vec<u8>) {
        *self.unreadable.lock() = Some(key);
    }

    /// Whether anything tried to read it.
    pub(crate) fn was_met(&self) -> bool {
        self.met.load(Ordering::Relaxed)
    }

    /// The engine as it is on a sick disk.
    pub(crate) fn wrap(&self, engine: Arc<dyn Engine>) -> Arc<dyn Engine> {
        Arc::new(FaultyEngine { engine, disk_faults: self.clone() })
    }

    fn check(&self, tree: Tree, hit: impl FnOnce(&[u8]) -> bool) -> Result<(), StorageError> {
        let unreadable = self.unreadable.lock();
        match unreadable.as_deref() {
            Some(key) if tree == Tree::State && hit(key) => {
                self.met.store(true, Ordering::Relaxed);
                Err(StorageError::Corruption {
                    what: Arc::from("a piece of the state, by a fault of the simulation"),
                })
            }
            _ => Ok(()),
        }
    }
}

struct FaultyEngine {
    engine: Arc<dyn Engine>,
    disk_faults: DiskFaults,
}

impl EngineLayer for FaultyEngine {
    fn below(&self) -> &dyn Engine {
        self.engine.as_ref()
    }

    fn is_lost(&self) -> bool {
        self.disk_faults.is_lost.load(Ordering::Relaxed)
    }

    fn flush_log(&self) -> Result<(), StorageError> {
        match *self.disk_faults.sync_error.lock() {
            Some(error) => Err(StorageError::Io {
                action: Arc::from("sync the log"),
                source: Arc::new(std::io::Error::other(error)),
            }),
            None => self.engine.flush_log(),
        }
    }

    fn get(&self, tree: Tree, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
        self.disk_faults.check(tree, |bad| bad == key)?;
        self.engine.get(tree, key)
    }

    fn scan(
        &self,
        tree: Tree,
        from: &[u8],
        to: &[u8],
        order: Order,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        let pairs = self.engine.scan(tree, from, to, order, limit)?;
        self.disk_faults.check(tree, |bad| pairs.iter().any(|(key, _)| key == bad))?;
        Ok(pairs)
    }
}
