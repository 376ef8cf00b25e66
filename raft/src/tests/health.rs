//! Health checks: wrong clocks, disks put back from copies, changed addresses and other clusters.

use std::assert_matches;
use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::time::sleep;

use super::harness::{Cluster, place};
use crate::ControlError;
use crate::health::{ProblemKind, Severity};
use crate::node::Tuning;
use crate::runtime::seed_this_thread;
use crate::types::{Address, NodeId};

const NOW_MS: u64 = 1_800_000_000_000;
const MINUTE_MS: i64 = 60_000;
const OFFSETS_MS: [i64; 6] = [
    MINUTE_MS,
    -MINUTE_MS,
    1_440 * MINUTE_MS,
    -1_440 * MINUTE_MS,
    525_600 * MINUTE_MS,
    -525_600 * MINUTE_MS,
];
/// Time enough for nodes to notice anything.
const A_WHILE: Duration = Duration::from_secs(3);

fn problem(cluster: &Cluster, id: NodeId, kind: ProblemKind) -> Option<(Severity, String)> {
    let mut problems = cluster.nodes[&id].problems().into_iter();
    let found = problems.find(|problem| problem.kind == kind);
    found.map(|problem| (problem.severity, problem.message))
}

fn ready(cluster: &Cluster) -> Vec<NodeId> {
    let ready = cluster.nodes.iter().filter(|(_, node)| node.is_ready());
    ready.map(|(id, _)| *id).collect()
}

async fn three(seed: u64) -> (Cluster, NodeId, [NodeId; 2]) {
    seed_this_thread(seed);
    let cluster = Cluster::new(3, Tuning::default()).await;
    cluster.clock.set(NOW_MS);
    sleep(Duration::from_secs(1)).await;
    let leader = cluster.leader().await;
    (cluster, leader, [leader % 3 + 1, (leader + 1) % 3 + 1])
}

/// The test's clocks stand still, and a reading of another's is carried forward for a moment.
async fn assert_time_is_right(cluster: &Cluster, through: NodeId, key: &str) {
    let decided = cluster.propose(through, &format!("{key}=x")).await;
    let node = &cluster.nodes[&through];
    node.wait_applied(decided.index, A_WHILE).await.expect("it follows");
    let off_ms = node.state().applied().now_ms.abs_diff(NOW_MS);
    assert!(off_ms <= 5_000, "the cluster's time is {off_ms} ms off");
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn a_leader_whose_clock_jumps_stamps_the_right_time_and_hands_over() {
    for (offset_ms, seed) in OFFSETS_MS.into_iter().zip(50..) {
        let (cluster, leader, [other, _]) = three(seed).await;
        cluster.offset_clock(leader, offset_ms);
        assert_time_is_right(&cluster, other, "at once").await;
        sleep(A_WHILE).await;
        assert_ne!(cluster.leader().await, leader);
        let (severity, _) = problem(&cluster, leader, ProblemKind::ClockSkew).expect("it knows");
        assert_eq!(severity, Severity::Refusing);
        assert_eq!(ready(&cluster).len(), 2);
        let refused = cluster.nodes[&other].transfer_leader(Some(leader)).await;
        assert_matches!(&refused, Err(ControlError::Refused(why)) if why.contains("the clock"));

        cluster.offset_clock(leader, 0);
        sleep(A_WHILE).await;
        assert_eq!(ready(&cluster), [1, 2, 3]);
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_that_starts_with_a_wrong_clock_leaves_leading_to_the_only_other() {
    for (offset_ms, seed) in OFFSETS_MS.into_iter().zip(60..) {
        let (mut cluster, leader, [wrong, right]) = three(seed).await;
        cluster.kill(wrong).await;
        cluster.kill(leader).await;
        cluster.offset_clock(wrong, offset_ms);
        let term = cluster.nodes[&right].status().term;
        cluster.start(wrong).await;
        assert_time_is_right(&cluster, right, "desk").await;
        sleep(A_WHILE).await;
        assert_eq!(cluster.leader().await, right);
        assert_eq!(cluster.nodes[&right].status().term, term + 1);
        assert_eq!(ready(&cluster), [right]);
    }
}

/// Asserts that a node whose clock is off by `offset_ms` would read by the right time.
fn assert_clock_is_corrected(cluster: &Cluster, id: NodeId, offset_ms: i64) {
    let corrected_ms = cluster.nodes[&id].corrected_ms(NOW_MS.saturating_add_signed(offset_ms));
    let off_ms = corrected_ms.abs_diff(NOW_MS);
    assert!(off_ms <= 5_000, "node {id} is {off_ms} ms off");
}

#[tokio::test(start_paused = true)]
async fn a_clock_that_jumps_during_a_read_is_corrected() {
    let (cluster, leader, [follower, _]) = three(68).await;
    for (id, offset_ms) in [leader, follower].into_iter().cycle().zip(OFFSETS_MS) {
        let node = &cluster.nodes[&id];
        node.read_barrier(A_WHILE).await.expect("it serves");
        assert_clock_is_corrected(&cluster, id, offset_ms);
    }
}

#[tokio::test(start_paused = true)]
async fn a_follower_that_starts_with_a_wrong_clock_and_reaches_only_its_leader_reads_by_the_right_time()
 {
    seed_this_thread(69);
    let mut cluster = Cluster::new(5, Tuning::default()).await;
    cluster.clock.set(NOW_MS);
    sleep(Duration::from_secs(1)).await;
    let leader = cluster.leader().await;
    let wrong = cluster.any_but(leader);
    for offset_ms in OFFSETS_MS {
        cluster.kill(wrong).await;
        cluster.offset_clock(wrong, offset_ms);
        cluster.cut(wrong, true);
        cluster.start(wrong).await;
        // Its questions for the others' clocks are lost, and time out only after the read has
        // reached the leader.
        sleep(Duration::from_millis(10)).await;
        cluster.cut_from(wrong, &[leader], false);
        let node = &cluster.nodes[&wrong];
        node.read_barrier(A_WHILE).await.expect("it serves");
        assert_clock_is_corrected(&cluster, wrong, offset_ms);
    }
}

#[tokio::test(start_paused = true)]
async fn a_wrong_clock_with_the_longest_log_does_not_stop_the_cluster() {
    let (mut cluster, leader, [wrong, right]) = three(70).await;
    cluster.offset_clock(wrong, OFFSETS_MS[4]);
    cluster.cut(right, true);
    cluster.propose(leader, "only-on-two=x").await;
    cluster.kill(leader).await;
    cluster.cut(right, false);
    assert_time_is_right(&cluster, right, "desk").await;
    assert!(cluster.value(right, "only-on-two").is_some());
    sleep(A_WHILE).await;
    assert_eq!(cluster.leader().await, right);
}

#[tokio::test(start_paused = true)]
async fn a_time_that_most_clocks_have_moved_is_named() {
    let (cluster, leader, _) = three(71).await;
    cluster.clock.set(NOW_MS + 3 * 86_400_000);
    sleep(A_WHILE).await;
    cluster.propose(leader, "desk=x").await;
    cluster.clock.set(NOW_MS);
    sleep(A_WHILE).await;
    let (_, message) = problem(&cluster, leader, ProblemKind::TimeAhead).expect("it knows");
    assert!(
        message.contains("3 days behind") && message.contains("correct the clock"),
        "{message}"
    );
    assert_eq!(ready(&cluster), [0; 0]);
}

#[tokio::test(start_paused = true)]
async fn distant_followers_restart_without_an_election() {
    seed_this_thread(72);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    cluster.network.distance_ms.store(53, Ordering::SeqCst);
    let leader = cluster.leader().await;
    let term = cluster.nodes[&leader].status().term;
    for id in (1..=3).filter(|id| *id != leader) {
        cluster.kill(id).await;
        sleep(A_WHILE).await;
        cluster.start(id).await;
        sleep(A_WHILE).await;
        assert_eq!(ready(&cluster), [1, 2, 3]);
    }
    assert!(cluster.nodes.values().all(|node| node.status().term == term));
}

#[tokio::test(start_paused = true)]
async fn follower_restored_from_a_copy_is_sent_its_lost_entries() {
    let (mut cluster, leader, [restored, other]) = three(73).await;
    let copy = cluster.disks[&restored].0.copy();
    for number in 0..40 {
        cluster.propose(leader, &format!("desk-{number}=x")).await;
    }
    let (_, digest) = cluster.converge().await;
    cluster.kill(restored).await;
    cluster.put_back(restored, copy);
    cluster.start(restored).await;
    cluster.kill(other).await;
    assert_eq!(cluster.converge().await.1, digest);
    cluster.propose(restored, "after=x").await;
    assert_eq!(cluster.leader().await, leader);
}

/// The third node's log ends before or after the others', in a lower, the same or a higher term.
#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn the_node_that_a_restored_majority_differs_from_stops_serving() {
    for (seed, elections, booked_again) in
        [(80, 0, 5), (90, 0, 60), (81, 1, 5), (91, 1, 60), (83, 3, 5)]
    {
        let (mut cluster, _, _) = three(seed).await;
        let copies = [1, 2].map(|id| (id, cluster.disks[&id].0.copy()));
        for _ in 0..elections {
            cluster.nodes[&1].transfer_leader(None).await.expect("all are up");
        }
        for number in 0..30 {
            cluster.propose(1, &format!("desk-{number}=first")).await;
        }
        cluster.converge().await;
        cluster.nodes[&3].snapshot().await.expect("its state is on its disk then");
        for id in 1..=3 {
            cluster.kill(id).await;
        }
        for (id, copy) in copies {
            cluster.put_back(id, copy);
            cluster.start(id).await;
        }
        for number in 0..booked_again {
            cluster.propose(1, &format!("desk-{number}=second")).await;
        }
        cluster.start(3).await;
        sleep(A_WHILE * 2).await;
        let case = format!("{elections} elections, {booked_again} bookings");
        assert_eq!(ready(&cluster), [1, 2], "{case}");
        let (severity, _) = problem(&cluster, 3, ProblemKind::Diverged).expect(&case);
        assert_eq!(severity, Severity::Refusing, "{case}");
        assert!(cluster.nodes[&3].read_barrier(A_WHILE).await.is_err(), "{case}");
        cluster.propose(2, "desk-0=third").await;
        assert_eq!(cluster.value(3, "desk-0").as_deref(), Some("=first"), "{case}");
        assert_eq!(cluster.nodes[&1].remove_node(3).await, Ok(()), "{case}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_leader_whose_state_alone_differs_is_replaced() {
    let (cluster, leader, [other, _]) = three(74).await;
    cluster.propose(leader, &format!("defect={leader}")).await;
    sleep(A_WHILE).await;
    assert_ne!(cluster.nodes[&other].status().leader, Some(leader));
    assert_eq!(ready(&cluster).len(), 2);
    let severity = |id| problem(&cluster, id, ProblemKind::Diverged).map(|found| found.0);
    assert_eq!(severity(leader), Some(Severity::Refusing));
    assert_eq!(severity(other), Some(Severity::Warning));
}

#[tokio::test(start_paused = true)]
async fn a_leader_that_cannot_commit_is_not_ready() {
    let (mut cluster, leader, [other, dead]) = three(75).await;
    cluster.kill(dead).await;
    cluster.network.large_frames_ms.store(60_000, Ordering::SeqCst);
    let large = vec![b' '; 100 << 10].into();
    assert!(cluster.nodes[&leader].propose(large, A_WHILE, "test").await.is_err());
    for id in [leader, other] {
        assert!(problem(&cluster, id, ProblemKind::WritesStalled).is_some(), "node {id}");
    }
    assert_eq!(ready(&cluster), [0; 0]);
    cluster.network.large_frames_ms.store(0, Ordering::SeqCst);
    sleep(A_WHILE).await;
    assert_eq!(ready(&cluster).len(), 2);
}

#[tokio::test(start_paused = true)]
async fn a_node_at_another_address_says_so_until_it_is_updated() {
    let (mut cluster, leader, [moved, _]) = three(76).await;
    cluster.kill(moved).await;
    let peer = "elsewhere".to_owned();
    let address = Address { peer: peer.clone(), ..place(moved) };
    cluster.configured.insert(moved, address);
    let update = async |cluster: &Cluster| {
        cluster.nodes[&leader].update_node(moved, Some(peer.clone()), None).await
    };
    assert_matches!(update(&cluster).await, Err(ControlError::Refused(_)), "nobody is there");
    let taken = cluster.nodes[&leader].update_node(moved, None, Some(place(leader).http));
    assert_eq!(
        taken.await,
        Err(ControlError::Refused(format!("that address belongs to node {leader}")))
    );
    cluster.start(moved).await;
    sleep(A_WHILE).await;
    assert_eq!(ready(&cluster).len(), 2, "even before it misses a write");
    cluster.propose(leader, "desk=x").await;
    sleep(A_WHILE).await;
    let (_, message) = problem(&cluster, moved, ProblemKind::AddressChanged).expect("it knows");
    for part in ["elsewhere", &place(moved).peer, "update-node"] {
        assert!(message.contains(part), "{message}");
    }
    assert_eq!(ready(&cluster).len(), 2);

    assert_eq!(update(&cluster).await, Ok(()));
    sleep(A_WHILE).await;
    assert_eq!(ready(&cluster), [1, 2, 3]);
    assert_eq!(cluster.nodes[&moved].problems(), []);
    assert_eq!(cluster.leader().await, leader);
}

#[tokio::test(start_paused = true)]
async fn leadership_is_not_handed_to_a_dead_node() {
    let (mut cluster, leader, [dead, other]) = three(78).await;
    cluster.kill(dead).await;
    let refused = cluster.nodes[&other].transfer_leader(Some(dead)).await;
    let expected = format!("node {dead} is down");
    assert_matches!(&refused, Err(ControlError::Refused(why)) if why.contains(&expected));
    assert_eq!(cluster.leader().await, leader);
}

#[tokio::test(start_paused = true)]
async fn a_full_disk_and_an_empty_one_are_named() {
    let (mut cluster, leader, [wiped, _]) = three(79).await;
    cluster.kill(wiped).await;
    cluster.disks.remove(&wiped);
    cluster.start(wiped).await;
    for is_full in [true, false] {
        cluster.disks[&leader].0.fail_snapshots(is_full);
        assert_eq!(cluster.nodes[&leader].snapshot().await.is_err(), is_full);
        sleep(Duration::from_secs(1)).await;
        assert_eq!(problem(&cluster, leader, ProblemKind::DiskFull).is_some(), is_full);
    }
    assert!(problem(&cluster, wiped, ProblemKind::DiskReplaced).is_some());
}
