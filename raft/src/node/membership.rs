//! Membership changes on the leader: adding and removing nodes.
//!
//! Node ids are never used again. A machine whose disk was lost joins under a new id, and the old id is removed: its
//! old disk may have acknowledged entries that the new one does not have.

use std::collections::BTreeSet;
use std::time::Duration;

use openraft::ChangeMembers;
use openraft::async_runtime::watch::WatchReceiver;
use tokio::sync::MutexGuard;

use super::errors::{CHANGE_UNDER_WAY, refused};
use super::{Inner, SMALL_TIMEOUT};
use crate::admissions::{AdmissionChange, LearnerRole};
use crate::codec;
use crate::gate;
use crate::identity::describe_formats;
use crate::peer::messages::{ControlAnswer, ControlError, Introduction};
use crate::peer::report::Build;
use crate::types::{Command, Member, NodeId};

/// How long a change of the membership may take, with a learner catching up.
pub(super) const MEMBERSHIP_TIMEOUT: Duration = Duration::from_secs(60);
/// How long a learner may take to catch up before the caller is told to retry.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(50);
/// How often a learner that has the log is asked how far it has applied it.
const APPLIED_INTERVAL: Duration = Duration::from_millis(100);

impl Inner {
    /// Waits for membership changes in progress, so that a caller that retries after a lost response learns how its
    /// first attempt ended.
    pub(super) async fn lock_membership(&self) -> Result<MutexGuard<'_, ()>, ControlError> {
        let turn = async {
            let turn = self.changing.lock().await;
            self.last_change_applied().await.map(|()| turn)
        };
        tokio::time::timeout(MEMBERSHIP_TIMEOUT, turn)
            .await
            .unwrap_or_else(|_| Err(ControlError::Refused(CHANGE_UNDER_WAY.to_owned())))
    }

    /// Waits for a change that this node may have inherited from an earlier leader: until the record of members, past ones
    /// too, has it.
    async fn last_change_applied(&self) -> ControlAnswer {
        let mut metrics = self.raft.server_metrics();
        let changed_at = loop {
            {
                let metrics = metrics.borrow_and_update();
                let committed = metrics.committed_membership_config.log_id();
                if metrics.membership_config.log_id() == committed {
                    break committed.map_or(0, |id| id.index);
                }
                if metrics.current_leader != Some(self.id()) {
                    return Err(ControlError::NoLeader);
                }
            }
            if metrics.changed().await.is_err() {
                return Err(ControlError::Unknown);
            }
        };
        let mut applied = self.progress.applied.subscribe();
        match applied.wait_for(|index| *index >= changed_at).await {
            Ok(_) => Ok(()),
            Err(_) => Err(ControlError::Unknown),
        }
    }

    /// Asks the node at `address` who it is, and makes sure that it is `id` and free to join.
    pub(super) async fn introduce(
        &self,
        id: NodeId,
        address: &str,
    ) -> Result<(Introduction, Build), ControlError> {
        let (introduction, build) = self.introduce_any(id, address).await?;
        // A node that is in our cluster but is not a member was being added when the leader that began adding it lost
        // leadership.
        let ours = self.peers.identity.cluster();
        if introduction.cluster.is_some_and(|theirs| ours != Some(theirs)) {
            return Err(in_other_cluster(id));
        }
        Ok((introduction, build))
    }

    /// The same, whichever cluster it belongs to.
    pub(super) async fn introduce_any(
        &self,
        id: NodeId,
        address: &str,
    ) -> Result<(Introduction, Build), ControlError> {
        let answer = self.peers.identify(id, address, SMALL_TIMEOUT * 4).await;
        let (introduction, report) = answer.map_err(|error| {
            ControlError::Refused(format!("node {id} at {address} does not answer: {error}"))
        })?;
        if introduction.node != id {
            return Err(ControlError::Refused(format!(
                "node {} listens at {address}, not {id}",
                introduction.node
            )));
        }
        let build = Build::of(report.as_ref());
        let format = self.peers.identity.format();
        if !build.formats.contains(&format) {
            return Err(ControlError::Refused(format!(
                "node {id} has mesto {}, which runs {}, and the cluster has format {format}",
                build.version,
                describe_formats(&build.formats)
            )));
        }
        Ok((introduction, build))
    }

    /// Adds a node. A retry resumes where the last attempt stopped: it waits for a learner and, unless there is a
    /// `role`, promotes it. For a voter there is nothing left to do.
    pub(super) async fn add_member(
        &self,
        id: NodeId,
        peer: String,
        http: String,
        role: Option<LearnerRole>,
    ) -> ControlAnswer {
        let refuse = |why: String| Err(ControlError::Refused(why));
        let record = self.progress.record.lock().clone();
        if record.is_removed(id) {
            return refuse(format!("node id {id} was used before; a new node needs a new id"));
        }
        let member = match self.member(id) {
            Some(member) if member.peer == peer && member.http == http => member,
            Some(_) => {
                return refuse(format!(
                    "node {id} is a member already, at another address; `mesto cluster update-node` changes that"
                ));
            }
            None => {
                let storage = self.introduce(id, &peer).await?.0.storage;
                Member { peer, http, storage }
            }
        };
        if !record.has_room_for(&member) {
            return refuse(
                "the cluster has too many members, past ones counted, to add one".to_owned(),
            );
        }
        let (voters, joint) = self.voters();
        let is_member = self.member(id).is_some();
        let recorded = record.admissions.role(id);
        if role.is_some() && voters.contains(&id) {
            return refuse(format!(
                "node {id} is a voter: to make it read-only, remove it and add it under a new number"
            ));
        }
        if role.is_none() && is_member && recorded == Some(LearnerRole::ReadOnly) {
            return refuse(format!(
                "node {id} is a read-only member: to make it a voter, remove it and add it under a new number"
            ));
        }
        if role != recorded {
            self.change_admissions(&AdmissionChange::SetRole { node: id, role }).await?;
        }
        if voters.contains(&id) && !joint {
            if self.is_wiped(id, &member).await {
                return refuse(format!(
                    "node {id} is a member, but has lost its data: stop it and run `mesto rejoin` on its machine"
                ));
            }
            return Ok(());
        }
        let mut begun = false;
        if !voters.contains(&id) {
            self.raft.add_learner(id, member, false).await.map_err(|error| refused(&error))?;
            self.wait_for_learner(id).await.map_err(half_done)?;
            begun = true;
        }
        if role.is_some() {
            return Ok(());
        }
        let promoted = self.promote(id).await;
        promoted.map_err(|error| if begun { half_done(error) } else { error })
    }

    pub(super) async fn promote(&self, id: NodeId) -> ControlAnswer {
        let promote = ChangeMembers::AddVoterIds(BTreeSet::from([id]));
        let changed = self.raft.change_membership(promote, true).await;
        changed.map(drop).map_err(|error| refused(&error))
    }

    /// Commits a change of the admissions, and waits until it is applied here.
    pub(super) async fn change_admissions(&self, change: &AdmissionChange) -> ControlAnswer {
        let format = self.peers.identity.format();
        if !gate::HAS_ADMISSIONS.is_enabled(format) {
            return Err(ControlError::Refused(format!(
                "this needs format {}: run `mesto cluster upgrade` first",
                gate::HAS_ADMISSIONS.format()
            )));
        }
        let command = Command::internal(format, codec::encode(change).into());
        let written = self.raft.client_write(command).await;
        written.map(drop).map_err(|error| refused(&error))
    }

    /// Whether a member answers from another disk than it joined with. One that is down for a moment is a member all the same.
    async fn is_wiped(&self, id: NodeId, member: &Member) -> bool {
        // A newcomer may have come to lead before its operator asks again.
        if id == self.id() {
            return false;
        }
        let there = self.introduce(id, &member.peer).await;
        there.is_ok_and(|(there, _)| there.storage != member.storage)
    }

    /// Waits until a learner has applied everything that was in the log when it came. A learner that is promoted before would
    /// cost the cluster a failure that it could bear, and one that never answers would cost it for good. (What openraft
    /// itself waits for is a lag below its threshold, which a log shorter than that meets with a learner that is down.)
    pub(super) async fn wait_for_learner(&self, id: NodeId) -> ControlAnswer {
        let mut metrics = self.raft.metrics();
        let wanted = metrics.borrow_watched().last_log_index;
        let caught_up = async {
            loop {
                {
                    let metrics = metrics.borrow_and_update();
                    let Some(replication) = &metrics.replication else {
                        return Err(ControlError::NoLeader);
                    };
                    let matched = replication.get(&id).and_then(Option::as_ref);
                    if matched.map(|log_id| log_id.index) >= wanted {
                        break;
                    }
                }
                if metrics.changed().await.is_err() {
                    return Err(ControlError::Unknown);
                }
            }
            // To receive entries can be much quicker than to apply them, and a voter may have to lead at any moment.
            loop {
                self.ask_members().await;
                if self.seen(id).map(|seen| seen.applied) >= wanted {
                    return Ok(());
                }
                if !self.raft.is_leader() {
                    return Err(ControlError::NoLeader);
                }
                tokio::time::sleep(APPLIED_INTERVAL).await;
            }
        };
        let late = || {
            Err(ControlError::Refused(format!(
                "node {id} is a learner and has not caught up yet; ask again to wait for it"
            )))
        };
        tokio::time::timeout(CATCH_UP_TIMEOUT, caught_up).await.unwrap_or_else(|_| late())
    }

    /// Removes a node; one that was removed before is gone, as was wanted.
    pub(super) async fn remove_member(&self, id: NodeId) -> ControlAnswer {
        if self.member(id).is_none() {
            let gone = self.progress.record.lock().is_removed(id);
            let never = || ControlError::Refused(format!("node {id} is not a member"));
            return if gone { Ok(()) } else { Err(never()) };
        }
        let (voters, joint) = self.voters();
        let begun = voters.contains(&id) || joint;
        if begun && !joint && voters.len() > 1 {
            self.check_remaining_quorum(id, &voters).await?;
        }
        if begun {
            let demote = ChangeMembers::RemoveVoters(BTreeSet::from([id]));
            self.raft.change_membership(demote, true).await.map_err(|error| refused(&error))?;
        }
        let remove = ChangeMembers::RemoveNodes(BTreeSet::from([id]));
        self.raft
            .change_membership(remove, false)
            .await
            .map_err(|error| refused(&error))
            .map_err(|error| if begun { half_done(error) } else { error })?;
        Ok(())
    }

    /// Makes sure that the voters who are left can go on without `id`. Its removal counts from when it is in the log, and takes a
    /// majority of the rest to be decided: without one nothing would be decided ever after, not even to take it back.
    async fn check_remaining_quorum(&self, id: NodeId, voters: &BTreeSet<NodeId>) -> ControlAnswer {
        let said = self.ask_members().await;
        let answers = |voter: &&NodeId| {
            let seen = said.get(voter).and_then(|answer| answer.as_ref().ok());
            **voter == self.id() || seen.is_some_and(|seen| self.acknowledges(**voter, seen))
        };
        let rest: Vec<&NodeId> = voters.iter().filter(|voter| **voter != id).collect();
        let silent: Vec<_> = rest.iter().filter(|voter| !answers(voter)).collect();
        if (rest.len() - silent.len()) * 2 > rest.len() {
            return Ok(());
        }
        let left = voters.len() - silent.len() - usize::from(!answers(&&id));
        let or_remove = if left * 2 > voters.len() { ", or remove it first" } else { "" };
        let silent: Vec<String> = silent.iter().map(ToString::to_string).collect();
        Err(ControlError::Refused(format!(
            "node {id} is needed, since too few of the other voters answer: bring back node {}{or_remove}",
            silent.join(" and node ")
        )))
    }

    /// The voters, and whether they are being changed just now.
    pub(super) fn voters(&self) -> (BTreeSet<NodeId>, bool) {
        let stored = self.membership();
        let membership = stored.membership();
        (membership.voter_ids().collect(), membership.get_joint_config().len() > 1)
    }
}

pub(super) fn in_other_cluster(id: NodeId) -> ControlError {
    ControlError::Refused(format!("node {id} belongs to another cluster already"))
}

/// Converts an error that occurs after the first of two steps was committed. `NoLeader` becomes `Unknown`, because it
/// would imply that nothing was done.
fn half_done(error: ControlError) -> ControlError {
    match error {
        ControlError::NoLeader => ControlError::Unknown,
        other => other,
    }
}
