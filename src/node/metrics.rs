//! Prometheus metrics of a node: health, cluster role, log and store.

use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use mesto_raft::{Node, ProblemKind, Severity};
use mesto_service::shared::{Clock as _, FORMATS, SystemClock, TIME_ZONE_DATA, VERSION};
use mesto_storage::{Engine, SYNC_BOUNDS_US, SyncTimes};
use prometheus_client::collector::Collector;
use prometheus_client::encoding::{DescriptorEncoder, EncodeMetric, MetricEncoder, NoLabelSet};
use prometheus_client::metrics::MetricType;
use prometheus_client::metrics::counter::ConstCounter;
use prometheus_client::metrics::gauge::ConstGauge;

use super::disk::DiskSpace;
use super::rotation::data_key::{self, DataKeyFile};
use crate::build_info::{COMMIT, OPT_LEVEL};

/// The collector of a node's metrics. It reads all values anew for each scrape.
pub(super) struct NodeMetrics {
    node: Node,
    engine: Arc<dyn Engine>,
    data_dir: PathBuf,
    data_keys: Arc<DataKeyFile>,
    started_at_s: u64,
}

impl NodeMetrics {
    pub(super) fn new(
        node: Node,
        engine: Arc<dyn Engine>,
        data_dir: PathBuf,
        data_keys: Arc<DataKeyFile>,
    ) -> Self {
        Self { node, engine, data_dir, data_keys, started_at_s: SystemClock.now_ms() / 1_000 }
    }

    /// The metrics that have labels or fractions.
    fn encode_health(&self, encoder: &mut DescriptorEncoder<'_>) -> Result<(), fmt::Error> {
        let help = "1 while this node has a problem of this kind";
        let mut family =
            encoder.encode_descriptor("mesto_problem", help, None, MetricType::Gauge)?;
        let problems = self.node.problems();
        let kinds = ProblemKind::ALL
            .map(|(kind, name)| (name, problems.iter().any(|problem| problem.kind == kind)));
        let missing_key = (data_key::PROBLEM, self.data_keys.problem().is_some());
        for (name, is_present) in kinds.into_iter().chain([missing_key]) {
            family.encode_family(&[("kind", name)])?.encode_gauge(&i64::from(is_present))?;
        }

        let help = "Always 1; the labels describe this node's build";
        let mut family =
            encoder.encode_descriptor("mesto_build_info", help, None, MetricType::Gauge)?;
        let [lowest, highest] = FORMATS.map(|format| format.to_string());
        let labels = [
            ("version", VERSION),
            ("commit", COMMIT),
            ("lowest_format", &lowest),
            ("highest_format", &highest),
            ("opt_level", OPT_LEVEL),
            ("time_zone_data", TIME_ZONE_DATA),
        ];
        family.encode_family(&labels)?.encode_gauge(&1_i64)?;

        let help = "How far this node's clock is ahead of the voters' median";
        let mut skew =
            encoder.encode_descriptor("mesto_clock_skew_seconds", help, None, MetricType::Gauge)?;
        skew.encode_gauge(&(self.node.clock_skew_ms() as f64 / 1_000.0))
    }
}

impl fmt::Debug for NodeMetrics {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("NodeMetrics")
    }
}

impl Collector for NodeMetrics {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> Result<(), fmt::Error> {
        self.encode_health(&mut encoder)?;

        let status = self.node.status();
        let log = self.node.log_stats();
        let state = self.node.state_stats();
        let store = self.engine.stats();
        let up = status.members.iter().filter(|member| member.seen.is_some()).count();

        let mut gauge = |name: &str, help: &str, value: u64| {
            let metric = ConstGauge::new(i64::try_from(value).unwrap_or(i64::MAX));
            metric.encode(encoder.encode_descriptor(name, help, None, metric.metric_type())?)
        };

        // Gauges of the process and its disk.
        let ready = u64::from(self.node.is_ready() && self.data_keys.problem().is_none());
        gauge("mesto_ready", "1 where this node can serve a booking", ready)?;
        let worst = self.node.problem(Severity::Refusing);
        gauge(
            "mesto_state_diverged",
            "1 where this node has stopped serving because its state differs from the others'",
            u64::from(worst.is_some_and(|problem| problem.kind == ProblemKind::Diverged)),
        )?;
        gauge("mesto_format", "The active format", status.format.into())?;
        gauge(
            "mesto_start_time_seconds",
            "When this node started, in Unix time",
            self.started_at_s,
        )?;
        if let Some(disk) = DiskSpace::of(&self.data_dir) {
            gauge(
                "mesto_disk_free_bytes",
                "Bytes that this node may still write to the disk of its data",
                disk.free_bytes,
            )?;
            gauge("mesto_disk_size_bytes", "The size of that disk", disk.size_bytes)?;
        }

        // Gauges of consensus.
        gauge("mesto_raft_term", "Current term", status.term)?;
        gauge(
            "mesto_raft_is_leader",
            "1 where this node leads",
            u64::from(status.state == "leader"),
        )?;
        gauge(
            "mesto_raft_has_leader",
            "1 where this node knows a leader, which may be gone by now",
            u64::from(status.leader.is_some()),
        )?;
        gauge("mesto_raft_last_log_index", "Last index of the log", status.last_log)?;
        gauge("mesto_raft_commit_index", "Last index known to be committed", status.commit)?;
        gauge("mesto_raft_applied_index", "Last index applied", status.applied)?;
        gauge(
            "mesto_raft_snapshot_index",
            "Last index that the newest snapshot covers",
            status.snapshot.unwrap_or(0),
        )?;
        gauge("mesto_raft_members", "Members of the cluster", status.members.len() as u64)?;
        gauge("mesto_raft_members_up", "Members that responded recently", up as u64)?;

        // Gauges of the log, the state and the store.
        gauge(
            "mesto_log_queued_bytes",
            "Bytes that wait to be written to the log",
            log.queued_bytes as u64,
        )?;
        gauge(
            "mesto_log_cached_bytes",
            "Bytes of recent log records in memory",
            log.cached_bytes as u64,
        )?;
        gauge(
            "mesto_state_layer_bytes",
            "Bytes in memtables that are not flushed yet",
            state.memtable_bytes as u64,
        )?;
        gauge(
            "mesto_state_persisted_index",
            "Index that a crash would come back with, before the log is applied again",
            state.persisted_index,
        )?;
        gauge(
            "mesto_state_tables",
            "Sorted tables that the stored state consists of",
            state.tables as u64,
        )?;
        gauge("mesto_store_disk_bytes", "Bytes of the store on disk", store.bytes_on_disk)?;

        // Counters of the log, the state, the store and the process.
        let mut counter = |name: &str, help: &str, value: u64| {
            let metric = ConstCounter::new(value);
            metric.encode(encoder.encode_descriptor(name, help, None, metric.metric_type())?)
        };
        counter("mesto_log_records", "Records written to the log", log.records)?;
        counter("mesto_log_groups", "Groups of records that were synced together", log.groups)?;
        counter(
            "mesto_state_carried_layers",
            "Memtables flushed to the store",
            state.flushed_memtables,
        )?;
        counter(
            "mesto_state_scrubs",
            "Scrubs that have read all tables of the state and found no damage",
            state.scrubs,
        )?;
        counter(
            "mesto_state_carried_pairs",
            "Entries flushed to the store",
            state.flushed_entries,
        )?;
        counter(
            "mesto_state_carry_us",
            "Microseconds that the writer of the state has worked",
            state.flush_us,
        )?;
        counter("mesto_store_flushes", "Times that the store was made durable", store.flushes)?;
        counter(
            "mesto_output_dropped_lines",
            "Log lines that were dropped because standard output or error did not take them",
            crate::console::dropped_lines(),
        )?;

        let syncs = encoder.encode_descriptor(
            "mesto_log_sync_duration_seconds",
            "How long the disk took to make a group of records durable",
            None,
            MetricType::Histogram,
        )?;
        encode_syncs(syncs, &log.syncs)
    }
}

fn encode_syncs(mut encoder: MetricEncoder<'_>, syncs: &SyncTimes) -> Result<(), fmt::Error> {
    let seconds = |us: u64| Duration::from_micros(us).as_secs_f64();
    let bounds = SYNC_BOUNDS_US.iter().map(|bound| seconds(*bound));
    let buckets: Vec<(f64, u64)> =
        bounds.chain([f64::INFINITY]).zip(syncs.counts.iter().copied()).collect();
    let count = syncs.counts.iter().sum();
    encoder.encode_histogram::<NoLabelSet>(seconds(syncs.total_us), count, &buckets, None)
}
