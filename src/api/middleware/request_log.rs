//! The log line of each request.
//!
//! A request has one line: at WARN if the response is 5xx, else at INFO. Probes come every second
//! and are logged at DEBUG, except for one failing probe a minute.

use std::time::{Duration, Instant};

use axum::http::{Method, StatusCode};
use parking_lot::Mutex;

use crate::cluster::health::is_probe;

/// Operators name this target in `log.level`, so it does not follow the module.
const TARGET: &str = "mesto::http::shell";
/// The least time between two warnings about failing probes.
const PROBE_WARNING_INTERVAL: Duration = Duration::from_secs(60);

/// The fields of one request's log line.
pub(crate) struct Line<'a> {
    pub(crate) method: &'a Method,
    pub(crate) route: &'a str,
    pub(crate) status: StatusCode,
    pub(crate) elapsed: Duration,
    pub(crate) request_id: &'a str,
    /// The authenticated user, device or operator, or empty.
    pub(crate) user: &'a str,
    /// The problem's code, or empty.
    pub(crate) code: &'a str,
}

/// Writes the log lines of requests.
#[derive(Default)]
pub(crate) struct RequestLog {
    last_probe_warning: Mutex<Option<Instant>>,
}

impl RequestLog {
    pub(crate) fn write(&self, line: &Line<'_>) {
        let Line { method, route, request_id, user, code, .. } = *line;
        let status = line.status.as_u16();
        let duration_us = u64::try_from(line.elapsed.as_micros()).unwrap_or(u64::MAX);

        match (is_probe(route), line.status.is_server_error()) {
            (true, true) if self.is_probe_warning_due(Instant::now()) => {
                tracing::warn!(
                    target: TARGET,
                    %method, route, status, duration_us, request_id, code,
                    "probe"
                );
            }
            (true, _) => {
                tracing::debug!(
                    target: TARGET,
                    %method, route, status, duration_us, request_id, code,
                    "probe"
                );
            }
            (false, true) => {
                tracing::warn!(
                    target: TARGET,
                    %method, route, status, duration_us, request_id, user, code,
                    "request"
                );
            }
            (false, false) => {
                tracing::info!(
                    target: TARGET,
                    %method, route, status, duration_us, request_id, user, code,
                    "request"
                );
            }
        }
    }

    /// Whether a failing probe is logged as a warning now. If so, the next interval begins.
    fn is_probe_warning_due(&self, now: Instant) -> bool {
        let mut last = self.last_probe_warning.lock();
        let is_due = last.is_none_or(|last| now - last >= PROBE_WARNING_INTERVAL);
        if is_due {
            *last = Some(now);
        }
        is_due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failing_probe_warns_once_a_minute() {
        let log = RequestLog::default();
        let start = Instant::now();
        let is_due = |second: &u64| log.is_probe_warning_due(start + Duration::from_secs(*second));
        assert_eq!((0..150).filter(is_due).collect::<Vec<_>>(), [0, 60, 120]);
    }
}
