//! Relatives with different secrets that both serve when they meet, and a stranger posing as one.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use parking_lot::Mutex;
use tokio::time::sleep;

use super::{A_WHILE, Site};
use crate::NodeId;
use crate::peer::announcement::{Announcement, AskingNode};
use crate::peer::transport::Receive;
use crate::peer::wire::ClusterKey;
use crate::tests::harness::{PROBES, address, place};
use crate::types::ClusterId;

/// Long enough for an election, or for two clusters to meet.
const MOMENT: Duration = Duration::from_secs(3);

impl Site {
    /// Replaces a member of the first cluster by a node at the address of machine `at`. Node `via`
    /// stays.
    async fn replace_member(&mut self, old: NodeId, new: NodeId, at: NodeId, via: NodeId) {
        self.stop(&[old]).await;
        sleep(MOMENT).await;
        let removed = self.cluster.nodes[&via].remove_node(old).await;
        removed.expect("the others have a majority");

        self.cluster.configured = BTreeMap::from([(new, place(at))]);
        self.cluster.start(new).await.check_health().await;
        let added = self.cluster.nodes[&via].add_node(new, place(at)).await;
        added.expect("it is empty");
        sleep(MOMENT).await;
    }

    /// Restores the backup on a new machine that is cut off, and lets it meet the others. Returns
    /// the nodes that serve then.
    async fn meet_a_restore(
        &mut self,
        id: NodeId,
        is_used: bool,
        time_to_agree: Duration,
    ) -> Vec<NodeId> {
        let others = self.ready();
        self.replace_machine(id);
        self.restore(id, false).await;
        self.cluster.cut(id, true);
        self.start(&[id]).await;
        if is_used {
            self.book(id).await;
        }
        sleep(MOMENT).await;
        assert_eq!(self.ready().len(), others.len() + 1, "both serve");

        self.cluster.cut(id, false);
        sleep(time_to_agree).await;
        self.settle().await
    }
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn one_serves_if_the_old_cluster_has_left_the_address_of_the_restore() {
    for (is_used, serving) in [(true, &[1][..]), (false, &[2, 4, 5])] {
        let mut site = Site::new(30, false).await;
        site.replace_member(1, 4, 4, 2).await;
        site.replace_member(3, 5, 5, 2).await;

        assert_eq!(site.meet_a_restore(1, is_used, MOMENT).await, serving);
    }
}

#[tokio::test(start_paused = true)]
async fn one_serves_if_the_backup_does_not_know_the_address_of_the_restore() {
    for is_used in [true, false] {
        let mut site = Site::new(31, false).await;
        site.replace_member(1, 4, 4, 2).await;
        site.stop(&[4]).await;
        sleep(MOMENT).await;

        assert_eq!(site.meet_a_restore(4, is_used, MOMENT).await, [2, 3]);
    }
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn one_serves_if_every_disk_was_replaced_since_the_backup() {
    for (is_used, serving) in [(true, &[1][..]), (false, &[4, 5, 6])] {
        let mut site = Site::of_build(PROBES, 32, false).await;
        site.replace_member(1, 4, 4, 2).await;
        site.replace_member(3, 5, 5, 2).await;
        site.replace_member(2, 6, 2, 4).await;

        assert_eq!(site.meet_a_restore(1, is_used, MOMENT).await, serving);
    }
}

/// Listens at a member's address, and answers each caller that it is the successor of that caller's
/// cluster.
#[derive(Default)]
struct Impostor {
    last_caller: Mutex<Option<AskingNode>>,
}

fn successor_of(theirs: &Announcement) -> Announcement {
    Announcement {
        cluster: ClusterId(u128::MAX),
        predecessors: vec![theirs.cluster],
        is_successor: true,
        insists: true,
        ..theirs.clone()
    }
}

impl Receive for Impostor {
    fn receive(&self, _frame: Bytes) -> BoxFuture<'_, Option<Bytes>> {
        Box::pin(async { None })
    }

    fn announce(&self, question: &[u8]) -> Option<Bytes> {
        let caller = AskingNode::read(question)?;
        let answer = serde_json::to_vec(&successor_of(&caller.announcement)).ok()?;
        *self.last_caller.lock() = Some(caller);
        Some(answer.into())
    }
}

#[tokio::test(start_paused = true)]
async fn a_stranger_at_a_members_address_learns_no_proof_from_the_calls() {
    let mut site = Site::of_build(PROBES, 33, false).await;
    site.stop(&[1]).await;
    let impostor = Arc::new(Impostor::default());
    let receivers = &site.cluster.network.receivers;
    receivers.lock().insert(address(1), impostor.clone());
    sleep(A_WHILE).await;

    let heard = impostor.last_caller.lock().clone().expect("it is called");
    let told_disk = heard.member_disk.expect("it has a member's address");
    let real_disk = site.cluster.disks[&1].1;
    for (disk, serving) in [(told_disk, &[2, 3][..]), (real_disk, &[])] {
        for id in [2, 3] {
            let caller = AskingNode {
                announcement: successor_of(&heard.announcement),
                to: address(id),
                member_disk: None,
                ..heard.clone()
            };
            let question = caller.seal(&ClusterKey::from_secret(&disk.0.to_le_bytes()));
            site.cluster.nodes[&id].receiver().announce(&question);
        }
        assert_eq!(site.settle().await, serving);
    }
}

#[tokio::test(start_paused = true)]
async fn a_stranger_fences_a_cluster_without_writes_only_while_it_runs() {
    let mut site = Site::new(34, false).await;
    site.stop(&[1, 2, 3]).await;
    site.restore(1, false).await;
    site.start(&[1]).await;
    assert_eq!(site.settle().await, [1]);

    let network = Arc::clone(&site.cluster.network);
    let impostor = Arc::new(Impostor::default());
    network.receivers.lock().insert(address(2), impostor);
    sleep(A_WHILE).await;
    network.receivers.lock().remove(&address(2));
    assert_eq!(site.settle().await, [1]);
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn a_restore_that_cannot_prove_itself_stops_beside_an_old_cluster_that_serves_on() {
    // The backup is from before format 10, and the old cluster answers at one or at two of its
    // addresses.
    for third_address in [5, 3] {
        let mut site = Site::new(35, false).await;
        site.replace_member(1, 4, 4, 2).await;
        site.replace_member(3, 5, third_address, 2).await;
        site.replace_member(2, 6, 2, 4).await;

        assert_eq!(site.meet_a_restore(1, true, 2 * MOMENT).await, [4, 5, 6]);
    }
}
