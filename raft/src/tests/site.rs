//! Machines on which clusters are restored, wiped and started in any order.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use mesto_storage::MemoryDisk;
use tokio::time::sleep;

use super::harness::{Cluster, REGISTER, Register, place};
use super::restore::{Disks, backup, reader, targets};
use crate::runtime::{random_u64, random_u128, seed_this_thread};
use crate::{
    Blocking, MemberList, NodeId, OldCluster, Place, ProblemKind, RestoreOptions, RestoreSource,
    Severity, StorageId, Tuning, restore,
};

pub(super) const A_WHILE: Duration = Duration::from_secs(12);
pub(super) const RESTORED_AT_MS: u64 = 77;

/// Machines 1 to 3 with one cluster and its backup, and spare machines.
pub(super) struct Site {
    pub(super) cluster: Cluster,
    pub(super) backup: Vec<u8>,
    /// The files beside the data directories.
    lists: BTreeMap<NodeId, MemberList>,
    secrets: BTreeMap<NodeId, &'static [u8]>,
    /// Whether each configuration names machines 1 to 3.
    pub(super) lists_all: bool,
    now_ms: u64,
    restores: u64,
}

impl Site {
    pub(super) async fn new(seed: u64, lists_all: bool) -> Self {
        Self::of_build(REGISTER, seed, lists_all).await
    }

    pub(super) async fn of_build(app: Register, seed: u64, lists_all: bool) -> Self {
        seed_this_thread(seed);
        let mut site = Self {
            cluster: Cluster::empty(Tuning::default()),
            backup: Vec::new(),
            lists: BTreeMap::new(),
            secrets: BTreeMap::new(),
            lists_all,
            now_ms: RESTORED_AT_MS,
            restores: 0,
        };
        site.cluster.app = app;
        site.start(&[1, 2, 3]).await;
        let members = (1..=3).map(|id| (id, place(id))).collect();
        let bootstrapped = site.cluster.nodes[&1].initialize(members).await;
        bootstrapped.expect("a first bootstrap");
        site.cluster.propose(1, "desk=taken").await;
        sleep(Duration::from_secs(1)).await;
        site.backup = backup(&site.cluster, 1).await;
        site
    }

    /// Starts these machines at the same moment.
    pub(super) async fn start(&mut self, ids: &[NodeId]) {
        for id in ids {
            let listed = if self.lists_all && *id <= 3 { 1..=3 } else { *id..=*id };
            self.cluster.configured = listed.map(|id| (id, place(id))).collect();
            self.cluster.secret = self.secrets.get(id).copied().unwrap_or(b"secret");
            let node = self.cluster.start(*id).await;
            if let Some(list) = self.lists.get(id) {
                node.remember(list.clone());
            }
        }
        let checks = ids.iter().map(|id| self.cluster.nodes[id].check_health());
        futures_util::future::join_all(checks).await;
    }

    pub(super) async fn stop(&mut self, ids: &[NodeId]) {
        for id in ids {
            let Some(node) = self.cluster.nodes.get(id) else {
                continue;
            };
            self.lists.extend(node.member_list().map(|it| (*id, it)));
            self.cluster.kill(*id).await;
        }
    }

    /// Puts a new machine, with a secret of its own, at the address of a stopped one.
    pub(super) fn replace_machine(&mut self, id: NodeId) {
        self.cluster.disks.remove(&id);
        self.lists.remove(&id);
        let secret = random_u64().to_le_bytes().to_vec().leak();
        self.secrets.insert(id, secret);
    }

    pub(super) async fn restore(&mut self, id: NodeId, is_copy: bool) {
        let disks = Disks::from([(id, (MemoryDisk::new(), StorageId(random_u128())))]);
        let ready = self.ready();
        self.restores += 1;
        let generation = self.restores;
        let decide = move |old: OldCluster| {
            let runs = old.members.keys().any(|id| ready.contains(id));
            let successor = Place::Successor { generation, must_check: false };
            Box::pin(async move { if runs { Place::Beside } else { successor } }) as _
        };
        let options = RestoreOptions {
            decide: Box::new(decide),
            now_ms: self.now_ms,
            reset_time: false,
            is_copy,
            member_lists: self.lists.get(&id).cloned().into_iter().collect(),
        };
        let source = RestoreSource::Backup(reader(&self.backup));
        let app = Arc::new(self.cluster.app);
        let restored = restore(source, targets(&disks), app, Blocking::Inline, Some(options));
        restored.await.expect("it is restored");
        self.cluster.disks.extend(disks);
    }

    pub(super) async fn bootstrap(&self, id: NodeId) -> Result<String, crate::ControlError> {
        let alone = BTreeMap::from([(id, place(id))]);
        self.cluster.nodes[&id].initialize(alone).await
    }

    /// Replaces the machine, and bootstraps a cluster of one there, as `init` and `serve` do.
    pub(super) async fn begin_anew(&mut self, id: NodeId) {
        self.replace_machine(id);
        self.start(&[id]).await;
        self.bootstrap(id).await.expect("no cluster calls");
    }

    /// Writes through this node, later than any restore and any write before.
    pub(super) async fn book(&mut self, id: NodeId) {
        self.now_ms += 1;
        self.cluster.clock.set(self.now_ms);
        self.cluster.propose(id, &format!("room={}", self.now_ms)).await;
    }

    pub(super) fn ready(&self) -> Vec<NodeId> {
        let nodes = self.cluster.nodes.iter();
        let ready = nodes.filter(|(_, node)| node.is_ready());
        ready.map(|(id, _)| *id).collect()
    }

    /// Waits, and checks all along that at most one cluster serves. Returns the nodes that serve in
    /// the end.
    pub(super) async fn settle(&self) -> Vec<NodeId> {
        self.watch(A_WHILE).await;
        self.ready()
    }

    pub(super) async fn watch(&self, time: Duration) {
        for _ in 0..time.as_millis() / 50 {
            let of = |id: &NodeId| self.cluster.nodes[id].status().cluster;
            let serving: BTreeSet<_> = self.ready().iter().map(of).collect();
            assert!(serving.len() <= 1, "{:?} serve", self.ready());
            sleep(Duration::from_millis(50)).await;
        }
    }

    pub(super) fn severity(&self, id: NodeId, kind: ProblemKind) -> Option<Severity> {
        let problems = self.cluster.nodes[&id].problems();
        let found = problems.iter().find(|problem| problem.kind == kind);
        found.map(|problem| problem.severity)
    }

    pub(super) fn alarm(&self, id: NodeId) -> Option<Severity> {
        self.severity(id, ProblemKind::OtherCluster)
    }

    /// The nodes that hold.
    pub(super) fn held(&self) -> Vec<NodeId> {
        let held = self.cluster.nodes.iter().filter(|(_, node)| node.is_held());
        held.map(|(id, _)| *id).collect()
    }
}
