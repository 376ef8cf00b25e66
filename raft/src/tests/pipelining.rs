//! Between distant nodes, a write or a read does not wait for the answer to the one before.
//!
//! All times are simulated.

use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use tokio::time::{Instant, sleep};

use super::failover::{settle, settled};
use super::harness::Cluster;
use crate::runtime::{random_u64, seed_this_thread};
use crate::{Tuning, window};

const ROUND_TRIP: Duration = Duration::from_millis(20);
const PATIENCE: Duration = Duration::from_secs(10);

/// Returns a cluster whose nodes have measured their distance, and its leader.
async fn distant() -> (Cluster, u64) {
    seed_this_thread(1);
    let cluster = Cluster::empty(Tuning::default());
    cluster.network.distance_ms.store(8, Ordering::SeqCst);
    settle(cluster, 3, 1).await
}

/// The mean time of `request`, in round trips, for 16 clients with random pauses.
async fn round_trips(request: impl AsyncFn(u64)) -> f64 {
    let client = async |client: u64| {
        let mut total = Duration::ZERO;
        for turn in 0..10 {
            sleep(Duration::from_millis(random_u64() % 40)).await;
            let began = Instant::now();
            request(client * 10 + turn).await;
            total += began.elapsed();
        }
        total / 10
    };

    let total: Duration = join_all((0..16).map(client)).await.into_iter().sum();
    (total / 16).div_duration_f64(ROUND_TRIP)
}

#[tokio::test(start_paused = true)]
async fn a_write_takes_one_round_trip_on_the_leader_and_two_through_a_follower() {
    let (cluster, leader) = distant().await;

    for (node, expected) in [(leader, 1.0), (cluster.any_but(leader), 2.0)] {
        let write = async |number| {
            cluster.propose(node, &format!("desk-{node}={number}")).await;
        };
        let taken = round_trips(write).await;
        assert!((expected..expected + 0.1).contains(&taken), "{taken}");
    }
    cluster.converge().await;
}

#[tokio::test(start_paused = true)]
async fn a_read_takes_one_round_trip_on_the_leader_and_two_on_a_follower() {
    let (cluster, leader) = distant().await;

    for (node, expected) in [(leader, 1.0), (cluster.any_but(leader), 2.0)] {
        let read = async |_| {
            let barrier = cluster.nodes[&node].read_barrier(PATIENCE).await;
            barrier.expect("a quorum answers");
        };
        let taken = round_trips(read).await;
        assert!((expected..expected + 0.1).contains(&taken), "{taken}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_leader_that_is_cut_off_confirms_no_read_although_its_lease_lasts() {
    let (cluster, leader) = distant().await;

    cluster.cut(leader, true);
    let barrier = cluster.nodes[&leader].read_barrier(Duration::from_secs(2));
    assert!(barrier.await.is_err());
}

#[tokio::test(start_paused = true)]
async fn a_follower_that_does_not_answer_costs_the_leader_one_window() {
    const COMMAND_BYTES: usize = 512 << 10;

    let (cluster, leader) = distant().await;
    let silent = cluster.any_but(leader);
    cluster.cut(silent, true);

    // The register ignores a command that begins with a space.
    let command = Bytes::from(vec![b' '; COMMAND_BYTES]);
    let mut most_bytes = 0;
    for _ in 0..32 {
        let proposal = cluster.nodes[&leader].propose(command.clone(), PATIENCE, "test");
        proposal.await.expect("the other follower answers");
        most_bytes = most_bytes.max(cluster.network.bytes_in_flight.load(Ordering::SeqCst));
    }

    let limit = window::MAX_BYTES + cluster.tuning.max_append_bytes + COMMAND_BYTES;
    assert!((window::MAX_BYTES..limit).contains(&most_bytes), "{most_bytes}");

    cluster.cut(silent, false);
    cluster.converge().await;
}

#[tokio::test(start_paused = true)]
async fn a_follower_catches_up_over_a_link_that_is_too_narrow_for_a_whole_append() {
    let (mut cluster, leader) = settled(3, 1).await;
    let away = cluster.any_but(leader);
    cluster.kill(away).await;

    // Many small entries, and one that takes three timeouts by itself.
    for bytes in [8_000; 60].into_iter().chain([300_000]) {
        cluster.propose(leader, &" ".repeat(bytes)).await;
    }

    cluster.network.append_bytes_per_ms.store(100, Ordering::SeqCst);
    cluster.start(away).await;
    cluster.converge().await;
}
