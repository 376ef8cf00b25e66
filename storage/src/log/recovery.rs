//! Recovery of the log at open: reads every chunk, and checks its checksum and continuity.

use super::chunk::{Assembler, decode, index_of, key};
use super::reader::chunk_with;
use super::{Record, metadata};
use crate::{Engine, Order, StorageError, Tree};

/// The number of chunks that one scan fetches.
const PAGE_CHUNKS: usize = 64;

/// The log as it was found in the engine.
pub(super) struct Recovered {
    pub(super) first: Option<u64>,
    pub(super) last: Option<Record>,
    pub(super) purged_index: Option<u64>,
    pub(super) purge_mark: Option<Vec<u8>>,
    /// Whether the engine still holds chunks that have only purged records.
    pub(super) has_purged_chunks: bool,
}

/// The extent of a log, for the offline check.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct LogSummary {
    pub(crate) first_index: Option<u64>,
    pub(crate) last_index: Option<u64>,
    pub(crate) purged_index: Option<u64>,
}

/// Checks the whole log and changes nothing.
pub(crate) fn inspect(engine: &dyn Engine) -> Result<LogSummary, StorageError> {
    let (recovered, _torn) = survey(engine)?;
    let last_index = recovered.last.as_ref().map(|record| record.index);
    Ok(LogSummary {
        first_index: recovered.first,
        last_index,
        purged_index: recovered.purged_index,
    })
}

/// Checks the whole log and removes a record that a crash cut off at its end.
pub(super) fn recover(engine: &dyn Engine) -> Result<Recovered, StorageError> {
    let (recovered, torn) = survey(engine)?;
    if let Some(index) = torn {
        tracing::warn!(index, "removing a record that a crash cut off at the end of the log");
        remove_fragments(engine, index)?;
    }
    Ok(recovered)
}

/// Reads and checks the whole log. Also returns the index of a last record that lacks fragments.
fn survey(engine: &dyn Engine) -> Result<(Recovered, Option<u64>), StorageError> {
    let (purged_index, purge_mark) = metadata::read_purge_point(engine)?.unzip();
    let base = metadata::read_base(engine)?;

    // The writer removes purged chunks gradually, so some may be left. They are skipped.
    let start = match purged_index {
        Some(purged) => start_after(engine, purged)?,
        None => key(0, 0).to_vec(),
    };
    let has_purged_chunks = !engine.scan(Tree::Log, &[], &start, Order::Ascending, 1)?.is_empty();

    let mut assembler = Assembler::new(None);
    let (first_stored, last) = read_chunks(engine, start, &mut assembler)?;
    check_beginning(first_stored.or(assembler.torn_index()), purged_index, base)?;

    // The first chunk may begin with purged records.
    let first = match (first_stored, purged_index) {
        (Some(first), Some(purged)) => Some(first.max(purged + 1)),
        (first, _) => first,
    };
    debug_assert_eq!(
        last.as_ref().map(|record| record.index + 1),
        assembler.next_index(),
        "the assembler saw the last record"
    );

    let recovered = Recovered { first, last, purged_index, purge_mark, has_purged_chunks };
    Ok((recovered, assembler.torn_index()))
}

/// Passes every chunk from the key `cursor` on through `assembler`, a page at a time. Returns the
/// index of the first record, and the last record.
fn read_chunks(
    engine: &dyn Engine,
    mut cursor: Vec<u8>,
    assembler: &mut Assembler,
) -> Result<(Option<u64>, Option<Record>), StorageError> {
    let mut first = None;
    let mut last = None;
    let mut records = Vec::new();

    loop {
        let entries = engine.scan(Tree::Log, &cursor, &[], Order::Ascending, PAGE_CHUNKS)?;
        let Some((last_key, _)) = entries.last() else {
            return Ok((first, last));
        };
        // The smallest key after the last one of this page.
        cursor = [last_key.as_slice(), &[0]].concat();

        for entry in entries {
            assembler.push(entry, &mut records)?;
        }

        // A page that has only fragments may complete no record.
        if first.is_none() {
            first = records.first().map(|record| record.index);
        }
        last = records.pop().or(last);
        records.clear();
    }
}

/// Returns the key at which the log begins if it is purged up to `purged`. That is the key of the
/// chunk with the next record, which may hold purged records too.
fn start_after(engine: &dyn Engine, purged: u64) -> Result<Vec<u8>, StorageError> {
    let after = key(purged + 1, 0).to_vec();
    let Some(candidate) = chunk_with(engine, purged + 1)? else {
        return Ok(after);
    };
    if index_of(&candidate)? > purged {
        return Ok(candidate);
    }

    // The chunk begins with a purged record, and only its content tells where it ends.
    let Some(value) = engine.get(Tree::Log, &candidate)? else {
        return Ok(after);
    };
    let chunk = decode((candidate.clone(), value))?;
    Ok(if chunk.last_index() > purged { candidate } else { after })
}

/// Checks that no record is missing before `first`, the first one stored. A log must reach back to
/// its purge point, or begin at its base if it was never purged.
fn check_beginning(
    first: Option<u64>,
    purged_index: Option<u64>,
    base: Option<u64>,
) -> Result<(), StorageError> {
    let Some(first) = first else { return Ok(()) };
    let missing = |wanted: u64| {
        Err(StorageError::corruption(format!(
            "log record {wanted} is missing; the first one stored is {first}"
        )))
    };

    match (purged_index, base) {
        (Some(purged), _) if first > purged + 1 => missing(purged + 1),
        (None, Some(base)) if first != base => missing(base),
        (None, None) => Err(StorageError::corruption(format!(
            "the log holds record {first}, but nothing says where it begins"
        ))),
        _ => Ok(()),
    }
}

/// Removes the fragments of the torn record `index`. It goes backwards, so that a crash meanwhile
/// leaves a torn record again.
fn remove_fragments(engine: &dyn Engine, index: u64) -> Result<(), StorageError> {
    let from = key(index, 0);
    let entries = engine.scan(Tree::Log, &from, &[], Order::Descending, usize::from(u16::MAX))?;
    for (key, _) in entries {
        engine.remove(Tree::Log, &key)?;
    }
    Ok(())
}
