//! The JSON API over HTTP, and the middleware that it shares with the pages.
//!
//! `routes.rs` has the route table. A handler extracts parsed values from the request, calls the
//! service, and converts the result; it decides nothing. Every failure becomes a
//! [`problem::Problem`]. The [`middleware`] limits, identifies, times and logs each request.
//!
//! ```text
//!   middleware ── extract ── handler ── service ── replica
//!       ▲                       │
//!       └──── problem ◀─────────┴──▶ response (wire)
//! ```
//!
//! The pages are served from the same origin, and have their own route table ([`Pages`]) behind the
//! same middleware. A client that asked for HTML gets errors as pages.

pub mod accounts;
mod auth;
pub mod bookings;
pub mod branding;
pub mod cluster;
mod docs;
pub mod exports;
pub mod extract;
pub mod handler;
pub mod imports;
pub mod mail;
pub mod meetings;
pub mod memberships;
pub mod middleware;
mod openapi;
mod operation;
pub mod problem;
mod refusal;
pub mod reports;
pub mod response;
mod routes;
pub mod server;
pub mod spaces;
pub mod statements;
mod strict_json;
pub mod webhooks;
pub mod wire;

use std::sync::Arc;

use axum::{
    Router,
    body::Body,
    http::{Response, request::Parts},
};
use prometheus_client::registry::Registry;
use tokio::sync::{Semaphore, watch};

pub use self::{
    cluster::metrics::MetricsToken,
    extract::{IDEMPOTENCY_KEY, host_of},
    middleware::{MESTO_INDEX, MESTO_MIN_INDEX, X_REQUEST_ID},
    routes::{declared_schemas, openapi_document},
    server::serve,
};
use mesto_service::Service;
use mesto_service::shared::{Control, IpNetwork, limits};

use self::{
    middleware::{admission::RequestLimiter, metrics::Metrics, request_log::RequestLog},
    problem::Problem,
};

/// The calls that are sent with `POST`, because they have a body, and only read.
const READS_BY_POST: [&str; 2] = ["/api/v1/bookings/check", "/api/v1/bookings/suggest"];

/// The operator's settings for the HTTP server.
#[derive(Debug, Clone, Default)]
pub struct ServerSettings {
    /// The proxies whose `X-Forwarded-For` is trusted.
    pub trusted_proxies: Vec<IpNetwork>,
    pub metrics_token: MetricsToken,
}

/// HTML pages that are served beside the API, behind the same middleware.
pub trait Pages: Send + Sync + 'static {
    /// The route table of the pages, with the fallback for unknown paths.
    fn routes(&self, app: &Arc<App>) -> Router<Arc<App>>;

    /// The renderer of this request's errors, or `None` if the client should get JSON.
    fn error_page(&self, request: &Parts) -> Option<Box<dyn ErrorPage>>;
}

/// Renders an error of one request as HTML.
pub trait ErrorPage: Send + Sync {
    /// `response` is what the handler returned, with the extensions that it set.
    fn render(
        &self,
        problem: &Problem,
        response: &Response<Body>,
        request_id: &str,
        is_read: bool,
    ) -> Response<Body>;
}

/// The state that handlers share.
pub struct App {
    service: Arc<Service>,
    /// The cluster's operations, for the operator's calls.
    control: Option<Arc<dyn Control>>,
    /// The last log index that this node has applied.
    applied: watch::Receiver<u64>,
    admission: RequestLimiter,
    /// Limits the backups that are handed out at once.
    backups: Arc<Semaphore>,
    metrics: Metrics,
    request_log: RequestLog,
    settings: ServerSettings,
    pages: Box<dyn Pages>,
}

impl App {
    pub fn service(&self) -> &Arc<Service> {
        &self.service
    }
}

/// Builds the router that serves clients. `registry` holds the node's own metrics.
pub fn router(
    service: Arc<Service>,
    control: Option<Arc<dyn Control>>,
    registry: Registry,
    settings: ServerSettings,
    pages: impl Pages,
) -> Router {
    let app = Arc::new(App {
        applied: service.replica().applied(),
        admission: RequestLimiter::new(
            service.limits().requests_in_flight,
            service.limits().event_streams,
        ),
        backups: Arc::new(Semaphore::new(limits::MAX_BACKUPS)),
        metrics: Metrics::new(registry),
        request_log: RequestLog::default(),
        service,
        control,
        settings,
        pages: Box::new(pages),
    });

    // A layer wraps only the routes that are added before it, so the middleware comes last.
    routes::api()
        .merge(docs::swagger_ui())
        .merge(cluster::health::prefixed_probes())
        .merge(app.pages.routes(&app))
        .layer(axum::middleware::from_fn_with_state(Arc::clone(&app), middleware::handle))
        .with_state(app)
}
