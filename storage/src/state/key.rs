//! The in-memory key type.
//!
//! Short keys are stored inline, so that a search follows no pointer and compares numbers.

use std::cmp::Ordering;
use std::hash::{Hash, Hasher};
use std::ops::Deref;

use quick_cache::Equivalent;

/// The longest key that is stored inline. With its length and the variant's tag it takes 32 bytes.
const SHORT_BYTES: usize = 30;

/// A key. Keys are ordered as their bytes are.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum Key {
    /// The bytes, padded with zeros, and then their length. The length orders keys that differ only
    /// in trailing zeros: the shorter comes first.
    Short([u8; SHORT_BYTES + 1]),
    Long(Box<[u8]>),
}

impl From<&[u8]> for Key {
    #[inline]
    fn from(bytes: &[u8]) -> Key {
        if bytes.len() > SHORT_BYTES {
            return Key::Long(Box::from(bytes));
        }

        let mut short = [0; SHORT_BYTES + 1];
        short[..bytes.len()].copy_from_slice(bytes);
        short[SHORT_BYTES] = u8::try_from(bytes.len()).expect("it is short");
        Key::Short(short)
    }
}

impl Deref for Key {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        match self {
            Key::Short(short) => &short[..usize::from(short[SHORT_BYTES])],
            Key::Long(bytes) => bytes,
        }
    }
}

impl Ord for Key {
    #[inline]
    fn cmp(&self, other: &Key) -> Ordering {
        match (self, other) {
            (Key::Short(one), Key::Short(other)) => halves(one).cmp(&halves(other)),
            _ => (**self).cmp(other),
        }
    }
}

impl PartialOrd for Key {
    fn partial_cmp(&self, other: &Key) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Hash for Key {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(hash(self));
    }
}

/// A borrowed key with its [`hash`], which a lookup computes once for memtables, cache and filters.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Hashed<'a> {
    pub(super) hash: u64,
    pub(super) bytes: &'a [u8],
}

impl Hashed<'_> {
    pub(super) fn new(bytes: &[u8]) -> Hashed<'_> {
        Hashed { hash: hash(bytes), bytes }
    }
}

impl Hash for Hashed<'_> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(self.hash);
    }
}

impl Equivalent<Key> for Hashed<'_> {
    fn equivalent(&self, key: &Key) -> bool {
        self.bytes == &**key
    }
}

/// Reads a short key as two big-endian numbers, which compare as its bytes do. They overlap in one
/// byte, which does not affect the order.
#[inline]
fn halves(short: &[u8; SHORT_BYTES + 1]) -> (u128, u128) {
    let number = |half: Option<&[u8; 16]>| u128::from_be_bytes(*half.expect("16 of 31 bytes"));
    (number(short.first_chunk()), number(short.last_chunk()))
}

/// Hashes a key for the Bloom filters, with XXH3. The filters are stored, so this hash is part of
/// the format.
pub(super) fn hash(key: &[u8]) -> u64 {
    xxhash_rust::xxh3::xxh3_64(key)
}

/// Returns the smallest key after `key`.
pub(super) fn successor(key: &[u8]) -> Vec<u8> {
    [key, &[0]].concat()
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn keys_are_ordered_as_their_bytes(
            common in vec(0..2_u8, 0..32), ends in [vec(0..2_u8, 0..4), vec(0..2_u8, 0..4)],
        ) {
            let [one, other] = ends.map(|end| [&common[..], &end].concat());
            let keys = (Key::from(&one[..]), Key::from(&other[..]));
            prop_assert_eq!(&*keys.0, &one[..]);
            prop_assert_eq!(keys.0.cmp(&keys.1), one.cmp(&other));
            prop_assert_eq!(keys.0 == keys.1, one == other);
        }
    }
}
