//! Delivering over HTTP, to no address that was not looked at.
//!
//! A general HTTP client resolves names, follows redirects and takes proxies from the environment by itself; each of them is a
//! way to an address that nobody has judged. So here the steps are taken one by one: the host becomes addresses, these are
//! judged, the connection goes to one of those that passed, and only over that connection the request is sent. A name that
//! changes its address after it was judged changes nothing; a redirect is an answer like any other that is not 2xx.
//!
//! Plain `http` goes only to networks that the operator has named: what is delivered over the Internet is encrypted.
//!
//! Everything is bounded: connecting, an attempt as a whole, and what is read of an answer. One connection to each receiver
//! is kept for a while, since events come one after the other.

use std::{
    collections::BTreeMap,
    fmt, io,
    net::{IpAddr, SocketAddr},
    sync::Arc,
    time::{Duration, Instant},
};

use bytes::Bytes;
use futures_util::{FutureExt, future::BoxFuture};
use http_body_util::{BodyExt, Full, Limited};
use hyper::{
    Request, Response, StatusCode,
    body::Incoming,
    client::conn::http1::{self, SendRequest},
    header::{CONTENT_TYPE, HOST, USER_AGENT},
};
use hyper_util::rt::TokioIo;
use mesto_booking::webhooks::Trouble;
use parking_lot::Mutex;
use tokio::{
    io::{AsyncRead, AsyncWrite},
    net::TcpStream,
};
use tokio_rustls::{
    TlsConnector,
    rustls::{ClientConfig, RootCertStore, crypto::ring, pki_types::ServerName},
};
use url::{Host, Url};

use super::{Messenger, Post, ssrf::may_call};
use crate::{
    limits::{
        WEBHOOK_ANSWER_BYTES, WEBHOOK_ATTEMPT_MS, WEBHOOK_CONNECT_MS, WEBHOOK_IDLE_MS,
        WEBHOOK_REST_MS,
    },
    network::Network,
};

/// Turns a name into addresses.
pub trait Resolve: Send + Sync + fmt::Debug + 'static {
    /// All addresses of a host.
    fn resolve<'a>(&'a self, host: &'a str) -> BoxFuture<'a, io::Result<Vec<IpAddr>>>;
}

/// Resolves as the system does.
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

/// What an operator decides about deliveries.
#[derive(Debug)]
pub struct HttpMessengerOptions {
    /// Networks that may be called beside the public Internet, and by plain `http`.
    pub allowed: Vec<Network>,
    /// Who turns names into addresses.
    pub resolver: Arc<dyn Resolve>,
}

/// Delivers over HTTP.
pub struct HttpMessenger {
    options: HttpMessengerOptions,
    tls: TlsConnector,
    idle: Mutex<BTreeMap<String, (Sender, Instant)>>,
}

type Sender = SendRequest<Full<Bytes>>;

/// What a connection runs over.
trait Stream: AsyncRead + AsyncWrite + Send + Unpin {}
impl<T: AsyncRead + AsyncWrite + Send + Unpin> Stream for T {}

impl HttpMessenger {
    /// One who trusts the certificates that the system trusts.
    #[must_use]
    pub fn new(options: HttpMessengerOptions) -> Self {
        let mut roots = RootCertStore::empty();
        // Without certificates nothing is trusted, which the first delivery tells.
        let found = rustls_native_certs::load_native_certs().certs;
        roots.add_parsable_certificates(found);
        let provider = Arc::new(ring::default_provider());
        let config = ClientConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .expect("the provider has what these versions need")
            .with_root_certificates(roots)
            .with_no_client_auth();
        Self {
            options,
            tls: TlsConnector::from(Arc::new(config)),
            idle: Mutex::default(),
        }
    }

    async fn attempt(&self, post: &Post) -> Result<(), Trouble> {
        let url = Url::parse(post.url.as_str()).map_err(|_| Trouble::Forbidden)?;
        let kept = self.kept(&url);
        let was_kept = kept.is_some();
        let sender = match kept {
            Some(sender) => sender,
            None => self.connect(&url).await?,
        };
        let answered = match exchange(sender, &url, post).await {
            // A receiver may close what is kept at any time; nothing was said over a new one yet.
            Err(_) if was_kept => exchange(self.connect(&url).await?, &url, post).await,
            answered => answered,
        };
        let (sender, response) = answered?;
        let status = response.status();
        self.keep(&url, sender, response).await;
        if status.is_success() {
            return Ok(());
        }
        Err(Trouble::Answered {
            status: status.as_u16(),
        })
    }

    /// A connection to an address that was judged.
    async fn connect(&self, url: &Url) -> Result<Sender, Trouble> {
        let limit = Duration::from_millis(WEBHOOK_CONNECT_MS);
        let connecting = async {
            let stream = self.call(url).await?;
            let stream: Box<dyn Stream> = if url.scheme() == "https" {
                let name = server_name(url).ok_or(Trouble::Forbidden)?;
                let encrypted = self.tls.connect(name, stream).await;
                Box::new(encrypted.map_err(|_| Trouble::Tls)?)
            } else {
                Box::new(stream)
            };
            let (sender, connection) = http1::handshake(TokioIo::new(stream))
                .await
                .map_err(|_| Trouble::Unreachable)?;
            // It ends with the sender, or when the receiver closes it.
            tokio::spawn(connection);
            Ok(sender)
        };
        let connected = tokio::time::timeout(limit, connecting).await;
        connected.map_err(|_| Trouble::TimedOut)?
    }

    /// Opens a connection to the first address of the host that may be called and answers.
    async fn call(&self, url: &Url) -> Result<TcpStream, Trouble> {
        let (began, limit) = (Instant::now(), Duration::from_millis(WEBHOOK_CONNECT_MS));
        let port = url.port_or_known_default().ok_or(Trouble::Forbidden)?;
        let found = match url.host().ok_or(Trouble::Forbidden)? {
            Host::Ipv4(address) => vec![IpAddr::V4(address)],
            Host::Ipv6(address) => vec![IpAddr::V6(address)],
            Host::Domain(name) => {
                let found = self.options.resolver.resolve(name).await;
                found.map_err(|_| Trouble::Unresolved)?
            }
        };
        if found.is_empty() {
            return Err(Trouble::Unresolved);
        }
        let may_be_called = |address: &IpAddr| may_call(&self.options.allowed, url, *address);
        let addresses: Vec<_> = found.into_iter().filter(may_be_called).collect();
        let mut left = u32::try_from(addresses.len()).unwrap_or(u32::MAX);
        let mut trouble = Trouble::Forbidden;
        for address in addresses {
            // One that says nothing must leave time for those after it.
            let share = limit.saturating_sub(began.elapsed()) / left;
            left -= 1;
            let calling = TcpStream::connect(SocketAddr::new(address, port));
            match tokio::time::timeout(share, calling).await {
                Ok(Ok(stream)) => {
                    // A request is one write and an answer; waiting for more to send would only delay it.
                    let _ = stream.set_nodelay(true);
                    return Ok(stream);
                }
                Ok(Err(_)) => trouble = Trouble::Unreachable,
                Err(_) => trouble = Trouble::TimedOut,
            }
        }
        Err(trouble)
    }

    /// The connection that was kept to this receiver, if there is one that can still be used.
    fn kept(&self, url: &Url) -> Option<Sender> {
        let mut idle = self.idle.lock();
        let limit = Duration::from_millis(WEBHOOK_IDLE_MS);
        idle.retain(|_, (sender, since)| !sender.is_closed() && since.elapsed() < limit);
        let (sender, _) = idle.remove(&url.origin().ascii_serialization())?;
        Some(sender)
    }

    /// Reads what is left of an answer, and keeps the connection if that was not much.
    async fn keep(&self, url: &Url, sender: Sender, response: Response<Incoming>) {
        let rest = Limited::new(response.into_body(), WEBHOOK_ANSWER_BYTES).collect();
        // Whoever has said 2xx has taken it, however long they go on talking.
        let rest = tokio::time::timeout(Duration::from_millis(WEBHOOK_REST_MS), rest).await;
        if rest.is_ok_and(|read| read.is_ok()) && !sender.is_closed() {
            let origin = url.origin().ascii_serialization();
            self.idle.lock().insert(origin, (sender, Instant::now()));
        }
    }
}

impl Messenger for HttpMessenger {
    fn deliver<'a>(&'a self, post: &'a Post) -> BoxFuture<'a, Result<(), Trouble>> {
        let limit = Duration::from_millis(WEBHOOK_ATTEMPT_MS);
        async move {
            let attempt = tokio::time::timeout(limit, self.attempt(post));
            attempt.await.map_err(|_| Trouble::TimedOut)?
        }
        .boxed()
    }
}

impl fmt::Debug for HttpMessenger {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("HttpMessenger")
            .field("options", &self.options)
            .finish_non_exhaustive()
    }
}

/// Whose certificate is expected.
fn server_name(url: &Url) -> Option<ServerName<'static>> {
    match url.host()? {
        Host::Ipv4(address) => Some(ServerName::from(IpAddr::V4(address))),
        Host::Ipv6(address) => Some(ServerName::from(IpAddr::V6(address))),
        Host::Domain(name) => ServerName::try_from(name.to_owned()).ok(),
    }
}

/// Sends a request over a connection and waits for the header of its answer.
async fn exchange(
    mut sender: Sender,
    url: &Url,
    post: &Post,
) -> Result<(Sender, Response<Incoming>), Trouble> {
    let request = request(url, post).ok_or(Trouble::Forbidden)?;
    sender.ready().await.map_err(|_| Trouble::Unreachable)?;
    let response = sender.send_request(request).await;
    let response = response.map_err(|_| Trouble::Unreachable)?;
    if response.status() == StatusCode::SWITCHING_PROTOCOLS {
        return Err(Trouble::Answered { status: 101 });
    }
    Ok((sender, response))
}

fn request(url: &Url, post: &Post) -> Option<Request<Full<Bytes>>> {
    let target = &url[url::Position::BeforePath..url::Position::AfterQuery];
    let host = &url[url::Position::BeforeHost..url::Position::AfterPort];
    Request::post(target)
        .header(HOST, host)
        .header(USER_AGENT, concat!("mesto/", env!("CARGO_PKG_VERSION")))
        .header(CONTENT_TYPE, "application/json")
        .header("webhook-id", post.id.to_string())
        .header("webhook-timestamp", post.signed.at_s.to_string())
        .header("webhook-signature", &post.signed.signature)
        .body(Full::new(Bytes::from(post.body.clone())))
        .ok()
}
