//! Tracks when groups of keys last changed, so that a cache can tell whether a response is still valid.
//!
//! The caller says which keys belong together: [`StateOptions::mark`](super::StateOptions::mark). The tracker is in
//! memory only. After a start or an import, and when there are too many groups to remember, all of them count as having
//! changed just then, so cached results are recomputed and a stale one never passes for current.

use std::collections::BTreeMap;

/// The most groups that are remembered.
const MAX_GROUPS: usize = 16 * 1024;

/// Names the group that a key belongs to, if any.
pub type Mark = for<'a> fn(&'a [u8]) -> Option<&'a [u8]>;

pub(super) struct ChangeTracker {
    /// Without it, nothing is told.
    mark: Option<Mark>,
    changed: BTreeMap<Box<[u8]>, u64>,
    /// When any group that is not remembered changed at the latest.
    others: u64,
}

impl ChangeTracker {
    /// Nothing is known, but that nothing changed after `index`.
    pub(super) fn new(mark: Option<Mark>, index: u64) -> ChangeTracker {
        ChangeTracker { mark, changed: BTreeMap::new(), others: index }
    }

    /// Anything may have changed at `index`.
    fn forget(&mut self, index: u64) {
        self.changed.clear();
        self.others = index;
    }

    /// A key has changed.
    pub(super) fn note(&mut self, key: &[u8], index: u64) {
        let Some(mark) = self.mark.and_then(|mark| mark(key)) else {
            return;
        };
        if let Some(changed) = self.changed.get_mut(mark) {
            *changed = index;
            return;
        }
        if self.changed.len() >= MAX_GROUPS {
            self.forget(index);
        }
        self.changed.insert(Box::from(mark), index);
    }

    /// The index of the group's last change, or a later one; `None` where groups are not told apart.
    pub(super) fn changed_at(&self, mark: &[u8]) -> Option<u64> {
        self.mark?;
        Some(self.changed.get(mark).copied().unwrap_or(self.others))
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
