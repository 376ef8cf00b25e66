//! Transactions: changes on top of the last commit, kept in memory until they are committed.
//!
//! The overlay has the keys that were changed, each with what was there before, which the digest needs.
//!
//! The interface is infallible on purpose: the domain's decision cannot handle a failed disk. The
//! first storage error is latched, every later `get` answers `None`, and the commit refuses.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::head::Head;
use super::key::Key;
use super::memtable::{Live, MaybeValue};
use super::merge::Range;
use super::{Inner, check_change};
use crate::{Entry, Order, StorageError};

/// A key's value at the last commit, and what this transaction makes of it.
pub(super) struct Slot {
    pub(super) before: MaybeValue,
    pub(super) after: Option<Vec<u8>>,
}

pub(super) type Overlay = BTreeMap<Key, Slot>;

type Before = fn(&Transaction, &Key) -> MaybeValue;

/// A group of changes. Sees its own writes. Dropped without a commit it leaves no trace.
pub struct Transaction {
    inner: Arc<Inner>,
    base: Head,
    commits: u64,
    overlay: Overlay,
    error: RefCell<Option<StorageError>>,
}

impl Transaction {
    pub(super) fn new(inner: Arc<Inner>, base: Head, commits: u64) -> Transaction {
        Transaction {
            inner,
            base,
            commits,
            overlay: Overlay::new(),
            error: RefCell::new(None),
        }
    }

    pub(super) fn into_parts(self) -> Result<(Overlay, Head, u64), StorageError> {
        match self.error.into_inner() {
            Some(error) => Err(error),
            None => Ok((self.overlay, self.base, self.commits)),
        }
    }

    /// The value of `key`, if any. `None` also after a storage error.
    #[must_use]
    pub fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        let key = Key::from(key);
        match self.overlay.get(&key) {
            Some(slot) => slot.after.clone(),
            None => self.fetch(&key).map(|value| value.to_vec()),
        }
    }

    /// At most `limit` entries with keys in `[from, to)`, in `order`; an empty `to` means no
    /// bound. Nothing after a storage error.
    #[must_use]
    pub fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Entry> {
        let range = Range { from, to, order };
        let found = self.below(|live| {
            let own = range.of(&self.overlay, |slot| slot.after.as_deref());
            live.scan(&self.inner.blobs, Some(own), range, limit)
        });
        found.unwrap_or_default()
    }

    /// Sets `key` to `value`. A key or value above its limit is a storage error.
    pub fn put(&mut self, key: &[u8], value: Vec<u8>) {
        self.change(key, Some(value), Transaction::fetch);
    }

    /// As [`Transaction::put`], for a key that has no value for certain: nothing is read. If it had one, the digest would
    /// count both, and the next check of the stored state would say that it is damaged.
    pub fn put_new(&mut self, key: &[u8], value: Vec<u8>) {
        self.change(key, Some(value), |_, _| None);
    }

    pub fn delete(&mut self, key: &[u8]) {
        self.change(key, None, Transaction::fetch);
    }

    /// The first storage error, if there was one: then the commit will refuse.
    #[must_use]
    pub fn error(&self) -> Option<StorageError> {
        self.error.borrow().clone()
    }

    fn change(&mut self, key: &[u8], after: Option<Vec<u8>>, before: Before) {
        if let Err(error) = check_change((key, after.as_deref())) {
            return self.latch(error);
        }
        let key = Key::from(key);
        if let Some(slot) = self.overlay.get_mut(&key) {
            slot.after = after;
            return;
        }
        let before = before(self, &key);
        self.overlay.insert(key, Slot { before, after });
    }

    fn fetch(&self, key: &Key) -> MaybeValue {
        self.below(|live| live.get(&self.inner.blobs, key))?
    }

    /// Reads the last commit; its failure is latched.
    fn below<T>(&self, read: impl FnOnce(&Live) -> Result<T, StorageError>) -> Option<T> {
        if self.error.borrow().is_some() {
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
        self.error.borrow_mut().get_or_insert(error);
    }
}
