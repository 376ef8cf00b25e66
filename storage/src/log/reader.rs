//! Reading records: from memory when they are recent, from the engine otherwise.

use super::chunk::{Assembler, key};
use super::core::Core;
use super::{Record, Shared};
use crate::{Engine, Order, StorageError, Tree};

/// Chunks fetched at a time: some 100 KiB.
const PAGE_CHUNKS: usize = 16;

/// See [`super::Log::read`].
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

/// Reads the records. Returns `None` if records were removed or replaced during the read.
fn try_read(
    shared: &Shared,
    from: u64,
    to: u64,
    max_bytes: usize,
) -> Result<Option<Vec<Record>>, StorageError> {
    let mut records: Vec<Record> = Vec::new();
    let (mut next, to, revision) = {
        let core = shared.core.lock();
        let (Some(first), Some(last)) = (core.first, core.last.as_ref()) else {
            return Ok(Some(records));
        };
        (from.max(first), to.min(last.index + 1), core.revision)
    };
    while next < to {
        // Records leave the memory once they are in the engine: perhaps while those before them are read from there.
        let in_engine = {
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
        let room = max_bytes.saturating_sub(bytes_of(&records));
        let read = read_engine(shared.engine.as_ref(), next, in_engine, room);
        if shared.core.lock().revision != revision {
            return Ok(None);
        }
        let read = read?;
        let (Some(front), Some(back)) = (read.first(), read.last()) else {
            return Err(StorageError::corruption(format!("log record {next} is missing")));
        };
        // At least one record is returned, however large it is.
        if !records.is_empty() && front.bytes.len() > room {
            break;
        }
        next = back.index + 1;
        records.extend(read);
        if next < in_engine {
            break;
        }
    }
    Ok(Some(records))
}

fn bytes_of(records: &[Record]) -> usize {
    records.iter().map(|record| record.bytes.len()).sum()
}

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

/// The records in `[from, to)` that the engine holds, at least one if `from` is there, until
/// their sizes pass `max_bytes`.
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
        cursor = [last_key.as_slice(), &[0]].concat();
        for entry in entries {
            let mut records = Vec::new();
            assembler.push(entry, &mut records)?;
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

/// The key of the chunk in which record `index` stands or would stand.
pub(super) fn chunk_with(engine: &dyn Engine, index: u64) -> Result<Option<Vec<u8>>, StorageError> {
    let end = key(index, 1);
    let found = engine.scan(Tree::Log, &[], &end, Order::Descending, 1)?;
    Ok(found.into_iter().next().map(|(key, _)| key))
}
