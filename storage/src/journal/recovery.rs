//! Crash recovery of the journal: replays valid records, and detects missing or damaged ones.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::segment::{HEADER_BYTES, Header, JournalRecord, RecordOperation, proof_of_damage};
use super::{Location, MetaValue, RETIRED, Segment, sync};
use crate::presence::Inode;
use crate::{StorageError, Tree};

const SUFFIX: &str = ".seg";
/// The name of a segment that is being begun.
pub(super) const TEMP_NAME: &str = "next.aside";

/// The journal's index and segments, as they were found.
pub(super) struct Recovered {
    pub(super) log: BTreeMap<Box<[u8]>, Location>,
    pub(super) metadata: BTreeMap<Box<[u8]>, MetaValue>,
    pub(super) segments: BTreeMap<u64, Segment>,
    /// The sequence number of the last segment, or 0 if there is none.
    pub(super) last_sequence: u64,
    /// Where its records end.
    pub(super) last_end: u32,
}

pub(super) fn file_name(sequence: u64) -> String {
    format!("{sequence:016x}{SUFFIX}")
}

/// Lists the segments in `directory`, by sequence number.
pub(super) fn list(directory: &Path) -> Result<BTreeMap<u64, PathBuf>, StorageError> {
    let failed = |error| StorageError::file("list", directory, error);
    let mut segments = BTreeMap::new();
    for entry in fs::read_dir(directory).map_err(failed)? {
        let path = entry.map_err(failed)?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let sequence =
            name.strip_suffix(SUFFIX).and_then(|digits| u64::from_str_radix(digits, 16).ok());
        // Only the exact name counts: parsing also accepts other spellings of the number.
        if let Some(sequence) = sequence
            && file_name(sequence) == name
        {
            segments.insert(sequence, path);
        }
    }
    Ok(segments)
}

/// Reads the journal in `directory`, and removes trimmed segments and the temporary files that a
/// crash left.
///
/// # Errors
/// `Corruption` where something that was synced is missing or damaged; `Io`.
pub(super) fn read(directory: &Path) -> Result<Recovered, StorageError> {
    for leftover in [TEMP_NAME, RETIRED] {
        let path = directory.join(leftover);
        if path.exists() {
            fs::remove_file(&path).map_err(|error| StorageError::file("remove", &path, error))?;
        }
    }

    let paths = list(directory)?;
    let mut headers = Vec::with_capacity(paths.len());
    for (sequence, path) in paths {
        headers.push(open(sequence, path)?);
    }

    let mut trimmed = Vec::new();
    let (mut found, mut oldest) = replay_all(&headers, 0)?;
    if headers.first().is_some_and(|(header, _)| header.sequence < oldest) {
        // A trimmed segment that reappeared must be ignored. The segments after it may be gone, so
        // its values could appear to be live.
        let needed = headers.partition_point(|(header, _)| header.sequence < oldest);
        trimmed.extend(headers.drain(..needed).map(|(_, segment)| segment.path));
        (found, oldest) = replay_all(&headers, oldest)?;
    }

    // The data just read may be only in the page cache. The next segment will record it as synced,
    // and the segments that it makes obsolete may be removed only once that is true.
    if let Some((_, last)) = headers.last() {
        sync(&last.file, &last.path)?;
    }
    for path in trimmed {
        fs::remove_file(&path).map_err(|error| StorageError::file("remove", &path, error))?;
    }

    found.keep_segments(headers, oldest)?;
    Ok(found)
}

/// Replays the segments. Returns their combined contents and the oldest segment still needed, which
/// is at least `oldest`.
fn replay_all(
    headers: &[(Header, Segment)],
    mut oldest: u64,
) -> Result<(Recovered, u64), StorageError> {
    let mut found = Recovered {
        log: BTreeMap::new(),
        metadata: BTreeMap::new(),
        segments: BTreeMap::new(),
        last_sequence: 0,
        last_end: 0,
    };

    for (number, (header, segment)) in headers.iter().enumerate() {
        // A segment's header says where its direct predecessor ends.
        let limit = match headers.get(number + 1) {
            Some((next, _)) if next.sequence == header.sequence + 1 => Some(next.previous_end),
            _ => None,
        };
        let is_last = number + 1 == headers.len();

        found.last_sequence = header.sequence;
        found.last_end = found.replay(*header, segment, limit, is_last, &mut oldest)?;
    }
    Ok((found, oldest))
}

/// Opens a segment, and checks that its header has the `sequence` of its name.
fn open(sequence: u64, path: PathBuf) -> Result<(Header, Segment), StorageError> {
    let failed = |error| StorageError::file("open", &path, error);
    let file = File::options().read(true).write(true).open(&path).map_err(failed)?;

    let mut start = [0; HEADER_BYTES as usize];
    let header = match std::os::unix::fs::FileExt::read_exact_at(&file, &mut start, 0) {
        Ok(()) => Header::decode(&start).filter(|header| header.sequence == sequence),
        Err(error) if error.kind() == std::io::ErrorKind::UnexpectedEof => None,
        Err(error) => return Err(failed(error)),
    };
    let header = header.ok_or_else(|| {
        StorageError::corruption(format!("the header of {} is not readable", path.display()))
    })?;

    let inode = Inode::of(&file).map_err(failed)?;
    let segment = Segment { file: Arc::new(file), inode, path, live: 0 };
    Ok((header, segment))
}

impl Recovered {
    /// Applies the records of one segment to the index, and returns where they end. `limit` is
    /// where they end according to the next segment. A trim raises `oldest`.
    fn replay(
        &mut self,
        header: Header,
        segment: &Segment,
        limit: Option<u32>,
        is_last: bool,
        oldest: &mut u64,
    ) -> Result<u32, StorageError> {
        let bytes = fs::read(&segment.path)
            .map_err(|error| StorageError::file("read", &segment.path, error))?;
        let damaged = |at: u32| {
            StorageError::corruption(format!("the journal {} at byte {at}", segment.path.display()))
        };

        let sequence = header.sequence;
        let mut at = HEADER_BYTES;
        while limit.is_none_or(|limit| at < limit) {
            let Some(record) = JournalRecord::read(&bytes, sequence, at) else {
                break;
            };
            for operation in record.steps().flatten() {
                self.apply(sequence, &operation, oldest);
            }
            at = record.end;
        }

        let is_whole = match limit {
            Some(limit) => limit == at,
            // The segment's successor is missing, which `keep_segments` reports unless this one is
            // trimmed.
            None if !is_last => true,
            // A power cut may tear the last segment. It is damaged only if a later record proves
            // that this offset was synced.
            None => proof_of_damage(&bytes, sequence, at).is_none(),
        };
        if is_whole { Ok(at) } else { Err(damaged(at)) }
    }

    /// Applies one operation of the segment `sequence` to the index.
    fn apply(&mut self, sequence: u64, operation: &RecordOperation<'_>, oldest: &mut u64) {
        match *operation {
            RecordOperation::Trim(needed) => *oldest = (*oldest).max(needed),
            RecordOperation::Put { tree: Tree::Meta, key, value, .. } => {
                let value = value.to_vec();
                self.metadata.insert(key.into(), MetaValue { sequence, value });
            }
            RecordOperation::Put { key, value, value_at: at, .. } => {
                let length = u32::try_from(value.len()).expect("values are short");
                self.log.insert(key.into(), Location { sequence, at, length });
            }
            RecordOperation::Remove { tree: Tree::Meta, key } => {
                self.metadata.remove(key);
            }
            RecordOperation::Remove { key, .. } => {
                self.log.remove(key);
            }
        }
    }

    /// Takes over the segments, which must be consecutive from `oldest` on, and counts the live
    /// values in each.
    fn keep_segments(
        &mut self,
        headers: Vec<(Header, Segment)>,
        oldest: u64,
    ) -> Result<(), StorageError> {
        // A journal that was never trimmed begins with segment 1.
        let mut expected = if oldest == 0 { 1 } else { oldest };
        for (header, segment) in headers {
            if header.sequence != expected {
                return Err(missing(&segment.path, expected));
            }
            expected = header.sequence + 1;
            self.segments.insert(header.sequence, segment);
        }

        for location in self.log.values() {
            let Some(segment) = self.segments.get_mut(&location.sequence) else {
                return Err(StorageError::corruption(
                    "the journal holds values that only a trimmed segment had",
                ));
            };
            segment.live += 1;
        }
        Ok(())
    }
}

fn missing(found: &Path, expected: u64) -> StorageError {
    StorageError::corruption(format!(
        "the journal lacks {}; the first after it is {}",
        file_name(expected),
        found.display()
    ))
}
