//! Write-behind: restarts, log compaction and snapshot installation with unflushed memtables.

use std::time::Duration;

use mesto_storage::StateOptions;

use super::harness::{Cluster, place, snapshots_every};
use crate::node::Tuning;
use crate::runtime::seed_this_thread;
use crate::types::NodeId;

const SOON: Duration = Duration::from_secs(2);

/// Memtables of a few commands, flushed a few entries at a time.
fn small_memtables() -> StateOptions {
    StateOptions { max_memtable_bytes: 2_000, step_entries: 2, ..StateOptions::default() }
}

fn persisted(cluster: &Cluster, id: NodeId) -> u64 {
    cluster.nodes[&id].state_stats().persisted_index
}

async fn restart_all(cluster: &mut Cluster) {
    for id in 1..=3 {
        cluster.start(id).await;
    }
    cluster.leader().await;
}

async fn has_all(cluster: &Cluster, count: u64, seed: u64) {
    // Seen only if something fails.
    eprintln!("looking for all that was acknowledged, seed {seed}");
    cluster.converge().await;
    for id in 1..=3 {
        cluster.nodes[&id].read_barrier(SOON).await.expect("a quorum is there");
        for number in 0..count {
            let value = cluster.value(id, &format!("desk-{number}"));
            assert_eq!(value.as_deref(), Some("=taken"), "seed {seed}, node {id}");
        }
    }
}

/// Nodes die while memtables are full, half flushed and empty; what they had not flushed is applied
/// again, and comes to the same digest.
#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn a_restart_in_the_middle_of_memtables_applies_the_rest_again() {
    let mut behind = 0;
    for seed in 200..212 {
        seed_this_thread(seed);
        let mut cluster =
            Cluster::with_state_options(3, Tuning::default(), small_memtables()).await;
        let mut count = 0;
        for round in 0..4 {
            for _ in 0..=(seed * 7 + round * 5) % 23 {
                let id = count % 3 + 1;
                cluster.propose(id, &format!("desk-{count}=taken")).await;
                count += 1;
            }
            let victim = (seed + round) % 3 + 1;
            let applied = cluster.nodes[&victim].status().applied;
            let flushed = persisted(&cluster, victim);
            assert!(flushed <= applied);
            cluster.kill(victim).await;
            let other = cluster.any_but(victim);
            cluster.propose(other, &format!("desk-{count}=taken")).await;
            count += 1;
            cluster.start(victim).await;
            // The node restarts from the state on its disk, and only the log can have advanced that
            // since.
            behind += u64::from(flushed < applied);
            assert!(persisted(&cluster, victim) >= flushed);
        }
        has_all(&cluster, count, seed).await;
    }
    assert!(behind > 20, "hardly ever was anything in memory only: {behind}");
}

/// A purge waits for the state on the disk, however much room its memtables have.
#[tokio::test(start_paused = true)]
async fn a_log_is_purged_only_as_far_as_the_state_was_persisted() {
    seed_this_thread(220);
    let mut cluster = Cluster::new(3, snapshots_every(40, 5)).await;
    for number in 0..200 {
        cluster.propose(number % 3 + 1, &format!("desk-{number}=taken")).await;
        for id in 1..=3 {
            let purged = cluster.nodes[&id].status().purged.unwrap_or(0);
            let persisted = persisted(&cluster, id);
            assert!(purged <= persisted, "purged {purged}, persisted {persisted}");
        }
    }
    for id in 1..=3 {
        let status = cluster.nodes[&id].status();
        assert!(status.purged > Some(100), "{:?}", status.purged);
        assert!(
            persisted(&cluster, id) < status.applied,
            "memtables never fill by themselves here"
        );
    }
    for id in 1..=3 {
        cluster.lose_power(id, 220 + id).await;
    }
    restart_all(&mut cluster).await;
    has_all(&cluster, 200, 220).await;
}

/// A node that comes back with memtables half flushed and is sent a snapshot has the snapshot's
/// state, also after it dies right behind it.
#[tokio::test(start_paused = true)]
async fn a_snapshot_takes_over_in_the_middle_of_memtables() {
    for seed in 230..236 {
        seed_this_thread(seed);
        let tuning = Tuning {
            // A snapshot transfer to a node that is cut off times out quickly.
            snapshot_timeout_ms: 1_000,
            ..snapshots_every(40, 5)
        };
        let mut cluster = Cluster::with_state_options(3, tuning, small_memtables()).await;
        let leader = cluster.leader().await;
        let away = cluster.any_but(leader);
        let mut count = 0;
        for _ in 0..10 + seed % 7 {
            cluster.propose(leader, &format!("desk-{count}=taken")).await;
            count += 1;
        }
        // Cut off, not killed: what it holds in memory is still above its disk when the snapshot
        // arrives.
        cluster.cut(away, true);
        for _ in 0..200 {
            cluster.propose(leader, &format!("desk-{count}=taken")).await;
            count += 1;
        }
        cluster.cut(away, false);
        has_all(&cluster, count, seed).await;
        let snapshot = cluster.nodes[&away].status().snapshot;
        assert!(snapshot > Some(100), "it was sent one: {snapshot:?}");
        assert!(persisted(&cluster, away) >= snapshot.unwrap_or(0));
        cluster.lose_power(away, seed).await;
        cluster.start(away).await;
        has_all(&cluster, count, seed).await;
    }
}

/// Power fails everywhere at once while memtables are flushed, again and again on the same disks.
#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn power_is_lost_everywhere_in_the_middle_of_memtables() {
    for seed in 240..252 {
        seed_this_thread(seed);
        let tuning = snapshots_every(30, 5);
        let mut cluster = Cluster::with_state_options(3, tuning, small_memtables()).await;
        let mut count = 0;
        for round in 0..3 {
            for _ in 0..=(seed * 5 + round * 11) % 40 {
                let id = count % 3 + 1;
                cluster.propose(id, &format!("desk-{count}=taken")).await;
                count += 1;
            }
            for id in 1..=3 {
                cluster.lose_power(id, seed * 100 + round * 10 + id).await;
            }
            restart_all(&mut cluster).await;
            has_all(&cluster, count, seed).await;
        }
    }
}

/// A node that is told to stop leaves nothing for the next start to apply again.
#[tokio::test(start_paused = true)]
async fn a_node_that_is_stopped_persists_what_it_applied() {
    seed_this_thread(260);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    for number in 0..20 {
        cluster.propose(number % 3 + 1, &format!("desk-{number}=taken")).await;
    }
    cluster.converge().await;
    let node = cluster.nodes.remove(&2).expect("it runs");
    let before = node.status();
    assert!(node.state_stats().persisted_index < before.applied);
    node.stop().await;
    assert_eq!(node.state_stats().persisted_index, before.applied);
    drop(node);
    cluster.start(2).await;
    has_all(&cluster, 20, 260).await;
}

/// The newcomer has the log long before its slow disk lets it apply all of it.
#[tokio::test(start_paused = true)]
async fn long_commands_are_applied_a_few_at_a_time_and_a_newcomer_votes_after_that() {
    seed_this_thread(230);
    let mut cluster = Cluster::with_state_options(3, Tuning::default(), small_memtables()).await;
    let long = "x".repeat(6_000);
    for number in 0..150 {
        cluster.propose(1, &format!("desk-{number}={long}")).await;
    }
    cluster.start(4).await;
    let added = cluster.nodes[&1].add_node(4, place(4)).await;
    added.expect("a fresh node is taken in");
    assert!(cluster.value(4, "desk-149").is_some());
    let stats = cluster.nodes[&4].state_stats();
    assert!(stats.flushed_memtables > 20, "{stats:?}");
}
