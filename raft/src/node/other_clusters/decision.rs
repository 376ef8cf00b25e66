//! Carries out the decision of a restore: the new cluster is the successor, or a copy.
//!
//! The restore decides once. Nothing that the old cluster does later changes the decision. Only the
//! operator can make a copy the successor, by [overruling](super::unfence) the old cluster.

use futures_util::future::BoxFuture;

use crate::history::CopyReason;
use crate::node::{Inner, Node};
use crate::peer::announcement::{RestoreDecision, Takeover};

impl Node {
    /// Why this cluster is a copy; `None` if it is the real one.
    pub fn copy_reason(&self) -> Option<CopyReason> {
        let others = self.inner.others.lock();
        if others.history.ancestor.as_ref()?.is_copy {
            return Some(CopyReason::Requested);
        }

        let Takeover { at_ms, decision, .. } = others.takeover;
        let is_successor = at_ms.is_some() || decision == Some(RestoreDecision::Successor);
        if is_successor { None } else { Some(CopyReason::OldClusterRan) }
    }

    /// Whether this restored cluster has taken the old one's place.
    pub fn has_taken_over(&self) -> bool {
        self.inner.others.lock().takeover.at_ms.is_some()
    }

    /// Whether this cluster was restored, and people have changed something since.
    pub fn is_used_since_restore(&self) -> bool {
        self.inner.is_used_since_restore()
    }

    /// Decides for a cluster that version 0.6 or earlier has restored, because those record no
    /// decision. Changes nothing in any other cluster.
    pub fn decide_old_restore(&self, old_cluster_runs: bool) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            if self.copy_reason() != Some(CopyReason::OldClusterRan) {
                return;
            }

            let decision =
                if old_cluster_runs { RestoreDecision::Copy } else { RestoreDecision::Successor };
            let record = Takeover { decision: Some(decision), ..Takeover::default() };
            self.inner.learn_takeover(&record).await;
        })
    }

    /// Takes over as the operator's decision does, but without overruling anybody.
    #[cfg(test)]
    pub(crate) async fn take_over(&self) {
        self.inner.take_over(self.inner.monitor.now_ms()).await;
    }
}

impl Inner {
    /// Records for good that this restored cluster has been the real one since `at_ms`. It then
    /// tells its ancestor.
    pub(super) async fn take_over(&self, at_ms: u64) {
        self.learn_takeover(&Takeover { at_ms: Some(at_ms), ..Takeover::default() }).await;
    }

    /// Lets a successor take over, once no other cluster at its addresses keeps it from serving.
    pub(super) async fn take_over_if_decided(&self) {
        let restored_at_ms = {
            let others = self.others.lock();
            let is_due = others.takeover.decision == Some(RestoreDecision::Successor)
                && others.takeover.at_ms.is_none()
                && others.serving_state.is_taken();
            match &others.history.ancestor {
                Some(ancestor) if is_due => ancestor.restored_at_ms,
                _ => return,
            }
        };

        // The takeover counts from the restore. So an old cluster that has come back between the
        // restore and this start gives way too, unless it has been used.
        self.take_over(restored_at_ms).await;
    }
}
