//! A client of the HTTP API, for commands.
//!
//! The client knows several nodes and needs one of them. A request goes to each in turn until one
//! responds. After a retryable response or a broken connection, the client pauses and tries another
//! node, until the timeout. Retrying writes is safe because each carries an idempotency key: a
//! retry of a write that took effect gets the first response. `client/failover.rs` decides when to
//! move to the next node.
//!
//! It never follows redirections and uses no proxy: the operator token goes to the nodes that were
//! named, and nowhere else.

mod args;
mod failover;
mod page_form;
pub(super) mod probe;
mod transport;

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::time::Duration;

use parking_lot::Mutex;
use rand::Rng as _;
use serde_json::Value;
use thiserror::Error;

pub use args::ClusterArgs;
pub(super) use failover::{NodeFailure, RequestAttempts};
pub(super) use page_form::PageSession;
pub use reqwest::Method;
pub(super) use transport::NO_TLS;
pub use transport::{Server, TlsArgs, Transport};

use crate::config::Address;
use mesto_service::shared::{SNAPSHOT_S, UPLOAD_S};

/// How long one try may take.
const TRY_TIMEOUT: Duration = Duration::from_secs(10);
/// The timeout of one attempt for a request that makes a node build a snapshot.
pub(super) const LONG_TRY_TIMEOUT: Duration = Duration::from_secs(SNAPSHOT_S + 30);
/// The timeout of one attempt for an upload.
const UPLOAD_TIMEOUT: Duration = Duration::from_secs(UPLOAD_S + 60);
/// How long a connection may take to open.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);
/// The maximum size of a response.
const MAX_ANSWER_BYTES: usize = 16 * 1024 * 1024;

#[derive(Clone)]
pub struct Client {
    http: reqwest::Client,
    transport: Transport,
    nodes: Vec<Address>,
    token: Option<String>,
    timeout: Duration,
    /// How long one try may take.
    try_timeout: Duration,
    /// The position of the node that served last.
    next: Arc<AtomicUsize>,
    /// The warnings that were printed.
    warnings: Arc<Mutex<BTreeSet<String>>>,
}

/// A node's response.
#[derive(Clone, Debug)]
pub struct NodeResponse {
    pub status: u16,
    /// The body; `null` where it is empty or no JSON.
    pub body: Value,
}

/// The reason why a request got no response, or an unwanted one.
#[derive(Debug, Error)]
pub enum ClientError {
    #[error("cannot set up the HTTP client: {0}")]
    Setup(#[source] reqwest::Error),
    /// No node served the request in time.
    #[error("no node answered {request} with a result within {} s:{nodes}", .timeout.as_secs())]
    NoAnswer {
        /// Method and path.
        request: String,
        /// The latest failure of each node, one a line.
        nodes: String,
        /// How long it was tried.
        timeout: Duration,
    },
    /// The request failed, and the nodes that respond reach too few voters.
    #[error("the cluster has no majority ({cause}), so {request} got no result:{nodes}")]
    NoMajority {
        /// Method and path.
        request: String,
        /// A description of the missing voters.
        cause: String,
        /// The latest failure of each node, one a line.
        nodes: String,
    },
    #[error("{request} was refused with {status} {code}: {detail}")]
    Refused {
        /// Method and path.
        request: String,
        status: u16,
        code: String,
        detail: String,
    },
}

impl NodeResponse {
    /// The `code` of a problem, or an empty text.
    pub fn code(&self) -> &str {
        self.body["code"].as_str().unwrap_or_default()
    }

    /// Status, code and detail of a problem, for people.
    pub fn problem(&self) -> String {
        let head = format!("{} {}", self.status, self.code());
        match self.detail() {
            detail if detail.is_empty() => head.trim_end().to_owned(),
            detail => format!("{head}: {detail}"),
        }
    }

    fn detail(&self) -> String {
        let text = |name: &str| self.body[name].as_str().unwrap_or_default().to_owned();
        let mut detail = text("detail");
        if detail.is_empty() {
            detail = text("title");
        }

        for field in self.body["errors"].as_array().into_iter().flatten() {
            let part = |name: &str| field[name].as_str().unwrap_or_default();
            detail.push_str("; ");
            detail.push_str(part("pointer"));
            detail.push_str(": ");
            detail.push_str(part("detail"));
        }
        detail
    }

    /// Returns the error for an unwanted response to this request.
    pub fn refused(&self, method: &Method, path: &str) -> ClientError {
        ClientError::Refused {
            request: format!("{method} {path}"),
            status: self.status,
            code: self.code().to_owned(),
            detail: self.detail(),
        }
    }

    pub fn is_success(&self) -> bool {
        (200..300).contains(&self.status)
    }

    /// Whether the same request may be sent again: overload, or no leader at the moment.
    pub fn is_retryable(&self) -> bool {
        matches!(self.status, 429 | 502 | 503 | 504)
            && self.body["retryable"].as_bool().unwrap_or(true)
    }
}

impl Client {
    /// Creates a plain HTTP client for these nodes, which retries for up to `timeout`.
    pub fn new(nodes: Vec<Address>, timeout: Duration) -> Result<Self, ClientError> {
        Self::over(Transport::default(), nodes, timeout)
    }

    /// Like [`Client::new`], over any transport.
    pub fn over(
        transport: Transport,
        nodes: Vec<Address>,
        timeout: Duration,
    ) -> Result<Self, ClientError> {
        let http = transport
            .client_builder()
            .connect_timeout(CONNECT_TIMEOUT)
            .build()
            .map_err(ClientError::Setup)?;
        Ok(Self {
            http,
            transport,
            nodes,
            token: None,
            timeout,
            try_timeout: TRY_TIMEOUT,
            next: Arc::default(),
            warnings: Arc::default(),
        })
    }

    /// The same client, presenting a bearer token.
    #[must_use]
    pub fn with_token(mut self, token: &str) -> Self {
        self.token = Some(token.to_owned());
        self
    }

    /// The same client, presenting nothing.
    #[must_use]
    pub fn without_token(mut self) -> Self {
        self.token = None;
        self
    }

    /// The same client, asking one node only.
    #[must_use]
    pub fn only(mut self, node: Address) -> Self {
        self.nodes = vec![node];
        self
    }

    /// Returns the client with a timeout for slow operations, as long as a node's longest.
    #[must_use]
    pub fn patient(mut self) -> Self {
        self.try_timeout = LONG_TRY_TIMEOUT;
        self
    }

    pub fn transport(&self) -> &Transport {
        &self.transport
    }

    pub fn nodes(&self) -> &[Address] {
        &self.nodes
    }

    /// Sends a request to the first node that responds, and returns the response regardless of its
    /// status. `path` begins with a slash and may hold a query.
    pub async fn send(
        &self,
        method: Method,
        path: &str,
        body: Option<&Value>,
    ) -> Result<NodeResponse, ClientError> {
        let key = new_key();
        let mut failover = RequestAttempts::new(self, &method, path);
        loop {
            let node = failover.node()?;
            let attempt = self.try_once(node, method.clone(), path, body, &key);
            let failure = match self.unless_hung(node, 1, attempt).await {
                Ok(answer) if answer.is_retryable() => NodeFailure::Unavailable(answer),
                Ok(answer) => {
                    failover.served(node);
                    return Ok(answer);
                }
                Err(failure) => failure,
            };
            Box::pin(failover.failed(node, failure)).await?;
        }
    }

    /// Sends a request, and treats any unsuccessful response as an error.
    pub async fn expect(
        &self,
        method: Method,
        path: &str,
        body: Option<&Value>,
    ) -> Result<Value, ClientError> {
        let answer = self.send(method.clone(), path, body).await?;
        if answer.is_success() {
            return Ok(answer.body);
        }

        let mut error = answer.refused(&method, path);
        // A leader that has lost its majority refuses a change by itself, and names only the nodes
        // that this change needs.
        if let ClientError::Refused { code, detail, .. } = &mut error
            && code == "cluster_refused"
            && let Some(cause) = Box::pin(self.missing_majority()).await
        {
            *detail += &format!("; the cluster has no majority ({cause})");
        }
        Err(error)
    }

    /// Sends a request to one node, once.
    pub async fn try_once(
        &self,
        node: &Address,
        method: Method,
        path: &str,
        body: Option<&Value>,
        key: &str,
    ) -> Result<NodeResponse, reqwest::Error> {
        let is_write = method != Method::GET;
        let request = self.http.request(method, self.transport.url(node, path).await);
        let mut request = request.timeout(self.try_timeout);
        if is_write {
            request = request.header("Idempotency-Key", key);
        }
        if let Some(body) = body {
            request = request.json(body);
        }
        self.execute(request).await
    }

    /// Posts a file to one node, once, and waits as long as a node may work on it.
    pub(crate) async fn upload(
        &self,
        node: &Address,
        path: &str,
        file: bytes::Bytes,
    ) -> Result<NodeResponse, reqwest::Error> {
        let request = self.http.post(self.transport.url(node, path).await).body(file);
        self.execute(request.timeout(UPLOAD_TIMEOUT)).await
    }

    /// Sends the request with the token, and reads at most [`MAX_ANSWER_BYTES`] of the response.
    async fn execute(
        &self,
        mut request: reqwest::RequestBuilder,
    ) -> Result<NodeResponse, reqwest::Error> {
        if let Some(token) = &self.token {
            request = request.bearer_auth(token);
        }

        let mut response = request.send().await?;
        let status = response.status().as_u16();
        let mut bytes = Vec::new();
        while let Some(chunk) = response.chunk().await? {
            if bytes.len() + chunk.len() > MAX_ANSWER_BYTES {
                break;
            }
            bytes.extend_from_slice(&chunk);
        }
        Ok(NodeResponse { status, body: serde_json::from_slice(&bytes).unwrap_or(Value::Null) })
    }

    /// Requests a large body from one node, to be read as a stream. An unsuccessful response is
    /// returned as the inner error.
    pub(crate) async fn open(
        &self,
        node: &Address,
        path: &str,
        timeout: Duration,
    ) -> Result<Result<reqwest::Response, NodeResponse>, reqwest::Error> {
        let mut request = self.http.get(self.transport.url(node, path).await);
        if let Some(token) = &self.token {
            request = request.bearer_auth(token);
        }
        let response = request.timeout(timeout).send().await?;

        if response.status().is_success() {
            return Ok(Ok(response));
        }
        let status = response.status().as_u16();
        let body = response.json().await.unwrap_or(Value::Null);
        Ok(Err(NodeResponse { status, body }))
    }
}

/// The innermost cause: `connection refused` says more than `error sending request`.
pub(crate) fn root_cause(error: &(dyn std::error::Error + 'static)) -> String {
    let mut cause = error;
    while let Some(inner) = cause.source() {
        cause = inner;
    }
    transport::explain(cause).unwrap_or_else(|| cause.to_string())
}

/// A new idempotency key.
pub(crate) fn new_key() -> String {
    let mut bytes = [0_u8; 16];
    rand::rng().fill_bytes(&mut bytes);
    format!("mesto-{:032x}", u128::from_be_bytes(bytes))
}

impl fmt::Debug for Client {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("Client")
            .field("nodes", &self.nodes)
            .field("token", &self.token.as_ref().map(|_| "[redacted]"))
            .field("timeout", &self.timeout)
            .finish_non_exhaustive()
    }
}
