//! Clocks that step under a cluster with an archive.

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use jiff::SignedDuration;
use serde_json::json;

use super::{TO_DIRECTORY, files, text};
use crate::cluster::processes::{Cluster, OPERATOR};

const SIXTY_DAYS: SignedDuration = SignedDuration::from_hours(60 * 24);

impl Cluster {
    /// Writes until `condition` holds, so that bases are due. While clocks step, a write may be
    /// refused.
    async fn write_until(&self, what: &str, condition: impl Fn() -> bool) {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        let writing = || async {
            let number = NEXT.fetch_add(1, Ordering::Relaxed);
            let space = json!({"slug": format!("house-{number}"), "name": "Test", "time_zone": "UTC", "opening_hours": {"mon": [["09:00", "18:00"]]}});
            self.post(number % 3 + 1, "/admin/spaces", OPERATOR, &space).await;
            tokio::time::sleep(Duration::from_millis(300)).await;
            condition()
        };
        self.until(what, writing).await;
    }

    async fn add_bases(&self, own: &Path, more: usize) {
        let before = files(&own.join("bases"));
        let is_new = |base: &&PathBuf| !before.contains(base);
        let has_them = || files(&own.join("bases")).iter().filter(is_new).count() >= more;
        self.write_until("there are further bases", has_them).await;
    }
}

/// A cluster that writes a base each second, and has some.
async fn start() -> (Cluster, PathBuf) {
    let cluster = Cluster::start(&format!("{TO_DIRECTORY}full_every_s = 1\n")).await;
    cluster.shipped().await;
    let own = cluster.own_archive().await;
    cluster.add_bases(&own, 3).await;
    (cluster, own)
}

async fn assert_nothing_is_pruned(cluster: &Cluster, own: &Path, before: &[PathBuf]) {
    cluster.ready().await;
    cluster.add_bases(own, 4).await;
    cluster.shipped().await;
    let gone: Vec<_> = before.iter().filter(|file| !file.exists()).collect();
    assert!(gone.is_empty(), "{gone:?}");
    // A base can be written a moment before the entries that lead to it.
    let is_sound = || async {
        let verified = cluster.mesto(&["verify", text(own)]).output();
        verified.expect("mesto runs").status.success()
    };
    cluster.until("every chain can be restored", is_sound).await;
}

#[tokio::test(flavor = "multi_thread")]
#[cfg_attr(not(debug_assertions), ignore = "a release build has no test clock")]
async fn a_leaders_clock_that_goes_back_for_a_moment_prunes_nothing() {
    let (cluster, own) = start().await;
    let leader = cluster.leader().await;
    let before = [files(&own.join("bases")), files(&own.join("log"))].concat();
    cluster.set_wall_clock(leader, -SIXTY_DAYS);
    let has_noticed = || cluster.logged(leader).contains("clock_skew");
    cluster.write_until("the leader notices", has_noticed).await;
    cluster.leader_but(Some(leader)).await;
    cluster.set_wall_clock(leader, SignedDuration::ZERO);
    assert_nothing_is_pruned(&cluster, &own, &before).await;
}

#[tokio::test(flavor = "multi_thread")]
#[cfg_attr(not(debug_assertions), ignore = "a release build has no test clock")]
async fn clocks_that_all_stay_sixty_days_ahead_prune_nothing_of_a_young_archive() {
    let (cluster, own) = start().await;
    let before = [files(&own.join("bases")), files(&own.join("log"))].concat();
    for id in cluster.ids() {
        cluster.set_wall_clock(id, SIXTY_DAYS);
    }
    for id in cluster.ids() {
        let has_jumped = || async { cluster.logged(id).contains("jumped forward") };
        cluster.until("the clock has jumped", has_jumped).await;
    }
    assert_nothing_is_pruned(&cluster, &own, &before).await;
}
