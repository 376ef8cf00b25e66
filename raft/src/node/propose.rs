//! The write path: proposes a command, forwards it to the leader, and appends it to the log there.
//!
//! A command takes these steps:
//!
//! 1. `submit` puts it into one of two [group commit](crate::group_commit) queues: the log's queue
//!    on the leader, and the forwarding queue on any other node.
//! 2. On a follower, `forward` sends a batch from that queue to the leader. There,
//!    `propose_for_peer` submits each of its commands again.
//! 3. On the leader, `write_batch` stamps a batch with the time and the format, and hands it to
//!    openraft, which replicates, commits and applies it.
//! 4. The outcome travels back the same way, and [`Node::propose`] returns it or tries again.
//!
//! Every step keeps two kinds of failure apart:
//!
//! - After `NotLeader` or `Overloaded`, the command was certainly never appended.
//! - After `Unknown`, it may have been applied, or may yet be. Trying it again is safe only because
//!   the application remembers each command by a key, and returns the first reply to a repeat. An
//!   application without such keys must not run on this package.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::StreamExt;
use openraft::async_runtime::watch::WatchReceiver;
use openraft::errors::ClientWriteError;
use openraft::raft::WriteOption;
use tokio::time::Instant;

use super::errors::ProposeError;
use super::{Destination, Inner, Node, RETRY_PAUSE};
use crate::group_commit::Submission;
use crate::peer::client::CallError;
use crate::peer::messages::{ForwardOutcome, ProposeBatch, TracedCommand};
use crate::peer::transport::Lane;
use crate::peer::wire::MessageKind;
use crate::types::{Command, Member, NodeId, Vote};

/// The largest command, in bytes. It is below the limit of one record of the log.
pub const MAX_COMMAND_BYTES: usize = 512 << 10;
/// How long the leader may take to answer a batch of forwarded commands.
const FORWARD_TIMEOUT: Duration = Duration::from_secs(5);

/// A command that was committed and applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decided {
    /// Its place in the log.
    pub index: u64,
    /// The application's reply to it.
    pub reply: Bytes,
}

impl Node {
    /// Proposes `command` and returns its reply within `deadline`. Works on any node.
    ///
    /// The command may be handed to consensus more than once, after a failure that leaves its fate
    /// unknown, so the application must recognise a repeat. `request_id` is for log lines, on this
    /// node and on the leader.
    pub async fn propose(
        &self,
        command: Bytes,
        deadline: Duration,
        request_id: &str,
    ) -> Result<Decided, ProposeError> {
        if command.len() > MAX_COMMAND_BYTES {
            return Err(ProposeError::TooLarge);
        }
        if self.inner.peers.identity.cluster().is_none() {
            return Err(ProposeError::NoCluster);
        }

        let command = TracedCommand { request_id: Arc::from(request_id), bytes: command };
        let end = Instant::now() + self.inner.patience().extend(deadline);
        let mut may_be_applied = false;

        let last_error = loop {
            if self.has_lost_directory() {
                break ProposeError::DirectoryLost;
            }
            if self.is_held() {
                break ProposeError::Held;
            }

            // The vote is read before the attempt, so that an election during it is not missed.
            let vote = self.inner.vote();
            match self.inner.submit(&command, end, Forwarding::Allowed).await {
                ForwardOutcome::Applied { index, reply } => return Ok(Decided { index, reply }),
                ForwardOutcome::Overloaded => break ProposeError::Overloaded,
                ForwardOutcome::Unknown => may_be_applied = true,
                ForwardOutcome::NotLeader => {}
            }

            // Pause before the next attempt. A new vote may mean a new leader, and ends the pause.
            let pause = RETRY_PAUSE.min(end.saturating_duration_since(Instant::now()));
            if pause.is_zero() {
                break ProposeError::NoLeader;
            }
            let waited = tokio::time::timeout(pause, self.inner.await_other_vote(vote)).await;
            if let Ok(false) = waited {
                // Consensus has ended, so there is nothing more to wait for.
                break ProposeError::NoLeader;
            }
        };

        // Every error but `Unknown` promises that the command was not applied. One uncertain
        // attempt breaks that promise, however the later ones have ended.
        Err(if may_be_applied { ProposeError::Unknown } else { last_error })
    }
}

/// Whether a node that does not lead may pass a command on to the leader.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Forwarding {
    Allowed,
    Forbidden,
}

impl Inner {
    /// Waits until this node's vote differs from `known`, as it does for a new leader. Returns
    /// `false` if consensus has ended.
    async fn await_other_vote(&self, known: Vote) -> bool {
        let mut server = self.raft.server_metrics();
        while server.borrow_and_update().vote == known {
            if server.changed().await.is_err() {
                return false;
            }
        }
        true
    }

    /// Makes one attempt: queues the command for the log if this node leads, or else for the
    /// leader, and waits for its outcome until `end`.
    async fn submit(
        &self,
        command: &TracedCommand,
        end: Instant,
        forwarding: Forwarding,
    ) -> ForwardOutcome {
        let queue = match self.route() {
            Destination::Here => &self.log_queue,
            Destination::To(_) if forwarding == Forwarding::Allowed => &self.forward_queue,
            Destination::To(_) | Destination::Nowhere => return ForwardOutcome::NotLeader,
        };
        let Some(mut ticket) = queue.put(command.clone()) else {
            // Without a majority no batch ends, so the queue fills up at any load.
            let is_cut_off = self.is_out_of_step() && !self.is_alone();
            return if is_cut_off { ForwardOutcome::NotLeader } else { ForwardOutcome::Overloaded };
        };

        if let Ok(Ok(outcome)) = tokio::time::timeout_at(end, &mut ticket.answer).await {
            return outcome;
        }

        // The time is up, or the batcher has dropped the command. If no batch has taken it yet,
        // withdrawing it makes certain that it is never appended.
        if ticket.withdraw() { ForwardOutcome::NotLeader } else { ForwardOutcome::Unknown }
    }

    /// Sends a batch from the forwarding queue to the leader, and answers each of its commands.
    pub(super) async fn forward(&self, batch: Vec<Submission>) {
        // The leader may have changed while the batch was queued. The proposers then try again.
        let Destination::To(leader) = self.route() else {
            return answer_all(batch, &ForwardOutcome::NotLeader);
        };
        let Some(member) = self.member(leader) else {
            return answer_all(batch, &ForwardOutcome::NotLeader);
        };

        match self.forward_to(leader, &member, &batch).await {
            Ok(outcomes) if outcomes.len() == batch.len() => {
                for (submission, outcome) in batch.into_iter().zip(outcomes) {
                    submission.answer(outcome);
                }
            }
            // Outcomes are matched to commands by position, so a list of another length is useless.
            Ok(_) => answer_all(batch, &ForwardOutcome::Unknown),
            Err(outcome) => answer_all(batch, &outcome),
        }
    }

    /// Calls the leader with a batch, and returns the outcome of each command. If the call fails,
    /// the error is the outcome of all of them.
    async fn forward_to(
        &self,
        leader: NodeId,
        member: &Member,
        batch: &[Submission],
    ) -> Result<Vec<ForwardOutcome>, ForwardOutcome> {
        let message = ProposeBatch {
            commands: batch.iter().map(|submission| submission.command.clone()).collect(),
        };
        let call = self.peers.call(
            Lane::Forward,
            MessageKind::Propose,
            (leader, member),
            &message,
            self.patience().extend(FORWARD_TIMEOUT),
        );

        let Some(answer) = self.while_leading(leader, call).await else {
            // The leader may have appended the batch before it lost its place.
            return Err(ForwardOutcome::Unknown);
        };

        answer.map_err(|error| match error {
            // The batch was not sent, not delivered, or refused as a whole.
            CallError::Unreachable(_)
            | CallError::Refused(_)
            | CallError::NoCluster
            | CallError::Unconfirmed => ForwardOutcome::NotLeader,
            // Only a lost answer leaves doubt.
            CallError::Lost(_) => ForwardOutcome::Unknown,
        })
    }

    /// Submits the commands that a peer has forwarded, and returns their outcomes in the same
    /// order. They are never forwarded again, so a command takes one hop at most.
    pub(crate) async fn propose_for_peer(
        &self,
        commands: Vec<TracedCommand>,
    ) -> Vec<ForwardOutcome> {
        // Stop a little before the peer's call times out, so that the outcomes still reach it.
        let end = Instant::now() + self.patience().extend(FORWARD_TIMEOUT).mul_f32(0.9);

        let attempts =
            commands.iter().map(|command| self.submit(command, end, Forwarding::Forbidden));
        let outcomes = futures_util::future::join_all(attempts).await;
        log_decided(&commands, &outcomes);
        outcomes
    }
}

/// Logs the request ids of a forwarded batch, and its last index. A line for each command would cost
/// the consensus thread a system call for each.
fn log_decided(commands: &[TracedCommand], outcomes: &[ForwardOutcome]) {
    let mut ids = Vec::new();
    let mut last_index = None;
    for (command, outcome) in commands.iter().zip(outcomes) {
        if let ForwardOutcome::Applied { index, .. } = outcome {
            ids.push(&*command.request_id);
            last_index = last_index.max(Some(*index));
        }
    }

    if let Some(index) = last_index {
        tracing::info!(request_id = %ids.join(","), index, "decided for a peer");
    }
}

/// Writes a batch into the log of this node, the leader, and answers each command as it is applied.
pub(super) async fn write_batch(inner: Arc<Inner>, batch: Vec<Submission>) {
    // Nothing that is written to a lost directory survives a restart.
    if inner.is_shut_out() || inner.directory.is_lost() {
        return answer_all(batch, &ForwardOutcome::NotLeader);
    }

    // The cluster's time never runs backwards, so one stamp from a clock that is ahead would move
    // it for good. The time is therefore checked against a majority's clocks. That costs no
    // availability: a leader that hears no majority could commit nothing either.
    let Some(clocks) = inner.await_clocks().await else {
        return answer_all(batch, &ForwardOutcome::NotLeader);
    };

    // This comes after the comparison, which notices a leap of the clock.
    if !inner.may_write() {
        return answer_all(batch, &ForwardOutcome::NotLeader);
    }

    // The entries carry the time and the format, so that every replica applies them alike.
    let format = inner.peers.identity.format();
    let commands: Vec<_> = batch
        .iter()
        .map(|submission| Command::new(clocks.now_ms, format, submission.command.bytes.clone()))
        .collect();

    // From here on the commands may be in the log, so a failure is `Unknown` unless openraft says
    // otherwise.
    let began = Instant::now();
    let Ok(mut results) = inner.raft.client_write_many(commands, WriteOption::default()).await
    else {
        return answer_all(batch, &ForwardOutcome::Unknown);
    };

    // openraft yields one result for each command, in the order of the batch.
    let mut waiting = batch.into_iter();
    while let Some(submission) = waiting.next() {
        let Some(Ok(result)) = results.next().await else {
            // Consensus has ended, so no more results come.
            submission.answer(ForwardOutcome::Unknown);
            return answer_all(waiting.collect(), &ForwardOutcome::Unknown);
        };

        let outcome = match result {
            // This node's copy has counted towards the majority, and would not survive a restart.
            Ok(_) if inner.directory.is_lost() => ForwardOutcome::Unknown,
            Ok(written) => {
                // Whatever was acknowledged before `began` is earlier in the log, and so applied.
                inner.note_fresh(began);
                ForwardOutcome::Applied { index: written.log_id.index, reply: written.response.0 }
            }
            Err(ClientWriteError::ForwardToLeader(_)) => ForwardOutcome::NotLeader,
            Err(_) => ForwardOutcome::Unknown,
        };
        submission.answer(outcome);
    }
}

/// Gives every command of a batch the same outcome.
pub(super) fn answer_all(batch: Vec<Submission>, outcome: &ForwardOutcome) {
    for submission in batch {
        submission.answer(outcome.clone());
    }
}
