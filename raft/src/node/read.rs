//! The read path: linearizable reads through the leader's read index.

use std::time::Duration;

use openraft::ReadPolicy;
use tokio::time::Instant;

use super::errors::ReadError;
use super::{Inner, Node, RETRY_PAUSE, Route, SMALL_TIMEOUT};
use crate::peer::transport::Lane;
use crate::peer::wire::Kind;
use crate::read_barrier::{NoIndex, ReadIndex};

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
        self.wait_applied(index, end.saturating_duration_since(Instant::now()))
            .await?;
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
            Route::Here => self.read_index_as_leader().await,
            Route::To(leader) => {
                let member = self.member(leader).ok_or(NoIndex::NotLeader)?;
                let ask = self.peers.call(
                    Lane::Heartbeat,
                    Kind::ReadIndex,
                    (leader, &member),
                    &(),
                    SMALL_TIMEOUT,
                );
                match self.while_leading(leader, ask).await {
                    Some(Ok(index)) => index,
                    Some(Err(_)) | None => Err(NoIndex::Lost),
                }
            }
            Route::Nowhere => Err(NoIndex::NotLeader),
        }
    }

    /// The read index of this node as the leader, confirmed by a quorum after this call.
    pub(crate) async fn read_index_as_leader(&self) -> ReadIndex {
        match self.raft.get_read_linearizer(ReadPolicy::ReadIndex).await {
            Ok(linearizer) => Ok(linearizer.read_log_id().index()),
            Err(error) if error.forward_to_leader().is_some() => Err(NoIndex::NotLeader),
            Err(_) => Err(NoIndex::NoQuorum),
        }
    }
}
