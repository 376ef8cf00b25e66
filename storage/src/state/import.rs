//! Imports a whole state: new tables are written beside the live ones, and then replace them in one atomic step.
//!
//! Until then nothing of them can be seen, and commits go on. After a crash half-way, or when the import is dropped,
//! the written data is garbage and is removed gradually.

use std::sync::Arc;

use super::head::{self, Head, StoredHead};
use super::live::Live;
use super::tables::{PartitionWriter, Tables};
use super::writer::answer;
use super::{Applied, Digest, Inner, WakeOnDrop, check_change};
use crate::{KeyValue, StorageError};

/// Another state being written. One at a time; dropped before [`Import::finish`] it is discarded.
pub struct Import {
    output: PartitionWriter,
    digest: Digest,
    entries: u64,
    last_key: Option<Vec<u8>>,
    _turn: Arc<()>,
    into: WakeOnDrop,
}

impl Import {
    pub(super) fn begin(inner: &Arc<Inner>) -> Result<Import, StorageError> {
        inner.ensure_head()?;
        let mut importing = inner.importing.lock();
        if importing.strong_count() > 0 {
            return Err(StorageError::misuse("an import is going on already"));
        }
        let turn = Arc::new(());
        *importing = Arc::downgrade(&turn);
        Ok(Import {
            output: PartitionWriter::new(&inner.options),
            digest: Digest::EMPTY,
            entries: 0,
            last_key: None,
            _turn: turn,
            into: WakeOnDrop(Arc::clone(inner)),
        })
    }

    /// Adds entries; keys must rise within a page and from page to page.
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
            check_change((&key, Some(&value)))?;
            self.output.add(&self.into.0.blobs, (&key, Some(&value)))?;
            self.digest.add(&key, &value);
            self.entries += 1;
            self.last_key = Some(key);
        }
        Ok(())
    }

    #[must_use]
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

    /// Makes the imported entries the live state, atomically and durably; unflushed changes to the old state are
    /// discarded. A transaction begun before cannot be committed any more.
    ///
    /// # Errors
    /// `Corruption` when the entries do not have `digest` (nothing changes then); `TooLarge` for
    /// the applied record; `Io` or `Poisoned` of the engine, which are final.
    pub fn finish(self, applied: Applied, digest: Digest) -> Result<(), StorageError> {
        self.check(digest)?;
        head::check_record(&applied)?;
        let inner = &self.into.0;
        let engine = inner.engine.as_ref();
        let (tables, manifest) = Tables::write(&inner.blobs, self.output.finish(&inner.blobs)?)?;
        let head = Head { digest, applied };
        let imported = Live::new(Some(head.clone()), tables, &inner.options);
        engine.flush()?;
        let turn = inner.head_turn.lock();
        StoredHead::Of { head, manifest }.write(engine)?;
        let old = inner.live.write().replace(imported);
        drop((turn, old));
        engine.flush()?;
        // The import satisfies all waiting callers.
        let waiting = inner.waiting.lock().take_all();
        answer(waiting, &Ok(()));
        Ok(())
    }
}
