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

pub mod accounts;
pub mod admin;
mod auth;
pub mod bookings;
pub mod cluster;
mod docs;
pub mod extract;
pub mod mail;
pub mod middleware;
mod openapi;
pub mod problem;
mod refusal;
pub mod reports;
pub mod response;
pub mod server;
pub mod spaces;
mod strict_json;
pub mod webhooks;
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
    auth::host_of,
    extract::IDEMPOTENCY_KEY,
    middleware::{MESTO_INDEX, MESTO_MIN_INDEX, X_REQUEST_ID},
    server::serve,
};
use mesto_service::{Service, limits, network::Network, replica::Control};

use self::{
    middleware::{Admission, metrics::Metrics, request_log::RequestLog},
    problem::Problem,
};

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
    pub fn service(&self) -> &Arc<Service> {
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
        .merge(cluster::health::under_the_api())
        .merge(app.pages.routes(&app))
        .layer(axum::middleware::from_fn_with_state(
            Arc::clone(&app),
            middleware::handle,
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
        .routes(routes!(accounts::sign_in::register))
        .routes(routes!(
            accounts::sign_in::sign_in,
            accounts::sign_in::sign_out_everywhere
        ))
        .routes(routes!(accounts::sign_in::refresh))
        .routes(routes!(accounts::sign_in::sign_out))
        .routes(routes!(accounts::email_links::request_password_reset))
        .routes(routes!(accounts::email_links::reset_password))
        .routes(routes!(accounts::email_links::verify_email))
        // Oneself.
        .routes(routes!(
            accounts::me::show,
            accounts::me::change,
            accounts::me::erase
        ))
        .routes(routes!(accounts::me::change_password))
        .routes(routes!(accounts::me::export))
        .routes(routes!(bookings::feeds::open, bookings::feeds::close))
        .routes(routes!(bookings::feeds::mine))
        .routes(routes!(mail::preferences, mail::set_preferences))
        .routes(routes!(accounts::email_links::request_email_verification))
        .routes(routes!(accounts::credentials::sessions))
        .routes(routes!(accounts::credentials::close_session))
        .routes(routes!(
            accounts::credentials::create_token,
            accounts::credentials::tokens
        ))
        .routes(routes!(accounts::credentials::revoke_token))
        .routes(routes!(
            accounts::credentials::set_up_totp,
            accounts::credentials::totp,
            accounts::credentials::remove_totp
        ))
        .routes(routes!(accounts::credentials::confirm_totp))
        // Spaces, what is free in them, what changes in them.
        .routes(routes!(spaces::space::list))
        .routes(routes!(spaces::space::show))
        .routes(routes!(spaces::space::availability))
        .routes(routes!(spaces::space::events))
        // Bookings.
        .routes(routes!(bookings::booking::create, bookings::booking::list))
        .routes(routes!(bookings::booking::check))
        .routes(routes!(bookings::booking::show, bookings::booking::change))
        .routes(routes!(bookings::booking::cancel))
        .routes(routes!(bookings::check_ins::check_in))
        .routes(routes!(bookings::check_ins::check_in_at_desk))
        // Waiting lists.
        .routes(routes!(bookings::waitlist::join, bookings::waitlist::list))
        .routes(routes!(bookings::waitlist::show, bookings::waitlist::leave))
        .routes(routes!(bookings::waitlist::confirm))
        // Several of them together.
        .routes(routes!(bookings::groups::suggest))
        .routes(routes!(bookings::groups::create))
        .routes(routes!(bookings::groups::show))
        .routes(routes!(bookings::groups::cancel))
        .routes(routes!(bookings::series::create))
        .routes(routes!(bookings::series::show))
        .routes(routes!(bookings::series::cancel))
        // Administrators.
        .routes(routes!(spaces::admin::list, admin::create_space))
        .routes(routes!(admin::put_space, spaces::admin::change))
        .routes(routes!(spaces::admin::export))
        .routes(routes!(reports::analytics::show))
        .routes(routes!(spaces::admin::create_hall))
        .routes(routes!(spaces::admin::show_hall, spaces::admin::put_hall))
        .routes(routes!(
            spaces::admin::show_desk,
            spaces::admin::switch_desk
        ))
        .routes(routes!(spaces::blocks::create, spaces::blocks::list))
        .routes(routes!(spaces::blocks::remove))
        .routes(routes!(accounts::admin::list))
        .routes(routes!(accounts::admin::show, accounts::admin::change))
        .routes(routes!(bookings::feeds::of_desk))
        .routes(routes!(bookings::check_ins::code))
        .routes(routes!(bookings::check_ins::qr))
        .routes(routes!(mail::show))
        .routes(routes!(mail::retry))
        .routes(routes!(mail::drop))
        .routes(routes!(webhooks::create, webhooks::list))
        .routes(routes!(webhooks::show, webhooks::change, webhooks::remove))
        .routes(routes!(webhooks::rotate))
        .routes(routes!(webhooks::ping))
        .routes(routes!(webhooks::replay))
        .routes(routes!(webhooks::replay_message))
        .routes(routes!(admin::set_role))
        .routes(routes!(bookings::admin::list))
        .routes(routes!(bookings::admin::cancel))
        .routes(routes!(accounts::credentials::remove_totp_of))
        .routes(routes!(
            accounts::settings::show,
            accounts::settings::change
        ))
        .routes(routes!(
            accounts::settings::create_invite,
            accounts::settings::invites
        ))
        .routes(routes!(accounts::settings::remove_invite))
        .routes(routes!(admin::import))
        .routes(routes!(reports::audit::list))
        .routes(routes!(reports::audit::prove))
        // Operators.
        .routes(routes!(cluster::show))
        .routes(routes!(cluster::init))
        .routes(routes!(cluster::transfer_leader))
        .routes(routes!(cluster::snapshot))
        .routes(routes!(cluster::backup::take))
        .routes(routes!(cluster::add_node))
        .routes(routes!(cluster::remove_node, cluster::update_node))
        .routes(routes!(cluster::upgrade))
        // Health.
        .routes(routes!(cluster::health::livez))
        .routes(routes!(cluster::health::readyz))
        .routes(routes!(cluster::health::metrics))
        // What explains all this.
        .routes(routes!(docs::openapi))
        .routes(routes!(docs::problems))
        .split_for_parts();
    (routes, openapi::complete(document))
}
