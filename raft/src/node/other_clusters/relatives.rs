//! Related clusters at other addresses, such as a server and its restore on another machine.
//!
//! A restore asks its ancestor's addresses, and calls them once it has taken over. Single servers
//! often cannot reach each other, so each also leaves a [`ClusterNotice`] in the backup archive. It
//! is renewed while the two are in conflict, which shows that its cluster still runs.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::ANCESTOR_TIME;
use crate::node::{Inner, Node};
use crate::peer::announcement::{Announcement, Standing};
use crate::types::ClusterId;

const MAX_HEARD: usize = 32;

/// A cluster's announcement in written form, for relatives that cannot call it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ClusterNotice {
    announcement: Announcement,
    /// The writer's wall clock, in milliseconds since the epoch.
    at_ms: u64,
}

impl ClusterNotice {
    /// The writer's id.
    pub fn cluster(&self) -> String {
        self.announcement.cluster.to_string()
    }

    /// The cluster that the writer was restored from, and then those that had run at its addresses.
    pub fn predecessors(&self) -> Vec<String> {
        self.announcement.predecessors.iter().map(ClusterId::to_string).collect()
    }

    pub fn took_over_at_ms(&self) -> Option<u64> {
        self.announcement.took_over_at_ms
    }

    pub fn written_at_ms(&self) -> u64 {
        self.at_ms
    }

    /// Whether the operator has decided for the writer, and against the cluster with this id.
    pub fn overrules(&self, cluster: &str) -> bool {
        self.announcement.overruled.iter().any(|decision| decision.cluster.to_string() == cluster)
    }

    /// Whether both claim the same, so that this one need not replace the other.
    pub fn repeats(&self, other: &Self) -> bool {
        let own = &self.announcement;
        let other = &other.announcement;
        own.took_over_at_ms == other.took_over_at_ms
            && own.is_successor == other.is_successor
            && own.overruled == other.overruled
    }
}

/// How a relative was heard on the network.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Source {
    /// It answered at an address of the ancestor, which may be anybody's by now.
    Answer,
    /// It called with proof.
    Call,
    /// The ancestor is ready for clients at one of its HTTP addresses.
    Http,
}

#[derive(Clone)]
pub(super) struct Relative {
    pub(super) announcement: Announcement,
    is_proven: bool,
    runs_until: Instant,
}

impl Relative {
    pub(super) fn runs(&self) -> bool {
        Instant::now() < self.runs_until
    }

    /// Its announcement, as that of a cluster that does not serve if it has fallen silent.
    pub(super) fn as_of_now(&self) -> Announcement {
        let standing = if self.runs() { self.announcement.standing } else { Standing::Stalled };
        Announcement { standing, ..self.announcement.clone() }
    }

    /// Whether the operator has decided for it, and against `own`.
    fn has_overruled(&self, own: &Announcement) -> bool {
        self.announcement.overruled.iter().any(|decision| decision.cluster == own.cluster)
    }

    /// Whether it claims the place of `own`. A sibling does so only by the operator's decision,
    /// because the notice of an abandoned restore stays in the archive.
    pub(super) fn claims_place_of(&self, own: &Announcement) -> bool {
        let theirs = &self.announcement;
        let is_heir =
            theirs.took_over_at_ms.is_some() && theirs.predecessors.contains(&own.cluster);
        self.is_proven && theirs.replaces(own) && (is_heir || self.has_overruled(own))
    }
}

#[derive(Default)]
pub(super) struct Relatives {
    heard: BTreeMap<(ClusterId, Source), Relative>,
    /// Those with a notice in the archive, each with its time.
    archived: BTreeMap<ClusterId, (u64, Relative)>,
}

impl Relatives {
    pub(super) fn hear(&mut self, source: Source, announcement: Announcement) {
        // A claim holds while its cluster is down, but an answer tells only that one runs.
        self.heard.retain(|_, known| known.is_proven || known.runs());

        let key = (announcement.cluster, source);
        if self.heard.len() < MAX_HEARD || self.heard.contains_key(&key) {
            let is_proven = source == Source::Call;
            let runs_until = Instant::now() + ANCESTOR_TIME;
            self.heard.insert(key, Relative { announcement, is_proven, runs_until });
        }
    }
}

impl Node {
    /// The notice to leave in the archive; `None` if this cluster has nothing to tell.
    pub fn notice(&self) -> Option<ClusterNotice> {
        let inner = &self.inner;
        let has_news = self.has_taken_over()
            || !inner.overruled().is_empty()
            || inner.relative_problem().is_some();
        if !has_news {
            return None;
        }

        let own = inner.announcement(&inner.addresses()).filter(|own| !own.is_drill)?;
        let announcement = own.for_relatives_elsewhere();
        Some(ClusterNotice { announcement, at_ms: inner.monitor.now_ms() })
    }

    /// Takes all notices in the archive. A cluster whose notice is new counts as running for
    /// `lifetime`.
    pub fn set_notices(&self, notices: Vec<ClusterNotice>, lifetime: Duration) {
        let is_listed = |id: &ClusterId| notices.iter().any(|it| it.announcement.cluster == *id);
        self.inner.others.lock().relatives.archived.retain(|id, _| is_listed(id));
        self.add_notices(notices, lifetime);
    }

    /// Like [`Node::set_notices`], but keeps the earlier notices of other clusters.
    pub fn add_notices(&self, notices: Vec<ClusterNotice>, lifetime: Duration) {
        let now = Instant::now();
        let now_ms = self.inner.monitor.now_ms();
        let restored_at_ms = self.ancestor().map_or(0, |ancestor| ancestor.restored_at_ms);

        let archived = &mut self.inner.others.lock().relatives.archived;
        for ClusterNotice { announcement, at_ms } in notices {
            // Only the first sight of a notice relies on the other cluster's clock.
            let age = Duration::from_millis(now_ms.abs_diff(at_ms));
            let runs_until = match archived.get(&announcement.cluster) {
                Some((known_ms, known)) if *known_ms == at_ms => known.runs_until,
                Some(_) => now + lifetime,
                None if at_ms > restored_at_ms => now + lifetime.saturating_sub(age),
                None => now,
            };
            let cluster = announcement.cluster;
            archived
                .insert(cluster, (at_ms, Relative { announcement, is_proven: true, runs_until }));
        }
    }
}

impl Inner {
    /// This cluster's announcement and its known relatives, the running ones first. `None` if it
    /// knows no other cluster. A drill is nobody's relative.
    pub(super) fn relatives(&self) -> Option<(Announcement, Vec<Relative>)> {
        let mut all: Vec<Relative> = {
            let known = &self.others.lock().relatives;
            let archived = known.archived.values().map(|(_, relative)| relative);
            known.heard.values().chain(archived).cloned().collect()
        };
        if all.is_empty() {
            return None;
        }

        let own = self.announcement(&self.addresses()).filter(|own| !own.is_drill)?;
        all.retain(|Relative { announcement: theirs, .. }| {
            theirs.cluster != own.cluster && !theirs.is_drill && own.is_related_to(theirs)
        });
        all.sort_by_key(|relative| !relative.runs());
        Some((own, all))
    }
}
