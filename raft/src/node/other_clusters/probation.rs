//! The time during which a cluster of one node believes callers that lack its secret.
//!
//! `init` on a member's machine makes a cluster that knows nothing of the member's cluster, and can only take that cluster's word.
//! But anybody who reaches the peer port could say the same. So the trust ends some time after the bootstrap or the restore, or
//! after the last such call.

use mesto_storage::Log;

use crate::history::History;
use crate::log_store::{MetaError, get_meta, put_meta};
use crate::node::Inner;
use crate::node::checks::DAY_MS;

const START_META: &str = "probation_start";
const PROBATION_MS: u64 = 30 * DAY_MS;

#[derive(Clone, Copy)]
pub(in crate::node) struct Probation {
    /// By this node's wall clock. `None` if the disk was never a new cluster of one, or comes from a release without probation.
    start_ms: Option<u64>,
}

impl Probation {
    pub(in crate::node) fn load(log: &Log, history: &History) -> Result<Self, MetaError> {
        let restored_at_ms = history.ancestor.as_ref().map(|it| it.restored_at_ms);
        let start_ms = get_meta(log, START_META)?.or(restored_at_ms);
        Ok(Self { start_ms })
    }

    fn began_within(self, span_ms: u64, now_ms: u64) -> bool {
        self.start_ms
            .is_some_and(|start_ms| now_ms.saturating_sub(start_ms) < span_ms)
    }
}

impl Inner {
    /// Whether this node knows too little of its surroundings to ignore a caller without the secret.
    pub(super) fn trusts_callers(&self) -> bool {
        let (probation, now_ms) = (self.others.lock().probation, self.monitor.now_ms());
        self.peers.identity.cluster().is_none()
            || (self.membership().nodes().count() <= 1
                && probation.began_within(PROBATION_MS, now_ms))
    }

    /// Restarts the probation. It writes to the disk at most once a day.
    pub(in crate::node) async fn renew_probation(&self) -> Result<(), MetaError> {
        let now_ms = self.monitor.now_ms();
        if self.others.lock().probation.began_within(DAY_MS, now_ms) {
            return Ok(());
        }
        self.others.lock().probation.start_ms = Some(now_ms);
        put_meta(&self.log, START_META, &now_ms).await
    }
}
