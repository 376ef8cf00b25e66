//! Asks who runs at the addresses at which no member answers.
//!
//! These are the addresses of the members, of the configuration and of the clusters that came
//! before. Both ends of a question tell their [generation](crate::generation), so relatives learn
//! of each other without an archive. The answers also keep a wiped machine from beginning a second
//! cluster in a member's place.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use tokio::time::Instant;

use super::Inner;
use super::checks::name_nodes;
use crate::health::{HealthProblem, ProblemKind, Severity};
use crate::history::MemberList;
use crate::peer::announcement::{self, Announcement, Question, Standing, fingerprint};
use crate::peer::dns;
use crate::types::{ClusterId, NodeId, StorageId};

/// The pause between two rounds of questions.
const ROUND_INTERVAL: Duration = Duration::from_millis(500);
/// An address that this cluster does not claim is asked only in every so many rounds.
const ROUNDS_PER_FORMER_ADDRESS: u32 = 4;
/// How long a node listens to be sure of a call: longer than a round with a silent address.
const LISTEN_TIME: Duration = Duration::from_secs(2);
/// If a member ran at this address a moment ago, the others call only once that member's last
/// answer has become too old.
const BOOTSTRAP_LISTEN_TIME: Duration = super::status::SEEN_FOR.saturating_add(LISTEN_TIME);
/// How long a caller still counts after its last call, since it may only be restarting.
const CALLER_TIME: Duration = Duration::from_secs(5);
/// After so long a stop, somebody may have restored the cluster elsewhere.
const RESTORE_TIME_MS: u64 = 120_000;
/// How long the members may take to agree that a node was removed.
const REMOVAL_TIME: Duration = Duration::from_millis(100);

#[derive(Default)]
pub(super) struct Neighbours {
    /// The list that an earlier life of this machine has left.
    pub(super) remembered: Option<MemberList>,
    /// Since when other nodes can reach this one.
    listening_since: Option<Instant>,
    /// The other clusters that answer at the addresses that this one claims.
    answers: BTreeMap<NodeId, ClusterId>,
    /// The last cluster that has called because it expects a member here.
    caller: Option<Caller>,
}

#[derive(Clone, Copy)]
struct Caller {
    at: Instant,
    cluster: ClusterId,
    is_relative: bool,
}

/// An address to ask.
struct Target {
    node: NodeId,
    /// Whether this cluster expects a member there.
    is_claimed: bool,
    /// The disk of its member at the address.
    member_disk: Option<StorageId>,
}

pub(super) async fn watch_neighbours(inner: Arc<Inner>) {
    for round in (0..ROUNDS_PER_FORMER_ADDRESS).cycle() {
        inner.tick(ROUND_INTERVAL).await;
        inner.ask_neighbours(round == 0).await;
    }
}

impl Inner {
    /// The peer addresses at which no member answers.
    fn targets(&self) -> BTreeMap<String, Target> {
        let members = self.members();
        let configured = &self.monitor.configured;
        let is_empty = self.peers.identity.cluster().is_none();
        let mut targets = BTreeMap::new();

        let earlier: Vec<_> = if is_empty {
            self.remembered().into_iter().flat_map(MemberList::into_clusters).collect()
        } else {
            self.history.lock().predecessors.clone()
        };
        for predecessor in earlier.iter().rev() {
            let old = &predecessor.members;
            // A restore of a larger cluster in its place expects the other machines to rejoin.
            let is_claimed = if is_empty {
                old.values().any(|old| configured.values().any(|own| own.peer == old.peer))
            } else {
                predecessor.overlaps(&members) && members.len() < old.len()
            };
            for (node, member) in old {
                let target = Target { node: *node, is_claimed, member_disk: None };
                targets.insert(member.peer.clone(), target);
            }
        }

        for (node, address) in configured {
            let target = Target { node: *node, is_claimed: true, member_disk: None };
            targets.insert(address.peer.clone(), target);
        }
        for (node, member) in &members {
            if *node == self.id() || self.answers_now(*node) {
                targets.remove(&member.peer);
            } else {
                let member_disk = Some(member.storage);
                targets.insert(
                    member.peer.clone(),
                    Target { node: *node, is_claimed: true, member_disk },
                );
            }
        }
        targets.retain(|peer, _| Some(peer) != self.own_peer_address().as_ref());
        targets
    }

    fn own_peer_address(&self) -> Option<String> {
        match self.monitor.configured.get(&self.id()) {
            Some(address) => Some(address.peer.clone()),
            None => self.member(self.id()).map(|member| member.peer),
        }
    }

    /// Asks once at each claimed address, or at `all`.
    async fn ask_neighbours(&self, all: bool) {
        let mut targets = self.targets();
        for (peer, target) in &mut targets {
            // The cached address of a name may have gone to another machine.
            target.is_claimed &= !dns::is_stale(peer);
        }
        targets.retain(|_, target| all || target.is_claimed);

        let heard = join_all(targets.iter().map(|(peer, target)| self.ask_neighbour(peer, target)));
        let answers = targets.values().zip(heard.await).filter(|(target, _)| target.is_claimed);
        let answers = answers.filter_map(|(target, cluster)| Some((target.node, cluster?)));
        self.neighbours.lock().answers = answers.collect();
    }

    /// Returns the other cluster that runs at the address, if one does.
    async fn ask_neighbour(&self, peer: &str, target: &Target) -> Option<ClusterId> {
        let question = self.announcement().map(|announcement| Question {
            announcement,
            claimed_address: target.is_claimed.then(|| peer.to_owned()),
            member_disk: target.member_disk.map(fingerprint),
        });
        let question = serde_json::to_vec(&question).expect("a question is plain data");

        let theirs = announcement::decode(&self.peers.transport.ask(peer, question.into()).await?)?;
        self.hear_announcement(&theirs);
        (Some(theirs.cluster) != self.peers.identity.cluster()).then_some(theirs.cluster)
    }

    /// `None` if this node belongs to no cluster.
    fn announcement(&self) -> Option<Announcement> {
        let cluster = self.peers.identity.cluster()?;
        let number = self.generation()?.number;
        let is_in_step =
            self.fresh_at.lock().is_some_and(|at| at.elapsed() <= self.monitor.grace_period);
        let serves = is_in_step
            && self.monitor.problem(Severity::Refusing).is_none()
            && self.hold_problem().is_none();

        Some(Announcement {
            cluster,
            standing: if serves { Standing::Serving } else { Standing::Waiting },
            generation: number,
            seal: self.family().map_or_default(|family| family.seal(cluster, number).to_string()),
        })
    }

    /// Learns the generation in an announcement, if it is a relative's. Returns whether it is.
    fn hear_announcement(&self, theirs: &Announcement) -> bool {
        let proven = self.family().and_then(|family| theirs.generation_in(family));
        proven.map(|generation| self.hear_of(generation)).is_some()
    }

    /// Answers anybody's question.
    pub(super) fn announce(&self, question: &[u8]) -> Bytes {
        if let Ok(question) = serde_json::from_slice(question) {
            self.note_question(&question);
        }
        serde_json::to_vec(&self.announcement()).expect("an announcement is plain data").into()
    }

    fn note_question(&self, question: &Question) {
        let is_relative = self.hear_announcement(&question.announcement);

        // A cluster calls its own newcomer before that knows its cluster.
        let own = &self.peers.identity;
        let cluster = question.announcement.cluster;
        let is_own = own.cluster() == Some(cluster)
            || question.member_disk == Some(fingerprint(own.storage));
        let is_for_us = question.claimed_address.is_some()
            && question.claimed_address == self.own_peer_address();
        if is_for_us && !is_own {
            self.neighbours.lock().caller =
                Some(Caller { at: Instant::now(), cluster, is_relative });
        }
    }

    fn recent_caller(&self) -> Option<Caller> {
        let caller = self.neighbours.lock().caller?;
        let is_other = Some(caller.cluster) != self.peers.identity.cluster();
        (is_other && caller.at.elapsed() < CALLER_TIME).then_some(caller)
    }

    /// Asks all addresses once. After a long stop, it also waits for the call of a restore that has
    /// no archive to tell this cluster through. Other nodes must be able to reach it from now on.
    pub(super) async fn ask_before_serving(&self) {
        let began = Instant::now();
        self.neighbours.lock().listening_since = Some(began);
        self.ask_neighbours(true).await;

        let is_anybody_up = self.members().keys().any(|id| self.answers_now(*id));
        let is_reachable = self.own_peer_address().is_some_and(|peer| !is_loopback(&peer));
        if self.downtime_ms >= RESTORE_TIME_MS && is_reachable && !is_anybody_up {
            let call_time = ROUND_INTERVAL * (ROUNDS_PER_FORMER_ADDRESS + 1);
            tokio::time::sleep_until(began + call_time).await;
        }
    }

    /// The cluster, if any, that has this machine's addresses and forbids a bootstrap.
    pub(super) async fn cluster_in_place(&self, is_alone: bool) -> Option<ClusterId> {
        // A cluster of one may learn of another only from its calls, so it listens for them first.
        let listening_since = self.neighbours.lock().listening_since;
        if is_alone && let Some(since) = listening_since {
            tokio::time::sleep_until(since + BOOTSTRAP_LISTEN_TIME).await;
        }

        self.ask_neighbours(false).await;
        let answered = self.neighbours.lock().answers.values().next().copied();
        answered.or_else(|| Some(self.recent_caller()?.cluster))
    }

    /// Whether a running cluster has, or had, a member with another disk at this node's address.
    pub(super) fn is_missed(&self) -> bool {
        if self.recent_caller().is_some() {
            return true;
        }

        // Otherwise, the cluster that this machine remembers must answer. That counts only after
        // some time, within which the leader calls a node that has just rejoined.
        let Neighbours { remembered, listening_since, answers, .. } = &*self.neighbours.lock();
        let has_waited = listening_since.is_some_and(|since| since.elapsed() > LISTEN_TIME);
        let remembered = remembered.as_ref().map(|list| list.cluster);
        has_waited && answers.values().any(|cluster| Some(*cluster) == remembered)
    }

    pub(super) fn other_cluster(&self) -> Option<HealthProblem> {
        self.peers.identity.cluster()?;
        let (severity, message) = self
            .removed_majority()
            .or_else(|| self.in_place_of_member())
            .or_else(|| self.stranger_in_place())?;
        Some(HealthProblem { kind: ProblemKind::OtherCluster, severity, message })
    }

    fn removed_majority(&self) -> Option<(Severity, String)> {
        let removed_at = self.peers.removed_at()?;
        let fresh_at = (*self.fresh_at.lock())?;
        let message = "this node was removed from its cluster, but has a majority with other \
                       removed nodes: both would book the same desks, so it does not serve. Stop \
                       it, and run `mesto rejoin`. If that cluster is gone for good, run \
                       `mesto recover`";
        (fresh_at > removed_at + REMOVAL_TIME).then(|| (Severity::Refusing, message.to_owned()))
    }

    /// An empty cluster or a drill would answer another cluster's clients, and loses nothing by
    /// believing its caller. Among other relatives, the generation decides.
    fn in_place_of_member(&self) -> Option<(Severity, String)> {
        let Caller { cluster, is_relative, .. } = self.recent_caller()?;
        let is_empty = self.is_alone() && !self.state.read(|view| self.app.has_data(view));
        let message = format!(
            "another cluster ({cluster}) expects a member at the address of this node, so this \
             node does not serve. Stop it, and run `mesto rejoin`"
        );
        let gives_way = if is_relative { self.is_copy() } else { is_empty };
        gives_way.then_some((Severity::Refusing, message))
    }

    fn stranger_in_place(&self) -> Option<(Severity, String)> {
        // This node may have joined one of these clusters since it asked.
        let own = self.peers.identity.cluster();
        let mut answers = self.neighbours.lock().answers.clone();
        answers.retain(|_, cluster| Some(*cluster) != own);

        let cluster = answers.values().next()?;
        let message = format!(
            "another cluster ({cluster}) answers at the address of {}. Check that every node has \
             its volume, and that its name leads to it. Run `mesto rejoin` only on a machine whose \
             data you can give up",
            name_nodes(answers.keys())
        );
        Some((Severity::Warning, message))
    }
}

/// Whether an address of the form `host:port` is one that no other machine can call.
fn is_loopback(address: &str) -> bool {
    let parsed = address.parse::<std::net::SocketAddr>();
    address.starts_with("localhost:") || parsed.is_ok_and(|address| address.ip().is_loopback())
}
