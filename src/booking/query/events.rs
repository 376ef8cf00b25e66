//! Ledger queries: the event stream of a space, and the events behind emails and webhook messages.

use crate::model::{AccountEvent, Actor, Event, EventKind, LedgerHead, LedgerRecord};
use crate::store::lookups::events_of_entry;
use crate::store::{Store, keys};
use crate::values::ids::index_of;
use crate::values::{EmailId, MessageId, SpaceId, WaitId};

/// The events of a space after a log index, as far as one scan of the ledger reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpaceEvents {
    /// The space's events in order. The events of one log entry are never split between two
    /// results.
    pub events: Vec<Event>,
    /// The log index up to which the ledger was examined. The next scan begins after it.
    pub upto: u64,
    /// Whether the ledger has more records after `upto`.
    pub more: bool,
}

/// Returns the events of a space after a log index, except for personal events. Examines `limit`
/// ledger records of any space, plus the remaining records at the last one's index, whose number is
/// bounded for one entry.
pub fn changes_of(
    store: &dyn Store,
    space: SpaceId,
    after_index: u64,
    limit: usize,
) -> SpaceEvents {
    let limit = limit.max(1);
    let mut from = (after_index.saturating_add(1), 0);
    let mut events = Vec::new();
    let mut upto = after_index;
    let mut examined = 0;

    loop {
        let records = keys::ledger::from(store, from, limit);
        let is_last = records.len() < limit;
        for LedgerRecord { event, .. } in records {
            // Stop only between two entries, because the next scan begins after a whole index.
            if examined >= limit && event.index != upto {
                return SpaceEvents { events, upto, more: true };
            }

            examined += 1;
            upto = event.index;
            from = (event.index, event.ordinal.saturating_add(1));
            if event.space == Some(space) && !event.kind.is_personal() {
                events.push(event);
            }
        }
        if is_last {
            return SpaceEvents { events, upto, more: false };
        }
    }
}

/// At most `limit` records of the ledger, in order, from the one at this log index and ordinal on.
pub fn ledger(store: &dyn Store, from: (u64, u16), limit: usize) -> Vec<LedgerRecord> {
    keys::ledger::from(store, from, limit)
}

/// At most `limit` records of the ledger before this log index and ordinal, the newest first.
pub fn ledger_before(store: &dyn Store, before: (u64, u16), limit: usize) -> Vec<LedgerRecord> {
    keys::ledger::before(store, before, limit)
}

pub fn head(store: &dyn Store) -> LedgerHead {
    keys::HEAD.get_or_default(store)
}

/// Whether a person has changed something after this log index. What timers and background work do
/// by themselves does not count.
pub fn is_used_after(store: &dyn Store, index: u64) -> bool {
    const PAGE_RECORDS: usize = 256;

    let mut from = (index + 1, 0);
    loop {
        let page = ledger(store, from, PAGE_RECORDS);
        if page.iter().any(|record| is_by_person(store, &record.event)) {
            return true;
        }
        match page.last() {
            Some(LedgerRecord { event, .. }) => from = (event.index, event.ordinal + 1),
            None => return false,
        }
    }
}

/// Whether a person has caused an event, and not a timer or background work.
fn is_by_person(store: &dyn Store, event: &Event) -> bool {
    match (&event.kind, event.actor) {
        // The system books for displays and for the public, but also for the waitlist.
        (EventKind::Booked { booking: made, .. }, Actor::System) => {
            !events_of_entry(store, event.index).any(|other| match other.kind {
                EventKind::Promoted { booking, .. } | EventKind::HeldFor { booking, .. } => {
                    booking == *made
                }
                _ => false,
            })
        }
        // The system acts for a person who has no account yet.
        (EventKind::Identity(AccountEvent::Registered { .. }), _) => true,
        // A closing ends in the background, in the name of the administrator who began it.
        (EventKind::Identity(AccountEvent::MonthClosed { .. }), _) => false,
        (_, actor) => actor != Actor::System,
    }
}

/// The event that caused an email.
pub fn event_of_email(store: &dyn Store, email: EmailId) -> Option<Event> {
    event_at(store, email.origin())
}

/// The event that caused a webhook message.
pub fn event_of_message(store: &dyn Store, message: MessageId) -> Option<Event> {
    event_at(store, message.origin())
}

/// Returns the event that created a waitlist entry, even if the entry has ended.
pub fn event_of_wait(store: &dyn Store, wait: WaitId) -> Option<Event> {
    let mut events = events_of_entry(store, index_of(wait.number()));
    events.find(
        |event| matches!(event.kind, EventKind::WaitJoined { wait: joined, .. } if joined == wait),
    )
}

/// The event at exactly this log index and ordinal.
fn event_at(store: &dyn Store, at: (u64, u16)) -> Option<Event> {
    let records = keys::ledger::from(store, at, 1);
    let event = records.into_iter().next()?.event;
    ((event.index, event.ordinal) == at).then_some(event)
}
