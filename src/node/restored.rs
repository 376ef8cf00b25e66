//! What a node does and reports because its cluster was restored.
//!
//! `mesto restore` decides whether the new cluster is the successor or a copy. A successor runs like
//! any cluster. A copy sends no email or webhook and ships no backup, and so it raises an alarm as
//! soon as people use it.

use mesto_raft::{CopyReason, Node, ProblemKind, Severity};
use mesto_service::shared::NodeReport;
use mesto_service::use_cases::doctor::COPY_IN_USE;
use serde::{Deserialize, Serialize};

use super::settings::LiveSettings;
use crate::archive::{later_writes, show_second};

/// What version 0.6 and earlier have noted about the old cluster of a restore.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct AncestorSigns {
    /// Until when it counts as running.
    alive_until_ms: u64,
    /// Whether it has been silent for a day.
    is_gone: bool,
}

impl AncestorSigns {
    /// Whether the restore is a copy. The old cluster may have run on while this node was stopped,
    /// so even a sign that has expired counts.
    fn show_copy(&self, old_cluster_serves: bool) -> bool {
        (old_cluster_serves || self.alive_until_ms > 0) && !self.is_gone
    }
}

/// Decides for a restore by version 0.6 or earlier, which is a copy if it has seen the old cluster
/// run, and has not taken over since. To be called once the node has asked the old cluster's
/// addresses.
pub(super) async fn decide_at_start(node: &Node, signs: &AncestorSigns) {
    node.decide_old_restore(signs.show_copy(node.ancestor_serves())).await;

    if let Some((_, detail)) = copy_finding(node) {
        tracing::warn!("{detail}");
    }
}

/// Whether this node may write to the archive. A cluster that gives way to another must leave no
/// folder, because a later restore might take that for the real one.
pub(super) fn may_ship(node: &Node) -> bool {
    let is_in_place = node.ancestor().is_none() || node.has_taken_over();
    is_in_place && !gives_way(node)
}

/// Whether this node does not serve because of another cluster, or because it is a clone.
pub(super) fn gives_way(node: &Node) -> bool {
    let problem = node.problem(Severity::Refusing);
    problem.is_some_and(|problem| {
        matches!(problem.kind, ProblemKind::OtherCluster | ProblemKind::Cloned)
    })
}

/// Adds the findings of a copy to its report.
pub(super) fn report_copy(node: &Node, report: &mut NodeReport) {
    // A cluster that gives way to another has that problem, and no other.
    if node.copy_reason().is_none() || gives_way(node) {
        return;
    }

    report.paused = copy_finding(node).map(|(kind, detail)| (kind.to_owned(), detail));
    if node.is_used_since_restore() {
        let mut detail =
            "people have made changes on this copy, which has no backup and sends them no email"
                .to_owned();
        if node.copy_reason() == Some(CopyReason::OldClusterRan) {
            detail = format!("{detail}. {}", takeover_advice(node));
        }
        report.problems.push((COPY_IN_USE.to_owned(), detail));
    }
}

/// The kind and the detail of the finding that says why this cluster is a copy.
fn copy_finding(node: &Node) -> Option<(&'static str, String)> {
    let effect = "so these are off: mail, backup, webhooks";
    Some(match node.copy_reason()? {
        CopyReason::Requested => {
            ("restored_copy", format!("this cluster was restored with --copy, {effect}"))
        }
        CopyReason::OldClusterRan => (
            "old_cluster_alive",
            format!(
                "the old cluster was running when this one was restored from it, {effect}. {}",
                takeover_advice(node)
            ),
        ),
    })
}

fn takeover_advice(node: &Node) -> String {
    let old = node.ancestor().map_or_default(|ancestor| ancestor.cluster);
    // A new restore would lack what people have done on this copy.
    let unfence = format!("run `mesto cluster unfence --rival {old}`");
    if node.is_used_since_restore() {
        return format!("To take over, stop the old cluster, and {unfence}");
    }
    format!(
        "To take over, stop the old cluster, and restore again into an empty directory, which \
         brings its last bookings. If it has had none since this restore, you can {unfence} instead"
    )
}

/// Says why this copy must not take the place of `rival`, its old cluster: the archive has writes
/// that the copy lacks, or cannot be read. Without an archive, there is nothing to check.
pub(super) async fn objection_to_takeover(
    node: &Node,
    settings: &LiveSettings,
    rival: &str,
) -> Option<String> {
    let is_copy = node.copy_reason() == Some(CopyReason::OldClusterRan);
    let ancestor = node.ancestor().filter(|ancestor| is_copy && ancestor.cluster == rival)?;
    let archive = settings.current().config.backup.for_shipper().transpose()?;

    let found = async { later_writes(&archive?, ancestor).await };
    let cause = match found.await.transpose()? {
        Ok(times_ms) => format!(
            "the archive has writes of the old cluster that this copy lacks, from about {} to {}, \
             so their desks could be booked again",
            show_second(times_ms.start() / 1_000),
            show_second(times_ms.end().div_ceil(1_000))
        ),
        Err(error) => format!(
            "could not check whether the old cluster has bookings that this copy lacks ({error:#})"
        ),
    };
    let warning = if node.is_used_since_restore() {
        " A new restore lacks what people have done here, so save that first with `mesto backup FILE`."
    } else {
        ""
    };
    Some(format!(
        "{cause}.{warning} Stop the old cluster, and restore again into an empty directory. To keep this \
         copy as it is, give --accept-double-bookings"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_expired_sign_of_the_old_cluster_keeps_a_restore_a_copy() {
        let expired = AncestorSigns { alive_until_ms: 1, is_gone: false };
        assert!(expired.show_copy(false));

        assert!(!AncestorSigns { is_gone: true, ..expired }.show_copy(false));
        assert!(!AncestorSigns::default().show_copy(false));
    }
}
