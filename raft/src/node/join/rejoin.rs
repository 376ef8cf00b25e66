//! The cluster's side of a rejoin: removes the member at the newcomer's addresses.
//!
//! An ordinary join can then follow.
//!
//! The node that is asked does this with requests that every leader of format 7 knows. The limit on
//! replacements is the leader's decision, because several machines may ask different nodes at once.

use std::time::Duration;

use super::{APPLY_TIMEOUT, Inner, Node, refuse};
use crate::admissions::{AdmissionChange, LearnerRole, TokenHash};
use crate::gate;
use crate::health::Severity;
use crate::peer::join::{Rejoin, hash_secret, secret_for};
use crate::peer::messages::{ControlAnswer, ControlError, ControlRequest};
use crate::peer::wire::ClusterKey;
use crate::replacements::Replaced;
use crate::state_machine::AppliedRecord;
use crate::types::{Member, NodeId};

/// The lifetime of the token that is recorded for a newcomer with the cluster secret.
const TOKEN_TTL: Duration = Duration::from_secs(3_600);
/// The least time between two replacements of one machine by `auto_join`. Each costs an id and a
/// copy of all data.
const AUTO_JOIN_INTERVAL: Duration = Duration::from_secs(30);

impl Node {
    /// Makes room for `new`, which presents `secret`: removes the member at its addresses, and
    /// makes sure that it has a token to join with. Returns whether a member was removed.
    pub(super) async fn make_room(
        &self,
        secret: u128,
        new: &Member,
        rejoin: Rejoin,
    ) -> Result<bool, ControlError> {
        let inner = &self.inner;
        let is_other_cluster =
            rejoin.member_of.is_some_and(|cluster| Some(cluster) != inner.peers.identity.cluster());
        let has_majority = self.read_barrier(APPLY_TIMEOUT).await.is_ok();
        if !has_majority || is_other_cluster || self.problem(Severity::Refusing).is_some() {
            return Err(ControlError::NoLeader);
        }

        let key = inner.peers.keys.own();
        let hash = hash_secret(&key, secret);
        let record = inner.progress.record.lock().clone();
        let now_ms = self.corrected_ms(inner.monitor.now_ms());

        // A newcomer needs a valid token, unless it proves that it has the cluster secret.
        let has_token =
            record.admissions.token(hash).is_some_and(|token| token.expires_ms > now_ms);
        let has_secret = hash == hash_secret(&key, secret_for(&key, new.storage));
        let must_check_token = has_token || !has_secret;
        if must_check_token && inner.check_token(hash, new.storage, now_ms)?.is_some() {
            // It was spent on this disk, so the old member is gone.
            return Ok(false);
        }

        let Some((id, old)) = member_to_replace(&record, new)? else {
            if !has_token {
                if rejoin.member_of.is_some() {
                    return refuse(
                        "this node was removed from the cluster, and only `mesto rejoin` brings it back",
                    );
                }
                self.add_token(hash, rejoin.read_only, TOKEN_TTL).await?;
            }
            return Ok(false);
        };
        if id == inner.id() || inner.ask_member(id, old).await.is_ok() {
            return refuse(format!("node {id} runs at this address: stop it first"));
        }

        // No person has agreed to an automatic replacement, so its rate is limited.
        if rejoin.is_auto_join {
            if has_just_joined(&record, old, &key, now_ms) {
                return refuse(format!(
                    "node {id} joined at this address less than {AUTO_JOIN_INTERVAL:?} ago, and has lost its data again: check its volume"
                ));
            }
            if gate::LIMITS_REPLACEMENTS.is_enabled(self.format()) {
                let peer = new.peer.clone();
                self.control(ControlRequest::RecordReplacement { old: id, peer }).await?;
            }
        }

        // The token takes over the old member's role. It is added before the removal, so that a
        // repeated request still finds the role.
        if !has_token {
            let read_only = record.admissions.role(id) == Some(LearnerRole::ReadOnly);
            self.add_token(hash, read_only, TOKEN_TTL).await?;
        }

        self.remove_node(id).await?;
        tracing::warn!(
            member = id,
            peer = new.peer,
            "a member was removed, because its machine rejoins"
        );
        Ok(true)
    }

    /// Has the leader record a join token.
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

/// Finds the member at the addresses of `new`, unless that is `new` itself. Refuses if there are
/// two.
fn member_to_replace<'a>(
    record: &'a AppliedRecord,
    new: &Member,
) -> Result<Option<(NodeId, &'a Member)>, ControlError> {
    let mut there = record.members().nodes.iter().filter(|(_, member)| member.shares_address(new));
    let first = there.next();
    if let Some((other, _)) = there.next() {
        return refuse(format!(
            "these addresses belong to two members: run `mesto cluster remove-node --id {other}` first"
        ));
    }

    Ok(first.filter(|(_, old)| *old != new).map(|(id, old)| (*id, old)))
}

/// Whether `member` has rejoined with the cluster secret within [`AUTO_JOIN_INTERVAL`]. Its token
/// tells when, because all such tokens have the same lifetime.
fn has_just_joined(record: &AppliedRecord, member: &Member, key: &ClusterKey, now_ms: u64) -> bool {
    let hash = hash_secret(key, secret_for(key, member.storage));
    record.admissions.token(hash).is_some_and(|token| {
        let time_left = Duration::from_millis(token.expires_ms.saturating_sub(now_ms));
        time_left.abs_diff(TOKEN_TTL) < AUTO_JOIN_INTERVAL
    })
}

impl Inner {
    /// Records that a node at `peer` replaces the member `old`, or refuses that. The caller holds
    /// the membership lock.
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
                "another machine was replaced within a day, so a person must agree to replace node \
                 {old} too: if their volumes are only unmounted, bookings would be lost"
            ));
        }

        // Try the change on the copy of the record first, to see whether it fits.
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
