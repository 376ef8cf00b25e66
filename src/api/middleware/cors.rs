//! Cross-origin reads (CORS), with which a space's own website shows what is free.
//!
//! A website that the owner has named gets what any stranger gets: it can send no token and no
//! cookie, and reaches only the public reads of spaces.

use axum::{
    body::Body,
    http::{HeaderValue, Method, Response, StatusCode, header, request::Parts},
    response::IntoResponse,
};

use super::is_read;
use crate::App;

const ROUTES: [&str; 6] = [
    "/api/v1/spaces",
    "/api/v1/spaces/{space}",
    "/api/v1/spaces/{space}/availability",
    "/api/v1/spaces/{space}/events",
    "/api/v1/spaces/{space}/halls/{hall}/image",
    "/api/v1/branding/logo",
];

/// The headers that a script may add. `Authorization` is not among them.
const REQUEST_HEADERS: &str =
    "cache-control, content-type, if-none-match, last-event-id, mesto-min-index";
const RESPONSE_HEADERS: &str = "etag, mesto-index, retry-after, x-request-id";

/// A request to a route that websites can read.
pub(super) struct CrossOrigin {
    /// The request's origin, if it may read the response.
    allowed: Option<HeaderValue>,
    is_preflight: bool,
}

impl CrossOrigin {
    /// `None` for any other route.
    pub(super) fn of(app: &App, head: &Parts, route: &str) -> Option<Self> {
        if !ROUTES.contains(&route) {
            return None;
        }

        let is_preflight = head.method == Method::OPTIONS
            && head.headers.contains_key(header::ACCESS_CONTROL_REQUEST_METHOD);
        let is_public = (is_read(&head.method) || is_preflight)
            && !head.headers.contains_key(header::AUTHORIZATION);
        let is_named = |origin: &&HeaderValue| {
            is_public && origin.to_str().is_ok_and(|origin| app.service.allows_origin(origin))
        };

        let allowed = head.headers.get(header::ORIGIN).filter(is_named).cloned();
        Some(Self { allowed, is_preflight })
    }

    /// Lets the website read a response, or replaces the 405 of its preflight.
    pub(super) fn finish(self, mut response: Response<Body>) -> Response<Body> {
        if self.is_preflight && self.allowed.is_some() {
            let headers = [
                (header::ACCESS_CONTROL_ALLOW_METHODS, "GET, HEAD"),
                (header::ACCESS_CONTROL_ALLOW_HEADERS, REQUEST_HEADERS),
                (header::ACCESS_CONTROL_MAX_AGE, "600"),
            ];
            response = (StatusCode::NO_CONTENT, headers).into_response();
        }

        // A cache must not give one origin the response that was made for another, or for none.
        let headers = response.headers_mut();
        headers.append(header::VARY, HeaderValue::from_static("origin"));

        if let Some(origin) = self.allowed {
            headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, origin);
            let exposed = HeaderValue::from_static(RESPONSE_HEADERS);
            headers.insert(header::ACCESS_CONTROL_EXPOSE_HEADERS, exposed);
        }
        response
    }
}
