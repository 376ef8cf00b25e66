//! Feature gates: everything that consensus does only from some format on.
//!
//! The state machine has gates of the same shape. The two packages do not depend on each other, so
//! each has its own type.

/// The format from which a feature or a decision is in effect.
#[derive(Clone, Copy, Debug)]
pub struct Gate(u32);

impl Gate {
    /// Whether a cluster, a log entry or a disk in `format` has reached this gate.
    pub const fn is_enabled(self, format: u32) -> bool {
        format >= self.0
    }

    /// The first format in which the gate is enabled.
    pub const fn format(self) -> u32 {
        self.0
    }
}

/// Whether a log may hold a change of the admissions.
pub const HAS_ADMISSIONS: Gate = Gate(7);

/// Whether peers speak only TLS.
pub const REQUIRES_TLS: Gate = Gate(7);

/// Whether the state's tables are compressed.
pub(crate) const COMPRESSES_TABLES: Gate = Gate(7);

/// Whether every build knows the message `LeaderCheck`.
pub(crate) const HAS_LEADER_CHECKS: Gate = Gate(7);

/// Whether a backup's header may name the cluster's predecessors. Older builds refuse bytes after
/// the provenance.
pub(crate) const BACKUPS_NAME_PREDECESSORS: Gate = Gate(8);

/// Whether a node takes part in consensus only after a member has reached it at its recorded
/// address.
pub const REQUIRES_CALLBACK: Gate = Gate(9);

/// Whether voters probe each other, and refuse a faulty leader.
pub(crate) const HAS_PROBES: Gate = Gate(10);

/// Whether a follower works on several appends at once. An older one syncs each before it reads the
/// next.
pub(crate) const PIPELINES_APPENDS: Gate = Gate(10);

/// Whether the cluster records the replacements by `auto_join`, and limits them to a minority in a
/// day.
pub(crate) const LIMITS_REPLACEMENTS: Gate = Gate(10);

/// Whether the state keeps the id of one disk for good, by which restored clusters recognise each
/// other.
pub(crate) const KEEPS_FIRST_DISK: Gate = Gate(10);

/// Whether a status poll leaves out a report that has not changed, and tells the member's staleness.
pub(crate) const HAS_SHORT_POLLS: Gate = Gate(11);
