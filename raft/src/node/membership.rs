//! Membership changes on the leader: adding and removing nodes.
//!
//! Node ids are never used again. A machine whose disk was lost joins under a new id, and the old
//! id is removed: its old disk may have acknowledged entries that the new one does not have.

use std::collections::BTreeSet;
use std::time::Duration;

use openraft::ChangeMembers;
use openraft::async_runtime::watch::WatchReceiver;
use tokio::sync::MutexGuard;

use super::Inner;
use super::errors::{CHANGE_UNDER_WAY, refused};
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

/// The voters of the membership in force.
pub(super) struct Voters {
    pub(super) ids: BTreeSet<NodeId>,
    /// Whether they are being changed. `ids` then has both the old and the new ones.
    is_joint: bool,
}

impl Inner {
    /// Takes the membership lock. Waits for changes in progress, so that a caller that retries
    /// after a lost response learns how its first attempt ended.
    pub(super) async fn lock_membership(&self) -> Result<MutexGuard<'_, ()>, ControlError> {
        let locked = async {
            let guard = self.membership_lock.lock().await;
            self.await_last_change().await.map(|()| guard)
        };
        tokio::time::timeout(MEMBERSHIP_TIMEOUT, locked)
            .await
            .unwrap_or_else(|_| Err(ControlError::Refused(CHANGE_UNDER_WAY.to_owned())))
    }

    /// Waits until the last change of the membership is committed, and applied to the record of
    /// members. This node may have inherited that change from an earlier leader.
    async fn await_last_change(&self) -> ControlAnswer {
        let mut metrics = self.raft.server_metrics();
        let changed_at = loop {
            // The block ends the borrow of the metrics before the wait.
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

        // A node that is in our cluster but is not a member was being added when the leader that
        // began adding it lost leadership.
        let ours = self.peers.identity.cluster();
        if introduction.cluster.is_some_and(|theirs| ours != Some(theirs)) {
            return Err(in_other_cluster(id));
        }
        Ok((introduction, build))
    }

    /// Asks the node at `address` who it is, and makes sure that it is `id` and can run this node's
    /// format. It may belong to any cluster.
    pub(super) async fn introduce_any(
        &self,
        id: NodeId,
        address: &str,
    ) -> Result<(Introduction, Build), ControlError> {
        let answer = self.peers.identify(id, address, self.small_timeout() * 4).await;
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

    /// Adds a node. A retry resumes where the last attempt stopped: it waits for a learner and,
    /// unless there is a `role`, promotes it. For a voter there is nothing left to do.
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

        let member = self.member_to_add(id, peer, http).await?;
        if !record.has_room_for(&member) {
            return refuse(
                "the cluster has too many members, past ones counted, to add one".to_owned(),
            );
        }

        // A voter never becomes read-only, nor the other way round.
        let voters = self.voters();
        let is_voter = voters.ids.contains(&id);
        let is_member = self.member(id).is_some();
        let recorded_role = record.admissions.role(id);
        if role.is_some() && is_voter {
            return refuse(format!(
                "node {id} is a voter: to make it read-only, remove it and add it under a new number"
            ));
        }
        if role.is_none() && is_member && recorded_role == Some(LearnerRole::ReadOnly) {
            return refuse(format!(
                "node {id} is a read-only member: to make it a voter, remove it and add it under a new number"
            ));
        }
        if role != recorded_role {
            self.change_admissions(&AdmissionChange::SetRole { node: id, role }).await?;
        }

        // An earlier attempt has finished the job.
        if is_voter && !voters.is_joint {
            if self.is_wiped(id, &member).await {
                return refuse(format!(
                    "node {id} is a member, but has lost its data: stop it and run `mesto rejoin` on its machine"
                ));
            }
            return Ok(());
        }

        // The node catches up as a learner, which no commit waits for.
        if !is_voter {
            self.raft.add_learner(id, member, false).await.map_err(|error| refused(&error))?;
            self.wait_for_learner(id).await.map_err(half_done)?;
        }
        if role.is_some() {
            return Ok(());
        }

        // For a voter, this only finishes a promotion that an earlier attempt began.
        self.promote(id).await.map_err(|error| if is_voter { error } else { half_done(error) })
    }

    /// Returns the record of the node to add: the known one for a retry, or else a new one with the
    /// disk that answers at `peer`.
    async fn member_to_add(
        &self,
        id: NodeId,
        peer: String,
        http: String,
    ) -> Result<Member, ControlError> {
        match self.member(id) {
            Some(member) if member.peer == peer && member.http == http => Ok(member),
            Some(_) => Err(ControlError::Refused(format!(
                "node {id} is a member already, at another address; `mesto cluster update-node` changes that"
            ))),
            None => {
                let (introduction, _) = self.introduce(id, &peer).await?;
                Ok(Member { peer, http, storage: introduction.storage })
            }
        }
    }

    /// Makes a learner a voter.
    pub(super) async fn promote(&self, id: NodeId) -> ControlAnswer {
        let promote = ChangeMembers::AddVoterIds(BTreeSet::from([id]));
        self.raft.change_membership(promote, true).await.map(drop).map_err(|error| refused(&error))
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
        self.raft.client_write(command).await.map(drop).map_err(|error| refused(&error))
    }

    /// Whether a member answers from another disk than it joined with. One that is down for a
    /// moment is a member all the same.
    async fn is_wiped(&self, id: NodeId, member: &Member) -> bool {
        // A newcomer may have come to lead before its operator asks again.
        if id == self.id() {
            return false;
        }
        self.introduce(id, &member.peer)
            .await
            .is_ok_and(|(introduction, _)| introduction.storage != member.storage)
    }

    /// Waits until a learner has applied everything that is in the log now.
    ///
    /// A voter that lags counts as a failed one until it has caught up, and for good if it never
    /// answers. openraft's own wait does not prevent that: it only asks for a lag below a
    /// threshold, which a learner that is down meets if the log is short.
    pub(super) async fn wait_for_learner(&self, id: NodeId) -> ControlAnswer {
        let wanted = self.raft.metrics().borrow_watched().last_log_index;
        let caught_up = async {
            self.await_replicated(id, wanted).await?;
            // To receive entries can be much quicker than to apply them, and a voter may have to
            // lead at any moment.
            self.await_applied_by(id, wanted).await
        };

        tokio::time::timeout(CATCH_UP_TIMEOUT, caught_up).await.unwrap_or_else(|_| {
            Err(ControlError::Refused(format!(
                "node {id} is a learner and has not caught up yet; ask again to wait for it"
            )))
        })
    }

    /// Waits until the log of the member `id` matches this leader's up to the index `wanted`.
    async fn await_replicated(&self, id: NodeId, wanted: Option<u64>) -> ControlAnswer {
        let mut metrics = self.raft.metrics();
        loop {
            // The block ends the borrow of the metrics before the wait.
            {
                let metrics = metrics.borrow_and_update();
                let Some(replication) = &metrics.replication else {
                    return Err(ControlError::NoLeader);
                };
                let matched = replication.get(&id).and_then(Option::as_ref);
                if matched.map(|log_id| log_id.index) >= wanted {
                    return Ok(());
                }
            }
            if metrics.changed().await.is_err() {
                return Err(ControlError::Unknown);
            }
        }
    }

    /// Polls until the member `id` reports that it has applied the log up to the index `wanted`.
    async fn await_applied_by(&self, id: NodeId, wanted: Option<u64>) -> ControlAnswer {
        loop {
            self.ask_members().await;
            if self.observed_status(id).map(|seen| seen.applied) >= wanted {
                return Ok(());
            }
            if !self.raft.is_leader() {
                return Err(ControlError::NoLeader);
            }
            tokio::time::sleep(APPLIED_INTERVAL).await;
        }
    }

    /// Removes a node. For one that was removed before, there is nothing left to do.
    pub(super) async fn remove_member(&self, id: NodeId) -> ControlAnswer {
        if self.member(id).is_none() {
            if self.progress.record.lock().is_removed(id) {
                return Ok(());
            }
            return Err(ControlError::Refused(format!("node {id} is not a member")));
        }

        // A voter first becomes a learner. The same step finishes a change that was left half done.
        let voters = self.voters();
        let must_demote = voters.ids.contains(&id) || voters.is_joint;
        if must_demote {
            if !voters.is_joint && voters.ids.len() > 1 {
                self.check_remaining_quorum(id, &voters.ids).await?;
            }
            let demote = ChangeMembers::RemoveVoters(BTreeSet::from([id]));
            self.raft.change_membership(demote, true).await.map_err(|error| refused(&error))?;
        }

        let remove = ChangeMembers::RemoveNodes(BTreeSet::from([id]));
        self.raft
            .change_membership(remove, false)
            .await
            .map_err(|error| refused(&error))
            .map_err(|error| if must_demote { half_done(error) } else { error })?;
        Ok(())
    }

    /// Makes sure that the removal of `id` can be committed, and that the others can go on.
    ///
    /// A removal is in force as soon as it is in the log, and needs a majority of the remaining
    /// voters to be committed. Without one, nothing could ever be committed again, not even a
    /// change that takes the removal back.
    async fn check_remaining_quorum(&self, id: NodeId, voters: &BTreeSet<NodeId>) -> ControlAnswer {
        let answers = self.ask_members().await;
        let is_up = |voter: NodeId| {
            let seen = answers.get(&voter).and_then(|answer| answer.as_ref().ok());
            voter == self.id() || seen.is_some_and(|seen| self.acknowledges(voter, seen))
        };

        let remaining: Vec<NodeId> = voters.iter().copied().filter(|voter| *voter != id).collect();
        let silent: Vec<NodeId> =
            remaining.iter().copied().filter(|voter| !is_up(*voter)).collect();
        let up_count = voters.len() - silent.len() - usize::from(!is_up(id));
        let has_majority = up_count * 2 > voters.len();

        if (remaining.len() - silent.len()) * 2 > remaining.len() {
            if has_majority {
                return Ok(());
            }
            // The present voters must agree too, and one of two is no majority.
            return Err(ControlError::Refused(format!(
                "node {id} does not answer, and its own vote is needed to remove it: start it again, \
                 and stop it only after the removal"
            )));
        }

        // Removing a silent voter first is a way out only while a majority of all voters is up.
        let or_remove = if has_majority { ", or remove it first" } else { "" };
        let silent_ids: Vec<String> = silent.iter().map(ToString::to_string).collect();
        Err(ControlError::Refused(format!(
            "node {id} is needed, since too few of the other voters answer: bring back node {}{or_remove}",
            silent_ids.join(" and node ")
        )))
    }

    pub(super) fn voters(&self) -> Voters {
        let stored = self.membership();
        let membership = stored.membership();
        Voters {
            ids: membership.voter_ids().collect(),
            is_joint: membership.get_joint_config().len() > 1,
        }
    }
}

pub(super) fn in_other_cluster(id: NodeId) -> ControlError {
    ControlError::Refused(format!("node {id} belongs to another cluster already"))
}

/// Converts an error that occurs after the first of two steps was committed. `NoLeader` becomes
/// `Unknown`, because it would imply that nothing was done.
fn half_done(error: ControlError) -> ControlError {
    match error {
        ControlError::NoLeader => ControlError::Unknown,
        other => other,
    }
}
