//! Joining with a token.

use std::time::Duration;

use mesto_storage::MemoryDisk;

use super::harness::{Cluster, LIMITS_REPLACEMENTS, place, snapshots_every};
use super::read_only::{assert_refused, upgraded, upgraded_of_size};
use crate::node::Tuning;
use crate::peer::join::{JoinAnswer, JoinRequest};
use crate::runtime::seed_this_thread;
use crate::{ClusterKey, ControlError, JoinToken, Newcomer, NodeId, Rejoin, StorageId};

const MINUTE: Duration = Duration::from_secs(60);

async fn token(cluster: &Cluster, through: NodeId) -> JoinToken {
    let token = cluster.nodes[&through].join_token(false, MINUTE).await;
    token.expect("a token")
}

/// Presents a token for the disk `disk` at the addresses of node `at`, and returns the new id.
async fn join(
    cluster: &Cluster,
    through: NodeId,
    token: &JoinToken,
    at: NodeId,
    disk: u128,
) -> Result<NodeId, ControlError> {
    join_or_rejoin(cluster, through, token, (at, disk), None).await
}

async fn join_or_rejoin(
    cluster: &Cluster,
    through: NodeId,
    token: &JoinToken,
    (at, disk): (NodeId, u128),
    rejoin: Option<Rejoin>,
) -> Result<NodeId, ControlError> {
    let request = JoinRequest {
        secret: token.secret,
        newcomer: Newcomer {
            peer: place(at).peer,
            http: place(at).http,
            storage: StorageId(disk),
            formats: 6..=10,
            rejoin,
        },
    };
    let receiver = cluster.nodes[&through].join_receiver(|| Ok(String::new()));
    let request = serde_json::to_vec(&request).expect("plain data");
    let answer = receiver.receive(request.into()).await.expect("an answer");
    let answer: JoinAnswer = serde_json::from_slice(&answer).expect("it decodes");
    answer.map(|welcome| welcome.node)
}

#[tokio::test(start_paused = true)]
async fn token_admits_one_disk_under_any_leader() {
    seed_this_thread(62);
    let mut cluster = upgraded(snapshots_every(5, 0)).await;
    let first = cluster.leader().await;
    let token = token(&cluster, first).await;
    cluster.kill(first).await;
    let second = cluster.leader().await;
    let follower = cluster.any_but(second);
    let (one, other) = tokio::join!(
        join(&cluster, second, &token, 4, 40),
        join(&cluster, follower, &token, 5, 50)
    );
    assert_eq!(one, Ok(4));
    assert_refused(other, "has been used");

    cluster.start(first).await;
    cluster.converge().await;
    cluster.kill(second).await;
    let third = cluster.leader().await;
    assert_refused(join(&cluster, third, &token, 5, 50).await, "has been used");
    assert_refused(join(&cluster, third, &token, 5, 40).await, "give those addresses");
    assert_eq!(join(&cluster, third, &token, 4, 40).await, Ok(4));

    let votes = |cluster: &Cluster| cluster.nodes[&third].voters() == [(1..=4).collect()];
    tokio::time::sleep(Duration::from_secs(5)).await;
    assert!(!votes(&cluster), "it has not run yet");
    cluster.disks.insert(4, (MemoryDisk::new(), StorageId(40)));
    cluster.start(4).await;
    tokio::time::sleep(Duration::from_secs(5)).await;
    assert!(votes(&cluster));
    cluster.propose(4, "a=b").await;
}

#[tokio::test(start_paused = true)]
async fn a_refusal_spends_nothing_and_ids_are_never_reused() {
    seed_this_thread(63);
    let cluster = upgraded(Tuning::default()).await;
    let first = token(&cluster, 1).await;
    let second = token(&cluster, 2).await;
    let late = token(&cluster, 3).await;
    let wrong = JoinToken { secret: first.secret ^ 1, ..first.clone() };
    let before = cluster.converge().await;
    assert_refused(join(&cluster, 1, &wrong, 4, 40).await, "does not know");
    assert_refused(join(&cluster, 1, &first, 2, 40).await, "belongs to node 2");
    assert_eq!(cluster.converge().await, before);

    assert_eq!(join(&cluster, 1, &first, 4, 40).await, Ok(4));
    assert_eq!(cluster.nodes[&2].remove_node(4).await, Ok(()));
    assert_refused(join(&cluster, 1, &first, 4, 40).await, "was removed");
    assert_eq!(join(&cluster, 3, &second, 4, 41).await, Ok(5));

    cluster.clock.set(61_000);
    tokio::time::sleep(Duration::from_secs(2)).await;
    assert_refused(join(&cluster, 1, &late, 6, 60).await, "token has expired");
}

#[tokio::test(start_paused = true)]
async fn an_expired_token_removes_nobody_through_a_follower_whose_clock_is_behind() {
    seed_this_thread(65);
    let cluster = upgraded_of_size(5, Tuning::default()).await;
    let leader = cluster.leader().await;
    let token = token(&cluster, leader).await;
    let others = Vec::from_iter((1..=5).filter(|id| *id != leader));
    let behind = others[0];
    let replaced = others[1];
    cluster.cut_from(behind, &others, true);
    tokio::time::sleep(Duration::from_secs(6)).await;
    cluster.clock.set(600_000);
    cluster.offset_clock(behind, -600_000);
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(cluster.leader().await, leader);

    let rejoin = Rejoin { read_only: false, member_of: None, is_auto_join: false };
    let answer = join_or_rejoin(&cluster, behind, &token, (replaced, 40), Some(rejoin)).await;
    assert_refused(answer, "token has expired");
    assert_eq!(cluster.nodes[&leader].voters(), [(1..=5).collect()]);
}

#[tokio::test(start_paused = true)]
async fn unused_tokens_are_bounded() {
    seed_this_thread(64);
    let cluster = upgraded(Tuning::default()).await;
    let mut tokens = Vec::new();
    for _ in 0..32 {
        tokens.push(token(&cluster, 1).await);
    }
    assert_refused(cluster.nodes[&1].join_token(false, MINUTE).await, "too many");
    assert_eq!(join(&cluster, 2, &tokens[31], 4, 40).await, Ok(4));
    token(&cluster, 1).await;
}

#[tokio::test(start_paused = true)]
async fn auto_join_replaces_one_machine_at_most_twice_a_minute() {
    seed_this_thread(65);
    let cluster = upgraded(Tuning::default()).await;
    let key = ClusterKey::from_secret(cluster.secret);
    let rejoin = async |disk, is_auto_join| {
        let token = JoinToken::from_secret(&key, StorageId(disk), Vec::new()).expect("a token");
        let rejoin = Rejoin { read_only: false, member_of: None, is_auto_join };
        join_or_rejoin(&cluster, 1, &token, (9, disk), Some(rejoin)).await
    };
    assert_eq!(rejoin(40, true).await, Ok(4));
    assert_eq!(rejoin(40, true).await, Ok(4), "a repeated request");
    assert_refused(rejoin(50, true).await, "has lost its data again");
    assert_eq!(rejoin(50, false).await, Ok(5), "an operator need not wait");
    tokio::time::sleep(MINUTE).await;
    cluster.clock.set(600_000);
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(rejoin(60, true).await, Ok(6));
}

/// Asks as `auto_join` does, from the addresses of node `at`.
async fn auto_join(
    cluster: &Cluster,
    through: NodeId,
    at: NodeId,
    disk: u128,
) -> Result<NodeId, ControlError> {
    let key = ClusterKey::from_secret(cluster.secret);
    let token = JoinToken::from_secret(&key, StorageId(disk), Vec::new()).expect("a token");
    let rejoin = Rejoin { read_only: false, member_of: None, is_auto_join: true };
    join_or_rejoin(cluster, through, &token, (at, disk), Some(rejoin)).await
}

#[tokio::test(start_paused = true)]
async fn the_limit_on_replacements_survives_a_race_and_restarts_and_ends_after_a_day() {
    seed_this_thread(66);
    let mut cluster = Cluster::empty(snapshots_every(5, 0));
    cluster.app = LIMITS_REPLACEMENTS;
    for id in 1..=3 {
        cluster.start(id).await;
    }
    let members = (1..=3).map(|id| (id, place(id))).collect();
    cluster.nodes[&1].initialize(members).await.expect("a first bootstrap");
    cluster.leader().await;

    // Of five members, two may be replaced.
    for at in [14, 15] {
        join(&cluster, 1, &token(&cluster, 1).await, at, at.into()).await.expect("it joins");
    }
    assert_eq!(auto_join(&cluster, 1, 14, 140).await, Ok(6));
    cluster.kill(3).await;
    cluster.leader().await;
    let answers = tokio::join!(auto_join(&cluster, 1, 3, 30), auto_join(&cluster, 2, 15, 150));
    let waiting = match answers {
        (Ok(_), Err(_)) => 15,
        (Err(_), Ok(_)) => 3,
        other => panic!("exactly one may pass: {other:?}"),
    };

    // The log is purged, so the record must come from the stored state.
    for _ in 0..20 {
        cluster.propose(1, "a=b").await;
    }
    for id in [1, 2] {
        cluster.kill(id).await;
        cluster.start(id).await;
    }
    cluster.leader().await;
    cluster.propose(1, "a=c").await;

    // More attempts than the cluster has room for tokens.
    for disk in 200..240 {
        assert_refused(auto_join(&cluster, 1, waiting, disk).await, "a person must agree");
    }

    cluster.clock.set(25 * 3_600_000);
    tokio::time::sleep(Duration::from_secs(5)).await;
    assert_eq!(auto_join(&cluster, 1, waiting, 240).await, Ok(8));
}
