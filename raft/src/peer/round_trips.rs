//! The round trip to each member, which sets the size of the [windows](crate::window).

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use parking_lot::Mutex;

use crate::types::NodeId;

/// How many samples are kept of each member: those of about two minutes. The shortest one counts. A
/// node that is short of processor time must not take its own delays for distance, because larger
/// windows would cost it still more.
const SAMPLES: usize = 256;

#[derive(Default)]
pub(crate) struct RoundTrips(Mutex<BTreeMap<NodeId, Samples>>);

#[derive(Default)]
struct Samples {
    newest_first: VecDeque<Duration>,
    shortest: Duration,
}

impl RoundTrips {
    pub(crate) fn record(&self, member: NodeId, round_trip: Duration) {
        let mut members = self.0.lock();
        let samples = members.entry(member).or_default();
        samples.newest_first.truncate(SAMPLES - 1);
        samples.newest_first.push_front(round_trip);
        samples.shortest = samples.newest_first.iter().copied().fold(round_trip, Duration::min);
    }

    /// Zero for this node itself, and for a member that has never answered.
    pub(crate) fn to(&self, member: NodeId) -> Duration {
        let members = self.0.lock();
        members.get(&member).map_or(Duration::ZERO, |samples| samples.shortest)
    }

    /// The time in which a majority of `voters` answers.
    pub(crate) fn to_majority(&self, voters: impl Iterator<Item = NodeId>) -> Duration {
        let mut round_trips: Vec<Duration> = voters.map(|voter| self.to(voter)).collect();
        round_trips.sort_unstable();

        let median = round_trips.get(round_trips.len() / 2);
        median.copied().unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: Duration = Duration::from_millis(1);

    #[test]
    fn the_shortest_recent_sample_counts() {
        let round_trips = RoundTrips::default();
        round_trips.record(2, MS);
        for _ in 1..SAMPLES {
            round_trips.record(2, 20 * MS);
        }
        assert_eq!(round_trips.to(2), MS);

        round_trips.record(2, 30 * MS);
        assert_eq!(round_trips.to(2), 20 * MS);
    }

    #[test]
    fn a_majority_is_as_far_as_its_most_distant_member() {
        let round_trips = RoundTrips::default();
        for (member, ms) in [(2, 1), (3, 40), (4, 20), (5, 30)] {
            round_trips.record(member, ms * MS);
        }
        assert_eq!(round_trips.to_majority(1..=3), MS);
        assert_eq!(round_trips.to_majority(1..=5), 20 * MS);
    }
}
