//! The middleware around every request.
//!
//! It handles the request id, admission, the timeout, panic recovery, error responses and logging.
//!
//! It is the outermost layer, and [`handle`] takes each request through four steps:
//!
//! 1. Identify the request, with the client's id or a new one.
//! 2. Admit it, or refuse it before any work is done (`admission.rs`).
//! 3. Run the handler within a time limit.
//! 4. Finish the response, count it, and write one log line.
//!
//! Every failure inside it (a refusal, one of the framework's own responses, a panic, a timeout)
//! leaves as a problem. The log line names the route and never the query, a header or a body, so
//! that no token can get into it.

pub(crate) mod admission;
pub mod compression;
mod cors;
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
    http::{HeaderMap, HeaderName, HeaderValue, Method, Response, header, request::Parts},
    middleware::Next,
    response::IntoResponse,
};
use futures_util::FutureExt;
use mesto_service::shared::entropy::random;
use mesto_service::shared::limits;
use mesto_service::{AdmissionPermit, Context};
use tracing::Instrument;

use self::{cors::CrossOrigin, upload::UploadSlot};
use crate::{
    App, ErrorPage, READS_BY_POST,
    cluster::health::check_serving,
    extract::note_untrusted_proxy,
    problem::{Code, Problem},
};

/// The log index that a response reflects.
pub const MESTO_INDEX: HeaderName = HeaderName::from_static("mesto-index");
/// The log index that a response must reflect at least.
pub const MESTO_MIN_INDEX: HeaderName = HeaderName::from_static("mesto-min-index");
/// The id that follows a request through logs and forwards.
pub const X_REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");

/// The beginnings of the paths whose writes get more time. A snapshot, or the end of a large team,
/// takes many steps, and a retry would begin them again.
const LONG_WRITES: [&str; 3] = ["/api/v1/cluster/snapshot", "/api/v1/admin/", "/admin/"];

/// The log index that a response reflects. A handler sets this extension for the middleware.
#[derive(Debug, Clone, Copy)]
pub struct ResponseIndex(pub u64);

/// Marks a response as a finished page, which the middleware leaves as it is, whatever its status.
#[derive(Debug, Clone, Copy)]
pub struct Rendered;

/// The authenticated user or operator, for the request log.
///
/// The middleware puts a clone into the request, and authentication fills it in.
#[derive(Debug, Clone, Default)]
pub struct Principal(Arc<OnceLock<String>>);

impl Principal {
    /// Records the principal; only the first call counts.
    pub fn note(&self, who: &dyn std::fmt::Display) {
        self.0.get_or_init(|| who.to_string());
    }
}

/// Takes one request from its admission to its log line.
pub async fn handle(State(app): State<Arc<App>>, request: Request, next: Next) -> Response<Body> {
    // The body is not `Sync`, so only the head may be borrowed across an await.
    let (mut head, body) = request.into_parts();

    // The handler consumes the request, so note now what the response and the log line need.
    let started = Instant::now();
    let request_id = request_id(&app, &head.headers);
    let method = head.method.clone();
    let route = matched_route(&head);
    let error_page = app.pages.error_page(&head);
    let cross_origin = CrossOrigin::of(&app, &head, &route);
    note_untrusted_proxy(&app, &head);

    // The extractors find these in the request.
    let principal = Principal::default();
    head.extensions.insert(principal.clone());
    head.extensions.insert(app.admission.slow_bodies.clone());

    // Whatever the handler logs carries the request id.
    let span = tracing::info_span!("request", request_id);

    let mut response = match admission::admit(&app, &head).await {
        Ok(permit) => {
            // The guard holds the permit to the end of this block. The service can release it
            // earlier through the context, if the request must wait for its account's turn.
            let (admission, _guard) = AdmissionPermit::share(permit);
            let mut context = Context::new(&request_id);
            context.admission = admission;
            head.extensions.insert(context);

            let uri = head.uri.clone();
            let request = Request::from_parts(head, body);
            let response = run_handler(&app, request, next).instrument(span).await;

            // The node may have stopped serving meanwhile, for example because its clock jumped.
            // The response could be wrong then, although a write may have taken effect.
            match check_serving(&app, &uri) {
                Ok(()) => response,
                Err(problem) => problem.outcome_unknown().into_response(),
            }
        }
        Err(problem) => problem.into_response(),
    };

    // A request may have failed before it reached the pages, and its error page has a footer too.
    let is_failure = response.status().is_client_error() || response.status().is_server_error();
    if error_page.is_some() && is_failure {
        response.extensions_mut().insert(app.service.local_legal_links());
    }

    let only_reads = is_read(&method) || READS_BY_POST.contains(&&*route);
    let mut response = render_failure(response, &request_id, only_reads, error_page.as_deref());
    if let Some(cross_origin) = cross_origin {
        response = cross_origin.finish(response);
    }
    add_common_headers(&app, &mut response, &request_id);

    let status = response.status();
    let elapsed = started.elapsed();
    app.metrics.observe(&method, &route, status.as_u16(), elapsed);
    app.request_log.write(&request_log::Line {
        method: &method,
        route: &route,
        status,
        elapsed,
        request_id: &request_id,
        user: principal.0.get().map_or("", String::as_str),
        code: response.extensions().get::<Code>().map_or("", |code| code.as_str()),
    });

    response
}

/// Whether a method only reads.
pub fn is_read(method: &Method) -> bool {
    matches!(*method, Method::GET | Method::HEAD)
}

/// Takes the client's request id if it is valid, and generates one otherwise.
fn request_id(app: &App, headers: &HeaderMap) -> String {
    let sent = headers.get(X_REQUEST_ID).and_then(|value| value.to_str().ok());
    if let Some(id) = sent
        && (1..=limits::REQUEST_ID_BYTES).contains(&id.len())
        && id.bytes().all(|byte| byte.is_ascii_graphic())
    {
        return id.to_owned();
    }

    // 96 random bits make 24 hexadecimal digits.
    let number = u128::from_be_bytes(random(app.service.entropy())) >> 32;
    format!("req_{number:024x}")
}

/// The pattern of the route that matched, such as `/api/v1/bookings/{id}`, or `none`.
fn matched_route(head: &Parts) -> Arc<str> {
    head.extensions.get::<MatchedPath>().map_or("none".into(), |path| Arc::from(path.as_str()))
}

/// Runs the handler within its time limit, and turns a panic or a timeout into a problem.
async fn run_handler(app: &App, mut request: Request, next: Next) -> Response<Body> {
    let mut time_limit = Duration::from_millis(app.service.limits().request_ms);
    let is_long = LONG_WRITES.iter().any(|path| request.uri().path().starts_with(path));
    if is_long && !request.method().is_safe() {
        time_limit += Duration::from_secs(limits::SNAPSHOT_S);
    }

    let upload = UploadSlot::new(&app.admission.uploads);
    request.extensions_mut().insert(upload.clone());

    // Only the running handler reveals that a request is an upload, by taking the slot. So the
    // first timeout borrows the handler, and an upload continues under a second one.
    let mut handler = pin!(AssertUnwindSafe(next.run(request)).catch_unwind());
    let mut result = tokio::time::timeout(time_limit, &mut handler).await;
    if result.is_err() && upload.is_taken() {
        result = tokio::time::timeout(Duration::from_secs(limits::UPLOAD_S), handler).await;
    }

    match result {
        Ok(Ok(response)) => response,
        Ok(Err(_panic)) => {
            tracing::error!("a handler panicked");
            Problem::new(Code::Internal, "the failure has been logged under this request id")
                .into_response()
        }
        Err(_elapsed) => {
            Problem::new(Code::TimedOut, "the response was not ready in time").into_response()
        }
    }
}

/// Gives a failure its body: a page if there is an `error_page`, and JSON otherwise. Any other
/// response is returned as it is.
fn render_failure(
    mut response: Response<Body>,
    request_id: &str,
    only_reads: bool,
    error_page: Option<&dyn ErrorPage>,
) -> Response<Body> {
    let mut problem = match response.extensions_mut().remove::<Problem>() {
        Some(problem) => problem,
        None if is_bare_failure(&response) => Problem::of_status(response.status()),
        None => return response,
    };

    // Even after a timeout or a panic, a read has changed nothing.
    if only_reads {
        problem = problem.outcome_not_applied();
    }

    let rendered = match error_page {
        Some(page) => page.render(&problem, &response, request_id, only_reads),
        None => problem.render(request_id),
    };
    copy_context(rendered, &problem, &response)
}

/// Whether a response has an error status but is neither a finished page nor JSON, like the
/// framework's own 404 and 405.
fn is_bare_failure(response: &Response<Body>) -> bool {
    if response.extensions().get::<Rendered>().is_some() {
        return false;
    }

    let status = response.status();
    let is_failure = status.is_client_error() || status.is_server_error();
    let is_json = response.headers().get(header::CONTENT_TYPE).is_some_and(|media_type| {
        media_type == HeaderValue::from_static("application/problem+json")
            || media_type == HeaderValue::from_static("application/json")
    });
    is_failure && !is_json
}

/// Copies the `Allow` header and the log index from the handler's response to the error response,
/// and adds the code for the log.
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

/// Adds the headers that every response has.
fn add_common_headers(app: &App, response: &mut Response<Body>, request_id: &str) {
    // A response that names no index of its own gets the one that this node has applied.
    let index = match response.extensions().get::<ResponseIndex>() {
        Some(ResponseIndex(index)) => *index,
        None => *app.applied.borrow(),
    };

    let headers = response.headers_mut();
    headers.insert(MESTO_INDEX, HeaderValue::from(index));
    if let Ok(value) = HeaderValue::from_str(request_id) {
        headers.insert(X_REQUEST_ID, value);
    }
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));

    // These two are defaults, which a handler may have overridden.
    headers.entry(header::CACHE_CONTROL).or_insert(HeaderValue::from_static("no-store"));
    headers.entry(header::REFERRER_POLICY).or_insert(HeaderValue::from_static("no-referrer"));
}
