//! Finds the log entries of one closing, which is one action for those who are emailed.
//!
//! A block has a limited number of desks and of bookings in its way, so a large closing is several
//! blocks. Nothing stored joins them: they are the blocks that one person makes in one space, each
//! right after the other.

use std::collections::BTreeSet;

use super::steps::MAX_PAUSE_MS;
use crate::model::{Event, EventKind, LedgerRecord};
use crate::store::{Store, keys};

const PAGE_RECORDS: usize = 64;

pub(super) fn is_block(event: &Event) -> bool {
    matches!(event.kind, EventKind::Blocked { .. })
}

/// The indices of the log entries of a block's closing.
pub(super) fn entries(store: &dyn Store, block: &Event) -> BTreeSet<u64> {
    let earlier =
        |from: &Event| keys::ledger::before(store, (from.index, from.ordinal), PAGE_RECORDS);
    let later =
        |from: &Event| keys::ledger::from(store, (from.index, from.ordinal + 1), PAGE_RECORDS);

    let mut entries = BTreeSet::from([block.index]);
    entries.extend(next_blocks(block, earlier));
    entries.extend(next_blocks(block, later));
    entries
}

/// The entries of the blocks that continue one, in the direction in which `page` reads the ledger.
fn next_blocks(block: &Event, page: impl Fn(&Event) -> Vec<LedgerRecord>) -> Vec<u64> {
    let pages =
        std::iter::successors(Some(page(block)), |records| Some(page(&records.last()?.event)));
    let mut found = Vec::new();
    let mut last_at = block.at;

    for event in pages.flatten().map(|record| record.event) {
        if event.at.as_ms().abs_diff(last_at.as_ms()) > MAX_PAUSE_MS {
            break;
        }
        if is_block(&event) && (event.actor, event.space) == (block.actor, block.space) {
            found.push(event.index);
            last_at = event.at;
        }
    }
    found
}
