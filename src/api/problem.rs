//! Error responses (RFC 9457 problem details), and their rendering as JSON.
//!
//! A handler returns a [`Problem`], usually by `?` on a failure of the service. The problem travels
//! to the middleware as an extension of an empty response. The middleware adds the request id and
//! writes the body, so that the framework's own failures have the same shape.
//!
//! `codes.rs` has the table of codes, and `failures.rs` maps the service's failures to them.
//!
//! `outcome` describes the request as a whole: `not_applied` promises that nothing happened, and
//! `unknown` promises nothing; the client finds out by retrying with the same idempotency key. Some
//! codes always have `unknown`. Any other code has it if the failure came after a part of the
//! request took effect. A read always has `not_applied`.

mod codes;
mod failures;

use axum::{
    body::Body,
    http::{HeaderValue, Response, StatusCode, header},
    response::IntoResponse,
};
use mesto_service::FieldError;
use serde::Serialize;
use serde_json::{Map, Value};

pub use self::codes::Code;
use crate::middleware::ResponseIndex;

/// The path of the page that explains the codes. A problem's `type` is this path followed by
/// `#code`.
pub const PROBLEMS_PATH: &str = "/api/docs/problems";

/// Whether a failed request may have changed anything.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// Certainly nothing happened.
    NotApplied,
    /// The request may have taken effect.
    Unknown,
}

/// A failure on its way to the client.
#[derive(Debug, Clone)]
pub struct Problem {
    code: Code,
    /// A sentence about this occurrence.
    detail: String,
    outcome: Outcome,
    /// The value of the `Retry-After` header.
    retry_after_s: Option<u64>,
    /// The invalid fields of the request body.
    errors: Vec<FieldError>,
    /// Extension members: further fields of the JSON body, such as `alternatives`.
    members: Map<String, Value>,
    /// The log index at which the state machine refused.
    index: Option<u64>,
    /// Whether the refused request was made for another user.
    is_anothers: bool,
}

impl Problem {
    /// A problem with this code, with a sentence about this occurrence.
    pub fn new(code: Code, detail: impl Into<String>) -> Self {
        let retry_after_s = match code {
            Code::Overloaded
            | Code::NoLeader
            | Code::CatchingUp
            | Code::Unavailable
            | Code::TooStale
            | Code::IndexNotReached
            | Code::OutcomeUnknown
            | Code::NotInitialized => Some(1),
            _ => None,
        };

        // Neither a timeout nor a defect tells how far the request got.
        let outcome = match code {
            Code::OutcomeUnknown | Code::TimedOut | Code::Internal => Outcome::Unknown,
            _ => Outcome::NotApplied,
        };

        Self {
            code,
            detail: detail.into(),
            outcome,
            retry_after_s,
            errors: Vec::new(),
            members: Map::new(),
            index: None,
            is_anothers: false,
        }
    }

    /// `invalid_fields` with these errors. The detail repeats the first of them.
    pub fn fields(errors: Vec<FieldError>) -> Self {
        let detail = match errors.first() {
            Some(first) if first.pointer.is_empty() => format!("the body: {}", first.detail),
            Some(first) => format!("{}: {}", first.pointer, first.detail),
            None => "some fields are not valid".to_owned(),
        };
        Self { errors, ..Self::new(Code::InvalidFields, detail) }
    }

    /// One invalid field; `pointer` is a JSON pointer into the body.
    pub fn field(pointer: &str, code: &'static str, detail: impl Into<String>) -> Self {
        Self::fields(vec![FieldError::new(pointer, code, detail)])
    }

    /// Logs a defect and returns `internal`. The client gets the request id, but not the cause.
    fn defect(what: &str) -> Self {
        tracing::error!(what, "a request failed for a reason that is a defect");
        Self::new(Code::Internal, "the failure has been logged under this request id")
    }

    /// Replaces the detail.
    #[must_use]
    pub fn with_detail(mut self, detail: &str) -> Self {
        detail.clone_into(&mut self.detail);
        self
    }

    /// Marks the refused request as made for another user.
    #[must_use]
    pub fn for_another_user(mut self) -> Self {
        self.is_anothers = true;
        self
    }

    /// Whether the refused request was made for another user.
    pub fn is_anothers(&self) -> bool {
        self.is_anothers
    }

    /// Adds an extension member.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.members.insert(name.to_owned(), value.into());
        self
    }

    /// Sets the log index at which the state machine refused. Zero means none.
    #[must_use]
    pub fn at_index(mut self, index: u64) -> Self {
        self.index = (index > 0).then_some(index);
        self
    }

    /// Sets `Retry-After`.
    #[must_use]
    pub fn retry_after_s(mut self, seconds: u64) -> Self {
        self.retry_after_s = Some(seconds);
        self
    }

    /// Says that the request may have taken effect.
    #[must_use]
    pub fn outcome_unknown(mut self) -> Self {
        self.outcome = Outcome::Unknown;
        self
    }

    /// Says that nothing happened, because the request was one that changes nothing.
    #[must_use]
    pub fn outcome_not_applied(mut self) -> Self {
        self.outcome = Outcome::NotApplied;
        self
    }

    pub fn code(&self) -> Code {
        self.code
    }

    pub fn outcome(&self) -> Outcome {
        self.outcome
    }

    /// The seconds after which the client may retry.
    pub fn retry_after(&self) -> Option<u64> {
        self.retry_after_s
    }

    pub fn errors(&self) -> &[FieldError] {
        &self.errors
    }

    /// The extension member of this name.
    pub fn member(&self, name: &str) -> Option<&Value> {
        self.members.get(name)
    }

    /// Returns the problem for a status that the framework generated.
    pub fn of_status(status: StatusCode) -> Self {
        match status {
            StatusCode::NOT_FOUND => Self::new(Code::NotFound, "there is nothing at this path"),
            StatusCode::METHOD_NOT_ALLOWED => Self::new(
                Code::MethodNotAllowed,
                "the Allow header names the methods that this path takes",
            ),
            StatusCode::PAYLOAD_TOO_LARGE => {
                Self::new(Code::PayloadTooLarge, "the body is longer than this call takes")
            }
            StatusCode::UNSUPPORTED_MEDIA_TYPE => {
                Self::new(Code::UnsupportedMediaType, "send the body as application/json")
            }
            StatusCode::URI_TOO_LONG => {
                Self::new(Code::UriTooLong, "the address is longer than this API takes")
            }
            StatusCode::REQUEST_HEADER_FIELDS_TOO_LARGE => {
                Self::new(Code::HeaderTooLarge, "the header is longer than this API takes")
            }
            StatusCode::REQUEST_TIMEOUT => {
                Self::new(Code::RequestTimeout, "the request took too long to arrive")
            }
            status if status.is_client_error() => {
                Self::new(Code::BadRequest, "the request is not valid")
            }
            _ => Self::new(Code::Internal, "the request could not be processed"),
        }
    }

    /// Renders the JSON response. The middleware calls this, because only it knows the request id.
    pub(super) fn render(&self, request_id: &str) -> Response<Body> {
        let body = serde_json::to_vec(&self.to_json(request_id))
            .expect("values of JSON can be written as JSON");
        let mut response = Response::new(Body::from(body));
        *response.status_mut() = self.code.status();

        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        if let Some(seconds) = self.retry_after_s {
            headers.insert(header::RETRY_AFTER, HeaderValue::from(seconds));
        }

        // HTTP requires a 401 to say how to authenticate.
        if self.code.status() == StatusCode::UNAUTHORIZED {
            let challenge = match self.code {
                Code::TokenExpired => {
                    "Bearer realm=\"mesto\", error=\"invalid_token\", error_description=\"expired\""
                }
                _ => "Bearer realm=\"mesto\"",
            };
            headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static(challenge));
        }

        response
    }

    /// The JSON body: the extension members, and those that every problem has.
    fn to_json(&self, request_id: &str) -> Map<String, Value> {
        let outcome = match self.outcome {
            Outcome::NotApplied => "not_applied",
            Outcome::Unknown => "unknown",
        };
        let errors: Vec<_> = self.errors.iter().map(FieldError::to_json).collect();

        let mut body = self.members.clone();
        let mut put = |name: &str, value: Value| body.insert(name.to_owned(), value);
        put("type", format!("{PROBLEMS_PATH}#{}", self.code.as_str()).into());
        put("title", self.code.title().into());
        put("status", self.code.status().as_u16().into());
        put("detail", self.detail.clone().into());
        put("code", self.code.as_str().into());
        put("request_id", request_id.into());
        put("retryable", self.code.retryable().into());
        put("outcome", outcome.into());
        put("errors", errors.into());
        body
    }
}

/// The response has no body yet. It carries the problem, from which the middleware writes one.
impl IntoResponse for Problem {
    fn into_response(self) -> Response<Body> {
        let mut response = Response::new(Body::empty());
        *response.status_mut() = self.code.status();
        if let Some(index) = self.index {
            response.extensions_mut().insert(ResponseIndex(index));
        }

        response.extensions_mut().insert(self);
        response
    }
}
