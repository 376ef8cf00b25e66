//! Publishes a node's report to the other members, and emails alerts to the administrators.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use mesto_raft::Node;
use mesto_service::shared::ticks::tick;
use mesto_service::shared::{ClusterView, MailRoute, NodeReport};
use mesto_service::use_cases::doctor::COPY_IN_USE;
use mesto_service::use_cases::doctor::alerts::settle_time;
use mesto_service::use_cases::{Alerts, FolderKind, Transport as _};
use mesto_service::{Admin, Service};
use tokio::time::Instant;

use super::supervisor::CHECK_INTERVAL;
use super::{mail::Mail, notes::NotesFile, settings::LiveSettings};
use crate::archive::{BackupMetrics, show_second};

/// How long an alert may take to be sent.
const SEND_TIMEOUT: Duration = Duration::from_secs(20);
/// The least time that a node leaves to the sender before it: to send, and to tell the others.
const MIN_TURN: Duration = SEND_TIMEOUT.saturating_add(Duration::from_secs(10));
/// How long a silent node keeps its place among the senders: time enough to poll it again.
const SILENCE_GRACE: Duration = Duration::from_secs(4);

/// Keeps this node's report up to date for the other members, and saves its notes.
pub(super) async fn publish_report(
    node: Node,
    service: Arc<Service>,
    notes: Arc<NotesFile>,
    backup: BackupMetrics,
) {
    loop {
        let mut report = service.own_report(&service.replica().cluster());
        let others = service.replica().member_reports().into_iter();
        let heard = others.filter_map(|(id, report)| Some((id, report.archive_note?)));
        report.archive_note = backup.exchange_notes(heard.collect());

        node.set_notes(serde_json::to_string(&report).expect("a report is plain data"));
        notes.save(&node);
        tick(CHECK_INTERVAL).await;
    }
}

/// Every node that can send watches for problems. They take turns in the order of their ids, so the
/// next one sends if the first cannot.
pub(super) async fn email_alerts(
    node: Node,
    service: Arc<Service>,
    settings: Arc<LiveSettings>,
    mail: Arc<Mail>,
    notes: Arc<NotesFile>,
) {
    let mut alerts = Alerts::new(notes.lock().alerts.clone());
    let mut retry_at = Instant::now();
    let mut senders = Senders::default();
    loop {
        notes.lock().alerts.clone_from(alerts.counters());
        tick(2 * CHECK_INTERVAL).await;

        let current = settings.current();
        let view = service.replica().cluster();
        let reports = service.node_reports();
        for report in reports.values() {
            alerts.merge(&report.alerts);
        }
        alerts.note_backups(&view, &reports);

        let mut findings = service.diagnosis(&Admin::Operator).findings;
        // Related clusters have the same node ids, and send from the same address.
        let of_relatives = |kind: &str| matches!(kind, "held" | "other_cluster");
        for finding in findings.iter_mut().filter(|finding| of_relatives(&finding.kind)) {
            finding.detail = format!("{}: {}", describe_sender(&node, &view), finding.detail);
        }

        senders.note(&reports, Instant::now());
        let position = if current.is_copy() {
            // A drill must not alarm anybody about its own machines.
            findings.retain(|finding| finding.kind == COPY_IN_USE);
            let position = senders.routes.keys().position(|id| *id == view.node);
            current.copy_alarm_server.as_ref().and(position)
        } else {
            senders.position(view.node)
        };

        let delay = Duration::from_secs(current.config.mail.alert_after_s);
        let senders_before = u32::try_from(position.unwrap_or(0)).unwrap_or(0);
        let turn = settle_time(delay).max(MIN_TURN) * senders_before;
        let due = alerts.observe(&findings, &view, delay, turn);
        let may_send = position.is_some() && !delay.is_zero() && retry_at <= Instant::now();
        if !may_send {
            continue;
        }
        let Some(due) = due else {
            continue;
        };

        let emails = service.alert_emails(&due, &current.origin).unwrap_or_default();
        let sending = emails.iter().map(|email| {
            let sending = match &current.copy_alarm_server {
                Some(server) => server.send(email),
                None => Box::pin(mail.send(email, FolderKind::Bookings)),
            };
            tokio::time::timeout(SEND_TIMEOUT, sending)
        });
        let results = join_all(sending).await;
        let sent = results.iter().filter(|result| matches!(result, Ok(Ok(())))).count();

        if sent > 0 {
            let began = due.began.len();
            let ended = due.ended.len();
            tracing::info!(began, ended, sent, "emailed an alert to the administrators");
            alerts.note_sent(&due);
        } else {
            retry_at = Instant::now() + settle_time(delay);
        }
    }
}

/// Says which machine an alert comes from, and whether its cluster is a restored one.
fn describe_sender(node: &Node, view: &ClusterView) -> String {
    let own = view.nodes.iter().find(|member| member.id == view.node);
    let address = own.map_or("an unknown address", |member| member.http.as_str());
    let origin = match node.ancestor() {
        Some(ancestor) => {
            format!("was restored at {}", show_second(ancestor.restored_at_ms / 1_000))
        }
        None => "is the original, not a restore".to_owned(),
    };
    format!("from the server at {address}, whose cluster {origin}")
}

/// The nodes that may send an alert.
#[derive(Default)]
struct Senders {
    routes: BTreeMap<u64, MailRoute>,
    /// When each node that has no report was first found without one.
    silent_since: BTreeMap<u64, Instant>,
}

impl Senders {
    /// Takes note of the present reports. A silent node keeps its place for a moment: after a stall
    /// of this node, all others seem silent until they are polled again.
    fn note(&mut self, reports: &BTreeMap<u64, NodeReport>, now: Instant) {
        for (id, report) in reports {
            self.routes.insert(*id, report.mail);
            self.silent_since.remove(id);
        }

        for id in self.routes.keys().filter(|id| !reports.contains_key(id)) {
            self.silent_since.entry(*id).or_insert(now);
        }
        for (id, _) in self.silent_since.extract_if(.., |_, since| now - *since >= SILENCE_GRACE) {
            self.routes.remove(&id);
        }
    }

    /// The position of the node `own` among the nodes with a mail server or, if there is none,
    /// among those that write files.
    fn position(&self, own: u64) -> Option<usize> {
        let has_server = self.routes.values().any(|route| *route == MailRoute::Smtp);
        let wanted = if has_server { MailRoute::Smtp } else { MailRoute::File };

        let mut senders = self.routes.iter().filter(|(_, route)| **route == wanted);
        senders.position(|(id, _)| *id == own)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reports(nodes: &[u64]) -> BTreeMap<u64, NodeReport> {
        let report = NodeReport { mail: MailRoute::Smtp, ..NodeReport::default() };
        nodes.iter().map(|id| (*id, report.clone())).collect()
    }

    #[test]
    fn a_silent_sender_keeps_its_place_for_a_moment() {
        let start = Instant::now();
        let mut senders = Senders::default();
        senders.note(&reports(&[1, 2]), start);

        let after_stall = start + Duration::from_secs(30);
        senders.note(&reports(&[2]), after_stall);
        assert_eq!(senders.position(2), Some(1));

        senders.note(&reports(&[2]), after_stall + Duration::from_secs(5));
        assert_eq!(senders.position(2), Some(0));
    }
}
