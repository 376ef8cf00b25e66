//! The choice among the folders of an archive: whose history was the cluster's at a moment.
//!
//! A folder's oldest base is not its beginning, because earlier ones may be pruned.

use std::ops::RangeInclusive;

use mesto_raft::INDEX_LEAP;

use super::until::Until;

/// If a moved node has written for this much longer than the node at its recorded addresses, it may
/// be the real one.
const MOVED_LEAD_MS: u64 = 24 * 3_600_000;

/// What is left of a history, and what the notices tell about it.
#[derive(Clone, Debug, Default)]
pub(super) struct Span {
    /// `None` if the folder was renamed.
    pub(super) cluster: Option<String>,
    /// Whether it is a later folder of its cluster, with `fork` or `moved` in its name.
    pub(super) is_branch: bool,
    /// See [`FolderName::moved_at`](crate::archive::FolderName::moved_at).
    pub(super) moved_at: Option<u64>,
    /// The first and the last log index.
    pub(super) indexes: (u64, u64),
    /// See [`Catalog::last_write_index`](crate::archive::Catalog::last_write_index). A machine that
    /// was only switched on has not written.
    pub(super) written_to: u64,
    /// When the oldest base was written, and the time of the last write.
    pub(super) times_ms: (u64, u64),
    /// When its cluster took over.
    pub(super) took_over_ms: Option<u64>,
    /// When another cluster first took its place.
    pub(super) replaced_ms: Option<u64>,
    pub(super) ancestors: Vec<String>,
}

impl Span {
    fn is_same_cluster(&self, other: &Self) -> bool {
        self.cluster.is_some() && self.cluster == other.cluster
    }

    /// Only the log of a restored cluster begins at [`INDEX_LEAP`] or later.
    fn is_restored(&self) -> bool {
        self.indexes.0 >= INDEX_LEAP
    }

    fn descends_from(&self, other: &Self) -> bool {
        other.cluster.as_ref().is_some_and(|cluster| self.ancestors.contains(cluster))
    }

    /// Whether the notices show that both are of one family.
    pub(super) fn is_related_to(&self, other: &Self) -> bool {
        self.is_same_cluster(other)
            || self.descends_from(other)
            || other.descends_from(self)
            || self.ancestors.iter().any(|id| other.ancestors.contains(id))
    }

    /// Whether both were restored from one ancestor, and `other` has the later write. This one may
    /// then be a drill that was not declared, beside a quiet cluster.
    fn lacks_writes_of_sibling(&self, other: &Self) -> bool {
        let has_same_ancestor = self.ancestors.iter().any(|id| other.ancestors.contains(id));
        has_same_ancestor && !self.descends_from(other) && other.times_ms.1 > self.times_ms.1
    }

    /// The earliest time at which this history is known to have run.
    fn first_known_ms(&self) -> u64 {
        let took_over_ms = self.took_over_ms.filter(|_| !self.is_branch);
        self.times_ms.0.min(took_over_ms.unwrap_or(u64::MAX))
    }

    /// Whether this is the history of a node that had moved, and `other` went on at the recorded
    /// addresses.
    pub(super) fn is_copy_of(&self, other: &Self) -> bool {
        // A node that has gone back to its folder after `update-node` may not have written since.
        let is_overtaken = other.indexes.1 > self.indexes.1 && other.times_ms.1 >= self.times_ms.1;

        self.is_same_cluster(other)
            && other.moved_at.is_none()
            && self.moved_at.is_some_and(|index| other.written_to > index || is_overtaken)
            && self.times_ms.1 <= other.times_ms.1 + MOVED_LEAD_MS
    }

    /// Whether this history of the same cluster may have parted from `other` before that one's last
    /// write.
    fn may_contradict(&self, other: &Self) -> bool {
        self.is_same_cluster(other) && self.moved_at.is_none_or(|index| index < other.written_to)
    }
}

/// The positions of the histories that are no copies.
fn originals(spans: &[Span]) -> Vec<usize> {
    let is_original = |at: &usize| !spans.iter().any(|other| spans[*at].is_copy_of(other));
    (0..spans.len()).filter(is_original).collect()
}

/// The position of the history to restore, if that is clear. It may not reach the moment. `spans`
/// are in the order of their oldest bases.
pub(super) fn choose(spans: &[Span], until: Option<Until>) -> Option<usize> {
    let positions = originals(spans);
    let originals: Vec<&Span> = positions.iter().map(|at| &spans[*at]).collect();
    let chosen = match until {
        Some(Until::Index(index)) => choose_by_index(&originals, index),
        Some(Until::Time(time_ms)) => choose_by_time(&originals, time_ms),
        None => choose_by_time(&originals, u64::MAX),
    };
    chosen.map(|at| positions[at])
}

/// Chooses the one history that has the index, or the newest if none has it.
fn choose_by_index(spans: &[&Span], index: u64) -> Option<usize> {
    let has_index = |span: &Span| (span.indexes.0..=span.indexes.1).contains(&index);
    let Some(at) = spans.iter().position(|span| has_index(span)) else {
        return spans.len().checked_sub(1);
    };

    // Another history may have had the index in a chain that is pruned.
    let chosen = spans[at];
    let may_have_had = |other: &Span| {
        let began_at_zero = !other.is_restored() && !other.is_same_cluster(chosen);
        index <= other.indexes.1 && (began_at_zero || other.may_contradict(chosen))
    };
    let mut others = spans[..at].iter().chain(&spans[at + 1..]);
    others.all(|other| !has_index(other) && !may_have_had(other)).then_some(at)
}

/// Chooses the last history to begin by that time, if it was restored after all earlier ones had
/// ended, and no later one ran beside it.
fn choose_by_time(spans: &[&Span], time_ms: u64) -> Option<usize> {
    let at = spans.iter().rposition(|span| span.first_known_ms() <= time_ms).unwrap_or(0);
    let chosen = spans.get(at)?;

    // An ancestor that returns after its folder was pruned writes a base that looks the newest.
    let has_ended_before = |old: &&Span| {
        old.times_ms.1 <= chosen.times_ms.0
            && chosen.is_restored()
            && !old.is_same_cluster(chosen)
            && !old.descends_from(chosen)
            && !chosen.lacks_writes_of_sibling(old)
    };
    let ran_beside = |later: &&Span| chosen.descends_from(later) || later.may_contradict(chosen);

    let is_clear =
        spans[..at].iter().all(has_ended_before) && !spans[at + 1..].iter().any(ran_beside);
    is_clear.then_some(at)
}

/// When the history number `at` is known to have been the cluster's.
pub(super) fn lifetime_ms(spans: &[Span], at: usize) -> RangeInclusive<u64> {
    // A successor counts from its takeover, unless an earlier history was written to after that.
    let span = &spans[at];
    let follows_cleanly = spans[..at].iter().all(|old| old.times_ms.1 < span.first_known_ms());
    let began_ms = if follows_cleanly { span.first_known_ms() } else { span.times_ms.0 };

    // The first state of a restore or a branch is older than the history itself. Until that began,
    // the cluster had another.
    let start_ms = if span.is_restored() || span.is_branch { began_ms } else { 0 };

    let later = originals(spans).into_iter().filter(|other| *other > at);
    let Some(next) = later.map(|other| &spans[other]).min_by_key(|next| next.first_known_ms())
    else {
        return start_ms..=u64::MAX;
    };

    // Unless a notice dates its beginning, the next history may have begun right after this one's
    // last write.
    let is_dated = next.took_over_ms.is_some() && !next.is_branch;
    let replaced_ms = span.replaced_ms.filter(|_| is_dated).unwrap_or(0).min(next.first_known_ms());
    start_ms..=replaced_ms.saturating_sub(1).max(span.times_ms.1)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A history of 50 entries.
    fn span(cluster: &str, first: u64, times_ms: (u64, u64)) -> Span {
        Span {
            cluster: Some(cluster.to_owned()),
            indexes: (first, first + 50),
            written_to: first + 50,
            times_ms,
            ..Span::default()
        }
    }

    fn old() -> Span {
        span("old", 1, (100, 200))
    }

    fn restored(times_ms: (u64, u64)) -> Span {
        span("new", 2 * INDEX_LEAP, times_ms)
    }

    #[test]
    fn of_one_clusters_folders_only_that_of_the_recorded_addresses_is_chosen() {
        let span = |moved_at, last, times_ms| Span {
            moved_at,
            indexes: (INDEX_LEAP, INDEX_LEAP + last + 1),
            written_to: INDEX_LEAP + last,
            ..span("same", 0, times_ms)
        };
        let moved = Some(INDEX_LEAP + 49);
        for (other, chosen) in [
            (span(moved, 90, (300, 400)), Some(0)),
            // The original has not written since, or not for a day. The node may have moved for
            // good.
            (span(Some(INDEX_LEAP + 50), 90, (300, 400)), None),
            (span(moved, 90, (300, 2 * MOVED_LEAD_MS)), None),
            // It has gone back, and only its addresses have changed since.
            (span(Some(INDEX_LEAP + 50), 49, (300, 200)), Some(0)),
            (span(None, 90, (300, 400)), None),
        ] {
            assert_eq!(choose(&[span(None, 50, (100, 200)), other], None), chosen);
        }
    }

    #[test]
    fn cluster_is_chosen_only_if_it_replaced_the_others() {
        for (until, chosen) in [
            (None, 1),
            (Some(Until::Time(50)), 0),
            (Some(Until::Time(299)), 0),
            (Some(Until::Time(300)), 1),
            (Some(Until::Index(51)), 0),
            (Some(Until::Index(2 * INDEX_LEAP)), 1),
        ] {
            assert_eq!(choose(&[old(), restored((300, 400))], until), Some(chosen), "{until:?}");
        }
        let beside = [old(), restored((150, 400))];
        assert_eq!(choose(&beside, None), None);
        assert_eq!(choose(&beside, Some(Until::Time(120))), Some(0));
        let empty = [old(), span("empty", 1, (300, 400))];
        assert_eq!(choose(&empty, None), None);
        assert_eq!(choose(&empty, Some(Until::Index(9))), None);
    }

    #[test]
    fn a_restore_without_writes_is_not_chosen_over_its_sibling() {
        let child = |name, first, times_ms| Span {
            ancestors: vec!["old".to_owned()],
            ..span(name, first * INDEX_LEAP, times_ms)
        };
        let with_last = |times_ms| [old(), child("real", 1, (300, 400)), child("new", 2, times_ms)];

        assert_eq!(choose(&with_last((500, 150)), None), None);
        assert_eq!(choose(&with_last((500, 600)), None), Some(2));
    }

    #[test]
    fn an_ancestor_lasts_until_the_takeover_or_else_its_last_write() {
        for (replaced_ms, end_ms, next_ms) in
            [(None, 200, 300), (Some(250), 249, 250), (Some(150), 200, 300)]
        {
            let next = Span { took_over_ms: replaced_ms, ..restored((300, 400)) };
            let spans = [Span { replaced_ms, ..old() }, next];
            assert_eq!([0, 1].map(|at| lifetime_ms(&spans, at)), [0..=end_ms, next_ms..=u64::MAX]);
        }
    }

    #[test]
    fn a_later_takeover_does_not_extend_a_folder_over_pruned_moments() {
        let moved = Span { is_branch: true, moved_at: Some(51), ..span("old", 80, (300, 400)) };
        for next in [moved, restored((300, 400))] {
            let spans = [Span { replaced_ms: Some(500), ..old() }, next];
            assert_eq!(lifetime_ms(&spans, 0), 0..=200);
        }
    }

    #[test]
    fn a_pruned_moment_stays_the_successors_while_the_ancestor_wrote_on() {
        let spans = [old(), Span { took_over_ms: Some(150), ..restored((300, 400)) }];
        assert_eq!(choose(&spans, Some(Until::Time(180))), Some(1));
    }

    #[test]
    fn a_pruned_history_is_not_passed_over_for_another() {
        let fork = Span { is_branch: true, ..span("old", 80, (300, 400)) };
        let unrelated = span("other", 80, (300, 400));
        assert_eq!(choose(&[old(), fork.clone()], Some(Until::Time(180))), None);
        for other in [fork.clone(), unrelated] {
            assert_eq!(choose(&[old(), other], Some(Until::Index(40))), None);
        }

        // A node that has moved for good shares all that came before.
        let moved = [old(), Span { moved_at: Some(51), ..fork }];
        for until in [Until::Time(180), Until::Index(40)] {
            assert_eq!(choose(&moved, Some(until)), Some(0));
        }
    }

    #[test]
    fn an_ancestor_with_a_newer_base_does_not_pass_for_the_successor() {
        let child = Span { ancestors: vec!["old".to_owned()], ..restored((100, 200)) };
        let spans = [child, span("old", INDEX_LEAP, (300, 50))];
        for until in [None, Some(Until::Time(150))] {
            assert_eq!(choose(&spans, until), None);
        }
    }
}
