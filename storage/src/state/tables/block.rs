//! The block format of sorted tables: changes in key order, with prefix compression.
//!
//! ```text
//! for each change   length of the prefix that its key shares with the previous key   a number
//!                   length of the rest of the key                                    a number
//!                   0 for a tombstone, else the value's length plus one              a number
//!                   the rest of the key, then the value
//! a number          LEB128
//! ```

use std::ops::Range;

use crate::MAX_KEY_BYTES;
use crate::state::merge::KeyChange;

/// Encodes a block.
#[derive(Default)]
pub(in crate::state) struct BlockWriter {
    bytes: Vec<u8>,
    last_key: Vec<u8>,
}

impl BlockWriter {
    /// Adds a change whose key comes after the last.
    pub(in crate::state) fn add(&mut self, (key, value): KeyChange<'_>) {
        assert!(self.bytes.is_empty() || *self.last_key < *key, "keys rise");

        let shared = self.last_key.iter().zip(key).take_while(|(a, b)| a == b).count();
        let suffix = &key[shared..];
        let value_tag = value.map_or(0, |value| value.len() + 1);

        for number in [shared, suffix.len(), value_tag] {
            put_number(&mut self.bytes, number as u64);
        }
        self.bytes.extend_from_slice(suffix);
        self.bytes.extend_from_slice(value.unwrap_or_default());

        self.last_key.truncate(shared);
        self.last_key.extend_from_slice(suffix);
    }

    pub(in crate::state) fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    pub(super) fn last_key(&self) -> &[u8] {
        &self.last_key
    }

    pub(super) fn clear(&mut self) {
        self.bytes.clear();
        self.last_key.clear();
    }
}

/// A decoded block, whose changes can be read by their positions.
pub(in crate::state) struct Block {
    stored: Vec<u8>,
    /// All keys in full, concatenated.
    keys: Vec<u8>,
    /// Where each key lies in `keys`, and its value in `stored`.
    changes: Vec<(Range<u32>, Option<Range<u32>>)>,
}

impl Block {
    /// Decodes a block. Returns `None` unless the bytes are whole changes with ascending keys.
    pub(in crate::state) fn decode(stored: Vec<u8>) -> Option<Block> {
        let span = |from: usize, to: usize| Some(from.try_into().ok()?..to.try_into().ok()?);
        let mut keys = Vec::new();
        let mut changes = Vec::new();
        let mut rest = stored.as_slice();
        let mut previous_key_at = 0;

        while !rest.is_empty() {
            let shared = take_size(&mut rest)?;
            let suffix_length = take_size(&mut rest)?;
            let value_length = take_size(&mut rest)?.checked_sub(1);
            let suffix = rest.split_off(..suffix_length)?;

            // This key and the previous one share a prefix, so their suffixes decide the order.
            let previous_suffix = keys[previous_key_at..].get(shared..)?;
            let ascends = previous_suffix < suffix || changes.is_empty();
            if !ascends || shared + suffix.len() > MAX_KEY_BYTES {
                return None;
            }

            // The key is rebuilt in full, so that a binary search can compare it.
            let key_at = keys.len();
            keys.extend_from_within(previous_key_at..previous_key_at + shared);
            keys.extend_from_slice(suffix);
            previous_key_at = key_at;

            // The value stays where it is.
            let value_at = stored.len() - rest.len();
            let value = match value_length {
                Some(length) => {
                    let bytes = rest.split_off(..length)?;
                    Some(span(value_at, value_at + bytes.len())?)
                }
                None => None,
            };
            changes.push((span(key_at, keys.len())?, value));
        }

        Some(Block { stored, keys, changes })
    }

    pub(super) fn len(&self) -> usize {
        self.changes.len()
    }

    /// Returns the change at `position`, which must be below [`Block::len`].
    pub(super) fn at(&self, position: usize) -> KeyChange<'_> {
        let (key, value) = &self.changes[position];
        let value = value.as_ref().map(|value| part(&self.stored, value));
        (part(&self.keys, key), value)
    }

    pub(in crate::state) fn changes(&self) -> impl Iterator<Item = KeyChange<'_>> {
        (0..self.len()).map(|position| self.at(position))
    }

    /// Returns the number of keys before `key`, which is the position that it has or would have.
    pub(super) fn before(&self, key: &[u8]) -> usize {
        self.changes.partition_point(|(other, _)| part(&self.keys, other) < key)
    }

    /// Returns the block's size in memory.
    pub(super) fn bytes(&self) -> usize {
        self.stored.capacity() + self.keys.capacity() + size_of_val(self.changes.as_slice())
    }
}

fn part<'a>(bytes: &'a [u8], span: &Range<u32>) -> &'a [u8] {
    &bytes[span.start as usize..span.end as usize]
}

/// Appends `number` as LEB128: seven bits in each byte, the lowest first, and the top bit set if
/// more follow.
pub(super) fn put_number(bytes: &mut Vec<u8>, mut number: u64) {
    while number >= 0x80 {
        bytes.push(number.to_le_bytes()[0] | 0x80);
        number >>= 7;
    }
    bytes.push(number.to_le_bytes()[0]);
}

/// Takes a LEB128 number of at most 63 bits off the front of `bytes`.
pub(super) fn take_number(bytes: &mut &[u8]) -> Option<u64> {
    let mut number = 0;
    for group in 0..9 {
        let byte = *bytes.split_off_first()?;
        number |= u64::from(byte & 0x7f) << (7 * group);
        if byte < 0x80 {
            return Some(number);
        }
    }
    None
}

pub(super) fn take_size(bytes: &mut &[u8]) -> Option<usize> {
    take_number(bytes)?.try_into().ok()
}

#[cfg(test)]
mod tests {
    use proptest::collection::{btree_map, vec};
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn block_round_trips(
            all in btree_map(vec(0..3_u8, 0..6), prop::option::of(vec(any::<u8>(), 0..200)), 0..20),
        ) {
            let changes = || all.iter().map(|(key, value)| (key.as_slice(), value.as_deref()));
            let mut writer = BlockWriter::default();
            changes().for_each(|change| writer.add(change));
            let block = Block::decode(writer.bytes().to_vec()).expect("it is whole");
            prop_assert!(block.changes().eq(changes()));
            prop_assert!(all.keys().map(|key| block.before(key)).eq(0..all.len()));
        }
    }

    #[test]
    fn malformed_block_is_refused() {
        for (bytes, what) in [
            (&[0, 1, 0][..], "a key that is cut off"),
            (&[0, 1, 3, 7, 7], "a value that is cut off"),
            (&[0, 1, 0, 7, 2, 1, 0, 7], "more shared than there was"),
            (&[0, 1, 0, 7, 1, 0, 0], "a key twice"),
            (&[0, 1, 0, 7, 0, 1, 0, 6], "keys that fall"),
            (&[&[0, 0x81, 8, 0][..], &[7; MAX_KEY_BYTES + 1]].concat(), "a key that is too long"),
            (&[0x80; 12], "a number without an end"),
        ] {
            assert!(Block::decode(bytes.to_vec()).is_none(), "{what}");
        }
    }
}
