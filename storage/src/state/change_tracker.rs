//! Tracks when groups of keys last changed, so that a cache knows whether a response is valid.
//!
//! The caller says which keys belong together: [`StateOptions::mark`](super::StateOptions::mark).
//! The tracker is in memory only. After a start or an import, and when there are too many groups to
//! remember, all of them count as having changed just then, so cached results are recomputed and a
//! stale one never passes for current.

use std::collections::BTreeMap;

/// The most groups that are remembered.
const MAX_GROUPS: usize = 16 * 1024;

/// Names the group that a key belongs to, if any.
pub type Mark = for<'a> fn(&'a [u8]) -> Option<&'a [u8]>;

pub(super) struct ChangeTracker {
    /// Assigns keys to groups. Without it, nothing is tracked.
    group_of: Option<Mark>,
    /// The index of each remembered group's last change.
    changed: BTreeMap<Box<[u8]>, u64>,
    /// No group that is missing from `changed` has changed after this index.
    others: u64,
}

impl ChangeTracker {
    /// Creates a tracker for which every group has last changed at `index`.
    pub(super) fn new(group_of: Option<Mark>, index: u64) -> ChangeTracker {
        ChangeTracker { group_of, changed: BTreeMap::new(), others: index }
    }

    /// Forgets all groups, which then count as changed at `index`.
    fn forget(&mut self, index: u64) {
        self.changed.clear();
        self.others = index;
    }

    /// Notes that `key` has changed at `index`.
    pub(super) fn note(&mut self, key: &[u8], index: u64) {
        let Some(group) = self.group_of.and_then(|group_of| group_of(key)) else {
            return;
        };
        if let Some(changed) = self.changed.get_mut(group) {
            *changed = index;
            return;
        }

        if self.changed.len() >= MAX_GROUPS {
            self.forget(index);
        }
        self.changed.insert(Box::from(group), index);
    }

    /// Returns the index of the group's last change, or a later one. Returns `None` if changes are
    /// not tracked.
    pub(super) fn changed_at(&self, group: &[u8]) -> Option<u64> {
        if self.group_of.is_some() {
            Some(self.changed.get(group).copied().unwrap_or(self.others))
        } else {
            None
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn forgotten_groups_count_as_changed() {
        let mut tracker = ChangeTracker::new(Some(|key| Some(key)), 7);
        assert_eq!(tracker.changed_at(b"a"), Some(7));
        tracker.note(b"a", 8);
        tracker.note(b"b", 9);
        tracker.note(b"a", 10);
        let all = [b"a", b"b", b"c"].map(|mark| tracker.changed_at(mark));
        assert_eq!(all, [Some(10), Some(9), Some(7)]);
        for number in 0..MAX_GROUPS {
            tracker.note(&number.to_be_bytes(), 11);
        }
        assert!(tracker.changed.len() <= MAX_GROUPS);
        for mark in [b"a", b"b", b"c"] {
            assert!(tracker.changed_at(mark) >= Some(10), "never earlier than it was");
        }
    }

    #[test]
    fn tracker_without_groups_promises_nothing() {
        let mut tracker = ChangeTracker::new(None, 7);
        tracker.note(b"a", 8);
        assert_eq!(tracker.changed_at(b"a"), None);
    }
}
