//! The traits that an application implements: its deterministic state machine and its clock.

use std::ops::RangeInclusive;

use mesto_storage::{StateView, Transaction};

/// The index, the time and the format with which a command is decided. They are the same on every
/// node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stamp {
    /// The log index of the command.
    pub index: u64,
    /// Replicated time in milliseconds since the epoch: what leaders stamped, never running
    /// backwards.
    pub now_ms: u64,
    /// The active format: the highest that any entry up to this one carries.
    pub format: u32,
}

/// A replicated application.
///
/// `apply` must be a pure function of the state behind `transaction`, of `stamp` and of `command`:
/// no clock, no randomness, no configuration, no iteration in an order that differs between runs.
/// Two replicas that applied the same log then have the same bytes, and the state's digest proves
/// it. It reports a refusal in its reply; a panic stops the node, which is better than letting
/// replicas drift apart. Where the transaction has failed, it may unwind with that error, which
/// stops the node without a panic.
pub trait App: Send + Sync + 'static {
    /// The formats that this build can run. A format numbers everything that `apply` reads, writes
    /// and decides by: under one [`Stamp::format`], all builds that run it must come to the same
    /// bytes.
    fn formats(&self) -> RangeInclusive<u32>;

    /// Decides one command and returns the encoded reply.
    fn apply(&self, transaction: &mut Transaction, stamp: Stamp, command: &[u8]) -> Vec<u8>;

    /// Whether the state has anything that a person would miss. A lone node without it gives way
    /// to a cluster that expects a member at its address.
    fn has_data(&self, state: &StateView<'_>) -> bool {
        let _ = state;
        true
    }

    /// Adjusts a restored state whose time is set back to `now_ms`, by its active `format`.
    fn reset_time(&self, transaction: &mut Transaction, now_ms: u64, format: u32) {
        let _ = (transaction, now_ms, format);
    }

    /// Inspects or adjusts a restored state, once, before the new cluster starts. `stamp` has the
    /// state's time and format, and the first of many indexes that no cluster gives to an entry.
    fn finish_restore(&self, transaction: &mut Transaction, stamp: Stamp) {
        let _ = (transaction, stamp);
    }
}

/// A node's wall clock, in milliseconds since the epoch. It is injected, so that a simulation can
/// skew it.
pub trait Clock: Send + Sync + 'static {
    fn now_ms(&self) -> u64;
}
