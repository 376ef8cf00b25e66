//! The results, as they are stored in JSON beside the report.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::drive::{Driven, quantile_us};
use crate::endpoint::Audit;
use crate::plan::{Cell, Pattern, Way};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Results {
    pub(crate) machine: Machine,
    pub(crate) seconds: u64,
    pub(crate) warmup_ms: u64,
    /// Whether this was a smoke test, whose figures mean nothing.
    pub(crate) quick: bool,
    #[serde(alias = "ground")]
    pub(crate) baseline: Option<Baseline>,
    pub(crate) peers: Vec<PeerResult>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Machine {
    /// The day, in UTC.
    pub(crate) date: String,
    pub(crate) cores: usize,
    pub(crate) processor: String,
    pub(crate) memory_mib: u64,
    pub(crate) kernel: String,
    pub(crate) file_system: String,
    pub(crate) commit: String,
    /// Tasks that ran on average over the minute before; more than a little and the figures are of
    /// a busy machine.
    pub(crate) load_before: f64,
}

/// A sync and a round trip without work.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Baseline {
    pub(crate) fdatasyncs: u64,
    pub(crate) fdatasync_p50_us: u32,
    pub(crate) fdatasync_p99_us: u32,
    pub(crate) round_trips: Vec<RoundTrip>,
}

/// Round trips of HTTP with nothing behind them.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct RoundTrip {
    /// `nothing`, or `json_and_token`.
    pub(crate) what: String,
    pub(crate) clients: u32,
    pub(crate) per_s: f64,
    pub(crate) p50_us: u32,
    pub(crate) p99_us: u32,
}

/// A peer's description in the report.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct About {
    /// Its short name, by which it is chosen.
    pub(crate) name: String,
    pub(crate) title: String,
    pub(crate) transaction: String,
    pub(crate) leaves_out: String,
    pub(crate) syncs_counted: String,
    pub(crate) settings: Vec<String>,
    pub(crate) ways: Vec<Way>,
    pub(crate) patterns: Vec<Pattern>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct PeerResult {
    pub(crate) about: About,
    pub(crate) cells: Vec<CellResult>,
    pub(crate) check: Check,
}

/// The comparison of acknowledged and stored bookings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Check {
    pub(crate) acknowledged: u64,
    pub(crate) unknown: u64,
    pub(crate) stored: u64,
    /// The problems found; empty in a good run.
    pub(crate) faults: Vec<String>,
}

/// One measurement. *Decided* is booked or refused; *each* is per decided request. A figure that is
/// undefined because nothing was decided is `None`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct CellResult {
    pub(crate) cell: Cell,
    pub(crate) window_s: f64,
    pub(crate) booked_per_s: f64,
    pub(crate) refused_per_s: f64,
    pub(crate) p50_us: Option<u32>,
    pub(crate) p99_us: Option<u32>,
    pub(crate) p99_9_us: Option<u32>,
    pub(crate) server_cpu_s_per_1000: Option<f64>,
    pub(crate) client_cpu_s_per_1000: Option<f64>,
    pub(crate) syncs_each: Option<f64>,
    pub(crate) busy: u64,
    pub(crate) unknown: u64,
    pub(crate) failures: Vec<String>,
}

impl CellResult {
    /// Builds the result from the clients' observations and the syncs of the whole cell.
    pub(crate) fn of(cell: Cell, driven: &Driven, syncs: u64) -> Self {
        let window_s = driven.window.as_secs_f64().max(f64::EPSILON);
        let decided = driven.booked + driven.refused;
        let each = |number: f64, of: u64| (of > 0).then(|| round(number / count(of), 4));
        let per_1000 = |cpu: Duration| each(cpu.as_secs_f64() * 1_000.0, decided);
        Self {
            cell,
            window_s: round(window_s, 3),
            booked_per_s: round(count(driven.booked) / window_s, 1),
            refused_per_s: round(count(driven.refused) / window_s, 1),
            p50_us: quantile_us(&driven.latencies_us, 0.5),
            p99_us: quantile_us(&driven.latencies_us, 0.99),
            p99_9_us: quantile_us(&driven.latencies_us, 0.999),
            server_cpu_s_per_1000: per_1000(driven.server_cpu),
            client_cpu_s_per_1000: per_1000(driven.client_cpu),
            syncs_each: each(count(syncs), driven.decided_in_all),
            busy: driven.busy,
            unknown: driven.unknown,
            failures: driven.failures.clone(),
        }
    }
}

impl Results {
    /// Whether no peer has a fault.
    pub(crate) fn is_good(&self) -> bool {
        self.peers.iter().all(|peer| peer.check.faults.is_empty())
    }

    /// The numbers of clients, in order.
    pub(crate) fn clients(&self) -> Vec<u32> {
        let cells = self.peers.iter().flat_map(|peer| &peer.cells);
        let mut clients: Vec<u32> = cells.map(|result| result.cell.clients).collect();
        clients.sort_unstable();
        clients.dedup();
        clients
    }
}

/// Compares the acknowledged bookings with the stored ones; `acknowledged` holds every booking of
/// the run.
pub(crate) fn check(
    acknowledged: impl Iterator<Item = crate::plan::Booking>,
    unknown: u64,
    audit: Audit,
) -> Check {
    let (mut desks, mut users): (Vec<_>, Vec<_>) = acknowledged
        .map(|booking| ((booking.desk, booking.slot), (booking.user, booking.slot)))
        .unzip();
    let count = desks.len() as u64;
    let mut faults = Vec::new();
    for (name, pairs) in [("a desk", &mut desks), ("a user", &mut users)] {
        pairs.sort_unstable();
        let twice = pairs.windows(2).filter(|pair| pair[0] == pair[1]).count();
        if twice > 0 {
            faults.push(format!("{name} was acknowledged twice for one slot, {twice} times"));
        }
    }
    if audit.stored < count || audit.stored > count + unknown {
        faults.push(format!(
            "{} are stored, of {count} acknowledged and {unknown} unknown",
            audit.stored
        ));
    }
    if audit.desk_slots != audit.stored || audit.user_slots != audit.stored {
        faults.push(format!(
            "{} bookings stored have {} slots of desks and {} of users",
            audit.stored, audit.desk_slots, audit.user_slots
        ));
    }
    Check { acknowledged: count, unknown, stored: audit.stored, faults }
}

/// The sum of a metric over its series, in a text as Prometheus reads it; nothing if it is not
/// there.
pub(crate) fn metric_sum(text: &str, name: &str) -> Option<u64> {
    let values: Vec<f64> = text
        .lines()
        .filter(|line| !line.starts_with('#'))
        .filter_map(|line| {
            let (series, value) = line.rsplit_once(' ')?;
            (series.split('{').next()? == name).then(|| value.parse().ok())?
        })
        .collect();
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a counter is a whole number from 0"
    )]
    (!values.is_empty()).then(|| values.iter().sum::<f64>() as u64)
}

/// A count as a number to divide.
#[expect(clippy::cast_precision_loss, reason = "exact below two to the power of 53")]
pub(crate) fn count(number: u64) -> f64 {
    number as f64
}

fn round(number: f64, places: i32) -> f64 {
    let scale = 10_f64.powi(places);
    (number * scale).round() / scale
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::Booking;

    fn booking(desk: u32, slot: u32, user: u32) -> Booking {
        Booking { desk, slot, user }
    }

    fn audit(stored: u64) -> Audit {
        Audit { stored, desk_slots: stored, user_slots: stored }
    }

    #[test]
    fn acknowledged_bookings_must_be_stored_once() {
        let good = [booking(1, 1, 1), booking(1, 2, 1), booking(2, 1, 2)];
        assert!(check(good.into_iter(), 0, audit(3)).faults.is_empty());
        let lost = check(good.into_iter(), 0, audit(2));
        assert_eq!(lost.faults, ["2 are stored, of 3 acknowledged and 0 unknown"]);
        assert_eq!(check(good.into_iter(), 0, audit(4)).faults.len(), 1);
        assert!(check(good.into_iter(), 1, audit(4)).faults.is_empty());
        assert_eq!(check(good.into_iter(), 1, audit(5)).faults.len(), 1);
    }

    #[test]
    fn double_booking_is_a_fault_whether_acknowledged_or_stored() {
        let desk = [booking(1, 1, 1), booking(1, 1, 2)];
        let told = check(desk.into_iter(), 0, audit(2)).faults;
        assert_eq!(told, ["a desk was acknowledged twice for one slot, 1 times"]);
        let user = [booking(1, 1, 1), booking(2, 1, 1)];
        let told = check(user.into_iter(), 0, audit(2)).faults;
        assert_eq!(told, ["a user was acknowledged twice for one slot, 1 times"]);
        let stored = Audit { stored: 2, desk_slots: 1, user_slots: 2 };
        let good = [booking(1, 1, 1), booking(1, 2, 2)];
        assert_eq!(check(good.into_iter(), 0, stored).faults.len(), 1);
    }

    #[test]
    fn a_metric_is_summed_over_its_series() {
        let text =
            "# HELP a_total x\na_total{kind=\"x y\"} 3\na_total{kind=\"z\"} 4e1\na_totals 9\nb 1\n";
        assert_eq!(metric_sum(text, "a_total"), Some(43));
        assert_eq!(metric_sum(text, "b"), Some(1));
        assert_eq!(metric_sum(text, "a"), None);
    }

    #[test]
    fn cell_counts_only_decisions_in_its_window() {
        let driven = Driven {
            booked: 600,
            refused: 400,
            decided_in_all: 2_000,
            window: Duration::from_secs(2),
            server_cpu: Duration::from_millis(500),
            client_cpu: Duration::from_millis(250),
            latencies_us: (1..=1_000).collect(),
            ..Driven::default()
        };
        let cell = Cell { clients: 16, pattern: Pattern::Hot, way: Way::All };
        let result = CellResult::of(cell, &driven, 100);
        assert!((result.booked_per_s - 300.0).abs() < 1e-9);
        assert!((result.refused_per_s - 200.0).abs() < 1e-9);
        assert_eq!(result.server_cpu_s_per_1000, Some(0.5));
        assert_eq!(result.client_cpu_s_per_1000, Some(0.25));
        assert_eq!(result.syncs_each, Some(0.05));
        assert_eq!((result.p50_us, result.p99_9_us), (Some(500), Some(999)));
        let nothing = CellResult::of(cell, &Driven::default(), 100);
        assert_eq!(nothing.server_cpu_s_per_1000, None);
        assert_eq!((nothing.syncs_each, nothing.p99_us), (None, None));
    }
}
