//! Decides whether a cluster gives way to a restore that has taken over at other addresses.
//!
//! The restore cannot tell a dead ancestor from one that it cannot reach, so it may be a drill
//! that lacks its flag. The ancestor can tell. If it was down at the takeover, and nobody has used
//! it since, it gives way. Otherwise it serves on with an alarm, until the operator decides.
//!
//! The record is log metadata that members pass on in their reports, like the cluster's history.

use std::sync::atomic::Ordering;

use futures_util::future::BoxFuture;
use mesto_storage::Log;

use crate::log_store::{MetaError, get_meta, put_meta};
use crate::node::{Inner, Node};
use crate::peer::announcement::{Announcement, Standing, Superseded, Takeover};

const TAKEOVER_META: &str = "takeover";
/// How many restores are remembered, so that they fit one metadata value.
const MAX_SERVED_BESIDE: usize = 64;

pub(in crate::node) fn load_takeover(log: &Log) -> Result<Takeover, MetaError> {
    let text: Option<String> = get_meta(log, TAKEOVER_META)?;
    Ok(text.and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default())
}

/// How a node found its cluster when it started.
#[derive(Clone, Copy)]
pub(super) struct Start {
    at_ms: u64,
    /// The time of the cluster's last write.
    written_at_ms: u64,
    last_index: u64,
    /// Whether another member served.
    was_serving: bool,
}

impl Node {
    /// Records for good that this restored cluster is the real one. It then tells its ancestor.
    pub fn take_over(&self) -> BoxFuture<'_, ()> {
        Box::pin(async {
            let at_ms = Some(self.inner.monitor.now_ms());
            self.inner.learn_takeover(&Takeover { at_ms, ..Takeover::default() }).await;
        })
    }

    /// Whether any member has called [`Node::take_over`].
    pub fn has_taken_over(&self) -> bool {
        self.inner.others.lock().takeover.at_ms.is_some()
    }

    /// See [`App::is_used_after`](crate::App::is_used_after).
    pub fn is_used_after(&self, index: u64) -> bool {
        self.inner.is_used_after(index)
    }
}

impl Inner {
    fn is_used_after(&self, index: u64) -> bool {
        self.state.read(|view| self.app.is_used_after(view, index))
    }

    pub(in crate::node) fn takeover(&self) -> Takeover {
        self.others.lock().takeover.clone()
    }

    /// Stores what this node's record lacks.
    pub(in crate::node) async fn learn_takeover(&self, new: &Takeover) {
        let json = {
            let known = &mut self.others.lock().takeover;
            let before = known.clone();
            let room = MAX_SERVED_BESIDE.saturating_sub(before.served_beside.len());
            known.at_ms = before.at_ms.into_iter().chain(new.at_ms).min();
            known
                .served_beside
                .extend(new.served_beside.difference(&before.served_beside).take(room));
            if *known == before {
                return;
            }
            serde_json::to_string(known).expect("a takeover is plain data")
        };

        if let Err(error) = put_meta(&self.log, TAKEOVER_META, &json).await {
            tracing::warn!(%error, "cannot store which cluster has taken over");
        }
    }

    /// To be called once the members have been asked, and before this node serves.
    pub(super) fn note_start(&self) {
        let mut seen = self.members().into_keys().filter_map(|id| self.observed_status(id));
        let start = Start {
            at_ms: self.monitor.now_ms(),
            written_at_ms: self.progress.now_ms.load(Ordering::Relaxed),
            last_index: self.report().last_index,
            was_serving: seen.any(|member| member.standing == Standing::Serving),
        };
        self.others.lock().start.get_or_insert(start);
    }

    /// Gives way to a relative that claims this cluster's place, if that is safe.
    pub(super) async fn heed_successors(&self) {
        let Some(start) = self.others.lock().start else {
            return;
        };
        let Some((own, mut claimants)) = self.relatives() else {
            self.others.lock().replaced_by = None;
            return;
        };
        claimants.retain(|relative| relative.claims_place_of(&own));

        let winner = claimants.iter().find(|claimant| {
            claimant.has_overruled(&own) || self.was_down_for(&claimant.announcement, start)
        });
        let winner = winner.map(|winner| &winner.announcement);
        self.others.lock().replaced_by = winner.map(|theirs| theirs.cluster);

        match winner {
            // The record stops all members. A node that is cut off may be the only one that was down.
            Some(theirs) if self.knows_majority() => {
                let written_at_ms = theirs.precedence_over(&own);
                self.learn_superseded(Superseded { by: theirs.cluster, written_at_ms }).await;
            }
            // After its next restart, an idle cluster would otherwise seem to have been down.
            None if self.own_standing() == Standing::Serving => {
                let clusters = claimants.iter().map(|claimant| claimant.announcement.cluster);
                let record = Takeover { at_ms: None, served_beside: clusters.collect() };
                self.learn_takeover(&record).await;
            }
            _ => {}
        }
    }

    /// Whether this cluster was down when the other took over, and has not been used since.
    fn was_down_for(&self, theirs: &Announcement, start: Start) -> bool {
        let downtime_ms = start.written_at_ms..start.at_ms;
        theirs.took_over_at_ms.is_some_and(|at_ms| downtime_ms.contains(&at_ms))
            && !start.was_serving
            && !self.takeover().served_beside.contains(&theirs.cluster)
            && !self.is_used_after(start.last_index)
    }

    /// Whether this node has the state and the reports of a majority.
    fn knows_majority(&self) -> bool {
        let (heard, silent): (Vec<_>, Vec<_>) =
            self.membership().voter_ids().partition(|id| *id == self.id() || self.answers_now(*id));
        heard.len() > silent.len() && self.is_in_step()
    }
}
