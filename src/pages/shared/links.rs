//! Building URLs within the pages, and checking redirect targets.

use mesto_api::{
    extract::time_in_query,
    wire::{parse_instant, show_utc},
};
use mesto_booking::Instant;

/// Room for the query of a booking link, of which a floor plan has one for each desk.
const TYPICAL_QUERY_BYTES: usize = 128;

/// A text as a value in a query.
pub fn encoded(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect()
}

/// A path with a query of these pairs.
pub fn with_query<'a>(path: &str, pairs: impl IntoIterator<Item = (&'a str, String)>) -> String {
    let mut url = String::with_capacity(path.len() + TYPICAL_QUERY_BYTES);
    url.extend([path, "?"]);
    let mut query = form_urlencoded::Serializer::for_suffix(url, path.len() + 1);
    let mut url = query.extend_pairs(pairs).finish();
    if url.len() == path.len() + 1 {
        url.pop();
    }
    url
}

/// The same URL with another value of one parameter, or without it.
pub fn replacing(url: &str, name: &str, value: Option<&str>) -> String {
    let (path, query) = url.split_once('?').unwrap_or((url, ""));
    let others: Vec<_> =
        form_urlencoded::parse(query.as_bytes()).filter(|(own, _)| own != name).collect();
    let others = others.iter().map(|(name, value)| (&**name, value.to_string()));
    with_query(path, others.chain(value.map(|value| (name, value.to_owned()))))
}

/// As [`with_query`], without the pairs that have no value.
pub fn with_given<'a>(path: &str, pairs: impl IntoIterator<Item = (&'a str, String)>) -> String {
    with_query(path, pairs.into_iter().filter(|(_, value)| !value.is_empty()))
}

/// The first value of a parameter in a query.
pub fn parameter(query: &str, name: &str) -> Option<String> {
    let mut pairs = form_urlencoded::parse(query.as_bytes());
    pairs.find(|(own, _)| own == name).map(|(_, value)| value.into_owned())
}

/// Formats an instant for URLs and forms.
pub fn instant(at: Instant) -> String {
    show_utc(at)
}

/// The instant in a decoded value of a query.
pub fn instant_in_query(value: &str) -> Option<Instant> {
    parse_instant(&time_in_query(value)).ok()
}

/// `path`, if it is on this host. This prevents open redirects.
pub fn own(path: &str) -> Option<&str> {
    let good = path.starts_with('/')
        && !path.starts_with("//")
        && !path.starts_with("/\\")
        && path.len() <= 1_024
        && path.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'\\');
    good.then_some(path)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn redirects_to_other_hosts_are_refused() {
        for good in ["/", "/spaces/nevsky?date=2026-03-02&from=10%3A00"] {
            assert_eq!(own(good), Some(good));
        }
        for bad in [
            "",
            "spaces",
            "//evil.example",
            "/\\evil.example",
            "https://evil.example/",
            "/a\r\nSet-Cookie: a=b",
            "/я",
        ] {
            assert_eq!(own(bad), None, "{bad}");
        }
    }

    #[test]
    fn query_values_are_escaped() {
        let link = with_query("/sign-in", [("next", "/a?b=c&d".to_owned())]);
        assert_eq!(link, "/sign-in?next=%2Fa%3Fb%3Dc%26d");
        assert_eq!(with_query("/", []), "/");
    }
}
