//! Transactions: changes on top of the last commit, kept in memory until they are committed.
//!
//! The interface is infallible on purpose: the domain's decision cannot handle a failed disk. The
//! first storage error is kept, every later read of the committed state finds nothing, and the
//! commit is refused.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::Digest;
use super::key::{Hashed, Key, hash};
use super::live::Live;
use super::merge::Range;
use super::shared::Shared;
use crate::engine::check_key;
use crate::{KeyValue, Order, StorageError};

/// A transaction's pending write to one key.
pub(super) struct PendingWrite {
    /// The hash of the key.
    pub(super) hash: u64,
    /// `None` deletes the key.
    pub(super) value: Option<Vec<u8>>,
    /// Whether the caller has promised that the key has no value at the last commit.
    is_new: bool,
}

/// The parts of a transaction that a commit needs.
pub(super) struct Prepared {
    /// The writes that change something, in key order.
    pub(super) writes: Vec<(Key, PendingWrite)>,
    /// The digest after them.
    pub(super) digest: Digest,
    /// The state's count of commits when the transaction began.
    pub(super) commits: u64,
}

/// A group of changes, which sees its own writes. If it is dropped without a commit, it leaves no
/// trace.
pub struct Transaction {
    shared: Arc<Shared>,
    /// The state's digest when the transaction began.
    digest: Digest,
    /// The state's count of commits when the transaction began.
    commits: u64,
    /// The writes so far, which hide the committed values of their keys.
    overlay: BTreeMap<Key, PendingWrite>,
    /// The first storage error.
    error: OnceCell<StorageError>,
}

impl Transaction {
    pub(super) fn new(shared: Arc<Shared>, digest: Digest, commits: u64) -> Transaction {
        Transaction { shared, digest, commits, overlay: BTreeMap::new(), error: OnceCell::new() }
    }

    /// Compares each write with the committed value, to compute the new digest and to drop the
    /// writes that change nothing.
    pub(super) fn prepare(mut self) -> Result<Prepared, StorageError> {
        let mut digest = self.digest;
        let mut writes = Vec::with_capacity(self.overlay.len());

        for (key, write) in std::mem::take(&mut self.overlay) {
            // This is a callback so that the old value is hashed where it lies, without a copy.
            let hash = write.hash;
            let after = write.value.as_deref();
            let mut update_digest = |before: Option<&[u8]>| {
                let differs = before != after;
                if differs {
                    digest.replace(hash, before, after);
                }
                differs
            };

            let differs = if write.is_new {
                update_digest(None)
            } else {
                let key = Hashed { hash, bytes: &key };
                self.read_committed(|live| live.get(&self.shared.blobs, key, update_digest))
                    == Some(true)
            };
            if differs {
                writes.push((key, write));
            }
        }

        // A read that failed in the loop has left its error here too.
        match self.error.into_inner() {
            Some(error) => Err(error),
            None => Ok(Prepared { writes, digest, commits: self.commits }),
        }
    }

    /// Returns the value of `key`, if it has one. After a storage error, only the transaction's own
    /// writes are found.
    pub fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.get_with(key, <[u8]>::to_vec)
    }

    /// Like [`Transaction::get`], but passes the value to `read` instead of copying it. `read` runs
    /// under a lock, so it must not use the state.
    pub fn get_with<T>(&self, key: &[u8], read: impl FnOnce(&[u8]) -> T) -> Option<T> {
        if let Some(write) = self.overlay.get(&Key::from(key)) {
            return write.value.as_deref().map(read);
        }

        let key = Hashed::new(key);
        self.read_committed(|live| live.get(&self.shared.blobs, key, |value| value.map(read)))?
    }

    /// Returns at most `limit` entries with keys in `[from, to)`, in `order`. An empty `to` means
    /// no upper bound. Returns nothing after a storage error.
    pub fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<KeyValue> {
        let range = Range { from, to, order };
        let found = self.read_committed(|live| {
            let own = range.changes_in(&self.overlay, |write| write.value.as_deref());
            live.scan(&self.shared.blobs, Some(own), range, limit)
        });
        found.unwrap_or_default()
    }

    /// Sets `key` to `value`. A key above its limit is a storage error.
    pub fn put(&mut self, key: &[u8], value: Vec<u8>) {
        self.change(key, Some(value), false);
    }

    /// Like [`Transaction::put`], for a key that is known to have no value, which saves the commit
    /// a read.
    ///
    /// If the key had a value, the digest would count both, and the next check of the stored state
    /// would report damage.
    pub fn put_new(&mut self, key: &[u8], value: Vec<u8>) {
        self.change(key, Some(value), true);
    }

    pub fn delete(&mut self, key: &[u8]) {
        self.change(key, None, false);
    }

    /// Returns the first storage error, if there was one. The commit is then refused.
    #[inline]
    pub fn error(&self) -> Option<StorageError> {
        self.error.get().cloned()
    }

    /// Records a write in the overlay.
    fn change(&mut self, key: &[u8], value: Option<Vec<u8>>, is_new: bool) {
        if let Err(error) = check_key(key) {
            return self.latch(error);
        }

        // `is_new` is about the last commit, so only the first write of a key sets it.
        let first_write = || PendingWrite { hash: hash(key), value: None, is_new };
        self.overlay.entry(Key::from(key)).or_insert_with(first_write).value = value;
    }

    /// Runs `read` on the commit that the transaction began on. Returns `None` if this or an
    /// earlier operation has failed.
    fn read_committed<T>(&self, read: impl FnOnce(&Live) -> Result<T, StorageError>) -> Option<T> {
        if self.error.get().is_some() {
            return None;
        }

        // The lock is taken for each read, so each must check that the state is still the same.
        let live = self.shared.live.read();
        let outcome = if live.commits == self.commits {
            read(&live)
        } else {
            Err(StorageError::misuse("another commit came between"))
        };
        drop(live);

        match outcome {
            Ok(found) => Some(found),
            Err(error) => {
                self.latch(error);
                None
            }
        }
    }

    /// Keeps `error`, unless there is an earlier one.
    fn latch(&self, error: StorageError) {
        self.error.get_or_init(|| error);
    }
}
