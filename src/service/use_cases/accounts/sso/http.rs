//! The HTTP client for identity providers: https only, no redirects, bounded time and size.

use std::time::Duration;

use futures_util::future::BoxFuture;
use mesto_booking::model::MAX_ISSUER_BYTES;
use openidconnect::{AsyncHttpClient, HttpRequest, HttpResponse};
use url::{Host, Url};

use crate::shared::{FieldError, text};

/// A callback makes at most five requests, and must end within the time limit of its own request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
const MAX_RESPONSE_BYTES: usize = 256 * 1024;

/// Why a request has no response. It never holds a part of a request or a response.
#[derive(Debug, thiserror::Error)]
pub(super) enum HttpError {
    #[error("it names an endpoint that is not https, or that is on the loopback interface")]
    Insecure,
    #[error("it did not respond within {} seconds", REQUEST_TIMEOUT.as_secs())]
    TimedOut,
    #[error("its host name cannot be resolved")]
    Unresolved,
    #[error("the connection failed, or its certificate is not trusted")]
    Unreachable,
    #[error("its response is longer than {MAX_RESPONSE_BYTES} bytes")]
    TooLong,
}

/// The client for one issuer.
pub(super) struct Http {
    client: reqwest::Client,
    is_loopback_issuer: bool,
}

impl Http {
    pub(super) fn new(client: reqwest::Client, issuer: &str) -> Self {
        let is_loopback_issuer = Url::parse(issuer).is_ok_and(|url| is_loopback(&url));
        Self { client, is_loopback_issuer }
    }

    /// Refuses a URL that is not secure, or that is on the loopback interface although the issuer
    /// is not.
    pub(super) fn check(&self, url: &Url) -> Result<(), HttpError> {
        let is_allowed = is_secure(url) && (self.is_loopback_issuer || !is_loopback(url));
        is_allowed.ok_or(HttpError::Insecure)
    }

    async fn send(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let mut request = reqwest::Request::try_from(request)?;
        self.check(request.url())?;
        *request.timeout_mut() = Some(REQUEST_TIMEOUT);

        let mut response = self.client.execute(request).await?;
        let mut whole = HttpResponse::new(Vec::new());
        *whole.status_mut() = response.status();
        *whole.headers_mut() = response.headers().clone();

        // The body is read in chunks, so that an oversized one is never held whole.
        while let Some(chunk) = response.chunk().await? {
            if whole.body().len() + chunk.len() > MAX_RESPONSE_BYTES {
                return Err(HttpError::TooLong);
            }
            whole.body_mut().extend_from_slice(&chunk);
        }
        Ok(whole)
    }
}

impl<'c> AsyncHttpClient<'c> for Http {
    type Error = HttpError;
    type Future = BoxFuture<'c, Result<HttpResponse, HttpError>>;

    fn call(&'c self, request: HttpRequest) -> Self::Future {
        Box::pin(self.send(request))
    }
}

impl From<reqwest::Error> for HttpError {
    fn from(error: reqwest::Error) -> Self {
        if error.is_timeout() {
            Self::TimedOut
        } else if error.is_dns() {
            Self::Unresolved
        } else {
            Self::Unreachable
        }
    }
}

fn is_loopback(url: &Url) -> bool {
    match url.host() {
        Some(Host::Domain(name)) => name == "localhost",
        Some(Host::Ipv4(address)) => address.is_loopback(),
        Some(Host::Ipv6(address)) => address.to_canonical().is_loopback(),
        None => false,
    }
}

fn is_secure(url: &Url) -> bool {
    url.scheme() == "https" || (url.scheme() == "http" && is_loopback(url))
}

/// The issuer in a pasted URL, which may be that of the discovery document. Its spelling stays,
/// since tokens must match it exactly; discovery adds a final slash if the provider has one.
pub fn check_issuer(typed: &str) -> Result<String, FieldError> {
    let text = text::clean(typed);
    let issuer = text.trim_end_matches("/.well-known/openid-configuration");

    let is_plain = |url: Url| {
        let has_user = !url.username().is_empty() || url.password().is_some();
        is_secure(&url) && !has_user && url.query().is_none() && url.fragment().is_none()
    };
    if issuer.len() <= MAX_ISSUER_BYTES && Url::parse(issuer).is_ok_and(is_plain) {
        return Ok(issuer.to_owned());
    }

    let why = format!(
        "must be an https URL of at most {MAX_ISSUER_BYTES} bytes without a query, such as https://accounts.google.com; \
         http is taken only for loopback addresses"
    );
    Err(FieldError::new("/issuer", "malformed", why))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::http_client;

    #[test]
    fn only_a_loopback_issuer_may_use_http_or_name_loopback_endpoints() {
        for good in ["https://id.example/realms/a/", "http://localhost:8080", "http://[::1]:1"] {
            assert_eq!(check_issuer(good).as_deref(), Ok(good));
        }
        let pasted = check_issuer(" https://id.example/.well-known/openid-configuration");
        assert_eq!(pasted.as_deref(), Ok("https://id.example"));
        for bad in
            ["id.example", "http://id.example", "https://a:b@id.example", "https://id.example?a"]
        {
            assert!(check_issuer(bad).is_err(), "{bad}");
        }
        let client = http_client::builder(http_client::tls()).build();
        let http = Http::new(client.expect("a client"), "https://id.example");
        let allows = |url| http.check(&Url::parse(url).expect("a URL")).is_ok();
        assert!(allows("https://keys.example/jwks"));
        assert!(!allows("http://id.example/token") && !allows("http://127.0.0.1/token"));
    }
}
