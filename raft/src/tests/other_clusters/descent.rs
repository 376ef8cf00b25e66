//! Fencing by descent: successors, drills, the operator's decision, and unrelated clusters.

use std::time::Duration;

use tokio::time::sleep;

use super::{A_WHILE, Site};
use crate::Severity;
use crate::tests::harness::{address, place};

/// Machine 3 was restored and has booked. All machines are off.
async fn after_a_restore(is_new_machine: bool, is_copy: bool) -> Site {
    let mut site = Site::new(20, false).await;
    site.stop(&[1, 2, 3]).await;
    if is_new_machine {
        site.replace_machine(3);
    }

    site.restore(3, is_copy).await;
    site.start(&[3]).await;
    site.book(3).await;
    site.stop(&[3]).await;
    site
}

#[tokio::test(start_paused = true)]
async fn old_nodes_that_start_first_give_way_for_good() {
    for is_new_machine in [false, true] {
        let mut site = after_a_restore(is_new_machine, false).await;
        site.start(&[1, 2]).await;
        site.book(1).await;

        site.start(&[3]).await;
        assert_eq!(site.settle().await, [3]);
        for node in site.cluster.nodes.values() {
            let alarm = node.problem(Severity::Warning).expect("an alarm").message;
            assert!(alarm.contains("holds writes that the other lacks"), "{alarm}");
        }

        site.stop(&[1, 2, 3]).await;
        site.start(&[1, 2]).await;
        assert_eq!(site.settle().await, [0; 0]);
    }
}

#[tokio::test(start_paused = true)]
async fn after_a_partition_the_successor_that_has_booked_goes_on() {
    for is_new_machine in [false, true] {
        let mut site = after_a_restore(is_new_machine, false).await;
        site.cluster.cut_from(3, &[1, 2], true);
        site.start(&[1, 2, 3]).await;
        site.book(1).await;
        sleep(A_WHILE).await;
        assert_eq!(site.ready(), [1, 2, 3]);

        site.cluster.cut_from(3, &[1, 2], false);
        sleep(Duration::from_secs(2)).await;
        assert_eq!(site.settle().await, [3]);
    }
}

#[tokio::test(start_paused = true)]
async fn siblings_with_different_secrets_agree_on_the_one_in_use_after_a_partition() {
    // The ids of the clusters must not decide.
    for (used, unused) in [(1, 3), (3, 1)] {
        let mut site = Site::new(20, false).await;
        site.stop(&[1, 2, 3]).await;
        site.replace_machine(3);
        site.restore(1, false).await;
        site.restore(3, false).await;
        site.cluster.cut(3, true);
        site.start(&[1, 3]).await;
        site.book(used).await;
        sleep(A_WHILE).await;
        assert_eq!(site.ready(), [1, 3]);

        site.cluster.cut(3, false);
        sleep(Duration::from_secs(2)).await;
        assert_eq!(site.settle().await, [used]);
        assert_eq!(site.alarm(unused), Some(Severity::Refusing));
    }
}

#[tokio::test(start_paused = true)]
async fn members_that_do_not_see_the_winner_give_way_too() {
    let mut site = after_a_restore(false, false).await;
    site.start(&[3, 4, 5]).await;
    for id in [4, 5] {
        let added = site.cluster.nodes[&3].add_node(id, place(id)).await;
        added.expect("it is empty");
    }

    let links = [3, 4, 5].map(|from| [1, 2].map(|to| (from, address(to))));
    site.cluster.network.refused.lock().extend(links.concat());
    site.cluster.cut_from(3, &[1, 2], true);
    site.start(&[1, 2]).await;
    sleep(A_WHILE).await;
    assert_eq!(site.ready(), [1, 2, 3, 4, 5]);

    // Only the old nodes can call, and they know only node 3. They get no proof, and insist.
    site.cluster.cut_from(3, &[1, 2], false);
    sleep(A_WHILE).await;
    assert_eq!(site.settle().await, [1, 2]);
}

#[tokio::test(start_paused = true)]
async fn a_drill_that_has_booked_stays_below_its_original() {
    for (first, second) in [(&[3][..], &[1, 2][..]), (&[1, 2], &[3])] {
        let mut site = after_a_restore(true, true).await;
        site.start(first).await;
        assert_eq!(site.settle().await, first);

        site.start(second).await;
        assert_eq!(site.settle().await, [1, 2]);
    }
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn unfencing_holds_when_the_successor_returns() {
    for (first, second) in [(&[3][..], &[1, 2][..]), (&[1, 2], &[3])] {
        let mut site = after_a_restore(false, false).await;
        site.start(&[1, 2, 3]).await;
        assert_eq!(site.settle().await, [3]);
        let rival = site.cluster.nodes[&3].status().cluster.expect("it has one");
        site.stop(&[3]).await;
        site.settle().await;
        assert_eq!(site.cluster.nodes[&1].unfence(rival, false).await, Ok(()));
        assert_eq!(site.settle().await, [1, 2]);

        site.stop(&[1, 2]).await;
        site.start(first).await;
        site.book(first[0]).await;
        site.start(second).await;
        assert_eq!(site.settle().await, [1, 2]);

        site.stop(&[1, 2]).await;
        assert_eq!(site.settle().await, [0; 0]);
    }
}

#[tokio::test(start_paused = true)]
async fn an_unrelated_cluster_only_raises_the_alarm() {
    for is_new_machine in [false, true] {
        let mut site = Site::new(21, false).await;
        site.stop(&[1, 2, 3]).await;
        site.cluster.disks.remove(&3);
        if is_new_machine {
            site.replace_machine(3);
        }
        site.start(&[3]).await;
        site.bootstrap(3).await.expect("no cluster calls");
        site.book(3).await;

        site.start(&[1, 2]).await;
        sleep(A_WHILE).await;
        assert_eq!(site.ready(), [1, 2, 3]);
        assert_eq!(site.alarm(1), Some(Severity::Warning));

        site.cluster.cut(3, true);
        sleep(A_WHILE).await;
        assert_eq!(site.alarm(1), None);
    }
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn the_later_of_two_opposite_decisions_holds() {
    let mut site = after_a_restore(false, false).await;
    site.start(&[1, 2, 3]).await;
    assert_eq!(site.settle().await, [3]);

    for (kept, other) in [(&[1, 2][..], &[3][..]), (&[3], &[1, 2]), (&[1, 2], &[3])] {
        let rival = site.cluster.nodes[&other[0]].status().cluster.expect("it has one");
        site.stop(other).await;
        site.settle().await;
        assert_eq!(site.cluster.nodes[&kept[0]].unfence(rival, false).await, Ok(()));
        assert_eq!(site.settle().await, kept);

        // Both serve until they meet.
        site.cluster.cut_from(3, &[1, 2], true);
        site.start(other).await;
        sleep(A_WHILE).await;
        site.cluster.cut_from(3, &[1, 2], false);
        sleep(Duration::from_secs(2)).await;
        assert_eq!(site.settle().await, kept);
    }

    site.stop(&[1, 2]).await;
    assert_eq!(site.settle().await, [0; 0]);
}

#[tokio::test(start_paused = true)]
async fn a_timer_does_not_make_a_successor_of_a_restore_by_mistake() {
    let mut site = Site::new(22, false).await;
    site.stop(&[3]).await;
    site.cluster.cut_from(3, &[1, 2], true);
    site.restore(3, false).await;
    site.start(&[3]).await;
    site.book(1).await;
    // The register ignores such a command.
    site.cluster.propose(3, " ").await;

    site.cluster.cut_from(3, &[1, 2], false);
    sleep(Duration::from_secs(2)).await;
    assert_eq!(site.settle().await, [1, 2]);
}

#[tokio::test(start_paused = true)]
async fn single_restores_whose_backups_hide_their_common_ancestor_agree_on_one() {
    let mut site = Site::new(40, true).await;
    let first_backup = site.backup.clone();
    site.stop(&[1, 2, 3]).await;

    // A backup of format 6 names only its own cluster, which is itself a restore here.
    site.restore(1, false).await;
    site.start(&[1]).await;
    assert_eq!(site.settle().await, [1]);
    site.backup = super::backup(&site.cluster, 1).await;
    site.stop(&[1]).await;

    site.replace_machine(2);
    site.restore(2, false).await;
    site.backup = first_backup;
    site.restore(3, false).await;
    site.start(&[2, 3]).await;
    assert_eq!(site.settle().await.len(), 1);
}
