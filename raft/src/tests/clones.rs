//! Copies of a member's machine at other addresses, and members that really move.

use std::collections::BTreeMap;
use std::time::Duration;

use tokio::time::sleep;

use super::harness::{CALLS_BACK, Cluster, address, place};
use super::read_only::assert_refused;
use crate::runtime::seed_this_thread;
use crate::{NodeId, ProblemKind, Severity, Tuning};

const A_WHILE: Duration = Duration::from_secs(6);

async fn cluster_of(size: u64) -> Cluster {
    seed_this_thread(size);
    let mut cluster = Cluster::empty(Tuning::default());
    cluster.app = CALLS_BACK;
    for id in 1..=size {
        cluster.start(id).await;
    }
    let members = (1..=size).map(|id| (id, place(id))).collect();
    let bootstrapped = cluster.nodes[&1].initialize(members).await;
    bootstrapped.expect("a first bootstrap");
    cluster.propose(1, "desk=first").await;
    cluster.converge().await;
    cluster
}

impl Cluster {
    /// Starts a copy, with its own addresses in its configuration or with the original's.
    async fn start_copy(&mut self, machine: NodeId, is_edited: bool) {
        let id = self.copies[&machine];
        let addresses = place(if is_edited { machine } else { id });
        self.configured = BTreeMap::from([(id, addresses)]);
        self.start(machine).await;
        self.configured.clear();
    }

    fn cloned(&self, machine: NodeId) -> Option<Severity> {
        let mut problems = self.nodes[&machine].problems().into_iter();
        let found = problems.find(|it| it.kind == ProblemKind::Cloned);
        found.map(|problem| problem.severity)
    }

    /// Stops node `id`, and starts its disk on another machine.
    async fn move_node(&mut self, id: NodeId) -> NodeId {
        self.kill(id).await;
        let machine = self.copy_machine(id);
        self.start_copy(machine, true).await;
        machine
    }

    async fn record_move(
        &self,
        through: NodeId,
        machine: NodeId,
    ) -> Result<(), crate::ControlError> {
        let id = self.copies[&machine];
        let new = place(machine);
        let node = &self.nodes[&through];
        node.update_node(id, Some(new.peer), Some(new.http)).await
    }
}

#[tokio::test(start_paused = true)]
async fn a_stale_copy_and_a_stale_voter_are_no_majority() {
    for is_edited in [false, true] {
        let mut cluster = cluster_of(3).await;
        cluster.kill(2).await;
        let copy = cluster.copy_machine(3);
        cluster.propose(1, "desk=later").await;
        cluster.kill(1).await;
        cluster.start_copy(copy, is_edited).await;
        cluster.cut(3, true);
        cluster.start(2).await;
        sleep(A_WHILE).await;
        for machine in [2, copy] {
            assert_ne!(cluster.nodes[&machine].status().state, "leader");
        }
        cluster.start(1).await;
        cluster.cut(3, false);
        sleep(A_WHILE).await;
        assert_eq!(cluster.cloned(copy), Some(Severity::Refusing));
        assert_eq!(cluster.cloned(1), Some(Severity::Warning));
        cluster.kill(copy).await;
        cluster.converge().await;
        assert_eq!(cluster.value(2, "desk").as_deref(), Some("=later"));
        sleep(A_WHILE).await;
        assert!(cluster.nodes.values().all(|it| it.problems().is_empty()));
    }
}

#[tokio::test(start_paused = true)]
async fn a_copy_neither_writes_nor_replaces_its_running_original() {
    let mut cluster = cluster_of(3).await;
    let copy = cluster.copy_machine(2);
    cluster.start_copy(copy, true).await;
    let written = cluster.nodes[&copy].propose("desk=trial".into(), A_WHILE, "test");
    assert!(written.await.is_err());
    for through in [1, copy] {
        assert_refused(cluster.record_move(through, copy).await, "is a copy");
    }
    assert_eq!(cluster.value(1, "desk").as_deref(), Some("=first"));
}

#[tokio::test(start_paused = true)]
async fn the_old_machine_is_a_copy_once_the_node_has_moved() {
    let mut cluster = cluster_of(3).await;
    let machine = cluster.move_node(3).await;
    assert_eq!(cluster.record_move(1, machine).await, Ok(()));
    cluster.start(3).await;
    sleep(A_WHILE).await;
    assert_eq!(cluster.cloned(3), Some(Severity::Refusing));
    assert!(cluster.nodes[&machine].is_ready());
}

#[tokio::test(start_paused = true)]
async fn a_node_that_the_majority_needs_moves_while_another_is_down() {
    for (asks_moved_node, leader) in [(false, 1), (true, 1), (false, 2), (true, 2), (true, 3)] {
        let mut cluster = cluster_of(3).await;
        let transferred = cluster.nodes[&1].transfer_leader(Some(leader)).await;
        transferred.expect("all are up");
        cluster.kill(1).await;
        let machine = cluster.move_node(3).await;
        sleep(A_WHILE).await;
        let through = if asks_moved_node { machine } else { 2 };
        assert_eq!(cluster.record_move(through, machine).await, Ok(()));
        cluster.propose(machine, "desk=moved").await;

        // Node 1 knows only the old address, and must still hear node 3 after a restart.
        cluster.kill(2).await;
        cluster.kill(machine).await;
        cluster.start_copy(machine, true).await;
        cluster.start(1).await;
        cluster.propose(machine, "desk=again").await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_leader_that_nobody_can_call_any_more_stays() {
    let cluster = cluster_of(3).await;
    let leader = cluster.leader().await;
    let links = (1..=3).map(|id| (id, address(leader)));
    cluster.network.refused.lock().extend(links);
    sleep(A_WHILE).await;
    cluster.propose(leader, "desk=later").await;
    assert_eq!((cluster.leader().await, cluster.cloned(leader)), (leader, None));
}

#[tokio::test(start_paused = true)]
async fn the_copy_of_a_single_node_does_not_serve_while_that_answers() {
    let mut cluster = cluster_of(1).await;
    let copy = cluster.copy_machine(1);
    cluster.start_copy(copy, true).await;
    sleep(A_WHILE).await;
    assert!(cluster.nodes[&1].is_ready());
    assert_eq!(
        [1, copy].map(|id| cluster.cloned(id)),
        [Some(Severity::Warning), Some(Severity::Refusing)]
    );
    assert_refused(cluster.record_move(copy, copy).await, "is a copy");
    cluster.kill(1).await;
    sleep(A_WHILE).await;
    assert_eq!(cluster.record_move(copy, copy).await, Ok(()));
    sleep(A_WHILE).await;
    assert_eq!(cluster.nodes[&copy].problems(), []);
}

#[tokio::test(start_paused = true)]
async fn nodes_that_bootstrap_at_the_same_moment_make_one_cluster() {
    let mut cluster = Cluster::empty(Tuning { simulated_sync_ms: 300, ..Tuning::default() });
    cluster.app = CALLS_BACK;
    for id in 1..=3 {
        cluster.start(id).await;
    }
    let members: BTreeMap<_, _> = (1..=3).map(|id| (id, place(id))).collect();
    let all = cluster.nodes.values().map(|it| it.initialize(members.clone()));
    futures_util::future::join_all(all).await;
    cluster.propose(1, "desk=first").await;
    cluster.converge().await;
}
