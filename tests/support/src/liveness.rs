//! The table of the liveness test, which the simulator and the chaos test both go through.
//!
//! In each cell one node of three gets a fault that never heals, and clients reach only the other
//! two. The rows in which machines stall have [checks of their own](stalling).

pub mod stalling;

use std::fmt;

use anyhow::{Result, ensure};
use clap::ValueEnum;
use serde_json::{Value, json};

use crate::stalls::{OCCASIONAL, Pattern, THROTTLED};

pub const NODES: [u64; 3] = [1, 2, 3];
/// A message above this size does not fit into one Ethernet packet.
pub const LARGE_BYTES: usize = 1_400;
/// The delay of a slow message or a slow sync.
pub const DELAY_MS: u64 = 450;
/// How long the cluster may take to have a healthy leader and a true diagnosis.
pub const SETTLE_MS: u64 = 10_000;

/// "In" and "out" are seen from the faulty node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum LastingFault {
    CallsInLost,
    CallsInSlow,
    CallsOutLost,
    CallsOutSlow,
    AnswersInLost,
    AnswersOutLost,
    AnswersOutSlow,
    LargeInLost,
    LargeOutLost,
    LargeOutSlow,
    DiskSlow,
    DiskHung,
    DiskFull,
    DiskReadOnly,
    DiskGone,
    ClockWrong,
    /// Open connections go on, and new ones to the node lead nowhere
    NameWrong,
    /// Another machine has the node's address, and refuses every connection
    AddressWrong,
    NoDescriptors,
    Paused,
    Restarting,
    /// It stops for 0.3 s of every 0.45 s
    Throttled,
    /// Every node stops for 0.3 s of every 0.45 s
    AllThrottled,
    /// Every node stops for 0.4 s of every 4 s
    AllStalling,
}

/// A message between the faulty node and another.
#[derive(Clone, Copy, Debug)]
pub struct Message {
    pub is_inbound: bool,
    pub is_answer: bool,
    pub is_large: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    Normal,
    Slow,
    Lost,
}

impl LastingFault {
    pub fn delivery(self, message: Message) -> Delivery {
        let Message { is_inbound, is_answer, is_large } = message;
        let is_affected = match self {
            Self::CallsInLost | Self::CallsInSlow => is_inbound && !is_answer,
            Self::CallsOutLost | Self::CallsOutSlow => !is_inbound && !is_answer,
            Self::AnswersInLost => is_inbound && is_answer,
            Self::AnswersOutLost | Self::AnswersOutSlow => !is_inbound && is_answer,
            Self::LargeInLost => is_inbound && is_large,
            Self::LargeOutLost | Self::LargeOutSlow => !is_inbound && is_large,
            _ => false,
        };

        if !is_affected {
            Delivery::Normal
        } else if self.is_slowness() {
            Delivery::Slow
        } else {
            Delivery::Lost
        }
    }

    pub fn stalls(self) -> Option<Pattern> {
        match self {
            Self::Throttled | Self::AllThrottled => Some(THROTTLED),
            Self::AllStalling => Some(OCCASIONAL),
            _ => None,
        }
    }

    fn hits_all(self) -> bool {
        matches!(self, Self::AllThrottled | Self::AllStalling)
    }

    fn is_slowness(self) -> bool {
        matches!(
            self,
            Self::CallsInSlow
                | Self::CallsOutSlow
                | Self::AnswersOutSlow
                | Self::LargeOutSlow
                | Self::DiskSlow
        )
    }

    /// The kind of the finding that names the cause, and words of its detail.
    fn finding(self) -> (&'static str, &'static str) {
        match self {
            Self::CallsInLost | Self::AnswersOutLost => ("network", "calls to it get no answer"),
            Self::CallsOutLost | Self::AnswersInLost => ("network", "calls from it get no answer"),
            Self::CallsInSlow | Self::AnswersOutSlow => ("network", "calls to it are slow"),
            Self::CallsOutSlow => ("network", "calls from it are slow"),
            Self::LargeInLost | Self::LargeOutLost | Self::LargeOutSlow => {
                ("network", "large messages")
            }
            Self::NameWrong | Self::AddressWrong => ("network", "calls to it"),
            Self::DiskSlow => ("disk_slow", "takes"),
            Self::DiskHung => ("disk_slow", "hangs"),
            Self::DiskFull => ("member_down", "space"),
            Self::DiskReadOnly => ("member_down", "read-only"),
            Self::DiskGone => ("member_down", "directory"),
            Self::ClockWrong => ("clock_skew", "ahead"),
            Self::NoDescriptors => ("open_files", "file descriptors"),
            Self::Paused => ("member_down", "paused"),
            Self::Restarting => ("restarting", "restarted"),
            Self::Throttled | Self::AllThrottled | Self::AllStalling => ("stalling", "processor"),
        }
    }

    /// Checks that the doctor names this fault of node `faulty`, and blames no other node.
    pub fn check_diagnosis(self, faulty: u64, diagnosis: &Value) -> Result<()> {
        let findings = diagnosis["findings"].as_array().into_iter().flatten();
        let problems: Vec<&Value> =
            findings.filter(|finding| finding["severity"] == "problem").collect();
        let shown = json!(problems);

        let (kind, words) = self.finding();
        let names_cause = |finding: &&Value| {
            let detail = finding["detail"].as_str().unwrap_or_default();
            finding["kind"] == kind && detail.to_lowercase().contains(words)
        };
        ensure!(
            problems.iter().any(names_cause),
            "the doctor lacks {kind} with {words:?}: {shown}"
        );
        ensure!(
            problems.iter().all(|finding| finding["node"] == faulty),
            "the doctor blames a healthy node: {shown}"
        );
        Ok(())
    }
}

impl fmt::Display for LastingFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.to_possible_value().expect("none is hidden").get_name())
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Cell {
    pub fault: LastingFault,
    pub hits_leader: bool,
}

impl Cell {
    /// The cells of these faults, or of all if none is named.
    pub fn table(faults: &[LastingFault]) -> Vec<Self> {
        let faults = if faults.is_empty() { LastingFault::value_variants() } else { faults };
        let row = |&fault| [true, false].map(|hits_leader| Self { fault, hits_leader });

        // A leader that stalls alone soon follows, so one cell covers both roles.
        let cells = faults.iter().flat_map(row);
        cells.filter(|cell| cell.hits_leader || cell.fault.stalls().is_none()).collect()
    }

    pub fn faulty_nodes(self, leader: u64) -> Vec<u64> {
        if self.fault.hits_all() {
            NODES.to_vec()
        } else if self.hits_leader {
            vec![leader]
        } else {
            vec![leader % 3 + 1]
        }
    }

    /// Checks the longest time that any request took, retries included.
    pub fn check_pause(self, pause_ms: u64) -> Result<()> {
        let must_measure = self.hits_leader && self.fault.is_slowness();
        let limit_ms = if must_measure { SETTLE_MS } else { 2_000 };
        ensure!(pause_ms <= limit_ms, "a request has waited {pause_ms} ms");

        let must_delay = self.hits_leader && self.fault == LastingFault::LargeOutLost;
        ensure!(!must_delay || pause_ms >= DELAY_MS, "the clients have sent no large message");
        Ok(())
    }
}

impl fmt::Display for Cell {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.fault.hits_all() {
            return f.pad(&self.fault.to_string());
        }

        let role = if self.hits_leader { "leader" } else { "follower" };
        f.pad(&format!("{}-{role}", self.fault))
    }
}

/// The document of the space `annex-NUMBER`, which is always open. The command that creates it is a
/// large message.
pub fn large_space(number: u64) -> Value {
    let day = json!([["00:00", "24:00"]]);
    let desk =
        |number| json!({"label": format!("{}{number}", "桌".repeat(22)), "x": number, "y": 1});
    let desks: Vec<Value> = (0..20).map(desk).collect();

    json!({
        "slug": format!("annex-{number}"), "name": format!("Annex {number}"), "time_zone": "UTC", "slot_minutes": 60,
        "opening_hours": {"mon": day, "tue": day, "wed": day, "thu": day, "fri": day, "sat": day, "sun": day},
        "rules": {"days_ahead": 366, "open_bookings_per_user": null},
        "halls": [{"name": "Hall", "plan": {"width": 100, "height": 100}, "desks": desks}],
    })
}

/// The request for the `number`th hour of a desk, counted from two days after `now_ms`.
pub fn booking(desk: &Value, now_ms: u64, number: u64) -> Value {
    let hour = now_ms / 3_600_000 + 48 + number;
    let start = jiff::Timestamp::from_second((hour * 3_600).cast_signed());
    json!({"desk": desk, "starts_at": start.expect("a near date").to_string()})
}

/// The times that clients have waited for their requests.
#[derive(Debug, Default)]
pub struct Waits {
    /// When each request began, and when it succeeded, if it has.
    requests: Vec<(u64, Option<u64>)>,
    /// When an attempt last failed.
    failed_at_ms: Option<u64>,
}

impl Waits {
    /// Returns the number of the request.
    pub fn begin(&mut self, now_ms: u64) -> usize {
        self.requests.push((now_ms, None));
        self.requests.len() - 1
    }

    pub fn end(&mut self, request: usize, now_ms: u64) {
        self.requests[request].1 = Some(now_ms);
    }

    pub fn note_failure(&mut self, now_ms: u64) {
        self.failed_at_ms = Some(now_ms);
    }

    /// The waits that have lasted beyond `since_ms`, shortest first.
    fn sorted_ms(&self, since_ms: u64, now_ms: u64) -> Vec<u64> {
        let mut waits = Vec::new();
        for (began_ms, ended_ms) in &self.requests {
            let ended_ms = ended_ms.unwrap_or(now_ms);
            if ended_ms >= since_ms {
                waits.push(ended_ms.saturating_sub(*began_ms));
            }
        }
        waits.sort_unstable();
        waits
    }

    pub fn longest_ms(&self, since_ms: u64, now_ms: u64) -> u64 {
        self.sorted_ms(since_ms, now_ms).pop().unwrap_or(0)
    }

    /// Checks that requests have stopped waiting for the faulty node.
    pub fn check_speed(&self, since_ms: u64, now_ms: u64) -> Result<()> {
        let waits = self.sorted_ms(since_ms, now_ms);
        let is_quick = waits.len() >= 8 && waits[waits.len() * 3 / 4] < DELAY_MS;
        ensure!(is_quick, "requests stay slow: {waits:?} ms");
        Ok(())
    }
}
