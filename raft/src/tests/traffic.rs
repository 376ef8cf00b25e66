//! How many messages a cluster needs at rest, for reads, and for a read-only member.
//!
//! All times are simulated.

use std::future::poll_fn;
use std::time::Duration;

use tokio::time::{Instant, sleep, timeout};

use super::failover::settled;
use super::harness::{Cluster, address, place};
use crate::types::NodeId;
use crate::{Lane, Tuning};

const MS: Duration = Duration::from_millis(1);
const SECOND: Duration = Duration::from_secs(1);
const READ_ONLY: NodeId = 4;

/// Three voters that have been idle for long enough to probe rarely, and their leader.
async fn at_rest(seed: u64) -> (Cluster, NodeId) {
    let settled = settled(3, seed).await;
    sleep(6 * SECOND).await;
    settled
}

async fn with_read_only_member() -> (Cluster, NodeId) {
    let (mut cluster, leader) = settled(3, 1).await;
    cluster.start(READ_ONLY).await;
    let added = cluster.nodes[&leader].add_read_only_node(READ_ONLY, place(READ_ONLY)).await;
    added.expect("a new node");
    sleep(SECOND).await;
    (cluster, leader)
}

async fn calls_during(cluster: &Cluster, work: impl Future) -> Vec<(Lane, String, usize)> {
    *cluster.network.recording.lock() = Some(Vec::new());
    work.await;
    cluster.network.recording.lock().take().expect("it was set above")
}

/// Writes `count` times in a row, and returns the last index.
async fn write(cluster: &Cluster, leader: NodeId, key: &str, count: u64) -> u64 {
    let mut index = 0;
    for number in 0..count {
        index = cluster.propose(leader, &format!("{key}={number}")).await.index;
    }
    index
}

#[tokio::test(start_paused = true)]
async fn idle_voters_send_little_more_than_heartbeats() {
    let (cluster, _) = at_rest(1).await;
    let calls = calls_during(&cluster, sleep(10 * SECOND)).await;

    // 400 heartbeats, 120 polls, 60 small and 12 large probes, and a few calls for the pipelines.
    assert!((400..620).contains(&calls.len()), "{}", calls.len());
    let bytes: usize = calls.iter().map(|(.., bytes)| bytes).sum();
    assert!(bytes < 150_000, "{bytes}");
}

#[tokio::test(start_paused = true)]
async fn heartbeats_do_not_wake_the_wait_for_a_failure() {
    let (cluster, leader) = settled(3, 1).await;
    let mut failed = Box::pin(cluster.nodes[&cluster.any_but(leader)].failed());

    let mut polls = 0;
    let counted = poll_fn(|context| {
        polls += 1;
        failed.as_mut().poll(context)
    });
    assert!(timeout(SECOND, counted).await.is_err());

    // The first poll, four checks and the timeout. There are 20 heartbeats meanwhile.
    assert!(polls <= 6, "{polls}");
}

#[tokio::test(start_paused = true)]
async fn a_node_that_starts_later_ticks_with_the_others() {
    let mut cluster = Cluster::empty(Tuning::default());
    let first = cluster.start(1).await.tick_origin();

    sleep(1_337 * MS).await;
    cluster.offset_clock(2, 1_337);
    let second = cluster.start(2).await.tick_origin();

    assert!((second - first).subsec_millis() < 10, "{:?}", second - first);
}

#[tokio::test(start_paused = true)]
async fn idle_members_stay_fresh() {
    let (cluster, _) = with_read_only_member().await;
    for _ in 0..100 {
        sleep(33 * MS).await;
        for node in cluster.nodes.values() {
            let age = node.staleness().expect("it has been fresh");
            assert!(age < 750 * MS, "{age:?}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_member_that_is_cut_off_with_its_leader_becomes_stale() {
    let (cluster, leader) = with_read_only_member().await;
    let majority: Vec<NodeId> = (1..=3).filter(|id| *id != leader).collect();
    cluster.cut_from(leader, &majority, true);
    cluster.cut_from(READ_ONLY, &majority, true);

    sleep(2 * SECOND).await;
    for id in [leader, READ_ONLY] {
        assert!(cluster.nodes[&id].staleness() >= Some(2 * SECOND));
        assert!(!cluster.nodes[&id].is_ready());
    }
}

#[tokio::test(start_paused = true)]
async fn a_leader_that_cannot_be_called_is_replaced_as_fast_after_a_rest() {
    for seed in [0, 40, 80, 120] {
        let (cluster, leader) = at_rest(seed).await;
        cluster.network.refused.lock().extend((1..=3).map(|id| (id, address(leader))));

        let began = Instant::now();
        cluster.propose(cluster.any_but(leader), "desk=second").await;
        assert!(began.elapsed() < 1_300 * MS, "seed {seed}: {:?}", began.elapsed());
    }
}

#[tokio::test(start_paused = true)]
async fn a_read_asks_one_of_two_followers_and_the_other_if_that_is_silent() {
    let (cluster, leader) = settled(3, 1).await;
    let read = async || cluster.nodes[&leader].read_barrier(SECOND).await.expect("a quorum");

    let mut calls = calls_during(&cluster, read()).await;
    calls.retain(|(lane, ..)| *lane == Lane::Confirmation);
    let [(_, asked, _)] = &calls[..] else { panic!("{calls:?}") };

    cluster.cut((1..=3).find(|id| address(*id) == *asked).expect("a voter"), true);
    for limit in [10 * MS, 4 * MS] {
        let began = Instant::now();
        read().await;
        assert!(began.elapsed() <= limit, "{:?}", began.elapsed());
    }
}

#[tokio::test(start_paused = true)]
async fn a_read_only_member_gets_a_fraction_of_the_messages_of_a_voter() {
    let (cluster, leader) = with_read_only_member().await;
    let idle = calls_during(&cluster, sleep(5 * SECOND)).await;
    let busy = calls_during(&cluster, write(&cluster, leader, "desk", 200)).await;

    for (calls, ratio) in [(idle, 3), (busy, 8)] {
        let count = |id| calls.iter().filter(|(_, to, _)| *to == address(id)).count();
        let to_voter = count(cluster.any_but(leader));
        assert!(count(READ_ONLY) * ratio < to_voter, "{} and {to_voter}", count(READ_ONLY));
    }
    cluster.converge().await;
}

#[tokio::test(start_paused = true)]
async fn a_client_of_a_read_only_member_does_not_wait_for_the_next_batch() {
    let (cluster, leader) = with_read_only_member().await;
    let member = &cluster.nodes[&READ_ONLY];

    let index = write(&cluster, leader, "first", 8).await;
    assert!(member.status().applied < index);
    assert_eq!(member.read_barrier(10 * MS).await, Ok(index));

    let index = write(&cluster, leader, "second", 8).await;
    assert!(member.status().applied < index);
    assert_eq!(member.wait_applied(index, 10 * MS).await, Ok(()));
}
