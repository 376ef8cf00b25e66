//! The transport for frames between nodes, and its implementation over TCP.
//!
//! It is a trait, so that a simulated network can replace sockets.
//!
//! A connection carries frames: questions one way, and their answers in the same order the other
//! way. The other end is [`crate::peer::listener`]. A node whose disk has [`gate::REQUIRES_TLS`]
//! opens it with mutual TLS, and never falls back. Before that it begins as an HTTP/1.1 request for
//! an upgrade, whose answer brings a challenge that only a peer can meet. A node that has missed
//! the raise of the format is told there to use TLS, before it has sent a frame.
//!
//! Lanes keep what is urgent from queueing behind what is large: each lane has connections of its
//! own, so a heartbeat never waits for a big append, nor a client's command for a snapshot. Every
//! call has a deadline.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::http::{HeaderName, HeaderValue, header};
use bytes::Bytes;
use futures_util::future::BoxFuture;
use parking_lot::{Mutex, RwLock};
use thiserror::Error;
use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt};
use tokio::sync::{oneshot, watch};
use tokio::time::Instant;

use crate::gate;
pub(crate) use crate::peer::frames::Frames;
pub use crate::peer::frames::MAX_FRAME_BYTES;
use crate::peer::pipeline::Pipeline;
use crate::peer::tls::{self, CertificateAuthority, SetupError, TCP_TIMEOUT, Tls};
use crate::peer::wire::{Challenge, ClusterKey};
use crate::peer::{announcement, dns};
use crate::window;

/// Which connections a call uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lane {
    /// The leader's entries. Pipelined.
    Log,
    /// The leader's questions whether it still leads. Pipelined.
    Confirmation,
    /// Heartbeats, votes, hand-overs, read indexes and status: small and urgent.
    Heartbeat,
    Snapshot,
    /// Forwarded commands and operators' requests.
    Forward,
    /// A new connection for each call, which shows whether one can be opened.
    Unpooled,
}

impl Lane {
    /// The lanes whose calls share one connection and keep their order. On the others, each call
    /// has a connection to itself.
    pub(crate) const PIPELINED: [Self; 2] = [Self::Log, Self::Confirmation];
}

/// How many lanes keep their connections: all but [`Lane::Unpooled`], which comes last.
const LANES: usize = 5;
/// The protocol name in the HTTP `Upgrade` header.
pub(crate) const UPGRADE: HeaderValue = HeaderValue::from_static("mesto-peer");
/// The header with the challenge that a client must answer before it uses the upgraded connection.
pub(crate) const CHALLENGE: HeaderName = HeaderName::from_static("mesto-challenge");
/// The `Upgrade` header with which a node refuses a connection in clear.
pub(crate) const TLS_REQUIRED: HeaderValue = HeaderValue::from_static("TLS/1.3");
/// The most idle connections that a lane keeps to one node.
const MAX_IDLE: usize = window::MAX_SLOTS;
/// How long an idle connection is kept.
pub(crate) const IDLE_TIME: Duration = Duration::from_secs(30);
/// How long a connection may take to open, with the lookup of a name and up to four round trips.
pub(crate) const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);

/// Why a call has no answer.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum TransportError {
    /// No connection could be made: the frame was certainly not delivered.
    #[error("cannot connect to {0}")]
    Unreachable(String),
    /// It may or may not have been delivered.
    #[error("no answer from {0}")]
    Lost(String),
}

/// Carries a frame to the node at `address` (`host:port`) and its answer back.
pub trait Transport: Send + Sync + 'static {
    /// Ends within `timeout`. On a pipelined lane, that counts from when the connection is open and
    /// the calls before are answered.
    fn call<'a>(
        &'a self,
        lane: Lane,
        address: &'a str,
        frame: Bytes,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<Bytes, TransportError>>;

    /// Closes the idle connections to `address`, because another node has answered on one. Its name
    /// may have moved.
    fn disconnect(&self, address: &str) {
        let _ = address;
    }

    /// Tells the format of this node's disk: at start, and at each raise before any frame of that
    /// format is sent.
    fn set_format(&self, format: u32) {
        let _ = format;
    }

    /// Carries a question to [`Receive::announce`] at `address`, whatever secret the node there
    /// has. Ends within a second.
    fn ask<'a>(&'a self, _address: &'a str, _question: Bytes) -> BoxFuture<'a, Option<Bytes>> {
        Box::pin(async { None })
    }
}

/// The receiving end of a transport.
pub trait Receive: Send + Sync + 'static {
    /// Handles a frame and returns the answer's frame, or `None` if the frame is not authentic.
    fn receive(&self, frame: Bytes) -> BoxFuture<'_, Option<Bytes>>;

    /// Tells anybody which cluster this node belongs to, and whether it serves.
    fn announce(&self, _question: &[u8]) -> Option<Bytes> {
        None
    }
}

/// Frames over TCP. Except in a `Pipeline`, a connection carries one call at a time, and waits
/// for the next one afterwards; where a call is given up, its connection is closed. A connection
/// that is still being opened then is finished, for the next call: to a distant peer, that takes
/// longer than a heartbeat may.
#[derive(Clone)]
pub struct HttpTransport {
    client: reqwest::Client,
    /// For connections in clear. These have ended by the time that a secret can be rotated.
    pub(crate) key: ClusterKey,
    tls: Arc<RwLock<Arc<Tls>>>,
    /// Whether this node speaks nothing but TLS.
    pub(crate) tls_only: watch::Sender<bool>,
    /// For each lane, the pool of each address.
    lanes: Arc<[Mutex<BTreeMap<String, Pool>>; LANES]>,
}

pub(crate) trait Stream: AsyncRead + AsyncWrite + Send + Unpin {}

impl<S: AsyncRead + AsyncWrite + Send + Unpin> Stream for S {}

pub(crate) struct Connection {
    pub(crate) frames: Frames<Box<dyn Stream>>,
    pub(crate) is_encrypted: bool,
}

/// The connections of one lane to one address.
#[derive(Default)]
struct Pool {
    /// The idle connections, each with the time at which it became idle.
    idle: Vec<(Instant, Connection)>,
    /// Held while one is being opened, so that a silent peer is not sent one attempt for each call.
    opening: Arc<tokio::sync::Mutex<()>>,
    /// Told when a connection becomes idle.
    returned: Arc<tokio::sync::Notify>,
    /// The one connection of a pipelined lane.
    pipeline: Option<Pipeline>,
}

/// A builder of clients that talk plain HTTP to nodes. It ignores proxy variables and loads no
/// certificates.
///
/// The webhook client enables TLS in reqwest for the whole workspace. After that
/// `reqwest::Client::new()` panics without a crypto provider, and with one it reads the system's
/// certificates.
#[expect(clippy::disallowed_methods, reason = "it replaces the defaults")]
pub fn http_client_builder() -> reqwest::ClientBuilder {
    // This fails only if a provider is installed already.
    let _ = Arc::unwrap_or_clone(tls::tls_provider()).install_default();
    reqwest::Client::builder().no_proxy().tls_certs_only([])
}

impl HttpTransport {
    /// Connections are made when they are first needed, to nodes that share the key. Fails only
    /// where TLS or the HTTP client cannot be set up.
    pub fn new(key: ClusterKey) -> Result<Self, SetupError> {
        let authority = CertificateAuthority::derive(&key)?;
        let client = http_client_builder()
            .tcp_nodelay(true)
            .dns_resolver(Arc::new(dns::Resolver))
            .connect_timeout(TCP_TIMEOUT)
            .pool_max_idle_per_host(0)
            .redirect(reqwest::redirect::Policy::none());

        Ok(Self {
            client: client.build().map_err(SetupError::of)?,
            key,
            tls: Arc::new(RwLock::new(Arc::new(Tls::new(&authority, &[&authority])?))),
            tls_only: watch::Sender::new(false),
            lanes: Arc::default(),
        })
    }

    /// Shows a certificate of `own` in new connections, and accepts those of the `others` too. Open
    /// connections stay; each of their frames is checked against the node's keys.
    pub fn set_keys(&self, own: &ClusterKey, others: &[ClusterKey]) -> Result<(), SetupError> {
        let trusted = [own].into_iter().chain(others).map(CertificateAuthority::derive);
        let trusted = trusted.collect::<Result<Vec<_>, _>>()?;
        *self.tls.write() = Arc::new(Tls::new(&trusted[0], &Vec::from_iter(&trusted))?);
        Ok(())
    }

    pub(crate) fn tls(&self) -> Arc<Tls> {
        Arc::clone(&self.tls.read())
    }

    /// Makes a call on the lane's shared connection, and replaces that first if it has ended.
    async fn call_pipelined(
        &self,
        lane: Lane,
        address: &str,
        frame: Bytes,
        timeout: Duration,
    ) -> Result<Bytes, TransportError> {
        let queued = self.with_pool(lane, address, |pool| {
            pool.pipeline.take_if(|pipeline| !pipeline.is_open());
            let pipeline = pool.pipeline.get_or_insert_with(|| self.open_pipeline(address));
            pipeline.call(frame, timeout)
        });

        let answer = queued.ok_or_else(|| unreachable(address))?.await;
        answer.map_err(|_| TransportError::Lost(address.to_owned()))?
    }

    /// Makes a call on a connection that it has to itself. Only an answered call returns its
    /// connection to the pool.
    async fn call_exclusive(
        &self,
        lane: Lane,
        address: &str,
        frame: Bytes,
        timeout: Duration,
    ) -> Result<Bytes, TransportError> {
        let end = Instant::now() + timeout;
        let mut connection = tokio::time::timeout_at(end, self.connection(lane, address))
            .await
            .map_err(|_| unreachable(address))??;

        // From here on the frame may have been delivered, so a failure makes the call lost.
        let exchange = async {
            connection.frames.send(&frame).await?;
            connection.frames.receive().await
        };
        let Ok(Ok(Some(answer))) = tokio::time::timeout_at(end, exchange).await else {
            return Err(TransportError::Lost(address.to_owned()));
        };

        if lane != Lane::Unpooled {
            self.return_to_pool(lane, address, connection);
        }
        Ok(answer)
    }

    fn open_pipeline(&self, address: &str) -> Pipeline {
        let transport = self.clone();
        let to = address.to_owned();
        let connecting = async move {
            let opened = tokio::time::timeout(CONNECT_TIMEOUT, transport.connect(&to)).await;
            opened.map_err(|_| unreachable(&to))?
        };
        Pipeline::open(address.to_owned(), connecting, self.tls_only.subscribe())
    }

    /// An idle connection, or a new one.
    async fn connection(&self, lane: Lane, address: &str) -> Result<Connection, TransportError> {
        if lane == Lane::Unpooled {
            return Box::pin(self.connect(address)).await;
        }

        if let Some(idle) = self.take_idle(lane, address) {
            return Ok(idle);
        }

        // New connections can fail while the open ones work, so whichever comes first is taken.
        tokio::select! {
            biased;
            opened = self.open(lane, address) => opened,
            idle = self.await_idle(lane, address) => Ok(idle),
        }
    }

    async fn await_idle(&self, lane: Lane, address: &str) -> Connection {
        let returned = self.with_pool(lane, address, |pool| Arc::clone(&pool.returned));
        loop {
            returned.notified().await;
            if let Some(idle) = self.take_idle(lane, address) {
                return idle;
            }
        }
    }

    /// Opens a connection, which goes into the pool if the caller stops waiting.
    async fn open(&self, lane: Lane, address: &str) -> Result<Connection, TransportError> {
        let opening = self.with_pool(lane, address, |pool| Arc::clone(&pool.opening));
        let turn = opening.lock_owned().await;

        // A connection may have become idle while this call waited for its turn.
        if let Some(idle) = self.take_idle(lane, address) {
            return Ok(idle);
        }

        // A task of its own keeps the turn until the attempt has ended, even if the caller gives
        // up.
        let (sender, receiver) = oneshot::channel();
        let transport = self.clone();
        let to = address.to_owned();
        tokio::spawn(async move {
            let opened = tokio::time::timeout(CONNECT_TIMEOUT, transport.connect(&to)).await;
            if let Ok(opened) = opened
                && let Err(Ok(unwanted)) = sender.send(opened)
            {
                transport.return_to_pool(lane, &to, unwanted);
            }
            drop(turn);
        });
        let connection = receiver.await.map_err(|_| unreachable(address))??;

        // The format may have risen meanwhile.
        if !self.may_use(&connection) {
            return Err(unreachable(address));
        }
        Ok(connection)
    }

    fn may_use(&self, connection: &Connection) -> bool {
        connection.is_encrypted || !*self.tls_only.borrow()
    }

    /// Opens a connection: in clear while the formats of both ends allow that, and otherwise with
    /// TLS.
    pub(crate) async fn connect(&self, address: &str) -> Result<Connection, TransportError> {
        let tls_only = *self.tls_only.borrow();
        if !tls_only && let Some(connection) = Box::pin(self.connect_in_clear(address)).await? {
            return Ok(connection);
        }

        match Box::pin(tls::connect(&self.tls().client, address)).await {
            Ok(stream) => {
                Ok(Connection { frames: Frames::new(Box::new(stream)), is_encrypted: true })
            }
            Err(error) if tls::is_other_authority(&error) => {
                Err(unreachable(&format!("{address}: it has another cluster secret")))
            }
            Err(error) if tls::is_not_tls(&error) => Err(unreachable(&format!(
                "{address}: it does not speak TLS, which format {} needs; it runs mesto 0.1.0, or this is not a peer address",
                gate::REQUIRES_TLS.format()
            ))),
            Err(_) => Err(unreachable(address)),
        }
    }

    /// Opens a connection by an HTTP upgrade, and meets the peer's challenge. Returns `None` if the
    /// peer asks for TLS instead.
    async fn connect_in_clear(&self, address: &str) -> Result<Option<Connection>, TransportError> {
        let request = self
            .client
            .get(format!("http://{address}/peer"))
            .header(header::CONNECTION, "upgrade")
            .header(header::UPGRADE, UPGRADE);
        let response = request.send().await.map_err(|_| unreachable(address))?;
        if response.headers().get(header::UPGRADE) == Some(&TLS_REQUIRED) {
            return Ok(None);
        }

        let challenge = response
            .headers()
            .get(CHALLENGE)
            .and_then(Challenge::read)
            .ok_or_else(|| unreachable(address))?;
        let mut stream = response.upgrade().await.map_err(|_| unreachable(address))?;
        stream.write_all(&challenge.meet(&self.key)).await.map_err(|_| unreachable(address))?;

        Ok(Some(Connection { frames: Frames::new(Box::new(stream)), is_encrypted: false }))
    }

    #[cfg(test)]
    pub(crate) fn idle_connections(&self) -> usize {
        let idle = |pools: &BTreeMap<String, Pool>| {
            pools.values().map(|pool| pool.idle.len()).sum::<usize>()
        };
        self.lanes.iter().map(|lane| idle(&lane.lock())).sum()
    }

    /// Runs `work` on the pool of this lane and address, under the lane's lock.
    fn with_pool<T>(&self, lane: Lane, address: &str, work: impl FnOnce(&mut Pool) -> T) -> T {
        let mut pools = self.lanes[lane as usize].lock();
        if let Some(pool) = pools.get_mut(address) {
            return work(pool);
        }

        // A new address is rare, so this is the time to forget the pools that are no longer in use.
        pools.retain(|_, pool| {
            pool.idle.retain(|(since, _)| since.elapsed() < IDLE_TIME);
            let has_pipeline = pool.pipeline.as_ref().is_some_and(Pipeline::is_open);
            has_pipeline || !pool.idle.is_empty() || Arc::strong_count(&pool.opening) > 1
        });
        work(pools.entry(address.to_owned()).or_default())
    }

    /// Takes the most recently used idle connection that is still usable. Unusable ones that it
    /// meets are closed.
    fn take_idle(&self, lane: Lane, address: &str) -> Option<Connection> {
        self.with_pool(lane, address, |pool| {
            loop {
                let (since, mut connection) = pool.idle.pop()?;
                if since.elapsed() < IDLE_TIME
                    && self.may_use(&connection)
                    && connection.frames.is_open()
                {
                    return Some(connection);
                }
            }
        })
    }

    fn return_to_pool(&self, lane: Lane, address: &str, connection: Connection) {
        self.with_pool(lane, address, |pool| {
            if pool.idle.len() < MAX_IDLE {
                pool.idle.push((Instant::now(), connection));
                pool.returned.notify_one();
            }
        });
    }
}

impl Transport for HttpTransport {
    fn call<'a>(
        &'a self,
        lane: Lane,
        address: &'a str,
        frame: Bytes,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<Bytes, TransportError>> {
        if Lane::PIPELINED.contains(&lane) {
            Box::pin(self.call_pipelined(lane, address, frame, timeout))
        } else {
            Box::pin(self.call_exclusive(lane, address, frame, timeout))
        }
    }

    fn disconnect(&self, address: &str) {
        for lane in self.lanes.iter() {
            if let Some(pool) = lane.lock().get_mut(address) {
                pool.idle.clear();
                pool.pipeline = None;
            }
        }
    }

    fn set_format(&self, format: u32) {
        if gate::REQUIRES_TLS.is_enabled(format) {
            self.tls_only.send_replace(true);
        }
    }

    fn ask<'a>(&'a self, address: &'a str, question: Bytes) -> BoxFuture<'a, Option<Bytes>> {
        Box::pin(async move { announcement::ask(address, &question).await })
    }
}

/// The error for any failure before there is a connection. No frame has been sent by then.
fn unreachable(address: &str) -> TransportError {
    TransportError::Unreachable(address.to_owned())
}
