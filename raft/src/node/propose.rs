//! The write path: proposes a command, forwards it to the leader, and appends it to the log there.
//!
//! Two rules decide what an error means. A command that was certainly never appended may be tried elsewhere at once. A
//! command whose fate is unknown is tried again only because the application remembers it by a key of its own and
//! returns the first reply to the retry; an application without such keys must not be run on this.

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

/// The most that one command may take, in bytes; below what one record of the log may.
pub const MAX_COMMAND_BYTES: usize = 512 << 10;
/// How long a peer may take to answer a batch of forwarded commands.
const FORWARD_TIMEOUT: Duration = Duration::from_secs(5);
/// A command that was decided.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decided {
    /// Its place in the log.
    pub index: u64,
    pub reply: Bytes,
}

impl Node {
    /// Proposes `command` and returns its reply within `deadline`.
    ///
    /// The command may be handed to consensus more than once, after a failure that leaves its fate unknown. The
    /// application must therefore know it again. `request_id` is for log lines, on this node and on the leader.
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
        let end = Instant::now() + deadline;
        let mut uncertain = false;
        loop {
            if self.has_lost_directory() {
                return Err(if uncertain {
                    ProposeError::Unknown
                } else {
                    ProposeError::DirectoryLost
                });
            }
            let vote = self.inner.vote();
            match self.inner.submit(&command, end, true).await {
                ForwardOutcome::Applied { index, reply } => return Ok(Decided { index, reply }),
                ForwardOutcome::Overloaded if uncertain => return Err(ProposeError::Unknown),
                ForwardOutcome::Overloaded => return Err(ProposeError::Overloaded),
                ForwardOutcome::Unknown => uncertain = true,
                ForwardOutcome::NotLeader => {}
            }
            let pause = RETRY_PAUSE.min(end.saturating_duration_since(Instant::now()));
            if pause.is_zero() {
                return Err(if uncertain { ProposeError::Unknown } else { ProposeError::NoLeader });
            }
            if let Ok(false) = tokio::time::timeout(pause, self.inner.await_other_vote(vote)).await
            {
                // Consensus has ended, so there is nothing more to wait for.
                return Err(if uncertain { ProposeError::Unknown } else { ProposeError::NoLeader });
            }
        }
    }
}

impl Inner {
    /// Waits until this node's vote is another than `known`, as it is for a new leader. Returns `false` if consensus has ended.
    async fn await_other_vote(&self, known: Vote) -> bool {
        // The metrics also change with every message from the leader.
        let mut server = self.raft.server_metrics();
        while server.borrow_and_update().vote == known {
            if server.changed().await.is_err() {
                return false;
            }
        }
        true
    }

    /// One try: into the log where this node leads, to the leader where it may be forwarded.
    async fn submit(
        &self,
        command: &TracedCommand,
        end: Instant,
        may_forward: bool,
    ) -> ForwardOutcome {
        let queue = match self.route() {
            Destination::Here => &self.local,
            Destination::To(_) if may_forward => &self.remote,
            Destination::To(_) | Destination::Nowhere => return ForwardOutcome::NotLeader,
        };
        let Some(mut ticket) = queue.put(command.clone()) else {
            return ForwardOutcome::Overloaded;
        };
        match tokio::time::timeout_at(end, &mut ticket.answer).await {
            Ok(Ok(outcome)) => outcome,
            Ok(Err(_)) | Err(_) if ticket.withdraw() => ForwardOutcome::NotLeader,
            Ok(Err(_)) | Err(_) => ForwardOutcome::Unknown,
        }
    }

    /// Commands that a peer forwarded. They are never forwarded again: one hop at most.
    pub(crate) async fn propose_for_peer(
        &self,
        commands: Vec<TracedCommand>,
    ) -> Vec<ForwardOutcome> {
        let end = Instant::now() + FORWARD_TIMEOUT.mul_f32(0.9);
        let tries = commands.iter().map(|command| async move {
            let outcome = self.submit(command, end, false).await;
            if let ForwardOutcome::Applied { index, .. } = &outcome {
                tracing::info!(request_id = %command.request_id, index, "decided for a peer");
            }
            outcome
        });
        futures_util::future::join_all(tries).await
    }

    /// Hands a batch to the leader.
    pub(super) async fn forward(&self, batch: Vec<Submission>) {
        let outcomes = match self.route() {
            Destination::To(leader) => match self.member(leader) {
                Some(member) => self.forward_to(leader, &member, &batch).await,
                None => Err(ForwardOutcome::NotLeader),
            },
            Destination::Here | Destination::Nowhere => Err(ForwardOutcome::NotLeader),
        };
        match outcomes {
            Ok(outcomes) if outcomes.len() == batch.len() => {
                for (submission, outcome) in batch.into_iter().zip(outcomes) {
                    submission.answer(outcome);
                }
            }
            Ok(_) => answer_all(batch, &ForwardOutcome::Unknown),
            Err(outcome) => answer_all(batch, &outcome),
        }
    }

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
            FORWARD_TIMEOUT,
        );
        let Some(answer) = self.while_leading(leader, call).await else {
            return Err(ForwardOutcome::Unknown);
        };
        answer.map_err(|error| match error {
            // Refused and unreachable mean never delivered; only a lost answer leaves doubt.
            CallError::Unreachable(_)
            | CallError::Refused(_)
            | CallError::NoCluster
            | CallError::Unconfirmed => ForwardOutcome::NotLeader,
            CallError::Lost(_) => ForwardOutcome::Unknown,
        })
    }
}

/// Writes a batch into the log of this node, the leader, and answers each command as it is applied.
pub(super) async fn write_batch(inner: Arc<Inner>, batch: Vec<Submission>) {
    if inner.is_fenced() || inner.directory.is_lost() {
        return answer_all(batch, &ForwardOutcome::NotLeader);
    }
    // A leader that hears no majority's clocks could commit nothing either.
    let Some(clocks) = inner.await_clocks().await else {
        return answer_all(batch, &ForwardOutcome::NotLeader);
    };
    let format = inner.peers.identity.format();
    let stamped = |submission: &Submission| {
        Command::new(clocks.now_ms, format, submission.command.bytes.clone())
    };
    let commands: Vec<_> = batch.iter().map(stamped).collect();
    let began = Instant::now();
    let written = inner.raft.client_write_many(commands, WriteOption::default());
    let Ok(mut answers) = written.await else {
        return answer_all(batch, &ForwardOutcome::Unknown);
    };
    let mut waiting = batch.into_iter();
    while let Some(submission) = waiting.next() {
        match answers.next().await {
            // This node's copy has counted towards the majority, and would not survive a restart.
            Some(Ok(Ok(_))) if inner.directory.is_lost() => {
                submission.answer(ForwardOutcome::Unknown)
            }
            Some(Ok(Ok(written))) => {
                let index = written.log_id.index;
                inner.note_fresh(began);
                submission.answer(ForwardOutcome::Applied { index, reply: written.response.0 });
            }
            Some(Ok(Err(ClientWriteError::ForwardToLeader(_)))) => {
                submission.answer(ForwardOutcome::NotLeader);
            }
            Some(Ok(Err(_))) => submission.answer(ForwardOutcome::Unknown),
            Some(Err(_)) | None => {
                submission.answer(ForwardOutcome::Unknown);
                return answer_all(waiting.collect(), &ForwardOutcome::Unknown);
            }
        }
    }
}

pub(super) fn answer_all(batch: Vec<Submission>, outcome: &ForwardOutcome) {
    for submission in batch {
        submission.answer(outcome.clone());
    }
}
