//! Log compaction: how far the log is purged behind a snapshot, and what is retained for a member that is catching up.
//!
//! A member that is too far behind is sent a snapshot and then needs what came after it. If the log were purged behind
//! each newer snapshot meanwhile, a member that takes longer to install one than it takes to write the next would be sent
//! one after the other and never arrive. So from the moment when a snapshot is sent to it until it has caught up, the
//! leader keeps what it will need. That has a bound: beyond it, the member is sent another snapshot after all.
//!
//! Entries that continuous backup has not shipped yet are kept within the same bound.

use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;

use crate::types::NodeId;

/// Tracks the members and the backup archive that still need entries covered by a snapshot.
#[derive(Clone, Default)]
pub(crate) struct LogRetention(Arc<Mutex<Holds>>);

#[derive(Default)]
struct Holds {
    /// The members that are catching up, each with the last index of the snapshot that it was sent.
    members: BTreeMap<NodeId, u64>,
    /// The last index in the backup archive.
    archive: Option<u64>,
}

impl LogRetention {
    /// A snapshot up to `index` is on its way to `member`.
    pub(crate) fn begin(&self, member: NodeId, index: u64) {
        self.0.lock().members.insert(member, index);
    }

    /// Releases the hold for a snapshot that did not arrive. A retry sends another snapshot.
    pub(crate) fn give_up(&self, member: NodeId) {
        self.0.lock().members.remove(&member);
    }

    pub(crate) fn hold_for_archive(&self, index: Option<u64>) {
        self.0.lock().archive = index;
    }

    /// Keeps only the holds for which `needed` returns `true`, and returns the lowest index among them and the archive.
    pub(crate) fn lowest(&self, needed: impl Fn(NodeId, u64) -> bool) -> Option<u64> {
        let mut held = self.0.lock();
        held.members.retain(|member, index| needed(*member, *index));
        held.members.values().copied().chain(held.archive).min()
    }
}

/// Up to which index, that one included, the log may be purged.
///
/// `snapshot` is covered; of that, `keep` entries stay. Behind `held` everything stays, but no more than `most` entries
/// before `last`.
pub(crate) fn compaction_limit(
    snapshot: u64,
    keep: u64,
    held: Option<u64>,
    last: u64,
    most: u64,
) -> Option<u64> {
    let behind_snapshot = snapshot.checked_sub(keep)?;
    let held = held.map_or(u64::MAX, |held| held.max(last.saturating_sub(most)));
    Some(behind_snapshot.min(held))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compaction_purges_up_to_the_snapshot_except_kept_entries() {
        assert_eq!(compaction_limit(100, 20, None, 130, 1_000), Some(80));
        assert_eq!(compaction_limit(100, 0, None, 130, 1_000), Some(100));
        assert_eq!(compaction_limit(10, 20, None, 30, 1_000), None);
    }

    #[test]
    fn entries_that_a_member_needs_are_kept_up_to_the_bound() {
        assert_eq!(compaction_limit(300, 20, Some(100), 330, 1_000), Some(100));
        assert_eq!(compaction_limit(300, 20, Some(290), 330, 1_000), Some(280));
        assert_eq!(compaction_limit(300, 20, Some(100), 330, 150), Some(180));
    }

    #[test]
    fn slowest_member_holds_the_log_until_it_catches_up() {
        let retention = LogRetention::default();
        retention.begin(2, 100);
        retention.begin(3, 50);
        assert_eq!(retention.lowest(|_, _| true), Some(50));
        assert_eq!(retention.lowest(|member, _| member != 3), Some(100));
        assert_eq!(retention.lowest(|_, _| true), Some(100), "3 is forgotten");
        retention.begin(2, 200);
        assert_eq!(retention.lowest(|_, _| true), Some(200), "it was sent a newer one");
        retention.give_up(2);
        assert_eq!(retention.lowest(|_, _| true), None);
    }
}
