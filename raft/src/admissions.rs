//! The replicated record of join tokens, and of which learners are read-only or still joining.
//!
//! To openraft a read-only member is a learner. Its membership cannot say more, and released builds
//! must read its bytes. So the rest is recorded here, and changed by log entries of this package's
//! own, which the application never sees.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::replacements::{Replaced, Replacements};
use crate::types::{Members, NodeId, StorageId};

/// How many tokens the record holds. Spent ones make room for new ones.
const MAX_TOKENS: usize = 32;
/// How much a token and its node's role add to the record when the token is spent.
const SPENT_BYTES: usize = 40;

/// The hash of a token's secret.
pub(crate) type TokenHash = [u8; 16];

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Admissions {
    /// A role is recorded before its node enters the membership.
    roles: BTreeMap<NodeId, LearnerRole>,
    /// The oldest first.
    tokens: Vec<JoinTokenRecord>,
    /// Encoded behind the rest, unless it is empty.
    #[serde(skip)]
    pub(crate) replacements: Replacements,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct JoinTokenRecord {
    pub(crate) hash: TokenHash,
    pub(crate) role: LearnerRole,
    pub(crate) expires_ms: u64,
    /// The node that it admitted, with that node's disk. Only that disk may present it again.
    pub(crate) spent_on: Option<(NodeId, StorageId)>,
}

/// The reason why a member is a learner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum LearnerRole {
    /// It never votes.
    ReadOnly,
    /// The leader promotes it when it has caught up.
    Joining,
}

/// The payload of a log entry that changes [`Admissions`]. Variants are stored by position.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum AdmissionChange {
    SetRole {
        node: NodeId,
        role: Option<LearnerRole>,
    },
    /// Also drops the tokens that have expired by `now_ms`, the leader's clock.
    AddToken {
        token: JoinTokenRecord,
        now_ms: u64,
    },
    /// Does nothing if the token is spent, or the node id has been used.
    SpendToken {
        hash: TokenHash,
        node: NodeId,
        storage: StorageId,
    },
    RecordReplacement {
        peer: String,
        replaced: Replaced,
    },
}

impl Admissions {
    pub(crate) fn role(&self, node: NodeId) -> Option<LearnerRole> {
        self.roles.get(&node).copied()
    }

    pub(crate) fn token(&self, hash: TokenHash) -> Option<JoinTokenRecord> {
        self.tokens.iter().find(|token| token.hash == hash).copied()
    }

    /// The learners that the leader promotes when they have caught up.
    pub(crate) fn joining(&self) -> Vec<NodeId> {
        let joining = self.roles.iter().filter(|(_, role)| **role == LearnerRole::Joining);
        joining.map(|(id, _)| *id).collect()
    }

    /// The highest node id that has a role.
    pub(crate) fn last_node(&self) -> Option<NodeId> {
        self.roles.keys().next_back().copied()
    }

    /// How much the encoding can still grow by tokens being spent.
    pub(crate) fn reserved_bytes(&self) -> usize {
        let unspent = self.tokens.iter().filter(|token| token.spent_on.is_none());
        unspent.count() * SPENT_BYTES
    }

    /// Applies one change. `last_node` is the highest node id that has been used.
    pub(crate) fn apply(&mut self, change: &AdmissionChange, last_node: NodeId) {
        match *change {
            AdmissionChange::SetRole { node, role: Some(role) } => {
                self.roles.insert(node, role);
            }
            AdmissionChange::SetRole { node, role: None } => {
                self.roles.remove(&node);
            }
            AdmissionChange::AddToken { token, now_ms } => self.add_token(token, now_ms),
            AdmissionChange::SpendToken { hash, node, storage } => {
                if let Some(token) = self.tokens.iter_mut().find(|token| token.hash == hash)
                    && token.spent_on.is_none()
                    && node > last_node
                {
                    token.spent_on = Some((node, storage));
                    self.roles.insert(node, token.role);
                }
            }
            AdmissionChange::RecordReplacement { ref peer, replaced } => {
                self.replacements.insert(peer, replaced);
            }
        }
    }

    /// Adds a token, unless the record is full of tokens that can still be spent.
    fn add_token(&mut self, new_token: JoinTokenRecord, now_ms: u64) {
        // Expired tokens make room first, and then the oldest spent one.
        self.tokens.retain(|token| token.expires_ms > now_ms);
        if self.tokens.len() >= MAX_TOKENS
            && let Some(spent) = self.tokens.iter().position(|token| token.spent_on.is_some())
        {
            self.tokens.remove(spent);
        }

        if self.tokens.len() < MAX_TOKENS {
            self.tokens.push(new_token);
        }
    }

    /// Forgets the roles of the nodes that a change of the membership has removed or made voters.
    pub(crate) fn note_members(&mut self, before: &Members, after: &Members) {
        self.roles.retain(|id, _| {
            let is_removed = before.nodes.contains_key(id) && !after.nodes.contains_key(id);
            // While the voters change there are two sets of them, and the role stays until there is
            // one.
            let is_voter = matches!(&after.voters[..], [voters] if voters.contains(id));
            !is_removed && !is_voter
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::codec;

    fn add(number: u8, now_ms: u64) -> AdmissionChange {
        let token = JoinTokenRecord {
            hash: [number; 16],
            role: LearnerRole::Joining,
            expires_ms: now_ms + 100,
            spent_on: None,
        };
        AdmissionChange::AddToken { token, now_ms }
    }

    fn spend(number: u8, node: NodeId) -> AdmissionChange {
        AdmissionChange::SpendToken { hash: [number; 16], node, storage: StorageId(9) }
    }

    #[test]
    fn the_stored_bytes_stay() {
        let role = AdmissionChange::SetRole { node: 4, role: Some(LearnerRole::ReadOnly) };
        let changes = [role, add(7, 1), spend(7, 5)];
        let hash = &[7; 16][..];
        let bytes = [
            vec![1, 0, 4, 1, 0],
            [&[1, 1], hash, &[1, 101, 0, 1]].concat(),
            [&[1, 2], hash, &[5, 9]].concat(),
        ];
        let mut admissions = Admissions::default();
        for (change, bytes) in changes.iter().zip(bytes) {
            assert_eq!(codec::encode(change), bytes);
            admissions.apply(&codec::decode(&bytes).expect("it decodes"), 4);
        }
        let record = [&[1, 2, 4, 0, 5, 1, 1], hash, &[1, 101, 1, 5, 9]].concat();
        assert_eq!(codec::encode(&admissions), record);
    }

    #[test]
    fn a_token_is_spent_once_and_never_on_a_used_id() {
        let mut admissions = Admissions::default();
        for change in [add(1, 0), spend(1, 3), spend(1, 4), spend(1, 5)] {
            admissions.apply(&change, 3);
        }
        assert_eq!(admissions.joining(), [4]);
    }

    #[test]
    fn only_spent_and_expired_tokens_make_room() {
        let mut admissions = Admissions::default();
        let has = |admissions: &Admissions, number| admissions.token([number; 16]).is_some();
        for number in 0..=32 {
            admissions.apply(&add(number, 0), 1);
        }
        assert!(has(&admissions, 0) && has(&admissions, 31) && !has(&admissions, 32));
        admissions.apply(&spend(5, 2), 1);
        admissions.apply(&add(33, 0), 1);
        assert!(has(&admissions, 0) && !has(&admissions, 5) && has(&admissions, 33));
        admissions.apply(&add(34, 100), 1);
        assert_eq!(admissions.tokens.len(), 1);
    }
}
