//! Encoding and decoding of a snapshot file's blocks; the parent module has the layout.

use crate::{Applied, Digest, KeyValue, SnapshotReader, StorageError};

pub(super) const MAGIC: &[u8; 8] = b"MESTOSN2";
/// The magic number of files whose digest uses another hash.
const MAGIC_VERSION_1: &[u8; 8] = b"MESTOSN1";
/// The largest payload of a block, in bytes.
pub(super) const MAX_BLOCK_BYTES: usize = 4 * 1024 * 1024;
pub(super) const BLOCK_HEADER_BYTES: usize = 9;
/// In place of the length of a value, it says that the length follows in eight bytes.
const LONG_VALUE: u16 = u16::MAX;

/// The first block of a snapshot file, which describes the state in it.
#[derive(Clone, PartialEq, Eq)]
pub struct SnapshotHeader {
    pub applied: Applied,
    pub digest: Digest,
    /// The caller's bytes, which the store does not interpret.
    pub caller: Vec<u8>,
}

impl std::fmt::Debug for SnapshotHeader {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("SnapshotHeader")
            .field("applied", &self.applied)
            .field("digest", &self.digest)
            .field("caller_bytes", &self.caller.len())
            .finish()
    }
}

/// Reads and checks the beginning of a snapshot file.
///
/// # Errors
/// `Corruption` when it is no snapshot or damaged; `Io`.
pub fn read_header(reader: &dyn SnapshotReader) -> Result<SnapshotHeader, StorageError> {
    let mut blocks = BlockReader::begin(reader)?;
    blocks.header(reader)
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum BlockKind {
    Header,
    Page,
    Footer,
    /// The beginning of a page that is larger than a block, or its next part.
    PagePart,
}

impl BlockKind {
    fn code(self) -> u8 {
        match self {
            BlockKind::Header => 1,
            BlockKind::Page => 2,
            BlockKind::Footer => 3,
            BlockKind::PagePart => 4,
        }
    }

    fn from_code(code: u8) -> Option<BlockKind> {
        [BlockKind::Header, BlockKind::Page, BlockKind::Footer, BlockKind::PagePart]
            .into_iter()
            .find(|kind| kind.code() == code)
    }
}

/// Encodes block `number`.
///
/// # Errors
/// `TooLarge`.
pub(super) fn block(number: u64, kind: BlockKind, payload: &[u8]) -> Result<Vec<u8>, StorageError> {
    let length = match u32::try_from(payload.len()) {
        Ok(length) if payload.len() <= MAX_BLOCK_BYTES => length,
        _ => {
            return Err(StorageError::TooLarge {
                what: "snapshot block",
                bytes: payload.len(),
                limit_bytes: MAX_BLOCK_BYTES,
            });
        }
    };

    let mut bytes = Vec::with_capacity(BLOCK_HEADER_BYTES + payload.len());
    bytes.push(kind.code());
    bytes.extend_from_slice(&length.to_le_bytes());
    bytes.extend_from_slice(&checksum(number, kind, payload).to_le_bytes());
    bytes.extend_from_slice(payload);
    Ok(bytes)
}

fn checksum(number: u64, kind: BlockKind, payload: &[u8]) -> u32 {
    let sum = crc32c::crc32c(&number.to_le_bytes());
    crc32c::crc32c_append(crc32c::crc32c_append(sum, &[kind.code()]), payload)
}

pub(super) fn encode_header(header: &SnapshotHeader) -> Vec<u8> {
    let record = &header.applied.record;
    let length = u32::try_from(record.len()).expect("the applied record is at most 4 KiB");

    let mut payload = Vec::with_capacity(36 + record.len() + header.caller.len());
    payload.extend_from_slice(&header.applied.index.to_le_bytes());
    payload.extend_from_slice(&header.applied.now_ms.to_le_bytes());
    payload.extend_from_slice(&header.digest.to_bytes());
    payload.extend_from_slice(&length.to_le_bytes());
    payload.extend_from_slice(record);
    payload.extend_from_slice(&header.caller);
    payload
}

fn decode_header(payload: &[u8]) -> Option<SnapshotHeader> {
    let (index, rest) = payload.split_first_chunk::<8>()?;
    let (now_ms, rest) = rest.split_first_chunk::<8>()?;
    let (digest, rest) = rest.split_first_chunk::<16>()?;
    let (length, rest) = rest.split_first_chunk::<4>()?;
    let length = usize::try_from(u32::from_le_bytes(*length)).ok()?;
    let (record, caller) = rest.split_at_checked(length)?;

    Some(SnapshotHeader {
        applied: Applied {
            index: u64::from_le_bytes(*index),
            now_ms: u64::from_le_bytes(*now_ms),
            record: record.to_vec(),
        },
        digest: Digest::from_bytes(*digest),
        caller: caller.to_vec(),
    })
}

pub(super) fn encode_page(entries: &[KeyValue]) -> Vec<u8> {
    let bytes = entries.iter().map(|(key, value)| 4 + key.len() + value.len()).sum();
    let mut payload = Vec::with_capacity(bytes);
    for (key, value) in entries {
        let key_length = u16::try_from(key.len()).expect("the state refuses long keys");
        let value_length = u16::try_from(value.len()).unwrap_or(LONG_VALUE);
        payload.extend_from_slice(&key_length.to_le_bytes());
        payload.extend_from_slice(&value_length.to_le_bytes());
        if value_length == LONG_VALUE {
            payload.extend_from_slice(&(value.len() as u64).to_le_bytes());
        }

        payload.extend_from_slice(key);
        payload.extend_from_slice(value);
    }
    payload
}

pub(super) fn decode_page(payload: &[u8]) -> Option<Vec<KeyValue>> {
    let mut entries = Vec::new();
    let mut rest = payload;
    while !rest.is_empty() {
        let (key_length, after) = rest.split_first_chunk::<2>()?;
        let (value_length, after) = split_value_length(after)?;
        let (key, after) = after.split_at_checked(u16::from_le_bytes(*key_length).into())?;
        let (value, after) = after.split_at_checked(value_length)?;
        entries.push((key.to_vec(), value.to_vec()));
        rest = after;
    }
    Some(entries)
}

fn split_value_length(bytes: &[u8]) -> Option<(usize, &[u8])> {
    let (short, rest) = bytes.split_first_chunk()?;
    let short = u16::from_le_bytes(*short);
    if short != LONG_VALUE {
        return Some((short.into(), rest));
    }

    let (long, rest) = rest.split_first_chunk()?;
    Some((u64::from_le_bytes(*long).try_into().ok()?, rest))
}

/// The last block of a snapshot file, which counts what came before it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Footer {
    pub(super) pages: u64,
    pub(super) entries: u64,
}

impl Footer {
    pub(super) fn encode(self) -> Vec<u8> {
        [self.pages.to_le_bytes(), self.entries.to_le_bytes()].concat()
    }

    pub(super) fn decode(payload: &[u8]) -> Option<Footer> {
        let (pages, rest) = payload.split_first_chunk::<8>()?;
        let entries = <[u8; 8]>::try_from(rest).ok()?;
        Some(Footer { pages: u64::from_le_bytes(*pages), entries: u64::from_le_bytes(entries) })
    }
}

/// Reads the blocks of a snapshot file in order, and checks each.
pub(super) struct BlockReader {
    /// The offset of the next block.
    offset: u64,
    /// The number of the next block.
    number: u64,
}

impl BlockReader {
    /// Checks the magic number, and returns a reader at the first block.
    pub(super) fn begin(reader: &dyn SnapshotReader) -> Result<BlockReader, StorageError> {
        if reader.len() < 8 {
            return Err(StorageError::corruption("a snapshot file is cut off at its beginning"));
        }

        let mut magic = [0; MAGIC.len()];
        reader.read_at(0, &mut magic)?;
        if &magic == MAGIC_VERSION_1 {
            return Err(StorageError::refused(
                "the file is a snapshot of version 1, and this build reads version 2: use the \
                 build that wrote it",
            ));
        }
        if &magic != MAGIC {
            return Err(StorageError::corruption("a file is not a snapshot of a known version"));
        }
        Ok(BlockReader { offset: 8, number: 0 })
    }

    /// Reads the next block, which must be the header.
    pub(super) fn header(
        &mut self,
        reader: &dyn SnapshotReader,
    ) -> Result<SnapshotHeader, StorageError> {
        match self.next(reader)? {
            (BlockKind::Header, payload) => {
                decode_header(&payload).ok_or_else(|| self.damaged("a malformed header"))
            }
            _ => Err(self.damaged("no header")),
        }
    }

    /// Reads the next block. The end of the file is an error, because a file ends with its footer.
    pub(super) fn next(
        &mut self,
        reader: &dyn SnapshotReader,
    ) -> Result<(BlockKind, Vec<u8>), StorageError> {
        let header_bytes = BLOCK_HEADER_BYTES as u64;
        let rest = reader.len().saturating_sub(self.offset);
        if rest < header_bytes {
            return Err(self.damaged("the file is cut off"));
        }

        let mut header = [0; BLOCK_HEADER_BYTES];
        reader.read_at(self.offset, &mut header)?;
        let [code, a, b, c, d, stored_checksum @ ..] = header;
        let kind = BlockKind::from_code(code).ok_or_else(|| self.damaged("an unknown kind"))?;
        let length = u32::from_le_bytes([a, b, c, d]);

        // The length may be damaged, so it is checked before memory is allocated for it.
        let payload_bytes = usize::try_from(length)
            .ok()
            .filter(|bytes| *bytes <= MAX_BLOCK_BYTES)
            .ok_or_else(|| self.damaged("an impossible length"))?;
        if rest - header_bytes < u64::from(length) {
            return Err(self.damaged("the file is cut off"));
        }

        let mut payload = vec![0; payload_bytes];
        reader.read_at(self.offset + header_bytes, &mut payload)?;
        if checksum(self.number, kind, &payload) != u32::from_le_bytes(stored_checksum) {
            return Err(self.damaged("a wrong checksum"));
        }

        self.offset += header_bytes + u64::from(length);
        self.number += 1;
        Ok((kind, payload))
    }

    /// Returns the offset of the next block.
    pub(super) fn offset(&self) -> u64 {
        self.offset
    }

    /// Returns whether the whole file was read.
    pub(super) fn at_end(&self, reader: &dyn SnapshotReader) -> bool {
        self.offset == reader.len()
    }

    pub(super) fn damaged(&self, what: &str) -> StorageError {
        StorageError::corruption(format!(
            "snapshot block {} at byte {}: {what}",
            self.number, self.offset
        ))
    }
}
