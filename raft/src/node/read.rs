//! The read path: linearizable reads through the leader's read index.

use std::collections::BTreeSet;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use openraft::raft::linearizable_read::LinearizerOption;
use tokio::time::Instant;

use super::errors::ReadError;
use super::{Destination, Inner, Node, RETRY_PAUSE, SMALL_TIMEOUT};
use crate::peer::consensus::{Append, AppendAnswer};
use crate::peer::transport::Lane;
use crate::peer::wire::MessageKind;
use crate::read_barrier::{NoIndex, ReadIndex};
use crate::types::{NodeId, Vote, is_quorum};

impl Node {
    /// Makes the local state fit for a linearizable read: when this returns, this node has applied everything that was
    /// acknowledged anywhere before the call. Gives the index that was reached.
    pub async fn read_barrier(&self, deadline: Duration) -> Result<u64, ReadError> {
        if self.inner.peers.identity.cluster().is_none() {
            return Err(ReadError::NoCluster);
        }
        let began = Instant::now();
        let end = began + deadline;
        let index = loop {
            let waiting = self.inner.barrier.read().clone();
            let round = async { Some(waiting?.index().await) };
            match tokio::time::timeout_at(end, round).await {
                Ok(Some(Some(Ok(index)))) => break index,
                Ok(Some(Some(Err(_)))) => {}
                Ok(Some(None)) => return Err(ReadError::Overloaded),
                Ok(None) | Err(_) => return Err(ReadError::NoLeader),
            }
            if Instant::now() + RETRY_PAUSE >= end {
                return Err(ReadError::NoLeader);
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        };
        self.wait_applied(index, end.saturating_duration_since(Instant::now())).await?;
        self.inner.note_fresh(began);
        // A node that has just started or reconnected can reach its leader before it has heard any other clock.
        if !self.inner.await_reference_clock(end).await {
            return Err(ReadError::NoLeader);
        }
        Ok(index)
    }

    pub async fn wait_applied(&self, index: u64, deadline: Duration) -> Result<(), ReadError> {
        let mut applied = self.inner.progress.applied.subscribe();
        let reached = applied.wait_for(|applied| *applied >= index);
        match tokio::time::timeout(deadline, reached).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(_)) | Err(_) => Err(ReadError::NotApplied),
        }
    }
}

impl Inner {
    /// Records that this node has applied everything that was acknowledged before `at`. Reads and writes call this before they
    /// respond, so that other clusters hear that this one serves as soon as any client has seen it.
    pub(super) fn note_fresh(&self, at: Instant) {
        let mut fresh_at = self.fresh_at.lock();
        *fresh_at = (*fresh_at).max(Some(at));
    }

    /// The read index, from the leader, wherever it is.
    pub(super) async fn read_index(&self) -> ReadIndex {
        match self.route() {
            Destination::Here => self.read_index_as_leader().await,
            Destination::To(leader) => {
                let member = self.member(leader).ok_or(NoIndex::NotLeader)?;
                let ask = self.peers.call(
                    Lane::Heartbeat,
                    MessageKind::ReadIndex,
                    (leader, &member),
                    &(),
                    SMALL_TIMEOUT,
                );
                match self.while_leading(leader, ask).await {
                    Some(Ok(index)) => index,
                    Some(Err(_)) | None => Err(NoIndex::Lost),
                }
            }
            Destination::Nowhere => Err(NoIndex::NotLeader),
        }
    }

    /// The read index for a follower. It shares a round with this node's own reads.
    pub(super) async fn read_index_for_peer(&self) -> ReadIndex {
        if !matches!(self.route(), Destination::Here) {
            return Err(NoIndex::NotLeader);
        }

        let barrier = self.barrier.read().clone().ok_or(NoIndex::NotLeader)?;
        let index = barrier.index().await.ok_or(NoIndex::Lost)?;

        // The follower waits until it has applied that.
        self.commit_wanted.notify_waiters();
        index
    }

    /// The read index of this node as the leader, confirmed by a quorum after this call.
    ///
    /// openraft would confirm it with its heartbeats, but it sends one at a time, so a read would first wait for the one before.
    /// It is therefore asked only for the index, which it gives at once while its lease lasts. The lease proves nothing here.
    pub(super) async fn read_index_as_leader(&self) -> ReadIndex {
        let within_lease = LinearizerOption::new(None, true);
        let linearizer = match self.raft.get_read_linearizer(within_lease).await {
            Ok(linearizer) => linearizer,
            Err(error) if error.forward_to_leader().is_some() => return Err(NoIndex::NotLeader),
            Err(_) => return Err(NoIndex::NoQuorum),
        };

        // The index is never before the leader's first entry, so it has the leader's term.
        let read_log_id = linearizer.read_log_id();
        let vote = Vote::new_committed(**read_log_id.committed_leader_id(), self.id());

        let confirming = self.while_leading(self.id(), self.is_confirmed_by_quorum(vote));
        match tokio::time::timeout(SMALL_TIMEOUT, confirming).await {
            Ok(Some(true)) => Ok(read_log_id.index()),
            Ok(None) => Err(NoIndex::NotLeader),
            Ok(Some(false)) | Err(_) => Err(NoIndex::NoQuorum),
        }
    }

    /// Sends the voters a heartbeat, and returns whether a quorum has accepted it. No later leader was elected before it then.
    async fn is_confirmed_by_quorum(&self, vote: Vote) -> bool {
        let membership = self.membership();
        let heartbeat = Append::heartbeat(vote);
        let ask = async |voter: NodeId| {
            let to = (voter, membership.get_node(&voter)?);
            let kind = MessageKind::AppendEntries;
            let call = self.peers.call(Lane::Confirmation, kind, to, &heartbeat, SMALL_TIMEOUT);
            matches!(call.await, Ok(AppendAnswer::Success)).then_some(voter)
        };
        let others = membership.voter_ids().filter(|voter| *voter != self.id());
        let mut answers: FuturesUnordered<_> = others.map(ask).collect();

        let groups = membership.membership().get_joint_config();
        let mut confirmed = BTreeSet::from([self.id()]);
        while !is_quorum(groups, |voter| confirmed.contains(voter)) {
            let Some(answer) = answers.next().await else {
                return false;
            };
            confirmed.extend(answer);
        }
        true
    }
}
