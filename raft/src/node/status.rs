//! The status of a node and its cluster, and the polling of other members.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures_util::FutureExt;
use openraft::ServerState;
use openraft::async_runtime::watch::WatchReceiver;
use tokio::time::Instant;

use super::{Inner, Node};
use crate::codec;
use crate::health::clocks::ClockReading;
use crate::health::{MemberFault, Severity};
use crate::peer::client::CallError;
use crate::peer::messages::PeerStatus;
use crate::peer::poll::{PollAnswer, Polled};
use crate::peer::report::{self, Build, NodeReport};
use crate::types::{Member, NodeId};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Status {
    pub cluster: Option<String>,
    pub node: NodeId,
    /// `leader`, `follower`, `candidate`, `learner` or `stopped`.
    pub state: &'static str,
    pub leader: Option<NodeId>,
    pub term: u64,
    pub last_log: u64,
    pub commit: u64,
    pub applied: u64,
    /// The last index that the newest snapshot covers.
    pub snapshot: Option<u64>,
    pub purged: Option<u64>,
    /// The state's digest, in hexadecimal.
    pub digest: String,
    pub format: u32,
    pub members: Vec<MemberStatus>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberStatus {
    pub id: NodeId,
    pub member: Member,
    pub voter: bool,
    /// Whether it is a learner for good.
    pub read_only: bool,
    /// The member's last reported status, if it responded recently.
    pub seen: Option<ObservedStatus>,
    pub fault: Option<MemberFault>,
}

/// The status that a member reported.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObservedStatus {
    /// `leader`, `follower`, `candidate`, `learner` or `stopped`.
    pub state: String,
    pub applied: u64,
    /// Its state's digest at that index.
    pub digest: String,
    pub build: Build,
    /// Why it is not ready, if it knows a cause.
    pub problem: Option<String>,
    /// See [`Node::set_notes`].
    pub notes: String,
    /// For how long its process has repeatedly been kept from running in the last minutes, or 0.
    pub stall_ms: u64,
    pub(super) is_refusing: bool,
    pub(super) stalled: bool,
}

impl ObservedStatus {
    fn new(status: PeerStatus, report: Option<NodeReport>) -> Self {
        Self {
            state: status.state,
            applied: status.applied,
            digest: status.digest,
            build: Build::of(report.as_ref()),
            is_refusing: report.as_ref().is_some_and(|report| report.refusing),
            stalled: report.as_ref().is_some_and(|report| report.stalled),
            stall_ms: report.as_ref().map_or(0, |report| report.stall_ms),
            notes: report.as_ref().map_or_default(|report| report.notes.clone()),
            problem: report.and_then(|report| report.problem),
        }
    }
}

/// The results of polling one member for its status.
#[derive(Default)]
pub(super) struct Answers {
    last: Option<(Instant, ObservedStatus)>,
    /// The error of the last poll, if it got no response.
    error: Option<CallError>,
    /// The timeout of polls at the time of the last answer.
    poll_timeout: Duration,
}

impl Answers {
    pub(super) fn recent(&self) -> Option<&ObservedStatus> {
        let (at, seen) = self.last.as_ref()?;

        // The next answer may take the rest of this round of polls, a pause, and its own time.
        let life = if self.error.is_none() { 3 * self.poll_timeout } else { SEEN_FOR };
        (at.elapsed() <= life).then_some(seen)
    }
}

/// The state of a member that runs, but takes no part any more.
const STOPPED: &str = "stopped";

/// The longest that a poll may take, however far timeouts have grown. A silent member holds up the
/// next round, and the readings of the other clocks must not expire meanwhile.
const MAX_POLL_TIMEOUT: Duration = Duration::from_secs(2);
/// How long a member's reported status counts as recent once a later poll has failed.
pub(super) const SEEN_FOR: Duration = Duration::from_millis(1_500);

impl Node {
    /// The cluster as this node sees it. The other members' reports are at most a second and a half
    /// old, or six seconds with raised timeouts.
    pub fn status(&self) -> Status {
        self.inner.status()
    }
}

impl Inner {
    fn status(&self) -> Status {
        let own = self.own_observed_status();
        let metrics = self.raft.metrics().borrow_watched().clone();
        let us = self.id();

        let membership = metrics.membership_config.membership();
        let voters: Vec<NodeId> = membership.voter_ids().collect();
        let members = membership.nodes().map(|(id, member)| MemberStatus {
            id: *id,
            member: member.clone(),
            fault: self.member_fault(*id),
            voter: voters.contains(id),
            read_only: self.progress.is_read_only(*id),
            seen: if *id == us { Some(own.clone()) } else { self.observed_status(*id) },
        });

        Status {
            cluster: self.peers.identity.cluster().map(|id| id.to_string()),
            node: us,
            state: state_name(self.is_consensus_running(), metrics.state),
            leader: metrics.current_leader,
            term: metrics.current_term,
            last_log: metrics.last_log_index.unwrap_or(0),
            commit: metrics.local_committed.map_or(0, |id| id.index),
            applied: own.applied,
            snapshot: *self.progress.snapshot_index.borrow(),
            purged: metrics.purged.map(|id| id.index),
            digest: own.digest.clone(),
            format: self.peers.identity.format(),
            members: members.collect(),
        }
    }

    fn member_fault(&self, id: NodeId) -> Option<MemberFault> {
        self.probes.lock().fault(id)
    }

    /// Whether consensus is running. After a panic its last metrics still say that it is, so this
    /// also checks whether their sender is gone.
    pub(super) fn is_consensus_running(&self) -> bool {
        let mut metrics = self.raft.metrics();
        // The first poll consumes any earlier change.
        let _ = metrics.changed().now_or_never();
        let is_abandoned = matches!(metrics.changed().now_or_never(), Some(Err(_)));
        !is_abandoned && metrics.borrow_watched().running_state.is_ok()
    }

    /// Answers a `Status` message in the form that its body asks for.
    pub(super) fn answer_status(&self, body: &[u8]) -> Vec<u8> {
        let Ok(known) = codec::decode(body) else {
            return report::encode(body, &self.own_status(), || self.report());
        };

        // The staleness is taken first, so that the applied index covers it.
        self.refresh_as_leader();
        let staleness = self.staleness();
        codec::encode(&PollAnswer::new(known, staleness, &self.own_status(), self.report()))
    }

    /// Returns the status that this node reports to its peers.
    pub(crate) fn own_status(&self) -> PeerStatus {
        let metrics = self.raft.metrics();
        let (state, last_log) = {
            let metrics = metrics.borrow_watched();
            (metrics.state, metrics.last_log_index)
        };

        // Index and digest are read together, so that two nodes at the same index can be compared.
        let (applied, digest) = self.state.read(|view| (view.applied().index, view.digest()));

        PeerStatus {
            state: state_name(self.is_consensus_running(), state).to_owned(),
            last_log,
            applied,
            digest: digest.to_string(),
        }
    }

    /// Returns the details that this node reports to its peers beside its
    /// [status](Self::own_status).
    pub(crate) fn report(&self) -> NodeReport {
        let leads_in = {
            let metrics = self.raft.server_metrics();
            let metrics = metrics.borrow_watched();
            metrics.state.is_leader().then_some(metrics.vote.leader_id.term)
        };

        // The last entry is read before the purge point, since a purge moves entries from the one
        // to the other.
        let last_in_log = self.log.last().map(|record| record.index);
        let logged = last_in_log.max(self.log.purged_index()).unwrap_or(0);

        let checkpoint = self.progress.digests.lock().last_checkpoint();
        let clock = self.monitor.read_clock();
        let problem = self.monitor.problem(Severity::NotReady);
        NodeReport {
            build: Build {
                version: env!("CARGO_PKG_VERSION").to_owned(),
                formats: self.peers.identity.formats.clone(),
            },
            clock_ms: clock.clock_ms,
            clock_confirmed: clock.confirmed,
            leads_in,
            last_index: logged.max(*self.progress.applied.borrow()),
            checkpoint: checkpoint.map(|(index, digest)| (index, digest.to_string())),
            differs: self.peers.divergence.found(),
            stalled: self.monitor.stalled.load(Ordering::Relaxed),
            refusing: problem
                .as_ref()
                .is_some_and(|problem| problem.severity == Severity::Refusing),
            problem: problem.map(|problem| problem.message),
            history: self.history(),
            incarnation: Some(self.clones.incarnation),
            hold: self.record(),
            is_checked: self.is_checked(),
            notes: self.gossip.notes(),
            stall_ms: self.stall_ms.load(Ordering::Relaxed),
        }
    }

    /// This node's own status, in the form in which it keeps the other members'.
    pub(super) fn own_observed_status(&self) -> ObservedStatus {
        ObservedStatus::new(self.own_status(), Some(self.report()))
    }

    /// Returns another member's reported status, if it responded recently.
    pub(super) fn observed_status(&self, id: NodeId) -> Option<ObservedStatus> {
        self.answers.lock().get(&id)?.recent().cloned()
    }

    /// Whether a member has answered lately, and has not failed to since.
    pub(super) fn answers_now(&self, id: NodeId) -> bool {
        let answers = self.answers.lock();
        let known = answers.get(&id);
        known.is_some_and(|known| known.error.is_none() && known.recent().is_some())
    }

    /// The members that did not answer the last time, and why.
    pub(super) fn silent_members(&self) -> Vec<(NodeId, CallError)> {
        let membership = self.membership();
        let answers = self.answers.lock();
        membership
            .nodes()
            .filter_map(|(id, _)| Some((*id, answers.get(id)?.error.clone()?)))
            .collect()
    }

    /// The commit index, if this node leads and has entries after it.
    pub(super) fn uncommitted_after(&self) -> Option<u64> {
        let metrics = self.raft.metrics();
        let metrics = metrics.borrow_watched();
        let commit = metrics.local_committed.map_or(0, |id| id.index);
        (metrics.state.is_leader() && metrics.last_log_index > Some(commit)).then_some(commit)
    }

    /// Whether a member that answers can acknowledge what this node sends it.
    pub(super) fn acknowledges(&self, id: NodeId, seen: &ObservedStatus) -> bool {
        seen.state != STOPPED && self.peers.divergence.index_of(id).is_none()
    }

    fn poll_timeout(&self) -> Duration {
        self.small_timeout().min(MAX_POLL_TIMEOUT)
    }

    /// Polls all other members at once, and returns the result for each.
    pub(super) async fn ask_members(&self) -> BTreeMap<NodeId, Result<ObservedStatus, CallError>> {
        let membership = self.membership();
        let others = membership.nodes().filter(|(id, _)| **id != self.id());
        let asked =
            others.map(|(id, member)| async move { (*id, self.ask_member(*id, member).await) });
        futures_util::future::join_all(asked).await.into_iter().collect()
    }

    /// Polls a member for its status, and compares its clock and its state with this node's.
    pub(super) async fn ask_member(
        &self,
        id: NodeId,
        member: &Member,
    ) -> Result<ObservedStatus, CallError> {
        let position = self.position();
        let began = Instant::now();
        let answer = self.peers.status((id, member), self.poll_timeout()).await;

        let answer = match answer {
            Ok(Polled { status, report, staleness, .. }) => {
                if let Some(report) = &report {
                    self.learn_from_report(report, began).await;
                }
                self.record_clock(id, began, report.as_ref());
                self.compare_status(id, position, &status, report.as_ref());
                if let Some(fresh_at) = staleness.and_then(|age| began.checked_sub(age)) {
                    self.inherit_freshness(id, status.applied, fresh_at);
                }
                Ok(ObservedStatus::new(status, report))
            }
            Err(error) => Err(error),
        };

        self.note_answer(id, answer.clone());
        answer
    }

    /// Takes what members pass on outside the log, from an answer to a call that began at `began`.
    async fn learn_from_report(&self, report: &NodeReport, began: Instant) {
        if let Some(history) = &report.history
            && let Err(error) = self.learn_history(history).await
        {
            tracing::warn!(%error, "cannot store the history of the cluster");
        }

        // The record comes first, because the member's check may have found a cause to hold.
        self.learn_record(&report.hold);
        if report.is_checked {
            self.learn_checked(&report.hold, began);
        }
    }

    /// Records a member's clock, from its answer to a call that began at `began`.
    fn record_clock(&self, id: NodeId, began: Instant, report: Option<&NodeReport>) {
        // A process that was paused meanwhile cannot tell when the clock was read.
        // And the error of half a round trip must not make a right clock look wrong.
        let max_skew = Duration::from_millis(self.monitor.max_skew_ms);
        if began.elapsed() > self.poll_timeout().min(2 * max_skew) {
            return;
        }

        let reading = report.map(|report| ClockReading {
            clock_ms: report.clock_ms,
            confirmed: report.clock_confirmed,
        });
        // The best estimate is that the member read its clock halfway through the call.
        let read_at = began + began.elapsed() / 2;
        self.monitor.clocks.lock().record(id, read_at, reading);
    }

    /// Records the result of a poll, and logs when a member comes up or goes down.
    fn note_answer(&self, id: NodeId, answer: Result<ObservedStatus, CallError>) {
        let mut answers = self.answers.lock();
        let known = answers.entry(id).or_default();
        let was_up = known.recent().is_some();

        match answer {
            Ok(seen) => {
                if !was_up {
                    let state = &seen.state;
                    let applied = seen.applied;
                    let version = &seen.build.version;
                    tracing::info!(member = id, state, applied, version, "a member is up");
                }
                known.last = Some((Instant::now(), seen));
                known.error = None;
                known.poll_timeout = self.poll_timeout();
            }
            Err(error) => {
                // Taking the last answer makes this log once, and not again at every poll.
                if !was_up && known.last.take().is_some() {
                    tracing::warn!(member = id, %error, "a member is down");
                }
                known.error = Some(error);
            }
        }
    }
}

pub(super) fn state_name(running: bool, state: ServerState) -> &'static str {
    match state {
        _ if !running => STOPPED,
        ServerState::Learner => "learner",
        ServerState::Follower => "follower",
        ServerState::Candidate => "candidate",
        ServerState::Leader => "leader",
        ServerState::Shutdown => STOPPED,
    }
}
