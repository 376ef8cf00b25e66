//! Health problems of a node and its cluster: their kinds and severities.

pub(crate) mod clocks;
pub(crate) mod damping;
pub(crate) mod disk_speed;
pub(crate) mod divergence;
pub(crate) mod links;
pub(crate) mod restarts;
pub(crate) mod survey;
pub(crate) mod trusted_time;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HealthProblem {
    pub kind: ProblemKind,
    pub severity: Severity,
    /// The cause and the remedy, for an operator.
    pub message: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProblemKind {
    /// The states of this node and of another differ at one index.
    Diverged,
    /// Another cluster answers at an address of this one.
    OtherCluster,
    /// This node's clock is far from the majority's.
    ClockSkew,
    /// The cluster's time is ahead of the clocks.
    TimeAhead,
    /// This node's addresses are not those that the membership has.
    AddressChanged,
    /// The leader has entries that no majority stores.
    WritesStalled,
    /// Continuous backup fails, or is behind.
    Backup,
    /// The disk had no room for the last snapshot.
    DiskFull,
    /// A cluster calls this node by a disk that it no longer has.
    DiskReplaced,
    /// This node is not in step with a majority.
    NoMajority,
    /// Calls between this node and other voters fail or are slow, although they run.
    Network,
    /// The disk hangs, or is much slower than another voter's.
    DiskSlow,
    /// The process can open no more files or connections.
    OpenFiles,
    /// The disk is nearly full.
    DiskLow,
    /// A copy of a member's machine runs.
    Cloned,
    /// The files that this node has open are no longer in its data directory.
    DirectoryLost,
    /// No file can be written in the data directory.
    DirectoryUnwritable,
    /// The cluster cannot know whether it may sell, and writes nothing.
    Held,
}

impl ProblemKind {
    /// All kinds, each with its name in logs and metrics.
    pub const ALL: [(Self, &'static str); 18] = [
        (Self::Diverged, "diverged"),
        (Self::OtherCluster, "other_cluster"),
        (Self::ClockSkew, "clock_skew"),
        (Self::TimeAhead, "time_ahead"),
        (Self::AddressChanged, "address_changed"),
        (Self::WritesStalled, "writes_stalled"),
        (Self::Backup, "backup"),
        (Self::DiskFull, "disk_full"),
        (Self::DiskReplaced, "disk_replaced"),
        (Self::NoMajority, "no_majority"),
        (Self::Network, "network"),
        (Self::DiskSlow, "disk_slow"),
        (Self::OpenFiles, "open_files"),
        (Self::DiskLow, "disk_low"),
        (Self::Cloned, "cloned"),
        (Self::DirectoryLost, "directory_lost"),
        (Self::DirectoryUnwritable, "directory_unwritable"),
        (Self::Held, "held"),
    ];

    /// Its name in logs and metrics.
    pub const fn name(self) -> &'static str {
        Self::ALL[self as usize].1
    }
}

/// A fault that one voter observes in another, which may be unable to report it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MemberFault {
    /// It runs, and has this problem.
    Problem(HealthProblem),
    Restarting(String),
    /// The likely cause, if it does not answer.
    Down(String),
}

/// The effect of a problem on a node's service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// The node serves whenever it reaches a leader.
    Warning,
    /// The node is not ready, but its responses are correct.
    NotReady,
    /// The node's answers could be wrong, so it must refuse requests.
    Refusing,
}

/// A length of time in the largest unit of which it has at least two.
pub fn describe_ms(ms: u64) -> String {
    let units =
        [(86_400_000, "days"), (3_600_000, "hours"), (60_000, "minutes"), (1_000, "seconds")];
    let (unit_ms, name) =
        units.into_iter().find(|(unit_ms, _)| ms >= 2 * unit_ms).unwrap_or((1, "ms"));

    let rounded = ms.saturating_add(unit_ms / 2) / unit_ms;
    format!("{rounded} {name}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_kind_has_its_own_name() {
        for (kind, name) in ProblemKind::ALL {
            assert_eq!(kind.name(), name);
        }
    }

    #[test]
    fn lengths_of_time_are_rounded() {
        let described = [1_500, 59_998, 86_399_999, 31_535_999_990].map(describe_ms);
        assert_eq!(described, ["1500 ms", "60 seconds", "24 hours", "365 days"]);
    }
}
