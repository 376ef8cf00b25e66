//! Finds other clusters at this one's addresses.
//!
//! Running `restore` on each machine makes such clusters, for example.
//!
//! Each of them would book the same desks. A node keeps asking every address of its cluster at
//! which no member answers, and [`rivals`] decides from the answers whether it may serve. The
//! addresses are those of the members, of the configuration, and of the predecessors whose place
//! the cluster has taken. A cluster at other addresses is no rival: [`relatives`] finds those, and
//! [`takeover`] decides about them.

mod addresses;
mod ancestor_http;
mod ancestry;
mod announcing;
mod asking;
mod callers;
mod decision;
mod problems;
mod relatives;
mod rivals;
mod superseded;
mod takeover;
mod turn;
mod unfence;

use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::future::join_all;
use tokio::time::Instant;

use self::addresses::{AddressToAsk, Addresses, Claim};
pub(super) use self::ancestor_http::watch_ancestor_http;
use self::asking::Heard;
pub use self::relatives::ClusterNotice;
use self::relatives::{Relatives, Source};
use self::rivals::Rival;
pub(super) use self::superseded::load_superseded;
use self::takeover::Downtimes;
pub(super) use self::takeover::record_serving;
use self::turn::{GIVE_WAY_TIMEOUT, ServingState};
pub(super) use self::unfence::load_overruled;
use super::Inner;
use super::checks::DAY_MS;
use crate::history::{History, MemberList};
use crate::peer::announcement::{Announcement, Overruled, Standing, Superseded, Takeover};
use crate::types::{ClusterId, Member, NodeId};

/// The pause between two rounds of questions.
pub(super) const ROUND_INTERVAL: Duration = Duration::from_millis(250);
/// How long a node that trusts callers listens for them before it serves: longer than their round,
/// even if another address is silent. A call that comes later still stops it.
const LISTEN_TIME: Duration = Duration::from_millis(1_500);
/// How long a node listens before it bootstraps a cluster of one. If a member ran at its address
/// a moment ago, the others call only once that member's last answer has become too old.
const BOOTSTRAP_LISTEN_TIME: Duration = super::status::SEEN_FOR.saturating_add(LISTEN_TIME);
/// A round that takes longer, or comes later, shows that the process was paused.
const PAUSE_TIME: Duration = Duration::from_secs(4);
/// How long a rival still counts after it has gone, since it may only be restarting.
const RESTART_TIME: Duration = Duration::from_secs(5);
/// How many rounds a rival has to give way: longer than its own round, even if another address is
/// silent.
const IGNORED_ROUNDS: u32 = 10;
/// How often a copy at other addresses asks its ancestor, and how long the answer that it serves
/// counts.
const ANCESTOR_INTERVAL: Duration = Duration::from_secs(2);
const ANCESTOR_TIME: Duration = Duration::from_secs(10);

/// A node's knowledge of other clusters.
pub(super) struct OtherClusters {
    history: History,
    overruled: Vec<Overruled>,
    superseded: Option<Superseded>,
    /// Whether this node's state is known to have data.
    has_data: bool,
    /// Up to which index no client is known to have used this cluster since its restore; `None`
    /// once one has.
    unused_to: Option<u64>,
    /// The list that an earlier life of this machine has left.
    remembered: Option<MemberList>,
    serving_state: ServingState,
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
    relatives: Relatives,
    takeover: Takeover,
    /// `None` until this node has first asked the other members.
    downtimes: Option<Downtimes>,
    /// The relative elsewhere to which this node gives way, even before that is stored.
    replaced_by: Option<ClusterId>,
}

/// A rival, as it was last heard at one address or from one caller.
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
        takeover: Takeover,
    ) -> Self {
        let now = Instant::now();
        Self {
            history,
            overruled,
            superseded,
            has_data: false,
            unused_to: Some(0),
            remembered: None,
            serving_state: ServingState::Asking { since: now },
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
            relatives: Relatives::default(),
            takeover,
            downtimes: None,
            replaced_by: None,
        }
    }

    /// Returns one rival for each cluster, merged from all its sightings.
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

    /// Records what was heard at an address. `own` is this cluster's announcement, if it has one.
    fn note_answer(&mut self, target: &AddressToAsk, heard: Heard, own: Option<&Announcement>) {
        let known = self.answers.remove(&target.peer);
        let Heard::Cluster { theirs, is_proven } = heard else {
            // A node that is paused or cut off may still book.
            if let Some(known) = known
                && !self.serving_state.is_taken()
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
            if target.claim == Claim::None {
                self.relatives.hear(Source::Answer, theirs.clone());
            }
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

    /// Forgets callers that have gone, and what no longer concerns another cluster at this one's
    /// addresses.
    fn forget_outdated(&mut self, addresses: &Addresses, ours: Option<ClusterId>) {
        let is_other = |sighting: &Sighting| Some(sighting.rival.announcement.cluster) != ours;
        self.answers.retain(|address, answer| {
            is_other(answer) && addresses.unanswered.iter().any(|target| target.peer == *address)
        });
        self.callers.retain(|_, caller| is_other(caller) && caller.at.elapsed() < RESTART_TIME);
    }

    /// Decides whether this node may serve. Returns the rival that supersedes its cluster, if there
    /// is one.
    fn decide(
        &mut self,
        own: &Announcement,
        listen_time: Duration,
        is_in_step: bool,
    ) -> Option<Superseded> {
        let mut rivals = self.rivals();
        self.note_ignoring_rivals(own, &mut rivals);

        // The winners are the rivals to which this node must give way.
        let mut winners = rivals.clone();
        winners.retain(|rival| rival.fences(own) && !self.is_overruled(rival, own));

        let is_replaced =
            self.replaced_by.is_some() || self.superseded_after(own.used_at_ms).is_some();
        let next = if winners.is_empty() && !is_replaced {
            let mut awaited = rivals.clone();
            awaited.retain(|rival| !self.may_serve_beside(&rival.announcement));
            self.serving_state.next(own, &awaited, self.asked_at, is_in_step)
        } else {
            self.serving_state.stopped()
        };

        // A node may stop at any time, but begins to serve only after it has listened for callers.
        let has_listened =
            self.listening_since.is_some_and(|since| self.asked_at >= since + listen_time);
        if has_listened || !next.is_taken() {
            self.serving_state = next;
        }
        self.insists =
            !self.serving_state.gives_way() && rivals.iter().any(|rival| rival.contests(own));

        // Choose the rival that the health problem names.
        let candidates = if winners.is_empty() { &rivals } else { &winners };
        let strongest = candidates
            .iter()
            .map(|rival| &rival.announcement)
            .max_by_key(|theirs| (own.is_related_to(theirs), theirs.standing));
        if strongest.is_some() || self.serving_state.is_taken() {
            self.rival = strongest.cloned();
        }

        winners.iter().find_map(|winner| superseded::superseding(own, self.serving_state, winner))
    }

    /// Counts a rival that ignores this node's calls as insisting. It may lack the key that proves
    /// them, and then says nothing.
    fn note_ignoring_rivals(&mut self, own: &Announcement, rivals: &mut [Rival]) {
        let ignores = |rival: &Rival| {
            let theirs = &rival.announcement;
            own.replaces(theirs) && theirs.serves_data() && !theirs.gives_way
        };
        if !self.serving_state.is_taken() || !rivals.iter().any(ignores) {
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

impl Inner {
    fn members(&self) -> BTreeMap<NodeId, Member> {
        let membership = self.membership();
        let members = membership.nodes();
        members.map(|(id, member)| (*id, member.clone())).collect()
    }

    /// How long this node listens for callers before it serves. Only a new cluster of one may not
    /// know the cluster that calls it.
    fn listen_time(&self) -> Duration {
        let restored_at_ms =
            self.history().and_then(|history| Some(history.ancestor?.restored_at_ms));
        let is_new = restored_at_ms.is_some_and(|ms| self.monitor.now_ms().abs_diff(ms) < DAY_MS);
        if self.trusts_callers() || (self.is_alone() && is_new) {
            LISTEN_TIME
        } else {
            Duration::ZERO
        }
    }

    /// Whether this node has been without a majority for longer than an election takes. That time
    /// does not grow with the timeouts, because rivals wait a fixed time for this cluster to stall.
    fn has_lost_majority(&self) -> bool {
        self.out_of_step_for() > self.monitor.grace_period
    }

    /// Whether this node has recently confirmed its state with a majority.
    fn is_in_step(&self) -> bool {
        let has_been_fresh = self.fresh_at.lock().is_some();
        has_been_fresh && !self.has_lost_majority()
    }

    /// Asks until this node may serve, or knows why not. Other nodes must be able to reach it from
    /// now on.
    pub(super) async fn ask_before_serving(&self) {
        let began = Instant::now();
        self.note_start();
        self.others.lock().listening_since = Some(began);
        loop {
            self.look_for_other_clusters().await;

            let is_asking = matches!(self.others.lock().serving_state, ServingState::Asking { .. });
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
        // A cluster of one may learn of another only from its calls, so it listens for them first.
        if is_alone && let Some(since) = listening_since {
            tokio::time::sleep_until(since + BOOTSTRAP_LISTEN_TIME).await;
        }

        self.look_for_other_clusters().await;
        let rivals = self.others.lock().rivals();
        let mut clusters = rivals.iter().map(|rival| rival.announcement.cluster);
        clusters.find(|cluster| Some(*cluster) != self.peers.identity.cluster())
    }

    /// One round: asks each address at which no member answers, and decides whether this node may
    /// serve.
    pub(super) async fn look_for_other_clusters(&self) {
        let began = Instant::now();
        let addresses = self.addresses();
        let own = self.claim(&addresses);

        // An address without a claim is the ancestor's, which is asked less often.
        let asked_at = self.others.lock().ancestor_asked_at;
        let asks_ancestor = asked_at.is_none_or(|at| at.elapsed() >= ANCESTOR_INTERVAL);
        let questions = addresses
            .unanswered
            .iter()
            .filter(|target| target.claim != Claim::None || asks_ancestor)
            .map(|target| async { (&*target, self.ask_address(target, own.as_ref()).await) });
        let answers = join_all(questions).await;

        self.heed_successors().await;
        if let Some(record) = self.end_round(began, &addresses, answers) {
            self.learn_superseded(record).await;
        }
        self.take_over_if_decided().await;
    }

    /// Ends the round that began at `began`. Returns the rival that supersedes this cluster, if
    /// there is one.
    fn end_round(
        &self,
        began: Instant,
        addresses: &Addresses,
        answers: Vec<(&AddressToAsk, Heard)>,
    ) -> Option<Superseded> {
        // These come before the lock, because the first two take it themselves.
        let own = self.announcement(addresses);
        let listen_time = self.listen_time().max(self.time_to_hear_successor());
        let is_alone = self.is_alone();
        let is_in_step = self.is_in_step();

        // The answers are outdated if a later round has ended first, or if the process was paused.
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
