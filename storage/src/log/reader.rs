//! Reading records: from memory when they are recent, from the engine otherwise.

use super::chunk::{Assembler, key};
use super::core::Core;
use super::{Record, Shared};
use crate::{Engine, Order, StorageError, Tree};

/// The number of chunks that one scan fetches: about 100 KiB.
const PAGE_CHUNKS: usize = 16;

/// Implements [`super::Log::read`]. Starts over whenever a truncation or a purge overtakes it.
pub(super) fn read(
    shared: &Shared,
    from: u64,
    to: u64,
    max_bytes: usize,
) -> Result<Vec<Record>, StorageError> {
    loop {
        if let Some(records) = try_read(shared, from, to, max_bytes)? {
            return Ok(records);
        }
    }
}

/// Reads the older records from the engine, and the rest from the cache. Returns `None` if records
/// were removed or replaced meanwhile.
fn try_read(
    shared: &Shared,
    from: u64,
    to: u64,
    max_bytes: usize,
) -> Result<Option<Vec<Record>>, StorageError> {
    let mut records: Vec<Record> = Vec::new();

    // Limit the range to the records that exist.
    let (mut next, to, revision) = {
        let core = shared.core.lock();
        let (Some(first), Some(last)) = (core.first, core.last.as_ref()) else {
            return Ok(Some(records));
        };
        (from.max(first), to.min(last.index + 1), core.revision)
    };

    // This is a loop because more records may leave the cache while the engine is read.
    while next < to {
        let engine_end = {
            let core = shared.core.lock();
            if core.revision != revision {
                return Ok(None);
            }
            let cached_from = core.cache.front().map_or(u64::MAX, |record| record.index);
            if next >= cached_from {
                extend_from_cache(&core, next, to, max_bytes, &mut records);
                return Ok(Some(records));
            }
            to.min(cached_from)
        };

        // The engine is read without the lock. A truncation or a purge meanwhile can look like
        // damage, so the revision is checked before the result.
        let room = max_bytes.saturating_sub(bytes_of(&records));
        let outcome = read_engine(shared.engine.as_ref(), next, engine_end, room);
        if shared.core.lock().revision != revision {
            return Ok(None);
        }
        let stored = outcome?;
        let (Some(front), Some(back)) = (stored.first(), stored.last()) else {
            return Err(StorageError::corruption(format!("log record {next} is missing")));
        };

        // `read_engine` returns one record even without room. Only the very first record may exceed
        // the limit.
        if !records.is_empty() && front.bytes.len() > room {
            break;
        }
        next = back.index + 1;
        records.extend(stored);

        // The read ended early, so the next record does not fit or is not stored.
        if next < engine_end {
            break;
        }
    }

    Ok(Some(records))
}

fn bytes_of(records: &[Record]) -> usize {
    records.iter().map(|record| record.bytes.len()).sum()
}

/// Adds the cached records in `[from, to)` to `records`, as long as all of them fit into
/// `max_bytes`.
fn extend_from_cache(core: &Core, from: u64, to: u64, max_bytes: usize, records: &mut Vec<Record>) {
    let mut bytes = bytes_of(records);
    for index in from..to {
        let Some(record) = core.cached(index) else {
            return;
        };
        bytes += record.bytes.len();
        if bytes > max_bytes && !records.is_empty() {
            return;
        }
        records.push(record.clone());
    }
}

/// Reads the records in `[from, to)` from the engine, as many as fit into `max_bytes`. The first
/// one is returned whatever its size. Returns none if the record `from` is not stored.
pub(super) fn read_engine(
    engine: &dyn Engine,
    from: u64,
    to: u64,
    max_bytes: usize,
) -> Result<Vec<Record>, StorageError> {
    let mut wanted = Vec::new();
    let Some(mut cursor) = chunk_with(engine, from)? else {
        return Ok(wanted);
    };

    let end = key(to, 0);
    let mut bytes = 0;
    let mut assembler = Assembler::new(None);
    loop {
        let entries = engine.scan(Tree::Log, &cursor, &end, Order::Ascending, PAGE_CHUNKS)?;
        let Some((last_key, _)) = entries.last() else {
            return Ok(wanted);
        };
        // The smallest key after the last one of this page.
        cursor = [last_key.as_slice(), &[0]].concat();

        for entry in entries {
            let mut records = Vec::new();
            assembler.push(entry, &mut records)?;

            // The first chunk may begin with records before `from`.
            for record in records.into_iter().filter(|record| record.index >= from) {
                if wanted.is_empty() && record.index != from {
                    return Ok(wanted);
                }
                bytes += record.bytes.len();
                if record.index >= to || (bytes > max_bytes && !wanted.is_empty()) {
                    return Ok(wanted);
                }
                wanted.push(record);
            }
        }
    }
}

/// Returns the key of the last chunk that begins at or before the record `index`. If the record is
/// stored, it begins in that chunk.
pub(super) fn chunk_with(engine: &dyn Engine, index: u64) -> Result<Option<Vec<u8>>, StorageError> {
    // The end is exclusive: the scan includes the record's first fragment, and not its others.
    let end = key(index, 1);
    let found = engine.scan(Tree::Log, &[], &end, Order::Descending, 1)?;
    Ok(found.into_iter().next().map(|(key, _)| key))
}
