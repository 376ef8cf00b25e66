//! Divergence detection: finds members whose states differ at the same index.
//!
//! Raft rules it out, unless disks of a majority were put back from copies or `apply` has a defect.
//! Two members that are found to differ exchange nothing but their status any more. Raft's
//! majorities do the rest: a member that differs from most others can neither lead nor confirm a
//! read, and its data stays as it is, for an inquiry.

use std::collections::{BTreeMap, VecDeque};

use mesto_storage::Digest;
use parking_lot::Mutex;

use crate::types::NodeId;

/// Every node ends a batch of entries at the multiples of this index, so all have a digest there,
/// however busy they are.
pub(crate) const CHECKPOINT_ENTRIES: u64 = 256;
/// How many digests of each kind are kept.
const KEPT_DIGESTS: usize = 2_048;

/// The digests that this node's state had lately, by index.
#[derive(Default)]
pub(crate) struct Digests {
    recent: VecDeque<(u64, Digest)>,
    checkpoints: VecDeque<(u64, Digest)>,
}

impl Digests {
    pub(crate) fn record(&mut self, index: u64, digest: Digest) {
        let list = if index.is_multiple_of(CHECKPOINT_ENTRIES) {
            &mut self.checkpoints
        } else {
            &mut self.recent
        };
        if list.len() == KEPT_DIGESTS {
            list.pop_front();
        }
        list.push_back((index, digest));
    }

    pub(crate) fn at(&self, index: u64) -> Option<Digest> {
        [&self.checkpoints, &self.recent].into_iter().find_map(|list| {
            let position = list.binary_search_by_key(&index, |(index, _)| *index).ok()?;
            let (_, digest) = list[position];
            Some(digest)
        })
    }

    pub(crate) fn last_checkpoint(&self) -> Option<(u64, Digest)> {
        self.checkpoints.back().copied()
    }
}

/// The members that differ from this node.
#[derive(Default)]
pub(crate) struct Divergence(Mutex<BTreeMap<NodeId, MemberDigests>>);

#[derive(Default)]
struct MemberDigests {
    /// The index at which this node found a difference.
    found: Option<u64>,
    /// The index at which the member says that it found one.
    told: Option<u64>,
    /// How far it had applied when it was last asked.
    applied: u64,
}

impl Divergence {
    /// Records a member's applied index, and the index at which it says that it differs from this
    /// node.
    pub(crate) fn record_status(&self, id: NodeId, applied: u64, told: Option<u64>) {
        let mut members = self.0.lock();
        let member = members.entry(id).or_default();

        // A member whose index has gone back no longer has the state that differed.
        if applied < member.applied {
            member.found = None;
        }

        member.applied = applied;
        member.told = told;
    }

    /// Records whether a member has this node's state at `index`.
    pub(crate) fn record_comparison(&self, id: NodeId, index: u64, is_equal: bool) {
        let mut members = self.0.lock();
        let found = &mut members.entry(id).or_default().found;
        if is_equal {
            // Only agreement at a later index ends a difference.
            found.take_if(|differs_at| *differs_at < index);
        } else {
            found.get_or_insert(index);
        }
    }

    /// The index at which a member differs, whichever of the two noticed it.
    pub(crate) fn index_of(&self, id: NodeId) -> Option<u64> {
        let members = self.0.lock();
        members.get(&id).and_then(|member| member.found.or(member.told))
    }

    /// The differences that this node has found itself.
    pub(crate) fn found(&self) -> BTreeMap<NodeId, u64> {
        let members = self.0.lock();
        let found = members.iter().filter_map(|(id, member)| Some((*id, member.found?)));
        found.collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn checkpoints_outlast_other_digests() {
        let mut digests = Digests::default();
        (1..=5_000).for_each(|index| digests.record(index, Digest::EMPTY));
        assert_eq!(digests.at(255), None);
        assert_eq!(digests.at(256), Some(Digest::EMPTY));
        assert_eq!(digests.at(4_999), Some(Digest::EMPTY));
        assert_eq!(digests.last_checkpoint(), Some((4_864, Digest::EMPTY)));
    }

    #[test]
    fn a_difference_lasts_until_the_member_goes_back_or_is_equal_later() {
        let divergence = Divergence::default();
        divergence.record_status(2, 100, None);
        divergence.record_comparison(2, 90, false);
        divergence.record_comparison(2, 90, true);
        divergence.record_status(2, 100, None);
        assert_eq!(divergence.index_of(2), Some(90));
        divergence.record_comparison(2, 91, true);
        assert_eq!(divergence.index_of(2), None);

        divergence.record_comparison(2, 100, false);
        divergence.record_status(2, 50, Some(40));
        assert_eq!(divergence.found(), BTreeMap::new());
        assert_eq!(divergence.index_of(2), Some(40));
    }
}
