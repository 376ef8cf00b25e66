//! Cookies of the pages: all are host-only, `HttpOnly` and `SameSite=Lax`.
//!
//! If clients connect through TLS, the cookies are `Secure` and carry the `__Host-` prefix, so that
//! no other host of the domain and no plain connection can replace them. The operator configures
//! this: see [`SecureCookies`].

use axum::http::{HeaderMap, HeaderValue, header};
use mesto_api::extract::is_forwarded_https;
use serde::Deserialize;

/// When the cookies of the pages are for TLS only.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum SecureCookies {
    /// Never: browsers reach the nodes over plain HTTP.
    #[default]
    Never,
    /// Always: a proxy that ends TLS is in front of all nodes.
    Always,
    /// Secure if `X-Forwarded-Proto` is `https`. A proxy must be in front of all nodes and keep
    /// clients from setting that header.
    Forwarded,
}

const PREFIX: &str = "__Host-";
/// The longest value that is looked at, in bytes.
const MAX_VALUE_BYTES: usize = 4 * 1024;

/// Returns a cookie's value. If cookies are secure, one without the prefix is ignored, because any
/// host of the domain could have set it.
pub(crate) fn get<'a>(headers: &'a HeaderMap, name: &str, secure: bool) -> Option<&'a str> {
    let lines = headers.get_all(header::COOKIE).iter();
    // Each pair is decoded alone: other sites of the domain may set cookies with any bytes.
    let pairs = lines
        .flat_map(|line| line.as_bytes().split(|byte| *byte == b';'))
        .filter_map(|pair| str::from_utf8(pair).ok()?.trim_ascii().split_once('='));

    let mut plain = None;
    for (key, value) in pairs {
        if value.len() > MAX_VALUE_BYTES {
            continue;
        }
        if key.strip_prefix(PREFIX) == Some(name) {
            return Some(value);
        }
        if key == name && plain.is_none() && !secure {
            plain = Some(value);
        }
    }
    plain
}

/// Whether the browser is connected through TLS, according to the operator's setting.
pub(crate) fn is_secure(headers: &HeaderMap, setting: SecureCookies) -> bool {
    match setting {
        SecureCookies::Always => true,
        SecureCookies::Never => false,
        SecureCookies::Forwarded => is_forwarded_https(headers),
    }
}

/// A `Set-Cookie` line. The value is ours or was sent as a cookie, so it holds nothing that a
/// header may not.
pub(crate) fn set(name: &str, value: &str, max_age_s: u64, secure: bool) -> HeaderValue {
    let (prefix, attribute) = if secure { (PREFIX, "; Secure") } else { ("", "") };
    let line = format!(
        "{prefix}{name}={value}; Path=/; Max-Age={max_age_s}; HttpOnly; SameSite=Lax{attribute}"
    );
    HeaderValue::from_bytes(line.as_bytes()).expect("a cookie has no control characters")
}

/// The line that makes a browser forget a cookie.
pub(crate) fn forget(name: &str, secure: bool) -> HeaderValue {
    set(name, "", 0, secure)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(name: &'static str, value: &str) -> HeaderMap {
        let mut headers = HeaderMap::new();
        headers.insert(name, value.parse().expect("a header value"));
        headers
    }

    #[test]
    fn a_cookie_is_found_by_its_whole_name() {
        let sent = headers("cookie", "xmesto=1; mesto=2;other=3; mesto=4");
        assert_eq!(get(&sent, "mesto", false), Some("2"));
        assert_eq!(get(&sent, "mesto", true), None);
        assert_eq!(get(&sent, "nothing", false), None);
        let sent = headers("cookie", "mesto=planted; __Host-mesto=ours");
        assert_eq!(get(&sent, "mesto", false), Some("ours"));
        assert_eq!(get(&sent, "mesto", true), Some("ours"));
    }

    #[test]
    fn no_script_and_no_other_site_gets_a_cookie() {
        assert_eq!(
            set("mesto", "x", 60, false),
            "mesto=x; Path=/; Max-Age=60; HttpOnly; SameSite=Lax"
        );
        assert_eq!(
            set("mesto", "x", 60, true),
            "__Host-mesto=x; Path=/; Max-Age=60; HttpOnly; SameSite=Lax; Secure"
        );
        assert!(forget("mesto", false).to_str().is_ok_and(|line| line.contains("Max-Age=0")));
    }

    /// A room's display renews the cookie that it was sent, whatever that holds.
    #[test]
    fn a_sent_value_outside_ascii_can_be_set_again() {
        let line = set("mesto", "место", 60, false);
        assert!(line.as_bytes().starts_with("mesto=место; ".as_bytes()));
    }

    #[test]
    fn x_forwarded_proto_counts_only_when_trusted() {
        let https = headers("x-forwarded-proto", "https");
        assert!(is_secure(&https, SecureCookies::Forwarded));
        assert!(!is_secure(&https, SecureCookies::Never));
        assert!(!is_secure(&HeaderMap::new(), SecureCookies::Forwarded));
        assert!(is_secure(&HeaderMap::new(), SecureCookies::Always));
    }
}
