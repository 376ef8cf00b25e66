//! gzip compression of pages.
//!
//! Assets are compressed once, at the best level; pages as they are rendered, at a fast one. The
//! length of a compressed response leaks a little of its content (BREACH): an attacker who makes a
//! browser request many pages that reflect their text, and counts the bytes, could learn a secret
//! that is the same in each. So the CSRF token is masked differently in every page (see
//! [`super::csrf`]), and responses to forms, where one-time secrets are shown, are not compressed.

use axum::{
    body::{Body, HttpBody},
    extract::Request,
    http::{HeaderMap, HeaderValue, Method, Response, header},
    middleware::Next,
};
use flate2::Compression;
use http_body_util::BodyExt;
use mesto_api::middleware::compression::{accepts_gzip, gzip};

/// A smaller response fits in one packet anyway.
const WORTHWHILE_BYTES: u64 = 1_000;

/// The middleware that compresses responses.
pub(crate) async fn compress(request: Request, next: Next) -> Response<Body> {
    let wanted = request.method() == Method::GET && accepts_gzip(request.headers());
    let response = next.run(request).await;
    let size = response.body().size_hint().exact().unwrap_or(0);
    if !wanted || size < WORTHWHILE_BYTES || !is_text(response.headers()) {
        return response;
    }

    let (mut head, body) = response.into_parts();
    // The body is in memory already: its size was known.
    let Ok(whole) = body.collect().await else {
        return Response::from_parts(head, Body::empty());
    };
    let whole = whole.to_bytes();
    let Some(compressed) = gzip(&whole, Compression::new(4)) else {
        return Response::from_parts(head, Body::from(whole));
    };

    head.headers.remove(header::CONTENT_LENGTH);
    head.headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
    Response::from_parts(head, Body::from(compressed))
}

/// Whether the response is text or JSON that is not encoded yet.
fn is_text(headers: &HeaderMap) -> bool {
    let kind = headers.get(header::CONTENT_TYPE).and_then(|kind| kind.to_str().ok()).unwrap_or("");
    let is_text_type = kind.starts_with("text/") || kind.starts_with("application/json");
    is_text_type && !headers.contains_key(header::CONTENT_ENCODING)
}
