//! Successful responses: JSON, no content, and file downloads.
//!
//! The service returns each result with the log index that it reflects. Every response here hands
//! that index to the middleware, which sends it as `Mesto-Index`. A client that sends it back as
//! `Mesto-Min-Index` then sees its own write on any node.

use std::io;

use axum::{
    body::Body,
    http::{HeaderValue, Response, StatusCode, header},
    response::IntoResponse,
};
use bytes::BytesMut;
use mesto_service::{Failure, Indexed};
use serde::Serialize;

use crate::middleware::ResponseIndex;

/// Room for the body of a booking, so that the buffer does not have to grow.
const TYPICAL_BODY_BYTES: usize = 1024;
/// Room for the headers of a booking, those of the middleware included.
const TYPICAL_HEADERS: usize = 10;

/// A JSON body with its status, and the log index that it reflects.
#[derive(Debug)]
pub struct JsonResponse<T> {
    status: StatusCode,
    index: u64,
    body: T,
    /// The path for the `Location` header.
    location: Option<String>,
    /// The record's version, for the `ETag` header.
    version: Option<u32>,
}

/// 204 No Content.
#[derive(Debug, Clone, Copy)]
pub struct NoContent {
    /// The log index that the response reflects.
    pub index: u64,
}

/// A file download.
#[derive(Debug)]
pub struct Download {
    /// The log index that it reflects.
    pub index: u64,
    /// Its media type.
    pub kind: &'static str,
    pub name: String,
    pub text: String,
}

impl<T> JsonResponse<T> {
    /// 200, with the body that `show` makes of the result.
    pub fn ok<S>(result: Indexed<S>, show: impl FnOnce(S) -> T) -> Self {
        Self {
            status: StatusCode::OK,
            index: result.index,
            body: show(result.value),
            location: None,
            version: None,
        }
    }

    /// 201, with the body that `show` makes of the result.
    pub fn created<S>(result: Indexed<S>, show: impl FnOnce(S) -> T) -> Self {
        Self { status: StatusCode::CREATED, ..Self::ok(result, show) }
    }

    /// 202, with the body that `show` makes of the result.
    pub fn accepted<S>(result: Indexed<S>, show: impl FnOnce(S) -> T) -> Self {
        Self { status: StatusCode::ACCEPTED, ..Self::ok(result, show) }
    }

    /// Sets `Location` to the path that `location` derives from the body.
    #[must_use]
    pub fn at(mut self, location: impl FnOnce(&T) -> String) -> Self {
        self.location = Some(location(&self.body));
        self
    }

    /// Sets the `ETag` to the version that `version` reads from the body.
    #[must_use]
    pub fn version(mut self, version: impl FnOnce(&T) -> u32) -> Self {
        self.version = Some(version(&self.body));
        self
    }
}

/// As [`JsonResponse::ok`], off the async threads. A body of megabytes would hold up other requests.
pub(crate) async fn large_json<S: Send + 'static, T: Serialize>(
    result: Indexed<S>,
    show: impl FnOnce(S) -> T + Send + 'static,
) -> Result<Response<Body>, Failure> {
    let respond = move || JsonResponse::ok(result, show).into_response();
    let response = tokio::task::spawn_blocking(respond).await;
    response.map_err(|_| Failure::Internal("writing a response panicked"))
}

/// Serializes a response body.
pub(crate) fn to_json(body: &impl Serialize) -> Vec<u8> {
    let mut buffer = JsonBuffer(BytesMut::with_capacity(TYPICAL_BODY_BYTES));
    serde_json::to_writer(&mut buffer, body)
        .expect("bodies hold nothing but texts, numbers and lists");
    buffer.0.into()
}

/// A writer that every codegen unit can inline. JSON is written a few bytes at a time, and without
/// link-time optimisation the writes to a `Vec` are inlined only if they happen to share a codegen
/// unit with the serializer.
struct JsonBuffer(BytesMut);

impl io::Write for JsonBuffer {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.write_all(bytes).map(|()| bytes.len())
    }

    #[inline]
    fn write_all(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.0.extend_from_slice(bytes);
        Ok(())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl<T: Serialize> IntoResponse for JsonResponse<T> {
    fn into_response(self) -> Response<Body> {
        let mut response = Response::new(Body::from(to_json(&self.body)));
        response.headers_mut().reserve(TYPICAL_HEADERS);
        *response.status_mut() = self.status;
        response.extensions_mut().insert(ResponseIndex(self.index));

        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
        if let Some(location) = self.location
            && let Ok(location) = HeaderValue::try_from(location)
        {
            headers.insert(header::LOCATION, location);
        }

        // A client sends this tag back in `If-Match`, where `IfMatch::version` parses it.
        if let Some(version) = self.version
            && let Ok(tag) = HeaderValue::try_from(format!("\"v{version}\""))
        {
            headers.insert(header::ETAG, tag);
        }

        response
    }
}

impl IntoResponse for NoContent {
    fn into_response(self) -> Response<Body> {
        let mut response = Response::new(Body::empty());
        *response.status_mut() = StatusCode::NO_CONTENT;
        response.extensions_mut().insert(ResponseIndex(self.index));
        response
    }
}

impl IntoResponse for Download {
    fn into_response(self) -> Response<Body> {
        let mut response = Response::new(Body::from(self.text));
        response.extensions_mut().insert(ResponseIndex(self.index));

        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(self.kind));
        let disposition = format!("attachment; filename=\"{}\"", self.name);
        if let Ok(disposition) = HeaderValue::try_from(disposition) {
            headers.insert(header::CONTENT_DISPOSITION, disposition);
        }

        response
    }
}
