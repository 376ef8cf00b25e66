//! The client's IP address and `User-Agent`, and the host and scheme that it asked for.
//!
//! Behind trusted proxies, the address comes from `X-Forwarded-For`.

use std::{
    net::{IpAddr, Ipv6Addr, SocketAddr},
    sync::Arc,
};

use axum::{
    extract::{ConnectInfo, FromRequestParts},
    http::{HeaderMap, HeaderName, header, request::Parts},
};
use mesto_booking::values::ClientLabel;
use mesto_service::shared::IpNetwork;

use crate::{App, problem::Problem};

/// A DNS name has 253 characters at the most.
const MAX_HOST_BYTES: usize = 255;
/// The headers in which a reverse proxy names its client.
static CLIENT_HEADERS: [HeaderName; 3] = [
    HeaderName::from_static("x-forwarded-for"),
    HeaderName::from_static("x-real-ip"),
    header::FORWARDED,
];

/// Marks a request whose TLS has ended at this node, which sets `X-Forwarded-Proto` itself then.
#[derive(Debug, Clone, Copy)]
pub struct OwnTls;

/// The `Host` header, if it is well formed.
pub fn host_of(headers: &HeaderMap) -> Option<&str> {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b".-:[]".contains(&byte);
    let host = headers.get(header::HOST)?.to_str().ok()?;
    (host.len() <= MAX_HOST_BYTES && host.bytes().all(is_plain)).then_some(host)
}

/// Whether `X-Forwarded-Proto` says that the client speaks TLS. Behind several proxies it is a
/// list, with the client's scheme first.
pub fn is_forwarded_https(headers: &HeaderMap) -> bool {
    let list = headers.get("x-forwarded-proto");
    let first = list.and_then(|list| list.as_bytes().split(|byte| *byte == b',').next());
    first.is_some_and(|scheme| scheme.trim_ascii().eq_ignore_ascii_case(b"https"))
}

/// The client's address for rate limiting: that of the connection, or the one that a trusted proxy
/// reports. An IPv6 address is cut to its /64 network, because one client controls all of it.
#[derive(Debug, Clone, Copy)]
pub struct ClientAddress(pub IpAddr);

impl FromRequestParts<Arc<App>> for ClientAddress {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let connected = parts.extensions.get::<ConnectInfo<SocketAddr>>();
        let address =
            connected.map_or(IpAddr::from([0, 0, 0, 0]), |ConnectInfo(address)| address.ip());

        let trusted = &app.settings.trusted_proxies;
        let client = behind_proxies(address, &parts.headers, trusted);
        Ok(Self(network_of(client)))
    }
}

/// Marks a connection that comes from another machine.
#[derive(Debug, Clone, Copy)]
pub(crate) struct OtherMachine;

/// Whether a request has a proxy's headers.
fn is_proxied(parts: &Parts) -> bool {
    let names_client = CLIENT_HEADERS.iter().any(|name| parts.headers.contains_key(name));
    let ends_tls = is_forwarded_https(&parts.headers) && parts.extensions.get::<OwnTls>().is_none();
    names_client || ends_tls
}

/// Whether a program on this machine has made a request for itself.
pub(crate) fn is_from_this_machine(parts: &Parts) -> bool {
    let is_remote = matches!(parts.extensions.get(), Some(Some(OtherMachine)));
    !is_remote && !is_proxied(parts) && !parts.headers.contains_key(header::VIA)
}

/// Tells the doctor of a request that has a proxy's headers, and comes from no trusted proxy.
pub(crate) fn note_untrusted_proxy(app: &App, parts: &Parts) {
    if !is_proxied(parts) {
        return;
    }

    if let Some(ConnectInfo(sender)) = parts.extensions.get::<ConnectInfo<SocketAddr>>()
        && !app.settings.trusted_proxies.iter().any(|network| network.contains(sender.ip()))
    {
        app.service.note_untrusted_proxy(sender.ip());
    }
}

/// The first 64 bits of an IPv6 address, which is what a customer of a provider gets at the least;
/// an IPv4 address whole.
fn network_of(address: IpAddr) -> IpAddr {
    const HOST_BITS: u32 = 64;
    match address.to_canonical() {
        IpAddr::V6(address) => {
            let network = address.to_bits() >> HOST_BITS << HOST_BITS;
            Ipv6Addr::from_bits(network).into()
        }
        address @ IpAddr::V4(_) => address,
    }
}

/// The nearest address that is not a trusted proxy. Each proxy appends its own client to
/// `X-Forwarded-For`, so the entries before that address could be forged.
fn behind_proxies(connected: IpAddr, headers: &HeaderMap, trusted: &[IpNetwork]) -> IpAddr {
    // The entries are read from the last to the first, for as long as a trusted proxy has added
    // them.
    let lines = headers.get_all("x-forwarded-for").iter().rev();
    let mut entries = lines.flat_map(|line| line.as_bytes().rsplit(|byte| *byte == b','));

    let mut nearest = connected.to_canonical();
    while trusted.iter().any(|network| network.contains(nearest)) {
        let Some(address) = entries.next().and_then(parse_forwarded) else {
            break;
        };
        nearest = address.to_canonical();
    }

    nearest
}

/// Parses one entry of `X-Forwarded-For`.
fn parse_forwarded(entry: &[u8]) -> Option<IpAddr> {
    let text = str::from_utf8(entry).ok()?.trim();

    // Some proxies name the port, too.
    let with_port = || text.parse::<SocketAddr>().map(|address| address.ip());
    text.parse().or_else(|_| with_port()).ok()
}

/// The `User-Agent`, cut to the length that is stored; `None` if it is not a valid label.
#[derive(Debug, Clone)]
pub struct ClientName(pub Option<ClientLabel>);

impl FromRequestParts<Arc<App>> for ClientName {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _app: &Arc<App>) -> Result<Self, Problem> {
        let sent = parts.headers.get(header::USER_AGENT);
        let text = sent.and_then(|value| value.to_str().ok()).unwrap_or("");
        let cut: String = text.chars().take(ClientLabel::MAX_CHARS).collect();
        Ok(Self(cut.parse().ok()))
    }
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    fn headers(name: &HeaderName, values: &[&str]) -> HeaderMap {
        let mut headers = HeaderMap::new();
        for value in values {
            headers.append(name, value.parse().expect("a header value"));
        }
        headers
    }

    #[test]
    fn only_a_trusted_proxy_sets_the_client_address() {
        let trusted = ["10.0.0.0/8", "::1"].map(|text| text.parse().expect("a network"));
        let client = |connected: &str, named: &[&str]| {
            let headers = headers(&HeaderName::from_static("x-forwarded-for"), named);
            let connected = connected.parse().expect("an address");
            behind_proxies(connected, &headers, &trusted).to_string()
        };
        assert_eq!(client("1.2.3.4", &["5.6.7.8"]), "1.2.3.4");
        assert_eq!(client("10.0.0.1", &["5.6.7.8"]), "5.6.7.8");
        assert_eq!(client("::ffff:10.0.0.1", &["5.6.7.8"]), "5.6.7.8");
        // Addresses that the client itself sent come before its real address.
        assert_eq!(client("10.0.0.1", &["9.9.9.9, 5.6.7.8, 10.0.0.2"]), "5.6.7.8");
        assert_eq!(client("::1", &["9.9.9.9", "5.6.7.8:4711", "10.0.0.2"]), "5.6.7.8");
        assert_eq!(client("10.0.0.1", &["[2001:db8::7]:443"]), "2001:db8::7");
        assert_eq!(client("10.0.0.1", &["5.6.7.8, unknown"]), "10.0.0.1");
        assert_eq!(client("10.0.0.1", &[]), "10.0.0.1");
        assert_eq!(client("10.0.0.1", &["10.0.0.2"]), "10.0.0.2");
        // Invalid UTF-8 from the client does not hide the proxy's entry.
        let mut headers = HeaderMap::new();
        let sent = HeaderValue::from_bytes(b"\xff, 5.6.7.8").expect("a header value");
        headers.insert("x-forwarded-for", sent);
        let connected = "10.0.0.1".parse().expect("an address");
        let client = behind_proxies(connected, &headers, &trusted);
        assert_eq!(client.to_string(), "5.6.7.8");
    }

    #[test]
    fn attempts_are_counted_per_client_network() {
        for (address, network) in [
            ("2001:db8:1:2:3:4:5:6", "2001:db8:1:2::"),
            ("2001:db8:1:2:ffff::1", "2001:db8:1:2::"),
            ("2001:db8:1:3::1", "2001:db8:1:3::"),
            ("::ffff:1.2.3.4", "1.2.3.4"),
            ("1.2.3.4", "1.2.3.4"),
        ] {
            let address = address.parse().expect("an address");
            assert_eq!(network_of(address).to_string(), network);
        }
    }

    #[test]
    fn host_header_must_be_well_formed() {
        let host = |value: &str| host_of(&headers(&header::HOST, &[value])).map(str::to_owned);
        for good in ["desks.example:8101", "[::1]:80", &"a".repeat(255)] {
            assert_eq!(host(good).as_deref(), Some(good));
        }
        // A longer host would not fit into a QR code.
        for bad in ["a/b", "a b", "<", &"a".repeat(256)] {
            assert_eq!(host(bad), None, "{bad}");
        }
        assert_eq!(host_of(&HeaderMap::new()), None);
    }
}
