//! Appending events to the ledger (the audit log).

use super::Applier;
use crate::{
    accounts::identity::AccountEvent,
    ids::SpaceId,
    keys,
    ledger::{Event, EventKind, LedgerRecord, Totals},
};

impl Applier<'_> {
    /// Appends an event, of one space or of none.
    pub(super) fn record(&mut self, space: impl Into<Option<SpaceId>>, kind: EventKind) {
        let ordinal = self.next_event;
        self.next_event += 1;
        let event = Event {
            index: self.stamp.index,
            ordinal,
            at: self.now(),
            actor: self.actor,
            space: space.into(),
            kind,
        };
        let head = &mut self.head;
        head.records += 1;
        head.chain = event.chained(head.chain);
        let chain = head.chain;
        keys::ledger::put(self.store, &LedgerRecord { event, chain });
    }

    /// Appends an event about accounts, settings or invitations.
    pub(super) fn note(&mut self, what: AccountEvent) {
        self.record(None, EventKind::Identity(what));
    }

    pub(super) fn totals(&mut self) -> &mut Totals {
        &mut self.head.totals
    }
}
