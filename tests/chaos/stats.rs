//! Latency and availability statistics of a run.

use std::collections::BTreeMap;

use crate::faults::{Event, Fault, Reach};
use crate::recorder::{End, Sample};
use crate::stalls::Stall;

/// An operation that is settled within so long counts as served.
pub(crate) const SERVED_NS: u64 = 2_000_000_000;
/// How long after its recovery an event is looked at.
const AFTER_NS: u64 = 500_000_000;
/// The longest time for which a client keeps trying.
const LONGEST_TRY_NS: u64 = 15_000_000_000;

/// Times in nanoseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Percentiles {
    pub(crate) count: usize,
    pub(crate) p50: u64,
    pub(crate) p99: u64,
    pub(crate) max: u64,
}

impl Percentiles {
    pub(crate) fn of(mut times: Vec<u64>) -> Self {
        times.sort_unstable();
        let Some(max) = times.last().copied() else {
            return Self::default();
        };
        let at = |percent: usize| times[(times.len() * percent).div_ceil(100).max(1) - 1];
        Self { count: times.len(), p50: at(50), p99: at(99), max }
    }
}

/// The operations that no stall of the machine touched.
pub(crate) fn calm(samples: &[Sample], stalls: &[Stall]) -> Vec<Sample> {
    let stalled = |sample: &Sample| {
        let mut stalls = stalls.iter();
        stalls.any(|(from, until)| sample.from < *until && sample.until + AFTER_NS > *from)
    };
    samples.iter().filter(|sample| !stalled(sample)).copied().collect()
}

/// The share of careful clients' operations that were settled within two seconds.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Share {
    pub(crate) served: u64,
    pub(crate) all: u64,
}

impl Share {
    /// The share among all operations.
    pub(crate) fn of<'a>(samples: impl IntoIterator<Item = &'a Sample>) -> Self {
        let mut share = Self::default();
        for sample in samples {
            share.all += u64::from(sample.end != End::GivenUp);
            share.served += u64::from(sample.latency().is_some_and(|ns| ns <= SERVED_NS));
        }
        share
    }

    /// The share among the operations that no fault of more than one node touched.
    pub(crate) fn with_one_node_failing(samples: &[Sample], events: &[Event]) -> Self {
        let wide = |event: &&Event| event.fault.reach() != Reach::OneNode;
        let times = |event: &Event| (event.from, event.recovered + AFTER_NS);
        let wide: Vec<_> = events.iter().filter(wide).map(times).collect();
        Self::of(samples.iter().filter(|sample| {
            !wide.iter().any(|(from, until)| sample.from < *until && sample.until > *from)
        }))
    }

    pub(crate) fn percent(self) -> f64 {
        if self.all == 0 { 100.0 } else { self.served as f64 * 100.0 / self.all as f64 }
    }
}

/// For each event the longest time that a careful client waited for one write: from its first try
/// to the answer that settled it.
pub(crate) fn longest_waits(samples: &[Sample], events: &[Event]) -> Vec<u64> {
    let mut writes: Vec<&Sample> = samples.iter().filter(|sample| sample.kind.is_write()).collect();
    writes.sort_by_key(|sample| sample.from);
    let longest = |event: &Event| {
        let until = event.recovered + AFTER_NS;
        let first = writes.partition_point(|sample| sample.from + LONGEST_TRY_NS < event.from);
        let around = writes[first..].iter().take_while(|sample| sample.from < until);
        let around =
            around.filter(|sample| sample.until > event.from && sample.end != End::GivenUp);
        around.map(|sample| sample.until - sample.from).max().unwrap_or_default()
    };
    events.iter().map(longest).collect()
}

/// Returns, for each fault, the longest waits of its events and the recovery times.
pub(crate) fn without_service(
    samples: &[Sample],
    events: &[Event],
) -> BTreeMap<Fault, (Percentiles, Percentiles)> {
    let mut times: BTreeMap<Fault, (Vec<u64>, Vec<u64>)> = BTreeMap::new();
    for (event, longest) in events.iter().zip(longest_waits(samples, events)) {
        let (waited, recovery) = times.entry(event.fault).or_default();
        waited.push(longest);
        recovery.push(event.recovered - event.healed);
    }
    let spread = |(waited, recovery)| (Percentiles::of(waited), Percentiles::of(recovery));
    times.into_iter().map(|(fault, times)| (fault, spread(times))).collect()
}
