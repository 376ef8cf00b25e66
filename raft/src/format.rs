//! The formats from which consensus behaves in a new way. The state machine names its own.

/// The format from which a log may hold a change of the admissions.
pub const ADMISSIONS_FORMAT: u32 = 7;

/// The format from which peers speak only TLS.
pub const TLS_FORMAT: u32 = 7;

/// The first format in which the state's tables are compressed.
pub(crate) const COMPRESSION_FORMAT: u32 = 7;

/// The first format whose builds know the message `LeaderCheck`.
pub(crate) const FAILOVER_FORMAT: u32 = 7;

/// The format from which a backup's header may name the cluster's predecessors. Older builds refuse bytes after the provenance.
pub(crate) const PREDECESSORS_FORMAT: u32 = 8;

/// The format from which a node takes part in consensus only after a member has reached it at its recorded address.
pub const CALLBACK_FORMAT: u32 = 9;

/// The format from which voters probe each other, and refuse a faulty leader.
pub(crate) const PROBE_FORMAT: u32 = 10;

/// The format from which a follower works on several appends at once. An older one syncs each before it reads the next.
pub(crate) const PIPELINE_FORMAT: u32 = 10;

/// The format from which the cluster records the replacements by `auto_join`, and limits them to a minority in a day.
pub(crate) const REPLACEMENT_LIMIT_FORMAT: u32 = 10;

/// The format from which the state keeps the id of one disk for good, by which restored clusters recognise each other.
pub(crate) const FIRST_DISK_FORMAT: u32 = 10;
