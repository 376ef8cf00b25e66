//! The moments that a folder can restore, as far as the names of its files tell.
//!
//! `mesto archive` prints them, and `mesto restore --until` refuses all others.

use std::ops::RangeInclusive;

use super::Catalog;
use super::catalog::NAME_OFFSETS_MS;

/// Moments that follow each other without a gap.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Stretch {
    pub(crate) indexes: RangeInclusive<u64>,
    /// `None` if no time is known to belong to these indexes, as before the cluster's first write.
    pub(crate) times_ms: Option<RangeInclusive<u64>>,
    /// The missing entries after it. Some of them may be in the next stretch's base.
    pub(crate) gap: Option<RangeInclusive<u64>>,
}

impl Catalog {
    /// The stretches, oldest first. `lifetime_ms` is when this folder's history was the cluster's:
    /// no stretch begins earlier, and the state after the last entry holds until its end.
    pub(crate) fn stretches(&self, lifetime_ms: &RangeInclusive<u64>) -> Vec<Stretch> {
        let last_index = self.last_index();
        let mut stretches = Vec::new();
        let mut rest = &self.bases[..];

        while let Some(first) = rest.first() {
            let replay = self.replay(first, last_index);
            let (bases, later) =
                rest.split_at(rest.partition_point(|base| base.index <= replay.last));
            rest = later;

            let base_times = bases.iter().map(|base| base.time_ms);
            let segment_times = replay.segments.iter().map(|segment| segment.time_ms);
            // Before its first write, a cluster's time is 0.
            let times = base_times.clone().chain(segment_times.clone());
            let first_write_ms = times.filter(|ms| *ms > NAME_OFFSETS_MS).min();

            // The first missing entry may have come right after the last write that is here. So
            // the stretch ends just before that write, unless a base gives its exact time.
            let before_writes = segment_times.map(|ms| ms.saturating_sub(NAME_OFFSETS_MS + 1));
            let end_ms = match replay.gap {
                Some(_) => base_times.chain(before_writes).max().unwrap_or(0),
                None => *lifetime_ms.end(),
            };

            let times_ms = first_write_ms.map(|ms| ms.max(*lifetime_ms.start())..=end_ms);
            let gap_end = rest.first().map_or(last_index, |next| next.index);
            stretches.push(Stretch {
                indexes: first.index..=replay.last,
                times_ms: times_ms.filter(|times| !times.is_empty()),
                gap: replay.gap.map(|gap| *gap.start()..=gap_end.min(*gap.end())),
            });
        }
        stretches
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::archive::{Base, Object, Segment};

    const ALWAYS: RangeInclusive<u64> = 0..=u64::MAX;

    /// Entry N was made N seconds after the epoch.
    fn catalog(bases: &[u64], segments: &[(u64, u64)]) -> Catalog {
        let object = Object { name: String::new(), bytes: 1 };
        let base = |&index: &u64| {
            let time_ms = index * 1_000;
            Base { object: object.clone(), index, time_ms, written_ms: time_ms }
        };
        let segment = |&(first, last): &(u64, u64)| {
            let time_ms = last * 1_000 + 2;
            Segment { object: object.clone(), first, last, time_ms, link: None }
        };
        Catalog {
            bases: bases.iter().map(base).collect(),
            segments: segments.iter().map(segment).collect(),
        }
    }

    #[test]
    fn a_gap_ends_a_stretch_before_its_last_write() {
        let found = catalog(&[10, 20, 40], &[(11, 25), (31, 45), (48, 50)]).stretches(&ALWAYS);
        let expected = [
            Stretch { indexes: 10..=25, times_ms: Some(10_000..=24_969), gap: Some(26..=30) },
            Stretch { indexes: 40..=45, times_ms: Some(40_000..=44_969), gap: Some(46..=47) },
        ];
        assert_eq!(found, expected);
    }

    #[test]
    fn a_base_ahead_of_the_log_begins_a_stretch() {
        let expected = [
            Stretch { indexes: 10..=10, times_ms: Some(10_000..=10_000), gap: Some(11..=20) },
            Stretch { indexes: 20..=20, times_ms: Some(20_000..=u64::MAX), gap: None },
        ];
        assert_eq!(catalog(&[10, 20], &[]).stretches(&ALWAYS), expected);
    }

    #[test]
    fn times_lie_within_the_lifetime_and_after_the_first_write() {
        for (catalog, lifetime_ms, times_ms) in [
            (catalog(&[10], &[(11, 20)]), 15_000..=90_000, Some(15_000..=90_000)),
            (catalog(&[10], &[]), RangeInclusive::new(15_000, 10_000), None),
            (catalog(&[0], &[(1, 5)]), ALWAYS, Some(5_002..=u64::MAX)),
            (catalog(&[0], &[]), ALWAYS, None),
        ] {
            assert_eq!(catalog.stretches(&lifetime_ms)[0].times_ms, times_ms);
        }
    }
}
