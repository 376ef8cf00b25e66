//! Access tokens for XOAUTH2, and their cache.
//!
//! They come from the OAuth client credentials grant (RFC 6749, section 4.4).

use std::{error::Error, iter, time::Duration};

use reqwest::{StatusCode, header::CONTENT_TYPE};
use serde_json::Value;
use tokio::{sync::Mutex, time::Instant};
use url::{Host, Url, form_urlencoded};

use super::{SmtpProblem, SmtpReport, address_guard};
use crate::shared::{IpNetwork, http_client};

/// For the whole request. Shorter than a test of the transport, so that the test can blame the
/// token endpoint.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(8);
const MAX_RESPONSE_BYTES: usize = 64 * 1024;
/// A token is replaced this long before it expires.
const EXPIRY_MARGIN: Duration = Duration::from_secs(120);
/// The lifetime of a token that comes without one, and the longest that is believed.
const DEFAULT_LIFETIME_S: u64 = 600;
const MAX_LIFETIME_S: u64 = 86_400;

/// Parses a token URL. The client secret goes there, so it must be https, or http to a loopback
/// address.
pub fn parse_token_url(text: &str) -> Option<Url> {
    let url = Url::parse(text).ok()?;
    let is_loopback = match url.host()? {
        Host::Domain(name) => name == "localhost",
        Host::Ipv4(address) => address.is_loopback(),
        Host::Ipv6(address) => address.to_canonical().is_loopback(),
    };

    let is_secure = url.scheme() == "https" || (url.scheme() == "http" && is_loopback);
    let has_user = !url.username().is_empty() || url.password().is_some();
    (is_secure && !has_user).then_some(url)
}

pub(super) struct OauthToken {
    pub(super) text: String,
    /// Whether it came from the cache, so that a new one may do better.
    pub(super) is_cached: bool,
}

pub(super) struct TokenSource {
    url: Url,
    /// The body of the request.
    form: String,
    /// The client secret, both raw and form-encoded.
    secrets: [String; 2],
    tls: rustls::ClientConfig,
    /// The token and when to replace it. The lock is held during a request, so that concurrent
    /// sessions share one.
    cached: Mutex<Option<(String, Instant)>>,
}

impl TokenSource {
    pub(super) fn new(url: Url, client_id: &str, client_secret: &str, scope: &str) -> Self {
        let form = form_urlencoded::Serializer::new(String::new())
            .append_pair("grant_type", "client_credentials")
            .append_pair("client_id", client_id)
            .append_pair("client_secret", client_secret)
            .append_pair("scope", scope)
            .finish();
        let encoded = form_urlencoded::byte_serialize(client_secret.as_bytes()).collect();

        Self {
            url,
            form,
            secrets: [client_secret.to_owned(), encoded],
            tls: http_client::tls(),
            cached: Mutex::default(),
        }
    }

    /// A token that is not about to expire.
    pub(super) async fn token(
        &self,
        allowed: Option<&[IpNetwork]>,
    ) -> Result<OauthToken, SmtpReport> {
        let mut cached = self.cached.lock().await;
        if let Some((text, _)) = cached.as_ref().filter(|(_, until)| Instant::now() < *until) {
            return Ok(OauthToken { text: text.clone(), is_cached: true });
        }

        let asked_at = Instant::now();
        let (status, body) = tokio::time::timeout(REQUEST_TIMEOUT, Box::pin(self.request(allowed)))
            .await
            .map_err(|_| self.report(SmtpProblem::TokenUnreachable))??;
        let (text, lifetime) = parse(status, &body)
            .map_err(|why| self.report(SmtpProblem::TokenRefused).quoting(&why, &self.secrets))?;

        // A short-lived token is kept for half of its lifetime, even if the margin is longer.
        let until = asked_at + lifetime.saturating_sub(EXPIRY_MARGIN).max(lifetime / 2);
        *cached = Some((text.clone(), until));
        Ok(OauthToken { text, is_cached: false })
    }

    /// Drops a token that the mail server has refused, unless another session has replaced it
    /// already.
    pub(super) async fn forget(&self, token: &OauthToken) {
        let mut cached = self.cached.lock().await;
        cached.take_if(|(text, _)| *text == token.text);
    }

    pub(super) fn report(&self, problem: SmtpProblem) -> SmtpReport {
        SmtpReport::new(problem, self.host(), self.port())
    }

    fn host(&self) -> &str {
        self.url.host_str().unwrap_or_default()
    }

    fn port(&self) -> u16 {
        self.url.port_or_known_default().unwrap_or_default()
    }

    async fn request(
        &self,
        allowed: Option<&[IpNetwork]>,
    ) -> Result<(StatusCode, Vec<u8>), SmtpReport> {
        let host = self.host().trim_matches(['[', ']']);
        let in_clear = self.url.scheme() == "http";
        let addresses = address_guard::resolve(host, self.port(), allowed, in_clear)
            .await
            .map_err(|problem| self.report(problem))?;

        let unreachable = |error: reqwest::Error| {
            // The outer errors repeat the URL, and the innermost one says what happened.
            let cause = iter::successors(error.source(), |cause| (*cause).source()).last();
            let cause = cause.map_or_default(ToString::to_string);
            self.report(SmtpProblem::TokenUnreachable).quoting(&cause, &self.secrets)
        };

        let client = http_client::builder(self.tls.clone())
            .resolve_to_addrs(host, &addresses)
            // It is divided among the addresses, so a silent one leaves time for the next.
            .connect_timeout(REQUEST_TIMEOUT)
            .build();
        let request = client
            .map_err(unreachable)?
            .post(self.url.clone())
            .header(CONTENT_TYPE, "application/x-www-form-urlencoded")
            .body(self.form.clone());
        let mut response = request.send().await.map_err(unreachable)?;

        let mut body = Vec::new();
        // A longer body is cut off, and then fails to parse.
        while body.len() <= MAX_RESPONSE_BYTES
            && let Some(chunk) = response.chunk().await.map_err(unreachable)?
        {
            body.extend_from_slice(&chunk);
        }

        Ok((response.status(), body))
    }
}

/// The token and its lifetime, or the endpoint's error. Only OAuth's own error fields are quoted,
/// never another service's page.
fn parse(status: StatusCode, body: &[u8]) -> Result<(String, Duration), String> {
    let body: Value = serde_json::from_slice(body).unwrap_or_default();

    let is_token =
        |text: &&str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_graphic());
    if status.is_success()
        && let Some(token) = body["access_token"].as_str().filter(is_token)
    {
        // Microsoft's older endpoint writes the number as a string.
        let seconds = &body["expires_in"];
        let seconds = seconds.as_u64().or_else(|| seconds.as_str()?.parse().ok());
        let seconds = seconds.unwrap_or(DEFAULT_LIFETIME_S).min(MAX_LIFETIME_S);
        return Ok((token.to_owned(), Duration::from_secs(seconds)));
    }

    let status = status.as_u16();
    Err(match body["error"].as_str() {
        Some(error) => {
            let description = body["error_description"].as_str().unwrap_or_default();
            // Microsoft appends identifiers that only its support can use.
            let description = description.split("Trace ID:").next().unwrap_or_default();
            format!("HTTP {status} {error}: {description}")
        }
        None => format!("HTTP {status} without an access token"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn token_url_is_https_or_loopback() {
        for good in [
            "https://login.example/tenant/oauth2/v2.0/token",
            "http://127.0.0.1:8080/token",
            "http://localhost/token",
            "http://[::1]/token",
        ] {
            assert!(parse_token_url(good).is_some(), "{good}");
        }
        for bad in [
            "",
            "login.example/token",
            "http://login.example/token",
            "http://10.0.0.1/token",
            "http://localhost.example/token",
            "https://id:secret@login.example/token",
            "ftp://localhost/token",
        ] {
            assert!(parse_token_url(bad).is_none(), "{bad}");
        }
    }
}
