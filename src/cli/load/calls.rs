//! Load requests: round-robin over the nodes with one retry, and the classification of responses.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use serde::Deserialize;

use super::mix::RequestKind;
use super::tally::RequestOutcome;
use crate::cli::{Method, Transport};
use crate::config::Address;

/// Longer than any response may take. A request that reaches this timeout counts as failed.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);
/// How long to wait before the one retry after a 503, so that an election has a chance.
const RETRY_PAUSE: Duration = Duration::from_millis(100);

/// The nodes under load.
#[derive(Debug)]
pub(super) struct Nodes {
    http: reqwest::Client,
    addresses: Vec<String>,
    next: AtomicUsize,
}

#[derive(Clone, Debug)]
pub(super) struct Call {
    pub(super) kind: RequestKind,
    pub(super) path: String,
    pub(super) token: String,
    pub(super) body: Option<String>,
    /// The idempotency key; every write has one.
    pub(super) key: Option<String>,
}

#[derive(Debug)]
pub(super) struct CallResponse {
    pub(super) outcome: RequestOutcome,
    pub(super) retried: bool,
    pub(super) body: Bytes,
}

#[derive(Default, Deserialize)]
struct Problem {
    #[serde(default)]
    code: String,
}

impl Nodes {
    pub(super) async fn new(transport: &Transport, addresses: &[Address]) -> anyhow::Result<Self> {
        let http = transport.client_builder().connect_timeout(CONNECT_TIMEOUT).build()?;
        let addresses = join_all(addresses.iter().map(|address| transport.url(address, ""))).await;
        Ok(Self { http, addresses, next: AtomicUsize::new(0) })
    }

    /// Sends to the next node that takes a connection; if that cannot serve, once more to the next
    /// such node after it.
    pub(super) async fn send(&self, call: &Call) -> CallResponse {
        let begin = self.next.fetch_add(1, Ordering::Relaxed) % self.addresses.len();
        let mut turn = begin;
        let mut answer = self.try_reachable(call, &mut turn).await;

        let pause = match &answer {
            Ok((503, _)) => Some(RETRY_PAUSE),
            Ok(_) => None,
            Err(_) => Some(Duration::ZERO),
        };
        if let Some(pause) = pause {
            tokio::time::sleep(pause).await;
            answer = self.try_reachable(call, &mut turn).await;
        }

        // Skipping a node that takes no connection counts as a retry too.
        let retried = turn > begin + 1;
        judge(call.kind, answer, retried)
    }

    /// Goes round the nodes from `turn`, once at the most, until one takes the connection; `turn`
    /// is then behind that one.
    async fn try_reachable(&self, call: &Call, turn: &mut usize) -> Result<(u16, Bytes), String> {
        let end = *turn + self.addresses.len();
        let round = async {
            loop {
                let address = &self.addresses[*turn % self.addresses.len()];
                *turn += 1;
                match self.try_once(call, address).await {
                    Err(error) if !error.is_connect() => return Err("connection broken"),
                    Err(_) if *turn == end => return Err("no connection"),
                    Err(_) => {}
                    Ok(answer) => return Ok(answer),
                }
            }
        };
        tokio::time::timeout(REQUEST_TIMEOUT, round)
            .await
            .unwrap_or(Err("timeout"))
            .map_err(str::to_owned)
    }

    async fn try_once(&self, call: &Call, address: &str) -> reqwest::Result<(u16, Bytes)> {
        let url = format!("{address}{}", call.path);
        let method =
            if call.kind == RequestKind::Availability { Method::GET } else { Method::POST };
        let mut request = self.http.request(method, url).bearer_auth(&call.token);
        if let Some(key) = &call.key {
            request = request.header("Idempotency-Key", key);
        }
        if let Some(body) = &call.body {
            request = request.header("Content-Type", "application/json").body(body.clone());
        }

        let response = request.send().await?;
        let status = response.status().as_u16();
        let body = response.bytes().await?;
        Ok((status, body))
    }
}

/// Classifies a response. Any response that a correct cluster never gives is *unexpected*.
fn judge(kind: RequestKind, answer: Result<(u16, Bytes), String>, retried: bool) -> CallResponse {
    let (status, body) = match answer {
        Ok(answer) => answer,
        Err(cause) => {
            return CallResponse {
                outcome: RequestOutcome::Failed(cause),
                retried,
                body: Bytes::new(),
            };
        }
    };

    let code = || serde_json::from_slice::<Problem>(&body).unwrap_or_default().code;
    let outcome = match (kind, status) {
        (RequestKind::Availability | RequestKind::Cancel, 200) | (RequestKind::Book, 201) => {
            RequestOutcome::Done
        }
        (RequestKind::Book, 409) => match code().as_str() {
            "slot_taken" | "user_already_booked" => RequestOutcome::Conflict,
            other => RequestOutcome::Unexpected(format!("409 {other}")),
        },
        (_, 429 | 503) => RequestOutcome::Failed(format!("{status} {}", code())),
        _ => RequestOutcome::Unexpected(format!("{status} {}", code())),
    };
    CallResponse { outcome, retried, body }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    fn outcome(kind: RequestKind, status: u16, code: &str) -> RequestOutcome {
        let body = Bytes::from(format!("{{\"code\":\"{code}\"}}"));
        judge(kind, Ok((status, body)), false).outcome
    }

    #[tokio::test]
    async fn dead_nodes_are_skipped() -> anyhow::Result<()> {
        // Bound, so that nobody else gets the port, but not listening.
        let socket = tokio::net::TcpSocket::new_v4()?;
        socket.bind(([127, 0, 0, 1], 0).into())?;
        let down: Address = socket.local_addr()?.to_string().parse()?;
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
        let up: Address = listener.local_addr()?.to_string().parse()?;
        let router = axum::Router::new().fallback(async || "");
        tokio::spawn(axum::serve(listener, router).into_future());
        let call = Call {
            kind: RequestKind::Availability,
            path: "/".to_owned(),
            token: "token".to_owned(),
            body: None,
            key: None,
        };

        let nodes = Nodes::new(&Transport::default(), &[down.clone(), down.clone(), up]).await?;
        for retried in [true, true, false] {
            let reply = nodes.send(&call).await;
            assert_eq!((reply.outcome, reply.retried), (RequestOutcome::Done, retried));
        }
        let reply = Nodes::new(&Transport::default(), &[down]).await?.send(&call).await;
        assert_eq!(reply.outcome, RequestOutcome::Failed("no connection".to_owned()));
        Ok(())
    }

    #[test]
    fn responses_are_classified_by_status_and_code() {
        assert_eq!(outcome(RequestKind::Availability, 200, ""), RequestOutcome::Done);
        assert_eq!(outcome(RequestKind::Book, 201, ""), RequestOutcome::Done);
        assert_eq!(outcome(RequestKind::Cancel, 200, ""), RequestOutcome::Done);
        assert_eq!(outcome(RequestKind::Book, 409, "slot_taken"), RequestOutcome::Conflict);
        assert_eq!(
            outcome(RequestKind::Book, 409, "user_already_booked"),
            RequestOutcome::Conflict
        );
        assert_eq!(
            outcome(RequestKind::Book, 503, "no_leader"),
            RequestOutcome::Failed("503 no_leader".to_owned())
        );
    }

    #[test]
    fn impossible_response_is_unexpected() {
        for (kind, status, code) in [
            (RequestKind::Book, 500, "internal"),
            (RequestKind::Book, 409, "quota_exceeded"),
            (RequestKind::Book, 422, "off_grid"),
            (RequestKind::Book, 200, ""),
            (RequestKind::Cancel, 404, "not_found"),
            (RequestKind::Cancel, 409, "already_started"),
            (RequestKind::Availability, 401, "unauthorized"),
        ] {
            let judged = outcome(kind, status, code);
            assert_matches!(judged, RequestOutcome::Unexpected(_), "{kind:?} {status}: {judged:?}");
        }
    }

    #[test]
    fn response_without_a_problem_document_is_still_named() {
        let judged = judge(RequestKind::Book, Ok((502, Bytes::from_static(b"<html>"))), true);
        assert_eq!(judged.outcome, RequestOutcome::Unexpected("502 ".to_owned()));
        assert!(judged.retried);
    }
}
