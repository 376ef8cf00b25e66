//! Tests of the webhook client: checked addresses, redirects, broken responses and `Retry-After`.

use super::*;

/// Answers one list of addresses after the other.
#[derive(Debug)]
struct ScriptedResolver {
    responses: Mutex<VecDeque<Vec<&'static str>>>,
    asked: AtomicUsize,
}

impl ScriptedResolver {
    fn new(responses: &[&[&'static str]]) -> Arc<Self> {
        Arc::new(Self {
            responses: Mutex::new(responses.iter().map(|list| list.to_vec()).collect()),
            asked: AtomicUsize::new(0),
        })
    }
}

impl Resolve for ScriptedResolver {
    fn resolve<'a>(&'a self, _host: &'a str) -> BoxFuture<'a, io::Result<Vec<IpAddr>>> {
        self.asked.fetch_add(1, Ordering::Relaxed);
        let next = self.responses.lock().pop_front();
        let next = next.ok_or_else(|| io::Error::from(io::ErrorKind::NotFound));
        let parsed = next.map(|list| {
            let parse = |text: &str| text.parse().expect("an address");
            list.into_iter().map(parse).collect()
        });
        async move { parsed }.boxed()
    }
}

fn to(url: &str) -> Post {
    Post {
        id: MessageId::assigned(1, 0),
        url: url.parse().expect("a URL"),
        body: "{}".to_owned(),
        signed: Signed { at_s: 1, signature: "v1,".to_owned() },
    }
}

#[tokio::test]
async fn only_checked_addresses_are_called() {
    let receiver = Receiver::start().await;
    let port = receiver.url.split([':', '/']).nth(4).expect("a port").to_owned();
    // However an address of this machine is written, nobody calls it who was not told to.
    let strict = client(&[], Arc::new(SystemResolver));
    for host in [
        "127.0.0.1",
        "localhost",
        "127.1",
        "0x7f000001",
        "2130706433",
        "0177.0.0.1",
        "0.0.0.0",
        "[::ffff:127.0.0.1]",
        "[::ffff:7f00:1]",
    ] {
        for scheme in ["http", "https"] {
            let post = to(&format!("{scheme}://{host}:{port}/"));
            let response = strict.deliver(&post).await;
            assert_eq!(response, Err(DeliveryFailure::Forbidden.into()), "{scheme}://{host}");
        }
    }
    // Hosts other than the test's receiver go to the check alone, so that a broken client cannot
    // call them.
    let passes = |url: &str| could_ever_call(&[], &url.parse().expect("a URL"));
    for host in ["[::1]", "[::]", "169.254.169.254", "10.0.0.1", "[fd00:ec2::254]"] {
        assert!(
            !passes(&format!("http://{host}/")) && !passes(&format!("https://{host}/")),
            "{host}"
        );
    }
    assert!(!passes("http://1.1.1.1/"), "plain HTTP to a public address");
    // A host name is judged by the addresses that it resolves to at the time of the call, and is
    // resolved only once.
    let rebinding = ScriptedResolver::new(&[&["127.0.0.1", "::ffff:127.0.0.1"], &["127.0.0.1"]]);
    let only_one = client(&["127.0.0.2"], Arc::clone(&rebinding) as _);
    let url = format!("http://rebind.example:{port}/");
    assert_eq!(only_one.deliver(&to(&url)).await, Err(DeliveryFailure::Forbidden.into()));
    assert_eq!(rebinding.asked.load(Ordering::Relaxed), 1);
    assert_eq!(only_one.deliver(&to(&url)).await, Err(DeliveryFailure::Forbidden.into()));
    let unknown = only_one.deliver(&to(&url)).await;
    assert_eq!(unknown, Err(DeliveryFailure::Unresolved.into()));
    assert!(receiver.taken.lock().is_empty());
}

#[tokio::test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: more loopback addresses")]
async fn of_several_addresses_only_an_allowed_one_is_called() {
    let receiver = Receiver::start().await;
    let port = receiver.url.parse::<url::Url>().expect("a URL").port().expect("a port");
    let url = format!("http://rebind.example:{port}/");

    // This forbidden one would accept the connection and never respond.
    let _forbidden = TcpListener::bind(format!("127.0.0.2:{port}")).await.expect("the same port");
    let several = ScriptedResolver::new(&[&["127.0.0.2", "127.0.0.1"]]);
    let loopback = client(&["127.0.0.1"], several);
    assert_eq!(loopback.deliver(&to(&url)).await, Ok(()));
    assert_eq!(receiver.taken.lock()[0].header("host"), format!("rebind.example:{port}"));
}

#[tokio::test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: more loopback addresses")]
async fn an_address_that_says_nothing_leaves_time_for_the_next() {
    let receiver = Receiver::start().await;
    let url = receiver.url.parse::<url::Url>().expect("a URL");
    let port = url.port().expect("a port");
    // A listener that never accepts and has a full backlog makes new connections hang.
    let silent = TcpSocket::new_v4().expect("a socket");
    let address = SocketAddr::from(([127, 0, 0, 2], port));
    silent.bind(address).expect("the same port");
    let _silent = silent.listen(0).expect("a listener");
    let mut queue = Vec::new();
    let moment = Duration::from_millis(200);
    while let Ok(called) = tokio::time::timeout(moment, TcpStream::connect(address)).await {
        queue.push(called.expect("a place in the queue"));
    }
    let both = ScriptedResolver::new(&[&["127.0.0.2", "127.0.0.1"]]);
    let client = client(&["127.0.0.0/8"], both);
    let post = to(&format!("http://two.example:{port}/"));
    assert_eq!(client.deliver(&post).await, Ok(()));
}

#[tokio::test]
async fn a_redirect_is_not_followed_and_a_dead_end_is_told_apart() {
    let receiver = Receiver::start().await;
    let client = client(&["127.0.0.1"], Arc::new(SystemResolver));
    for status in [StatusCode::FOUND, StatusCode::PERMANENT_REDIRECT] {
        receiver.responses.lock().push_back(status);
        let response = client.deliver(&to(&receiver.url)).await;
        let status = status.as_u16();
        assert_eq!(response, Err(DeliveryFailure::Answered { status }.into()));
        assert!(receiver.taken.lock().is_empty());
    }
    let free = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let port = free.local_addr().expect("an address").port();
    drop(free);
    let nobody = client.deliver(&to(&format!("http://127.0.0.1:{port}/"))).await;
    assert_eq!(nobody, Err(DeliveryFailure::Unreachable.into()));
    // An `https` URL never falls back to plain HTTP when the receiver has no TLS.
    let bare = receiver.url.replace("http://", "https://");
    assert_eq!(client.deliver(&to(&bare)).await, Err(DeliveryFailure::Tls.into()));
    assert_eq!(client.deliver(&to(&receiver.url)).await, Ok(()));
}

/// Answers the first request of each connection with `response`, and closes the connection when
/// more arrives. Returns its address.
async fn raw_receiver(response: Vec<u8>) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let address = listener.local_addr().expect("an address");
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            // The body of every request is `{}`.
            while !response.is_empty() && stream.read_u8().await.is_ok_and(|byte| byte != b'}') {}
            let _ = stream.write_all(&response).await;
            let _ = stream.read_u8().await;
        }
    });
    address
}

#[tokio::test]
async fn a_closed_connection_is_a_failure_only_if_it_was_new() {
    let client = client(&["127.0.0.1"], Arc::new(SystemResolver));
    let once = raw_receiver(b"HTTP/1.1 204 No Content\r\n\r\n".to_vec()).await;
    for _ in 0..3 {
        assert_eq!(client.deliver(&to(&format!("http://{once}/"))).await, Ok(()));
    }
    let never = raw_receiver(Vec::new()).await;
    for (scheme, trouble) in
        [("http", DeliveryFailure::Unreachable), ("https", DeliveryFailure::Tls)]
    {
        let post = to(&format!("{scheme}://{never}/"));
        assert_eq!(client.deliver(&post).await, Err(trouble.into()));
    }
}

#[tokio::test]
async fn a_response_body_that_never_ends_does_not_fail_a_delivery() {
    let client = client(&["127.0.0.1"], Arc::new(SystemResolver));
    for bytes in [1, 1 << 20] {
        let head = b"HTTP/1.1 200 OK\r\ncontent-length: 999999999\r\n\r\n";
        let endless = raw_receiver([head.to_vec(), vec![b'x'; bytes]].concat()).await;
        assert_eq!(client.deliver(&to(&format!("http://{endless}/"))).await, Ok(()));
    }
}

#[tokio::test]
async fn retry_after_is_read_in_seconds_and_as_a_date() {
    let client = client(&["127.0.0.1"], Arc::new(SystemResolver));
    let date = "date: Sun, 06 Nov 1994 07:49:37 GMT\r\n";
    for (other, value, wait_ms) in [
        ("", "3600", Some(3_600_000)),
        ("", "99999999999999999999999", Some(u64::MAX)),
        (date, "Sun, 06 Nov 1994 08:49:37 GMT", Some(3_600_000)),
        (date, "Sunday, 06-Nov-94 08:49:37 GMT", Some(3_600_000)),
        (date, "Sun Nov  6 08:49:37 1994", Some(3_600_000)),
        (date, "Sun, 06 Nov 1994 06:00:00 GMT", Some(0)),
        // The request is signed at second 1.
        ("", "Thu, 01 Jan 1970 00:01:01 GMT", Some(60_000)),
        ("", "-5", None),
        ("", "soon", None),
    ] {
        let address = raw_receiver(too_many_requests(other, value)).await;
        let result = client.deliver(&to(&format!("http://{address}/"))).await;
        assert_eq!(result.expect_err("429").retry_after_ms, wait_ms, "{value}");
    }
}

fn too_many_requests(other_headers: &str, retry_after: &str) -> Vec<u8> {
    let head = "HTTP/1.1 429 Too Many Requests\r\ncontent-length: 0\r\nconnection: close\r\n";
    format!("{head}{other_headers}retry-after: {retry_after}\r\n\r\n").into_bytes()
}

#[tokio::test]
async fn retry_after_delays_the_next_attempt_within_a_bound() {
    let app = Fixture::with_space().await;
    let leader = Leader::begin(&app);
    for (value, seconds) in [("3600", 3_600..=3_600), ("31536000", 43_200..=43_200), ("0", 5..=7)] {
        let address = raw_receiver(too_many_requests("", value)).await;
        let id = text(&make(&app, json!({"url": format!("http://{address}/")})).await, "id");
        app.send(post(&format!("{HOOKS}/{id}/ping")).token(OPERATOR)).await;
        let seen = settled(&app, &id, "a failure", |hook| hook["failing"]["status"] == 429).await;
        let second = |field: &str| {
            let at = seen["failing"][field].as_str().expect("a time");
            at.parse::<jiff::Timestamp>().expect("a time").as_second()
        };
        let wait = second("retry_at") - second("tried_at");
        assert!(seconds.contains(&wait), "{value}: {seen}");
    }
    leader.end().await;
}
