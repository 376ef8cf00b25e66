//! The findings about a member that its own list of problems does not have.

use super::Finding;
use crate::shared::{NodeReport, NodeView};

/// The kinds of findings that one member makes about another.
pub const OBSERVED_KINDS: [&str; 6] =
    ["member_down", "read_only_down", "restarting", "network", "disk_slow", "open_files"];

/// The kind of the finding about a member that is down.
pub fn down_kind(is_read_only: bool) -> &'static str {
    if is_read_only { "read_only_down" } else { "member_down" }
}

fn is_down(node: &NodeView) -> bool {
    !node.up || node.state == "stopped"
}

/// Whether the cluster could rely on this member if another failed.
pub fn is_sound(node: &NodeView) -> bool {
    !is_down(node) && node.problem.is_none() && node.fault.is_none()
}

/// This is only advice, because the cluster adapts its timeouts and serves on.
pub(super) fn stalling(node: &NodeView) -> Option<Finding> {
    let NodeView { id, stall_ms, .. } = *node;
    if stall_ms == 0 {
        return None;
    }

    let detail = format!(
        "node {id} has repeatedly waited {stall_ms} ms or more for the processor in the last two \
         minutes, which delays its requests"
    );
    Some(Finding::new("stalling", Some(id), detail))
}

pub(super) fn finding(node: &NodeView, report: Option<&NodeReport>) -> Option<Finding> {
    let id = node.id;

    if let Some((kind, detail)) = &node.fault
        && *kind != "member_down"
    {
        let mut reported = report.iter().flat_map(|report| &report.problems);
        let is_new = reported.all(|(known, _)| known != kind);
        return is_new.then(|| Finding::new(kind, Some(id), detail));
    }

    if is_down(node) {
        let name = if node.read_only { "the read-only node" } else { "node" };
        let mut detail = format!(
            "{name} {id} at {} does not answer at its peer address {}",
            node.http, node.peer
        );
        if let Some((_, cause)) = &node.fault {
            detail = format!("{detail}; {cause}");
        }
        return Some(Finding::new(down_kind(node.read_only), Some(id), detail));
    }

    // An earlier release sends no report.
    match (&node.problem, report) {
        (Some(problem), None) => Some(Finding::new("not_ready", Some(id), problem)),
        _ => None,
    }
}
