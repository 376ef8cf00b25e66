//! A restore that takes over at another address, and the cluster that it was restored from.

use std::time::Duration;

use tokio::time::sleep;

use super::{A_WHILE, Site};
use crate::{ClusterNotice, CopyReason, NodeId, Severity};

const OLD: [NodeId; 3] = [1, 2, 3];

impl Site {
    /// Restores on a new machine, which books and takes over.
    async fn take_over_at(&mut self, id: NodeId) {
        self.replace_machine(id);
        self.restore(id, false).await;
        self.start(&[id]).await;
        self.book(id).await;
        self.cluster.nodes[&id].take_over().await;

        self.now_ms += 1;
        self.cluster.clock.set(self.now_ms);
    }

    /// A site whose old nodes are down, and whose machine 7 has taken over.
    async fn taken_over() -> Self {
        let mut site = Self::new(1, false).await;
        site.stop(&OLD).await;
        site.take_over_at(7).await;
        site
    }

    /// Stops a node, and returns the notice that it has left.
    async fn abandon(&mut self, id: NodeId) -> ClusterNotice {
        let notice = self.cluster.nodes[&id].notice().expect("it has taken over");
        self.stop(&[id]).await;
        notice
    }

    fn show(&self, id: NodeId, notice: &ClusterNotice) {
        self.cluster.nodes[&id].set_notices(vec![notice.clone()], Duration::from_secs(5));
    }

    async fn ready_later(&self) -> Vec<NodeId> {
        sleep(A_WHILE).await;
        self.ready()
    }
}

#[tokio::test(start_paused = true)]
async fn a_cluster_that_was_down_gives_way_for_good() {
    let mut site = Site::taken_over().await;
    site.start(&OLD).await;
    assert_eq!(site.ready_later().await, [7]);
    assert_eq!(site.alarm(7), Some(Severity::Warning));

    site.stop(&[1, 2, 3, 7]).await;
    site.start(&OLD).await;
    assert!(site.ready_later().await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn a_cluster_that_was_down_gives_way_to_a_restore_that_nobody_has_used() {
    for order in [[&[7][..], &OLD], [&OLD, &[7]]] {
        let mut site = Site::new(1, false).await;
        site.stop(&OLD).await;
        site.replace_machine(7);
        site.restore(7, false).await;
        site.cluster.clock.set(site.now_ms + 1);

        for machines in order {
            site.start(machines).await;
            sleep(A_WHILE).await;
        }

        assert_eq!(site.ready(), [7], "{order:?}");
        assert_eq!(site.cluster.nodes[&7].copy_reason(), None);
    }
}

#[tokio::test(start_paused = true)]
async fn a_restore_beside_the_old_cluster_is_a_copy_until_the_operator_overrules_that() {
    let mut site = Site::new(1, false).await;
    let old = site.cluster.nodes[&1].status().cluster.expect("it has one");
    site.restore(7, false).await;
    site.stop(&OLD).await;
    site.start(&[7]).await;
    site.book(7).await;
    sleep(A_WHILE).await;

    let restored = &site.cluster.nodes[&7];
    restored.decide_old_restore(false).await;
    assert_eq!(restored.copy_reason(), Some(CopyReason::OldClusterRan));
    assert!(restored.notice().is_none());

    restored.unfence(old, false).await.expect("the old cluster is stopped");
    assert_eq!(restored.copy_reason(), None);
}

#[tokio::test(start_paused = true)]
async fn a_cluster_that_was_serving_only_raises_the_alarm_until_the_operator_decides() {
    let mut site = Site::new(1, false).await;
    site.take_over_at(7).await;
    assert_eq!(site.ready_later().await, [1, 2, 3, 7]);

    site.stop(&OLD).await;
    site.start(&OLD).await;
    assert_eq!(site.ready_later().await, [1, 2, 3, 7]);
    assert_eq!([1, 7].map(|id| site.alarm(id)), [Some(Severity::Warning); 2]);

    let old = site.cluster.nodes[&1].status().cluster.expect("it has one");
    site.cluster.nodes[&7].unfence(old, true).await.expect("it is a relative");
    assert_eq!(site.ready_later().await, [7]);
}

#[tokio::test(start_paused = true)]
async fn a_cluster_that_was_used_before_it_heard_of_the_takeover_serves_on() {
    let mut site = Site::taken_over().await;
    let notice = site.abandon(7).await;
    site.start(&OLD).await;
    site.book(1).await;

    site.show(1, &notice);
    assert_eq!(site.ready_later().await, OLD);
    assert_eq!(site.alarm(1), Some(Severity::Warning));
}

/// The old nodes serve, and machine 7 has taken over without reaching them.
async fn unreached_drill() -> Site {
    let mut site = Site::new(1, false).await;
    site.cluster.cut_from(7, &OLD, true);
    site.take_over_at(7).await;
    site
}

#[tokio::test(start_paused = true)]
async fn an_idle_cluster_that_hears_of_a_takeover_only_after_a_restart_serves_on() {
    let mut site = unreached_drill().await;
    let notice = site.abandon(7).await;
    site.cluster.clock.set(site.now_ms + 60_000);
    sleep(Duration::from_secs(2)).await;

    site.stop(&OLD).await;
    site.start(&OLD).await;
    site.show(1, &notice);
    assert_eq!(site.ready_later().await, OLD);
}

#[tokio::test(start_paused = true)]
async fn a_booking_after_the_takeover_counts_although_a_crash_leaves_it_only_in_the_log() {
    let mut site = unreached_drill().await;
    let notice = site.abandon(7).await;
    site.book(1).await;
    site.cluster.converge().await;

    site.stop(&OLD).await;
    site.start(&OLD).await;
    site.show(1, &notice);
    assert_eq!(site.ready_later().await, OLD);
}

/// A single server that has just woken, and the notice of a takeover during its suspension.
async fn woken_server() -> (Site, ClusterNotice) {
    let mut site = Site::new(1, false).await;
    site.cluster.nodes[&1].transfer_leader(Some(1)).await.expect("a voter");
    for id in [2, 3] {
        site.cluster.nodes[&1].remove_node(id).await.expect("a majority");
    }
    site.stop(&[2, 3]).await;
    site.cluster.cut_from(7, &OLD, true);
    site.now_ms += 2_000;
    site.take_over_at(7).await;
    let notice = site.abandon(7).await;

    // The server's clock jumps from before the takeover to after it.
    site.cluster.clock.set(site.now_ms - 1_000);
    sleep(A_WHILE).await;
    site.cluster.clock.set(site.now_ms + 30_000);
    (site, notice)
}

#[tokio::test(start_paused = true)]
async fn a_later_step_of_the_clock_does_not_hide_an_earlier_downtime() {
    let (site, notice) = woken_server().await;
    assert_eq!(site.ready_later().await, [1]);
    site.cluster.clock.set(site.now_ms + 40_000);
    assert_eq!(site.ready_later().await, [1]);

    site.show(1, &notice);
    assert!(site.ready_later().await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn a_suspended_server_gives_way_unless_it_books_as_soon_as_it_wakes() {
    for books in [false, true] {
        let (site, notice) = woken_server().await;
        if books {
            site.cluster.propose(1, "desk=woken").await;
        }

        site.show(1, &notice);
        assert_eq!(site.ready_later().await.contains(&1), books);
    }
}

#[tokio::test(start_paused = true)]
async fn a_decision_that_takes_a_serving_cluster_for_stopped_does_not_stop_it() {
    let mut site = unreached_drill().await;
    let old = site.cluster.nodes[&1].status().cluster.expect("it has one");
    site.cluster.nodes[&7].unfence(old, false).await.expect("it is not seen to serve");

    let notice = site.abandon(7).await;
    site.show(1, &notice);
    assert_eq!(site.ready_later().await, OLD);
    assert_eq!(site.alarm(1), Some(Severity::Warning));
}

#[tokio::test(start_paused = true)]
async fn one_member_that_was_down_does_not_stop_the_others() {
    let mut site = Site::new(1, false).await;
    site.stop(&[3]).await;
    site.take_over_at(7).await;
    sleep(A_WHILE).await;
    let notice = site.abandon(7).await;

    site.stop(&OLD).await;
    site.start(&[3]).await;
    site.show(3, &notice);
    sleep(A_WHILE).await;
    assert_eq!(site.alarm(3), Some(Severity::Refusing));

    site.start(&[1, 2]).await;
    assert_eq!(site.ready_later().await, OLD);
}

#[tokio::test(start_paused = true)]
async fn an_abandoned_restore_does_not_disturb_the_next() {
    let mut site = Site::taken_over().await;
    let notice = site.abandon(7).await;
    site.restore(8, false).await;
    site.start(&[8]).await;

    site.show(8, &notice);
    assert_eq!(site.ready_later().await, [8]);
    assert_eq!(site.alarm(8), None);
}

#[tokio::test(start_paused = true)]
async fn a_new_member_learns_and_keeps_the_takeover() {
    let mut site = Site::taken_over().await;
    site.secrets.insert(8, site.secrets[&7]);
    site.start(&[8]).await;
    site.cluster.nodes[&7].add_node(8, super::place(8)).await.expect("it is empty");
    sleep(A_WHILE).await;

    site.stop(&[7, 8]).await;
    site.start(&[8]).await;
    assert!(site.cluster.nodes[&8].has_taken_over());
}

#[test]
fn a_notice_and_the_record_of_takeovers_keep_their_bytes() {
    let stored = concat!(
        r#"{"announcement":{"cluster":2,"predecessors":[1],"standing":"serving","used_at_ms":5,"#,
        r#""written_at_ms":5,"nodes":1,"has_most_addresses":true,"gives_way":false,"insists":false,"#,
        r#""has_data":true,"is_drill":false,"is_successor":true,"took_over_at_ms":6},"at_ms":7}"#
    );
    let notice: ClusterNotice = serde_json::from_str(stored).expect("a notice");
    assert_eq!(serde_json::to_string(&notice).expect("plain data"), stored);

    for stored in [
        r#"{"at_ms":6,"served_beside":[3]}"#,
        r#"{"at_ms":null,"served_beside":[],"decision":"successor"}"#,
        r#"{"at_ms":null,"served_beside":[],"decision":"copy"}"#,
    ] {
        let record: crate::peer::announcement::Takeover =
            serde_json::from_str(stored).expect("a record");
        assert_eq!(serde_json::to_string(&record).expect("plain data"), stored);
    }
}

#[tokio::test(start_paused = true)]
async fn a_cluster_that_was_down_for_minutes_never_serves_before_its_successor_calls() {
    let mut site = Site::taken_over().await;
    site.cluster.clock.set(site.now_ms + 300_000);
    sleep(Duration::from_millis(2_300)).await;

    site.start(&OLD).await;
    assert_eq!(OLD.map(|id| site.alarm(id)), [Some(Severity::Refusing); 3]);
}
