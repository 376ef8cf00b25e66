//! The state's digest: a checksum of all entries, updated with each change.
//!
//! The digest is the sum, in two wrapping 64-bit halves, of a 128-bit hash of every entry (XXH3 of
//! the value, seeded with the hash of the key). A sum does not depend on the order, so a put adds
//! and a delete subtracts, and recomputing it from all entries gives the same number. This is the
//! additive multiset hash of Clarke et al. (Asiacrypt 2003); it finds accidents and divergence, not
//! forgers, who could craft colliding sums.

use std::fmt;

use super::key::hash;

/// A digest of a set of entries. Two replicas that have applied the same index have the same
/// digest.
#[derive(Clone, Copy, PartialEq, Eq, Default, Hash)]
pub struct Digest([u8; 16]);

impl Digest {
    /// The digest of no entries at all.
    pub const EMPTY: Digest = Digest([0; 16]);

    pub fn to_bytes(self) -> [u8; 16] {
        self.0
    }

    pub fn from_bytes(bytes: [u8; 16]) -> Digest {
        Digest(bytes)
    }

    /// Adds an entry.
    pub fn add(&mut self, key: &[u8], value: &[u8]) {
        self.combine(hash(key), value, u64::wrapping_add);
    }

    /// Removes an entry that was added before.
    pub fn subtract(&mut self, key: &[u8], value: &[u8]) {
        self.combine(hash(key), value, u64::wrapping_sub);
    }

    /// Changes the value of the key with this hash from `before` to `after`. `None` means that the
    /// key has no value.
    pub(super) fn replace(&mut self, key_hash: u64, before: Option<&[u8]>, after: Option<&[u8]>) {
        if let Some(before) = before {
            self.combine(key_hash, before, u64::wrapping_sub);
        }
        if let Some(after) = after {
            self.combine(key_hash, after, u64::wrapping_add);
        }
    }

    /// Applies `operation` to each half of the digest, and the same half of the entry's hash.
    fn combine(&mut self, key_hash: u64, value: &[u8], operation: impl Fn(u64, u64) -> u64) {
        let hash = xxhash_rust::xxh3::xxh3_128_with_seed(value, key_hash).to_le_bytes();
        for (half, part) in self.0.as_chunks_mut().0.iter_mut().zip(hash.as_chunks().0) {
            *half = operation(u64::from_le_bytes(*half), u64::from_le_bytes(*part)).to_le_bytes();
        }
    }
}

/// 32 hexadecimal digits.
impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&crate::util::hex(&self.0))
    }
}

impl fmt::Debug for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Digest({self})")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The hash treats short, middling and long values differently.
    #[test]
    fn digest_binds_each_value_to_its_key_at_any_length() {
        for bytes in [1, 4, 9, 17, 129, 241, 5_000] {
            let digest = |keys: [&[u8]; 2]| {
                let mut digest = Digest::EMPTY;
                digest.add(keys[0], &vec![0; bytes]);
                digest.add(keys[1], &vec![1; bytes]);
                digest
            };
            assert_ne!(digest([b"a", b"b"]), digest([b"b", b"a"]), "{bytes}");
        }
    }
}
