//! Tests of the findings, and of the timing of alerts.

use std::time::Duration;

use super::{alerts::Alerts, *};
use crate::shared::{FORMATS, NodeProblem, NodeView, VERSION};

const DELAY: Duration = Duration::from_secs(600);

/// Three voters, as node 1 sees them.
fn view(down: &[u64]) -> ClusterView {
    let node = |id| NodeView {
        id,
        http: format!("host:{id}"),
        peer: String::new(),
        state: "follower".to_owned(),
        voter: true,
        read_only: false,
        up: !down.contains(&id),
        applied: None,
        digest: None,
        lag: None,
        version: None,
        formats: None,
        problem: None,
        fault: None,
        stall_ms: 0,
    };
    let cut_off = (down.len() > 1).then(|| NodeProblem {
        kind: "no_majority",
        blocking: false,
        message: String::new(),
    });
    ClusterView {
        former_cluster: None,
        cluster: Some("c".to_owned()),
        node: 1,
        state: "follower".to_owned(),
        leader: None,
        term: 1,
        last_log: 0,
        commit: 0,
        applied: 0,
        snapshot: None,
        purged: None,
        digest: String::new(),
        staleness_ms: None,
        format: FORMATS[1],
        version: VERSION,
        formats: FORMATS,
        problems: cut_off.into_iter().collect(),
        nodes: (1..=3).map(node).collect(),
    }
}

fn report(deviations: &[(&str, &str)]) -> NodeReport {
    let pair = |(key, digest): &(&str, &str)| ((*key).to_owned(), (*digest).to_owned());
    NodeReport {
        deviations: deviations.iter().map(pair).collect(),
        mail: MailRoute::Smtp,
        backup: Some(BackupReport::default()),
        ..NodeReport::default()
    }
}

fn found(view: &ClusterView, reports: Vec<NodeReport>) -> Vec<(String, String)> {
    let findings = diagnose(view, &(1..).zip(reports).collect()).findings;
    findings.into_iter().map(|it| (it.kind, it.detail)).collect()
}

#[test]
fn a_sound_cluster_has_no_finding_and_a_lost_member_uses_up_its_tolerance() {
    assert_eq!(found(&view(&[]), vec![report(&[]); 3]), []);
    let kinds = found(&view(&[3]), vec![report(&[]); 2]).into_iter().map(|it| it.0);
    assert_eq!(Vec::from_iter(kinds), ["member_down", "no_fault_tolerance"]);
}

#[test]
fn a_lost_read_only_member_is_no_failure_of_a_voter() {
    let mut view = view(&[]);
    let lost =
        NodeView { id: 4, voter: false, read_only: true, up: false, ..view.nodes[0].clone() };
    view.nodes.push(lost);

    let diagnosis = diagnose(&view, &(1..).zip(vec![report(&[]); 3]).collect());
    let [finding] = &diagnosis.findings[..] else { panic!("{diagnosis:?}") };
    assert_eq!((&*finding.kind, diagnosis.failures_tolerated), ("read_only_down", 1));
    assert!(finding.detail.contains("read-only node 4"), "{}", finding.detail);
    assert!(!finding.remedy.contains("failure"), "{}", finding.remedy);
}

#[test]
fn the_node_that_differs_is_named_with_its_keys() {
    let usual = report(&[("backup.recipient", "a"), ("backup.to", "t")]);
    let mut other = report(&[("backup.recipient", "b"), ("backup.to", "t")]);
    let detail = "node 2 differs from nodes 1 and 3 in backup.recipient";
    assert_eq!(
        found(&view(&[]), vec![usual.clone(), other.clone(), usual.clone()]),
        [("settings_differ".to_owned(), detail.to_owned())]
    );
    other.config_version += 1;
    assert_eq!(found(&view(&[]), vec![usual.clone(), other, usual]), []);
}

/// Observes for the given number of seconds, sends the due alerts, and returns the emails as
/// `(began, ended)`.
async fn watch(
    alerts: &mut Alerts,
    (findings, down): (&[Finding], &[u64]),
    seconds: u64,
) -> Vec<(usize, usize)> {
    let mut emails = Vec::new();
    for _ in 0..seconds {
        if let Some(due) = alerts.observe(findings, &view(down), DELAY, Duration::ZERO) {
            alerts.note_sent(&due);
            emails.push((due.began.len(), due.ended.len()));
        }
        tokio::time::advance(Duration::from_secs(1)).await;
    }
    emails
}

#[tokio::test(start_paused = true)]
async fn problem_and_its_end_are_each_alerted_once_after_the_delay() {
    let mut alerts = Alerts::new(BTreeMap::new());
    let findings = [Finding::new("backup", Some(1), ""), Finding::new("no_backup", None, "")];
    let sick = (&findings[..], &[][..]);
    let well = (&findings[1..], &[][..]);
    assert_eq!(watch(&mut alerts, sick, 590).await, []);
    assert_eq!(watch(&mut alerts, well, 100).await, []);
    assert_eq!(watch(&mut alerts, sick, 590).await, []);
    // A short pause neither restarts the delay nor ends the problem.
    assert_eq!(watch(&mut alerts, well, 30).await, []);
    assert_eq!(watch(&mut alerts, sick, 1).await, [(1, 0)]);
    assert_eq!(watch(&mut alerts, well, 30).await, []);
    assert_eq!(watch(&mut alerts, sick, 2_000).await, []);

    let mut other_node = Alerts::new(BTreeMap::new());
    other_node.merge(alerts.counters());
    assert_eq!(watch(&mut other_node, sick, 2_000).await, []);
    assert_eq!(watch(&mut other_node, well, 2_000).await, [(0, 1)]);
    alerts.merge(other_node.counters());
    assert_eq!(watch(&mut alerts, well, 2_000).await, []);
    assert_eq!(watch(&mut alerts, sick, 2_000).await, [(1, 0)]);
}

#[tokio::test(start_paused = true)]
async fn a_problem_does_not_end_because_its_node_is_out_of_sight() {
    let mut alerts = Alerts::new(BTreeMap::new());
    let low = [Finding::new("disk_low", Some(3), "")];
    assert_eq!(watch(&mut alerts, (&low, &[]), 700).await, [(1, 0)]);
    assert_eq!(watch(&mut alerts, (&[], &[3]), 300).await, []);
    assert_eq!(watch(&mut alerts, (&[], &[2, 3]), 300).await, []);
    assert_eq!(watch(&mut alerts, (&[], &[]), 300).await, [(0, 1)]);
}

#[tokio::test(start_paused = true)]
async fn a_self_repair_is_advice_that_is_emailed_at_once_and_once() {
    let mut repaired = report(&[]);
    repaired.repaired = Some("damaged".to_owned());
    let findings = diagnose(&view(&[]), &BTreeMap::from([(1, repaired)])).findings;
    assert!(findings.iter().all(|it| it.severity == Severity::Advice));
    let mut alerts = Alerts::new(BTreeMap::new());
    assert_eq!(watch(&mut alerts, (&findings, &[]), 1).await, [(1, 0)]);
    assert_eq!(watch(&mut alerts, (&findings, &[]), 700).await, []);
    assert_eq!(watch(&mut alerts, (&[], &[]), 700).await, []);
}

#[test]
fn a_single_node_is_not_sent_to_other_members() {
    let mut alone = view(&[1]);
    alone.nodes.truncate(1);
    let mut report = report(&[]);
    let kinds = ["no_majority", "writes_stalled", "data_key"];
    report.problems = kinds.map(|kind| (kind.to_owned(), String::new())).into();
    let findings = diagnose(&alone, &BTreeMap::from([(1, report)])).findings;
    assert_eq!(findings.len(), 4);
    for Finding { remedy, .. } in findings {
        let others = ["rejoin", "followers", "other nodes", "members"];
        assert!(!others.iter().any(|it| remedy.contains(it)), "{remedy}");
    }
}
