//! The HTTP server: the accept loop, connection limits and graceful shutdown.
//!
//! A request's header is limited in size and in time, which stops clients that trickle bytes
//! (slowloris); the request timeout bounds the body. Connections beyond the limit wait in the
//! operating system's listen queue. The server speaks only HTTP/1.1, which is what proxies use with
//! a backend. With [`Tls`], a connection begins with a handshake, which is limited in time too.

use std::{future::Future, io, net::SocketAddr, sync::Arc, time::Duration};

use axum::{
    Extension, Router,
    extract::ConnectInfo,
    http::{StatusCode, header},
};
use futures_util::future::BoxFuture;
use hyper::server::conn::http1;
use hyper_util::{
    rt::{TokioIo, TokioTimer},
    server::graceful::GracefulShutdown,
    service::TowerToHyperService,
};
use mesto_service::Service;
use mesto_service::shared::{HEADER_BYTES, Limits, MAX_HEADERS};
use tokio::{
    io::{AsyncRead, AsyncWrite},
    net::{TcpListener, TcpStream},
    sync::{OwnedSemaphorePermit, Semaphore, watch},
};
use tower::Layer;

use crate::extract::OtherMachine;

use crate::problem::Problem;

/// How long to wait before accepting again after the process has run out of resources for
/// connections.
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);

/// How long a TLS handshake may take, unless the time for a request's header is shorter.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);
/// The first byte that a TLS client sends.
const HANDSHAKE_RECORD: u8 = 0x16;

/// A connection that carries HTTP.
pub trait Stream: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Stream for T {}

/// The server's side of TLS.
pub trait Tls: Send + Sync {
    /// Makes the handshake. `None` if it failed, or if no HTTP follows it.
    fn accept(&self, stream: TcpStream) -> BoxFuture<'_, Option<Box<dyn Stream>>>;
}

/// Serves until `stop` is done, then lets the requests in flight end within `grace`.
pub async fn serve(
    listener: TcpListener,
    tls: Option<Arc<dyn Tls>>,
    router: Router,
    service: Arc<Service>,
    stop: impl Future<Output = ()> + Send,
    grace: Duration,
) {
    // Event streams stay open until they are stopped, and would use up the grace period.
    let stop = Box::pin(async {
        stop.await;
        service.events().stop();
    });
    serve_with_limits(listener, tls, router, service.limits(), stop, grace).await;
}

/// As [`serve`], for routes that need no service.
pub async fn serve_with_limits(
    listener: TcpListener,
    tls: Option<Arc<dyn Tls>>,
    router: Router,
    limits: &Limits,
    mut stop: BoxFuture<'_, ()>,
    grace: Duration,
) {
    let permits = Arc::new(Semaphore::new(limits.connections));
    let connections = GracefulShutdown::new();
    let server = http_server(limits);
    let handshake_timeout = HANDSHAKE_TIMEOUT.min(Duration::from_millis(limits.header_read_ms));

    // Dropping the sender ends the handshakes that are under way.
    let (stop_handshakes, _) = watch::channel(());

    loop {
        let (stream, address, permit) = tokio::select! {
            accepted = accept(&listener, &permits) => match accepted {
                Ok(accepted) => accepted,
                Err(error) => {
                    tracing::warn!(%error, "a connection could not be accepted");
                    tokio::time::sleep(ACCEPT_PAUSE).await;
                    continue;
                }
            },
            () = &mut stop => break,
        };

        let server = server.clone();
        let router = router.clone();
        let tls = tls.clone();
        let watcher = connections.watcher();
        let mut handshakes_stopped = stop_handshakes.subscribe();
        let is_local = address.ip().to_canonical().is_loopback()
            || stream.local_addr().is_ok_and(|own| own.ip() == address.ip());
        let origin = (!is_local).then_some(OtherMachine);
        tokio::spawn(async move {
            let opening = tokio::time::timeout(handshake_timeout, open(stream, tls, router));
            let opened = tokio::select! {
                biased;
                opened = opening => opened.ok().flatten(),
                _ = handshakes_stopped.changed() => None,
            };
            let Some((stream, router)) = opened else {
                return;
            };

            let service = TowerToHyperService::new(
                Extension(ConnectInfo(address)).layer(Extension(origin).layer(router)),
            );
            let connection = server.serve_connection(TokioIo::new(stream), service);
            // An error here, such as a client that goes away, concerns only this connection.
            let _ = watcher.watch(connection).await;
            drop(permit);
        });
    }

    // Shut down: accept nothing new, then let the requests in flight end.
    drop((listener, stop_handshakes));
    if tokio::time::timeout(grace, connections.shutdown()).await.is_err() {
        tracing::warn!("some requests did not end within the time that was given");
    }
}

/// The settings of HTTP/1.1, with the limits on a request's header.
fn http_server(limits: &Limits) -> http1::Builder {
    let mut server = http1::Builder::new();
    server
        .timer(TokioTimer::new())
        .header_read_timeout(Duration::from_millis(limits.header_read_ms))
        .max_buf_size(HEADER_BYTES)
        .max_headers(MAX_HEADERS)
        .keep_alive(true);
    server
}

/// Makes the TLS handshake of a new connection, if the port has TLS. Returns the stream, and the
/// routes that it may use.
async fn open(
    stream: TcpStream,
    tls: Option<Arc<dyn Tls>>,
    router: Router,
) -> Option<(Box<dyn Stream>, Router)> {
    let Some(tls) = tls else {
        return Some((Box::new(stream), router));
    };

    // The first byte tells TLS from plain HTTP.
    let mut first = [0];
    stream.peek(&mut first).await.ok()?;
    if first == [HANDSHAKE_RECORD] {
        return Some((tls.accept(stream).await?, router));
    }

    // Plain HTTP is refused, not redirected: a client that follows a redirect would keep sending
    // its token in the clear, and nobody would notice.
    let refuse = || async {
        let problem = Problem::of_status(StatusCode::BAD_REQUEST)
            .with_detail("this port speaks HTTPS, but the request was plain HTTP; use https://");
        ([(header::CONNECTION, "close")], problem.render("none"))
    };
    Some((Box::new(stream), Router::new().fallback(refuse)))
}

/// Accepts a connection once there is a permit for it. Until then, it waits in the listen queue.
async fn accept(
    listener: &TcpListener,
    permits: &Arc<Semaphore>,
) -> io::Result<(TcpStream, SocketAddr, OwnedSemaphorePermit)> {
    let permit = Arc::clone(permits).acquire_owned().await.map_err(io::Error::other)?;
    let (stream, address) = listener.accept().await?;
    stream.set_nodelay(true)?;
    Ok((stream, address, permit))
}
