//! Three released nodes under load go to the new binary one by one, back, and forward again.
//!
//! Then the format rises.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use tokio::time::Instant;

use super::digests::Digests;
use super::load::{Booked, Load};
use super::{NEWEST, assert_format, new_binary, released_binary, released_format};
use crate::cluster::api::Person;
use crate::cluster::processes::Cluster;

const PEOPLE: usize = 10;
const MAX_GAP: Duration = Duration::from_secs(1);
/// After each step, all nodes must be seen with equal digests at this many more log indexes.
const INDEXES_PER_STEP: usize = 40;

/// The first format of a release with continuous backup.
const ARCHIVE_FORMAT: u32 = 7;

/// Between builds of one format there is nothing to refuse, and the way back stays open.
fn raises_format() -> bool {
    released_format() < NEWEST
}

struct Upgrade {
    cluster: Cluster,
    digests: Digests,
    began: Instant,
}

impl Upgrade {
    async fn settle(&self, step: &str) {
        let wanted = self.digests.compare() + INDEXES_PER_STEP;
        let is_settled = || async { self.digests.compare() >= wanted };
        self.cluster.until(step, is_settled).await;
        eprintln!("{:.1?}: {step}", self.began.elapsed());
    }

    async fn start(&mut self, id: u64, binary: &Path) {
        self.cluster.use_binary(binary);
        self.cluster.spawn(id);
        self.cluster.use_binary(&new_binary());
        let started = Instant::now();
        self.cluster.ready().await;
        let binary = binary.display();
        let took = started.elapsed();
        let step = format!("node {id} runs {binary}, ready after {took:.1?}");
        self.settle(&step).await;
    }

    async fn roll(&mut self, id: u64, binary: &Path) {
        self.cluster.terminate(id);
        self.start(id, binary).await;
    }

    async fn lead(&self, id: u64) {
        if self.cluster.leader().await != id {
            let to = id.to_string();
            self.cluster.done(&["cluster", "transfer-leader", "--to", &to]);
        }
        self.settle(&format!("node {id} leads")).await;
    }

    /// Kills the leader and starts it again, which forces an election.
    async fn kill_leader(&mut self, id: u64, binary: &Path) {
        self.lead(id).await;
        self.cluster.kill(id);
        self.start(id, binary).await;
    }

    fn assert_format(&self, format: u32) {
        assert_format(&self.cluster.done(&["cluster", "status", "--json"]), format);
    }

    fn assert_upgrade_refused(&self, because_of: u64) {
        if !raises_format() {
            return;
        }
        let output = self.cluster.mesto(&["cluster", "upgrade"]).output();
        let output = output.expect("mesto runs");
        let message = String::from_utf8_lossy(&output.stderr);
        eprint!("cluster upgrade: {message}");
        assert_eq!(output.status.code(), Some(1), "{output:?}");
        assert!(message.contains(&format!("node {because_of}")));
        self.assert_format(released_format());
    }

    /// Asserts that a binary can restore the archive, to which both builds have shipped, as far as
    /// the cluster has come.
    async fn assert_archive_sound(&mut self, binary: &Path) {
        if released_format() < ARCHIVE_FORMAT {
            return;
        }
        let applied = self.cluster.view(1).await.expect("a view")["applied"].as_u64();
        let archive = self.cluster.folder().join("archive");
        self.cluster.use_binary(binary);
        let has_caught_up = || async {
            let report = self.cluster.done(&["verify", &archive.to_string_lossy()]);
            // The last chain is reported as `indexes FIRST to LAST,`.
            let chain = report.rsplit("indexes ").next().unwrap_or_default();
            let last = chain.split([' ', ',']).nth(2);
            last.and_then(|index| index.parse().ok()) >= applied
        };
        self.cluster.until("a whole archive", has_caught_up).await;
        self.cluster.use_binary(&new_binary());
    }

    /// Node `id` must be down.
    async fn assert_disk_refused(&mut self, id: u64) {
        if !raises_format() {
            return;
        }
        self.cluster.use_binary(&released_binary());
        let serve = self.cluster.mesto(&["serve", "--node", &id.to_string()]);
        self.cluster.use_binary(&new_binary());
        let mut serve = tokio::process::Command::from(serve);
        let output = serve.kill_on_drop(true).output();
        let output = tokio::time::timeout(Duration::from_secs(10), output).await;
        let output = output.expect("the released binary must not serve an upgraded disk");
        let output = output.expect("mesto runs");
        let message = String::from_utf8_lossy(&output.stderr);
        eprint!("the released binary on the disk of node {id}: {message}");
        assert_eq!(output.status.code(), Some(1), "{output:?}");
        assert!(message.contains(&format!("format {NEWEST}")));
    }
}

// The load runs on the worker threads while this test blocks on processes.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs the released binary: scripts/upgrade"]
async fn released_nodes_are_upgraded_under_load() {
    let old = released_binary();
    let new = new_binary();
    let has_archive = released_format() >= ARCHIVE_FORMAT;
    let backup = "[backup]\nto = \"archive\"";
    let mut cluster = Cluster::prepare(3, if has_archive { backup } else { "" });
    std::fs::create_dir(cluster.folder().join("archive")).expect("the folder is writable");
    // The first release refuses `low_disk_mb`.
    if released_format() == crate::released::FORMAT_6.format {
        cluster.remove_storage_table();
    }
    cluster.use_binary(&old);
    let cluster = cluster.begin().await;
    cluster.space("house", PEOPLE).await;
    let people = cluster.people("member", PEOPLE).await;
    let load = Load::start(&cluster, "house", &people).await;
    let digests = Digests::watch(&cluster);
    let began = Instant::now();
    let mut upgrade = Upgrade { cluster, digests, began };

    // Each binary leads the other, and each is stopped both as leader and as follower, and killed
    // as leader.
    upgrade.lead(2).await;
    upgrade.roll(1, &new).await;
    upgrade.kill_leader(2, &old).await;
    upgrade.kill_leader(1, &new).await;
    upgrade.lead(2).await;
    upgrade.roll(2, &new).await;
    upgrade.kill_leader(1, &new).await;
    upgrade.lead(3).await;
    upgrade.assert_upgrade_refused(3);
    upgrade.lead(1).await;
    upgrade.assert_upgrade_refused(3);
    upgrade.roll(3, &new).await;

    // The way back is open, and the leader does not rely on what it knew of that node before.
    upgrade.lead(2).await;
    upgrade.roll(2, &old).await;
    upgrade.assert_upgrade_refused(2);
    // It is also open for a node that was killed, and for the whole cluster.
    upgrade.lead(2).await;
    upgrade.cluster.kill(1);
    upgrade.start(1, &old).await;
    upgrade.roll(3, &old).await;
    upgrade.assert_archive_sound(&old).await;
    for id in upgrade.cluster.ids() {
        upgrade.roll(id, &new).await;
    }

    upgrade.lead(1).await;
    upgrade.cluster.terminate(3);
    upgrade.assert_upgrade_refused(3);
    upgrade.start(3, &new).await;

    upgrade.cluster.done(&["cluster", "upgrade"]);
    upgrade.assert_format(NEWEST);
    upgrade.cluster.done(&["cluster", "upgrade"]);
    upgrade.settle("the format is raised").await;

    // The state on disk lags by seconds, so this node has entries of the new format that are only
    // in its log.
    upgrade.cluster.kill(2);
    upgrade.assert_disk_refused(2).await;
    upgrade.start(2, &new).await;
    for id in upgrade.cluster.ids() {
        upgrade.cluster.terminate(id);
        upgrade.assert_disk_refused(id).await;
        upgrade.start(id, &new).await;
    }

    let booked = load.finish().await;
    upgrade.cluster.converge().await;
    upgrade.assert_archive_sound(&new).await;
    eprintln!("equal digests at {} indexes", upgrade.digests.compare());
    assert_exactly_these(&upgrade.cluster, &people, &booked).await;
    assert_no_gap(&booked, began);
}

async fn assert_exactly_these(cluster: &Cluster, people: &[Person], booked: &[Booked]) {
    let acknowledged: BTreeSet<String> = booked.iter().map(|it| it.id.clone()).collect();
    assert_eq!(acknowledged.len(), booked.len(), "an id was given twice");
    for id in cluster.ids() {
        let mut stored = BTreeSet::new();
        for person in people {
            for booking in cluster.active(id, person).await {
                stored.insert(booking["id"].as_str().expect("an id").to_owned());
            }
        }
        let lost: Vec<_> = acknowledged.difference(&stored).collect();
        assert!(lost.is_empty(), "node {id} has lost {lost:?}");
        let extra: Vec<_> = stored.difference(&acknowledged).collect();
        assert!(extra.is_empty(), "node {id} also has {extra:?}");
    }
}

fn assert_no_gap(booked: &[Booked], began: Instant) {
    let mut times: Vec<_> = booked.iter().map(|it| it.acknowledged).collect();
    times.sort();
    let gap = times.windows(2).map(|pair| (pair[1] - pair[0], pair[0] - began)).max();
    let slowest = booked.iter().map(|it| it.acknowledged - it.sent).max();
    let ((gap, gap_at), slowest) = gap.zip(slowest).expect("there are bookings");
    let retried = booked.iter().filter(|it| it.tries > 1).count();
    eprintln!(
        "{} bookings, {retried} retried, none failed, lost or doubled; longest gap {gap:.2?} at {gap_at:.1?}, slowest booking {slowest:.2?}",
        booked.len()
    );
    assert!(retried > 0, "no request met a stopped node");
    assert!(gap <= MAX_GAP, "no booking was acknowledged for {gap:?}");
}
