//! A small client of HTTP/1.1: one connection, one request at a time.
//!
//! Clients share the machine with the servers that they measure, so they must be cheap. On two
//! cores a general-purpose client takes a third of the processor; this one writes a request in one
//! piece and reads a response with a length or in chunks. It supports no redirects, no compression
//! and no trailers.

use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

const CONNECT_LIMIT: Duration = Duration::from_secs(5);
/// The longest answer that is read, header included. /metrics and a whole space are the largest.
const MAX_ANSWER_BYTES: usize = 4 * 1_024 * 1_024;
const MAX_HEADER_LINES: usize = 64;

/// One connection, opened when it is first used and again after it broke.
#[derive(Debug)]
pub(crate) struct Http {
    address: String,
    stream: Option<TcpStream>,
    buffer: Vec<u8>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Reply {
    pub(crate) status: u16,
    pub(crate) etag: Option<String>,
    pub(crate) body: Vec<u8>,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Request<'a> {
    pub(crate) method: &'a str,
    pub(crate) path: &'a str,
    pub(crate) token: Option<&'a str>,
    pub(crate) key: Option<&'a str>,
    /// The entity tag of the client's cached copy.
    pub(crate) has: Option<&'a str>,
    pub(crate) body: Option<&'a str>,
}

impl Http {
    /// A connection to `address` ("127.0.0.1:8101").
    pub(crate) fn new(address: &str) -> Self {
        Self { address: address.to_owned(), stream: None, buffer: Vec::new() }
    }

    /// Sends a request and reads its answer. After an error the next request opens a new
    /// connection.
    pub(crate) async fn send(&mut self, request: Request<'_>) -> anyhow::Result<Reply> {
        let mut stream = match self.stream.take() {
            Some(stream) => stream,
            None => connect(&self.address).await?,
        };
        let text = request.to_text(&self.address);
        stream.write_all(text.as_bytes()).await?;
        self.buffer.clear();
        let reply = loop {
            if let Some(reply) = parse(&self.buffer)? {
                break reply;
            }
            ensure!(self.buffer.len() < MAX_ANSWER_BYTES, "the answer is too long");
            let read = stream.read_buf(&mut self.buffer).await?;
            ensure!(read > 0, "the connection was closed");
        };
        if !reply.closes {
            self.stream = Some(stream);
        }
        Ok(reply.reply)
    }

    /// GETs a path; anything but 200 is an error.
    pub(crate) async fn get(&mut self, path: &str, token: Option<&str>) -> anyhow::Result<Vec<u8>> {
        let request = Request { method: "GET", path, token, ..Request::default() };
        let reply = self.send(request).await?;
        ensure!(reply.status == 200, "{path} was answered {}", reply.status);
        Ok(reply.body)
    }
}

async fn connect(address: &str) -> anyhow::Result<TcpStream> {
    let stream = tokio::time::timeout(CONNECT_LIMIT, TcpStream::connect(address))
        .await
        .with_context(|| format!("{address} takes no connection"))?
        .with_context(|| format!("cannot connect to {address}"))?;
    stream.set_nodelay(true)?;
    Ok(stream)
}

impl Request<'_> {
    fn to_text(self, host: &str) -> String {
        let Self { method, path, .. } = self;
        let mut text = format!("{method} {path} HTTP/1.1\r\nhost: {host}\r\n");
        if let Some(token) = self.token {
            text.push_str("authorization: Bearer ");
            text.push_str(token);
            text.push_str("\r\n");
        }
        if let Some(key) = self.key {
            text.push_str("idempotency-key: ");
            text.push_str(key);
            text.push_str("\r\n");
        }
        if let Some(tag) = self.has {
            text.push_str("if-none-match: ");
            text.push_str(tag);
            text.push_str("\r\n");
        }
        if let Some(body) = self.body {
            text.push_str("content-type: application/json\r\ncontent-length: ");
            text.push_str(&body.len().to_string());
            text.push_str("\r\n");
        }
        text.push_str("\r\n");
        text.push_str(self.body.unwrap_or_default());
        text
    }
}

#[derive(Debug, PartialEq, Eq)]
struct Parsed {
    reply: Reply,
    /// The server will close the connection.
    closes: bool,
}

/// The answer, if all of it is there.
fn parse(bytes: &[u8]) -> anyhow::Result<Option<Parsed>> {
    let mut lines = [httparse::EMPTY_HEADER; MAX_HEADER_LINES];
    let mut head = httparse::Response::new(&mut lines);
    let httparse::Status::Complete(head_bytes) = head.parse(bytes)? else {
        return Ok(None);
    };
    let status = head.code.context("an answer without a status")?;
    let mut length = None;
    let mut closes = false;
    let mut chunked = false;
    let mut etag = None;
    for line in head.headers.iter() {
        let value = std::str::from_utf8(line.value).unwrap_or_default().trim();
        if line.name.eq_ignore_ascii_case("content-length") {
            length = Some(value.parse::<usize>().context("a length that is none")?);
        } else if line.name.eq_ignore_ascii_case("etag") {
            etag = Some(value.to_owned());
        } else if line.name.eq_ignore_ascii_case("connection") {
            closes = value.eq_ignore_ascii_case("close");
        } else if line.name.eq_ignore_ascii_case("transfer-encoding") {
            ensure!(value.eq_ignore_ascii_case("chunked"), "coded as {value}");
            chunked = true;
        }
    }
    let body = match length {
        _ if chunked => unchunk(&bytes[head_bytes..])?,
        Some(length) => {
            ensure!(length <= MAX_ANSWER_BYTES, "the answer is too long");
            bytes.get(head_bytes..head_bytes + length).map(<[u8]>::to_vec)
        }
        None if matches!(status, 204 | 304) => Some(Vec::new()),
        None => bail!("an answer {status} without a length"),
    };
    Ok(body.map(|body| Parsed { reply: Reply { status, etag, body }, closes }))
}

/// Decodes a chunked body. Returns `None` until the last chunk has arrived.
fn unchunk(mut bytes: &[u8]) -> anyhow::Result<Option<Vec<u8>>> {
    let mut body = Vec::new();
    loop {
        let (at, length) = match httparse::parse_chunk_size(bytes) {
            Ok(httparse::Status::Complete((at, length))) => (at, usize::try_from(length)?),
            Ok(httparse::Status::Partial) => return Ok(None),
            Err(_) => bail!("a chunk without a length"),
        };
        ensure!(length <= MAX_ANSWER_BYTES, "the answer is too long");
        let (Some(chunk), Some(end)) =
            (bytes.get(at..at + length), bytes.get(at + length..at + length + 2))
        else {
            return Ok(None);
        };
        ensure!(end == b"\r\n", "a chunk without an end");
        if length == 0 {
            return Ok(Some(body));
        }
        body.extend_from_slice(chunk);
        bytes = &bytes[at + length + 2..];
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_is_read_when_all_of_it_is_there() {
        let whole = b"HTTP/1.1 201 Created\r\nContent-Length: 4\r\nETag: \"y\"\r\n\r\nbody";
        for cut in 0..whole.len() {
            assert_eq!(parse(&whole[..cut]).expect("no fault"), None, "{cut}");
        }
        let parsed = parse(whole).expect("no fault").expect("it is whole");
        assert_eq!((parsed.reply.status, parsed.closes), (201, false));
        assert_eq!(parsed.reply.body, b"body");
        assert_eq!(parsed.reply.etag.as_deref(), Some("\"y\""));
        let same = b"HTTP/1.1 304 Not Modified\r\n\r\n";
        let parsed = parse(same).expect("no fault").expect("it is whole");
        assert_eq!((parsed.reply.status, parsed.reply.body.len()), (304, 0));
        let last = b"HTTP/1.1 503 x\r\nconnection: Close\r\ncontent-length: 0\r\n\r\n";
        assert!(parse(last).expect("no fault").expect("it is whole").closes);
        let none = b"HTTP/1.1 204 No Content\r\n\r\n";
        let parsed = parse(none).expect("no fault").expect("it is whole");
        assert_eq!(parsed.reply.status, 204);
    }

    #[test]
    fn unsupported_response_is_an_error() {
        for answer in [
            &b"HTTP/1.1 200 OK\r\ntransfer-encoding: gzip\r\n\r\n"[..],
            b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\nxyz\r\n",
            b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n2\r\nabc\r\n",
            b"HTTP/1.1 200 OK\r\n\r\n",
            b"HTTP/1.1 200 OK\r\ncontent-length: many\r\n\r\n",
            b"HTTP/1.1 200 OK\r\ncontent-length: 99999999999\r\n\r\n",
            b"\x16\x03\x01 not HTTP",
        ] {
            assert!(parse(answer).is_err(), "{}", String::from_utf8_lossy(answer));
        }
    }

    #[test]
    fn chunks_are_put_together_when_the_last_is_there() {
        let whole = b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n4\r\nbody\r\nA\r\n0123456789\r\n0\r\n\r\n";
        for cut in 0..whole.len() {
            assert_eq!(parse(&whole[..cut]).expect("no fault"), None, "{cut}");
        }
        let parsed = parse(whole).expect("no fault").expect("it is whole");
        assert_eq!(parsed.reply.body, b"body0123456789");
    }

    #[test]
    fn a_request_is_one_text() {
        let request = Request {
            method: "POST",
            path: "/book",
            token: Some("t"),
            key: Some("k-1"),
            has: None,
            body: Some("{}"),
        };
        assert_eq!(
            request.to_text("h:1"),
            "POST /book HTTP/1.1\r\nhost: h:1\r\nauthorization: Bearer t\r\nidempotency-key: k-1\r\n\
             content-type: application/json\r\ncontent-length: 2\r\n\r\n{}"
        );
    }
}
