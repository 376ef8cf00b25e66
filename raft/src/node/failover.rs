//! Fast failover: replaces a leader whose process has died, without waiting for the election timeout.
//!
//! A voter takes the leader for dead when it has missed two heartbeats *and* a connection to the leader fails at once. Neither sign is
//! enough alone. A leader that is paused or cut off is silent but refuses nothing, so the timeouts deal with it. A leader behind a firewall
//! that rejects connections to it still sends heartbeats, and stays.
//!
//! Such a voter asks the others whether they see the same. If a majority does, the one among them with the longest log stands for election
//! as if the leader had handed over to it, which passes the leader's lease and the pre-vote. The election itself is an ordinary one, and
//! no read relies on the lease, so a wrong suspicion costs an election and nothing else.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use futures_util::future::join_all;
use openraft::async_runtime::watch::WatchReceiver;
use openraft::raft::TransferLeaderRequest;
use parking_lot::Mutex;
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::{Inner, RETRY_PAUSE, Tuning};
use crate::format::FAILOVER_FORMAT;
use crate::peer::client::CallError;
use crate::peer::messages::Witness;
use crate::peer::transport::Lane;
use crate::peer::wire::Kind;
use crate::types::{LogId, NodeId, StoredLogId, Vote};

pub(super) struct Failover {
    /// How long a leader must have been silent.
    silence: Duration,
    /// How long a call may take. A slower one would not beat the election timeout.
    call_timeout: Duration,
    /// After a silence this long, ordinary elections are under way.
    give_up: Duration,
    heard_at: Mutex<Instant>,
    /// Whether the health monitor lets this node stand for election.
    pub(super) may_stand: AtomicBool,
    /// How many elections this node has begun here.
    pub(super) elections: AtomicU64,
}

impl Failover {
    pub(super) fn new(tuning: &Tuning) -> Self {
        Self {
            silence: Duration::from_millis(2 * tuning.heartbeat_ms),
            call_timeout: Duration::from_millis(tuning.election_min_ms),
            give_up: Duration::from_millis(2 * tuning.election_max_ms),
            heard_at: Mutex::new(Instant::now()),
            may_stand: AtomicBool::new(false),
            elections: AtomicU64::new(0),
        }
    }

    /// A leader has sent a heartbeat or entries.
    pub(super) fn note_leader(&self) {
        *self.heard_at.lock() = Instant::now();
    }

    fn silent_for(&self) -> Duration {
        self.heard_at.lock().elapsed()
    }

    /// Waits until the leader has been silent for long enough, unless it speaks meanwhile.
    async fn await_silence(&self) {
        let due = *self.heard_at.lock() + self.silence;
        sleep_until(due).await;
    }
}

pub(super) async fn watch_leader(inner: Arc<Inner>) {
    let failover = &inner.failover;
    loop {
        failover.await_silence().await;
        let silent_for = failover.silent_for();
        if silent_for >= failover.give_up {
            sleep(failover.silence).await;
        } else if silent_for >= failover.silence {
            inner.replace_dead_leader().await;
            sleep(RETRY_PAUSE).await;
        }
    }
}

impl Inner {
    /// The vote of the leader that this node follows, if it is another node.
    fn followed_vote(&self) -> Option<Vote> {
        let metrics = self.raft.server_metrics();
        let metrics = metrics.borrow_watched();
        let leader = metrics.current_leader?;
        (leader != self.id()).then_some(metrics.vote)
    }

    /// This node's testimony that the leader with this vote is dead, or `None` if it does not look so from here.
    pub(super) async fn check_leader(&self, vote: Vote) -> Option<Witness> {
        let failover = &self.failover;
        // The asking node may have heard the last heartbeat a moment earlier.
        failover.await_silence().await;
        let is_silent =
            || self.followed_vote() == Some(vote) && failover.silent_for() >= failover.silence;
        let leader = self.leader().filter(|_| is_silent())?;
        let member = self.member(leader)?;
        // The call's own time limit is the longer one, because the transport reports a connection that timed out as unreachable too.
        let probe = self
            .peers
            .status((leader, &member), 2 * failover.call_timeout);
        let probed = timeout(failover.call_timeout, probe).await;
        let is_dead = matches!(probed, Ok(Err(CallError::Unreachable(_)))) && is_silent();
        let last_log = self.raft.data_metrics().borrow_watched().last_log;
        is_dead.then(|| Witness {
            last_log: last_log.map(StoredLogId::from),
            may_stand: failover.may_stand.load(Ordering::Relaxed),
        })
    }

    /// Stands for election if a majority takes the leader for dead, and this node is the one to succeed it.
    async fn replace_dead_leader(&self) -> Option<()> {
        let (us, membership) = (self.id(), self.membership());
        let voters: BTreeSet<NodeId> = membership.voter_ids().collect();
        if self.peers.identity.format() < FAILOVER_FORMAT || !voters.contains(&us) {
            return None;
        }
        let (vote, leader) = (self.followed_vote()?, self.leader()?);
        let own = self.check_leader(vote).await?;
        let ask = async |id: NodeId| {
            let (to, limit) = ((id, membership.get_node(&id)?), self.failover.call_timeout);
            let answer = self
                .peers
                .call::<_, Option<Witness>>(Lane::Heartbeat, Kind::LeaderCheck, to, &vote, limit)
                .await;
            Some((id, answer.ok()??))
        };
        let others = voters.into_iter().filter(|id| ![us, leader].contains(id));
        let answers = join_all(others.map(ask)).await;
        let witnesses = answers.into_iter().flatten().chain([(us, own)]).collect();
        let groups = membership.membership().get_joint_config();
        let is_still_silent = self.failover.silent_for() >= self.failover.silence;
        if successor(&witnesses, groups) != Some(us) || !is_still_silent {
            return None;
        }
        tracing::warn!(
            leader,
            "the leader is silent and a majority cannot connect to it, so this node stands for election"
        );
        self.failover.elections.fetch_add(1, Ordering::Relaxed);
        // Consensus ignores it if the vote has changed meanwhile.
        let request = TransferLeaderRequest::new(vote, us, None);
        self.raft.handle_transfer_leader(request).await.ok()?.ok()
    }
}

/// Picks the candidate for election, if the witnesses are a majority of each group of voters. The candidate has the
/// longest log among them, so all of them can vote for it. Every witness picks the same node, so their votes are not
/// split.
fn successor(witnesses: &BTreeMap<NodeId, Witness>, groups: &[BTreeSet<NodeId>]) -> Option<NodeId> {
    let is_majority = |voters: &BTreeSet<NodeId>| {
        2 * witnesses.keys().filter(|id| voters.contains(id)).count() > voters.len()
    };
    let (id, best) = witnesses.iter().max_by_key(|(id, witness)| {
        let last_log = witness.last_log.map(LogId::from);
        (last_log, witness.may_stand, Reverse(**id))
    })?;
    (best.may_stand && groups.iter().all(is_majority)).then_some(*id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_fit_witness_with_the_longest_log_succeeds_if_a_majority_agrees() {
        let (three, five) = (BTreeSet::from([1, 2, 3]), BTreeSet::from([1, 2, 3, 4, 5]));
        let pick = |witnesses: &[(NodeId, (u64, u64), bool)], groups: &[&BTreeSet<NodeId>]| {
            let witnesses = witnesses.iter().map(|&(id, (term, index), may_stand)| {
                let last_log = Some(StoredLogId { term, index });
                let witness = Witness {
                    last_log,
                    may_stand,
                };
                (id, witness)
            });
            let groups: Vec<_> = groups.iter().copied().cloned().collect();
            successor(&witnesses.collect(), &groups)
        };
        let equal = [(2, (1, 9), true), (3, (1, 9), true)];
        assert_eq!(pick(&equal, &[&three]), Some(2));
        assert_eq!(pick(&equal[..1], &[&three]), None);
        assert_eq!(pick(&equal, &[&three, &five]), None);
        let later_term = [(2, (1, 9), true), (3, (2, 5), true)];
        assert_eq!(pick(&later_term, &[&three]), Some(3));
        let one_unfit = [(2, (1, 9), false), (3, (1, 9), true)];
        assert_eq!(pick(&one_unfit, &[&three]), Some(3));
        let longest_unfit = [(2, (1, 9), false), (3, (1, 8), true)];
        assert_eq!(pick(&longest_unfit, &[&three]), None);
    }
}
