//! A node whose directory is lost acknowledges nothing, not even the write that found the loss.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use mesto_storage::{Engine, EngineLayer, StorageError};
use tokio::time::timeout;

use super::harness::{Cluster, place};
use crate::node::{Decided, Node, ProposeError, Tuning};
use crate::types::NodeId;

const PATIENCE: Duration = Duration::from_secs(5);

struct LosableEngine {
    node: NodeId,
    below: Arc<dyn Engine>,
    /// The node whose next sync finds its directory lost.
    victim: Arc<AtomicU64>,
    is_lost: AtomicBool,
}

impl EngineLayer for LosableEngine {
    fn below(&self) -> &dyn Engine {
        self.below.as_ref()
    }

    fn flush_log(&self) -> Result<(), StorageError> {
        let is_victim = self.victim.load(Ordering::SeqCst) == self.node;
        self.is_lost.store(is_victim, Ordering::SeqCst);
        self.below.flush_log()
    }

    fn is_lost(&self) -> bool {
        self.is_lost.load(Ordering::SeqCst)
    }
}

async fn start(size: u64, victim: &Arc<AtomicU64>) -> Cluster {
    let mut cluster = Cluster::empty(Tuning::default());
    let victim = Arc::clone(victim);
    cluster.wrap_engine = Some(Box::new(move |node, below| {
        Arc::new(LosableEngine {
            node,
            below,
            victim: Arc::clone(&victim),
            is_lost: AtomicBool::new(false),
        })
    }));
    for id in 1..=size {
        cluster.start(id).await;
    }

    let members = (1..=size).map(|id| (id, place(id))).collect();
    cluster.nodes[&1].initialize(members).await.expect("a bootstrap");
    cluster.propose(cluster.leader().await, "desk=free").await;
    cluster.converge().await;
    cluster
}

async fn write(node: &Node) -> Result<Decided, ProposeError> {
    node.propose(Bytes::from_static(b"desk=taken"), PATIENCE, "test").await
}

#[tokio::test(start_paused = true)]
async fn a_single_node_refuses_writes_and_stays_up() {
    let victim = Arc::default();
    let cluster = start(1, &victim).await;
    let node = &cluster.nodes[&1];

    victim.store(1, Ordering::SeqCst);
    assert_eq!(write(node).await, Err(ProposeError::Unknown));
    assert_eq!(write(node).await, Err(ProposeError::DirectoryLost));

    assert!(timeout(PATIENCE, node.failed()).await.is_err());
    assert!(node.read_barrier(PATIENCE).await.is_ok());
    assert!(!node.is_ready());
}

#[tokio::test(start_paused = true)]
async fn a_follower_does_not_count_towards_the_majority() {
    let victim = Arc::default();
    let cluster = start(2, &victim).await;
    let leader = cluster.leader().await;

    victim.store(cluster.any_but(leader), Ordering::SeqCst);
    assert_eq!(write(&cluster.nodes[&leader]).await, Err(ProposeError::Unknown));
}

#[tokio::test(start_paused = true)]
async fn the_others_replace_a_leader_within_two_seconds_though_its_process_lingers() {
    let victim = Arc::default();
    let cluster = start(3, &victim).await;
    let leader = cluster.leader().await;
    let other = &cluster.nodes[&cluster.any_but(leader)];

    victim.store(leader, Ordering::SeqCst);
    let failover = async { tokio::join!(write(other), cluster.nodes[&leader].failed()) };
    let (written, reason) = timeout(Duration::from_secs(2), failover).await.expect("it is quick");

    assert!(written.is_ok(), "{written:?}");
    assert!(reason.contains("the data directory was deleted"), "{reason}");
    assert_ne!(other.status().leader, Some(leader));
}
