//! Transactions: changes on top of the last commit, kept in memory until they are committed.
//!
//! The interface is infallible on purpose: the domain's decision cannot handle a failed disk. The first storage error
//! is latched, every later `get` returns `None`, and the commit refuses.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::key::{Hashed, Key, hash};
use super::live::Live;
use super::merge::Range;
use super::{Digest, Inner, check_change};
use crate::{KeyValue, Order, StorageError};

/// A transaction's pending write to one key.
pub(super) struct PendingWrite {
    pub(super) hash: u64,
    pub(super) value: Option<Vec<u8>>,
    /// The key has no value at the last commit, for certain.
    is_new: bool,
}

/// The parts of a transaction that a commit needs.
pub(super) struct Prepared {
    /// The writes that change something, in key order.
    pub(super) writes: Vec<(Key, PendingWrite)>,
    /// The digest after them.
    pub(super) digest: Digest,
    pub(super) commits: u64,
}

/// A group of changes. Sees its own writes. Dropped without a commit it leaves no trace.
pub struct Transaction {
    inner: Arc<Inner>,
    digest: Digest,
    commits: u64,
    overlay: BTreeMap<Key, PendingWrite>,
    error: OnceCell<StorageError>,
}

impl Transaction {
    pub(super) fn new(inner: Arc<Inner>, digest: Digest, commits: u64) -> Transaction {
        Transaction { inner, digest, commits, overlay: BTreeMap::new(), error: OnceCell::new() }
    }

    /// Compares each write with the last commit, which the digest needs.
    pub(super) fn prepare(mut self) -> Result<Prepared, StorageError> {
        let mut digest = self.digest;
        let mut writes = Vec::with_capacity(self.overlay.len());
        for (key, write) in std::mem::take(&mut self.overlay) {
            let hash = write.hash;
            let after = write.value.as_deref();
            let mut replace = |before: Option<&[u8]>| {
                let differs = before != after;
                if differs {
                    digest.replace(hash, before, after);
                }
                differs
            };
            let differs = if write.is_new {
                replace(None)
            } else {
                let key = Hashed { hash, bytes: &key };
                self.below(|live| live.get(&self.inner.blobs, key, replace)) == Some(true)
            };
            if differs {
                writes.push((key, write));
            }
        }
        match self.error.into_inner() {
            Some(error) => Err(error),
            None => Ok(Prepared { writes, digest, commits: self.commits }),
        }
    }

    /// The value of `key`, if any. `None` also after a storage error.
    #[must_use]
    pub fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.get_with(key, <[u8]>::to_vec)
    }

    /// As [`Transaction::get`], without a copy. `read` runs under a lock, so it must not use the state.
    pub fn get_with<T>(&self, key: &[u8], read: impl FnOnce(&[u8]) -> T) -> Option<T> {
        if let Some(write) = self.overlay.get(&Key::from(key)) {
            return write.value.as_deref().map(read);
        }
        let key = Hashed::new(key);
        self.below(|live| live.get(&self.inner.blobs, key, |value| value.map(read)))?
    }

    /// At most `limit` entries with keys in `[from, to)`, in `order`; an empty `to` means no
    /// bound. Nothing after a storage error.
    #[must_use]
    pub fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<KeyValue> {
        let range = Range { from, to, order };
        let found = self.below(|live| {
            let own = range.of(&self.overlay, |write| write.value.as_deref());
            live.scan(&self.inner.blobs, Some(own), range, limit)
        });
        found.unwrap_or_default()
    }

    /// Sets `key` to `value`. A key or value above its limit is a storage error.
    pub fn put(&mut self, key: &[u8], value: Vec<u8>) {
        self.change(key, Some(value), false);
    }

    /// As [`Transaction::put`], for a key that has no value for certain: nothing is read. If it had one, the digest would
    /// count both, and the next check of the stored state would say that it is damaged.
    pub fn put_new(&mut self, key: &[u8], value: Vec<u8>) {
        self.change(key, Some(value), true);
    }

    pub fn delete(&mut self, key: &[u8]) {
        self.change(key, None, false);
    }

    /// The first storage error, if there was one: then the commit will refuse.
    #[must_use]
    #[inline]
    pub fn error(&self) -> Option<StorageError> {
        self.error.get().cloned()
    }

    fn change(&mut self, key: &[u8], value: Option<Vec<u8>>, is_new: bool) {
        if let Err(error) = check_change((key, value.as_deref())) {
            return self.latch(error);
        }
        let first = || PendingWrite { hash: hash(key), value: None, is_new };
        self.overlay.entry(Key::from(key)).or_insert_with(first).value = value;
    }

    /// Reads the last commit; its failure is latched.
    fn below<T>(&self, read: impl FnOnce(&Live) -> Result<T, StorageError>) -> Option<T> {
        if self.error.get().is_some() {
            return None;
        }
        let live = self.inner.live.read();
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

    fn latch(&self, error: StorageError) {
        self.error.get_or_init(|| error);
    }
}
