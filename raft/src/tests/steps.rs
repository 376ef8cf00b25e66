//! Steps that run on every member, and a change of the cluster key.

use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;

use super::harness::Cluster;
use super::read_only::{assert_refused, upgraded};
use crate::node::Tuning;
use crate::runtime::seed_this_thread;
use crate::{ClusterKey, NodeId};

type Taken = Arc<Mutex<Vec<(u8, NodeId)>>>;

/// Every node notes its steps. Node 3 fails step 9.
fn note_steps(cluster: &Cluster) -> Taken {
    let taken = Taken::default();
    for (&id, node) in &cluster.nodes {
        let taken = Arc::clone(&taken);
        node.handle_steps(move |step| {
            taken.lock().push((step[0], id));
            match (step[0], id) {
                (9, 3) => Err("its disk is full".to_owned()),
                _ => Ok(()),
            }
        });
    }
    taken
}

#[tokio::test(start_paused = true)]
async fn a_step_begins_when_every_member_has_done_the_one_before() {
    seed_this_thread(70);
    let mut cluster = upgraded(Tuning::default()).await;
    cluster.propose(1, "a=b").await;
    let taken = note_steps(&cluster);
    let leader = cluster.leader().await;
    let steps = || taken.lock().drain(..).map(|it| it.0).collect::<Vec<_>>();
    let follower = cluster.any_but(leader);

    let run = cluster.nodes[&follower].run_on_members(vec![vec![1], vec![2]]);
    assert_eq!((run.await, steps()), (Ok(()), vec![1, 1, 1, 2, 2, 2]));

    let run = cluster.nodes[&follower].run_on_members(vec![vec![9], vec![2]]);
    assert_refused(run.await, "node 3: its disk is full");
    assert_eq!(steps(), [9, 9, 9]);

    cluster.kill(follower).await;
    let run = cluster.nodes[&leader].run_on_members(vec![vec![1]]);
    assert_refused(run.await, &format!("node {follower} is down"));
    assert!(steps().is_empty());
}

#[tokio::test(start_paused = true)]
async fn no_step_travels_in_clear() {
    seed_this_thread(71);
    let cluster = Cluster::new(3, Tuning::default()).await;
    let taken = note_steps(&cluster);
    let run = cluster.nodes[&1].run_on_members(vec![vec![1]]);
    assert_refused(run.await, "needs format 7");
    assert!(taken.lock().is_empty());
}

#[tokio::test(start_paused = true)]
async fn the_key_changes_while_writes_go_on_and_the_old_one_is_then_refused() {
    seed_this_thread(72);
    let mut cluster = upgraded(Tuning::default()).await;
    let [old, new] = [cluster.secret, b"new"].map(ClusterKey::from_secret);
    let both = [old.clone(), new.clone()];
    for (own, others) in [(&old, &both[..]), (&new, &both[..]), (&new, &[][..])] {
        for id in 1..=3 {
            cluster.nodes[&id].set_keys(own, others);
            for through in 1..=3 {
                cluster.propose(through, "a=b").await;
            }
        }
    }
    // It starts with the old key.
    let follower = cluster.any_but(cluster.leader().await);
    cluster.kill(follower).await;
    let node = cluster.start(follower).await;
    let write = node.propose("c=d".into(), Duration::from_secs(5), "test");
    assert!(write.await.is_err());
}
