//! The doctor: what is wrong with the cluster and what to do, from the reports of its members.

pub mod alerts;
mod kinds;
mod members;
pub(super) mod proxy;
#[cfg(test)]
mod tests;
mod webhooks;

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::query;
use serde::Serialize;

pub use kinds::KINDS;
pub use members::{OBSERVED_KINDS, down_kind, is_sound};

use crate::shared::{
    Admin, BackupReport, ClusterView, Indexed, MailRoute, NodeReport, TIME_ZONE_DATA,
};
use crate::use_cases::Service;
use crate::use_cases::mail::outage_advice;

/// The only finding that a restored copy emails.
pub const COPY_IN_USE: &str = "copy_in_use";
pub const MAIL_OUTAGE: &str = "mail_outage";
/// The findings about a process that runs no node yet. It names them in `/readyz`, because it sends
/// no report.
pub const WAITING_TO_JOIN: &str = "waiting_to_join";
pub const WAITING_TO_REPAIR: &str = "waiting_to_repair";
/// The only advice that is emailed.
const REPAIRED: &str = "repaired";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    Problem,
    Advice,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// A stable name, such as `member_down`. A member with a later build may report a kind that
    /// this one does not know.
    pub kind: String,
    pub severity: Severity,
    /// `None` if it concerns the whole cluster.
    pub node: Option<u64>,
    /// In English, as is the remedy.
    pub detail: String,
    pub remedy: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Diagnosis {
    /// Problems first.
    pub findings: Vec<Finding>,
    /// How many more voters can fail before booking stops.
    pub failures_tolerated: usize,
    /// `None` if continuous backup is off.
    pub backup: Option<BackupReport>,
}

impl Finding {
    pub fn new(kind: &str, node: Option<u64>, detail: impl Into<String>) -> Self {
        let known = KINDS.iter().find(|(name, ..)| *name == kind);
        let other = ("", Severity::Problem, "See the node's log.");
        let (_, severity, remedy) = *known.unwrap_or(&other);

        Self { kind: kind.to_owned(), severity, node, detail: detail.into(), remedy }
    }

    /// The same finding, with the remedy for a cluster of one node.
    #[must_use]
    pub fn for_single_node(self) -> Self {
        let mut remedies = kinds::SINGLE_NODE_REMEDIES.iter();
        let own = remedies.find(|(kind, _)| *kind == self.kind);
        let remedy = own.map_or(self.remedy, |(_, remedy)| remedy);
        Self { remedy, ..self }
    }
}

impl Service {
    /// The cluster's health as this node sees it now. It needs no majority.
    pub fn diagnosis(&self, _: &Admin) -> Diagnosis {
        let mut diagnosis = diagnose(&self.replica.cluster(), &self.node_reports());
        let stopped = self.read_local(|view| webhooks::stopped(view.store));
        diagnosis.findings.extend(stopped.into_iter().flat_map(|findings| findings.value));
        diagnosis.findings.extend(self.failed_work());
        if self.has_clear_keys() {
            let detail = "the cluster has no data key, so its signing keys and two-factor secrets are not encrypted, on disk or in backups";
            diagnosis.findings.push(Finding::new("no_data_key", None, detail));
        }

        diagnosis.findings.sort_by_key(|finding| finding.severity);
        diagnosis
    }

    /// Whether the state holds keys that no data key wraps.
    pub fn has_clear_keys(&self) -> bool {
        let is_clear = self.read_local(|view| {
            query::data_key(view.store).is_none() && query::newest_signing_key(view.store).is_some()
        });
        is_clear.is_ok_and(|is_clear| is_clear.value)
    }

    /// The reports of this node and of the members that are up.
    pub fn node_reports(&self) -> BTreeMap<u64, NodeReport> {
        let mut reports = self.replica.member_reports();
        let view = self.replica.cluster();
        reports.insert(view.node, self.own_report(&view));
        reports
    }

    /// Returns this node's report, with the problems of its settings, its replica and its mail.
    pub fn own_report(&self, view: &ClusterView) -> NodeReport {
        let configurator = self.configurator.get();
        let mut report = configurator.map_or_default(|configurator| configurator.report());
        let problems = view.problems.iter();
        let problems = problems.map(|problem| (problem.kind.to_owned(), problem.message.clone()));
        report.problems.extend(problems);
        report.set_aside = self.failed_items.report(self.now_ms());
        report.untrusted_proxy = self.untrusted_proxy();
        TIME_ZONE_DATA.clone_into(&mut report.time_zone_data);

        let outage = self.read_local(|state| {
            let status = self.mail_status(state);
            // Every node knows of the leader's outage, and the leader alone reports it.
            let leads = view.leader == Some(view.node);
            let outbox_outage = if leads { status.outage } else { None };
            let outage = outbox_outage.or(status.queue.outage)?;

            let waiting = usize::from(status.outbox.waiting) + status.queue.waiting;
            let cause = outage.reason.cause.name();
            let advice = outage_advice(outage.reason).map(|advice| format!(": {advice}"));
            Some(format!(
                "emails cannot be sent (cause: {cause}, waiting: {waiting}){}",
                advice.unwrap_or_default()
            ))
        });

        if let Ok(Indexed { value: Some(outage), .. }) = outage
            && report.problems.iter().all(|(kind, _)| kind != MAIL_OUTAGE)
        {
            report.problems.push((MAIL_OUTAGE.to_owned(), outage));
        }
        report
    }
}

fn diagnose(view: &ClusterView, reports: &BTreeMap<u64, NodeReport>) -> Diagnosis {
    let mut findings = Vec::new();
    for (node, report) in reports {
        let problems = report.problems.iter();
        findings.extend(problems.map(|(kind, message)| Finding::new(kind, Some(*node), message)));
        if let Some(detail) = &report.repaired {
            findings.push(Finding::new(REPAIRED, Some(*node), detail));
        }
        if let Some(detail) = &report.unpruned_folders {
            findings.push(Finding::new("backup_not_pruned", None, detail));
        }
        findings.extend(report.untrusted_proxy.map(|address| proxy::finding(*node, address)));
    }

    let voters = || view.nodes.iter().filter(|node| node.voter);
    let sound = voters().filter(|node| is_sound(node));
    let spare_voters = sound.count().checked_sub(voters().count() / 2 + 1);

    // Followers learn of new files late, so the best figures are the true ones.
    let backups = voters().filter_map(|node| reports.get(&node.id)?.backup);
    let backup = backups.reduce(|one, other| BackupReport {
        age_s: one.age_s.min(other.age_s),
        base_time_ms: one.base_time_ms.max(other.base_time_ms),
    });

    if view.cluster.is_none() {
        let detail = match &view.former_cluster {
            Some(id) => format!(
                "this node was a member of the cluster {id}, but its data directory is empty"
            ),
            None => "this node belongs to no cluster".to_owned(),
        };
        // A newcomer that no leader has reached says so itself, and has lost nothing.
        if view.problems.iter().all(|problem| problem.kind != "network") {
            findings.push(Finding::new("not_initialized", Some(view.node), detail));
        }
    } else {
        findings.extend(
            view.nodes.iter().filter_map(|node| members::finding(node, reports.get(&node.id))),
        );
        findings.extend(view.nodes.iter().filter_map(members::stalling));
        findings.extend(differences(view, reports));
        findings.extend(advice(reports, spare_voters == Some(0), backup.is_some()));
    }

    if view.nodes.len() == 1 {
        findings = findings.into_iter().map(Finding::for_single_node).collect();
    }

    findings.sort_by_key(|finding| finding.severity);
    Diagnosis { findings, failures_tolerated: spare_voters.unwrap_or(0), backup }
}

/// The nodes whose settings are not those of most nodes, table by table.
fn differences(view: &ClusterView, reports: &BTreeMap<u64, NodeReport>) -> Vec<Finding> {
    // A deviation is relative to a version, and a change reaches the nodes one after the other.
    let newest = reports.values().map(|report| report.config_version).max();
    let is_voter = |id: u64| view.nodes.iter().any(|node| node.id == id && node.voter);
    let has_backup = reports.values().any(|report| report.backup.is_some());

    let mut findings = Vec::new();
    for table in ["mail.", "backup.", "webhooks."] {
        let mut groups = BTreeMap::<BTreeSet<(&String, &String)>, Vec<u64>>::new();
        for (id, report) in reports {
            let uses_table = table != "backup." || (has_backup && is_voter(*id));
            if uses_table && Some(report.config_version) == newest {
                let values = report.deviations.iter();
                let values = values.filter(|(key, _)| key.starts_with(table));
                groups.entry(values.collect()).or_default().push(*id);
            }
        }

        // Among groups of equal size, the first counts as usual: `max_by_key` returns the last.
        let largest = groups.iter().rev().max_by_key(|(_, nodes)| nodes.len());
        let Some((usual, usual_nodes)) = largest else {
            continue;
        };

        let most = name_nodes(usual_nodes);
        for (values, nodes) in groups.iter().filter(|(values, _)| *values != usual) {
            let keys = values.symmetric_difference(usual).map(|(key, _)| key.as_str());
            let keys = Vec::from_iter(keys.collect::<BTreeSet<_>>()).join(", ");
            findings.extend(nodes.iter().map(|id| {
                let detail = format!("node {id} differs from {most} in {keys}");
                Finding::new("settings_differ", Some(*id), detail)
            }));
        }
    }
    findings
}

/// Returns the findings about missing safeguards: mail, backup and a spare voter.
fn advice(
    reports: &BTreeMap<u64, NodeReport>,
    needs_every_voter: bool,
    has_backup: bool,
) -> Vec<Finding> {
    let paused = reports.values().find_map(|report| report.paused.as_ref());
    let paused = paused.map(|(kind, detail)| Finding::new(kind, None, detail));

    // Advice to turn these on would lead a drill to the real members and the real archive.
    let has_route = |route| reports.values().any(|report| report.mail == route);
    let has_mail = has_route(MailRoute::Smtp) || paused.is_some();
    let has_backup = has_backup || paused.is_some();

    let mut findings = Vec::new();
    if !has_mail {
        let detail = if has_route(MailRoute::File) {
            "emails are written to files on the nodes, so nobody gets them"
        } else {
            "no emails are sent, so nobody can reset a password"
        };
        findings.push(Finding::new("mail_not_sent", None, detail));
    }
    if !has_backup {
        let detail = "continuous backup is off. Each node keeps only a daily backup on its own disk, which lacks the day's bookings and is lost with the machine. A rollback of the data is not noticed either";
        findings.push(Finding::new("no_backup", None, detail));
    }
    if needs_every_voter {
        let detail = "the cluster cannot lose another voter without stopping";
        findings.push(Finding::new("no_fault_tolerance", None, detail));
    }

    let exposed = reports.iter().filter(|(_, report)| report.has_backup_on_data_disk);
    let exposed: Vec<u64> = exposed.map(|(id, _)| *id).collect();
    if !exposed.is_empty() {
        let detail = format!(
            "the backup archive is on the same disk as the data of {}, and would be lost with it",
            name_nodes(&exposed)
        );
        findings.push(Finding::new("backup_on_data_disk", None, detail));
    }

    findings.extend(paused);
    findings
}

/// "node 1", or "nodes 1, 2 and 3".
pub fn name_nodes(ids: &[u64]) -> String {
    let names: Vec<String> = ids.iter().map(u64::to_string).collect();
    match names.split_last() {
        Some((last, others @ [_, ..])) => format!("nodes {} and {last}", others.join(", ")),
        _ => format!("node {}", names.concat()),
    }
}
