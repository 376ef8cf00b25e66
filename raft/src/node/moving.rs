//! Moving a member to other addresses (`update-node`).
//!
//! A process that has moved is silent until a member calls it, as a [clone](super::clones) is. If
//! the others need it for a majority, there is no leader to record its address. So each member that
//! is told of the move calls the new address for a while.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::future::{BoxFuture, join_all};
use openraft::ChangeMembers;

use super::control::LEADER_TIMEOUT;
use super::errors::refused;
use super::membership::MEMBERSHIP_TIMEOUT;
use super::{Inner, Node};
use crate::gate;
use crate::peer::messages::{ControlAnswer, ControlError, ControlRequest};
use crate::types::{Member, NodeId};

impl Node {
    /// Changes the addresses of a member, which must be running at the new ones. Works on any node.
    pub fn update_node(
        &self,
        id: NodeId,
        peer: Option<String>,
        http: Option<String>,
    ) -> BoxFuture<'_, ControlAnswer> {
        Box::pin(async move {
            let inner = &self.inner;
            let request = ControlRequest::UpdateNode { id, peer, http };

            // Without a majority there may be no leader, so every member is told of the move.
            if inner.is_out_of_step()
                && let Some(answer) = inner.tell_all_members(&request).await
            {
                return answer;
            }
            self.control(request).await
        })
    }
}

impl Inner {
    /// Sends a request to every member. Returns the first answer that settles it, if there is one.
    async fn tell_all_members(self: &Arc<Self>, request: &ControlRequest) -> Option<ControlAnswer> {
        let tell = async |member: NodeId| {
            if member == self.id() {
                return self.control_as_leader(request.clone()).await;
            }
            // A member that is silent must not hold the others up.
            tokio::time::timeout(
                self.patience().extend(LEADER_TIMEOUT),
                self.control_through(member, request),
            )
            .await
            .unwrap_or(Err(ControlError::Unknown))
        };

        let answers = join_all(self.membership().nodes().map(|(id, _)| tell(*id))).await;
        answers.into_iter().find(|answer| matches!(answer, Ok(()) | Err(ControlError::Refused(_))))
    }

    /// Has this node, if it has no majority, call a member at its new address until the move can be
    /// recorded.
    pub(super) async fn expect_move(&self, id: NodeId, peer: &str) -> ControlAnswer {
        let is_needed = gate::REQUIRES_CALLBACK.is_enabled(self.peers.identity.format())
            && self.is_out_of_step();
        if is_needed
            && id != self.id()
            && let Some(old) = self.member(id)
            && old.peer != peer
        {
            self.check_moved(id, &old, peer).await?;
            self.peers.redirect(id, peer.to_owned(), MEMBERSHIP_TIMEOUT);
            self.monitor.poll_now.notify_one();
        }
        Ok(())
    }

    /// Checks that the member `id` has really moved to `peer`.
    async fn check_moved(&self, id: NodeId, old: &Member, peer: &str) -> ControlAnswer {
        let refuse = |why: String| Err(ControlError::Refused(why));

        // The member's disk must answer there, so that a typing error cannot cost the cluster a
        // member.
        let (introduction, _) = self.introduce(id, peer).await?;
        if introduction.storage != old.storage {
            return refuse(format!(
                "the node at {peer} has another disk than node {id} joined with: add it under a new number"
            ));
        }

        // `Some` if the member's disk answers at the address, with the incarnation of the process
        // there if its build reports one.
        let process_at = async |address: &str| {
            let (found, report) =
                self.peers.identify(id, address, self.small_timeout()).await.ok()?;
            if found.storage != old.storage {
                return None;
            }
            Some(report.and_then(|report| report.incarnation))
        };

        // The member must have left its old address, so that a copy cannot replace its running
        // original. But one process may answer at both, as when an address is replaced by its name.
        if let Some(original) = process_at(&old.peer).await
            && Some(original) != process_at(peer).await
        {
            return refuse(format!(
                "node {id} still runs at {}, so the process at {peer} is a copy of it, and may \
                 lack bookings. To move the node, stop it, and copy its directory then",
                old.peer
            ));
        }
        Ok(())
    }

    /// Records a member's new addresses.
    pub(super) async fn change_address(
        &self,
        id: NodeId,
        peer: Option<String>,
        http: Option<String>,
    ) -> ControlAnswer {
        let refuse = |why: String| Err(ControlError::Refused(why));
        let Some(old) = self.member(id) else {
            return refuse(format!("node {id} is not a member"));
        };

        let new = Member {
            peer: peer.unwrap_or_else(|| old.peer.clone()),
            http: http.unwrap_or_else(|| old.http.clone()),
            storage: old.storage,
        };
        if new == old {
            return Ok(());
        }

        let owner = self.membership().nodes().find_map(|(other, member)| {
            let has_http = new.http != old.http && member.http == new.http;
            (*other != id && (has_http || member.peer == new.peer)).then_some(*other)
        });
        if let Some(owner) = owner {
            return refuse(format!("that address belongs to node {owner}"));
        }

        if !self.progress.record.lock().has_room_for(&new) {
            return refuse(
                "the cluster's record of members has no room for these addresses".to_owned(),
            );
        }
        if new.peer != old.peer {
            self.check_moved(id, &old, &new.peer).await?;
        }

        let change = ChangeMembers::SetNodes(BTreeMap::from([(id, new)]));
        self.raft.change_membership(change, true).await.map(drop).map_err(|error| refused(&error))
    }
}
