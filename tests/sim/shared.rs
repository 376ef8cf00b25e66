//! The state that all parts of a run share: the time, the trace, the counts and the first failure.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use mesto_service::shared::DataKeys;
use mesto_service::use_cases::MailQueue;
use parking_lot::Mutex;

use crate::audit::config::ConfigModel;
use crate::coverage::{Coverage, Event};
use crate::mail::MailServer;
use crate::trace::Trace;
use crate::webhooks::Receiver;

/// Emails that wait at once for those who asked for them.
const MAX_EMAILS: usize = 100_000;

pub(crate) struct Shared {
    now_us: AtomicU64,
    ticks: AtomicU64,
    pub(crate) trace: Mutex<Trace>,
    pub(crate) coverage: Mutex<Coverage>,
    pub(crate) config: Mutex<ConfigModel>,
    /// The first log index whose format keeps a check-in through a change.
    pub(crate) check_ins_stay_from: Mutex<Option<u64>>,
    failure: Mutex<Option<Failure>>,
    /// The data keys, which all nodes share in place of their key files.
    pub(crate) data_keys: Arc<DataKeys>,
    /// Where the emails of all nodes arrive.
    pub(crate) mail_queue: Arc<MailQueue>,
    /// Where the booking emails of all nodes arrive.
    pub(crate) mail_server: Arc<MailServer>,
    /// The program that all nodes tell what happens.
    pub(crate) receiver: Arc<Receiver>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Failure {
    /// Which check says so.
    pub(crate) check: &'static str,
    /// The check's description of the failure.
    pub(crate) detail: String,
}

impl std::fmt::Display for Failure {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}: {}", self.check, self.detail)
    }
}

/// Adds a line to the trace that is kept to be shown with a failure.
macro_rules! note {
    ($shared:expr, $($text:tt)*) => {
        $shared.line(true, format_args!($($text)*))
    };
}
pub(crate) use note;

impl Shared {
    pub(crate) fn new(trace: Trace) -> Self {
        Self {
            now_us: AtomicU64::new(0),
            ticks: AtomicU64::new(0),
            trace: Mutex::new(trace),
            coverage: Mutex::default(),
            config: Mutex::default(),
            check_ins_stay_from: Mutex::default(),
            failure: Mutex::default(),
            data_keys: Arc::default(),
            mail_queue: Arc::new(MailQueue::new(MAX_EMAILS)),
            mail_server: Arc::default(),
            receiver: Arc::default(),
        }
    }

    /// Simulated microseconds since the run began.
    pub(crate) fn now_us(&self) -> u64 {
        self.now_us.load(Ordering::Relaxed)
    }

    pub(crate) fn now_ms(&self) -> u64 {
        self.now_us() / 1_000
    }

    pub(crate) fn set_now_us(&self, now_us: u64) {
        self.now_us.store(now_us, Ordering::Relaxed);
    }

    /// A number that is greater than all before: the clock of histories.
    pub(crate) fn tick(&self) -> u64 {
        self.ticks.fetch_add(1, Ordering::Relaxed) + 1
    }

    pub(crate) fn line(&self, keep: bool, text: std::fmt::Arguments<'_>) {
        self.trace.lock().line(self.now_us(), keep, text);
    }

    pub(crate) fn count(&self, event: Event) {
        self.coverage.lock().count(event);
    }

    /// A check says no. The first one counts.
    pub(crate) fn fail(&self, check: &'static str, detail: impl Into<String>) {
        let mut failure = self.failure.lock();
        if failure.is_none() {
            let found = Failure { check, detail: detail.into() };
            note!(self, "FAILED {found}");
            *failure = Some(found);
        }
    }

    pub(crate) fn failure(&self) -> Option<Failure> {
        self.failure.lock().clone()
    }
}
