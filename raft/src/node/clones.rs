//! Clone detection: only the process at a member's address speaks for that member.
//!
//! A copy of a machine has the member's node id, disk id and secret, and an older log. With one other stale voter it would be a
//! majority. But it does not have the member's address: whoever dials that reaches the original. So a process sends no vote request,
//! entry or command until a member has called it. It needs no permission to answer, because only the original is asked.
//!
//! Members call each other twice a second. A process that gets no call asks them to call back. If one of them then reaches somebody
//! else, this process is a clone, and tells them so. If they reach nobody, it has moved, or it is a clone whose original is down.
//!
//! One call confirms a process until a callback shows otherwise. So an election costs no further round trip, and a one-way partition
//! silences only a process that starts during it.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use parking_lot::Mutex;
use tokio::time::{Instant, sleep};

use super::checks::name_nodes;
use super::{Inner, Node, SMALL_TIMEOUT};
use crate::gate;
use crate::health::{HealthProblem, ProblemKind, Severity};
use crate::peer::incoming_calls::Reachability;
use crate::peer::messages::Callback;
use crate::peer::transport::Lane;
use crate::peer::wire::MessageKind;
use crate::runtime::random_u64;
use crate::types::{LogId, Member, NodeId, Party, StoredLogId};

/// The pause between two checks doubles from the first to the second of these.
const FIRST_PAUSE: Duration = Duration::from_millis(25);
const LONGEST_PAUSE: Duration = Duration::from_millis(500);
/// After this long without a call, a process asks for one.
const QUIET_TIME: Duration = Duration::from_secs(2);
/// How long a clone counts after its last message.
const CLONE_TIME: Duration = Duration::from_secs(5);

pub(super) struct Clones {
    /// Drawn at each start, to tell two processes with one disk id apart.
    pub(super) incarnation: u64,
    /// The members of which a clone has called, each with the time of its last call.
    heard: Mutex<BTreeMap<NodeId, Instant>>,
    /// See [`Node::set_second_writer`].
    second_writer: Mutex<Option<String>>,
}

impl Clones {
    pub(super) fn new() -> Self {
        Self { incarnation: random_u64(), heard: Mutex::default(), second_writer: Mutex::default() }
    }
}

impl Node {
    /// Raises the problem `cloned` because the archive has another history of this cluster, or ends it with `None`.
    pub fn set_second_writer(&self, message: Option<String>) {
        *self.inner.clones.second_writer.lock() = message;
    }

    /// Whether this node is configured with other addresses than its cluster has recorded.
    pub fn has_other_addresses(&self) -> bool {
        self.inner.address_changed().is_some()
    }
}

pub(super) async fn watch_own_address(inner: Arc<Inner>) {
    let mut pause = FIRST_PAUSE;
    loop {
        inner.check_own_address().await;
        sleep(pause).await;
        pause = (2 * pause).min(LONGEST_PAUSE);
    }
}

impl Inner {
    async fn check_own_address(&self) {
        let membership = self.membership();
        let calls = &self.peers.incoming;
        let Some(own) = membership.get_node(&self.id()) else {
            return;
        };
        let verdict = calls.verdict();
        let count = calls.count();
        let request = Callback {
            peer: own.peer.clone(),
            membership: membership.log_id().map(StoredLogId::from),
            incarnation: self.clones.incarnation,
            is_clone: verdict == Reachability::Clone,
        };
        let ask = async |to: (&NodeId, &Member)| {
            let to = (*to.0, to.1);
            let limit = 2 * SMALL_TIMEOUT;
            let peers = &self.peers;
            gate::REQUIRES_CALLBACK.is_enabled(self.peers.identity.format())
                && peers
                    .call_unconfirmed(Lane::Heartbeat, MessageKind::Callback, to, &request, limit)
                    .await
                    .unwrap_or(false)
        };
        if self.is_alone() {
            // There is nobody to call back. But a node that has left its address can ask who is there now.
            let is_clone = self.address_changed().is_some() && ask((&self.id(), own)).await;
            let verdict = if is_clone { Reachability::Clone } else { Reachability::Confirmed };
            calls.conclude(count, verdict);
        } else if verdict != Reachability::Confirmed || calls.since_last() >= QUIET_TIME {
            let others = membership.nodes().filter(|(id, _)| **id != self.id());
            if join_all(others.map(ask)).await.contains(&true) {
                calls.conclude(count, Reachability::Clone);
            }
        }
    }

    /// Calls the address of the member that `from` claims to be. Returns whether that member answers there.
    pub(super) async fn call_back(&self, from: Party, request: Callback) -> bool {
        let is_own_clone = from.node == self.id() && request.incarnation != self.clones.incarnation;
        if request.is_clone || is_own_clone {
            self.clones.heard.lock().insert(from.node, Instant::now());
        }
        if from.node == self.id() {
            return is_own_clone;
        }
        // Either side may have missed a change of the address, so the later membership counts.
        let membership = self.membership();
        let is_later = *membership.log_id() >= request.membership.map(LogId::from);
        let recorded = membership.get_node(&from.node).filter(|_| is_later);
        let member = Member {
            peer: recorded.map_or(request.peer, |it| it.peer.clone()),
            http: String::new(),
            storage: from.storage,
        };
        let answer = self.peers.status((from.node, &member), SMALL_TIMEOUT);
        answer.await.is_ok()
    }

    /// Whether this process is a clone of a member of a larger cluster, and so takes no part in it.
    pub(super) fn is_shut_out(&self) -> bool {
        self.peers.incoming.verdict() == Reachability::Clone && !self.is_alone()
    }

    pub(super) fn cloned(&self) -> Option<HealthProblem> {
        let (severity, message) = self.own_clone_problem().or_else(|| {
            let second_writer = self.clones.second_writer.lock().clone();
            let causes = Vec::from_iter(self.heard_clones().into_iter().chain(second_writer));
            (!causes.is_empty()).then(|| (Severity::Warning, causes.join(". Also, ")))
        })?;
        Some(HealthProblem { kind: ProblemKind::Cloned, severity, message })
    }

    fn own_clone_problem(&self) -> Option<(Severity, String)> {
        if self.peers.incoming.verdict() != Reachability::Clone {
            return None;
        }
        let (severity, effect) = if self.is_alone() {
            let effect = "Both serve, and can book the same desks";
            (Severity::Warning, effect)
        } else {
            (Severity::Refusing, "It gets no vote, and does not serve")
        };
        let id = self.id();
        let peer = self.member(self.id())?.peer;
        let message = format!(
            "this machine is a copy of node {id}, which has answered at {peer} from another process. {effect}. Stop this node"
        );
        Some((severity, message))
    }

    fn heard_clones(&self) -> Option<String> {
        let mut heard = self.clones.heard.lock();
        heard.retain(|_, at| at.elapsed() <= CLONE_TIME);
        let nodes = (!heard.is_empty()).then(|| name_nodes(heard.keys()))?;
        Some(format!(
            "a copy of {nodes} runs at another address: find that machine, and stop its node"
        ))
    }
}
