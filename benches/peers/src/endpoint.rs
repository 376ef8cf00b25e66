//! The HTTP endpoint that a team would put in front of a store, with JSON and a verified token.
//!
//! As little as can be called an API: no idempotency, no rules, no problem documents, no limits of
//! its own. The user is the one that the token names.

use std::future::Future;
use std::sync::Arc;

use anyhow::Context as _;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse as _, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use serde::{Deserialize, Serialize};

use crate::drive::{Answer, Client};
use crate::http::{Http, Request};
use crate::plan::Booking;
use crate::token::Tokens;

/// The key of all tokens here. It guards nothing: servers listen on loopback, and end with the run.
const KEY: &[u8] = b"a key for measuring, which guards nothing";

/// The store behind the endpoint.
pub(crate) trait Backend: Send + Sync + 'static {
    /// Whether the booking was written; false where desk or user have something in that slot.
    fn book(&self, booking: Booking) -> impl Future<Output = anyhow::Result<bool>> + Send;

    /// The id of the node that leads, where there is such a thing.
    fn leader(&self) -> impl Future<Output = Option<u64>> + Send {
        std::future::ready(None)
    }

    /// Counts the stored bookings.
    fn audit(&self) -> impl Future<Output = anyhow::Result<Audit>> + Send {
        std::future::ready(Ok(Audit::default()))
    }
}

/// Nothing behind the endpoint: the ceiling of everything that has one.
#[derive(Debug)]
pub(crate) struct Nothing;

impl Backend for Nothing {
    async fn book(&self, _booking: Booking) -> anyhow::Result<bool> {
        Ok(true)
    }
}

/// A peer's own count of its stored bookings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Audit {
    pub(crate) stored: u64,
    /// Different pairs of desk and slot, and of user and slot; the same number, where nothing was
    /// booked twice.
    pub(crate) desk_slots: u64,
    pub(crate) user_slots: u64,
}

/// The status that an endpoint reports for its process.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct Facts {
    pub(crate) leader: Option<u64>,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Wanted {
    desk: u32,
    slot: u32,
}

#[derive(Debug, Serialize)]
struct ErrorBody {
    code: &'static str,
    detail: String,
}

struct EndpointState<S> {
    backend: S,
    tokens: Tokens,
}

/// Serves on loopback until the process ends.
pub(crate) async fn serve<S: Backend>(port: u16, backend: S) -> anyhow::Result<()> {
    let tokens = Tokens::new(KEY)?;
    let router = Router::new()
        .route("/nothing", get(nothing))
        .route("/book", post(book::<S>))
        .route("/facts", get(facts::<S>))
        .route("/audit", get(audit::<S>))
        .with_state(Arc::new(EndpointState { backend, tokens }));
    let listener = listen(port).with_context(|| format!("cannot listen on port {port}"))?;
    use axum::serve::ListenerExt as _;
    let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
    axum::serve(listener, router).await?;
    Ok(())
}

/// With as long a queue as Mesto's: the usual 128 drops clients where a thousand connect at once,
/// and they wait a second.
fn listen(port: u16) -> std::io::Result<tokio::net::TcpListener> {
    let socket = tokio::net::TcpSocket::new_v4()?;
    socket.set_reuseaddr(true)?;
    socket.bind(([127, 0, 0, 1], port).into())?;
    socket.listen(4_096)
}

async fn nothing() -> StatusCode {
    StatusCode::OK
}

async fn book<S: Backend>(
    State(endpoint): State<Arc<EndpointState<S>>>,
    headers: HeaderMap,
    Json(wanted): Json<Wanted>,
) -> Response {
    let token = headers
        .get(header::AUTHORIZATION)
        .and_then(|value| value.to_str().ok()?.strip_prefix("Bearer "))
        .unwrap_or_default();
    let user = match endpoint.tokens.verify(token) {
        Ok(user) => user,
        Err(error) => return error_response(StatusCode::UNAUTHORIZED, "unauthorized", &error),
    };
    let booking = Booking { desk: wanted.desk, slot: wanted.slot, user };
    match endpoint.backend.book(booking).await {
        Ok(true) => (StatusCode::CREATED, Json(booking)).into_response(),
        Ok(false) => {
            let taken = anyhow::anyhow!("the desk or the user has something in that slot");
            error_response(StatusCode::CONFLICT, "slot_taken", &taken)
        }
        Err(error) => error_response(StatusCode::INTERNAL_SERVER_ERROR, "failed", &error),
    }
}

fn error_response(status: StatusCode, code: &'static str, error: &anyhow::Error) -> Response {
    let detail = format!("{error:#}");
    (status, Json(ErrorBody { code, detail })).into_response()
}

async fn facts<S: Backend>(State(endpoint): State<Arc<EndpointState<S>>>) -> Json<Facts> {
    Json(Facts { leader: endpoint.backend.leader().await })
}

async fn audit<S: Backend>(State(endpoint): State<Arc<EndpointState<S>>>) -> Response {
    match endpoint.backend.audit().await {
        Ok(audit) => Json(audit).into_response(),
        Err(error) => error_response(StatusCode::INTERNAL_SERVER_ERROR, "failed", &error),
    }
}

#[derive(Debug)]
pub(crate) struct EndpointClient {
    http: Http,
    tokens: Arc<Vec<String>>,
}

impl EndpointClient {
    /// One connection to `address`, with the tokens of all users.
    pub(crate) fn new(address: &str, tokens: &Arc<Vec<String>>) -> Self {
        Self { http: Http::new(address), tokens: Arc::clone(tokens) }
    }
}

impl Client for EndpointClient {
    async fn book(&mut self, booking: Booking) -> anyhow::Result<Answer> {
        let Booking { desk, slot, user } = booking;
        let body = format!(r#"{{"desk":{desk},"slot":{slot}}}"#);
        let token = self.tokens.get(user as usize).context("no such user")?;
        let request = Request {
            method: "POST",
            path: "/book",
            token: Some(token),
            body: Some(&body),
            ..Request::default()
        };
        let reply = self.http.send(request).await?;
        match reply.status {
            201 => Ok(Answer::Booked),
            409 => Ok(Answer::Refused),
            status => {
                anyhow::bail!("it was answered {status} {}", String::from_utf8_lossy(&reply.body))
            }
        }
    }
}

/// Asks for nothing: the bare round trip.
#[derive(Debug)]
pub(crate) struct NothingClient(pub(crate) Http);

impl Client for NothingClient {
    async fn book(&mut self, _booking: Booking) -> anyhow::Result<Answer> {
        self.0.get("/nothing", None).await?;
        Ok(Answer::Booked)
    }
}

/// A token for every user.
pub(crate) fn tokens(users: u32) -> anyhow::Result<Arc<Vec<String>>> {
    let tokens = Tokens::new(KEY)?;
    let all: anyhow::Result<Vec<String>> = (0..users).map(|user| tokens.sign(user)).collect();
    Ok(Arc::new(all?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    /// Has room for one booking.
    #[derive(Default)]
    struct One(std::sync::Mutex<Option<Booking>>);

    impl Backend for One {
        async fn book(&self, booking: Booking) -> anyhow::Result<bool> {
            anyhow::ensure!(booking.slot != 13, "the store is gone");
            let mut held = self.0.lock().expect("nobody panics with it");
            let free = held.is_none();
            held.get_or_insert(booking);
            Ok(free)
        }
    }

    #[tokio::test]
    async fn token_names_the_user_and_the_store_decides() {
        let port = free_port();
        let server = tokio::spawn(serve(port, One::default()));
        let address = format!("127.0.0.1:{port}");
        crate::procs::until("it listens", Duration::from_secs(10), async || {
            Ok(Http::new(&address).get("/nothing", None).await.is_ok())
        })
        .await
        .expect("it serves");

        let tokens = tokens(3).expect("they are signed");
        let mut client = EndpointClient::new(&address, &tokens);
        let booking = |slot| Booking { desk: 1, slot, user: 2 };
        let first = client.book(booking(5)).await.expect("it answers");
        let second = client.book(booking(5)).await.expect("it answers");
        assert_eq!((first, second), (Answer::Booked, Answer::Refused));
        let failure = client.book(booking(13)).await.expect_err("the store fails");
        assert!(failure.to_string().contains("500"), "{failure}");

        let mut http = Http::new(&address);
        for (token, body, status) in [
            (None, r#"{"desk":1,"slot":2}"#, 401),
            (Some("a.b.c"), r#"{"desk":1,"slot":2}"#, 401),
            (Some(tokens[0].as_str()), r#"{"desk":1}"#, 422),
        ] {
            let request = Request {
                method: "POST",
                path: "/book",
                token,
                key: None,
                has: None,
                body: Some(body),
            };
            let reply = http.send(request).await.expect("it answers");
            assert_eq!(reply.status, status, "{body}");
        }
        server.abort();
    }

    fn free_port() -> u16 {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").expect("a free port");
        listener.local_addr().expect("it is bound").port()
    }
}
