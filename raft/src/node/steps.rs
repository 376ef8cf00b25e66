//! Runs an operator's change on every member, step by step.
//!
//! The application rotates its secrets this way.
//!
//! Steps are not in the log, because they carry what must not be on a data disk. The leader sends
//! each step to all members, and begins the next only when every member has done it. It holds the
//! membership lock meanwhile, so no member is left out. A member takes steps only in its current
//! term and in order, so a deposed leader or a late frame cannot undo a later change.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use futures_util::future::{BoxFuture, join_all};
use openraft::async_runtime::watch::WatchReceiver as _;
use parking_lot::Mutex;

use super::{Inner, Node};
use crate::gate;
use crate::peer::messages::{ControlAnswer, ControlError, ControlRequest, MemberStep, StepRequest};
use crate::peer::transport::Lane;
use crate::peer::wire::{ClusterKey, MessageKind};
use crate::types::{Member, NodeId};

/// How long a member may take for one step, which may sync a few small files.
const STEP_TIMEOUT: Duration = Duration::from_secs(3);

type Handler = Box<dyn Fn(&[u8]) -> Result<(), String> + Send + Sync>;

#[derive(Default)]
pub(super) struct Steps {
    handler: OnceLock<Handler>,
    /// The number of the last step that this process sent.
    sent: Mutex<u64>,
    /// The term and number of the last step that this process took. Held while the handler runs.
    taken: Mutex<(u64, u64)>,
}

impl Node {
    /// Sets what this node does with each step of [`Node::run_on_members`]. The handler may block;
    /// its error is shown to the operator after "node N: ". Only the first call has an effect.
    pub fn handle_steps(
        &self,
        handler: impl Fn(&[u8]) -> Result<(), String> + Send + Sync + 'static,
    ) {
        self.inner.steps.handler.get_or_init(|| Box::new(handler));
    }

    /// Has every member do each step, in order. Works on any node, once peers speak TLS.
    ///
    /// Nothing is done if a member is down. After any other error some members may be one step
    /// ahead of the others, so all steps must be safe to repeat from the first.
    pub fn run_on_members(&self, steps: Vec<Vec<u8>>) -> BoxFuture<'_, ControlAnswer> {
        Box::pin(async move {
            if self.inner.peers.identity.cluster().is_some()
                && !gate::REQUIRES_TLS.is_enabled(self.format())
            {
                return Err(ControlError::Refused(format!(
                    "this needs format {}, in which peers speak TLS: run `mesto cluster upgrade`",
                    gate::REQUIRES_TLS.format()
                )));
            }
            let steps = steps.into_iter().map(MemberStep).collect();
            self.control(ControlRequest::RunOnMembers { steps }).await
        })
    }

    /// Authenticates this node's frames with `own` from now on, and accepts those of the `others`
    /// too.
    pub fn set_keys(&self, own: &ClusterKey, others: &[ClusterKey]) {
        self.inner.peers.keys.set(own, others);
    }
}

impl Inner {
    fn term(&self) -> u64 {
        self.raft.metrics().borrow_watched().current_term
    }

    /// Has every member take each step in turn. The caller leads, and holds the membership lock.
    pub(super) async fn run_steps(self: &Arc<Self>, steps: Vec<MemberStep>) -> ControlAnswer {
        let term = self.term();

        // A leader that was deposed without knowing it has an old list of members.
        self.read_index_as_leader().await.map_err(|_| ControlError::NoLeader)?;

        let down: Vec<String> = self
            .ask_members()
            .await
            .into_iter()
            .filter_map(|(id, answer)| Some(format!("node {id} is down ({})", answer.err()?)))
            .collect();
        if !down.is_empty() {
            return Err(ControlError::Refused(format!(
                "this attempt changed nothing: {}. Every member must be up; remove one that is gone for good",
                down.join("; ")
            )));
        }

        let membership = self.membership();
        for step in steps {
            let number = {
                let mut sent = self.steps.sent.lock();
                *sent += 1;
                *sent
            };
            let request = StepRequest { term, number, step };

            let calls =
                membership.nodes().map(|(id, member)| self.send_step(*id, member, &request));
            let failures: Vec<String> =
                join_all(calls).await.into_iter().filter_map(Result::err).collect();
            if self.term() != term {
                return Err(ControlError::Unknown);
            }
            if !failures.is_empty() {
                return Err(ControlError::Refused(failures.join("; ")));
            }
        }
        Ok(())
    }

    /// Has one member take a step, which may be this node.
    async fn send_step(
        self: &Arc<Self>,
        id: NodeId,
        member: &Member,
        request: &StepRequest,
    ) -> Result<(), String> {
        let answer = if id == self.id() {
            self.take_step(request.clone()).await
        } else {
            let to = (id, member);
            self.peers
                .call(Lane::Forward, MessageKind::Step, to, request, STEP_TIMEOUT)
                .await
                .unwrap_or_else(|error| Err(error.to_string()))
        };
        answer.map_err(|error| format!("node {id}: {error}"))
    }

    /// Takes a step on this node, on a thread that may block.
    pub(super) async fn take_step(self: &Arc<Self>, request: StepRequest) -> Result<(), String> {
        let inner = Arc::clone(self);
        let (done, result) = tokio::sync::oneshot::channel();
        self.blocking.detach(move || {
            // Nobody waits if the leader has given up.
            let _ = done.send(inner.handle_step(&request));
        });
        result.await.unwrap_or_else(|_| Err("the step was interrupted".to_owned()))
    }

    fn handle_step(&self, request: &StepRequest) -> Result<(), String> {
        let handler = self.steps.handler.get().ok_or("it is still starting")?;

        // A step of another term, or one that comes late, could undo a later change.
        let mut taken = self.steps.taken.lock();
        let position = (request.term, request.number);
        if request.term != self.term() || position <= *taken {
            return Err("the leader has changed".to_owned());
        }

        *taken = position;
        handler(&request.step.0)
    }
}
