//! The notice in a restored cluster's folder: which cluster it has replaced, and when.
//!
//! Restoring to a moment and pruning follow these from folder to folder. The shape is that of the
//! released archives.

use std::io::Write as _;

use mesto_raft::ClusterId;
use serde::{Deserialize, Serialize};

use super::Archive;

const FILE: &str = "notice/notice.json";

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct ClusterNotice {
    announcement: Descent,
    /// When it was written, in milliseconds since the epoch.
    at_ms: u64,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Descent {
    cluster: ClusterId,
    /// The cluster that it was restored from comes first.
    predecessors: Vec<ClusterId>,
    took_over_at_ms: Option<u64>,
    /// Versions up to 0.7 name the clusters against which an operator has decided.
    #[serde(default, skip_serializing)]
    overruled: Vec<Overruled>,
}

#[derive(Clone, Debug, Deserialize)]
struct Overruled {
    cluster: ClusterId,
}

impl ClusterNotice {
    pub(super) fn new(cluster: &str, ancestor: &str, at_ms: u64) -> anyhow::Result<Self> {
        let announcement = Descent {
            cluster: ClusterId(u128::from_str_radix(cluster, 16)?),
            predecessors: vec![ClusterId(u128::from_str_radix(ancestor, 16)?)],
            took_over_at_ms: Some(at_ms),
            overruled: Vec::new(),
        };
        Ok(Self { announcement, at_ms })
    }

    /// The writer's id.
    pub(crate) fn cluster(&self) -> String {
        self.announcement.cluster.to_string()
    }

    pub(crate) fn predecessors(&self) -> Vec<String> {
        self.announcement.predecessors.iter().map(ClusterId::to_string).collect()
    }

    pub(crate) fn took_over_at_ms(&self) -> Option<u64> {
        self.announcement.took_over_at_ms
    }

    pub(crate) fn written_at_ms(&self) -> u64 {
        self.at_ms
    }

    /// Whether an operator has decided for the writer, and against the cluster with this id.
    pub(crate) fn overrules(&self, cluster: &str) -> bool {
        self.announcement.overruled.iter().any(|decision| decision.cluster.to_string() == cluster)
    }
}

impl Archive {
    /// The notice of the cluster whose folder this is. A damaged one is passed over.
    pub(crate) fn notice(&self) -> anyhow::Result<Option<ClusterNotice>> {
        Ok(self.store.get(FILE)?.and_then(|bytes| serde_json::from_slice(&bytes).ok()))
    }

    /// Leaves a notice in its cluster's folder in this place, unless that has one.
    pub(super) fn leave_notice(&self, notice: &ClusterNotice) -> anyhow::Result<()> {
        let name = format!("{}/{FILE}", notice.cluster());
        if self.store.get(&name)?.is_some() {
            return Ok(());
        }

        let mut file = self.store.create(&name)?;
        file.write_all(&serde_json::to_vec(notice)?)?;
        file.finish()
    }
}
