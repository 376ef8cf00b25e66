//! Lookups in the ledger.

use crate::model::Event;
use crate::store::{Store, keys};

/// The events of one log entry, in order. They are read lazily.
pub fn events_of_entry(store: &dyn Store, index: u64) -> impl Iterator<Item = Event> {
    /// Most entries have one record or two.
    const PAGE_RECORDS: usize = 8;

    let page = move |ordinal| keys::ledger::from(store, (index, ordinal), PAGE_RECORDS);
    let pages = std::iter::successors(Some(page(0)), move |records| {
        let last = &records.last()?.event;
        (last.index == index).then(|| page(last.ordinal + 1))
    });

    let events = pages.flatten().map(|record| record.event);
    events.take_while(move |event| event.index == index)
}
