//! Clusters of two builds, and raising the format.

use std::time::Duration;

use bytes::Bytes;

use super::harness::{Cluster, NEW, REGISTER, place, snapshots_every};
use crate::ControlError;
use crate::codec;
use crate::node::Tuning;
use crate::runtime::seed_this_thread;
use crate::types::{Command, NodeId};

fn refusal(answer: Result<(), ControlError>) -> String {
    match answer {
        Err(ControlError::Refused(why)) => why,
        other => panic!("not refused: {other:?}"),
    }
}

/// The format that a command is decided in.
async fn active_format(cluster: &Cluster, through: NodeId, key: &str) -> String {
    cluster.propose(through, &format!("{key}=x")).await;
    cluster.converge().await;
    cluster.value(through, "format").expect("a command was decided")
}

#[test]
fn an_entry_of_the_first_format_has_the_released_bytes() {
    let command = |format| Command::new(1_800_000_000_000, format, Bytes::from_static(b"a"));
    let released = codec::encode(&(1_800_000_000_000_u64, Bytes::from_static(b"a")));
    assert_eq!(codec::encode(&command(6)), released);
    for format in [6, 7, 300] {
        let read: Command = codec::decode(&codec::encode(&command(format))).expect("it decodes");
        assert_eq!((read.time_ms(), read.format()), (1_800_000_000_000, format));
    }
}

#[tokio::test(start_paused = true)]
async fn nodes_roll_forward_and_back_until_the_format_is_raised() {
    seed_this_thread(40);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    for (id, build) in [(1, NEW), (2, NEW), (1, REGISTER), (1, NEW)] {
        cluster.restart_with(id, build).await;
        assert_eq!(active_format(&cluster, id, &format!("{id}{build:?}")).await, "6");
    }
    let why = refusal(cluster.nodes[&1].upgrade().await);
    assert!(why.contains("node 3 has mesto") && why.contains("format 6 only"), "{why}");
    cluster.kill(3).await;
    cluster.leader().await;
    let why = refusal(cluster.nodes[&1].upgrade().await);
    assert!(why.contains("node 3 is down"), "{why}");

    cluster.start(3).await;
    for _twice in 0..2 {
        assert_eq!(cluster.nodes[&1].upgrade().await, Ok(()));
        assert!(cluster.nodes.values().all(|node| node.format() == 7));
    }
    assert_eq!(active_format(&cluster, 2, "after").await, "7");

    cluster.kill(3).await;
    cluster.app = REGISTER;
    let why = cluster.try_to_start(3).await.expect_err("the way back is closed").to_string();
    assert!(why.contains("this disk has format 7, and this build runs format 6 only"), "{why}");
    cluster.start(4).await;
    cluster.leader().await;
    let why = refusal(cluster.nodes[&1].add_node(4, place(4)).await);
    assert!(why.contains("the cluster has format 7"), "{why}");
}

#[tokio::test(start_paused = true)]
async fn an_old_build_on_a_disk_that_missed_the_raise_is_sent_nothing() {
    seed_this_thread(41);
    let mut cluster = Cluster::new(3, snapshots_every(5, 0)).await;
    for id in 1..=3 {
        cluster.restart_with(id, NEW).await;
    }
    cluster.converge().await;
    let late = cluster.any_but(cluster.leader().await);
    let before = cluster.disks[&late].0.copy();
    let through = cluster.any_but(late);
    assert_eq!(cluster.nodes[&through].upgrade().await, Ok(()));
    cluster.kill(late).await;
    cluster.put_back(late, before);
    cluster.app = REGISTER;
    let last_log = cluster.start(late).await.status().last_log;
    for number in 0..20 {
        cluster.propose(through, &format!("{number}=x")).await;
    }
    let read = cluster.nodes[&late].read_barrier(Duration::from_secs(3)).await;
    assert!(read.is_err());
    let write =
        cluster.nodes[&late].propose(Bytes::from_static(b"a=x"), Duration::from_secs(1), "test");
    assert!(write.await.is_err());
    assert_eq!(cluster.nodes[&late].status().last_log, last_log);

    // By now it needs a snapshot, which brings the format along.
    cluster.restart_with(late, NEW).await;
    assert_eq!(active_format(&cluster, late, "after").await, "7");
}

#[tokio::test(start_paused = true)]
async fn a_new_cluster_begins_at_the_highest_format_of_all_its_nodes() {
    for (builds, format) in [([NEW; 3], "7"), ([NEW, REGISTER, NEW], "6")] {
        seed_this_thread(42);
        let mut cluster = Cluster::empty(Tuning::default());
        for (id, build) in (1..).zip(builds) {
            cluster.app = build;
            cluster.start(id).await;
        }
        let initial_members = (1..=3).map(|id| (id, place(id))).collect();
        cluster.nodes[&1].initialize(initial_members).await.expect("a first bootstrap");
        assert_eq!(active_format(&cluster, 1, "first").await, format);
    }
}
