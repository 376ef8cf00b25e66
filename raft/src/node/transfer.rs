//! Transfers leadership to another voter.

use std::time::Duration;

use openraft::async_runtime::watch::WatchReceiver;
use tokio::time::Instant;

use super::errors::broken;
use super::status::ObservedStatus;
use super::{Inner, RETRY_PAUSE};
use crate::peer::messages::{ControlAnswer, ControlError};
use crate::types::NodeId;

/// How long leadership may take to be handed over.
const HANDOVER_TIMEOUT: Duration = Duration::from_secs(2);

impl Inner {
    /// Hands leadership over and waits until another node leads.
    pub(super) async fn hand_over(&self, to: Option<NodeId>) -> ControlAnswer {
        let us = self.id();
        let target = match to {
            Some(to) if to == us => return Ok(()),
            Some(to) => self.check_successor(to).await?,
            None => self.choose_successor().await?,
        };

        let mut metrics = self.raft.server_metrics();
        self.raft.trigger().transfer_leader(target).await.map_err(|error| broken(&error))?;

        let handed = async {
            loop {
                let leader = metrics.borrow_and_update().current_leader;
                if leader.is_some_and(|leader| leader != us) || metrics.changed().await.is_err() {
                    return leader;
                }
            }
        };

        match tokio::time::timeout(self.patience().extend(HANDOVER_TIMEOUT), handed).await {
            Ok(Some(leader)) if to.is_some_and(|to| to != leader) => Err(ControlError::Refused(
                format!("node {target} did not take over in time; node {leader} leads"),
            )),
            Ok(_) => Ok(()),
            Err(_) => Err(ControlError::Unknown),
        }
    }

    /// Checks that the node which the operator has named can lead, and returns its id.
    async fn check_successor(&self, id: NodeId) -> Result<NodeId, ControlError> {
        let refuse = |why: &str| Err(ControlError::Refused(format!("node {id} {why}")));
        let is_voter = self.membership().voter_ids().any(|voter| voter == id);
        let member = match self.member(id) {
            Some(member) if is_voter => member,
            _ => return refuse("is not a voter"),
        };

        // The probes take a moment to find that a voter is back.
        let end = Instant::now() + self.small_timeout();
        while self.is_faulty(id) && Instant::now() < end {
            tokio::time::sleep(RETRY_PAUSE).await;
        }

        match self.ask_member(id, &member).await {
            Ok(seen) => match self.obstacle(id, &seen) {
                Some(why) => refuse(&format!("cannot lead: {why}")),
                None => Ok(id),
            },
            Err(error) => refuse(&format!("is down ({error})")),
        }
    }

    async fn choose_successor(&self) -> Result<NodeId, ControlError> {
        if let Some(id) = self.furthest_fit_voter() {
            return Ok(id);
        }

        // One may have come back since the members were last asked.
        self.ask_members().await;
        self.furthest_fit_voter().ok_or_else(|| {
            ControlError::Refused("no other voter is up to take leadership".to_owned())
        })
    }

    /// Why a member that answers cannot lead.
    fn obstacle(&self, id: NodeId, seen: &ObservedStatus) -> Option<String> {
        if seen.is_refusing {
            return seen.problem.clone();
        }
        if self.is_faulty(id) {
            return Some(
                "a majority has trouble with it, which `mesto doctor` explains".to_owned(),
            );
        }
        if !self.acknowledges(id, seen) {
            return Some("it has stopped, or its state differs from the leader's".to_owned());
        }
        None
    }

    /// Of the other voters that can lead, the one with the longest log.
    fn furthest_fit_voter(&self) -> Option<NodeId> {
        let is_fit = |id: &NodeId| {
            *id != self.id()
                && self.observed_status(*id).is_some_and(|seen| self.obstacle(*id, &seen).is_none())
        };
        let voters: Vec<NodeId> = self.membership().voter_ids().filter(is_fit).collect();

        let metrics = self.raft.metrics();
        let metrics = metrics.borrow_watched();
        let replication = metrics.replication.as_ref()?;
        let heard = |id: &NodeId| *metrics.heartbeat.as_ref()?.get(id)?;

        // Of two equally advanced voters, the one heard from last is more likely to be up.
        voters.into_iter().max_by_key(|id| {
            let matched = replication.get(id).copied().flatten();
            (matched.map(|log| log.index), heard(id))
        })
    }
}
