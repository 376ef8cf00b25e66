//! Tests of the HTTP server on real sockets: connection limits, slow clients and shutdown.

use std::{net::SocketAddr, sync::Arc, time::Duration};

use axum::http::{HeaderMap, Method};
use mesto_service::shared::Limits;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{TcpListener, TcpSocket, TcpStream},
    sync::oneshot,
    task::JoinHandle,
    time::timeout,
};

use super::fixture::{Fixture, PASSWORD, Response};
use super::openapi;

/// Longer than anything here may take.
const TIMEOUT: Duration = Duration::from_secs(10);

struct Server {
    app: Fixture,
    address: SocketAddr,
    stop: oneshot::Sender<()>,
    task: JoinHandle<()>,
}

impl Server {
    async fn start(limits: Limits) -> Self {
        let app = Fixture::with(limits);
        app.create_space().await;
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let address = listener.local_addr().expect("it is bound");
        let (stop, stopped) = oneshot::channel::<()>();
        let router = app.router.clone();
        let service = Arc::clone(&app.service);
        let stopped = async move { drop(stopped.await) };
        let task =
            tokio::spawn(mesto_api::serve(listener, None, router, service, stopped, TIMEOUT));
        Self { app, address, stop, task }
    }

    async fn connect(&self) -> TcpStream {
        TcpStream::connect(self.address).await.expect("the server listens")
    }

    async fn send(&self, text: &str) -> Connection {
        Connection::send(self.connect().await, text).await
    }
}

/// A connection on which one request was sent.
struct Connection {
    stream: TcpStream,
    method: Method,
    uri: String,
}

impl Connection {
    fn new(stream: TcpStream, request: &str) -> Self {
        let mut words = request.split(' ');
        let method = words.next().and_then(|word| word.parse().ok()).expect("a method");
        let uri = words.next().expect("a path").to_owned();
        Self { stream, method, uri }
    }

    async fn send(mut stream: TcpStream, request: &str) -> Self {
        stream.write_all(request.as_bytes()).await.expect("the server reads");
        Self::new(stream, request)
    }

    /// If the text is a response of the API, asserts that it fits the OpenAPI document.
    fn assert_declared(&self, text: &str) {
        if let Some(response) = parse_response(text) {
            openapi::assert_declared(&self.method, &self.uri, &response);
        }
    }
}

/// Returns `None` for a part of a response, and for a refusal of the HTTP library itself, whose
/// request never reached the API. Of an event stream, the head is enough.
fn parse_response(text: &str) -> Option<Response> {
    let (head, body) = text.strip_prefix("HTTP/1.1 ")?.split_once("\r\n\r\n")?;
    let status = head[..3].parse().expect("a status");
    let lines = head.lines().skip(1).filter_map(|line| line.split_once(": "));
    let headers =
        lines.map(|(name, value)| (name.parse().expect("a name"), value.parse().expect("a value")));
    let response = Response::new(status, headers.collect::<HeaderMap>(), body.as_bytes());

    let is_whole = body.len() >= response.header("content-length").parse().unwrap_or(0);
    (is_whole && response.headers.contains_key("x-request-id")).then_some(response)
}

/// Everything that comes until the other side closes.
async fn rest(mut connection: Connection) -> String {
    let mut bytes = Vec::new();
    // A reset after the answer is an end like any other.
    let read = connection.stream.read_to_end(&mut bytes);
    let _ = timeout(TIMEOUT, read).await.expect("the server closes in time");

    let text = String::from_utf8_lossy(&bytes).into_owned();
    connection.assert_declared(&text);
    text
}

/// Reads from the connection until `text` appears, and returns everything read.
async fn until(connection: &mut Connection, text: &str) -> String {
    let mut seen = String::new();
    let mut buffer = [0; 1024];
    while !seen.contains(text) {
        let count = timeout(TIMEOUT, connection.stream.read(&mut buffer))
            .await
            .expect("it comes in time")
            .expect("it can be read");
        assert!(count > 0, "the stream ended before {text:?}: {seen}");
        seen.push_str(&String::from_utf8_lossy(&buffer[..count]));
    }

    connection.assert_declared(&seen);
    seen
}

#[tokio::test]
async fn a_header_that_trickles_or_swells_ends_its_connection() {
    let server = Server::start(Limits { header_read_ms: 200, ..Limits::default() }).await;
    let slow = server.send("GET /livez HTTP/1.1\r\nhost: a\r\n").await;
    let response = rest(slow).await;
    assert!(response.is_empty() || response.starts_with("HTTP/1.1 408"), "{response}");
    let many: String = (0..100).map(|number| format!("x-{number}: 1\r\n")).collect();
    let response =
        rest(server.send(&format!("GET /livez HTTP/1.1\r\nhost: a\r\n{many}\r\n")).await).await;
    assert!(response.starts_with("HTTP/1.1 431"), "{response}");
    let long = |bytes: usize| {
        format!("GET /livez HTTP/1.1\r\nhost: a\r\nx: {}\r\n\r\n", "y".repeat(bytes))
    };
    let response = rest(server.send(&long(33_000)).await).await;
    assert!(response.starts_with("HTTP/1.1 431"), "{response}");
    let mut stream = server.connect().await;
    let request = long(4_000_000);
    let _ = stream.write_all(request.as_bytes()).await;
    let response = rest(Connection::new(stream, &request)).await;
    // Unread request data may reset the connection before the response arrives.
    assert!(response.is_empty() || response.starts_with("HTTP/1.1 431"), "{response}");
    let good = server.send("GET /livez HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n").await;
    assert!(rest(good).await.starts_with("HTTP/1.1 200"));
}

#[tokio::test]
async fn a_body_that_trickles_is_told_that_nothing_happened() {
    let server = Server::start(Limits { request_ms: 400, ..Limits::default() }).await;
    let head = "POST /api/v1/users HTTP/1.1\r\nhost: a\r\ncontent-type: application/json\r\ncontent-length: 100\r\n\r\n{";
    let mut stream = server.send(head).await;
    let response = until(&mut stream, "not_applied").await;
    assert!(
        response.starts_with("HTTP/1.1 408") && response.contains("request_timeout"),
        "{response}"
    );
}

#[tokio::test]
async fn stopping_ends_streams_and_refuses_new_connections() {
    let server = Server::start(Limits::default()).await;
    let mut events =
        server.send("GET /api/v1/spaces/nevsky/events HTTP/1.1\r\nhost: a\r\n\r\n").await;
    until(&mut events, "event: ready").await;
    server.stop.send(()).expect("the server runs");
    timeout(TIMEOUT, server.task).await.expect("it stops in time").expect("it does not panic");
    assert!(!rest(events).await.contains("event: change"));
    assert!(TcpStream::connect(server.address).await.is_err());
    drop(server.app);
}

#[tokio::test]
async fn live_changes_come_over_the_wire() {
    let server = Server::start(Limits { event_keep_alive_ms: 50, ..Limits::default() }).await;
    let token = server.app.member("anna@example.com").await;
    let desks = server.app.desks().await;
    let mut events =
        server.send("GET /api/v1/spaces/nevsky/events HTTP/1.1\r\nhost: a\r\n\r\n").await;
    until(&mut events, "event: ready").await;
    until(&mut events, ": still here").await;
    let booked = server.app.book(&token, &desks[0], "10:00", "11:00").await;
    let seen = until(&mut events, "\"booked\"").await;
    assert!(
        seen.contains("event: change") && seen.contains(&format!("id: {}", booked.index())),
        "{seen}"
    );
    assert!(seen.contains(&desks[0]) && !seen.contains("anna"), "{seen}");
}

#[tokio::test]
async fn an_oversized_body_is_drained_and_then_refused() {
    let server = Server::start(Limits::default()).await;
    let body = "x".repeat(8 << 20);
    let head = format!(
        "POST /api/v1/sessions HTTP/1.1\r\nhost: a\r\ncontent-type: application/json\r\nconnection: close\r\n\
         content-length: {}\r\n\r\n",
        body.len()
    );
    // As many clients do, it reads nothing before all is sent.
    let response = rest(server.send(&(head + &body)).await).await;
    assert!(response.starts_with("HTTP/1.1 413"), "{response}");
    assert!(response.contains("payload_too_large"), "{response}");
}

/// A request of which half has come has a turn and does nothing with it.
#[tokio::test]
async fn half_sent_requests_leave_permits_for_the_rest() {
    let server = Server::start(Limits { requests_in_flight: 4, ..Limits::default() }).await;
    let head = "POST /api/v1/users HTTP/1.1\r\nhost: a\r\ncontent-type: application/json\r\ncontent-length: 100\r\n\r\n{";

    // Only one slow body is waited for. When one of two is refused, the other has that place.
    let mut first = server.send(head).await;
    let mut second = server.send(head).await;
    tokio::select! {
        _ = until(&mut first, "overloaded") => {}
        _ = until(&mut second, "overloaded") => {}
    }

    for _ in 0..4 {
        let mut refused = server.send(head).await;
        until(&mut refused, "overloaded").await;
    }
    let good =
        server.send("GET /api/v1/spaces HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n").await;
    assert!(rest(good).await.starts_with("HTTP/1.1 200"));
    drop((first, second));
}

/// From another address of this machine.
async fn send_from(host: u8, server: &Server, text: &str) -> Connection {
    let socket = TcpSocket::new_v4().expect("a socket");
    let from = SocketAddr::from(([127, 0, 0, host], 0));
    socket.bind(from).expect("all of 127.0.0.0/8 is here");
    let stream = socket.connect(server.address).await.expect("it listens");
    Connection::send(stream, text).await
}

#[tokio::test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: more loopback addresses")]
async fn one_client_has_half_of_the_streams_and_no_more() {
    let server = Server::start(Limits { event_streams: 2, ..Limits::default() }).await;
    let follow = "GET /api/v1/spaces/nevsky/events HTTP/1.1\r\nhost: a\r\n\r\n";
    let mut first = server.send(follow).await;
    until(&mut first, "event: ready").await;
    until(&mut server.send(follow).await, "overloaded").await;
    let mut other = send_from(2, &server, follow).await;
    until(&mut other, "event: ready").await;
    drop(first);
    // It is noticed when the next thing is to be sent, or by the closed connection.
    let again = async {
        loop {
            let mut stream = server.send(follow).await;
            if until(&mut stream, "\n\n").await.contains("event: ready") {
                return;
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    timeout(TIMEOUT, again).await.expect("its place is free");
}

#[tokio::test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: more loopback addresses")]
async fn password_guessing_does_not_lock_the_owner_out() {
    let server =
        Server::start(Limits { failed_sign_ins_per_account: 2, ..Limits::default() }).await;
    server.app.register("anna@example.com").await;
    let sign_in = |password: &str| {
        let body = format!(r#"{{"email":"anna@example.com","password":"{password}"}}"#);
        format!(
            "POST /api/v1/sessions HTTP/1.1\r\nhost: a\r\nconnection: close\r\ncontent-type: application/json\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        )
    };
    for wanted in ["401", "401", "429"] {
        let response = rest(send_from(2, &server, &sign_in("a wrong guess")).await).await;
        assert!(response.starts_with(&format!("HTTP/1.1 {wanted}")), "{response}");
    }
    let response = rest(send_from(3, &server, &sign_in(PASSWORD)).await).await;
    assert!(response.starts_with("HTTP/1.1 201"), "{response}");
    // A crowd that guesses together is stopped all the same.
    for host in 4..=12 {
        for _ in 0..2 {
            rest(send_from(host, &server, &sign_in("a wrong guess")).await).await;
        }
    }
    let response = rest(send_from(13, &server, &sign_in(PASSWORD)).await).await;
    assert!(response.starts_with("HTTP/1.1 429"), "{response}");
}
