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

#[derive(Debug)]
pub struct Metrics {
    registry: Registry,
    requests: Family<Request, Counter>,
    durations: Durations,
    in_flight: Gauge,
    waiting: Gauge,
    applied: Gauge,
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
    #[must_use]
    pub fn new(mut registry: Registry) -> Self {
        let requests = Family::default();
        let durations = Durations::new_with_constructor(|| Histogram::new(BUCKETS_S));
        let in_flight = Gauge::default();
        let waiting = Gauge::default();
        let applied = Gauge::default();
        let totals = Family::default();
        registry.register("mesto_http_requests", "Requests by route and status", requests.clone());
        registry.register(
            "mesto_http_request_duration_seconds",
            "Response time by route",
            durations.clone(),
        );
        registry.register("mesto_http_requests_in_flight", "Requests in flight", in_flight.clone());
        registry.register(
            "mesto_passwords_waiting",
            "Requests that wait for a password to be hashed",
            waiting.clone(),
        );
        registry.register(
            "mesto_applied_index",
            "The last log index that this node has applied",
            applied.clone(),
        );
        registry.register("mesto_state", "Stored records by kind", totals.clone());
        Self {
            mail: MailMetrics::register(&mut registry),
            registry,
            requests,
            durations,
            in_flight,
            waiting,
            applied,
            totals,
        }
    }

    /// Counts a response.
    pub fn observe(&self, method: &Method, route: &Arc<str>, status: u16, elapsed: Duration) {
        // A method that nobody has heard of must not make a series of its own.
        let known = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"];
        let method = known.into_iter().find(|known| method == known);
        let method = method.unwrap_or("other");
        let route = Arc::clone(route);
        self.durations
            .get_or_create(&Route { method, route: Arc::clone(&route) })
            .observe(elapsed.as_secs_f64());
        self.requests.get_or_create(&Request { method, route, status }).inc();
    }

    /// Everything in the text format of OpenMetrics.
    pub(crate) fn encode(&self, app: &App) -> String {
        let gauge = |number: usize| i64::try_from(number).unwrap_or(i64::MAX);
        self.in_flight.set(gauge(app.admission.in_flight()));
        self.waiting.set(gauge(app.service.passwords().waiting()));
        self.applied.set(i64::try_from(*app.applied.borrow()).unwrap_or(i64::MAX));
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
                gauge.set(i64::try_from(count).unwrap_or(i64::MAX));
            }
        }
        if let Ok(status) = app.service.read_local(|view| app.service.mail_status(view)) {
            self.mail.set(&status.value);
        }
        let mut text = String::new();
        // Writing into a text does not fail.
        let _ = encode(&mut text, &self.registry);
        text
    }
}
