//! A faulty leader is replaced only by a majority that is better off without it.
//!
//! The simulator has the table of faults.

use std::assert_matches;
use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::failover::settled;
use super::harness::{Cluster, address};
use crate::types::NodeId;
use crate::{ControlError, MemberFault, ProblemKind};

fn refuse(cluster: &Cluster, callers: &[NodeId], to: NodeId) {
    let links = callers.iter().map(|caller| (*caller, address(to)));
    cluster.network.refused.lock().extend(links);
}

fn others(cluster: &Cluster, id: NodeId) -> Vec<NodeId> {
    let ids = cluster.nodes.keys().copied();
    ids.filter(|other| *other != id).collect()
}

fn term(cluster: &Cluster) -> u64 {
    let terms = cluster.nodes.values().map(|node| node.vitals().term);
    terms.max().expect("a node runs")
}

fn has_network_problem(cluster: &Cluster, id: NodeId) -> bool {
    let problems = cluster.nodes[&id].problems();
    problems.iter().any(|problem| problem.kind == ProblemKind::Network)
}

#[tokio::test(start_paused = true)]
async fn a_leader_of_five_stays_until_three_cannot_call_it() {
    let (cluster, leader) = settled(5, 1).await;
    let followers = others(&cluster, leader);
    let first_term = term(&cluster);

    refuse(&cluster, &followers[..2], leader);
    sleep(Duration::from_secs(4)).await;
    assert_eq!(term(&cluster), first_term);

    refuse(&cluster, &followers[..3], leader);
    let began = Instant::now();
    cluster.propose(followers[0], "desk=second").await;
    // Simulated time.
    assert!(began.elapsed() < Duration::from_secs(2));

    sleep(Duration::from_secs(4)).await;
    assert_eq!(term(&cluster), first_term + 1);
}

#[tokio::test(start_paused = true)]
async fn the_leader_stays_in_a_ring_and_every_node_reports_its_link() {
    let (cluster, leader) = settled(3, 2).await;
    let first_term = term(&cluster);

    for id in 1..=3 {
        refuse(&cluster, &[id], id % 3 + 1);
    }
    sleep(Duration::from_secs(10)).await;

    cluster.propose(leader, "desk=second").await;
    assert_eq!(term(&cluster), first_term);
    assert!((1..=3).all(|id| has_network_problem(&cluster, id)));
}

#[tokio::test(start_paused = true)]
async fn a_faulty_node_is_not_given_the_lead_until_it_has_recovered() {
    let (cluster, leader) = settled(3, 3).await;
    let faulty = cluster.any_but(leader);
    for other in others(&cluster, faulty) {
        refuse(&cluster, &[faulty], other);
    }
    sleep(Duration::from_secs(3)).await;

    let problems = cluster.nodes[&faulty].problems();
    assert!(problems.iter().map(|problem| problem.kind).eq([ProblemKind::Network]), "{problems:?}");

    let refused = cluster.nodes[&leader].transfer_leader(Some(faulty)).await;
    assert_matches!(refused, Err(ControlError::Refused(_)));
    cluster.nodes[&leader].step_down().await;
    let successor = cluster.leader().await;
    assert!(![leader, faulty].contains(&successor));

    cluster.network.refused.lock().clear();
    let handed = cluster.nodes[&successor].transfer_leader(Some(faulty)).await;
    assert_eq!(handed, Ok(()));
    sleep(Duration::from_secs(5)).await;
    assert_eq!(cluster.leader().await, faulty);
    assert!(!has_network_problem(&cluster, faulty));
}

#[tokio::test(start_paused = true)]
async fn a_node_with_a_slow_disk_leads_again_if_no_other_can() {
    let (mut cluster, leader) = settled(3, 4).await;
    let followers = others(&cluster, leader);
    let slow = followers[0];
    let behind = followers[1];

    cluster.kill(slow).await;
    cluster.tuning.simulated_sync_delay_ms = std::sync::Arc::new(120.into());
    cluster.start(slow).await;
    for round in 0..12 {
        cluster.propose(leader, &format!("desk={round}")).await;
        sleep(Duration::from_millis(300)).await;
    }
    let problems = cluster.nodes[&slow].problems();
    assert!(problems.iter().any(|problem| problem.kind == ProblemKind::DiskSlow));

    refuse(&cluster, &[leader], behind);
    cluster.propose(leader, "desk=only-on-two").await;
    cluster.kill(leader).await;
    cluster.propose(behind, "desk=last").await;
    assert_eq!(cluster.leader().await, slow);
}

#[tokio::test(start_paused = true)]
async fn leaders_do_not_take_turns_where_every_link_delays_large_messages() {
    let (cluster, _) = settled(3, 5).await;
    let first_term = term(&cluster);
    cluster.network.large_frames_ms.store(600, Ordering::SeqCst);

    for round in 0..15 {
        // The register ignores it, since a value of this size would not fit into the state.
        let command = " ".repeat(64 << 10);
        let node = &cluster.nodes[&(1 + round % 3)];
        // Most are not decided in this time, and keep the links busy.
        let proposal = node.propose(command.into(), Duration::from_secs(1), "test");
        let _ = proposal.await;
    }
    assert!(cluster.nodes.values().all(|node| node.vitals().running));
    assert!(term(&cluster) <= first_term + 1);
    assert!((1..=3).all(|id| has_network_problem(&cluster, id)));
}

#[tokio::test(start_paused = true)]
async fn a_node_that_restarts_behind_a_firewall_is_not_reported_as_stopped() {
    let (mut cluster, leader) = settled(3, 7).await;
    let follower = cluster.any_but(leader);
    let fault = |cluster: &Cluster| {
        let mut members = cluster.nodes[&leader].status().members.into_iter();
        members.find_map(|member| member.fault)
    };

    refuse(&cluster, &others(&cluster, follower), follower);
    cluster.nodes[&follower].announce_exit("a signal", false).await;
    cluster.kill(follower).await;
    assert_eq!(fault(&cluster), Some(MemberFault::Down("it has ended: a signal".to_owned())));

    cluster.start(follower).await;
    sleep(Duration::from_secs(4)).await;
    assert_matches!(fault(&cluster), Some(MemberFault::Problem(_)));
}

#[tokio::test(start_paused = true)]
async fn a_node_that_stops_and_returns_is_no_network_problem() {
    let (mut cluster, leader) = settled(3, 6).await;
    let follower = cluster.any_but(leader);

    cluster.kill(follower).await;
    for tick in 0..80 {
        if tick == 40 {
            cluster.start(follower).await;
        }
        sleep(Duration::from_millis(100)).await;

        let members = cluster.nodes[&leader].status().members;
        assert!(members.iter().all(|member| member.fault.is_none()), "{members:?}");
        assert!(!has_network_problem(&cluster, leader));
    }
}

#[tokio::test(start_paused = true)]
async fn slowness_that_follows_the_leader_costs_two_elections() {
    let (cluster, _) = settled(3, 8).await;
    let first_term = term(&cluster);

    for _ in 0..100 {
        let leader = cluster.leader().await;
        cluster.network.slow_node.store(leader, Ordering::SeqCst);
        sleep(Duration::from_millis(250)).await;
    }
    assert_eq!(term(&cluster), first_term + 2);

    // A failure is never tolerated.
    let leader = cluster.leader().await;
    refuse(&cluster, &others(&cluster, leader), leader);
    cluster.propose(cluster.any_but(leader), "desk=second").await;
}
