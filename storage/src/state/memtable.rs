//! The memtable: sorted changes in memory that are not flushed to tables yet.
//!
//! Most entries are small and written once. They lie in one arena and are freed together, which
//! spares the allocator. A value that is large or has changed its length has an allocation of its
//! own, so that rewriting it leaves no garbage: a memtable full of garbage would be flushed early.
//! A hash table finds one key; only a scan or a new key needs the B-tree.

use std::collections::BTreeMap;

use hashbrown::HashTable;

use super::key::{Hashed, Key};
use super::merge::{Changes, Range};

/// The overhead of an entry in addition to its bytes: its slot, and its space in the hash table and
/// in a B-tree node.
const ENTRY_OVERHEAD_BYTES: usize = 120;
/// The longest value in the arena.
const MAX_ARENA_VALUE_BYTES: usize = 256;

/// Keys with their values, or with `None` where they were removed.
#[derive(Default)]
pub(super) struct Memtable {
    /// The bytes of all keys, and of the small values.
    arena: Vec<u8>,
    /// One slot for each key, in the order of their first writes.
    slots: Vec<Slot>,
    /// The positions in `slots`, by the hash of the key.
    by_hash: HashTable<u32>,
    /// The positions in `slots`, in key order.
    sorted: BTreeMap<Key, u32>,
    /// The bytes of the values outside the arena.
    owned_bytes: usize,
}

struct Slot {
    hash: u64,
    key: Span,
    value: MemtableValue,
}

/// A range of bytes in the arena.
#[derive(Clone, Copy)]
struct Span {
    at: u32,
    len: u16,
}

enum MemtableValue {
    Tombstone,
    InArena(Span),
    Owned(Vec<u8>),
}

impl Memtable {
    /// Sets the value of `key`. `None` sets a tombstone.
    pub(super) fn set(&mut self, key: Hashed<'_>, value: Option<Vec<u8>>) {
        let Some(position) = self.find(key) else {
            return self.add(key, value);
        };

        let old = &mut self.slots[position as usize].value;
        if let MemtableValue::Owned(old) = old {
            self.owned_bytes -= old.capacity();
        }

        *old = match (&*old, value) {
            (_, None) => MemtableValue::Tombstone,

            // A value of the same length is overwritten in place.
            (MemtableValue::InArena(span), Some(value)) if value.len() == usize::from(span.len) => {
                self.arena[span.range()].copy_from_slice(&value);
                return;
            }
            (_, Some(value)) => {
                self.owned_bytes += value.capacity();
                MemtableValue::Owned(value)
            }
        };
    }

    /// Looks up a key. Returns `Some(None)` for a tombstone, and `None` if the memtable has no
    /// entry for it.
    pub(super) fn get(&self, key: Hashed<'_>) -> Option<Option<&[u8]>> {
        let position = self.find(key)?;
        Some(self.value(&self.slots[position as usize]))
    }

    /// Returns the values and tombstones in `range`, in its order.
    pub(super) fn changes<'a>(&'a self, range: Range<'_>) -> Changes<'a> {
        range.changes_in(&self.sorted, |position| self.value(&self.slots[*position as usize]))
    }

    /// Returns all values and tombstones, unsorted.
    pub(super) fn entries(&self) -> impl ExactSizeIterator<Item = (Hashed<'_>, Option<&[u8]>)> {
        self.slots.iter().map(|slot| (self.key(slot), self.value(slot)))
    }

    /// Returns an estimate of the memory that the memtable takes.
    pub(super) fn bytes(&self) -> usize {
        self.arena.len() + self.owned_bytes + self.slots.len() * ENTRY_OVERHEAD_BYTES
    }

    /// Returns the position of the slot of `key`.
    fn find(&self, key: Hashed<'_>) -> Option<u32> {
        let has_key = |position: &u32| self.key(&self.slots[*position as usize]) == key;
        self.by_hash.find(key.hash, has_key).copied()
    }

    /// Adds a key that is not there yet.
    fn add(&mut self, key: Hashed<'_>, value: Option<Vec<u8>>) {
        let slot = Slot {
            hash: key.hash,
            key: self.append(key.bytes),
            value: match value {
                None => MemtableValue::Tombstone,
                Some(value) if value.len() <= MAX_ARENA_VALUE_BYTES => {
                    MemtableValue::InArena(self.append(&value))
                }
                Some(value) => {
                    self.owned_bytes += value.capacity();
                    MemtableValue::Owned(value)
                }
            },
        };

        let position = offset(self.slots.len());
        self.slots.push(slot);

        let hash_of = |position: &u32| self.slots[*position as usize].hash;
        self.by_hash.insert_unique(key.hash, position, hash_of);
        self.sorted.insert(Key::from(key.bytes), position);
    }

    /// Copies `bytes` to the end of the arena.
    fn append(&mut self, bytes: &[u8]) -> Span {
        let at = offset(self.arena.len());
        self.arena.extend_from_slice(bytes);
        let len = u16::try_from(bytes.len()).expect("a transaction refuses long keys");
        Span { at, len }
    }

    fn key(&self, slot: &Slot) -> Hashed<'_> {
        Hashed { hash: slot.hash, bytes: &self.arena[slot.key.range()] }
    }

    fn value<'a>(&'a self, slot: &'a Slot) -> Option<&'a [u8]> {
        match &slot.value {
            MemtableValue::Tombstone => None,
            MemtableValue::InArena(span) => Some(&self.arena[span.range()]),
            MemtableValue::Owned(value) => Some(value),
        }
    }
}

impl Span {
    fn range(self) -> std::ops::Range<usize> {
        let at = self.at as usize;
        at..at + usize::from(self.len)
    }
}

fn offset(number: usize) -> u32 {
    u32::try_from(number).expect("commits wait for room long before a memtable has 4 GiB")
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;

    use super::*;
    use crate::MAX_VALUE_BYTES;

    proptest! {
        /// All keys of one length have the same hash.
        #[test]
        fn memtable_agrees_with_a_map_when_hashes_collide(
            writes in vec((vec(0..3_u8, 0..3), prop::option::of(vec(any::<u8>(), 250..262))), 0..80),
        ) {
            let mut memtable = Memtable::default();
            let mut model = BTreeMap::new();
            let hashed = |bytes| Hashed { hash: <[u8]>::len(bytes) as u64, bytes };
            for (key, value) in &writes {
                memtable.set(hashed(key), value.clone());
                model.insert(key.as_slice(), value.as_deref());
            }
            for (key, value) in &model {
                prop_assert_eq!(memtable.get(hashed(key)), Some(*value));
            }
            prop_assert_eq!(memtable.get(hashed(&[9])), None);
            prop_assert!(memtable.changes(Range::upwards(&[])).eq(model));
        }
    }

    #[test]
    fn a_value_that_grows_byte_by_byte_leaves_no_garbage() {
        let mut memtable = Memtable::default();
        for length in 0..=MAX_VALUE_BYTES {
            memtable.set(Hashed::new(b"key"), Some(vec![7; length]));
        }
        assert_eq!(memtable.bytes(), 3 + MAX_VALUE_BYTES + ENTRY_OVERHEAD_BYTES);
    }
}
