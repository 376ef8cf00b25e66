//! Disk counters from the nodes' `/metrics`, before and after a run.

use std::collections::BTreeMap;
use std::time::Duration;

use super::report::round;
use crate::cli::Client;
use crate::config::Address;

/// How long a node may take to tell its counters.
const METRICS_TIMEOUT: Duration = Duration::from_secs(3);
/// The histogram of how long the log's syncs took: each bucket's series is this with its upper
/// bound in seconds.
const SYNCS: &str = "mesto_log_sync_duration_seconds_bucket{le=\"";

/// A node's `/metrics`; empty if the node does not respond.
pub(super) async fn metrics_of(operator: &Client, node: &Address) -> String {
    match operator.open(node, "/metrics", METRICS_TIMEOUT).await {
        Ok(Ok(response)) => response.text().await.unwrap_or_default(),
        _ => String::new(),
    }
}

/// Counters, summed over all nodes.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Counters {
    /// The flush counters, by name.
    flushes: BTreeMap<String, f64>,
    /// The cumulative counts of syncs, keyed by their upper bound in seconds as the metrics write
    /// it.
    syncs: BTreeMap<String, f64>,
}

impl Counters {
    /// Reads `/metrics` from every node. A node that does not respond contributes nothing.
    pub(super) async fn read(operator: &Client) -> Self {
        let mut sums = Self::default();
        for node in operator.nodes() {
            sums.add(&metrics_of(operator, node).await);
        }
        sums
    }

    /// Adds the flush and sync counters from a text in the Prometheus exposition format.
    fn add(&mut self, text: &str) {
        for line in text.lines().filter(|line| !line.starts_with('#')) {
            let Some((series, value)) = line.rsplit_once(' ') else {
                continue;
            };
            let Ok(value) = value.parse::<f64>() else {
                continue;
            };

            let name = series.split('{').next().unwrap_or_default();
            if let Some(bound) = series.strip_prefix(SYNCS) {
                let bound = bound.trim_end_matches("\"}").to_owned();
                *self.syncs.entry(bound).or_default() += value;
            } else if name.ends_with("_total") && name.contains("flush") {
                *self.flushes.entry(name.to_owned()).or_default() += value;
            }
        }
    }

    /// Returns the growth of each counter since an earlier reading. A node that restarted in
    /// between counts from 0 again, so counters that decreased are omitted.
    pub(super) fn since(&self, before: &Self) -> Self {
        let grown = |now: &BTreeMap<String, f64>, before: &BTreeMap<String, f64>| {
            now.iter()
                .filter_map(|(name, value)| {
                    let growth = value - before.get(name).copied().unwrap_or(0.0);
                    (growth >= 0.0).then(|| (name.clone(), growth))
                })
                .collect()
        };
        Self {
            flushes: grown(&self.flushes, &before.flushes),
            syncs: grown(&self.syncs, &before.syncs),
        }
    }

    pub(super) fn per_second(&self, seconds: f64) -> BTreeMap<&str, f64> {
        self.flushes.iter().map(|(name, growth)| (name.as_str(), round(growth / seconds))).collect()
    }

    /// The median time of a sync of a log, in milliseconds: within the bucket that holds it, as if
    /// the times in there were spread evenly. `None` when nothing was synced, or half of the syncs
    /// took longer than any bound.
    pub(super) fn sync_ms(&self) -> Option<f64> {
        let mut buckets: Vec<(f64, f64)> = self
            .syncs
            .iter()
            .filter_map(|(bound, count)| Some((bound.parse().ok()?, *count)))
            .collect();
        buckets.sort_by(|(one, _), (other, _)| one.total_cmp(other));

        // The counts are cumulative, so the last bucket has the total.
        let half = buckets.last().map(|(_, total)| total / 2.0)?;
        let mut lower_bound = 0.0;
        let mut count_below = 0.0;
        for (bound, count) in buckets {
            if count >= half && count > count_below {
                let fraction = (half - count_below) / (count - count_below);
                let seconds: f64 = lower_bound + (bound - lower_bound) * fraction;
                return seconds.is_finite().then(|| (seconds * 1_000_000.0).round() / 1_000.0);
            }
            lower_bound = bound;
            count_below = count;
        }
        None
    }

    pub(super) fn lines(&self, seconds: f64) -> Vec<String> {
        let flushes = self
            .flushes
            .iter()
            .map(|(name, growth)| format!("all nodes together: {name} {:.0}/s", growth / seconds));
        let syncs = self.sync_ms().map(|ms| format!("log sync took {ms} ms (p50)"));
        flushes.chain(syncs).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(texts: &[&str]) -> Counters {
        let mut counters = Counters::default();
        for text in texts {
            counters.add(text);
        }
        counters
    }

    #[test]
    fn flushes_are_summed_over_the_nodes() {
        let before = read(&["mesto_store_flushes_total 22\n"]);
        let after = read(&[
            "# HELP x\nmesto_store_flushes_total{node=\"1\"} 40\nmesto_http_requests_total 7\n",
            "mesto_store_flushes_total 2\n",
        ]);
        assert_eq!(
            after.since(&before).per_second(2.0),
            BTreeMap::from([("mesto_store_flushes_total", 10.0)])
        );
        assert_eq!(
            before.since(&after),
            Counters::default(),
            "a counter that ran backwards is left out"
        );
    }

    #[test]
    fn the_median_sync_lies_within_its_bucket() {
        let node = |counts: [u32; 4]| {
            let bounds = ["0.0001", "0.0002", "1.0", "+Inf"].iter().zip(counts);
            bounds.map(|(bound, count)| format!("{SYNCS}{bound}\"}} {count}\n")).collect::<String>()
        };
        let before = read(&[&node([5, 5, 5, 5])]);
        let after = read(&[&node([6, 10, 11, 11]), &node([0, 4, 4, 4])]);
        // Ten more: one up to 0.1 ms, eight up to 0.2 ms, one slower.
        let grown = after.since(&before);
        assert_eq!(grown.sync_ms(), Some(0.15));
        assert_eq!(grown.lines(1.0), ["log sync took 0.15 ms (p50)"]);
        assert_eq!(read(&[&node([0, 0, 0, 9])]).sync_ms(), None);
        assert_eq!(Counters::default().sync_ms(), None);
    }
}
