//! Keeps a fenced cluster fenced while the relative that has newer bookings is down.
//!
//! Otherwise a reboot of the winner would let the old nodes serve, and book the same desks again. The record is log metadata that
//! members pass on in their reports. Only the operator ends it, with `unfence`.

use mesto_storage::Log;

use super::OtherClusters;
use super::rivals::Rival;
use crate::log_store::{MetaError, get_meta, put_meta};
use crate::node::Inner;
use crate::peer::announcement::{Announcement, Standing, Superseded};
use crate::types::ClusterId;

const SUPERSEDED_META: &str = "superseded";

pub(in crate::node) fn load_superseded(log: &Log) -> Result<Option<Superseded>, MetaError> {
    get_meta(log, SUPERSEDED_META)
}

/// The rival that supersedes `own`, if all of its nodes have given way for some time.
pub(super) fn superseding(own: &Announcement, rivals: &[Rival]) -> Option<Superseded> {
    let shares_past = |theirs: &Announcement| {
        let is_known = |id: &ClusterId| *id == own.cluster || own.predecessors.contains(id);
        is_known(&theirs.cluster) || theirs.predecessors.iter().any(is_known)
    };
    let winners = rivals.iter().filter(|it| it.fences(own));
    let mut winners = winners.map(|it| &it.announcement);
    let winner = winners.find(|it| it.serves_data() && !it.is_drill && shares_past(it))?;
    let is_newer = winner.written_at_ms > own.used_at_ms;
    (own.standing == Standing::Yielded && is_newer).then_some(Superseded {
        by: winner.cluster,
        written_at_ms: winner.written_at_ms,
    })
}

impl OtherClusters {
    /// The record, unless the operator has overruled it or this cluster has been used since.
    pub(super) fn superseded_after(&self, used_at_ms: u64) -> Option<Superseded> {
        self.superseded.filter(|record| {
            let mut decisions = self.overruled.iter().filter(|it| it.cluster == record.by);
            record.written_at_ms > used_at_ms
                && !decisions
                    .any(|it| it.accepts_double_bookings || it.at_ms >= record.written_at_ms)
        })
    }
}

impl Inner {
    pub(in crate::node) fn superseded(&self) -> Option<Superseded> {
        let used_at_ms = self.used_at_ms();
        self.others.lock().superseded_after(used_at_ms)
    }

    /// Whether this node must add nothing to the log, not even for a timer: a write would make its data look the newest.
    pub(in crate::node) fn is_fenced(&self) -> bool {
        let gives_way = self.others.lock().turn.gives_way();
        gives_way || self.superseded().is_some()
    }

    /// Stores a record, unless this node has one that holds.
    pub(in crate::node) async fn learn_superseded(&self, record: Superseded) {
        if self.superseded().is_some() {
            return;
        }
        {
            let known = &mut self.others.lock().superseded;
            if known.is_some_and(|it| it.written_at_ms >= record.written_at_ms) {
                return;
            }
            *known = Some(record);
        }
        if let Err(error) = put_meta(&self.log, SUPERSEDED_META, &record).await {
            tracing::warn!(%error, "cannot store that another cluster has newer data");
        }
    }
}
