//! Audit log verification: recomputes each hash of the ledger from its record and the hash before.
//!
//! A record that was altered, omitted, added or moved breaks the chain at that point. A truncated
//! ledger ends at a different place than the head says. A walk cannot detect a ledger that was
//! rewritten completely with all its hashes; that takes a comparison with a hash kept elsewhere.

use super::{ChainHash, LedgerHead, LedgerRecord};
use serde::{Deserialize, Serialize};

/// The position of a walk: how many records it has verified, and the place and hash of the last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Walked {
    /// How many records.
    pub records: u64,
    /// The log index and the ordinal of the last.
    pub place: (u64, u16),
    /// Its hash.
    pub chain: ChainHash,
}

/// A break in the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Break {
    /// The record there doesn't follow from the one before it.
    #[error("the record at index {0}, ordinal {1}, does not follow from the one before it")]
    Record(u64, u16),
    /// The record there does not decode, or names another position than its key.
    #[error("the record stored at index {0}, ordinal {1}, is not one of that place")]
    Misplaced(u64, u16),
    /// The ledger doesn't end where the head says.
    #[error("the ledger has {found} records, and its head knows of {known}")]
    Records {
        /// The number of records that the walk found.
        found: u64,
        /// The number of records according to the head.
        known: u64,
    },
    /// The ledger ends with another hash than the head has.
    #[error("the ledger does not end with the hash that its head has")]
    Head,
}

impl Default for Walked {
    fn default() -> Walked {
        Walked::START
    }
}

impl Walked {
    /// Before the first record.
    pub const START: Walked = Walked { records: 0, place: (0, 0), chain: ChainHash::START };

    /// Verifies the next record, and advances past it.
    ///
    /// # Errors
    /// If the record does not follow from the previous one. The walk then stays where it was.
    pub fn step(&mut self, record: &LedgerRecord) -> Result<(), Break> {
        let event = &record.event;
        let index = event.index;
        let ordinal = event.ordinal;

        // An entry's records are numbered from 0 without gaps. Indexes may have gaps, because not
        // every entry writes a record.
        let (last_index, last_ordinal) = self.place;
        let is_next = match ordinal {
            0 => index > last_index || self.records == 0,
            _ => self.records > 0 && index == last_index && ordinal == last_ordinal + 1,
        };
        let chain = event.chained(self.chain);
        if !is_next || chain != record.chain {
            return Err(Break::Record(index, ordinal));
        }

        *self = Walked { records: self.records + 1, place: (index, ordinal), chain };
        Ok(())
    }

    /// Compares the end of the walk with the ledger's head.
    ///
    /// # Errors
    /// If the number of records or the last hash differs from the head's.
    pub fn ends_at(&self, head: &LedgerHead) -> Result<(), Break> {
        if self.records != head.records {
            return Err(Break::Records { found: self.records, known: head.records });
        }
        if self.chain == head.chain { Ok(()) } else { Err(Break::Head) }
    }
}
