//! The Bloom filter of a table.
//!
//! All bits of a key lie in one word, so a lookup costs one memory access (Putze, Sanders and
//! Singler, "Cache-, hash- and space-efficient Bloom filters", 2007).
//!
//! It is stored as its words, little-endian. That format must stay readable, which is why no
//! library is used.

/// This gives 16 bits for each key, and fewer than one false positive in a hundred.
const KEYS_PER_WORD: usize = 4;
/// The number of bits that a key sets in its word.
const BITS_PER_KEY: u32 = 6;

/// A set of [hashes of keys](super::key::hash), with false positives but no false negatives.
pub(super) struct BloomFilter(Box<[u64]>);

impl BloomFilter {
    /// Creates an empty filter sized for `keys` keys. It accepts more, with more false positives.
    pub(super) fn with_capacity(keys: usize) -> BloomFilter {
        BloomFilter(vec![0; keys.div_ceil(KEYS_PER_WORD).max(1)].into())
    }

    pub(super) fn add(&mut self, hash: u64) {
        let (word, bits) = self.locate(hash);
        self.0[word] |= bits;
    }

    /// Returns `false` only if `hash` was never added.
    pub(super) fn may_hold(&self, hash: u64) -> bool {
        let (word, bits) = self.locate(hash);
        self.0[word] & bits == bits
    }

    pub(super) fn bytes(&self) -> usize {
        size_of_val(&*self.0)
    }

    pub(super) fn encode(&self) -> Vec<u8> {
        self.0.iter().flat_map(|word| word.to_le_bytes()).collect()
    }

    /// Returns `None` unless `bytes` are one or more whole words.
    pub(super) fn decode(bytes: &[u8]) -> Option<BloomFilter> {
        let (words @ [_, ..], []) = bytes.as_chunks() else {
            return None;
        };
        Some(BloomFilter(words.iter().copied().map(u64::from_le_bytes).collect()))
    }

    /// Returns the position of the word for `hash`, and the mask of its bits in that word.
    fn locate(&self, hash: u64) -> (usize, u64) {
        // The high bits of the hash choose the word: this scales the hash to the number of words.
        let word = (u128::from(hash) * self.0.len() as u128) >> 64;
        // Each group of six low bits chooses one of the word's 64 bits.
        let bits = (0..BITS_PER_KEY).fold(0, |bits, group| bits | 1 << (hash >> (6 * group) & 63));
        (usize::try_from(word).expect("below the length"), bits)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::key::hash;

    #[test]
    fn filter_holds_added_keys_with_few_false_positives() {
        let hashes = |numbers: std::ops::Range<u32>| numbers.map(|it| hash(&it.to_be_bytes()));
        let mut filter = BloomFilter::with_capacity(10_000);
        hashes(0..10_000).for_each(|hash| filter.add(hash));
        let filter = BloomFilter::decode(&filter.encode()).expect("whole words");
        assert!(hashes(0..10_000).all(|hash| filter.may_hold(hash)));
        let mistaken = hashes(10_000..20_000).filter(|hash| filter.may_hold(*hash));
        assert!(mistaken.count() < 100);
        assert!(BloomFilter::decode(&[]).is_none() && BloomFilter::decode(&[0; 9]).is_none());
    }
}
