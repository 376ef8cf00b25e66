//! Descent: which clusters a cluster was restored from, as the notices in the archive tell.
//!
//! Only a notice's first predecessor counts. The others merely ran at the same addresses, and may
//! be siblings or unrelated.

use std::collections::BTreeMap;

use super::ClusterNotice;

/// The ancestors of `cluster`, each with the time at which its child replaced it.
pub(crate) fn ancestors_of(cluster: &str, notices: &[ClusterNotice]) -> BTreeMap<String, u64> {
    let mut ancestors = BTreeMap::new();
    let mut child = cluster.to_owned();

    while let Some(notice) = notices.iter().find(|notice| notice.cluster() == child)
        && let Some(parent) = notice.predecessors().into_iter().next()
        && parent != cluster
        && !ancestors.contains_key(&parent)
    {
        let replaced_ms = notice.took_over_at_ms().unwrap_or(notice.written_at_ms());
        ancestors.insert(parent.clone(), replaced_ms);
        child = parent;
    }
    ancestors
}

/// The ancestors of `cluster` that have stayed replaced. They end below one that the operator has
/// kept in place of its child.
pub(super) fn replaced_by(cluster: &str, notices: &[ClusterNotice]) -> BTreeMap<String, u64> {
    let is_overruled = |child: &ClusterNotice| {
        let parent = child.predecessors().into_iter().next();
        let mut of_parent = notices.iter().filter(|notice| Some(notice.cluster()) == parent);
        of_parent.any(|notice| notice.overrules(&child.cluster()))
    };
    let standing: Vec<ClusterNotice> =
        notices.iter().filter(|notice| !is_overruled(notice)).cloned().collect();
    ancestors_of(cluster, &standing)
}
