//! The replicated record of the machines whose members `auto_join` has replaced lately.
//!
//! Such a machine may only lack its mount, and then loses its new store when the mount returns.
//! While the other voters are a majority, they have every committed entry between them, and can
//! elect a leader.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// How long a replacement counts.
const WINDOW_MS: u64 = 86_400_000;

/// The latest replacement at each peer address.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Replacements(BTreeMap<String, Replaced>);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Replaced {
    /// By the leader's clock.
    pub(crate) at_ms: u64,
    pub(crate) is_voter: bool,
}

impl Replaced {
    fn is_recent(self, now_ms: u64) -> bool {
        now_ms.saturating_sub(self.at_ms) < WINDOW_MS
    }
}

impl Replacements {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Records a replacement, and forgets those that no longer count.
    pub(crate) fn insert(&mut self, peer: &str, replaced: Replaced) {
        self.0.retain(|_, earlier| earlier.is_recent(replaced.at_ms));
        self.0.insert(peer.to_owned(), replaced);
    }

    pub(crate) fn has_recent(&self, peer: &str, now_ms: u64) -> bool {
        self.0.get(peer).is_some_and(|replaced| replaced.is_recent(now_ms))
    }

    /// Whether `auto_join` may replace the voter at `peer`, in a cluster with this many `voters`.
    pub(crate) fn allows(&self, peer: &str, voters: usize, now_ms: u64) -> bool {
        // A second replacement of one machine puts no further copy at risk. It is how a returned
        // volume gets back in.
        if self.has_recent(peer, now_ms) {
            return true;
        }

        // One voter may always be replaced, and more only while they stay a minority.
        let counts = |replaced: &&Replaced| replaced.is_voter && replaced.is_recent(now_ms);
        let replaced_voters = self.0.values().filter(counts).count();
        replaced_voters == 0 || (replaced_voters + 1) * 2 < voters
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::admissions::{AdmissionChange, Admissions};
    use crate::codec;
    use crate::peer::messages::ControlRequest;

    #[test]
    fn the_voters_that_were_not_replaced_stay_a_majority() {
        let mut record = Replacements::default();
        record.insert("reader", Replaced { at_ms: 5, is_voter: false });
        assert!(record.allows("a", 3, 5));

        record.insert("a", Replaced { at_ms: 5, is_voter: true });
        assert_eq!([3, 4, 5].map(|voters| record.allows("b", voters, 5)), [false, false, true]);
        assert!(record.allows("a", 3, 5));
        assert!(!record.allows("b", 3, 0), "the clock was set back");
        assert!(!record.allows("b", 3, WINDOW_MS + 4));
        assert!(record.allows("b", 3, WINDOW_MS + 5));
    }

    #[test]
    fn the_stored_and_sent_bytes_stay() {
        let request = ControlRequest::RecordReplacement { old: 2, peer: "a".to_owned() };
        assert_eq!(codec::encode(&request), [1, 9, 2, 1, b'a']);

        let change = AdmissionChange::RecordReplacement {
            peer: "a".to_owned(),
            replaced: Replaced { at_ms: 5, is_voter: true },
        };
        let bytes = [1, 3, 1, b'a', 5, 1];
        assert_eq!(codec::encode(&change), bytes);

        let mut admissions = Admissions::default();
        admissions.apply(&codec::decode(&bytes).expect("it decodes"), 3);
        assert_eq!(codec::encode(&admissions.replacements), [1, 1, 1, b'a', 5, 1]);
    }
}
