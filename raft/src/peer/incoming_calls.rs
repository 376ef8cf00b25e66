//! The record of calls from members, which proves that this process is at its node's address.
//!
//! See [`clones`](crate::node::clones).

use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;

/// Whether the members reach this process at its node's address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reachability {
    /// None has called since it started.
    Unknown,
    Confirmed,
    /// They reach another process there, which has the same disk id.
    Clone,
}

pub(crate) struct IncomingCalls(Mutex<Record>);

struct Record {
    verdict: Reachability,
    count: u64,
    /// The last call, or the start.
    last_at: Instant,
}

impl Default for IncomingCalls {
    fn default() -> Self {
        Self(Mutex::new(Record {
            verdict: Reachability::Unknown,
            count: 0,
            last_at: Instant::now(),
        }))
    }
}

impl IncomingCalls {
    pub(crate) fn verdict(&self) -> Reachability {
        self.0.lock().verdict
    }

    pub(crate) fn count(&self) -> u64 {
        self.0.lock().count
    }

    pub(crate) fn since_last(&self) -> Duration {
        self.0.lock().last_at.elapsed()
    }

    /// Records a call from another member.
    pub(crate) fn note(&self) {
        let mut record = self.0.lock();
        record.count += 1;
        record.verdict = Reachability::Confirmed;
        record.last_at = Instant::now();
    }

    /// Sets the verdict, unless another call has come since [`IncomingCalls::count`] returned
    /// `count`.
    pub(crate) fn conclude(&self, count: u64, verdict: Reachability) {
        let mut record = self.0.lock();
        if record.count == count {
            record.verdict = verdict;
        }
    }
}
