//! Snapshots: catching up by one, and damaged or missing ones.

use std::assert_matches;
use std::sync::atomic::Ordering;
use std::time::Duration;

use super::harness::{Cluster, snapshots_every};
use crate::ControlError;
use crate::runtime::seed_this_thread;
use crate::types::NodeId;

#[tokio::test(start_paused = true)]
async fn a_node_that_was_away_catches_up_by_log_and_by_snapshot() {
    seed_this_thread(6);
    let (mut cluster, leader, away) = Cluster::with_one_away(snapshots_every(50, 10)).await;
    for number in 0..20 {
        cluster.propose(leader, &format!("short-{number}=x")).await;
    }
    cluster.start(away).await;
    cluster.converge().await;
    cluster.kill(away).await;
    for number in 0..400 {
        cluster.propose(leader, &format!("long-{number}=x")).await;
    }
    let purged =
        cluster.nodes[&leader].status().purged.expect("the log was purged behind a snapshot");
    assert!(purged > 100, "purged up to {purged}");
    cluster.start(away).await;
    cluster.converge().await;
    assert_eq!(cluster.value(away, "long-399").as_deref(), Some("=x"));
    assert!(cluster.nodes[&away].status().snapshot.expect("it was sent one") > 100);
}

#[tokio::test(start_paused = true)]
async fn a_snapshot_travels_in_pieces() {
    seed_this_thread(31);
    let (mut cluster, leader, away) = Cluster::with_one_away(snapshots_every(50, 10)).await;
    // More than two of the pieces, each of a mebibyte.
    let long = "x".repeat(6_000);
    cluster.clock.set(5_000);
    for number in 0..400 {
        cluster.propose(leader, &format!("long-{number}={long}")).await;
    }
    let purged = cluster.nodes[&leader].status().purged;
    assert!(purged > Some(100), "purged up to {purged:?}");
    // It has all of it, so that nothing is applied after it.
    let snapshot = cluster.nodes[&leader].snapshot().await;
    snapshot.expect("a snapshot is built");
    cluster.start(away).await;
    cluster.converge().await;
    let value = cluster.value(away, "long-0");
    assert_eq!(value, Some(format!("={long}")));
    // Its snapshot file stays, in case another node needs one from it.
    let files = cluster.disks[&away].0.snapshots().list();
    assert_eq!(files.map(|names| names.len()).ok(), Some(1));
    // Replicated time came along.
    cluster.clock.set(1_000);
    cluster.propose(away, "late=x").await;
    cluster.converge().await;
    let now_ms = |id| cluster.nodes[&id].state().applied().now_ms;
    assert_eq!([1, 2, 3].map(now_ms), [5_000; 3]);
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn a_node_catches_up_though_snapshots_are_built_faster_than_it_takes_one_in() {
    seed_this_thread(32);
    let (mut cluster, leader, away) = Cluster::with_one_away(snapshots_every(50, 5)).await;
    let long = "x".repeat(600);
    for number in 0..200 {
        let command = format!("long-{number}={long}");
        cluster.propose(leader, &command).await;
    }
    cluster.network.large_frames_ms.store(2_000, Ordering::SeqCst);
    cluster.start(away).await;
    let began = tokio::time::Instant::now();
    let mut written = 0;
    while began.elapsed() < Duration::from_secs(15) {
        cluster.propose(leader, &format!("desk={written}")).await;
        written += 1;
    }
    assert!(written > 1_000, "many a snapshot in each transfer: {written}");
    let seen = cluster.nodes[&leader].status();
    let applied = cluster.nodes[&away].status().applied;
    assert!(applied + 50 > seen.applied, "{applied} of {}", seen.applied);
    // Nobody needs the old entries any more, so they go.
    let snapshot = seen.snapshot;
    let purged = seen.purged;
    assert!(purged.map(|purged| purged + 60) > snapshot, "{purged:?}");
}

#[tokio::test(start_paused = true)]
async fn a_damaged_snapshot_is_refused_by_its_receiver_which_goes_on() {
    seed_this_thread(16);
    let (mut cluster, leader, away) = Cluster::with_one_away(snapshots_every(50, 10)).await;
    for number in 0..200 {
        cluster.propose(leader, &format!("long-{number}=x")).await;
    }
    let snapshot = cluster.nodes[&leader].snapshot().await;
    snapshot.expect("a file is written");
    // Found whole a moment ago, the file is sent unchecked.
    cluster.nodes[&leader].backup().await.expect("it is whole");
    let damaged = cluster.disks[&leader].0.corrupt_file(7);
    assert!(damaged.is_some(), "a snapshot was built");
    cluster.start(away).await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_ne!(cluster.nodes[&away].status().state, "stopped", "it survives what it was sent");
    // The next snapshot is whole again, and brings it along.
    for number in 0..100 {
        cluster.propose(leader, &format!("later-{number}=x")).await;
    }
    cluster.converge().await;
    assert_eq!(cluster.value(away, "long-199").as_deref(), Some("=x"));
}

#[tokio::test(start_paused = true)]
async fn a_damaged_snapshot_is_noticed_by_its_sender_and_built_again() {
    seed_this_thread(26);
    let (mut cluster, leader, away) = Cluster::with_one_away(snapshots_every(20, 0)).await;
    for number in 0..45 {
        cluster.propose(leader, &format!("desk={number}")).await;
    }
    let snapshot = cluster.nodes[&leader].snapshot().await;
    snapshot.expect("a snapshot is built");
    // Nothing is written any more, so no later snapshot takes its place by itself.
    let damaged = cluster.disks[&leader].0.corrupt_file(1);
    assert!(damaged.is_some(), "there is a snapshot to damage");
    cluster.start(away).await;
    cluster.converge().await;
    assert_eq!(cluster.value(away, "desk").as_deref(), Some("=44"));
}

#[tokio::test(start_paused = true)]
async fn a_snapshot_that_its_sender_cannot_read_is_built_again() {
    seed_this_thread(34);
    let (mut cluster, leader, away) = Cluster::with_one_away(snapshots_every(20, 0)).await;
    for number in 0..45 {
        cluster.propose(leader, &format!("desk={number}")).await;
    }
    let snapshot = cluster.nodes[&leader].snapshot().await;
    snapshot.expect("a snapshot is built");
    let files = cluster.disks[&leader].0.snapshots();
    for name in files.list().expect("they are listed") {
        files.remove(&name).expect("it is removed");
    }
    // Nothing is written any more, so no later snapshot takes its place by itself.
    cluster.start(away).await;
    cluster.converge().await;
    assert_eq!(cluster.value(away, "desk").as_deref(), Some("=44"));
}

/// Wherever the damage is: in the header, without which the file is none, or behind it.
#[tokio::test(start_paused = true)]
async fn a_file_that_was_damaged_at_rest_is_removed_at_the_next_start() {
    seed_this_thread(28);
    let mut cluster = Cluster::new(3, snapshots_every(20, 0)).await;
    for number in 0..25 {
        cluster.propose(1, &format!("desk={number}")).await;
    }
    let disk = cluster.disks[&2].0.clone();
    for seed in 0..12 {
        let snapshot = cluster.nodes[&2].snapshot().await;
        snapshot.expect("a file is written");
        cluster.kill(2).await;
        let damaged = disk.corrupt_file(seed).expect("there is a file");
        cluster.start(2).await;
        tokio::time::sleep(Duration::from_millis(100)).await;
        assert_eq!(files_of(&cluster, 2), 0, "damage {seed} of {damaged}");
    }
}

fn files_of(cluster: &Cluster, id: NodeId) -> usize {
    let names = cluster.disks[&id].0.snapshots().list();
    names.expect("they are listed").len()
}

#[tokio::test(start_paused = true)]
async fn the_log_is_purged_without_a_file_until_a_member_needs_one() {
    seed_this_thread(29);
    let (mut cluster, leader, away) = Cluster::with_one_away(snapshots_every(20, 0)).await;
    for number in 0..100 {
        cluster.propose(leader, &format!("desk={number}")).await;
    }
    tokio::time::sleep(Duration::from_secs(3)).await;
    for (id, node) in &cluster.nodes {
        assert!(node.status().purged > Some(60), "{:?}", node.status());
        assert_eq!(files_of(&cluster, *id), 0);
    }
    // Neither does a node need a file to start.
    let other = cluster.any_but(leader);
    cluster.kill(other).await;
    cluster.start(other).await;
    assert_eq!(files_of(&cluster, other), 0);

    cluster.start(away).await;
    cluster.converge().await;
    assert_eq!(cluster.value(away, "desk").as_deref(), Some("=99"));
    assert_eq!(files_of(&cluster, away), 1);
    for number in 100..150 {
        cluster.propose(leader, &format!("desk={number}")).await;
    }
    cluster.converge().await;
    tokio::time::sleep(Duration::from_secs(1)).await;
    assert_eq!([1, 2, 3].map(|id| files_of(&cluster, id)), [0; 3]);
}

#[tokio::test(start_paused = true)]
async fn a_leader_without_room_for_a_file_serves_and_sends_one_when_there_is_room() {
    seed_this_thread(30);
    let (mut cluster, leader, away) = Cluster::with_one_away(snapshots_every(20, 0)).await;
    cluster.disks[&leader].0.fail_snapshots(true);
    for number in 0..60 {
        cluster.propose(leader, &format!("desk={number}")).await;
    }
    let refused = cluster.nodes[&leader].snapshot().await;
    assert_matches!(&refused, Err(ControlError::Refused(why)) if why.contains("no room"));
    tokio::time::sleep(Duration::from_secs(2)).await;
    assert!(cluster.nodes[&leader].status().purged >= Some(60));
    cluster.start(away).await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    cluster.propose(leader, "desk=last").await;
    assert_eq!(cluster.value(away, "desk"), None);
    cluster.disks[&leader].0.fail_snapshots(false);
    cluster.converge().await;
    assert_eq!(cluster.value(away, "desk").as_deref(), Some("=last"));
}
