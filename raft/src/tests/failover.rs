//! Fast failover: a dead leader is replaced before the election timeout, and a live one is kept.

use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::harness::{Cluster, NEWEST, address, place};
use crate::runtime::seed_this_thread;
use crate::types::NodeId;
use crate::{ProposeError, Tuning};

/// A cluster in the newest format whose members know each other's clocks, and its leader.
pub(super) async fn settled(size: u64, seed: u64) -> (Cluster, NodeId) {
    settled_with(size, seed, Tuning::default()).await
}

pub(super) async fn settled_with(size: u64, seed: u64, tuning: Tuning) -> (Cluster, NodeId) {
    seed_this_thread(seed);
    settle(Cluster::empty(tuning), size, seed).await
}

pub(super) async fn settle(mut cluster: Cluster, size: u64, seed: u64) -> (Cluster, NodeId) {
    cluster.app = NEWEST;
    for id in 1..=size {
        cluster.start(id).await;
    }
    let members = (1..=size).map(|id| (id, place(id))).collect();
    let initialized = cluster.nodes[&1].initialize(members).await;
    initialized.expect("a first bootstrap");
    let leader = cluster.leader().await;
    cluster.propose(leader, "desk=first").await;
    sleep(Duration::from_millis(2_000 + seed * 7)).await;
    (cluster, leader)
}

fn fast_elections(cluster: &Cluster) -> u64 {
    let nodes = cluster.nodes.values();
    nodes.map(|node| node.vitals().fast_elections).sum()
}

#[tokio::test(start_paused = true)]
async fn a_killed_leader_is_replaced_in_one_election_before_any_timeout() {
    for seed in 0..10 {
        let (mut cluster, leader) = settled(3 + 2 * (seed % 2), seed).await;
        let survivor = cluster.any_but(leader);
        let began = Instant::now();
        let term = cluster.nodes[&survivor].vitals().term;
        cluster.kill(leader).await;
        let decided = cluster.propose(survivor, "desk=second").await;
        assert!(decided.reply.starts_with(b"=first>"), "{decided:?}");
        // Simulated time.
        let took = began.elapsed();
        assert!(took < Duration::from_millis(200), "seed {seed}: {took:?}");
        assert_eq!(cluster.nodes[&survivor].vitals().term, term + 1);
        assert_eq!(fast_elections(&cluster), 1);
    }
}

#[tokio::test(start_paused = true)]
async fn a_leader_that_refuses_connections_for_a_moment_and_sends_heartbeats_stays() {
    let (cluster, leader) = settled(3, 11).await;
    let term = cluster.nodes[&leader].vitals().term;
    for id in (1..=3).filter(|id| *id != leader) {
        cluster.network.refused.lock().insert((id, address(leader)));
    }
    sleep(Duration::from_millis(600)).await;
    cluster.network.refused.lock().clear();
    sleep(Duration::from_secs(10)).await;
    assert_eq!(fast_elections(&cluster), 0);
    cluster.propose(leader, "desk=second").await;
    assert_eq!(cluster.nodes[&leader].vitals().term, term);
}

#[tokio::test(start_paused = true)]
async fn one_follower_that_neither_hears_nor_reaches_the_leader_cannot_unseat_it() {
    let (cluster, leader) = settled(3, 12).await;
    let term = cluster.nodes[&leader].vitals().term;
    let follower = cluster.any_but(leader);
    let links = [(follower, address(leader)), (leader, address(follower))];
    cluster.network.refused.lock().extend(links);
    sleep(Duration::from_secs(10)).await;
    assert_eq!(fast_elections(&cluster), 0);
    cluster.propose(leader, "desk=second").await;
    assert_eq!(cluster.nodes[&leader].vitals().term, term);
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn a_silent_leader_is_replaced_in_one_election_before_any_timeout() {
    for seed in 0..10 {
        let (cluster, leader) = settled(3 + 2 * (seed % 2), seed).await;
        let survivor = cluster.any_but(leader);
        let began = Instant::now();
        let term = cluster.nodes[&survivor].vitals().term;
        cluster.cut(leader, true);
        cluster.propose(survivor, "desk=second").await;
        // Simulated time.
        let took = began.elapsed();
        assert!(took < Duration::from_millis(350), "seed {seed}: {took:?}");
        cluster.cut(leader, false);
        sleep(Duration::from_secs(3)).await;
        assert_eq!(cluster.nodes[&leader].vitals().term, term + 1);
        assert_eq!(fast_elections(&cluster), 1);
    }
}

#[tokio::test(start_paused = true)]
async fn a_leader_that_answers_but_cannot_call_is_replaced_in_one_election() {
    for seed in 0..4 {
        let (cluster, leader) = settled(3, seed).await;
        let survivor = cluster.any_but(leader);
        let term = cluster.nodes[&survivor].vitals().term;

        let outbound = (1..=3).map(|id| (leader, address(id)));
        cluster.network.refused.lock().extend(outbound);
        sleep(Duration::from_millis(700)).await;

        let vitals = cluster.nodes[&survivor].vitals();
        assert_eq!(vitals.term, term + 1, "seed {seed}");
        assert!(vitals.leader.is_some(), "seed {seed}");
    }
}

#[tokio::test(start_paused = true)]
async fn replaced_leaders_that_return_do_not_slow_the_next_failover() {
    let (cluster, _) = settled(3, 14).await;
    for round in 0..6 {
        let leader = cluster.leader().await;
        let began = Instant::now();
        cluster.cut(leader, true);
        cluster.propose(cluster.any_but(leader), &format!("desk={round}")).await;
        // Simulated time.
        let took = began.elapsed();
        assert!(took < Duration::from_millis(350), "round {round}: {took:?}");

        // Its old heartbeats arrive before it hears of the new term.
        let inbound = (1..=3).map(|id| (id, address(leader)));
        cluster.network.refused.lock().extend(inbound);
        cluster.cut(leader, false);
        sleep(Duration::from_millis(200)).await;
        cluster.network.refused.lock().clear();
        sleep(Duration::from_secs(2)).await;
    }
}

/// Cuts the leader off for `ms`, and returns whether that has cost an election.
pub(super) async fn is_unseated_by(cluster: &Cluster, leader: NodeId, ms: u64) -> bool {
    let term = cluster.nodes[&leader].vitals().term;
    cluster.cut(leader, true);
    sleep(Duration::from_millis(ms)).await;
    cluster.cut(leader, false);
    sleep(Duration::from_secs(2)).await;
    cluster.nodes[&leader].vitals().term != term
}

#[tokio::test(start_paused = true)]
async fn a_short_silence_is_waited_out_and_makes_the_followers_patient_for_a_minute() {
    let (cluster, leader) = settled(3, 13).await;
    assert!(!is_unseated_by(&cluster, leader, 140).await);
    assert!(!is_unseated_by(&cluster, leader, 350).await);
    sleep(Duration::from_secs(61)).await;
    assert!(is_unseated_by(&cluster, leader, 350).await);
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn distant_peers_and_slow_disks_cause_no_election() {
    for (seed, (way_ms, simulated_sync_ms)) in (20..).zip([(50, 0), (0, 500), (50, 500)]) {
        let tuning = Tuning { simulated_sync_ms, ..Tuning::default() };
        let (cluster, leader) = settled_with(3, seed, tuning).await;
        let term = cluster.nodes[&leader].vitals().term;
        cluster.network.distance_ms.store(way_ms, Ordering::SeqCst);
        for round in 0..100 {
            cluster.propose(1 + round % 3, "desk=next").await;
            sleep(Duration::from_millis(round * 7)).await;
        }
        assert_eq!(cluster.nodes[&leader].vitals().term, term, "seed {seed}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_follower_that_cannot_forward_pauses_between_tries_although_it_hears_the_leader() {
    let (cluster, leader) = settled(3, 1).await;
    let follower = cluster.any_but(leader);
    let link = (follower, address(leader));
    cluster.network.refused.lock().insert(link);
    cluster.network.forward_frames.store(0, Ordering::SeqCst);

    let refused = cluster.nodes[&follower].propose("desk=b".into(), Duration::from_secs(1), "test");
    let busy = async {
        loop {
            cluster.propose(leader, "desk=a").await;
        }
    };
    tokio::select! {
        refused = refused => assert!(refused.is_err()),
        () = busy => {}
    }

    // Fifty tries at the most, and the probes of three nodes.
    let frames = cluster.network.forward_frames.load(Ordering::SeqCst);
    assert!(frames < 100, "{frames}");
}

#[tokio::test(start_paused = true)]
async fn a_leader_that_is_cut_off_does_not_call_itself_overloaded() {
    let tuning = Tuning { max_waiting_commands: 2, ..Tuning::default() };
    let (cluster, leader) = settled_with(3, 15, tuning).await;
    cluster.cut(leader, true);

    let node = &cluster.nodes[&leader];
    let write = || node.propose("desk=b".into(), Duration::from_millis(5), "test");
    // The first writes fill the window, and the next ones the queue.
    for _ in 0..30 {
        write().await.expect_err("it has no majority");
    }
    assert_eq!(write().await, Err(ProposeError::Overloaded));

    sleep(Duration::from_secs(2)).await;
    assert_eq!(write().await, Err(ProposeError::NoLeader));
}

#[tokio::test(start_paused = true)]
async fn voters_that_meet_after_a_long_partition_rarely_split_the_vote() {
    let mut splits = 0;
    for seed in 0..10 {
        let (cluster, leader) = settled(3, seed).await;
        let others: Vec<NodeId> = (1..=3).filter(|id| *id != leader).collect();
        let term = cluster.nodes[&leader].vitals().term;

        // After this long, they know no other clock, and may not stand.
        cluster.cut(leader, true);
        cluster.cut(others[0], true);
        sleep(Duration::from_secs(8)).await;

        cluster.cut_from(others[0], &others, false);
        cluster.propose(others[0], "desk=second").await;
        splits += cluster.nodes[&others[0]].vitals().term - term - 1;
    }
    assert!(splits <= 4, "{splits}");
}
