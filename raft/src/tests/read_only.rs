//! Read-only members.

use std::time::Duration;

use super::harness::{Cluster, NEW, place, snapshots_every};
use crate::ControlError;
use crate::node::Tuning;
use crate::runtime::seed_this_thread;

pub(super) async fn upgraded(tuning: Tuning) -> Cluster {
    upgraded_of_size(3, tuning).await
}

pub(super) async fn upgraded_of_size(size: u64, tuning: Tuning) -> Cluster {
    let mut cluster = Cluster::empty(tuning);
    cluster.app = NEW;
    for id in 1..=size {
        cluster.start(id).await;
    }
    let members = (1..=size).map(|id| (id, place(id))).collect();
    let initialized = cluster.nodes[&1].initialize(members).await;
    initialized.expect("a first bootstrap");
    cluster.leader().await;
    cluster
}

#[track_caller]
pub(super) fn assert_refused<T: std::fmt::Debug>(answer: Result<T, ControlError>, words: &str) {
    match answer {
        Err(ControlError::Refused(why)) => assert!(why.contains(words), "{why}"),
        other => panic!("not refused: {other:?}"),
    }
}

#[tokio::test(start_paused = true)]
async fn a_read_only_member_serves_and_never_votes() {
    seed_this_thread(60);
    let mut cluster = upgraded(snapshots_every(5, 0)).await;
    for id in [4, 5] {
        for number in 0..20 {
            cluster.propose(1, &format!("{id}-{number}=x")).await;
        }
        cluster.start(id).await;
        for _twice in 0..2 {
            let added = cluster.nodes[&2].add_read_only_node(id, place(id)).await;
            assert_eq!(added, Ok(()));
        }
    }
    cluster.propose(4, "through=four").await;
    let read = cluster.nodes[&5].read_barrier(Duration::from_secs(1)).await;
    assert!(read.is_ok() && cluster.value(5, "through").is_some());

    // Node 5 knows the role of node 4 from a snapshot, and node 1 from its own disk.
    cluster.restart_with(1, NEW).await;
    cluster.converge().await;
    tokio::time::sleep(Duration::from_secs(1)).await;
    for node in cluster.nodes.values() {
        let members = node.status().members;
        let roles: Vec<_> = members.iter().map(|it| (it.voter, it.read_only)).collect();
        assert_eq!(roles[2..], [(true, false), (false, true), (false, true)]);
        assert!(node.is_ready());
    }
    let node = &cluster.nodes[&5];
    assert_refused(node.add_node(4, place(4)).await, "read-only member");
    assert_refused(node.add_read_only_node(3, place(3)).await, "is a voter");
    assert_refused(node.transfer_leader(Some(4)).await, "not a voter");

    // Three of five members are up, but only one of three voters.
    let leader = cluster.leader().await;
    let others = [leader % 3 + 1, (leader + 1) % 3 + 1];
    for id in others {
        cluster.kill(id).await;
    }
    let write = cluster.nodes[&4].propose("a=b".into(), Duration::from_secs(5), "test");
    assert!(write.await.is_err());
    assert_eq!(cluster.nodes[&4].status().state, "learner");

    // Two of five are up, and both vote.
    cluster.start(others[0]).await;
    for id in [4, 5] {
        cluster.kill(id).await;
    }
    cluster.propose(leader, "without=them").await;
    assert_eq!(cluster.nodes[&leader].remove_node(4).await, Ok(()));
}

#[tokio::test(start_paused = true)]
async fn the_first_format_has_no_read_only_members() {
    seed_this_thread(61);
    let mut cluster = Cluster::new(1, Tuning::default()).await;
    cluster.start(2).await;
    let node = &cluster.nodes[&1];
    let before = node.status().last_log;
    assert_refused(node.add_read_only_node(2, place(2)).await, "needs format 7");
    assert_eq!(node.status().last_log, before);
}
