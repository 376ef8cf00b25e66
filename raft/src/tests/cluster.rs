//! Clusters in one process, on simulated time.

use std::assert_matches;
use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use mesto_storage::MemoryDisk;

use super::harness::{Cluster, place, snapshots_every};
use crate::ControlError;
use crate::node::{ProposeError, ReadError, Tuning};
use crate::peer::wire::{ClusterKey, MessageKind, PeerRefusal, seal_request};
use crate::runtime::{random_u128, seed_this_thread};
use crate::types::{Address, ClusterId, Party, StorageId};

const SOON: Duration = Duration::from_secs(2);

fn command(text: &str) -> Bytes {
    Bytes::copy_from_slice(text.as_bytes())
}

#[tokio::test(start_paused = true)]
async fn a_command_is_decided_through_any_node_and_read_on_any_node() {
    seed_this_thread(1);
    let cluster = Cluster::new(3, Tuning::default()).await;
    let mut last = 0;
    for (id, name) in [(1, "one"), (2, "two"), (3, "three")] {
        let decided = cluster.propose(id, &format!("desk={name}")).await;
        assert!(decided.index > last, "the log goes on");
        last = decided.index;
        for reader in [1, 2, 3] {
            let index = cluster.nodes[&reader].read_barrier(SOON).await.expect("a quorum is there");
            assert!(index >= last, "a read sees every acknowledged write");
            assert_eq!(cluster.value(reader, "desk").as_deref(), Some(format!("={name}").as_str()));
        }
    }
    cluster.converge().await;
}

#[tokio::test(start_paused = true)]
async fn many_commands_at_once_are_each_decided_once() {
    seed_this_thread(2);
    let cluster = Cluster::new(3, Tuning::default()).await;
    let before = cluster.network.frames.load(Ordering::SeqCst);
    let proposals = (0..600_u64).map(|number| {
        let node = cluster.nodes[&(number % 3 + 1)].clone();
        async move {
            node.propose(command(&format!("desk-{number}=x")), SOON, "test")
                .await
                .expect("it is decided")
                .index
        }
    });
    let mut indexes = futures_util::future::join_all(proposals).await;
    let frames = cluster.network.frames.load(Ordering::SeqCst) - before;
    indexes.sort_unstable();
    indexes.dedup();
    assert_eq!(indexes.len(), 600, "every command has an entry of its own");
    assert!(frames < 200, "they travel in batches: {frames} frames");
}

#[tokio::test(start_paused = true)]
async fn service_goes_on_without_the_leader_and_nothing_acknowledged_is_lost() {
    seed_this_thread(3);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    for round in 0..5 {
        let leader = cluster.leader().await;
        let through = cluster.any_but(leader);
        let key = format!("round-{round}");
        let first = cluster.propose(leader, &format!("{key}=a")).await;
        cluster.kill(leader).await;
        let killed = tokio::time::Instant::now();
        // The same command again, after a failover: answered as the first time, not applied twice.
        let again = cluster.propose(through, &format!("{key}=a")).await;
        assert!(
            killed.elapsed() < Duration::from_millis(1_500),
            "no service for {:?}",
            killed.elapsed()
        );
        assert_eq!(again.reply, first.reply);
        cluster.start(leader).await;
        cluster.converge().await;
    }
    for round in 0..5 {
        assert_eq!(cluster.value(1, &format!("round-{round}")).as_deref(), Some("=a"));
    }
}

/// A cluster announces that it serves once it has been fresh, which must not wait for the next
/// probe.
#[tokio::test(start_paused = true)]
async fn a_node_is_fresh_when_it_has_answered_a_write_or_a_read() {
    seed_this_thread(4);
    let cluster = Cluster::new(3, Tuning::default()).await;
    let leader = cluster.leader().await;
    let node = &cluster.nodes[&leader];
    for round in 0..10 {
        tokio::time::sleep(Duration::from_millis(17)).await;
        let began = tokio::time::Instant::now();
        if round % 2 == 0 {
            cluster.propose(leader, "desk=taken").await;
        } else {
            node.read_barrier(SOON).await.expect("it leads");
        }
        let age = node.staleness();
        assert!(age.is_some_and(|age| age <= began.elapsed()), "{age:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_minority_neither_acknowledges_nor_answers_linearizable_reads() {
    seed_this_thread(4);
    let cluster = Cluster::new(3, Tuning::default()).await;
    let leader = cluster.leader().await;
    cluster.cut(leader, true);
    let alone = &cluster.nodes[&leader];
    let written = alone.propose(command("desk=alone"), SOON, "test").await;
    assert_matches!(written, Err(ProposeError::Unknown | ProposeError::NoLeader));
    assert_eq!(alone.read_barrier(SOON).await, Err(ReadError::NoLeader));
    let other = cluster.any_but(leader);
    let decided = cluster.propose(other, "desk=majority").await;
    assert!(alone.staleness().is_none_or(|age| age > Duration::from_secs(1)));
    cluster.cut(leader, false);
    let index = alone.read_barrier(Duration::from_secs(5)).await.expect("it is back");
    assert!(index >= decided.index);
    assert_eq!(cluster.value(leader, "desk"), cluster.value(other, "desk"));
}

#[tokio::test(start_paused = true)]
async fn all_nodes_restart_and_still_have_everything() {
    seed_this_thread(5);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    for number in 0..50 {
        cluster.propose(number % 3 + 1, &format!("desk-{number}=taken")).await;
    }
    for id in 1..=3 {
        cluster.kill(id).await;
    }
    for id in 1..=3 {
        cluster.start(id).await;
    }
    cluster.leader().await;
    cluster.nodes[&2].read_barrier(SOON).await.expect("a quorum is there");
    for number in 0..50 {
        assert_eq!(cluster.value(2, &format!("desk-{number}")).as_deref(), Some("=taken"));
    }
}

#[tokio::test(start_paused = true)]
async fn leadership_is_handed_over_without_a_gap() {
    seed_this_thread(7);
    let cluster = Cluster::new(3, Tuning::default()).await;
    let leader = cluster.leader().await;
    let began = tokio::time::Instant::now();
    cluster.nodes[&leader].transfer_leader(None).await.expect("it is handed over");
    let through = cluster.any_but(leader);
    cluster.propose(through, "desk=after").await;
    assert!(began.elapsed() < Duration::from_millis(100), "no service for {:?}", began.elapsed());
    assert_ne!(cluster.leader().await, leader);
    let refused = cluster.nodes[&leader].transfer_leader(Some(9)).await;
    assert_matches!(refused, Err(ControlError::Refused(_)));
}

#[tokio::test(start_paused = true)]
async fn bootstrap_happens_once() {
    seed_this_thread(8);
    let cluster = Cluster::new(3, Tuning::default()).await;
    let initial_members: BTreeMap<_, _> = (1..=3).map(|id| (id, place(id))).collect();
    for id in 1..=3 {
        let again = cluster.nodes[&id].initialize(initial_members.clone()).await;
        assert_eq!(again, Err(ControlError::AlreadyInitialized));
    }
}

#[tokio::test(start_paused = true)]
async fn members_come_and_go_and_a_removed_id_never_returns() {
    seed_this_thread(9);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    cluster.propose(1, "desk=before").await;
    cluster.start(4).await;
    cluster.nodes[&2].add_node(4, place(4)).await.expect("a fresh node is taken in");
    cluster.converge().await;
    assert_eq!(cluster.value(4, "desk").as_deref(), Some("=before"));
    let leader = cluster.leader().await;
    let gone = [1, 2, 3].into_iter().find(|id| *id != leader).expect("two followers");
    cluster.nodes[&leader].remove_node(gone).await.expect("a follower is removed");
    cluster.propose(leader, "desk=after").await;
    let removed = cluster.nodes.remove(&gone).expect("it still runs");
    assert!(
        removed.propose(command("desk=ghost"), SOON, "test").await.is_err(),
        "a removed node is not heard"
    );
    assert_eq!(cluster.value(leader, "desk").as_deref(), Some("=after"));
    // A retry, as from a client that got no response, leaves the removal in place.
    cluster.nodes[&leader].remove_node(gone).await.expect("it is gone already");
    cluster.nodes[&leader].add_node(4, place(4)).await.expect("it is a voter already");
    let itself = cluster.nodes[&leader].add_node(leader, place(leader)).await;
    assert_eq!(itself, Ok(()), "who leads is a voter already");
    let back = cluster.nodes[&leader].add_node(gone, place(gone)).await;
    assert_matches!(back, Err(ControlError::Refused(_)));
}

/// Consensus accepts one change at a time and refuses the next. A caller that retries after a lost
/// response, or requests another change meanwhile, does not see that refusal.
#[tokio::test(start_paused = true)]
async fn changes_of_the_membership_wait_for_each_other() {
    seed_this_thread(28);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    cluster.propose(1, "desk=before").await;
    cluster.start(4).await;
    cluster.start(5).await;
    let nodes = &cluster.nodes;
    let (first, again, other) = tokio::join!(
        nodes[&1].add_node(4, place(4)),
        nodes[&2].add_node(4, place(4)),
        nodes[&3].add_node(5, place(5)),
    );
    assert_eq!((first, again, other), (Ok(()), Ok(()), Ok(())));
    cluster.converge().await;
    let leader = cluster.leader().await;
    let status = cluster.nodes[&leader].status();
    assert_eq!(status.members.iter().filter(|member| member.voter).count(), 5);
}

/// The addresses of all members are in a record of bounded size.
#[tokio::test(start_paused = true)]
async fn a_member_that_the_record_has_no_room_for_is_refused() {
    seed_this_thread(29);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    cluster.start(4).await;
    let long = |bytes: usize| Address { http: "h".repeat(bytes), ..place(4) };
    let refused = cluster.nodes[&1].add_node(4, long(2_500)).await;
    assert_matches!(refused, Err(ControlError::Refused(_)));
    let added = cluster.nodes[&1].add_node(4, long(1_500)).await;
    added.expect("there is room for it, twice over");
    cluster.propose(4, "desk=x").await;
}

#[tokio::test(start_paused = true)]
async fn a_wiped_disk_is_refused_under_its_old_id() {
    seed_this_thread(10);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    let leader = cluster.leader().await;
    let wiped = cluster.any_but(leader);
    cluster.kill(wiped).await;
    cluster.disks.insert(wiped, (MemoryDisk::new(), StorageId(random_u128())));
    cluster.start(wiped).await;
    cluster.propose(leader, "desk=two-of-three").await;
    tokio::time::sleep(Duration::from_secs(2)).await;
    let status = cluster.nodes[&wiped].status();
    assert_eq!(
        (status.cluster, status.applied, status.leader),
        (None, 0, None),
        "it was not admitted"
    );
    // With the other follower gone too there is no quorum, and the wiped node must not make one.
    let last = [1, 2, 3].into_iter().find(|id| ![leader, wiped].contains(id)).expect("three nodes");
    cluster.kill(last).await;
    let written = cluster.nodes[&leader].propose(command("desk=lost"), SOON, "test").await;
    assert!(written.is_err(), "a wiped disk voted: {written:?}");
}

#[tokio::test(start_paused = true)]
async fn removal_that_would_lose_the_majority_is_refused() {
    seed_this_thread(31);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    let leader = cluster.leader().await;
    let followers: Vec<_> = (1..=3).filter(|id| *id != leader).collect();
    let dead = followers[0];
    let needed = followers[1];
    cluster.kill(dead).await;
    let wrong = cluster.nodes[&leader].remove_node(needed).await;
    assert_matches!(wrong, Err(ControlError::Refused(_)));
    cluster.propose(leader, "desk=served").await;
    let right = cluster.nodes[&leader].remove_node(dead).await;
    assert_eq!(right, Ok(()));
    cluster.propose(needed, "desk=still").await;
}

#[tokio::test(start_paused = true)]
async fn removal_of_a_stopped_voter_of_two_is_refused_before_it_is_logged() {
    seed_this_thread(32);
    let mut cluster = Cluster::new(2, Tuning::default()).await;
    let leader = cluster.leader().await;
    cluster.propose(leader, "desk=served").await;
    let stopped = 3 - leader;
    cluster.kill(stopped).await;

    let node = &cluster.nodes[&leader];
    let last_log = node.status().last_log;
    let answer = node.remove_node(stopped).await;
    assert_matches!(answer, Err(ControlError::Refused(_)));
    assert_eq!(node.status().last_log, last_log);
}

#[tokio::test(start_paused = true)]
async fn a_receiver_says_why_it_refuses() {
    seed_this_thread(28);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    cluster.start(4).await;
    cluster.nodes[&1].add_node(4, place(4)).await.expect("it is taken in");
    cluster.nodes[&1].remove_node(4).await.expect("it is removed");
    cluster.kill(4).await;
    cluster.converge().await;
    let id = cluster.nodes[&1].status().cluster.expect("it has one");
    let id = u128::from_str_radix(&id, 16).expect("it is hexadecimal");
    let storage = |node| cluster.disks[&node].1;
    let format = 6;
    let party = |node, storage| Party { node, storage, format };
    let key = ClusterKey::from_secret(cluster.secret);
    let receiver = cluster.nodes[&1].receiver();
    let ask = async |cluster, from, to, to_storage| {
        let body = Vec::new();
        let request = seal_request(&key, MessageKind::Status, cluster, from, to, to_storage, body);
        let answer = receiver.receive(request.frame.clone()).await;
        let answer = request.open_answer(&key, &answer.expect("it answers"));
        answer.expect("it is authentic").map(drop)
    };
    let ours = Some(ClusterId(id));
    let us = Some(storage(1));
    let peer = party(2, storage(2));
    assert_eq!(ask(ours, peer, 1, us).await, Ok(()));
    assert_eq!(ask(ours, peer, 3, us).await, Err(PeerRefusal::Node));
    assert_eq!(ask(ours, peer, 1, Some(storage(3))).await, Err(PeerRefusal::Storage));
    assert_eq!(ask(ours, peer, 1, None).await, Err(PeerRefusal::Storage));
    assert_eq!(ask(None, peer, 1, us).await, Err(PeerRefusal::Cluster));
    assert_eq!(ask(Some(ClusterId(!id)), peer, 1, us).await, Err(PeerRefusal::Cluster));
    let wiped = party(2, StorageId(random_u128()));
    assert_eq!(ask(ours, wiped, 1, us).await, Err(PeerRefusal::Sender));
    let removed = party(4, storage(4));
    assert_eq!(ask(ours, removed, 1, us).await, Err(PeerRefusal::Removed));
    // An unknown sender may be a member that joined after this node's latest membership.
    let unknown = party(5, StorageId(random_u128()));
    assert_eq!(ask(ours, unknown, 1, us).await, Ok(()));
    // A format mismatch is reported whatever else is wrong, because the rest of the message may
    // mean something else in that format.
    let format = format + 1;
    let newer = Party { format, ..removed };
    assert_eq!(ask(None, newer, 1, us).await, Err(PeerRefusal::Format { theirs: 6 }));
}

#[tokio::test(start_paused = true)]
async fn another_secret_is_not_heard() {
    seed_this_thread(11);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    cluster.secret = b"another";
    cluster.start(4).await;
    let refused = cluster.nodes[&1].add_node(4, place(4)).await;
    assert_matches!(refused, Err(ControlError::Refused(_)));
    // Nor does the stranger hear this cluster, where it is asked to take the others in.
    let initial_members = BTreeMap::from([(1, place(1)), (4, place(4))]);
    let refused = cluster.nodes[&4].initialize(initial_members).await;
    assert_matches!(refused, Err(ControlError::Refused(_)));
}

#[tokio::test(start_paused = true)]
async fn replicated_time_never_runs_backwards() {
    seed_this_thread(12);
    let tuning = Tuning { max_clock_skew_ms: 60_000, ..Tuning::default() };
    let mut cluster = Cluster::new(3, tuning).await;
    let times = |cluster: &Cluster| [1, 2, 3].map(|id| cluster.nodes[&id].state().applied().now_ms);
    cluster.clock.set(5_000);
    cluster.propose(1, "a=1").await;
    cluster.clock.set(1_000);
    cluster.propose(2, "b=1").await;
    cluster.converge().await;
    assert_eq!(times(&cluster), [5_000; 3]);
    cluster.clock.set(6_000);
    cluster.propose(3, "c=1").await;
    cluster.converge().await;
    assert_eq!(times(&cluster), [6_000; 3]);
    // Nor after a restart from a state that has all of it, so that no entry is applied again.
    for id in 1..=3 {
        let snapshot = cluster.nodes[&id].snapshot().await;
        snapshot.expect("a snapshot is built");
    }
    for id in 1..=3 {
        cluster.kill(id).await;
    }
    cluster.clock.set(2_000);
    for id in 1..=3 {
        cluster.start(id).await;
    }
    cluster.leader().await;
    cluster.propose(1, "d=1").await;
    cluster.converge().await;
    assert_eq!(times(&cluster), [6_000; 3]);
}

#[tokio::test(start_paused = true)]
async fn a_command_that_is_too_long_is_refused() {
    seed_this_thread(13);
    let cluster = Cluster::new(1, Tuning::default()).await;
    let long = Bytes::from(vec![b'x'; crate::MAX_COMMAND_BYTES + 1]);
    assert_eq!(cluster.nodes[&1].propose(long, SOON, "test").await, Err(ProposeError::TooLarge));
    let longest = Bytes::from([b"k=".to_vec(), vec![b'x'; 5_000]].concat());
    cluster.nodes[&1].propose(longest, SOON, "test").await.expect("within the bound");
}

/// Returns the trace of a run, which must be the same for the same seed.
fn trace(seed: u64) -> Vec<String> {
    let runtime =
        tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build();
    runtime.expect("a runtime").block_on(async {
        seed_this_thread(seed);
        let mut cluster = Cluster::new(3, Tuning::default()).await;
        let mut trace = Vec::new();
        let began = tokio::time::Instant::now();
        for round in 0..3 {
            let leader = cluster.leader().await;
            let decided = cluster.propose(cluster.any_but(leader), &format!("round={round}")).await;
            cluster.kill(leader).await;
            let next = cluster.leader().await;
            cluster.start(leader).await;
            let seen = cluster.converge().await;
            let frames = cluster.network.frames.load(Ordering::SeqCst);
            trace.push(format!(
                "{leader} {decided:?} {next} {seen:?} {frames} {:?}",
                began.elapsed()
            ));
        }
        trace
    })
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let first = trace(42);
    assert_eq!(first, trace(42));
    assert_ne!(first, trace(43), "another seed draws other time-outs");
}

#[tokio::test(start_paused = true)]
async fn writes_through_a_follower_do_not_wait_for_a_leader_that_is_cut_off() {
    seed_this_thread(14);
    let cluster = Cluster::new(3, Tuning::default()).await;
    let leader = cluster.leader().await;
    let through = cluster.any_but(leader);
    cluster.cut(leader, true);
    let began = tokio::time::Instant::now();
    // Far more than are forwarded at once: all of them must get past the leader that is gone.
    let writes = (0..64).map(|number| cluster.propose_owned(through, format!("desk-{number}=x")));
    futures_util::future::join_all(writes).await;
    let took = began.elapsed();
    assert!(took < Duration::from_millis(1_500), "no service for {took:?}");
}

#[tokio::test(start_paused = true)]
async fn large_batch_lost_by_a_deposed_leader_does_not_block_its_next_term() {
    seed_this_thread(28);
    // Its entries give way to the next leader's log, or to a snapshot.
    for (tuning, by_snapshot) in [(Tuning::default(), false), (snapshots_every(10, 0), true)] {
        let cluster = Cluster::new(3, tuning).await;
        let leader = cluster.leader().await;
        let node = &cluster.nodes[&leader];
        let other = cluster.any_but(leader);
        cluster.cut(leader, true);
        let large_batch = (0..64).map(|_| node.propose(command("lost=x"), SOON, "test"));
        for outcome in futures_util::future::join_all(large_batch).await {
            assert_matches!(outcome, Err(ProposeError::Unknown));
        }
        // Fewer than it lost, so that its log is longer than the one that counts.
        for _ in 0..30 {
            cluster.propose(other, "desk=x").await;
        }
        tokio::time::sleep(SOON).await;
        let purged = cluster.nodes[&other].status().purged;
        assert_eq!(purged > Some(10), by_snapshot);
        cluster.cut(leader, false);
        cluster.converge().await;
        let handed = cluster.nodes[&other].transfer_leader(Some(leader)).await;
        handed.expect("it has caught up");
        assert_eq!(cluster.leader().await, leader);
        let decided = node.propose(command("desk=y"), SOON, "test").await;
        decided.expect("nothing holds it up");
        assert_eq!(cluster.value(leader, "lost"), None);
    }
}

#[tokio::test(start_paused = true)]
async fn a_bootstrap_that_is_asked_for_twice_at_once_makes_one_cluster() {
    seed_this_thread(15);
    let mut cluster = Cluster::empty(Tuning::default());
    for id in 1..=3 {
        cluster.start(id).await;
    }
    let initial_members: BTreeMap<_, _> = (1..=3).map(|id| (id, place(id))).collect();
    let node = &cluster.nodes[&1];
    let (one, two) =
        tokio::join!(node.initialize(initial_members.clone()), node.initialize(initial_members));
    let made: Vec<_> = [one, two].into_iter().flatten().collect();
    assert!(!made.is_empty(), "one of them succeeds");
    cluster.leader().await;
    cluster.propose(2, "desk=x").await;
    assert_eq!(cluster.nodes[&3].status().cluster.as_ref(), made.first());
}

#[tokio::test(start_paused = true)]
async fn a_learner_that_does_not_answer_is_not_made_a_voter() {
    seed_this_thread(27);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    cluster.propose(1, "desk=before").await;
    cluster.start(4).await;
    let leader = cluster.leader().await;
    // The node can report its identity, and do nothing more.
    cluster.disks[&4].0.fail_writes(true);
    let refused = cluster.nodes[&leader].add_node(4, place(4)).await;
    assert_matches!(refused, Err(ControlError::Refused(_)));
    let status = cluster.nodes[&leader].status();
    let voters: Vec<_> = status.members.iter().filter(|member| member.voter).collect();
    assert_eq!(voters.len(), 3, "the majority is still two of three");
    // Its store has failed before consensus had anything to write; it must not live on like that.
    let failed = tokio::time::timeout(SOON, cluster.nodes[&4].failed()).await;
    assert!(failed.is_ok(), "a node whose store has failed ends");
    cluster.kill(4).await;
    cluster.disks[&4].0.fail_writes(false);
    cluster.start(4).await;
    let added = cluster.nodes[&leader].add_node(4, place(4)).await;
    added.expect("it goes on where it was left");
    cluster.converge().await;
}

/// It has heard from a leader whose last entries, its own admission among them, were never
/// committed.
#[tokio::test(start_paused = true)]
async fn a_node_whose_admission_was_lost_can_be_admitted_again() {
    seed_this_thread(35);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    cluster.propose(1, "desk=before").await;
    cluster.start(4).await;
    let deposed = cluster.leader().await;
    cluster.cut_from(deposed, &[1, 2, 3], true);
    let begun = cluster.nodes[&deposed].add_node(4, place(4));
    let lost = tokio::time::timeout(Duration::from_secs(5), begun).await;
    assert!(!matches!(lost, Ok(Ok(()))), "without a majority: {lost:?}");
    let in_ours = cluster.nodes[&4].status().cluster;
    assert_eq!(in_ours, cluster.nodes[&deposed].status().cluster);

    let others: Vec<_> = (1..=3).filter(|id| *id != deposed).collect();
    let leader = loop {
        let leads = |id: &&u64| cluster.nodes[id].status().state == "leader";
        if let Some(leader) = others.iter().find(leads) {
            break *leader;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    };
    let after = cluster.propose(leader, "desk=after").await;
    cluster.cut_from(deposed, &[1, 2, 3], false);
    // Its own entries make way for those of the new leader.
    let mut applied = cluster.nodes[&deposed].applied();
    let caught_up = applied.wait_for(|index| *index >= after.index);
    let caught_up = tokio::time::timeout(SOON, caught_up).await;
    assert!(caught_up.is_ok_and(|applied| applied.is_ok()));
    assert_eq!(cluster.nodes[&leader].status().members.len(), 3);
    let added = cluster.nodes[&leader].add_node(4, place(4)).await;
    added.expect("it is admitted by the next leader");
    cluster.converge().await;
}

#[tokio::test(start_paused = true)]
async fn power_loss_on_all_nodes_loses_no_acknowledged_write() {
    for seed in 100..120 {
        seed_this_thread(seed);
        let mut cluster = Cluster::new(3, Tuning::default()).await;
        for number in 0..30 {
            cluster.propose(number % 3 + 1, &format!("desk-{number}=taken")).await;
        }
        for id in 1..=3 {
            cluster.lose_power(id, seed).await;
        }
        for id in 1..=3 {
            cluster.start(id).await;
        }
        cluster.leader().await;
        cluster.nodes[&2].read_barrier(SOON).await.expect("a quorum is there");
        for number in 0..30 {
            let value = cluster.value(2, &format!("desk-{number}"));
            assert_eq!(value.as_deref(), Some("=taken"), "seed {seed}");
        }
    }
}
