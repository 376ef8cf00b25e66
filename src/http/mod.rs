//! Where requests enter and are answered.
//!
//! The route table below is all there is, but for second paths of probes: each line names a handler, whose method and path stand
//! above it together with its documentation, so that the OpenAPI document and the routes cannot disagree. A handler takes parsed values out of
//! the request, calls the service, and shows what came of it; it decides nothing. What goes wrong anywhere becomes a
//! [`problem::Problem`], and the [`shell`] around all of it bounds, identifies, times and logs each request.
//!
//! ```text
//!   shell ── extract ── handler ── service ── replica
//!     ▲                    │
//!     └── problem ◀────────┴──▶ answer (wire)
//! ```
//!
//! No cross-origin requests are allowed: there is no CORS header, and the pages are served from the same origin. They have
//! a route table of their own ([`Pages`]) under the same shell; what fails is a page to who asked for HTML.

pub mod admin;
pub mod answer;
mod asker;
mod backup;
mod blocks;
mod bookings;
mod calendars;
mod check_ins;
pub mod cluster;
mod docs;
pub mod extract;
mod groups;
mod health;
mod identity;
mod letters;
mod me;
pub mod metrics;
mod objects;
mod openapi;
mod outbox;
pub(crate) mod packed;
pub mod problem;
mod refusal;
mod request_log;
mod series;
mod serve;
mod settings;
pub mod shell;
mod spaces;
pub(crate) mod tags;
mod users;
mod waiting;
mod webhooks;
pub mod wire;

use std::sync::{Arc, LazyLock};

use axum::{
    Router,
    body::Body,
    http::{Response, request::Parts},
};
use prometheus_client::registry::Registry;
use tokio::sync::{Semaphore, watch};
use utoipa_axum::{router::OpenApiRouter, routes};

pub use self::{
    asker::host_of,
    extract::IDEMPOTENCY_KEY,
    serve::serve,
    shell::{MESTO_INDEX, MESTO_MIN_INDEX, X_REQUEST_ID},
};
use self::{metrics::Metrics, problem::Problem, request_log::RequestLog, shell::Admission};
use crate::{limits, network::Network, replica::Control, service::Service};

/// The calls that are sent with `POST`, because they have a body, and only read.
const READS_BY_POST: [&str; 2] = ["/api/v1/bookings/check", "/api/v1/bookings/suggest"];

/// What an operator decides about the way to clients.
#[derive(Debug, Clone, Default)]
pub struct Settings {
    /// Whose `X-Forwarded-For` is believed: the proxies in front of the nodes.
    pub trusted_proxies: Vec<Network>,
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

/// What handlers share.
pub struct App {
    service: Arc<Service>,
    control: Option<Arc<dyn Control>>,
    applied: watch::Receiver<u64>,
    admission: Admission,
    backups: Arc<Semaphore>,
    metrics: Metrics,
    request_log: RequestLog,
    settings: Settings,
    pages: Box<dyn Pages>,
}

impl App {
    /// The service layer.
    pub(crate) fn service(&self) -> &Arc<Service> {
        &self.service
    }
}

/// The whole of it: what is served to clients. `registry` holds the node's own metrics.
pub fn router(
    service: Arc<Service>,
    control: Option<Arc<dyn Control>>,
    registry: Registry,
    settings: Settings,
    pages: impl Pages,
) -> Router {
    let app = Arc::new(App {
        applied: service.replica().applied(),
        admission: Admission::new(
            service.limits().requests_in_flight,
            service.limits().event_streams,
        ),
        backups: Arc::new(Semaphore::new(limits::BACKUPS_MAX)),
        metrics: Metrics::new(registry),
        request_log: RequestLog::default(),
        service,
        control,
        settings,
        pages: Box::new(pages),
    });
    let routes = ROUTES_AND_DOCUMENT.0.clone();
    routes
        .merge(docs::browser())
        .merge(health::under_the_api())
        .merge(app.pages.routes(&app))
        .layer(axum::middleware::from_fn_with_state(
            Arc::clone(&app),
            shell::surround,
        ))
        .with_state(app)
}

/// The OpenAPI document, as JSON.
#[must_use]
pub fn openapi_document() -> &'static str {
    &ROUTES_AND_DOCUMENT.1
}

/// Both follow from the program alone, and take some milliseconds to make: once for all nodes of a process.
static ROUTES_AND_DOCUMENT: LazyLock<(Router<Arc<App>>, String)> =
    LazyLock::new(routes_and_document);

/// The route table.
fn routes_and_document() -> (Router<Arc<App>>, String) {
    let (routes, document) = OpenApiRouter::with_openapi(openapi::frame())
        // Registering, signing in and out.
        .routes(routes!(users::register))
        .routes(routes!(users::sign_in, users::sign_out_everywhere))
        .routes(routes!(users::refresh))
        .routes(routes!(users::sign_out))
        .routes(routes!(letters::request_password_reset))
        .routes(routes!(letters::reset_password))
        .routes(routes!(letters::verify_email))
        // Oneself.
        .routes(routes!(me::show, me::change, me::erase))
        .routes(routes!(me::change_password))
        .routes(routes!(me::export))
        .routes(routes!(calendars::open, calendars::close))
        .routes(routes!(calendars::mine))
        .routes(routes!(outbox::preferences, outbox::set_preferences))
        .routes(routes!(letters::request_email_verification))
        .routes(routes!(identity::sessions))
        .routes(routes!(identity::close_session))
        .routes(routes!(identity::create_token, identity::tokens))
        .routes(routes!(identity::revoke_token))
        .routes(routes!(
            identity::set_up_totp,
            identity::totp,
            identity::remove_totp
        ))
        .routes(routes!(identity::confirm_totp))
        // Spaces, what is free in them, what changes in them.
        .routes(routes!(spaces::list))
        .routes(routes!(spaces::show))
        .routes(routes!(spaces::availability))
        .routes(routes!(spaces::events))
        // Bookings.
        .routes(routes!(bookings::create, bookings::list))
        .routes(routes!(bookings::check))
        .routes(routes!(bookings::show, bookings::change))
        .routes(routes!(bookings::cancel))
        .routes(routes!(check_ins::check_in))
        .routes(routes!(check_ins::check_in_at_desk))
        // Waiting lists.
        .routes(routes!(waiting::join, waiting::list))
        .routes(routes!(waiting::show, waiting::leave))
        .routes(routes!(waiting::confirm))
        // Several of them together.
        .routes(routes!(groups::suggest))
        .routes(routes!(groups::create))
        .routes(routes!(groups::show))
        .routes(routes!(groups::cancel))
        .routes(routes!(series::create))
        .routes(routes!(series::show))
        .routes(routes!(series::cancel))
        // Administrators.
        .routes(routes!(admin::spaces::list, admin::create_space))
        .routes(routes!(admin::put_space, admin::spaces::change))
        .routes(routes!(admin::spaces::export))
        .routes(routes!(admin::analytics::show))
        .routes(routes!(admin::spaces::create_hall))
        .routes(routes!(admin::spaces::show_hall, admin::spaces::put_hall))
        .routes(routes!(
            admin::spaces::show_desk,
            admin::spaces::switch_desk
        ))
        .routes(routes!(blocks::create, blocks::list))
        .routes(routes!(blocks::remove))
        .routes(routes!(admin::users::list))
        .routes(routes!(admin::users::show, admin::users::change))
        .routes(routes!(calendars::of_desk))
        .routes(routes!(check_ins::code))
        .routes(routes!(check_ins::qr))
        .routes(routes!(outbox::show))
        .routes(routes!(outbox::retry))
        .routes(routes!(outbox::drop))
        .routes(routes!(webhooks::create, webhooks::list))
        .routes(routes!(webhooks::show, webhooks::change, webhooks::remove))
        .routes(routes!(webhooks::rotate))
        .routes(routes!(webhooks::ping))
        .routes(routes!(webhooks::replay))
        .routes(routes!(webhooks::replay_message))
        .routes(routes!(admin::set_role))
        .routes(routes!(admin::bookings::list))
        .routes(routes!(admin::bookings::cancel))
        .routes(routes!(identity::remove_totp_of))
        .routes(routes!(settings::show, settings::change))
        .routes(routes!(settings::create_invite, settings::invites))
        .routes(routes!(settings::remove_invite))
        .routes(routes!(admin::import))
        .routes(routes!(admin::audit::list))
        .routes(routes!(admin::audit::prove))
        // Operators.
        .routes(routes!(cluster::show))
        .routes(routes!(cluster::init))
        .routes(routes!(cluster::transfer_leader))
        .routes(routes!(cluster::snapshot))
        .routes(routes!(backup::take))
        .routes(routes!(cluster::add_node))
        .routes(routes!(cluster::remove_node, cluster::update_node))
        .routes(routes!(cluster::upgrade))
        // Health.
        .routes(routes!(health::livez))
        .routes(routes!(health::readyz))
        .routes(routes!(health::metrics))
        // What explains all this.
        .routes(routes!(docs::openapi))
        .routes(routes!(docs::problems))
        .split_for_parts();
    (routes, openapi::complete(document))
}
