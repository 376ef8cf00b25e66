//! Imports a whole state: new tables are written beside the live ones, and replace them atomically.
//!
//! Until then the new tables are invisible, and commits go on. After a crash half-way, or when the
//! import is dropped, the written data is garbage and is removed gradually.

use std::sync::Arc;

use super::head::{self, Head, StoredHead};
use super::live::Live;
use super::shared::{Shared, WakeOnDrop, answer};
use super::tables::{PartitionWriter, Tables};
use super::{Applied, Digest};
use crate::engine::check_key;
use crate::{KeyValue, StorageError};

/// A state that is being imported. There is at most one at a time. It is discarded if it is dropped
/// before [`Import::finish`].
pub struct Import {
    output: PartitionWriter,
    digest: Digest,
    entries: u64,
    last_key: Option<Vec<u8>>,
    /// Keeps another import from beginning, through `Shared::importing`.
    _in_progress: Arc<()>,
    state: WakeOnDrop,
}

impl Import {
    pub(super) fn begin(shared: &Arc<Shared>) -> Result<Import, StorageError> {
        shared.ensure_head()?;

        let mut importing = shared.importing.lock();
        if importing.strong_count() > 0 {
            return Err(StorageError::misuse("an import is going on already"));
        }
        let in_progress = Arc::new(());
        *importing = Arc::downgrade(&in_progress);

        Ok(Import {
            output: PartitionWriter::new(&shared.options),
            digest: Digest::EMPTY,
            entries: 0,
            last_key: None,
            _in_progress: in_progress,
            state: WakeOnDrop(Arc::clone(shared)),
        })
    }

    /// Adds entries. Their keys must be in ascending order, also from one page to the next.
    ///
    /// # Errors
    /// `Corruption` when keys do not rise; `TooLarge`; `Io` or `Poisoned` of the engine.
    pub fn put_page(&mut self, page: Vec<KeyValue>) -> Result<(), StorageError> {
        for (key, value) in page {
            if self.last_key.as_ref().is_some_and(|last| *last >= key) {
                return Err(StorageError::corruption(format!(
                    "the imported key {} does not rise",
                    crate::util::hex(&key)
                )));
            }
            check_key(&key)?;

            self.output.add(&self.state.0.blobs, (&key, Some(&value)))?;
            self.digest.add(&key, &value);
            self.entries += 1;
            self.last_key = Some(key);
        }
        Ok(())
    }

    /// Returns the number of entries imported so far.
    pub fn entries(&self) -> u64 {
        self.entries
    }

    /// Checks the entries imported so far against `digest`.
    ///
    /// # Errors
    /// `Corruption` when the entries do not have `digest`.
    pub fn check(&self, digest: Digest) -> Result<(), StorageError> {
        if self.digest == digest {
            return Ok(());
        }
        Err(StorageError::corruption(format!(
            "the {} imported entries have the digest {}, not {digest}",
            self.entries, self.digest
        )))
    }

    /// Makes the imported entries the live state, atomically and durably; unflushed changes to the
    /// old state are discarded. A transaction begun before cannot be committed any more.
    ///
    /// # Errors
    /// `Corruption` when the entries do not have `digest` (nothing changes then); `TooLarge` for
    /// the applied record; `Io` or `Poisoned` of the engine, which are final.
    pub fn finish(self, applied: Applied, digest: Digest) -> Result<(), StorageError> {
        self.check(digest)?;
        head::check_record(&applied)?;

        let shared = &self.state.0;
        let engine = shared.engine.as_ref();

        // Complete the new tables and sync them. No head names them yet.
        let partitions = self.output.finish(&shared.blobs)?;
        let (tables, manifest) = Tables::write(&shared.blobs, partitions)?;
        let head = Head { digest, applied };
        let imported = Live::new(Some(head.clone()), tables, &shared.options);
        engine.flush()?;

        // Switch the stored state, and then the live one. The lock keeps the writer from storing a
        // head of the old state after this one.
        let head_guard = shared.head_lock.lock();
        StoredHead::Of { head, manifest }.write(engine)?;
        let old = shared.live.write().replace(imported);
        drop(head_guard);
        drop(old);
        engine.flush()?;

        // The new state is persisted and has no memtables, so nobody has anything left to wait for.
        let waiting = shared.waiting.lock().take_all();
        answer(waiting, &Ok(()));
        Ok(())
    }
}
