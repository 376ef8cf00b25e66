//! Finds other clusters at this one's addresses, such as those that `restore` makes when it is run on each machine.
//!
//! Each of them would book the same desks. A node keeps asking every address of its cluster at which no member answers, and
//! [`rivals`] decides from the answers whether it may serve. The addresses are those of the members, of the
//! configuration, and of the predecessors whose place the cluster has taken. A copy at other addresses is nobody's rival.
//!
//! A new machine does not know the cluster that has a member at its address. But that cluster calls it, and says so. A caller counts
//! if it has the secret. Anybody could say the same, so a caller without it stops only a single node that has no data, or one whose
//! ancestor it is and at whose addresses it serves.

mod addresses;
mod asking;
mod problems;
mod rivals;
mod superseded;
mod unfence;

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use tokio::time::Instant;

use self::addresses::{Addresses, Claim, Target};
use self::asking::Heard;
use self::rivals::{Rival, Turn};
pub(super) use self::superseded::load_superseded;
pub(super) use self::unfence::load_overruled;
use super::checks::DAY_MS;
use super::{Inner, Node};
use crate::admissions::Role;
use crate::history::{Ancestor, History, MemberList};
use crate::log_store::MetaError;
use crate::peer::announcement::{Announcement, Caller, Overruled, Standing, Superseded};
use crate::types::{ClusterId, Member, NodeId};

/// The pause between two rounds of questions.
pub(super) const ROUND_INTERVAL: Duration = Duration::from_millis(250);
/// How long a node that trusts callers listens for them before it serves: longer than their round, even if another address is silent.
/// A call that comes later still stops it.
const LISTEN_TIME: Duration = Duration::from_millis(1_500);
/// A round that takes longer, or comes later, shows that the process was paused.
const PAUSE_TIME: Duration = Duration::from_secs(4);
/// How long a caller counts after its last call.
const CALLER_TIME: Duration = Duration::from_secs(3);
/// How long a node still gives way to a rival that has gone, which may only be restarting.
const RESTART_TIME: Duration = Duration::from_secs(5);
/// How often a copy at other addresses asks its ancestor, and how long the answer that it serves counts.
const ANCESTOR_INTERVAL: Duration = Duration::from_secs(2);
const ANCESTOR_TIME: Duration = Duration::from_secs(10);
const MAX_CALLERS: usize = 32;

/// A node's knowledge of other clusters.
pub(super) struct OtherClusters {
    history: History,
    overruled: Vec<Overruled>,
    superseded: Option<Superseded>,
    /// Whether this node's state is known to have data.
    has_data: bool,
    /// The list that an earlier life of this machine has left.
    remembered: Option<MemberList>,
    turn: Turn,
    /// Since when other nodes can reach this one.
    listening_since: Option<Instant>,
    /// The announcements at this cluster's addresses, by peer address.
    answers: BTreeMap<String, Sighting>,
    /// The announcements of callers, by their cluster and node.
    callers: BTreeMap<(ClusterId, NodeId), Sighting>,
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
    /// Whether its cluster also runs at addresses that this node does not know, so that the end of this node does not end it.
    runs_elsewhere: bool,
}

impl Sighting {
    fn new(node: NodeId, rival: Rival) -> Self {
        Self {
            at: Instant::now(),
            node,
            rival,
            runs_elsewhere: false,
        }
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
            remembered: None,
            turn: Turn::Asking { since: now },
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

    fn note_answer(&mut self, node: NodeId, address: &str, heard: Heard) {
        let gives_way = self.turn.gives_way();
        let known = self.answers.get_mut(address);
        let holds =
            |known: &Sighting| gives_way && known.rival.announcement.standing == Standing::Serving;
        match (heard, known) {
            (Heard::Cluster(announcement), known) => {
                let cluster = announcement.cluster;
                if known.is_none_or(|known| known.rival.announcement.cluster != cluster) {
                    tracing::info!(%cluster, peer = address, "another cluster answers at an address of this one");
                }
                let rival = Rival {
                    announcement,
                    addresses: 1,
                    is_trusted: false,
                };
                self.answers
                    .insert(address.to_owned(), Sighting::new(node, rival));
            }
            // A node that is paused or cut off may still book.
            (Heard::Silence, Some(known)) if holds(known) => {}
            (Heard::Silence, Some(known)) => {
                let announcement = &mut known.rival.announcement;
                *announcement = asking::without_claim(announcement.cluster);
            }
            (Heard::Nothing, Some(known))
                if holds(known) && (known.runs_elsewhere || known.at.elapsed() < RESTART_TIME) => {}
            (Heard::Nothing | Heard::Silence, _) => drop(self.answers.remove(address)),
        }
    }

    /// Marks the answers since `since` whose cluster has more nodes than answer at this one's addresses.
    fn mark_running_elsewhere(&mut self, since: Instant) {
        for rival in self.rivals() {
            let answers = self.answers.values_mut().filter(|it| it.at >= since);
            for it in
                answers.filter(|it| it.rival.announcement.cluster == rival.announcement.cluster)
            {
                it.runs_elsewhere = it.rival.announcement.nodes > rival.addresses;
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
            read_only: role == Some(Role::ReadOnly),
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
        self.snapshots
            .predecessors
            .lock()
            .clone_from(&history.predecessors);
        history.store(&self.log).await
    }

    /// The history of a cluster of `members` that is bootstrapped on this machine.
    pub(super) fn history_for(&self, members: &BTreeMap<NodeId, Member>) -> History {
        let remembered = self.others.lock().remembered.clone();
        let mut history = History::default();
        history.inherit(
            remembered.into_iter().flat_map(MemberList::into_clusters),
            members,
        );
        history
    }

    /// The standing of this node alone, for its report.
    pub(super) fn own_standing(&self) -> Standing {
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

    /// Whether this node has nothing to lose by believing a caller without the secret.
    fn trusts_callers(&self) -> bool {
        self.peers.identity.cluster().is_none() || (self.is_alone() && !self.has_data())
    }

    /// How long this node listens for callers before it serves. Only a new cluster of one may not know the cluster that calls it.
    fn listen_time(&self) -> Duration {
        let restored_at_ms = self
            .history()
            .and_then(|it| Some(it.ancestor?.restored_at_ms));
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

    fn announcement(&self, addresses: &Addresses) -> Option<Announcement> {
        let cluster = self.peers.identity.cluster()?;
        let (mut standing, mut has_data) = (self.own_standing(), self.has_data());
        let (mut running, members) = (Vec::new(), self.members());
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
        let others = self.others.lock();
        let predecessors = others.history.predecessors.iter();
        let ancestor = others.history.ancestor.as_ref();
        Some(Announcement {
            cluster,
            predecessors: predecessors.map(|it| it.cluster).collect(),
            standing,
            used_at_ms,
            written_at_ms: self.progress.now_ms.load(Ordering::Relaxed),
            nodes: running.len() + unheard,
            has_most_addresses: addresses.are_most(&running)
                || (unheard > 0 && addresses.are_most(&Vec::from_iter(members.values()))),
            gives_way: others.turn.gives_way(),
            insists: matches!(others.turn, Turn::Taken { insists: true, .. }),
            has_data,
            is_drill: ancestor.is_some_and(|it| it.is_copy),
        })
    }

    /// Responds to a query from any sender, and records the caller if it counts.
    pub(super) fn announce(&self, question: &[u8]) -> Bytes {
        if let Some((caller, has_secret)) = Caller::open(question, &self.peers.keys) {
            self.note_caller(caller, has_secret);
        }
        let announcement = self.announcement(&self.addresses());
        let answer = serde_json::to_vec(&announcement).expect("an announcement is plain data");
        answer.into()
    }

    fn note_caller(&self, caller: Caller, has_secret: bool) {
        let (us, cluster) = (&self.peers.identity, caller.announcement.cluster);
        let own = self
            .monitor
            .configured
            .get(&us.node)
            .map(|it| it.peer.clone());
        let own = own.or_else(|| Some(self.member(us.node)?.peer));
        // A question that was meant for another address may have been replayed by the node there.
        let has_secret = has_secret && own.is_some_and(|own| own == caller.to);
        let is_ours = us.cluster() == Some(cluster) || caller.member_disk == Some(us.storage);
        let is_ancestor = self.is_alone() && self.others.lock().serving_ancestor() == Some(cluster);
        let is_believed = has_secret || is_ancestor || self.trusts_callers();
        let (mut others, key) = (self.others.lock(), (cluster, caller.node));
        // A caller that was believed stays so while it calls. A first account may have been on its way when this node gave way.
        let is_known = others.callers.contains_key(&key);
        if is_ours || !(is_believed || is_known) {
            return;
        }
        let has_room = is_known || others.callers.len() < MAX_CALLERS;
        // An address that the caller has only inherited may since have gone to an unrelated cluster.
        let is_claimed = caller.member_disk.is_some() || caller.is_reserved;
        if has_room && (is_claimed || !others.history.is_empty()) {
            let rival = Rival {
                announcement: caller.announcement,
                addresses: 0,
                is_trusted: true,
            };
            others
                .callers
                .insert(key, Sighting::new(caller.node, rival));
        }
    }

    /// Asks until it is decided whether this node may serve. Other nodes must be able to reach it from now on.
    pub(super) async fn ask_before_serving(&self) {
        self.others.lock().listening_since = Some(Instant::now());
        loop {
            self.look_for_other_clusters().await;
            let is_asking = matches!(self.others.lock().turn, Turn::Asking { .. });
            if !is_asking || self.peers.identity.cluster().is_none() {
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
        let (began, addresses) = (Instant::now(), self.addresses());
        let own = self.announcement(&addresses);
        let asked_at = self.others.lock().ancestor_asked_at;
        let asks_ancestor = asked_at.is_none_or(|at| at.elapsed() >= ANCESTOR_INTERVAL);
        let targets = addresses.unanswered.iter();
        let targets = targets.filter(|target| target.claim != Claim::None || asks_ancestor);
        let asked =
            targets.map(|target| async { (&*target, self.ask(target, own.as_ref()).await) });
        let answers = join_all(asked).await;
        if let Some(record) = self.decide_turn(began, &addresses, answers) {
            self.learn_superseded(record).await;
        }
    }

    /// Ends the round that began at `began`. Returns the rival that supersedes this cluster, if there is one.
    fn decide_turn(
        &self,
        began: Instant,
        addresses: &Addresses,
        answers: Vec<(&Target, Heard)>,
    ) -> Option<Superseded> {
        let (own, listen_time) = (self.announcement(addresses), self.listen_time());
        let is_alone = self.is_alone();
        let is_in_step = self.is_in_step();
        let mut others = self.others.lock();
        if began < others.asked_at || began.elapsed() > PAUSE_TIME {
            return None;
        }
        others.asked_at = began;
        if answers.iter().any(|(it, _)| it.claim == Claim::None) {
            others.ancestor_asked_at = Some(began);
        }
        let is_asked = |address: &String| addresses.unanswered.iter().any(|it| it.peer == *address);
        others.answers.retain(|address, _| is_asked(address));
        for (target, mut heard) in answers {
            if let Heard::Cluster(theirs) = &heard {
                let is_own = own
                    .as_ref()
                    .is_some_and(|own| own.cluster == theirs.cluster);
                let is_relative = !is_own && addresses.is_relative(theirs);
                if is_relative && target.is_ancestors && !theirs.is_drill {
                    others.has_heard_ancestor = true;
                    if theirs.standing == Standing::Serving {
                        others.ancestor_served = Some((Instant::now(), theirs.cluster));
                    }
                }
                let is_rival = match target.claim {
                    Claim::Own | Claim::Reserved => !is_own,
                    Claim::Inherited => is_relative,
                    Claim::None => false,
                };
                if !is_rival {
                    others.answers.remove(&target.peer);
                    heard = Heard::Nothing;
                }
            }
            others.note_answer(target.node, &target.peer, heard);
        }
        others.mark_running_elsewhere(began);
        let kept_for = if others.turn.gives_way() {
            RESTART_TIME
        } else {
            CALLER_TIME
        };
        let ours = own.as_ref().map(|own| own.cluster);
        others.callers.retain(|(cluster, _), caller| {
            Some(*cluster) != ours && caller.at.elapsed() < kept_for
        });
        let own = own?;

        let rivals = others.rivals().into_iter();
        let (overruled, rivals): (Vec<_>, Vec<_>) =
            rivals.partition(|rival| others.is_overruled(&rival.announcement));
        let next = match others.superseded_after(own.used_at_ms) {
            Some(_) => others.turn.stopped(),
            None => others.turn.next(&own, &rivals, began, is_in_step),
        };
        let has_listened =
            (others.listening_since).is_some_and(|since| began >= since + listen_time);
        if has_listened || !matches!(next, Turn::Taken { .. }) {
            others.turn = next;
        }
        let heeded = rivals.iter().map(|rival| (rival.fences(&own), rival));
        let strongest = heeded
            .chain(overruled.iter().map(|rival| (false, rival)))
            .max_by_key(|(fences, rival)| (*fences, rival.announcement.standing));
        if strongest.is_some() || matches!(others.turn, Turn::Taken { .. }) {
            others.rival = strongest.map(|(_, rival)| rival.announcement.clone());
        }
        others.is_exposed = is_alone && !own.has_most_addresses;
        superseded::superseding(&own, &rivals)
    }
}
