//! The Prometheus metrics endpoint, and the token that closes it.

use std::{fmt, sync::Arc};

use axum::{
    extract::State,
    http::{HeaderValue, header, request::Parts},
    response::{IntoResponse, Response},
};
use parking_lot::RwLock;

use crate::{
    App,
    auth::bearer,
    extract::is_from_this_machine,
    problem::{Code, Problem},
};

/// The bearer token that `/metrics` asks for. Without one, it is open to the node's own machine.
/// Clones share the token.
///
/// It is no API token, because those need a majority to be checked, and metrics matter most when there is none.
#[derive(Clone, Default)]
pub struct MetricsToken(Arc<RwLock<Option<blake3::Hash>>>);

impl MetricsToken {
    /// Replaces the token, and returns whether that changed it.
    pub fn set(&self, token: Option<&str>) -> bool {
        let new = token.map(digest);
        std::mem::replace(&mut *self.0.write(), new) != new
    }
}

impl fmt::Debug for MetricsToken {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("[redacted]")
    }
}

/// Hashes a token. Values of `blake3::Hash` are compared in constant time.
fn digest(token: &str) -> blake3::Hash {
    blake3::hash(token.as_bytes())
}

/// Requires the metrics token or the operator's, unless there is no metrics token and the request
/// comes from this machine.
fn authorize(app: &App, request: &Parts) -> Result<(), Problem> {
    let wanted = *app.settings.metrics_token.0.read();
    if wanted.is_none() && is_from_this_machine(request) {
        return Ok(());
    }
    match bearer(&request.headers)? {
        Some(token) if Some(digest(token)) == wanted || app.service.is_operator_token(token) => {
            Ok(())
        }
        _ => Err(Problem::new(
            Code::Unauthenticated,
            "send the metrics token or the operator's token as a bearer token",
        )),
    }
}

/// This node's metrics as a response. The caller decides who may see them.
pub fn exposition(app: &App) -> Response {
    let content_type =
        HeaderValue::from_static("application/openmetrics-text; version=1.0.0; charset=utf-8");
    ([(header::CONTENT_TYPE, content_type)], app.metrics.encode(app)).into_response()
}

/// Metrics
///
/// In the text format of OpenMetrics, for Prometheus. Send the metrics token or the operator's as a bearer token. A node without
/// a metrics token asks none of its own machine.
#[utoipa::path(
    get,
    path = "/metrics",
    tag = "health",
    operation_id = "show_metrics",
    security(()),
    responses(
        (
            status = 200,
            description = "The metrics",
            body = String,
            content_type = "application/openmetrics-text",
        ),
        (status = 401, description = "`unauthenticated`"),
    ),
)]
pub(crate) async fn show(State(app): State<Arc<App>>, request: Parts) -> Result<Response, Problem> {
    authorize(&app, &request)?;
    Ok(exposition(&app))
}
