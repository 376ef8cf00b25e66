//! gzip compression of responses, and `Accept-Encoding` negotiation.

use std::io::Write;

use axum::{
    body::Body,
    http::{HeaderMap, HeaderValue, Response, StatusCode, header},
};
use bytes::Bytes;
use flate2::{Compression, write::GzEncoder};

use super::etag;

/// A document that is the same for everyone as long as the node runs: compressed once, and served
/// with an `ETag`.
pub(crate) struct Document {
    media_type: &'static str,
    bytes: Bytes,
    /// `None` if compression makes it no smaller.
    compressed: Option<Bytes>,
    /// The tag is weak, because it identifies the content whether or not it is compressed.
    tag: HeaderValue,
}

impl Document {
    pub(crate) fn new(media_type: &'static str, bytes: impl Into<Bytes>) -> Self {
        let bytes = bytes.into();
        let hash = blake3::hash(&bytes).to_hex();
        let tag = format!("W/\"{}\"", &hash[..20]);

        Self {
            media_type,
            compressed: gzip(&bytes, Compression::best()),
            bytes,
            tag: HeaderValue::try_from(tag).expect("a hash is visible ASCII"),
        }
    }

    /// The document in an encoding that the client accepts, or 304 if the client has it.
    pub(crate) fn respond(&self, request_headers: &HeaderMap) -> Response<Body> {
        let mut response = Response::new(Body::empty());

        // A 304 carries these headers too.
        let headers = response.headers_mut();
        headers.insert(header::ETAG, self.tag.clone());
        headers.insert(header::VARY, HeaderValue::from_static("Accept-Encoding"));
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("public, no-cache"));

        if etag::is_known(request_headers, &self.tag) {
            *response.status_mut() = StatusCode::NOT_MODIFIED;
            return response;
        }

        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(self.media_type));
        let body = if let Some(compressed) = &self.compressed
            && accepts_gzip(request_headers)
        {
            headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
            compressed
        } else {
            &self.bytes
        };

        *response.body_mut() = Body::from(body.clone());
        response
    }
}

/// Compresses the bytes; `None` if that makes them no smaller.
pub fn gzip(bytes: &[u8], level: Compression) -> Option<Bytes> {
    let mut encoder = GzEncoder::new(Vec::with_capacity(bytes.len() / 4), level);
    encoder.write_all(bytes).ok()?;
    let compressed = encoder.finish().ok()?;
    (compressed.len() < bytes.len()).then(|| compressed.into())
}

/// Whether `Accept-Encoding` names gzip or `*` with a weight above zero.
pub fn accepts_gzip(headers: &HeaderMap) -> bool {
    let lines = headers.get_all(header::ACCEPT_ENCODING).iter();
    let items = lines.filter_map(|line| line.to_str().ok()).flat_map(|line| line.split(','));

    // An item that names gzip decides. `*` counts only if there is no such item.
    let mut accepts_any = false;
    for item in items {
        let mut parts = item.split(';').map(str::trim);
        let coding = parts.next().unwrap_or("");
        let is_refused = parts.any(is_zero_weight);

        if coding.eq_ignore_ascii_case("gzip") || coding.eq_ignore_ascii_case("x-gzip") {
            return !is_refused;
        }
        if coding == "*" && !is_refused {
            accepts_any = true;
        }
    }

    accepts_any
}

/// Whether a parameter of a coding is a weight that rules it out, such as `q=0`.
fn is_zero_weight(parameter: &str) -> bool {
    let weight = parameter.strip_prefix("q=").or_else(|| parameter.strip_prefix("Q="));
    weight.is_some_and(|text| text.parse::<f32>().is_ok_and(|weight| weight <= 0.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gzip_is_sent_only_to_clients_that_accept_it() {
        let takes = |line: &'static str| {
            let mut headers = HeaderMap::new();
            headers.insert(header::ACCEPT_ENCODING, HeaderValue::from_static(line));
            accepts_gzip(&headers)
        };
        for line in ["gzip", "br, GZIP;q=0.5", "deflate, *", "x-gzip", "gzip ; q=1.0"] {
            assert!(takes(line), "{line}");
        }
        for line in ["", "identity", "br, gzip;q=0", "*;q=0", "gzip; q=0.000, *"] {
            assert!(!takes(line), "{line}");
        }
        assert!(!accepts_gzip(&HeaderMap::new()));
    }

    #[tokio::test]
    async fn document_uses_the_accepted_encoding_and_honours_its_etag() {
        use std::io::Read;

        let text = "the same again and again ".repeat(100);
        let document = Document::new("text/plain", text.clone());
        let ask = async |name: header::HeaderName, value: &HeaderValue| {
            let headers = HeaderMap::from_iter([(name, value.clone())]);
            let (head, body) = document.respond(&headers).into_parts();
            let body = axum::body::to_bytes(body, text.len()).await;
            (head, body.expect("it is no longer than the text"))
        };
        let identity = HeaderValue::from_static("identity");
        let (head, plain) = ask(header::ACCEPT_ENCODING, &identity).await;
        assert_eq!(head.headers.get(header::CONTENT_ENCODING), None);
        assert_eq!(plain, text);
        let gzip = HeaderValue::from_static("gzip");
        let (head, compressed) = ask(header::ACCEPT_ENCODING, &gzip).await;
        assert_eq!(head.headers[header::CONTENT_ENCODING], "gzip");
        assert_eq!(head.headers[header::VARY], "Accept-Encoding");
        let mut decompressed = String::new();
        let mut reader = flate2::read::GzDecoder::new(&*compressed);
        reader.read_to_string(&mut decompressed).expect("it is gzip");
        assert_eq!(decompressed, text);
        let tag = &head.headers[header::ETAG];
        let (head, nothing) = ask(header::IF_NONE_MATCH, tag).await;
        assert_eq!(head.status, StatusCode::NOT_MODIFIED);
        assert!(nothing.is_empty());
    }

    #[test]
    fn incompressible_body_stays_uncompressed() {
        assert!(gzip(b"x", Compression::best()).is_none());
        assert!(
            gzip(&[b'x'; 4_000], Compression::fast())
                .is_some_and(|compressed| compressed.len() < 100)
        );
    }
}
