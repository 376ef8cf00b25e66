//! Fast failover: replaces a dead, cut-off or faulty leader before the election timeout.
//!
//! A voter that has missed two heartbeats probes the leader. It takes the leader for dead if the
//! connection fails, or if neither an answer nor a heartbeat comes for some time more, which
//! [`Heartbeats`] adapts to the network, and [`Patience`] to machines that stall.
//!
//! A leader that still sends heartbeats is left to the [probes](super::probes). Once they find it
//! faulty, the voters refuse its heartbeats, and take it for dead too.
//!
//! The voter also asks the others whether they see the same. If a majority does, the one among them
//! with the longest log stands for election as if the leader had handed over to it, which passes
//! the leader's lease and the pre-vote. The election itself is an ordinary one, and no read relies
//! on the lease, so a wrong suspicion costs an election and nothing else.

mod heartbeats;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use futures_util::future::{join_all, try_join};
use openraft::ServerState;
use openraft::async_runtime::watch::WatchReceiver;
use openraft::raft::TransferLeaderRequest;
use parking_lot::Mutex;
use tokio::time::{Instant, sleep, sleep_until};

use self::heartbeats::Heartbeats;
use super::status::state_name;
use super::{Inner, RETRY_PAUSE, Tuning};
use crate::gate;
use crate::patience::Patience;
use crate::peer::client::CallError;
use crate::peer::consensus::WireVote;
use crate::peer::messages::Witness;
use crate::peer::transport::Lane;
use crate::peer::wire::{MessageKind, PeerRefusal};
use crate::types::{LogId, NodeId, StoredLogId, StoredMembership, Vote, is_quorum};

/// All times but `silence` are on the [slowed clock](crate::patience). So a dead process is found as
/// fast as ever when machines stall, while a silent one gets more time.
pub(super) struct Failover {
    /// How long a leader must have been silent to be probed.
    silence: Duration,
    /// The least time that it has to answer. Both times together are longer than the shortest
    /// election timeout.
    least_answer_time: Duration,
    /// How long a call may take. A slower one would not beat the election timeout.
    call_timeout: Duration,
    /// After a silence this long, an ordinary election may begin.
    election_timeout: Duration,
    /// After a silence this long, ordinary elections are under way.
    give_up: Duration,
    patience: Arc<Patience>,
    heartbeats: Mutex<Heartbeats>,
    /// Whether the health monitor lets this node stand for election.
    pub(super) may_stand: AtomicBool,
    /// How many elections this node has begun here.
    pub(super) elections: AtomicU64,
}

impl Failover {
    pub(super) fn new(tuning: &Tuning, patience: Arc<Patience>) -> Self {
        let give_up = Duration::from_millis(2 * tuning.election_max_ms);
        let least_answer_time_ms = tuning.election_min_ms.saturating_sub(tuning.heartbeat_ms);
        Self {
            silence: Duration::from_millis(2 * tuning.heartbeat_ms),
            least_answer_time: Duration::from_millis(least_answer_time_ms),
            call_timeout: Duration::from_millis(tuning.election_min_ms),
            election_timeout: Duration::from_millis(
                tuning.election_max_ms + tuning.election_min_ms,
            ),
            give_up,
            heartbeats: Mutex::new(Heartbeats::new(give_up, patience.now())),
            patience,
            may_stand: AtomicBool::new(false),
            elections: AtomicU64::new(0),
        }
    }

    fn heard_at(&self) -> Instant {
        self.heartbeats.lock().last_at()
    }

    /// Whether the leader has missed enough heartbeats to be probed.
    fn is_probe_due(&self) -> bool {
        self.heard_at().elapsed() >= self.silence
    }

    fn silent_for(&self) -> Duration {
        self.heartbeats.lock().silent_for(self.patience.now())
    }

    /// How long a silent leader has to answer a probe. `None` while too little is known of its
    /// heartbeats.
    fn answer_time(&self) -> Option<Duration> {
        let longest_gap = self.heartbeats.lock().longest_gap()?;

        // The gaps include the stalls already, so they must not grow by the factor too.
        Some(self.least_answer_time.max(2 * longest_gap / self.patience.factor()))
    }

    /// Waits until the leader has been silent for long enough, unless it speaks meanwhile.
    async fn await_silence(&self) {
        sleep_until(self.heard_at() + self.silence).await;
    }
}

/// Watches the leader's heartbeats, and tries to replace it whenever they stop.
pub(super) async fn watch_leader(inner: Arc<Inner>) {
    let failover = &inner.failover;

    loop {
        // A read-only member gets few heartbeats. A voter can have that role while it catches up, if
        // an earlier attempt to add it as read-only has failed.
        if inner.progress.is_read_only(inner.id()) {
            inner.tick(failover.give_up).await;
            continue;
        }

        // The tick comes first while heartbeats arrive, so this timer never wakes the thread.
        let next_tick = inner.tick(inner.patience().heartbeat).deadline();
        sleep_until(next_tick.min(failover.heard_at() + failover.silence)).await;
        let silent_for = failover.silent_for();

        // A faulty leader delays ordinary elections: it answers a candidate with its longer log,
        // and the candidate then waits for it.
        let is_faulty = inner.leader().is_some_and(|leader| inner.is_faulty(leader));
        if silent_for >= failover.give_up && !is_faulty {
            inner.tick(failover.silence).await;
        } else if failover.is_probe_due() {
            inner.replace_dead_leader().await;
            sleep(RETRY_PAUSE).await;
        }
    }
}

impl Inner {
    /// Records that a leader has sent a heartbeat or entries, unless it must be refused.
    pub(super) fn admit_leader(&self, leader: NodeId, vote: Vote) -> Result<(), PeerRefusal> {
        // A replaced leader says nothing about the present one. Consensus tells it of the later
        // term.
        if vote.leader_id.term < self.vote().leader_id.term {
            return Ok(());
        }

        if self.is_faulty(leader) {
            return Err(PeerRefusal::Faulty);
        }
        self.failover.heartbeats.lock().note(vote, self.patience());
        Ok(())
    }

    /// The vote of the leader that this node follows, if it is another node.
    fn followed_vote(&self) -> Option<Vote> {
        let metrics = self.raft.server_metrics();
        let metrics = metrics.borrow_watched();
        let leader = metrics.current_leader?;
        (leader != self.id()).then_some(metrics.vote)
    }

    /// Probes the leader that has this vote. Returns this node's testimony that it is dead, or
    /// `None` if it does not look so from here.
    pub(super) async fn check_leader(&self, vote: Vote) -> Option<Witness> {
        let failover = &self.failover;

        // The asking node may have heard the last heartbeat a moment earlier.
        failover.await_silence().await;
        let heard_at = failover.heard_at();
        let is_silent = || self.followed_vote() == Some(vote) && failover.heard_at() == heard_at;
        let is_due = failover.is_probe_due();
        let leader = self.leader()?;
        if !is_due || !is_silent() {
            return None;
        }

        let member = self.member(leader)?;
        let answer_time = failover.answer_time();
        // The call's own time limit is the longer one, because the transport reports a connection
        // that timed out as unreachable too.
        let wait = answer_time.unwrap_or(failover.call_timeout);
        let timeout = self.patience().scale(wait + failover.give_up);
        let probe = self.peers.status((leader, &member), timeout);

        // A leader that answers but cannot call is about to be replaced anyway. An agreed successor
        // avoids a split vote.
        let is_overdue =
            failover.silent_for() >= failover.election_timeout.max(failover.silence + wait);
        let is_gone = is_overdue
            || self.is_faulty(leader)
            || tokio::select! {
                biased;
                probed = probe => match probed {
                    // A process that was restarted at once answers, but no longer leads.
                    Ok(polled) => polled.status.state == state_name(true, ServerState::Follower),
                    Err(error) => matches!(error, CallError::Unreachable(_)),
                },
                () = self.patience().sleep(wait) => answer_time.is_some(),
            };

        // A heartbeat or a new vote during the probe clears the suspicion.
        let is_dead = is_gone && is_silent();
        let last_log = self.raft.data_metrics().borrow_watched().last_log;
        is_dead.then(|| Witness {
            last_log: last_log.map(StoredLogId::from),
            may_stand: failover.may_stand.load(Ordering::Relaxed),
        })
    }

    /// Stands for election if a majority takes the leader for dead, and this node is the one to
    /// succeed it.
    async fn replace_dead_leader(&self) -> Option<()> {
        let us = self.id();
        let membership = self.membership();
        let voters: BTreeSet<NodeId> = membership.voter_ids().collect();
        if !gate::HAS_LEADER_CHECKS.is_enabled(self.peers.identity.format())
            || !voters.contains(&us)
        {
            return None;
        }

        let vote = self.followed_vote()?;
        let leader = self.leader()?;
        let heard_at = self.failover.heard_at();
        let others = voters.into_iter().filter(|id| ![us, leader].contains(id));
        let witnesses = self.gather_witnesses(vote, others, &membership).await?;

        let groups = membership.membership().get_joint_config();
        let is_still_silent = self.failover.heard_at() == heard_at;
        if successor(&witnesses, groups) != Some(us) || !is_still_silent {
            return None;
        }

        tracing::warn!(
            leader,
            silent_ms = heard_at.elapsed().as_millis(),
            "a majority finds the leader dead or faulty, so this node stands for election"
        );
        self.failover.elections.fetch_add(1, Ordering::Relaxed);

        // Stand as if the leader had handed over, which skips its lease and the pre-vote. Consensus
        // ignores the request if the vote has changed meanwhile.
        let request = TransferLeaderRequest::new(vote, us, None);
        self.raft.handle_transfer_leader(request).await.ok()?.ok()
    }

    /// Checks the leader from here and from the `others`, all at the same time. Returns the voters
    /// that take it for dead, or `None` as soon as this node does not.
    async fn gather_witnesses(
        &self,
        vote: Vote,
        others: impl Iterator<Item = NodeId>,
        membership: &StoredMembership,
    ) -> Option<BTreeMap<NodeId, Witness>> {
        let answer_time = self.failover.answer_time().unwrap_or_default();
        let timeout = self.patience().scale(self.failover.call_timeout + answer_time);
        let ask = async |id: NodeId| {
            let to = (id, membership.get_node(&id)?);
            let kind = MessageKind::LeaderCheck;
            let answer: Result<Option<Witness>, _> =
                self.peers.call(Lane::Heartbeat, kind, to, &WireVote(vote), timeout).await;
            Some((id, answer.ok()??))
        };

        let own_check = async { self.check_leader(vote).await.ok_or(()) };
        let other_checks = async { Ok(join_all(others.map(ask)).await) };
        let (own, answers) = try_join(own_check, other_checks).await.ok()?;

        Some(answers.into_iter().flatten().chain([(self.id(), own)]).collect())
    }
}

/// Picks the candidate for election, if the witnesses are a majority of each group of voters. The
/// candidate has the longest log among them, so all of them can vote for it. Every witness picks
/// the same node, so their votes are not split.
fn successor(witnesses: &BTreeMap<NodeId, Witness>, groups: &[BTreeSet<NodeId>]) -> Option<NodeId> {
    let (id, best) = witnesses.iter().max_by_key(|(id, witness)| {
        let last_log = witness.last_log.map(LogId::from);
        (last_log, witness.may_stand, Reverse(**id))
    })?;
    let has_quorum = is_quorum(groups, |voter| witnesses.contains_key(voter));
    (best.may_stand && has_quorum).then_some(*id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_fit_witness_with_the_longest_log_succeeds_if_a_majority_agrees() {
        let three = BTreeSet::from([1, 2, 3]);
        let five = BTreeSet::from([1, 2, 3, 4, 5]);
        let pick = |witnesses: &[(NodeId, (u64, u64), bool)], groups: &[&BTreeSet<NodeId>]| {
            let witnesses = witnesses.iter().map(|&(id, (term, index), may_stand)| {
                let last_log = Some(StoredLogId { term, index });
                let witness = Witness { last_log, may_stand };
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
