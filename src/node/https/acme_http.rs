//! The HTTP client for an ACME directory: HTTPS only, with limits on time and size.
//!
//! It notes `Retry-After`, which the ACME library does not report.

use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use anyhow::ensure;
use axum::body::{Body, to_bytes};
use axum::http::{HeaderMap, Request, Response, header};
use bytes::Bytes;
use instant_acme::{BodyWrapper, BytesResponse, Error, HttpClient};
use jiff::fmt::rfc2822::DateTimeParser;
use parking_lot::Mutex;

use crate::config::TlsSettings;
use crate::tls::{Trust, read_chain};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
const MAX_BODY_BYTES: usize = 256 * 1_024;

#[derive(Clone)]
pub(super) struct AcmeHttp {
    client: reqwest::Client,
    /// The longest wait that a response has asked for. Clones share it.
    retry_after: Arc<Mutex<Option<Duration>>>,
}

impl AcmeHttp {
    pub(super) fn new(settings: &TlsSettings) -> anyhow::Result<Self> {
        let mut trust = Trust::default();
        if let Some(file) = &settings.acme_ca_file {
            trust.authorities = read_chain("tls.acme_ca_file", file)?;
        }

        let builder = mesto_raft::http_client_builder()
            .tls_backend_preconfigured(trust.client_config()?)
            .https_only(true)
            .user_agent(concat!("mesto/", env!("CARGO_PKG_VERSION")))
            .timeout(REQUEST_TIMEOUT);
        Ok(Self { client: builder.build()?, retry_after: Arc::default() })
    }

    /// A client that has seen no `Retry-After` yet.
    pub(super) fn for_one_exchange(&self) -> Self {
        Self { client: self.client.clone(), retry_after: Arc::default() }
    }

    pub(super) fn retry_after(&self) -> Option<Duration> {
        *self.retry_after.lock()
    }

    pub(super) async fn get_json(&self, url: &str) -> anyhow::Result<serde_json::Value> {
        let response = self.execute(self.client.get(url).build()?).await?;
        let status = response.status();
        ensure!(status.is_success(), "{url} answered {status}");
        Ok(serde_json::from_slice(response.body())?)
    }

    async fn send(self, request: Request<BodyWrapper<Bytes>>) -> anyhow::Result<BytesResponse> {
        let (head, body) = request.into_parts();
        let body = to_bytes(Body::new(body), MAX_BODY_BYTES).await?;
        let request = Request::from_parts(head, body).try_into()?;
        let (parts, body) = self.execute(request).await?.into_parts();
        let body = Box::new(body);
        Ok(BytesResponse { parts, body })
    }

    async fn execute(&self, request: reqwest::Request) -> anyhow::Result<Response<Bytes>> {
        let mut response = self.client.execute(request).await?;
        let longest = self.retry_after().max(retry_after(response.headers()));
        *self.retry_after.lock() = longest;

        let mut body = Vec::new();
        while let Some(chunk) = response.chunk().await? {
            body.extend_from_slice(&chunk);
            ensure!(body.len() <= MAX_BODY_BYTES, "the response is too long");
        }
        Ok(Response::from(response).map(|_| Bytes::from(body)))
    }
}

/// The header holds a number of seconds or a date (RFC 9110, section 10.2.3).
fn retry_after(headers: &HeaderMap) -> Option<Duration> {
    let text = headers.get(header::RETRY_AFTER)?.to_str().ok()?.trim();
    text.parse().map(Duration::from_secs).ok().or_else(|| {
        let date = DateTimeParser::new().parse_timestamp(text).ok()?;
        date.duration_since(super::now()).try_into().ok()
    })
}

impl HttpClient for AcmeHttp {
    fn request(
        &self,
        request: Request<BodyWrapper<Bytes>>,
    ) -> Pin<Box<dyn Future<Output = Result<BytesResponse, Error>> + Send>> {
        let sending = self.clone().send(request);
        Box::pin(async { sending.await.map_err(|error| Error::Other(error.into())) })
    }
}
