//! What a leader knows of each follower besides openraft's progress.

use std::collections::BTreeMap;

use parking_lot::Mutex;
use tokio::sync::watch;

use crate::types::NodeId;

#[derive(Default)]
pub(crate) struct Followers(Mutex<BTreeMap<NodeId, Follower>>);

#[derive(Default)]
struct Follower {
    /// The highest index for which one of its clients has waited.
    wanted: watch::Sender<u64>,
}

impl Followers {
    /// Ends the [pacing](super::pacing) of appends to a follower until it can apply `index`.
    pub(crate) fn want(&self, id: NodeId, index: u64) {
        self.0.lock().entry(id).or_default().wanted.send_if_modified(|wanted| {
            let is_higher = index > *wanted;
            *wanted = index.max(*wanted);
            is_higher
        });
    }

    pub(super) fn watch_wanted(&self, id: NodeId) -> watch::Receiver<u64> {
        self.0.lock().entry(id).or_default().wanted.subscribe()
    }
}
