//! Log segments: runs of committed entries, as continuous backup stores them.
//!
//! ```text
//! "MESTOLG1"   the cluster id, the first index, the entries as the log stores them, the digest   BLAKE3 of all before (32)
//! ```
//!
//! Committed entries are equal on all nodes, so segments of different nodes may overlap.

use std::io;

use bytes::Bytes;
use openraft::EntryPayload;
use serde::{Deserialize, Serialize};

use crate::codec;
use crate::types::{ClusterId, Entry, decode_entry};

const MAGIC: &[u8] = b"MESTOLG1";

/// A segment ends before the entry that would bring its entries beyond this size.
pub(crate) const MAX_ENTRIES_BYTES: usize = 4 << 20;

/// One or more consecutive committed entries.
#[derive(Clone, Serialize, Deserialize)]
pub struct LogSegment {
    pub(crate) cluster: ClusterId,
    pub(crate) first: u64,
    pub(crate) entries: Vec<Bytes>,
    /// The digest of the state after the last entry, if the node's state was there when it read
    /// them.
    pub(crate) digest: Option<[u8; 16]>,
}

impl LogSegment {
    /// No encoded segment is longer.
    pub const MAX_BYTES: usize = 2 * MAX_ENTRIES_BYTES;

    pub fn cluster(&self) -> String {
        self.cluster.to_string()
    }

    pub fn first(&self) -> u64 {
        self.first
    }

    pub fn last(&self) -> u64 {
        self.first + (self.entries.len() as u64 - 1)
    }

    /// The entry at `index` as the log stores it, which is the same on all nodes.
    pub fn entry(&self, index: u64) -> Option<&[u8]> {
        let position = usize::try_from(index.checked_sub(self.first)?).ok()?;
        self.entries.get(position).map(|entry| &entry[..])
    }

    /// A short hash of `previous` and the entries.
    pub fn hash_after(&self, previous: u64) -> u64 {
        let hash = blake3::hash(&codec::encode(&(previous, self.first, &self.entries)));
        u64::from_be_bytes(*hash.as_bytes().first_chunk().expect("a hash has 32 bytes"))
    }

    /// The index of the first entry that a leader stamped later than `time_ms`.
    pub fn first_after(&self, time_ms: u64) -> io::Result<Option<u64>> {
        let is_later = |entry: &&Entry| match &entry.payload {
            EntryPayload::Normal(command) => command.time_ms() > time_ms,
            EntryPayload::Blank | EntryPayload::Membership(_) => false,
        };
        let entries = self.decode_entries()?;
        Ok(entries.iter().find(is_later).map(|entry| entry.log_id.index))
    }

    pub(crate) fn decode_entries(&self) -> io::Result<Vec<Entry>> {
        let entries = self.entries.iter().zip(self.first..=self.last());
        entries.map(|(bytes, index)| decode_entry(index, bytes).map_err(io::Error::other)).collect()
    }

    pub fn encode(&self) -> Vec<u8> {
        with_checksum(&codec::encode(self))
    }

    /// Decodes what [`LogSegment::encode`] made.
    ///
    /// # Errors
    /// The bytes are not a segment, or are damaged.
    pub fn decode(bytes: &[u8]) -> io::Result<Self> {
        let invalid = |why: &str| io::Error::new(io::ErrorKind::InvalidData, why);

        let (content, checksum) = bytes
            .split_last_chunk::<32>()
            .ok_or_else(|| invalid("it is too short for a log segment"))?;
        let body = content
            .strip_prefix(MAGIC)
            .ok_or_else(|| invalid("it is not a log segment that this build can read"))?;
        if blake3::hash(content) != *checksum {
            return Err(invalid("its checksum does not match"));
        }

        let segment: Self = codec::decode(body).map_err(io::Error::other)?;

        // `last` relies on this: there is an entry, and the indexes do not overflow.
        let count = segment.entries.len() as u64;
        if count == 0 || segment.first.checked_add(count).is_none() {
            return Err(invalid("its range of indexes is impossible"));
        }
        Ok(segment)
    }
}

/// Puts the magic bytes before `body`, and the checksum behind it.
pub(crate) fn with_checksum(body: &[u8]) -> Vec<u8> {
    let mut bytes = [MAGIC, body].concat();
    let checksum = blake3::hash(&bytes);
    bytes.extend(checksum.as_bytes());
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A blank entry at index 9, then commands stamped at 100 and 200 ms.
    const BODY: &[u8] =
        b"\x01\x07\x09\x03\x03\x01\x02\x00\x06\x01\x02\x01\x64\x01a\x06\x01\x02\x01\xc8\x01b\
        \x010123456789abcdef";

    #[test]
    fn a_segment_has_stable_bytes() {
        let bytes = [b"MESTOLG1", BODY].concat();
        let bytes = [&bytes[..], blake3::hash(&bytes).as_bytes()].concat();
        let segment = LogSegment::decode(&bytes).expect("it is whole");
        assert_eq!(segment.cluster, ClusterId(7));
        assert_eq!((segment.first(), segment.last()), (9, 11));
        assert_eq!(segment.digest, Some(*b"0123456789abcdef"));
        assert_eq!(segment.encode(), bytes);
        let after = [99, 100, 200].map(|ms| segment.first_after(ms).expect("they decode"));
        assert_eq!(after, [Some(10), Some(11), None]);
    }

    #[test]
    fn every_changed_or_missing_byte_is_noticed() {
        let bytes = with_checksum(BODY);
        for at in 0..bytes.len() {
            let mut changed = bytes.clone();
            changed[at] ^= 1;
            assert!(LogSegment::decode(&changed).is_err(), "byte {at}");
            assert!(LogSegment::decode(&bytes[..at]).is_err(), "{at} bytes");
        }
    }
}
