//! The error codes that the OpenAPI document adds to those that a handler names.

use std::collections::BTreeSet;

use axum::http::Method;
use mesto_booking::model::Scope;
use serde_json::{Map, Value};

use super::{is_api, only_reads, takes, takes_consistency};
use crate::{auth::scope_of, problem::Code};

/// The codes with which the booking rules refuse an interval.
const INTERVAL_CODES: [Code; 8] = [
    Code::OffGrid,
    Code::OutsideOpeningHours,
    Code::Closed,
    Code::InThePast,
    Code::TooShortNotice,
    Code::TooFarAhead,
    Code::TooLong,
    Code::TooShort,
];

/// The problems that a call may return because of its method, path, parameters and authentication.
pub(super) fn common_codes(
    path: &str,
    method: &Method,
    operation: &Map<String, Value>,
) -> BTreeSet<Code> {
    // Any route may return these.
    let mut codes = BTreeSet::from([
        Code::UriTooLong,
        Code::HeaderTooLarge,
        Code::Overloaded,
        Code::Internal,
        Code::TimedOut,
        Code::MethodNotAllowed,
    ]);
    if !is_api(path) {
        return codes;
    }

    codes.extend([Code::InvalidQuery, Code::InvalidHeader]);
    codes.extend([Code::NoLeader, Code::IndexNotReached, Code::Unavailable]);

    // Authentication and authorization.
    let token = token_of(operation);
    let is_read = only_reads(path, method);
    if !is_read {
        codes.insert(Code::Held);
    }
    if token != Token::Ignored {
        codes.extend([Code::Unauthenticated, Code::TokenExpired]);
    }
    if token == Token::Needed {
        codes.insert(Code::InsufficientScope);
        if !is_read || scope_of(method, path) == Some(Scope::Admin) {
            codes.insert(Code::Forbidden);
        }
    }

    // Parameters.
    if takes_consistency(path, method) {
        codes.insert(Code::TooStale);
    }
    if takes(operation, "cursor") {
        codes.insert(Code::InvalidCursor);
    }
    if is_about_a_resource(path, operation) {
        codes.insert(Code::NotFound);
    }

    // Writes and bodies.
    if !is_read {
        codes.extend([Code::IdempotencyKeyReused, Code::OutcomeUnknown, Code::CatchingUp]);
    }
    if *method != Method::GET {
        codes.extend([
            Code::MalformedJson,
            Code::InvalidFields,
            Code::PayloadTooLarge,
            Code::RequestTimeout,
        ]);
    }
    if operation.contains_key("requestBody") {
        codes.insert(Code::UnsupportedMediaType);
    }
    if is_costly(path, method) {
        codes.insert(Code::TooManyAttempts);
    }

    // The booking rules.
    if needs_verified_email(path, method) {
        codes.insert(Code::EmailUnverified);
    }
    if refuses_intervals(path, method) {
        codes.extend(INTERVAL_CODES);
    }

    codes
}

/// How an operation treats the token of a request.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Token {
    /// It needs one.
    Needed,
    /// A token is optional, but must be valid if sent.
    Checked,
    /// The operation ignores the token.
    Ignored,
}

fn token_of(operation: &Map<String, Value>) -> Token {
    // An operation without its own `security` inherits the document's.
    let Some(ways) = operation.get("security").and_then(Value::as_array) else {
        return Token::Needed;
    };

    // Each element of `security` is one way to authenticate, and an empty one needs no token.
    let with_token = ways.iter().filter(|way| way.get("bearer").is_some());
    match with_token.count() {
        0 => Token::Ignored,
        count if count == ways.len() => Token::Needed,
        _ => Token::Checked,
    }
}

/// Whether the path or a query parameter names something that may not exist.
fn is_about_a_resource(path: &str, operation: &Map<String, Value>) -> bool {
    const RESOURCES: [&str; 7] = ["space", "hall", "zone", "desk", "user", "actor", "account"];
    let names_a_resource = |parameter: &Value| {
        parameter["in"] == "query" && RESOURCES.iter().any(|name| parameter["name"] == *name)
    };

    let parameters = operation.get("parameters").and_then(Value::as_array);
    path.contains('{') || parameters.into_iter().flatten().any(names_a_resource)
}

/// Whether a call can be refused for its account's write budget or queue.
fn is_costly(path: &str, method: &Method) -> bool {
    let path = path.trim_start_matches("/api/v1");
    match method.as_str() {
        "POST" => matches!(
            path,
            "/bookings"
                | "/bookings/check"
                | "/bookings/suggest"
                | "/bookings/group"
                | "/bookings/series"
                | "/waitlist"
                | "/spaces/{space}/visitors"
        ),
        "PATCH" => matches!(path, "/bookings/{id}" | "/bookings/series/{id}"),
        _ => false,
    }
}

/// Whether a call books desks, for which the user's address may have to be verified.
fn needs_verified_email(path: &str, method: &Method) -> bool {
    *method == Method::POST
        && matches!(
            path,
            "/api/v1/bookings"
                | "/api/v1/waitlist"
                | "/api/v1/bookings/check"
                | "/api/v1/bookings/group"
                | "/api/v1/bookings/series"
        )
}

/// Whether a call fails with the code of an invalid interval. Groups, series and dry runs report
/// invalid intervals inside the body instead.
fn refuses_intervals(path: &str, method: &Method) -> bool {
    matches!(
        (method.as_str(), path),
        ("POST", "/api/v1/bookings" | "/api/v1/waitlist") | ("PATCH", "/api/v1/bookings/{id}")
    )
}
