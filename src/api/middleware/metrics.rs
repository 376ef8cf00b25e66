//! Prometheus metrics of HTTP requests, served together with the node's own.

use std::{sync::Arc, time::Duration};

use axum::http::Method;
use mesto_booking::query;
use prometheus_client::{
    encoding::{EncodeLabelSet, text::encode},
    metrics::{counter::Counter, family::Family, gauge::Gauge, histogram::Histogram},
    registry::Registry,
};

use crate::{App, mail::metrics::MailMetrics};

/// Upper bounds of the buckets of request durations, in seconds.
const BUCKETS_S: [f64; 13] =
    [0.000_5, 0.001, 0.002_5, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 10.0];

type Durations = Family<Route, Histogram, fn() -> Histogram>;

/// The metrics that a node serves.
#[derive(Debug)]
pub struct Metrics {
    registry: Registry,
    requests: Family<Request, Counter>,
    durations: Durations,
    in_flight: Gauge,
    passwords_waiting: Gauge,
    applied_index: Gauge,
    /// The number of stored records, by kind.
    totals: Family<Kind, Gauge>,
    mail: MailMetrics,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
struct Request {
    method: &'static str,
    route: Arc<str>,
    status: u16,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
struct Route {
    method: &'static str,
    route: Arc<str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
struct Kind {
    kind: String,
}

impl Metrics {
    /// Adds the HTTP metrics to `registry`.
    pub fn new(mut registry: Registry) -> Self {
        let requests = Family::default();
        registry.register("mesto_http_requests", "Requests by route and status", requests.clone());

        let durations = Durations::new_with_constructor(|| Histogram::new(BUCKETS_S));
        registry.register(
            "mesto_http_request_duration_seconds",
            "Response time by route",
            durations.clone(),
        );

        let in_flight = Gauge::default();
        registry.register("mesto_http_requests_in_flight", "Requests in flight", in_flight.clone());

        let passwords_waiting = Gauge::default();
        registry.register(
            "mesto_passwords_waiting",
            "Requests that wait for a password to be hashed",
            passwords_waiting.clone(),
        );

        let applied_index = Gauge::default();
        registry.register(
            "mesto_applied_index",
            "The last log index that this node has applied",
            applied_index.clone(),
        );

        let totals = Family::default();
        registry.register("mesto_state", "Stored records by kind", totals.clone());

        let mail = MailMetrics::register(&mut registry);
        Self {
            registry,
            requests,
            durations,
            in_flight,
            passwords_waiting,
            applied_index,
            totals,
            mail,
        }
    }

    /// Counts a response.
    pub fn observe(&self, method: &Method, route: &Arc<str>, status: u16, elapsed: Duration) {
        // Clients can make up methods, and each label value would become a time series.
        let known = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"];
        let method = known.into_iter().find(|name| method == name).unwrap_or("other");

        let route = Arc::clone(route);
        self.durations
            .get_or_create(&Route { method, route: Arc::clone(&route) })
            .observe(elapsed.as_secs_f64());
        self.requests.get_or_create(&Request { method, route, status }).inc();
    }

    /// Returns all metrics in the OpenMetrics text format.
    pub(crate) fn encode(&self, app: &App) -> String {
        self.update_gauges(app);

        // Writing to a `String` cannot fail.
        let mut text = String::new();
        let _ = encode(&mut text, &self.registry);
        text
    }

    /// Sets the gauges to their current values. If the state cannot be read, the gauges that come
    /// from it keep their last values.
    fn update_gauges(&self, app: &App) {
        self.in_flight.set(saturating_i64(app.admission.in_flight()));
        self.passwords_waiting.set(saturating_i64(app.service.passwords().waiting()));
        self.applied_index.set(saturating_i64(*app.applied.borrow()));

        if let Ok(result) = app.service.read_local(|view| query::totals(view.store)) {
            let totals = result.value;
            for (kind, count) in [
                ("users", totals.users),
                ("sessions", totals.sessions),
                ("spaces", totals.spaces),
                ("halls", totals.halls),
                ("desks", totals.desks),
                ("bookings", totals.bookings),
                ("bookings_cancelled", totals.bookings_cancelled),
            ] {
                let gauge = self.totals.get_or_create(&Kind { kind: kind.to_owned() });
                gauge.set(saturating_i64(count));
            }
        }

        if let Ok(status) = app.service.read_local(|view| app.service.mail_status(view)) {
            self.mail.set(&status.value);
        }
    }
}

fn saturating_i64(number: impl TryInto<i64>) -> i64 {
    number.try_into().unwrap_or(i64::MAX)
}
