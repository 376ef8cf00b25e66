//! Looks for the ancestor at its HTTP addresses.
//!
//! A single server's peer port is usually closed to other machines. If it has also lost its archive,
//! only its HTTP address shows that it takes bookings beside its restore.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use tokio::time::Instant;

use super::ANCESTOR_INTERVAL;
use super::asking::without_claim;
use super::relatives::Source;
use crate::node::Inner;
use crate::node::checks::DAY_MS;
use crate::peer::announcement::{Announcement, Standing};

/// How often a silent address is asked from a day after the restore on. It may be a stranger's by
/// then.
const LATE_INTERVAL: Duration = Duration::from_secs(60);

pub(in crate::node) async fn watch_ancestor_http(inner: Arc<Inner>) {
    let mut ask_at = Instant::now();
    loop {
        inner.tick(ANCESTOR_INTERVAL).await;
        let Some(ancestor) = inner.others.lock().history.ancestor.clone() else {
            continue;
        };
        if Instant::now() < ask_at {
            continue;
        }

        let is_ready = inner.ask_ancestor_over_http(ancestor.index).await;
        let is_recent = inner.monitor.now_ms().abs_diff(ancestor.restored_at_ms) < DAY_MS;
        if !is_ready && !is_recent {
            ask_at = Instant::now() + LATE_INTERVAL;
        }
    }
}

impl Inner {
    /// Returns whether the ancestor is ready for clients, and notes it as a running relative if so.
    /// `restored_index` is its last index that was restored.
    async fn ask_ancestor_over_http(&self, restored_index: u64) -> bool {
        let Some(cluster) = self.real_ancestor() else {
            return false;
        };

        let members = self.members();
        let mut addresses = Vec::new();
        for old in self.others.lock().history.predecessors[0].members.values() {
            if members.values().all(|member| member.http != old.http) {
                addresses.push(old.http.clone());
            }
        }

        let questions = addresses.iter().map(|address| self.peers.transport.readiness(address));
        let answers = join_all(questions).await;
        let is_ready = answers.iter().flatten().any(|ready| ready.is_of(cluster, restored_index));
        if is_ready {
            let theirs = Announcement {
                standing: Standing::Serving,
                gives_way: false,
                has_data: true,
                ..without_claim(cluster)
            };
            self.others.lock().relatives.hear(Source::Http, theirs);
        }
        is_ready
    }
}
