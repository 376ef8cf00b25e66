//! Clone detection: only the process at a member's address speaks for that member.
//!
//! A copy of a machine has the member's node id, disk id and secret, and an older log. With one
//! other stale voter it would be a majority. But it does not have the member's address: whoever
//! dials that reaches the original. So a process sends no vote request, entry or command until a
//! member has called it. It needs no permission to answer, because only the original is asked.
//!
//! Members call each other twice a second. A process that gets no call asks them to call back. If
//! one of them then reaches somebody else, this process is a clone, and tells them so. If they
//! reach nobody, it has moved, or it is a clone whose original is down.
//!
//! One call confirms a process until a callback shows otherwise. So an election costs no further
//! round trip, and a one-way partition silences only a process that starts during it.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use parking_lot::Mutex;
use tokio::time::Instant;

use super::Inner;
use super::checks::name_nodes;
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
}

impl Clones {
    pub(super) fn new() -> Self {
        Self { incarnation: random_u64(), heard: Mutex::default() }
    }
}

/// Checks again and again that this process is the one that answers at its node's address.
pub(super) async fn watch_own_address(inner: Arc<Inner>) {
    let mut pause = FIRST_PAUSE;
    loop {
        inner.check_own_address().await;
        inner.tick(pause).await;
        pause = (2 * pause).min(LONGEST_PAUSE);
    }
}

impl Inner {
    /// Asks the members to call back, if that is needed to tell whether this process is a clone.
    async fn check_own_address(&self) {
        let membership = self.membership();
        let calls = &self.peers.incoming;
        let Some(own) = membership.get_node(&self.id()) else {
            return;
        };

        // The count is taken before asking: a call that comes meanwhile overrules this check's
        // verdict.
        let verdict = calls.verdict();
        let count = calls.count();
        let request = Callback {
            peer: own.peer.clone(),
            membership: membership.log_id().map(StoredLogId::from),
            incarnation: self.clones.incarnation,
            is_clone: verdict == Reachability::Clone,
        };

        if self.is_alone() {
            // There is nobody to call back. But a node that has left its address can ask who is
            // there now.
            let is_clone = self.address_changed().is_some()
                && self.ask_for_callback(self.id(), own, &request).await;
            let verdict = if is_clone { Reachability::Clone } else { Reachability::Confirmed };
            calls.conclude(count, verdict);
        } else if verdict != Reachability::Confirmed || calls.since_last() >= QUIET_TIME {
            // A callback that reaches this process counts as a call, so the verdict `Clone` stands
            // only if another process has answered it.
            let callbacks = membership
                .nodes()
                .filter(|(id, _)| **id != self.id())
                .map(|(id, member)| self.ask_for_callback(*id, member, &request));
            if join_all(callbacks).await.contains(&true) {
                calls.conclude(count, Reachability::Clone);
            }
        }
    }

    /// Asks a member to call this node's address. Returns whether a process has answered there as
    /// this node, which may be this process or another.
    async fn ask_for_callback(&self, id: NodeId, member: &Member, request: &Callback) -> bool {
        if !gate::REQUIRES_CALLBACK.is_enabled(self.peers.identity.format()) {
            return false;
        }

        // The member makes a call of its own before it answers.
        let timeout = 2 * self.small_timeout();
        let kind = MessageKind::Callback;
        self.peers
            .call_unconfirmed(Lane::Heartbeat, kind, (id, member), request, timeout)
            .await
            .unwrap_or(false)
    }

    /// Calls the address of the member that `from` claims to be. Returns whether that member
    /// answers there.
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
        let peer = match membership.get_node(&from.node) {
            Some(recorded) if is_later => recorded.peer.clone(),
            _ => request.peer,
        };

        let member = Member { peer, http: String::new(), storage: from.storage };
        self.peers.status((from.node, &member), self.small_timeout()).await.is_ok()
    }

    /// Whether this process is a clone, and so takes no part in its cluster.
    pub(super) fn is_shut_out(&self) -> bool {
        self.peers.incoming.verdict() == Reachability::Clone
    }

    /// Reports that this process is a clone, or else that it knows of one.
    pub(super) fn clone_problem(&self) -> Option<HealthProblem> {
        let (severity, message) = if self.is_shut_out() {
            let id = self.id();
            let peer = self.member(id)?.peer;
            let message = format!(
                "this machine is a copy of node {id}, which has answered at {peer} from another process. It gets no vote, and does not serve. Stop this node"
            );
            (Severity::Refusing, message)
        } else {
            (Severity::Warning, self.heard_clones()?)
        };
        Some(HealthProblem { kind: ProblemKind::Cloned, severity, message })
    }

    /// Describes the clones that have called lately, and forgets the others.
    fn heard_clones(&self) -> Option<String> {
        let mut heard = self.clones.heard.lock();
        heard.retain(|_, at| at.elapsed() <= CLONE_TIME);
        if heard.is_empty() {
            return None;
        }

        let nodes = name_nodes(heard.keys());
        Some(format!(
            "a copy of {nodes} runs at another address: find that machine, and stop its node"
        ))
    }
}
