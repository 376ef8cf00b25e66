//! The server side of [`crate::peer::transport`]: accepts and authenticates peers' connections.
//!
//! The first byte tells TLS from the protocol in clear. TLS is always accepted, because a blank
//! node, or one that has missed the raise of the format, is called by peers that speak nothing
//! else. The protocol in clear ends when this node's format rises.
//!
//! The port may be within reach of strangers, so nothing that they do may cost a node much. A
//! client has a few seconds to show a certificate or to meet the challenge, and the number of
//! concurrent handshakes is limited. No frame is read before that, except one short request: that
//! of a newcomer with a join token, or the question for the node's announcement.

use std::future::pending;
use std::io;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use bytes::Bytes;
use futures_util::StreamExt;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesOrdered;
use hyper::server::conn::http1;
use hyper::upgrade::OnUpgrade;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use parking_lot::Mutex;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio_rustls::LazyConfigAcceptor;
use tokio_rustls::server::TlsStream;

use crate::log_throttle::LogThrottle;
use crate::peer::frames::Frames;
use crate::peer::pipeline::MAX_PIPELINED_CALLS;
use crate::peer::transport::{CHALLENGE, HttpTransport, Receive, TLS_REQUIRED, UPGRADE};
use crate::peer::wire::Challenge;
use crate::peer::{announcement, join, tls};

/// How long a client may take to finish the TLS handshake, or to ask for the upgrade and then to
/// meet the challenge.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(2);
/// How many handshakes may be under way at once.
const MAX_HANDSHAKES: usize = 256;
/// How many requests to join are worked on at once. Further ones are dropped, and their newcomers
/// ask again.
const MAX_JOINS: usize = 16;
/// How many connections of peers a node has at the most: one for each call at a time, and nodes
/// forward what clients ask.
const MAX_CONNECTIONS: usize = 4_096;
/// How long a node waits for the next frame on a connection. It is longer than a peer keeps an idle
/// connection, so the peer closes first, and this timeout only catches machines that vanished.
const IDLE_TIMEOUT: Duration = Duration::from_secs(60);
/// How long to wait before accepting again when the process has run out of resources for a
/// connection.
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);

/// The tasks of the open connections. Dropping this ends them.
struct PeerConnections {
    acceptor: Arc<Acceptor>,
    connections: Mutex<JoinSet<()>>,
}

/// The state that the tasks of all connections share.
struct Acceptor {
    receiver: Arc<dyn Receive>,
    join_receiver: Arc<dyn Receive>,
    joins: Arc<Semaphore>,
    transport: HttpTransport,
    log_throttle: LogThrottle,
}

/// Serves `receiver` on `listener` to the peers of `transport`, and `join_receiver` to newcomers,
/// until `stop` ends, and closes all connections then.
pub fn serve_peers(
    listener: TcpListener,
    receiver: Arc<dyn Receive>,
    join_receiver: Arc<dyn Receive>,
    transport: HttpTransport,
    stop: BoxFuture<'static, ()>,
) -> BoxFuture<'static, ()> {
    let acceptor = Acceptor {
        receiver,
        join_receiver,
        joins: Arc::new(Semaphore::new(MAX_JOINS)),
        transport,
        log_throttle: LogThrottle::default(),
    };
    Box::pin(serve(listener, acceptor, stop))
}

async fn serve(listener: TcpListener, acceptor: Acceptor, mut stop: BoxFuture<'static, ()>) {
    let peers =
        Arc::new(PeerConnections { acceptor: Arc::new(acceptor), connections: Mutex::default() });
    let router = Router::new().route("/peer", get(upgrade)).with_state(Arc::clone(&peers));
    let mut handshakes = JoinSet::new();

    loop {
        let accepted = tokio::select! {
            accepted = listener.accept(), if handshakes.len() < MAX_HANDSHAKES => accepted,
            Some(_) = handshakes.join_next() => continue,
            () = &mut stop => return,
        };

        match accepted {
            Ok((stream, _)) => {
                let handshake = handshake(stream, Arc::clone(&peers), router.clone());
                handshakes.spawn(tokio::time::timeout(HANDSHAKE_TIMEOUT, handshake));
            }
            Err(error) => {
                tracing::warn!(%error, "a peer's connection could not be accepted");
                tokio::time::sleep(ACCEPT_PAUSE).await;
            }
        }
    }
}

/// Speaks TLS or HTTP with a new client until the connection can carry frames.
async fn handshake(stream: TcpStream, peers: Arc<PeerConnections>, router: Router) {
    if let Err(error) = stream.set_nodelay(true) {
        tracing::debug!(%error, "cannot switch off Nagle's algorithm for a peer's connection");
    }

    let mut first = [0];
    if stream.peek(&mut first).await.is_ok() && first == [tls::FIRST_BYTE] {
        if let Err(error) = Box::pin(accept_tls(stream, &peers)).await
            && tls::is_other_authority(&error)
        {
            peers.acceptor.warn_of_other_secret();
        }
        return;
    }

    // The protocol in clear begins with one HTTP request, which `upgrade` answers.
    let mut server = http1::Builder::new();
    server.timer(TokioTimer::new()).keep_alive(false);
    let service = TowerToHyperService::new(router);
    let connection = server.serve_connection(TokioIo::new(stream), service);
    // A client that breaks the connection off needs no handling.
    let _ = connection.with_upgrades().await;
}

/// Finishes a TLS handshake. The application protocol that the client offers tells a peer, which
/// must show a certificate, from a newcomer or a stranger, which has none.
async fn accept_tls(stream: TcpStream, peers: &PeerConnections) -> io::Result<()> {
    let acceptor = Arc::clone(&peers.acceptor);
    let begun = LazyConfigAcceptor::new(rustls::server::Acceptor::default(), stream).await?;

    let offers = |protocol: &[u8]| {
        let offered = begun.client_hello().alpn();
        offered.is_some_and(|mut names| names.any(|name| name == protocol))
    };
    let wants_to_join = offers(tls::JOIN_PROTOCOL);
    let wants_announcement = offers(tls::ANNOUNCEMENT_PROTOCOL);
    let configs = acceptor.transport.tls();

    if !wants_to_join && !wants_announcement {
        let frames = Frames::new(begun.into_stream(Arc::clone(&configs.server)).await?);
        peers.spawn(async move { answer(frames, acceptor.receiver.as_ref(), pending()).await });
        return Ok(());
    }

    let frames = Frames::new(begun.into_stream(Arc::clone(&configs.join_server)).await?);
    if wants_to_join {
        accept_join(frames, acceptor, peers).await
    } else {
        announce(frames, &acceptor).await
    }
}

/// Answers one question for this node's announcement.
async fn announce(mut frames: Frames<TlsStream<TcpStream>>, acceptor: &Acceptor) -> io::Result<()> {
    frames.max_bytes = announcement::MAX_BYTES;
    let question = frames.receive().await?;

    match question.and_then(|question| acceptor.receiver.announce(&question)) {
        Some(answer) => frames.send(&answer).await,
        None => Ok(()),
    }
}

/// Reads one request to join. A task of its own answers it, so that [`HANDSHAKE_TIMEOUT`] does not
/// cut the join short.
async fn accept_join(
    mut frames: Frames<TlsStream<TcpStream>>,
    acceptor: Arc<Acceptor>,
    peers: &PeerConnections,
) -> io::Result<()> {
    frames.max_bytes = join::MAX_REQUEST_BYTES;

    if let Some(request) = frames.receive().await?
        && let Ok(permit) = Arc::clone(&acceptor.joins).try_acquire_owned()
    {
        peers.spawn(async move {
            if let Some(answer) = acceptor.join_receiver.receive(request).await {
                // A newcomer that misses the answer asks again.
                let _ = tokio::time::timeout(HANDSHAKE_TIMEOUT, frames.send(&answer)).await;
            }
            drop(permit);
        });
    }
    Ok(())
}

impl PeerConnections {
    /// Runs a connection's task, unless there are too many. Returns whether it runs.
    fn spawn(&self, connection: impl Future<Output = ()> + Send + 'static) -> bool {
        let mut connections = self.connections.lock();
        // Tasks that have ended count until they are joined.
        while connections.try_join_next().is_some() {}

        let has_room = connections.len() < MAX_CONNECTIONS;
        if has_room {
            connections.spawn(connection);
        }
        has_room
    }
}

impl Acceptor {
    fn warn_of_other_secret(&self) {
        if let Some(silenced) = self.log_throttle.due() {
            tracing::warn!(silenced, "a peer was refused: has a node another cluster secret?");
        }
    }
}

/// Handles `GET /peer`: upgrades a connection in clear, and sends the challenge that the client
/// must meet first.
async fn upgrade(State(peers): State<Arc<PeerConnections>>, mut request: Request) -> Response {
    if *peers.acceptor.transport.tls_only.borrow() {
        return (StatusCode::UPGRADE_REQUIRED, [(header::UPGRADE, TLS_REQUIRED)]).into_response();
    }

    let Some(upgrade) = request.extensions_mut().remove::<OnUpgrade>() else {
        return StatusCode::UPGRADE_REQUIRED.into_response();
    };
    if request.headers().get(header::UPGRADE) != Some(&UPGRADE) {
        return StatusCode::UPGRADE_REQUIRED.into_response();
    }

    let challenge = Challenge::draw();
    let headers = [
        (header::CONNECTION, HeaderValue::from_static("upgrade")),
        (header::UPGRADE, UPGRADE),
        (CHALLENGE, challenge.header()),
    ];

    let acceptor = Arc::clone(&peers.acceptor);
    if !peers.spawn(authenticate_and_serve(upgrade, challenge, acceptor)) {
        return StatusCode::SERVICE_UNAVAILABLE.into_response();
    }
    (StatusCode::SWITCHING_PROTOCOLS, headers).into_response()
}

/// Serves an upgraded connection in clear, if its client meets the challenge in time.
async fn authenticate_and_serve(upgrade: OnUpgrade, challenge: Challenge, acceptor: Arc<Acceptor>) {
    let authenticate = async {
        let mut stream = TokioIo::new(upgrade.await.ok()?);
        let mut proof = [0; Challenge::ANSWER_BYTES];
        stream.read_exact(&mut proof).await.ok()?;
        Some((stream, challenge.is_met(&acceptor.transport.key, proof)))
    };

    // The connection ends when this node's format rises to one that requires TLS.
    let mut tls_only = acceptor.transport.tls_only.subscribe();
    let tls_required = async move { drop(tls_only.wait_for(|tls_only| *tls_only).await) };

    match tokio::time::timeout(HANDSHAKE_TIMEOUT, authenticate).await {
        Ok(Some((stream, true))) => {
            answer(Frames::new(stream), acceptor.receiver.as_ref(), tls_required).await;
        }
        Ok(Some((_, false))) => acceptor.warn_of_other_secret(),
        Ok(None) | Err(_) => {}
    }
}

/// Answers frames in their order, until the peer closes the connection or falls silent. A frame
/// that is not authentic ends the connection without an answer, so its sender does not learn what
/// was wrong.
///
/// Pipelined calls are worked on together, so that their entries can share a sync. When `end` ends,
/// the calls that are under way are still answered: one of them may be what raises the format.
async fn answer(
    mut frames: Frames<impl AsyncRead + AsyncWrite + Unpin>,
    receiver: &dyn Receive,
    end: impl Future<Output = ()>,
) {
    tokio::pin!(end);
    let mut under_way = FuturesOrdered::new();
    let mut is_reading = true;

    while is_reading || !under_way.is_empty() {
        let has_room = under_way.len() < MAX_PIPELINED_CALLS;
        let is_idle = under_way.is_empty();
        tokio::select! {
            biased;
            Some(answer) = under_way.next() => {
                let Some(answer): Option<Bytes> = answer else {
                    return;
                };
                if frames.send(&answer).await.is_err() {
                    return;
                }
            }
            () = &mut end, if is_reading => is_reading = false,
            received = frames.receive(), if is_reading && has_room => match received {
                Ok(Some(frame)) => under_way.push_back(receiver.receive(frame)),
                Ok(None) | Err(_) => is_reading = false,
            },
            () = tokio::time::sleep(IDLE_TIMEOUT), if is_idle => return,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use tokio::io::AsyncWriteExt;
    use tokio::sync::oneshot;
    use tokio::time::Instant;

    use super::*;
    use crate::peer::frames::{MAX_FRAME_BYTES, READ_BYTES};
    use crate::peer::transport::{IDLE_TIME, Lane, Transport, TransportError};
    use crate::peer::wire::ClusterKey;

    /// Echoes each request, except that it does not respond to "stranger" and responds to "slow"
    /// after a delay.
    struct Echo;

    impl Receive for Echo {
        fn receive(&self, frame: Bytes) -> BoxFuture<'_, Option<Bytes>> {
            Box::pin(async move {
                if frame == "slow" {
                    tokio::time::sleep(Duration::from_millis(200)).await;
                }
                (frame != "stranger").then_some(frame)
            })
        }
    }

    struct Newcomers;

    impl Receive for Newcomers {
        fn receive(&self, _: Bytes) -> BoxFuture<'_, Option<Bytes>> {
            Box::pin(async { Some("newcomer".into()) })
        }
    }

    #[tokio::test]
    async fn a_newcomer_gets_one_short_request_and_never_reaches_the_peers_receiver() {
        let server = serve("127.0.0.1:0").await;
        let authority = tls::CertificateAuthority::derive(&server.transport.key)
            .and_then(|it| it.fingerprint());
        let config = tls::newcomer_config(authority.expect("a fingerprint"));
        for (length, answers) in [(join::MAX_REQUEST_BYTES, 1), (join::MAX_REQUEST_BYTES + 1, 0)] {
            let stream = tls::connect(&config, &server.address).await;
            let mut frames = Frames::new(stream.expect("it serves"));
            let mut received = Vec::new();
            while frames.send(&vec![7; length]).await.is_ok()
                && let Ok(Some(answer)) = frames.receive().await
            {
                received.push(answer);
            }
            assert_eq!(received, vec![Bytes::from("newcomer"); answers]);
        }
        server.stop().await;
    }

    fn transport(secret: &[u8]) -> HttpTransport {
        HttpTransport::new(ClusterKey::from_secret(secret)).expect("it is set up")
    }

    struct Server {
        address: String,
        transport: HttpTransport,
        stop: oneshot::Sender<()>,
        task: tokio::task::JoinHandle<()>,
    }

    async fn serve(address: &str) -> Server {
        let listener = TcpListener::bind(address).await.expect("a free port");
        let address = listener.local_addr().expect("bound").to_string();
        let (stop, stopped) = oneshot::channel();
        let stopped = async move {
            let _ = stopped.await;
        };
        let transport = transport(b"secret");
        let task = tokio::spawn(serve_peers(
            listener,
            Arc::new(Echo),
            Arc::new(Newcomers),
            transport.clone(),
            Box::pin(stopped),
        ));
        Server { address, transport, stop, task }
    }

    impl Server {
        async fn stop(self) {
            self.stop.send(()).expect("it runs");
            let stopped = tokio::time::timeout(Duration::from_secs(5), self.task).await;
            let ended = stopped.expect("open connections do not hold it up");
            ended.expect("no panic");
        }
    }

    async fn ask(
        transport: &HttpTransport,
        to: &Server,
        frame: impl Into<Bytes>,
    ) -> Result<Bytes, TransportError> {
        let timeout = Duration::from_secs(10);
        let answer = transport.call(Lane::Forward, &to.address, frame.into(), timeout);
        answer.await
    }

    #[tokio::test]
    async fn calls_share_a_connection_one_after_the_other() {
        let server = serve("127.0.0.1:0").await;
        let transport = transport(b"secret");
        for length in [0, 1, READ_BYTES - 4, READ_BYTES, 3 << 20] {
            let frame = vec![7; length];
            let answer = ask(&transport, &server, frame.clone()).await;
            assert_eq!(answer, Ok(Bytes::from(frame)));
            assert_eq!(transport.idle_connections(), 1);
        }
        let both = tokio::join!(ask(&transport, &server, "a"), ask(&transport, &server, "b"));
        assert_eq!(both, (Ok("a".into()), Ok("b".into())));
        assert_eq!(transport.idle_connections(), 2);
        transport.disconnect(&server.address);
        assert_eq!(transport.idle_connections(), 0);
        server.stop().await;
    }

    fn raised(secret: &[u8]) -> HttpTransport {
        let transport = transport(secret);
        transport.set_format(crate::gate::REQUIRES_TLS.format());
        transport
    }

    #[tokio::test]
    async fn tls_carries_frames_of_any_length_to_peers_only() {
        let server = serve("127.0.0.1:0").await;
        let transport = raised(b"secret");
        for length in [0, 1, READ_BYTES, 3 << 20] {
            let frame = vec![7; length];
            let answer = ask(&transport, &server, frame.clone()).await;
            assert_eq!(answer, Ok(Bytes::from(frame)));
            assert_eq!(transport.idle_connections(), 1);
        }
        let refused = ask(&raised(b"another"), &server, "hello").await;
        let why = format!("{}: it has another cluster secret", server.address);
        assert_eq!(refused, Err(TransportError::Unreachable(why)));
        server.stop().await;
    }

    #[tokio::test]
    async fn a_raise_ends_connections_in_clear_and_sends_their_callers_to_tls() {
        let server = serve("127.0.0.1:0").await;
        let lagging = transport(b"secret");
        let mut frames = lagging.connect(&server.address).await.expect("it serves").frames;
        frames.send(b"before").await.expect("it listens");
        assert_eq!(frames.receive().await.expect("open"), Some("before".into()));
        server.transport.set_format(crate::gate::REQUIRES_TLS.format());
        // It may be closed already.
        let _ = frames.send(b"after").await;
        assert!(!matches!(frames.receive().await, Ok(Some(_))));
        assert_eq!(ask(&lagging, &server, "again").await, Ok("again".into()));
        server.stop().await;
    }

    #[tokio::test]
    async fn a_raised_node_does_not_fall_back_where_only_http_answers() {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let address = listener.local_addr().expect("bound").to_string();
        tokio::spawn(async { axum::serve(listener, Router::new()).await });
        let transport = raised(b"secret");
        let call = transport.call(Lane::Forward, &address, "?".into(), Duration::from_secs(5));
        let error = call.await.expect_err("it is no peer").to_string();
        assert!(error.contains("it does not speak TLS"), "{error}");
    }

    #[tokio::test]
    async fn a_call_that_was_given_up_leaves_no_answer_to_the_next() {
        let server = serve("127.0.0.1:0").await;
        let transport = transport(b"secret");
        // The short timeout below must not include a handshake.
        assert_eq!(ask(&transport, &server, "first").await, Ok("first".into()));

        let soon = Duration::from_millis(50);
        let slow = transport.call(Lane::Forward, &server.address, "slow".into(), soon);
        assert_matches!(slow.await, Err(TransportError::Lost(_)));
        assert_eq!(ask(&transport, &server, "next").await, Ok("next".into()));
        assert_eq!(transport.idle_connections(), 1);
        server.stop().await;
    }

    #[tokio::test]
    async fn a_connection_that_opens_slowly_is_there_for_the_next_call() {
        // Connections wait in the backlog until the server runs.
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let address = listener.local_addr().expect("bound").to_string();
        let transport = transport(b"secret");
        for _ in 0..5 {
            let call =
                transport.call(Lane::Forward, &address, "?".into(), Duration::from_millis(5));
            assert_matches!(call.await, Err(TransportError::Unreachable(_)));
        }
        let own = self::transport(b"secret");
        let never = Box::pin(pending());
        tokio::spawn(serve_peers(listener, Arc::new(Echo), Arc::new(Newcomers), own, never));
        let call = transport.call(Lane::Forward, &address, "!".into(), Duration::from_secs(5));
        assert_eq!(call.await, Ok("!".into()));
        tokio::time::sleep(Duration::from_millis(50)).await;
        assert_eq!(transport.idle_connections(), 1, "one was opened for all six calls");
    }

    async fn ask_pipelined(
        transport: &HttpTransport,
        address: &str,
        frame: impl Into<Bytes>,
        timeout_ms: u64,
    ) -> Result<Bytes, TransportError> {
        let timeout = Duration::from_millis(timeout_ms);
        transport.call(Lane::Log, address, frame.into(), timeout).await
    }

    /// Answers no call until it has three, and records their order.
    struct Gatherer {
        all_there: tokio::sync::Barrier,
        frames: Mutex<Vec<Bytes>>,
    }

    impl Receive for Gatherer {
        fn receive(&self, frame: Bytes) -> BoxFuture<'_, Option<Bytes>> {
            Box::pin(async move {
                self.frames.lock().push(frame.clone());
                self.all_there.wait().await;
                Some(frame)
            })
        }
    }

    #[tokio::test]
    async fn pipelined_calls_arrive_in_order_without_waiting_for_answers() {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let address = listener.local_addr().expect("bound").to_string();
        let gatherer = Arc::new(Gatherer {
            all_there: tokio::sync::Barrier::new(3),
            frames: Mutex::default(),
        });
        let receiver = Arc::clone(&gatherer);
        let never = Box::pin(pending());
        let own = raised(b"secret");
        tokio::spawn(serve_peers(listener, receiver, Arc::new(Newcomers), own, never));

        let transport = raised(b"secret");
        let frames = [Bytes::from(vec![7; 3 << 20]), "b".into(), "c".into()];
        let calls = frames.clone().map(|frame| ask_pipelined(&transport, &address, frame, 10_000));
        let answers = futures_util::future::join_all(calls).await;

        assert!(answers == frames.clone().map(Ok));
        assert!(*gatherer.frames.lock() == frames);
    }

    #[tokio::test]
    async fn a_pipelined_call_that_was_given_up_leaves_no_answer_to_the_next() {
        let server = serve("127.0.0.1:0").await;
        let transport = transport(b"secret");
        let ask = |frame| ask_pipelined(&transport, &server.address, frame, 10_000);
        assert_eq!(ask("first").await, Ok("first".into()));

        let _ = tokio::time::timeout(Duration::from_millis(20), ask("slow")).await;
        assert_eq!(ask("next").await, Ok("next".into()));
        server.stop().await;
    }

    #[tokio::test]
    async fn an_overdue_answer_loses_the_calls_behind_it_and_the_next_call_reconnects() {
        let server = serve("127.0.0.1:0").await;
        let transport = transport(b"secret");
        let ask = |frame, timeout_ms| ask_pipelined(&transport, &server.address, frame, timeout_ms);
        // The short timeout below must not include a handshake.
        assert_eq!(ask("first", 10_000).await, Ok("first".into()));

        let both = tokio::join!(ask("slow", 20), ask("behind", 10_000));
        let lost = Err(TransportError::Lost(server.address.clone()));
        assert_eq!(both, (lost.clone(), lost));

        assert_eq!(ask("next", 10_000).await, Ok("next".into()));
        server.stop().await;
    }

    #[tokio::test]
    async fn a_pipeline_in_clear_sends_nothing_after_its_own_raise() {
        let server = serve("127.0.0.1:0").await;
        let transport = transport(b"secret");
        let ask = |frame| ask_pipelined(&transport, &server.address, frame, 10_000);
        assert_eq!(ask("in clear").await, Ok("in clear".into()));

        transport.set_format(crate::gate::REQUIRES_TLS.format());
        assert!(ask("withheld").await.is_err());
        assert_eq!(ask("over TLS").await, Ok("over TLS".into()));
        server.stop().await;
    }

    fn http_client() -> reqwest::Client {
        crate::http_client_builder().build().expect("a client")
    }

    #[tokio::test]
    async fn strangers_and_oversized_frames_are_disconnected() {
        let server = serve("127.0.0.1:0").await;
        let transport = transport(b"secret");
        let stranger = ask(&transport, &server, "stranger").await;
        assert_matches!(stranger, Err(TransportError::Lost(_)));
        let mut frames = transport.connect(&server.address).await.expect("it serves").frames;
        let length = u32::try_from(MAX_FRAME_BYTES + 1).expect("it fits");
        let sent = frames.stream.write_all(&length.to_le_bytes()).await;
        sent.expect("it listens");
        assert_eq!(frames.receive().await.expect("closed, not broken"), None);
        let plain = http_client().get(format!("http://{}/peer", server.address));
        let plain = plain.send().await.expect("it speaks HTTP");
        assert_eq!(plain.status(), StatusCode::UPGRADE_REQUIRED);
        server.stop().await;
    }

    #[tokio::test]
    async fn no_frame_is_read_from_a_client_without_the_key() {
        let server = serve("127.0.0.1:0").await;
        let other = ask(&transport(b"another"), &server, "hello").await;
        assert_matches!(other, Err(TransportError::Lost(_)));
        // A recorded response to one challenge is not valid for the next.
        let handshake = || async {
            let request = http_client().get(format!("http://{}/peer", server.address));
            let request = request.header(header::CONNECTION, "upgrade");
            let response = request.header(header::UPGRADE, UPGRADE).send().await;
            let response = response.expect("it serves");
            let challenge = response.headers().get(CHALLENGE).and_then(Challenge::read);
            let stream = response.upgrade().await.expect("it becomes a connection");
            (challenge.expect("a challenge"), stream)
        };
        let key = ClusterKey::from_secret(b"secret");
        let (challenge, mut stream) = handshake().await;
        let recorded = challenge.meet(&key);
        stream.write_all(&recorded).await.expect("it listens");
        let mut peer = Frames::new(stream);
        peer.send(b"hello").await.expect("it listens");
        assert_eq!(peer.receive().await.expect("open"), Some("hello".into()));
        let (_, mut stream) = handshake().await;
        stream.write_all(&recorded).await.expect("it listens");
        let mut stranger = Frames::new(stream);
        // The server may close the connection before the stranger has sent everything.
        let _ = stranger.send(b"hello").await;
        assert!(!matches!(stranger.receive().await, Ok(Some(_))));
        server.stop().await;
    }

    #[tokio::test(start_paused = true)]
    async fn silent_client_is_disconnected() {
        let (peer, node) = tokio::io::duplex(READ_BYTES);
        let mut peer = Frames::new(peer);
        let began = Instant::now();
        let serves = tokio::spawn(answer(Frames::new(node), &Echo, pending()));
        tokio::time::sleep(IDLE_TIME).await;
        peer.send(b"late").await.expect("it still listens");
        let answer = peer.receive().await.expect("it still listens");
        assert_eq!(answer, Some("late".into()));
        assert_eq!(peer.receive().await.expect("closed, not broken"), None);
        assert_eq!(began.elapsed(), IDLE_TIME + IDLE_TIMEOUT);
        serves.await.expect("no panic");
    }

    #[tokio::test]
    async fn restarted_peer_is_reachable_at_once() {
        let server = serve("127.0.0.1:0").await;
        let transport = transport(b"secret");
        assert!(ask(&transport, &server, "before").await.is_ok());
        let address = server.address.clone();
        server.stop().await;
        let gone = transport.call(Lane::Forward, &address, "?".into(), Duration::from_secs(1));
        assert_eq!(gone.await, Err(TransportError::Unreachable(address.clone())));
        let server = serve(&address).await;
        assert_eq!(ask(&transport, &server, "after").await, Ok("after".into()));
        server.stop().await;
    }
}
