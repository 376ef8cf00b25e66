//! The read path: linearizable reads through the leader's read index.
//!
//! Any node serves reads from its own state. That state may lag, and a node that takes itself for
//! the leader may have been replaced. So a read first takes these steps (Raft's ReadIndex):
//!
//! 1. It waits at the [barrier](crate::read_barrier), where concurrent reads share one round.
//! 2. The round asks the leader for its *read index*, which covers every acknowledged write.
//! 3. The leader gives that index only after a quorum has confirmed that it still leads.
//! 4. The read waits until this node has applied the log up to that index.
//!
//! A leader's lease could save step 3, but a restarted follower would forget the lease. So no read
//! relies on one.

use std::collections::BTreeSet;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use openraft::raft::linearizable_read::LinearizerOption;
use tokio::time::Instant;

use super::errors::ReadError;
use super::{Destination, Inner, Node, RETRY_PAUSE};
use crate::peer::consensus::{Append, AppendAnswer};
use crate::peer::transport::Lane;
use crate::peer::wire::MessageKind;
use crate::read_barrier::{NoIndex, ReadIndex};
use crate::types::{NodeId, Vote, is_quorum};

/// How much longer than a round trip the usual voters have to confirm, before all are asked.
const HEDGE_DELAY: Duration = Duration::from_millis(2);

impl Node {
    /// Prepares a linearizable read. When this returns, the local state has every write that was
    /// acknowledged anywhere before the call. Returns the read index.
    pub async fn read_barrier(&self, deadline: Duration) -> Result<u64, ReadError> {
        if self.inner.peers.identity.cluster().is_none() {
            return Err(ReadError::NoCluster);
        }

        let began = Instant::now();
        let end = began + self.inner.patience().extend(deadline);

        // A round fails during an election, for example. A read has no effect, so it is safe to
        // repeat until the deadline.
        let index = loop {
            if let Ok(index) = self.inner.await_round(end).await? {
                break index;
            }
            if Instant::now() + RETRY_PAUSE >= end {
                return Err(ReadError::NoLeader);
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        };

        self.wait_applied_until(index, end).await?;
        self.inner.note_fresh(began);

        // A read also needs the right time. A node that has just started or reconnected can reach
        // its leader before it has heard any other clock.
        if !self.inner.await_reference_clock(end).await {
            return Err(ReadError::NoLeader);
        }
        Ok(index)
    }

    /// Waits until this node has applied the log up to `index`, for at most `deadline`. Like
    /// every deadline of a node, that is extended while machines stall.
    pub async fn wait_applied(&self, index: u64, deadline: Duration) -> Result<(), ReadError> {
        let inner = &self.inner;
        let end = Instant::now() + inner.patience().extend(deadline);

        // The leader holds entries back from a read-only member until it asks for a read index.
        let is_behind = *inner.progress.applied.borrow() < index;
        if is_behind
            && inner.progress.is_read_only(inner.id())
            && let Some(barrier) = &*inner.barrier.read()
        {
            barrier.request_round();
        }

        self.wait_applied_until(index, end).await
    }

    async fn wait_applied_until(&self, index: u64, end: Instant) -> Result<(), ReadError> {
        let mut applied = self.inner.progress.applied.subscribe();
        let reached = applied.wait_for(|applied| *applied >= index);
        match tokio::time::timeout_at(end, reached).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(_)) | Err(_) => Err(ReadError::NotApplied),
        }
    }
}

impl Inner {
    /// Waits at the barrier for the result of the next round. An outer error ends the read, while
    /// a round without an index may be repeated.
    pub(super) async fn await_round(&self, end: Instant) -> Result<ReadIndex, ReadError> {
        // A node that is stopping has no barrier.
        let barrier = self.barrier.read().clone().ok_or(ReadError::NoLeader)?;

        match tokio::time::timeout_at(end, barrier.index()).await {
            Ok(Some(result)) => Ok(result),
            Ok(None) => Err(ReadError::Overloaded),
            Err(_) => Err(ReadError::NoLeader),
        }
    }

    /// Runs one round of the barrier: gets the read index from the leader, wherever that is.
    pub(super) async fn read_index(&self) -> ReadIndex {
        match self.route() {
            Destination::Here => self.read_index_as_leader().await,
            Destination::To(leader) => self.read_index_as_follower(leader).await,
            Destination::Nowhere => Err(NoIndex::NotLeader),
        }
    }

    /// Asks the leader for the read index. It answers in [`Self::read_index_for_peer`].
    async fn read_index_as_follower(&self, leader: NodeId) -> ReadIndex {
        let member = self.member(leader).ok_or(NoIndex::NotLeader)?;
        let call = self.peers.call(
            Lane::Heartbeat,
            MessageKind::ReadIndex,
            (leader, &member),
            &(),
            self.small_timeout(),
        );

        match self.while_leading(leader, call).await {
            Some(Ok(index)) => index,
            Some(Err(_)) | None => Err(NoIndex::Lost),
        }
    }

    /// Answers a follower's request for the read index.
    pub(super) async fn read_index_for_peer(&self, follower: NodeId) -> ReadIndex {
        if !matches!(self.route(), Destination::Here) {
            return Err(NoIndex::NotLeader);
        }

        // The follower will wait until it has applied the read index, so its entries and the commit
        // index must not be held back. Most of them can travel during the round.
        self.followers.want(follower, *self.progress.applied.borrow());

        // The request waits at the barrier too, so it shares a round with this node's own reads.
        let barrier = self.barrier.read().clone().ok_or(NoIndex::NotLeader)?;
        let index = barrier.index().await.ok_or(NoIndex::Lost)??;

        self.followers.want(follower, index);
        Ok(index)
    }

    /// Returns the read index of this node as the leader, confirmed by a quorum after this call.
    pub(super) async fn read_index_as_leader(&self) -> ReadIndex {
        // openraft could confirm the index itself, but it sends each follower one heartbeat at a
        // time, so a read would first wait for the one before. It is therefore asked only for the
        // index, which it gives at once while its lease lasts. The lease proves nothing here.
        let within_lease = LinearizerOption::new(None, true);
        let linearizer = match self.raft.get_read_linearizer(within_lease).await {
            Ok(linearizer) => linearizer,
            Err(error) if error.forward_to_leader().is_some() => return Err(NoIndex::NotLeader),
            Err(_) => return Err(NoIndex::NoQuorum),
        };

        // The index is never before the leader's first entry, so it has the leader's term.
        let read_log_id = linearizer.read_log_id();
        let vote = Vote::new_committed(**read_log_id.committed_leader_id(), self.id());

        // Confirm that this node still leads in that term. A later leader could have acknowledged
        // writes that the index does not cover.
        let confirming = self.while_leading(self.id(), self.is_confirmed_by_quorum(vote));
        match tokio::time::timeout(self.small_timeout(), confirming).await {
            Ok(Some(true)) => Ok(read_log_id.index()),
            Ok(None) => Err(NoIndex::NotLeader),
            Ok(Some(false)) | Err(_) => Err(NoIndex::NoQuorum),
        }
    }

    /// Sends other voters a heartbeat with `vote`, and returns whether a quorum accepts it.
    ///
    /// That proves that no later leader was elected before this call. Any two quorums share a
    /// voter, and one that has voted in a later term refuses the heartbeat.
    async fn is_confirmed_by_quorum(&self, vote: Vote) -> bool {
        let membership = self.membership();
        let heartbeat = Append::heartbeat(vote);

        // A call yields its voter if that has accepted.
        let ask = async |voter: NodeId| {
            let to = (voter, membership.get_node(&voter)?);
            let kind = MessageKind::AppendEntries;
            let call =
                self.peers.call(Lane::Confirmation, kind, to, &heartbeat, self.small_timeout());
            matches!(call.await, Ok(AppendAnswer::Success)).then_some(voter)
        };

        // The voters that formed the last quorum are asked first, and the spare ones only if one of
        // those fails or is late.
        let others = membership.voter_ids().filter(|voter| *voter != self.id());
        let (usual, mut spare): (Vec<_>, Vec<_>) =
            others.partition(|voter| self.last_quorum.lock().contains(voter));
        let mut answers: FuturesUnordered<_> = usual.into_iter().map(&ask).collect();
        let round_trip = self.peers.round_trips.to_majority(membership.voter_ids());
        let hedge_at = Instant::now() + round_trip + HEDGE_DELAY;

        // While the membership changes there are two groups of voters, and a majority of each is
        // needed.
        let groups = membership.membership().get_joint_config();
        let mut confirmed = BTreeSet::from([self.id()]);
        while !is_quorum(groups, |voter| confirmed.contains(voter)) {
            if answers.is_empty() && spare.is_empty() {
                return false;
            }

            let accepting = tokio::select! {
                biased;
                answer = answers.next() => answer.flatten(),
                () = tokio::time::sleep_until(hedge_at), if !spare.is_empty() => None,
            };
            if let Some(voter) = accepting {
                confirmed.insert(voter);
            } else {
                answers.extend(spare.drain(..).map(&ask));
            }
        }

        *self.last_quorum.lock() = confirmed;
        true
    }
}
