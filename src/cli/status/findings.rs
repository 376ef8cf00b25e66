//! Combines the nodes' diagnoses into one.
//!
//! A node that is wiped, cut off or of another cluster sees little of the members, so its diagnosis counts only for itself.

use mesto_service::doctor::{Finding, OBSERVED_KINDS};
use serde_json::{Value, json};

use super::{NodeStatus, Status};

impl Status {
    /// Returns `None` if nodes respond, but none has a diagnosis.
    pub(in crate::cli) fn diagnosis(&self) -> Option<Value> {
        let told = self.nodes.iter().filter(|node| !node.diagnosis.is_null());
        let best = told.max_by_key(|node| {
            let is_ours = node.view["cluster"].as_str() == self.cluster.as_deref();
            (is_ours, node.ready, Some(node.id) == self.leader)
        });
        let mut diagnosis = match best {
            // A node without a cluster knows nothing of the members or the backup.
            Some(best) if best.view["cluster"].is_null() => {
                json!({"findings": best.diagnosis["findings"], "failures_tolerated": null, "backup": null})
            }
            Some(best) => best.diagnosis.clone(),
            None if self.nodes.iter().any(|node| node.up && node.waiting.is_none()) => {
                return None;
            }
            None => json!({"failures_tolerated": null, "backup": null}),
        };
        let mut findings: Vec<Value> = all_findings(&diagnosis).cloned().collect();
        for node in &self.nodes {
            let is_observed = |finding: &Value| {
                finding["node"] == node.id
                    && OBSERVED_KINDS.iter().any(|kind| finding["kind"] == *kind)
            };

            if !node.diagnosis.is_null() {
                // A node's own report is newer than the copy that the other nodes have.
                let is_own = |finding: &Value| {
                    finding["node"] == node.id && finding["kind"] != "settings_differ"
                };
                findings.retain(|finding| !is_own(finding) || is_observed(finding));

                for own in all_findings(&node.diagnosis).filter(|finding| is_own(finding)) {
                    let is_same =
                        |known: &Value| is_observed(known) && known["kind"] == own["kind"];
                    if !findings.iter().any(is_same) {
                        findings.push(own.clone());
                    }
                }
            }

            if let Some(waiting) = &node.waiting {
                // To the other members it is only down.
                findings.retain(|finding| !is_observed(finding));
                findings.push(json!(waiting));
            } else if node.is_silent_member() && !findings.iter().any(is_observed) {
                let cause = node.troubles.first().map_or("", String::as_str);
                let mut detail =
                    format!("node {} does not answer at {}: {cause}", node.id, node.http);
                if node.member == Some(true) && !diagnosis["failures_tolerated"].is_null() {
                    detail += ". The other members have just heard from it, so if it runs, check the firewall and the name of that address";
                }
                let finding = Finding::new("member_down", node.known_id(), detail);
                findings.push(match self.nodes.len() {
                    1 => json!(finding.for_single_node()),
                    _ => json!(finding),
                });
            }
        }
        findings.sort_by_key(|it| (it["severity"] != "problem", it["node"].as_u64()));
        diagnosis["findings"] = findings.into();
        Some(diagnosis)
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
        let findings = self.findings().into_iter();
        findings.filter(move |it| !is_shown(it)).map(|it| describe_finding(&it))
    }
}

impl NodeStatus {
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
