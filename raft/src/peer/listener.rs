//! The server side of [`crate::peer::transport`]: accepts and authenticates the connections of peers.
//!
//! The port may be within reach of strangers, so nothing that they do may cost a node much. Whoever connects has a few seconds
//! to ask for the upgrade and to meet the challenge, and only so many may be about it at once. No frame is read of who has not
//! met it. The challenge is another one each time, so what was recorded of one connection opens no other.

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use futures_util::future::BoxFuture;
use hyper::server::conn::http1;
use hyper::upgrade::OnUpgrade;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use parking_lot::Mutex;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;

use crate::log_throttle::LogThrottle;
use crate::peer::transport::{CHALLENGE, Frames, Receive, UPGRADE};
use crate::peer::wire::{Challenge, ClusterKey};

/// How long somebody may take to ask for the upgrade, and then to meet the challenge.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(2);
/// How many may be about to ask for the upgrade at once.
const MAX_HANDSHAKES: usize = 256;
/// How many connections of peers a node has at the most: one for each call at a time, and nodes forward what clients ask.
const MAX_CONNECTIONS: usize = 4_096;
/// How long a node waits for the next frame on a connection. Longer than a peer keeps one, so that it is the peer who closes; what
/// is left are machines that went without a word.
const IDLE_TIMEOUT: Duration = Duration::from_secs(60);
/// How long to wait before accepting again, where the process has run out of what a connection needs.
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);

/// The connections of peers, which end with this.
struct Peers {
    acceptor: Arc<Acceptor>,
    connections: Mutex<JoinSet<()>>,
}

struct Acceptor {
    receiver: Arc<dyn Receive>,
    key: ClusterKey,
    log_throttle: LogThrottle,
}

/// Serves `receiver` on `listener` to who has the key, until `stop` ends, and closes all connections then.
pub fn serve_peers(
    listener: TcpListener,
    receiver: Arc<dyn Receive>,
    key: ClusterKey,
    stop: BoxFuture<'static, ()>,
) -> BoxFuture<'static, ()> {
    Box::pin(serve(listener, receiver, key, stop))
}

async fn serve(
    listener: TcpListener,
    receiver: Arc<dyn Receive>,
    key: ClusterKey,
    mut stop: BoxFuture<'static, ()>,
) {
    let acceptor = Acceptor {
        receiver,
        key,
        log_throttle: LogThrottle::default(),
    };
    let peers = Peers {
        acceptor: Arc::new(acceptor),
        connections: Mutex::default(),
    };
    let router = Router::new()
        .route("/peer", get(upgrade))
        .with_state(Arc::new(peers));
    let mut handshakes = JoinSet::new();
    loop {
        let accepted = tokio::select! {
            accepted = listener.accept(), if handshakes.len() < MAX_HANDSHAKES => accepted,
            Some(_) = handshakes.join_next() => continue,
            () = &mut stop => return,
        };
        match accepted {
            Ok((stream, _)) => drop(handshakes.spawn(handshake(stream, router.clone()))),
            Err(error) => {
                tracing::warn!(%error, "a peer's connection could not be accepted");
                tokio::time::sleep(ACCEPT_PAUSE).await;
            }
        }
    }
}

/// Speaks HTTP with somebody until they ask for the upgrade, or their time is over.
async fn handshake(stream: TcpStream, router: Router) {
    if let Err(error) = stream.set_nodelay(true) {
        tracing::debug!(%error, "cannot switch off Nagle's algorithm for a peer's connection");
    }
    let mut server = http1::Builder::new();
    server.timer(TokioTimer::new()).keep_alive(false);
    let service = TowerToHyperService::new(router);
    let connection = server.serve_connection(TokioIo::new(stream), service);
    // Whoever breaks off is their own affair.
    let _ = tokio::time::timeout(HANDSHAKE_TIMEOUT, connection.with_upgrades()).await;
}

async fn upgrade(State(peers): State<Arc<Peers>>, mut request: Request) -> Response {
    let asks = |headers: &HeaderMap| headers.get(header::UPGRADE) == Some(&UPGRADE);
    let upgrade = request.extensions_mut().remove::<OnUpgrade>();
    let Some(upgrade) = upgrade.filter(|_| asks(request.headers())) else {
        return StatusCode::UPGRADE_REQUIRED.into_response();
    };
    let mut connections = peers.connections.lock();
    while connections.try_join_next().is_some() {}
    if connections.len() >= MAX_CONNECTIONS {
        return StatusCode::SERVICE_UNAVAILABLE.into_response();
    }
    let challenge = Challenge::draw();
    let headers = [
        (header::CONNECTION, HeaderValue::from_static("upgrade")),
        (header::UPGRADE, UPGRADE),
        (CHALLENGE, challenge.header()),
    ];
    connections.spawn(authenticate_and_serve(
        upgrade,
        challenge,
        Arc::clone(&peers.acceptor),
    ));
    (StatusCode::SWITCHING_PROTOCOLS, headers).into_response()
}

async fn authenticate_and_serve(upgrade: OnUpgrade, challenge: Challenge, acceptor: Arc<Acceptor>) {
    let meets = async {
        let mut stream = TokioIo::new(upgrade.await.ok()?);
        let mut said = [0; Challenge::ANSWER_BYTES];
        stream.read_exact(&mut said).await.ok()?;
        Some((stream, challenge.is_met(&acceptor.key, said)))
    };
    match tokio::time::timeout(HANDSHAKE_TIMEOUT, meets).await {
        Ok(Some((stream, true))) => answer(Frames::new(stream), acceptor.receiver.as_ref()).await,
        Ok(Some((_, false))) => {
            if let Some(silenced) = acceptor.log_throttle.due() {
                tracing::warn!(
                    silenced,
                    "a peer was refused: has a node another cluster secret?"
                );
            }
        }
        Ok(None) | Err(_) => {}
    }
}

/// Answers frame by frame, until the peer goes, falls silent, or is none after all: it learns nothing then, not even which part was
/// wrong.
async fn answer(mut frames: Frames<impl AsyncRead + AsyncWrite + Unpin>, receiver: &dyn Receive) {
    while let Ok(Ok(Some(frame))) = tokio::time::timeout(IDLE_TIMEOUT, frames.receive()).await {
        let Some(answer) = receiver.receive(frame).await else {
            return;
        };
        if frames.send(&answer).await.is_err() {
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use tokio::io::AsyncWriteExt;
    use tokio::sync::oneshot;
    use tokio::time::Instant;

    use super::*;
    use crate::peer::transport::{
        HttpTransport, IDLE_TIME, Lane, MAX_FRAME_BYTES, READ_BYTES, Transport, TransportError,
    };

    /// Answers with what it was asked, but nothing to "stranger", and to "slow" only after a while.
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

    fn transport(secret: &[u8]) -> HttpTransport {
        HttpTransport::new(ClusterKey::from_secret(secret)).expect("it is set up")
    }

    struct Server {
        address: String,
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
        let task = tokio::spawn(serve_peers(
            listener,
            Arc::new(Echo),
            ClusterKey::from_secret(b"secret"),
            Box::pin(stopped),
        ));
        Server {
            address,
            stop,
            task,
        }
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
        let second = Duration::from_secs(1);
        let answer = transport.call(Lane::Log, &to.address, frame.into(), second);
        answer.await
    }

    #[tokio::test]
    async fn calls_share_a_connection_one_after_the_other() {
        let (server, transport) = (serve("127.0.0.1:0").await, transport(b"secret"));
        for length in [0, 1, READ_BYTES - 4, READ_BYTES, 3 << 20] {
            let frame = vec![7; length];
            let answer = ask(&transport, &server, frame.clone()).await;
            assert_eq!(answer, Ok(Bytes::from(frame)));
            assert_eq!(transport.idle_connections(), 1);
        }
        let both = tokio::join!(ask(&transport, &server, "a"), ask(&transport, &server, "b"));
        assert_eq!(both, (Ok("a".into()), Ok("b".into())));
        assert_eq!(transport.idle_connections(), 2);
        server.stop().await;
    }

    #[tokio::test]
    async fn a_call_that_was_given_up_leaves_no_answer_to_the_next() {
        let (server, transport) = (serve("127.0.0.1:0").await, transport(b"secret"));
        let soon = Duration::from_millis(50);
        let slow = transport.call(Lane::Log, &server.address, "slow".into(), soon);
        assert!(matches!(slow.await, Err(TransportError::Lost(_))));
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
            let call = transport.call(Lane::Log, &address, "?".into(), Duration::from_millis(5));
            assert!(matches!(call.await, Err(TransportError::Unreachable(_))));
        }
        let (key, never) = (
            ClusterKey::from_secret(b"secret"),
            Box::pin(std::future::pending()),
        );
        tokio::spawn(serve_peers(listener, Arc::new(Echo), key, never));
        let call = transport.call(Lane::Log, &address, "!".into(), Duration::from_secs(5));
        assert_eq!(call.await, Ok("!".into()));
        tokio::time::sleep(Duration::from_millis(50)).await;
        assert_eq!(
            transport.idle_connections(),
            1,
            "one was opened for all six calls"
        );
    }

    fn http_client() -> reqwest::Client {
        crate::http_client_builder().build().expect("a client")
    }

    #[tokio::test]
    async fn strangers_and_frames_without_end_are_hung_up_on() {
        let (server, transport) = (serve("127.0.0.1:0").await, transport(b"secret"));
        let stranger = ask(&transport, &server, "stranger").await;
        assert!(matches!(stranger, Err(TransportError::Lost(_))));
        let mut frames = transport.connect(&server.address).await.expect("it serves");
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
    async fn who_has_no_key_is_read_no_frame_of() {
        let server = serve("127.0.0.1:0").await;
        let other = ask(&transport(b"another"), &server, "hello").await;
        assert!(matches!(other, Err(TransportError::Lost(_))));
        // What a peer once said to a challenge is of no use for the next.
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
        // It may be hung up on before it has said all.
        let _ = stranger.send(b"hello").await;
        assert!(!matches!(stranger.receive().await, Ok(Some(_))));
        server.stop().await;
    }

    #[tokio::test(start_paused = true)]
    async fn who_says_nothing_for_long_is_hung_up_on() {
        let (peer, node) = tokio::io::duplex(READ_BYTES);
        let (mut peer, began) = (Frames::new(peer), Instant::now());
        let serves = tokio::spawn(answer(Frames::new(node), &Echo));
        tokio::time::sleep(IDLE_TIME).await;
        peer.send(b"late").await.expect("it still listens");
        let answer = peer.receive().await.expect("it still listens");
        assert_eq!(answer, Some("late".into()));
        assert_eq!(peer.receive().await.expect("closed, not broken"), None);
        assert_eq!(began.elapsed(), IDLE_TIME + IDLE_TIMEOUT);
        serves.await.expect("no panic");
    }

    #[tokio::test]
    async fn a_peer_that_came_back_is_spoken_to_at_once() {
        let (server, transport) = (serve("127.0.0.1:0").await, transport(b"secret"));
        assert!(ask(&transport, &server, "before").await.is_ok());
        let address = server.address.clone();
        server.stop().await;
        let gone = transport.call(Lane::Log, &address, "?".into(), Duration::from_secs(1));
        assert_eq!(
            gone.await,
            Err(TransportError::Unreachable(address.clone()))
        );
        let server = serve(&address).await;
        assert_eq!(ask(&transport, &server, "after").await, Ok("after".into()));
        server.stop().await;
    }
}
