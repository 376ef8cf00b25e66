//! Successful responses: JSON, no content, and file downloads.

use axum::{
    body::Body,
    http::{HeaderValue, Response, StatusCode, header},
    response::IntoResponse,
};
use mesto_service::Indexed;
use serde::Serialize;

use crate::middleware::ResponseIndex;

/// Room for a booking and for its headers, those of the middleware included, so that neither buffer has to grow.
const TYPICAL_BODY_BYTES: usize = 1024;
const TYPICAL_HEADERS: usize = 10;

/// A JSON body with its status, and the log index that it reflects.
#[derive(Debug)]
pub struct JsonResponse<T> {
    status: StatusCode,
    index: u64,
    body: T,
    location: Option<String>,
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
        Self {
            status: StatusCode::CREATED,
            ..Self::ok(result, show)
        }
    }

    /// 202, with the body that `show` makes of the result.
    pub fn accepted<S>(result: Indexed<S>, show: impl FnOnce(S) -> T) -> Self {
        Self {
            status: StatusCode::ACCEPTED,
            ..Self::ok(result, show)
        }
    }

    /// Sets `Location`.
    #[must_use]
    pub fn at(mut self, location: impl FnOnce(&T) -> String) -> Self {
        self.location = Some(location(&self.body));
        self
    }

    /// Sets the `ETag` from a version.
    #[must_use]
    pub fn version(mut self, version: impl FnOnce(&T) -> u32) -> Self {
        self.version = Some(version(&self.body));
        self
    }
}

impl<T: Serialize> IntoResponse for JsonResponse<T> {
    fn into_response(self) -> Response<Body> {
        let mut text = Vec::with_capacity(TYPICAL_BODY_BYTES);
        serde_json::to_writer(&mut text, &self.body)
            .expect("bodies hold nothing but texts, numbers and lists");
        let mut response = Response::new(Body::from(text));
        response.headers_mut().reserve(TYPICAL_HEADERS);
        *response.status_mut() = self.status;
        response.extensions_mut().insert(ResponseIndex(self.index));
        let headers = response.headers_mut();
        headers.insert(
            header::CONTENT_TYPE,
            HeaderValue::from_static("application/json"),
        );
        if let Some(location) = self
            .location
            .and_then(|location| HeaderValue::try_from(location).ok())
        {
            headers.insert(header::LOCATION, location);
        }
        if let Some(tag) = self
            .version
            .and_then(|version| HeaderValue::try_from(format!("\"v{version}\"")).ok())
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
