//! Log compaction: how far the log is purged behind a snapshot, and what is kept for a slow member.
//!
//! A member that is too far behind is sent a snapshot, and then needs the entries after it. If the
//! log were purged behind each newer snapshot meanwhile, a slow member could need one snapshot
//! after another and never catch up. So the leader keeps those entries from the moment when it
//! sends the snapshot until the member has caught up. Their number is bounded, and a member that
//! falls behind the bound is sent another snapshot after all.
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
    /// Holds the entries after `index` for `member`, to which a snapshot up to `index` is being
    /// sent.
    pub(crate) fn begin(&self, member: NodeId, index: u64) {
        self.0.lock().members.insert(member, index);
    }

    /// Releases the hold for a snapshot that did not arrive. A retry sends another snapshot.
    pub(crate) fn give_up(&self, member: NodeId) {
        self.0.lock().members.remove(&member);
    }

    /// Holds the entries after `index`, the last one in the backup archive. `None` releases the
    /// hold.
    pub(crate) fn hold_for_archive(&self, index: Option<u64>) {
        self.0.lock().archive = index;
    }

    /// Keeps only the holds for which `needed` returns `true`, and returns the lowest index among
    /// them and the archive.
    pub(crate) fn lowest(&self, needed: impl Fn(NodeId, u64) -> bool) -> Option<u64> {
        let mut held = self.0.lock();
        held.members.retain(|member, index| needed(*member, *index));
        held.members.values().copied().chain(held.archive).min()
    }
}

/// The last index that may be purged, if any.
///
/// The log keeps the last `keep_entries` that the snapshot covers. It also keeps the entries after
/// `held_after`, but for that reason no more than the newest `max_held_entries`.
pub(crate) fn compaction_limit(
    snapshot_index: u64,
    keep_entries: u64,
    held_after: Option<u64>,
    last_index: u64,
    max_held_entries: u64,
) -> Option<u64> {
    let snapshot_limit = snapshot_index.checked_sub(keep_entries)?;
    let Some(held_after) = held_after else {
        return Some(snapshot_limit);
    };

    let hold_limit = held_after.max(last_index.saturating_sub(max_held_entries));
    Some(snapshot_limit.min(hold_limit))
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
