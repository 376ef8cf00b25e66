//! The file format of a journal segment: a header, then records.
//!
//! Nothing here reads or writes files.
//!
//! # Layout (all numbers little-endian)
//! ```text
//! header   0       "mestojnl"
//!          8..12   version, 1
//!          12..20  sequence number of the segment
//!          20..24  where the records of the segment before it end
//!          24..28  crc32c of bytes 0..24
//!          28..32  zero
//! record   0..4    crc32c of the segment's sequence number, the record's offset, bytes 4.. of it
//!          4..8    length of its body
//!          8..12   offset up to which this segment was synced when the record was written
//!          12..    body: writes, one after the other; then zeros up to a multiple of 8
//! write    0       number of the tree; 255: no write but a trim
//!          1       1: put, 0: removal
//!          2..4    length of the key
//!          4..8    length of the value
//!          8..     key, value; of a trim: 8 bytes, the oldest segment that is still needed
//! ```
//!
//! Since the checksum covers sequence number and offset, a record is valid only where it was
//! written: data left from an earlier use of a file never passes for a record.

use crate::Tree;
use crate::engine::{MAX_KEY_BYTES, MAX_VALUE_BYTES};

pub(super) const HEADER_BYTES: u32 = 32;
const MAGIC: &[u8; 8] = b"mestojnl";
const VERSION: u32 = 1;
const RECORD_HEADER_BYTES: usize = 12;
const WRITE_HEADER_BYTES: usize = 8;
const ALIGNMENT: usize = 8;
const TRIM: u8 = 255;

/// A segment's header, which describes the segment and its predecessor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Header {
    pub(super) sequence: u64,
    /// Where the records of the segment before it end; 0 where there is none.
    pub(super) previous_end: u32,
}

impl Header {
    pub(super) fn encode(self) -> [u8; HEADER_BYTES as usize] {
        let mut bytes = [0; HEADER_BYTES as usize];
        bytes[..8].copy_from_slice(MAGIC);
        bytes[8..12].copy_from_slice(&VERSION.to_le_bytes());
        bytes[12..20].copy_from_slice(&self.sequence.to_le_bytes());
        bytes[20..24].copy_from_slice(&self.previous_end.to_le_bytes());

        let sum = crc32c::crc32c(&bytes[..24]);
        bytes[24..28].copy_from_slice(&sum.to_le_bytes());
        bytes
    }

    /// Decodes a header. Returns `None` if it is damaged, or has another version.
    pub(super) fn decode(bytes: &[u8]) -> Option<Header> {
        let header = Header {
            sequence: u64::from_le_bytes(*bytes.get(12..)?.first_chunk()?),
            previous_end: u32::from_le_bytes(*bytes.get(20..)?.first_chunk()?),
        };
        // Magic, version and checksum are right if writing the same fields gives the same bytes.
        (bytes.first_chunk()? == &header.encode()).then_some(header)
    }
}

/// One operation of a record, with its offsets in the segment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum RecordOperation<'a> {
    /// Sets `key` to the value at `value_at`.
    Put {
        tree: Tree,
        key: &'a [u8],
        value: &'a [u8],
        value_at: u32,
    },
    Remove {
        tree: Tree,
        key: &'a [u8],
    },
    /// Nothing before this segment is needed.
    Trim(u64),
}

/// Encodes one record.
pub(super) struct RecordBuilder {
    bytes: Vec<u8>,
}

impl RecordBuilder {
    pub(super) fn new() -> RecordBuilder {
        RecordBuilder { bytes: vec![0; RECORD_HEADER_BYTES] }
    }

    /// Adds a put or, with `None`, a removal. Returns the offset of its value in the record.
    pub(super) fn write(&mut self, tree: Tree, key: &[u8], value: Option<&[u8]>) -> usize {
        let number = u8::try_from(tree.number()).expect("there are three trees");
        self.header(number, value.is_some(), key.len(), value.map_or(0, <[u8]>::len));
        self.bytes.extend_from_slice(key);
        let at = self.bytes.len();
        self.bytes.extend_from_slice(value.unwrap_or_default());
        at
    }

    /// A record with this body, whatever it is; for fuzzing.
    pub(super) fn of(body: &[u8]) -> RecordBuilder {
        let mut builder = RecordBuilder::new();
        builder.bytes.extend_from_slice(body);
        builder
    }

    /// Adds a trim, which says that no segment before `oldest` is needed.
    pub(super) fn trim(&mut self, oldest: u64) {
        self.header(TRIM, false, 0, 8);
        self.bytes.extend_from_slice(&oldest.to_le_bytes());
    }

    /// Adds the header of one write.
    fn header(&mut self, tree: u8, is_put: bool, key_length: usize, value_length: usize) {
        let key_length = u16::try_from(key_length).expect("keys are at most 1 KiB");
        let value_length = u32::try_from(value_length).expect("values are at most 7 KiB");
        self.bytes.extend_from_slice(&[tree, u8::from(is_put)]);
        self.bytes.extend_from_slice(&key_length.to_le_bytes());
        self.bytes.extend_from_slice(&value_length.to_le_bytes());
    }

    /// Returns the record's length, with its padding.
    pub(super) fn len(&self) -> usize {
        self.bytes.len().next_multiple_of(ALIGNMENT)
    }

    /// Appends the finished record to `out`. It is valid only at the offset `at` of the segment
    /// `sequence`.
    pub(super) fn finish(mut self, out: &mut Vec<u8>, sequence: u64, at: u32, synced_to: u32) {
        let body_length =
            u32::try_from(self.bytes.len() - RECORD_HEADER_BYTES).expect("a record fits a segment");
        self.bytes[4..8].copy_from_slice(&body_length.to_le_bytes());
        self.bytes[8..12].copy_from_slice(&synced_to.to_le_bytes());

        let sum = checksum(sequence, at, &self.bytes[4..]);
        self.bytes[..4].copy_from_slice(&sum.to_le_bytes());

        self.bytes.resize(self.len(), 0);
        out.extend_from_slice(&self.bytes);
    }
}

/// A valid record in the bytes of a segment.
#[derive(Debug)]
pub(super) struct JournalRecord<'a> {
    /// Where the next record begins.
    pub(super) end: u32,
    body_at: u32,
    body: &'a [u8],
}

impl<'a> JournalRecord<'a> {
    /// Reads the record at the offset `at` of a segment's bytes. Returns `None` if there is no
    /// valid one.
    pub(super) fn read(segment: &'a [u8], sequence: u64, at: u32) -> Option<JournalRecord<'a>> {
        let start = usize::try_from(at).ok()?;
        let bytes = segment.get(start..)?;
        let sum = u32::from_le_bytes(*bytes.first_chunk()?);
        let length = usize::try_from(u32::from_le_bytes(*bytes.get(4..)?.first_chunk()?)).ok()?;

        // No record is empty, but the zeros after the last one read as that.
        if length == 0 {
            return None;
        }

        let total = RECORD_HEADER_BYTES.checked_add(length)?;
        let checked = bytes.get(4..total)?;
        let end = start.checked_add(total)?.next_multiple_of(ALIGNMENT);
        let record = JournalRecord {
            end: u32::try_from(end).ok()?,
            body_at: u32::try_from(start + RECORD_HEADER_BYTES).ok()?,
            body: &bytes[RECORD_HEADER_BYTES..total],
        };

        // The structure is checked before the checksum. Bytes that are no record may claim any
        // length, but nearly always fail at their first operation.
        let is_valid = record.steps().all(|step| step.is_some());
        (is_valid && checksum(sequence, at, checked) == sum).then_some(record)
    }

    /// Returns the record's operations in order. Yields `None` at the point where the record is
    /// malformed.
    pub(super) fn steps(&self) -> impl Iterator<Item = Option<RecordOperation<'a>>> + use<'a> {
        let body = self.body;
        let body_at = self.body_at;
        let mut at = 0;

        std::iter::from_fn(move || {
            if at == body.len() {
                return None;
            }
            let Some((operation, next)) = step(body, at, body_at) else {
                at = body.len();
                return Some(None);
            };
            at = next;
            Some(Some(operation))
        })
    }
}

/// Decodes the operation at the offset `at` of a record's body, and returns it with the offset of
/// the next one. `body_at` is the body's offset in the segment.
fn step(body: &[u8], at: usize, body_at: u32) -> Option<(RecordOperation<'_>, usize)> {
    let header: &[u8; WRITE_HEADER_BYTES] = body.get(at..)?.first_chunk()?;
    let key_length = usize::from(u16::from_le_bytes([header[2], header[3]]));
    let value_length = u32::from_le_bytes([header[4], header[5], header[6], header[7]]);
    let value_length = usize::try_from(value_length).ok()?;
    if key_length > MAX_KEY_BYTES || value_length > MAX_VALUE_BYTES {
        return None;
    }

    let key_at = at + WRITE_HEADER_BYTES;
    let value_at = key_at + key_length;
    let end = value_at + value_length;
    let key = body.get(key_at..value_at)?;
    let value = body.get(value_at..end)?;

    if header[0] == TRIM {
        let oldest = u64::from_le_bytes(value.try_into().ok()?);
        return Some((RecordOperation::Trim(oldest), end));
    }

    let tree = *Tree::ALL.get(usize::from(header[0]))?;
    let operation = match header[1] {
        1 => RecordOperation::Put {
            tree,
            key,
            value,
            value_at: body_at + u32::try_from(value_at).ok()?,
        },
        0 => RecordOperation::Remove { tree, key },
        _ => return None,
    };
    Some((operation, end))
}

/// Looks for a valid record after the offset `from` that was written when `from` was already
/// synced. If there is one, an invalid record at `from` is damage, and not a torn write. Returns
/// that record's offset.
///
/// A reused file has megabytes of old records after `from`. Each of them is checksummed once at
/// most, because the offsets inside them are ruled out by what would be their header.
pub(super) fn proof_of_damage(segment: &[u8], sequence: u64, from: u32) -> Option<u32> {
    let first = from.checked_add(1)?.next_multiple_of(8);
    let words = segment.as_chunks::<ALIGNMENT>().0.iter();

    // `synced_to` begins the second word of a record, and is never beyond the record's own offset.
    let second_words = words.skip(first as usize / ALIGNMENT + 1);
    let mut candidates = (first..u32::MAX).step_by(ALIGNMENT).zip(second_words);
    let found = candidates.find(|(at, [a, b, c, d, ..])| {
        let synced_to = u32::from_le_bytes([*a, *b, *c, *d]);
        from < synced_to
            && synced_to <= *at
            && JournalRecord::read(segment, sequence, *at).is_some()
    });
    found.map(|(at, _)| at)
}

fn checksum(sequence: u64, at: u32, bytes: &[u8]) -> u32 {
    #[cfg(test)]
    tests::CHECKSUMMED_BYTES.set(tests::CHECKSUMMED_BYTES.get() + bytes.len());
    let sum = crc32c::crc32c(&sequence.to_le_bytes());
    let sum = crc32c::crc32c_append(sum, &at.to_le_bytes());
    crc32c::crc32c_append(sum, bytes)
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;

    thread_local! {
        pub(super) static CHECKSUMMED_BYTES: Cell<usize> = const { Cell::new(0) };
    }

    /// A segment of records whose values are full of numbers that could be lengths and offsets.
    /// Each was synced by itself.
    fn busy_segment(sequence: u64) -> (Vec<u8>, Vec<u32>) {
        let mut bytes = vec![0; HEADER_BYTES as usize];
        let mut places = Vec::new();
        for number in 0..300_u32 {
            let at = u32::try_from(bytes.len()).expect("it is short");
            let value = (0..number % 70).flat_map(|it| (it * 331 + number).to_le_bytes());
            let mut record = RecordBuilder::new();
            let key = u64::from(number).to_be_bytes();
            record.write(Tree::Log, &key, Some(&Vec::from_iter(value)));
            record.finish(&mut bytes, sequence, at, at);
            places.push(at);
        }
        (bytes, places)
    }

    #[test]
    fn the_tail_of_a_reused_file_is_checksummed_once_at_most() {
        let (stale, _) = busy_segment(3);
        CHECKSUMMED_BYTES.set(0);
        assert_eq!(proof_of_damage(&stale, 7, HEADER_BYTES), None);
        let checksummed = CHECKSUMMED_BYTES.get();
        assert!((1..stale.len()).contains(&checksummed), "{checksummed}");
    }

    #[test]
    fn damage_to_any_record_but_the_last_is_proven_by_the_next() {
        let (whole, places) = busy_segment(7);
        for pair in places.windows(2) {
            let mut bytes = whole.clone();
            bytes[pair[0] as usize..pair[1] as usize].fill(0xab);
            assert_eq!(proof_of_damage(&bytes, 7, pair[0]), Some(pair[1]));
        }
    }

    fn sample() -> Vec<u8> {
        let mut bytes = Header { sequence: 7, previous_end: 96 }.encode().to_vec();
        let mut first = RecordBuilder::new();
        first.write(Tree::Log, b"key", Some(b"a value"));
        first.write(Tree::Meta, b"gone", None);
        first.finish(&mut bytes, 7, HEADER_BYTES, HEADER_BYTES);
        let at = u32::try_from(bytes.len()).expect("it is short");
        let mut second = RecordBuilder::new();
        second.trim(5);
        second.finish(&mut bytes, 7, at, at);
        bytes
    }

    #[test]
    fn records_come_back_as_they_were_written() {
        let bytes = sample();
        assert_eq!(Header::decode(&bytes), Some(Header { sequence: 7, previous_end: 96 }));
        let first = JournalRecord::read(&bytes, 7, HEADER_BYTES).expect("a record");
        let steps: Option<Vec<_>> = first.steps().collect();
        assert_eq!(
            steps.expect("it makes sense"),
            [
                RecordOperation::Put {
                    tree: Tree::Log,
                    key: b"key",
                    value: b"a value",
                    value_at: 55
                },
                RecordOperation::Remove { tree: Tree::Meta, key: b"gone" },
            ]
        );
        assert_eq!(&bytes[55..62], b"a value");
        let second = JournalRecord::read(&bytes, 7, first.end).expect("a second record");
        assert_eq!(second.steps().collect::<Vec<_>>(), [Some(RecordOperation::Trim(5))]);
        assert!(JournalRecord::read(&bytes, 7, second.end).is_none(), "nothing follows");
    }

    #[test]
    fn a_record_is_valid_only_in_its_segment_and_place_and_whole() {
        let bytes = sample();
        assert!(JournalRecord::read(&bytes, 8, HEADER_BYTES).is_none(), "another segment");
        let moved = [&[0; 8], bytes.as_slice()].concat();
        assert!(JournalRecord::read(&moved, 7, HEADER_BYTES + 8).is_none(), "another place");
        let first = JournalRecord::read(&bytes, 7, HEADER_BYTES).expect("a record");
        // The record ends with six bytes of padding, which say nothing.
        for bit in HEADER_BYTES * 8..(first.end - 6) * 8 {
            let mut flipped = bytes.clone();
            flipped[usize::try_from(bit / 8).expect("it is short")] ^= 1 << (bit % 8);
            assert!(JournalRecord::read(&flipped, 7, HEADER_BYTES).is_none(), "bit {bit}");
        }
        for bit in 0..HEADER_BYTES * 8 {
            let mut flipped = bytes.clone();
            flipped[usize::try_from(bit / 8).expect("it is short")] ^= 1 << (bit % 8);
            assert_eq!(Header::decode(&flipped), None, "bit {bit}");
        }
    }

    #[test]
    fn a_later_record_proves_that_an_earlier_place_was_synced() {
        let mut bytes = sample();
        assert_eq!(proof_of_damage(&bytes, 7, HEADER_BYTES), Some(80));
        // The last record proves nothing of itself.
        assert_eq!(proof_of_damage(&bytes, 7, 80), None);
        bytes.truncate(80);
        assert_eq!(proof_of_damage(&bytes, 7, HEADER_BYTES), None);
    }
}
