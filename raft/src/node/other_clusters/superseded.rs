//! Keeps a fenced cluster fenced while the relative that has taken its place is down.
//!
//! Otherwise a reboot of the winner would let the old nodes serve, and book the same desks again.
//! The record is log metadata that members pass on in their reports. Only the operator ends it,
//! with `unfence`.

use mesto_storage::Log;

use super::OtherClusters;
use super::rivals::Rival;
use super::turn::ServingState;
use crate::log_store::{MetaError, get_meta, put_meta};
use crate::node::Inner;
use crate::peer::announcement::{Announcement, SUCCESSOR_PRECEDENCE, Superseded};

const SUPERSEDED_META: &str = "superseded";

pub(in crate::node) fn load_superseded(log: &Log) -> Result<Option<Superseded>, MetaError> {
    get_meta(log, SUPERSEDED_META)
}

/// Returns the record to store if `winner`, a rival that fences this node, supersedes its cluster.
///
/// That is so if the rival is the successor of `own`. It is also so if the rival has writes that
/// `own` lacks, and has kept this node fenced for some time. The record also stops the members that
/// do not see the rival.
pub(super) fn superseding(
    own: &Announcement,
    serving_state: ServingState,
    winner: &Rival,
) -> Option<Superseded> {
    let theirs = &winner.announcement;
    let is_real_relative = theirs.has_data && !theirs.is_drill && own.is_related_to(theirs);
    if !is_real_relative || !winner.is_believed(own) {
        return None;
    }

    // A restored cluster of version 0.4 tells only the time of its last write.
    let has_writes = theirs.has_writes_to_lose() || theirs.written_at_ms > own.used_at_ms;
    let has_outlasted = serving_state.has_yielded() && theirs.serves_data() && has_writes;
    (winner.succeeds(own) || has_outlasted).then(|| Superseded {
        by: theirs.cluster,
        written_at_ms: theirs.precedence_over(own).max(SUCCESSOR_PRECEDENCE),
    })
}

impl OtherClusters {
    /// Returns the stored record, if it holds for a cluster that was last used at `used_at_ms`.
    pub(super) fn superseded_after(&self, used_at_ms: u64) -> Option<Superseded> {
        self.superseded.filter(|record| self.holds(*record, used_at_ms))
    }

    /// A record holds unless the operator has overruled it or this cluster has been used since.
    fn holds(&self, record: Superseded, used_at_ms: u64) -> bool {
        let is_overruled = self.overruled.iter().any(|decision| {
            // A decision of version 0.4 without the flag gave up only the writes before it.
            let reach = if decision.accepts_double_bookings {
                decision.precedence()
            } else {
                decision.at_ms
            };
            decision.cluster == record.by && reach >= record.written_at_ms
        });
        record.written_at_ms > used_at_ms && !is_overruled
    }
}

impl Inner {
    pub(in crate::node) fn superseded(&self) -> Option<Superseded> {
        let used_at_ms = self.used_at_ms();
        self.others.lock().superseded_after(used_at_ms)
    }

    /// Whether this node must add nothing to the log, not even for a timer: a write would make its
    /// data look the newest.
    pub(in crate::node) fn is_fenced(&self) -> bool {
        let is_superseded = self.superseded().is_some();
        let others = self.others.lock();
        let awaits_turn = others.listening_since.is_some() && !others.serving_state.is_taken();
        is_superseded || others.serving_state.gives_way() || (awaits_turn && others.rival.is_some())
    }

    /// Stores a record, unless this node has one that holds.
    pub(in crate::node) async fn learn_superseded(&self, record: Superseded) {
        let used_at_ms = self.used_at_ms();
        {
            let mut others = self.others.lock();
            if others.superseded_after(used_at_ms).is_some() || !others.holds(record, used_at_ms) {
                return;
            }
            others.superseded = Some(record);
        }

        if let Err(error) = put_meta(&self.log, SUPERSEDED_META, &record).await {
            tracing::warn!(%error, "cannot store that another cluster has newer data");
        }
    }
}
