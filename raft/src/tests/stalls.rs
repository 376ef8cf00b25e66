//! Timeouts grow while all machines stall, and shrink again.
//!
//! The simulator has the rows in which they stall at different times.

use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::time::{Instant, advance, sleep};

use super::failover::{is_unseated_by, settled, settled_with};
use super::harness::Cluster;
use crate::Tuning;
use crate::peer::announcement::{Announcement, Standing};

/// Stops all nodes at once, `count` times.
async fn stall(count: u32, ms: u64) {
    for _ in 0..count {
        advance(Duration::from_millis(ms)).await;
        sleep(Duration::from_secs(1)).await;
    }
}

async fn time_to_write(cluster: &Cluster, through: u64) -> Duration {
    let began = Instant::now();
    cluster.propose(through, "desk=second").await;
    began.elapsed()
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn repeated_stalls_raise_the_timeouts_for_a_few_minutes() {
    let (cluster, leader) = settled(3, 1).await;
    stall(2, 450).await;
    assert!(!is_unseated_by(&cluster, leader, 700).await);

    sleep(Duration::from_secs(150)).await;
    assert!(is_unseated_by(&cluster, leader, 350).await);
}

#[tokio::test(start_paused = true)]
async fn one_pause_or_a_sleeping_laptop_costs_no_election_and_raises_no_timeout() {
    for (count, ms) in [(1, 2_000), (3, 60_000)] {
        let (cluster, leader) = settled(3, 2).await;
        let term = cluster.nodes[&leader].vitals().term;
        stall(count, ms).await;

        assert_eq!(cluster.nodes[&leader].vitals().term, term);
        assert!(is_unseated_by(&cluster, leader, 500).await);
    }
}

#[tokio::test(start_paused = true)]
async fn a_dead_leader_is_replaced_as_fast_with_raised_timeouts() {
    for restarts in [false, true] {
        let (mut cluster, leader) = settled(3, 3).await;
        stall(2, 1_500).await;

        cluster.kill(leader).await;
        if restarts {
            cluster.start(leader).await;
        }
        let took = time_to_write(&cluster, cluster.any_but(leader)).await;
        assert!(took < Duration::from_millis(200), "restarts: {restarts}, {took:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_silent_leader_is_still_replaced_with_raised_timeouts() {
    let (cluster, leader) = settled(3, 4).await;
    // This gap between heartbeats must not be multiplied later.
    assert!(!is_unseated_by(&cluster, leader, 140).await);
    stall(2, 450).await;

    cluster.cut(leader, true);
    let took = time_to_write(&cluster, cluster.any_but(leader)).await;
    assert!(took < Duration::from_millis(1_500), "{took:?}");
}

#[tokio::test(start_paused = true)]
async fn reads_follow_the_configured_election_timeouts() {
    let tuning = Tuning {
        election_min_ms: 1_000,
        election_max_ms: 2_000,
        quorum_loss_probe_ms: 4_000,
        ..Tuning::default()
    };
    let (cluster, leader) = settled_with(3, 5, tuning).await;
    cluster.network.distance_ms.store(300, Ordering::SeqCst);
    sleep(Duration::from_secs(10)).await;

    let follower = &cluster.nodes[&cluster.any_but(leader)];
    follower.read_barrier(Duration::from_secs(3)).await.expect("the read is confirmed");
}

#[tokio::test(start_paused = true)]
async fn a_minority_with_raised_timeouts_stops_claiming_to_serve_as_soon_as_any_other() {
    let (mut cluster, _) = settled(3, 6).await;
    cluster.nodes[&1].check_health().await;
    stall(2, 1_500).await;
    let standing = |cluster: &Cluster| {
        let answer = cluster.nodes[&1].receiver().announce(&[]).expect("it runs");
        serde_json::from_slice::<Announcement>(&answer).expect("an announcement").standing
    };
    assert_eq!(standing(&cluster), Standing::Serving);

    cluster.kill(2).await;
    cluster.kill(3).await;
    sleep(Duration::from_millis(4_500)).await;
    assert_eq!(standing(&cluster), Standing::Waiting);
}
