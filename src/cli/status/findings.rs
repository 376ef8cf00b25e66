//! Combines the nodes' diagnoses into one.
//!
//! A node that is wiped, cut off or of another cluster sees little of the members, so its diagnosis
//! counts only for itself.

use mesto_service::use_cases::Finding;
use mesto_service::use_cases::doctor::{OBSERVED_KINDS, down_kind};
use serde_json::{Value, json};

use super::{NodeStatus, Status};
use crate::cli::start_failure::Cause;

impl Status {
    /// Returns the diagnosis of the best informed node, with each node's own findings merged in.
    /// Returns `None` if nodes respond, but none has a diagnosis.
    pub(in crate::cli) fn diagnosis(&self) -> Option<Value> {
        let best = self.nodes.iter().filter(|node| !node.diagnosis.is_null()).max_by_key(|node| {
            let is_ours = node.view["cluster"].as_str() == self.cluster.as_deref();
            (is_ours, node.ready, Some(node.id) == self.leader)
        });
        let mut diagnosis = match best {
            // A node without a cluster knows nothing of the members or the backup.
            Some(best) if best.view["cluster"].is_null() => json!({
                "findings": best.diagnosis["findings"],
                "failures_tolerated": null,
                "backup": null,
            }),
            Some(best) => best.diagnosis.clone(),
            None if self.nodes.iter().any(|node| node.up && node.waiting.is_none()) => {
                return None;
            }
            None => json!({"failures_tolerated": null, "backup": null}),
        };

        let mut findings: Vec<Value> = all_findings(&diagnosis).cloned().collect();
        for node in &self.nodes {
            if !node.diagnosis.is_null() {
                // The others take such a node for down, and would advise to start or replace it.
                if node.awaits_first_call() {
                    findings.retain(|finding| !node.is_observed_in(finding));
                }
                node.merge_own_findings(&mut findings);
            }

            if let Some(waiting) = &node.waiting {
                // To the other members it is only down.
                findings.retain(|finding| !node.is_observed_in(finding));
                findings.push(json!(waiting));
            } else if let Some(cause) = &node.cause {
                // The other members know less about it than its own machine does.
                findings.retain(|finding| !node.is_down_in(finding));
                findings.push(node.finding_with(cause));
            } else if node.is_silent_member()
                && !findings.iter().any(|finding| node.is_observed_in(finding))
            {
                findings.push(self.member_down(node, &diagnosis));
            }
        }

        findings
            .sort_by_key(|finding| (finding["severity"] != "problem", finding["node"].as_u64()));
        diagnosis["findings"] = findings.into();
        Some(diagnosis)
    }

    /// The finding for a member that does not answer this command, and that `diagnosis` does not
    /// report.
    fn member_down(&self, node: &NodeStatus, diagnosis: &Value) -> Value {
        let cause = node.troubles.first().map_or("", String::as_str);
        let mut detail = format!("{} does not answer at {}: {cause}", node.name(), node.http);
        if node.member == Some(true) && !diagnosis["failures_tolerated"].is_null() {
            detail += ". The other members have just heard from it, so if it runs, check the firewall and the name of that address";
        }

        let finding = Finding::new(down_kind(node.is_read_only()), node.known_id(), detail);
        match self.nodes.len() {
            1 => json!(finding.for_single_node()),
            _ => json!(finding),
        }
    }

    pub(super) fn findings(&self) -> Vec<Value> {
        let diagnosis = self.diagnosis().unwrap_or_default();
        all_findings(&diagnosis).cloned().collect()
    }

    /// The findings that the table of nodes and their own problems do not show.
    pub(super) fn other_findings(&self) -> impl Iterator<Item = String> {
        let is_shown = |finding: &Value| {
            let mut nodes = self.nodes.iter().filter(|node| finding["node"] == node.id);
            nodes.any(|node| !node.up || node.problems("kind").any(|kind| finding["kind"] == kind))
        };
        self.findings()
            .into_iter()
            .filter(move |finding| !is_shown(finding))
            .map(|finding| describe_finding(&finding))
    }
}

impl NodeStatus {
    fn is_read_only(&self) -> bool {
        self.entry["read_only"] == true
    }

    fn name(&self) -> String {
        let name = if self.is_read_only() { "the read-only node" } else { "node" };
        format!("{name} {}", self.id)
    }

    /// Whether `finding` says that this node is down.
    fn is_down_in(&self, finding: &Value) -> bool {
        let kinds = [false, true].map(down_kind);
        finding["node"] == self.id && kinds.iter().any(|kind| finding["kind"] == *kind)
    }

    /// The finding that this node is down, with the cause and the remedy for just that.
    fn finding_with(&self, cause: &Cause) -> Value {
        let detail = format!("{} at {} {}", self.name(), self.http, cause.detail);
        let kind = down_kind(self.is_read_only());
        let mut finding = json!(Finding::new(kind, self.known_id(), detail));
        finding["remedy"] = json!(cause.remedy);
        finding
    }

    /// Whether `finding` is about this node, and of a kind that the other nodes observe.
    fn is_observed_in(&self, finding: &Value) -> bool {
        finding["node"] == self.id && OBSERVED_KINDS.iter().any(|kind| finding["kind"] == *kind)
    }

    /// Replaces the findings about this node with those of its own diagnosis, which is newer than
    /// the copy that the other nodes have. What they have observed themselves stays.
    fn merge_own_findings(&self, findings: &mut Vec<Value>) {
        let is_own =
            |finding: &Value| finding["node"] == self.id && finding["kind"] != "settings_differ";
        findings.retain(|finding| !is_own(finding) || self.is_observed_in(finding));

        for own in all_findings(&self.diagnosis).filter(|finding| is_own(finding)) {
            let is_same =
                |known: &Value| self.is_observed_in(known) && known["kind"] == own["kind"];
            if !findings.iter().any(is_same) {
                findings.push(own.clone());
            }
        }
    }

    /// A member that is known only from the others may be out of this machine's reach, and well.
    fn is_silent_member(&self) -> bool {
        !self.up && self.member != Some(false) && self.note.is_none()
    }
}

fn all_findings(diagnosis: &Value) -> impl Iterator<Item = &Value> {
    diagnosis["findings"].as_array().into_iter().flatten()
}

pub(in crate::cli) fn describe_finding(finding: &Value) -> String {
    let [severity, kind, detail] =
        ["severity", "kind", "detail"].map(|name| finding[name].as_str().unwrap_or_default());
    let node = finding["node"].as_u64().map(|id| format!(", node {id}"));
    format!("{severity} ({kind}{}): {detail}", node.unwrap_or_default())
}
