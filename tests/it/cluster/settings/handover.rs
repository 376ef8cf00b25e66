//! Emails and the backup go on when the leader alone cannot reach their destination.

use std::fs;
use std::time::Duration;

use super::{Cluster, MockServer, mail_to};
use crate::api::mail::mock_server::closed_port;

/// A leader tries for 20 seconds before it hands over.
const PATIENCE: Duration = Duration::from_secs(60);

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn another_node_sends_the_emails_of_a_leader_that_cannot_reach_the_server() {
    let mut cluster = Cluster::start("").await;
    cluster.limits.until = PATIENCE;
    let server = MockServer::start().await;
    let member = cluster.with_member().await;
    cluster.typed(&format!("config set {}", mail_to(&server)), "", 0);

    let (_socket, port) = closed_port();
    cluster.restart_with(3, &format!("[mail]\nsmtp_port = {port}\n")).await;
    cluster.lead(3).await;
    cluster.book_one(&member).await;

    cluster.await_emails(&server, "text/calendar", 1).await;
    assert_ne!(cluster.leader().await, 3);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn another_node_ships_the_backup_of_a_leader_that_has_lost_its_mount() {
    let mut cluster = Cluster::start("").await;
    cluster.limits.until = PATIENCE;
    let archive = cluster.folder().join("archive");
    fs::create_dir(&archive).expect("the folder is writable");
    cluster.typed(&format!("config set backup.to={}", archive.display()), "", 0);
    let has_base =
        || async { cluster.json("doctor --json")["backup"]["base_time_ms"].as_u64() > Some(0) };
    cluster.until("a base is written", has_base).await;

    let mount = cluster.folder().join("mount");
    std::os::unix::fs::symlink(&archive, &mount).expect("the folder is writable");
    cluster.restart_with(3, "[backup]\nto = 'mount'\n").await;
    cluster.lead(3).await;
    fs::remove_file(mount).expect("our own link");
    cluster.with_member().await;

    let applied = cluster.view(3).await.expect("it serves")["applied"].as_u64();
    let is_shipped = || async {
        let response = cluster.http.get(cluster.url(1, "/metrics")).send().await;
        let metrics = response.expect("it serves").text().await.expect("a body");
        let index = metrics.lines().find_map(|line| line.strip_prefix("mesto_backup_index "));
        index.and_then(|index| index.parse().ok()) >= applied
    };
    cluster.until("the new entries are shipped", is_shipped).await;
    assert_ne!(cluster.leader().await, 3);
}
