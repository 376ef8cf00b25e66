//! The cluster's side of a rejoin: it removes the member at the newcomer's addresses, so that an ordinary join can follow.
//!
//! The node that is asked does this with requests that every leader of format 7 knows. The limit on replacements is the leader's
//! decision, because several machines may ask different nodes at once.

use std::time::Duration;

use super::{APPLY_TIMEOUT, Inner, Node, refuse};
use crate::admissions::{AdmissionChange, LearnerRole, TokenHash};
use crate::gate;
use crate::health::Severity;
use crate::peer::join::{Rejoin, hash_secret, secret_for};
use crate::peer::messages::{ControlAnswer, ControlError, ControlRequest};
use crate::replacements::Replaced;
use crate::types::{Member, NodeId};

/// How long the token is valid that a newcomer with the cluster secret is given.
const TOKEN_TTL: Duration = Duration::from_secs(3_600);
/// The least time between two replacements of one machine by `auto_join`. Each costs an id and a copy of all data.
const AUTO_JOIN_INTERVAL: Duration = Duration::from_secs(30);

impl Node {
    /// Makes room for `new`, who presents `secret`. Returns whether a member was removed.
    pub(super) async fn make_room(
        &self,
        secret: u128,
        new: &Member,
        rejoin: Rejoin,
    ) -> Result<bool, ControlError> {
        let inner = &self.inner;
        let is_other_cluster =
            rejoin.member_of.is_some_and(|it| Some(it) != inner.peers.identity.cluster());
        let has_majority = self.read_barrier(APPLY_TIMEOUT).await.is_ok();
        if !has_majority || is_other_cluster || self.problem(Severity::Refusing).is_some() {
            return Err(ControlError::NoLeader);
        }
        let key = inner.peers.keys.own();
        let (hash, record) = (hash_secret(&key, secret), inner.progress.record.lock().clone());
        let now_ms = self.corrected_ms(inner.monitor.now_ms());
        let token = record.admissions.token(hash).filter(|it| it.expires_ms > now_ms);
        let has_secret = hash == hash_secret(&key, secret_for(&key, new.storage));
        let is_checked = token.is_some() || !has_secret;
        if is_checked && inner.check_token(hash, new.storage, now_ms)?.is_some() {
            // It was spent on this disk, so the old member is gone.
            return Ok(false);
        }

        let mut there = record.members().nodes.iter().filter(|(_, it)| it.shares_address(new));
        let old = there.next().filter(|(_, old)| *old != new);
        if let Some((other, _)) = there.next() {
            return refuse(format!(
                "these addresses belong to two members: run `mesto cluster remove-node --id {other}` first"
            ));
        }
        let has_just_joined = |old: &Member| {
            let hash = hash_secret(&key, secret_for(&key, old.storage));
            record.admissions.token(hash).is_some_and(|token| {
                let left = Duration::from_millis(token.expires_ms.saturating_sub(now_ms));
                left.abs_diff(TOKEN_TTL) < AUTO_JOIN_INTERVAL
            })
        };
        let mut read_only = rejoin.read_only;
        match old {
            Some((id, old)) if *id == inner.id() || inner.ask_member(*id, old).await.is_ok() => {
                return refuse(format!("node {id} runs at this address: stop it first"));
            }
            Some((id, old)) if rejoin.is_auto_join && has_just_joined(old) => {
                return refuse(format!(
                    "node {id} joined at this address less than {AUTO_JOIN_INTERVAL:?} ago, and has lost its data again: check its volume"
                ));
            }
            Some((id, _)) => read_only = record.admissions.role(*id) == Some(LearnerRole::ReadOnly),
            None if rejoin.member_of.is_some() && token.is_none() => {
                return refuse(
                    "this node was removed from the cluster, and only `mesto rejoin` brings it back",
                );
            }
            None => {}
        }

        if let Some((id, _)) = old
            && rejoin.is_auto_join
            && gate::LIMITS_REPLACEMENTS.is_enabled(self.format())
        {
            let peer = new.peer.clone();
            self.control(ControlRequest::RecordReplacement { old: *id, peer }).await?;
        }

        // Before the removal, so that a repeated request finds the role.
        if token.is_none() {
            self.add_token(hash, read_only, TOKEN_TTL).await?;
        }
        let Some((id, _)) = old else {
            return Ok(false);
        };
        self.remove_node(*id).await?;
        tracing::warn!(
            member = id,
            peer = new.peer,
            "a member was removed, because its machine rejoins"
        );
        Ok(true)
    }

    pub(super) async fn add_token(
        &self,
        hash: TokenHash,
        read_only: bool,
        ttl: Duration,
    ) -> ControlAnswer {
        self.control(ControlRequest::AddToken {
            hash,
            role: if read_only { LearnerRole::ReadOnly } else { LearnerRole::Joining },
            ttl_ms: u64::try_from(ttl.as_millis()).unwrap_or(u64::MAX),
        })
        .await
    }
}

impl Inner {
    /// Records that a node at `peer` replaces the member `old`, or refuses that. The caller holds the membership lock.
    pub(in crate::node) async fn record_replacement(
        &self,
        old: NodeId,
        peer: String,
    ) -> ControlAnswer {
        let at_ms = self.catch_up_as_leader().await?;
        let mut record = self.progress.record.lock().clone();
        let Some(member) = self.member(old) else {
            // An earlier request or an operator has removed it meanwhile.
            return Ok(());
        };

        // A member that is still catching up counts as the voter that it will be.
        let admissions = &record.admissions;
        let votes = |id: NodeId| admissions.role(id) != Some(LearnerRole::ReadOnly);
        let voters = record.members().nodes.keys().filter(|id| votes(**id)).count();
        let is_voter = votes(old);
        if is_voter && !admissions.replacements.allows(&member.peer, voters, at_ms) {
            return refuse(format!(
                "another machine was replaced within a day, so a person must agree to replace node {old} too: if their volumes \
                 are only unmounted, bookings would be lost"
            ));
        }

        let replaced = Replaced { at_ms, is_voter };
        let change = AdmissionChange::RecordReplacement { peer, replaced };
        record.change_admissions(&change);
        if !record.has_room_for(&member) {
            return refuse(
                "the cluster has too many members and unused tokens to record a replacement",
            );
        }
        self.change_admissions(&change).await
    }
}
