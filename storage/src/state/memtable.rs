//! The memtable: sorted changes in memory that are not flushed to tables yet.
//!
//! Keys and values lie in one arena. A value is overwritten in place where it fits, and all are freed at once, so a commit
//! seldom calls the allocator. A hash table finds one key; only a scan or a new key needs the B-tree.

use std::collections::BTreeMap;

use hashbrown::HashTable;

use super::key::{Hashed, Key};
use super::merge::{Changes, Range};

/// What an entry costs besides its bytes: its slot, and its places in the hash table and in a node of the B-tree.
const ENTRY_OVERHEAD_BYTES: usize = 100;

/// Keys with their values, or with `None` where they were removed.
#[derive(Default)]
pub(super) struct Memtable {
    arena: Vec<u8>,
    slots: Vec<Slot>,
    /// Positions in `slots`, like the values of `sorted`.
    by_hash: HashTable<u32>,
    sorted: BTreeMap<Key, u32>,
}

/// Where an entry lies in the arena.
struct Slot {
    hash: u64,
    key_at: u32,
    key_len: u16,
    value_at: u32,
    /// `None` for a tombstone.
    value_len: Option<u16>,
    /// The longest value that fits at `value_at`.
    capacity: u16,
}

impl Memtable {
    pub(super) fn set(&mut self, key: Hashed<'_>, value: Option<&[u8]>) {
        let position = self.find(key).unwrap_or_else(|| self.add(key));
        let slot = &mut self.slots[position as usize];
        slot.value_len = value.map(|value| short(value.len()));
        let value = value.unwrap_or_default();
        if value.len() <= usize::from(slot.capacity) {
            self.arena[slot.value_at as usize..][..value.len()].copy_from_slice(value);
            return;
        }
        // A value that has grown tends to grow again. Spare room keeps the garbage in proportion to its last length.
        let spare = usize::from(slot.capacity / 2);
        (slot.value_at, slot.capacity) = (offset(self.arena.len()), short(value.len() + spare));
        self.arena.extend_from_slice(value);
        self.arena.resize(self.arena.len() + spare, 0);
    }

    /// What the memtable says of a key, if anything.
    pub(super) fn get(&self, key: Hashed<'_>) -> Option<Option<&[u8]>> {
        let position = self.find(key)?;
        Some(self.value(&self.slots[position as usize]))
    }

    pub(super) fn changes<'a>(&'a self, range: Range<'_>) -> Changes<'a> {
        range.of(&self.sorted, |position| {
            self.value(&self.slots[*position as usize])
        })
    }

    /// All entries, in no order.
    pub(super) fn entries(&self) -> impl ExactSizeIterator<Item = (Hashed<'_>, Option<&[u8]>)> {
        let slots = self.slots.iter();
        slots.map(|slot| (self.key(slot), self.value(slot)))
    }

    /// The memory that it takes, with the values that were outgrown.
    pub(super) fn bytes(&self) -> usize {
        self.arena.len() + self.slots.len() * ENTRY_OVERHEAD_BYTES
    }

    fn find(&self, key: Hashed<'_>) -> Option<u32> {
        let is_it = |position: &u32| self.key(&self.slots[*position as usize]) == key;
        self.by_hash.find(key.hash, is_it).copied()
    }

    /// Adds a tombstone for a key that is not there yet.
    fn add(&mut self, key: Hashed<'_>) -> u32 {
        let position = offset(self.slots.len());
        self.slots.push(Slot {
            hash: key.hash,
            key_at: offset(self.arena.len()),
            key_len: short(key.bytes.len()),
            value_at: 0,
            value_len: None,
            capacity: 0,
        });
        self.arena.extend_from_slice(key.bytes);
        let hash_of = |position: &u32| self.slots[*position as usize].hash;
        self.by_hash.insert_unique(key.hash, position, hash_of);
        self.sorted.insert(Key::from(key.bytes), position);
        position
    }

    fn key(&self, slot: &Slot) -> Hashed<'_> {
        Hashed {
            hash: slot.hash,
            bytes: &self.arena[slot.key_at as usize..][..slot.key_len.into()],
        }
    }

    fn value(&self, slot: &Slot) -> Option<&[u8]> {
        Some(&self.arena[slot.value_at as usize..][..slot.value_len?.into()])
    }
}

fn offset(number: usize) -> u32 {
    u32::try_from(number).expect("commits wait for room long before a memtable has 4 GiB")
}

fn short(length: usize) -> u16 {
    u16::try_from(length).expect("a transaction refuses long keys and values")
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
        fn it_agrees_with_a_map_when_hashes_collide(
            writes in vec((vec(0..3_u8, 0..3), prop::option::of(vec(any::<u8>(), 0..40))), 0..80),
        ) {
            let (mut memtable, mut model) = (Memtable::default(), BTreeMap::new());
            let hashed = |bytes| Hashed { hash: <[u8]>::len(bytes) as u64, bytes };
            for (key, value) in &writes {
                memtable.set(hashed(key), value.as_deref());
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
    fn a_value_that_grows_byte_by_byte_leaves_little_garbage() {
        let mut memtable = Memtable::default();
        for length in 0..=MAX_VALUE_BYTES {
            memtable.set(Hashed::new(b"key"), Some(&vec![7; length]));
        }
        assert!(memtable.bytes() < 5 * MAX_VALUE_BYTES);
    }
}
