//! Keeps leaders from replacing each other when leading is what makes them slow.
//!
//! A snapshot or a full backup can fill a narrow uplink. Each new leader would begin it again, and
//! be refused in turn. The sign of that is a slow leader that recovers as soon as it is replaced.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use tokio::time::Instant;

use crate::types::NodeId;

/// A leader that recovers within this time was slow only because it led.
const RECOVERY_TIME: Duration = Duration::from_secs(6);
/// How long such a recovery counts. While those of two nodes do, a slow leader stays.
const TOLERANCE_TIME: Duration = Duration::from_secs(10 * 60);

#[derive(Default)]
pub(crate) struct Damping {
    refused_at: BTreeMap<NodeId, Instant>,
    recovered_at: BTreeMap<NodeId, Instant>,
}

impl Damping {
    pub(crate) fn note_slow_leader(&mut self, leader: NodeId) {
        self.refused_at.entry(leader).or_insert_with(Instant::now);
    }

    /// Notes which voters are faulty now. A refused leader that is not among them has recovered.
    pub(crate) fn note_verdicts(&mut self, faulty: &BTreeSet<NodeId>) {
        for (id, refused_at) in self.refused_at.extract_if(.., |id, _| !faulty.contains(id)) {
            if refused_at.elapsed() <= RECOVERY_TIME {
                self.recovered_at.insert(id, Instant::now());
            }
        }
        self.recovered_at.retain(|_, at| at.elapsed() <= TOLERANCE_TIME);
    }

    pub(crate) fn tolerates_slowness(&self) -> bool {
        self.recovered_at.len() >= 2
    }
}
