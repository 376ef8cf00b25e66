//! A cluster that a timer has stopped in 0.7.0 serves again, from its disks, archive or backup.
//!
//! The timer makes a team's 200 bookings anonymous, and stores their prices in one large value.

use std::fs;

use serde_json::Value;

use super::data::{assert_sound, quiet_cluster, text, wait_for_reads};
use super::three_nodes::{Nodes, lock_ports};
use super::{FORMAT_12, json};
use crate::cluster::processes::{Cluster, OPERATOR};

/// How many of the 200 bookings a node has as anonymous.
async fn anonymous_bookings(cluster: &Cluster, id: u64) -> usize {
    let path = "/admin/bookings?space=berlin&limit=100";
    let first = cluster.get(id, path, OPERATOR).await.body;
    let cursor = first["next_cursor"].as_str().unwrap_or_default();
    let second = cluster.get(id, &format!("{path}&cursor={cursor}"), OPERATOR).await.body;

    let pages = [&first, &second].into_iter().filter_map(|page| page["items"].as_array());
    pages.flatten().filter(|booking| booking["anonymous"] == true).count()
}

/// Asserts that each node finishes the timer's work, and still has the invoice of the release.
async fn assert_nothing_is_lost(cluster: &Cluster) {
    let recorded = FORMAT_12.read("stuck.invoices.json");
    let recorded: Value = serde_json::from_slice(&recorded).expect("the recorded invoices");
    assert_eq!(recorded["items"][0]["total"], "20100.00");

    for id in cluster.ids() {
        let is_done = || async { anonymous_bookings(cluster, id).await == 200 };
        cluster.until("all bookings are anonymous", is_done).await;

        let path = "/admin/invoices?month=2026-03&consistency=local";
        let invoices = cluster.get(id, path, OPERATOR).await.body;
        assert_eq!(json::differences("", &recorded, &invoices), [""; 0]);
    }
}

/// Restores a file or a folder, and serves it.
async fn restore(cluster: &mut Cluster, name: &str) {
    cluster.done(&["restore", text(&cluster.folder().join(name))]);
    cluster.spawn(1);
    wait_for_reads(cluster).await;
}

#[tokio::test]
async fn the_three_nodes_start_and_their_backup_has_the_large_value() {
    let mut nodes = Nodes::unpack(FORMAT_12, "stuck").await;
    nodes.start(&[1, 2, 3]).await;
    assert_nothing_is_lost(&nodes.cluster).await;
    nodes.cluster.converge().await;

    let mut copy = quiet_cluster(FORMAT_12);
    nodes.cluster.done(&["backup", text(&copy.folder().join("backup"))]);
    for id in nodes.cluster.ids() {
        nodes.cluster.terminate(id);
        assert_sound(&nodes.cluster, &nodes.cluster.data(id));
    }

    restore(&mut copy, "backup").await;
    assert_nothing_is_lost(&copy).await;
}

#[tokio::test]
async fn the_last_backup_is_restored_and_outlives_the_timer() {
    let _lock = lock_ports().await;
    let mut cluster = quiet_cluster(FORMAT_12);
    let backup = FORMAT_12.read("stuck-backup.gz");
    fs::write(cluster.folder().join("backup"), backup).expect("the folder is writable");

    restore(&mut cluster, "backup").await;
    assert_nothing_is_lost(&cluster).await;
}

#[tokio::test]
async fn the_archive_is_restored_and_outlives_the_timer() {
    let _lock = lock_ports().await;
    let mut cluster = quiet_cluster(FORMAT_12);
    FORMAT_12.unpack("stuck-archive", cluster.folder());

    restore(&mut cluster, "archive").await;
    assert_nothing_is_lost(&cluster).await;
}
