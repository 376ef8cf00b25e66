//! Finds other clusters at this one's addresses, such as those that `restore` makes when it is run on each machine.
//!
//! Each of them would book the same desks. A node keeps asking every address of its cluster at which no member answers, and
//! [`rivals`] decides from the answers whether it may serve. The addresses are those of the members, of the
//! configuration, and of the predecessors whose place the cluster has taken. A copy at other addresses is nobody's rival.

mod addresses;
mod asking;
mod callers;
mod problems;
mod rivals;
mod superseded;
mod turn;
mod unfence;

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use tokio::time::Instant;

use self::addresses::{AddressToAsk, Addresses, Claim};
use self::asking::Heard;
use self::rivals::Rival;
pub(super) use self::superseded::load_superseded;
use self::turn::{GIVE_WAY_TIMEOUT, ServingState};
pub(super) use self::unfence::load_overruled;
use super::checks::DAY_MS;
use super::{Inner, Node};
use crate::admissions::LearnerRole;
use crate::history::{Ancestor, History, MemberList};
use crate::log_store::MetaError;
use crate::peer::announcement::{Announcement, Overruled, Standing, Superseded};
use crate::types::{ClusterId, Member, NodeId};

/// The pause between two rounds of questions.
pub(super) const ROUND_INTERVAL: Duration = Duration::from_millis(250);
/// How long a node that trusts callers listens for them before it serves: longer than their round, even if another address is silent.
/// A call that comes later still stops it.
const LISTEN_TIME: Duration = Duration::from_millis(1_500);
/// A round that takes longer, or comes later, shows that the process was paused.
const PAUSE_TIME: Duration = Duration::from_secs(4);
/// How long a rival still counts after it has gone, since it may only be restarting.
const RESTART_TIME: Duration = Duration::from_secs(5);
/// How many rounds a rival has to give way: longer than its own round, even if another address is silent.
const IGNORED_ROUNDS: u32 = 10;
/// How often a copy at other addresses asks its ancestor, and how long the answer that it serves counts.
const ANCESTOR_INTERVAL: Duration = Duration::from_secs(2);
const ANCESTOR_TIME: Duration = Duration::from_secs(10);

/// A node's knowledge of other clusters.
pub(super) struct OtherClusters {
    history: History,
    overruled: Vec<Overruled>,
    superseded: Option<Superseded>,
    /// Whether this node's state is known to have data.
    has_data: bool,
    /// Up to which index no client is known to have used this cluster since its restore; `None` once one has.
    unused_to: Option<u64>,
    /// The list that an earlier life of this machine has left.
    remembered: Option<MemberList>,
    turn: ServingState,
    /// Whether this node asks its rivals to give way whatever their rank.
    insists: bool,
    /// For how many rounds in a row a rival has gone on serving beside this node.
    rounds_ignored: u32,
    /// Since when other nodes can reach this one.
    listening_since: Option<Instant>,
    /// The announcements at this cluster's addresses, by peer address.
    answers: BTreeMap<String, Sighting>,
    /// The announcements of callers, by their cluster, their node and whether they are proven.
    callers: BTreeMap<(ClusterId, NodeId, bool), Sighting>,
    /// The rival that matters most. It stays until this node serves again.
    rival: Option<Announcement>,
    /// When the last round began.
    asked_at: Instant,
    /// Whether another cluster could take over unnoticed while this process is paused.
    is_exposed: bool,
    ancestor_asked_at: Option<Instant>,
    /// When a cluster last served at the ancestor's addresses, and which.
    ancestor_served: Option<(Instant, ClusterId)>,
    has_heard_ancestor: bool,
}

struct Sighting {
    at: Instant,
    /// The node whose address it is, or the caller.
    node: NodeId,
    rival: Rival,
}

impl Sighting {
    fn new(node: NodeId, rival: Rival) -> Self {
        Self { at: Instant::now(), node, rival }
    }
}

impl OtherClusters {
    pub(super) fn new(
        history: History,
        overruled: Vec<Overruled>,
        superseded: Option<Superseded>,
    ) -> Self {
        let now = Instant::now();
        Self {
            history,
            overruled,
            superseded,
            has_data: false,
            unused_to: Some(0),
            remembered: None,
            turn: ServingState::Asking { since: now },
            insists: false,
            rounds_ignored: 0,
            listening_since: None,
            answers: BTreeMap::new(),
            callers: BTreeMap::new(),
            rival: None,
            asked_at: now,
            is_exposed: false,
            ancestor_asked_at: None,
            ancestor_served: None,
            has_heard_ancestor: false,
        }
    }

    fn rivals(&self) -> Vec<Rival> {
        let mut rivals = BTreeMap::<ClusterId, Rival>::new();
        for Sighting { rival, .. } in self.answers.values().chain(self.callers.values()) {
            rivals
                .entry(rival.announcement.cluster)
                .and_modify(|known| known.merge(rival.clone()))
                .or_insert_with(|| rival.clone());
        }
        rivals.into_values().collect()
    }

    /// The cluster that has lately served at the ancestor's addresses.
    fn serving_ancestor(&self) -> Option<ClusterId> {
        let (at, cluster) = self.ancestor_served?;
        (at.elapsed() <= ANCESTOR_TIME).then_some(cluster)
    }

    fn note_answer(&mut self, target: &AddressToAsk, heard: Heard, own: Option<&Announcement>) {
        let known = self.answers.remove(&target.peer);
        let Heard::Cluster { theirs, is_proven } = heard else {
            // A node that is paused or cut off may still book.
            if let Some(known) = known
                && !self.turn.is_taken()
                && known.rival.announcement.standing == Standing::Serving
                && (matches!(heard, Heard::Silence) || known.at.elapsed() < RESTART_TIME)
            {
                self.answers.insert(target.peer.clone(), known);
            }
            return;
        };
        let cluster = theirs.cluster;
        if own.is_some_and(|own| own.cluster == cluster) {
            return;
        }

        let is_relative = own.is_some_and(|own| own.is_related_to(&theirs));
        if is_relative && target.is_ancestors && !theirs.is_drill {
            self.has_heard_ancestor = true;
            if theirs.standing == Standing::Serving {
                self.ancestor_served = Some((Instant::now(), cluster));
            }
        }
        if target.claim == Claim::None || (target.claim == Claim::Inherited && !is_relative) {
            return;
        }

        if known.is_none_or(|known| known.rival.announcement.cluster != cluster) {
            tracing::info!(%cluster, peer = target.peer, "another cluster answers at an address of this one");
        }
        let rival = Rival { announcement: theirs, addresses: 1, is_proven };
        self.answers.insert(target.peer.clone(), Sighting::new(target.node, rival));
    }

    /// Forgets callers that have gone, and what no longer concerns another cluster at this one's addresses.
    fn forget_outdated(&mut self, addresses: &Addresses, ours: Option<ClusterId>) {
        let is_other = |sighting: &Sighting| Some(sighting.rival.announcement.cluster) != ours;
        self.answers.retain(|address, answer| {
            is_other(answer) && addresses.unanswered.iter().any(|target| target.peer == *address)
        });
        self.callers.retain(|_, caller| is_other(caller) && caller.at.elapsed() < RESTART_TIME);
    }

    /// Decides whether this node may serve. Returns the rival that supersedes its cluster, if there is one.
    fn decide(
        &mut self,
        own: &Announcement,
        listen_time: Duration,
        is_in_step: bool,
    ) -> Option<Superseded> {
        let mut rivals = self.rivals();
        self.note_ignoring_rivals(own, &mut rivals);

        let mut winners = rivals.clone();
        winners.retain(|rival| rival.fences(own) && !self.is_overruled(rival, own));

        let next = if winners.is_empty() && self.superseded_after(own.used_at_ms).is_none() {
            let mut awaited = rivals.clone();
            awaited.retain(|rival| !self.may_serve_beside(&rival.announcement));
            self.turn.next(own, &awaited, self.asked_at, is_in_step)
        } else {
            self.turn.stopped()
        };
        let has_listened =
            self.listening_since.is_some_and(|since| self.asked_at >= since + listen_time);
        if has_listened || !next.is_taken() {
            self.turn = next;
        }
        self.insists = !self.turn.gives_way() && rivals.iter().any(|rival| rival.contests(own));

        let candidates = if winners.is_empty() { &rivals } else { &winners };
        let strongest = candidates
            .iter()
            .map(|rival| &rival.announcement)
            .max_by_key(|theirs| (own.is_related_to(theirs), theirs.standing));
        if strongest.is_some() || self.turn.is_taken() {
            self.rival = strongest.cloned();
        }

        winners.iter().find_map(|winner| superseded::superseding(own, self.turn, winner))
    }

    /// Counts a rival that ignores this node's calls as insisting. It may lack the key that proves them, and then says nothing.
    fn note_ignoring_rivals(&mut self, own: &Announcement, rivals: &mut [Rival]) {
        let ignores = |rival: &Rival| {
            let theirs = &rival.announcement;
            own.replaces(theirs) && theirs.serves_data() && !theirs.gives_way
        };
        if !self.turn.is_taken() || !rivals.iter().any(ignores) {
            self.rounds_ignored = 0;
            return;
        }

        self.rounds_ignored = self.rounds_ignored.saturating_add(1);
        if self.rounds_ignored >= IGNORED_ROUNDS {
            for rival in rivals.iter_mut().filter(|rival| ignores(rival)) {
                rival.announcement.insists = true;
            }
        }
    }

    /// Whether the last answers are too old to serve by.
    fn is_outdated(&self) -> bool {
        self.is_exposed && self.asked_at.elapsed() > PAUSE_TIME + ROUND_INTERVAL
    }
}

impl Node {
    /// The cluster that this one was restored or recovered from. A node that joins later knows it once it has asked a member for
    /// its status, which is before it can lead.
    pub fn ancestor(&self) -> Option<Ancestor> {
        self.inner.others.lock().history.ancestor.clone()
    }

    /// Whether the ancestor, or another cluster restored from it, has lately served at an address of the ancestor's members. A drill
    /// does not count. This is known after [`Node::check_health`].
    pub fn ancestor_serves(&self) -> bool {
        self.inner.others.lock().serving_ancestor().is_some()
    }

    /// Whether such a cluster has answered there since this node started, serving or not.
    pub fn has_heard_ancestor(&self) -> bool {
        self.inner.others.lock().has_heard_ancestor
    }

    /// The list to keep outside the data directory; `None` while this node knows no members.
    pub fn member_list(&self) -> Option<MemberList> {
        let inner = &self.inner;
        let members = inner.members();
        let role = inner.progress.record.lock().admissions.role(inner.id());
        // A newcomer passes through earlier memberships while it catches up.
        members.contains_key(&inner.id()).then_some(MemberList {
            cluster: inner.peers.identity.cluster()?,
            read_only: role == Some(LearnerRole::ReadOnly),
            members,
            predecessors: inner.others.lock().history.predecessors.clone(),
        })
    }

    /// The cluster that this machine was a member of, while its node is empty.
    pub fn former_cluster(&self) -> Option<ClusterId> {
        let inner = &self.inner;
        let own = inner.monitor.configured.get(&inner.id())?;
        let list = inner.others.lock().remembered.clone()?;
        let was_here = list.members.values().any(|member| member.peer == own.peer);
        (was_here && inner.peers.identity.cluster().is_none()).then_some(list.cluster)
    }

    /// Gives the node the list that this machine has kept. With an empty disk, it asks those members before it bootstraps a cluster.
    pub fn remember(&self, list: MemberList) {
        self.inner.others.lock().remembered = Some(list);
    }
}

impl Inner {
    fn members(&self) -> BTreeMap<NodeId, Member> {
        let membership = self.membership();
        let members = membership.nodes();
        members.map(|(id, member)| (*id, member.clone())).collect()
    }

    pub(super) fn history(&self) -> Option<History> {
        Some(self.others.lock().history.clone()).filter(|history| !history.is_empty())
    }

    /// Stores the cluster's history, unless this node has it.
    pub(super) async fn learn_history(&self, history: &History) -> Result<(), MetaError> {
        if history.is_empty() || !self.others.lock().history.is_empty() {
            return Ok(());
        }
        self.others.lock().history.clone_from(history);
        self.snapshots.predecessors.lock().clone_from(&history.predecessors);
        history.store(&self.log).await
    }

    /// The history of a cluster of `members` that is bootstrapped on this machine.
    pub(super) fn history_for(&self, members: &BTreeMap<NodeId, Member>) -> History {
        let remembered = self.others.lock().remembered.clone();
        let mut history = History::default();
        history.inherit(remembered.into_iter().flat_map(MemberList::into_clusters), members);
        history
    }

    /// The standing of this node alone, for its report.
    pub(super) fn own_standing(&self) -> Standing {
        if self.superseded().is_some() {
            return Standing::Yielded;
        }
        let turn = self.others.lock().turn;
        turn.standing(self.is_out_of_step(), self.is_in_step())
    }

    /// Whether this node's own state has data.
    pub(super) fn has_data(&self) -> bool {
        if self.others.lock().has_data {
            return true;
        }
        let has_data = self.state.read(|view| self.app.has_data(view));
        self.others.lock().has_data |= has_data;
        has_data
    }

    /// Whether this cluster was restored, and clients have used it since.
    fn is_successor(&self) -> bool {
        let Some(ancestor) = self.others.lock().history.ancestor.clone() else {
            return false;
        };
        let Some(unused_to) = self.others.lock().unused_to else {
            return true;
        };

        let unused_to = self.state.read(|view| {
            let is_used = self.app.is_used_after(view, unused_to.max(ancestor.index));
            (!is_used).then(|| view.applied().index)
        });
        self.others.lock().unused_to = unused_to;
        unused_to.is_none()
    }

    /// How long this node listens for callers before it serves. Only a new cluster of one may not know the cluster that calls it.
    fn listen_time(&self) -> Duration {
        let restored_at_ms = self.history().and_then(|it| Some(it.ancestor?.restored_at_ms));
        let is_new = restored_at_ms.is_some_and(|ms| self.monitor.now_ms().abs_diff(ms) < DAY_MS);
        if self.trusts_callers() || (self.is_alone() && is_new) {
            LISTEN_TIME
        } else {
            Duration::ZERO
        }
    }

    /// The time of this cluster's last write or of its restore, whichever is later.
    fn used_at_ms(&self) -> u64 {
        let others = self.others.lock();
        let ancestor = others.history.ancestor.as_ref();
        let written_at_ms = self.progress.now_ms.load(Ordering::Relaxed);
        written_at_ms.max(ancestor.map_or(0, |it| it.restored_at_ms))
    }

    fn is_in_step(&self) -> bool {
        let has_been_fresh = self.fresh_at.lock().is_some();
        has_been_fresh && !self.is_out_of_step()
    }

    /// This cluster as it is.
    fn announcement(&self, addresses: &Addresses) -> Option<Announcement> {
        let cluster = self.peers.identity.cluster()?;
        let mut standing = self.own_standing();
        let mut has_data = self.has_data();
        let mut running = Vec::new();
        let members = self.members();
        for (id, member) in &members {
            let seen = self.seen(*id);
            if *id == self.id() || seen.is_some() {
                running.push(member);
            }
            has_data |= seen.as_ref().is_some_and(|seen| seen.has_data);
            standing = standing.max(seen.map_or(Standing::Yielded, |seen| seen.standing));
        }
        // A serving cluster has a majority of its voters, also while this node has not heard from them.
        let quorum = self.membership().voter_ids().count() / 2 + 1;
        let unheard = match standing {
            Standing::Serving => quorum.saturating_sub(running.len()),
            _ => 0,
        };
        let used_at_ms = self.used_at_ms();
        let is_successor = self.is_successor();
        let others = self.others.lock();
        let ancestor = others.history.ancestor.as_ref();
        Some(Announcement {
            cluster,
            predecessors: others.history.descent(),
            standing,
            used_at_ms,
            written_at_ms: self.progress.now_ms.load(Ordering::Relaxed),
            nodes: running.len() + unheard,
            has_most_addresses: addresses.are_most(&running)
                || (unheard > 0 && addresses.are_most(&Vec::from_iter(members.values()))),
            gives_way: others.turn.gives_way(),
            insists: others.insists,
            has_data,
            is_drill: ancestor.is_some_and(|it| it.is_copy),
            is_successor,
            overruled: others.latest_decisions(),
        })
    }

    /// This cluster as it is announced to others, with what it demands of them.
    fn claim(&self, addresses: &Addresses) -> Option<Announcement> {
        let mut own = self.announcement(addresses)?;

        // Rivals heed the insistence only of a cluster that serves, and this one waits for nothing but them.
        if own.insists && self.is_in_step() {
            own.standing = Standing::Serving;
        }

        Some(own)
    }

    /// Responds to a query from any sender, and records the caller if it counts.
    pub(super) fn announce(&self, question: &[u8]) -> Bytes {
        self.note_caller(question);
        let claim = self.claim(&self.addresses());
        let answer = serde_json::to_vec(&claim).expect("an announcement is plain data");
        answer.into()
    }

    /// Asks until this node may serve, or knows why not. Other nodes must be able to reach it from now on.
    pub(super) async fn ask_before_serving(&self) {
        let began = Instant::now();
        self.others.lock().listening_since = Some(began);
        loop {
            self.look_for_other_clusters().await;

            let is_asking = matches!(self.others.lock().turn, ServingState::Asking { .. });
            let is_held_up = self.is_fenced() && began.elapsed() > GIVE_WAY_TIMEOUT;
            if !is_asking || is_held_up || self.peers.identity.cluster().is_none() {
                return;
            }
            tokio::time::sleep(ROUND_INTERVAL).await;
        }
    }

    /// The cluster, if any, that has this machine's addresses and forbids a bootstrap.
    pub(super) async fn cluster_in_place(&self, is_alone: bool) -> Option<ClusterId> {
        let listening_since = self.others.lock().listening_since;
        if let Some(since) = listening_since.filter(|_| is_alone) {
            tokio::time::sleep_until(since + LISTEN_TIME).await;
        }
        self.look_for_other_clusters().await;
        let rivals = self.others.lock().rivals();
        let mut clusters = rivals.iter().map(|rival| rival.announcement.cluster);
        clusters.find(|cluster| Some(*cluster) != self.peers.identity.cluster())
    }

    /// One round: asks each address at which no member answers, and decides whether this node may serve.
    pub(super) async fn look_for_other_clusters(&self) {
        let began = Instant::now();
        let addresses = self.addresses();
        let own = self.claim(&addresses);
        let asked_at = self.others.lock().ancestor_asked_at;
        let asks_ancestor = asked_at.is_none_or(|at| at.elapsed() >= ANCESTOR_INTERVAL);
        let targets = addresses.unanswered.iter();
        let targets = targets.filter(|target| target.claim != Claim::None || asks_ancestor);
        let asked =
            targets.map(|target| async { (&*target, self.ask(target, own.as_ref()).await) });
        let answers = join_all(asked).await;
        if let Some(record) = self.end_round(began, &addresses, answers) {
            self.learn_superseded(record).await;
        }
    }

    /// Ends the round that began at `began`. Returns the rival that supersedes this cluster, if there is one.
    fn end_round(
        &self,
        began: Instant,
        addresses: &Addresses,
        answers: Vec<(&AddressToAsk, Heard)>,
    ) -> Option<Superseded> {
        let own = self.announcement(addresses);
        let listen_time = self.listen_time();
        let is_alone = self.is_alone();
        let is_in_step = self.is_in_step();

        let mut others = self.others.lock();
        if began < others.asked_at || began.elapsed() > PAUSE_TIME {
            return None;
        }
        others.asked_at = began;

        for (target, heard) in answers {
            if target.claim == Claim::None {
                others.ancestor_asked_at = Some(began);
            }
            others.note_answer(target, heard, own.as_ref());
        }
        others.forget_outdated(addresses, own.as_ref().map(|own| own.cluster));

        let own = own?;
        others.is_exposed = is_alone && !own.has_most_addresses;
        others.decide(&own, listen_time, is_in_step)
    }
}
