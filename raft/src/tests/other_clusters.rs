//! Several clusters at the same addresses.
//!
//! These are restored ones, their ancestors, and new ones on wiped machines.

mod descent;
mod elsewhere;
mod proof;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use mesto_storage::MemoryDisk;
use tokio::time::sleep;

use super::harness::{Cluster, NEWEST, REGISTER, Register, place};
use super::read_only::assert_refused;
use super::restore::{Disks, backup, reader, targets};
use crate::runtime::{random_u64, random_u128, seed_this_thread};
use crate::{
    App as _, Blocking, MemberList, NodeId, OldCluster, ProblemKind, RestoreOptions, RestoreSource,
    Severity, StorageId, Tuning, gate, restore,
};

const A_WHILE: Duration = Duration::from_secs(12);
const RESTORED_AT_MS: u64 = 77;

/// Machines 1 to 3 with one cluster and its backup, and spare machines.
struct Site {
    cluster: Cluster,
    backup: Vec<u8>,
    /// The files beside the data directories.
    lists: BTreeMap<NodeId, MemberList>,
    secrets: BTreeMap<NodeId, &'static [u8]>,
    /// Whether each configuration names machines 1 to 3.
    lists_all: bool,
    now_ms: u64,
}

impl Site {
    async fn new(seed: u64, lists_all: bool) -> Self {
        Self::of_build(REGISTER, seed, lists_all).await
    }

    async fn of_build(app: Register, seed: u64, lists_all: bool) -> Self {
        seed_this_thread(seed);
        let mut site = Self {
            cluster: Cluster::empty(Tuning::default()),
            backup: Vec::new(),
            lists: BTreeMap::new(),
            secrets: BTreeMap::new(),
            lists_all,
            now_ms: RESTORED_AT_MS,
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
    async fn start(&mut self, ids: &[NodeId]) {
        for id in ids {
            let listed = (1..=3).filter(|_| self.lists_all && *id <= 3).chain([*id]);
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

    async fn stop(&mut self, ids: &[NodeId]) {
        for id in ids {
            let Some(node) = self.cluster.nodes.get(id) else {
                continue;
            };
            self.lists.extend(node.member_list().map(|it| (*id, it)));
            self.cluster.kill(*id).await;
        }
    }

    /// Puts a new machine, with a secret of its own, at the address of a stopped one.
    fn replace_machine(&mut self, id: NodeId) {
        self.cluster.disks.remove(&id);
        self.lists.remove(&id);
        let secret = random_u64().to_le_bytes().to_vec().leak();
        self.secrets.insert(id, secret);
    }

    async fn restore(&mut self, id: NodeId, is_copy: bool) {
        let disks = Disks::from([(id, (MemoryDisk::new(), StorageId(random_u128())))]);
        let ready = self.ready();
        let old_cluster_runs = move |old: OldCluster| {
            let answers = old.members.keys().any(|id| ready.contains(id));
            Box::pin(async move { answers && !old.is_replaced_in_place }) as _
        };
        let options = RestoreOptions {
            old_cluster_runs: Box::new(old_cluster_runs),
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

    async fn bootstrap(&self, id: NodeId) -> Result<String, crate::ControlError> {
        let alone = BTreeMap::from([(id, place(id))]);
        self.cluster.nodes[&id].initialize(alone).await
    }

    /// Replaces the machine, and bootstraps a cluster of one there, as `init` and `serve` do.
    async fn begin_anew(&mut self, id: NodeId) {
        self.replace_machine(id);
        self.start(&[id]).await;
        self.bootstrap(id).await.expect("no cluster calls");
    }

    /// Writes through this node, later than any restore and any write before.
    async fn book(&mut self, id: NodeId) {
        self.now_ms += 1;
        self.cluster.clock.set(self.now_ms);
        self.cluster.propose(id, &format!("room={}", self.now_ms)).await;
    }

    fn ready(&self) -> Vec<NodeId> {
        let nodes = self.cluster.nodes.iter();
        let ready = nodes.filter(|(_, node)| node.is_ready());
        ready.map(|(id, _)| *id).collect()
    }

    /// Waits, and checks all along that at most one cluster serves. Returns the nodes that serve in
    /// the end.
    async fn settle(&self) -> Vec<NodeId> {
        self.watch(A_WHILE).await;
        self.ready()
    }

    async fn watch(&self, time: Duration) {
        for _ in 0..time.as_millis() / 50 {
            let of = |id: &NodeId| self.cluster.nodes[id].status().cluster;
            let serving: BTreeSet<_> = self.ready().iter().map(of).collect();
            assert!(serving.len() <= 1, "{:?} serve", self.ready());
            sleep(Duration::from_millis(50)).await;
        }
    }

    fn severity(&self, id: NodeId, kind: ProblemKind) -> Option<Severity> {
        let problems = self.cluster.nodes[&id].problems();
        let found = problems.iter().find(|problem| problem.kind == kind);
        found.map(|problem| problem.severity)
    }

    fn alarm(&self, id: NodeId) -> Option<Severity> {
        self.severity(id, ProblemKind::OtherCluster)
    }
}

#[tokio::test(start_paused = true)]
async fn siblings_that_start_together_agree_on_one() {
    for lists_all in [false, true] {
        let mut site = Site::new(1, lists_all).await;
        site.stop(&[1, 2, 3]).await;
        site.replace_machine(3);
        for id in 1..=3 {
            site.restore(id, false).await;
        }
        site.start(&[1, 2, 3]).await;
        let [winner] = site.settle().await[..] else { panic!("none serves") };
        let losers: Vec<NodeId> = (1..=3).filter(|id| *id != winner).collect();
        assert_eq!(site.alarm(winner), Some(Severity::Warning));
        assert!(losers.iter().all(|id| site.alarm(*id) == Some(Severity::Refusing)));

        // Neither a restart of the winner nor its silence lets a loser in.
        site.stop(&[winner]).await;
        site.watch(Duration::from_secs(2)).await;
        site.start(&[winner]).await;
        assert_eq!(site.settle().await, [winner]);
        site.cluster.cut(winner, true);
        assert_eq!(site.settle().await, [winner]);
        site.cluster.cut(winner, false);

        site.stop(&losers).await;
        assert_eq!(site.settle().await, [winner]);
        assert_eq!(site.alarm(winner), None);
    }
}

#[tokio::test(start_paused = true)]
async fn old_nodes_give_way_to_a_restored_one_until_it_is_stopped() {
    for lists_all in [false, true] {
        let mut site = Site::new(2, lists_all).await;
        site.stop(&[1, 2, 3]).await;
        site.replace_machine(1);
        site.restore(1, false).await;
        site.start(&[1]).await;
        assert_eq!(site.settle().await, [1]);
        site.start(&[2, 3]).await;
        assert_eq!(site.settle().await, [1]);
        assert_eq!(site.alarm(2), Some(Severity::Refusing));
        site.stop(&[1]).await;
        assert_eq!(site.settle().await, [2, 3]);
        assert_eq!(site.alarm(2), None);
    }
}

#[tokio::test(start_paused = true)]
async fn old_nodes_stay_fenced_while_a_restored_one_with_newer_bookings_is_down() {
    let mut site = Site::new(19, false).await;
    site.stop(&[1, 2, 3]).await;
    site.restore(1, false).await;
    site.start(&[1]).await;
    site.cluster.clock.set(RESTORED_AT_MS + 1);
    site.cluster.propose(1, "room=taken").await;
    let winner = site.cluster.nodes[&1].status().cluster.expect("it has one");
    // Node 3 never meets the winner.
    site.start(&[2]).await;
    assert_eq!(site.settle().await, [1]);
    site.stop(&[1, 2]).await;
    site.start(&[2, 3]).await;
    assert_eq!(site.settle().await, [0; 0]);
    site.start(&[1]).await;
    assert_eq!(site.settle().await, [1]);

    site.stop(&[1]).await;
    assert_eq!(site.settle().await, [0; 0]);
    let problem = site.cluster.nodes[&3].problem(Severity::Refusing);
    let command = format!("`mesto cluster unfence --rival {winner}`");
    assert!(problem.is_some_and(|it| it.message.contains(&command)));
    assert_eq!(site.cluster.nodes[&3].unfence(winner, false).await, Ok(()));
    assert_eq!(site.settle().await, [2, 3]);
    site.stop(&[2, 3]).await;
    site.start(&[2, 3]).await;
    assert_eq!(site.settle().await, [2, 3]);
}

#[tokio::test(start_paused = true)]
async fn a_stray_node_gives_way_also_while_the_majority_restarts_a_node() {
    let mut site = Site::new(3, false).await;
    site.stop(&[1]).await;
    site.restore(1, false).await;
    site.start(&[1]).await;
    assert_eq!(site.settle().await, [2, 3]);
    site.stop(&[2]).await;
    assert_eq!(site.settle().await, [0; 0]);
    site.start(&[2]).await;
    assert_eq!(site.settle().await, [2, 3]);
}

#[tokio::test(start_paused = true)]
async fn a_lone_survivor_does_not_hold_up_a_restored_node() {
    let mut site = Site::new(4, false).await;
    site.stop(&[1, 2]).await;
    site.restore(1, false).await;
    site.start(&[1]).await;
    assert_eq!(site.settle().await, [1]);
    site.start(&[2]).await;
    assert_eq!(site.settle().await, [1]);
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn after_a_partition_the_cluster_with_most_addresses_goes_on() {
    for (is_new_machine, grows) in [(false, false), (true, false), (false, true), (true, true)] {
        let mut site = Site::new(5, false).await;
        site.stop(&[1]).await;
        if is_new_machine {
            site.replace_machine(1);
        }
        site.restore(1, false).await;
        for id in [1, 4, 5] {
            site.cluster.cut_from(id, &[2, 3], true);
        }
        site.start(&[1]).await;
        for id in [4, 5].into_iter().filter(|_| grows) {
            let secret = site.secrets.get(&1).copied();
            site.secrets.extend(secret.map(|secret| (id, secret)));
            site.start(&[id]).await;
            let added = site.cluster.nodes[&1].add_node(id, place(id)).await;
            added.expect("it is empty");
        }
        sleep(A_WHILE).await;
        assert_eq!(site.ready()[..3], [1, 2, 3], "silence blocks nobody");
        for id in [1, 4, 5] {
            site.cluster.cut_from(id, &[2, 3], false);
        }
        sleep(Duration::from_secs(3)).await;
        assert_eq!(site.settle().await, [2, 3]);
        assert_eq!(site.alarm(1), Some(Severity::Refusing));
        assert_eq!(site.alarm(2), Some(Severity::Warning));
    }
}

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
async fn a_restore_at_an_address_that_the_backup_does_not_know_gives_way() {
    let mut site = Site::new(7, false).await;
    site.start(&[4]).await;
    let added = site.cluster.nodes[&1].add_node(4, place(4)).await;
    added.expect("it is empty");
    site.stop(&[4]).await;
    site.replace_machine(4);
    site.restore(4, false).await;
    site.start(&[4]).await;
    assert_eq!(site.settle().await, [1, 2, 3]);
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
        assert!(site.cluster.nodes[&7].ancestor_serves());
    }
    site.start(&[8]).await;
    let added = site.cluster.nodes[&7].add_node(8, place(8)).await;
    added.expect("it is empty");
    sleep(A_WHILE).await;
    assert_eq!(site.ready(), [1, 2, 3, 7, 8]);
    assert!(site.cluster.nodes.values().all(|node| node.problems().is_empty()));
    assert!(site.cluster.nodes[&8].ancestor_serves());

    site.stop(&[1, 2, 3, 7, 8]).await;
    site.start(&[8]).await;
    let known = site.cluster.nodes[&8].ancestor().expect("it was stored");
    assert_eq!((Some(known.cluster), known.restored_at_ms), (ancestor, RESTORED_AT_MS));
    assert!(known.is_copy && known.index > 0);
    assert!(!site.cluster.nodes[&8].ancestor_serves());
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
    site.stop(&[1]).await;
    site.start(&[1]).await;
    assert_eq!(site.settle().await, [2, 3]);
    assert_eq!(site.alarm(1), Some(Severity::Refusing));
}

#[tokio::test(start_paused = true)]
async fn a_rival_that_books_is_overruled_only_by_accepting_double_bookings() {
    let mut site = Site::new(17, false).await;
    site.stop(&[1, 2, 3]).await;
    site.restore(1, false).await;
    site.start(&[1]).await;
    site.book(1).await;
    site.start(&[2, 3]).await;
    assert_eq!(site.settle().await, [1]);
    let rival = site.cluster.nodes[&1].status().cluster.expect("it has one");
    let problem = site.cluster.nodes[&2].problem(Severity::Refusing);
    let command = format!("`mesto cluster unfence --rival {rival} --accept-double-bookings`");
    assert!(problem.is_some_and(|it| it.message.contains(&command)));

    // Node 3 is down meanwhile, and learns it from node 2.
    site.stop(&[3]).await;
    let unfence = |rival: &str, accepts| site.cluster.nodes[&2].unfence(rival.to_owned(), accepts);
    assert_refused(unfence("another", true).await, "no cluster with that id");
    assert_refused(unfence(&rival, false).await, "--accept-double-bookings");
    assert_eq!(unfence(&rival, true).await, Ok(()));
    site.stop(&[2]).await;
    site.start(&[2, 3]).await;
    sleep(A_WHILE).await;
    assert_eq!(site.ready(), [2, 3]);
    assert_eq!(site.alarm(3), Some(Severity::Warning));
}

#[tokio::test(start_paused = true)]
async fn a_drill_at_the_old_address_is_no_sign_of_the_old_cluster() {
    let mut site = Site::new(18, false).await;
    site.stop(&[1, 2, 3]).await;
    site.restore(7, false).await;
    site.restore(1, true).await;
    site.start(&[1, 7]).await;
    sleep(A_WHILE).await;
    assert_eq!(site.ready(), [1, 7]);
    let production = &site.cluster.nodes[&7];
    assert!(!production.ancestor_serves());
}

#[tokio::test(start_paused = true)]
async fn old_nodes_keep_giving_way_to_a_cluster_that_also_runs_elsewhere() {
    let mut site = Site::new(14, false).await;
    site.stop(&[1, 2, 3]).await;
    site.replace_machine(1);
    site.restore(1, false).await;
    site.start(&[1]).await;
    for id in [4, 5] {
        site.secrets.insert(id, site.secrets[&1]);
        site.start(&[id]).await;
        let added = site.cluster.nodes[&1].add_node(id, place(id)).await;
        added.expect("it is empty");
    }
    site.start(&[2, 3]).await;
    assert_eq!(site.settle().await, [1, 4, 5]);
    site.stop(&[1]).await;
    assert_eq!(site.settle().await, [4, 5]);
    site.stop(&[2, 3, 4, 5]).await;
    site.start(&[2, 3]).await;
    assert_eq!(site.settle().await, [2, 3]);
}

#[tokio::test(start_paused = true)]
async fn of_clusters_that_start_together_the_one_that_was_used_last_serves() {
    for (written_at_ms, serving) in
        [(RESTORED_AT_MS - 1, vec![1]), (RESTORED_AT_MS + 1, vec![2, 3])]
    {
        let mut site = Site::new(15, false).await;
        site.cluster.clock.set(written_at_ms);
        site.cluster.propose(1, "desk=free").await;
        site.settle().await;
        site.stop(&[1, 2, 3]).await;
        site.restore(1, false).await;
        site.start(&[1, 2, 3]).await;
        assert_eq!(site.settle().await, serving);
    }
}

#[tokio::test(start_paused = true)]
async fn old_disks_do_not_replace_a_later_cluster_that_has_lost_its_majority() {
    let mut site = Site::new(16, false).await;
    site.stop(&[1, 2, 3]).await;
    let old = [2, 3].map(|id| (id, site.cluster.disks.remove(&id).expect("it has one")));
    site.restore(1, false).await;
    site.start(&[1, 2]).await;
    let added = site.cluster.nodes[&1].add_node(2, place(2)).await;
    added.expect("it is empty");
    site.stop(&[2]).await;
    assert_eq!(site.settle().await, [0; 0]);
    site.cluster.disks.extend(old);
    site.start(&[2, 3]).await;
    assert_eq!(site.settle().await, [0; 0]);
    assert_eq!(site.alarm(2), Some(Severity::Refusing));
    let rival = site.cluster.nodes[&1].status().cluster.expect("it has one");
    assert_eq!(site.cluster.nodes[&3].unfence(rival, false).await, Ok(()));
    assert_eq!(site.settle().await, [2, 3]);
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
    let names_predecessors = gate::BACKUPS_NAME_PREDECESSORS.is_enabled(*build.formats().end());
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

            // An old backup of a restored cluster does not name the earlier ones, and a new machine
            // has no other record of them.
            if stranger == Some(id) && !names_predecessors {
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

/// A new machine knows the earlier clusters only from the backup.
#[tokio::test(start_paused = true)]
async fn a_restore_of_a_restore_on_a_new_machine_does_not_serve_beside_a_sibling() {
    let mut site = Site::of_build(NEWEST, 1, false).await;
    site.stop(&[1, 2, 3]).await;
    site.restore(1, false).await;
    site.restore(2, false).await;
    site.start(&[1]).await;
    assert_eq!(site.settle().await, [1]);
    site.backup = backup(&site.cluster, 1).await;

    site.stop(&[1]).await;
    site.start(&[2]).await;
    assert_eq!(site.settle().await, [2]);

    site.replace_machine(1);
    site.restore(1, false).await;
    site.start(&[1]).await;
    assert_eq!(site.settle().await.len(), 1);
}
