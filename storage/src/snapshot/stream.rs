//! Checks a snapshot that arrives as a stream, in bounded memory.

use super::format::{BLOCK_HEADER_BYTES, MAGIC, MAX_BLOCK_BYTES};
use super::restore::{Check, SnapshotSummary};
use crate::{SnapshotReader, StorageError};

/// With more than this many bytes ahead, the next block is complete, and it is known whether
/// anything follows it.
const LOOKAHEAD_BYTES: usize = MAGIC.len() + BLOCK_HEADER_BYTES + MAX_BLOCK_BYTES;

/// Makes the checks of [`check`](super::check) on bytes that pass only once.
#[derive(Default)]
pub struct StreamCheck {
    /// The bytes that have arrived and are not checked yet.
    window: Window,
    /// The beginning of the stream, up to the end of its header.
    head: Window,
    check: Option<Check>,
}

impl StreamCheck {
    /// Takes the next bytes of the stream.
    ///
    /// # Errors
    /// `Corruption` in these or earlier bytes.
    pub fn push(&mut self, bytes: &[u8]) -> Result<(), StorageError> {
        self.window.bytes.extend_from_slice(bytes);
        // Blocks are read in batches, because the rest of the window is moved after each.
        if self.window.bytes.len() < 2 * LOOKAHEAD_BYTES {
            return Ok(());
        }

        let mut check = self.resume()?;
        while self.window.len() - check.offset() > LOOKAHEAD_BYTES as u64 {
            check.step(&self.window)?;
        }

        // Forget the bytes that are checked.
        let checked = self.window.position(check.offset());
        self.window.bytes.drain(..checked);
        self.window.start = check.offset();
        self.check = Some(check);
        Ok(())
    }

    /// Checks the rest, once the stream has ended.
    ///
    /// # Errors
    /// `Corruption`, also for a stream that ended early.
    pub fn finish(&mut self) -> Result<SnapshotSummary, StorageError> {
        self.resume()?.finish(&self.window)
    }

    /// The stream up to the end of its header, for [`read_header`](super::read_header). Complete
    /// after [`Self::finish`].
    pub fn head(&self) -> &dyn SnapshotReader {
        &self.head
    }

    /// Takes the check that is under way, or begins it by reading the header.
    fn resume(&mut self) -> Result<Check, StorageError> {
        if let Some(check) = self.check.take() {
            return Ok(check);
        }
        let check = Check::begin(&self.window)?;
        self.head.bytes = self.window.bytes[..self.window.position(check.offset())].to_vec();
        Ok(check)
    }
}

/// A part of the stream, from the offset `start` on, which can be read like a file.
#[derive(Default)]
struct Window {
    start: u64,
    bytes: Vec<u8>,
}

impl Window {
    /// Returns the position of the stream's `offset` in `bytes`, or one beyond their end if the
    /// window has passed it.
    fn position(&self, offset: u64) -> usize {
        let position = offset.checked_sub(self.start);
        position.and_then(|position| usize::try_from(position).ok()).unwrap_or(usize::MAX)
    }
}

impl SnapshotReader for Window {
    fn len(&self) -> u64 {
        self.start + self.bytes.len() as u64
    }

    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> Result<(), StorageError> {
        let bytes = self
            .bytes
            .get(self.position(offset)..)
            .and_then(|rest| rest.get(..buffer.len()))
            .ok_or_else(|| StorageError::corruption("the stream is cut off"))?;
        buffer.copy_from_slice(bytes);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::format::{BlockKind, Footer, block, encode_header, encode_page};
    use super::super::{SnapshotHeader, read_header};
    use super::*;
    use crate::{Applied, Digest, KeyValue};

    const ENTRIES_PER_PAGE: u64 = 100;

    /// A snapshot with pages of 600 kB.
    fn snapshot(pages: u64) -> Vec<u8> {
        let entry = |number: u64| (number.to_be_bytes().to_vec(), vec![7; 6_000]);
        let entries: Vec<KeyValue> = (0..pages * ENTRIES_PER_PAGE).map(entry).collect();
        let mut digest = Digest::EMPTY;
        for (key, value) in &entries {
            digest.add(key, value);
        }
        let header = SnapshotHeader {
            applied: Applied { index: 9, now_ms: 1, record: Vec::new() },
            digest,
            caller: b"caller".to_vec(),
        };
        let footer = Footer { pages, entries: pages * ENTRIES_PER_PAGE };
        let mut blocks = vec![(BlockKind::Header, encode_header(&header))];
        let page_len = usize::try_from(ENTRIES_PER_PAGE).expect("it is small");
        blocks.extend(entries.chunks(page_len).map(|page| (BlockKind::Page, encode_page(page))));
        blocks.push((BlockKind::Footer, footer.encode()));
        let mut bytes = MAGIC.to_vec();
        for (number, (kind, payload)) in (0..).zip(blocks) {
            bytes.extend(block(number, kind, &payload).expect("it fits"));
        }
        bytes
    }

    fn stream(bytes: &[u8]) -> Result<SnapshotSummary, StorageError> {
        let mut check = StreamCheck::default();
        for piece in bytes.chunks(70_001) {
            check.push(piece)?;
            assert!(check.window.bytes.len() < 2 * LOOKAHEAD_BYTES);
        }
        let summary = check.finish()?;
        assert_eq!(read_header(check.head())?, summary.header);
        Ok(summary)
    }

    #[test]
    fn a_sound_stream_passes_and_a_damaged_one_does_not() {
        // Shorter than the window, and long enough to move it twice.
        for pages in [1, 24] {
            let sound = snapshot(pages);
            let summary = stream(&sound).expect("it is sound");
            assert_eq!(summary.entries, pages * ENTRIES_PER_PAGE);
            assert_eq!(summary.bytes, sound.len() as u64);
            for at in [0, 20, sound.len() / 2, sound.len() - 1] {
                assert!(stream(&sound[..at]).is_err(), "cut at {at}");
                let mut flipped = sound.clone();
                flipped[at] ^= 1;
                assert!(stream(&flipped).is_err(), "flipped at {at}");
            }
            assert!(stream(&sound.repeat(2)).is_err(), "a second copy");
        }
    }
}
