//! The hold: generations without an archive, checks after a break, and a lone voter's clock.

use std::time::Duration;

use bytes::Bytes;
use tokio::time::{Instant, sleep};

use super::harness::{Cluster, NEWEST, REGISTER, Register};
use super::read_only::assert_refused;
use super::restore::backup;
use super::site::{A_WHILE, Site};
use crate::generation::Generation;
use crate::log_store::put_meta;
use crate::runtime::random_u64;
use crate::{App as _, ClusterId, NodeId, ProposeError, Tuning, gate};

const DAY_MS: i64 = 86_400_000;

async fn try_to_book(cluster: &Cluster, id: NodeId) -> Result<(), ProposeError> {
    let command = Bytes::from(format!("desk={}", random_u64()));
    cluster.nodes[&id].propose(command, Duration::from_secs(5), "test").await.map(drop)
}

/// A cluster whose voters have all found its head in an archive.
async fn with_archive(size: u64) -> Cluster {
    let cluster = Cluster::new(size, Tuning::default()).await;
    cluster.leader().await;
    for node in cluster.nodes.values() {
        node.set_has_head(true).await;
    }
    cluster
}

#[tokio::test(start_paused = true)]
async fn of_restores_on_each_machine_only_the_last_sells() {
    for lists_all in [false, true] {
        let mut site = Site::new(1, lists_all).await;
        site.stop(&[1, 2, 3]).await;
        site.replace_machine(3);
        for id in [1, 3, 2] {
            site.restore(id, false).await;
        }
        site.start(&[1, 2, 3]).await;
        assert_eq!((site.settle().await, site.held()), (vec![2], vec![1, 3]));

        site.stop(&[1, 2, 3]).await;
        site.start(&[1, 3]).await;
        assert_eq!(site.settle().await, [0; 0]);
    }
}

#[tokio::test(start_paused = true)]
async fn old_nodes_hold_whether_they_start_before_or_after_their_restore() {
    for old_ones_start_first in [false, true] {
        let mut site = Site::new(2, false).await;
        site.stop(&[1, 2, 3]).await;
        site.replace_machine(1);
        site.restore(1, false).await;
        if old_ones_start_first {
            site.start(&[2, 3]).await;
            site.book(2).await;
            site.start(&[1]).await;
        } else {
            site.start(&[1]).await;
            site.start(&[2, 3]).await;
        }

        assert_eq!(try_to_book(&site.cluster, 2).await, Err(ProposeError::Held));
        assert_eq!((site.settle().await, site.held()), (vec![1], vec![2, 3]));
        site.cluster.nodes[&3].read_barrier(A_WHILE).await.expect("it serves reads");
    }
}

#[tokio::test(start_paused = true)]
async fn a_restore_elsewhere_tells_the_old_cluster_at_its_addresses() {
    let mut site = Site::new(3, false).await;
    site.stop(&[1, 2, 3]).await;
    site.restore(7, false).await;
    site.start(&[7]).await;

    // It is not a member's address, so only the restore can call.
    site.start(&[1, 2, 3]).await;
    sleep(Duration::from_secs(3)).await;

    assert_eq!((site.settle().await, site.held()), (vec![7], vec![1, 2, 3]));
}

#[tokio::test(start_paused = true)]
async fn a_confirmation_on_one_member_takes_the_place_back() {
    let mut site = Site::new(4, false).await;
    site.stop(&[1, 2, 3]).await;
    site.restore(1, false).await;
    site.start(&[1, 2, 3]).await;
    assert_eq!(site.settle().await, [1]);
    assert_refused(site.cluster.nodes[&1].confirm().await, "does not hold");

    site.stop(&[3]).await;
    site.cluster.nodes[&2].confirm().await.expect("it holds");
    site.start(&[3]).await;
    sleep(Duration::from_secs(2)).await;

    assert_eq!((site.settle().await, site.held()), (vec![2, 3], vec![1]));
}

#[tokio::test(start_paused = true)]
async fn a_restore_beside_a_running_cluster_holds_until_it_is_confirmed() {
    let mut site = Site::new(5, false).await;
    site.restore(7, false).await;
    site.start(&[7]).await;
    assert_eq!((site.settle().await, site.held()), (vec![1, 2, 3], vec![7]));

    site.cluster.nodes[&7].confirm().await.expect("it holds");
    sleep(Duration::from_secs(3)).await;

    assert_eq!((site.settle().await, site.held()), (vec![7], vec![1, 2, 3]));
}

#[tokio::test(start_paused = true)]
async fn a_generation_without_the_familys_seal_holds_nobody() {
    let site = Site::new(6, false).await;
    let seal = blake3::hash(b"a guess").to_string();
    let question = format!(
        r#"{{"announcement":{{"cluster":9,"standing":"serving","generation":99,"seal":"{seal}"}}}}"#
    );

    site.cluster.nodes[&1].receiver().announce(question.as_bytes()).expect("it answers anybody");

    assert_eq!(site.settle().await, [1, 2, 3]);
}

#[tokio::test(start_paused = true)]
async fn after_a_crash_of_all_voters_nothing_is_written_until_the_archive_is_checked() {
    for size in [1, 3] {
        let mut cluster = with_archive(size).await;
        for id in 1..=size {
            cluster.lose_power(id, id).await;
        }
        cluster.clock.set(1_000_000);
        for id in 1..=size {
            cluster.start(id).await;
        }
        cluster.leader().await;
        assert_eq!(try_to_book(&cluster, 1).await, Err(ProposeError::NoLeader));
        cluster.nodes[&1].fail_check("it does not answer".to_owned());
        assert_eq!(try_to_book(&cluster, 1).await, Err(ProposeError::Held));

        cluster.nodes[&size].pass_check(Instant::now());
        sleep(Duration::from_secs(1)).await;
        assert_eq!(try_to_book(&cluster, 1).await, Ok(()));
    }
}

#[tokio::test(start_paused = true)]
async fn three_nodes_that_lose_one_at_a_time_never_hold() {
    let mut cluster = with_archive(3).await;

    for id in 1..=3 {
        cluster.lose_power(id, id).await;
        assert_eq!(try_to_book(&cluster, cluster.any_but(id)).await, Ok(()));
        cluster.start(id).await.check_health().await;
        assert!(!cluster.nodes[&id].is_check_due());
    }
}

#[tokio::test(start_paused = true)]
async fn a_check_that_began_before_a_freeze_does_not_count() {
    let cluster = with_archive(1).await;
    let began = Instant::now();
    sleep(Duration::from_millis(1)).await;

    // Only the wall clock shows that a machine was suspended.
    cluster.offset_clock(1, 60_000);
    cluster.nodes[&1].pass_check(began);

    assert_eq!(try_to_book(&cluster, 1).await, Err(ProposeError::NoLeader));
}

#[tokio::test(start_paused = true)]
async fn a_lone_voter_holds_while_its_clock_is_far_ahead() {
    let mut cluster = Cluster::new(1, Tuning::default()).await;
    cluster.clock.set(1_000_000);
    cluster.propose(1, "desk=taken").await;
    sleep(A_WHILE).await;

    for restarts in [false, true] {
        cluster.offset_clock(1, 365 * DAY_MS);
        if restarts {
            cluster.kill(1).await;
            cluster.start(1).await;
        }
        assert_eq!(try_to_book(&cluster, 1).await, Err(ProposeError::Held));

        cluster.offset_clock(1, 0);
        sleep(Duration::from_millis(200)).await;
        assert_eq!(try_to_book(&cluster, 1).await, Ok(()));
        assert_eq!(cluster.nodes[&1].state().applied().now_ms, 1_000_000);
    }

    cluster.offset_clock(1, 2 * DAY_MS);
    assert_eq!(try_to_book(&cluster, 1).await, Err(ProposeError::Held));
    cluster.nodes[&1].confirm().await.expect("it holds");
    assert_eq!(try_to_book(&cluster, 1).await, Ok(()));
}

#[tokio::test(start_paused = true)]
async fn a_cluster_that_an_earlier_release_has_fenced_holds_unless_it_was_unfenced() {
    const SUCCESSOR: u64 = 1 << 62;
    for (overruled, is_held) in
        [(vec![], true), (vec![(ClusterId(9), false, SUCCESSOR + 5)], false)]
    {
        let mut cluster = Cluster::new(1, Tuning::default()).await;
        let log = cluster.nodes[&1].log();
        put_meta(&log, "superseded", &(ClusterId(9), SUCCESSOR)).await.expect("a sound disk");
        put_meta(&log, "overruled", &overruled).await.expect("a sound disk");
        drop(log);

        cluster.kill(1).await;

        assert_eq!(cluster.start(1).await.is_held(), is_held);
    }
}

/// Restores of restores, siblings of different backups, bootstraps on wiped and new machines, and
/// restarts, in random orders.
#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn no_order_of_slips_lets_two_clusters_serve() {
    make_slips(NEWEST).await;
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn no_order_of_slips_lets_two_clusters_of_the_first_format_serve() {
    make_slips(REGISTER).await;
}

async fn make_slips(build: Register) {
    let keeps_family = gate::KEEPS_FIRST_DISK.is_enabled(*build.formats().end());
    for seed in 0..4 {
        eprintln!("seed {seed}");
        let mut site = Site::of_build(build, 100 + seed, seed % 3 == 0).await;
        let first_backup = site.backup.clone();
        // Two clusters on new machines would know nothing of each other.
        let new_machine_at = random_u64() % 25;
        let mut stranger = None;
        for step in 0..25 {
            let id = 1 + random_u64() % 3;
            let is_new_machine = step == new_machine_at;
            let slip = if is_new_machine { 2 } else { random_u64() % 6 };
            site.stop(&[id]).await;

            // In an old format, the backup of a restored cluster does not tell its family.
            if !keeps_family {
                site.backup.clone_from(&first_backup);
            }
            match slip {
                0 | 1 => site.restore(id, false).await,
                2 if is_new_machine => site.replace_machine(*stranger.insert(id)),
                2 => drop(site.cluster.disks.remove(&id)),
                _ => {}
            }
            if slip != 3 {
                site.start(&[id]).await;
            }
            if slip == 2 && !site.lists_all {
                // It is refused unless the other machines are down or empty.
                let _ = site.bootstrap(id).await;
            }
            site.watch(Duration::from_millis(random_u64() % 4_000)).await;
            if let [serving, ..] = site.ready()[..]
                && slip == 4
                && stranger != Some(serving)
            {
                site.backup = backup(&site.cluster, serving).await;
            }
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_that_is_killed_just_after_it_heard_of_its_successor_still_holds() {
    let mut cluster = Cluster::new(1, Tuning::default()).await;
    cluster.leader().await;

    cluster.nodes[&1].hear_of(Generation { number: 1, cluster: "successor".to_owned() });
    sleep(Duration::from_millis(5)).await;
    cluster.kill(1).await;
    cluster.start(1).await;

    assert!(cluster.nodes[&1].is_replaced());
}
