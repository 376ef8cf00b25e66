//! Health checks: the liveness and readiness probes.

use std::{sync::Arc, time::Duration};

use axum::{
    Router,
    extract::State,
    http::Uri,
    response::{IntoResponse, Response},
    routing::get,
};
use mesto_service::shared::{ClusterView, ProposeError, ReadError};
use serde::Serialize;
use tokio::sync::watch;
use utoipa::ToSchema;

use crate::{
    App,
    problem::{Code, Problem},
};

/// How long a probe waits for the cluster.
const PROBE_TIMEOUT: Duration = Duration::from_millis(1_000);

/// A process that is alive.
#[derive(Debug, Serialize, ToSchema)]
struct LivenessBody {
    /// Always `live`.
    status: &'static str,
}

/// A node that is ready.
#[derive(Debug, Serialize, ToSchema)]
struct ReadinessBody {
    /// The cluster's id. A restore has another than the cluster that it comes from.
    #[serde(skip_serializing_if = "Option::is_none")]
    cluster: Option<String>,
    /// The log index of the read that went through.
    index: u64,
    /// The kinds of problems that the node has nevertheless.
    problems: Vec<&'static str>,
    /// Always `ready`.
    status: &'static str,
}

/// The probes again under `/api/v1`, for clients that know only that prefix. The OpenAPI document
/// lists each probe once.
pub(crate) fn prefixed_probes() -> Router<Arc<App>> {
    Router::new()
        .route("/api/v1/livez", get(livez))
        .route("/api/v1/readyz", get(readyz))
        .route("/api/v1/metrics", get(super::metrics::show))
}

/// The routes of a process that runs no node yet: it is alive, and refuses everything else with
/// `cause`.
pub fn waiting_router(kind: &'static str, cause: watch::Receiver<String>) -> Router {
    let refuse = move || {
        let problem = Problem::new(Code::Unavailable, without_addresses(&cause.borrow()));
        std::future::ready(problem.with("problems", vec![kind]).render("none"))
    };
    Router::new().route("/livez", get(livez)).route("/api/v1/livez", get(livez)).fallback(refuse)
}

/// Whether this is the path of a probe, which is let through however busy the node is.
pub(crate) fn is_probe(path: &str) -> bool {
    let path = path.trim_prefix("/api/v1");
    matches!(path, "/livez" | "/readyz" | "/metrics")
}

/// Liveness
///
/// The process is up and its event loop turns.
#[utoipa::path(
    get,
    path = "/livez",
    tag = "health",
    operation_id = "check_alive",
    security(()),
    responses((status = 200, description = "The process is alive", body = LivenessBody)),
)]
pub(crate) async fn livez() -> Response {
    axum::Json(LivenessBody { status: "live" }).into_response()
}

/// Readiness
///
/// This node can serve a booking: it knows of nothing that prevents it, and a linearizable read goes through now. Otherwise the
/// status is 503, with the cause in `detail`, or with the code `held`. Either way `problems` names the kinds of problems that the node has.
#[utoipa::path(
    get,
    path = "/readyz",
    tag = "health",
    operation_id = "check_ready",
    security(()),
    responses((status = 200, description = "The node is ready", body = ReadinessBody), (status = 503, description = "`held`")),
)]
pub(crate) async fn readyz(State(app): State<Arc<App>>) -> Result<Response, Problem> {
    let replica = app.service.replica();
    let read = match replica.refuses_clients() {
        Some(_) => Err(ReadError::Unavailable),
        None => replica.read_barrier(PROBE_TIMEOUT).await,
    };

    let ClusterView { cluster, problems, .. } = replica.cluster();
    let kinds: Vec<&str> = problems.iter().map(|problem| problem.kind).collect();

    // Anybody may ask. Problems that never make a node unready name paths and other hosts, so only
    // `GET /cluster` describes them.
    let messages: Vec<&str> = problems
        .iter()
        .filter(|problem| !matches!(problem.kind, "backup" | "certificate"))
        .map(|problem| &*problem.message)
        .collect();
    let causes = without_addresses(&messages.join(". Also, "));

    let problem = match read {
        // The cause may name the archive, so only an operator gets it. The list of problems learns
        // of a hold a moment later than writes do.
        _ if replica.is_held() || kinds.contains(&"held") => ProposeError::Held.into(),
        // A blocking problem makes the node unready even if the read went through.
        _ if problems.iter().any(|problem| problem.blocking) => {
            Problem::new(Code::Unavailable, causes)
        }
        Ok(index) => {
            let ready = ReadinessBody { cluster, index, problems: kinds, status: "ready" };
            return Ok(axum::Json(ready).into_response());
        }
        Err(error @ (ReadError::NoLeader | ReadError::Timeout | ReadError::NotInitialized))
            if !causes.is_empty() =>
        {
            Problem::from(error).with_detail(&causes)
        }
        Err(ReadError::NoLeader) => {
            Problem::new(Code::NoLeader, "this node reaches no leader with a majority")
        }
        Err(error) => error.into(),
    };
    Err(problem.with("problems", kinds))
}

/// Replaces each URL and each `host:port` with `ADDRESS`.
fn without_addresses(text: &str) -> String {
    let words = text.split(' ').map(|word| {
        let inner = word.trim_matches(|character| "`(),.:;\"".contains(character));
        let has_port = inner.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok());
        if has_port || inner.contains("://") {
            word.replace(inner, "ADDRESS")
        } else {
            word.to_owned()
        }
    });
    words.collect::<Vec<_>>().join(" ")
}

/// Refuses a client's request while this node's responses could be wrong. An operator may still ask
/// for this node's own view and data.
pub(crate) fn check_serving(app: &App, uri: &Uri) -> Result<(), Problem> {
    let Some(kind) = app.service.replica().refuses_clients() else {
        return Ok(());
    };

    let is_allowed = match uri.path() {
        "/api/v1/cluster" | "/api/v1/cluster/doctor" => true,
        "/api/v1/cluster/backup" => uri.query() == Some("consistency=local"),
        path => is_probe(path) || path.starts_with("/assets/"),
    };
    if is_allowed {
        return Ok(());
    }

    let detail = format!("this node does not serve ({kind}); ask another, and see its /readyz");
    Err(Problem::new(Code::Unavailable, detail))
}

#[cfg(test)]
mod tests {
    #[test]
    fn addresses_are_hidden_and_other_words_stay() {
        let text =
            "node 2: 10.0.0.2:8201 is down (at [::1]:1, https://a/b); run `x --peer host:80`.";
        let hidden = "node 2: ADDRESS is down (at ADDRESS, ADDRESS); run `x --peer ADDRESS`.";
        assert_eq!(super::without_addresses(text), hidden);
    }
}
