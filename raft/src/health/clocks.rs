//! The clock guard: compares this node's wall clock with those of the voters.
//!
//! The cluster's time never runs backwards, so one stamp from a clock that is ahead would move it
//! for good. Nodes therefore report their clocks to each other, and take the median as the right
//! time. A reading is carried forward on the monotonic clock, so a jump of this node's wall clock
//! shows at once, without asking anybody.
//!
//! An even number of clocks has two medians; with one node of three down, that is all there is. The
//! better one is the clock that a majority has confirmed since it last jumped, then one that is not
//! behind the cluster's time, then the earlier one. The later one is stamped only if it is the
//! confirmed one, because a time that is behind can still be corrected.
//!
//! Reads and background tasks need the right time too, and a clock can jump after they have begun.
//! They take it from [`Clocks::corrected_ms`], which also works on a node that hears only a
//! minority, such as a follower that reaches only its leader.

use std::collections::BTreeMap;
use std::time::Duration;

use tokio::time::Instant;

use crate::health::describe_ms;
use crate::health::trusted_time::TrustedTime;
use crate::types::NodeId;

/// How long a reading of another node's clock counts.
const READING_LIFE: Duration = Duration::from_secs(5);

/// A reading of a wall clock.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ClockReading {
    pub(crate) clock_ms: u64,
    /// Whether a majority has confirmed the clock since it last jumped.
    pub(crate) confirmed: bool,
}

/// How this node's clock compares with the voters'.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Comparison {
    /// The time to stamp entries with: this node's own, unless that is too far from the median.
    pub(crate) now_ms: u64,
    pub(crate) median_ms: u64,
    /// How far this node's clock is ahead of the median; negative if it is behind.
    pub(crate) skew_ms: i64,
    /// Whether that is more than allowed.
    pub(crate) is_skewed: bool,
}

/// The latest readings of this node's clock and of the others', each with the moment at which it
/// was taken.
pub(crate) struct Clocks {
    node: NodeId,
    max_skew_ms: u64,
    own: (Instant, ClockReading),
    /// Whether this node's clock has jumped since the last [`Clocks::take_jump`].
    has_jumped: bool,
    /// `None` for a node whose build does not report its clock.
    others: BTreeMap<NodeId, (Instant, Option<ClockReading>)>,
    /// The median at the last comparison that included a majority or another node's clock.
    reference: Option<(Instant, u64)>,
    /// Takes the place of the other voters' clocks if there are none.
    pub(crate) trusted: TrustedTime,
    /// See [`Tuning::trusts_clock`](crate::Tuning::trusts_clock).
    pub(crate) is_trusted: bool,
}

impl Clocks {
    pub(crate) fn new(node: NodeId, max_skew_ms: u64, clock_ms: u64) -> Self {
        let reading = ClockReading { clock_ms, confirmed: false };
        Self {
            node,
            max_skew_ms,
            own: (Instant::now(), reading),
            has_jumped: false,
            others: BTreeMap::new(),
            reference: None,
            trusted: TrustedTime::after(clock_ms),
            is_trusted: false,
        }
    }

    /// Records what another node's clock showed at that moment.
    pub(crate) fn record(&mut self, node: NodeId, at: Instant, reading: Option<ClockReading>) {
        self.others.insert(node, (at, reading));
    }

    /// Records what this node's clock shows now, and notices a jump.
    pub(crate) fn read_own(&mut self, clock_ms: u64) -> ClockReading {
        let before = carried_forward(self.own);
        let jump_ms = clock_ms.abs_diff(before.clock_ms);
        let has_jumped = jump_ms > self.max_skew_ms;
        if has_jumped {
            self.has_jumped = true;
            let direction = if clock_ms > before.clock_ms { "forward" } else { "back" };
            let length = describe_ms(jump_ms);
            tracing::warn!("the clock of this node has jumped {direction} by {length}");
        }

        let reading = ClockReading { clock_ms, confirmed: before.confirmed && !has_jumped };
        self.own = (Instant::now(), reading);
        reading
    }

    /// Whether this node's clock has jumped since this was last asked.
    pub(crate) fn take_jump(&mut self, clock_ms: u64) -> bool {
        self.read_own(clock_ms);
        std::mem::take(&mut self.has_jumped)
    }

    /// The median clock's time now, if it was determined recently.
    pub(crate) fn reference_ms(&self) -> Option<u64> {
        let (at, median_ms) = self.reference?;
        let age = at.elapsed();
        if age <= READING_LIFE { Some(plus(median_ms, age)) } else { None }
    }

    /// Returns `clock_ms`, a reading of this node's clock, or the median clock's time if the two
    /// are too far apart.
    pub(crate) fn corrected_ms(&self, clock_ms: u64) -> u64 {
        match self.reference_ms() {
            Some(median_ms) if clock_ms.abs_diff(median_ms) > self.max_skew_ms => median_ms,
            _ => clock_ms,
        }
    }

    /// Compares this node's clock with the voters'. Returns `None` unless a majority of them has
    /// answered recently.
    ///
    /// `cluster_ms` is the cluster's time. A minority's answers still update the time for
    /// [`Clocks::corrected_ms`].
    pub(crate) fn compare(
        &mut self,
        clock_ms: u64,
        voters: &[NodeId],
        cluster_ms: u64,
    ) -> Option<Comparison> {
        let own = self.read_own(clock_ms);
        if voters.iter().all(|voter| *voter == self.node) && !self.is_trusted {
            self.trusted.follow(clock_ms);
        } else {
            self.trusted.accept(clock_ms);
        }

        // The cluster holds, and its reads go on by the trusted time.
        if self.trusted.leap_ms().is_some() {
            let now_ms = self.trusted.now_ms();
            self.reference = Some((Instant::now(), now_ms));
            return Some(Comparison { now_ms, median_ms: now_ms, skew_ms: 0, is_skewed: false });
        }

        let answers = self.recent_answers(voters, own);
        let is_majority = |count: usize| count * 2 > voters.len();
        let has_majority = is_majority(answers.len());

        let mut readings: Vec<ClockReading> = answers.iter().flatten().copied().collect();
        if !has_majority {
            // Without an answer from another node there is nothing to compare with.
            let is_voter = voters.contains(&self.node);
            if answers.len() == usize::from(is_voter) {
                return None;
            }

            // A minority overrules this node's clock only with clocks that a majority has
            // confirmed. Its own reading always counts.
            readings.retain(|reading| reading.confirmed);
            let has_own = is_voter && own.confirmed;
            if !has_own {
                readings.push(own);
            }
        }

        let (median_ms, safe_ms) =
            self.median(&mut readings, cluster_ms).unwrap_or((clock_ms, clock_ms));
        self.reference = Some((Instant::now(), median_ms));
        if !has_majority {
            return None;
        }

        // This clock is confirmed once a majority agrees with it, and stays so until it jumps or is
        // skewed.
        let is_near = |other_ms: u64| clock_ms.abs_diff(other_ms) <= self.max_skew_ms;
        let is_skewed = !is_near(median_ms);
        let agreeing = readings.iter().filter(|other| is_near(other.clock_ms));
        self.own.1.confirmed = !is_skewed && (own.confirmed || is_majority(agreeing.count()));

        Some(Comparison {
            now_ms: if is_near(safe_ms) { clock_ms } else { safe_ms },
            median_ms,
            skew_ms: clock_ms.wrapping_sub(median_ms).cast_signed(),
            is_skewed,
        })
    }

    /// The answer of each voter that has given one recently, carried forward to now. It is `None`
    /// from a build that does not report its clock.
    fn recent_answers(&self, voters: &[NodeId], own: ClockReading) -> Vec<Option<ClockReading>> {
        let mut answers = Vec::new();
        for voter in voters {
            if *voter == self.node {
                answers.push(Some(own));
            } else if let Some(&(at, reading)) = self.others.get(voter)
                && at.elapsed() <= READING_LIFE
            {
                answers.push(reading.map(|reading| carried_forward((at, reading))));
            }
        }
        answers
    }

    /// The median that clocks are judged by, and the one that is safe to stamp.
    fn median(&self, readings: &mut [ClockReading], cluster_ms: u64) -> Option<(u64, u64)> {
        // With an odd number of readings, the two medians are the same.
        readings.sort_by_key(|reading| reading.clock_ms);
        let earlier = readings[readings.len().checked_sub(1)? / 2];
        let later = readings[readings.len() / 2];

        let rank = |reading: ClockReading| {
            let is_possible = reading.clock_ms.saturating_add(self.max_skew_ms) >= cluster_ms;
            (reading.confirmed, is_possible)
        };
        let better = if rank(later) > rank(earlier) { later } else { earlier };

        // A stamp that is behind can still be corrected, and one that is ahead cannot.
        let safe = if later.confirmed && !earlier.confirmed { later } else { earlier };
        Some((better.clock_ms, safe.clock_ms))
    }
}

/// Estimates a clock's current time, assuming that it has not jumped since the reading.
fn carried_forward((at, reading): (Instant, ClockReading)) -> ClockReading {
    ClockReading { clock_ms: plus(reading.clock_ms, at.elapsed()), ..reading }
}

fn plus(clock_ms: u64, elapsed: Duration) -> u64 {
    clock_ms.saturating_add(u64::try_from(elapsed.as_millis()).unwrap_or(u64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: u64 = 1_800_000_000_000;
    const MINUTE: u64 = 60_000;

    /// The time that node 1 of three stamps with.
    fn stamp(own_ms: u64, others: &[Option<(u64, bool)>], cluster_ms: u64) -> Option<u64> {
        let mut clocks = Clocks::new(1, 5_000, own_ms);
        for (node, other) in (2..).zip(others) {
            let reading = other.map(|(clock_ms, confirmed)| ClockReading { clock_ms, confirmed });
            clocks.record(node, Instant::now(), reading);
        }
        let comparison = clocks.compare(own_ms, &[1, 2, 3], cluster_ms);
        comparison.map(|comparison| comparison.now_ms)
    }

    #[tokio::test(start_paused = true)]
    async fn the_median_counts_unless_the_own_clock_is_near_it() {
        let right = Some((NOW, false));
        assert_eq!(stamp(NOW + 5_000, &[right, right], 0), Some(NOW + 5_000));
        assert_eq!(stamp(NOW + 5_001, &[right, right], 0), Some(NOW));
        assert_eq!(stamp(NOW - MINUTE, &[right, right], 0), Some(NOW));
        let ahead = Some((NOW + MINUTE, false));
        assert_eq!(stamp(NOW - MINUTE, &[right, ahead], 0), Some(NOW));
        assert_eq!(stamp(NOW, &[], 0), None, "nobody was heard");
        assert_eq!(stamp(NOW, &[None], 0), Some(NOW), "an old build tells no time");
    }

    #[tokio::test(start_paused = true)]
    async fn of_two_clocks_the_confirmed_or_else_the_earlier_is_stamped() {
        let behind = NOW - MINUTE;
        assert_eq!(stamp(behind, &[Some((NOW, true))], 0), Some(NOW));
        let ahead = Some((NOW + 9 * MINUTE, false));
        assert_eq!(stamp(NOW, &[ahead], NOW + MINUTE), Some(NOW));
        assert_eq!(stamp(behind, &[Some((NOW, false))], 0), Some(behind));
        assert_eq!(stamp(NOW + MINUTE, &[Some((NOW, false))], NOW), Some(NOW));
    }

    #[tokio::test(start_paused = true)]
    async fn of_two_unconfirmed_clocks_one_behind_the_clusters_time_is_blamed() {
        let is_blamed = |cluster_ms| {
            let mut clocks = Clocks::new(1, 5_000, NOW - MINUTE);
            let reading = ClockReading { clock_ms: NOW, confirmed: false };
            clocks.record(2, Instant::now(), Some(reading));
            clocks.compare(NOW - MINUTE, &[1, 2, 3], cluster_ms).map(|found| found.is_skewed)
        };
        assert_eq!([NOW, 0].map(is_blamed), [Some(true), Some(false)]);
    }

    #[tokio::test(start_paused = true)]
    async fn a_clock_is_corrected_by_a_minority_until_that_falls_silent() {
        let voters = [1, 2, 3, 4, 5];
        let corrected = |node, own_ms, other: (u64, bool)| {
            let mut clocks = Clocks::new(node, 5_000, own_ms);
            assert_eq!(clocks.compare(own_ms, &voters, 0), None);
            assert_eq!(clocks.reference_ms(), None, "nobody was heard");
            let (clock_ms, confirmed) = other;
            let reading = ClockReading { clock_ms, confirmed };
            clocks.record(2, Instant::now(), Some(reading));
            assert_eq!(clocks.compare(own_ms, &voters, 0), None);
            (clocks.corrected_ms(own_ms), clocks)
        };
        // Node 9 is a read-only member.
        for node in [1, 9] {
            assert_eq!(corrected(node, NOW + 5_000, (NOW, true)).0, NOW + 5_000);
            assert_eq!(corrected(node, NOW - MINUTE, (NOW, true)).0, NOW);
            assert_eq!(corrected(node, NOW + MINUTE, (NOW, true)).0, NOW);
            assert_eq!(corrected(node, NOW, (NOW - MINUTE, false)).0, NOW);
            assert_eq!(corrected(node, NOW, (NOW + MINUTE, false)).0, NOW);
        }
        let (_, clocks) = corrected(1, NOW, (NOW, true));
        tokio::time::advance(READING_LIFE).await;
        assert_eq!(clocks.corrected_ms(NOW + MINUTE), NOW + 5_000);
        tokio::time::advance(Duration::from_millis(1)).await;
        assert_eq!(clocks.corrected_ms(NOW + MINUTE), NOW + MINUTE);
    }

    #[tokio::test(start_paused = true)]
    async fn a_jump_ends_the_confirmation_and_readings_expire() {
        let mut clocks = Clocks::new(1, 5_000, NOW);
        let reading = ClockReading { clock_ms: NOW, confirmed: true };
        clocks.record(2, Instant::now(), Some(reading));
        clocks.compare(NOW, &[1, 2, 3], 0);
        tokio::time::advance(Duration::from_secs(1)).await;
        assert!(clocks.read_own(NOW + 1_000).confirmed);
        let jumped = clocks.compare(NOW + 1_000 - MINUTE, &[1, 2, 3], 0);
        let expected = Comparison {
            now_ms: NOW + 1_000,
            median_ms: NOW + 1_000,
            skew_ms: -60_000,
            is_skewed: true,
        };
        assert_eq!(jumped, Some(expected));
        tokio::time::advance(READING_LIFE).await;
        assert_eq!(clocks.compare(NOW, &[1, 2, 3], 0), None);
    }
}
