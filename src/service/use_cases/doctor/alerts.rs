//! Alerts: a problem that lasts is emailed to the administrators once, and so is its end.
//!
//! A lost majority must be reported too, so alerts do not go through the log. Each problem has a
//! counter that rises by one with each email, and is odd while the problem is known. Nodes pass
//! their counters to each other in their reports, and keep the highest. A self-repair is emailed at
//! once and has no end, so its counter rises by two.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use mesto_booking::model::{Language, Role};
use mesto_booking::query;
use mesto_booking::values::text;
use tokio::time::Instant;

use super::{COPY_IN_USE, Finding, REPAIRED, Severity};
use crate::shared::i18n::Texts;
use crate::shared::{ClusterView, Failure, NodeReport};
use crate::use_cases::{Email, Service, StatedOrigin};

/// Problems that several nodes report for one cause. Each makes one alert, whichever nodes have it.
const SHARED_KINDS: [&str; 12] = [
    COPY_IN_USE,
    "held",
    "cloned",
    "no_majority",
    "writes_stalled",
    "diverged",
    "other_cluster",
    "time_ahead",
    "backup",
    "settings_differ",
    "mail_outage",
    "unfinished_rotation",
];
/// Problems that a node may know only from the archive.
const ARCHIVE_KINDS: [&str; 1] = ["backup"];
/// How many users are read at a time.
const PAGE_USERS: usize = 500;

/// One node's record of problems and alerts.
pub struct Alerts {
    /// By key: `KIND`, or `KIND NODE`.
    counters: BTreeMap<String, u32>,
    /// When each present problem was first and last seen.
    seen: BTreeMap<String, (Instant, Instant)>,
    /// Since when each emailed problem is known to be absent.
    absent: BTreeMap<String, Instant>,
    /// The voters whose last report did not show that their backup works.
    unproven_backups: BTreeSet<u64>,
}

/// The content of one email.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct DueAlert {
    pub began: Vec<Finding>,
    /// The keys of the problems that are over.
    pub ended: Vec<String>,
    /// The counters after this email.
    counters: BTreeMap<String, u32>,
}

/// Returns the key under which a finding is counted: `KIND`, or `KIND NODE`.
fn key(finding: &Finding) -> String {
    match finding.node {
        Some(node) if !SHARED_KINDS.contains(&&*finding.kind) => format!("{} {node}", finding.kind),
        _ => finding.kind.clone(),
    }
}

/// Splits a key into its kind and its node.
fn split_key(key: &str) -> (&str, Option<u64>) {
    let (kind, node) = key.split_once(' ').unwrap_or((key, ""));
    (kind, node.parse().ok())
}

/// Returns how long a problem must be absent before it counts as over.
pub fn settle_time(delay: Duration) -> Duration {
    (delay / 10).clamp(Duration::from_secs(2), Duration::from_secs(60))
}

impl Alerts {
    pub fn new(counters: BTreeMap<String, u32>) -> Self {
        Self {
            counters,
            seen: BTreeMap::new(),
            absent: BTreeMap::new(),
            unproven_backups: BTreeSet::new(),
        }
    }

    pub fn counters(&self) -> &BTreeMap<String, u32> {
        &self.counters
    }

    /// Takes note of the emails that another node knows of.
    pub fn merge(&mut self, counters: &BTreeMap<String, u32>) {
        for (key, theirs) in counters {
            let ours = self.counters.entry(key.clone()).or_default();
            *ours = (*ours).max(*theirs);
        }
    }

    /// Takes note of whose backup works. A node that restarts forgets its problems with the
    /// archive, and needs some time to find them again.
    pub fn note_backups(&mut self, view: &ClusterView, reports: &BTreeMap<u64, NodeReport>) {
        for (id, report) in reports {
            let has_alarm = report.problems.iter().any(|(kind, _)| kind == "backup");
            if has_alarm || report.is_backup_unproven {
                self.unproven_backups.insert(*id);
            } else {
                self.unproven_backups.remove(id);
            }
        }

        self.unproven_backups
            .retain(|id| view.nodes.iter().any(|node| node.id == *id && node.voter));
    }

    pub fn note_sent(&mut self, due: &DueAlert) {
        self.merge(&due.counters);
    }

    /// Records the current findings, and returns the alerts that are due. A problem is due after
    /// `delay`; a node that is not the first to send waits `turn` longer, and hears in that time
    /// whether another has.
    pub fn observe(
        &mut self,
        findings: &[Finding],
        view: &ClusterView,
        delay: Duration,
        turn: Duration,
    ) -> Option<DueAlert> {
        let now = Instant::now();
        let settle = settle_time(delay);
        let counter = |key: &str| self.counters.get(key).copied().unwrap_or(0);
        let is_repair = |finding: &Finding| finding.kind == REPAIRED;
        let problems = || {
            let is_unsent_repair =
                |finding: &Finding| is_repair(finding) && counter(&key(finding)) == 0;
            findings.iter().filter(move |finding| {
                finding.severity == Severity::Problem || is_unsent_repair(finding)
            })
        };

        // A problem that returns within the settle time keeps its age.
        let present: BTreeSet<String> = problems().map(key).collect();
        self.seen.retain(|_, (_, last)| now - *last <= settle);
        for key in &present {
            self.seen.entry(key.clone()).or_insert((now, now)).1 = now;
        }

        let is_open = |key: &str| counter(key) % 2 == 1;
        // Silence from a node says nothing about its problems, and a node without a majority knows
        // too little.
        let is_down = |id| view.nodes.iter().any(|node| node.id == id && !node.up);
        let is_cut_off =
            view.problems.iter().any(|problem| matches!(problem.kind, "no_majority" | "network"));
        let is_over = |key: &String| {
            let is_unproven =
                ARCHIVE_KINDS.contains(&key.as_str()) && !self.unproven_backups.is_empty();
            let is_hidden = is_cut_off || is_unproven || split_key(key).1.is_some_and(is_down);
            is_open(key) && !present.contains(key) && !is_hidden
        };
        self.absent.retain(|key, _| is_over(key));
        for key in self.counters.keys().filter(|key| is_over(key)) {
            self.absent.entry(key.clone()).or_insert(now);
        }

        let age = |finding: &Finding| now - self.seen[&key(finding)].0;
        let new = || problems().filter(|finding| !is_open(&key(finding)));
        let delay_of = |finding: &Finding| {
            if is_repair(finding) { Duration::ZERO } else { delay }
        };

        // Problems that began or ended at about the same time go into one email.
        let mut due = DueAlert::default();
        if new().any(|finding| age(finding) >= delay_of(finding) + turn) {
            let lasting = new().filter(|finding| age(finding) >= delay_of(finding) / 2);
            due.began = lasting.cloned().collect();
        }
        if self.absent.values().any(|at| now - *at >= settle + turn) {
            let over = self.absent.iter().filter(|(_, at)| now - **at >= settle / 2);
            due.ended = over.map(|(key, _)| key.clone()).collect();
        }

        let emailed = due.began.iter().map(key).chain(due.ended.iter().cloned());
        let step = |key: &str| 1 + u32::from(split_key(key).0 == REPAIRED);
        let counters = emailed.map(|key| (key.clone(), counter(&key).saturating_add(step(&key))));
        due.counters = counters.collect();
        if due.counters.is_empty() { None } else { Some(due) }
    }
}

impl Service {
    /// Returns the email about `due` for each active administrator in this node's own state.
    pub fn alert_emails(
        &self,
        due: &DueAlert,
        origin: &StatedOrigin,
    ) -> Result<Vec<Email>, Failure> {
        let mut emails = Vec::new();
        let mut after = None;
        loop {
            let page = self.read_local(|view| {
                let page = query::users(view.store, after, PAGE_USERS);
                let users = page.items.into_iter();
                let admins = users.filter(|user| user.role == Role::Admin && user.is_active());
                let default = query::settings(view.store).language;
                let admins = admins.filter_map(|user| {
                    let language = query::preferences(view.store, user.id).language;
                    Some((user.email?, language.unwrap_or(default)))
                });
                (admins.collect::<Vec<_>>(), page.next)
            });

            let (admins, next) = page?.value;
            emails
                .extend(admins.iter().map(|(to, language)| self.alert(due, to, *language, origin)));
            if next.is_none() {
                return Ok(emails);
            }
            after = next;
        }
    }

    fn alert(
        &self,
        due: &DueAlert,
        to: &text::Email,
        language: Language,
        origin: &StatedOrigin,
    ) -> Email {
        let texts = Texts::of(language);
        let name = |kind: &str, node: Option<u64>| match node {
            Some(node) => format!("{kind} (node {node})"),
            None => kind.to_owned(),
        };

        let mut paragraphs = Vec::new();
        let stops_booking =
            |finding: &Finding| matches!(&*finding.kind, "no_majority" | "writes_stalled");
        if due.began.iter().any(stops_booking) {
            paragraphs.push(texts.get("alert-stopped"));
        }

        let (repairs, problems): (Vec<_>, Vec<_>) =
            due.began.iter().partition(|finding| finding.kind == REPAIRED);
        for (id, findings) in [("alert-began", problems), ("alert-repaired", repairs)] {
            if !findings.is_empty() {
                paragraphs.push(texts.get(id));
            }
            for finding in findings {
                let name = name(&finding.kind, finding.node);
                paragraphs.push(format!("{name}: {}\n{}", finding.detail, finding.remedy));
            }
        }

        if !due.ended.is_empty() {
            paragraphs.push(texts.get("alert-ended"));
            let ended = due.ended.iter().map(|key| split_key(key));
            paragraphs.extend(ended.map(|(kind, node)| name(kind, node)));
        }

        let link = format!("{}/admin/cluster", origin.public_url.trim_end_matches('/'));
        paragraphs.push(texts.format("alert-link", [("link", link.into())]));

        let (subject_id, kinds): (_, BTreeSet<&str>) = if due.began.is_empty() {
            let ended = due.ended.iter().map(|key| split_key(key).0);
            ("alert-ended-subject", ended.collect())
        } else {
            let began = due.began.iter().map(|finding| &*finding.kind);
            ("alert-began-subject", began.collect())
        };
        let subject =
            texts.format(subject_id, [("kinds", Vec::from_iter(kinds).join(", ").into())]);

        let text = paragraphs.join("\n\n");
        let message_id = self.new_message_id(origin);
        let at = mesto_booking::Instant::from_ms(self.now_ms());
        Email::notice(to.as_str(), texts.tag, &subject, &text, &message_id, at)
            .with_legal_links(&self.local_legal_links())
    }
}
