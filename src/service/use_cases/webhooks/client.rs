//! The HTTP client for webhooks, which connects only to addresses that pass the SSRF check.
//!
//! A host name is resolved once for each connection, by a resolver that returns only the addresses
//! that may be called, so DNS rebinding has no effect. An IP literal bypasses resolvers and is
//! checked before the request. Redirects and proxies from the environment would lead to unchecked
//! addresses, so both are off: a redirect is a failure like any other status but 2xx.
//!
//! Connecting, an attempt as a whole, and reading the response are bounded. One idle connection to
//! each receiver is kept.

use std::{
    collections::HashMap,
    error::Error,
    fmt, io, iter,
    net::{IpAddr, SocketAddr},
    sync::Arc,
    time::{Duration, Instant},
};

use futures_util::{FutureExt, future::BoxFuture};
use mesto_booking::model::DeliveryFailure;
use parking_lot::Mutex;
use reqwest::{Client, Response, dns, header::CONTENT_TYPE};
use tokio::time::timeout;
use url::{Host, Origin, Url};

use super::{DeliveryError, Post, WebhookClient, retry_after, ssrf::may_call};
use crate::shared::{
    IpNetwork, WEBHOOK_ANSWER_BYTES, WEBHOOK_ATTEMPT_MS, WEBHOOK_CONNECT_MS, WEBHOOK_IDLE_MS,
    WEBHOOK_REST_MS, http_client,
};

const IDLE: Duration = Duration::from_millis(WEBHOOK_IDLE_MS);

/// A DNS resolver.
pub trait Resolve: Send + Sync + fmt::Debug + 'static {
    fn resolve<'a>(&'a self, host: &'a str) -> BoxFuture<'a, io::Result<Vec<IpAddr>>>;
}

#[derive(Debug, Clone, Copy)]
pub struct SystemResolver;

impl Resolve for SystemResolver {
    fn resolve<'a>(&'a self, host: &'a str) -> BoxFuture<'a, io::Result<Vec<IpAddr>>> {
        async move {
            let found = tokio::net::lookup_host((host, 0)).await?;
            Ok(found.map(|address| address.ip()).collect())
        }
        .boxed()
    }
}

/// Drops the addresses that may not be called. reqwest does not tell a resolver the scheme, so each
/// scheme has its own.
#[derive(Clone)]
struct CheckedResolver {
    inner: Arc<dyn Resolve>,
    allowed: Arc<[IpNetwork]>,
    scheme: &'static str,
}

#[derive(Debug, thiserror::Error)]
#[error("no address of the host may be called")]
struct Forbidden;

impl dns::Resolve for CheckedResolver {
    fn resolve(&self, name: dns::Name) -> dns::Resolving {
        let this = self.clone();
        Box::pin(async move {
            let mut found = this.inner.resolve(name.as_str()).await?;
            if found.is_empty() {
                return Err("the host has no address".into());
            }

            found.retain(|address| may_call(&this.allowed, this.scheme, *address));
            if found.is_empty() {
                return Err(Forbidden.into());
            }

            // reqwest replaces port 0 with the port of the URL.
            let found = found.into_iter().map(|address| SocketAddr::new(address, 0));
            Ok(Box::new(found) as dns::Addrs)
        })
    }
}

pub struct HttpWebhookClient {
    allowed: Arc<[IpNetwork]>,
    http: Client,
    https: Client,
    /// The receivers to which the pool may hold an idle connection, and since when.
    pooled: Mutex<HashMap<Origin, Instant>>,
}

impl HttpWebhookClient {
    /// `allowed` are the networks that may be called beside the public Internet, and by plain
    /// `http`. The client trusts the system's certificates.
    pub fn new(allowed: &[IpNetwork], resolver: Arc<dyn Resolve>) -> Self {
        let tls = http_client::tls();
        let allowed: Arc<[IpNetwork]> = allowed.into();

        let [http, https] =
            [("http", Arc::clone(&resolver)), ("https", resolver)].map(|(scheme, inner)| {
                let allowed = Arc::clone(&allowed);
                http_client::builder(tls.clone())
                    .dns_resolver(CheckedResolver { inner, allowed, scheme })
                    // It is divided among the addresses, so a silent one leaves time for the next.
                    .connect_timeout(Duration::from_millis(WEBHOOK_CONNECT_MS))
                    .pool_idle_timeout(IDLE)
                    .pool_max_idle_per_host(1)
                    .build()
                    .expect("reqwest uses the same version of rustls")
            });

        Self { allowed, http, https, pooled: Mutex::default() }
    }

    async fn attempt(&self, post: &Post) -> Result<(), DeliveryError> {
        let url = Url::parse(post.url.as_str()).map_err(|_| DeliveryFailure::Forbidden)?;
        let passes = match url.host() {
            Some(Host::Ipv4(address)) => may_call(&self.allowed, url.scheme(), address.into()),
            Some(Host::Ipv6(address)) => may_call(&self.allowed, url.scheme(), address.into()),
            // The resolver checks its addresses.
            Some(Host::Domain(_)) => true,
            None => false,
        };
        if !passes {
            return Err(DeliveryFailure::Forbidden.into());
        }

        // Send, and once more if a reused connection fails.
        let was_pooled = {
            let mut pooled = self.pooled.lock();
            pooled.retain(|_, since| since.elapsed() < IDLE);
            pooled.remove(&url.origin()).is_some()
        };
        let response = match self.send(&url, post).await {
            // A receiver may close an idle connection just as it is reused. That is no failure of
            // the receiver.
            Err(error) if was_pooled && !error.is_connect() => self.send(&url, post).await,
            sent => sent,
        };
        let response = response.map_err(|error| failure_of(&error))?;

        let status = response.status();
        let retry_after_ms = retry_after::wait_ms(response.headers(), post.signed.at_s);

        // The status decides, however long the body takes. The body is read only so that the
        // connection can be reused.
        let limit = Duration::from_millis(WEBHOOK_REST_MS);
        let connection = response.headers().get(reqwest::header::CONNECTION);
        let closes =
            connection.is_some_and(|value| value.as_bytes().eq_ignore_ascii_case(b"close"));
        if !closes && timeout(limit, drain(response)).await == Ok(true) {
            self.pooled.lock().insert(url.origin(), Instant::now());
        }

        if status.is_success() {
            return Ok(());
        }
        let status = status.as_u16();
        Err(DeliveryError { trouble: DeliveryFailure::Answered { status }, retry_after_ms })
    }

    async fn send(&self, url: &Url, post: &Post) -> reqwest::Result<Response> {
        let client = if url.scheme() == "https" { &self.https } else { &self.http };
        client
            .post(url.clone())
            .header(CONTENT_TYPE, "application/json")
            .header("webhook-id", post.id.to_string())
            .header("webhook-timestamp", post.signed.at_s)
            .header("webhook-signature", &post.signed.signature)
            .body(post.body.clone())
            .send()
            .await
    }
}

impl WebhookClient for HttpWebhookClient {
    fn deliver<'a>(&'a self, post: &'a Post) -> BoxFuture<'a, Result<(), DeliveryError>> {
        let limit = Duration::from_millis(WEBHOOK_ATTEMPT_MS);
        async move {
            let attempt = timeout(limit, self.attempt(post));
            attempt.await.map_err(|_| DeliveryFailure::TimedOut)?
        }
        .boxed()
    }
}

/// Leaves out the receivers, whose addresses must not get into logs.
impl fmt::Debug for HttpWebhookClient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("HttpWebhookClient")
    }
}

/// Discards the body, up to a bound. Returns whether it reached the end.
async fn drain(mut response: Response) -> bool {
    let mut bytes = 0;
    while bytes <= WEBHOOK_ANSWER_BYTES {
        match response.chunk().await {
            Ok(Some(chunk)) => bytes += chunk.len(),
            end => return end.is_ok(),
        }
    }
    false
}

/// Classifies a request that got no response.
fn failure_of(error: &reqwest::Error) -> DeliveryFailure {
    let causes = || iter::successors(error.source(), |cause| (*cause).source());
    // The TLS connector wraps whatever fails after the TCP connection is made. Errors of a socket
    // wrap nothing.
    let is_from_tls = |cause: &(dyn Error + 'static)| {
        let cause = cause.downcast_ref::<io::Error>();
        cause.is_some_and(|cause| cause.get_ref().is_some())
    };

    if causes().any(<dyn Error>::is::<Forbidden>) || error.is_builder() {
        DeliveryFailure::Forbidden
    } else if error.is_dns() {
        DeliveryFailure::Unresolved
    } else if error.is_timeout() {
        DeliveryFailure::TimedOut
    } else if error.is_connect() && causes().any(is_from_tls) {
        DeliveryFailure::Tls
    } else {
        DeliveryFailure::Unreachable
    }
}
