//! `ETag` matching for conditional requests: `If-None-Match` (RFC 9110, section 13.1.2).

use axum::http::{HeaderMap, HeaderValue, header};

/// Whether `If-None-Match` names this entity tag, in any of its lines, or is `*`.
///
/// The comparison is the weak one: `W/"a"` and `"a"` are the same content. A malformed list is read
/// up to the first error.
pub fn is_known(headers: &HeaderMap, tag: &HeaderValue) -> bool {
    let Some((wanted, _)) = next_tag(tag.as_bytes()) else {
        return false;
    };

    headers.get_all(header::IF_NONE_MATCH).iter().any(|line| {
        let list = line.as_bytes().trim_ascii();
        list == b"*" || list_contains(list, wanted)
    })
}

/// Whether a list of entity tags has one with this content.
fn list_contains(mut list: &[u8], wanted: &[u8]) -> bool {
    while let Some((tag, rest)) = next_tag(list) {
        if without_coding(tag) == wanted {
            return true;
        }
        list = rest;
    }
    false
}

/// The content of a tag without the suffix that Caddy and Apache append when they compress a
/// response, as in `"v1-gzip"`.
pub(crate) fn without_coding(tag: &[u8]) -> &[u8] {
    let mut suffixes = ["-gzip", "-zstd", "-br", "-deflate"].iter();
    let stripped = suffixes.find_map(|suffix| tag.strip_suffix(suffix.as_bytes()));
    stripped.unwrap_or(tag)
}

/// Splits the next tag off a list. Returns the text between its quotes, which may contain commas,
/// and the rest of the list.
fn next_tag(list: &[u8]) -> Option<(&[u8], &[u8])> {
    let begins = list.iter().position(|byte| !matches!(byte, b' ' | b'\t' | b','))?;
    let tag = &list[begins..];
    let quoted = tag.trim_prefix(b"W/").strip_prefix(b"\"")?;
    let ends = quoted.iter().position(|byte| *byte == b'"')?;
    Some((&quoted[..ends], &quoted[ends + 1..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn if_none_match_matches_the_listed_tags() {
        let known = |lines: &[&str], tag: &'static str| {
            let mut headers = HeaderMap::new();
            for line in lines {
                let line = HeaderValue::from_str(line).expect("a header value");
                headers.append(header::IF_NONE_MATCH, line);
            }
            is_known(&headers, &HeaderValue::from_static(tag))
        };
        for lines in [
            &["\"a,b\""][..],
            &["W/\"a,b\""],
            &["*"],
            &[" * "],
            &["\"x\", \"a,b\""],
            &["\"x\",W/\"a,b\" , \"y\""],
            &["\"x\"", "\"a,b\""],
            &[", ,\"a,b\""],
        ] {
            assert!(known(lines, "\"a,b\""), "{lines:?}");
            assert!(known(lines, "W/\"a,b\""), "{lines:?}");
        }
        for lines in [
            &[][..],
            &[""],
            &["\"a\""],
            &["a,b"],
            &["\"a,b"],
            &["\"A,B\""],
            &["w/\"a,b\""],
            &["\"*\""],
            &["x, \"a,b\""],
        ] {
            assert!(!known(lines, "\"a,b\""), "{lines:?}");
        }
    }
}
