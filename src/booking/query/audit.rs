//! Audit log queries: filtering the ledger, and verifying its hash chain.

use super::{MAX_EXAMINED, MAX_PAGE_ITEMS, Page};
use crate::model::{Actor, Break, EventKind, LedgerRecord, Walked};
use crate::store::{Store, keys};
use crate::values::{BookingId, SpaceId, UserId};

/// The maximum number of records that one call verifies.
pub const MAX_WALKED: usize = 5_000;
/// How many records are read at once.
const CHUNK: usize = 200;

/// A filter for audit records. A `None` field matches everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AuditFilter {
    pub space: Option<SpaceId>,
    /// Only the actions of this actor.
    pub actor: Option<Actor>,
    pub booking: Option<BookingId>,
    /// Only records about this account, its waitlist entries or its bookings.
    pub account: Option<UserId>,
    /// Only records of this kind, as named by
    /// [`EventKind::name`](crate::model::EventKind::name).
    pub kind: Option<String>,
    /// From this log index on.
    pub from: Option<u64>,
    /// Up to this log index.
    pub to: Option<u64>,
}

impl AuditFilter {
    fn takes(&self, store: &dyn Store, record: &LedgerRecord) -> bool {
        let event = &record.event;
        self.space.is_none_or(|space| event.space == Some(space))
            && self.actor.is_none_or(|actor| event.actor == actor)
            && self.kind.as_deref().is_none_or(|kind| event.kind.name() == kind)
            && self.account.is_none_or(|account| account_of(store, &event.kind) == Some(account))
            && self.booking.is_none_or(|booking| event.kind.booking() == Some(booking))
    }
}

/// The account that a record is about. A booking stays its user's until it is made anonymous.
fn account_of(store: &dyn Store, kind: &EventKind) -> Option<UserId> {
    let owner = || Some(keys::BOOKING.get(store, kind.booking()?)?.user);
    kind.account().or_else(owner)
}

/// A place in the ledger: log index and ordinal.
pub type LedgerPosition = (u64, u16);

/// The records that match a filter, newest first; `before` is the last one examined for the page
/// before.
pub fn audit(
    store: &dyn Store,
    filter: &AuditFilter,
    before: Option<LedgerPosition>,
    limit: usize,
) -> Page<LedgerRecord, LedgerPosition> {
    let limit = limit.clamp(1, MAX_PAGE_ITEMS);
    let end = filter.to.map_or((u64::MAX, u16::MAX), |to| (to.saturating_add(1), 0));
    let mut cursor = before.map_or(end, |before| before.min(end));

    let mut items: Vec<LedgerRecord> = Vec::new();
    for _ in 0..MAX_EXAMINED / CHUNK {
        let chunk = keys::ledger::before(store, cursor, CHUNK);
        let is_last = chunk.len() < CHUNK;
        for record in chunk {
            if filter.from.is_some_and(|from| record.event.index < from) {
                return Page { items, next: None };
            }
            if items.len() == limit {
                return Page { items, next: Some(cursor) };
            }

            cursor = (record.event.index, record.event.ordinal);
            if filter.takes(store, &record) {
                items.push(record);
            }
        }
        if is_last {
            return Page { items, next: None };
        }
    }

    // The page has examined as many records as it may, so it ends here even if it is empty.
    Page { items, next: Some(cursor) }
}

/// The records that match a filter, oldest first, after the one at `after`.
///
/// Also returns the last record that the page has passed, whether it matched or not. A later call
/// goes on after that one, even if this page is the last.
pub fn audit_after(
    store: &dyn Store,
    filter: &AuditFilter,
    after: LedgerPosition,
    limit: usize,
) -> (Page<LedgerRecord, ()>, Option<LedgerRecord>) {
    let limit = limit.clamp(1, MAX_PAGE_ITEMS);
    let mut start = following(after).max((filter.from.unwrap_or(0), 0));
    let mut passed = keys::ledger::before(store, start, 1).pop();

    let mut items = Vec::new();
    for _ in 0..MAX_EXAMINED / CHUNK {
        let chunk = keys::ledger::from(store, start, CHUNK);
        let is_last = chunk.len() < CHUNK;
        for record in chunk {
            if filter.to.is_some_and(|to| record.event.index > to) {
                return (Page { items, next: None }, passed);
            }
            if items.len() == limit {
                return (Page { items, next: Some(()) }, passed);
            }

            start = following((record.event.index, record.event.ordinal));
            if filter.takes(store, &record) {
                items.push(record.clone());
            }
            passed = Some(record);
        }
        if is_last {
            return (Page { items, next: None }, passed);
        }
    }
    (Page { items, next: Some(()) }, passed)
}

const fn following((index, ordinal): LedgerPosition) -> LedgerPosition {
    match ordinal.checked_add(1) {
        Some(ordinal) => (index, ordinal),
        None => (index.saturating_add(1), 0),
    }
}

/// Continues a walk, recomputing the chain over at most `limit` records. Returns the new position
/// and whether it is the end, which is checked against the head.
pub fn walk(store: &dyn Store, from: Walked, limit: usize) -> Result<(Walked, bool), Break> {
    let limit = limit.clamp(1, MAX_WALKED);
    let mut walked = from;
    let next = match walked.records {
        0 => (0, 0),
        _ => (walked.place.0, walked.place.1.saturating_add(1)),
    };

    // One record beyond the limit shows whether the ledger goes on.
    let records = keys::ledger::unverified(store, next, limit + 1);
    for ((index, ordinal), record) in records.iter().take(limit) {
        let record = record.as_ref().ok_or(Break::Misplaced(*index, *ordinal))?;
        walked.step(record)?;
    }

    let at_end = records.len() <= limit;
    if at_end {
        walked.ends_at(&keys::HEAD.get_or_default(store))?;
    }
    Ok((walked, at_end))
}

/// The last record up to a log index, for comparing its hash with one that was saved earlier.
pub fn last_record_upto(store: &dyn Store, index: u64) -> Option<LedgerRecord> {
    keys::ledger::before(store, (index.saturating_add(1), 0), 1).pop()
}
