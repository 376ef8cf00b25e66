//! Appending events to the ledger (the audit log).

use super::Applier;
use crate::model::{AccountEvent, Event, EventKind, LedgerRecord, Totals};
use crate::store::keys;
use crate::values::SpaceId;

impl Applier<'_> {
    /// Appends an event, of one space or of none.
    pub(super) fn record(&mut self, space: impl Into<Option<SpaceId>>, kind: EventKind) {
        let ordinal = self.next_event;
        self.next_event = ordinal.saturating_add(1);
        let event = Event {
            index: self.stamp.index,
            ordinal,
            at: self.now(),
            actor: self.actor,
            space: space.into(),
            kind,
        };

        // Each record's hash covers the one before it.
        let chain = event.chained(self.head.chain);
        self.head.records += 1;
        self.head.chain = chain;
        keys::ledger::put(self.store, &LedgerRecord { event, chain });
    }

    /// Appends an event about accounts, settings or invitations.
    pub(super) fn note(&mut self, what: AccountEvent) {
        self.record(None, EventKind::Identity(what));
    }

    /// The counts of users, bookings and so on, which are stored with the ledger's head.
    pub(super) fn totals(&mut self) -> &mut Totals {
        &mut self.head.totals
    }
}
