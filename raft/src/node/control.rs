//! Routes membership changes, leadership transfers and format upgrades to the leader.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use tokio::time::Instant;

use super::membership::MEMBERSHIP_TIMEOUT;
use super::{Inner, Node, RETRY_PAUSE};
use crate::admissions::LearnerRole;
use crate::peer::client::CallError;
use crate::peer::messages::{ControlAnswer, ControlError, ControlRequest};
use crate::peer::transport::Lane;
use crate::peer::wire::{MessageKind, PeerRefusal};
use crate::types::{Address, NodeId};

/// How long an operator's request waits for a leader.
pub(super) const LEADER_TIMEOUT: Duration = Duration::from_secs(3);

impl Node {
    /// Hands leadership to `to`, or to the other voter with the longest log. Works on any node.
    pub fn transfer_leader(&self, to: Option<NodeId>) -> BoxFuture<'_, ControlAnswer> {
        Box::pin(self.control(ControlRequest::TransferLeader { to }))
    }

    /// Adds a running node that belongs to no cluster: first as a learner, until it has caught up,
    /// then as a voter. Works on any node.
    pub fn add_node(&self, id: NodeId, address: Address) -> BoxFuture<'_, ControlAnswer> {
        Box::pin(self.control(ControlRequest::AddNode {
            id,
            peer: address.peer,
            http: address.http,
        }))
    }

    /// Like [`Node::add_node`], but the node stays a learner for good: it serves reads and forwards
    /// commands, and no commit waits for it.
    pub fn add_read_only_node(&self, id: NodeId, address: Address) -> BoxFuture<'_, ControlAnswer> {
        Box::pin(self.control(ControlRequest::AddReadOnlyNode {
            id,
            peer: address.peer,
            http: address.http,
        }))
    }

    /// Removes a node for good. Works on any node.
    pub fn remove_node(&self, id: NodeId) -> BoxFuture<'_, ControlAnswer> {
        Box::pin(self.control(ControlRequest::RemoveNode { id }))
    }

    /// Has the leader carry a request out, wherever the leader is.
    pub(super) async fn control(&self, request: ControlRequest) -> ControlAnswer {
        let inner = &self.inner;
        if inner.peers.identity.cluster().is_none() {
            return Err(ControlError::NotInitialized);
        }

        // Only `NoLeader` is tried again, because it means that nothing was done.
        let end = Instant::now() + inner.patience().extend(LEADER_TIMEOUT);
        loop {
            let answer = match inner.leader() {
                Some(leader) if leader == inner.id() => {
                    inner.control_as_leader(request.clone()).await
                }
                Some(leader) => inner.control_through(leader, &request).await,
                None => Err(ControlError::NoLeader),
            };
            if answer != Err(ControlError::NoLeader) || Instant::now() >= end {
                return answer;
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        }
    }
}

impl Inner {
    /// Sends a request to `leader`, and returns its answer.
    pub(super) async fn control_through(
        &self,
        leader: NodeId,
        request: &ControlRequest,
    ) -> ControlAnswer {
        let member = self.member(leader).ok_or(ControlError::NoLeader)?;

        // An unconfirmed process may send only `UpdateNode`: nobody calls a node that has moved
        // until this request has arrived.
        let is_move = matches!(request, ControlRequest::UpdateNode { .. });
        let is_diverged = self.peers.divergence.index_of(leader).is_some();
        if is_diverged || !(is_move || self.peers.is_confirmed()) {
            return Err(ControlError::NoLeader);
        }

        let call = self.peers.call_unconfirmed(
            Lane::Forward,
            MessageKind::Control,
            (leader, &member),
            request,
            MEMBERSHIP_TIMEOUT,
        );
        match call.await {
            Ok(answer) => answer,
            Err(CallError::Lost(_)) => Err(ControlError::Unknown),
            Err(CallError::Refused(PeerRefusal::Malformed)) => Err(ControlError::Refused(format!(
                "node {leader} leads and runs an older build, which cannot do this: upgrade it first"
            ))),
            Err(
                CallError::Unreachable(_)
                | CallError::Refused(_)
                | CallError::NoCluster
                | CallError::Unconfirmed,
            ) => Err(ControlError::NoLeader),
        }
    }

    /// Carries a request out on the leader.
    pub(crate) async fn control_as_leader(
        self: &Arc<Self>,
        request: ControlRequest,
    ) -> ControlAnswer {
        // A move is noted on any member, because a leader may be elected only with the moved node.
        if let ControlRequest::UpdateNode { id, peer: Some(peer), .. } = &request {
            self.expect_move(*id, peer).await?;
        }

        if !self.raft.is_leader() {
            return Err(ControlError::NoLeader);
        }
        if self.directory.is_lost() {
            return Err(ControlError::Refused(super::directory::LOST.to_owned()));
        }

        // The work is a task of its own, so it goes on when nobody waits for it any more: a change
        // of the membership that was begun must be finished.
        let inner = Arc::clone(self);
        let work = tokio::spawn(async move {
            match request {
                ControlRequest::TransferLeader { to } => inner.hand_over(to).await,
                ControlRequest::AddNode { id, peer, http } => {
                    let _guard = inner.lock_membership().await?;
                    inner.add_member(id, peer, http, None).await
                }
                ControlRequest::AddReadOnlyNode { id, peer, http } => {
                    let _guard = inner.lock_membership().await?;
                    inner.add_member(id, peer, http, Some(LearnerRole::ReadOnly)).await
                }
                ControlRequest::AddToken { hash, role, ttl_ms } => {
                    inner.add_token(hash, role, ttl_ms).await
                }
                ControlRequest::Join { hash, member, formats } => {
                    inner.join(hash, member, &formats).await
                }
                ControlRequest::RemoveNode { id } => {
                    let _guard = inner.lock_membership().await?;
                    inner.remove_member(id).await
                }
                ControlRequest::RecordReplacement { old, peer } => {
                    let _guard = inner.lock_membership().await?;
                    inner.record_replacement(old, peer).await
                }
                ControlRequest::Upgrade => {
                    let _guard = inner.lock_membership().await?;
                    inner.upgrade().await
                }
                ControlRequest::RunOnMembers { steps } => {
                    let _guard = inner.lock_membership().await?;
                    inner.run_steps(steps).await
                }
                ControlRequest::UpdateNode { id, peer, http } => {
                    let _guard = inner.lock_membership().await?;
                    inner.change_address(id, peer, http).await
                }
            }
        });

        match tokio::time::timeout(MEMBERSHIP_TIMEOUT, work).await {
            Ok(Ok(answer)) => answer,
            Ok(Err(_)) | Err(_) => Err(ControlError::Unknown),
        }
    }
}
