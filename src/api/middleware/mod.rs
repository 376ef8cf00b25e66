//! The middleware around every request: request id, admission, timeout, panic recovery, error responses and logging.
//!
//! It is the outermost layer. It turns every failure inside it (a refusal, one of the framework's own responses, a panic, a
//! timeout) into a problem, and writes one log line. The line names the route and never the query, a header or a body, so that
//! no token can get into it.

pub(crate) mod admission;
pub mod compression;
pub mod etag;
pub mod metrics;
pub(crate) mod request_log;
pub(crate) mod upload;

use std::{
    panic::AssertUnwindSafe,
    pin::pin,
    sync::{Arc, OnceLock},
    time::{Duration, Instant},
};

use axum::{
    body::Body,
    extract::{MatchedPath, Request, State},
    http::{HeaderMap, HeaderName, HeaderValue, Method, Response, header},
    middleware::Next,
    response::IntoResponse,
};
use futures_util::FutureExt;
use mesto_service::{AdmissionPermit, Context, entropy::random, limits};
use tracing::Instrument;

use self::upload::UploadSlot;
use crate::{
    App, ErrorPage, READS_BY_POST,
    cluster::health::check_serving,
    problem::{Code, Problem},
};

/// The log index that a response reflects.
pub const MESTO_INDEX: HeaderName = HeaderName::from_static("mesto-index");
/// The log index that a response must reflect at least.
pub const MESTO_MIN_INDEX: HeaderName = HeaderName::from_static("mesto-min-index");
/// The id that follows a request through logs and forwards.
pub const X_REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");

/// These wait until a snapshot is built. To ask again would not help: that asks for a newer one.
const SNAPSHOT_PATHS: [&str; 2] = ["/api/v1/cluster/snapshot", "/admin/cluster/snapshot"];

/// The log index that a response reflects. A handler sets this extension for the middleware.
#[derive(Debug, Clone, Copy)]
pub struct ResponseIndex(pub u64);

/// Marks a response as a finished page, which the middleware leaves as it is, whatever its status.
#[derive(Debug, Clone, Copy)]
pub struct Rendered;

/// The authenticated user or operator, for the request log.
#[derive(Debug, Clone, Default)]
pub struct Principal(Arc<OnceLock<String>>);

impl Principal {
    /// Records the principal; only the first call counts.
    pub fn note(&self, who: &dyn std::fmt::Display) {
        self.0.get_or_init(|| who.to_string());
    }
}

/// The middleware function.
pub async fn handle(State(app): State<Arc<App>>, request: Request, next: Next) -> Response<Body> {
    // Taken apart, because a body cannot be looked at by two tasks and so must not be borrowed across a wait.
    let (mut head, body) = request.into_parts();
    let started = Instant::now();
    let request_id = request_id(&app, &head.headers);
    let method = head.method.clone();
    let route =
        head.extensions.get::<MatchedPath>().map_or("none".into(), |path| Arc::from(path.as_str()));
    let principal = Principal::default();
    let error_page = app.pages.error_page(&head);
    head.extensions.insert(principal.clone());
    head.extensions.insert(app.admission.slow_bodies.clone());
    // Whatever is logged while the request is worked on carries its id.
    let span = tracing::info_span!("request", request_id);
    let response = match admission::admit(&app, &head).await {
        Ok(permit) => {
            let (admission, _guard) = AdmissionPermit::share(permit);
            let mut context = Context::new(&request_id);
            context.admission = admission;
            head.extensions.insert(context);

            let uri = head.uri.clone();
            let running = run(&app, Request::from_parts(head, body), next);
            let response = running.instrument(span).await;
            // If the clock jumped meanwhile, the response shows the wrong time.
            let serving = check_serving(&app, &uri);
            serving.map_or_else(|problem| problem.outcome_unknown().into_response(), |()| response)
        }
        Err(problem) => problem.into_response(),
    };
    let reads = is_read(&method) || READS_BY_POST.contains(&&*route);
    let response = finish(&app, response, &request_id, reads, error_page.as_deref());
    let principal = principal.0.get().map_or("", String::as_str);
    record(&app, (&method, &route), &response, (&request_id, principal), started);
    response
}

/// Whether a method only reads.
pub fn is_read(method: &Method) -> bool {
    matches!(*method, Method::GET | Method::HEAD)
}

/// Runs the handler within its time, and catches its panic.
async fn run(app: &App, mut request: Request, next: Next) -> Response<Body> {
    let mut limit = Duration::from_millis(app.service.limits().request_ms);
    if SNAPSHOT_PATHS.contains(&request.uri().path()) {
        limit += Duration::from_secs(limits::SNAPSHOT_S);
    }
    let upload = UploadSlot::new(&app.admission.uploads);
    request.extensions_mut().insert(upload.clone());
    let mut guarded = pin!(AssertUnwindSafe(next.run(request)).catch_unwind());
    let mut result = tokio::time::timeout(limit, &mut guarded).await;
    if result.is_err() && upload.is_taken() {
        result = tokio::time::timeout(Duration::from_secs(limits::UPLOAD_S), guarded).await;
    }
    match result {
        Ok(Ok(response)) => response,
        Ok(Err(_panic)) => {
            tracing::error!("a handler panicked");
            Problem::new(Code::Internal, "the failure has been logged under this request id")
                .into_response()
        }
        Err(_) => {
            Problem::new(Code::TimedOut, "the response was not ready in time").into_response()
        }
    }
}

/// Takes the client's request id if it is valid, and generates one otherwise.
fn request_id(app: &App, headers: &HeaderMap) -> String {
    headers
        .get(X_REQUEST_ID)
        .and_then(|value| value.to_str().ok())
        .filter(|text| !text.is_empty() && text.len() <= limits::REQUEST_ID_BYTES)
        .filter(|text| text.bytes().all(|byte| byte.is_ascii_graphic()))
        .map_or_else(
            || {
                let number = u128::from_be_bytes(random(app.service.entropy())) >> 32;
                format!("req_{number:024x}")
            },
            str::to_owned,
        )
}

/// Adds the headers of every response. A failure becomes a page if there is an `error_page`, and JSON otherwise.
fn finish(
    app: &App,
    response: Response<Body>,
    request_id: &str,
    is_read: bool,
    error_page: Option<&dyn ErrorPage>,
) -> Response<Body> {
    let mut response = into_problem_where_needed(response, request_id, is_read, error_page);
    let index = response
        .extensions()
        .get::<ResponseIndex>()
        .map_or_else(|| *app.applied.borrow(), |index| index.0);
    let headers = response.headers_mut();
    headers.insert(MESTO_INDEX, HeaderValue::from(index));
    if let Ok(value) = HeaderValue::from_str(request_id) {
        headers.insert(X_REQUEST_ID, value);
    }
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    headers.entry(header::CACHE_CONTROL).or_insert(HeaderValue::from_static("no-store"));
    headers.entry(header::REFERRER_POLICY).or_insert(HeaderValue::from_static("no-referrer"));
    response
}

fn into_problem_where_needed(
    mut response: Response<Body>,
    request_id: &str,
    is_read: bool,
    error_page: Option<&dyn ErrorPage>,
) -> Response<Body> {
    let shown = |problem: Problem, response: &Response<Body>| {
        let problem = if is_read { problem.outcome_not_applied() } else { problem };
        let rendered = match error_page {
            Some(page) => page.render(&problem, response, request_id, is_read),
            None => problem.render(request_id),
        };
        copy_context(rendered, &problem, response)
    };
    if let Some(problem) = response.extensions_mut().remove::<Problem>() {
        return shown(problem, &response);
    }
    if response.extensions().get::<Rendered>().is_some() {
        return response;
    }
    let status = response.status();
    let is_failure = status.is_client_error() || status.is_server_error();
    let is_ours = response.headers().get(header::CONTENT_TYPE).is_some_and(|kind| {
        kind == HeaderValue::from_static("application/problem+json")
            || kind == HeaderValue::from_static("application/json")
    });
    if is_failure && !is_ours { shown(Problem::of_status(status), &response) } else { response }
}

/// Copies the `Allow` header and the log index from the handler's response to the error response, and adds the code for the log.
fn copy_context(
    mut rendered: Response<Body>,
    problem: &Problem,
    original: &Response<Body>,
) -> Response<Body> {
    if let Some(allow) = original.headers().get(header::ALLOW) {
        rendered.headers_mut().insert(header::ALLOW, allow.clone());
    }
    if let Some(index) = original.extensions().get::<ResponseIndex>() {
        rendered.extensions_mut().insert(*index);
    }
    rendered.extensions_mut().insert(problem.code());
    rendered
}

fn record(
    app: &App,
    (method, route): (&Method, &Arc<str>),
    response: &Response<Body>,
    (request_id, user): (&str, &str),
    started: Instant,
) {
    let status = response.status();
    let elapsed = started.elapsed();
    app.metrics.observe(method, route, status.as_u16(), elapsed);
    let code = response.extensions().get::<Code>();
    app.request_log.write(&request_log::Line {
        method,
        route,
        status,
        elapsed,
        request_id,
        user,
        code: code.map_or("", |code| code.as_str()),
    });
}
