//! Wiped machines, drills and strangers at the addresses of a cluster.

use std::time::Duration;

use tokio::time::sleep;

use super::harness::place;
use super::read_only::assert_refused;
use super::site::{A_WHILE, RESTORED_AT_MS, Site};
use crate::{ProblemKind, Severity};

#[tokio::test(start_paused = true)]
async fn a_wiped_member_bootstraps_nothing_beside_its_cluster() {
    for is_new_machine in [false, true] {
        let mut site = Site::new(6, false).await;
        site.stop(&[1]).await;
        site.cluster.disks.remove(&1);
        if is_new_machine {
            site.replace_machine(1);
        }
        site.start(&[1]).await;
        assert_refused(site.bootstrap(1).await, "mesto rejoin");
        assert_eq!(site.settle().await, [2, 3]);
        assert!(site.severity(1, ProblemKind::DiskReplaced).is_some());
        site.stop(&[2, 3]).await;
        sleep(A_WHILE).await;
        site.bootstrap(1).await.expect("the cluster is gone");
        site.start(&[2, 3]).await;
        assert_ne!(site.settle().await, [0; 0]);
    }
}

#[tokio::test(start_paused = true)]
async fn a_copy_elsewhere_serves_and_its_new_members_learn_what_it_is() {
    let mut site = Site::new(8, false).await;
    let ancestor = site.cluster.nodes[&1].status().cluster;
    assert_eq!(site.cluster.nodes[&1].ancestor(), None);
    // The second drill finds the list that the first has left.
    for _ in 0..2 {
        site.stop(&[7]).await;
        site.restore(7, true).await;
        site.start(&[7]).await;
    }
    site.start(&[8]).await;
    let added = site.cluster.nodes[&7].add_node(8, place(8)).await;
    added.expect("it is empty");
    sleep(A_WHILE).await;
    assert_eq!(site.ready(), [1, 2, 3, 7, 8]);
    assert!(site.cluster.nodes.values().all(|node| node.problems().is_empty()));

    site.stop(&[1, 2, 3, 7, 8]).await;
    site.start(&[8]).await;
    let known = site.cluster.nodes[&8].ancestor().expect("it was stored");
    assert_eq!((Some(known.cluster), known.restored_at_ms), (ancestor, RESTORED_AT_MS));
    assert!(known.is_copy && known.index > 0);
}

#[tokio::test(start_paused = true)]
async fn old_addresses_are_reserved_until_a_restored_cluster_has_its_size_again() {
    let mut site = Site::new(9, false).await;
    site.stop(&[1, 2, 3]).await;
    site.restore(1, false).await;
    site.replace_machine(2);
    site.start(&[1, 2, 4, 5]).await;
    assert_refused(site.bootstrap(2).await, "mesto rejoin");
    for id in [4, 5] {
        let added = site.cluster.nodes[&1].add_node(id, place(id)).await;
        added.expect("it is empty");
    }
    sleep(A_WHILE).await;
    site.bootstrap(2).await.expect("it is nobody's member");
    sleep(A_WHILE).await;
    assert_eq!((site.ready(), site.alarm(1)), (vec![1, 2, 4, 5], None));
}

#[tokio::test(start_paused = true)]
async fn node_reinitialised_during_a_partition_stops_after_it() {
    for is_restored in [false, true] {
        let mut site = Site::new(11, false).await;
        site.stop(&[1]).await;
        let mut others = vec![2, 3];
        if is_restored {
            site.stop(&others).await;
            site.restore(2, false).await;
            others.pop();
            site.start(&others).await;
        }
        site.cluster.cut_from(1, &others, true);
        site.begin_anew(1).await;
        sleep(A_WHILE).await;
        assert_eq!(site.ready()[..2], [1, 2], "silence blocks nobody");
        site.cluster.cut_from(1, &others, false);
        sleep(Duration::from_secs(2)).await;
        assert_eq!(site.settle().await, others);
        assert_eq!(site.alarm(1), Some(Severity::Refusing));
        assert_eq!(site.alarm(2), Some(Severity::Warning));
    }
}

#[tokio::test(start_paused = true)]
async fn an_empty_stranger_gives_way_to_the_cluster_that_has_data() {
    let mut site = Site::new(12, false).await;
    site.stop(&[1, 2, 3]).await;
    site.begin_anew(1).await;
    assert_eq!(site.settle().await, [1]);
    site.start(&[2, 3]).await;
    assert_eq!(site.settle().await, [2, 3]);
    assert_eq!(site.alarm(1), Some(Severity::Refusing));
}

#[tokio::test(start_paused = true)]
async fn a_caller_without_the_secret_stops_no_node_that_has_data() {
    let mut site = Site::new(13, false).await;
    site.stop(&[1]).await;
    site.cluster.cut_from(1, &[2, 3], true);
    site.begin_anew(1).await;
    site.cluster.propose(1, "desk=strange").await;
    site.cluster.cut_from(1, &[2, 3], false);
    for _ in 0..2 {
        sleep(A_WHILE).await;
        assert_eq!(site.ready(), [1, 2, 3]);
        assert_eq!(site.alarm(2), Some(Severity::Warning));
        site.stop(&[1]).await;
        site.start(&[1]).await;
    }
}

#[tokio::test(start_paused = true)]
async fn old_disks_of_removed_members_form_no_second_majority() {
    let mut site = Site::new(10, false).await;
    site.stop(&[1, 2]).await;
    let copies = [1, 2].map(|id| site.cluster.disks[&id].0.copy());
    site.start(&[1, 2, 4, 5]).await;
    for (new, old) in [(4, 1), (5, 2)] {
        site.cluster.leader().await;
        let added = site.cluster.nodes[&3].add_node(new, place(new)).await;
        added.expect("it is empty");
        site.stop(&[old]).await;
        sleep(A_WHILE).await;
        let removed = site.cluster.nodes[&3].remove_node(old).await;
        removed.expect("the others have a majority");
    }
    for (id, copy) in (1..).zip(copies) {
        site.cluster.put_back(id, copy);
    }
    site.start(&[1, 2]).await;
    assert_eq!(site.settle().await, [3, 4, 5]);
}

#[tokio::test(start_paused = true)]
async fn a_drill_at_a_members_address_gives_way_to_its_original() {
    let mut site = Site::new(14, false).await;
    site.stop(&[1]).await;
    site.restore(1, true).await;
    site.start(&[1]).await;

    sleep(A_WHILE).await;

    assert_eq!((site.ready(), site.alarm(1)), (vec![2, 3], Some(Severity::Refusing)));
}

#[tokio::test(start_paused = true)]
async fn a_newcomer_does_not_report_the_cluster_that_it_has_just_joined() {
    // While it is empty, it hears of the cluster at the configured addresses. It joins at each
    // moment between two rounds of questions.
    for joins_after_ms in (1_000..2_000).step_by(100) {
        let mut site = Site::new(15, true).await;
        site.cluster.configured = (1..=4).map(|id| (id, place(id))).collect();
        site.cluster.start(4).await;
        sleep(Duration::from_millis(joins_after_ms)).await;

        let added = site.cluster.nodes[&1].add_node(4, place(4));
        let watched = async {
            for _ in 0..200 {
                assert_eq!(site.alarm(4), None, "after {joins_after_ms} ms");
                sleep(Duration::from_millis(10)).await;
            }
        };
        tokio::join!(added, watched).0.expect("it is empty");
    }
}
