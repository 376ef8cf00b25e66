//! The ledger's records, in the order in which things were done. None is ever removed.
//!
//! Key: `0x30`, log index 8, ordinal within the entry 2. Value: [`LedgerRecord`].

use crate::model::LedgerRecord;
use crate::store::{Order, Store, StoreMut};
use crate::values::codec;

const KIND: u8 = 0x30;

fn key((index, ordinal): (u64, u16)) -> super::Key {
    super::key(KIND, &[&index.to_be_bytes(), &ordinal.to_be_bytes()])
}

pub(crate) fn put(store: &mut dyn StoreMut, record: &LedgerRecord) {
    let event = &record.event;
    super::put_new(store, &key((event.index, event.ordinal)), record);
}

/// At most `limit` records, in order, from the one at this index and ordinal on.
pub(crate) fn from(store: &dyn Store, at: (u64, u16), limit: usize) -> Vec<LedgerRecord> {
    scan(store, &key(at), &super::after(&[KIND]), Order::Ascending, limit)
}

/// At most `limit` records, the newest first, of those before this index and ordinal.
pub(crate) fn before(store: &dyn Store, at: (u64, u16), limit: usize) -> Vec<LedgerRecord> {
    scan(store, &[KIND], &key(at), Order::Descending, limit)
}

/// Like [`from`], for verification: each record comes with the position in its key, and is `None`
/// if it does not decode as a record of that position.
pub(crate) fn unverified(
    store: &dyn Store,
    at: (u64, u16),
    limit: usize,
) -> Vec<((u64, u16), Option<LedgerRecord>)> {
    let pairs = store.scan(&key(at), &super::after(&[KIND]), Order::Ascending, limit);
    let row = |(key, value): &(Vec<u8>, Vec<u8>)| read_unverified(key, value);
    pairs.iter().map(row).collect()
}

/// Returns the position in a key, and the record if it decodes and names that position itself. A
/// damaged pair does not panic here.
pub(crate) fn read_unverified(key: &[u8], value: &[u8]) -> ((u64, u16), Option<LedgerRecord>) {
    let index = key.get(1..).and_then(<[u8]>::first_chunk);
    let ordinal = key.get(9..).and_then(<[u8]>::first_chunk);
    let position = (
        index.map_or(0, |bytes| u64::from_be_bytes(*bytes)),
        ordinal.map_or(0, |bytes| u16::from_be_bytes(*bytes)),
    );

    let record: Option<LedgerRecord> = codec::decode(value).ok();
    let matches_key = |record: &LedgerRecord| {
        key.len() == 11 && (record.event.index, record.event.ordinal) == position
    };
    (position, record.filter(matches_key))
}

fn scan(
    store: &dyn Store,
    from: &[u8],
    to: &[u8],
    order: Order,
    limit: usize,
) -> Vec<LedgerRecord> {
    let pairs = store.scan(from, to, order, limit);
    pairs.iter().map(|(key, value)| super::read(key, value)).collect()
}
