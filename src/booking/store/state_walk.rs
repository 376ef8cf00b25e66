//! Verifying the audit log in the stored pairs of a whole state, such as a backup.

use super::keys;
use crate::model::{Break, LedgerHead, Walked};
use crate::values::codec;

/// The key kinds of the records that a walk reads.
const LEDGER_KIND: u8 = 0x30;

const HEAD_KIND: u8 = 0x50;

/// A walk over the stored pairs of a whole state, in order of key.
#[derive(Debug, Default)]
pub struct StateWalk {
    walked: Walked,
    head: LedgerHead,
    broken: Option<Break>,
}

impl StateWalk {
    /// Processes the next key-value entry, skipping entries outside the ledger.
    pub fn pair(&mut self, key: &[u8], value: &[u8]) {
        let kind = key.first().copied();
        if self.broken.is_some() || !matches!(kind, Some(LEDGER_KIND | HEAD_KIND)) {
            return;
        }

        if kind == Some(HEAD_KIND) {
            match codec::decode(value) {
                Ok(head) => self.head = head,
                Err(_) => self.broken = Some(Break::Head),
            }
            return;
        }

        let ((index, ordinal), record) = keys::ledger::read_unverified(key, value);
        let step = match record {
            Some(record) => self.walked.step(&record),
            None => Err(Break::Misplaced(index, ordinal)),
        };
        self.broken = step.err();
    }

    /// Returns the walk's final position, or the break that stopped it.
    pub fn finish(self) -> Result<Walked, Break> {
        match self.broken {
            Some(broken) => Err(broken),
            None => self.walked.ends_at(&self.head).map(|()| self.walked),
        }
    }
}
