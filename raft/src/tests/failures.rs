//! Fatal failures: a node that cannot go on reports it and stops. These tests use real threads.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use mesto_storage::{Engine, EngineLayer, LogWriter, StorageError};

use super::harness::{Cluster, place};
use crate::blocking::Blocking;
use crate::node::{Node, Tuning};
use crate::types::NodeId;
use crate::writers::Writer;

/// An id that no node has.
const NOBODY: NodeId = 0;

/// The ids of the node whose syncs hang and of the node whose syncs panic in the calling thread.
#[derive(Default)]
struct Faults {
    hangs: AtomicU64,
    panics: AtomicU64,
}

struct FaultyEngine {
    node: NodeId,
    below: Arc<dyn Engine>,
    faults: Arc<Faults>,
}

impl EngineLayer for FaultyEngine {
    fn below(&self) -> &dyn Engine {
        self.below.as_ref()
    }

    fn flush_log(&self) -> Result<(), StorageError> {
        while self.faults.hangs.load(Ordering::SeqCst) == self.node {
            std::thread::sleep(Duration::from_millis(5));
        }
        // A thread that writes the log ends in good order; what is to be seen is the end of
        // consensus.
        let is_consensus = std::thread::current().name() != Some(LogWriter::NAME);
        assert!(
            !is_consensus || self.faults.panics.load(Ordering::SeqCst) != self.node,
            "its disk is in a mood"
        );
        self.below.flush_log()
    }
}

async fn faulty_cluster(size: u64, tuning: Tuning) -> (Cluster, Arc<Faults>) {
    let faults: Arc<Faults> = Arc::default();
    let mut cluster = Cluster::empty(tuning);
    cluster.blocking = Blocking::Threads;
    let shared = Arc::clone(&faults);
    cluster.wrap_engine = Some(Box::new(move |node, below| {
        let faults = Arc::clone(&shared);
        Arc::new(FaultyEngine { node, below, faults })
    }));
    for id in 1..=size {
        cluster.start(id).await;
    }
    let initial_members = (1..=size).map(|id| (id, place(id))).collect();
    let bootstrapped = cluster.nodes[&1].initialize(initial_members).await;
    bootstrapped.expect("a first bootstrap");
    cluster.leader().await;
    (cluster, faults)
}

async fn failure(node: &Node) -> String {
    let failed = tokio::time::timeout(Duration::from_secs(20), node.failed());
    failed.await.expect("it says that it cannot go on")
}

#[tokio::test]
async fn a_node_whose_disk_does_not_answer_ends() {
    let tuning = Tuning { sync_timeout_ms: 300, ..Tuning::default() };
    let (cluster, faults) = faulty_cluster(3, tuning).await;
    let leader = cluster.leader().await;
    cluster.propose(leader, "desk=taken").await;
    let calm = tokio::time::timeout(Duration::from_millis(600), cluster.nodes[&leader].failed());
    assert!(calm.await.is_err(), "its disk answers");
    faults.hangs.store(leader, Ordering::SeqCst);
    // The others have it on their disks, so it is decided all the same: nobody would notice.
    cluster.propose(leader, "desk=free").await;
    let why = failure(&cluster.nodes[&leader]).await;
    assert!(why.contains("the disk does not answer"), "{why}");
    faults.hangs.store(NOBODY, Ordering::SeqCst);
}

#[tokio::test]
async fn a_node_whose_consensus_has_panicked_ends() {
    let (cluster, faults) = faulty_cluster(3, Tuning::default()).await;
    let leader = cluster.leader().await;
    let follower = cluster.any_but(leader);
    faults.panics.store(follower, Ordering::SeqCst);
    // With a disk that is known to be quick, a follower writes its log where its entries arrive.
    // That may take a while.
    let writes = async {
        for number in 0..u64::MAX {
            cluster.propose(leader, &format!("desk={number}")).await;
        }
    };
    let why = tokio::select! {
        why = failure(&cluster.nodes[&follower]) => why,
        () = writes => unreachable!("it goes on until something has failed"),
    };
    assert!(why.contains("panicked"), "{why}");
    assert_eq!(cluster.nodes[&follower].status().state, "stopped");
}
